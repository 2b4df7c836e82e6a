"""Runs a variant of a drill in the lab, and repeats its lines and its story on a real system."""
import json
import os
import re
import shlex
import subprocess
from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from drill_hosts import DrillHost, Terminal
from lessons import ROOT
from workspace import Failure, expect, expect_equal

Record = dict[str, Any]
# Gossip, elections and starts take a random time, so real servers may be this much slower or faster than the lab's.
MARGIN_S = 3
# After the final fault, the lab requires a working service for this long.
PROBE_S = 2
# Where a slow response would only show that this machine is busy, clients wait this long.
LONG_TIMEOUT_S = 30
ERROR_LINE = re.compile(r"^(?:\S+:\d+: )?(?:\(error\) )?((?:ERR|READONLY|NOQUORUM|NOREPLICAS|CLUSTERDOWN|MOVED|MISCONF|\[ERR\]|\*\*\* ERROR:"
                        r"|Could not connect|Job for|cp:|mv:|rm:|scp:|chown:|chmod:|mkdir:|sed:) .*)", re.MULTILINE)
WEB_RESULT = re.compile(r"^HTTP/1\.1 \d+|^nginx: .*|(?<=\d: ).* in /etc/nginx/\S+$", re.MULTILINE)


class Inconclusive(Failure):
    """Chance or an overloaded machine changed the real run in a way that its logs prove, so the run may be repeated."""


def run_lab(program: Path, *arguments: str, lines: str = "") -> Record:
    result = subprocess.run([program, "drill", *arguments, "--lang", "en", "--json"], input=lines, text=True, capture_output=True,
                            env={**os.environ, "OUTAGE_PROGRESS": "", "LC_ALL": "C.UTF-8"})
    expect(result.returncode in (0, 1), result.stderr)
    report: Record = json.loads(result.stdout)
    return report


def get_folder(drill: str) -> Path:
    return ROOT / "on-call/drills" / drill


def read_lines(path: Path) -> list[str]:
    lines = path.read_text().replace("\\\n", "").splitlines()
    return [line for line in map(str.strip, lines) if line and not line.startswith("#")]


def read_world(drill: str) -> list[str]:
    return read_lines(get_folder(drill) / "world.lab")


def read_signs(drill: str, variant: str) -> list[list[str]]:
    """Returns, for each line of the variant, the texts that its output must contain."""
    signs: list[list[str]] = []
    current = ""
    for line in read_world(drill):
        if line.startswith("variant "):
            current = line.split()[1]
        elif current == variant and line.startswith("$"):
            signs.append([])
        elif current == variant and line.startswith("sign "):
            signs[-1].append(shlex.split(line)[1])
    return signs


def parse_settings(words: list[str]) -> dict[str, str]:
    return dict(word.split("=", 1) for word in words)


def expect_near(lab: float, real: float, tolerance: float, what: str) -> None:
    expect(abs(lab - real) <= tolerance, f"{what}: the lab has {lab:g}, and the real system {real:g} (tolerance {tolerance:g})")


def is_wait(line: Record) -> bool:
    return bool(line["line"].partition("#")[0].strip() == "wait")


def group_by_line(records: list[Record]) -> list[tuple[Record, list[Record]]]:
    groups: list[tuple[Record, list[Record]]] = []
    for record in records:
        if record["type"] == "line":
            groups.append((record, []))
        else:
            groups[-1][1].append(record)
    return groups


class System(ABC):
    """The real hosts and clients of a drill. Every duration is the time that passed in the lab."""

    hosts: Mapping[str, DrillHost]
    summary = ""  # This has the main figures of both sides, once the test has run.

    @abstractmethod
    def run(self, seconds: float) -> None:
        """Lets the traffic flow."""

    @abstractmethod
    def run_command(self, type_line: Callable[[], None], seconds: float) -> None:
        """Calls `type_line` under traffic."""

    @abstractmethod
    def wait(self, seconds: float, words: list[str]) -> None:
        """Repeats a `wait` with these arguments, after which the real servers must have finished too."""

    @abstractmethod
    def apply(self, words: list[str]) -> None:
        """Repeats a command of the story. An unknown one fails, so that a changed story cannot go unnoticed."""

    @abstractmethod
    def compare_line(self, line: Record) -> None:
        """Compares the state after any line other than the test."""

    @abstractmethod
    def compare_test(self, line: Record, has_passed: bool) -> None:
        """Runs the last PROBE_S of the test, and compares the outcome."""


class Replay:
    def __init__(self, system: System, report: Record) -> None:
        self.system = system
        self.has_passed = report["verdict"] == "passed"
        self.login_host: str = report["records"][0]["host"]
        self.terminal: Terminal | None = Terminal(system.hosts[self.login_host])
        self.transcript: list[str] = []

    def _type_line(self, record: Record, signs: list[str]) -> None:
        # Logging in takes time, so it must not happen between a fault and the traffic that measures it.
        self.terminal = self.terminal or Terminal(self.system.hosts[self.login_host])
        output, status = self.terminal.type(record["line"])
        self.transcript.append(output)

        errors = sorted(ERROR_LINE.findall(output))
        expect_equal(sorted(ERROR_LINE.findall(record["output"])), errors, "the lab's errors")
        expect_equal(WEB_RESULT.findall(record["output"]), WEB_RESULT.findall(output), "the lab's statuses and messages")
        if status is not None and not errors:
            expect_equal(record["failed"], status != 0, "whether the lab's command failed")
        for sign in signs:
            expect(sign in output, f"the real output lacks `{sign}`")

    def _act(self, action: Record, seconds: float) -> None:
        self.transcript.append(f"# {action['command']}\n")
        verb, *words = shlex.split(action["command"])
        if verb == "wait":
            self.system.wait(seconds, words)
            return

        if verb == "login":
            self.login_host, self.terminal = words[0], None
        elif verb != "run" and not action["failed"]:
            self.system.apply([verb, *words])
        if seconds:
            self.system.run(seconds)

    def _play_actions(self, actions: list[Record], end: float) -> None:
        # An automatic login is recorded inside the wait that follows a fault, so it moves before that wait.
        actions = list(actions)
        for index, (first, second) in enumerate(zip(actions, actions[1:])):
            if first["command"].startswith("wait") and second["command"].startswith("login") and first["time"] == second["time"]:
                actions[index:index + 2] = second, first

        ends = [action["time"] for action in actions[1:]] + [end]
        for action, action_end in zip(actions, ends):
            self._act(action, max(0, action_end - action["time"]))

    def play(self, line: Record, actions: list[Record], signs: list[str]) -> None:
        self.transcript.append(f"$ {line['line']}\n")
        expect(line["line"] != "undo", "real servers have no undo")
        seconds = (actions[0]["time"] if actions else line["end"]) - line["time"]
        if is_wait(line):
            self.system.wait(seconds, [])
        elif line["builtin"] or line["refused"]:
            self.system.run(seconds)
        else:
            self.system.run_command(lambda: self._type_line(line, signs), seconds)

        if line["line"] == "test":
            self._play_actions(actions, line["end"] - PROBE_S)
            self.system.compare_test(line, self.has_passed)
        else:
            self._play_actions(actions, line["end"])
            self.system.compare_line(line)
