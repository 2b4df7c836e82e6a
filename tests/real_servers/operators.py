"""Readers for the checklists that edit the config of a running proxy."""
import re
import shlex
import signal
from collections.abc import Callable
from pathlib import Path

from answers import Step
from checklists import Reader
from workspace import LOOPBACK, Workspace, expect_equal, expect_match

COMMAND_FAILED = "<the command failed>"


def report_failure(command: str) -> str:
    """Makes the exit status visible, because it decides a step that expects "No error"."""
    return f"{command.strip()} || echo '{COMMAND_FAILED}'"


class Operator(Reader):
    """Runs shell steps in the workspace, and passes the other steps to `edit`. `examples` maps printed text to this setup's."""

    def __init__(self, workspace: Workspace, edit: Callable[[Step], object], examples: dict[str, str]) -> None:
        super().__init__(workspace)
        self.edit = edit
        self.examples = examples
        self.last_output = ""

    def localize(self, code: str) -> str:
        for example, value in self.examples.items():
            code = code.replace(example, value)
        # This rejects any address outside the workspace, but knows its own only with the scheme http.
        self.workspace.fill(code.replace("https://", "http://"))
        return code

    def shell(self, command: str) -> list[str]:
        return [self.workspace.shell(report_failure(self.localize(command)))]

    def run(self, step: Step, command: str) -> list[str]:
        if step.syntax != "sh":
            self.edit(step)
            return [""]
        if command == step.code and (wait := re.search(r"\b[Ww]ait (\d+) s", step.place)):
            self.workspace.sleep(int(wait[1]))
        outputs = self.shell(command)
        self.last_output = "\n".join(outputs)
        return outputs

    def judge(self, step: Step, output: str) -> bool:
        return not (step.expect.startswith("No error") and COMMAND_FAILED in output)


def nginx_examples(workspace: Workspace, config: str) -> dict[str, str]:
    """Points the printed nginx commands at a config in the workspace."""
    return {"nginx -": shlex.join(["nginx", "-e", "stderr", "-p", str(workspace.folder), "-c", config]) + " -"}


class HaProxyOperator(Operator):
    """Starts an HAProxy that balances `servers`, which stand for the printed app servers, without health checks."""

    def __init__(self, workspace: Workspace, servers: list[str]) -> None:
        self.port = workspace.port()
        address, name = f"{LOOPBACK}:{self.port}", f"haproxy-{self.port}.cfg"
        examples = {"127.0.0.1:80/": f"{address}/", "localhost": address, "bind :80": f"bind {address}", "/etc/haproxy/haproxy.cfg": name}
        super().__init__(workspace, self._edit, examples | {f"10.0.0.{number}:8080": server for number, server in enumerate(servers, 1)})

        lines = ["global", "nbthread 1", "maxconn 200", "defaults", "mode http", "timeout connect 10m", "timeout client 10m", "timeout server 10m",
                 "frontend users", f"bind {address}", "default_backend app", "backend app", "balance roundrobin",
                 *(f"server old-{number} {server}" for number, server in enumerate(servers)), ""]
        self.config = workspace.write(name, "\n".join(lines))
        self.process = workspace.start("haproxy", "-W", "-db", "-f", self.config)
        workspace.wait_for_output(self.process, "Loading success")

    def _edit(self, step: Step) -> None:
        """A step with sections replaces the config from the first of them on, and any other is appended."""
        config = self.config.read_text()
        if section := re.search(r"(?m)^(frontend|backend) ", step.code):
            config = config[:config.index(f"\n{section[0]}") + 1]
        self.config.write_text(config + self.localize(step.code))

    def shell(self, command: str) -> list[str]:
        if not command.startswith("systemctl"):
            return super().shell(command)
        expect_equal(command.strip(), "systemctl reload haproxy", "the command for systemd")
        exits = self.process.output().count("Former worker")
        self.workspace.wait(self._handles_reload, "HAProxy to accept signals", self.process)
        self.process.popen.send_signal(signal.SIGUSR2)
        self.workspace.wait(lambda: self.process.output().count("Former worker") > exits, "the old worker to exit", self.process)
        return [""]

    def _handles_reload(self) -> bool:
        """The master executes itself again at each start, so a signal must wait for its handler."""
        caught = expect_match(r"^SigCgt:\s*(\w+)", Path(f"/proc/{self.process.popen.pid}/status").read_text())[1]
        return bool(int(caught, 16) & (1 << (signal.SIGUSR2 - 1)))
