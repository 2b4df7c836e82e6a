"""The users of the chat's incidents, who take the settings of the lab's clients: some log in, and others chat over STOMP."""
import asyncio
import base64
import contextlib
import itertools
import random
import re
import string
import time
import zlib
from collections.abc import Coroutine
from dataclasses import dataclass
from typing import Any

from browsers import COMPRESSED, FINAL, LONG_LENGTH, MASKED, TEXT
from drill_users import CONNECTION_ERRORS, make_handshake, parse_seconds
from stomp_users import LARGE_TEXT_BYTES

CLOSE = 0x08
# RFC 7692 omits these bytes, which end a flush.
FLUSH = b"\0\0\xff\xff"
# The server's compression buffers for a user are full after 64 KiB.
LARGE_MESSAGES = 11
MAX_FILLING_USERS = 20
# A slow login would only show that this machine is busy. Hikari gives up after 30 s.
LOGIN_TIMEOUT_S = 120
MESSAGE_NUMBERS = itertools.count()


def parse_rate(rate: str) -> float:
    return float(rate.removesuffix("/s"))


def make_large_text() -> str:
    generator = random.Random(1)
    words = ["".join(generator.choices(string.ascii_lowercase, k=generator.randint(2, 8))) for _ in range(3000)]
    return " ".join(generator.choices(words, k=LARGE_TEXT_BYTES * LARGE_MESSAGES))


@dataclass
class Login:
    start: float
    result: str = ""  # This is the HTTP status or the error, once the request has ended.
    session: str = ""

    def has_failed(self) -> bool:
        return self.result not in ("", "200")


@dataclass
class Message:
    start: float
    end: float | None = None  # This is when the sender received it back.

    def get_delay(self) -> float:
        return (self.end or time.monotonic()) - self.start


class Users:
    def __init__(self, address: str, settings: dict[str, str]) -> None:
        self.address = address
        self.settings = settings
        self._tasks: set[asyncio.Task[None]] = set()

    def _spawn(self, coroutine: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
        task = asyncio.create_task(coroutine)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return task

    async def stop(self) -> None:
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)


class Visitors(Users):
    """Each visitor logs in once, which creates a session."""

    def __init__(self, address: str, settings: dict[str, str]) -> None:
        super().__init__(address, settings)
        self.logins: list[Login] = []

    async def log_in(self) -> None:
        login = Login(time.monotonic())
        self.logins.append(login)
        try:
            async with asyncio.timeout(LOGIN_TIMEOUT_S):
                reader, writer = await asyncio.open_connection(self.address, 80)
                with contextlib.closing(writer):
                    writer.write(f"GET /login HTTP/1.1\r\nHost: {self.address}\r\nConnection: close\r\n\r\n".encode())
                    head = (await reader.readuntil(b"\r\n\r\n")).decode()
                    await reader.read()
        except CONNECTION_ERRORS as error:
            login.result = type(error).__name__
            return

        status = head.split()[1]
        if status == "200" and (cookie := re.search(r"SESSION=([^;]+)", head)):
            login.session = base64.b64decode(cookie[1]).decode()
        login.result = status

    async def _arrive(self) -> None:
        while True:
            self._spawn(self.log_in())
            await asyncio.sleep(1 / parse_rate(self.settings["rate"]))

    async def start(self) -> None:
        self._spawn(self._arrive())


