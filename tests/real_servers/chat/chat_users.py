"""Starts users.js, and reads what its users experience."""
import json
import subprocess
from dataclasses import asdict, dataclass
from pathlib import Path

from hosts import Namespace
from outcomes import Event
from workspace import LOOPBACK, expect


@dataclass(frozen=True)
class Load:
    count: int = 24
    room_size: int = 6
    interval_s: float = 5
    browsers: int = 0  # So many of the users open the page in Chromium.


class Users:
    """They run on nginx's host, because the page needs HTTPS anywhere else."""

    def __init__(self, host: Namespace, modules: Path, load: Load) -> None:
        self.workspace = host.workspace
        self._events: list[Event] = []
        self._partial_line = b""
        path = self.workspace.write("events.log", "")
        self._file = self.workspace.enter_context(path.open("rb"))

        settings = {**asdict(load), "origin": f"http://{LOOPBACK}:8080", "modules": str(modules), "events": str(path)}
        self.process = self.workspace.start(*host.wrapper, "node", Path(__file__).with_name("users.js"), json.dumps(settings), stdin=subprocess.PIPE,
                                            env={**self.workspace.environment, "TMPDIR": str(self.workspace.folder)})
        self.workspace.wait_for_output(self.process, "^typing$")

    def events(self, *kinds: str) -> list[Event]:
        expect(self.process.running(), f"the users ended:\n{self.process.output()[-3000:]}")
        *lines, self._partial_line = (self._partial_line + self._file.read()).split(b"\n")
        self._events += [Event(**json.loads(line)) for line in lines]
        return [event for event in self._events if not kinds or event.kind in kinds]

    def stop_typing(self) -> None:
        self.process.write("\n")
        self.workspace.wait_for_output(self.process, "^quiet$")
