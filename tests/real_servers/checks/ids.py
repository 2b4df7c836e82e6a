"""What the order and the size of a primary key cost in InnoDB."""
from databases import MySql
from registry import check
from workspace import Workspace, expect

ROWS = 60_000
BATCH_ROWS = 1_000


@check(lesson="27", slow=True)
def random_keys_read_more_pages_once_the_table_outgrows_memory(workspace: Workspace) -> None:
    server = MySql(workspace, "--innodb-buffer-pool-size=8M", "--innodb-flush-log-at-trx-commit=0", "--sync-binlog=0")
    (session,) = server.sessions(workspace, 1)
    session.run("CREATE TABLE numbers (n INT PRIMARY KEY)")
    session.run("INSERT INTO numbers VALUES " + ",".join(f"({n})" for n in range(BATCH_ROWS)))

    def pages_read(table: str, column: str, key: str) -> int:
        status = "SHOW GLOBAL STATUS LIKE 'Innodb_pages_read'"
        session.run(f"CREATE TABLE {table} (id {column} PRIMARY KEY, body CHAR(200))")
        before = int(session.value(status))
        inserts = (f"INSERT INTO {table} SELECT {key.format(f'n + {first}')}, REPEAT('x', 200) FROM numbers" for first in range(0, ROWS, BATCH_ROWS))
        session.run(";".join(inserts))
        return int(session.value(status)) - before

    ordered = pages_read("snowflakes", "BIGINT", "({}) << 22")
    scattered = pages_read("uuids", "BINARY(16)", "UNHEX(MD5({}))")
    expect(scattered > 10 * max(ordered, 100), f"random keys read {scattered} pages, and rising keys read {ordered}")
