# shellcheck shell=bash disable=SC2034,SC2154
# The stages of run, cheapest first. A stage calls `step` for each part that can be skipped.

default_stages=(lint test server course journeys project proofs)
release_stages=(acceptance grading mutants compatibility publishing)
stages=("${default_stages[@]}" "${release_stages[@]}")

# Maven on JDK 25 compiles in its own JVM, instead of starting javac for each module.
maven() {
  echo "== mvn $*"
  JAVA_HOME=$jdk mvn -B "$@"
}

with_python() {
  PATH=$tools/python/bin:$tools/publishing/bin:$PATH "$@"
}

# Runs Maven with the given arguments on the test classes of the current step.
run_tests() {
  local tests
  tests=$(tests_of "$current_step")
  if [ -z "$tests" ]; then
    echo "The step $current_step has no tests. Check tests_of in .ci/steps.sh." >&2
    return 1
  fi
  # Surefire accepts method names only in a file.
  tr , '\n' <<<"$tests" >"$scratch/tests"
  maven "$@" -Dtier=full -Dsurefire.includes=none "-Dsurefire.includesFile=$scratch/tests"
}

# Many of the server's tests wait for timeouts, so they get more JVMs than there are cores. The
# order starts the longest one, web.PageTest, first.
run_slow_tests() {
  run_tests verify "$@" -DforkCount=2 -Dfinal.forks=4 -Dsurefire.runOrder=reversealphabetical \
    -Dmaven.test.redirectTestOutputToFile
}

# The steps of one run share one release build.
run_acceptance_tests() {
  with_python run_tests test -Pacceptance -pl acceptance "-Dacceptance.build=$scratch/release"
}

# The workers share the cores, so a test gets more time before it counts as hung.
prove() {
  maven -q verify -Pcourse -DskipTests -Dworkers=4 -Dlimit=90 "$@"
}

stage_lint() {
  step lint check_style
}

check_style() {
  with_python .ci/lint &&
    maven verify -Plint,course -Dproof=sync -Dsurefire.includes=CommandReferenceTest,SettingsPageTest
}

# The README's command, on the JDK that the user's shell selects. It is never skipped.
stage_test() {
  always mvn -B verify
}

stage_server() {
  step server test_server
}

# The tests that depend most on the network path run again with I/O threads.
test_server() {
  install_node_modules final/src/test/page &&
    run_slow_tests -pl final,embedded &&
    maven verify -pl final -Drediscover.ioThreads=4 -Dfinal.forks=3 \
      -Dtest=ConnectionTest,ClosingTest,OutputBufferTest,PubSubTest,BlockingRulesTest,BusyScriptTest,AlwaysTest,EncryptionTest
}

stage_course() {
  step course run_slow_tests
}

# One path through the product for each kind of user. The release stages run the rest.
stage_journeys() {
  step term-and-update run_slow_tests
  step first-use run_acceptance_tests
}

stage_project() {
  step project run_slow_tests -pl solutions/project
}

# The lint stage runs the sync proof, and the stages of tests prove what the green proof does.
stage_proofs() {
  step proofs prove -Dproof.skip=sync,green,mutants
}

stage_acceptance() {
  step acceptance run_acceptance_tests
}

stage_grading() {
  step instructor-tools run_slow_tests
  step project-checks run_slow_tests
}

# The proof is never skipped, because the publishing stage reads its report from this checkout.
stage_mutants() {
  always prove -Dproof=mutants
  step wrong-servers run_slow_tests -pl solutions/project
}

stage_compatibility() {
  step upgrades run_slow_tests
  step platforms run_acceptance_tests
}

# Dry runs of the workflows that publish. docs/releasing.md lists what stands in for each service.
stage_publishing() {
  step hosted-book dry_run_book
  step packages run_acceptance_tests
  step image distribution/release/dry-run-image "$tools/debian-13" "$jdk" "$REDISCOVER_MAVEN_3_9"
}

# In a clone, because the book in the working tree must stay at the root of its site.
dry_run_book() {
  git clone --quiet . "$scratch/book" &&
    PROOF_CHECKOUT=$PWD "$scratch/book/distribution/release/build-book" /rediscover
}
