"""MySQL's locks, indexes and replication."""
import time

from databases import MySql, Session
from registry import check
from workspace import LOOPBACK, Workspace, expect, expect_equal, expect_match

ALTER = "ALTER TABLE orders ADD COLUMN note INT"
# InnoDB refreshes innodb_trx only if nobody has read it for 0.1 s.
INNODB_TRX_CACHE_S = 0.2


def connect(workspace: Workspace, count: int) -> list[Session]:
    return workspace.shared(MySql).sessions(workspace, count)


def wait_for_state(observer: Session, state: str, count: int = 1) -> None:
    query = f"SELECT COUNT(*) FROM information_schema.processlist WHERE db = DATABASE() AND state = '{state}'"
    observer.workspace.wait(lambda: int(observer.value(query)) >= count, state)


def open_report(report: Session) -> None:
    report.run("CREATE TABLE orders (id INT PRIMARY KEY); INSERT INTO orders VALUES (1); BEGIN; SELECT * FROM orders")


@check("16.1")
def innodb_trx_names_the_blocker_of_a_migration(workspace: Workspace, block: str) -> None:
    report, newer, migration = connect(workspace, 3)
    expect_equal(migration.value("SELECT @@lock_wait_timeout"), str(365 * 86400), "the default timeout")
    open_report(report)
    # trx_started counts whole seconds.
    newer.run("DO SLEEP(1.1); START TRANSACTION WITH CONSISTENT SNAPSHOT")
    ids = [session.value("SELECT CONNECTION_ID()") for session in (report, newer)]

    def listed() -> list[str] | None:
        workspace.sleep(INNODB_TRX_CACHE_S)
        own = [row["trx_mysql_thread_id"] for row in migration.rows(block) if row["trx_mysql_thread_id"] in ids]
        return own if len(own) == 2 else None

    expect_equal(workspace.wait(listed, "both transactions to be listed"), ids, "the order of the transactions")
    expect_equal(migration.value("SELECT @@lock_wait_timeout < 10"), "1", "a short timeout")
    expect_match("Lock wait timeout exceeded", migration.attempt(ALTER))


@check("16 ALTER TABLE ... ALGORITHM=INSTANT", "16 SET innodb_lock_wait_timeout = 2")
def an_instant_alter_still_blocks_reads(workspace: Workspace, instant: str, row_timeout: str) -> None:
    report, migration, reader, observer = connect(workspace, 4)
    open_report(report)
    migration.run(row_timeout)
    migration.send(instant.replace("...", "orders ADD COLUMN note INT,"))
    wait_for_state(observer, "Waiting for table metadata lock")
    reader.send("SELECT * FROM orders")
    wait_for_state(observer, "Waiting for table metadata lock", 2)
    workspace.sleep(3)
    expect(not migration.has_reply() and not reader.has_reply(), "the timeout for row locks ended the wait for a metadata lock")
    report.run("COMMIT")
    expect_equal(migration.receive(), "", "the reply to ALTER TABLE")
    expect_match("^1", reader.receive())


@check("16 SET lock_wait_timeout = 2", "16 SET lock_wait_timeout=2; ALTER ...", "ten-connections.lab report=limited")
def lock_wait_timeout_ends_the_stall(workspace: Workspace, timeout: str, retry: str, row: str) -> None:
    expect_equal(row, timeout, "the statement in the experiment")
    report, first, second, reader = connect(workspace, 4)
    open_report(report)
    retry = retry.replace("ALTER ...", ALTER)
    for session, sql in ((first, f"{timeout}; {ALTER}"), (second, retry)):
        start = time.monotonic()
        expect_match("Lock wait timeout exceeded", session.attempt(sql))
        expect(time.monotonic() - start >= 1.9, "ALTER TABLE gave up before 2 s")
        expect_equal(reader.rows("SELECT * FROM orders"), [{"id": "1"}], "the table after a failed attempt")
    report.run("COMMIT")
    second.run(retry)
    expect_equal(reader.rows("SELECT * FROM orders"), [{"id": "1", "note": "NULL"}], "the table after the last attempt")


@check("17.1", "17 innodb_flush_log_at_trx_commit=1")
def the_strictest_flush_settings_are_the_default(workspace: Workspace, block: str, setting: str) -> None:
    [session] = connect(workspace, 1)
    output = session.run(block)
    expect_match("^" + setting.replace("=", "\t") + "$", output)
    expect_match("^sync_binlog\t1$", output)
    session.run(f"SET GLOBAL {setting}")


