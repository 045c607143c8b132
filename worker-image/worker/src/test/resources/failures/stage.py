"""The user's code of the kinds of stage in Python; see JavaStages. The suite appends the line that starts a server."""

from __future__ import annotations

import base64
import json
import os
import socket
import urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

import sidecar

REASON = "the service says no"
SERVICE = "../service"
OVERSIZED = bytes(1 << 20)


def call(record: int) -> str:
    with socket.socket(socket.AF_UNIX) as service:
        service.connect(SERVICE)
        service.sendall(b"%d\n" % record)
        ending = service.makefile().readline().strip()
    if ending == "CRASH":
        os._exit(1)
    return ending


def copy(record: sidecar.Record, output: sidecar.Output, count: int = 0) -> None:
    output.send(record.key, [record.value, count])
    ending = call(record.value)
    if ending == "REJECTED":
        output.reject(REASON)
    elif ending == "MALFORMED":
        json.loads("-")
    elif ending == "TRY_LATER":
        url = dict(record.headers)["busy"]
        assert url is not None
        urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url.decode())
    elif ending == "OVERSIZED":
        output.send(record.key, OVERSIZED)
    elif ending != "OK":
        failures = {"TIMED_OUT": socket.timeout, "UNDECIDED": socket.timeout, "REFUSED": ConnectionRefusedError}
        raise failures.get(ending, ValueError)(REASON)


def copy_batch(batch: sidecar.Batch) -> None:
    for record, output in batch:
        copy(record, output)


def count(record: sidecar.Record, output: sidecar.Output) -> None:
    output.set_state((record.state or 0) + 1)
    copy(record, output, (record.state or 0) + 1)


class Plain(BaseHTTPRequestHandler):
    """A sidecar that asks for no feature, and reports each failure for the whole request."""

    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self) -> None:
        self.reply(200, "")

    def do_POST(self) -> None:
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        outputs, states = [], []
        for record in request["records"]:
            ending = call(record["value"])
            if ending in ("TIMED_OUT", "UNDECIDED"):
                self.close_connection = True
                return
            if ending == "OVERSIZED":
                outputs.append({"valueBase64": base64.b64encode(OVERSIZED).decode(), "sources": [record["id"]]})
            elif ending != "OK":
                self.reply({"REJECTED": 422, "REFUSED": 503}.get(ending, 500), REASON)
                return
            number = 0
            if "state" in record:
                number = (record["state"] or 0) + 1
                states.append({"id": record["id"], "value": number})
            outputs.append({"key": record["key"], "value": [record["value"], number], "sources": [record["id"]]})
        self.reply(200, {"requestId": request["requestId"], "outputs": outputs, "states": states})

    def reply(self, status: int, content: Any) -> None:
        body = json.dumps(content).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


def serve_plain() -> None:
    ThreadingHTTPServer.request_queue_size = 1024
    ThreadingHTTPServer(("127.0.0.1", int(os.environ["HAMSTRING_SIDECAR_PORT"])), Plain).serve_forever()
