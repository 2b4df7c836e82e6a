"""Takes every order of the stepper's experiments from the lab, replays it on real servers, and compares the results."""
import itertools
import json
import re
import subprocess
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from pathlib import Path

from real import Server
from replay import Json, Replay, Tables
from schema_cases import write_cases
from scripts import DATABASES, LEVELS
from wire import RedisConnection
from workspace import Workspace, expect

ROOT = Path(__file__).resolve().parents[2]
ANOMALIES = ("dirty-read", "non-repeatable-read", "phantom-read", "lost-update", "write-skew")
SQL_LESSON, REDIS_LESSONS = 19, (20, 22)
# Of two PostgreSQL sessions in a deadlock, the one that waited first is the victim, provided that the cycle closes within its
# deadlock_timeout. The lab has the default of 1 s. A shorter one saves time, and an order that then differs runs again.
DEADLOCK_TIMEOUTS_MS = (20, 200, 1000, 1000)


@dataclass(frozen=True)
class Version:
    """One row of an experiment's table. `words` are the arguments of `outage explore` that select it."""

    experiment: str
    words: tuple[str, ...]
    row: Json

    def get_database_kind(self) -> str:
        kinds = {table["database"] for table in self.row["tables"].values()}
        expect(len(kinds) == 1, f"{self.experiment}: the replay needs exactly one database")
        return str(kinds.pop())


@dataclass
class Tally:
    versions: int = 0
    orders: int = 0
    runs: int = 0
    skipped: int = 0
    waits: int = 0
    errors: int = 0
    expiries: int = 0
    differences: list[str] = field(default_factory=list)


def find_lesson_experiment(number: int) -> Path:
    (lesson,) = (ROOT / "lessons").glob(f"{number}-*/en.md")
    name = re.search(r"(?m)^explore: *(\S+)", lesson.read_text())
    return ROOT / f"lessons/experiments/{name[1]}.lab" if name else lesson.with_name("world.lab")


def run_explore(program: Path, *words: object) -> Json:
    done = subprocess.run([program, "explore", *map(str, words), "--compare", "--json", "--orders"], capture_output=True, text=True)
    expect(done.returncode == 0, done.stderr.strip())
    table: Json = json.loads(done.stdout)
    return table


def list_versions(program: Path, path: Path, *shown: str) -> Iterator[Version]:
    """Yields a version for each combination of the settings' values, unless an earlier one has the same code, data and orders."""
    seen: list[Json] = []
    first = run_explore(program, path)
    others = {name: values for name, values in first["values"].items() if name != first["compare"]}
    for values in itertools.product(*others.values()):
        words = [f"{name}={value}" for name, value in zip(others, values)]
        table = first if dict(zip(others, values)).items() <= first["settings"].items() else run_explore(program, path, *words)
        for row in table["rows"]:
            expect(row["complete"] and row["played"], f"{path.stem}: the search did not finish")
            if row not in seen:
                seen.append(row)
                yield Version(path.stem, (*shown, *words, f"{table['compare']}={row['value']}"), row)


def list_versions_at_every_isolation_level(program: Path, path: Path, workspace: Workspace) -> Iterator[Version]:
    """The lesson has no setting for the database, so a copy of its file gets each database and level."""
    for database, level in itertools.product(DATABASES, LEVELS):
        text, count = re.subn(r"(?m)^add (?:mysql|postgres) (.*)", rf"add {database} \1 transaction_isolation={level}", path.read_text())
        expect(count == 1, f"{path} does not add exactly one database")
        yield from list_versions(program, workspace.write(f"{database}-{level}/{path.name}", text), f"({database}, {level})")


def list_all_versions(program: Path, workspace: Workspace) -> list[Version]:
    versions = list(list_versions_at_every_isolation_level(program, find_lesson_experiment(SQL_LESSON), workspace))
    for path in [*(ROOT / f"lessons/experiments/{name}.lab" for name in ANOMALIES), *map(find_lesson_experiment, REDIS_LESSONS)]:
        versions += list_versions(program, path)
    return versions + [version for path in write_cases(workspace) for version in list_versions(program, path, f"({path.parent.name})")]


