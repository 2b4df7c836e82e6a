"""Interleavings of transactions: what they consist of, how they are drawn, and how they are saved with their results."""
import json
import random
from dataclasses import asdict, dataclass, fields, replace
from pathlib import Path
from typing import Any

DATABASES = ("mysql", "postgres")
LEVELS = ("read-uncommitted", "read-committed", "repeatable-read", "serializable")
TABLES = ("parent", "child")
Rows = tuple[tuple[int, int], ...]


@dataclass(frozen=True)
class Step:
    """One statement. A `key` of "list" stands for the keys that the session's last `limit` returned."""

    session: str
    verb: str
    table: str = ""
    key: str = ""
    value: str = ""
    where: str = ""
    lock: str = ""
    limit: int = 0
    offset: int = 0

    def __str__(self) -> str:
        """Returns the step as a route has it."""
        parts = [self.verb.replace("count", "select count"), self.table, self.key, self.limit and f"limit {self.limit}"]
        parts += [self.offset and f"offset {self.offset}", self.value and f"= {self.value}", self.where and f"where {self.where}", self.lock]
        return " ".join(str(part) for part in parts if part)

    def shape(self) -> str:
        """Returns the step without its numbers."""
        words = [self.verb, self.table, "limit" * bool(self.limit), "list" * (self.key == "list"), "where" * bool(self.where), self.lock]
        return " ".join(filter(None, words))


@dataclass(frozen=True)
class Script:
    """The value of a child row is a key of `parent`. A session that has no `commit` or `rollback` autocommits its only statement.

    The sessions in `catching` continue after an error, and the others roll back. `child_option` is a parameter of `add table`.
    """

    name: str
    database: str
    level: str
    parent: Rows
    child: Rows
    child_option: str
    catching: str
    steps: tuple[Step, ...]

    def sessions(self) -> list[str]:
        return sorted({step.session for step in self.steps})

    def autocommits(self, session: str) -> bool:
        return all(step.table for step in self.steps if step.session == session)

    def rows(self, table: str) -> Rows:
        return self.parent if table == "parent" else self.child


@dataclass(frozen=True)
class Result:
    """`text` is a number, a list, nil, ok or an error code such as !1213. The step waited if `ended` is a later turn than its own."""

    ended: int
    text: str


@dataclass(frozen=True)
class Outcome:
    """`order` has the index of the step that was sent in each turn, because a session that waits misses its turns."""

    order: tuple[int, ...]
    results: tuple[Result, ...]
    parent: Rows
    child: Rows


@dataclass(frozen=True)
class Record:
    """A script has several outcomes if the real server does not always do the same, as when one commit wakes two sessions."""

    script: Script
    outcomes: tuple[Outcome, ...]


