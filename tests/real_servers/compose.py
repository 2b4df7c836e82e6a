"""Stands in for Docker Compose with one service, `redis`. Redis is real, and runs in namespaces as its image starts it."""
import os
import re
import shlex
import shutil
import signal
import tempfile
from pathlib import Path

from answers import Step
from checklists import Reader, RedisBuild, find_value
from workspace import Failure, Process, Workspace, expect_equal, expect_match

PASSWORD = "secret"
# `docker compose config` prints volumes in this form.
NAMED_VOLUME = "  - type: volume\n    source: data\n    target: /data\n    volume: {}\n"
ANONYMOUS_VOLUME = "  - type: volume\n    target: /data\n    volume: {}\n"
BIND_MOUNT = "  - type: bind\n    source: /srv/redis\n    target: /data\n    bind: {}\n"
# Like the image's modules, this one refuses to load twice.
MODULE = """
int RedisModule_OnLoad(int (**context)(const char *name, void *function))
{
    int (*is_loaded)(const char *name);
    void (*declare)(void *context, const char *name, int version, int api_version);
    (*context)("RedisModule_IsModuleNameBusy", &is_loaded);
    (*context)("RedisModule_SetModuleAttribs", &declare);
    if (is_loaded("bundled"))
        return 1;
    declare(context, "bundled", 1, 1);
    return 0;
}
"""


def compile_module(workspace: Workspace) -> Path:
    workspace.run("gcc", "-shared", "-fPIC", "-o", "module.so", workspace.write("module.c", MODULE))
    return workspace.folder / "module.so"


class Compose:
    """`command` is the text of compose.yaml, or "" if it has none. A container keeps the command with which it was created."""

    def __init__(self, workspace: Workspace, build: RedisBuild, flags: str = "") -> None:
        self.workspace = workspace
        self.build = build
        self.folder = Path(tempfile.mkdtemp(dir=workspace.folder))
        self.volume = self.folder / "volume"
        self.volume.mkdir()
        self.wrapper: tuple[str, ...] = ()  # It enters the namespace in which the volume exists.
        self.command = f"redis-server --requirepass {PASSWORD} --repl-diskless-sync-delay 0 {flags}"
        self.mounts = [NAMED_VOLUME]  # These are the volumes that compose.yaml lists.
        self.password = PASSWORD  # The reader has exported it, unless it is empty.
        self._created_command: str | None = None
        self._runs: list[Process] = []

    def _make_root(self) -> Path:
        root = Path(tempfile.mkdtemp(dir=self.folder))
        root.chmod(0o755)
        shutil.copy(self.workspace.shared(compile_module), root)
        return root

    def _contain(self, root: Path, command: list[str]) -> list[object]:
        return [*self.wrapper, "unshare", "--pid", "--mount", "--net", "--kill-child", Path(__file__).with_name("container"),
                root, self.build.prefix, self.volume, *command]

    def _is_running(self) -> bool:
        return bool(self._runs) and self._runs[-1].running()

    def _create(self) -> None:
        self._root, self._created_command, self._runs = self._make_root(), self.command, []

    def start(self) -> None:
        if not self._is_running():
            process = self.workspace.start(*self._contain(self._root, shlex.split(self._created_command or "redis-server")))
            self._runs.append(process)
            self.workspace.wait_for_output(process, "Ready to accept")
            self._pid = int(self.workspace.run("pgrep", "-P", process.popen.pid))

    def stop(self, number: signal.Signals = signal.SIGTERM) -> None:
        if self._is_running():
            os.kill(self._pid, number)
            self.workspace.wait(lambda: not self._is_running(), "the container to stop")

    def restart(self, number: signal.Signals = signal.SIGTERM) -> None:
        self.stop(number)
        self.start()

    def up(self) -> str:
        if self.command != self._created_command:
            self.stop()
            self._create()
        if self._is_running():
            return "Running"
        self.start()
        return "Started"

    def enter(self, *command: object) -> list[object]:
        return ["nsenter", f"--target={self._pid}", "--net", "--pid", "--mount", "--root", "--wd", "/usr/bin/env", "PATH=/opt/bin:/usr/bin", *command]

    def client(self, command: str) -> list[object]:
        environment = [f"REDISCLI_AUTH={PASSWORD}"] if "--requirepass" in self.command else []
        return self.enter(*environment, "redis-cli", "-e", *shlex.split(command))

    def call(self, command: str) -> str:
        return self.workspace.run(*self.client(command)).strip()

    def fill(self, keys: int, value_bytes: int = 10) -> None:
        self.call(f"""EVAL "for i = 1, {keys} do redis.call('SET', i, string.rep('x', {value_bytes})) end" 0""")

    def wait_for(self, *fields: str) -> None:
        self.workspace.wait(lambda: set(fields) <= set(self.call("INFO").split()), " and ".join(fields))

    def expect_keys(self, keys: int) -> None:
        expect_equal(int(self.call("DBSIZE")), keys, "the number of keys")

    def _find_file(self, name: str) -> Path:
        if name.startswith("redis:/data/"):
            return self.volume / name.removeprefix("redis:/data/")
        if name.startswith("redis:/"):
            return self._root / name.removeprefix("redis:/")
        return self.folder / name

    def run(self, line: str) -> str:
        """A real shell expands the line. An unknown command fails the check, so that a changed step cannot go unnoticed."""
        words = self.workspace.shell(f"printf '%s\\n' {line}").splitlines()
        expect_equal(words[:2], ["docker", "compose"], "the program")
        match words[2:]:
            case ["exec", "redis", *command]:
                return self.workspace.run(*self.enter(*command), status=None)
            case ["exec", "-e", "REDISCLI_AUTH", "redis", *command]:
                environment = [f"REDISCLI_AUTH={self.password}"] if self.password else []
                return self.workspace.run(*self.enter(*environment, *command), status=None)
            case ["run", "--rm", "--no-deps", "redis", *command]:
                return self.workspace.run(*self._contain(self._make_root(), command), status=None)
            case ["--dry-run", "up", "-d", "--no-deps", "redis"]:
                return "Running" if self.command == self._created_command else "Recreate"
            case ["up", "-d", "--no-deps", "-t", _, "redis"]:
                return self.up()
            case ["create", "redis"]:
                self._create()
                return "Created"
            case ["start", "redis"]:
                self.start()
                return "Started"
            case ["stop", "-t", _, "redis"]:
                self.stop()
                return "Stopped"
            case ["cp", source, target]:
                shutil.copy(self._find_file(source), self._find_file(target))
                return "Copied"
            case ["logs", "--tail", lines, "redis"]:
                return "\n".join("".join(run.output() for run in self._runs).splitlines()[-int(lines):])
            case ["ps", "-a", "-q", "redis"]:
                return "0123456789ab" if self._created_command is not None else ""
            case ["config", "redis"]:
                lists = {"command": [f"  - {word}\n" for word in shlex.split(self.command)], "volumes": self.mounts}
                return "".join(f"{name}:\n{''.join(items)}" for name, items in lists.items() if items)
        raise Failure(f"the stand-in has no command `{line}`")


