"""Follows the checklists for Debian's package, whose steps name their hosts before the colon of the title."""
import re
import shlex
from collections.abc import Mapping, Sequence
from typing import Protocol

from answers import Step
from checklists import Reader, find_text, find_value
from workspace import Workspace, expect_match


class Shell(Protocol):
    def paste(self, code: str) -> str:
        """Returns the output, whatever the exit status."""


def read_number(pattern: str, output: str) -> int:
    return int(expect_match(pattern, output)[1])


def count_keys(info: str) -> int:
    return sum(map(int, re.findall(r":keys=(\d+)", info)))


def read_settings(output: str) -> dict[str, str]:
    lines = output.splitlines()
    return dict(zip(lines[::2], lines[1::2]))


def read_available_bytes(df_output: str) -> float:
    size = expect_match(r"([\d.]+)([KMGTP]?) +\d+%", df_output)
    return float(size[1]) * (1 << 10 * " KMGTP".index(size[2] or " "))


class DebianReader(Reader):
    """`roles` has the hosts for each prefix of a title. Every host is assumed to have enough free RAM."""

    def __init__(self, workspace: Workspace, roles: Mapping[str, Sequence[Shell]]) -> None:
        super().__init__(workspace)
        self.roles = dict(roles)
        self.backed_up_keys = 0
        self._used_bytes = 0
        self._node_id = ""
        self._first_output = ""

    def run(self, step: Step, command: str) -> list[str]:
        if step.syntax == "conf":
            command = f"echo {shlex.quote(command)} >>{step.place.split()[-1]}"
        command = re.sub("MASTER_ID|DEAD_ID", self._node_id, command)

        outputs = [host.paste(command) for host in self.roles[step.place.partition(":")[0]]]
        self._first_output = outputs[0]
        return outputs

    def _passes(self, step: Step) -> bool:
        if not step.expect.startswith("Either "):
            return super()._passes(step)

        outputs = self.run(step, step.code)
        self.outputs[step.block, step.number] = "\n".join(outputs)
        choices = re.findall("`(.+?)`", step.expect)
        return all(any(find_text(choice, output) >= 0 for choice in choices) and self.judge(step, output) for output in outputs)

    def _take_notes(self, step: Step, output: str) -> None:
        if "Note their sum" in step.expect:
            self.backed_up_keys = count_keys(output)
        if used := re.search(r"(?:used_memory:|used-mem = ')(\d+)", output):
            self._used_bytes = int(used[1])
        if "for MASTER_ID" in step.expect:
            self._node_id = output.strip()

    def _find_dead_node(self, step: Step, output: str) -> bool:
        address = re.escape(step.expect.split("`")[1])
        line = re.search(rf"(?m)^(\w+) {address}\S* \S+,fail.*connected$", output)
        if line:
            self._node_id = line[1]
        return bool(line)

    def judge(self, step: Step, output: str) -> bool:
        """A comparison applies only if the step prints its phrase, so a checklist that drops one fails its checks."""
        self._take_notes(step, output)
        settings = read_settings(output)

        comparisons = {
            "no flags except": lambda: set(re.findall(r"--[\w-]+", output)) <= set(re.findall(r"--[\w-]+", step.expect)),
            "at least five times": lambda: read_available_bytes(output) >= 5 * self._used_bytes,
            "as many `keys read`": lambda: read_number(r"(\d+) keys read", output) == self.backed_up_keys,
            "as many `keys=`": lambda: count_keys(output) == self.backed_up_keys,
            "0 or more than used-mem": lambda: not 0 < int(settings["maxmemory"]) <= self._used_bytes,
            "same `redis_version`": lambda: find_value("redis_version", output) == find_value("redis_version", self._first_output),
            "same values everywhere": lambda: settings == read_settings(self._first_output),
            "private IP or 0.0.0.0": lambda: set(settings["bind"].split()) - {"127.0.0.1", "-::1"},
            "may be empty only when": lambda: settings["requirepass"] or settings["protected-mode"] == "no",
            "Only `default`": lambda: output.split() == ["default"],
            "`masterauth` equals `requirepass`": lambda: settings["masterauth"] == settings["requirepass"],
            "without spaces or quotes": lambda: not re.search("[ '\"]", settings["requirepass"]),
            "less than the number of replicas": lambda: int(settings["min-replicas-to-write"]) < len(self.roles["Each Redis"]) - 1,
            "two or more `state=online`": lambda: len(re.findall(r"state=online.*lag=[01]\b", output)) >= 2,
            "is 2 or more": lambda: read_number(r"good_slaves:(\d+)", output) >= 2,
            "only the package's example": lambda: output.count("address=") <= 1,
            "For every replica": lambda: set(re.findall(r"(?m)^(?:flags|master-link-status)\n(.*)", output)) == {"slave", "ok"},
            "Every other Sentinel": lambda: output.count("\nrunid\n") == len(self.roles["Each Sentinel"]) - 1,
            "ID of 40 characters": lambda: len(output.strip()) == 40,
            "no numbers after it": lambda: self._find_dead_node(step, output),
            "saves the file": lambda: not output,
        }
        return all(holds() for phrase, holds in comparisons.items() if phrase in step.expect)
