"""Starts real nginx and HAProxy in a Workspace, and provides the application servers behind them."""
import contextlib
import csv
import http.client
import http.server
import socket
import threading
import time
from email.message import Message

from workspace import LOOPBACK, TIMEOUT_S, Workspace


class Handler(http.server.BaseHTTPRequestHandler):
    """/hold starts a response that never ends. A valid upgrade request starts a connection that echoes lines."""

    protocol_version = "HTTP/1.1"
    server: "Backend"

    def do_GET(self) -> None:
        self.server.requests.append((self.client_address[1], self.headers))
        upgrade = self.request_version == "HTTP/1.1" and self.headers["Upgrade"] and self.headers["Connection"] == "upgrade"
        self.send_response(101 if upgrade else 200)
        self.send_header("Backend", self.server.name)
        if upgrade:
            self.send_header("Upgrade", self.headers["Upgrade"])
            self.send_header("Connection", "upgrade")
        else:
            self.send_header("Content-Length", "1" if self.path == "/hold" else "0")
        self.end_headers()
        if upgrade or self.path == "/hold":
            self.close_connection = True
            for line in self.rfile:
                self.wfile.write(line)

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        self.server.posted.setdefault(self.path, time.monotonic())
        self.do_GET()

    def handle(self) -> None:
        # HAProxy ends its health checks with a reset.
        with contextlib.suppress(ConnectionError):
            super().handle()
        self.server.closed[self.client_address[1]] = time.monotonic()

    def log_message(self, format: str, *args: object) -> None:
        pass


class Backend(http.server.ThreadingHTTPServer):
    """An application server that records what it receives. A connection is identified by its client's port."""

    request_queue_size = 64

    def __init__(self, workspace: Workspace, name: str = "app", port: int = 0) -> None:
        self.port = port or workspace.port()
        super().__init__((LOOPBACK, self.port), Handler)
        self.workspace = workspace
        self.name = name
        self.address = f"{LOOPBACK}:{self.port}"
        self.requests: list[tuple[int, Message]] = []
        # When each connection closed, and when each path received its first POST.
        self.closed: dict[int, float] = {}
        self.posted: dict[str, float] = {}
        threading.Thread(target=self.serve_forever, args=(0.1,), daemon=True).start()
        workspace.callback(self.stop)

    def stop(self) -> None:
        self.shutdown()
        self.server_close()

    def go_silent(self) -> None:
        """Fills the accept queue, so that the kernel drops every SYN as a host without power would."""
        self.shutdown()
        self.socket.listen(0)
        for _ in range(3):
            filler = self.workspace.enter_context(socket.socket())
            filler.setblocking(False)
            filler.connect_ex((LOOPBACK, self.port))


def request(connection: socket.socket, path: str = "/", *headers: str, host: str = "shop") -> http.client.HTTPResponse:
    """Sends a GET and reads the head of the response. The connection stays open."""
    connection.sendall("\r\n".join([f"GET {path} HTTP/1.1", f"Host: {host}", *headers, "", ""]).encode())
    with http.client.HTTPResponse(connection) as response:
        response.begin()
        return response


def wait_for_close(workspace: Workspace, connection: socket.socket, timeout_s: float = TIMEOUT_S) -> None:
    def closed() -> bool:
        try:
            return connection.recv(4096) == b""
        except BlockingIOError:
            return False

    connection.setblocking(False)
    workspace.wait(closed, "the server to close the connection", timeout_s=timeout_s)


def start_nginx(workspace: Workspace, server: str, http: str = "") -> int:
    """Takes the directives of the `server` and `http` blocks, and returns the port."""
    port = workspace.port()
    paths = "".join(f"{kind}_temp_path {kind};\n" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    config = f"""daemon off; master_process off; pid nginx-{port}.pid; events {{}}
        http {{ access_log off; {paths} {http}
        server {{ listen {LOOPBACK}:{port}; {server}
        }} }}"""
    workspace.serve(port, "nginx", "-e", "stderr", "-p", workspace.folder, "-c", workspace.write(f"nginx-{port}.conf", config))
    return port


class HaProxy:
    """`backend` is the whole section of the backend `chat`."""

    def __init__(self, workspace: Workspace, backend: str, max_connections: int = 200) -> None:
        self.workspace = workspace
        self.port, self._admin_port = workspace.port(), workspace.port()
        config = f"""global
            nbthread 1
            maxconn {max_connections}
            stats socket {LOOPBACK}:{self._admin_port} level admin
        defaults
            mode http
            timeout connect 10m
            timeout client 10m
            timeout server 10m
        frontend users
            bind {LOOPBACK}:{self.port}
            default_backend chat
        {backend}\n"""
        workspace.serve(self.port, "haproxy", "-db", "-dW", "-f", workspace.write(f"haproxy-{self.port}.cfg", config))

    def command(self, text: str) -> str:
        with self.workspace.connect(self._admin_port) as connection, connection.makefile() as reply:
            connection.sendall(f"{text}\n".encode())
            return reply.read()

    def stat(self, server: str, column: str) -> str:
        return next(row[column] for row in csv.DictReader(self.command("show stat").splitlines()) if row["svname"] == server)

    def wait_for(self, server: str, column: str, value: str) -> None:
        self.workspace.wait(lambda: self.stat(server, column) == value, f"{column} of {server} to be {value}")