@check("commit.lab wait=disk", "commit.lab wait=cache", lesson="17", slow=True)
def the_flush_setting_decides_whether_each_commit_fsyncs(workspace: Workspace, disk: str, cache: str) -> None:
    # The setting and the counters are global, so this check cannot share a server.
    server = MySql(workspace, "--sync-binlog=0")
    [session] = server.sessions(workspace, 1)
    session.run("CREATE TABLE orders (id SERIAL)")
    commits = 200
    counters = ("Innodb_log_writes", "Innodb_os_log_fsyncs")

    def read_counters() -> list[int]:
        return [int(session.value(f"SHOW GLOBAL STATUS LIKE '{name}'")) for name in counters]

    for setting, is_durable in ((cache, False), (disk, True)):
        session.run(f"SET GLOBAL {setting}")
        before = read_counters()
        session.run("INSERT INTO orders VALUES ();" * commits)
        writes, fsyncs = (new - old for old, new in zip(before, read_counters()))
        expect(writes >= commits and (fsyncs >= commits) == is_durable, f"with {setting}, {commits} commits made {writes} writes and {fsyncs} fsyncs")


def start_semi_sync(workspace: Workspace) -> tuple[MySql, MySql]:
    source, replica = MySql(workspace), MySql(workspace)
    on_source, on_replica = source.session(), replica.session()
    expect_equal(on_source.run("SHOW STATUS LIKE 'Rpl_semi_sync%'"), "", "the status without the plugin")
    for session, role in ((on_source, "source"), (on_replica, "replica")):
        session.run(f"INSTALL PLUGIN rpl_semi_sync_{role} SONAME 'semisync_{role}.so'; SET GLOBAL rpl_semi_sync_{role}_enabled = ON")
    on_replica.run(f"CHANGE REPLICATION SOURCE TO SOURCE_HOST = '{LOOPBACK}', SOURCE_PORT = {source.port}, SOURCE_USER = 'root'")
    on_replica.run("START REPLICA")
    workspace.wait(lambda: on_source.value("SHOW STATUS LIKE 'Rpl_semi_sync_%_clients'") == "1", "the replica to connect")
    return source, replica


@check("17.2", "17 rpl_semi_sync_source_timeout=10000", "17 rpl_semi_sync_source_timeout=60000", slow=True)
def semi_sync_waits_only_until_its_timeout(workspace: Workspace, block: str, default: str, longer: str) -> None:
    source, replica = start_semi_sync(workspace)
    orders, observer = source.sessions(workspace, 2)
    on_replica = replica.session()
    orders.run("CREATE TABLE orders (id INT PRIMARY KEY)")
    expect_equal(observer.value(f"SELECT @@{default}"), "1", f"whether {default} is the default")
    expect_match("^Rpl_semi_sync_source_status\tON$", observer.run(block))

    # A frozen source is a dead link to the replica, which still reports no lag.
    lag = "Seconds_Behind_Source"
    workspace.wait(lambda: on_replica.rows("SHOW REPLICA STATUS")[0][lag] == "0", "the replica to catch up")
    source.process.pause()
    workspace.sleep(2)
    header, row = (line.split("\t") for line in on_replica.run(block).splitlines()[-2:])
    expect_equal(row[header.index(lag)], "0", lag)
    expect_equal(on_replica.value("SELECT @@replica_net_timeout"), "60", "the seconds until it notices")
    source.process.resume()

    observer.run(f"SET GLOBAL {longer}")
    replica.process.pause()
    orders.send("INSERT INTO orders VALUES (1)")
    workspace.sleep(11)
    expect(not orders.has_reply(), "the commit did not wait for the replica")
    replica.process.resume()
    expect_equal(orders.receive(), "", "the reply once the replica is back")

    observer.run(f"SET GLOBAL {default}")
    replica.process.pause()
    start = time.monotonic()
    orders.run("INSERT INTO orders VALUES (2)")
    expect(time.monotonic() - start >= 9.9, "the commit did not wait for the timeout")
    expect_match("^Rpl_semi_sync_source_status\tOFF$", observer.run(block))


@check("09 CREATE INDEX ... ON message (...)", lesson="24")
def an_index_replaces_a_full_table_scan(workspace: Workspace, index: str) -> None:
    [session] = connect(workspace, 1)
    rows = ", ".join(f"({room}, 'hello')" for room in range(1000))
    session.run(f"CREATE TABLE message (room INT, body TEXT); INSERT INTO message VALUES {rows}")
    query = "EXPLAIN SELECT * FROM message WHERE room = 7"
    expect_equal(session.rows(query)[0]["type"], "ALL", "the access type without an index")
    session.run(index.replace("...", "by_room", 1).replace("...", "room"))
    expect_equal([(row["type"], row["rows"]) for row in session.rows(query)], [("ref", "1")], "the plan with the index")


