"""The properties that hold in every generated world. Each check yields lines of the form "property: what was seen"."""

import functools
import json
import os
import random
import re
import subprocess
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from random_worlds.generator import CALM_S, COUNT_FROM_S, COUNT_TO_S, IDLE_S, Component, World, lines
from random_worlds.routes import BALANCE, KEYS, TABLES

PROGRAM = os.environ.get("OUTAGE_PROGRAM", str(Path(__file__).resolve().parents[3] / "build/release/outage"))
MAX_CPU_S = 300  # This only ends a run that never would.
REPORTS = ("ledger", "deliveries", "requests", "machines", "cost", "availability", "walls", "replication")
ZERO_WHEN_IDLE = frozenset(
    "in_flight unreachable waits pool_active pool_pending threads_busy queued send_pending bus_down "
    "cl_waiting maxwait sv_active waiting active idle_in_transaction ready unacked lag backlog busy oldest "
    "under_replicated offline writes_behind lag_bytes replication_lag cluster_slots_fail "
    "cluster_slots_pfail odown sdown loading recovering connecting old unavailable alarm running".split()
)

Metrics = dict[str, Any]
Check = Callable[[World], Iterator[str]]


class RunError(Exception):
    """The program crashed or refused the world."""


class RefusedError(RunError):
    """The program refused a line of the world."""


def run_program(*arguments: str, script: str = "") -> subprocess.CompletedProcess[str]:
    command = ["prlimit", f"--cpu={MAX_CPU_S}", PROGRAM, *arguments, "--lang", "en"]
    result = subprocess.run(command, input=script, capture_output=True, text=True, check=False)
    if result.returncode not in (0, 1, 2) or re.search("Sanitizer|runtime error", result.stderr):
        raise RunError(f"crash: status {result.returncode} {result.stderr.strip()[-400:]!r}")
    if result.returncode == 2:
        raise RefusedError(f"refused: {result.stderr.strip()[-400:]}")
    return result


def outage(*arguments: str, script: str = "") -> str:
    return run_program(*arguments, script=script).stdout


def run(script: str, *options: str) -> dict[str, Any]:
    return dict(json.loads(outage("run", "-", "--json", *options, script=script)))


def metrics(result: dict[str, Any]) -> Metrics:
    return {key: value for key, value in result["variants"][0]["metrics"].items() if value is not None}


@functools.cache
def units() -> dict[tuple[str, str], str]:
    kinds = json.loads(outage("kinds", "--json"))["kinds"]
    return {(kind["name"], metric["name"]): metric["unit"] for kind in kinds for metric in kind["metrics"]}


def is_websocket(client: Component) -> bool:
    return client.settings.get("op") == "ws"


def served(client: Component, before: Metrics, after: Metrics) -> tuple[int, int]:
    """Returns the successes and the failures between two snapshots."""
    names = ("deliveries", "missed") if is_websocket(client) else ("acked", "failed")
    good, bad = (after[f"{client.name}.{name}"] - before[f"{client.name}.{name}"] for name in names)
    return good, bad


def check_ranges(world: World, now: Metrics) -> Iterator[str]:
    kinds = {component.name: component.kind for component in world.components()}
    for key, value in now.items():
        owner, _, name = key.partition(".")
        if isinstance(value, str) or (name, value) == ("rdb_last_bgsave_time_sec", -1):  # Redis reports -1, too.
            continue
        unit = units().get((kinds.get(owner, "machine"), name))
        too_long = unit == "ns" and name not in ("machine_time", "latency_sum") and value > now["world.time"] + 300e9
        if value < 0 or value > 1e15 or too_long or (unit == "percent" and name != "cpu" and value > 100.5):
            yield f"range: {key} is {value}"
    for client in world.clients():
        if not is_websocket(client) and f"{client.name}.sent" in now:
            sent, *outcomes = (now[f"{client.name}.{name}"] for name in ("sent", "acked", "refused", "timed_out", "in_flight"))
            if sent != sum(outcomes):
                yield f"accounted: {client.name} sent {sent}, but its outcomes are {outcomes}"


def check_ledger(world: World, idle: Metrics) -> Iterator[str]:
    """Compares the ledger with what the database, Redis or the workers actually have."""
    for client in world.clients():
        op, name = client.settings.get("op"), client.name
        if op not in ("set", "insert", "publish", "produce"):
            continue
        acked, lost = idle[f"{name}.acked"], idle[f"{name}.acked_lost"]
        kept = acked - lost + idle.get(f"{name}.unacked_kept", 0)
        if op == "set":
            group = client.settings["via"][0]
            stores = [c.name for c in world.components() if c.kind == "store" and re.fullmatch(group + r"(\d|-.)", c.name)]
            keys = sum(idle[f"{store}.keys"] for store in stores if idle[f"{store}.role"] == "master")
            if keys != kept:
                yield f"ledger: {name} has {kept} kept, but Redis has {keys}"
        elif op == "insert":
            primary = "db" if idle.get("db.role", "primary") == "primary" else "db-copy"
            answer = outage("run", "-", script=world.text() + f"run {IDLE_S}s\ntell {primary} SELECT count(*) FROM batch\n")
            rows = int(re.findall(r"\d+", answer)[0])
            if not kept <= rows <= kept + idle[f"{name}.duplicated"] * 2:
                yield f"ledger: {name} has {kept} kept, but the table has {rows}"
        elif workers := [component for component in world.components() if component.kind == "worker"]:
            # A Kafka record that a listener skips stays in the log, so it is neither done nor lost.
            skipped = sum(idle[f"{w.name}.given_up"] for w in workers if op == "produce" and "max-failures" in w.settings)
            if idle[f"{name}.done"] + lost + skipped < acked:
                yield f"done: {name} has {acked} acknowledged, but {idle[f'{name}.done']} done, {skipped} skipped and {lost} lost"


