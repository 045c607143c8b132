"""An HTTP server that connects a Hamstring worker to your stage function.

The function is invoked once per record or once per batch, and an optional second function once per timer. To upgrade
this file, copy it from a new project:
  hamstring new DIR --language python
"""

from __future__ import annotations

import contextvars
import csv
import errno
import heapq
import http.client
import inspect
import json
import marshal
import math
import mmap
import os
import re
import secrets
import signal
import socket
import struct
import sys
import threading
import time
import traceback
from binascii import a2b_base64, b2a_base64
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from copy import deepcopy
from contextlib import ContextDecorator, contextmanager, suppress
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from decimal import Decimal, getcontext, setcontext
from functools import lru_cache, partial
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer
from types import AsyncGeneratorType, CoroutineType, GeneratorType
from typing import Any, NoReturn, Optional, TypeVar, Union
from urllib.parse import quote, unquote, urlsplit

TextOrBytes = Union[str, bytes, None]
Headers = Union[Mapping[str, TextOrBytes], Iterable[tuple[str, TextOrBytes]]]
Header = tuple[str, Optional[bytes]]
Time = Union[int, datetime, None]
TestTables = Optional[Mapping[str, Mapping[Any, Any]]]


class Rejected(Exception):
    """Raise this exception when a record is permanently invalid. Equivalent to Output.reject."""


class Unavailable(Exception):
    """Raise this exception during a service outage. The worker retries the record indefinitely.

    Connection errors are handled the same way, so you can let them propagate.
    """


class NoOutputTopicError(RuntimeError):
    """Raised by Output.send if the stage has no output topic."""


class _WrongSetting(Unavailable):
    """The pipeline's config.sidecar does not match the stage's code."""


@dataclass
class Record:
    """An input record. In a test, pass text that is not JSON as bytes: Record("ada", b"1,book")."""

    key: TextOrBytes  # text if it is UTF-8, otherwise bytes; None if the record has no key
    value: Any  # parsed if it is JSON, otherwise bytes; None for a tombstone
    state: Any = None  # the key's current state, from the latest set_state; decoded like value
    topic: str = ""  # for a replayed dead letter, the dead-letter topic
    timestamp: int = 0  # milliseconds since the Unix epoch
    unique_id: str = ""  # idempotency key for external calls; stable across retries
    headers: Sequence[Header] = ()  # ordered (name, value) pairs; names can repeat
    type_name: str | None = None  # the name of the value's type in a schema registry, such as "bank.Withdrawn"
    first_topic: str | None = ""  # original input topic, even for a replayed dead letter; None if unknown
    partition: int = 0  # the record's partition in topic
    offset: int = 0  # the record's offset in that partition
    _value_bytes: bytes | None = field(default=None, init=False, repr=False, compare=False)
    _state_bytes: bytes | None = field(default=None, init=False, repr=False, compare=False)
    _shallow_copy: dict[str, Any] | None = field(default=None, init=False, repr=False, compare=False)
    _may_have_long_floats: bool = field(default=True, init=False, repr=False, compare=False)

    def __post_init__(self) -> None:
        if self.first_topic == "":
            self.first_topic = self.topic

    @property
    def key_bytes(self) -> bytes | None:
        return _bytes_of(self.key, "a key")

    @property
    def value_bytes(self) -> bytes | None:
        """Returns the value as raw bytes.

        Use this property for binary formats, because some binary values happen to be valid JSON.
        """
        return _encode(self.value) if self._value_bytes is None else self._value_bytes

    @property
    def state_bytes(self) -> bytes | None:
        """Returns the state as raw bytes, for stages that store bytes."""
        return _encode(self.state) if self._state_bytes is None else self._state_bytes

    @property
    def exact_value(self) -> Any:
        """Returns the value with floating-point numbers parsed as Decimal.

        Use this property to calculate with monetary amounts, because a float is precise to only 15 digits.
        """
        return _decode(self.value_bytes, _PARSE_EXACTLY)

    @property
    def exact_state(self) -> Any:
        """The state with a Decimal in place of each float."""
        return _decode(self.state_bytes, _PARSE_EXACTLY)

    @property
    def text(self) -> str | None:
        """Returns the value as UTF-8 text, such as a CSV line. Invalid UTF-8 rejects the record."""
        value = self.value_bytes
        try:
            return None if value is None else value.decode()
        except UnicodeDecodeError as invalid:
            raise Rejected(f"the value is not text: {_unicode_error(invalid)}; use record.value_bytes") from None


@dataclass
class Timer:
    """A timer that has fired. See Output.set_timer."""

    key: str | bytes  # text if it is UTF-8, otherwise bytes
    name: str
    time: int  # milliseconds since the Unix epoch; the default timestamp of the timer's outputs
    state_bytes: bytes | None = None  # the key's current state, from the latest set_state
    unique_id: str = ""  # idempotency key for external calls; stable across retries
    state: Any = field(init=False)  # state_bytes, decoded like Record.value

    def __post_init__(self) -> None:
        self.state = _decode(self.state_bytes)

    @property
    def exact_state(self) -> Any:
        """The state with a Decimal in place of each float."""
        return _decode(self.state_bytes, _PARSE_EXACTLY)


