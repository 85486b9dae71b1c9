# shellcheck shell=bash disable=SC2034,SC2154
# Installs the programs that the tests need, and sets jdk and tools. Sourced by run and soak.
export CI=true

as_root() {
  if [ "$(id -u)" = 0 ]; then "$@"; else sudo "$@"; fi
}

has() {
  command -v "$1" >/dev/null 2>&1
}

here=$PWD
# shellcheck source=/dev/null
. coursekit/launcher/find-jdk25.sh

packages=()
has mvn || packages+=(maven)
has redis-server || packages+=(redis-server)
has redis-cli && has redis-benchmark || packages+=(redis-tools)
# The page and the book are tested in a real browser.
has chromium || packages+=(chromium)
has node || packages+=(nodejs)
has python3 || packages+=(python3)
has npm || packages+=(npm)
# The power-loss tests compile a library.
has cc || packages+=(gcc libc6-dev)
# LocaleProcessTest compiles a German locale.
[ -f /usr/share/i18n/locales/de_DE ] || packages+=(locales)
# For the acceptance tests.
has ip || packages+=(iproute2)
has openssl || packages+=(openssl)
has unzip || packages+=(unzip)
has zsh || packages+=(zsh)
has zip || packages+=(zip)
has curl || packages+=(curl)
has gpg && has gpg-agent && has gpgv || packages+=(gpg gpg-agent gpgv)
has systemd-analyze || packages+=(systemd)
if [ ${#packages[@]} -gt 0 ] || ! find_jdk25; then
  find_jdk25 || missing="a JDK 25"
  has apt-get || { echo "Please install first: ${packages[*]} ${missing:-}"; exit 1; }
  as_root apt-get update -q
fi
if [ ${#packages[@]} -gt 0 ]; then
  as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -q "${packages[@]}"
  case " ${packages[*]} " in
    # The package starts a server of its own; the tests start theirs where they want them.
    *" redis-server "*) as_root service redis-server stop || true ;;
  esac
fi
if ! find_jdk25; then
  as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -q openjdk-25-jdk-headless || true
  find_jdk25 || need_jdk25
fi

# Programs that Debian lacks or has only in an older version.
tools=${XDG_CACHE_HOME:-$HOME/.cache}/rediscover-ci
from_conda() {
  local prefix=$tools/$1
  shift
  if [ "$(cat "$prefix/packages" 2>/dev/null)" != "$*" ]; then
    has micromamba || { echo "Please install micromamba, which provides: $*"; exit 1; }
    rm -rf "$prefix"
    micromamba create -y -q -p "$prefix" -c conda-forge "$@"
    echo "$*" >"$prefix/packages"
  fi
}

# Unpacked instead of installed, because the package would start a service.
from_debian() {
  if [ ! -d "$tools/$1/usr" ]; then
    as_root apt-get update -q
    mkdir -p "$tools/$1"
    (cd "$tools/$1" && apt-get download -q "$1" && dpkg -x ./*.deb .)
  fi
}

# Unpacks release $1 of Maven, and exports its home folder as $2.
maven_release() {
  local home=$tools/apache-maven-$1
  if [ ! -f "$home/unpacked" ]; then
    JAVA_HOME=$jdk mvn -B -q -N dependency:copy "-DoutputDirectory=$home" \
      "-Dartifact=org.apache.maven:apache-maven:$1:tar.gz:bin"
    tar -xzf "$home/apache-maven-$1-bin.tar.gz" -C "$tools"
    : >"$home/unpacked"
  fi
  export "$2=$home"
}

maven_release 3.8.9 REDISCOVER_MAVEN_3_8
maven_release 3.9.16 REDISCOVER_MAVEN_3_9
maven_release 3.10.3 REDISCOVER_MAVEN_3_10
maven_release 4.0.0-rc-7 REDISCOVER_MAVEN_4

if ! redis-server --version | grep -q 'v=7\.0\.'; then
  from_conda redis-7.0 redis-server=7.0
  PATH=$tools/redis-7.0/bin:$PATH
fi
from_conda redis-7.4 redis-server=7.4.7
from_conda redis-8 redis-server=8.8
from_conda valkey valkey-server=9.1
export REDISCOVER_REDIS_7_4=$tools/redis-7.4/bin/redis-server
export REDISCOVER_REDIS_8=$tools/redis-8/bin/redis-server
export REDISCOVER_VALKEY=$tools/valkey/bin/valkey-server
from_conda validators actionlint shellcheck docker-compose
from_debian prometheus
PATH=$PATH:$tools/validators/bin:$tools/prometheus/usr/bin
from_conda powershell powershell
from_conda jdtls jdtls=1.57
# The bin folder of jdtls has a JDK and a Python of its own, and a script that needs conda.
PATH=$PATH:$tools/powershell/bin:$tools/jdtls/libexec/jdtls/bin
# The project's starters are built, linted and tested.
if ! go version >/dev/null 2>&1; then
  from_conda go go-nocgo=1.26
  PATH=$tools/go/bin:$PATH
fi
if ! cargo clippy --version >/dev/null 2>&1; then
  from_conda rust rust=1.96
  PATH=$tools/rust/bin:$PATH
fi
from_conda python python=3.12 jpype1 pytest redis-py ruff mypy pip setuptools
from_conda publishing python=3.12 python-build twine setuptools

# Only the publishing stage needs these.
install_image_tools() {
  [ "$(id -u)" = 0 ] || { echo "The publishing stage needs root, to build the image."; exit 1; }
  if ! has buildah || ! has debootstrap; then
    apt-get update -q
    DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends \
      buildah debootstrap debian-archive-keyring
  fi
  from_debian docker-registry
  PATH=$PATH:$tools/docker-registry/usr/bin
  # The release that the Dockerfile's last stage starts from.
  if [ ! -d "$tools/debian-13" ]; then
    local partial
    partial=$(mktemp -d "$tools/debootstrap.XXXXXX")
    chmod 755 "$partial"
    debootstrap --variant=minbase trixie "$partial"
    mv "$partial" "$tools/debian-13"
  fi
}

# The marker is a copy of the lock file that the packages were installed from.
install_node_modules() {
  if ! cmp -s "$1/package-lock.json" "$1/node_modules/.installed"; then
    npm ci --prefix "$1" --no-audit --no-fund && cp "$1/package-lock.json" "$1/node_modules/.installed"
  fi
}

install_node_modules final/src/test/page
install_node_modules book
install_node_modules .ci/linters

# Prints the versions and settings that a result may depend on, apart from the repository's files.
describe_machine() {
  uname -srm
  id -u
  cat "$jdk/release"
  # Here, the option -q in .mvn would hide the JDK.
  (cd / && mvn -B --version)
  git --version
  redis-server --version
  redis-cli --version
  node --version
  python3 --version
  go version
  cargo --version
  chromium --version
  openssl version
  systemd-analyze --version
  prometheus --version
  (cd "$tools" && echo ./*/conda-meta/*.json)
  env | sed -nE '/^(LANG|LC_[A-Z]+|TZ|MAVEN_[A-Z]+|[A-Z_]*JAVA_[A-Z_]*OPT[A-Z]+|REDISCOVER_.*)=/p' | sort
}
