"""The gap that a Redis restart leaves in a chat, on two Spring servers, Redis, MySQL and clients that are built from the answer's blocks."""
import json
import time
from pathlib import Path

from answers import read_blocks
from cell_script import Script, quantity
from databases import MySql
from lab_runs import fix_scripts, run_script
from pasted_checks.second_server import JARS as BUS_JARS
from pasted_java import SpringApp, code_of, compile_java, read_app
from redis_server import Redis
from spring_programs import JDBC_JARS
from tradeoff_table import Measured, Table, comparison, unmeasured
from workspace import LOOPBACK, Workspace, expect, expect_match

JARS = f"{BUS_JARS}|{JDBC_JARS}"
# The first gap varies between runs by more than the reload adds, so doing nothing cannot be ranked against the reload.
RESPONSES = ("aof", "fetch")
# The lab's servers drop a message that they cannot publish. By default, Lettuce buffers it until it has reconnected.
NO_BUFFER = """import io.lettuce.core.ClientOptions;
@org.springframework.stereotype.Component
class NoBuffer implements org.springframework.boot.autoconfigure.data.redis.LettuceClientOptionsBuilderCustomizer {
    public void customize(ClientOptions.Builder options) { options.disconnectedBehavior(ClientOptions.DisconnectedBehavior.REJECT_COMMANDS); }
}"""
KNOWN_BUFFER_MISSES = ("redis differs by more than 20%",)

unmeasured("two-servers", "delivered", "it follows from where the users connect; the pasted checks send messages between two servers")
unmeasured("two-servers", "missed", "this row has no Redis", "sticky")


class StoredChat:
    def __init__(self, workspace: Workspace, program: Path, *sources: str) -> None:
        self.workspace = workspace
        steps = read_blocks(program, "stomp-simple-broker", "chat-redis", "chat-catch-up", "chat-gap")
        self.redis, mysql = Redis(workspace, "appendonly yes"), MySql(workspace, "--innodb-flush-log-at-trx-commit=0", "--sync-binlog=0")
        [self.sql] = mysql.sessions(workspace, 1)
        self.sql.run("".join(code_of(steps, "sql")))

        classes = compile_java(workspace, [read_app("StoredChat"), *sources, *code_of(steps, "java")], JARS)
        properties = (f"spring.datasource.url=jdbc:mysql://{LOOPBACK}:{mysql.port}/{self.sql.value('SELECT DATABASE()')}?sslMode=DISABLED\n"
                      f"spring.datasource.username=root\nspring.data.redis.url=redis://{self.redis.address}")
        self.servers = [SpringApp(workspace, classes, JARS, properties) for _ in range(2)]

        phones = (Path(__file__).parents[1] / "pasted_apps/phones.mjs").read_text()
        for step in steps:
            if step.syntax == "js":
                phones = phones.replace(f"// paste: {step.block}\n", step.code)
        self.phones = workspace.write("phones.mjs", phones)

    def count_missed(self, script: Script) -> int:
        """Plays the script's load and Redis restarts in empty rooms, and returns the deliveries that never arrived."""
        self.sql.run("DELETE FROM room_log; DELETE FROM room_seq")
        users, room_size = (int(script.components["users"].settings[name]) for name in ("connections", "room"))
        plan = {"servers": [f"http://{LOOPBACK}:{server.port}" for server in self.servers], "rooms": users // room_size, "roomSize": room_size,
                "rate": users * quantity(script.first("at")[1][-1].removeprefix("send=")), "seconds": script.length_s,
                "fetchFrom": next((time_s for time_s, words in script.commands if "catch_up=gap" in words), script.length_s)}
        phones = self.workspace.start("node", self.phones, json.dumps(plan))
        self.workspace.wait_for_output(phones, "^started")

        start = time.monotonic()
        for time_s, fault in script.faults():
            self.workspace.sleep(start + time_s - time.monotonic())
            match fault:
                case ["restart", "hub", "after", duration]:
                    self._restart_redis(quantity(duration))
                case _:
                    expect("catch_up=gap" in fault, f"the fault `{' '.join(fault)}` has no real counterpart")
        return int(self.workspace.wait_for_output(phones, r"^missed (\d+)\n")[1])

    def _restart_redis(self, down_s: float) -> None:
        self.redis.process.kill()
        self.workspace.sleep(down_s)
        self.redis.start()
        expect_match("DB loaded from append only file", self.redis.process.output())
        expect(all(b"message-" not in file.read_bytes() for file in self.redis.data.glob("appendonlydir/*")), "the AOF contains a published message")


@comparison("two-servers", question="rooms")
def story_of_the_missing_messages(workspace: Workspace, table: Table) -> list[Measured]:
    scripts, chat = fix_scripts(table), StoredChat(workspace, table.program, NO_BUFFER)
    real = {name: chat.count_missed(Script(scripts[name])) for name in RESPONSES}
    lab = {name: run_script(table, scripts[name])["users.missed"] for name in RESPONSES}
    return [Measured("missed deliveries", real, lab=lab, note="Lettuce rejects commands while it is disconnected")]


@comparison("two-servers", question="rooms")
def redis_restarts_with_default_lettuce(workspace: Workspace, table: Table) -> list[Measured]:
    """Only a buffered message that overtakes a server's new subscription is lost. That is a race, so the rows are not ranked."""
    chat = StoredChat(workspace, table.program)
    real = {option: chat.count_missed(Script(table.cell(option, "missed").script)) for option in ("redis", "fetch")}
    return [Measured("missed", real, close=True, ranked=False, known_misses=KNOWN_BUFFER_MISSES)]