class Output:
    """Collects the results for one input record or timer. If nothing is sent, the record is dropped.

    An Output is valid only until the stage function returns. If it is used later, the result is lost and an error is
    logged on the first occurrence. RuntimeError is also raised, unless the calling thread is inside another invocation
    of the stage function. In a child process, an Output raises Unavailable.
    """

    def __init__(self, source: Record | None = None, has_topics: bool = True) -> None:
        self.rejection: str | None = None
        self._source = source
        self._has_topics = has_topics
        self._sent: list[tuple[str | None, TextOrBytes, bytes | None, int | None, int | None, Sequence[Header]]] = []
        self._state: tuple[bytes | None, str | None, float] | None = None  # value, TTL string, TTL in milliseconds
        self._timers: dict[str, int | None] = {}  # the new time per name, or None to cancel the timer
        self._has_succeeded = False  # whether the function has returned without a failure or a rejection
        self._pid = _pid

    def send(
        self, key: TextOrBytes, value: Any, to: str | None = None, headers: Headers = (), timestamp: Time = None,
        partition: int | None = None,
    ) -> None:
        """Sends a record to the output topic or downstream stage given by "to", or by default to all of them.

        A bytes value is written unchanged, and None produces a tombstone. Any other value is encoded as JSON, so a str
        is quoted. A Decimal keeps its digits, and an unmodified record.value is forwarded as its original bytes.

        The timestamp is either milliseconds since the Unix epoch or a timezone-aware datetime. It defaults to the
        timestamp of the input record. By default, the key determines the partition.
        """
        if to is None and not self._has_topics:
            raise NoOutputTopicError("the stage has no output topic; set outputs.topics in the pipeline")
        if to is not None and not isinstance(to, str):
            raise TypeError(f"to must be one name, but is {type(to).__name__}; call send for each destination")
        source = self._source
        if source is not None and value is source.value and _is_unchanged(source):
            value = source._value_bytes
        if key is not None and not (isinstance(key, str) and key.isascii()):
            key = _bytes_of(key, "a key") if not isinstance(key, str) else key.encode().decode()  # refuses surrogates
        millis = None if timestamp is None else _millis(timestamp)
        number = None if partition is None else _partition(partition)
        self._sent.append((to, key, _encode(value), number, millis, _header_list(headers) if headers else ()))
        if self._has_succeeded or self._pid != _pid:  # after the append, to avoid a race with building the response
            self._report_loss("send a record")

    def send_text(
        self, key: TextOrBytes, text: str | None, to: str | None = None, headers: Headers = (), timestamp: Time = None,
        partition: int | None = None,
    ) -> None:
        """Like send, but writes the string verbatim, without JSON quoting."""
        self.send(key, _bytes_of(text, "a text"), to, headers, timestamp, partition)

    def set_state(self, value: Any, time_to_live: str | timedelta | None = None) -> None:
        """Stores a JSON value or bytes as the state of the record's key. None deletes the state.

        By default, the state does not expire. time_to_live is a timedelta or a string such as "1h30m", with the units
        d, h, m, s and ms.
        """
        duration, millis = (None, math.inf) if time_to_live is None else _duration(time_to_live)
        self._state = (_encode(value), duration, millis)
        if self._has_succeeded or self._pid != _pid:
            self._report_loss("change the state")

    def set_timer(self, name: str, time: int | datetime) -> None:
        """Sets a timer for the record's key, and replaces the key's timer with the same name.

        The time is either milliseconds since the Unix epoch or a timezone-aware datetime. The timer fires after all
        records with an earlier timestamp, and before all others. A timer for the past fires next.
        """
        self._change_timer(name, _millis(time, "the timer's time"))

    def cancel_timer(self, name: str) -> None:
        """Cancels the timer with this name for the record's key, if there is one."""
        self._change_timer(name, None)

    def _change_timer(self, name: str, millis: int | None) -> None:
        if not isinstance(name, str):
            raise TypeError(f"the name of a timer must be str, but is {type(name).__name__}")
        if self._source is not None and self._source.key is None:
            raise ValueError("a record without a key can have no timer; reject it, or give it a key upstream")
        self._timers[name.encode().decode()] = millis  # refuses surrogates
        if self._has_succeeded or self._pid != _pid:
            self._report_loss("change a timer")

    def reject(self, reason: str) -> None:
        """Sends the input record to the dead-letter topic, and discards its outputs, state update and timer changes."""
        self.rejection = reason
        if self._has_succeeded or self._pid != _pid:
            self._report_loss("reject a record")

    def _report_loss(self, action: str) -> None:
        if self._pid != _pid:
            raise Unavailable(
                f"the stage tried to {action} in a child process, where the result would be lost; return the result"
                " to the stage function, and use the Output there"
            )
        _LOSSES.report(action)

    def _checked(self) -> Output:
        """Raises AssertionError when a test reads this output after a result has been lost."""
        if self._has_succeeded:
            _LOSSES.fail_test()
        return self

    @property
    def sent(self) -> list[tuple[str | None, TextOrBytes, Any]]:
        """Returns (destination, key, value) per output, with values decoded like Record.value. For tests."""
        return [(to, key, _decode(value)) for to, key, value, *_ in self._checked()._sent]

    @property
    def sent_bytes(self) -> list[tuple[str | None, bytes | None, bytes | None]]:
        """Like sent, but returns raw bytes. For tests of text, bytes and decimals."""
        return [(to, _bytes_of(key, "a key"), value) for to, key, value, *_ in self._checked()._sent]

    @property
    def stored_bytes(self) -> bytes | None:
        """Returns the raw bytes of the value passed to set_state. For tests."""
        state = self._checked()._state
        return None if state is None else state[0]

    @property
    def sent_headers(self) -> list[list[Header]]:
        """For tests: the headers of each output."""
        return [list(headers) for *_, headers in self._checked()._sent]

    @property
    def sent_timestamps(self) -> list[int | None]:
        """Returns each output's timestamp in milliseconds, or None if inherited from the input. For tests."""
        return [millis for *_, millis, _ in self._checked()._sent]

    @property
    def sent_partitions(self) -> list[int | None]:
        """Returns each output's partition, or None if the key determines it. For tests."""
        return [partition for *_, partition, _, _ in self._checked()._sent]

    @property
    def state_change(self) -> dict[str, Any] | None:
        """Returns a dict with the value passed to set_state, and timeToLive if set. For tests."""
        state = self._checked()._state
        if state is None:
            return None
        value, time_to_live, _ = state
        return {"value": _decode(value), **({} if time_to_live is None else {"timeToLive": time_to_live})}


class _TimerOutput(Output):
    """Collects the results for one timer."""

    def __init__(self, timer: Timer, has_topics: bool = True) -> None:
        super().__init__(None, has_topics)
        self._fired_at = timer.time

    def _change_timer(self, name: str, millis: int | None) -> None:
        if millis is not None and millis <= self._fired_at:
            raise ValueError("a timer that on_timer sets must be later than timer.time, or it could fire forever")
        super()._change_timer(name, millis)

    def reject(self, reason: str) -> None:
        raise Rejected(reason)


class LookupTable:
    """The latest value per key of a topic. Readable only while the stage function runs.

    Any thread or child process can read it. A key is a str or bytes. Each method returns None if the table has no row
    for the key.
    """

    def __init__(self, name: str) -> None:
        self.name = name
        self._rows: _RowCache | None = None  # None in a child process, which cannot know when a row changes

    def __reduce__(self) -> tuple[Callable[[str], LookupTable], tuple[str]]:
        """A table that is passed to a child process takes no rows with it."""
        return _table_named, (self.name,)

    def get_bytes(self, key: TextOrBytes) -> bytes | None:
        rows = self._rows
        if rows is not None:
            return None if key is None else rows[key if type(key) is str else _bytes_of(key, "a key")]
        read = _TABLES._reader_in_child(self.name)
        if read is None:
            raise _missing_table(self.name)
        data = _bytes_of(key, "a key")
        return None if data is None else read(data)

    def get(self, key: TextOrBytes) -> Any:
        """Returns the row decoded like Record.value: parsed if it is JSON, otherwise bytes."""
        return _decode(self.get_bytes(key))

    def get_text(self, key: TextOrBytes) -> str | None:
        value = self.get_bytes(key)
        try:
            return None if value is None else value.decode()
        except UnicodeDecodeError:  # not the record's fault, so it must not look like a data error
            raise Unavailable(f"a row of the table {self.name} is not UTF-8; correct it, or use get_bytes") from None


def _missing_table(name: str) -> _WrongSetting:
    return _WrongSetting(
        f"the stage has no lookup table named {name!r}; add it to the stage's lookupTables, and read it"
        " only while processing records. In a test, pass its rows to run_record"
    )


class _RowCache(dict[TextOrBytes, Optional[bytes]]):
    """The rows that were read from a table, each at least as new as the cache's version. It starts over when full.

    Only changes require the lock. A row can be cached under both forms of its key, str and bytes.
    """

    def __init__(self, version: str, read: Callable[[bytes], bytes | None], max_bytes: int) -> None:
        self._version = version
        self._read = read
        self._max_bytes = max_bytes
        self._bytes = 0
        self._lock = threading.Lock()
        self._reading: dict[str | bytes, object] = {}  # a ticket per running read, which a change revokes
        self._started = self._finished = 0  # the numbers of the latest updates

    def __missing__(self, key: str | bytes) -> bytes | None:
        ticket = self._reading.setdefault(key, object())
        try:
            value = self._read(key.encode() if isinstance(key, str) else key)
            with self._lock:
                if self._reading.get(key) is ticket:  # otherwise, the row may have changed during the read
                    self._drop(key)
                    self._add(key, value)
            return value
        finally:
            self._reading.pop(key, None)

    def catch_up(self, version: str, read_changes: Callable[[str], Any]) -> None:
        """Returns once no cached row is older than the version of a request that has just arrived."""
        if version == self._version:
            return
        started = self._started
        with self._lock:
            if self._finished > started:  # an update that started after the request arrived includes its version
                return
            self._started += 1
            changes = read_changes(self._version)
            if changes is None:
                self._reading.clear()
                self._start_over()
                self._version = version
            else:
                for row in changes["rows"]:
                    self._change(row)
                self._version = changes["version"]
            self._finished = self._started

    def _change(self, row: dict[str, Any]) -> None:
        data = a2b_base64(row["keyBase64"])
        for key in (data, _text_if_possible(data)):
            self._reading.pop(key, None)
            if self._drop(key) and "valueBase64" in row:
                self._add(key, None if row["valueBase64"] is None else a2b_base64(row["valueBase64"]))

    def _add(self, key: str | bytes, value: bytes | None) -> None:
        size = _cached_size(key, value)
        if self._bytes + size > self._max_bytes:
            self._start_over()
        self._bytes += size
        self[key] = value

    def _drop(self, key: str | bytes) -> bool:
        is_cached = key in self
        if is_cached:
            self._bytes -= _cached_size(key, self.pop(key))
        return is_cached

    def _start_over(self) -> None:
        self.clear()
        self._bytes = 0


