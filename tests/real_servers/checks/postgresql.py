"""PostgreSQL's locks and replication."""
from databases import PostgreSql
from registry import check
from workspace import Workspace, expect_equal, expect_match


@check("16.2")
def pg_stat_activity_names_the_blocker_of_a_migration(workspace: Workspace, block: str) -> None:
    server = PostgreSql(workspace)
    migration, report = server.session(), server.session()
    expect_equal(migration.value("SHOW lock_timeout"), "0", "the default timeout")
    report.run("CREATE TABLE orders (id int); BEGIN; SELECT * FROM orders")
    oldest = migration.rows(block)[0]
    expect_equal((oldest["pid"], oldest["state"]), (report.value("SELECT pg_backend_pid()"), "idle in transaction"), "the first row")
    alter = "ALTER TABLE orders ADD COLUMN note int"
    expect_match("canceling statement due to lock timeout", migration.attempt(alter))
    report.run("COMMIT")
    migration.run(alter)


@check("17.3", slow=True)
def sync_state_shows_whether_a_commit_waits_for_the_replica(workspace: Workspace, block: str) -> None:
    primary = PostgreSql(workspace)
    PostgreSql(workspace, primary)
    session = primary.session()
    workspace.wait(lambda: session.value("SELECT state FROM pg_stat_replication") == "streaming", "the replica to connect")
    # The replica is asynchronous although synchronous_commit is on.
    expect_match(r"\Asynchronous_commit\non\napplication_name\tsync_state\treplay_lag\nwalreceiver\tasync\t", session.run(block))
    session.run("ALTER SYSTEM SET synchronous_standby_names = '*'; SELECT pg_reload_conf()")
    workspace.wait(lambda: "\tsync\t" in session.run(block), "the replica to become synchronous")
