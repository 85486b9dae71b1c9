"""Signals, fork, exit and the JVM's start, each in an interpreter of its own."""

import sys

import pytest

import rediscache
from rediscache import _jvm


def saved(directory, key, **options):
    with rediscache.RedisCache(dir=directory, **options) as cache:
        return cache.get(key)


def test_exit_saves_despite_busy_daemon_threads(run_program, tmp_path):
    temporary = tmp_path / "tmp"
    temporary.mkdir()
    output = run_program(
        """
        import contextlib, threading, rediscache

        def start():
            global cache, other, server
            cache = rediscache.RedisCache(dir="data")
            other, server = rediscache.RedisCache(), rediscache.Server()

        def repeat(target, *command):
            with contextlib.suppress(rediscache.RedisCacheError):
                while True:
                    target.execute(*command)

        starter = threading.Thread(target=start)
        starter.start()
        starter.join()
        for work in [
            (other, "EVAL", "redis.call('SET', 'k', 'v') while true do end", 0),
            (cache, "INCR", "n"),
            (cache, "BLPOP", "queue", 0),
        ]:
            threading.Thread(target=repeat, args=work, daemon=True).start()
        cache.execute("EVAL", "redis.call('SET', 'k', 'v')", 0)
        """,
        REDISCOVER_JVM_OPTS=f"-XX:TieredStopAtLevel=1 '-Djava.io.tmpdir={temporary}'",
    )
    assert output == ""
    assert sorted(path.name for path in tmp_path.iterdir()) == ["data", "program.py", "tmp"]
    assert list(temporary.iterdir()) == []
    assert saved(tmp_path / "data", "k") == "v"


def test_python_keeps_its_signals_and_its_stack(run_program, tmp_path):
    output = run_program(
        """
        import faulthandler, os, signal, threading, rediscache

        def interrupt_when_blocked():
            while "blocked_clients:1" not in cache.execute("INFO", "clients"):
                pass
            os.kill(os.getpid(), signal.SIGINT)

        signal.signal(signal.SIGINT, signal.default_int_handler)
        faulthandler.enable()
        cache = rediscache.RedisCache(dir="data", appendonly=True, appendfsync="always")
        faulthandler.enable(all_threads=True)
        print(faulthandler.is_enabled())
        threading.Thread(target=interrupt_when_blocked).start()
        try:
            cache.execute("BLPOP", "queue", 0)
        except KeyboardInterrupt:
            cache.execute("RPUSH", "queue", "job")
            print("interrupted", cache.execute("LPOP", "queue"))

        def recurse_through_c(depth):
            return depth and sorted([depth - 1], key=recurse_through_c)[0]

        print(recurse_through_c(400), flush=True)
        cache.set("k", "v")
        os.kill(os.getpid(), signal.SIGTERM)
        """,
        status=-15,
    )
    assert output == "False\ninterrupted job\n399\n"
    assert saved(tmp_path / "data", "k", appendonly=True) == "v"


@pytest.mark.parametrize(
    ("ending", "status"),
    [
        ("os.kill(os.getpid(), signal.SIGTERM)", -15),
        ("os.kill(os.getpid(), signal.SIGKILL)", -9),
        ("os._exit(0)", 0),
    ],
)
def test_writes_survive_an_exit_without_handlers(run_program, tmp_path, ending, status):
    with rediscache.RedisCache(dir=tmp_path / "cache", appendonly=False) as cache:
        cache.set("snapshot", "v")
    run_program(
        f"""
        import os, signal, redis, rediscache

        server = rediscache.Server(dir="server")
        redis.from_url(server.url).set("k", "v")
        cache = rediscache.RedisCache(dir="cache")
        for i in range(1000):
            cache.set(i, "v")
        {ending}
        """,
        status=status,
    )
    with rediscache.RedisCache(dir=tmp_path / "cache") as cache:
        assert cache.execute("DBSIZE") == 1001
    assert [path.name for path in (tmp_path / "cache").iterdir()] == ["dump.rdb"]
    assert saved(tmp_path / "server", "k") == "v"


def test_a_forked_child_gets_an_error_and_leaves_the_parent_alone(run_program, tmp_path):
    output = run_program(
        """
        import gc, os, sys, threading, warnings, jpype, rediscache

        def collect():
            while not done:
                jpype.JClass("java.lang.System").gc()

        def child():
            for use in (lambda: cache.get("k"), rediscache.RedisCache, rediscache.Server):
                try:
                    use()
                    sys.exit("no error")
                except rediscache.ForkError:
                    pass
            cache.close()
            gc.collect()
            sys.exit(0)

        warnings.simplefilter("ignore", DeprecationWarning)
        cache, server = rediscache.RedisCache(dir="data"), rediscache.Server()
        closed = rediscache.RedisCache()
        closed.get("k")
        closed.close()
        cache.set("k", "v")
        files = os.listdir("data")
        # A child that is forked during a collection blocks forever at its first call into Java.
        done = False
        threading.Thread(target=collect).start()
        for _ in range(5):
            print(os.wait()[1] if os.fork() else child(), flush=True)
        done = True
        print(os.listdir("data") == files, cache.get("k"))
        """
    )
    assert output == "0\n" * 5 + "True v\n"
    assert saved(tmp_path / "data", "k") == "v"


