# shellcheck shell=bash disable=SC2034,SC2154
# Replaces .ci/setup.sh in ToyCheckout. The tests control it with environment variables:
#   MACHINE   the description of the machine
#   FAIL_ON   Maven and the proof fail if their arguments contain this text
#   DURING    a command that runs during each step's tests, and fails them by failing
jdk=/none
tools=/none
REDISCOVER_MAVEN_3_9=/none

describe_machine() {
  echo "${MACHINE:-}"
}

install_image_tools() {
  :
}

install_node_modules() {
  :
}

node() {
  :
}

mvn() {
  [[ -z ${FAIL_ON:-} || $* != *"$FAIL_ON"* ]] || { eval "${DURING:-}"; return 1; }
  case $* in
    *' package -DskipTests') return ;;
    '-B -q -T2 test-compile')
      for module in final week01-cache; do
        mkdir -p $module/target/{maven-status,classes}
        touch $module/target/classes/{Built.class,resource.txt}
      done
      return
      ;;
    *-Dsurefire.includesFile=*) cat "$scratch/includes" >>"$TMPDIR/tests-run" ;;
  esac
  eval "${DURING:-}"
}

# This Maven saves no class path for the proof.
cat() {
  [[ ${1:-} == */prove.txt ]] || command cat "$@"
}

# The proof.
java() {
  [[ -z ${FAIL_ON:-} || $* != *"$FAIL_ON"* ]] || return 1
  if [[ ${*: -1} == mutants:* ]]; then
    mkdir -p coursekit/workshop/target/course/kills
    touch "coursekit/workshop/target/course/kills/${*: -1}"
  fi
}

# Writes a Surefire report with a class name, its seconds and its content.
report() {
  mkdir -p final/target/surefire-reports
  echo "<testsuite version=\"3\" name=\"$1\" time=\"$2\" tests=\"1\">${3:-}" \
    >"final/target/surefire-reports/TEST-$1.xml"
  touch -t 209901010000 "final/target/surefire-reports/TEST-$1.xml"
}
