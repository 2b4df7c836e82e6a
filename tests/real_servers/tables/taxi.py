"""The table of polling and WebSockets, on Spring Boot with Tomcat, through a relay that adds the round trip."""
import asyncio
import json
import statistics
import time
import zlib
from dataclasses import dataclass, field

from browsers import COMPRESSED, RECORDED_HANDSHAKE, Browsers, capture_request
from cell_script import Script, quantity
from distant_link import DistantLink
from spring_programs import QUICK_START, TOMCAT_JARS, WebSocketServer
from tradeoff_table import Measured, Table, comparison, unmeasured
from workspace import LOOPBACK, Workspace, expect, expect_match

unmeasured("taxi", "frozen", "it depends only on whether the page's own code reconnects")
PATHS = {"poll": "/position", "longpoll": "/next"}
# All riders follow one taxi here, so a few are enough, and they do not queue behind each other.
RIDERS = 20
# A poll needs more users, because compiled code would otherwise distort its small figure.
MEMORY_USERS = {"poll": 2000, "longpoll": 500, "ws": 500}
WARM_UP_S, MEASURED_S = 6, 30


def start_server(workspace: Workspace, update_s: float, compresses: bool) -> WebSocketServer:
    # The whole heap is resident from the start, so any growth is native memory. A full collection leaves no dead objects.
    options = [*QUICK_START, "-Xms384m", "-Xmx384m", "-XX:+AlwaysPreTouch", "-XX:MarkSweepDeadRatio=0", f"-Dtaxi.millis={update_s * 1000:.0f}"]
    if not compresses:
        options.append("-Dspring.profiles.active=no-compression")
    return WebSocketServer(workspace, "TaxiServer", TOMCAT_JARS, options)


def has_compression(script: Script) -> bool:
    return script.components["loc"].settings.get("permessage-deflate") != "no"


def capture_poll(workspace: Workspace) -> str:
    return capture_request(workspace, "fetch('/position')", "/position")


def build_request(workspace: Workspace, mode: str) -> bytes:
    head = RECORDED_HANDSHAKE.read_text() if mode == "ws" else workspace.shared(capture_poll).replace("/position", PATHS[mode])
    return "\r\n".join([*head.splitlines(), "", ""]).encode()


@dataclass
class Riders:
    port: int
    mode: str
    request: bytes
    interval_s: float
    start: float = 0
    delays_s: list[float] = field(default_factory=list)
    traffic_bytes: int = 0

    def record(self, size: int, position: bytes, previous: bytes) -> None:
        if time.time() < self.start:
            return
        self.traffic_bytes += size
        if position != previous:
            self.delays_s.append(time.time() - json.loads(position)["t"] / 1000)

    async def poll(self, phase_s: float) -> None:
        previous, due, head = b"", time.time() + phase_s, b"connection: close"
        while True:
            if b"connection: close" in head.lower():
                reader, writer = await asyncio.open_connection(LOOPBACK, self.port)
            if self.mode == "poll":
                await asyncio.sleep(due - time.time())
                due += self.interval_s
            writer.write(self.request)
            head = await reader.readuntil(b"\r\n\r\n")
            position = await reader.readexactly(int(expect_match(r"Content-Length: (\d+)", head.decode())[1]))
            self.record(len(self.request) + len(head) + len(position), position, previous)
            previous = position

    async def listen(self) -> None:
        reader, writer = await asyncio.open_connection(LOOPBACK, self.port)
        writer.write(self.request)
        await reader.readuntil(b"\r\n\r\n")
        inflater = zlib.decompressobj(-zlib.MAX_WBITS)
        while True:
            flags, size = await reader.readexactly(2)
            payload = await reader.readexactly(size)
            self.record(2 + size, inflater.decompress(payload + b"\0\0\xff\xff") if flags & COMPRESSED else payload, b"")

    async def follow(self) -> None:
        async with asyncio.TaskGroup() as group:
            tasks = [group.create_task(self.listen() if self.mode == "ws" else self.poll(self.interval_s * index / RIDERS)) for index in range(RIDERS)]
            await asyncio.sleep(self.start + MEASURED_S - time.time())
            for task in tasks:
                task.cancel()


def create_riders(workspace: Workspace, script: Script, compresses: bool) -> Riders:
    settings = script.components["riders"].settings
    latency_s = quantity(script.first("network")[1][1].removeprefix("latency="))
    link = DistantLink(workspace, start_server(workspace, quantity(settings["update"]), compresses).port, 2 * latency_s)
    return Riders(link.port, settings["mode"], build_request(workspace, settings["mode"]), quantity(settings["interval"]))


@comparison("taxi")
def delay_and_traffic(workspace: Workspace, table: Table) -> list[Measured]:
    scripts = {option: Script(table.cell(option, "delay").script) for option in table.options}
    riders = {option: create_riders(workspace, script, has_compression(script)) for option, script in scripts.items()}
    compressed = create_riders(workspace, scripts["ws"], True)
    everyone = [*riders.values(), compressed]
    scale = int(scripts["ws"].components["riders"].settings["connections"]) / RIDERS

    async def follow_all() -> None:
        for each in everyone:
            each.start = time.time() + WARM_UP_S
        await asyncio.gather(*(each.follow() for each in everyone))

    asyncio.run(follow_all())
    share = compressed.traffic_bytes / riders["ws"].traffic_bytes
    expect(0.25 < share < 0.42, f"the answer says that compression leaves about a third of the traffic, but it left {share:.0%}")
    return [Measured("delay", {option: 1000 * statistics.mean(each.delays_s) for option, each in riders.items()}, "ms", close=True, noise=20),
            Measured("traffic", {option: each.traffic_bytes * scale / 1e3 for option, each in riders.items()}, "KB",
                     close=True, note=f"scaled up from {RIDERS} riders; compression leaves {share:.0%} of a WebSocket's")]


def measure_bytes_per_user(workspace: Workspace, mode: str, compresses: bool) -> float:
    # The taxi moves often for a WebSocket, which allocates on its first message, and never for a poll, which keeps waiting.
    server = start_server(workspace, 0.5 if mode == "ws" else 3600, compresses)
    browsers = Browsers(workspace, server.port, RECORDED_HANDSHAKE.read_text())

    def add_users() -> int:
        if mode == "ws":
            browsers.connect(MEMORY_USERS[mode])
        for _ in range(MEMORY_USERS[mode] * (mode != "ws")):
            user = workspace.connect(server.port)
            user.sendall(build_request(workspace, mode))
            if mode == "poll":
                user.recv(4096)
            else:
                # Otherwise the requests would pile up, and Tomcat would start threads for them.
                workspace.sleep(0.003)
        workspace.sleep(2)
        return server.live_heap_bytes() + server.resident_bytes()

    # The first users also pay for classes, threads and pools.
    before = add_users()
    return (add_users() - before) / MEMORY_USERS[mode]


@comparison("taxi")
def memory_per_user(workspace: Workspace, table: Table) -> list[Measured]:
    modes = {option: Script(table.cell(option, "memory").script).components["riders"].settings["mode"] for option in table.options}
    sizes = {}
    for mode in set(modes.values()):
        with Workspace(workspace) as run:
            sizes[mode] = measure_bytes_per_user(run, mode, has_compression(Script(table.cell("ws", "memory").script))) / 1000
    return [Measured("memory", {option: sizes[mode] for option, mode in modes.items()}, "KB", close=True)]