def find_difference(order: Json, replay: Replay) -> str:
    """Returns the first fact of the lab's order that the real servers contradict, or ""."""
    for index, move in enumerate(order["moves"]):
        if move["move"] in replay.pending:
            return f"move {index + 1}: {move['move']} still waits, but not in the lab"
        replay.play_move(move)
    for index, real in sorted(replay.results.items()):
        move = order["moves"][index]
        for fact in ("waited", "ended_at", "error", "result"):
            if fact in real and real[fact] != move.get(fact):
                return f"move {index + 1}, {move['command']}: `{fact}` is {real[fact]}, but in the lab {move.get(fact)}"
    data = replay.read_data()
    expected = replay.mask_lock_tokens(order["data"])
    return "" if data == expected else f"the data is {data}, but in the lab {expected}"


def can_replay_execution_order(order: Json) -> bool:
    """Besides lines, the replay can let time pass and kill a request. It cannot stage another fault, such as a failover, or time out a wait."""
    return all(move["killed"] or not (move.get("commands") or move.get("expires") == "wait") for move in order["moves"])


def describe_traffic(order: Json) -> str:
    """Orders get the same text if they differ only in when an in-process lock was taken without a wait, which no server can see."""
    visible = [index for index, move in enumerate(order["moves"]) if "process" not in move or move["waited"]]
    moves = [order["moves"][index] for index in visible]
    ends = [sum(index < move.get("ended_at", 0) for index in visible) for move in moves]
    return json.dumps([[{**move, "ended_at": end, "duration": 0} for move, end in zip(moves, ends)], order["data"]])


def replay_order(order: Json, tables: Tables, redis: Callable[[], RedisConnection], row: Json) -> tuple[str, bool]:
    """Returns the difference or "", and whether a key expired."""
    for timeout_ms in DEADLOCK_TIMEOUTS_MS:
        tables.reset_rows(timeout_ms)
        with Replay(tables.server, tables, redis, row) as replay:
            difference = find_difference(order, replay)
        if not difference or not replay.met_postgres_deadlock:
            break
    return difference, replay.has_expired_key


def replay_version(version: Version, server: Server, redis: Callable[[], RedisConnection], tally: Tally) -> None:
    tables = Tables(server, version.row)
    tally.versions += 1
    runs: dict[str, tuple[str, bool]] = {}
    for order in version.row["played"]:
        if not can_replay_execution_order(order):
            tally.skipped += 1
            continue
        traffic = describe_traffic(order)
        if traffic not in runs:
            runs[traffic] = replay_order(order, tables, redis, version.row)
            tally.runs += 1
        difference, has_expired_key = runs[traffic]
        tally.orders += 1
        tally.waits += any(move.get("waited") for move in order["moves"])
        tally.errors += any("error" in move for move in order["moves"])
        tally.expiries += has_expired_key
        if difference:
            tally.differences.append(f"{version.experiment} {' '.join(version.words)} order={order['order']}: {difference}")


def print_tallies(tallies: dict[tuple[str, str], Tally]) -> bool:
    """Returns whether every order matches."""
    print(f"\n{'':32}" + "".join(f"{title:>9}" for title in ("versions", "orders", "runs", "wait", "error", "expiry", "skipped", "differ")))
    for (experiment, database), tally in sorted(tallies.items()):
        counts = (tally.versions, tally.orders, tally.runs, tally.waits, tally.errors, tally.expiries, tally.skipped, len(tally.differences))
        print(f"{experiment:22}{database:10}" + "".join(f"{count:9}" for count in counts))
    for tally in tallies.values():
        for difference in tally.differences[:5]:
            print(difference)
    total, wrong = sum(tally.orders for tally in tallies.values()), sum(len(tally.differences) for tally in tallies.values())
    print(f"{total - wrong} of {total} orders of the stepper match (all must).")
    return not wrong