def _cached_size(key: str | bytes, value: bytes | None) -> int:
    return sys.getsizeof(key) + sys.getsizeof(value) + _CACHE_ENTRY_BYTES


class _RowReader(threading.local):
    """Reads a table's rows over one connection per thread: from the worker, or in a child process from the sidecar."""

    def __init__(self, name: str, url: str) -> None:
        self.url = url
        self._name = name
        address = urlsplit(url)
        self._path = address.path
        self._connection = http.client.HTTPConnection(address.netloc, timeout=_ROW_TIMEOUT_SECONDS)

    def __call__(self, key: bytes) -> bytes | None:
        return self._post(self._path, key)

    def changes(self, url: str | None, version: str) -> Any:
        """Returns the worker's list of the rows that have changed after a version, or None if they are unknown."""
        try:
            body = None if url is None else self._post(urlsplit(url).path, version.encode())
        except Unavailable:
            return None
        return None if body is None else json.loads(body)

    def _post(self, path: str, body: bytes) -> bytes | None:
        problem = ""
        for _ in range(2):  # the worker may have closed an idle connection
            try:
                self._connection.request("POST", path, body)
                response = self._connection.getresponse()
                value = response.read()
                if response.status in (200, 204):
                    return value if response.status == 200 else None
                if response.getheader("Hamstring-Code"):
                    raise _missing_table(self._name)
                if response.getheader("Hamstring-Features") and value:  # the sidecar explains its own failure
                    raise Unavailable(value.decode())
                problem = f"status {response.status}"
            except (OSError, http.client.HTTPException) as failure:
                self._connection.close()
                problem = repr(failure)
        raise Unavailable(f"the worker did not return a row of the lookup table {self._name}: {problem}")


class _Tables:
    """The stage's lookup tables by name. A table can be kept in a variable before the server starts."""

    def __init__(self) -> None:
        self._tables: dict[str, LookupTable] = {}
        self._readers: dict[str, _RowReader] = {}
        self._test_readers: dict[str, Callable[[bytes], bytes | None]] = {}
        self._lock = threading.Lock()  # keeps a table's reader and cache consistent

    def __getitem__(self, name: str) -> LookupTable:
        return self._tables.get(name) or self._tables.setdefault(name, LookupTable(name))

    def _follow(self, addresses: dict[str, dict[str, str]]) -> None:
        """Brings the cached rows of each table up to the version in a request."""
        for name, address in addresses.items():
            table = self[name]
            with self._lock:
                reader = self._readers.get(name)
                if table._rows is None or reader is None or reader.url != address["url"]:
                    reader = self._readers[name] = _RowReader(name, address["url"])
                    table._rows = _RowCache(address["version"], reader, _CACHE_BYTES // len(addresses))
                rows = table._rows
            rows.catch_up(address["version"], partial(reader.changes, address.get("changesUrl")))

    def _reader_in_child(self, name: str) -> Callable[[bytes], bytes | None] | None:
        """Returns how a child process reads a table, or None if this process is not a child of a stage."""
        if name in self._test_readers:
            return self._test_readers[name]
        port = os.environ.get("HAMSTRING_SIDECAR_PORT")
        if port is None or _ROWS_PATH.startswith(f"/{_pid}/"):
            return None
        if name not in self._readers:
            self._readers[name] = _RowReader(name, f"http://127.0.0.1:{port}{_ROWS_PATH}{quote(name)}")
        return self._readers[name]

    def _row_for_child(self, name: str, key: bytes) -> tuple[int, bytes | str, str | None]:
        rows = self[name]._rows
        if rows is None:
            return 503, "", "wrong-setting"
        try:
            value = rows[key]
        except Unavailable as outage:
            return 503, str(outage), None
        return (204, b"", None) if value is None else (200, value, None)

    def _forget(self) -> None:
        """Drops what a forked process has inherited: rows that become stale, and its parent's connections."""
        self._lock = threading.Lock()
        self._readers.clear()
        for table in self._tables.values():
            table._rows = None

    @contextmanager
    def _with_rows(self, given: TestTables) -> Iterator[None]:
        before = {name: self[name]._rows for name in given or {}}
        readers_before = self._test_readers
        has_ended = mmap.mmap(-1, 1)  # shared with forked processes, which can outlive the test

        def read(rows: dict[bytes | None, bytes | None], key: bytes) -> bytes | None:
            if has_ended[0]:
                raise Unavailable("this child process has the rows of an earlier test; start a new pool in each test")
            return rows.get(key)

        self._test_readers = dict(readers_before)
        try:
            for name, rows in (given or {}).items():
                encoded = {
                    _bytes_of(key, "a key"): row.encode() if isinstance(row, str) else _encode(row)
                    for key, row in rows.items()
                }
                self._test_readers[name] = partial(read, encoded)
                self[name]._rows = _RowCache("", encoded.get, _CACHE_BYTES)
            yield
        finally:
            has_ended[0] = 1
            self._test_readers = readers_before
            for name, earlier in before.items():
                self[name]._rows = earlier


def _table_named(name: str) -> LookupTable:
    return _TABLES[name]


def _after_fork() -> None:
    global _pid
    _pid = os.getpid()
    _TABLES._forget()
    if signal.getsignal(signal.SIGTERM) is _exit:  # a pool terminates its processes with SIGTERM, and then waits
        signal.signal(signal.SIGTERM, signal.SIG_DFL)


def _exit(*_: object) -> NoReturn:
    sys.exit(0)


tables = _TABLES = _Tables()
_pid = os.getpid()
# The path under which the sidecar serves rows to its child processes. Only they inherit the secret in it.
_ROWS_PATH = os.environ.setdefault("HAMSTRING_SIDECAR_ROWS_PATH", f"/{_pid}/{secrets.token_hex(16)}/")
if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_after_fork)


class _InCall(threading.local, ContextDecorator):
    """The thread-local depth of active stage invocations."""

    depth = 0

    def __enter__(self) -> None:
        self.depth += 1

    def __exit__(self, *_: object) -> None:
        self.depth -= 1


class _Losses:
    """Tracks results that were produced after the stage function returned."""

    def __init__(self) -> None:
        self._first = threading.Lock()  # never released
        self._unseen: str | None = None  # the most recent message that has not yet been raised in a test

    def report(self, action: str) -> None:
        self._unseen = message = (
            f"the stage has lost a result: it tried to {action} after its function returned; join other threads before"
            " returning, and do not retain Output objects; for concurrent calls, see operator/docs/concurrency.md"
        )
        if self._first.acquire(blocking=False):
            print(f"ERROR {message}\n", end="", file=sys.stderr, flush=True)  # one write, so threads cannot interleave
        if _IN_CALL.depth == 0:  # raising inside another invocation would fail an unrelated record
            raise RuntimeError(message)

    def fail_test(self) -> None:
        if self._unseen is not None and _IN_CALL.depth == 0:
            message, self._unseen = self._unseen, None
            raise AssertionError(message)


_IN_CALL = _InCall()
_LOSSES = _Losses()

Stage = Callable[[Record, Output], object]
OnTimer = Callable[[Timer, Output], object]
Batch = list[tuple[Record, Output]]  # records of one partition in offset order, with one Output per record
BatchStage = Callable[[Batch], object]
_Input = TypeVar("_Input", Record, Timer)
_GRPC_AS_HTTP = {
    "UNAUTHENTICATED": 401,
    "PERMISSION_DENIED": 403,
    "RESOURCE_EXHAUSTED": 429,
    "UNKNOWN": 500,
    "INTERNAL": 500,
    "DATA_LOSS": 500,
    "UNIMPLEMENTED": 501,
}
_Response = Optional[tuple[int, str, Optional[str]]]  # status, body and problem code; None closes the connection


