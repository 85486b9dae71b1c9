import random
from datetime import timedelta

import pytest

import rediscache


def test_set_get_exists_and_delete(cache):
    assert cache.get("user:1") is None
    assert cache.set("user:1", "John Doe") is True
    assert cache.get("user:1") == "John Doe"
    assert cache.exists("user:1", "user:2") == 1
    assert cache.delete("user:1", "user:2") == 1
    assert cache.exists("user:1") == 0


@pytest.mark.parametrize("text", ["", "Zoë 🐍", "a\r\nb\0", "+OK", "-ERR"])
def test_str_is_stored_as_utf8(cache, text):
    cache.set(text, text)
    assert cache.get(text.encode()) == text
    assert cache.get(text, decode=False) == text.encode()


@pytest.mark.parametrize("size", [1, 3_000, 65_536, 131_072, 3_000_000])
@pytest.mark.parametrize("kind", [bytes, bytearray, memoryview])
def test_binary_keys_and_values(cache, size, kind):
    key, value = bytes(range(256)), random.Random(size).randbytes(size)
    cache.set(kind(key), kind(value))
    assert cache.get(key, decode=False) == value
    assert cache.execute("MGET", key, "none", key, decode=False) == [value, None, value]


@pytest.mark.parametrize("count", [1, 100])
def test_a_reply_that_is_not_utf8_is_not_lost(cache, count):
    cache.execute("RPUSH", "queue", *["a"] * count, b"\xff")
    with pytest.raises(rediscache.DecodeError, match="decode=False") as error:
        cache.execute("LPOP", "queue", count + 1)
    assert error.value.reply == [b"a"] * count + [b"\xff"]


def test_long_arrays_whose_elements_look_like_the_protocol(cache):
    values = ["", "é", "\r", "\n", "$1", "$-1", "\r\n", "a\r\n$1", "a\r\n$3", "\r\n$0\r\n", None]
    for key, value in enumerate(values[:-1]):
        cache.set(key, value)
    chance = random.Random(1)
    for _ in range(1000):
        keys = chance.choices(chance.sample(range(len(values)), 3), k=chance.randint(1, 20))
        assert cache.execute("MGET", *keys) == [values[key] for key in keys]
    assert cache.execute("MGET", *[1] * 20, decode=False) == ["é".encode()] * 20


def test_long_arrays_of_other_types(cache):
    script = "return {1, 2, 3, 4, 5, 6, 7, 8, {'a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'}, 'i'}"
    assert cache.execute("EVAL", script, 0) == [*range(1, 9), list("abcdefgh"), "i"]


def test_numbers(cache):
    cache.set(7, 0.1)
    assert cache.get("7") == "0.1"
    assert cache.incr("n") == 1
    assert cache.incr("n", -(2**62)) == 1 - 2**62


@pytest.mark.parametrize("value", [None, True, ["a"], {"a": 1}])
def test_other_types_are_refused(cache, value):
    with pytest.raises(TypeError, match=type(value).__name__):
        cache.set("k", value)
    assert not cache.exists("k")


@pytest.mark.parametrize("ttl", [86_400, 86_400.5, timedelta(days=1)])
def test_ttl(cache, ttl):
    assert cache.ttl("a") == -2
    assert cache.expire("a", ttl) is False
    cache.set("a", "v")
    assert cache.ttl("a") == -1
    assert cache.expire("a", ttl) is True
    cache.set("b", "v", ttl=ttl)
    assert 86_000 < cache.ttl("a") <= 86_401
    assert 86_000 < cache.ttl("b") <= 86_401


@pytest.mark.parametrize("ttl", [0, -1, timedelta(0), float("nan"), float("inf"), "5", True])
def test_set_refuses_an_invalid_ttl(cache, ttl):
    with pytest.raises((TypeError, ValueError), match="ttl"):
        cache.set("k", "v", ttl)
    assert not cache.exists("k")


def test_expire_in_the_past_deletes(cache):
    cache.set("k", "v")
    assert cache.expire("k", -1)
    assert not cache.exists("k")


def test_keys_expire_without_being_read(cache, wait_until):
    cache.set("k", "v", ttl=0.0001)
    wait_until(lambda: "expired_keys:1\r" in cache.execute("INFO", "stats"))


def test_maxmemory_evicts_the_least_recently_used_keys():
    with rediscache.RedisCache(maxmemory="4mb") as cache:
        for i in range(1000):
            cache.set(i, "x" * 10_000)
            assert cache.get(0)
        assert cache.exists(1) == 0
        assert cache.exists(999) == 1


def test_noeviction_raises_at_the_limit():
    with rediscache.RedisCache(maxmemory=4 << 20, maxmemory_policy="noeviction") as cache:
        with pytest.raises(rediscache.OutOfMemoryError):
            for i in range(1000):
                cache.set(i, "x" * 10_000)
        assert cache.exists(0)


def test_error_replies(cache):
    cache.execute("HSET", "h", "f", "v")
    with pytest.raises(rediscache.WrongTypeError):
        cache.get("h")
    with pytest.raises(rediscache.ResponseError, match="unknown command") as error:
        cache.execute("NO\r\nSUCH")
    assert error.value.code == "ERR"
    assert cache.execute("hgetall", "h") == ["f", "v"]


def test_lua(cache):
    script = "redis.call('SET', KEYS[1], ARGV[1]) return {1, {'a', false}, {}}"
    assert cache.execute("EVAL", script, 1, "k", "v") == [1, ["a", None], []]
    assert cache.get("k") == "v"


@pytest.mark.parametrize(
    "command",
    [
        "select 1",
        "SUBSCRIBE c",
        "UNSUBSCRIBE",
        "MONITOR",
        "HELLO 3",
        "client reply off",
        "SHUTDOWN",
    ],
)
def test_commands_that_would_break_a_pooled_connection_are_refused(cache, command):
    with pytest.raises(rediscache.UnsupportedCommandError, match="does not support"):
        cache.execute(*command.split())
    assert cache.execute("PING") == "PONG"


def test_a_connection_that_the_server_has_closed_is_replaced(cache):
    cache.set("k", "v")
    assert cache.execute("CLIENT", "KILL", "TYPE", "normal", "SKIPME", "no") == 1
    assert cache.get("k") == "v"


def test_an_oversized_value_is_refused():
    with rediscache.RedisCache(proto_max_bulk_len="1mb") as cache:
        cache.set("k", "v")
        with pytest.raises(rediscache.ResponseError, match="invalid bulk length"):
            cache.set("k", bytes(2 << 20))
        assert cache.get("k") == "v"
