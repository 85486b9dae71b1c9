#!/bin/sh
# record-cache.sh server|raft wait|background: records an AOT cache, unless its parent process ends
# first. A server that lacks its cache runs this once it is ready. See aot-cache.sh.
# shellcheck disable=SC2154 source=/dev/null
set -eu
here=$(CDPATH='' cd -P -- "$(dirname -- "$0")/.." && pwd -P)
. "$here/.mvn/find-jdk25.sh"
. "$here/.mvn/build-server.sh"
. "$here/.mvn/aot-cache.sh"
need_jdk25
select_cache "$1"
cache_is_missing || exit 0
exec >>"$cache.log" 2>&1

# The recorder belongs to the benchmark, but runs from source so that no start has to build that
# module. A handout has only its classes.
recorder=$here/benchmark/src/main/java/dev/rediscover/compare/CacheRecording.java
[ -f "$recorder" ] || recorder=dev.rediscover.compare.CacheRecording
exec_tool "$PPID" -cp "$here/benchmark/src/main/compiled.jar:$target/lib/*" \
  "$recorder" "$1" "$2" "$cache" \
  "$jdk/bin/java" "@$here/final/jvm-flags" -Xlog:aot=warning "-XX:AOTCacheOutput=$cache.new" \
  -cp "$jar" dev.rediscover.launcher.Main --port '{port}' --save '' --enable-debug-command yes
