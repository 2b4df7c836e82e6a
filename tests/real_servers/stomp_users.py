"""Users of a STOMP chat, who replay the handshake of Chromium and subscribe to one room each."""
import collections
import contextlib
import itertools
import random
import selectors
import socket
import string
import time
from dataclasses import dataclass, field

from browsers import BATCH, FINAL, LONG_LENGTH, RECORDED_HANDSHAKE, Browsers, receive_some
from workspace import TIMEOUT_S, Workspace, expect

TEXT_BYTES = 100
# This is below Tomcat's limit of 8 KiB for a message.
LARGE_TEXT_BYTES = 6000
# Compression's buffers are full after a user has sent 32 KiB and received 64 KiB.
LARGE_MESSAGES_TO_FILL = 6
# Each group of users has its own rooms.
FIRST_ROOMS = itertools.count(1_000_000, 1_000_000)


@dataclass
class Room:
    """Only the first member is timed. The others' sockets are emptied rarely, so that the users leave the CPU to the server."""

    members: list[socket.socket] = field(default_factory=list)
    send_times: collections.deque[float] = field(default_factory=collections.deque)
    unparsed: bytes = b""

    def count_messages(self, data: bytes) -> int:
        """Returns how many messages `data` completes."""
        data, count = self.unparsed + data, 0
        while len(data) >= 4:
            size = 4 + int.from_bytes(data[2:4], "big") if data[1] == LONG_LENGTH else 2 + data[1]
            if len(data) < size:
                break
            count += bool(data[0] & FINAL)
            data = data[size:]
        self.unparsed = data
        return count


class StompUsers:
    def __init__(self, workspace: Workspace, port: int, room_size: int, offer_compression: bool = True) -> None:
        lines = RECORDED_HANDSHAKE.read_text().splitlines(keepends=True)
        self.browsers = Browsers(workspace, port, "".join(line for line in lines if offer_compression or "permessage-deflate" not in line))
        self.room_size = room_size
        self.rooms: list[Room] = []
        self.count = 0
        self.latencies: list[float] = []
        self._under_way = 0
        self._random = random.Random(1)
        self._words = ["".join(self._random.choices(string.ascii_lowercase, k=self._random.randint(2, 8))) for _ in range(3000)]
        self._selector = workspace.enter_context(selectors.DefaultSelector())
        self._first_room = next(FIRST_ROOMS)

    def connect(self, count: int, timeout_s: float = TIMEOUT_S) -> None:
        """Adds users. It raises TimeoutError or ConnectionError at the first one who gets no response."""
        for first in range(0, count, BATCH):
            try:
                self.browsers.connect(min(BATCH, count - first), timeout_s)
            finally:
                self._subscribe(self.browsers.users[self.count :])
        # The simple broker does not confirm a subscription, and a later message could overtake it on another thread.
        self.browsers.workspace.sleep(0.3)

    def _subscribe(self, users: list[socket.socket]) -> None:
        for user in users:
            user.sendall(self.browsers.encode_frame(b"CONNECT\naccept-version:1.2\nheart-beat:0,0\n\n\0"))
        for user in users:
            reply = Room()
            while not reply.count_messages(receive_some(user, 4096)):
                pass
            if self.count % self.room_size == 0:
                self.rooms.append(Room())
                self._selector.register(user, selectors.EVENT_READ, self.rooms[-1])
            self.rooms[-1].members.append(user)
            user.sendall(self.browsers.encode_frame(f"SUBSCRIBE\nid:sub-0\ndestination:/topic/rooms/{self._first_room + len(self.rooms) - 1}\n\n\0".encode()))
            user.settimeout(None)
            self.count += 1

    def send(self, index: int, handler: str, size: int = TEXT_BYTES, due: float | None = None) -> None:
        """`handler` is "save" or "send". Latency counts from `due`, so that a late sender hides no delay."""
        number, seat = divmod(index, self.room_size)
        text = " ".join(self._random.choices(self._words, k=size // 4))[:size]
        frame = f'SEND\ndestination:/app/{handler}/{self._first_room + number}\ncontent-type:application/json\n\n{{"text":"{text}"}}\0'
        self.rooms[number].send_times.append(due or time.monotonic())
        self.rooms[number].members[seat].sendall(self.browsers.encode_frame(frame.encode()))
        self._under_way += 1

    def receive(self, timeout_s: float) -> bool:
        """Returns whether anything arrived."""
        ready = self._selector.select(timeout_s)
        for key, _ in ready:
            room = key.data
            for _ in range(room.count_messages(receive_some(room.members[0], 1 << 16))):
                self.latencies.append(time.monotonic() - room.send_times.popleft())
                self._under_way -= 1
        return bool(ready)

    def wait_for_deliveries(self, max_under_way: int = 0) -> None:
        while self._under_way > max_under_way:
            expect(self.receive(TIMEOUT_S), "the server stopped delivering")

    def empty_sockets(self) -> None:
        for room in self.rooms:
            for user in room.members[1:]:
                with contextlib.suppress(BlockingIOError):
                    user.recv(1 << 22, socket.MSG_DONTWAIT)

    def pump(self, count: int, handler: str, max_under_way: int = 50) -> None:
        """Random users send as fast as the server delivers."""
        for _ in range(count):
            self.send(self._random.randrange(self.count), handler)
            self.wait_for_deliveries(max_under_way)
        self.wait_for_deliveries()
        self.empty_sockets()

    def fill_compression_buffers(self, first: int) -> None:
        """Large messages stand for a long chat of the users from `first` on. Their rooms must be full."""
        for _ in range(LARGE_MESSAGES_TO_FILL):
            for index in range(first, self.count):
                self.send(index, "send", LARGE_TEXT_BYTES)
                self.wait_for_deliveries(20)
        self.wait_for_deliveries()
        self.empty_sockets()

    def chat(self, senders: int, interval_s: float, seconds: float) -> None:
        """Each of the first `senders` users saves one message in every interval, at a random moment of it."""
        order = self._random.sample(range(senders), senders)
        phases = sorted(self._random.random() * interval_s for _ in order)
        start = time.monotonic()
        self.latencies.clear()
        for number in range(round(senders * seconds / interval_s)):
            rounds, index = divmod(number, senders)
            due = start + rounds * interval_s + phases[index]
            while (left_s := due - time.monotonic()) > 0:
                self.receive(left_s)
            self.send(order[index], "save", due=due)
