"""The HTTP server through which a Hamstring worker calls a stage, one function call for each record."""

from __future__ import annotations

import json
import os
import signal
import sys
import traceback
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any, Callable


class Unavailable(Exception):
    """Raise it when a service is down. The worker then tries the same records again until they succeed."""


@dataclass(frozen=True)
class Record:
    """An input record."""

    key: str | None  # None if it has no key, or the key is not text
    value: Any  # parsed JSON; None if it has no value, or the value is not JSON
    state: Any = None  # what set_state has last stored for this key
    topic: str = ""
    timestamp: int = 0  # milliseconds since 1970
    unique_id: str = ""  # the same in each attempt: an idempotency key for calls to other systems


@dataclass
class Output:
    """What a stage makes of one record. A record for which it sends nothing is dropped."""

    sent: list[tuple[str | None, str | None, Any]] = field(default_factory=list)  # destination, key, value
    state_change: dict[str, Any] | None = None
    rejection: str | None = None

    def send(self, key: str | None, value: Any, to: str | None = None) -> None:
        """Writes a record to an output topic or a following stage; by default to all of them."""
        self.sent.append((to, key, _copy(value)))

    def set_state(self, value: Any, time_to_live: str | None = None) -> None:
        """Stores a value for the record's key, for ever or for a time such as "24h". None deletes it."""
        self.state_change = {"value": _copy(value)}
        if time_to_live is not None:
            self.state_change["timeToLive"] = time_to_live

    def reject(self, reason: str) -> None:
        """Sends the input record to the dead-letter topic, and discards its change of the state.

        It also discards what was already sent for this record, whereas a stage in Java still writes that.
        """
        self.rejection = reason


Stage = Callable[[Record, Output], None]


def answer(request: dict[str, Any], stage: Stage) -> dict[str, Any]:
    """Calls the stage for each record of a request, and returns the answer for the worker."""
    outputs, drops, rejections, states = [], [], [], []
    for item in request["records"]:
        record = Record(
            key=item.get("key"),
            value=item.get("value"),
            state=item.get("state"),
            topic=request["topic"],
            timestamp=item["timestamp"],
            unique_id=item["uniqueId"],
        )
        output = Output()
        stage(record, output)
        if output.rejection is not None:
            rejections.append({"id": item["id"], "reason": output.rejection})
            continue
        for to, key, value in output.sent:
            for topic in request["outputTopics"] if to is None else [to]:
                outputs.append({"topic": topic, "key": key, "value": value, "sources": [item["id"]]})
        if not output.sent:
            drops.append({"id": item["id"], "rule": "no output"})
        if output.state_change is not None:
            states.append({"id": item["id"], **output.state_change})
    return {
        "requestId": request["requestId"],
        "outputs": outputs,
        "drops": drops,
        "rejections": rejections,
        "states": states,
    }


def serve(stage: Stage) -> None:
    """Answers the worker's requests until the process is stopped."""

    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"  # one connection for all requests
        disable_nagle_algorithm = True

        def do_GET(self) -> None:
            self.reply(200 if self.path == "/ready" else 404, "")

        def do_POST(self) -> None:
            body = self.rfile.read(int(self.headers["Content-Length"]))
            try:
                status, text = 200, json.dumps(answer(json.loads(body), stage))
            except Unavailable as outage:
                status, text = 503, str(outage)
            except Exception as failure:  # the worker finds the failing record, and applies onPoison
                traceback.print_exc()
                status, text = 500, repr(failure)
            self.reply(status, text)

        def reply(self, status: int, text: str) -> None:
            body = text.encode(errors="replace")
            self.send_response(status)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_request(self, *_: object) -> None:
            pass  # the worker reports failures

    class Server(ThreadingHTTPServer):
        request_queue_size = 1024  # with parallelRecords, many connections open at once

    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))  # the first process of a container would ignore it
    Server(("127.0.0.1", int(os.environ["HAMSTRING_SIDECAR_PORT"])), Handler).serve_forever()


def _copy(value: Any) -> Any:
    """The stage may change its objects after it has passed them."""
    return json.loads(json.dumps(value, allow_nan=False))