def serve(stage: Stage, on_timer: OnTimer | None = None) -> None:
    """Runs the server and invokes the stage once per record. Blocks until the process is terminated.

    on_timer is invoked once per timer that fires. It requires config.sidecar.state, and a sort stage as the input. A
    timer has no record to dead-letter, so any exception, including Rejected, is retried and then blocks the partition.
    """
    _require_plain(stage, on_timer)
    _serve(lambda request: _respond(request, stage, on_timer), has_timers=on_timer is not None)


def serve_batches(stage: BatchStage) -> None:
    """Runs the server and invokes a stateless stage once per batch. Blocks until the process is terminated.

    If the stage raises an exception, all outputs of that invocation are discarded, and the worker bisects the batch to
    isolate the failing record.
    """
    _require_plain(stage)
    _serve(lambda request: _respond_to_batch(request, stage))


def run_record(stage: Stage, record: Record, tables: TestTables = None) -> Output:
    """Runs the stage on one record and returns its Output. For tests.

    tables contains the rows of each lookup table, such as {"merchants": {"m-1": "books"}}. A str is stored as text,
    bytes unchanged, and any other row as JSON. Exceptions raised by the stage propagate to the caller.
    """
    _require_plain(stage)
    output = Output(record)
    with _IN_CALL, _TABLES._with_rows(tables):
        _call(stage, record, output)
    _LOSSES.fail_test()
    return output


def run_batch(stage: BatchStage, records: Sequence[Record], tables: TestTables = None) -> list[Output]:
    """Runs a batch stage and returns one Output per record. For tests.

    If the stage raises Rejected, the batch is bisected. Other exceptions propagate to the caller.
    """
    _require_plain(stage)
    batch = [(record, Output(record)) for record in deepcopy(records)]
    try:
        with _TABLES._with_rows(tables):
            _call_batch(stage, batch)
    except Rejected as rejection:
        half = len(records) // 2
        if half:
            return run_batch(stage, records[:half], tables) + run_batch(stage, records[half:], tables)
        batch[0][1].reject(str(rejection))
    _LOSSES.fail_test()
    for _, output in batch:
        if output.rejection is not None:
            output._sent.clear()
    return [output for _, output in batch]


class StageTestDriver:
    """Runs a stage with timers on one partition, and keeps its state and timers between calls. For tests.

    Time advances with the timestamps of the records, and with advance_to. Exceptions raised by the stage propagate to
    the caller. As in a worker, a failed call changes nothing, and a failed timer stays pending. For tables, see
    run_record.
    """

    def __init__(self, stage: Stage, on_timer: OnTimer, tables: TestTables = None) -> None:
        _require_plain(stage, on_timer)
        self.outputs: list[Output] = []  # one per successful record and timer, in the order of the calls
        self._stage = stage
        self._on_timer = on_timer
        self._tables = tables
        self._time = 0
        self._states: dict[bytes | None, tuple[bytes | None, float]] = {}  # state and expiry time per key
        self._timers: dict[tuple[bytes, str], int] = {}  # time per key and name
        self._queue: list[tuple[int, bytes, str]] = []  # a heap that also contains replaced and cancelled timers

    def process(self, record: Record) -> Output:
        """Advances time to the record's timestamp, runs the stage with the key's state, and returns its Output."""
        self.advance_to(record.timestamp)
        key = record.key_bytes
        state = self._state_of(key)
        record = replace(record, state=_decode(state))
        record._state_bytes = state
        output = run_record(self._stage, record, self._tables)
        if output.rejection is None:
            self._commit(key, output)
            self.advance_to(self._time)
        return output

    def advance_to(self, time: int | datetime) -> None:
        """Fires all timers up to and including this time, which is given as for Output.set_timer."""
        until = _millis(time, "the time")
        if until < self._time:
            raise ValueError(
                f"time cannot go back from {self._time} to {until}; a stage with timers reads a sort stage, so pass"
                " records in timestamp order"
            )
        while self._queue and self._queue[0][0] <= until:
            due, key, name = self._queue[0]
            if self._timers.get((key, name)) == due:
                self._fire(due, key, name)
            else:
                heapq.heappop(self._queue)
        self._time = until

    @property
    def sent(self) -> list[tuple[str | None, TextOrBytes, Any]]:
        """Returns (destination, key, value) for everything that records and timers have sent so far."""
        return [sent for output in self.outputs for sent in output.sent]

    @property
    def timers(self) -> list[tuple[str | bytes, str, int]]:
        """Returns (key, name, time) per pending timer, in firing order."""
        pending = sorted((due, key, name) for (key, name), due in self._timers.items())
        return [(_text_if_possible(key), name, due) for due, key, name in pending]

    def state(self, key: str | bytes) -> Any:
        """Returns the key's current state, decoded like Record.state."""
        return _decode(self._state_of(_bytes_of(key, "a key")))

    def _state_of(self, key: bytes | None) -> bytes | None:
        state, expires_at = self._states.get(key, (None, math.inf))
        return state if self._time < expires_at else None

    def _fire(self, due: int, key: bytes, name: str) -> None:
        self._time = due
        timer = Timer(_text_if_possible(key), name, due, self._state_of(key), f"timer-{len(self.outputs)}")
        output = _TimerOutput(timer)
        with _IN_CALL, _TABLES._with_rows(self._tables):
            _call(self._on_timer, timer, output)
        _LOSSES.fail_test()
        del self._timers[key, name]
        self._commit(key, output)

    def _commit(self, key: bytes | None, output: Output) -> None:
        if key is not None:
            if output._state is not None:
                self._states[key] = (output._state[0], self._time + output._state[2])
            for name, millis in output._timers.items():
                self._timers.pop((key, name), None)
                if millis is not None:
                    due = self._timers[key, name] = max(millis, self._time)
                    heapq.heappush(self._queue, (due, key, name))
        elif output._state is not None:
            raise ValueError("a record without a key can have no state; reject it, or give it a key upstream")
        self.outputs.append(output)


def _require_plain(*stages: Callable[..., object] | None) -> None:
    checks = (inspect.iscoroutinefunction, inspect.isgeneratorfunction, inspect.isasyncgenfunction)
    for stage in stages:
        if any(check(function) for check in checks for function in (stage, type(stage).__call__)):
            name = getattr(stage, "__name__", "the stage")
            raise TypeError(f"a call of {name} would not run its code; {_WRITE_PLAIN}")


def _call(stage: Callable[[_Input, Output], object], given: _Input, output: Output) -> None:
    if (returned := stage(given, output)) is not None:
        _require_finished(returned)
    output._has_succeeded = output.rejection is None


def _require_finished(returned: object) -> None:
    """Detects async and generator functions that a wrapper hid from _require_plain.

    Without this check, their records would appear to be dropped.
    """
    if isinstance(returned, CoroutineType):
        returned.close()  # or Python warns that it was never awaited
    if isinstance(returned, (CoroutineType, GeneratorType, AsyncGeneratorType)):
        raise Unavailable(f"the stage has returned an unfinished {type(returned).__name__}; {_WRITE_PLAIN}")


