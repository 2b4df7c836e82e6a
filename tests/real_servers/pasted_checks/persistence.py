"""Pastes the persistence answers into a Redis that is set up as users have it, and stops it at every step."""
import contextlib
import itertools
import os
import re
import shlex
import shutil
import signal
import socket
import subprocess
import threading
import time
from collections.abc import Iterator

from answers import Lab, Step, pasted
from redis_server import Redis
from workspace import LOOPBACK, SERVERS, TIMEOUT_S, Process, Workspace, expect, expect_equal, expect_match

SETUPS = ("Debian's config", "no config", "a read-only config")
SAVED, UNSAVED = 100, 20
# With this delay for each key, in microseconds, a child process outlasts any check.
ENDLESS_SAVE = "CONFIG SET rdb-key-save-delay 5000000"


class StockRedis(Redis):
    """Only its address, its paths and the DEBUG command differ from a stock installation."""

    def __init__(self, workspace: Workspace, setup: str) -> None:
        self.setup = setup
        self.options: list[str] = []
        self._is_configured = False
        super().__init__(workspace)
        self.write("saved", SAVED)
        self.call("SAVE")
        self.write("unsaved", UNSAVED)

    def _configure(self) -> None:
        own = self.config.read_text() + 'daemonize no\nlogfile ""\npidfile ""\n'
        self._command = ["redis-server", *shlex.split(re.sub(r"(?m)^(?=.)", "--", own))]
        if self.setup != "no config":
            debian = re.sub(r"(?m)^(dir|logfile|bind|port) .*", "", (SERVERS / "debian/etc/redis/redis.conf").read_text())
            self.config = self.workspace.write(f"etc-{self.port}/redis.conf", debian + own)
            self._command = ["redis-server", str(self.config)]
        if self.setup == "a read-only config":
            self.config.parent.chmod(0o555)
            self.workspace.callback(self.config.parent.chmod, 0o755)
            if os.geteuid() == 0:
                self._command[:0] = ["setpriv", "--bounding-set=-dac_override", "--inh-caps=-dac_override"]
        self._is_configured = True

    def start(self) -> None:
        if not self._is_configured:
            self._configure()
        self._command += self.options
        self.options = []
        super().start()

    def children(self) -> list[int]:
        return [int(pid) for pid in self.workspace.run("pgrep", "-P", self.process.popen.pid, status=None).split()]

    def kill_and_restart(self) -> None:
        children = self.children()
        self.process.kill()
        for pid in children:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)
        self.start()

    def stop_and_restart(self) -> None:
        self.process.stop()
        self.start()

    def start_pasting(self, code: str) -> Process:
        """As in a terminal, an error does not stop the following lines."""
        return self.workspace.start("bash", "-c", f'redis-cli() {{ command redis-cli -h {LOOPBACK} -p {self.port} "$@"; }}\n{code}')

    def paste(self, code: str) -> str:
        shell = self.start_pasting(code)
        self.workspace.wait(lambda: not shell.running(), "the block to end")
        return shell.output()

    def append_config(self, code: str) -> None:
        self.config.write_text(self.config.read_text() + code)


def split_commands(step: Step) -> list[str]:
    """A step without a syntax has bare Redis commands."""
    commands, pending = [], ""
    for line in step.code.splitlines(keepends=True):
        if not line.startswith("#"):
            pending += line if step.syntax == "sh" else f"redis-cli {line}"
        if pending and subprocess.run(["bash", "-n", "-c", pending], stderr=subprocess.DEVNULL).returncode == 0:
            commands.append(pending)
            pending = ""
    return commands


def turn_on_aof(redis: StockRedis, steps: list[Step]) -> None:
    output = redis.paste("".join(split_commands(steps[0])))
    expect_equal("ERR" in output, redis.setup != "Debian's config", f"whether CONFIG REWRITE fails with {redis.setup}")
    expect_match("^aof_enabled:1", output)
    if "ERR" in output:
        redis.options = shlex.split(steps[1].code, comments=True)


