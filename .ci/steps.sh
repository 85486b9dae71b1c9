# shellcheck shell=bash disable=SC2034,SC2154
# What each step consists of and depends on. A step is the part of a stage that is skipped as a whole.

# Every file is an input of step $1, unless it matches ignores and does not match reads. A step that
# ignores any file runs in a copy of its inputs, so its result cannot depend on an ignored file.
inputs_of() {
  ignores=(
    '*.md' docs book .ci/soak acceptance distribution deploy python Dockerfile
    'week*' coursekit/retired exercises/src solutions/exercises '*/system-design/*'
    coursekit/workshop coursekit/lint-exempt.txt 'coursekit/*/src/test/*' 'solutions/week*/src/test/*'
  )
  reads=('*pom.xml' '*.mvn/*')
  case $1 in
    server)
      ignores+=(exercises/project solutions/project)
      reads+=(docs/java-client.md 'final/src/*.md')
      ;;
    project)
      ignores+=(final embedded plugin-api examples benchmark)
      reads+=(exercises/project coursekit/retired/project)
      ;;
    *) ignores=() ;;
  esac
}

# Prints the tests of step $1, separated by commas. Each acceptance test and each entry of
# coursekit/slow-tests.txt belongs to exactly one step.
tests_of() {
  awk -v wanted="$1" '
    function acceptance_step(path) {
      if (path ~ /\/(StartHere|FirstCheckpoint|Launcher)Test\./) return "first-use"
      if (path ~ /\/publishing\//) return "packages"
      if (path ~ /\/(containers|ide|maven)\//) return "platforms"
      if (path ~ /\/(ReproducibleBuild|BundledRuntime|SystemdUnit)Test\./) return "platforms"
      return "acceptance"
    }
    function step(path) {
      if (path ~ /^acceptance\//) return acceptance_step(path)
      if (path ~ /\/(Term|LastReleaseUpdate)Test\./) return "term-and-update"
      if (path ~ /\/(CloneUpdate|RebuiltExercise|Released(Clone|Handout|Programs))Test\./) return "upgrades"
      if (path ~ /\/WrongSolutionsTest\./) return "wrong-servers"
      if (path ~ /\/project\/proof\//) return "project-checks"
      if (path ~ /\/(Linearizability|Membership|Partition|RaftSnapshot)StageTest\./) return "project-checks"
      if (path ~ /\/(Grade|ReleasedGrading)Test\./) return "course"
      if (path ~ /\/workshop\/(grade|handout|judge|proof|similarity)\//) return "instructor-tools"
      if (path ~ /^(final|embedded)\//) return "server"
      if (path ~ /^(exercises|solutions)\/project\//) return "project"
      return "course"
    }
    NR == FNR && /.#/ { sub(/\r$/, ""); split($0, part, "#"); methods[part[1]] = methods[part[1]] $0 "\n"; next }
    NR == FNR { sub(/\r$/, ""); slow[$0]; next }
    { entry = $0 }
    sub(/.*\/src\/test\/java\//, "", entry) && (entry in slow || /^acceptance\/.*Test\.java$/) {
      if (step($0) == wanted) print entry
    }
    # A single method always runs in a default stage.
    entry in methods {
      if ((/^(final|embedded)\// ? "server" : /^[a-z]*\/project\// ? "project" : "course") == wanted) printf "%s", methods[entry]
    }
  ' coursekit/slow-tests.txt "$scratch/files" | paste -sd,
}
