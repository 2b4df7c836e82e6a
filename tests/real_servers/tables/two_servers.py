"""The gap that a restart leaves in a chat, on two Spring servers, Redis, MySQL and clients that are built from the answer's blocks."""
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

from answers import read_blocks
from cell_script import Script, quantity
from databases import MySql
from lab_runs import explore_scripts, fix_scripts, run_script
from pasted_chat import BLOCKS, PastedChat
from redis_server import Redis
from tradeoff_table import Measured, Table, comparison, unmeasured
from web_servers import HaProxy
from workspace import LOOPBACK, Workspace, expect, expect_match

# The first gap varies between runs by more than the reload adds, so doing nothing cannot be ranked against the reload.
RESPONSES = ("aof", "fetch")
STORY = ("setup=redis", "history=stored", "d@10s", "@25s")
REDIS_RESTART = ("setup=redis", "history=stored", "3@10s", "@25s", "--compare", "clients")

unmeasured("two-servers", "delivered", "it follows from where the users connect; the pasted checks send messages between two servers")
unmeasured("two-servers", "deploy", "this row has no Redis", "sticky")


class Deliveries(NamedTuple):
    missed: int
    late: int


class StoredChat:
    def __init__(self, workspace: Workspace, program: Path) -> None:
        self.workspace = workspace
        self.redis, mysql = Redis(workspace, "appendonly yes"), MySql(workspace, "--innodb-flush-log-at-trx-commit=0", "--sync-binlog=0")
        self.chat = PastedChat(workspace, read_blocks(program, *BLOCKS), self.redis, mysql)
        self.servers = {name: self.chat.start_server() for name in "ab"}
        self._deploying = threading.Lock()
        # These are the settings of the balancer in two-servers.lab.
        lines = ["backend chat", "balance roundrobin", "option redispatch 1", "timeout connect 1s", "timeout tunnel 1h"]
        lines += [f"server {name} {LOOPBACK}:{server.port} check" for name, server in self.servers.items()]
        self.proxy = HaProxy(workspace, "\n".join(lines), max_connections=1000)

    def play(self, script: Script) -> Deliveries:
        """Plays the script's load and restarts in empty rooms, and counts the deliveries of stored messages that were missed or late."""
        self.chat.sql.run("DELETE FROM room_log")
        for name in self.servers:
            self.proxy.wait_for(name, "status", "UP")

        users, room_size = (int(script.components["users"].settings[name]) for name in ("connections", "room"))
        rate = users * quantity(script.first("at")[1][-1].removeprefix("send="))
        fetch_from = next((time_s for time_s, words in script.commands if "catch_up=gap" in words), script.length_s)
        phones = self.chat.start_users("phones.mjs", self.proxy.port, rooms=users // room_size, roomSize=room_size, rate=rate,
                                       seconds=script.length_s, fetchFrom=fetch_from)
        self.workspace.wait_for_output(phones, "^started")

        # A JVM that is still starting must not delay the next fault.
        with ThreadPoolExecutor(len(script.faults())) as pool:
            list(pool.map(lambda fault: self._inject(*fault), script.faults()))
        counts = self.workspace.wait_for_output(phones, r"^delivered (\d+) late (\d+)\n")
        return Deliveries(int(self.chat.sql.value("SELECT COUNT(*) FROM room_log")) * room_size - int(counts[1]), int(counts[2]))

    def _inject(self, time_s: float, fault: list[str]) -> None:
        self.workspace.sleep(time_s)
        match fault:
            case ["restart", "hub", "after", duration]:
                self._restart_redis(quantity(duration))
            case ["restart", name, "clean"]:
                self._restart_server(name)
            case _:
                expect("catch_up=gap" in fault, f"the fault `{' '.join(fault)}` has no real counterpart")

    def _restart_server(self, name: str) -> None:
        """A rolling deploy waits for the previous server, however long its JVM needs."""
        with self._deploying:
            self.servers[name].process.stop()
            self.servers[name].start()
            self.proxy.wait_for(name, "status", "UP")

    def _restart_redis(self, down_s: float) -> None:
        self.redis.process.kill()
        self.workspace.sleep(down_s)
        self.redis.start()
        expect_match("DB loaded from append only file", self.redis.process.output())
        expect(all(b"message-" not in file.read_bytes() for file in self.redis.data.glob("appendonlydir/*")), "the AOF contains a published message")


@comparison("two-servers", question="rooms")
def story_of_the_missing_messages(workspace: Workspace, table: Table) -> list[Measured]:
    scripts, chat = fix_scripts(table, *STORY), StoredChat(workspace, table.program)
    real = {name: chat.play(Script(scripts[name])).missed for name in RESPONSES}
    lab = {name: run_script(table, scripts[name])["users.missed"] for name in RESPONSES}
    return [Measured("missed deliveries", real, lab=lab)]


@comparison("two-servers", question="rooms")
def redis_restarts(workspace: Workspace, table: Table) -> list[Measured]:
    """Only a buffered message that overtakes a server's new subscription is lost. That is a race, so the caption counts the late ones."""
    scripts, chat = explore_scripts(table, *REDIS_RESTART), StoredChat(workspace, table.program)
    real = {name: chat.play(Script(script)) for name, script in scripts.items()}
    lab = {name: run_script(table, script) for name, script in scripts.items()}
    note = f"{lab['listen']['users.missed']:.0f} were missed in the lab, and {real['listen'].missed} on the real programs"
    return [Measured("late deliveries", {"listen": real["listen"].late}, lab={"listen": lab["listen"]["users.late"]}, close=True, ranked=False, note=note),
            Measured("missed deliveries", {"fetch": real["fetch"].missed}, lab={"fetch": lab["fetch"]["users.missed"]}, close=True, ranked=False)]


@comparison("two-servers", question="rooms")
def story_of_a_deploy(workspace: Workspace, table: Table) -> list[Measured]:
    """The JVMs' startup time decides where the users reconnect, so only the ranking is compared."""
    chat = StoredChat(workspace, table.program)
    return [Measured("deploy", {option: chat.play(Script(table.cell(option, "deploy").script)).missed for option in ("redis", "fetch")})]
