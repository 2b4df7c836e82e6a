"""Pastes the catalog's blocks for Spring into a shop, and then stops its servers, its Redis and its MySQL."""
import http.cookiejar
import time
import urllib.request

from answers import Lab, pasted, read_blocks
from databases import MySql
from pasted_dependencies import expect_dependencies
from pasted_java import SpringApp, code_of, compile_java
from redis_server import Redis
from spring_programs import CACHE_JARS, JDBC_JARS, REDIS_JARS, SESSION_JARS, TOMCAT_JARS
from workspace import LOOPBACK, Workspace, expect, expect_equal, expect_match

JARS = f"{TOMCAT_JARS}|{REDIS_JARS}|{CACHE_JARS}"
SHOP = """
import jakarta.servlet.http.HttpSession;
import org.springframework.cache.annotation.*;
import org.springframework.web.bind.annotation.*;

@RestController
@EnableCaching
class Shop {
    int queries;

    @GetMapping("/login")
    void logIn(HttpSession session) {
        session.setAttribute("user", "member");
    }

    @GetMapping("/user")
    String user(@SessionAttribute(required = false) String user) {
        return user == null ? "guest" : user;
    }

    @GetMapping("/product")
    @Cacheable("products")
    public String product() {
        return "query " + ++queries;
    }
}
"""
REPORTS = """
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.*;

@RestController
record Reports(JdbcTemplate jdbc) {
    @GetMapping("/sleep/{seconds}")
    void sleep(@PathVariable int seconds) {
        jdbc.execute("SELECT SLEEP(" + seconds + ")");
    }
}
"""


@pasted("", "spring-session-redis")
def a_login_survives_its_server_only_in_redis(workspace: Workspace, lab: Lab) -> None:
    steps, redis, classes = read_blocks(lab.program, "spring-session-redis"), Redis(workspace), compile_java(workspace, [SHOP], JARS)
    expect_dependencies(steps)
    browser = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPCookieProcessor(http.cookiejar.CookieJar()))

    def visit(shop: SpringApp, path: str) -> str:
        with browser.open(f"http://{LOOPBACK}:{shop.port}{path}") as response:
            return str(response.read().decode())

    def log_in_and_crash(shop: SpringApp) -> None:
        visit(shop, "/login")
        expect_equal(visit(shop, "/user"), "member", "the user after a login")
        shop.process.kill()
        shop.start()

    plain = SpringApp(workspace, classes, f"{TOMCAT_JARS}|{CACHE_JARS}")
    log_in_and_crash(plain)
    expect_equal(visit(plain, "/user"), "guest", "the user after a crash without the block")

    yaml = workspace.fill("".join(code_of(steps, "yaml")), {"10.0.0.11": "HOST"}).replace("HOST", LOOPBACK)
    first, second = (SpringApp(workspace, classes, f"{JARS}|{SESSION_JARS}", yaml, [f"-Dspring.data.redis.port={redis.port}"]) for _ in range(2))
    log_in_and_crash(first)
    expect_equal([visit(first, "/user"), visit(second, "/user")], ["member", "member"], "the user on the restarted server and on the other one")
    expect_equal(len(redis.inspect(steps[-1].code).split()), 1, "the sessions in Redis")


@pasted("", "spring-cache-errors")
def only_an_error_handler_falls_back_to_the_database(workspace: Workspace, lab: Lab) -> None:
    steps, redis = read_blocks(lab.program, "spring-cache-errors"), Redis(workspace)
    yaml, options = "".join(code_of(steps, "yaml")), [f"-Dspring.data.redis.url=redis://{redis.address}"]
    plain, shop = (SpringApp(workspace, compile_java(workspace, sources, JARS), JARS, yaml, options) for sources in ([SHOP], [SHOP, *code_of(steps, "java")]))

    def wait_for_hits() -> None:
        """A busy machine can exceed the timeout even while Redis is healthy."""
        for app in (plain, shop):
            workspace.wait(lambda: (first := app.request("/product"))[0] == 200 and app.request("/product") == first, "a cache hit", app.process)

    for fail, recover in ((redis.process.pause, redis.process.resume), (redis.process.kill, redis.start)):
        wait_for_hits()
        fail()
        expect_equal(plain.request("/product")[0], 500, "the status without the handler")
        expect_equal(len({shop.get("/product") for _ in range(3)}), 3, "the queries for three requests")
        recover()
    wait_for_hits()
    expect_match(expect_match(r'"(.*)"\.$', steps[-1].code)[1], shop.process.output())
    expect_match(r"Command timed out after \d+ millisecond", plain.process.output())


@pasted("", "lettuce-keepalive", quick=False)
def lettuce_sets_the_timers_of_its_socket(workspace: Workspace, lab: Lab) -> None:
    steps, redis = read_blocks(lab.program, "lettuce-keepalive"), Redis(workspace)
    timers = ["TCP_KEEPIDLE, [5]", "TCP_KEEPINTVL, [2]", "TCP_KEEPCNT, [3]", "TCP_USER_TIMEOUT, [10000]"]
    # Boot 4's Lettuce also sends three probes by default, but at other times.
    for sources, expected in (([SHOP], ["TCP_KEEPCNT, [3]"]), ([SHOP, *code_of(steps, "java")], timers)):
        shop = SpringApp(workspace, compile_java(workspace, sources, JARS), JARS, options=[f"-Dspring.data.redis.url=redis://{redis.address}"],
                         prefix=["strace", "-f", "--seccomp-bpf", "-e", "trace=setsockopt"])
        shop.get("/product")
        expect_equal([timer for timer in timers if timer in shop.process.output()], expected, "the socket's options")


@pasted("", "jdbc-timeouts", quick=False)
def only_timeouts_end_the_wait_for_mysql(workspace: Workspace, lab: Lab) -> None:
    jars, mysql = f"{TOMCAT_JARS}|{JDBC_JARS}", MySql(workspace)
    classes = compile_java(workspace, [REPORTS], jars)
    options = [f"-Dspring.datasource.url=jdbc:mysql://{LOOPBACK}:{mysql.port}/?sslMode=DISABLED", "-Dspring.datasource.username=root"]
    SpringApp(workspace, classes, jars, "", options).get("/sleep/5")

    shop = SpringApp(workspace, classes, jars, read_blocks(lab.program, "jdbc-timeouts")[0].code, options)
    shop.get("/sleep/2")
    expect_equal(shop.request("/sleep/10")[0], 500, "the status of a slow query")
    mysql.process.pause()
    for _ in range(3):
        start = time.monotonic()
        expect_equal(shop.request("/sleep/0")[0], 500, "the status while MySQL is frozen")
        expect(time.monotonic() - start < 10, "a request waited much longer than its timeouts")
