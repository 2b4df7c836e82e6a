"""Pairs of requests on the usual JPA schema: a UNIQUE column beside a generated id, counts, and named locks."""
from collections.abc import Iterator
from pathlib import Path

from scripts import DATABASES
from workspace import Workspace

UNIQUE = "add table member on db rows=2 unique=secondary"
CHILDREN = "add table course on db rows=9\nadd table seat on db rows=1 value=2 references=course"
PLAIN = "add table book on db rows=2 value=1"
# Each case has its tables and the steps of A and B. A route ends with the `commit` and `unlock` that it needs.
CASES = {
    "unique-gap": (UNIQUE, "begin; insert member 20; insert member 15", "insert member 20"),
    "unique-duplicate": (UNIQUE, "begin; insert member 1 catch duplicate-key", "insert member 30"),
    "count-children": (CHILDREN, *(f"begin; select count seat where value == 5 for update; insert seat {key} = 5" for key in (7, 8))),
    "count-duplicate": (
        "add table room on db rows=2\nadd table seat on db rows=2 value=1 unique=secondary references=room",
        "begin; select count seat where value == 1 for update", "begin; insert seat 1 = 1 catch duplicate-key",
    ),
    "own-isolation": (PLAIN, *["begin isolation=serializable; n = select book 1; update book 1 = n + 1"] * 2),
    "no-unique-key": ("add table vote on db unique=no", *["n = select count vote where value == user; if n == 0 insert vote key = user"] * 2),
    "generated-key": (PLAIN, "begin; insert book = 3", "insert book = 4"),
    "count-scan": (PLAIN, "begin; select count book where value > 0 for share", "insert book 5 = 1; update book 2 = 0"),
    "named-lock": (PLAIN, *["lock book:1 in db; n = select book 1; update book 1 = n + 1"] * 2),
    "named-lock-cycle": (PLAIN, "lock a in db; lock b in db; select book 1", "lock b in db; lock a in db"),
    "named-lock-try": (PLAIN, "begin; lock a in db; select book 1", "lock a in db wait=0s"),
}


def format_case(database: str, tables: str, a: str, b: str) -> str:
    routes = "".join(f"route {name}\n    " + steps.replace("; ", "\n    ") + "\n" for name, steps in (("first", a), ("second", b)))
    system = f"machine m1\nmachine m2\nadd {database} db on m1\nadd server app on m2\nadd server other on m2\n{tables}\n"
    return f"{system}{routes}request A app first\nrequest B other second\ninvariant first.lock_overlaps == 0\n"


def write_cases(workspace: Workspace) -> Iterator[Path]:
    for database in DATABASES:
        for name, case in CASES.items():
            yield workspace.write(f"{database}/{name}.lab", format_case(database, *case))
