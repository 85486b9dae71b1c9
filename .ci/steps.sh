# shellcheck shell=bash
# The table of CI steps. A step is the part of a stage that is skipped as a whole.
#
#   step    its name and its stage
#   paths   its inputs: files or folders, in which * matches any text. A leading ! excludes, and the
#           last match decides. Unless it has every file, the step runs in a copy of its inputs.
#   clones  marks a step that clones the repository, and so depends on the last commit too
#   tests   its slow tests, by folder or class. A test belongs to the step with the deepest match.
#   proofs  its parts of the course proof
#   runs    functions of stages.sh, which run before its tests

fingerprints=coursekit/testkit/src/main/resources/dev/rediscover/lessons
lessons=coursekit/lessons/src/main/java/dev/rediscover/lessons
workshop=coursekit/workshop/src/main/java/dev/rediscover/workshop

# The build, the test kit and the weeks' reference solutions.
base=(
  '*pom.xml' .mvn .ci/run '.ci/*.sh' '!.ci/steps.sh' .gitattributes .gitignore LICENSE
  coursekit/{testkit,raft,simulator}/src/main "!$fingerprints/"{tests,inspection,question/hunts}
  'solutions/week*' coursekit/{class-points,released-points,retired-exercises}.txt coursekit/points
)
server=("${base[@]}" {final,embedded,plugin-api,benchmark}/src/main)
# The course proof is the part of the workshop that does not grade.
prover=(
  "${base[@]}" "$lessons/"{worker,source,history,build/Git.java,Labs.java}
  coursekit/workshop/src/main/resources/logback.xml
  "$workshop/"{course,hunt,lesson,mutant,proof,starter}
)
# Everything that a learner works on, and its solutions.
course=(
  "${prover[@]}" "${server[@]}" coursekit/lessons/src/main
  'week*' exercises solutions coursekit/{retired,Doctor.java}
  "$fingerprints" course course.cmd serve serve.cmd final/jvm-flags vibing-history
)

# These architecture and API tests compare the code with the manual. The proof of the checks reads
# the last release from the history, which a copy lacks.
step lint lint
  paths '*'
  runs lint_scripts
  tests workshop/compatibility RoomsTest ReleasedNamesTest LintTest CiStepsTest
  proofs sync checks

step java lint
  paths '*' '!docs' '!*.md'
  runs lint_java
  tests workshop/rooms SlowTestListTest CiSoakTest

step server server
  paths "${server[@]}" final embedded plugin-api benchmark examples
  paths serve serve.cmd course compare distribution/src/archive/bin '*/gradescope/grader.sh'
  runs install_page_tests test_network_paths
  tests {final,embedded,plugin-api,benchmark}/src

step learner-tools course
  paths "${course[@]}" coursekit/{testkit,lessons,raft,simulator} '*/workshop/serve'
  paths '!week*/src/test' "!$fingerprints/tests/week*"
  paths '*/workshop/'{starter/ReleasedWork,handout/TestShell,format/Repository}.java
  tests coursekit/{testkit,lessons,raft,simulator} workshop/serve

# Also those tests of the learner's tools that read the weeks' tests.
authoring=(ci course format hunt lesson mutant pit proof starter variant)
step authoring course
  paths "${course[@]}" coursekit/{testkit,lessons,simulator,survivors.md} 'coursekit/workshop/src/*/resources'
  paths "${authoring[@]/#/*/workshop/}" '*/TestShell.java' '!*/TrackHoursTest.java' .ci .github/workflows
  tests "${authoring[@]/#/workshop/}" CourseTestsTest GivenCodeFilterTest LabListTest TestCommandTest

step grader course
  paths "${course[@]}" coursekit/{workshop,alike,grading.yaml}
  tests coursekit/workshop AdviceBoardTest

step last-release journeys
  paths '*'
  clones
  tests LastRelease{Update,Grading}Test

step first-use journeys
  paths '*'
  clones
  tests StartHereTest FirstWeekTest

step project project
  paths "${base[@]}" coursekit/lessons/src/main {exercises,solutions,coursekit/retired}/project
  paths "$fingerprints/*/project.*"
  tests {exercises,solutions}/project

# A page can link to any file, and the book shows it.
step pages proofs
  paths '*'
  tests CommandCheckTest DocumentedCommandsTest HandoutPagesTest RealClusterTest
  tests PastedCommandsTest RaftDemoTest SyllabusPageTest TrackHoursTest
  proofs lessons

for module in week01-cache week02-ttl-lru week03-replication week05-sharding week07-raft; do
  week=${module%%-*}
  step "$week" proofs
    paths "${prover[@]}" {,coursekit/retired/}"$module" "$fingerprints/*/"{"$week*",retired.zip}
    tests "$module"
    proofs red:"$week"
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
  paths '*'
  tests {ReplicatedMemory,AllocationFailure,DrainedKeyspace,DrainedCollections,FullHeapExit}Test

step book-and-order long
  paths '*'
  tests BookTest OwnRaftClusterTest
  proofs order

step acceptance acceptance
  paths '*'
  clones
  tests acceptance/src

step instructor-tools grading
  paths '*'
  clones
  tests {Autograder,Cheating,DebuggingHabits,MachineFailure,Court,GermanGrader,Orphans}Test
  tests {Advisory,Class,ClassPoints,Project,Retired,Week}GradingTest
  tests {DecompiledReference,Handout,ReferenceSimilarity,DesignLabs,Prove,Term}Test

step project-checks grading
  paths '*'
  tests {Linearizability,Membership,Partition,RaftSnapshot}StageTest
  tests {OwnRaft,PythonHost,Rediscover}StagesTest {Misbehaving,Slow}ServerTest
  tests {OptionalFeatures,ReadableFailure,RealServers,ReferenceLimits,Starters,WeekSnapshots}Test

step wrong-servers mutants
  paths '*'
  tests WrongSolutionsTest

step upgrades compatibility
  paths '*'
  clones
  tests {Clone,Unfinished}UpdateTest RebuiltExerciseTest Released{Clone,Handout,Programs}Test
  tests SplitStarterTest AllReleasesGradingTest ReleasedLinkTest

step platforms compatibility
  paths '*'
  clones
  tests acceptance/{containers,ide,maven} {ReproducibleBuild,BundledRuntime,SystemdUnit}Test

step hosted-book publishing
  paths '*'
  clones
  runs dry_run_book

step packages publishing
  paths '*'
  clones
  tests acceptance/publishing

step image publishing
  paths '*'
  clones
  runs dry_run_image
