"""The chat question on Spring Boot with STOMP, JPA and MySQL. The lab was not calibrated on any of these numbers."""
import itertools
import statistics
import time
import urllib.request
from collections import Counter
from pathlib import Path

from cell_script import Script, quantity
from databases import MySql
from spring_programs import StompServer
from stomp_users import StompUsers
from tradeoff_table import Measured, Table, comparison
from workspace import LOOPBACK, Failure, Workspace, expect, expect_equal

TOLERANCE = 0.25
CPU_FACTOR = 2
P99_GOAL_S = 0.2
CPU_SATURATED = 0.9
MEMORY_BATCH = 100
# The kernel's memory for a socket is not part of the process's resident memory.
SOCKET_BYTES = 3750
# The rest of the server's base memory stands for the OS.
JVM_BASE_BYTES = 200 * 2**20
# The optimizing compiler needs a minute of warm-up, which is worth it only where the CPU decides.
QUICK_COMPILER = "-XX:TieredStopAtLevel=1"
DATABASE_NUMBERS = itertools.count()


def start_mysql(workspace: Workspace) -> MySql:
    """Commits do not wait for the disk, so that a trigger alone decides how long a write takes."""
    mysql = MySql(workspace)
    mysql.session().run("set global innodb_flush_log_at_trx_commit=0, sync_binlog=0")
    return mysql


class Chat:
    """A real server with the settings of one row, and its users."""

    def __init__(self, workspace: Workspace, script: Script, *options: str) -> None:
        chat, crowd = (script.components[name].settings for name in ("chat", "crowd"))
        # This is the RAM that the OS leaves, so the default heap is not a quarter of it.
        self.ram = quantity(script.components["chat-1"].settings["ram"]) - (quantity(chat["base_memory"]) - JVM_BASE_BYTES)
        self.compresses = chat.get("permessage-deflate") != "no"
        profiles = ["stomp-threads"] * ("inbound_threads" in chat) + ["no-compression"] * (not self.compresses)
        flags = ["-XX:+UseG1GC", f"-XX:MaxRAM={self.ram:.0f}", f"-Xmx{quantity(chat['heap']):.0f}",
                 f"-Dspring.profiles.active={','.join(profiles)}", *options]
        if "maxConnections" in chat:
            flags += [f"-Dserver.tomcat.max-connections={chat['maxConnections']}"]
        mysql = workspace.shared(start_mysql)
        self.database = f"chat{next(DATABASE_NUMBERS)}"
        self.sql = mysql.session()
        self.sql.run(f"create database {self.database}")
        self.workspace = workspace
        self.server = StompServer(workspace, mysql.port, self.database, flags)
        self.users = StompUsers(workspace, self.server.port, int(crowd["room"]))
        expect_equal(self.server.gauge("threads"), int(chat.get("inbound_threads", 4)), "the handler threads")

    def delay_writes(self, seconds: float) -> None:
        self.sql.run(f"drop trigger if exists {self.database}.slow")
        self.sql.run(f"create trigger {self.database}.slow before insert on {self.database}.chat_message for each row set @x = sleep({seconds:.6f})")

    def time_saves(self, count: int, max_under_way: int) -> tuple[float, float]:
        """Returns the seconds that the messages took, and the seconds that their handlers spent in saves."""
        before, start = self.server.gauge("save-nanos"), time.monotonic()
        self.users.pump(count, "save", max_under_way)
        return time.monotonic() - start, (self.server.gauge("save-nanos") - before) / 1e9

    def set_write_time(self, seconds: float) -> None:
        """A save takes some time by itself, and the trigger adds the rest."""
        self.delay_writes(0)
        self.delay_writes(max(0, seconds - self.time_saves(200, 0)[1] / 200))

    def measure_throughput(self, seconds: float) -> tuple[float, str]:
        """Returns the messages a second of a saturated server, and its bottleneck."""
        def read_cpu_ticks() -> tuple[int, int]:
            ticks = [int(word) for word in Path("/proc/stat").read_text().split()[1:9]]
            return sum(ticks), ticks[3] + ticks[4]

        waits: Counter[str] = Counter()
        first, start = self.server.gauge("saves"), time.monotonic()
        total, idle = read_cpu_ticks()
        for number in itertools.count():
            self.users.send(number * 7919 % self.users.count, "save")
            self.users.wait_for_deliveries(100)
            if number % 200 == 199:
                waits["pool" if self.server.gauge("pending") else "threads"] += 1
                if time.monotonic() > start + seconds:
                    break
        rate = (self.server.gauge("saves") - first) / (time.monotonic() - start)
        total_after, idle_after = read_cpu_ticks()
        self.users.wait_for_deliveries()
        self.users.empty_sockets()
        return rate, "cpu" if 1 - (idle_after - idle) / (total_after - total) > CPU_SATURATED else waits.most_common(1)[0][0]

    def keeps_up(self, interval_s: float, seconds: float) -> bool:
        self.users.chat(self.users.count, interval_s, seconds)
        self.users.wait_for_deliveries()
        self.users.empty_sockets()
        return statistics.quantiles(self.users.latencies, n=100)[-1] <= P99_GOAL_S

    def fill_memory(self) -> tuple[int, str]:
        """Adds users with full compression buffers. Returns how many fit, and what ran out."""
        while True:
            count = self.users.count
            try:
                self.users.connect(MEMORY_BATCH, timeout_s=30)
                if self.compresses:
                    self.users.fill_compression_buffers(count)
                self.users.pump(MEMORY_BATCH, "save")
            except (OSError, Failure):
                self.workspace.wait_for_output(self.server.process, "OutOfMemoryError")
                return count, "heap"
            if self.server.resident_bytes() + self.users.count * SOCKET_BYTES > self.ram:
                return count, "ram"


