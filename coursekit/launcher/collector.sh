# shellcheck shell=sh
# Lets a garbage collector that the user names in the environment replace the launchers' default, because
# the JVM refuses to start with two. collector.cmd does the same for Windows.

# Sets collector_options to JVM options that select only the last collector that the user names, or to
# nothing if there is none. $1 holds the user's options that the caller puts on the command line.
find_collector() {
  collector=
  for option in ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} $1 ${_JAVA_OPTIONS:-}; do
    case $option in
      -XX:+UseSerialGC | -XX:+UseParallelGC | -XX:+UseG1GC | -XX:+UseZGC | -XX:+UseShenandoahGC | -XX:+UseEpsilonGC)
        collector=${option#-XX:+}
        ;;
      "-XX:-$collector") collector= ;;
    esac
  done
  collector_options=${collector:+-XX:-UseSerialGC -XX:-UseParallelGC -XX:-UseG1GC -XX:-UseZGC -XX:-UseShenandoahGC -XX:+$collector}
}

# Selects the user's collector for every JVM that this process or its descendants start. A JVM reads
# _JAVA_OPTIONS after its command line.
export_collector() {
  find_collector ''
  case ${_JAVA_OPTIONS:-} in
    *"$collector_options") ;;
    *) export _JAVA_OPTIONS="${_JAVA_OPTIONS:+$_JAVA_OPTIONS }$collector_options" ;;
  esac
}
