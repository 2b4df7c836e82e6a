"""Hosts with Debian's layout and either build of Redis, and what the checks of their checklists have in common."""
import functools
import json
import os
import re
import subprocess
from collections.abc import Callable
from pathlib import Path

from answers import Lab, Step, read_blocks
from checklists import RedisBuild, StepId, followed
from debian_reader import DebianReader, count_keys
from drill_hosts import RedisHost
from hosts import Network
from workspace import Workspace, expect_equal

PASSWORD = "se$cret"
ORDERS = 1000
READ_ONLY_CONFIG = "mount --bind -o ro /etc/redis /etc/redis"
# Like a real module, this one refuses to load twice.
MODULE = """
int RedisModule_OnLoad(void **context)
{
    static int loads;
    int (*get_api)(const char *, void *) = context[0];
    void (*set_name)(void *, const char *, int, int);
    if (loads++)
        return 1;
    get_api("RedisModule_SetModuleAttribs", &set_name);
    set_name(context, "empty", 1, 1);
    return 0;
}
"""


@functools.cache
def read_runbook(program: Path, drill: str) -> list[Step]:
    """Also checks that the Korean runbook has the same commands."""
    def read_steps(language: str) -> list[Step]:
        output = subprocess.check_output([program, "drill", drill, "--variant", "solution", "--json", "--lang", language],
                                         env={**os.environ, "OUTAGE_PROGRESS": ""})
        return [Step(**step) for step in json.loads(output)["runbook"]["steps"]]

    def strip_comments(step: Step) -> str:
        return re.sub(r"(?m)^ *#.*\n?", "", step.code)

    steps = read_steps("en")
    for step, translation in zip(steps, read_steps("ko"), strict=True):
        expect_equal(strip_comments(translation), strip_comments(step), "the Korean runbook's command")
    return steps


class Server(RedisHost):
    password = ""
    new_password = ""

    def paste(self, code: str) -> str:
        """Each call has its own shell, so this object keeps the reader's two variables."""
        if code.startswith("export REDISCLI_AUTH="):
            self.password = self._run_shell(f'{code}\nprintf %s "$REDISCLI_AUTH"')
            return ""
        return self._run_shell(code)

    def _run_shell(self, code: str) -> str:
        environment = [f"REDISCLI_AUTH={self.password}"] if self.password else []
        environment.append(f"NEW_PASSWORD={self.new_password}")
        return self.workspace.run(*self.login, *environment, "bash", "-c", f"cd\n{code}", status=None).replace("\r", "")

    def call(self, command: str) -> str:
        return self.paste(f"redis-cli {command}").strip()

    def wait_for(self, command: str, text: str) -> None:
        self.workspace.wait(lambda: text in self.call(command), f"`{command}` to print {text} on {self.name}")

    def configure(self, *lines: str) -> None:
        self.shell("cat >>/etc/redis/redis.conf; systemctl restart redis-server", answer="\n".join([*lines, ""]))

    def restart(self) -> None:
        self.shell("systemctl restart redis-server")

    def kill_and_restart(self) -> None:
        self.shell("touch /run/redis-server.stopping; kill -9 $(</run/redis-server.pid)\n"
                   "while [ -e /run/redis-server.stopping ]; do sleep 0.05; done; systemctl start redis-server")

    def install_module(self) -> None:
        self.workspace.run("cc", "-shared", "-fPIC", "-xc", "-", "-o", self.root / "module.so", answer=MODULE)

    def write_orders(self, total: int) -> None:
        expect_equal(self.call(f"MSET $(seq -f 'k:%g paid' {total})"), "OK", f"the reply to a write on {self.name}")

    def keys(self) -> int:
        return count_keys(self.call("INFO keyspace"))

    def expect_unharmed(self, keys: int = ORDERS) -> None:
        """Checks what every stop promises: the data is intact, and Redis accepts writes and can restart."""
        def check(moment: str) -> None:
            expect_equal((self.keys(), self.call("SET probe 1"), self.call("DEL probe")), (keys, "OK", "1"), f"{self.name} {moment}")

        check("at the stop")
        self.restart()
        check("after a restart")


class Site:
    def __init__(self, workspace: Workspace, lab: Lab, build: RedisBuild) -> None:
        self.workspace = workspace
        self.lab = lab
        self.reader = DebianReader(workspace, {})
        self._build = build
        self._network = Network(workspace)

    def add_server(self, number: int, *config: str, password: str = PASSWORD) -> Server:
        """Starts Redis on the host redis-NUMBER, at 10.0.0.NUMBER."""
        addresses = {f"redis-{index}": f"10.0.0.{index}" for index in range(1, 14)}
        server = Server(self._network, f"redis-{number}", addresses, self._build.prefix)
        server.password = password
        server.configure("repl-diskless-sync-delay 0", f'requirepass "{password}"', *config)
        return server

    def runbook(self, drill: str) -> list[Step]:
        return read_runbook(self.lab.program, drill)

    def follow(self, block: str, stop: StepId | None = None) -> None:
        self.reader.follow(read_blocks(self.lab.program, block), stop)


def register_case(drill: str, name: str, function: Callable[[Site], None], *blocks: str, quick: bool = False) -> None:
    def check(workspace: Workspace, lab: Lab, build: RedisBuild) -> None:
        function(Site(workspace, lab, build))

    check.__name__ = f"package_{name}"
    followed(drill, *blocks, quick=quick)(check)


def on_site(drill: str, *blocks: str, quick: bool = False) -> Callable[[Callable[[Site], None]], None]:
    """Like `followed`, for a check that takes a Site. `--only package` selects these checks."""
    return lambda function: register_case(drill, function.__name__, function, *blocks, quick=quick)


def for_each_setup(drill: str, quick: tuple[str, ...] = (), **setups: tuple[object, ...]) -> Callable[[Callable[..., None]], None]:
    """Registers one check for each setup, whose values are the arguments after the Site. CI runs those named in `quick`."""
    def register(function: Callable[..., None]) -> None:
        def run_setup(name: str, site: Site) -> None:
            function(site, *setups[name])

        for name in setups:
            register_case(drill, f"{function.__name__}_{name}", functools.partial(run_setup, name), quick=name in quick)

    return register


def with_config(line: str) -> str:
    return f"echo '{line}' >>/etc/redis/redis.conf; systemctl restart redis-server"


def with_flags(flags: str) -> str:
    return f"echo '{flags}' >/etc/redis-server.flags; systemctl restart redis-server"