def _serve(respond: Callable[[dict[str, Any]], _Response], has_timers: bool = False) -> None:
    features = "base64, repeated-keys, stop" + (", timers" if has_timers else "")
    at_startup = contextvars.copy_context()  # includes the decimal context; a new thread would start with none

    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"  # one connection for all requests
        disable_nagle_algorithm = True

        def handle(self) -> None:
            context = at_startup.copy()
            context.run(lambda: setcontext(getcontext().copy()))  # it is mutable, so threads must not share it
            context.run(super().handle)

        def do_GET(self) -> None:
            self.reply(200 if self.path == "/ready" else 404, "")

        def do_POST(self) -> None:
            body = self.rfile.read(int(self.headers["Content-Length"]))
            if self.path.startswith(_ROWS_PATH):
                self.reply(*_TABLES._row_for_child(unquote(self.path.removeprefix(_ROWS_PATH)), body))
                return
            try:
                response = respond(json.loads(body))
            except Exception as failure:  # for example, a non-string destination; the worker isolates the record
                _log_exception()
                response = 500, _summary(failure), None
            except BaseException:  # such as SystemExit; without a response, the record stays undecided
                _log_exception()
                response = None
            if response is None:
                self.close_connection = True
            else:
                self.reply(*response)

        def reply(self, status: int, content: str | bytes, code: str | None = None) -> None:
            body = content.encode(errors="replace") if isinstance(content, str) else content
            try:
                self.send_response(status)
                self.send_header("Hamstring-Features", features)
                if code is not None:
                    self.send_header("Hamstring-Code", code)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)
            except ConnectionError:  # the worker timed out, and reports the timeout itself
                self.close_connection = True

        def log_request(self, *_: object) -> None:
            pass  # the worker reports failures

    class Server(ThreadingTCPServer):  # HTTPServer does a reverse DNS lookup at startup, which can be slow on macOS
        allow_reuse_address = True
        daemon_threads = True
        request_queue_size = 1024  # parallelRecords causes many simultaneous connection attempts

    signal.signal(signal.SIGTERM, _exit)  # PID 1 ignores SIGTERM by default
    server = Server(("127.0.0.1", int(os.environ["HAMSTRING_SIDECAR_PORT"])), Handler)
    _write_termination_log()
    server.serve_forever()


def _write_termination_log() -> None:
    """While this file is empty, Kubernetes reports the end of the log after a crash, and logs can quote records."""
    path = os.environ.get("HAMSTRING_TERMINATION_LOG", "/dev/termination-log")
    with suppress(OSError), open(path, "r+b") as file:  # it exists only in a pod
        file.write(b"{}")


def _respond(request: dict[str, Any], stage: Stage, on_timer: OnTimer | None = None) -> _Response:
    return 200, _response_body(answer(request, stage, on_timer)), None


def _response_body(fields: dict[str, Any]) -> str:
    """Moves the output values into the JSON after encoding, because base64 needs none of the slow escaping."""
    values = []
    for output in fields["outputs"]:
        if output["valueBase64"] is not None:
            values.append(output["valueBase64"])
            output["valueBase64"] = 0
    # No string can contain this placeholder, because its quotes would be escaped.
    first, *rest = "".join(_JSON(fields, 0)).split('"valueBase64":0')
    return "".join([first, *[f'"valueBase64":"{value}"{following}' for value, following in zip(values, rest)]])


def _respond_to_batch(request: dict[str, Any], stage: BatchStage) -> _Response:
    items = request.get("records")
    if items is None or "state" in items[0] or "stateBase64" in items[0]:
        return 503, "a batch function has no state; set config.sidecar.state to false, or use serve", "wrong-setting"
    if len(items) == 1:  # a failure can be attributed to a record only in a single-record batch
        return _respond(request, lambda record, output: _call_batch(stage, [(record, output)]))
    result = _Answer(request)
    has_topics = bool(request["outputTopics"])
    batch = [(record, Output(record, has_topics)) for record in map(result.record_of, items) if record is not None]
    try:
        _call_batch(stage, batch)
    except Rejected as rejection:
        return 422, str(rejection), None
    except Exception as failure:
        if not isinstance(failure, Unavailable):
            _print_once(type(failure).__qualname__, _location(failure))
        cause, reason = _describe(failure)
        if cause == "unavailable":
            return 503, reason, _code(failure)
        # Closing the connection signals to the worker that the batch may be too large or too slow.
        return None if cause == "undecided" or _service_status(failure) else (500, reason, None)
    for item, (record, output) in zip(items, batch):
        result.add(item, record.key, output)
    return 200, _response_body(result.fields), None


def _call_batch(stage: BatchStage, batch: Batch) -> None:
    with _IN_CALL:
        _require_finished(stage(list(batch)))  # the stage may sort or empty its list
    for _, output in batch:
        output._has_succeeded = output.rejection is None
    if any(output._timers for _, output in batch):
        raise _WrongSetting("a batch function cannot have timers; use serve with an on_timer function")
    if any(output._state is not None for _, output in batch):
        raise _WrongSetting("a batch function cannot call set_state; use serve, and set config.sidecar.state to true")


@_IN_CALL  # entered per request, not per record, because the overhead is comparable to that of a small stage
def answer(request: dict[str, Any], stage: Stage, on_timer: OnTimer | None = None) -> dict[str, Any]:
    """Runs the stage on the records of a request, or on_timer on its timers.

    Stops early at the first failure, or at the worker's time or size limit (stopAfter).
    """
    limits = request.get("stopAfter", {"millis": math.inf, "bytes": math.inf})
    deadline = time.monotonic() + limits["millis"] / 1000
    max_size = limits["bytes"]
    result = _Answer(request)
    has_topics = bool(request["outputTopics"])
    is_records = "records" in request
    function: Callable[[Any, Output], object] = stage if is_records else on_timer or _refuse_timers
    input_of: Callable[[dict[str, Any]], Any] = result.record_of if is_records else result.timer_of
    output_of: Callable[[Any, bool], Output] = Output if is_records else _TimerOutput
    for number, item in enumerate(request["records" if is_records else "timers"]):
        given = input_of(item)
        if given is None or (number > 0 and (time.monotonic() > deadline or result.size > max_size)):
            return {**result.fields, "stop": {"id": item["id"]}}
        key = given.key
        output = output_of(given, has_topics)
        try:
            _call(function, given, output)
            if on_timer is None and output._timers and output.rejection is None:
                _refuse_timers()
        except Exception as failure:
            if is_records and isinstance(failure, Rejected):
                output.rejection = str(failure)
            else:
                fields = {"id": item["id"], **_failure_fields(failure)}
                if is_records and _expected_json(failure, given):
                    fields["reason"] = f"the value is not JSON ({_json_error(given.value)}): {fields['reason']}"
                may_reject = is_records and request.get("rejectDataErrors") and fields["cause"] == "failed"
                if may_reject and _is_data_error(failure):
                    _print_once(fields["exception"], fields["location"])
                    result.reject(fields)
                    continue
                if not isinstance(failure, Unavailable):
                    _log_exception()
                return {**result.fields, "stop": fields}
        result.add(item, key, output)
    return result.fields


def _refuse_timers(*_: object) -> NoReturn:
    raise _WrongSetting("the stage has timers, but no function for them; call serve(process, on_timer)")


