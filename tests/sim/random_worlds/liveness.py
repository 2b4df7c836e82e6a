"""Generates a small system with precisely timed faults, and checks that every client and worker makes progress after the repairs.

A hang usually needs a fault inside a window of milliseconds, or at the very instant of a timer. Whole seconds miss the former, and random
times miss the latter, so most times here come from the trace of the run so far. The phases after the faults are those of generator.py.
"""

import contextlib
import functools
import json
import random
import re
import tempfile
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from random_worlds.generator import COUNT_FROM_S, COUNT_TO_S, Builder, Component, World, choose_fault, lines
from random_worlds.properties import RefusedError, RunError, is_websocket, metrics, outage, run, run_program, served

SECOND = 10**9
LAST_FAULT_S = 30
# A system that is cheap to run gets more schedules of faults, so that each takes about the same time.
EVENT_BUDGET, MIN_TRIALS, MAX_TRIALS = 1_500_000, 5, 100
CLIENT_OPTIONS = (
    "maxIdleTime=200ms evictInBackground=1s",
    "readMode=slave",
    "redis_timeout=500ms",
    "so_keepalive=yes tcp_keepidle=13s tcp_keepintvl=13s tcp_keepcnt=3",
)
TRACE_RECORD = re.compile(r"^(\d+):(\d\d)\.(\d{9}) (\S+) ([a-z]+)", re.MULTILINE)


class Trial(NamedTuple):
    world: World
    repaired_s: int


def add_redis_pair(b: Builder) -> None:
    b.store("pair-a")
    b.store("pair-b", "replicaof=pair-a")
    b.client("writes", "to=pair-a", b.one("op=set", "op=incr keys=100", "op=set wait=1"))


def add_system(b: Builder) -> None:
    """Adds one subsystem, because a small world runs quickly and its faults meet the same few state machines."""
    shape = b.one("kafka", "kafka", "rabbitmq", "pair", "direct", "shop", "chat")
    db, standby = b.database() if shape != "pair" and b.chance(0.7 if shape in ("direct", "shop") else 0.2) else ("", "")
    if shape == "kafka":
        b.jobs(db, b.kafka())
    elif shape == "rabbitmq":
        b.jobs(db, b.rabbitmq())
    elif shape == "pair":
        add_redis_pair(b)
    elif shape == "direct":
        b.direct(db)
    elif shape == "shop":
        b.shop(db, standby)
    else:
        b.chat(db, "" if b.chance(0.5) else b.rabbitmq() if b.chance(0.5) else b.kafka())


@functools.cache
def list_server_parameters() -> set[str]:
    (server,) = (kind for kind in json.loads(outage("kinds", "--json"))["kinds"] if kind["name"] == "server")
    return {parameter["name"] for parameter in server["parameters"]}


def add_client_options(rng: random.Random, line: str) -> str:
    """Adds options with timers of their own to a server or worker, unless the program is a release without them."""
    options = [option for option in CLIENT_OPTIONS if rng.random() < 0.15]
    if not line.startswith(("add server ", "add worker ")) or "readMode" not in list_server_parameters():
        return line
    return " ".join([line, *(option for option in options if f" {option.partition('=')[0]}=" not in line)])


def list_operations(component: Component, is_healthy: bool) -> list[tuple[str, ...]]:
    """Returns the admin commands that interrupt this component, each followed by the commands that end it."""
    name, settings = component.name, component.settings
    operations: list[tuple[str, ...]] = []
    if name == "pair-a":
        # Without TIMEOUT, real Redis also waits forever if its replica has to reconnect ("Can't SYNC while failing over").
        operations = 5 * [("FAILOVER",)] if is_healthy else []
        operations += [("FAILOVER TIMEOUT 500",), ("BGREWRITEAOF",), ("CLIENT KILL TYPE replica",)]
    elif component.kind == "store":
        operations = [("CLUSTER FAILOVER",)] if "cluster-enabled" in settings else [("BGSAVE",), ("CLIENT KILL TYPE normal",)]
    elif component.kind == "sentinel":
        operations = [("SENTINEL FAILOVER mymaster",)]
    elif component.kind == "rabbitmq":
        operations = [("rabbitmqctl stop_app", "rabbitmqctl start_app")]
    elif component.kind == "pgbouncer":
        operations = [("PAUSE", "RESUME"), ("RECONNECT",)]
    return [tuple(f"tell {name} {command}" for command in operation) for operation in operations]


def collect_event_times_from_trace(world: World) -> list[list[int]]:
    """Returns the times of the run's events, grouped by component and type."""
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, "trace")
        outage("run", "-", "--quiet", "--trace", str(path), script=world.text() + f"run {LAST_FAULT_S}s\n")
        records = TRACE_RECORD.findall(path.read_text(encoding="utf-8"))
    groups: dict[tuple[str, str], list[int]] = defaultdict(list)
    for minutes, seconds, nanoseconds, name, event in records:
        if time := (int(minutes) * 60 + int(seconds)) * SECOND + int(nanoseconds):
            groups[name, event].append(time)
    return list(groups.values())


