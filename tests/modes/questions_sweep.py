#!/usr/bin/env python3
"""Tries seeded numbers in the fields of the built-in questions, and checks the facts in each answer's JSON.

Each set of numbers is asked again with more of one resource, or with less load, and nothing may get worse.
Without options, only a few cheap cases run.
"""
import argparse
import json
import math
import random
import re
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, NamedTuple

Numbers = dict[str, int]
Json = dict[str, Any]

MS, SECOND, MIB, GIB = 10**6, 10**9, 2**20, 2**30
FOLDER = Path(__file__).resolve().parents[2] / "lessons/experiments/questions"
SCALES = {"": 1, "ms": MS, "s": SECOND, "B": 1, "KB": 10**3, "MB": 10**6, "GB": 10**9, "MiB": MIB, "GiB": GIB}
UNITS = {"ram": "B", "every": "ns", "write": "ns", "data": "B", "value": "B", "disk": "B", "roundtrip": "ns"}
# The value size has no easier direction, because smaller values mean more keys.
EASIER_IF_HIGHER = {"cores", "ram", "every", "disk"}
EASIER_IF_LOWER = {"online", "write", "room", "data", "writes", "roundtrip", "requests"}
CHAT_BLOCKS = {"handlers": "stomp-threads", "cache": "stomp-cache", "connections": "tomcat-connections", "heap": "jvm-heap",
               "pool": "hikari-pool", "compression": "websocket-no-compression"}
SATURATED_PERCENT = 80
SOAK_MAX_DELIVERIES = 12_000_000


def get_cells(answer: Json, option: str) -> dict[str, Json]:
    return {cell["column"]: cell for each in answer["options"] if each["name"] == option for cell in each["cells"]}


def list_options(answer: Json) -> list[str]:
    return [option["name"] for option in answer["options"]]


def get_precision(limit: int) -> int:
    """The search tries only numbers with two significant digits."""
    return int(10 ** max(0, len(str(limit)) - 2))


def check_bottleneck(option: str, cell: Json) -> Iterator[str]:
    cause, use = cell.get("cause"), cell["utilization_percent"]
    if cause not in (None, "bursts") and use.get(cause, 0) < SATURATED_PERCENT:
        yield f"{option} blames {cause}, but its utilization is {use}"
    if cause is None and (cell["failure"] or (cell["column"] == "limit" and cell["value"] < 200_000)):
        yield f"nothing explains the {cell['column']} of {option}"


def check_chart(answer: Json) -> Iterator[str]:
    limits = answer["chart"]["limits"]
    if limits[0]["value"] != get_cells(answer, "defaults")["limit"]["value"]:
        yield "the lowest bar is not the limit of the defaults"
    for lower, higher in zip(limits, limits[1:]):
        if lower["value"] >= higher["value"] or not lower["highlights"]:
            yield f"no setting raises the limit of {lower['value']} to {higher['value']}"


def check_chat(answer: Json, numbers: Numbers) -> Iterator[str]:
    online = numbers["online"]
    yield from check_chart(answer)
    for option in list_options(answer):
        load, limit = get_cells(answer, option).values()
        yield from check_bottleneck(option, load)
        yield from check_bottleneck(option, limit)
        if load["failure"] != (limit["value"] < online) or load["good"] != (limit["servers"] == 1):
            yield f"the verdict of {option} contradicts its limit of {limit['value']}"
        if limit["servers"] and 3 * online > 2 * limit["servers"] * limit["value"]:
            yield f"{limit['servers']} servers of {option} do not leave a third free"
        if load["good"] and not get_cells(answer, answer["recommended"])["load"]["good"]:
            yield f"{option} is enough, but the recommended row is not"
    for option in answer["options"]:
        for cap in re.findall(r"max-connections: (.*)", option["settings"]):
            if int(cap) > max(8192, get_cells(answer, option["name"])["limit"]["value"]):
                yield f"{option['name']} accepts {cap} connections, which is more than it holds"
    changed = set(re.findall(r"(\w+)=", get_cells(answer, "needed")["load"]["changes"]))
    blocks = {step["block"] for option in answer["options"] if option["name"] == "needed" for step in option["steps"]}
    if blocks != {block for setting, block in CHAT_BLOCKS.items() if setting in changed}:
        yield f"the copied settings are {sorted(blocks)}, but others were simulated"
    if (answer["recommended"] == "defaults") != get_cells(answer, "defaults")["load"]["good"]:
        yield "the recommendation contradicts the verdict of the defaults"


