# shellcheck shell=bash disable=SC2034,SC2154
# The stages of run, and the commands behind the steps that steps.sh assigns to them.

default_stages=(test lint server course journeys project proofs)
release_stages=(long acceptance grading mutants compatibility publishing)
stages=("${default_stages[@]}" "${release_stages[@]}")

# Makes Maven save the class path with which `prove` runs.
save_class_path=(dependency:build-classpath -DincludeScope=runtime -Dmdep.outputFile=target/prove.txt)

# Maven on JDK 25 compiles in its own JVM, instead of starting javac for each module.
maven() {
  echo "== mvn $*"
  JAVA_HOME=$jdk mvn -B "$@"
}

# Runs the program of `./course author prove` on Maven's build and its test reports. ./course itself
# would make all of the learner's tools inputs of each proof, and start Maven twice more.
prove() {
  local target=$PWD/coursekit/workshop/target
  echo "== prove --only $1"
  # The workers share the cores, so a test gets more time before it counts as hung.
  CLASSPATH=$target/classes:$(cat "$target/prove.txt") PATH=$jdk/bin:$PATH LANG=${LANG:-C.UTF-8} \
    java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC dev.rediscover.workshop.proof.Prove \
    --workers 4 --limit 90 --only "$1"
}

with_python() {
  PATH=$tools/python/bin:$tools/publishing/bin:$PATH "$@"
}

# Builds the folder $1. No later step can pass if this fails.
build() {
  (cd "$1" && maven -q "${@:2}") || { build_failed=yes && return 1; }
}

# Some tests in the checkout use classes and jars of modules that they do not depend on.
check_step_in_checkout() {
  if [ "${built_tree:-}" != "$tree" ]; then build . -T2 test-compile package -DskipTests || return; fi
  built_tree=$tree
  check_step "$1"
}

# Runs the README's command, on the JDK that the user's shell selects, in an awkward folder.
verify_as_on_a_laptop() {
  # The JVM decodes file names in the locale's encoding.
  if [ "$(locale charmap)" != UTF-8 ]; then local -x LC_ALL=C.UTF-8; fi
  index_working_tree
  run_in_copy "José's fresh" copy_with_finder_files verify_and_share_build
}

verify_and_share_build() {
  mvn -B verify && share_build
}

# Runs the functions, the tests and the proofs of step $1.
check_step() {
  local command
  for command in ${runs_of[$1]:-}; do "$command" || return; done
  if [ ! -s "$scratch/tests" ] && [ -n "${tests_of[$1]:-}" ]; then
    echo "The step $1 has no tests. Check its entry in .ci/steps.sh." >&2
    return 1
  elif has_report "$1"; then
    run_mutants "${proofs_of[$1]}"
  elif [ -s "$scratch/tests" ]; then
    run_tests "${proofs_of[$1]:-}"
  fi
}

# The book shows the failure messages and the traces of the mutants, so their record holds them.
has_report() {
  [[ ${proofs_of[$1]:-} == mutants:* ]]
}

run_mutants() {
  maven -q verify -pl coursekit/workshop -DskipTests "${save_class_path[@]}" && prove "$1" &&
    find . -path '*/target/course/kills/*' -o -path '*/target/simulation/*.html' |
    tar -czf "$scratch/report" -T -
}

# Runs the tests in $scratch/tests, and then the proofs in $1.
run_tests() {
  local modules options=(-Dsurefire.includes=none "-Dsurefire.includesFile=$scratch/includes")
  modules=$(cut -d' ' -f1 "$scratch/tests" | sort -u | paste -sd,)
  # Surefire accepts method names only in a file.
  cut -d' ' -f2 "$scratch/tests" >"$scratch/includes"
  if [ "$modules" = acceptance ]; then
    # The steps of one run share one release build.
    with_python maven test -Pacceptance -pl acceptance "-Dacceptance.build=$scratch/release" "${options[@]}"
    return
  elif [ -n "$1" ]; then
    modules+=,coursekit/workshop
    options+=(-DfailIfNoTests=false "${save_class_path[@]}")
  fi
  # Many of the server's tests wait for timeouts, so they get more JVMs than there are cores. The
  # order starts the longest one, web.PageTest, first.
  maven verify -T1 -pl "$modules" "${options[@]}" -DforkCount=2 -Dfinal.forks=4 \
    -Dsurefire.runOrder=reversealphabetical -Dmaven.test.redirectTestOutputToFile || return
  if [ -n "$1" ]; then prove "${1// /,}"; fi
}

lint_scripts() {
  with_python .ci/lint
}

lint_java() {
  JAVA_HOME=$jdk ./course author lint
}

install_page_tests() {
  install_node_modules final/src/test/page
}

# The tests that depend most on the network path also run with I/O threads, and on NIO, which is
# the transport of macOS and Windows.
test_network_paths() {
  local tests=ConnectionTest,ClosingTest,OutputBufferTest,PubSubTest,BlockingRulesTest,BusyScriptTest,BusyScriptInputTest,AlwaysTest,EncryptionTest
  maven verify -pl final -Drediscover.ioThreads=4 -Dfinal.forks=3 "-Dtest=$tests" &&
    maven verify -pl final -Dio.netty.transport.noNative=true -Dfinal.forks=3 \
      "-Dtest=$tests,BlockingTest,SocketFileTest,ListenersTest,IoThreadsTest,GoneClientTest,LargeReplyTest,WriteBeforeReplyTest"
}

# docs/releasing.md lists what stands in for each service in the dry runs. This one runs in a clone,
# because the book in the working tree must stay at the root of its site.
dry_run_book() {
  local -x GITHUB_SERVER_URL=https://github.com GITHUB_REPOSITORY=example/rediscover
  git clone --quiet . "$scratch/book" &&
    PROOF_CHECKOUT=$PWD "$scratch/book/distribution/release/build-book" /rediscover &&
    BASE=/rediscover/ node --test "$scratch/book/book/tests/demos.js"
}

dry_run_image() {
  distribution/release/dry-run-image "$tools/debian-13" "$jdk" "$REDISCOVER_MAVEN_3_9"
}
