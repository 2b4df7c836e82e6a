"""Adds users step by step until the server misses the goals of `outage limit`, and finds out why."""
import asyncio
import errno
import time
from collections.abc import Callable
from dataclasses import dataclass
from enum import Enum, auto

from server import Server
from users import ROOM_SIZE, Crowd

MAX_P99_S = 0.2
CONNECTS_PER_S = 300
WINDOW_S = 4
TIME_LIMIT_S = 200
TOMCAT_MAX_CONNECTIONS = 8192
SATURATED = 0.9
# From this share of the time on, pauses delay far more than 1% of the messages.
GC_HEAVY = 0.1
# These errors come from the load generator's own limits on files and ports.
GENERATOR_ERRORS = {errno.EMFILE, errno.ENFILE, errno.EADDRNOTAVAIL}


class Symptom(Enum):
    OUT_OF_MEMORY = auto()
    EXITED = auto()
    CANNOT_CONNECT = auto()
    DISCONNECTED = auto()
    SLOW = auto()
    TIME_LIMIT = auto()


class Cause(Enum):
    HEAP = auto()
    CONNECTIONS = auto()
    CPU = auto()
    DATABASE = auto()
    GENERATOR = auto()
    UNKNOWN = auto()


@dataclass(frozen=True)
class Step:
    """One number of users. The generator's share is that of one core, and the other CPU shares are those of the server's cores."""
    users: int
    p99_s: float
    heap_after_gc_mib: int
    gc_share: float
    full_gcs: int
    cpu_share: float
    server_share: float
    generator_share: float
    connect_error: OSError | None


@dataclass(frozen=True)
class Limit:
    users: int
    symptom: Symptom
    cause: Cause
    last_step: Step


class Ramp:
    def __init__(self, server: Server, crowd: Crowd, heap_mib: int, show: Callable[[Step], None]) -> None:
        self.server, self.crowd, self.heap_mib, self.show = server, crowd, heap_mib, show

    async def connect(self, count: int) -> OSError | None:
        """Returns the first error, after which no more users are started."""
        errors: list[OSError] = []

        async def add_user() -> None:
            try:
                await self.crowd.add_user()
            except OSError as error:
                errors.append(error)

        async with asyncio.TaskGroup() as group:
            for _ in range(count // ROOM_SIZE):
                # Users who overflowed Tomcat's backlog of 100 would wait for the kernel's retries.
                while not errors and self.crowd.started - self.crowd.connected > 5 * ROOM_SIZE:
                    await asyncio.sleep(0.01)
                if errors:
                    break
                for _ in range(ROOM_SIZE):
                    group.create_task(add_user())
                await asyncio.sleep(ROOM_SIZE / CONNECTS_PER_S)
        return next(iter(errors), None)

    async def run_step(self, added_users: int, window_s: float) -> Step:
        before = self.server.read_counters()
        connect_error = await self.connect(added_users)
        # As in the lab, handshakes do not count toward the latency.
        if connect_error is None:
            await asyncio.sleep(MAX_P99_S)
            before = self.server.read_counters()
            self.crowd.begin_window()
            await asyncio.sleep(window_s)

        after = self.server.read_counters()
        elapsed_s = after.at_s - before.at_s
        step = Step(self.crowd.connected, self.crowd.p99_s(), self.server.heap_after_gc_mib,
                    min(1, (after.gc_paused_s - before.gc_paused_s) / elapsed_s), after.full_gcs - before.full_gcs,
                    min(1, (after.cores_busy_s - before.cores_busy_s) / elapsed_s / len(self.server.cores)),
                    (after.server_cpu_s - before.server_cpu_s) / elapsed_s / len(self.server.cores),
                    (after.generator_cpu_s - before.generator_cpu_s) / elapsed_s, connect_error)
        self.show(step)
        return step

    def choose_added_users(self, step: Step) -> int:
        """The steps become smaller once the server shows strain."""
        is_strained = step.full_gcs > 0 or step.p99_s > MAX_P99_S / 2 or step.cpu_share > 0.7
        if is_strained or step.heap_after_gc_mib > 0.8 * self.heap_mib:
            return max(2 * ROOM_SIZE, step.users // 25)
        return max(self.choose_first_users(), step.users // 6)

    def choose_first_users(self) -> int:
        """The first step sends at most 30 messages a second, because the JIT compiler has not run yet."""
        return max(2 * ROOM_SIZE, min(self.heap_mib, int(30 / max(self.crowd.rate, 0.05))))

    async def find_symptom(self, step: Step) -> Symptom | None:
        if step.connect_error or self.crowd.disconnects:
            # A JVM closes its sockets a moment before it has ended.
            await asyncio.sleep(1)
        if self.server.has_logged("OutOfMemoryError"):
            return Symptom.OUT_OF_MEMORY
        if not self.server.is_running():
            return Symptom.EXITED
        if step.connect_error:
            return Symptom.CANNOT_CONNECT
        if self.crowd.disconnects:
            return Symptom.DISCONNECTED
        if step.p99_s > MAX_P99_S:
            return Symptom.SLOW
        return None

    async def find_cause(self, step: Step, symptom: Symptom) -> Cause:
        if symptom == Symptom.OUT_OF_MEMORY:
            return Cause.HEAP
        if symptom == Symptom.EXITED:
            return Cause.UNKNOWN
        if step.generator_share > SATURATED or (step.connect_error and step.connect_error.errno in GENERATOR_ERRORS):
            return Cause.GENERATOR
        if step.connect_error and step.users >= TOMCAT_MAX_CONNECTIONS - ROOM_SIZE:
            return Cause.CONNECTIONS
        if step.gc_share > GC_HEAVY or step.full_gcs > 0:
            return Cause.HEAP
        if step.cpu_share > SATURATED:
            # The server could go on if it had the cores to itself.
            if self.server.shares_cores and step.generator_share / len(self.server.cores) > 1 / 3:
                return Cause.GENERATOR
            return Cause.CPU
        if await asyncio.to_thread(self.server.waits_for_database, self.crowd.port):
            return Cause.DATABASE
        return Cause.UNKNOWN

    async def find_limit(self) -> Limit:
        deadline_s = time.monotonic() + TIME_LIMIT_S
        passed_users, added_users = 0, self.choose_first_users()
        while True:
            step = await self.run_step(added_users, WINDOW_S)
            symptom = await self.find_symptom(step)
            # The JIT compiler or a single pause can spoil a short window, so a longer one must fail too.
            if symptom == Symptom.SLOW:
                step = await self.run_step(0, 2 * WINDOW_S)
                symptom = await self.find_symptom(step)

            if symptom is not None:
                cause = await self.find_cause(step, symptom)
                # Without messages, or at a fixed maximum, everybody who connected was served.
                if step.connect_error and (not self.crowd.rate or cause == Cause.CONNECTIONS):
                    passed_users = step.users
                return Limit(passed_users, symptom, cause, step)
            if time.monotonic() > deadline_s:
                return Limit(step.users, Symptom.TIME_LIMIT, Cause.UNKNOWN, step)
            passed_users, added_users = step.users, self.choose_added_users(step)
