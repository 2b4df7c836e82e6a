"""The table of Redis persistence, on a real Redis with the settings and the writes of each cell's script."""
import asyncio
import base64
import math
import random
import shutil
import statistics
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from cell_script import Component, Script, quantity
from hosts import Disk
from redis_server import Redis
from tradeoff_table import Measured, Table, comparison
from workspace import LOOPBACK, Workspace, expect_equal, expect_match

RESTARTS = 5
KEY_SAMPLE = 10_000
# Like DEBUG POPULATE, this bypasses the AOF, but its values are not zeros, which a snapshot would compress to almost nothing.
POPULATE = "redis.set_repl(redis.REPL_NONE) for i = 1, ARGV[2] do redis.call('SET', ARGV[1] .. i, ARGV[3]) end"
# strace could inject this delay too, but it would also slow a snapshot down by seconds.
SLOW_FDATASYNC = """#include <sys/syscall.h>
#include <unistd.h>
int fdatasync(int file) { usleep(DELAY_US); return syscall(SYS_fdatasync, file); }
"""


def redis_config(script: Script) -> list[str]:
    return [f'{name} "{value}"' for name, value in script.of_kind("store")[0].settings.items() if not name.startswith("dataset")]


def load_existing_data(redis: Redis, script: Script) -> None:
    """Fills Redis to the size of the script's dataset, and saves that in the files that the script uses."""
    settings = script.of_kind("store")[0].settings
    size = int(quantity(settings["dataset_value"]))
    # Redis compresses each value on its own, and its LZF cannot shorten random Base64.
    value = base64.b64encode(random.Random(size).randbytes(size)).decode()[:size]

    def populate(prefix: str, count: int) -> None:
        redis.call(f'EVAL "{POPULATE}" 0 {prefix} {count} {value}')

    populate("sample:", KEY_SAMPLE)
    before = int(redis.info("used_memory"))
    populate("data:", KEY_SAMPLE)
    bytes_per_key = (int(redis.info("used_memory")) - before) / KEY_SAMPLE
    populate("data:", round(quantity(settings["dataset"]) / bytes_per_key) - KEY_SAMPLE)
    if settings.get("appendonly") == "yes":
        redis.call("BGREWRITEAOF")
        redis.wait_for_rewrite()
    if settings.get("save") != "":
        redis.call("SAVE")


def generate_writes(client: Component, seconds: float) -> Iterator[tuple[float, str, bytes]]:
    """Yields the time, key and bytes of each SET."""
    settings = {"keys": "unique", "key_offset": "0", "value": "100B"} | client.settings
    rate, size = quantity(settings["rate"]), int(quantity(settings["value"]))
    source = random.Random(client.name)
    for index in range(round(rate * seconds)):
        number = index + 1 if settings["keys"] == "unique" else source.randrange(int(settings["keys"]))
        key = f"k:{number + int(settings['key_offset'])}"
        yield index / rate, key, b"*3\r\n$3\r\nSET\r\n$%d\r\n%b\r\n$%d\r\n%b\r\n" % (len(key), key.encode(), size, source.randbytes(size))


def folder_size_mb(folder: Path) -> float:
    return sum(path.stat().st_size for path in folder.rglob("*") if path.is_file()) / 1e6


def size_without_waiting_mb(workspace: Workspace, script: Script) -> float:
    """Sends all writes at once, without the next snapshot, which would add only the new keys."""
    seconds, _ = script.first("power-cut")
    commands = [(due_s, command) for client in script.of_kind("client") for due_s, _, command in generate_writes(client, seconds)]
    redis = Redis(workspace, *redis_config(script), 'save ""')
    load_existing_data(redis, script)
    connection = workspace.connect(redis.port)
    connection.sendall(b"".join(command for _, command in sorted(commands)))
    with connection.makefile("rb") as replies:
        expect_equal({replies.readline() for _ in commands}, {b"+OK\r\n"}, "the replies")
    redis.process.stop()
    size_mb = folder_size_mb(redis.data)
    shutil.rmtree(redis.data)
    return size_mb


@comparison("persistence", quick=True)
def file_sizes(workspace: Workspace, table: Table) -> list[Measured]:
    sizes = {option: size_without_waiting_mb(workspace, Script(table.cell(option, "size").script)) for option in table.options}
    return [Measured("size", sizes, "MB", close=True)]


