"""Pastes the commit and ID answers into running MySQL servers, and restarts them. The MariaDB of CI lacks these statements."""
import contextlib
import shlex
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

from answers import Lab, Step, pasted
from databases import MySql
from workspace import LOOPBACK, SERVERS, Workspace, expect, expect_equal, expect_match

ORDER = "INSERT INTO shop.orders VALUES ()"


class StockMySql(MySql):
    def __init__(self, workspace: Workspace) -> None:
        super().__init__(workspace)
        expect(not self.is_mariadb, "these blocks need MySQL 8, which needs micromamba, mamba or conda")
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

    def shell(self, code: str) -> None:
        code = self.workspace.fill(code).replace("-u root -p", f"--no-defaults -u root -h {LOOPBACK} -P {self.port}")
        expect("--no-defaults" in code, "the block no longer has the login options that the check replaces")
        self.workspace.shell(f"PATH=$PATH:{shlex.quote(str(SERVERS))}/mysql/bin\n{code}")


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


def add_replica(primary: StockMySql, replica: StockMySql, steps: list[Step]) -> None:
    user, dump, source, load, start = (step.code.replace("10.0.0.1", LOOPBACK).replace("10.0.0.2", LOOPBACK) for step in steps)
    expect_match(f"SOURCE_HOST = '{LOOPBACK}',\\s+SOURCE_PORT = 3306", source)
    password = primary.admin.rows(user)[0]["generated password"]
    primary.shell(dump)
    replica.admin.run(source.replace("3306", str(primary.port)).replace("THAT_PASSWORD", password))
    replica.shell(load)
    replica.admin.run(start)
    replica.workspace.wait(lambda: replica.admin.rows(check_of(start))[0]["Seconds_Behind_Source"] == "0", "the replica to catch up")


def check_of(code: str) -> str:
    return code[code.index("-- Check:"):]


@pasted("commit", "mysql-replica", "mysql-semi-sync", "mysql-durability", quick=False)
def a_busy_mysql_gains_a_semi_sync_replica(workspace: Workspace, lab: Lab) -> None:
    answer, primary, replica = lab.answer("commit", "commit"), StockMySql(workspace), StockMySql(workspace)
    install, connect, wait, enable = (step.code for step in answer.steps(block="mysql-semi-sync"))
    primary.create_orders()
    with orders(primary):
        add_replica(primary, replica, answer.steps("async", "mysql-replica"))
        primary.admin.run(install)
        replica.admin.run(connect)
        workspace.wait(lambda: primary.admin.value(wait) == "1", "the replica to connect")
        primary.admin.run(enable)
        for option, values in (("cache", "2\t0"), ("", "1\t1"), ("disk", "1\t1"), ("relaxed", "2\t0")):
            [durability] = answer.steps(option, "mysql-durability")
            expect_match(f"^{values}$", primary.admin.run(durability.code))
    for restarted in ((), (primary, replica)):
        for server in restarted:
            server.restart()
        workspace.wait(lambda: primary.admin.value(wait) == "1", "the replica to connect")
        primary.admin.run(ORDER)
        expect_match(r"status\tON\n.*\n.*yes_tx\t[1-9]", primary.admin.run(check_of(enable)))
        expect_match("^2\t0$", primary.admin.run(check_of(durability.code)))
        expect_match("super-read-only", replica.admin.attempt(ORDER))
        workspace.wait(lambda: replica.count_orders() == primary.count_orders(), "the replica to have every order")
    expect_match("falls back to asynchronous replication without an error", answer.warning)
    replica.process.pause()
    primary.admin.run(ORDER)
    expect_match("status\tOFF", primary.admin.run(check_of(enable)))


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
