#!/usr/bin/env bash
# Starts the grader for setup.sh and run_autograder.
# shellcheck disable=SC2154 source=/dev/null
here=$(cd "$(dirname "$0")" && pwd)
. "$here/find-jdk25.sh"
. "$here/collector.sh"
export_collector
find_jdk25 || { echo "There is no JDK 25; setup.sh installs it." >&2; exit 1; }

# Without a UTF-8 locale, Java cannot open files with non-ASCII names.
export LC_ALL=C.UTF-8
exec "$jdk/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx512m \
  -cp "$here/$(sed "s|:|:$here/|g" "$here/classpath.txt")" \
  dev.rediscover.grader.grade.Autograder "$(dirname "$here")" "$@"