class _Answer:
    """Collects the results of a request, and carries the state of each key from one record or timer to the next."""

    def __init__(self, request: dict[str, Any]) -> None:
        self.fields: dict[str, Any] = {"requestId": request["requestId"]}
        self.fields.update(outputs=[], drops=[], rejections=[], states=[])
        self.size = 0  # roughly, in bytes
        _TABLES._follow(request.get("lookupTables", {}))
        self._topic: str = request["topic"]
        self._partition: int = request.get("partition", 0)
        self._output_topics: list[str] = request["outputTopics"]
        self._changes: dict[TextOrBytes, tuple[bytes | None, float]] = {}  # state and earliest expiry time per key
        self._first_timers: dict[TextOrBytes, int] = {}  # the earliest time that was set per key
        self._changed_timers: set[tuple[TextOrBytes, str]] = set()  # keys and names

    def _state_of(self, item: dict[str, Any], key: TextOrBytes, millis: int) -> tuple[bool, bytes | None]:
        """Returns whether the item can be processed in this request, and the state of its key.

        The request must stop if the key's new state may have expired, or if its new timer may be due, because only the
        worker decides on expiry and fires timers.
        """
        if key in self._first_timers and self._first_timers[key] <= millis:
            return False, None
        if key in self._changes:
            state, lasts_until = self._changes[key]
            return millis < lasts_until, state
        return True, a2b_base64(item["stateBase64"]) if "stateBase64" in item else None

    def timer_of(self, item: dict[str, Any]) -> Timer | None:
        """Builds a Timer, or returns None if the request must stop, as after the timer was cancelled or replaced."""
        key = a2b_base64(item["keyBase64"]) if "keyBase64" in item else item["key"]
        can_continue, state = self._state_of(item, key, item["timestamp"])
        if not can_continue or (key, item["name"]) in self._changed_timers:
            return None
        return Timer(key, item["name"], item["timestamp"], state, item["uniqueId"])

    def record_of(self, item: dict[str, Any]) -> Record | None:
        """Builds a Record, or returns None if the request must stop."""
        key = a2b_base64(item["keyBase64"]) if "keyBase64" in item else item.get("key")
        value = a2b_base64(item["valueBase64"]) if "valueBase64" in item else item.get("value")
        can_continue, state = self._state_of(item, key, item["timestamp"])
        if not can_continue:
            return None
        headers = [_header_of(header) for header in item["headers"]] if item.get("headers") else []
        record = Record(
            key, _decode(value), state and _decode(state), self._topic, item["timestamp"], item["uniqueId"], headers,
            item.get("typeName"), item.get("firstTopic", ""), self._partition, item.get("offset", 0),
        )
        record._value_bytes = value
        record._state_bytes = state
        record._may_have_long_floats = bool(_LONG_FLOATS)
        if type(record.value) is dict:
            record._shallow_copy = record.value.copy()
        return record

    def reject(self, failure: dict[str, Any]) -> None:
        self.fields["rejections"].append({name: failure[name] for name in ("id", "reason", "exception", "stackTrace")})
        self.size += len(failure["reason"]) + len(failure["stackTrace"])

    def add(self, item: dict[str, Any], key: TextOrBytes, output: Output) -> None:
        record_id = item["id"]
        if output.rejection is not None:
            self.fields["rejections"].append({"id": record_id, "reason": str(output.rejection)})
            return
        outputs = self.fields["outputs"]
        count = len(outputs)
        for to, sent_key, value, partition, millis, headers in output._sent:
            entry: dict[str, Any] = {"valueBase64": self._base64(value), "sources": [record_id]}
            if isinstance(sent_key, bytes):
                entry["keyBase64"] = self._base64(sent_key)
            elif sent_key is not None:
                entry["key"] = sent_key
            if partition is not None:
                entry["partition"] = partition
            if millis is not None:
                entry["timestamp"] = millis
            if headers:
                entry["headers"] = [{"name": name, "valueBase64": self._base64(data)} for name, data in headers]
            if to is None and len(self._output_topics) == 1:
                outputs.append(entry)
            else:
                outputs.extend({"topic": topic, **entry} for topic in (self._output_topics if to is None else [to]))
        if len(outputs) == count:
            self.fields["drops"].append({"id": record_id, "rule": "no output"})
        if output._state is not None:
            state, time_to_live, lifetime = output._state
            change = {"id": record_id, "valueBase64": self._base64(state)}
            if time_to_live is not None:
                change["timeToLive"] = time_to_live
            self.fields["states"].append(change)
            if key is not None:
                self._changes[key] = (state, item["timestamp"] + lifetime)
        if output._timers:
            self._add_timers(record_id, key, output._timers)

    def _add_timers(self, source_id: str, key: TextOrBytes, timers: Mapping[str, int | None]) -> None:
        for name, millis in timers.items():
            self.fields.setdefault("timers", []).append({"id": source_id, "name": name, "timestamp": millis})
            self.size += len(name)
            self._changed_timers.add((key, name))
            if millis is not None:
                self._first_timers[key] = min(millis, self._first_timers.get(key, millis))

    def _base64(self, data: bytes | None) -> str | None:
        if data is None:
            return None
        self.size += len(data)
        return b2a_base64(data, newline=False).decode()


def _failure_fields(failure: Exception) -> dict[str, Any]:
    """Returns the failure details for the worker and the dead letter.

    A long traceback is truncated at the start, because the end shows where the failure occurred.
    """
    cause, reason = _describe(failure)
    fields: dict[str, Any] = {"cause": cause, "reason": _truncated(reason, _MAX_MESSAGE)}
    if code := _code(failure):
        fields["code"] = code
    if cause == "failed":
        kind = type(failure)
        module = "" if kind.__module__ in ("builtins", "__main__") else f"{kind.__module__}."
        parts = traceback.format_exception(kind, failure, failure.__traceback__)
        fields["exception"] = module + kind.__qualname__
        fields["stackTrace"] = "\n".join(_truncated(part.rstrip(), _MAX_MESSAGE) for part in parts)[-_MAX_TRACEBACK:]
        fields["location"] = _location(failure)
        status = _service_status(failure)
        if status is not None:
            fields["serviceStatus"] = status
    return fields


@lru_cache(maxsize=1_000)
def _print_once(_exception: str, _location: str) -> None:
    """Prints a traceback once per exception type and location, because there may be many malformed records."""
    _log_exception()


def _log_exception() -> None:
    """Logs the current exception. Its message can quote a record, so it is truncated and escaped."""
    lines = []
    for part in traceback.format_exception(*sys.exc_info()):
        text = _truncated(part.removesuffix("\n"), _MAX_TRACEBACK)
        lines += [text] if _EXCEPTION_MESSAGE.match(text) else text.split("\n")
    print("".join(_printable(line) + "\n" for line in lines), end="", file=sys.stderr, flush=True)


def _truncated(text: str, limit: int) -> str:
    marker = " [truncated]"
    return text if len(text) <= limit else text[: limit - len(marker)] + marker


def _printable(text: str) -> str:
    return text if text.isprintable() else "".join(char if char.isprintable() else repr(char)[1:-1] for char in text)


def _location(failure: Exception) -> str:
    """Returns file:line for the innermost frame in user code.

    User code is any code in the directory of the stage function or of this file.
    """
    lines = [(frame.f_code.co_filename, number) for frame, number in traceback.walk_tb(failure.__traceback__)]
    files = list(dict.fromkeys(file for file, _ in lines))
    folders = tuple(os.path.dirname(file) + os.sep for file in files[:2])
    for file, number in reversed(lines):
        if file.startswith(folders) and file != lines[0][0] and "-packages" + os.sep not in file:
            return f"{os.path.basename(file)}:{number}"
    return ""


