"""Pastes each retry policy into an application that calls its own shop, and counts the requests that arrive."""
import select

from answers import Lab, pasted
from pasted_dependencies import expect_dependencies
from pasted_java import SpringApp, code_of, compile_java
from spring_programs import TOMCAT_JARS
from web_servers import request
from workspace import LOOPBACK, Workspace, expect, expect_equal

JARS = rf"{TOMCAT_JARS}|resilience4j-[\w-]+|aspectjweaver|kotlin-stdlib|micrometer-core"
TOMCAT_THREADS, QUEUE, EXCESS = 200, 10, 5
SHOP = """
import io.github.resilience4j.core.functions.Either;
import io.github.resilience4j.retry.RetryRegistry;
import jakarta.servlet.http.HttpServletResponse;
import java.nio.file.*;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.web.bind.annotation.*;

@RestController
class Shop {
    @Autowired ShopClient client;
    @Autowired RetryRegistry retries;
    final AtomicInteger requests = new AtomicInteger();

    @PostMapping("/orders")
    void order(@RequestBody String outcome, HttpServletResponse response) throws Exception {
        requests.incrementAndGet();
        if (outcome.equals("slow")) Thread.sleep(3000);
        else response.setStatus(Integer.parseInt(outcome));
    }

    @GetMapping("/call/{outcome}")
    String call(@PathVariable String outcome) {
        requests.set(0);
        try {
            client.order("key", outcome);
            return requests + " ok";
        } catch (RuntimeException error) {
            return requests + " " + error.getClass().getSimpleName();
        }
    }

    @GetMapping("/wait/{attempt}")
    String waitMillis(@PathVariable int attempt) {
        return "" + retries.retry("shop").getRetryConfig().getIntervalBiFunction().apply(attempt, Either.left(new Exception()));
    }

    @GetMapping("/hold")
    void hold(HttpServletResponse response) throws Exception {
        response.flushBuffer();
        synchronized (this) {
            while (!Files.exists(Path.of("../release"))) Thread.sleep(50);
        }
    }
}
"""


def start_app(workspace: Workspace, lab: Lab, option: str) -> SpringApp:
    steps = lab.answer("retry-storm", "retries").steps(option)
    expect_dependencies(steps)
    port = workspace.port()
    client, *annotations = code_of(steps, "java")
    client = workspace.fill(client, {"shop:8080": f"{LOOPBACK}:{port}", "@Retry": "\n".join([*annotations, "@Retry"])})
    classes = compile_java(workspace, [client, SHOP], JARS)
    return SpringApp(workspace, classes, JARS, "\n".join(code_of(steps, "yaml")), port=port)


def expect_call(app: SpringApp, outcome: str, result: str) -> None:
    """A stall of the machine can cause a timeout and so an extra attempt, in which case the call is repeated."""
    app.workspace.wait(lambda: app.get(f"/call/{outcome}") == result, f"the outcome {outcome} to give `{result}`", app.process)


def overload(workspace: Workspace, app: SpringApp) -> None:
    for _ in range(TOMCAT_THREADS):
        expect_equal(request(workspace.connect(app.port), "/hold").status, 200, "a request that has a thread")
    users = [workspace.connect(app.port) for _ in range(QUEUE + EXCESS)]
    poll = select.poll()
    for user in users:
        user.sendall(b"GET /hold HTTP/1.1\r\nHost: shop\r\n\r\n")
        poll.register(user, select.POLLIN)
    workspace.wait(lambda: len(poll.poll(0)) >= EXCESS, "Tomcat to reject the excess")
    rejected = dict(poll.poll(0))
    expect_equal(len(rejected), EXCESS, "the rejected requests")
    workspace.write("release", "")
    expect(all(user.recv(12) == b"HTTP/1.1 200" for user in users if user.fileno() not in rejected), "a queued request failed")


@pasted("retry-storm", "retry", "tomcat-queue")
def retries_with_backoff_and_load_shedding(workspace: Workspace, lab: Lab) -> None:
    app = start_app(workspace, lab, "")
    expect_call(app, "200", "1 ok")
    expect_call(app, "400", "1 BadRequest")
    expect_call(app, "503", "3 ServiceUnavailable")
    for attempt, middle_ms in ((1, 500), (2, 1000)):
        waits = {int(app.get(f"/wait/{attempt}")) for _ in range(20)}
        expect(len(waits) > 1 and all(abs(wait - middle_ms) <= middle_ms / 2 + 1 for wait in waits), f"retry {attempt} waits {waits} ms")
    check = workspace.fill(lab.answer("retry-storm", "retries").steps(block="tomcat-queue")[-1].code, {"app.log": app.process.log})
    expect_equal(workspace.shell(check, status=1), "0\n", "the rejections before the overload")
    overload(workspace, app)
    expect(int(workspace.shell(check)) >= EXCESS, "the log lacks the rejections")
    expect_call(app, "200", "1 ok")


@pasted("retry-storm", "retry", quick=False)
def retries_after_a_timeout(workspace: Workspace, lab: Lab) -> None:
    for option, result in (("none", "1 ResourceAccessException"), ("retries", "3 ResourceAccessException"), ("long", "1 ok")):
        with Workspace(workspace) as run:
            app = start_app(run, lab, option)
            expect_call(app, "slow", result)
            expect_equal(app.get("/wait/2"), "500", "the wait without backoff")


@pasted("retry-storm", "circuit-breaker", quick=False)
def retries_stop_while_the_breaker_is_open(workspace: Workspace, lab: Lab) -> None:
    app = start_app(workspace, lab, "breaker")
    for _ in range(110):
        expect(app.get("/call/400").endswith("BadRequest"), "the caller's own mistakes opened the breaker")
    expect_call(app, "503", "0 CallNotPermittedException")
    workspace.sleep(5)
    expect_equal(app.get("/call/200"), "1 ok", "a call after the breaker's wait")
