"""The list of checks that run advice on real programs. Importing a check starts nothing."""
import importlib
import re
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from experiments import is_experiment_name

CheckFunction = Callable[..., None]

# The `real` lines that no program here can run, each with the reason.
UNCHECKED = {
    "10 setInterval(poll, 1000)": "browser code",
    "10 if (tries++ < 3) reconnect(1000)": "browser code",
    "10 reconnect(Math.random() * backoff)": "browser code",
    "10 new WebSocket('wss://host/taxis')": "browser code",
}
# The same applies to these strings of experiments.
BROWSER_CODE = re.compile(r"setInterval\(poll, \d+\)|new WebSocket\('wss://host/taxis'\)")


@dataclass(frozen=True)
class Check:
    function: CheckFunction
    advice: tuple[str, ...]
    lessons: list[str]
    slow: bool


CHECKS: list[Check] = []


def check(*advice: str, lesson: str = "", slow: bool = False) -> Callable[[CheckFunction], CheckFunction]:
    """Registers a function that is called with a Workspace and with the lessons' text for each name in `advice`.

    "04.2" names the second block of lesson 4, and "04 save 10 1" names one of its `real` lines.
    "queue.lab ack=none" names a `real` string of an experiment. For "queue.lab ack", the function gets a dictionary from
    each value's name to its string, and must take the expected effect from the name, so that a wrong string fails.
    A check of an experiment or of a claim in a lesson's prose names its `lesson`. Slow checks start first.
    """

    def register(function: CheckFunction) -> CheckFunction:
        lessons = sorted({name[:2] for name in (*advice, lesson) if name and not is_experiment_name(name)})
        assert lessons, f"{function.__name__} names no lesson, so it would never run"
        CHECKS.append(Check(function, advice, lessons, slow))
        return function

    return register


def load_checks() -> list[Check]:
    for path in sorted(Path(__file__).parent.glob("checks/*.py")):
        importlib.import_module(f"checks.{path.stem}")
    return CHECKS
