"""Chat users who speak STOMP over compressed WebSockets, as browsers do.

The load generator may share two cores with the server, so it decodes only the few kinds of frame that Spring sends.
"""
import asyncio
import base64
import json
import os
import random
import re
import socket
import time
import uuid
import zlib

LOOPBACK = "127.0.0.1"
ROOM_SIZE = 10
HEARTBEAT_S = 10
CONNECT_TIMEOUT_S = 10

FINAL, COMPRESSED, OPCODE = 0x80, 0x40, 0x0F
TEXT, CLOSE = 1, 8
# RFC 7692 removes these bytes from the end of each compressed message.
DEFLATE_TAIL = b"\x00\x00\xff\xff"
SENT_AT = re.compile(rb'"text":"([0-9.]+) ')


def encode_frame(text: str) -> bytes:
    # A message that refers to no earlier one needs no compressor for each user.
    compressor = zlib.compressobj(wbits=-9, memLevel=1)
    payload = (compressor.compress(text.encode()) + compressor.flush(zlib.Z_SYNC_FLUSH))[:-len(DEFLATE_TAIL)]
    length = bytes([0x80 | min(len(payload), 126)])
    if len(payload) >= 126:
        length += len(payload).to_bytes(2, "big")
    # A mask of zeros leaves the payload as it is.
    return bytes([FINAL | COMPRESSED | TEXT]) + length + bytes(4) + payload


HEARTBEAT = encode_frame("\n")


class Crowd:
    """All users of one server, and what they have seen since the last call of begin_window."""

    def __init__(self, port: int, rate: float) -> None:
        self.port, self.rate = port, rate
        self.started = self.connected = self.disconnects = 0
        self.latencies_s: list[float] = []
        # For each message that has not yet returned to its sender, this holds when it was sent.
        self.unanswered: set[float] = set()

    def begin_window(self) -> None:
        self.latencies_s = []

    def p99_s(self) -> float:
        """A message that is still on its way counts with its present age."""
        now = time.monotonic()
        latencies_s = sorted(self.latencies_s + [now - sent for sent in self.unanswered] * ROOM_SIZE)
        if not latencies_s:
            return 0
        return latencies_s[len(latencies_s) * 99 // 100]

    async def add_user(self) -> None:
        """Raises OSError, which includes TimeoutError, if the user cannot connect."""
        user = User(self, self.started)
        self.started += 1
        async with asyncio.timeout(CONNECT_TIMEOUT_S):
            await asyncio.get_running_loop().create_connection(lambda: user, LOOPBACK, self.port, family=socket.AF_INET)
            if not await user.joined:
                raise ConnectionRefusedError
        self.connected += 1


class User(asyncio.Protocol):
    def __init__(self, crowd: Crowd, number: int) -> None:
        self.crowd, self.number = crowd, number
        self.room = number // ROOM_SIZE + 1
        self.loop = asyncio.get_running_loop()
        self.joined: asyncio.Future[bool] = self.loop.create_future()
        self.inflater = zlib.decompressobj(wbits=-15)
        self.received = self.message = b""
        self.is_upgraded = self.is_compressed = False

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        assert isinstance(transport, asyncio.Transport)
        self.transport = transport
        host = f"{LOOPBACK}:{self.crowd.port}"
        transport.write((f"GET /chat HTTP/1.1\r\nHost: {host}\r\nOrigin: http://{host}\r\n"
                         "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
                         f"Sec-WebSocket-Key: {base64.b64encode(os.urandom(16)).decode()}\r\n"
                         "Sec-WebSocket-Extensions: permessage-deflate; client_max_window_bits\r\n\r\n").encode())

    def connection_lost(self, error: Exception | None) -> None:
        if not self.joined.done():
            self.joined.set_result(False)
        elif not self.joined.cancelled():
            self.crowd.disconnects += 1

    def data_received(self, data: bytes) -> None:
        self.received += data
        if not self.is_upgraded:
            self.read_upgrade()
        while self.is_upgraded and self.read_frame():
            pass

    def read_upgrade(self) -> None:
        headers, separator, rest = self.received.partition(b"\r\n\r\n")
        if not separator:
            return
        if not headers.startswith(b"HTTP/1.1 101") or b"permessage-deflate" not in headers:
            self.transport.close()
            return

        self.is_upgraded, self.received = True, rest
        self.write(f"CONNECT\naccept-version:1.2\nheart-beat:{HEARTBEAT_S * 1000},{HEARTBEAT_S * 1000}\n\n\0")

    def read_frame(self) -> bool:
        """Returns False if no whole frame has arrived."""
        data = self.received
        if len(data) < 2:
            return False
        start, length = 2, data[1]
        if length >= 126:
            start = {126: 4, 127: 10}[length]
            length = int.from_bytes(data[2:start], "big")
        if len(data) < start + length:
            return False

        self.received = data[start + length:]
        if data[0] & OPCODE == CLOSE:
            self.transport.close()
            return False
        if data[0] & OPCODE == TEXT:
            self.is_compressed, self.message = data[0] & COMPRESSED != 0, b""
        self.message += data[start:start + length]
        if data[0] & FINAL:
            if self.is_compressed:
                self.message = self.inflater.decompress(self.message + DEFLATE_TAIL)
            self.read_stomp(self.message)
        return True

    def read_stomp(self, frame: bytes) -> None:
        if frame.startswith(b"CONNECTED") and not self.joined.done():
            self.join()
        elif b"\nsubscription:room\n" in frame and (match := SENT_AT.search(frame)):
            sent = float(match[1])
            self.crowd.latencies_s.append(time.monotonic() - sent)
            self.crowd.unanswered.discard(sent)

    def join(self) -> None:
        self.write(f"SUBSCRIBE\nid:room\ndestination:/topic/rooms/{self.room}\n\n\0")
        self.write("SUBSCRIBE\nid:acks\ndestination:/user/topic/acks\n\n\0")
        self.joined.set_result(True)

        # Random phases keep the users who joined together from sending together.
        self.loop.call_later(random.uniform(0, HEARTBEAT_S), self.send_heartbeat)
        if self.crowd.rate:
            self.loop.call_later(random.uniform(0, 1 / self.crowd.rate), self.send_message)

    def send_heartbeat(self) -> None:
        if not self.transport.is_closing():
            self.transport.write(HEARTBEAT)
            self.loop.call_later(HEARTBEAT_S, self.send_heartbeat)

    def send_message(self) -> None:
        if self.transport.is_closing():
            return
        sent = time.monotonic()
        self.crowd.unanswered.add(sent)
        draft = {"clientId": str(uuid.uuid4()), "sender": f"user-{self.number}", "text": f"{sent!r} {os.urandom(16).hex()}"}
        self.write(f"SEND\ndestination:/app/rooms/{self.room}\n\n{json.dumps(draft)}\0")
        self.loop.call_later(1 / self.crowd.rate, self.send_message)

    def write(self, frame: str) -> None:
        self.transport.write(encode_frame(frame))
