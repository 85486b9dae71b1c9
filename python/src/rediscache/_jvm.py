"""The JVM of this process: starting it, attaching threads to it, and disowning it after a fork."""

import ctypes
import faulthandler
import gc
import os
import shlex
import sys
import threading
from concurrent.futures import Future
from pathlib import Path
from typing import Any

import _jpype
import jpype
import jpype.config

from rediscache import _jdk
from rediscache._errors import ForkError, JVMError

# The distribution `rediscache` has its jars in "jars", where they remain unless it is uninstalled.
_JARS = Path(__file__).parent / "lib"
_SERVER_CLASS = "dev.rediscover.embedded.direct.HostedServer"

_OPTIONS = (
    # Leave SIGINT, SIGTERM, SIGHUP and SIGQUIT to Python.
    "-Xrs",
    "-XX:-UsePerfData",
    # Unlike final/jvm-flags, these pretenure: an embedded server leaves collections to the JVM.
    "-XX:+UseSerialGC",
    "-XX:+UseCompactObjectHeaders",
    "-XX:PretenureSizeThreshold=32k",
    "-Xmn16m",
    "-Xms64m",
    "-XX:MaxRAMPercentage=75",
    "--enable-native-access=ALL-UNNAMED",
    "--sun-misc-unsafe-memory-access=allow",
    "-Dio.netty.leakDetection.level=disabled",
    "-Xlog:aot=off",
    "-Xlog:cds=off",
)

_COLLECTORS = ("Serial", "Parallel", "G1", "Z", "Shenandoah")

_lock = threading.Lock()
_server_class: Future[Any] | None = None
_owner_pid: int | None = None
_thread = threading.local()


def server_class() -> Any:
    """Returns the Java class that runs servers. The first call starts the JVM if there is none."""
    global _server_class, _owner_pid
    check_not_forked()
    with _lock:
        if _server_class is None:
            library = None if jpype.isJVMStarted() else _jdk.find_library()
            _owner_pid = os.getpid()
            loading: Future[Any] = Future()
            # A JVM can be started only once, so Ctrl-C must not interrupt the start.
            threading.Thread(target=_load, args=(library, loading), name="rediscache-jvm").start()
            _server_class = loading
    return _server_class.result()


def _load(library: Path | None, result: Future[Any]) -> None:
    try:
        if library:
            _start(library)
        result.set_result(_load_server_class())
    except JVMError as error:
        result.set_exception(error)
    except Exception as error:
        result.set_exception(JVMError(f"Cannot start the JVM: {error}"))
    finally:
        # The JVM would wait for this thread at exit.
        if jpype.isJVMStarted():
            jpype.JClass("java.lang.Thread").detach()


def _start(library: Path) -> None:
    extra = split_options(os.environ.get("REDISCOVER_JVM_OPTS", ""))
    options = [*_OPTIONS, _stack_option(), *extra, *_collector_options(extra)]
    _retire_faulthandler()
    # Only with interrupt=True does JPype install no signal handlers.
    jpype.startJVM(*options, jvmpath=str(library), interrupt=True)
    _unlink_garbage_collectors()


def _collector_options(extra: list[str]) -> list[str]:
    """Selects only the last collector that the user names, if any. The JVM refuses two."""
    before = os.environ.get("JAVA_TOOL_OPTIONS", "").split()
    after = os.environ.get("_JAVA_OPTIONS", "").split()
    names = {f"-XX:+Use{name}GC": name for name in (*_COLLECTORS, "Epsilon")}
    chosen = None
    for option in [*before, *extra, *after]:
        if option == f"-XX:-Use{chosen}GC":
            chosen = None
        chosen = names.get(option, chosen)
    if chosen is None:
        return []
    return [*(f"-XX:-Use{name}GC" for name in _COLLECTORS), f"-XX:+Use{chosen}GC"]