@check("19 SET stock=stock-1 ... AND stock>0", "20 SET stock=stock-1 ... AND stock>0")
def a_conditional_update_never_oversells(workspace: Workspace, *updates: str) -> None:
    for update in set(updates):
        sessions = connect(workspace, 8)
        sessions[0].run("CREATE TABLE coupon (id INT PRIMARY KEY, stock INT); INSERT INTO coupon VALUES (1, 3)")
        # Every transaction has seen a stock of 3 before the first one changes it.
        for session in sessions:
            session.run("BEGIN; SELECT stock FROM coupon")
        for session in sessions:
            session.send(f"UPDATE coupon {update.replace('...', 'WHERE id=1')}; SELECT ROW_COUNT() AS n; COMMIT")
        expect_equal(sorted(session.receive() for session in sessions), ["n\n0\n"] * 5 + ["n\n1\n"] * 3, "the changed rows")
        expect_equal(sessions[0].value("SELECT stock FROM coupon"), "0", "the stock")


@check("coupons.lab code=atomic", "redis-lock.lab code=atomic", lesson="19")
def an_atomic_update_loses_no_decrement(workspace: Workspace, *updates: str) -> None:
    for update in set(updates):
        first, second = connect(workspace, 2)
        first.run("CREATE TABLE coupon (id INT PRIMARY KEY, stock INT); INSERT INTO coupon VALUES (1, 100), (2, 100)")
        second.run("BEGIN; SELECT stock FROM coupon")
        first.run(update)
        second.run(f"{update}; COMMIT")
        expect_equal(first.rows("SELECT stock FROM coupon ORDER BY id"), [{"stock": "98"}, {"stock": "100"}], "the stock of both coupons")


@check(lesson="19")
def inserting_the_child_row_first_deadlocks(workspace: Workspace) -> None:
    insert, update = "INSERT INTO issued VALUES (1)", "UPDATE coupon SET stock = stock - 1 WHERE id = 1"
    first, second = connect(workspace, 2)
    first.run("CREATE TABLE coupon (id INT PRIMARY KEY, stock INT); INSERT INTO coupon VALUES (1, 100)")
    first.run("CREATE TABLE issued (coupon INT, FOREIGN KEY (coupon) REFERENCES coupon (id))")
    for session in (first, second):
        session.run(f"BEGIN; {insert}")
    for session in (first, second):
        session.send(f"{update}; COMMIT")
    expect_equal((first.receive() + second.receive()).count("Deadlock found"), 1, "deadlocks")
    first.run(f"BEGIN; {update}")
    second.send(f"BEGIN; {update}; {insert}; COMMIT")
    first.run(f"{insert}; COMMIT")
    expect_equal(second.receive(), "", "the reply when the coupon is updated first")


@check(lesson="20")
def an_earlier_read_fixes_the_snapshot(workspace: Workspace) -> None:
    early, late, holder = connect(workspace, 3)
    holder.run("CREATE TABLE coupon (stock INT); CREATE TABLE member (id INT); INSERT INTO coupon VALUES (1)")
    early.run("BEGIN; SELECT * FROM member")
    late.run("BEGIN")
    holder.run("UPDATE coupon SET stock = 0")
    expect_equal([session.value("SELECT stock FROM coupon") for session in (early, late)], ["1", "0"], "the stock with and without an earlier read")


@check("21 UNIQUE (request_id)")
def a_unique_key_rejects_a_retry_unless_the_first_attempt_dies(workspace: Workspace, constraint: str) -> None:
    first, retry = connect(workspace, 2)
    insert = "INSERT INTO payment VALUES (42)"
    first.run(f"CREATE TABLE payment (request_id INT, {constraint}); BEGIN; {insert}")
    retry.send(insert)
    first.client.kill()
    expect_equal(retry.receive(), "", "the reply to a retry after a crash")
    expect_match("Duplicate entry", retry.attempt(insert))


@check(lesson="23")
def relays_claim_rows_with_skip_locked_and_not_by_id(workspace: Workspace) -> None:
    slow, fast, relay, other_relay = connect(workspace, 4)
    insert = "INSERT INTO outbox VALUES ()"
    slow.run(f"CREATE TABLE outbox (id INT AUTO_INCREMENT PRIMARY KEY); BEGIN; {insert}")
    fast.run(insert)
    expect_equal(relay.rows("SELECT id FROM outbox"), [{"id": "2"}], "the events that are committed first")
    slow.run("COMMIT")
    claim = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED; BEGIN; SELECT id FROM outbox ORDER BY id LIMIT {} FOR UPDATE SKIP LOCKED"
    expect_equal([relay.rows(claim.format(1)), other_relay.rows(claim.format(100))], [[{"id": "1"}], [{"id": "2"}]], "the claimed events")
    # READ COMMITTED takes no gap lock, so new orders do not wait for a relay.
    fast.run(f"SET innodb_lock_wait_timeout = 1; {insert}")
