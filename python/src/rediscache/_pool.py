"""Sends requests to a server over a pool of in-process connections."""

import threading
from typing import Any

import jpype

from rediscache import _jvm
from rediscache._errors import (
    ClosedError,
    ConnectionLostError,
    JVMError,
    OutOfMemoryError,
    RedisCacheError,
    UnsupportedCommandError,
)
from rediscache._instance import Instance

_CLOSED = "The cache is closed."
# JPype converts bytes one at a time, so it is faster to copy a longer request through a buffer.
_CONVERTED_BYTES_MAX = 2 << 10
_BUFFER_BYTES = 128 << 10


class _Connection:
    """A `DirectConnection`, with its most used method looked up once."""

    __slots__ = ("buffer", "call", "in_multi", "java", "watching")

    def __init__(self, java: Any) -> None:
        self.java = java
        self.call = java.call
        self.in_multi = False
        self.watching = False
        self.buffer: Any = None

    def to_java(self, request: bytes) -> Any:
        """Copies a request to a Java array, through memory that both runtimes can address."""
        if self.buffer is None:
            self.buffer = jpype.JClass("java.nio.ByteBuffer").allocateDirect(_BUFFER_BYTES)
        array = jpype.JArray(jpype.JByte)(len(request))
        with memoryview(self.buffer).cast("B") as shared:
            for start in range(0, len(request), _BUFFER_BYTES):
                part = memoryview(request)[start : start + _BUFFER_BYTES]
                shared[: len(part)] = part
                self.buffer.get(0, array, start, len(part))
        return array


class ConnectionPool:
    """Gives each call a connection of its own, so a blocked thread does not delay the others.

    From WATCH or MULTI to the end of the transaction, a thread keeps the same connection.
    """

    def __init__(self, instance: Instance) -> None:
        self._instance = instance
        self._reserved: dict[threading.Thread, _Connection] = instance.reserved

    def call(self, request: bytes, command: bytes | None = None) -> bytes:
        """Returns the reply to a request.

        `command` is its name in upper case if the request may be part of a transaction.
        """
        _jvm.enter()
        instance = self._instance
        try:
            instance.calls.append(None)
            if instance.closed:
                raise ClosedError(_CLOSED)
            try:
                if self._reserved or command in (b"MULTI", b"WATCH"):
                    return self._call_in_transaction(request, command)
                connection, reply = self._call_idle(request)
                instance.idle.append(connection)
                return reply
            except (jpype.JException, jpype.JVMNotRunning) as error:
                failure = ClosedError(_CLOSED) if instance.closed else _translate(error)
            # Raised here so that it has no Java exception as its context.
            raise failure
        finally:
            instance.calls.pop()

    def _call_idle(self, request: bytes) -> tuple[_Connection, bytes]:
        while True:
            try:
                connection = self._instance.idle.pop()
            except IndexError:
                connection = _Connection(self._instance.java.connect())
            reply = _exchange(connection, request)
            if reply:
                return connection, reply

    def _call_in_transaction(self, request: bytes, command: bytes | None) -> bytes:
        thread = threading.current_thread()
        reserved = self._reserved.get(thread)
        if reserved is None:
            self._close_abandoned()
            connection, reply = self._call_idle(request)
        elif reserved.in_multi and command is None:
            raise UnsupportedCommandError(
                "This thread has an open MULTI. Queue commands with execute(), and end the"
                " transaction with execute('EXEC') or execute('DISCARD')."
            )
        else:
            connection = self._reserved.pop(thread)
            reply = _exchange(connection, request)
            if not reply:
                raise ConnectionLostError("The server discarded this thread's transaction.")
        _track_transaction(connection, command, reply)
        if connection.in_multi or connection.watching:
            self._reserved[thread] = connection
        else:
            self._instance.idle.append(connection)
        return reply

    def _close_abandoned(self) -> None:
        for thread in list(self._reserved):
            if not thread.is_alive() and (connection := self._reserved.pop(thread, None)):
                connection.java.close()


def _exchange(connection: _Connection, request: bytes) -> bytes:
    """Returns the reply, or no bytes if the server had closed the connection beforehand."""
    try:
        is_short = len(request) <= _CONVERTED_BYTES_MAX
        reply = connection.call(request if is_short else connection.to_java(request))
        # Java returns regularly while a command blocks, so that Python can handle signals.
        while reply is None:
            reply = connection.java.awaitReply()
        return bytes(reply)
    except BaseException:
        # Cancels a blocked command, whose reply would otherwise go to the next call.
        connection.java.close()
        raise


def _translate(error: Any) -> RedisCacheError:
    if isinstance(error, jpype.JVMNotRunning):
        return JVMError("The JVM has been shut down.")
    if isinstance(error, jpype.JClass("java.lang.OutOfMemoryError")):
        return OutOfMemoryError("OOM the request does not fit into the JVM's heap")
    return ConnectionLostError(str(error.getMessage() or error))


def _track_transaction(connection: _Connection, command: bytes | None, reply: bytes) -> None:
    if reply == b"+OK\r\n":
        if command == b"MULTI":
            connection.in_multi = True
        elif command == b"WATCH":
            connection.watching = True
        elif command in (b"DISCARD", b"UNWATCH"):
            connection.in_multi = connection.watching = False
    elif command == b"EXEC" and connection.in_multi:
        connection.in_multi = connection.watching = False