def check_idle(world: World, idle: Metrics) -> Iterator[str]:
    busy = [key for key, value in idle.items() if key.partition(".")[2] in ZERO_WHEN_IDLE and value]
    for delay_s in (1.13, 4.57, 8.91):  # Health checks go on, so only what is there at every instant counts.
        later = metrics(run(world.text(), "--until", f"{IDLE_S + delay_s:.2f}s")) if busy else {}
        busy = [key for key in busy if later.get(key)]
    for key in busy:
        owner, _, name = key.partition(".")
        # A health check of `/` can publish a record, which counts as lag until the next automatic commit.
        if name not in ("lag", "oldest") or not 0 < idle.get(f"{owner}.oldest", 0) < 10e9:
            yield f"idle: {key} is {idle[key]}"
    for component in world.components():
        if idle.get(f"{component.name}.readiness") == 0:
            yield f"ready: {component.name} is not ready"


def check_healing(world: World) -> Iterator[str]:
    """The system works before the faults and after the repairs, and nothing is left over when it is idle."""
    script = world.text()
    at = {second: metrics(run(script, "--until", f"{second}.7s")) for second in (20, CALM_S, 70, COUNT_FROM_S, COUNT_TO_S, IDLE_S)}
    for snapshot in at.values():
        yield from check_ranges(world, snapshot)
    for client in world.clients():
        good, bad = served(client, at[20], at[CALM_S])
        if bad or not good:
            yield f"calm: {client.name} has {good} successes and {bad} failures before any fault"
            return
        good, bad = served(client, at[COUNT_FROM_S], at[COUNT_TO_S])
        if bad or not good:
            yield f"heals: {client.name} has {good} successes and {bad} failures 400 s after the last repair"
    yield from check_ledger(world, at[IDLE_S])
    yield from check_idle(world, at[IDLE_S])


def check_tables(world: World, idle: Metrics) -> Iterator[str]:
    """Transactions are atomic, no increment is lost, and the metrics agree with the rows that SELECT returns."""
    if idle["accounts.sum"] != KEYS * BALANCE:
        yield f"atomic: transfers changed accounts.sum to {idle['accounts.sum']}"
    if idle["counters.sum"] != idle["journal.rows"]:
        yield f"atomic: counters.sum is {idle['counters.sum']} after {idle['journal.rows']} increments"
    if idle["counters.lost_updates"] or idle["accounts.lost_updates"]:
        yield f"lost: counters has {idle['counters.lost_updates']} lost updates, and accounts has {idle['accounts.lost_updates']}"
    primary = "db" if idle["db.role"] == "primary" else "db-copy"
    tables = [table for table in TABLES if table != "journal"]
    output = outage("run", "-", script=world.text() + f"run {IDLE_S}s\n" + lines([f"tell {primary} SELECT id, value FROM {table}" for table in tables]))
    _, *results = re.split(r"^[ |]*id +\| +value[ |]*$|^Empty set", output, flags=re.MULTILINE)
    for table, result in zip(tables, results, strict=True):
        values = [int(value) for value in re.findall(r"^[ |]*-?\d+ \| +(-?\d+)[ |]*$", result, flags=re.MULTILINE)]
        wrapped = (sum(values) + 2**63) % 2**64 - 2**63  # The metric is a 64-bit number, and products can overflow it.
        if (len(values), wrapped) != (reported := (idle[f"{table}.rows"], idle[f"{table}.sum"])):
            yield f"sum: {table} reports the rows and the sum {reported}, but SELECT returns {len(values), sum(values)}"


def check_routes(world: World) -> Iterator[str]:
    """After the faults, no lock, connection, transaction or run is left over, and the tables are consistent."""
    idle = metrics(run(world.text(), "--until", f"{IDLE_S}.7s"))
    yield from check_ranges(world, {key: value for key, value in idle.items() if not key.endswith((".sum", ".min"))})
    yield from check_idle(world, idle)
    for route in world.routes():
        if idle[f"{route}.blocked"]:
            yield f"locks: {idle[f'{route}.blocked']} probes of {route} were blocked, and {idle[f'{route}.probed']} passed"
        elif not idle[f"{route}.probed"]:
            yield f"probes: no probe of {route} ran"
    yield from check_tables(world, idle)


