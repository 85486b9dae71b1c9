#!/usr/bin/env bash
# Gradescope runs this once, as root and with a network, when it builds the autograder's image.
# shellcheck source=/dev/null
set -eo pipefail
here=$(cd "$(dirname "$0")" && pwd)
. "$here/find-jdk25.sh"

install() {
  apt-get update -q && DEBIAN_FRONTEND=noninteractive apt-get install -y -q "$@" &&
    apt-get clean # A submission could unpack Redis from the cache.
}

find_jdk25 || install openjdk-25-jdk-headless || true
if ! find_jdk25; then
  echo "This image has no package for JDK 25; downloading Eclipse Temurin."
  install ca-certificates curl
  architecture=$(uname -m | sed 's/x86_64/x64/')
  mkdir -p /opt/temurin-25
  curl -fsSL "https://api.adoptium.net/v3/binary/latest/25/ga/linux/$architecture/jdk/hotspot/normal/eclipse" |
    tar -xz -C /opt/temurin-25 --strip-components=1
fi

command -v redis-server >/dev/null || install redis-server ||
  echo "redis-server is not available, so the tests that need it are excluded."

# Submissions run as another user, who must not read the reference solution.
chmod 700 "$here"

# The grader recompiles tests that are older than their sources, and unzipping changes the times.
find "$here/course" -path '*/target/test-classes/*' -exec touch {} +

bash "$here/grader.sh" --prepare