def _service_status(failure: Exception) -> int | None:
    """Returns the HTTP status in an exception if it points to the service (5xx, 401, 403, 408 or 429), or None.

    Supports exceptions from urllib, requests, httpx and gRPC.
    """
    for cause in _causes(failure):
        name = type(cause).__name__
        status = getattr(getattr(cause, "response", None), "status_code", None)
        if status is None and name == "HTTPError":
            status = getattr(cause, "code", None)
        elif name == "MaxRetryError" and (retried := re.search(r"too many (\d+) error responses", str(cause))):
            status = int(retried[1])
        elif code := _grpc_status(cause)[0]:
            status = _GRPC_AS_HTTP.get(code)
        if isinstance(status, int) and (status // 100 == 5 or status in (401, 403, 408, 429)):
            return int(status)
    return None


def _is_data_error(failure: Exception) -> bool:
    """Returns whether the failure is a data error, following only explicit causes ("raise from").

    The implicit context could be a handled KeyError, such as a cache miss, that preceded a service failure.
    """
    for cause in _causes(failure):
        if isinstance(cause, OSError):  # an invalid certificate is also a ValueError
            break
        if isinstance(cause, _DATA_ERRORS) or type(cause).__name__.endswith(("ParseError", "DecodeError")):
            return _service_status(failure) is None
        if cause.__cause__ is None:
            break
    return False


def _describe(failure: Exception) -> tuple[str, str]:
    """Returns the failure category and reason.

    Inspects the whole cause chain, because libraries wrap exceptions.
    """
    causes = list(_causes(failure))
    for cause in causes:
        if isinstance(cause, Unavailable):
            return "unavailable", str(cause)
        if _is_outage(cause) or _is_database_outage(cause) or _is_grpc_outage(cause):
            return "unavailable", _summary(failure)
    return "undecided" if any(map(_is_timeout, causes)) else "failed", _summary(failure)


def _code(failure: Exception) -> str | None:
    """Returns the protocol's code for a failure that persists until the stage or the pipeline is changed."""
    codes = {NoOutputTopicError: "no-output-topic", _WrongSetting: "wrong-setting", ImportError: "missing-module"}
    return next((code for kind, code in codes.items() if isinstance(failure, kind)), None)


def _is_outage(cause: BaseException) -> bool:
    return isinstance(cause, (ConnectionError, socket.gaierror, ImportError)) or (
        isinstance(cause, OSError) and cause.errno in (errno.EHOSTUNREACH, errno.ENETUNREACH, errno.EADDRNOTAVAIL)
    )


def _is_database_outage(cause: BaseException) -> bool:
    if _classes(cause, "sqlalchemy") & {"PendingRollbackError", "ResourceClosedError"}:
        return bool(_LOST_BY_SQLALCHEMY.search(str(cause)))  # raised after a lost connection, with no cause attached
    if getattr(cause, "connection_invalidated", None) is True:
        return True
    if state := _sql_state(cause):  # FATAL terminates the session, whichever SQLSTATE the server or pooler sends
        diagnostic = getattr(cause, "diag", None)
        severities = [getattr(diagnostic, name, None) for name in ("severity", "severity_nonlocalized")]
        return "FATAL" in severities or bool(_TRANSIENT_SQL_STATES.fullmatch(state))
    # An error without a SQLSTATE originated in the client.
    classes = _classes(cause, "psycopg", "psycopg2")
    if "OperationalError" in classes:
        return "PipelineAborted" not in classes and "number of parameters" not in str(cause)
    return classes == {"DatabaseError", "Error"} or ("InterfaceError" in classes and "closed" in str(cause))


def _is_grpc_outage(cause: BaseException) -> bool:
    if isinstance(cause, ValueError):
        return str(cause).startswith("Cannot invoke RPC")  # on a closed channel
    status, details = _grpc_status(cause)
    return status == "UNAVAILABLE" or details.startswith(("Channel closed", "Stream removed"))


def _is_timeout(cause: BaseException) -> bool:
    return (
        any("timeout" in kind.__name__.lower() for kind in type(cause).__mro__)
        or _sql_state(cause) == "57014"
        or _grpc_status(cause)[0] == "DEADLINE_EXCEEDED"
    )


def _sql_state(cause: BaseException) -> str:
    return str(getattr(cause, "sqlstate", None) or getattr(cause, "pgcode", None) or "")


def _grpc_status(cause: Any) -> tuple[str, str]:
    """Returns the gRPC status name and details, or two empty strings for a non-gRPC error."""
    if "RpcError" in _classes(cause, "grpc") and all(callable(getattr(cause, m, None)) for m in ("code", "details")):
        return getattr(cause.code(), "name", ""), str(cause.details())
    return "", ""


def _classes(value: object, *packages: str) -> set[str]:
    """Returns the names of the value's class and base classes that are defined in the given packages.

    The packages are not imported, because they may not be installed.
    """
    return {kind.__name__ for kind in type(value).__mro__ if kind.__module__.partition(".")[0] in packages}


def _causes(failure: BaseException | None) -> Iterator[BaseException]:
    for _ in range(20):
        if failure is not None:
            yield failure
            failure = _cause_of(failure)


def _cause_of(failure: BaseException) -> BaseException | None:
    if _classes(failure, "httpcore") and failure.args and isinstance(failure.args[0], BaseException):
        return failure.args[0]  # httpx's transport raises "from None"
    cause = failure.__cause__ if failure.__suppress_context__ else failure.__context__
    if isinstance(failure, OSError) and "ExceptionGroup" in _classes(cause, "builtins", "exceptiongroup"):
        cause = getattr(cause, "exceptions")[0]  # an async client has tried each address of a host
    return cause


def _summary(failure: Exception) -> str:
    """Returns the type and the message. The repr of a Unicode error would contain the whole text."""
    if isinstance(failure, (UnicodeDecodeError, UnicodeEncodeError)):
        return f"{type(failure).__name__}({_unicode_error(failure)!r})"
    return repr(failure)


def _unicode_error(failure: UnicodeDecodeError | UnicodeEncodeError) -> str:
    return f"{failure.reason} for {failure.encoding} at position {failure.start}"


def _invalid(message: str, value: object) -> NoReturn:
    """Raises ValueError. The message appears in the pipeline status, so only the traceback shows the value."""
    raise ValueError(message) from ValueError(f"the value is {value!r}")


def _expected_json(failure: Exception, record: Record) -> bool:
    """Returns whether the stage seems to have used a value that could not be parsed as if it were JSON."""
    is_unparsed = isinstance(record.value, bytes) and record.value is record._value_bytes
    return is_unparsed and isinstance(failure, (TypeError, AttributeError)) and "byte" in str(failure)


def _json_error(data: bytes) -> str:
    """Returns the parser's reason and position for a value that _decode left as bytes."""

    def refuse(constant: str) -> NoReturn:
        position = next(token.start() for token in _STRING_OR_CONSTANT.finditer(text) if token[1])
        raise json.JSONDecodeError(f"{constant} is not allowed", text, position)

    try:
        text = data.decode()
        return "it is null" if json.loads(text, parse_constant=refuse) is None else "a number is out of range"
    except UnicodeDecodeError as invalid:
        return _unicode_error(invalid)
    except (ValueError, RecursionError) as invalid:
        return str(invalid)


def _refuse(constant: str) -> NoReturn:
    raise ValueError(f"{constant} is not JSON")


class _LongFloat(float):
    """A JSON number that a float cannot represent. It calculates like a float, but is written with its own digits."""

    __slots__ = ("text",)
    text: str

    def __new__(cls, value: Any) -> Any:
        """Returns a plain float. Functions such as statistics.mean convert their result to the type of the input."""
        return float(value)

    def __del__(self) -> None:
        _LONG_FLOATS.discard(id(self))

    def __reduce__(self) -> tuple[Callable[[str], float], tuple[str]]:
        return _float, (self.text,)


def _float(text: str) -> float:
    number = float(text)
    has_15_digits_at_most = len(text) <= 16 and "e" not in text and "E" not in text
    if has_15_digits_at_most or (shortest := repr(number)) == text or Decimal(shortest) == Decimal(text):
        return number
    exact = float.__new__(_LongFloat, number)
    exact.text = text
    _LONG_FLOATS.add(id(exact))
    return exact


def _without_numpy(value: Any) -> Any:
    """Converts NumPy numbers, booleans and arrays to built-in types.

    Date and time types are excluded, because they would become plain numbers.
    """
    if hasattr(value, "dtype") and _classes(value, "numpy") & {"generic", "ndarray"} and value.dtype.kind in "biufUO":
        return (value.astype(float) if value.dtype.kind == "f" else value).tolist()  # tolist would keep a longdouble
    return value


def _serializable(value: Any) -> Any:
    plain = _without_numpy(value)
    if plain is value:
        raise TypeError(f"Object of type {type(value).__name__} is not JSON serializable")
    return plain


def _json_encoder() -> Callable[[Any, int], Iterable[str]]:
    """json.dumps builds an encoder for each value, which takes longer than encoding a small one."""
    plain = json.JSONEncoder(separators=(",", ":"), allow_nan=False, default=_serializable)
    internals: Any = json.encoder
    try:
        escape = internals.encode_basestring_ascii
        make: Callable[..., Callable[[Any, int], Iterable[str]]] = internals.c_make_encoder
        return make(None, plain.default, escape, None, ":", ",", False, False, False)
    except (AttributeError, TypeError):  # another implementation of Python
        return lambda value, _: plain.iterencode(value)


_JSON = _json_encoder()
_LONG_FLOATS: set[int] = set()  # the IDs of the live instances; while there are none, the fast encoder is exact
_PARSE = json.JSONDecoder(parse_constant=_refuse, parse_float=_float).raw_decode
_PARSE_ROUNDING = json.JSONDecoder(parse_constant=_refuse).raw_decode
_PARSE_EXACTLY = json.JSONDecoder(parse_constant=_refuse, parse_float=Decimal).raw_decode
_JSON_STARTS = frozenset(b' \t\r\n-{["0123456789tf')  # not null, which would look like a tombstone
_STRING_OR_CONSTANT = re.compile(r'"(?:[^"\\]|\\.)*"|(NaN|-?Infinity)')
_DURATION = re.compile(r"(?:(\d+)d)?(?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s)?(?:(\d+)ms)?", re.ASCII)
_WORKER_DURATION = re.compile(r"(\d{1,5}h)?(\d{1,5}m)?(\d{1,6}s)?(\d{1,9}ms)?")
_TRANSIENT_SQL_STATES = re.compile(r"(?!08P01|40002)(08...|25006|40...|53...|55P03|57P0.)")  # as in the worker
_LOST_BY_SQLALCHEMY = re.compile(r"Can't reconnect|Connection is closed|was: \(\S+(OperationalError|Shutdown)\)")
_EXCEPTION_MESSAGE = re.compile(r"[ |]*[\w.<>]+: ")  # in an exception group, it follows a margin
_WRITE_PLAIN = (
    "write it without async and yield, and pass results to output.send. To call coroutines, see operator/docs/python.md"
)
_CACHE_BYTES = 32 << 20  # for the rows of all lookup tables
_CACHE_ENTRY_BYTES = 64  # a row's share of its dict
_ROW_TIMEOUT_SECONDS = 5  # two attempts end before the default timeout of the worker's request
_MAX_MESSAGE = 1_000
_MAX_TRACEBACK = 8_000
_MAX_DECIMAL_PLACES = 1_000  # a smaller Decimal is written with an exponent
_HOUR = 3_600_000
_UNITS = (24 * _HOUR, _HOUR, 60_000, 1_000, 1)
_BYTES = (bytes, bytearray, memoryview)
_DATA_ERRORS = (ValueError, TypeError, LookupError, AttributeError, ArithmeticError, csv.Error, struct.error)


def _encode(value: Any) -> bytes | None:
    """Serializes the value to a copy, so that the stage can safely modify its objects afterwards."""
    if value is None or type(value) is bytes:
        return value
    if isinstance(value, _BYTES):
        return bytes(value)
    try:
        if not (_LONG_FLOATS and _has_long_float(value)):
            return "".join(_JSON(value, 0)).encode()
    except TypeError:
        pass  # handled outside, so that it is not part of a traceback
    return _with_decimals(value).encode()


def _has_long_float(value: Any) -> bool:
    if isinstance(value, dict):
        return any(map(_has_long_float, value.values()))
    return any(map(_has_long_float, value)) if isinstance(value, (list, tuple)) else type(value) is _LongFloat


def _with_decimals(value: Any) -> str:
    """Encodes JSON that the standard encoder cannot: numbers with all their digits, and NumPy numbers as keys."""
    value = _without_numpy(value)
    if isinstance(value, _LongFloat):
        return value.text
    if isinstance(value, Decimal):
        exponent = value.as_tuple().exponent
        if not isinstance(exponent, int):  # NaN or infinity
            _refuse(str(value))
        return format(value, "f") if -_MAX_DECIMAL_PLACES < exponent <= 0 else str(value)
    if isinstance(value, dict):
        # Convert the key to a string by encoding {"name":0} and stripping the braces and the value.
        names = ("".join(_JSON({_without_numpy(name): 0}, 0))[1:-2] for name in value)
        return "{" + ",".join(name + _with_decimals(item) for name, item in zip(names, value.values())) + "}"
    if isinstance(value, (list, tuple)):
        return "[" + ",".join(map(_with_decimals, value)) + "]"
    return "".join(_JSON(value, 0))


def _decode(data: bytes | None, parse: Callable[[str], tuple[Any, int]] = _PARSE) -> Any:
    if not data or data[0] not in _JSON_STARTS:
        return data
    try:
        text = data.decode().strip(" \t\r\n")
        value, end = parse(text)
    except (ValueError, ArithmeticError, RecursionError):
        return data
    return value if end == len(text) and value is not None else data


def _is_unchanged(record: Record) -> bool:
    """Does not use ==, because 1 == 1.0 == True."""
    value, original = record.value, record._value_bytes
    if record._shallow_copy is not None and _differs_at_top_level(value, record._shallow_copy):
        return False
    if value is original:
        return True
    parsed = _decode(original, _PARSE if record._may_have_long_floats else _PARSE_ROUNDING)
    try:
        return marshal.dumps(value, 2) == marshal.dumps(parsed, 2)
    except ValueError:  # marshal supports neither _LongFloat nor a custom object that the stage has added
        pass
    return _has_long_float(parsed) and _encode(value) == _encode(parsed)


def _differs_at_top_level(value: Any, shallow_copy: dict[str, Any]) -> bool:
    """Detects most changes without parsing again. Nested values prove nothing, because the copy shares them."""
    if type(value) is not dict or len(value) != len(shallow_copy):
        return True
    for new, old in zip(value.values(), shallow_copy.values()):
        if new is not old and (type(new) is not type(old) or (type(old) not in (dict, list) and new != old)):
            return True
    return False


def _bytes_of(data: TextOrBytes, what: str) -> bytes | None:
    if isinstance(data, str):
        return data.encode()
    if data is None or isinstance(data, _BYTES):
        return _encode(data)
    raise TypeError(f"{what} must be str, bytes or None, but is {type(data).__name__}")


def _text_if_possible(data: bytes) -> str | bytes:
    try:
        return data.decode()
    except UnicodeDecodeError:
        return data


def _header_of(item: dict[str, Any]) -> Header:
    return item["name"], a2b_base64(item["valueBase64"]) if "valueBase64" in item else _bytes_of(item.get("value"), "")


def _header_list(headers: Headers) -> list[Header]:
    pairs = list(headers.items() if isinstance(headers, Mapping) else headers)
    for name, _ in pairs:
        if not isinstance(name, str):
            raise TypeError(f"the name of a header must be str, but is {type(name).__name__}")
    return [(name, _bytes_of(value, f"the header {name}")) for name, value in pairs]


def _partition(given: int) -> int:
    number = _without_numpy(given)
    if type(number) is not int or not 0 <= number < 2**31:
        _invalid("partition is invalid; use a whole number from 0", given)
    return number


def _millis(given: int | datetime, what: str = "timestamp") -> int:
    millis = _without_numpy(given)
    if isinstance(given, datetime) and given.utcoffset() is not None:
        millis = round(given.timestamp() * 1_000_000) // 1_000
    if type(millis) is not int or not 0 <= millis < 2**63:
        _invalid(f"{what} is invalid; use whole milliseconds since 1970, or a datetime with a time zone", given)
    return millis


@lru_cache(maxsize=64)
def _duration(given: str | timedelta) -> tuple[str, int]:
    """Returns the TTL both in the worker's duration syntax and in milliseconds."""
    parts = _DURATION.fullmatch(given) if isinstance(given, str) else None
    if parts:
        millis = sum(int(amount or 0) * unit for amount, unit in zip(parts.groups(), _UNITS))
        if millis > 0 and _WORKER_DURATION.fullmatch(parts[0]):
            return parts[0], millis
    elif isinstance(given, timedelta):
        millis = math.ceil(given / timedelta(milliseconds=1))
    else:
        _invalid('time_to_live is invalid; use a timedelta, or the units d, h, m, s and ms as in "1h30m"', given)
    if not 0 < millis < 100_000 * _HOUR:
        _invalid("time_to_live must be above zero and below 100,000 hours, or None for ever", given)
    hours, rest = divmod(millis, _HOUR)
    return f"{hours}h{rest}ms" if rest else f"{hours}h", millis
