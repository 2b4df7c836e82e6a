"""Reads the `real` strings of the built-in experiments.

"queue.lab ack=none" names the string of one value, and "queue.lab ack" names those of all values of a setting.
"""
import re
from pathlib import Path

from lessons import Line

REAL = re.compile(r'\sreal=(?:"((?:[^"\\]|\\.)*)"|(\S+))')
INCLUDED = re.compile(r"^tradeoffs include \S+ (\S+\.lab)\b", re.M)


def read_real_strings(root: Path) -> dict[str, Line]:
    strings = {}
    folder = root / "lessons/experiments"
    paths = sorted(folder.glob("*.lab"))
    for path in paths + [folder / name for path in paths for name in INCLUDED.findall(path.read_text(encoding="utf-8"))]:
        setting = ""
        for number, line in enumerate(path.read_text(encoding="utf-8").split("\n"), 1):
            words = line.split()
            if words[:1] == ["control"]:
                setting = words[1]
            elif words[:1] == ["value"] and (real := REAL.search(line)):
                strings[f"{path.relative_to(folder)} {setting}={words[1]}"] = Line(path, number, real[2] or re.sub(r"\\(.)", r"\1", real[1]))
    return strings


def select_values(strings: dict[str, Line], setting: str) -> dict[str, Line]:
    """Returns the strings of a setting by the names of their values."""
    return {name.partition("=")[2]: line for name, line in strings.items() if name.startswith(f"{setting}=")}


def is_experiment_name(name: str) -> bool:
    return name.partition(" ")[0].endswith(".lab")


def parse_seconds(value: str) -> int:
    """Converts the name of a value, such as 15s or 1min."""
    if value.endswith("min"):
        return 60 * int(value.removesuffix("min"))
    return int(value.removesuffix("s"))
