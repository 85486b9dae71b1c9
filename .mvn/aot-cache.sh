# shellcheck shell=sh disable=SC2034,SC2154
# Sourced after build-server.sh. Keeps track of the server's AOT caches (JEP 514), which
# record-cache.sh records. Without a cache the server works the same, but takes longer to start and
# to warm up.
#
#   NAME.aot          the cache
#   NAME.aot.for      the JDK and flags that it is for; a newer jar outdates it
#   NAME.aot.failed   exists if the recording has failed
#   NAME.aot.log      the output of the last recording

# Selects the cache "server" or "raft". Raft mode has its own, because the classes of Ratis and gRPC
# would slow the start of every other server.
select_cache() {
  cache_kind=$1
  if [ "$1" = raft ]; then cache=$target/rediscover-raft.aot; else cache=$target/rediscover.aot; fi
}

# Git Bash on Windows has no cache, like serve.cmd.
uses_aot() {
  [ "${OS:-}" != Windows_NT ] || return 1
  case ${REDISCOVER_AOT:-on} in on | wait) ;; *) return 1 ;; esac
}

# Deletes a cache that was recorded for another build, JDK or flags. The JVM would not notice a
# changed jar, and would run the cache's old classes. A new .for file also voids a recording that is
# in progress.
discard_old_cache() {
  find_collector ''
  wanted=$(echo "$jdk${collector:+ $collector}"; cat "$jdk/release" "$here/final/jvm-flags")
  if [ ! -f "$cache.for" ] || [ "$(cat "$cache.for")" != "$wanted" ] ||
    [ -n "$(find "$jar" "$target/lib" -newer "$cache.for" 2>/dev/null | head -n 1)" ]; then
    rm -f "$cache" "$cache.failed"
    echo "$wanted" >"$cache.for"
  fi
}

# Succeeds if the cache is wanted, can be written and does not exist.
cache_is_missing() {
  uses_aot && [ -w "$target" ] || return 1
  discard_old_cache
  [ ! -f "$cache" ]
}

explain_failed_recording() {
  if open=$(grep -s -o -m 1 'exercise [0-9.]* is not done yet' "$cache.log"); then
    echo "No AOT cache yet: $open." >&2
  else
    echo "Could not record the AOT cache (see $cache.log), so the server starts without it." >&2
    echo "REDISCOVER_AOT=wait tries again." >&2
  fi
}

# Records the cache if it is missing, even after a failure, or waits for the process that is
# recording it.
await_cache() {
  cache_is_missing || return 0
  echo "Recording the AOT cache for faster startup (once per build) ..." >&2
  run_job sh "$here/.mvn/record-cache.sh" "$cache_kind" wait || true
  [ -f "$cache" ] || explain_failed_recording
}