@contextlib.contextmanager
def orders(redis: Redis, rate: int, value_bytes: int) -> Iterator[list[bytes]]:
    """Writes new keys at this rate, and collects the replies."""
    replies: list[bytes] = []
    done = threading.Event()

    def send() -> None:
        start = time.monotonic()
        with socket.create_connection((LOOPBACK, redis.port), TIMEOUT_S) as connection, connection.makefile("rb") as reader:
            while not done.wait(start + len(replies) / rate - time.monotonic()):
                connection.sendall(b"SET order:%d %s\r\n" % (len(replies), b"x" * value_bytes))
                replies.append(reader.readline())

    thread = threading.Thread(target=send)
    thread.start()
    try:
        yield replies
    finally:
        done.set()
        thread.join()


def check_under_load(workspace: Workspace, steps: list[Step], setup: str, keys: int, rate: int, value_bytes: int) -> None:
    redis = StockRedis(workspace, setup)
    redis.call(f"DEBUG POPULATE {keys} data 1000")
    with orders(redis, rate, value_bytes) as replies:
        turn_on_aof(redis, steps)
        pasted_at = len(replies)
        workspace.wait(lambda: len(replies) > pasted_at + rate, "one more second of orders")
    expect_equal(set(replies), {b"+OK\r\n"}, "the replies to the orders")
    redis.crash_and_restart()
    expect_equal(redis.keys(), SAVED + UNSAVED + keys + len(replies), f"keys after a kill with {setup}")
    expect_match("^aof_enabled:1", redis.paste(steps[-1].code))
    expect_match("3600 1", redis.call("CONFIG GET save"))
    redis.process.kill()
    shutil.rmtree(redis.data)


@pasted("persistence", "redis-aof")
def the_aof_block_keeps_every_order_through_a_kill(workspace: Workspace, lab: Lab) -> None:
    answer = lab.answer("persistence", "loss")
    load = expect_match(r"(\d+) MB, (\d+) orders a second", answer.json["conditions"])
    for setup in SETUPS:
        check_under_load(workspace, answer.steps(), setup, int(load[1]) * 1000, int(load[2]), 100)


