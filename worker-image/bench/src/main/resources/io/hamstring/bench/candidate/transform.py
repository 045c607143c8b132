"""The transform workload as a sidecar, with the standard library only.

With the arguments FILE and SECONDS, it processes the requests in the lines of that file from memory
instead, and prints the records per second.
"""
import base64
import json
import os
import sys
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

XOR: bytes = bytes(byte ^ 0x5A for byte in range(256))


def transform(value: str) -> str:
    return base64.b64encode(base64.b64decode(value).translate(XOR)).decode()


def process(body: bytes) -> bytes:
    request = json.loads(body)
    outputs = [
        {"key": record["key"], "valueBase64": transform(record["valueBase64"]), "sources": [record["id"]]}
        for record in request["records"]
    ]
    return json.dumps({"requestId": request["requestId"], "outputs": outputs}).encode()


def records_per_second(bodies: list[bytes], seconds: float) -> float:
    records = sum(len(json.loads(process(body))["outputs"]) for body in bodies)
    rounds = 0
    began = time.perf_counter()
    while time.perf_counter() - began < seconds:
        for body in bodies:
            process(body)
        rounds += 1
    return rounds * records / (time.perf_counter() - began)


class Transformer(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self) -> None:
        self.answer(b"{}")

    def do_POST(self) -> None:
        self.answer(process(self.rfile.read(int(self.headers["Content-Length"]))))

    def answer(self, body: bytes) -> None:
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_request(self, code: object = "-", size: object = "-") -> None:
        pass


if len(sys.argv) > 1:
    with open(sys.argv[1], "rb") as requests:
        print(records_per_second(requests.read().splitlines(), float(sys.argv[2])))
else:
    ThreadingHTTPServer(("127.0.0.1", int(os.environ["HAMSTRING_SIDECAR_PORT"])), Transformer).serve_forever()
