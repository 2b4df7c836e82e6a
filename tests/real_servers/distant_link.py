"""A TCP relay on loopback that gives each connection the round trip of a distant server."""
import contextlib
import queue
import socket
import socketserver
import threading
import time

from workspace import LOOPBACK, Workspace


def forward(source: socket.socket, target: socket.socket, delay_s: float, established: float) -> None:
    """Delivers the data and then the FIN of `source`, each `delay_s` later. Nothing leaves before the time `established`."""
    in_transit: queue.SimpleQueue[tuple[float, bytes]] = queue.SimpleQueue()

    def receive() -> None:
        with contextlib.suppress(OSError):
            while data := source.recv(65536):
                in_transit.put((time.monotonic(), data))
        in_transit.put((time.monotonic(), b""))

    threading.Thread(target=receive, daemon=True).start()
    with contextlib.suppress(OSError):
        target.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        while True:
            sent, data = in_transit.get()
            time.sleep(max(0, max(sent, established) + delay_s - time.monotonic()))
            if not data:
                target.shutdown(socket.SHUT_WR)
                return
            target.sendall(data)


class DelayedConnection(socketserver.BaseRequestHandler):
    server: "DistantLink"

    def handle(self) -> None:
        link = self.server
        link.connections += 1
        # The kernel has answered the SYN at once, so the first bytes wait for the round trip of the TCP handshake.
        timing = (link.round_trip_s / 2, time.monotonic() + link.round_trip_s)
        with socket.create_connection((LOOPBACK, link.target_port)) as upstream:
            responses = threading.Thread(target=forward, args=(upstream, self.request, *timing), daemon=True)
            responses.start()
            forward(self.request, upstream, *timing)
            responses.join()


class DistantLink(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True

    def __init__(self, workspace: Workspace, target_port: int, round_trip_s: float) -> None:
        self.port = workspace.port()
        super().__init__((LOOPBACK, self.port), DelayedConnection)
        self.target_port = target_port
        self.round_trip_s = round_trip_s
        self.connections = 0
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()
        workspace.callback(self.server_close)
        workspace.callback(self.shutdown)