@pasted("persistence", "redis-aof", quick=False)
def the_aof_block_works_at_the_size_answers_load(workspace: Workspace, lab: Lab) -> None:
    answer = lab.answer("persistence", "size")
    check_under_load(workspace, answer.steps(), "no config", answer.fields["data"] // 1000, answer.fields["writes"], answer.fields["value"])


@pasted("persistence", "redis-aof")
def a_clean_stop_after_any_line_loses_nothing(workspace: Workspace, lab: Lab) -> None:
    commands = split_commands(lab.answer("persistence", "loss").steps()[0])
    for setup, count in itertools.product(SETUPS, range(len(commands) + 1)):
        redis = StockRedis(workspace, setup)
        for command in commands[:count]:
            redis.paste(command)
            redis.wait_for_rewrite()
        redis.write("later", 1)
        redis.stop_and_restart()
        expect_equal(redis.keys(), SAVED + UNSAVED + 1, f"keys after {count} commands and a clean stop with {setup}")
        redis.process.kill()


@pasted("persistence", "redis-aof")
def a_kill_after_any_line_keeps_the_last_snapshot(workspace: Workspace, lab: Lab) -> None:
    commands = split_commands(lab.answer("persistence", "loss").steps()[0])
    for setup, count in itertools.product(SETUPS, range(1, len(commands) + 1)):
        redis = StockRedis(workspace, setup)
        redis.call("CONFIG SET rdb-key-save-delay 5000")
        redis.paste("".join(commands[:count]))
        redis.kill_and_restart()
        expect(redis.keys() >= SAVED, f"{redis.keys()} of {SAVED} saved keys remain after {count} commands and a kill with {setup}")
        redis.process.kill()


def wait_for_two_polls(redis: StockRedis, shell: Process) -> None:
    """Only the block sends INFO meanwhile, so MONITOR shows that it has seen the present state and is still waiting."""
    monitor = redis.workspace.start("redis-cli", "-h", LOOPBACK, "-p", redis.port, "MONITOR")
    redis.workspace.wait(lambda: monitor.output().count('"INFO"') >= 2, "the block to keep waiting", shell)
    monitor.kill()


@pasted("persistence", "redis-aof")
def the_wait_outlasts_a_bgsave_and_a_failed_rewrite(workspace: Workspace, lab: Lab) -> None:
    redis = StockRedis(workspace, "Debian's config")
    before = redis.config.read_text()
    redis.call(ENDLESS_SAVE)
    redis.call("BGSAVE")
    shell = redis.start_pasting("".join(split_commands(lab.answer("persistence", "loss").steps()[0])))
    redis.wait_for(aof_rewrite_scheduled=1)
    wait_for_two_polls(redis, shell)
    # SIGUSR1 ends a snapshot without an error.
    os.kill(redis.children()[0], signal.SIGUSR1)
    redis.wait_for(aof_rewrite_in_progress=1)
    os.kill(redis.children()[0], signal.SIGKILL)
    redis.wait_for(aof_last_bgrewrite_status="err", aof_rewrite_in_progress=1)
    wait_for_two_polls(redis, shell)
    expect(redis.config.read_text() == before, "the block saved the setting before the AOF existed")
    redis.call("CONFIG SET rdb-key-save-delay 0")
    os.kill(redis.children()[0], signal.SIGUSR1)
    workspace.wait_for_output(shell, "^aof_enabled:1")
    redis.kill_and_restart()
    expect_equal(redis.keys(), SAVED + UNSAVED, "keys after a kill")


@pasted("persistence", "redis-aof")
def both_warnings_about_the_aof_are_true(workspace: Workspace, lab: Lab) -> None:
    answer = lab.answer("persistence", "loss")
    expect_match("only edit redis.conf and restart, Redis starts empty", answer.warning)
    redis = StockRedis(workspace, "Debian's config")
    redis.append_config("appendonly yes\n")
    redis.stop_and_restart()
    expect_equal(redis.keys(), 0, "keys after only editing redis.conf")

    expect_match("Do not stop Redis", answer.steps()[0].code)
    redis = StockRedis(workspace, "no config")
    redis.call(ENDLESS_SAVE)
    redis.paste(split_commands(answer.steps()[0])[0])
    # Redis refuses to stop, so Docker or systemd kills it after a timeout, without a final snapshot.
    redis.process.popen.terminate()
    workspace.wait_for_output(redis.process, "Writing initial AOF, can't exit")
    redis.kill_and_restart()
    expect_equal(redis.keys(), SAVED, "keys after a stop during the first rewrite")


@pasted("persistence", "redis-fsync-always", "redis-no-snapshots", "redis-snapshots", "redis-no-persistence")
def the_other_persistence_rows_survive_a_restart(workspace: Workspace, lab: Lab) -> None:
    answer, size = lab.answer("persistence", "loss"), lab.answer("persistence", "size")
    for option in ("", *answer.options):
        expect_equal(size.steps(option), answer.steps(option), "the size answer's steps")
    redis = StockRedis(workspace, "Debian's config")
    turn_on_aof(redis, answer.steps("always"))
    for option, block, effect in (("always", "redis-fsync-always", "always\n"), ("aof", "redis-no-snapshots", "save\n\n"),
                                  ("rdb", "redis-snapshots", "3600 1 300 100 60 10000\n"), ("none", "redis-no-persistence", "save\n\nappendonly\nno\n")):
        steps = answer.steps(option, block)
        if steps[0].syntax == "conf":
            redis.append_config(steps[0].code)
        else:
            redis.shell(steps[0].code)
        redis.stop_and_restart()
        expect_match(effect, redis.shell(steps[-1].code[steps[-1].code.index("# Check:"):]))
        # Even without persistence, Redis loads the old dump.rdb, as the block warns.
        expect_equal(redis.keys(), SAVED + UNSAVED, f"keys after {block} and a restart")


@pasted("persistence")
def the_upgrade_notes_recover_an_ignored_aof(workspace: Workspace, lab: Lab) -> None:
    redis, rescue = StockRedis(workspace, "no config"), StockRedis(workspace, "no config")
    redis.call('CONFIG SET appendonly yes save ""')
    redis.wait_for_rewrite()
    redis.write("later", 1)
    redis.stop_and_restart()
    expect_equal(redis.keys(), SAVED, "keys after the settings of 0.11.0 and a restart")
    shutil.copytree(redis.data / "appendonlydir", rescue.data / "appendonlydir")
    rescue.options = ["--appendonly", "yes"]
    rescue.kill_and_restart()
    expect_equal(rescue.keys(), SAVED + UNSAVED + 1, "keys in the copy of the AOF")