def parse_size(text: str) -> float:
    number, unit = expect_match(r"([\d.]+)([KMGT]?)", text).groups()
    return float(float(number) * 1024 ** " KMGT".index(unit))


def count_keys(output: str) -> int:
    return sum(int(info or check) for info, check in re.findall(r":keys=(\d+)|(\d+) keys read", output))


class ComposeReader(Reader):
    """Edits compose.yaml as a step's title says."""

    # Each of these steps compares its number of keys with that of an earlier one.
    SAME_KEYS = {("compose-backup", 5): ("compose-backup", 1), ("compose-aof", 8): ("compose-backup", 5), ("compose-restore", 8): ("compose-restore", 6)}

    def __init__(self, compose: Compose) -> None:
        super().__init__(compose.workspace)
        self.compose = compose
        self._covers = ""

    def run(self, step: Step, command: str) -> list[str]:
        self._covers = step.covers or self._covers
        if added := re.match(r"Add `(.+?)` to the end of `command:`", step.place):
            if not self.compose.command:
                self.compose.command = expect_match(r"edit with `command: (.+?)`", self._covers)[1]
            if replaced := re.search(r"instead of any `(.+?)`", step.place):
                self.compose.command = re.sub(rf" ?{replaced[1]}( \d+)+", "", self.compose.command)
            self.compose.command += f" {added[1]}"
        if removed := re.match(r"Remove `(.+?)` from `command:`", step.place):
            self.compose.command = self.compose.command.replace(removed[1], "")
        return [self.compose.run(command)]

    def judge(self, step: Step, output: str) -> bool:
        if "line directly above it" in step.expect and not re.search(r"source: .+\n *target: /data\n", output):
            return False
        if "starts with redis-server or a flag" in step.expect:
            return not re.search(r"command:\n *- (?!redis-server\n|--)", output)
        if "--appendonly has the value that step 1 showed" in step.expect:
            return (find_value("--appendonly", output) or "no") == find_value("appendonly", self.outputs[step.block, 1])
        if earlier := self.SAME_KEYS.get((step.block, step.number)):
            return count_keys(output) >= count_keys(self.outputs[earlier])
        if "`Avail` is at least five times" in step.expect:
            used = parse_size(find_value("used_memory_human", self.outputs[step.block, 2]) or "")
            return all(parse_size(line.split()[3]) >= 5 * used for line in output.splitlines()[1:])
        return True
