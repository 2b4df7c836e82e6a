#!/usr/bin/env python3
"""safe_holds.py PROGRAM [COUNT [SEED]]: generates pairs of routes, and asks the stepper for a verdict on each.

Whenever it is safe, plain runs of the two requests at random offsets must keep the invariant, also if
they stall between any two lines for longer than a lock's wait or lease.
"""
import json
import random
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

RUNS_PER_PAIR = 8
GUARDS = ("none", "transaction", "row", "local", "redis", "version", "atomic", "random", "gives-up", "ignores-timeout", "lease", "fenced")


def draw_route(dice, guard, amount):
    """Returns code that takes `amount` from a row unless too little is left."""
    check = f"if n >= {amount} update t 1 = "
    write = check + dice.choice((f"n - {amount}", f"value - {amount}"))
    plain = f"n = select t 1; {write}"
    waits = f"lock x{dice.choice(('', ' in db', ' in redis'))} wait={dice.randint(1, 2)}s"
    leases = f"lock x in redis lease={dice.randint(1, 2)}s"
    return {"none": plain,
            "transaction": f"begin; {plain}; commit",
            "row": f"begin; n = select t 1 for update; {write}; commit",
            "local": f"lock x; {plain}; unlock x",
            "redis": f"lock x in redis{dice.choice(('', ' wait=0s'))}; {plain}; unlock x",
            "gives-up": f"{waits}{dice.choice(('', ' catch lock-timeout return busy'))}; {plain}; unlock x",
            "ignores-timeout": f"{waits} catch lock-timeout; {plain}; unlock x",
            "lease": f"{leases}; {plain}; unlock x",
            "fenced": f"{leases}; {plain} where value == n; unlock x",
            "version": f"n = select t 1; {write} where value == n",
            "atomic": f"update t 1 = value - {amount} where value >= {amount}",
            "random": f"k = random(2); n = select t k; if n >= {amount} update t k = n - {amount}"}[guard]


def draw_pair(dice):
    """Returns the world, the server of each request, and the clients' TLS version."""
    database, stock = dice.choice(("mysql", "postgres")), dice.randint(3, 90)
    tls = dice.choice(("no", "no", "no", "1.2", "1.3"))
    lines = ["machine apps", "machine data", "machine spare", f"network latency={dice.choice((100, 500))}us",
             f"add {database} db on data transaction_isolation={dice.choice(('read-committed', 'repeatable-read'))}",
             "add store redis on data", f"add table t on db rows=2 value={stock}", "add server inner on apps"]
    reads = ""
    if dice.random() < 0.2:
        lines.append(f"add {database} copy on spare replicaof=db")
        reads = "read_from=copy"
    lines += [f"add server {name} on apps tls={tls} {reads}" for name in ("s1", "s2")]
    guard, is_called = dice.choice(GUARDS), dice.random() < 0.15
    for name in "ab":
        code = draw_route(dice, guard if dice.random() < 0.8 else dice.choice(GUARDS), dice.randint(1, stock))
        if is_called:
            lines.append(f'route called-{name} "{code}"')
            code = f"call inner called-{name}"
        lines.append(f'route {name} "{code}"')
    return lines, ("s1", dice.choice(("s1", "s1", "s2"))), tls


def add_stalls(dice, line):
    """Puts sleeps between the lines of a route."""
    if not line.startswith("route "):
        return line
    first, *rest = line.split("; ")
    return first + "".join(f"; sleep {dice.choice((1, 2500))}ms" * (dice.random() < 0.6) + f"; {step}" for step in rest)


def run(program, path, lines, command, *options):
    path.write_text("\n".join(lines) + "\n")
    done = subprocess.run([program, command, path, *options], capture_output=True, encoding="utf-8")
    assert done.returncode in (0, 1), path.read_text() + done.stderr
    return done


def check_pair(program, path, seed):
    """Returns the verdict, or "refuted" after printing a run that contradicts it."""
    dice = random.Random(seed)
    world, servers, tls = draw_pair(dice)
    invariants = ("t.min >= 0", "t.lost_updates == 0")
    race = [f"request A {servers[0]} a", f"request B {servers[1]} b", *(f"invariant {text}" for text in invariants)]
    (row,) = json.loads(run(program, path, world + race, "explore", "--json").stdout)["rows"]
    # Version 0.9.0 has no verdict, and presents a search without findings as safe.
    verdict = row.get("verdict", "unsafe" if row["broken"] or row["deadlocks"] else "safe")
    for index in range(2 * RUNS_PER_PAIR if verdict == "safe" else 0):
        played = [add_stalls(dice, line) for line in world] if index % 2 else world
        lines = [f"seed {dice.randint(1, 9999)}", *played, "machine phones"]
        spread_us = dice.choice((100, 2000, 10000))
        for name, server in zip("ab", servers):
            lines += [f"add client user-{name} on phones to={server} route={name} rate=0/s tls={tls} timeout=1min",
                      f"at {1000000 + dice.randrange(spread_us)}us rush user-{name} 1 within 1us"]
        lines += ["run 30s" if index % 2 else "run 2s", *(f"expect {text}" for text in (*invariants, "a.runs == 1", "b.runs == 1"))]
        done = run(program, path, lines, "run", "--quiet")
        if done.returncode:
            print(f"Pair {seed} is called safe, but this run fails:\n{path.read_text()}{done.stdout}{done.stderr}")
            return "refuted"
    return verdict


def main(program, count=40, seed=1):
    with tempfile.TemporaryDirectory() as folder:
        tally = Counter(check_pair(program, Path(folder, "pair.lab"), int(seed) + i) for i in range(int(count)))
    print(dict(tally))
    # A stepper that never says safe would pass without a single run.
    return int(tally["refuted"] > 0 or tally["safe"] < int(count) // 5)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
