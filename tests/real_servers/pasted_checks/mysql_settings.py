"""Pastes the commit and ID answers into running MySQL servers, and restarts them."""
import contextlib
import re
import shlex
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

from answers import Lab, Step, pasted, read_blocks
from checklists import Reader, find_value
from databases import MySql
from operators import COMMAND_FAILED, report_failure
from workspace import LOOPBACK, SERVERS, Workspace, expect, expect_equal, expect_match

ORDER = "INSERT INTO shop.orders VALUES ()"
DURABILITY = "SELECT @@innodb_flush_log_at_trx_commit, @@sync_binlog"
SEMI_SYNC = "SHOW STATUS LIKE 'Rpl_semi_sync_source%'"
ENABLE_GTIDS = "SET GLOBAL enforce_gtid_consistency = ON;" + "".join(f"SET GLOBAL gtid_mode = {mode};" for mode in ("OFF_PERMISSIVE", "ON_PERMISSIVE", "ON"))


class StockMySql(MySql):
    def __init__(self, workspace: Workspace, *options: str) -> None:
        # The checklist stops at a primary that listens only on 127.0.0.1.
        super().__init__(workspace, f"--bind-address={LOOPBACK},127.0.0.21", *options)
        self.home = workspace.folder / f"home-{self.port}"
        self.home.mkdir()
        self.admin = self.session()
        self.admin.run("SET GLOBAL server_id = 1")

    def create_orders(self) -> None:
        self.admin.run(f"CREATE DATABASE shop; CREATE TABLE shop.orders (id SERIAL); {ORDER}")

    def count_orders(self) -> int:
        return int(self.admin.value("SELECT COUNT(*) FROM shop.orders"))

    def restart(self) -> None:
        """With --no-defaults, MySQL would also ignore what SET PERSIST has saved."""
        self.process.stop()
        options = [option for option in self.process.popen.args[2:] if not option.startswith("--server-id")]
        self.process = self.workspace.start("mysqld", f"--defaults-file={self.workspace.write('my.cnf', '')}", *options)
        self.workspace.wait_for_output(self.process, "ready for connections")
        self.admin = self.session()

    def shell(self, command: str) -> str:
        command = command.replace("-u root -p", f"--no-defaults -u root -h {LOOPBACK} -P {self.port}")
        expect("--no-defaults" in command or not command.startswith("mysql"), "the block no longer has the login options that the check replaces")
        return self.workspace.shell(f"PATH=$PATH:{shlex.quote(str(SERVERS))}/mysql/bin\ncd {self.home.name}\n{report_failure(command)}")

    def type_statement(self, sql: str) -> str:
        """The options make the client behave as in a terminal, where it prints `Query OK` and MySQL 9 accepts \\G. It also echoes the statement."""
        output = self.shell(f"mysql -u root -p --loose-commands -vv -e {shlex.quote(sql)}")
        return re.sub(r"(?s)\A.*?-{14}\n.*?\n-{14}\n", "", output)


class MySqlReader(Reader):
    """Runs each step on the server that its title names."""

    def __init__(self, primary: StockMySql, replica: StockMySql) -> None:
        super().__init__(primary.workspace)
        self.primary, self.replica = primary, replica

    def run(self, step: Step, command: str) -> list[str]:
        places = {"Primary": [self.primary], "Replica": [self.replica], "New": [self.replica], "Both": [self.primary, self.replica]}
        servers = places[expect_match(r"\w+", step.place)[0]]
        if step.syntax == "sh":
            command = re.sub(r"^scp (\S+) 10\.0\.0\.22:", rf"cp \1 ../{self.replica.home.name}/", command)
            return [server.shell(self.workspace.fill(command)) for server in servers]

        if "SOURCE_HOST" in command:
            expect_match(r"SOURCE_HOST = '10\.0\.0\.21',\s+SOURCE_PORT = 3306", command)
            password = expect_match("generated password: (.*)", self.outputs["mysql-replica", 1])[1]
            command = command.replace("3306", str(self.primary.port)).replace("THAT_PASSWORD", password)
        return [server.type_statement(re.sub(r"10\.0\.0\.2[12]", LOOPBACK, command)) for server in servers]

    def judge(self, step: Step, output: str) -> bool:
        first = self.outputs.get((step.block, 1), "")
        if "8.4 or later" in step.expect:
            major, minor = expect_match(r"@@version: (\d+)\.(\d+)", output).groups()
            return (int(major), int(minor)) >= (8, 4)
        if "the same as in step 1" in step.expect:
            return all(find_value(name, output) == find_value(name, first) for name in re.findall(r"@@\w+", step.code))
        if "the UUID of step 1" in step.expect:
            return find_value("Source_UUID", output) == find_value("@@server_uuid", first)
        if step.expect.startswith("Only four databases"):
            return "\n4 rows in set" in output
        return COMMAND_FAILED not in output


