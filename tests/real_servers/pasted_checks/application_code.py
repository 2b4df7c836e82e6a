"""Pastes the answers' application code into one shop, so that a single compiler run and JVM serve all of it.

In the files of the folder `shop`, a line `// paste: EXPERIMENT OPTION BLOCK STEP` stands for that step's code.
"""
import re
from pathlib import Path

from answers import Lab, pasted
from databases import MySql, Session
from pasted_java import SpringApp, compile_java
from redis_server import Redis
from spring_programs import JDBC_JARS, JPA_JARS, JSON_JARS, REDIS_JARS, TOMCAT_JARS
from workspace import LOOPBACK, Workspace, expect_equal, expect_match

SHOP = Path(__file__).parent / "shop"
JARS = "|".join([TOMCAT_JARS, JSON_JARS, JDBC_JARS, JPA_JARS, REDIS_JARS])
# These steps are whole files.
FILES = ("cache-dies shared single-flight 1", "coupon-locks jvm coupon-synchronized 1", "coupon-locks retry coupon-retry 1",
         "rate-limit fixed limit-fixed-window 1", "rate-limit log limit-sliding-log 1",
         "unique-ids aof id-redis-counter 2", "unique-ids uuid7 id-uuid7 1", "unique-ids snowflake id-snowflake 2")


def step_code(lab: Lab, name: str) -> str:
    experiment, option, block, number = name.split()
    return lab.answer(experiment, "ids" if experiment == "unique-ids" else "main").steps(option, block)[int(number) - 1].code


def paste_into(path: Path, lab: Lab) -> str:
    return re.sub(r"// paste: (.*)", lambda line: step_code(lab, line[1]), path.read_text())


def start_shop(workspace: Workspace, lab: Lab, mysql: MySql, sql: Session, redis: Redis, more_yaml: str = "") -> SpringApp:
    feeds, read, push = (step_code(lab, f"news-feed hybrid {step}") for step in ("feed-read 1", "feed-read 2", "feed-push 1"))
    sources = [feeds.removesuffix("}\n") + read + push + "}", *(step_code(lab, name) for name in FILES)]
    classes = compile_java(workspace, sources + [paste_into(path, lab) for path in SHOP.glob("*.java")], JARS)
    sql.run("CREATE TABLE coupon (id BIGINT PRIMARY KEY, stock INT); INSERT INTO coupon VALUES (1, 0); CREATE TABLE issued (id SERIAL, user_id BIGINT)")
    sql.run(step_code(lab, "coupon-locks version coupon-version 1"))
    workspace.environment[expect_match(r"^(\w+)=N$", step_code(lab, "unique-ids snowflake id-snowflake 1"))[1]] = "7"
    timeout = step_code(lab, "rate-limit fixed limit-fixed-window 2")
    expect_equal(step_code(lab, "rate-limit log limit-sliding-log 2"), timeout, "the sliding log's timeout")
    # A busy machine would exceed the block's timeout. The tests of lesson 25, which shares this step, run its real value.
    properties = workspace.fill(timeout, {"200ms": "20s"}) + step_code(lab, "ten-connections freed jpa-open-in-view 1") + more_yaml
    options = [f"-Dspring.datasource.url=jdbc:mysql://{LOOPBACK}:{mysql.port}/{sql.value('SELECT DATABASE()')}?sslMode=DISABLED",
               "-Dspring.datasource.username=root", f"-Dspring.data.redis.url=redis://{redis.address}"]
    return SpringApp(workspace, classes, JARS, properties, options)


def check_coupons(shop: SpringApp, lab: Lab, sql: Session) -> None:
    for option, step in {"jvm": "synchronized 2", "row": "row-lock 3", "version": "version 3", "retry": "version 3", "atomic": "atomic-update 4"}.items():
        sql.run("DELETE FROM issued; UPDATE coupon SET stock = 5")
        conflicts = int(shop.get(f"/coupons/{option}"))
        expect_equal(sql.value(step_code(lab, f"coupon-locks {option} coupon-{step}")), "5", f"the total with {option}")
        expect_equal((conflicts, sql.value("SELECT stock FROM coupon")), (7, "4") if option == "version" else (0, "0"), f"conflicts and stock with {option}")
    sql.run("DELETE FROM issued; UPDATE coupon SET stock = 5")
    shop.get("/coupons/unprotected")
    expect_equal(sql.value("SELECT COUNT(*) FROM issued"), "8", "the coupons issued without any block")


