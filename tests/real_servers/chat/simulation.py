#!/usr/bin/env python3
"""Plays the cases of ./check chat on examples/chat/chat.lab.

With the program as its argument, it compares the lab with recorded.tsv, and requires each broken design to score worse than the cured one.
"""
import csv
import json
import math
import subprocess
import sys
import tempfile
from collections import defaultdict
from dataclasses import dataclass, field
from pathlib import Path

HERE = Path(__file__).resolve().parent
WORLD = HERE.parents[2] / "examples/chat/chat.lab"
STEP_S = 0.5
ALERTS = {"ChatBacklog": "backlog", "ChatSlow": "slow", "ChatDown": "down"}
METRICS = ["users.offline", "users.missed", "users.recovered", "users.overdue", "users.availability", "users.deliveries",
           *(f"{name}.pages" for name in ALERTS.values())]


@dataclass(frozen=True)
class Scenario:
    faults: dict[int, str]  # The keys are the seconds after the first fault.
    settings: tuple[str, ...] = ()
    repairs: dict[int, str] = field(default_factory=dict)
    length_s: int = 60


DEPLOY = {0: "restart chat-a clean", 20: "restart chat-b clean"}
KILL, SILENT_CHAT, SILENT_REDIS = {0: "kill chat-a"}, {0: "power-cut chat-1"}, {0: "power-cut redis-1"}
SLOW = {0: 'edit send replace insert "insert messages id time=1s catch duplicate-key return ok"'}
NO_HEARTBEATS = ("chat-a.heartbeat=off", "chat-b.heartbeat=off")
NO_KEEPALIVE = ("chat-a.so_keepalive=no", "chat-b.so_keepalive=no")
NO_GAPS = ("users.catch_up=no",)

SCENARIOS = {
    "deploy": Scenario(DEPLOY, length_s=130),
    "kill": Scenario(KILL),
    "silent-chat": Scenario(SILENT_CHAT),
    "chromium": Scenario(SILENT_CHAT),
    "silent-redis": Scenario(SILENT_REDIS),
    "redis-reboot": Scenario(SILENT_REDIS, repairs={20: "power-on redis-1"}),
    "redis-quick-reboot": Scenario(SILENT_REDIS, repairs={2: "power-on redis-1"}),
    "no-heartbeats": Scenario(SILENT_CHAT, NO_HEARTBEATS),
    "no-keepalive": Scenario(SILENT_REDIS, NO_KEEPALIVE),
    "no-keepalive-reboot": Scenario(SILENT_REDIS, NO_KEEPALIVE, repairs={20: "power-on redis-1"}),
    "no-gaps": Scenario(DEPLOY, NO_GAPS, length_s=130),
    "no-gaps-kill": Scenario(KILL, NO_GAPS),
    "slow-light": Scenario(SLOW, ("users.connections=2", "users.room=2", "users.send=0.05/s"), length_s=130),
    "slow-heavy": Scenario(SLOW, ("users.connections=150", "users.send=0.4/s"), length_s=130),
}
CURES = {"no-heartbeats": "silent-chat", "no-keepalive": "silent-redis", "no-keepalive-reboot": "redis-reboot", "no-gaps": "deploy",
         "no-gaps-kill": "kill"}


@dataclass(frozen=True)
class Simulated:
    recovery_s: float  # The time from a fault until everyone gets pushes again, or infinity.
    missed: float
    availability: float
    alerts: set[str]


def set_options(scenario):
    return [word for setting in scenario.settings for word in ("--set", setting)]


def sample(program, scenario):
    """Returns the metrics at every step, starting at the first fault."""
    lines = [WORLD.read_text(), "watch " + " ".join(METRICS), "run 1s"]
    lines += [f"after {after_s}s {command}" for after_s, command in (scenario.faults | scenario.repairs).items()]
    lines += [f"run {scenario.length_s}s"]
    with tempfile.TemporaryDirectory() as folder:
        script = Path(folder, "chat.lab")
        script.write_text("\n".join(lines) + "\n")
        table = subprocess.run([program, "run", script, "--csv", "--every", f"{STEP_S}s", *set_options(scenario)],
                               text=True, capture_output=True, check=True).stdout

    steps = defaultdict(dict)
    for row in csv.DictReader(table.splitlines()):
        steps[row["time_s"]][row["metric"]] = float(row["value"] or 0)
    return list(steps.values())[-int(scenario.length_s / STEP_S) - 1:]


def simulate(program, name):
    scenario = SCENARIOS[name]
    rows = sample(program, scenario)
    unpushed = [row["users.missed"] + row["users.recovered"] + row["users.overdue"] for row in rows]
    pushed = [row["users.deliveries"] - row["users.recovered"] for row in rows]
    disturbed = [index for index in range(1, len(rows)) if rows[index]["users.offline"] or unpushed[index] > unpushed[index - 1]]

    # As in outcomes.py, a disturbance ends with the next push, which must follow the step in which the last user returns.
    recovery_s = 0
    for index in disturbed:
        start = index + bool(rows[index]["users.offline"])
        end_s = next((later * STEP_S for later in range(start + 1, len(rows)) if pushed[later] > pushed[start]), math.inf)
        recovery_s = max(recovery_s, end_s - max(fault_s for fault_s in scenario.faults if fault_s < index * STEP_S))

    last = rows[-1]
    return Simulated(recovery_s, last["users.missed"], last["users.availability"], {rule for rule, alert in ALERTS.items() if last[f"{alert}.pages"]})


def find_difference(name, lab, survived, recovery_s, pages_for_latency):
    """Returns how the lab differs from a real run, or None."""
    if ("ChatSlow" in lab.alerts) != pages_for_latency:
        return "ChatSlow fires in only one of them"
    if SCENARIOS[name].faults is SLOW:
        return None  # The real run repairs the database when the alert fires.
    if (lab.recovery_s <= 45 and lab.missed == 0) != survived:
        return "only one of them survives"
    if lab.recovery_s != recovery_s and (math.isinf(recovery_s) or abs(lab.recovery_s - recovery_s) > max(3, 0.3 * recovery_s)):
        return f"the lab recovers after {lab.recovery_s} s, and the real chat after {recovery_s} s"
    return None


def find_spofs(program, settings):
    command = [program, "spof", WORLD, "--json", *set_options(Scenario({}, settings))]
    parts = json.loads(subprocess.run(command, capture_output=True, check=False).stdout)["parts"]
    assert all(part["availability"] <= 100 for part in parts), parts
    return {part["part"] for part in parts for fault in part["faults"] if fault["fault"] == "power-cut" and fault["spof"]}


def main(program):
    results = {name: simulate(program, name) for name in SCENARIOS}
    for name, lab in results.items():
        print(name, lab)

    for row in csv.DictReader((HERE / "recorded.tsv").read_text().splitlines(), delimiter="\t"):
        difference = find_difference(row["case"], results[row["case"]], row["survived"] == "yes", float(row["recovery_s"]), row["ChatSlow"] == "yes")
        assert difference is None, f"{row['case']}: {difference}"
    for broken, cured in CURES.items():
        assert results[broken].availability < results[cured].availability and results[broken].missed > results[cured].missed, broken

    assert find_spofs(program, ()) == {"nginx", "db"}
    assert find_spofs(program, NO_HEARTBEATS) == {"nginx", "db", "chat-a", "chat-b"}
    assert find_spofs(program, NO_KEEPALIVE) == {"nginx", "db", "redis"}


if __name__ == "__main__":
    main(sys.argv[1])
