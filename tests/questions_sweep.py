#!/usr/bin/env python3
"""Tries seeded numbers in the fields of the built-in questions, and checks that each answer agrees with its own cells.

With --full, the numbers include the ends of every range, and each load that keeps up is run for five more minutes.
"""
import argparse
import json
import math
import random
import re
import subprocess
import sys
from collections.abc import Callable, Iterator
from typing import Any

Numbers = dict[str, int]
Answer = dict[str, Any]

MS, SECOND, MIB, GIB = 10**6, 10**9, 2**20, 2**30
UNITS = {"ram": "B", "every": "ns", "write": "ns", "data": "B", "value": "B", "disk": "B", "roundtrip": "ns"}
RANGES = {
    "chat": {"online": (2, 200_000), "cores": (1, 32), "ram": (GIB, 128 * GIB), "every": (SECOND, 600 * SECOND),
             "write": (MS, 100 * MS), "room": (1, 1000)},
    "size": {"data": (10**8, 64 * 10**9), "ram": (512 * MIB, 256 * GIB), "writes": (10, 50_000), "value": (100, 10_000),
             "disk": (5 * 10**7, 5 * 10**9)},
    "reuse": {"roundtrip": (200_000, 400 * MS), "requests": (1, 10_000)},
}
# These upper ends keep a run of the tests short.
QUICK_MAX = {"online": 6000, "cores": 2, "ram": 2 * GIB, "data": 10**9, "writes": 5000, "requests": 100}
EXPERIMENTS = {"chat": "websocket", "size": "persistence", "reuse": "keep-alive"}
SOAK_MAX_DELIVERIES = 12_000_000


def ask(program: str, question: str, numbers: Numbers) -> Answer:
    words = [f"{name}={value}{UNITS.get(name, '')}" for name, value in numbers.items()]
    command = [program, "--lang", "en", "explore", EXPERIMENTS[question], "--question", question, "--json", *words]
    answer: Answer = json.loads(subprocess.check_output(command))
    return answer


def get_cell(answer: Answer, option: str, column: str) -> Answer:
    cells: list[Answer] = next(each["cells"] for each in answer["options"] if each["name"] == option)
    return cells[[each["name"] for each in answer["columns"]].index(column)]


def check_chat(answer: Answer, roomier: Answer, numbers: Numbers) -> Iterator[str]:
    advice = {"defaults": "keep Spring's defaults", "threads": "more handler threads", "limits": "raise the connection limit",
              "uncompressed": "make all three changes"}
    passing = [option for option in advice if not get_cell(answer, option, "load")["failure"]]
    if (advice[passing[0]] if passing else "use more servers.") not in answer["answer"]:
        yield f"the first row that keeps up is {passing[:1]}"
    for option in advice:
        limit = get_cell(answer, option, "limit")["value"]
        if (limit >= numbers["online"]) != (option in passing):
            yield f"the verdict of {option} contradicts its limit of {limit}"
        if get_cell(roomier, option, "limit")["value"] < limit:
            yield f"more RAM lowers the limit of {option} from {limit} to {get_cell(roomier, option, 'limit')['value']}"


def check_size(answer: Answer, roomier: Answer, numbers: Numbers) -> Iterator[str]:
    row = next(each["cells"] for each in answer["options"] if each["name"] == "aof")
    if answer["answer"].startswith("Turn on") and any(cell["failure"] for cell in row):
        yield "the recommended row has a failure"
    if ("RAM" in answer["answer"].partition(".")[0]) != get_cell(answer, "aof", "ram")["failure"]:
        yield "the advice about RAM contradicts the row"
    if numbers["data"] > numbers["ram"] and not get_cell(answer, "none", "ram")["failure"]:
        yield "the data fits into less RAM than it needs"
    for option in answer["options"]:
        if get_cell(roomier, option["name"], "ram")["failure"] > get_cell(answer, option["name"], "ram")["failure"]:
            yield f"{option['name']} fails only with more RAM"


