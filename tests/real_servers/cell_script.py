"""Reads the system, the load and the faults from a cell's script, so that the real programs get the same ones."""
import itertools
import re
import shlex
from dataclasses import dataclass

from workspace import Failure, expect_match

UNITS = {"": 1, "/s": 1, "us": 1e-6, "ms": 1e-3, "s": 1, "m": 60, "B": 1, "KB": 1e3, "MB": 1e6, "GB": 1e9, "KiB": 2**10, "MiB": 2**20, "GiB": 2**30}


def quantity(text: str) -> float:
    """Converts a value such as 5ms, 1KB or 200/s to seconds, bytes or a rate per second."""
    number, unit = expect_match(rf"^([\d.]+)({'|'.join(map(re.escape, UNITS))})$", text).groups()
    return float(number) * UNITS[unit]


@dataclass(frozen=True)
class Component:
    name: str
    kind: str
    host: str
    # These are the last values that the script sets. The lab's defaults are not included.
    settings: dict[str, str]


class Script:
    def __init__(self, text: str) -> None:
        self.components: dict[str, Component] = {}
        self.commands: list[tuple[float, list[str]]] = []
        self.length_s = 0.0
        for line in text.splitlines():
            for separator, words in itertools.groupby(shlex.split(line, comments=True), lambda word: word == "&&"):
                if not separator:
                    self._read(list(words))

    def _read(self, words: list[str]) -> None:
        settings = dict(word.split("=", 1) for word in words if "=" in word)
        self.commands.append((self.length_s, words))
        match words:
            case ["run", duration]:
                self.length_s += quantity(duration)
            case ["machine", name, *_]:
                self.components[name] = Component(name, "machine", name, settings)
            case ["add", kind, name, "on", host, *_]:
                self.components[name] = Component(name, kind, host, settings)
            case ["set", name, *_] if name in self.components:
                self.components[name].settings.update(settings)

    def of_kind(self, kind: str) -> list[Component]:
        return [component for component in self.components.values() if component.kind == kind]

    def faults(self) -> list[tuple[float, list[str]]]:
        """Returns the times and the words of the commands that follow the first `run`, in the order of time."""
        later = [(time_s, words) for time_s, words in self.commands if time_s and words[0] not in ("run", "print", "mark")]
        timed = [(time_s + quantity(words[1]), words[2:]) if words[0] == "after" else (time_s, words) for time_s, words in later]
        return sorted(timed, key=lambda fault: fault[0])

    def first(self, *verbs: str) -> tuple[float, list[str]]:
        """Returns the time in seconds and the words of the first command with one of these verbs."""
        for time_s, words in self.commands:
            if words[0] in verbs:
                return time_s, words
        raise Failure(f"the cell's script has no {' or '.join(verbs)}")
