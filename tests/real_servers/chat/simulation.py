#!/usr/bin/env python3
"""Plays the cases of ./check chat on examples/chat/chat.lab.

With the program as its argument, it compares the lab with recorded.tsv, and requires each broken design to score worse than the cured one.
"""
import csv
import json
import math
import re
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
METRICS = ["users.offline", "users.missed", "users.recovered", "users.overdue", "users.availability", "users.deliveries", "users.late", "users.latency_max",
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
# Without these, only a later push reveals a gap.
NO_FETCHES = ("users.catch_up_on_ack=no", "users.catch_up_interval=off")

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
    "pushes-only": Scenario(SILENT_REDIS, NO_KEEPALIVE + NO_FETCHES),
    "pushes-only-reboot": Scenario(SILENT_REDIS, NO_KEEPALIVE + NO_FETCHES, repairs={20: "power-on redis-1"}),
    "no-gaps": Scenario(DEPLOY, NO_GAPS, length_s=130),
    "no-gaps-kill": Scenario(KILL, NO_GAPS),
    "slow-light": Scenario(SLOW, ("users.connections=2", "users.room=2", "users.send=0.05/s"), length_s=130),
    "slow-heavy": Scenario(SLOW, ("users.connections=150", "users.send=0.4/s"), length_s=130),
    "patient-sentinels": Scenario(SILENT_REDIS, ("users.connections=40", *(f"s{n}.down-after-milliseconds=18000" for n in (1, 2, 3)))),
    "slow-heartbeats": Scenario(SILENT_CHAT, ("users.connections=40", "users.heartbeat=16s", "users.retry_delay=2s"), length_s=80),
    "kill-both": Scenario({0: "kill redis\nafter 0s kill chat-a"}),
    "frozen-chat": Scenario({0: "pause chat-a"}, length_s=130),
    "frozen-mysql": Scenario({0: "pause db for 20s"}),
    "mysql-restart": Scenario({0: "kill db"}, repairs={16: "start db"}),
    "frozen-redis": Scenario({0: "pause redis for 40s"}),
}
# These cases are not in ./check chat. Each was measured on the real example, and names the figure of Simulated that it measured.
MEASURED_S = {
    "patient-sentinels": ("recovery_s", 27),
    "slow-heartbeats": ("recovery_s", 51),
    "kill-both": ("recovery_s", 11),
    "frozen-chat": ("offline_s", 74),
    "frozen-mysql": ("recovery_s", 41),
    "mysql-restart": ("recovery_s", 39),
    "frozen-redis": ("delay_s", 4),
}
CURES = {"no-heartbeats": "silent-chat", "pushes-only": "silent-redis", "pushes-only-reboot": "redis-reboot", "no-gaps": "deploy",
         "no-gaps-kill": "kill"}


@dataclass(frozen=True)
class Simulated:
    recovery_s: float  # The time from a fault until everyone gets pushes again, or infinity.
    missed: float
    availability: float
    alerts: set[str]
    offline_s: float  # The time until the last user has reconnected.
    delay_s: float  # The longest time until a message was shown.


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

    # A late delivery disturbs its user until it arrives, even if others are chatting again.
    for index in range(1, len(rows)):
        if rows[index]["users.late"] > rows[index - 1]["users.late"]:
            recovery_s = max(recovery_s, index * STEP_S - max(fault_s for fault_s in scenario.faults if fault_s < index * STEP_S))

    last = rows[-1]
    alerts = {rule for rule, alert in ALERTS.items() if last[f"{alert}.pages"]}
    offline_s = max(((index + 1) * STEP_S for index, row in enumerate(rows) if row["users.offline"]), default=0)
    return Simulated(recovery_s, last["users.missed"], last["users.availability"], alerts, offline_s, last["users.latency_max"] / 1e9)


def agrees(lab_s, real_s):
    return lab_s == real_s or (math.isfinite(real_s) and abs(lab_s - real_s) <= max(3, 0.3 * real_s))


def find_difference(name, lab, survived, recovery_s, pages_for_latency):
    """Returns how the lab differs from a real run, or None."""
    if ("ChatSlow" in lab.alerts) != pages_for_latency:
        return "ChatSlow fires in only one of them"
    if SCENARIOS[name].faults is SLOW:
        return None  # The real run repairs the database when the alert fires.
    if (lab.recovery_s <= 45 and lab.missed == 0) != survived:
        return "only one of them survives"
    if not agrees(lab.recovery_s, recovery_s):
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
    for name, (figure, real_s) in MEASURED_S.items():
        assert agrees(getattr(results[name], figure), real_s), f"{name}: the real chat's {figure} is {real_s}"
    for broken, cured in CURES.items():
        assert results[broken].availability < results[cured].availability and results[broken].missed > results[cured].missed, broken

    assert find_spofs(program, ()) == {"nginx", "db"}
    assert find_spofs(program, NO_HEARTBEATS) == {"nginx", "db", "chat-a", "chat-b"}
    # Users who send find their gaps without any push, so they keep chatting.
    assert find_spofs(program, NO_KEEPALIVE) == {"nginx", "db"}
    assert find_spofs(program, NO_KEEPALIVE + NO_FETCHES) == {"nginx", "db", "redis"}
    report = subprocess.run([program, "--lang", "en", "spof", WORLD], text=True, capture_output=True, check=False).stdout
    assert re.search(r"^redis +- +hang +100% .*pushes fail, but users fetch the messages$", report, re.M), report


if __name__ == "__main__":
    main(sys.argv[1])
