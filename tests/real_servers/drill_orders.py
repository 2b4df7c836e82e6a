"""The app of the Redis drills, which writes one key for each order and never retries."""
import contextlib
import itertools
import re
import socket
import time

from hosts import Host

REDIS_PORT = 6379
SENTINEL_PORT = 26379
INTERVAL_S = 0.1
MAX_REDIRECTS = 3
# In a cluster with one dead shard, fewer failures in a row are chance.
MIN_OUTAGE_ORDERS = 4


class OrderWriter:
    """It writes to the first of `servers` that is up, unless `sentinels` name the master. Both are lists of addresses."""

    def __init__(self, host: Host, timeout_s: float) -> None:
        self.host = host
        self.timeout_s = timeout_s
        self.servers: list[str] = []
        self.sentinels: list[str] = []
        self.outcomes: list[bool] = []  # The order with the key k:N was acknowledged if item N is true.
        self.timeouts = 0
        self.master = ""
        self._connections: dict[str, socket.socket] = {}
        host.workspace.callback(self.disconnect)

    def disconnect(self) -> None:
        while self._connections:
            self._connections.popitem()[1].close()

    def _drop_closed_connections(self) -> None:
        for address, connection in list(self._connections.items()):
            connection.setblocking(False)
            with contextlib.suppress(BlockingIOError):
                with contextlib.suppress(ConnectionError):
                    connection.recv(1)
                self._connections.pop(address).close()

    def _connect(self, address: str) -> socket.socket:
        if address not in self._connections:
            self._connections[address] = self.host.connect((address, REDIS_PORT), self.timeout_s)
        return self._connections[address]

    def _ask_sentinels(self) -> list[str]:
        for address in self.sentinels:
            with contextlib.suppress(OSError), self.host.connect((address, SENTINEL_PORT), self.timeout_s) as connection:
                connection.sendall(b"SENTINEL MASTERS\r\n")
                if name := re.search(rb"\nname\r\n\$\d+\r\n(\S+)", connection.recv(65536)):
                    connection.sendall(b"SENTINEL GET-MASTER-ADDR-BY-NAME %s\r\n" % name[1])
                    return re.findall(r"\d+\.\d+\.\d+\.\d+", connection.recv(4096).decode())
        return []

    def _connect_to_master(self) -> socket.socket:
        self._drop_closed_connections()
        if self.master in self._connections:
            return self._connections[self.master]

        for self.master in self._ask_sentinels() if self.sentinels else self.servers:
            with contextlib.suppress(ConnectionError):
                return self._connect(self.master)
        raise ConnectionRefusedError

    def _write(self, key: str, timeout_s: float) -> bool:
        connection = self._connect_to_master()
        for _ in range(MAX_REDIRECTS):
            connection.settimeout(timeout_s)
            connection.sendall(f"SET {key} paid\r\n".encode())
            reply = connection.recv(4096).decode()
            if not reply.startswith("-MOVED"):
                break
            connection = self._connect(reply.split()[2].partition(":")[0])

        if reply.startswith("-READONLY"):
            self.disconnect()
        return reply.startswith("+OK")

    def send(self, count: int, start: float | None = None) -> None:
        """The orders are due at intervals after the time `start`, or all at once. Their keys have the lab's names, and so its slots."""
        timeout_s = self.timeout_s
        for index in range(count):
            if start is not None:
                self.host.workspace.sleep(start + (index + 1) * INTERVAL_S - time.monotonic())
            try:
                self.outcomes.append(self._write(f"k:{len(self.outcomes)}", timeout_s))
                timeout_s = self.timeout_s
            except TimeoutError:
                self.outcomes.append(False)
                self.timeouts += 1
                self.disconnect()
                timeout_s = INTERVAL_S  # The next order has been waiting meanwhile.
            except OSError:
                self.outcomes.append(False)

    def count_lost(self, keys: set[str]) -> int:
        return sum(is_acked and f"k:{index}" not in keys for index, is_acked in enumerate(self.outcomes))

    def measure_downtime_s(self) -> float:
        runs = [len(list(run)) for is_acked, run in itertools.groupby(self.outcomes) if not is_acked]
        return INTERVAL_S * sum(run for run in runs if run >= MIN_OUTAGE_ORDERS)
