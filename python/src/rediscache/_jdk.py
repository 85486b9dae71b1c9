"""Finds a JDK without starting one, in the same order as `coursekit/launcher/find-jdk25.sh`."""

import glob
import os
import re
import shutil
import sys
from pathlib import Path

from rediscache._errors import JVMError

REQUIRED_VERSION = 25

LOCATIONS = (
    os.path.join(glob.escape(sys.prefix), "lib/jvm"),  # conda's openjdk
    "/usr/lib/jvm/*",
    "/usr/lib64/jvm/*",
    "/usr/java/*",
    "/usr/local/java/*",
    "/usr/local/lib/jvm/*",
    "/opt/*",
    "/opt/*/*",
    "~/.sdkman/candidates/java/*",
    "~/.jdks/*",
    "~/.m2/jdks/*",
    "~/.asdf/installs/java/*",
    "~/.local/share/mise/installs/java/*",
    "~/.gradle/jdks/*",
    "~/.jenv/versions/*",
    "~/.jbang/cache/jdks/*",
    "/Library/Java/JavaVirtualMachines/*/Contents/Home",
    "~/Library/Java/JavaVirtualMachines/*/Contents/Home",
    "/opt/homebrew/opt/*/libexec/openjdk.jdk/Contents/Home",
    "/usr/local/opt/*/libexec/openjdk.jdk/Contents/Home",
    "/home/linuxbrew/.linuxbrew/opt/*/libexec",
    "C:/Program Files/Eclipse Adoptium/*",
    "C:/Program Files/Microsoft/*",
    "C:/Program Files/Java/*",
)

_LIBRARIES = ("lib/server/libjvm.so", "lib/server/libjvm.dylib", "bin/server/jvm.dll")


def find_library() -> Path:
    """Returns the JVM's shared library of a JDK or JRE that is recent enough."""
    chosen = _runtimes([os.environ.get("JAVA_HOME"), _home_on_path()])
    installed = _runtimes(
        [os.environ.get("JAVA25_HOME"), os.environ.get("JAVA_25_HOME")]
        + [home for pattern in LOCATIONS for home in sorted(glob.glob(os.path.expanduser(pattern)))]
    )
    # The server is tested with the required version, so prefer it to a later one.
    installed.sort(key=lambda runtime: runtime[0] != REQUIRED_VERSION)
    for version, library in chosen + installed:
        if version >= REQUIRED_VERSION:
            return library
    found = "none was found"
    if chosen or installed:
        version, library = max(chosen + installed)
        found = f"the latest one found is Java {version} in {library.parents[2]}"
    raise JVMError(
        f"rediscache needs JDK {REQUIRED_VERSION} or later, but {found}. Install one (for example"
        f" `apt install openjdk-{REQUIRED_VERSION}-jre-headless` or `brew install --cask"
        f" temurin@{REQUIRED_VERSION}`), or set JAVA_HOME if it is in an unusual location."
    )


def _home_on_path() -> str | None:
    java = shutil.which("java")
    return str(Path(java).resolve().parent.parent) if java else None


def _runtimes(homes: list[str | None]) -> list[tuple[int, Path]]:
    """Returns the major version and the library of each home that contains a JVM."""
    runtimes = []
    for home in filter(None, homes):
        try:
            release = Path(home, "release").read_bytes()
        except OSError:
            continue
        version = re.search(rb'^JAVA_VERSION="(?:1\.)?(\d+)', release, re.MULTILINE)
        for name in _LIBRARIES:
            if version and os.path.isfile(library := Path(home, name)):
                runtimes.append((int(version[1]), library))
    return runtimes