class StompConnection:
    """A WebSocket whose messages are STOMP frames."""

    def __init__(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self._reader = reader
        self._writer = writer
        self._inflater = zlib.decompressobj(-zlib.MAX_WBITS)
        self._is_compressed = False

    async def open(self, handshake: str) -> None:
        self._writer.write(handshake.encode())
        head = await self._reader.readuntil(b"\r\n\r\n")
        if not head.startswith(b"HTTP/1.1 101"):
            raise ConnectionError(head)

        self._is_compressed = b"permessage-deflate" in head
        self.send("CONNECT\naccept-version:1.2\nheart-beat:0,0")
        await self.receive()

    def send(self, head: str, body: str = "") -> None:
        payload, flags = f"{head}\n\n{body}\0".encode(), FINAL | TEXT
        if self._is_compressed:
            deflater = zlib.compressobj(1, wbits=-zlib.MAX_WBITS)
            payload = (deflater.compress(payload) + deflater.flush(zlib.Z_SYNC_FLUSH)).removesuffix(FLUSH)
            flags |= COMPRESSED

        length = [MASKED | len(payload)] if len(payload) < LONG_LENGTH else [MASKED | LONG_LENGTH, *len(payload).to_bytes(2, "big")]
        # A mask of zeros leaves the payload as it is.
        self._writer.write(bytes([flags, *length, 0, 0, 0, 0]) + payload)

    async def receive(self) -> str:
        """Returns the body of the next frame."""
        payload, flags = b"", 0
        while not flags & FINAL:
            flags, size = await self._reader.readexactly(2)
            if flags & CLOSE:
                raise ConnectionError("the server closed the WebSocket")
            if size == LONG_LENGTH:
                size = int.from_bytes(await self._reader.readexactly(2), "big")
            payload += await self._reader.readexactly(size)

        if self._is_compressed:
            payload = self._inflater.decompress(payload + FLUSH)
        return payload.decode().partition("\n\n")[2].removesuffix("\0")


class Talkers(Users):
    """They chat in rooms, and reconnect for ever. `first` is the number of the first user, so that each group has its own rooms."""

    def __init__(self, address: str, settings: dict[str, str], first: int, fills_buffers: bool) -> None:
        super().__init__(address, settings)
        self.count = int(settings["people"])
        self.online = 0
        self.messages: dict[str, Message] = {}  # The key is the message's text.
        self._first = first
        self._large_text = make_large_text() if fills_buffers and settings.get("long_chat") == "yes" else ""
        self._filling = asyncio.Semaphore(MAX_FILLING_USERS)
        self._random = random.Random(first)
        self._handshake = make_handshake(address, settings.get("permessage-deflate") != "no")

    async def _fill_buffers(self, connection: StompConnection, user: int) -> None:
        """Large messages to the user's own topic stand for hours of chat."""
        connection.send(f"SUBSCRIBE\nid:own\ndestination:/topic/user-{user}")
        # The simple broker does not confirm a subscription, and a message could overtake it on another thread.
        await asyncio.sleep(1)
        async with self._filling:
            for start in range(0, LARGE_MESSAGES * LARGE_TEXT_BYTES, LARGE_TEXT_BYTES):
                connection.send(f"SEND\ndestination:/topic/user-{user}", self._large_text[start:start + LARGE_TEXT_BYTES])
                await connection.receive()
        connection.send("UNSUBSCRIBE\nid:own")

    async def _talk(self, connection: StompConnection, user: int, room: int) -> None:
        interval_s = 1 / parse_rate(self.settings["send"])
        due = time.monotonic() + self._random.uniform(0, interval_s)
        while True:
            await asyncio.sleep(due - time.monotonic())
            text = f"{user}-{next(MESSAGE_NUMBERS)}"
            self.messages[text] = Message(time.monotonic())
            connection.send(f"SEND\ndestination:/app/{room}", text)
            due += interval_s

    async def _chat(self, connection: StompConnection, user: int) -> None:
        room = user // int(self.settings["room"])
        connection.send(f"SUBSCRIBE\nid:room\ndestination:/topic/{room}")
        talking = self._spawn(self._talk(connection, user, room))
        self.online += 1
        try:
            while True:
                text = await connection.receive()
                if text.startswith(f"{user}-") and text in self.messages:
                    self.messages[text].end = time.monotonic()
        finally:
            talking.cancel()
            self.online -= 1

    async def _stay_connected(self, user: int) -> None:
        await asyncio.sleep((user - self._first) / parse_rate(self.settings.get("connect_rate", "50/s")))
        while True:
            with contextlib.suppress(*CONNECTION_ERRORS):
                reader, writer = await asyncio.open_connection(self.address, 80)
                with contextlib.closing(writer):
                    connection = StompConnection(reader, writer)
                    await connection.open(self._handshake)
                    if self._large_text:
                        await self._fill_buffers(connection, user)
                    await self._chat(connection, user)
            await asyncio.sleep(parse_seconds(self.settings["retry_delay"]) * self._random.uniform(0.5, 1.5))

    async def start(self) -> None:
        for user in range(self._first, self._first + self.count):
            self._spawn(self._stay_connected(user))
