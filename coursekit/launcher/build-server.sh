# Sourced by ./serve and ./compare, which set here (the repository) and jdk (a JDK 25): what they build
# before they start.

target=$here/final/target
jar=$target/rediscover.jar
built=$target/rediscover.built
. "$here/coursekit/launcher/collector.sh"

# Runs a command that ends with this script. The shell runs a trap only while it waits for a
# background job, and such a job ignores Ctrl-C.
run_job() {
  trap 'stop_job 130' INT
  trap 'stop_job 143' TERM
  "$@" &
  job_status=0
  wait $! || job_status=$?
  trap - INT TERM
  return $job_status
}

stop_job() {
  kill "${!:-}" 2>/dev/null || true
  wait
  exit "$1"
}

# Replaces this shell with a Java program that ends itself once process $1 is not its parent.
exec_tool() {
  export_collector
  tool_parent=$1
  shift
  exec "$jdk/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
    "-Drediscover.parent=$tool_parent" "$@"
}

# Succeeds if a week of the learner's is selected. REDISCOVER_BUILD overrides Maven's configuration.
uses_own_weeks() {
  case ${REDISCOVER_BUILD:-} in *mine*) return 0 ;; esac
  # shellcheck disable=SC2013 # words, not lines
  for layer_option in $(sed 's/#.*//' "$here/.mvn/maven.config" 2>/dev/null); do
    case $layer_option in
      -D*=mine*) case ${REDISCOVER_BUILD:-} in *"${layer_option%%=*}="*) ;; *) return 0 ;; esac ;;
    esac
  done
  return 1
}

# Succeeds if the server's jar is missing, older than a source, or was built with other options.
# BuildServer.java makes the same check, but a JVM would slow down every start.
build_is_old() {
  [ -f "$jar" ] && [ -f "$built" ] || return 0
  [ "$(cat "$built")" = "${REDISCOVER_BUILD:-}" ] || return 0
  if uses_own_weeks; then layers='week*'; else layers='solutions/week*'; fi
  # Folders count too: a source that was deleted leaves its folder newer.
  # shellcheck disable=SC2086 # names, to be expanded
  newer=$(cd "$here" && find pom.xml .mvn/maven.config final/pom.xml final/src/main $layers/pom.xml \
    $layers/src/main $layers/src/given plugin-api/pom.xml plugin-api/src/main \
    coursekit/raft/pom.xml coursekit/raft/src/main -newer "$built" 2>/dev/null | head -n 1)
  [ -n "$newer" ]
}

# Builds the server's jar with its libraries in lib/, unless it is current. With the argument
# "benchmark", it builds that too.
build_server() {
  if [ -d "$target" ] && [ ! -w "$target" ]; then
    [ -f "$jar" ] && return 0
    echo "The server is not built, and $target cannot be written." >&2
    return 1
  fi
  if [ $# -gt 0 ] || build_is_old; then
    run_job exec_tool $$ "$here/coursekit/launcher/BuildServer.java" "$here" "$@"
  fi
}