def check_pairing(world: World) -> Iterator[str]:
    """Every step also succeeds before the faults."""
    calm = metrics(run(world.text(), "--until", f"{CALM_S}s"))
    for route in world.routes():
        if calm[f"{route}.ok"] < 20 or calm[f"{route}.failed"]:
            yield f"calm: {route} has {calm[f'{route}.ok']} successes and {calm[f'{route}.failed']} failures before any fault"
    yield from check_routes(world)


def check_replays(world: World) -> Iterator[str]:
    """A run is the same when it is observed, rewound or shared."""
    script = world.text()
    rewind_s = random.Random(world.seed).randint(CALM_S, 90)
    with tempfile.TemporaryDirectory() as folder:
        first = run(script + "run 120s\n", "--share", f"{folder}/shared.lab")
        replays = {
            "observed": run(script + "run 120s\n", "--svg", f"{folder}/a.svg", "--openmetrics", f"{folder}/a.om"),
            "rewound": run(script + f"run 100s\nrewind {rewind_s}s\nrun {120 - rewind_s}s\n"),
            "shared": run(Path(folder, "shared.lab").read_text(encoding="utf-8")),
        }
    for name, replay in replays.items():
        different = [key for key, value in metrics(first).items() if value != metrics(replay).get(key)]
        if different or replay["digest"] != first["digest"]:
            yield f"replay: the {name} run differs in {different[:5]}"
    reports = [*REPORTS, *(f"route {route}" for route in world.routes()), *["collision"] * bool(world.routes())]
    outage("run", "-", script=script + f"run {rewind_s}s\n" + lines([f"report {report}" for report in reports]))


def search(world: World, command: str, *options: str) -> dict[str, Any]:
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, "world.lab")
        path.write_text(world.built(), encoding="utf-8")
        return dict(json.loads(outage(command, str(path), "--json", "--jobs", "1", *options)))


def check_spof(world: World) -> Iterator[str]:
    """Each component's worst fault has the same effect on each client in a plain run."""
    clients = {client.name: client for client in world.clients()}
    report = search(world, "spof")
    start_s = report["taken_ns"] // 10**9
    declared = {name for component in world.components() for name in (component.name, component.machine)}
    for part in report["parts"]:
        if part["part"] not in declared:  # An autoscaler's instance may not be running yet.
            continue
        command = part["command"] + (" no-restart" if part["fault"] == "kill" else "")
        script = world.built() + f"run {start_s}s\n{command}\n"
        before, after = (metrics(run(script + f"run {seconds}s\n")) for seconds in (30, 60))
        for result in part["clients"]:
            client = clients[result["client"]]
            good, bad = served(client, before, after)
            if is_websocket(client):
                # When a frozen server is killed, the deliveries that it held since before the window are counted as missed.
                expected = (after[f"{client.name}.sent"] - before[f"{client.name}.sent"]) * int(client.settings["room"])
                bad = min(bad, max(0, expected - good))
            share = 100 * good / (good + bad) if good else 0
            if is_websocket(client):
                share = min(share, 100 * after[f"{client.name}.connections"] / int(client.settings["connections"]))
            # Deliveries to a frozen server are neither delivered nor missed yet, so a run's counters are only an upper bound.
            excess = (result["answered"] or 0) - share
            error = excess if is_websocket(client) else abs(excess)
            if error > 5 or (share < 45 and not part["spof"]) or (share == 0 and not result["cut_off"]):
                yield f"spof: after `{command}` it reports {result}, but a run serves {share:.0f}%"


def check_limit(world: World) -> Iterator[str]:
    """A plain run passes well below the reported limit, and fails well above it."""
    limit = search(world, "limit", "--seeds", "1", "--walls", "1")
    name, _, setting = limit["raised"].partition(".")
    if limit["limit"] is None:
        yield f"unlimited: no limit was found: {limit['answer']}"
    if limit["limit"] is None or setting != "rate":
        return
    options = ["--seed", "1"]
    for key, value in (limit.get("generator") or {}).items():  # The search lifts the load generator's own limits.
        options += ["--set", f"{key}={value}"]
    before = metrics(run(world.built() + "run 40s\n", *options))
    for factor, should_pass in ((0.8, True), (1.5, False)):
        rate = max(1, round(limit["limit"] * factor))
        after = metrics(run(world.built() + f"run 40s\nset {name} rate={rate}/s\nmark a\nrun 20s\n", *options))
        results = [(served(client, before, after), after.get(f"{client.name}.latency_p99", 0)) for client in world.clients()]
        backlog = sum(after[f"{c.name}.acked"] - after[f"{c.name}.done"] for c in world.clients() if f"{c.name}.done" in after)
        passes = backlog < max(50, rate / 2) and all(bad * 1000 <= good and p99 <= 200e6 for (good, bad), p99 in results)
        # A replica that falls behind fails the load too. A short lag below the limit may still be harmless.
        if not should_pass and any(key.endswith(".replication_lag") and value > 1e9 for key, value in after.items()):
            passes = False
        if passes != should_pass:
            yield f"limit: it reports {limit['limit']} ({limit['broken']}), but a run at {rate}/s has {results} and a backlog of {backlog}"


def findings(world: World, check: Check) -> list[str]:
    try:
        return list(dict.fromkeys(check(world)))
    except RunError as error:
        return [str(error)]
