"""Compares the lab with a real server, shrinks a script that differs, and describes it."""
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from pathlib import Path

import lab
from scripts import TABLES, Outcome, Record, Result, Script
from workspace import Failure


@dataclass(frozen=True)
class Difference:
    """`turn` is the first turn after which the two differ, and `kind` says how, without any numbers of the script."""

    script: Script
    real: Outcome
    simulated: Outcome | None
    turn: int
    kind: str


def state(result: Result, turn: int) -> str:
    return "waits" if result.ended > turn else f"fails with {result.text[1:]}" if result.text.startswith("!") else "returns"


def first_difference(program: Path, script: Script, real: Outcome) -> Difference | None:
    try:
        simulated = lab.outcome(program, script, real)
    except Failure as failure:
        return Difference(script, real, None, len(real.order), f"the lab fails: {str(failure).splitlines()[0].split(': ', 1)[-1]}")
    pairs = list(zip(real.results, simulated.results))
    differing = [(max(sent, min(theirs.ended, ours.ended)), sent) for sent, (theirs, ours) in enumerate(pairs) if theirs != ours]
    if not differing:
        return None if simulated == real else Difference(script, real, simulated, len(pairs), f"{script.database}: the final rows differ")
    turn, sent = min(differing)
    theirs, ours = (state(result, turn) for result in pairs[sent])
    kind = f"`{script.steps[real.order[sent]].shape()}` {theirs}, but in the lab it {ours}" + " something else" * (theirs == ours)
    return Difference(script, real, simulated, turn, f"{script.database}: {kind}")


def compare(program: Path, record: Record) -> Difference | None:
    """The lab matches if it does, from start to end, what the real server did in one of its runs."""
    differences = []
    for real in record.outcomes:
        difference = first_difference(program, record.script, real)
        if not difference:
            return None
        differences.append(difference)
    return max(differences, key=lambda difference: difference.turn)


def is_valid(script: Script) -> bool:
    """A transaction needs a statement, a list needs its `limit`, and a child row needs its parent."""
    for session in script.sessions():
        steps = [step for step in script.steps if step.session == session]
        listed = ""
        for step in steps:
            if step.key == "list" and step.table != listed:
                return False
            listed = step.table if step.limit else listed
        if not steps[0].table:
            return False
    return bool(script.steps) and all(value in dict(script.parent) for _, value in script.child)


def simplifications(script: Script) -> Iterator[Script]:
    steps = script.steps
    for session in script.sessions():
        yield replace(script, steps=tuple(step for step in steps if step.session != session))
    for index in reversed(range(len(steps))):
        if steps[index].table:
            yield replace(script, steps=steps[:index] + steps[index + 1:])
    yield replace(script, child_option="")
    yield replace(script, catching="")
    for index, step in enumerate(steps):
        yield replace(script, steps=steps[:index] + (replace(step, where="", offset=0),) + steps[index + 1:])


def minimize(program: Path, difference: Difference, measure: Callable[[Script], Record]) -> Difference:
    """Removes whatever the script does not need in order to differ. `measure` runs a script on the real server."""
    tried = {difference.script}
    while difference.simulated:
        for script in filter(is_valid, simplifications(difference.script)):
            if script not in tried and (smaller := compare(program, measure(script))):
                difference = smaller
                tried.add(script)
                break
            tried.add(script)
        else:
            break
    return difference


def describe(difference: Difference) -> str:
    """Returns the script with both results of each step, as comments of a world file."""
    script, real, simulated = difference.script, difference.real, difference.simulated

    def cell(result: Result, turn: int) -> str:
        return f"waits until {result.ended}: " * (result.ended > turn) + result.text

    catching = f"{', '.join(script.catching)} catch errors" * bool(script.catching)
    lines = [", ".join(filter(None, [f"Script {script.name}", script.database, script.level, script.child_option, catching]))]
    lines += ["; ".join(f"{table} {dict(script.rows(table))}" for table in TABLES), f"{'':56}{'real':26}lab"]
    for turn, index in enumerate(real.order):
        step, theirs = script.steps[index], cell(real.results[turn], turn)
        ours = cell(simulated.results[turn], turn) if simulated and turn <= difference.turn else ""
        mark = "*" if ours and ours != theirs else " "
        lines.append(f"{mark}{turn:2} {step.session}: {str(step):48} {theirs:25} {ours}".rstrip())
    if simulated and difference.turn == len(real.order):
        lines += [f"real: parent {real.parent}, child {real.child}", f"lab:  parent {simulated.parent}, child {simulated.child}"]
    return "".join(f"# {line}\n" for line in lines)


def world_file(difference: Difference) -> str:
    commands = lab.probes(difference.script, difference.real)
    commands += [f"report route {session}\nshow app-{session} log" for session in difference.script.sessions()]
    return f"# {difference.kind}\n{describe(difference)}{lab.world(difference.script, difference.real)}" + "\n".join(commands) + "\n"