def test_a_forked_pool_keeps_no_socket_of_a_server_open(run_program):
    output = run_program(
        """
        import multiprocessing, os, select, socket, types, warnings

        # Holds the child before the package's handler, until the parent waits for that handler.
        held, release = os.pipe()
        os.register_at_fork(after_in_child=lambda: os.read(held, 1))
        import rediscache

        class ReleasingPoll:
            def __init__(self):
                self.real = select.poll()
                self.register = self.real.register

            def poll(self, timeout):
                assert not self.real.poll(0)
                os.write(release, b".")
                assert self.real.poll(timeout)

        rediscache._sockets.select = types.SimpleNamespace(poll=ReleasingPoll, POLLIN=select.POLLIN)

        def own_sockets():
            return neighbor.getsockname()[0], client.getpeername() == address

        warnings.simplefilter("ignore", DeprecationWarning)
        server = rediscache.Server()
        address = (server.host, server.port)
        neighbor = socket.create_server(("127.0.0.2", server.port))
        client = socket.create_connection(address)
        socket.setdefaulttimeout(60)
        with multiprocessing.get_context("fork").Pool(1) as pool:
            client.sendall(b"PING\\r\\n")
            print(client.recv(100), os.get_blocking(client.fileno()))
            server.close()
            socket.create_server(address).close()
            print(pool.apply(own_sockets), os.get_blocking(client.fileno()))
            client.settimeout(60)
            print(client.recv(100))
        """
    )
    assert output.splitlines() == [r"b'+PONG\r\n' True", "('127.0.0.2', True) True", "b''"]


def test_pytest_exits_normally_in_development_mode(run_program, tmp_path):
    (tmp_path / "test_user.py").write_text("def test_server(rediscache_server): pass")
    output = run_program(
        """
        import faulthandler, pytest

        print(pytest.main(["-q", "test_user.py"]), faulthandler.is_enabled())
        """,
        PYTHONDEVMODE="1",
    )
    assert output.endswith("\n0 False\n")


@pytest.mark.parametrize(
    ("platform", "text", "words"),
    [
        ("win32", r"-Da=C:\tmp\ -Db=\\host\#x", ["-Da=C:\\tmp\\", r"-Db=\\host\#x"]),
        ("win32", r'''-Da="C:\O'Neil x\" "-Db=\\h"''', ["-Da=C:\\O'Neil x\\", r"-Db=\\h"]),
        ("linux", r"-Da=x\ y '-Db=\z' -Dc=#", ["-Da=x y", r"-Db=\z", "-Dc=#"]),
    ],
)
def test_jvm_options_keep_the_backslashes_of_windows(monkeypatch, platform, text, words):
    with monkeypatch.context() as patch:
        patch.setattr(sys, "platform", platform)
        assert _jvm.split_options(text) == words


@pytest.mark.parametrize(
    ("tool_options", "options", "collector"),
    [
        ("", "", "Copy"),
        ("", "-XX:+UseG1GC", "G1"),
        ("-XX:+UseZGC", "", "ZGC"),
        ("-XX:+UseZGC", "-XX:+UseG1GC", "G1"),
        ("-XX:+UseG1GC", "-XX:-UseG1GC", "Copy"),
    ],
)
def test_the_last_collector_named_is_used(run_program, tool_options, options, collector):
    output = run_program(
        """
        import os, jpype, rediscache

        # The JVM reports JAVA_TOOL_OPTIONS on standard error.
        os.dup2(1, 2)
        with rediscache.RedisCache() as cache:
            assert cache.incr("n") == 1
        beans = jpype.JClass("java.lang.management.ManagementFactory").getGarbageCollectorMXBeans()
        print(beans[0].getName())
        """,
        JAVA_TOOL_OPTIONS=tool_options,
        REDISCOVER_JVM_OPTS=options,
    )
    assert output.splitlines()[-1].startswith(collector)


def test_an_open_quote_in_the_jvm_options_is_reported():
    with pytest.raises(rediscache.JVMError, match="REDISCOVER_JVM_OPTS"):
        _jvm.split_options('-Da="x')


def test_spawned_children_and_early_forks_have_their_own_jvm(run_program):
    output = run_program(
        """
        import multiprocessing, rediscache

        def work():
            with rediscache.RedisCache() as cache:
                print(cache.incr("n"), flush=True)

        if __name__ == "__main__":
            for method in ("fork", "spawn"):
                child = multiprocessing.get_context(method).Process(target=work)
                child.start()
                child.join()
                work()
        """
    )
    assert output == "1\n" * 4


def test_a_full_heap_and_a_full_disk_raise_python_exceptions(run_program, tmp_path):
    output = run_program(
        """
        import resource, rediscache

        def attempt(call, *arguments):
            try:
                call(*arguments)
            except rediscache.RedisCacheError as error:
                print(type(error).__name__, error.__context__)

        cache = rediscache.RedisCache(dir="data", appendonly=True, appendfsync="always")
        attempt(cache.set, "k", bytes(100 << 20))
        cache.set("k", "v")
        resource.setrlimit(resource.RLIMIT_FSIZE, (1000, 1000))
        attempt(cache.set, "k", bytes(2000))
        attempt(cache.get, "k")
        attempt(cache.close)
        """,
        REDISCOVER_JVM_OPTS="-XX:TieredStopAtLevel=1 -Xmx96m",
    )
    assert output.splitlines() == [
        "OutOfMemoryError None",
        "ConnectionLostError None",
        "ConnectionLostError None",
        "PersistenceError None",
    ]
    assert saved(tmp_path / "data", "k", appendonly=True) == "v"


def test_the_jvm_of_the_application_is_used(run_program, tmp_path):
    output = run_program(
        """
        import jpype, rediscache
        from rediscache import _jdk

        jpype.startJVM(str(_jdk.find_library()), "--enable-native-access=ALL-UNNAMED")
        cache = rediscache.RedisCache(dir="data")
        cache.set("k", "v")
        print(cache.execute("EVAL", "return 1", 0))
        loader = jpype.JClass("java.lang.ClassLoader").getSystemClassLoader()
        print(loader.getResource("io/netty/channel/Channel.class"))
        """
    )
    assert output == "1\nNone\n"
    assert saved(tmp_path / "data", "k") == "v"
