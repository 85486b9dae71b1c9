# shellcheck shell=bash disable=SC2154
# The table of CI steps. A step is the part of a stage that is skipped as a whole.
#
#   step         its name and its stage
#   paths        its inputs: files or folders, in which * matches any text. A leading ! excludes, and
#                the last match decides. The step runs in a copy of its inputs.
#   in_checkout  marks a step that needs the whole repository, to clone it, read its history or follow
#                links. No copy enforces its inputs, and they count in the last commit too.
#   tests        its slow tests, by folder or class. A test belongs to the step with the deepest match.
#   proofs       its parts of the course proof
#   runs         functions of stages.sh, which run before its tests

fingerprints=coursekit/testkit/src/main/resources/dev/rediscover/lessons
lessons=coursekit/lessons/src/main/java/dev/rediscover/tools
grader=coursekit/grader/src/main/java/dev/rediscover/grader
workshop=coursekit/workshop/src/main/java/dev/rediscover/workshop
mutants=coursekit/workshop/src/main/resources/mutants
slow_list=coursekit/testkit/slow-tests.txt

# The build, the test kit and the weeks' reference solutions.
base=(
  '*pom.xml' .mvn .ci/run '.ci/*.sh' '!.ci/steps.sh' .gitattributes .gitignore LICENSE
  coursekit/launcher coursekit/testkit/{all,no}-tests.txt
  coursekit/{verdict,testkit,raft,simulator}/src/main "!$fingerprints/"{tests,inspection,question/hunts}
  'solutions/week*' coursekit/class-points.txt
)
server=("${base[@]}" {final,embedded,plugin-api,benchmark}/src/main)
# The course proof, with the parts of the grader that it uses.
prover=(
  "${base[@]}" "$lessons/"{options,worker,source,history,build/Git.java,cli/Labs.java}
  coursekit/workshop/src/main/resources/logback.xml
  "$grader/"{course,mutant,workbench} "$workshop/"{hunt,lesson,proof,starter}
)
# Everything that a learner works on, and its solutions.
course=(
  "${prover[@]}" coursekit/lessons/src/main
  'week*' exercises solutions coursekit/Doctor.java
  "$fingerprints" course course.cmd serve serve.cmd final/jvm-flags vibing-history
)
# What a clone builds and ships. It is a list of exclusions, so a new file is an input until it is
# known not to be one. Each step adds its own tests and the pages that they read.
shipped=(
  '*' '!'{README,START-HERE,CHANGELOG,GLOSSARY,AGENTS}.md '!'{docs,book,.github,acceptance/src}
  '!.ci/'{steps.sh,soak,lint,linters} "!$mutants" "!$slow_list" '!*/survivors.md'
  '!coursekit/'{testkit,lessons,raft,simulator,grader,workshop}/src/test '!'{final,embedded,plugin-api,benchmark}/src/test
)
no_packages=('!'{distribution,deploy,python,examples,Dockerfile})
# The learner's and the instructor's tools, with the tests of earlier releases.
tools_on_releases=(
  "${shipped[@]}" "${no_packages[@]}" '!'{final,embedded,plugin-api,benchmark}/src
  coursekit/{grader,workshop}/src/test/{resources,'*/grader/grade','*/workshop/'{handout,starter}}
)
accepted=("${shipped[@]}" acceptance/src)

# These tests compare the code with the manual.
step lint lint
  paths '*'
  in_checkout
  runs lint_scripts
  tests workshop/compatibility RoomsTest ReleasedNamesTest LintTest CiStepsTest
  proofs sync

step java lint
  paths '*' '!docs' '!*.md' coursekit/README.md
  runs lint_java
  tests workshop/rooms SlowTestListTest CiSoakTest

step server server
  paths "${server[@]}" final embedded plugin-api benchmark examples
  paths serve serve.cmd course compare distribution/src/archive/bin '*/gradescope/grader.sh'
  runs install_page_tests test_network_paths
  tests {final,embedded,plugin-api,benchmark}/src

step learner-tools course
  paths "${course[@]}" coursekit/{testkit,lessons,raft,simulator}
  paths '!week*/src/test' "!$fingerprints/tests/week*" "!$slow_list"
  tests coursekit/{testkit,lessons,raft,simulator}

# Also those tests of the learner's tools that read the weeks' tests or need the server.
authoring=(workshop/{ci,format,hunt,lesson,mutant,pit,proof,serve,starter,variant} grader/{course,mutant})
step authoring course
  paths "${server[@]}" "${course[@]}" coursekit/{testkit,lessons,simulator} "!$slow_list"
  paths coursekit/workshop/{'src/*/resources',survivors.md} .ci .github/workflows
  paths "${authoring[@]/#/*/rediscover/}" '*/TestShell.java' '!*/TrackHoursTest.java'
  tests "${authoring[@]/#/rediscover/}" CourseTestsTest GivenCodeFilterTest LabListTest TestCommandTest

# The design labs do not compile without the server.
step grader course
  paths "${course[@]}" coursekit/{grader,workshop,alike,quiz}
  paths '!'{exercises,solutions}/system-design/src '!*/workshop/compatibility'
  tests coursekit/{grader,workshop}

step last-release journeys
  paths "${tools_on_releases[@]}"
  in_checkout
  tests LastReleaseUpdateTest AssignmentTest