def compare_chat(answer: Json, easier: Json) -> Iterator[str]:
    for option in list_options(answer):
        before, after = (get_cells(each, option)["limit"] for each in (answer, easier))
        # An easier load needs fewer changes, so this row's limit may fall, but its servers must not rise.
        if option == "needed":
            if before["servers"] and after["servers"] and after["servers"] > before["servers"]:
                yield f"the servers rise from {before['servers']} to {after['servers']}"
        elif after["value"] < before["value"] - get_precision(before["value"]):
            yield f"the limit of {option} falls from {before['value']} to {after['value']}"


def check_size(answer: Json, numbers: Numbers) -> Iterator[str]:
    if numbers["data"] > numbers["ram"] and not get_cells(answer, "none")["ram"]["failure"]:
        yield "the data fits into less RAM than it needs"
    for option in list_options(answer):
        ram = get_cells(answer, option)["ram"]
        if not ram["failure"] and not ram["tight"] and ram["value"] > 0.9 * numbers["ram"]:
            yield f"{option} leaves no RAM for the OS, but is not tight"
    if answer["recommended"] and get_cells(answer, answer["recommended"])["ram"]["failure"]:
        yield "the recommended row runs out of memory"


def compare_size(answer: Json, easier: Json) -> Iterator[str]:
    for option in list_options(answer):
        if get_cells(easier, option)["ram"]["failure"] > get_cells(answer, option)["ram"]["failure"]:
            yield f"{option} runs out of memory"


def check_reuse(answer: Json, numbers: Numbers) -> Iterator[str]:
    if not 450 < numbers["requests"] < 480 and get_cells(answer, "off")["ports"]["failure"] != (numbers["requests"] >= 480):
        yield "28,232 ports last for about 470 connections a second"
    if not get_cells(answer, "on")["failed"]["failure"]:
        yield "the warning's failure does not happen"
    if any(cell["failure"] for cell in get_cells(answer, "idle").values()):
        yield "the warning's remedy does not work"


def compare_reuse(answer: Json, easier: Json) -> Iterator[str]:
    for option in list_options(answer):
        before, after = get_cells(answer, option), get_cells(easier, option)
        if after["ports"]["failure"] > before["ports"]["failure"]:
            yield f"{option} runs out of ports"
        if after["total"]["value"] > before["total"]["value"]:
            yield f"{option} gets slower"


def check_snapshots(answer: Json, _: Numbers) -> Iterator[str]:
    for option, interval in (("1s", 1), ("60s", 60), ("300s", 300)):
        if get_cells(answer, option)["lost"]["value"] < (interval - 1) * SECOND:
            yield f"{option} loses less than its interval"
    if get_cells(answer, "aof")["lost"]["value"] >= get_cells(answer, "60s")["lost"]["value"]:
        yield "the recommended AOF loses no less than a snapshot every minute"


def compare_snapshots(answer: Json, easier: Json) -> Iterator[str]:
    """Redis checks its save rules in whole seconds, so a loss may vary by that much."""
    for option in list_options(answer):
        before, after = (get_cells(each, option)["lost"]["value"] for each in (answer, easier))
        if after > 1.05 * before + 2 * SECOND:
            yield f"the loss of {option} grows from {before} to {after} ns"


class Question(NamedTuple):
    experiment: str
    check: Callable[[Json, Numbers], Iterator[str]]
    compare: Callable[[Json, Json], Iterator[str]]
    # Each case has its numbers, and the changes that make them easier.
    quick_cases: list[tuple[Numbers, list[Numbers]]]


QUESTIONS = {
    "chat": Question("websocket", check_chat, compare_chat, [
        ({"online": 3000, "cores": 6, "ram": GIB, "every": 60 * SECOND, "write": 5 * MS, "room": 2}, [{"cores": 16}]),
        # A server with many cores must connect more users than an overrun acceptor would, which is about 21,000.
        ({"online": 100, "cores": 16, "ram": 5 * GIB, "every": 60 * SECOND, "write": MS, "room": 5}, []),
        ({"online": 500, "cores": 2, "ram": 4 * GIB, "every": 3 * SECOND, "write": 100 * MS, "room": 4}, [{"write": 80 * MS}])]),
    "size": Question("persistence", check_size, compare_size, [({"data": 10**9, "ram": GIB, "writes": 20}, [{"ram": 2 * GIB}])]),
    "snapshots": Question("persistence", check_snapshots, compare_snapshots, [({"data": 10**8, "writes": 10}, [{"data": 10**7}])]),
    "reuse": Question("keep-alive", check_reuse, compare_reuse, [({"roundtrip": 30 * MS, "requests": 10}, [{"roundtrip": MS}])]),
}


