"""Stands in for a Maven repository and for Maven Central's publisher, on 127.0.0.1: maven-stand-in.py FOLDER

It writes its port to FOLDER/port, and accepts only user:secret. Published files go to FOLDER/maven and FOLDER/central, and are never
replaced. FOLDER/staged has the bundle that waits for a decision. It refuses each request whose path contains the text in FOLDER/refuse,
and the text "validation" there lets a bundle fail.
"""

import base64
import email
import io
import json
import shutil
import sys
import zipfile
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

FOLDER = Path(sys.argv[1])
TOKEN = base64.b64encode(b"user:secret").decode()
PUBLISHER = "/api/v1/publisher/"


def refused() -> str:
    return (FOLDER / "refuse").read_text().strip() if (FOLDER / "refuse").exists() else ""


def repository(method: str, path: str, body: bytes) -> tuple[int, bytes]:
    file = FOLDER / path.lstrip("/")
    if not path.startswith("/maven/") or ".." in path:
        return 404, b""
    if method != "PUT":
        return (200, file.read_bytes()) if file.is_file() else (404, b"")
    if file.exists() and not file.name.startswith("maven-metadata"):
        return 409, b""
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_bytes(body)
    return 201, b""


def publisher(method: str, path: str, content_type: str, body: bytes) -> tuple[int, bytes]:
    staged, central = FOLDER / "staged", FOLDER / "central"
    if method == "GET" and path.startswith("published?"):
        return 200, json.dumps({"published": central.exists()}).encode()
    if method == "POST" and path.startswith("upload?") and path.endswith("publishingType=USER_MANAGED"):
        form = email.message_from_bytes(f"Content-Type: {content_type}\r\n\r\n".encode() + body)
        bundle = next(part for part in form.walk() if not part.is_multipart()).get_payload(decode=True)
        if not isinstance(bundle, bytes):
            return 400, b""
        zipfile.ZipFile(io.BytesIO(bundle)).extractall(staged)
        return 201, b"1"
    if method == "POST" and path == "status?id=1":
        failed = central.exists() or refused() == "validation"
        return 200, json.dumps({"deploymentState": "FAILED" if failed else "VALIDATED"}).encode()
    if method == "POST" and path == "deployment/1":
        staged.rename(central)
        return 204, b""
    if method == "DELETE" and path == "deployment/1":
        shutil.rmtree(staged)
        return 204, b""
    return 404, b""


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def answer(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        is_publisher = self.path.startswith(PUBLISHER)
        if self.headers["Authorization"] != f"{'Bearer' if is_publisher else 'Basic'} {TOKEN}":
            status, content = 401, b""
        elif refused() and refused() in self.path:
            status, content = 403, b""
        elif is_publisher:
            status, content = publisher(self.command, self.path[len(PUBLISHER) :], self.headers["Content-Type"], body)
        else:
            status, content = repository(self.command, self.path, body)
        self.send_response(status)
        self.send_header("WWW-Authenticate", 'Basic realm="maven"')
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    do_GET = do_PUT = do_POST = do_DELETE = answer


server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
(FOLDER / "port").write_text(str(server.server_port))
server.serve_forever()
