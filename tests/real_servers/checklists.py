"""Follows a printed checklist as a reader does, and registers the checks that do so on each version of Redis.

docs/contributing/blocks.md lists the phrases of `expect` and `otherwise` that the reader understands.
"""
import re
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from answers import PASTE_CHECKS, Lab, PasteCheck, Step
from workspace import SERVERS, TIMEOUT_S, Workspace, expect, expect_equal, expect_match

StepId = tuple[str, int]
CLAIM = re.compile(r"(?P<no>\b[Nn]o )?`(?P<text>[^`]+)`(?: is (?P<not>not )?(?:`(?P<value>[^`]+)`|(?P<empty>empty))|(?P<below> below it))?")
# Where a check expects a stop, the reader gives up after this time instead of the printed minutes.
SHORT_PATIENCE_S = 3


def find_value(name: str, output: str) -> str | None:
    """Returns the last value of an INFO field, of a CONFIG GET reply, or of a flag in a YAML list."""
    values = re.findall(rf'(?m)^[ -]*{re.escape(name)}(?:: ?|\n(?: *- )?)"?([^"\n]*)', output)
    if not values:
        return None
    return str(values[-1])


def find_text(text: str, output: str) -> int:
    """Returns the last position, or -1. `loading:0` is not in `async_loading:0`, nor is `id:1` in `id:12`."""
    pattern = re.escape(text)
    if text[-1].isdigit():
        pattern += r"(?!\d)"
        if not text.startswith(":"):  # A port follows its address directly.
            pattern = rf"(?<!\w){pattern}"
    return max((match.start() for match in re.finditer(pattern, output)), default=-1)


def meets_expectation(expectation: str, output: str) -> bool:
    if expectation.startswith("No output"):
        return not output.strip()

    position = 0
    for claim in CLAIM.finditer(expectation):
        if claim["value"] or claim["empty"]:
            holds = (find_value(claim["text"], output) == (claim["value"] or "")) != bool(claim["not"])
        elif claim["below"]:
            holds = (find_text(claim["text"], output) > position) != bool(claim["no"])
        else:
            position = find_text(claim["text"], output)
            holds = (position >= 0) != bool(claim["no"])
        if not holds:
            return False
    return True


def find_suggested_blocks(step: Step) -> list[str]:
    """Returns the checklists to which the step's stop sends the reader."""
    return expect_match(r"`outage checklist (.+?)`", step.otherwise)[1].split()


def find_step(steps: list[Step], step_id: StepId) -> Step:
    return next(step for step in steps if (step.block, step.number) == step_id)


class Reader:
    """A subclass runs the commands, and makes the comparisons that a step states in prose."""

    def __init__(self, workspace: Workspace) -> None:
        self.workspace = workspace
        self.outputs: dict[StepId, str] = {}
        self.before: dict[StepId, Callable[[], object]] = {}  # Each of these happens once, just before its step.

    def run(self, step: Step, command: str) -> list[str]:
        """Returns the output on each of the step's hosts. The command is the step's own, or its remedy."""
        raise NotImplementedError

    def judge(self, step: Step, output: str) -> bool:
        """Is asked only once the output has everything that the step quotes."""
        return True

    def _passes(self, step: Step) -> bool:
        outputs = [output.replace("\r", "") for output in self.run(step, step.code)]
        self.outputs[step.block, step.number] = "\n".join(outputs)
        return all(meets_expectation(step.expect, output) and self.judge(step, output) for output in outputs)

    def _attempt(self, step: Step, patience_s: float) -> bool:
        deadline = time.monotonic() + patience_s
        while not self._passes(step):
            if not step.otherwise.startswith("Repeat") or time.monotonic() > deadline:
                return False
            self.workspace.sleep(0.3)
        return True

    def _apply_remedy(self, step: Step, steps: list[Step]) -> None:
        for command in re.findall(r"\b[Rr]un `([^`]+)`", step.otherwise):
            self.run(step, command)
        if undo := re.search(r"\b[Rr]un step (\d+) with `(.+?)` instead of `(.+?)`", step.otherwise):
            earlier = find_step(steps, (step.block, int(undo[1])))
            self.run(earlier, earlier.code.replace(undo[3], undo[2]))

    def follow(self, steps: list[Step], stop: StepId | None = None) -> None:
        """Fails unless the first unexpected reply is at `stop`, or there is none and `stop` is None."""
        for step in steps:
            step_id = (step.block, step.number)
            expect(step.number, f"{step.block} is not a checklist")
            self.before.pop(step_id, lambda: None)()

            if not self._attempt(step, SHORT_PATIENCE_S if step_id == stop else TIMEOUT_S):
                expect(step_id == stop, f"stopped at {step_id}, which expects {step.expect}\n{self.outputs[step_id][-3000:]}")
                self._apply_remedy(step, steps)
                return
        expect_equal(None, stop, "the step at which the reader stopped")


@dataclass(frozen=True)
class RedisBuild:
    """`prefix`/bin has redis-cli and redis-check-rdb. The latter is also the server, if it is started under that name."""

    name: str
    prefix: Path


DEBIAN_REDIS = RedisBuild("debian", Path("/usr"))
REDIS_8 = RedisBuild("redis_8", SERVERS / "redis8")
ChecklistFunction = Callable[[Workspace, Lab, RedisBuild], None]


def followed(subject: str, *blocks: str, quick: bool = True) -> Callable[[ChecklistFunction], ChecklistFunction]:
    """Registers a check of these checklists for each build. It runs as root, beside others.

    `./check drills SUBJECT` runs it, and CI runs the quick ones.
    """

    def register_build(function: ChecklistFunction, build: RedisBuild) -> None:
        def check(workspace: Workspace, lab: Lab) -> None:
            function(workspace, lab, build)

        check.__name__ = f"{function.__name__}_on_{build.name}"
        PASTE_CHECKS.append(PasteCheck(check, [subject], blocks, quick, follows_checklist=True))

    def register(function: ChecklistFunction) -> ChecklistFunction:
        register_build(function, DEBIAN_REDIS)
        register_build(function, REDIS_8)
        return function

    return register
