"""The users of the nginx drills: real HTTP and WebSocket clients that take the settings of the lab's."""
import asyncio
import contextlib
import itertools
import re
import resource
import socket
import threading
import time
from collections.abc import Coroutine
from dataclasses import dataclass
from typing import Any

from browsers import RECORDED_HANDSHAKE
from hosts import Host
from workspace import expect

DEFAULTS = {"op": "http", "method": "GET", "rate": "0/s", "count": "", "timeout": "1s", "start": "0s", "connections": "1000",
            "people": "0", "connect_rate": "1000/s", "retry": "no", "retry_delay": "10ms"}
# The real clients always behave like this.
FIXED = {"to": "nginx", "arrival": "constant", "keepalive": "no", "send": "0/s"}
CONNECTION_ERRORS = (OSError, EOFError)


def parse_seconds(duration: str) -> float:
    if duration.endswith("ms"):
        return float(duration.removesuffix("ms")) / 1000
    return float(duration.removesuffix("s"))


def make_handshake(address: str, offer_compression: bool = True) -> str:
    """Returns Chromium's handshake."""
    text = re.sub(r"127\.0\.0\.1:\d+", address, RECORDED_HANDSHAKE.read_text().replace("/chat", "/ws"))
    return "".join(f"{line}\r\n" for line in text.strip().splitlines() if offer_compression or "permessage-deflate" not in line) + "\r\n"


class EventLoop:
    """Runs coroutines on one thread in the host's network namespace."""

    def __init__(self, host: Host) -> None:
        max_files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        resource.setrlimit(resource.RLIMIT_NOFILE, (max_files, max_files))

        self._runner = asyncio.Runner(loop_factory=asyncio.new_event_loop)
        self._loop = self._runner.get_loop()
        self._thread = threading.Thread(target=self._run)
        host.call_inside(self._thread.start)
        host.workspace.callback(self._thread.join)
        host.workspace.callback(self._loop.call_soon_threadsafe, self._loop.stop)

    def _run(self) -> None:
        with self._runner:
            self._loop.run_forever()

    def call(self, coroutine: Coroutine[Any, Any, None]) -> None:
        asyncio.run_coroutine_threadsafe(coroutine, self._loop).result()


@dataclass
class Request:
    start: float
    result: str = ""  # This is the HTTP status or the error, once the request has ended.

    def has_failed(self) -> bool:
        return self.result not in ("", "101", "200")


class Client:
    """Each request or handshake opens a connection to port 80 of `address`, and waits at least `min_timeout_s`."""

    def __init__(self, address: str, min_timeout_s: float) -> None:
        self.address = address
        self.settings = dict(DEFAULTS)
        self.requests: list[Request] = []
        self.sockets = {"connections": 0, "connected_max": 0, "disconnects": 0}
        self._min_timeout_s = min_timeout_s
        self._handshake = make_handshake(address)
        self._tasks: set[asyncio.Task[None]] = set()
        self._arrivals: asyncio.Task[None] | None = None

    def _spawn(self, coroutine: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
        task = asyncio.create_task(coroutine)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return task

    async def _hold_websocket(self, reader: asyncio.StreamReader) -> None:
        self.sockets["connections"] += 1
        self.sockets["connected_max"] = max(self.sockets["connected_max"], self.sockets["connections"])
        try:
            # The app sends nothing but a close frame.
            with contextlib.suppress(*CONNECTION_ERRORS):
                await reader.read(1)
            self.sockets["disconnects"] += 1
        finally:
            self.sockets["connections"] -= 1

    async def _connect_and_send(self, head: str) -> socket.socket:
        """Lets no other user connect in between, because a nearly full nginx closes connections that have sent nothing yet."""
        with contextlib.ExitStack() as on_error:
            connection = on_error.enter_context(socket.socket())
            connection.setblocking(False)
            connection.connect_ex((self.address, 80))
            await asyncio.get_running_loop().sock_sendall(connection, head.encode())
            on_error.pop_all()
        return connection

    async def _exchange(self, head: str) -> None:
        request = Request(time.monotonic())
        self.requests.append(request)
        with contextlib.ExitStack() as cleanup:
            try:
                async with asyncio.timeout(max(parse_seconds(self.settings["timeout"]), self._min_timeout_s)):
                    reader, writer = await asyncio.open_connection(sock=await self._connect_and_send(head))
                    cleanup.callback(writer.close)
                    status = (await reader.readuntil(b"\r\n\r\n")).split()[1].decode()
                    if self.settings["op"] == "http":
                        await reader.read()
                request.result = status
            except CONNECTION_ERRORS as error:
                request.result = type(error).__name__

            if request.result == "101":
                await self._hold_websocket(reader)

    async def _send_request(self) -> None:
        async with self._connection_limit:
            await self._exchange(f"{self.settings['method']} / HTTP/1.1\r\nHost: {self.address}\r\nContent-Length: 0\r\nConnection: close\r\n\r\n")

    async def _join_chat(self) -> None:
        await self._exchange(self._handshake)
        while self.settings["retry"] == "unlimited":
            await asyncio.sleep(parse_seconds(self.settings["retry_delay"]))
            await self._exchange(self._handshake)

    def get_rate(self) -> float:
        return float(self.settings["connect_rate" if self.settings["op"] == "ws" else "rate"].removesuffix("/s"))

    def get_total(self) -> int:
        """Returns the number of users or requests, or 0 if there is no limit."""
        return int(self.settings["count"] or self.settings["people"])

    async def _generate_arrivals(self, start: float) -> None:
        for index in itertools.islice(itertools.count(), self.get_total() or None):
            await asyncio.sleep(start + index / self.get_rate() - time.monotonic())
            self._spawn(self._join_chat() if self.settings["op"] == "ws" else self._send_request())

    async def configure(self, settings: dict[str, str]) -> None:
        for name, value in settings.items():
            expect(name in DEFAULTS or FIXED.get(name) == value, f"the real client has no setting {name}={value}")
        self.settings |= settings
        self._connection_limit = asyncio.Semaphore(int(self.settings["connections"]))

        if self._arrivals:
            self._arrivals.cancel()
        if self.get_rate():
            self._arrivals = self._spawn(self._generate_arrivals(time.monotonic() + parse_seconds(settings.get("start", "0s"))))

    async def rush(self, count: int) -> None:
        for _ in range(count):
            self._spawn(self._send_request())

    async def stop(self) -> None:
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)

    def is_settled(self) -> bool:
        """Returns false while a batch, a crowd or the last request of a paused client is still in progress."""
        if not self._tasks:
            return True
        return self.get_rate() > 0 and sum(bool(request.result) for request in self.requests) >= self.get_total()