step project project
  paths "${base[@]}" coursekit/lessons/src/main {exercises,solutions}/project
  paths "$fingerprints/*/project.*"
  tests {exercises,solutions}/project

# A page can link to any file, and the book shows it.
step pages proofs
  paths '*'
  in_checkout
  tests CommandCheckTest DocumentedCommandsTest HandoutPagesTest RealClusterTest
  tests PastedCommandsTest RaftDemoTest SyllabusPageTest TrackHoursTest
  proofs lessons

for module in week01-cache week02-ttl-lru week03-replication week05-sharding week07-raft; do
  week=${module%%-*}
  step "$week" proofs
    paths "${prover[@]}" "$module" "$fingerprints/*/$week*"
    tests "$module"
    proofs red:"$week"
  step "mutants-$week" mutants
    paths "${paths_of[$week]}" "$mutants/$week*"
    proofs mutants:"$week"
done

step drills proofs
  paths "${prover[@]}" {,solutions/}exercises '!exercises/'{project,system-design} '*pom.xml'
  paths "$fingerprints/*/exercises.*"
  tests exercises/src
  proofs red:exercises

step designs proofs
  paths "${prover[@]}" "${server[@]}" {exercises,solutions}/system-design
  paths "$fingerprints/*/system-design.*"
  tests exercises/system-design
  proofs red:design

# The remaining steps run before a release.

step server-limits long
  paths "${paths_of[server]}"
  tests {ReplicatedMemory,AllocationFailure,DrainedKeyspace,DrainedCollections,FullHeapExit}Test

# The book also shows each file that a page links to. The step `pages` checks that those exist.
book=(
  .ci/run '.ci/*.sh' '!.ci/steps.sh' '*pom.xml' '*.md' '*/images' book 'week*' exercises solutions
  coursekit/{testkit/src/main,simulator/src/main,class-points.txt} "$mutants"
  final/src/{main/resources,test}/page
)
step book long
  paths "${book[@]}" '*/workshop/book'
  in_checkout
  tests BookTest

step order long
  paths "${paths_of[authoring]}" "!$mutants" '!.ci/steps.sh'
  tests OwnRaftClusterTest WeekEightCodeTest
  proofs order

step first-use acceptance
  paths "${accepted[@]}" "${no_packages[@]}" README.md START-HERE.md
  in_checkout
  tests StartHereTest PowerShellSessionTest

step core-path acceptance
  paths "${accepted[@]}" "${no_packages[@]}"
  in_checkout
  tests acceptance/checkpoints

step archives acceptance
  paths "${accepted[@]}" CHANGELOG.md
  paths docs/{install,embedding,plugin-tutorial,plugins,python,upgrading,configuration,raft-operations}.md
  in_checkout
  tests acceptance/src

step instructor-tools grading
  paths "${shipped[@]}" "${no_packages[@]}" coursekit/{grader,workshop}/src/test
  in_checkout
  tests {Autograder,Cheating,DebuggingHabits,EndlessLoop,MachineFailure,Court,GermanGrader,Orphans}Test
  tests Sandbox{,Grading}Test
  tests {Class,ClassPoints,Project,Week}GradingTest {Accepted,Held}RowsTest GradingImageTest
  tests {DecompiledReference,ReferenceSimilarity,DesignLabs,Prove,RediscoverStages}Test

# A handout has the book and about half of the manual.
step handout grading
  paths "${paths_of[instructor-tools]}" {START-HERE,GLOSSARY,AGENTS}.md docs book final/src/test/page
  in_checkout
  tests Handout{,Command}Test DefaultReleasesTest TermTest

step project-checks grading
  paths "${paths_of[project]}"
  tests {Linearizability,Membership,Partition,RaftSnapshot}StageTest
  tests {OwnRaft,PythonHost}StagesTest {Misbehaving,Slow}ServerTest
  tests {OptionalFeatures,ReadableFailure,RealServers,ReferenceLimits,Starters,WeekSnapshots}Test

step mutants-drills mutants
  paths "${paths_of[drills]}" "$mutants/exercises*"
  proofs mutants:exercises

step mutants-designs mutants
  paths "${paths_of[designs]}" "$mutants/design*"
  proofs mutants:design

step mutants-server mutants
  paths "${paths_of[server]}" "${prover[@]}" "$mutants/final*"
  proofs mutants:final

step wrong-servers mutants
  paths "${paths_of[project]}"
  tests WrongSolutionsTest DebugToolTest RegressionJudgeTest

step upgrades compatibility
  paths "${tools_on_releases[@]}" {final,plugin-api,benchmark}/src/main '*/workshop/serve'
  in_checkout
  tests Released{Clone,Handout,Link}Test LastReleaseGradingTest

step platforms compatibility
  paths "${accepted[@]}" START-HERE.md docs/{install,containers,embedding}.md
  in_checkout
  tests acceptance/{containers,ide,maven} {ReproducibleBuild,BundledRuntime,SystemdUnit}Test

step hosted-book publishing
  paths "${book[@]}" distribution/release/{build-book,common.sh} "$grader/"{mutant,workbench} "$workshop/proof"
  in_checkout
  runs dry_run_book

step packages publishing
  paths "${accepted[@]}" CHANGELOG.md
  in_checkout
  tests acceptance/publishing

step image publishing
  paths "${base[@]}" {final,plugin-api}/src/main final/jvm-flags benchmark/src/main
  paths Dockerfile .dockerignore deploy distribution
  in_checkout
  runs dry_run_image
