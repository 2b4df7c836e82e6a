"""Records the WebSocket handshake of a real Chromium, and replays it for thousands of users."""
import contextlib
import http.server
import os
import random
import resource
import shutil
import socket
import string
import struct
import threading
import zlib
from pathlib import Path

from workspace import LOOPBACK, TIMEOUT_S, Process, Workspace, expect, expect_equal, expect_match

RECORDED_HANDSHAKE = Path(__file__).with_name("chromium-handshake.txt")
# So many users connect or send at once. It is below Tomcat's accept-count, so that no SYN is dropped.
BATCH = 50
FINAL, COMPRESSED, TEXT, MASKED, LONG_LENGTH = 0x80, 0x40, 0x01, 0x80, 126


def start_chromium(workspace: Workspace, port: int, path: str = "/") -> Process:
    """Opens a page on loopback. The page's console goes to the output."""
    expect(shutil.which("chromium"), "chromium is not on the PATH; ./check page installs it")
    flags = ["--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update",
             "--disable-sync", f"--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE {LOOPBACK}", f"--user-data-dir={workspace.folder}/profile"]
    if os.geteuid() == 0:
        flags.append("--no-sandbox")
    return workspace.start("chromium", *flags, "--enable-logging=stderr", f"http://{LOOPBACK}:{port}{path}")


def capture_handshake(workspace: Workspace) -> str:
    return capture_request(workspace, "new WebSocket(`ws://${location.host}/chat`)", "/chat")


def capture_request(workspace: Workspace, script: str, path: str) -> str:
    """Returns the head of the request for `path` that Chromium sends when it runs the script, with one header on each line."""
    requests: list[str] = []

    class Page(http.server.BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            if self.path == path:
                requests.append(f"{self.requestline}\n" + "".join(f"{name}: {value}\n" for name, value in self.headers.items()))
            self.send_response_only(200)
            self.send_header("Content-Type", "text/html")
            self.end_headers()
            with contextlib.suppress(ConnectionError):
                self.wfile.write(f"<script>{script}</script>".encode())

    with Workspace(workspace) as session, http.server.ThreadingHTTPServer((LOOPBACK, session.port()), Page) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            browser = start_chromium(session, server.server_port)
            return session.wait(lambda: requests, f"Chromium to request {path}", browser)[0]
        finally:
            server.shutdown()


def receive_exactly(user: socket.socket, size: int) -> bytes:
    data = b""
    while len(data) < size:
        data += receive_some(user, size - len(data))
    return data


def receive_some(user: socket.socket, max_size: int) -> bytes:
    if data := user.recv(max_size):
        return data
    raise ConnectionError("the server closed the connection")


class Browsers:
    """Users of an echo server. Like Chromium, they compress their messages if the server accepts the offer."""

    def __init__(self, workspace: Workspace, port: int, handshake: str) -> None:
        _, max_files = resource.getrlimit(resource.RLIMIT_NOFILE)
        resource.setrlimit(resource.RLIMIT_NOFILE, (max_files, max_files))
        self.workspace = workspace
        self.port = port
        self.request = f"{handshake}\n".replace("\n", "\r\n").encode()
        self.users: list[socket.socket] = []
        self.compressed = False
        self._random = random.Random(1)

    def connect(self, count: int, timeout_s: float = TIMEOUT_S) -> None:
        """Adds users. It raises TimeoutError or ConnectionError at the first one who gets no response."""
        for first in range(0, count, BATCH):
            batch = [self.workspace.connect(self.port) for _ in range(min(BATCH, count - first))]
            for user in batch:
                # A reset leaves no TIME_WAIT, in which the users of a few runs would hold all local ports.
                user.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
                user.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                user.settimeout(timeout_s)
                user.sendall(self.request)
            for user in batch:
                response = b""
                while b"\r\n\r\n" not in response:  # A server may push a frame right behind its response.
                    response += receive_some(user, 4096)
                expect_match(r"\AHTTP/1.1 101", response.decode("latin-1"))
                self.compressed = b"permessage-deflate" in response
                self.users.append(user)

    def create_frame(self, size: int) -> bytes:
        """Returns a new message of less than 64 KiB, which any user can send."""
        return self.encode_frame("".join(self._random.choices(string.ascii_lowercase, k=size)).encode())

    def encode_frame(self, payload: bytes) -> bytes:
        if self.compressed:
            deflater = zlib.compressobj(wbits=-zlib.MAX_WBITS)
            # RFC 7692 omits the four bytes that end a flush.
            payload = (deflater.compress(payload) + deflater.flush(zlib.Z_SYNC_FLUSH))[:-4]
        mask = self._random.randbytes(4)
        length = [MASKED | len(payload)] if len(payload) < LONG_LENGTH else [MASKED | LONG_LENGTH, *len(payload).to_bytes(2, "big")]
        masked = int.from_bytes(payload, "big") ^ int.from_bytes((mask * len(payload))[: len(payload)], "big")
        return bytes([self._first_byte(), *length, *mask]) + masked.to_bytes(len(payload), "big")

    def receive_echo(self, user: socket.socket) -> None:
        first_byte, size = receive_exactly(user, 2)
        expect_equal(first_byte, self._first_byte(), "the first byte of an echo")
        if size == LONG_LENGTH:
            size = int.from_bytes(receive_exactly(user, 2), "big")
        receive_exactly(user, size)

    def echo(self, users: list[socket.socket], size: int) -> None:
        """Sends one message for each of these users, and waits for the echoes."""
        frame = self.create_frame(size)
        for first in range(0, len(users), BATCH):
            for user in users[first : first + BATCH]:
                user.sendall(frame)
            for user in users[first : first + BATCH]:
                self.receive_echo(user)

    def _first_byte(self) -> int:
        return FINAL | TEXT | (COMPRESSED if self.compressed else 0)
