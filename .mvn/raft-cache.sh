# shellcheck shell=sh disable=SC2034,SC2154
# Sourced by build-server.sh. Raft mode has an AOT cache of its own, because the classes of Ratis and gRPC would
# slow the start of every other server. It is recorded when a Raft member is first started after a build.

use_raft_cache() {
  cache=$target/rediscover-raft.aot
  trained_for=$cache.for
  trainer=RaftTraining
}

case " $* " in
  *" --help "* | *" --version "*) ;;
  *" --raft "* | *" --raft="* | *" --raft-members "* | *" --raft-members="*)
    # A caller that has prepared the server may have recorded only the general cache.
    if [ "${REDISCOVER_PREPARED:-no}" = no ] || [ -n "$(find "$target/rediscover-raft.aot" -newer "$jar" 2>/dev/null)" ]; then
      use_raft_cache
    fi
    ;;
esac