def spell(numbers: Numbers) -> list[str]:
    return [f"{name}={value}{UNITS.get(name, '')}" for name, value in numbers.items()]


def ask(program: str, name: str, numbers: Numbers) -> Json:
    command = [program, "--lang", "en", "explore", QUESTIONS[name].experiment, "--question", name, "--json", *spell(numbers)]
    answer: Json = json.loads(subprocess.check_output(command))
    return answer


def soak_limits(program: str, answer: Json, numbers: Numbers) -> Iterator[str]:
    """Runs each row's script at its limit, which is the highest load that keeps up, without the search's shortcuts."""
    for option in list_options(answer):
        limit = get_cells(answer, option)["limit"]
        users = limit["value"]
        if not users or users * min(users, numbers["room"]) * 300 * SECOND / numbers["every"] > SOAK_MAX_DELIVERIES:
            print(f"    {option} at {users} users: not soaked")
            continue
        connected_s = 1 + math.ceil(users / min(1000, 200 * numbers["cores"]))
        script = re.sub(r"people=\d+", f"people={users}", re.sub(r"(?m)^run .*\n", "", limit["script"]))
        script = re.sub(r"(?m)^at \S+ (set crowd send=(?!0/s))", rf"at {connected_s}s \1", script)
        script += f"run {connected_s + 300}s\nexpect crowd.connections == {users}\nexpect crowd.latency_p99 <= 200ms\n"
        run = subprocess.run([program, "run", "-"], input=script, capture_output=True, text=True, check=False)
        if run.returncode:
            yield f"{option} does not last at {users} users: {run.stderr[:200]}"


def read_ranges(name: str) -> dict[str, list[int]]:
    amount = r"(\d+(?:\.\d+)?)([A-Za-z]*)(?:/s)?"
    return {field: [round(float(low) * SCALES[low_unit]), round(float(high) * SCALES[high_unit])]
            for field, low, low_unit, high, high_unit
            in re.findall(rf"(?m)^field (\w+) .* {amount}\.\.{amount}$", (FOLDER / f"{name}.lab").read_text())}


def draw_case(source: random.Random, ranges: dict[str, list[int]], field_count: int) -> tuple[Numbers, list[Numbers]]:
    numbers, changes = {}, []
    for field, (low, high) in ranges.items():
        inside = round(math.exp(source.uniform(math.log(low), math.log(high))))
        value = numbers[field] = source.choices([low, inside, high], [1, 6, 1])[0]
        factor = source.uniform(1.02, 3)
        if field in EASIER_IF_HIGHER and value < high:
            changes.append({field: min(high, math.ceil(value * factor))})
        if field in EASIER_IF_LOWER and value > low:
            changes.append({field: max(low, math.floor(value / factor))})
    source.shuffle(changes)
    return numbers, changes[:field_count]


def check_case(arguments: argparse.Namespace, name: str, numbers: Numbers, changes: list[Numbers]) -> Iterator[str]:
    question, answer = QUESTIONS[name], ask(arguments.program, name, numbers)
    print(name, *spell(numbers), f"\n    {answer['answer']}", flush=True)
    yield from question.check(answer, numbers)
    for change in changes:
        easier = ask(arguments.program, name, numbers | change)
        for mistake in [*question.check(easier, numbers | change), *question.compare(answer, easier)]:
            yield f"with {' '.join(spell(change))}, {mistake}"
    if arguments.soak and name == "chat":
        yield from soak_limits(arguments.program, answer, numbers)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("questions", nargs="*", default=list(QUESTIONS))
    parser.add_argument("--cases", type=int, default=0, help="draw this many cases from the whole range of every field")
    parser.add_argument("--full", action="store_const", dest="cases", const=30, help="the same as --cases 30")
    parser.add_argument("--fields", type=int, default=6, help="vary at most this many fields of a case")
    parser.add_argument("--soak", action="store_true", help="run each chat limit for five more minutes")
    parser.add_argument("--seed", type=int, default=1)
    arguments = parser.parse_args()
    failures = 0
    for name in arguments.questions:
        source = random.Random(f"{name} {arguments.seed}")
        cases = [draw_case(source, read_ranges(name), arguments.fields) for _ in range(arguments.cases)]
        for numbers, changes in cases or QUESTIONS[name].quick_cases:
            for mistake in check_case(arguments, name, numbers, changes):
                print(f"FAILED: {mistake}", flush=True)
                failures += 1
    print(f"{failures} mistakes")
    return int(failures > 0)


if __name__ == "__main__":
    sys.exit(main())
