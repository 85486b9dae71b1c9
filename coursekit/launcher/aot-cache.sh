# shellcheck shell=sh disable=SC2034,SC2154
# Sourced after build-server.sh. Keeps track of the server's AOT caches (JEP 514), which
# record-cache.sh records. Without a cache the server works the same, but takes longer to start and
# to warm up.
#
#   NAME.aot          the cache
#   NAME.aot.for      the JDK, flags and jars that it is for; a newer jar outdates it too
#   NAME.aot.failed   exists if the recording has failed
#   NAME.aot.log      the output of the last recording
#   NAME.aot.tmp.PID  the temporary folder of a recording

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

# Succeeds if the .for file describes this JDK, these flags and this build, and sets wanted to that
# description. The JVM would not notice a changed jar, and would run the cache's old classes.
#
# Dates alone do not survive a copy of the checkout, and reading every library would slow the start.
# So only our own jars have a checksum, and the server's manifest names the version of the others.
is_for_this_build() {
  find_collector ''
  wanted=$jdk$collector$(
    exec <"$jdk/release" 2>/dev/null
    cd "$here/final" || exit
    exec cksum - jvm-flags target/rediscover.jar target/lib/rediscover-* target/lib/*-week*
  ) || true
  [ "$(cat "$cache.for" 2>/dev/null)" = "$wanted" ] || return 1
  for built_file in "$jar" "$target/lib" "$target"/lib/*; do
    # shellcheck disable=SC3013 # POSIX has -nt since 2024, and every shell had it before
    [ ! "$built_file" -nt "$cache.for" ] || return 1
  done
}

# Succeeds if the server can use the cache. It writes nothing, so it works in any checkout.
cache_is_current() {
  uses_aot && [ -f "$cache" ] && is_for_this_build
}

# Succeeds if the cache is wanted, can be written and does not exist. It deletes an outdated one, and
# the new .for file voids a recording that is in progress.
cache_is_missing() {
  uses_aot && [ -w "$target" ] || return 1
  if ! is_for_this_build; then
    rm -f "$cache" "$cache.failed" "$cache.for" || return 1
    printf '%s\n' "$wanted" >"$cache.for"
  fi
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
  run_job sh "$here/coursekit/launcher/record-cache.sh" "$cache_kind" wait || true
  [ -f "$cache" ] || explain_failed_recording
}
