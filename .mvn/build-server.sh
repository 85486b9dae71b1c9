# Sourced by ./serve and ./compare, which set here (the repository) and jdk (a JDK 25): what they build
# before they start, and the command that starts the server.

target=$here/final/target
jar=$target/rediscover.jar
benchmark=$here/benchmark/target/benchmark.jar
built=$target/rediscover.built
cache=$target/rediscover.aot
trained_for=$target/rediscover.aot.for
. "$here/.mvn/collector.sh"
. "$here/.mvn/raft-cache.sh"

# Runs a short Java program. The subshell keeps the environment of the server as the user has set it.
run_tool() (
  export_collector
  exec "$jdk/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 "$@"
)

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
  [ -f "$jar" ] && [ -f "$benchmark" ] && [ -f "$built" ] || return 0
  [ "$(cat "$built")" = "${REDISCOVER_BUILD:-}" ] || return 0
  if uses_own_weeks; then layers='week*'; else layers='solutions/week*'; fi
  # Folders count too: a source that was deleted leaves its folder newer.
  # shellcheck disable=SC2086 # names, to be expanded
  newer=$(cd "$here" && find pom.xml .mvn/maven.config final/pom.xml final/src/main $layers/pom.xml \
    $layers/src/main $layers/src/given plugin-api/pom.xml plugin-api/src/main benchmark/pom.xml benchmark/src/main \
    coursekit/raft/pom.xml coursekit/raft/src/main -newer "$built" 2>/dev/null | head -n 1)
  [ -n "$newer" ]
}

# Builds the server's jar with its libraries in lib/, and the benchmark, which also trains the AOT cache.
build_server() {
  build_is_old || return 0
  run_tool "$here/.mvn/BuildServer.java" "$here" </dev/null
}

# Succeeds if the start-up cache was recorded, or tried, for this jar, this JDK and these flags.
training_is_done() {
  [ "${REDISCOVER_AOT:-on}" = on ] || return 0
  find_collector ''
  training=$(echo "$jdk${collector:+ $collector}"; cat "$jdk/release" "$here/final/jvm-flags")
  [ -f "$trained_for" ] && [ "$(cat "$trained_for")" = "$training" ] &&
    [ -z "$(find "$jar" "$target/lib" -newer "$trained_for" 2>/dev/null | head -n 1)" ]
}

# A start-up cache (JEP 514): made once for each build and JDK, by a short run of the server that is
# recorded. Without one, or with one that no longer fits, the server starts as well, only later.
train_start_up() {
  training_is_done && return 0
  echo "Recording the AOT cache for faster startup (once per build) ..." >&2
  rm -f "$cache" "$trained_for"
  if run_tool -cp "$benchmark" \
    "dev.rediscover.compare.${trainer:-Training}" "$jdk/bin/java" "@$here/final/jvm-flags" -Xlog:aot=warning \
    "-XX:AOTCacheOutput=$cache.new" -cp "$jar" dev.rediscover.launcher.Main \
    --port '{port}' --save '' --enable-debug-command yes >"$cache.log" 2>&1 && [ -f "$cache.new" ]; then
    mv "$cache.new" "$cache"
  elif open=$(grep -o -m 1 'exercise [0-9.]* is not done yet' "$cache.log"); then
    echo "No AOT cache yet: $open." >&2
  else
    echo "Could not record the AOT cache (see $cache.log). The server starts without it." >&2
  fi
  # Last, so that an interrupted recording is repeated.
  echo "$training" >"$trained_for"
}

# Builds what is missing or old; one script at a time, another one waits for it.
prepare_server() {
  ! build_is_old && training_is_done && return 0
  mkdir -p "$target"
  if [ ! -w "$target" ]; then
    [ -f "$jar" ] && return 0
    echo "The server is not built, and $target cannot be written." >&2
    return 1
  fi
  lock=$target/rediscover.lock
  told=no
  tries=0
  until ln -s "$$" "$lock" 2>/dev/null; do
    # The link's target is the number of the process that builds. After a power cut, or in a container that was
    # started again, it may be the number of this very process.
    if ! owner=$(readlink "$lock"); then
      # It's gone, or this system makes no links: then better without than never.
      tries=$((tries + 1))
      [ $tries -lt 5 ] && continue
      break
    fi
    if [ "$owner" = "$$" ] || ! kill -0 "$owner" 2>/dev/null; then
      rm -f "$lock"
      continue
    fi
    [ $told = yes ] || echo "Process $owner is building the server. Waiting for it ..." >&2
    told=yes
    sleep 1
  done
  trap 'rm -f "$lock"' EXIT
  trap 'exit 130' INT TERM
  prepared=0
  { build_server && train_start_up; } || prepared=1
  rm -f "$lock"
  trap - EXIT INT TERM
  return $prepared
}
