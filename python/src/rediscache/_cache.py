"""The in-process cache."""

import os
import weakref
from typing import Any, Literal, TypeVar, overload

from rediscache._duration import Duration, to_seconds
from rediscache._errors import UnsupportedCommandError
from rediscache._instance import Instance
from rediscache._pool import ConnectionPool
from rediscache._resp import Value, encode, parse, request
from rediscache._settings import Setting

_Self = TypeVar("_Self", bound="RedisCache")

_STREAMS = "it needs a connection that receives messages. Use rediscache.Server and redis-py"
_STATE = "calls share a pool of connections. Use rediscache.Server and redis-py"
_UNSUPPORTED = {
    **dict.fromkeys(b"SUBSCRIBE PSUBSCRIBE SSUBSCRIBE MONITOR SYNC PSYNC".split(), _STREAMS),
    **dict.fromkeys(b"UNSUBSCRIBE PUNSUBSCRIBE SUNSUBSCRIBE REPLCONF".split(), _STREAMS),
    **dict.fromkeys(b"AUTH HELLO QUIT RESET".split(), _STATE),
    **{
        b"CLIENT " + name: _STATE
        for name in b"CACHING NO-EVICT NO-TOUCH REPLY SETINFO SETNAME TRACKING".split()
    },
    b"SELECT": "all threads use database 0. Create another RedisCache for another keyspace",
    b"SHUTDOWN": "the cache is stopped with close()",
}


class RedisCache:
    """A Redis-compatible store that runs in this process and opens no port. It is thread-safe.

    Args:
        maxmemory: The memory limit, in bytes or with a unit, such as "100mb".
        maxmemory_policy: What to evict at the limit. With `maxmemory`, it defaults to allkeys-lru.
        dir: The directory for the data files. Without it, nothing is saved.
        save: When to write an RDB snapshot, such as "60 1000". False or "" disables snapshots.
        appendonly: Whether to log each write to the append-only file (AOF). By default, a cache
            with `dir` and snapshots keeps an AOF until `close()` has saved the data.
        appendfsync: When to fsync the AOF. With "always", a write returns after the fsync.
        settings: Other settings of the server, with underscores for hyphens.
    """

    def __init__(
        self,
        *,
        maxmemory: int | str | None = None,
        maxmemory_policy: str | None = None,
        dir: str | os.PathLike[str] | None = None,
        save: str | bool | None = None,
        appendonly: bool | None = None,
        appendfsync: Literal["always", "everysec", "no"] = "everysec",
        **settings: Setting,
    ) -> None:
        if maxmemory and maxmemory_policy is None:
            maxmemory_policy = "allkeys-lru"
        settings.update(
            maxmemory=maxmemory,
            maxmemory_policy=maxmemory_policy,
            dir=dir,
            save=save,
            appendonly=appendonly,
            appendfsync=appendfsync,
        )
        self._instance = Instance(settings, listen=False)
        self._call = ConnectionPool(self._instance).call
        # Instance has an exit handler of its own, which runs before the JVM ends.
        weakref.finalize(self, self._instance.close).atexit = False  # type: ignore[misc]

    def set(self, key: Value, value: Value, ttl: Duration | None = None) -> bool:
        """Stores a value, which expires after `ttl` (seconds or a timedelta). Returns True."""
        if ttl is None:
            reply = self._call(request((b"SET", key, value)))
        elif (milliseconds := _milliseconds(ttl)) > 0:
            reply = self._call(request((b"SET", key, value, b"PX", milliseconds)))
        else:
            raise ValueError(f"ttl must be positive, not {ttl}")
        return reply == b"+OK\r\n" or bool(parse(reply))

    @overload
    def get(self, key: Value, *, decode: Literal[True] = True) -> str | None: ...
    @overload
    def get(self, key: Value, *, decode: Literal[False]) -> bytes | None: ...
    @overload
    def get(self, key: Value, *, decode: bool) -> str | bytes | None: ...
    def get(self, key: Value, *, decode: bool = True) -> Any:
        """Returns a value as str, or as bytes with `decode=False`, or None for a missing key."""
        name = encode(key)
        return parse(self._call(b"*2\r\n$3\r\nGET\r\n$%d\r\n%b\r\n" % (len(name), name)), decode)

    def delete(self, key: Value, *keys: Value) -> int:
        """Deletes keys, and returns how many of them existed."""
        return self._integer(b"DEL", key, *keys)

    def exists(self, key: Value, *keys: Value) -> int:
        """Returns how many of the keys exist."""
        return self._integer(b"EXISTS", key, *keys)

    def incr(self, key: Value, amount: int = 1) -> int:
        """Atomically adds to an integer, and returns the result. A missing key counts as 0."""
        return self._integer(b"INCRBY", key, amount)

    def expire(self, key: Value, ttl: Duration) -> bool:
        """Sets a key's TTL, and returns whether the key exists. A TTL of 0 or less deletes it."""
        return self._integer(b"PEXPIRE", key, _milliseconds(ttl)) == 1

    def ttl(self, key: Value) -> int:
        """Returns a key's TTL in seconds, -1 if it has none, or -2 if the key does not exist."""
        return self._integer(b"TTL", key)

    def execute(self, command: str | bytes, *arguments: Value, decode: bool = True) -> Any:
        """Runs any command, and returns its reply as None, int, str (or bytes) or a list."""
        name = encode(command).upper()
        if name == b"CLIENT" and arguments:
            name += b" " + encode(arguments[0]).upper()
        if name in _UNSUPPORTED:
            raise UnsupportedCommandError(
                f"RedisCache does not support {name.decode()}, because {_UNSUPPORTED[name]}."
            )
        return parse(self._call(request((command, *arguments)), name), decode)

    def close(self) -> None:
        """Saves the data if there is a `dir`, and stops the cache. A second call does nothing."""
        self._instance.close()

    def __enter__(self: _Self) -> _Self:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    def __reduce__(self) -> str:
        raise TypeError("A RedisCache cannot be pickled. Processes can share a rediscache.Server.")

    def _integer(self, *words: Value) -> int:
        result: int = parse(self._call(request(words)))
        return result


def _milliseconds(ttl: Duration) -> int:
    seconds = to_seconds("ttl", ttl)
    return max(1, round(seconds * 1000)) if seconds > 0 else 0