def choose_time(rng: random.Random, instants: list[list[int]], earliest: int) -> int:
    """Returns a time that hits an event or a periodic timer exactly, misses it narrowly, or is aligned to nothing."""
    groups = [later for group in instants if (later := [time for time in group if time >= earliest])]
    unaligned = rng.randint(earliest, max(earliest, LAST_FAULT_S * SECOND))
    if groups and rng.random() < 0.7:
        # An event that is rare is usually a change of state, such as an assignment or an election.
        (group,) = rng.choices(groups, [len(group) ** -0.5 for group in groups])
        anchor = rng.choice(group)
    else:
        anchor = unaligned - unaligned % rng.choice((1, SECOND // 10, SECOND))
    nearby = round(10 ** rng.uniform(4, 8.5))
    return max(earliest, anchor + rng.choice((0, 0, 0, -1, 1, -nearby, -nearby, -nearby, -nearby, nearby)))


def choose_fault_and_repairs(rng: random.Random, victim: Component, components: list[Component], length: int) -> tuple[str, ...]:
    """Returns a fault and its repairs. SIGTERM is frequent, because a process that shuts down goes through the most states."""
    name = victim.name
    if rng.random() < 0.5:
        return choose_fault(rng, victim, components, length)
    return rng.choice(2 * [(f"stop {name}", f"restart {name}")] + [(f"restart {name} clean",), (f"kill {name}", f"restart {name}")])


def schedule_faults(rng: random.Random, system: World, calm_instants: list[list[int]]) -> Trial:
    """Adds one to three episodes. A later one aims at the events that the earlier ones cause, such as an election."""
    world, components, earliest = system, system.components(), 1
    repaired = {component.name: 1 for component in components}
    for _ in range(rng.choice((1, 1, 1, 1, 2, 3))):
        victim = rng.choice([component for component in components if component.kind != "client"])
        operations = list_operations(victim, is_healthy=not world.episodes)
        is_operation = bool(operations) and rng.random() < 0.5
        length = 8 if is_operation else rng.choice((1, 3, 8, 15))
        fault, *repairs = rng.choice(operations) if is_operation else choose_fault_and_repairs(rng, victim, components, length)
        # Episodes overlap only if they break different components, and an admin command needs a system that is running.
        earliest = max(earliest, max(repaired.values()) if is_operation else repaired[victim.name])
        start = choose_time(rng, collect_event_times_from_trace(world) if world.episodes else calm_instants, earliest)
        end = start + length * SECOND + rng.choice((0, rng.randrange(SECOND)))
        world = replace(world, episodes=[*world.episodes, [f"at {start}ns {fault}", *(f"at {end}ns {repair}" for repair in repairs)]])
        repaired[victim.name] = end + 1
        earliest = end + 1 if is_operation else start
    repaired_s = max(repaired.values()) // SECOND + 1
    if "pair-a" in repaired:
        # The client has a fixed address, so an operator restores the roles. A FAILOVER that hangs refuses this.
        repaired_s += 5
        repairs = ["tell pair-a REPLICAOF NO ONE", "tell pair-b REPLICAOF pair-a 6379"]
        world = replace(world, ending=[f"at {repaired_s}s {repair}" for repair in repairs])
    return Trial(world, repaired_s)


def generate_slowly_recovering_worlds(seed: int, spring: bool) -> Iterator[World]:
    """Tries many schedules of faults on one system, and yields those from which it does not recover at once."""
    rng = random.Random(seed)
    b = Builder(rng, spring)
    add_system(b)
    system = World(seed, [add_client_options(rng, line) for line in b.adds], [])
    instants = collect_event_times_from_trace(system)
    events = run(system.text() + f"run {LAST_FAULT_S}s\n")["events"]
    for _ in range(min(MAX_TRIALS, max(MIN_TRIALS, EVENT_BUDGET // events))):
        # A schedule may be impossible, for example if it pauses an instance that a rollout has just stopped.
        with contextlib.suppress(RefusedError):
            trial = schedule_faults(rng, system, instants)
            if not recovers_quickly(trial):
                yield trial.world


def recovers_quickly(trial: Trial) -> bool:
    """Most trials pass this short run, which spares them the long runs of check_clients_and_workers_recover."""
    expects = [f"expect {worker}.done.since > 0" for worker in list_workers(trial.world)]
    for client in trial.world.clients():
        good, bad = ("deliveries", "missed") if is_websocket(client) else ("acked", "failed")
        expects += [f"expect {client.name}.{good}.since > 0", f"expect {client.name}.{bad}.since == 0"]
    script = trial.world.text() + lines([f"run {trial.repaired_s + 15}s", "mark repaired", "run 5s", *expects])
    try:
        return run_program("run", "-", "--quiet", script=script).returncode == 0
    except RefusedError:
        raise
    except RunError:  # The long runs report the crash with its world.
        return False


def list_workers(world: World) -> list[str]:
    return [component.name for component in world.components() if component.kind == "worker"]


def check_clients_and_workers_recover(world: World) -> Iterator[str]:
    """Long after the last repair, every client is served without failures, and every worker that has work does some."""
    before, after = (metrics(run(world.text() + f"run {second}s\n")) for second in (COUNT_FROM_S, COUNT_TO_S))
    for client in world.clients():
        good, bad = served(client, before, after)
        if bad or not good:
            yield f"client: {client.name} has {good} successes and {bad} failures 400 s after the last repair"
    workers = list_workers(world) if world.clients() else []  # Minimizing may remove the producer, and then there is no work.
    for name in workers:
        # A Kafka group may have more members than partitions.
        is_spare = after.get(f"{name}.partitions") == 0 and any(after.get(f"{other}.partitions") for other in workers)
        if after[f"{name}.done"] == before[f"{name}.done"] and not is_spare:
            yield f"worker: {name} processes nothing 400 s after the last repair"
