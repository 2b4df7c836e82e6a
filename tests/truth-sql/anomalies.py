#!/usr/bin/env python3
"""anomalies.py OUTAGE: generates the manual's table of isolation anomalies from the shipped worlds, and fails if a manual differs.

OUTAGE_GOLDEN=update rewrites the tables. tests/truth-sql/run checks every cell on the real servers.
"""
import json
import os
import re
import subprocess
import sys
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

sys.dont_write_bytecode = True

from scripts import DATABASES, LEVELS, Outcome, Script, Step

ROOT = Path(__file__).resolve().parents[2]
KOREAN = {"occurs": "**발생**", "snapshot": "스냅샷", "wait": "대기"}


@dataclass(frozen=True)
class Anomaly:
    """`metric` counts the anomaly in the world. `steps` are the world's statements for a real server, and `occurred` judges their outcome."""

    world: str
    metric: str
    steps: tuple[Step, ...]
    occurred: Callable[[dict[int, str], Outcome], bool]


def read(session: str, key: int) -> Step:
    return Step(session, "select", "parent", str(key))


def write(session: str, key: int, value: int) -> Step:
    return Step(session, "update", "parent", str(key), str(value))


COUNT, COMMIT_A, COMMIT_B = Step("a", "count", "parent"), Step("a", "commit"), Step("b", "commit")
ANOMALIES = (
    Anomaly("dirty-read", "b.dirty-read", (write("a", 1, 0), read("b", 1), COMMIT_B, Step("a", "rollback")), lambda texts, _: texts[1] == "0"),
    Anomaly(
        "non-repeatable-read", "a.non-repeatable", (read("a", 1), write("b", 1, 120), COMMIT_B, read("a", 1), COMMIT_A),
        lambda texts, _: texts[0] != texts[3],
    ),
    Anomaly("phantom-read", "a.phantom", (COUNT, Step("b", "insert", "parent", "3", "1"), COMMIT_B, COUNT, COMMIT_A), lambda texts, _: texts[0] != texts[3]),
    Anomaly(
        "lost-update", "stock.lost_updates", (read("a", 1), read("b", 1), write("a", 1, 99), COMMIT_A, write("b", 1, 99), COMMIT_B),
        lambda texts, _: texts[0] == texts[1] and texts.get(3) == texts.get(5) == "ok",
    ),
    Anomaly(
        "write-skew", "b.write-skew", (read("a", 2), read("b", 1), write("a", 1, 0), COMMIT_A, write("b", 2, 0), COMMIT_B),
        lambda _, outcome: outcome.parent == ((1, 0), (2, 0)),
    ),
)


def cell(occurred: bool, errors: list[str], waited: bool) -> str:
    return "occurs" if occurred else errors[0] if errors else "wait" if waited else "snapshot"


def lab_cells(program: Path, anomaly: Anomaly) -> dict[str, str]:
    """Returns the cell of each variant."""
    def run(more: str, *options: str) -> str:
        world = (ROOT / f"worlds/{anomaly.world}.lab").read_text() + "run 6s\n" + more
        return subprocess.run([program, "run", "-", "--lang", "en", *options], input=world, stdout=subprocess.PIPE, text=True, check=True).stdout

    cells = {}
    for variant in json.loads(run("", "--json"))["variants"]:
        metrics = variant["metrics"]
        errors = re.findall(r"(?m)^ +1  (\d[\dA-Z]{3,4}) ", run(f"keep {variant['name']}\nreport errors app\n"))
        cells[variant["name"]] = cell(metrics[anomaly.metric] > 0, errors, metrics["db.waiting.peak"] > 0)
    return cells


def real_differences(program: Path, databases: list[str], measure: Callable[[Script], Outcome]) -> list[str]:
    """Returns the cells in which a real server disagrees with the world."""
    differences = []
    for anomaly in ANOMALIES:
        cells = lab_cells(program, anomaly)
        for database, level in ((database, level) for database in databases for level in LEVELS):
            outcome = measure(Script(anomaly.world, database, level, ((1, 100), (2, 100)), (), "", "", anomaly.steps))
            texts = {index: result.text for index, result in zip(outcome.order, outcome.results)}
            errors = [text[1:] for text in texts.values() if text.startswith("!")]
            real = cell(anomaly.occurred(texts, outcome), errors, any(result.ended > turn for turn, result in enumerate(outcome.results)))
            if real != cells[f"{database}-{level}"]:
                differences.append(f"{anomaly.world}, {database}-{level}: {real}, but in the lab {cells[f'{database}-{level}']}")
    return differences


def main(program: Path) -> int:
    columns = [lab_cells(program, anomaly) for anomaly in ANOMALIES]
    variants = [f"{database}-{level}" for database in DATABASES for level in LEVELS]
    status = 0
    for page, words in (("databases.md", {"occurs": "**occurs**"}), ("databases.ko.md", KOREAN)):
        rows = "".join(f"| `{name}` | {' | '.join(words.get(column[name], column[name]) for column in columns)} |\n" for name in variants)
        path = ROOT / "docs/reference" / page
        text = path.read_text()
        new, count = re.subn(r"(?m)(^\| `(mysql|postgres)-.*\n)+", rows, text)
        if count == 1 and os.environ.get("OUTAGE_GOLDEN") == "update":
            path.write_text(new)
        elif count != 1 or new != text:
            print(f"docs/reference/{page} should have these rows (OUTAGE_GOLDEN=update writes them):\n{rows}")
            status = 1
    return status


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1])) if len(sys.argv) == 2 else __doc__)