def check_feeds(shop: SpringApp, lab: Lab, redis: Redis) -> None:
    for option, newest_pushed in (("push", "30"), ("pull", ""), ("hybrid", "29")):
        redis.call("FLUSHALL")
        expect_equal(shop.get(f"/feed/{option}").split(), [str(post) for post in range(30, 10, -1)], f"the feed with {option}")
        check = redis.call(expect_match("^redis-cli (.*)", step_code(lab, "news-feed push feed-push 3"))[1])
        expect_equal(check.strip(), newest_pushed, "the newest pushed post")


def check_ids(shop: SpringApp, lab: Lab, redis: Redis) -> None:
    expect_equal(shop.get("/uuids"), "4 7 2", "the versions and the variant")
    expect_equal(shop.get("/snowflakes"), "80000 from 7", "the distinct IDs and their server")
    expect_equal(shop.request("/counter")[0], 500, "the status without a counter")
    # Lua's numbers would round an ID of this size.
    redis.shell(step_code(lab, "unique-ids aof id-redis-counter 1"), {"HIGHEST_ID": 2**60})
    expect_equal(int(shop.get("/counter")), 2**60 + 1, "the first ID")
    redis.crash_and_restart()
    expect_equal(int(redis.call("GET order-id")), 2**60 + 1, "the counter after a kill")


def check_limiters(shop: SpringApp, redis: Redis) -> None:
    for option, key in (("fixed", "window:-1"), ("log", "requests:-1")):
        # The window could end during an attempt on a busy machine.
        shop.workspace.wait(lambda: redis.call(f"DEL {key}") and shop.get(f"/limit/{option}") == "100", f"{option} to pass 100 requests")
    shop.workspace.wait(lambda: redis.call("EXISTS window:-1 requests:-1") == "0", "the limiters' keys to expire")
    redis.call("CONFIG SET min-replicas-to-write 1")
    expect_equal([shop.get("/limit/fixed"), shop.get("/limit/log")], ["110", "110"], "requests that pass while Redis rejects writes")
    redis.call("CONFIG SET min-replicas-to-write 0")


@pasted("cache-dies coupon-locks news-feed rate-limit ten-connections unique-ids", *(name.split()[2] for name in FILES),
        "coupon-row-lock", "coupon-version", "coupon-atomic-update", "feed-read", "feed-push", "jpa-open-in-view", "id-uuid4")
def the_pasted_code_works_in_one_shop(workspace: Workspace, lab: Lab) -> None:
    mysql, redis = workspace.shared(MySql), Redis(workspace, "appendonly yes", "appendfsync always")
    [sql] = mysql.sessions(workspace, 1)
    shop = start_shop(workspace, lab, mysql, sql, redis)
    expect_equal(shop.get("/connections"), "0", "the connections that a controller holds after its query")
    expect_equal(shop.get("/single-flight"), "1", "the loads for concurrent misses")
    check_coupons(shop, lab, sql)
    check_limiters(shop, redis)
    check_feeds(shop, lab, redis)
    check_ids(shop, lab, redis)


@pasted("coupon-locks", "mysql-dead-client", quick=False)
def a_frozen_shop_loses_its_locks(workspace: Workspace, lab: Lab) -> None:
    mysql = workspace.shared(MySql)
    [sql] = mysql.sessions(workspace, 1)
    shop = start_shop(workspace, lab, mysql, sql, Redis(workspace), step_code(lab, "coupon-locks atomic mysql-dead-client 1"))

    def find_connections(condition: str = "TRUE") -> set[str]:
        rows = sql.rows(f"SELECT id FROM information_schema.processlist WHERE db = DATABASE() AND id != CONNECTION_ID() AND {condition}")
        return {row["id"] for row in rows}

    workspace.wait(lambda: len(find_connections()) == 10, "the pool to fill")
    pool = find_connections()
    workspace.sleep(40)
    expect_equal(find_connections(), pool, "the idle connections after wait_timeout")

    # Each waiting transaction could take the lock in turn, and hold it for another wait_timeout.
    sql.run("BEGIN; UPDATE coupon SET stock = 5")
    workspace.connect(shop.port).sendall(b"GET /coupons/atomic HTTP/1.0\r\n\r\n")
    workspace.wait(lambda: len(find_connections("info LIKE 'update coupon%'")) >= 3, "the buyers to wait for the lock")
    shop.process.pause()
    sql.run("COMMIT; SET innodb_lock_wait_timeout = 2")
    expect_match("Lock wait timeout exceeded", sql.attempt("SELECT stock FROM coupon FOR UPDATE"))
    sql.run("SET innodb_lock_wait_timeout = 38")
    expect_equal(sql.value("SELECT stock FROM coupon FOR UPDATE"), "5", "the stock after the frozen transactions")
