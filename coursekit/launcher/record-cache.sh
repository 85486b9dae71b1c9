#!/bin/sh
# record-cache.sh server|raft wait|background: records an AOT cache, unless its parent process ends
# first. A server that lacks its cache runs this once it is ready, and ./compare before it measures.
# See aot-cache.sh.
# shellcheck disable=SC2154 source=/dev/null
set -eu
here=$(CDPATH='' cd -P -- "$(dirname -- "$0")/../.." && pwd -P)
. "$here/coursekit/launcher/find-jdk25.sh"
. "$here/coursekit/launcher/build-server.sh"
. "$here/coursekit/launcher/aot-cache.sh"
need_jdk25
select_cache "$1"
cache_is_missing || exit 0
echo "Recording the AOT cache for faster startup (once per build) ..." >&2
exec >>"$cache.log" 2>&1

# The recorder belongs to the benchmark, but runs from source so that no start has to build that
# module. A handout has only its classes.
recorder=$here/benchmark/src/main/java/dev/rediscover/compare/CacheRecording.java
[ -f "$recorder" ] || recorder=dev.rediscover.compare.CacheRecording
# The training servers write only here, because a killed JVM would leave its files in /tmp.
folder=$cache.tmp.$$
exec_tool "$PPID" -XX:-UsePerfData -cp "$here/benchmark/src/main/compiled.jar:$target/lib/*" \
  "$recorder" "$1" "$2" "$cache" "$folder" \
  "$jdk/bin/java" "@$here/final/jvm-flags" -Xlog:aot=warning "-XX:AOTCacheOutput=$folder/new.aot" \
  -XX:+PerfDisableSharedMem "-Djava.io.tmpdir=$folder" "-Drediscover.training=$folder" \
  -cp "$jar" dev.rediscover.launcher.TrainingServer --port '{port}' --save '' --enable-debug-command yes