async def send_writes(port: int, client: Component, start: float, seconds: float) -> dict[str, float]:
    """Sends each write when it is due, on one connection as Lettuce does. Returns the latency of each key in ms."""
    reader, writer = await asyncio.open_connection(LOOPBACK, port)
    pending: asyncio.Queue[tuple[str, float] | None] = asyncio.Queue()

    async def send() -> None:
        for due_s, key, command in generate_writes(client, seconds):
            await asyncio.sleep(start + due_s - time.time())
            pending.put_nowait((key, time.monotonic()))
            writer.write(command)
        pending.put_nowait(None)

    sender = asyncio.create_task(send())
    latencies = {}
    while write := await pending.get():
        key, sent = write
        expect_equal(await reader.readline(), b"+OK\r\n", "the reply to SET")
        latencies[key] = (time.monotonic() - sent) * 1000
    await sender
    writer.close()
    return latencies


class Crash:
    """One option's Redis on a disk of its own."""

    def __init__(self, workspace: Workspace, script: Script) -> None:
        self.workspace = workspace
        self.script = script
        self.disk = Disk(workspace)
        self.config = [*redis_config(script), f'dir "{self.disk.folder}"']
        self.order_latencies_ms: dict[str, float] = {}
        delay_us = round(quantity(script.components[script.of_kind("store")[0].host].settings["fsync"]) * 1e6)
        library = self.disk.folder.with_suffix(".so")
        workspace.run("gcc", "-shared", "-fPIC", f"-DDELAY_US={delay_us}", "-o", library, "-xc", "-", answer=SLOW_FDATASYNC)
        self.redis = Redis(workspace, *self.config, wrapper=(*self.disk.wrapper, "env", f"LD_PRELOAD={library}"))
        load_existing_data(self.redis, script)

    def write_until_the_fault(self) -> None:
        seconds, (fault, *_) = self.script.first("power-cut", "kill")
        redis = self.redis
        # Redis times its fsyncs by the clock's whole seconds, and the lab's clock starts on one.
        start = math.ceil(time.time())
        if self.script.of_kind("store")[0].settings.get("save") != "":
            # The `save` rules count from the last snapshot, which the lab takes at 0 s.
            redis.call("SAVE")
            start = int(redis.info("rdb_last_save_time"))

        async def write() -> dict[str, float]:
            async with asyncio.TaskGroup() as group:
                tasks = {client.name: group.create_task(send_writes(redis.port, client, start, seconds)) for client in self.script.of_kind("client")}
            return tasks["orders"].result()

        self.order_latencies_ms = asyncio.run(write())
        redis.process.kill()
        if fault == "power-cut":
            self.disk.cut_power()

    def restart(self) -> Redis:
        return Redis(self.workspace, *self.config, wrapper=self.disk.wrapper)

    def count_lost_orders(self) -> int:
        redis = self.restart()
        expect_match("Ready to accept connections", redis.process.output())
        keys = redis.call("KEYS k:*").split()
        redis.process.kill()
        return len(self.order_latencies_ms.keys() - keys)

    def measure_load_ms(self) -> float:
        redis = self.restart()
        redis.process.kill()
        return float(expect_match(r"DB loaded from (?:disk|append only file): ([\d.]+) seconds", redis.process.output())[1]) * 1000


def crash_all(workspace: Workspace, table: Table, column: str) -> dict[str, Crash]:
    runs = {option: Crash(workspace, Script(table.cell(option, column).script)) for option in table.options}
    with ThreadPoolExecutor(len(runs)) as pool:
        list(pool.map(Crash.write_until_the_fault, runs.values()))
    return runs


@comparison("persistence")
def kill_9(workspace: Workspace, table: Table) -> list[Measured]:
    return [Measured("kill", {option: run.count_lost_orders() for option, run in crash_all(workspace, table, "kill").items()}, close=True, noise=40)]


@comparison("persistence")
def power_cut(workspace: Workspace, table: Table) -> list[Measured]:
    runs = crash_all(workspace, table, "lost")
    sizes = {option: folder_size_mb(run.disk.seen_from_outside(run.disk.folder)) for option, run in runs.items()}
    lost = {option: run.count_lost_orders() for option, run in runs.items()}
    # The options take turns, so that a busy moment does not slow all restarts of one option.
    rounds = [{option: run.measure_load_ms() for option, run in runs.items() if sizes[option]} for _ in range(RESTARTS)]
    loads = {option: min(each[option] for each in rounds) for option in rounds[0]}
    latencies = {option: statistics.median(run.order_latencies_ms.values()) for option, run in runs.items()}
    return [
        Measured("lost", lost, close=True, noise=40),
        Measured("load", loads, "ms", note=f"the fastest of {RESTARTS} restarts, from the page cache"),
        Measured("size", sizes, "MB", close=True),
        Measured("latency", latencies, "ms", noise=1, note="on loopback"),
    ]
