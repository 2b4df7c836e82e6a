"""The question about persistence at a real size, on a real Redis. The lab was not calibrated on any of these numbers."""
import json
import random
import string
import time
from collections.abc import Callable

from cell_script import quantity
from redis_server import Redis
from tradeoff_table import Measured, Table, comparison
from workspace import Workspace, expect_equal, expect_match

TOLERANCE = 0.25
CPU_FACTOR = 2
BATCH_BYTES = 2_000_000
TICK_S = 0.02
OK = b"+OK\r\n"
# The restarts read their files from the page cache, so the lab gets a disk that is never the bottleneck.
FAST_DISK = "2GB/s"


def create_json_values(size: int) -> list[bytes]:
    """Returns lists of orders, whose repeated field names compress like those of real documents."""
    source = random.Random(size)

    def create_order() -> dict[str, object]:
        return {"orderId": source.randrange(10**9), "customer": "".join(source.choices(string.ascii_lowercase, k=12)),
                "status": source.choice(["PAID", "SHIPPED", "CANCELLED"]), "token": source.randbytes(12).hex(), "amount": source.randrange(10**6)}

    return [json.dumps([create_order() for _ in range(size // 100 + 1)]).encode()[:size] for _ in range(1000)]


class Writer:
    def __init__(self, workspace: Workspace, redis: Redis, value_bytes: int) -> None:
        self.workspace = workspace
        self.redis = redis
        self.values = create_json_values(value_bytes)
        self.batch = BATCH_BYTES // value_bytes
        self.keys = 0
        self._random = random.Random(1)
        self.reconnect()

    def reconnect(self) -> None:
        self._connection = self.workspace.connect(self.redis.port)
        self._replies = self.workspace.enter_context(self._connection.makefile("rb"))

    def _set(self, numbers: list[int]) -> None:
        keys = [b"k:%d" % number for number in numbers]
        self._connection.sendall(b"".join(b"*3\r\n$3\r\nSET\r\n$%d\r\n%b\r\n$%d\r\n%b\r\n" % (len(key), key, len(value), value)
                                          for key, value in zip(keys, self._random.choices(self.values, k=len(keys)))))
        expect_equal(self._replies.read(len(OK) * len(keys)) == OK * len(keys), True, "the replies to SET")

    def overwrite(self, count: int) -> None:
        self._set([self._random.randrange(self.keys) for _ in range(count)])

    def populate(self, data_bytes: float) -> None:
        while int(self.redis.info("used_memory")) < data_bytes:
            self._set(list(range(self.keys, self.keys + self.batch)))
            self.keys += self.batch

    def overwrite_until(self, rate: float, is_done: Callable[[], bool]) -> None:
        start, sent = time.monotonic(), 0
        while not is_done():
            self.workspace.sleep(TICK_S)
            due = int((time.monotonic() - start) * rate)
            self.overwrite(due - sent)
            sent = due


def restart_seconds(redis: Redis) -> float:
    redis.crash_and_restart()
    return float(expect_match(r"DB loaded from (?:disk|append only file): ([\d.]+) seconds", redis.process.output())[1])


def compare_size(workspace: Workspace, table: Table, fields: dict[str, str]) -> list[Measured]:
    size = table.ask("size", fields | {"disk": FAST_DISK})
    # A run that the lab's OOM killer ends has no peak, so the figures come from a host with enough RAM.
    roomy = table.ask("size", fields | {"disk": FAST_DISK, "ram": "64GiB"})
    redis = Redis(workspace, 'save ""', "auto-aof-rewrite-percentage 0")
    writer = Writer(workspace, redis, int(quantity(fields["value"])))
    writer.populate(quantity(fields["data"]))
    peaks, pauses, restarts = {}, {}, {}
    for option, command, running in (("rdb", "BGSAVE", "rdb_bgsave_in_progress"), ("aof", "CONFIG SET appendonly yes", "aof_rewrite_in_progress")):
        redis.call(command)
        writer.overwrite_until(quantity(fields["writes"]), lambda: redis.info(running) == "0")
        peaks[option] = (int(redis.info("used_memory_rss")) + int(redis.info(f"{option}_last_cow_size"))) / 1e6
        pauses[option] = int(redis.info("latest_fork_usec")) / 1000
        if option == "aof":
            base = max(path.stat().st_size for path in redis.data.glob("appendonlydir/*.base.rdb"))
            while int(redis.info("aof_current_size")) < 1.5 * base:
                writer.overwrite(writer.batch)
            redis.config.write_text(f"{redis.config.read_text()}appendonly yes\n")
        restarts[option] = restart_seconds(redis)
        writer.reconnect()

    def predict(column: str, scale: float) -> dict[str, float]:
        return {option: (roomy.cell(option, column).value or 0) / scale for option in peaks}

    def describe(fits: bool) -> str:
        return "fits" if fits else "runs out of RAM"

    findings = {option: (describe(not size.cell(option, "ram").failure), describe(peak * 1e6 <= quantity(fields["ram"]))) for option, peak in peaks.items()}
    note = " ".join(f"{name}={value}" for name, value in fields.items())
    return [Measured("peak RAM", peaks, "MB", close=True, tolerance=TOLERANCE, lab=predict("ram", 1e6), findings=findings, note=note),
            Measured("restart", restarts, "s", factor=CPU_FACTOR, lab=predict("restart", 1e9), ranked=False),
            Measured("pause", pauses, "ms", factor=CPU_FACTOR, lab=predict("pause", 1e6), ranked=False, note="the fork")]


@comparison("persistence")
def size_with_medium_values(workspace: Workspace, table: Table) -> list[Measured]:
    return compare_size(workspace, table, {"data": "1GB", "ram": "2GiB", "writes": "5000/s", "value": "500B"})


@comparison("persistence")
def size_with_large_values(workspace: Workspace, table: Table) -> list[Measured]:
    return compare_size(workspace, table, {"data": "3GB", "ram": "4GiB", "writes": "2000/s", "value": "4KB"})


@comparison("persistence")
def size_with_too_little_ram(workspace: Workspace, table: Table) -> list[Measured]:
    return compare_size(workspace, table, {"data": "1.2GB", "ram": "1.5GiB", "writes": "15000/s", "value": "200B"})