@contextlib.contextmanager
def orders(primary: MySql) -> Iterator[None]:
    """Commits orders meanwhile, and fails if any of them does."""
    session, done = primary.session(), threading.Event()

    def send() -> None:
        while not done.wait(0.02):
            session.run(ORDER)

    with ThreadPoolExecutor(1) as thread:
        sender = thread.submit(send)
        try:
            yield
        finally:
            done.set()
        sender.result()


def check_of(code: str) -> str:
    return code[code.index("-- Check:"):]


@pasted("commit", "mysql-dump", "mysql-replica", "mysql-semi-sync-check", quick=False)
def other_mysql_setups_stop_unchanged(workspace: Workspace, lab: Lab) -> None:
    # MySQL 9.6 would start with GTIDs.
    primary, target = (StockMySql(workspace, "--gtid-mode=OFF") for _ in range(2))
    answer = lab.answer("commit", "commit")
    reader, steps = MySqlReader(primary, target), read_blocks(lab.program, "mysql-replica")

    def expect_stop(steps: list[Step], block: str, number: int) -> None:
        state = "SHOW BINARY LOG STATUS; SHOW GLOBAL VARIABLES"
        before = [server.admin.run(state) for server in (primary, target)]
        reader.follow(steps, stop=(block, number))
        expect([server.admin.run(state) for server in (primary, target)] == before, f"a server changed before step {number} of {block}")

    primary.create_orders()
    target.create_orders()
    expect_stop(steps, "mysql-dump", 4)
    expect_stop(answer.steps("relaxed"), "mysql-semi-sync-check", 2)
    target.admin.run("DROP DATABASE shop")
    primary.admin.run("CREATE TABLE shop.old (id INT) ENGINE = MyISAM")
    expect_stop(steps, "mysql-dump", 5)
    primary.admin.run(f"DROP TABLE shop.old; {ENABLE_GTIDS}")
    expect_stop(steps, "mysql-dump", 3)
    target.admin.run(ENABLE_GTIDS)
    reader.before["mysql-dump", 10] = lambda: target.shell("truncate -s 100K from-primary.sql")
    expect_stop(steps, "mysql-dump", 10)

    reader.follow(steps)
    primary.admin.run(ORDER)
    load = next(step for step in steps if step.code.startswith("mysql "))
    expect_match("No such file", primary.shell(load.code))
    workspace.wait(lambda: target.count_orders() == 2, "the replica with GTIDs to have both orders")
    reader.follow(steps, stop=("mysql-dump", 2))
    MySqlReader(target, primary).follow(steps, stop=("mysql-dump", 1))
    MySqlReader(target, primary).follow(answer.steps("cache"), stop=("mysql-durability", 1))


@pasted("commit", "mysql-replica", "mysql-semi-sync", "mysql-durability", quick=False)
def a_busy_mysql_gains_a_semi_sync_replica(workspace: Workspace, lab: Lab) -> None:
    answer, primary, replica = lab.answer("commit", "commit"), StockMySql(workspace), StockMySql(workspace)
    reader = MySqlReader(primary, replica)
    primary.create_orders()
    with orders(primary):
        reader.follow(answer.steps("async"))
        reader.follow(answer.steps())
        reader.follow(answer.steps(), stop=("mysql-semi-sync-check", 4))
        for option, values in (("cache", "2\t0"), ("", "1\t1"), ("disk", "1\t1"), ("relaxed", "2\t0")):
            reader.follow(answer.steps(option, "mysql-durability"))
            expect_match(f"^{values}$", primary.admin.run(DURABILITY))
    for restarted in ((), (primary, replica)):
        for server in restarted:
            server.restart()
        workspace.wait(lambda: "clients\t1\n" in primary.admin.run(SEMI_SYNC), "the replica to connect")
        primary.admin.run(ORDER)
        expect_match(r"(?s)status\tON\n.*yes_tx\t[1-9]", primary.admin.run(SEMI_SYNC))
        expect_match("^2\t0$", primary.admin.run(DURABILITY))
        expect_match("super-read-only", replica.admin.attempt(ORDER))
        workspace.wait(lambda: replica.count_orders() == primary.count_orders(), "the replica to have every order")
    expect_match("falls back to asynchronous replication without an error", answer.warning)
    replica.process.pause()
    primary.admin.run(ORDER)
    expect_match("status\tOFF", primary.admin.run(SEMI_SYNC))


@pasted("unique-ids", "id-odd-even", quick=False)
def two_databases_continue_with_odd_and_even_ids(workspace: Workspace, lab: Lab) -> None:
    *settings, skip = (step.code for step in lab.answer("unique-ids", "ids").steps("parity"))
    for setting, ids in zip(settings, (["1003", "1001"], ["1004", "1002"]), strict=True):
        server = StockMySql(workspace)
        server.create_orders()
        server.admin.run(setting)
        expect_equal(server.admin.value("SELECT @@auto_increment_increment"), "1", "the increment of an old connection")
        server.session(database="shop").run(workspace.fill(skip, {"NEXT_ID": 1001}) + ORDER)
        server.restart()
        server.admin.run(ORDER)
        expect_equal([row["id"] for row in server.session(database="shop").rows(check_of(skip))], ids, "the newest IDs")
