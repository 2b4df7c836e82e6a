"""The lab's trade-off tables, the list of comparisons with real programs, and the rules by which both must agree."""
import functools
import importlib
import itertools
import json
import math
import subprocess
from collections.abc import Callable
from dataclasses import dataclass, field
from enum import Enum
from pathlib import Path

from workspace import Workspace, expect

# The downtime of an outage that does not end.
DOWN = math.inf
# Sizes must agree within this share, and two options that differ by less may rank either way.
TOLERANCE = 0.2
# The lab's JSON has nanoseconds and bytes. Any other unit is a plain number.
LAB_UNITS = {"s": 1e9, "ms": 1e6, "KB": 1e3, "MB": 1e6, "MiB": 2**20}


class Verdict(Enum):
    PASSED = "ok"
    FAILED = "FAILED"


@dataclass(frozen=True)
class Cell:
    """`value` is in the unit of the lab's JSON. It is DOWN for an outage that does not end, and None for a blank cell."""

    text: str
    value: float | None
    script: str
    failure: bool = False
    # What limits a capacity, such as "threads".
    cause: str = ""


class Table:
    """The table of one experiment. The lab runs on first use."""

    def __init__(self, program: Path, name: str, arguments: tuple[str, ...] = ("--tradeoffs",)) -> None:
        self.program = program
        self.name = name
        self.arguments = arguments

    def ask(self, question: str, fields: dict[str, str]) -> "Table":
        """Returns another table of the same experiment, with these numbers."""
        return Table(self.program, self.name, ("--question", question, *(f"{name}={value}" for name, value in fields.items())))

    @functools.cached_property
    def _json(self) -> dict:
        run = subprocess.run([self.program, "explore", self.name, *self.arguments, "--json", "--lang", "en"], capture_output=True, text=True)
        expect(run.returncode == 0, f"the lab did not print the table of {self.name}: {run.stderr}")
        return json.loads(run.stdout)

    @property
    def options(self) -> list[str]:
        return [option["name"] for option in self._json["options"]]

    @property
    def columns(self) -> list[str]:
        return [column["name"] for column in self._json["columns"]]

    def cell(self, option: str, column: str) -> Cell:
        expect(option in self.options and column in self.columns, f"the table of {self.name} has no cell {option}:{column}")
        cell = self._json["options"][self.options.index(option)]["cells"][self.columns.index(column)]
        value = None if cell["text"] == "-" else cell["value"]
        return Cell(cell["text"], DOWN if cell["down"] else value, cell["script"], cell["failure"], cell.get("cause", ""))


@dataclass(frozen=True)
class Measured:
    """The real figures of one column, by option. All figures are in `unit`."""

    column: str
    real: dict[str, float]
    unit: str = ""
    # Each figure must agree with the lab's within TOLERANCE or `noise`. Otherwise only the ranking must agree.
    close: bool = False
    # Two runs of one option can differ by this much, for example through the phase of a timer.
    noise: float = 0
    # A scaled-down comparison runs the cells' scripts at its own scale, and passes those results in place of the table's.
    lab: dict[str, float] | None = None
    note: str = ""
    # A `close` figure may differ by this share of the real one. With `factor`, it may be so many times as large or small instead.
    tolerance: float = TOLERANCE
    factor: float | None = None
    # Single measurements of CPU time vary too much between two runs to rank options that are close.
    ranked: bool = True
    # The lab's and the real verdict or bottleneck of each option, which must be the same.
    findings: dict[str, tuple[str, str]] = field(default_factory=dict)


def lab_figures(table: Table, measured: Measured) -> dict[str, float]:
    if measured.lab is not None:
        return measured.lab
    values = {option: table.cell(option, measured.column).value for option in measured.real}
    return {option: value / LAB_UNITS.get(measured.unit, 1) for option, value in values.items() if value is not None}


def lead(first: float, second: float, noise: float) -> float:
    """Returns how far `first` is above `second`, in multiples of the difference that still counts as a tie."""
    if first == second:
        return 0
    if DOWN in (first, second):
        return first - second
    return (first - second) / max(noise, TOLERANCE * max(first, second))


def find_mismatches(lab: dict[str, float], measured: Measured) -> list[str]:
    real = measured.real
    mismatches = [] if lab else ["no cell was compared"]
    for option in lab:
        if (lab[option] == DOWN) != (real[option] == DOWN):
            mismatches.append(f"{option} recovers on only one side")
        elif measured.factor:
            if max(lab[option], real[option]) > measured.factor * min(lab[option], real[option]):
                mismatches.append(f"{option} differs by more than a factor of {measured.factor:g}")
        elif measured.close and lab[option] != DOWN and abs(lab[option] - real[option]) > max(measured.noise, measured.tolerance * real[option]):
            mismatches.append(f"{option} differs by more than {measured.tolerance:.0%}")
    mismatches += [f"{option} is `{in_lab}` in the lab, but `{in_real}`" for option, (in_lab, in_real) in measured.findings.items() if in_lab != in_real]
    for first, second in itertools.permutations(lab if measured.ranked else [], 2):
        in_lab, in_real = (lead(side[first], side[second], measured.noise) for side in (lab, real))
        # Half of the margin confirms a lead, so that leads of 21% and 19% do not contradict each other.
        if max(in_lab, in_real) > 1 and min(in_lab, in_real) < 0.5:
            mismatches.append(f"{first} is above {second} only {'in the lab' if in_lab > in_real else 'on the real programs'}")
    return mismatches


Measure = Callable[[Workspace, Table], list[Measured]]


@dataclass(frozen=True)
class Comparison:
    table: str
    measure: Measure
    quick: bool
    # The experiment's question, or "" for the one that --tradeoffs prints.
    question: str


COMPARISONS: list[Comparison] = []
UNMEASURED: dict[tuple[str, str, str | None], str] = {}


def comparison(table: str, quick: bool = False, question: str = "") -> Callable[[Measure], Measure]:
    """Registers a function that measures columns of a table. A quick one runs in CI, so it must pass on a busy machine."""

    def register(measure: Measure) -> Measure:
        COMPARISONS.append(Comparison(table, measure, quick, question))
        return measure

    return register


def unmeasured(table: str, column: str, reason: str, option: str | None = None) -> None:
    """States why a column, or one of its cells, has no comparison. A full run fails for a cell that has neither."""
    UNMEASURED[table, column, option] = reason


def load_comparisons() -> list[Comparison]:
    for path in sorted(Path(__file__).parent.glob("tables/*.py")):
        importlib.import_module(f"tables.{path.stem}")
    return COMPARISONS
