"""The transform workload as a sidecar, with the standard library only."""
import base64
import json
import os
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

XOR: bytes = bytes(byte ^ 0x5A for byte in range(256))


def transform(value: str) -> str:
    return base64.b64encode(base64.b64decode(value).translate(XOR)).decode()


class Transformer(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self) -> None:
        self.answer(b"{}")

    def do_POST(self) -> None:
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        outputs = [
            {"key": record["key"], "valueBase64": transform(record["valueBase64"]), "sources": [record["id"]]}
            for record in request["records"]
        ]
        self.answer(json.dumps({"requestId": request["requestId"], "outputs": outputs}).encode())

    def answer(self, body: bytes) -> None:
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_request(self, code: object = "-", size: object = "-") -> None:
        pass


ThreadingHTTPServer(("127.0.0.1", int(os.environ["HAMSTRING_SIDECAR_PORT"])), Transformer).serve_forever()