class Generator:
    """Draws one script. Few keys and short transactions make conflicts common."""

    def __init__(self, seed: int, number: int) -> None:
        self.random = random.Random(f"{seed}/{number}")
        self.name = f"{seed}/{number}"
        self.database = DATABASES[number % 2]
        self.level = LEVELS[number // 2 % 4]
        self.keys = {table: self.initial_keys() for table in TABLES}
        # A real table gets its keys either from the application or from a sequence.
        self.child_option = self.pick({"": 8, "unique=no": 1, "index=no": 1})
        self.generates_keys = not self.child_option and self.random.random() < 0.3

    def pick(self, weights: dict[str, int]) -> str:
        return self.random.choices(list(weights), list(weights.values()))[0]

    def initial_keys(self) -> list[int]:
        count = self.random.randint(2, 3)
        return list(range(1, count + 1)) if self.random.random() < 0.5 else sorted(self.random.sample(range(1, 7), count))

    def key(self, table: str, existing: float) -> str:
        return str(self.random.choice(self.keys[table]) if self.random.random() < existing else self.random.randint(1, 7))

    def value(self, table: str) -> str:
        return self.key("parent", 0.85) if table == "child" else str(self.random.randint(10, 13))

    def lock(self, plain: int) -> str:
        weights = {"": plain, "for share": 2, "for update": 3}
        return self.pick(weights | {"for no key update": 1} if self.database == "postgres" else weights)

    def statement(self, session: str, listed: str) -> Step:
        """`listed` is the table from which the session has a list of keys."""
        if listed and self.random.random() < 0.3:
            return self.random.choice([Step(session, "delete", listed, "list"), Step(session, "select", listed, "list", lock=self.lock(5))])
        table = self.random.choice(TABLES)
        step = Step(session, self.pick({"select": 26, "count": 8, "limit": 10, "insert": 20, "update": 24, "delete": 12}), table, self.key(table, 0.8))
        if step.verb == "select":
            return replace(step, lock=self.lock(6))
        if step.verb == "count":
            return replace(step, key=self.random.choice(["", step.key]))
        if step.verb == "limit":
            lock = self.lock(4)
            lock += " skip locked" * (lock.endswith("update") and self.random.random() < 0.5)
            return Step(session, "select", table, limit=self.random.randint(1, 4), offset=int(self.random.random() < 0.2), lock=lock)
        if step.verb == "insert":
            return replace(step, key="" if table == "child" and self.generates_keys else self.key(table, 0.1), value=self.value(table))
        if self.random.random() < 0.35:
            step = replace(step, where=f"value {self.random.choice(['==', '!=', '>', '>=', '<', '<='])} {self.value(table)}")
        if step.verb == "delete":
            return step
        relative = table == "parent" and self.random.random() < 0.6
        return replace(step, value=self.random.choice(["value + 1", "value - 1"]) if relative else self.value(table))

    def transaction(self, session: str) -> list[Step]:
        if self.random.random() < 0.1:
            return [self.statement(session, "")]
        steps: list[Step] = []
        for _ in range(self.random.randint(2, 5)):
            steps.append(self.statement(session, next((step.table for step in reversed(steps) if step.limit), "")))
        return steps + [Step(session, self.pick({"commit": 85, "rollback": 15}))]

    def initial_rows(self, table: str) -> Rows:
        values = self.keys["parent"] if table == "child" else [10, 11, 12]
        if self.random.random() < 0.5:
            values = [self.random.choice(values)]
        return tuple((key, self.random.choice(values)) for key in self.keys[table])

    def script(self) -> Script:
        transactions = {session: self.transaction(session) for session in "abc"[: self.random.randint(2, 3)]}
        turns = [session for session, steps in transactions.items() for _ in steps]
        self.random.shuffle(turns)
        catching = "".join(session for session in transactions if self.random.random() < 0.5)
        steps = tuple(transactions[session].pop(0) for session in turns)
        return Script(self.name, self.database, self.level, self.initial_rows("parent"), self.initial_rows("child"), self.child_option, catching, steps)


def save(path: Path, records: list[Record]) -> None:
    """Writes one line of JSON for each record."""
    with path.open("w") as file:
        for record in records:
            steps = [[getattr(step, field.name) for field in fields(step)] for step in record.script.steps]
            outcomes = [[each.order, [[result.ended, result.text] for result in each.results], each.parent, each.child] for each in record.outcomes]
            print(json.dumps(asdict(record.script) | {"steps": steps, "outcomes": outcomes}, separators=(",", ":")), file=file)


def load(path: Path) -> list[Record]:
    def rows(pairs: list[list[int]]) -> Rows:
        return tuple((key, value) for key, value in pairs)

    def record(saved: dict[str, Any]) -> Record:
        outcomes = tuple(
            Outcome(tuple(order), tuple(Result(*result) for result in results), rows(parent), rows(child))
            for order, results, parent, child in saved.pop("outcomes")
        )
        saved |= {"parent": rows(saved["parent"]), "child": rows(saved["child"]), "steps": tuple(Step(*step) for step in saved["steps"])}
        return Record(Script(**saved), outcomes)

    return [record(json.loads(line)) for line in path.read_text().splitlines()]
