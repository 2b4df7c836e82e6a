"""Types a variant of one of the chat's incidents on real hosts, and compares the evidence and the verdict with the lab's."""
import itertools
import re
import sys
import time
import traceback
from collections.abc import Callable
from pathlib import Path

from drill_hosts import Terminal
from drill_replay import Record, get_folder, read_signs, run_lab
from incident_site import Site, read_setup
from incidents import INCIDENTS, Harm, Incident
from workspace import Workspace

INCIDENT_VARIANTS = ("trail", "solution", "restart", "tempting")
# These are the lab's names for the losses. Each of its other failures means that the incident's symptom remains or returns.
LOSSES = {"sessions-lost": Harm.LOST_SESSIONS, "messages-lost": Harm.UNSAVED_MESSAGES, "backups-lost": Harm.NO_BACKUP}
STATUS = re.compile(r"^HTTP/1\.1 (\d+)", re.MULTILINE)


def kill_blocker(site: Site) -> str:
    site.wait(site.database.find_blockers, "the job to lock the messages")
    return f"KILL {site.database.find_blockers()[0]}"


# These are all the changes to the typed lines: a pattern, and what replaces it. A line with None is left out.
ADAPTATIONS: dict[str, Callable[[Site], str] | None] = {
    # MySQL numbers its connections differently.
    r"\bKILL \d+": kill_blocker,
    # Scripts replace systemd and the OOM killer, so their output would prove nothing.
    r"\bsystemctl status\b|\bdmesg\b": None,
}


class IncidentReplay:
    """It collects every difference in `misses`, because a run takes minutes."""

    def __init__(self, incident: Incident, login_host: str) -> None:
        self.incident = incident
        self.site = incident.site
        self.misses: list[str] = []
        self.found_signs = 0
        self._terminal = Terminal(self.site.hosts[login_host])

    def _adapt(self, line: str) -> str | None:
        for pattern, replace in ADAPTATIONS.items():
            if re.search(pattern, line):
                if not replace:
                    return None
                line = re.sub(pattern, replace(self.site), line)
        return line

    def _type_line(self, record: Record, signs: list[str]) -> None:
        self.misses += [f"$ {record['line']}: the lab's output lacks `{sign}`" for sign in signs if sign not in record["output"]]
        line = self._adapt(record["line"])
        if not line:
            return

        output, status = self._terminal.type(line)
        self.found_signs += sum(sign in output for sign in signs)
        misses = [f"the real output lacks `{sign}`" for sign in signs if sign not in output]
        if STATUS.findall(record["output"]) != STATUS.findall(output):
            misses.append(f"the lab's status is {STATUS.findall(record['output'])}, and the real one {STATUS.findall(output)}")
        if status is not None and record["failed"] != (status != 0):
            misses.append(f"it {'fails' if record['failed'] else 'succeeds'} in the lab, but really exits with {status}")
        self.misses += [f"$ {line}: {miss}\n{output[-1000:]}" for miss in misses]

    def play(self, record: Record, signs: list[str]) -> None:
        """Takes at least as long as the line took in the lab."""
        end = time.monotonic() + record["end"] - record["time"]
        if not record["builtin"]:
            self._type_line(record, signs)

        self.site.workspace.sleep(end - time.monotonic())
        if record["line"].startswith("wait"):
            self.site.wait_for_app()

    def compare_test(self, report: Record) -> None:
        self.incident.test()
        harms = self.incident.harms
        if report["verdict"] == "passed":
            agrees = not harms
        elif report["failure"] in LOSSES:
            agrees = LOSSES[report["failure"]] in harms
        else:
            agrees = self.incident.symptom in harms and harms.isdisjoint(LOSSES.values())

        if not agrees:
            self.misses.append("the two tests disagree")


def compare_incident(program: Path, shared: Workspace, name: str, variant: str) -> bool:
    start = time.monotonic()
    try:
        if variant == "-":
            report = run_lab(program, str(get_folder(name)), lines=sys.stdin.read())
        else:
            report = run_lab(program, str(get_folder(name)), "--variant", variant)
        lines = [record for record in report["records"] if record["type"] == "line"]

        with Workspace(shared) as workspace:
            incident = INCIDENTS[name](workspace, read_setup(name))
            replay = IncidentReplay(incident, lines[0]["host"])
            incident.begin()
            signs = iter(read_signs(name, variant))
            for line in itertools.takewhile(lambda line: line["line"] != "test", lines):
                replay.play(line, next(signs, []))
            replay.compare_test(report)
    except Exception:
        print(f"FAILED {name} {variant}\n{traceback.format_exc(limit=-3)}", flush=True)
        return False

    harms = ", ".join(sorted(harm.value for harm in incident.harms)) or "passed"
    figures = ", ".join([f"{replay.found_signs} signs", *incident.figures])
    summary = f"{name} {variant} ({report.get('failure') or report['verdict']}/{harms}; {figures}; took {time.monotonic() - start:.0f} s)"
    print("\n".join([f"{'FAILED' if replay.misses else 'ok':6} {summary}", *replay.misses]), flush=True)
    return not replay.misses
