# shellcheck shell=bash disable=SC2034
# Sourced by the release scripts, which docs/releasing.md describes. Sets root, version and scratch.
set -euo pipefail
root=$(cd "$(dirname "$0")/../.." && pwd)
# Prints the version of the POM on standard input.
pom_version() { awk -F '[<>]' '/<version>/ && !seen++ { print $3 }'; }
version=$(pom_version <"$root/pom.xml")
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

fail() {
  echo "${0##*/}: $*" >&2
  exit 1
}

# Fails unless each named environment variable has a value.
require() {
  local name
  for name; do
    [ -n "${!name:-}" ] || fail "$name is not set; see docs/releasing.md"
  done
}

# Prints the folders of the modules that other projects depend on.
published_modules() {
  git -C "$root" grep -l '<internal>false<' -- '*/pom.xml' | sed 's,/pom.xml$,,'
}
