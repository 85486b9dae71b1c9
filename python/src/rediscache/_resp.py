"""Converts Python values to RESP2 requests, and RESP2 replies to Python values."""

from collections.abc import Sequence
from typing import Any

from rediscache._errors import DecodeError, OutOfMemoryError, ResponseError, WrongTypeError

Value = str | bytes | bytearray | memoryview | int | float

_BULK, _INTEGER, _STATUS, _ERROR = b"$:+-"
_ERROR_CLASSES = {"WRONGTYPE": WrongTypeError, "OOM": OutOfMemoryError}
_SPLIT_COUNT_MIN = 8
_SPLIT_ELEMENT_BYTES_MAX = 256


def encode(value: Value) -> bytes:
    """Returns the bytes that stand for a key, a value or an argument."""
    if isinstance(value, str):
        return value.encode()
    if isinstance(value, (bytes, bytearray, memoryview)):
        return bytes(value)
    if isinstance(value, int) and not isinstance(value, bool):
        return b"%d" % value
    if isinstance(value, float):
        return repr(float(value)).encode()
    raise TypeError(f"expected str, bytes, int or float, not {type(value).__name__}")


def request(words: Sequence[Value]) -> bytes:
    """Returns a command as an array of bulk strings."""
    fields: list[int | bytes] = [len(words)]
    for word in words:
        data = encode(word)
        fields += (len(data), data)
    return (b"*%d\r\n" + b"$%d\r\n%b\r\n" * len(words)) % tuple(fields)


def parse(reply: bytes, decode: bool = True) -> Any:
    """Returns the value of a complete reply, or raises it if it is an error."""
    try:
        value = _parse_at(reply, 0, decode)[0]
    except UnicodeDecodeError:
        error = DecodeError("The reply is not valid UTF-8. Pass decode=False to get bytes.")
        error.reply = _parse_at(reply, 0, False)[0]
        raise error from None
    if reply[0] == _ERROR:
        raise value
    return value


def _parse_at(reply: bytes, start: int, decode: bool) -> tuple[Any, int]:
    """Returns the value at `start` and the offset of the next one."""
    kind = reply[start]
    line_end = reply.index(b"\r\n", start)
    line = reply[start + 1 : line_end]
    offset = line_end + 2
    if kind == _STATUS:
        return line.decode(errors="backslashreplace"), offset
    if kind == _ERROR:
        message = line.decode(errors="backslashreplace")
        return _ERROR_CLASSES.get(message.partition(" ")[0], ResponseError)(message), offset
    number = int(line)
    if kind == _INTEGER:
        return number, offset
    if number < 0:
        return None, offset
    if kind == _BULK:
        data = reply[offset : offset + number]
        return data.decode() if decode else data, offset + number + 2
    if start == 0 and (strings := _split_strings(reply, number)):
        return list(map(bytes.decode, strings)) if decode else strings, len(reply)
    elements = []
    for _ in range(number):
        element, offset = _parse_at(reply, offset, decode)
        elements.append(element)
    return elements, offset


def _split_strings(reply: bytes, count: int) -> list[bytes] | None:
    """Returns the elements of an array of many short strings, without a Python call for each."""
    if count < _SPLIT_COUNT_MIN or len(reply) > count * _SPLIT_ELEMENT_BYTES_MAX:
        return None
    lines = reply.split(b"\r\n")
    strings = lines[2::2]
    # The headers differ if an element has another type or contains a line break.
    headers = b"$%d\r\n" * len(strings) % tuple(map(len, strings))
    return strings if headers == b"\r\n".join(lines[1::2]) else None