def check_reuse(answer: Answer, _: Answer, numbers: Numbers) -> Iterator[str]:
    runs_out = get_cell(answer, "off", "ports")["failure"]
    if runs_out != ("run out of ports" in answer["answer"]):
        yield "the sentence about ports contradicts the row"
    if not 450 < numbers["requests"] < 480 and runs_out != (numbers["requests"] >= 480):
        yield "28,232 ports last for about 470 connections a second"
    if not get_cell(answer, "on", "failed")["failure"] or get_cell(answer, "idle", "failed")["failure"]:
        yield "the warning's failure does not happen, or its remedy does not work"


CHECKS: dict[str, Callable[[Answer, Answer, Numbers], Iterator[str]]] = {"chat": check_chat, "size": check_size, "reuse": check_reuse}


def soak_limits(program: str, answer: Answer, numbers: Numbers) -> Iterator[str]:
    """Runs each row's script at its limit, which is the highest load that keeps up, without the search's shortcuts."""
    for option in answer["options"]:
        users = get_cell(answer, option["name"], "limit")["value"]
        if not users or users * min(users, numbers["room"]) * 300 * SECOND / numbers["every"] > SOAK_MAX_DELIVERIES:
            print(f"    {option['name']} at {users} users: not soaked")
            continue
        script = get_cell(answer, option["name"], "load")["script"]
        connected_s = 1 + math.ceil(users / min(2000, 200 * numbers["cores"]))
        script = re.sub(r"people=\d+", f"people={users}", re.sub(r"(?m)^run .*\n", "", script))
        script = re.sub(r"(?m)^at \S+ (set crowd send=(?!0/s))", rf"at {connected_s}s \1", script)
        script += f"run {connected_s + 300}s\nexpect crowd.connections == {users}\nexpect crowd.latency_p99 <= 200ms\nprint crowd.latency_p99\n"
        run = subprocess.run([program, "run", "-"], input=script, capture_output=True, text=True, check=False)
        print(f"    {option['name']} at {users} users: {re.findall(r'latency_p99 (.*)', run.stdout)[-1:]}")
        if run.returncode:
            yield f"{option['name']} does not last at {users} users: {run.stderr[:200]}"


def draw_numbers(source: random.Random, question: str, is_full: bool) -> Numbers:
    numbers = {}
    for name, (low, high) in RANGES[question].items():
        high = high if is_full else min(high, QUICK_MAX.get(name, high))
        inside = round(math.exp(source.uniform(math.log(low), math.log(high))))
        numbers[name] = source.choices([low, inside, high], [1, 4, 1])[0]
    return numbers


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("questions", nargs="*", default=list(RANGES))
    parser.add_argument("--full", action="store_true")
    parser.add_argument("--cases", type=int, default=2)
    parser.add_argument("--seed", type=int, default=1)
    arguments = parser.parse_args()
    failures = 0
    for question in arguments.questions:
        source = random.Random(f"{question} {arguments.seed}")
        ranges = RANGES[question]
        ends = [{name: ends[end] for name, ends in ranges.items()} for end in ((0, 1) if arguments.full else (0,))]
        for numbers in ends + [draw_numbers(source, question, arguments.full) for _ in range(arguments.cases)]:
            answer = roomier = ask(arguments.program, question, numbers)
            print(f"{question} {answer['conditions']}\n    {answer['answer']}", flush=True)
            if "ram" in numbers and numbers["ram"] < ranges["ram"][1]:
                more_ram = min(ranges["ram"][1], round(numbers["ram"] * source.uniform(1.02, 2)))
                roomier = ask(arguments.program, question, numbers | {"ram": more_ram})
            mistakes = list(CHECKS[question](answer, roomier, numbers))
            if arguments.full and question == "chat":
                mistakes += soak_limits(arguments.program, answer, numbers)
            for mistake in mistakes:
                print(f"FAILED: {mistake}", flush=True)
            failures += len(mistakes)
    print(f"{failures} mistakes")
    return int(failures > 0)


if __name__ == "__main__":
    sys.exit(main())