def describe(passes: bool, cause: str) -> str:
    return f"{'keeps up' if passes else 'fails'}, limit: {cause}"


def compare_limits(chat: Table, fields: dict[str, str], real: dict[str, tuple[float, str, bool]], factor: float | None = None) -> list[Measured]:
    """`real` has the limit, the bottleneck and the verdict of each option."""
    cells = {option: chat.cell(option, "limit") for option in real}
    findings = {option: (describe(not chat.cell(option, "load").failure, cells[option].cause), describe(passes, cause))
                for option, (_, cause, passes) in real.items()}
    return [Measured("chat limit", {option: figures[0] for option, figures in real.items()}, close=True, tolerance=TOLERANCE, factor=factor,
                     lab={option: cell.value or 0 for option, cell in cells.items()}, findings=findings,
                     note=" ".join(f"{name}={value}" for name, value in fields.items()))]


def measure_busy_chat(workspace: Workspace, table: Table, fields: dict[str, str], options: list[str], warm_up_s: float) -> list[Measured]:
    chat, real, every_s = table.ask("chat", fields), {}, quantity(fields["every"])
    for option in options:
        with Workspace(workspace) as run:
            server = Chat(run, Script(chat.cell(option, "load").script), *([] if warm_up_s > 30 else [QUICK_COMPILER]))
            server.users.connect(int(fields["online"]))
            server.measure_throughput(warm_up_s)
            server.set_write_time(quantity(fields["write"]))
            rate, cause = server.measure_throughput(10)
            real[option] = (rate * every_s, cause, server.keeps_up(every_s, 15))
    return compare_limits(chat, fields, real, CPU_FACTOR if all(cause == "cpu" for _, cause, _ in real.values()) else None)


@comparison("websocket")
def chat_with_slow_writes(workspace: Workspace, table: Table) -> list[Measured]:
    fields = {"online": "1200", "cores": "2", "ram": "2GiB", "every": "6s", "write": "30ms", "room": "4"}
    return measure_busy_chat(workspace, table, fields, ["defaults", "threads"], warm_up_s=8)


@comparison("websocket")
def chat_in_large_rooms(workspace: Workspace, table: Table) -> list[Measured]:
    fields = {"online": "6000", "cores": "2", "ram": "6GiB", "every": "15s", "write": "3ms", "room": "60"}
    return measure_busy_chat(workspace, table, fields, ["threads"], warm_up_s=60)


@comparison("websocket")
def chat_on_a_small_server(workspace: Workspace, table: Table) -> list[Measured]:
    fields = {"online": "3000", "cores": "2", "ram": "1280MiB", "every": "120s", "write": "5ms", "room": "2"}
    chat, real = table.ask("chat", fields), {}
    for option in ("defaults", "limits", "uncompressed"):
        with Workspace(workspace) as run:
            users, cause = Chat(run, Script(chat.cell(option, "load").script)).fill_memory()
            real[option] = (float(users), cause, users >= int(fields["online"]))
    return compare_limits(chat, fields, real)


@comparison("websocket", quick=True)
def chat_on_four_threads(workspace: Workspace, table: Table) -> list[Measured]:
    """A busy machine stretches every time, so this measures how many saves run at once, and applies Little's law."""
    fields = {"online": "5000", "every": "10s", "write": "10ms"}
    chat = table.ask("chat", fields)
    server = Chat(workspace, Script(chat.cell("defaults", "load").script), QUICK_COMPILER)
    server.users.connect(40)
    server.users.pump(40, "save")
    server.delay_writes(0.5)
    elapsed_s, saving_s = server.time_saves(40, 40)
    for index in range(200):
        server.users.send(index % 40, "save")
    workspace.wait(lambda: server.server.gauge("queued") > 100, "the messages to queue up")
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"http://{LOOPBACK}:{server.server.port}/health") as response:
        expect_equal(response.read(), b"ok", "the health check")
    expect(server.server.gauge("queued") > 0, "the health check waited for the queued messages")
    limit = saving_s / elapsed_s / quantity(fields["write"]) * quantity(fields["every"])
    cause = "pool" if server.server.gauge("pending") else "threads"
    return compare_limits(chat, fields, {"defaults": (limit, cause, limit >= int(fields["online"]))})
