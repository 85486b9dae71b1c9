import gc
import pickle
import socket

import pytest
import redis

import rediscache


def test_use_after_close():
    with rediscache.RedisCache() as cache:
        cache.set("k", "v")
    cache.close()
    with pytest.raises(rediscache.ClosedError):
        cache.get("k")


def test_caches_are_independent(cache):
    with rediscache.RedisCache() as other:
        cache.set("k", "first")
        assert other.get("k") is None
    assert cache.get("k") == "first"


def test_a_cache_opens_no_port(cache):
    assert "tcp_port:0\r" in cache.execute("INFO", "server")


def test_a_cache_cannot_be_pickled(cache):
    with pytest.raises(TypeError, match="Server"):
        pickle.dumps(cache)


@pytest.mark.parametrize("options", [{}, {"appendonly": True, "save": ""}])
def test_data_survives_a_restart(tmp_path, options):
    directory = tmp_path / "new" / "dïr 1"
    with rediscache.RedisCache(dir=directory, **options) as cache:
        cache.set("k", "v", ttl=3600)
    with rediscache.RedisCache(dir=directory, **options) as cache:
        assert cache.get("k") == "v"
        assert cache.ttl("k") > 0


@pytest.mark.parametrize("kind", [rediscache.RedisCache, rediscache.Server])
@pytest.mark.parametrize("save", [False, True])
def test_save_takes_a_bool(tmp_path, kind, save):
    kind(dir=tmp_path, save=save).close()
    assert bool(list(tmp_path.glob("*.rdb"))) == save


@pytest.mark.parametrize("kind", [rediscache.RedisCache, rediscache.Server])
def test_only_saving_needs_a_directory(kind):
    kind(save=False).close()
    with pytest.raises(rediscache.StartupError, match="need dir"):
        kind(save=True)


def test_a_garbage_collected_cache_is_saved(tmp_path):
    rediscache.RedisCache(dir=tmp_path).set("k", "v")
    gc.collect()
    with rediscache.RedisCache(dir=tmp_path) as cache:
        assert cache.get("k") == "v"


def test_appendfsync_always_returns_after_the_write(tmp_path):
    with rediscache.RedisCache(dir=tmp_path, appendonly=True, appendfsync="always") as cache:
        (log,) = tmp_path.glob("appendonlydir/*.incr.aof")
        for i in range(20):
            cache.set("k", f"value {i}")
            assert log.read_bytes().endswith(b"value %d\r\n" % i)


@pytest.mark.parametrize("second", [rediscache.RedisCache, rediscache.Server])
def test_a_directory_has_one_owner(tmp_path, second):
    with rediscache.RedisCache(dir=tmp_path) as cache:
        cache.set("k", "v")
        with pytest.raises(rediscache.StartupError, match="in use"):
            second(dir=tmp_path)
    with rediscache.RedisCache(dir=tmp_path) as cache:
        assert cache.get("k") == "v"


def test_a_damaged_snapshot_is_reported_and_kept(tmp_path):
    snapshot = tmp_path / "dump.rdb"
    snapshot.write_bytes(b"not a snapshot")
    with pytest.raises(rediscache.StartupError, match=r"dump\.rdb"):
        rediscache.RedisCache(dir=tmp_path)
    assert snapshot.read_bytes() == b"not a snapshot"


def test_a_failed_save_is_reported(tmp_path):
    cache = rediscache.RedisCache(dir=tmp_path, appendonly=True)
    cache.set("k", "v")
    (tmp_path / "dump.rdb" / "obstacle").mkdir(parents=True)
    with pytest.raises(rediscache.PersistenceError):
        cache.close()
    with rediscache.RedisCache(dir=tmp_path, appendonly=True, save="") as cache:
        assert cache.get("k") == "v"


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"maxmemory": "plenty"}, "maxmemory"),
        ({"maxmemory": -1}, "maxmemory"),
        ({"max_memory": 1}, "max-memory"),
        ({"appendonly": True}, "dir"),
        ({"save": "60 1"}, "dir"),
        ({"dir": __file__}, "test_lifecycle"),
        ({"port": 6379}, "Server"),
        ({"cluster_enabled": True}, "cluster-enabled"),
    ],
)
def test_invalid_settings(options, message):
    with pytest.raises(rediscache.StartupError, match=message) as error:
        rediscache.RedisCache(**options)
    assert error.value.__context__ is None


@pytest.mark.parametrize("attempt", range(2))
def test_the_fixture_is_an_empty_server_for_redis_py(rediscache_server, attempt):
    with redis.from_url(rediscache_server.url) as client:
        assert client.incr("n") == 1


def test_a_server_takes_settings_and_frees_its_port(tmp_path):
    with rediscache.Server(dir=tmp_path, requirepass="s3cret/@") as server:
        with redis.from_url(server.url) as client:
            client.set("k", "v")
        with pytest.raises(rediscache.StartupError, match=str(server.port)):
            rediscache.Server(port=server.port)
    with socket.create_server((server.host, server.port)):
        pass
    with rediscache.RedisCache(dir=tmp_path) as cache:
        assert cache.get("k") == "v"


def test_a_cache_can_replicate_a_server(cache, rediscache_server, wait_until):
    cache.execute("REPLICAOF", rediscache_server.host, rediscache_server.port)
    with redis.from_url(rediscache_server.url) as client:
        client.config_set("repl-diskless-sync-delay", 0)
        client.set("k", "v")
    wait_until(lambda: "master_link_status:up" in cache.execute("INFO", "replication"))
    wait_until(lambda: cache.get("k") == "v")
    cache.execute("REPLICAOF", "NO", "ONE")
    assert cache.incr("n") == 1
