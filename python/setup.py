"""Adds what comes from the rest of the repository: the version, the jars and their licenses.

A source distribution contains all three, so building a wheel from it needs no clone or Maven.
"""

import email
import fnmatch
import os
import re
import shutil
import subprocess
import zipfile
from pathlib import Path
from xml.etree import ElementTree

from setuptools import setup
from setuptools.command.build_py import build_py
from setuptools.command.sdist import sdist
from setuptools.errors import SetupError

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent
TARGET = HERE / "target"
# Exists only in a source distribution.
BUNDLED = HERE / "bundled"
LICENSES = ROOT / "distribution/src/archive/licenses"
LICENSE_IN_JAR = re.compile(r"META-INF/((?:LICENSE|NOTICE)[^/]*)")
LICENSES_INTRODUCTION = """\
# Third-party licenses

Rediscover is under the [Apache License 2.0](../LICENSE). These libraries are bundled unmodified.

| Library | Jars in `lib` | License |
|---|---|---|
"""


class BuildWithJars(build_py):
    def run(self) -> None:
        if self.editable_mode:
            raise SetupError("An editable install would lack the jars. Install without -e.")
        package = Path(self.build_lib, "rediscache")
        shutil.rmtree(package, ignore_errors=True)
        super().run()
        bundle(package)


class SourcesWithJars(sdist):
    def make_release_tree(self, base_dir: str, files: list[str]) -> None:
        # Setuptools would include the tests, but not their fixtures.
        super().make_release_tree(base_dir, [f for f in files if not f.startswith("tests")])
        bundle(Path(base_dir, BUNDLED.name))


def bundle(directory: Path) -> None:
    """Puts the jars and the licenses into the directory."""
    if BUNDLED.exists():
        shutil.copytree(BUNDLED, directory, dirs_exist_ok=True)
        return
    shutil.copytree(build_jars(), directory / "lib")
    silence_slf4j(directory / "lib/resources")
    shutil.copy(ROOT / "LICENSE", directory)
    collect_licenses(sorted(directory.glob("lib/*.jar")), directory / "licenses")


def build_jars() -> Path:
    maven = shutil.which("mvn")
    if not maven:
        raise SetupError("Building rediscache needs Maven, but mvn is not on the PATH.")
    shutil.rmtree(TARGET / "jars", ignore_errors=True)
    arguments = ["-B", "-q", "package", "-Dmaven.test.skip", "-Ppython", "-pl", "python"]
    subprocess.run([maven, *arguments], cwd=ROOT, check=True)
    return TARGET / "jars"


def silence_slf4j(resources: Path) -> None:
    """Selects SLF4J's no-op logger, because SLF4J prints a warning if it finds no logger."""
    service = resources / "META-INF/services/org.slf4j.spi.SLF4JServiceProvider"
    service.parent.mkdir(parents=True)
    service.write_text("org.slf4j.helpers.NOP_FallbackServiceProvider\n", "utf-8")


def collect_licenses(jars: list[Path], directory: Path) -> None:
    """Writes the part of the release archive's license table that applies, and its files."""
    directory.mkdir()
    for jar in jars:
        with zipfile.ZipFile(jar) as archive:
            for entry in filter(None, map(LICENSE_IN_JAR.fullmatch, archive.namelist())):
                library = directory / re.split(r"-\d", jar.name)[0]
                library.mkdir(exist_ok=True)
                (library / entry[1]).write_bytes(archive.read(entry[0]))
    names = [jar.name for jar in jars]
    table = (LICENSES / "README.md").read_text("utf-8")
    rows = "".join(
        row
        for row in re.findall(r"(?m)^\|.*\n", table)
        if any(fnmatch.filter(names, pattern) for pattern in re.findall("`(.*?)`", row))
    )
    (directory / "README.md").write_text(LICENSES_INTRODUCTION + rows, "utf-8")
    for file in LICENSES.iterdir():
        if f"]({file.name})" in rows:
            shutil.copy(file, directory)


def recorded(field: str) -> list[str]:
    """Reads a field of the source distribution's metadata."""
    return email.message_from_bytes((HERE / "PKG-INFO").read_bytes()).get_all(field, [])


def urls() -> dict[str, str]:
    """Takes the repository's address from the release workflow's environment."""
    if BUNDLED.exists():
        return dict(entry.split(", ", 1) for entry in recorded("Project-URL"))
    server, name = os.getenv("GITHUB_SERVER_URL"), os.getenv("GITHUB_REPOSITORY")
    if not (server and name):
        return {}
    source = f"{server}/{name}"
    return {"Source": source, "Documentation": f"{source}/blob/v{version()}/docs/python.md"}


def version() -> str:
    if BUNDLED.exists():
        return recorded("Version")[0]
    if not (ROOT / "pom.xml").exists():
        raise SetupError("rediscache can be built only inside a clone of Rediscover.")
    return ElementTree.parse(ROOT / "pom.xml").findtext("{*}version").replace("-SNAPSHOT", ".dev0")


TARGET.mkdir(exist_ok=True)
setup(
    version=version(),
    project_urls=urls(),
    cmdclass={"build_py": BuildWithJars, "sdist": SourcesWithJars},
    options={"build": {"build_base": "target/build"}, "egg_info": {"egg_base": "target"}},
)