def split_options(text: str) -> list[str]:
    """Splits as a POSIX shell does, except that on Windows a backslash is part of a path."""
    words = shlex.shlex(text, posix=True)
    words.whitespace_split = True
    words.commenters = ""
    if sys.platform == "win32":
        words.escape = ""
    try:
        return list(words)
    except ValueError as error:
        raise JVMError(f"REDISCOVER_JVM_OPTS is invalid: {error}") from None


def _retire_faulthandler() -> None:
    """Turns faulthandler off for good, because the JVM handles SIGSEGV in normal operation.

    A later `enable()` would take that for a crash, and pytest calls it at its start and its end.
    """
    faulthandler.disable()
    faulthandler.enable = lambda *arguments, **options: None


def _stack_option() -> str:
    """The JVM cuts the stack of Python's main thread down to -Xss, so ask for its present size."""
    size = 8 << 20
    if sys.platform != "win32":
        import resource

        size = min(max(size, resource.getrlimit(resource.RLIMIT_STACK)[0]), 1 << 30)
    return f"-Xss{size >> 10}k"


def _unlink_garbage_collectors() -> None:
    """Stops JPype from following a collection in one runtime with a full one in the other."""
    gc.callbacks[:] = [hook for hook in gc.callbacks if getattr(hook, "__module__", "") != "_jpype"]


def _load_server_class() -> Any:
    version = str(jpype.JClass("java.lang.System").getProperty("java.specification.version"))
    if float(version) < _jdk.REQUIRED_VERSION:
        raise JVMError(
            f"rediscache needs JDK {_jdk.REQUIRED_VERSION} or later, but this process has already"
            f" started Java {version}. Start a later one, or create the cache first."
        )
    # A class loader of our own keeps our libraries apart from those of the application.
    uri = jpype.JClass("java.net.URI")
    entries = [*sorted(_JARS.glob("*.jar")), _JARS / "resources"]
    urls = [uri(entry.as_uri() + ("/" if entry.is_dir() else "")).toURL() for entry in entries]
    loader = jpype.JClass("java.net.URLClassLoader")(
        jpype.JArray(jpype.JClass("java.net.URL"))(urls),
        jpype.JClass("java.lang.ClassLoader").getPlatformClassLoader(),
    )
    return jpype.JClass(_SERVER_CLASS, loader=loader)


class _Attachment:
    """Detaches a thread from the JVM when the thread ends, which JPype does not do."""

    def __init__(self) -> None:
        self._owner = (os.getpid(), threading.get_ident())
        self._detach = jpype.JClass("java.lang.Thread").detach

    def __del__(self) -> None:
        if self._owner == (os.getpid(), threading.get_ident()):
            self._detach()


def enter() -> None:
    """Prepares the current thread for calls into Java."""
    if _owner_pid != os.getpid():
        check_not_forked()
    if not hasattr(_thread, "attachment"):
        is_main = threading.current_thread() is threading.main_thread()
        _thread.attachment = None if is_main else _Attachment()


def is_forked() -> bool:
    """Whether the JVM in this process is a copy without threads, made by fork()."""
    return _owner_pid is not None and _owner_pid != os.getpid()


def check_not_forked() -> None:
    """Raises ForkError if a call into Java would hang."""
    if is_forked():
        raise ForkError(
            "rediscache cannot be used after fork(), because the JVM's threads do not survive it."
            " Use multiprocessing's 'spawn' start method, or fork before the first cache or"
            " server is created. To share data between processes, connect to a rediscache.Server."
        )


def disown_if_forked(java_objects: object) -> None:
    """Keeps a forked child from entering the JVM on its own, which could block forever.

    `java_objects` are never freed, because freeing one is a call into the JVM.
    """
    global _owner_pid
    if _owner_pid is None and jpype.isJVMStarted():
        _owner_pid = os.getppid()
    if is_forked():
        jpype.config.onexit = False
        _unlink_garbage_collectors()
        ctypes.pythonapi.Py_IncRef(ctypes.py_object((java_objects, dict(vars(_jpype)))))
