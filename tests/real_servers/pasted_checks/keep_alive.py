"""Pastes the keep-alive answer into a Spring Boot application whose HTTP clients call Tomcat."""
import contextlib
import select
import socket
import socketserver
import threading

from answers import Answer, Lab, pasted
from pasted_java import SpringApp, code_of, compile_java, read_app
from spring_programs import TOMCAT_JARS, WEBFLUX_JARS
from workspace import LOOPBACK, Workspace, expect, expect_equal, expect_match

JARS = f"{TOMCAT_JARS}|{WEBFLUX_JARS}|spring-boot-(webclient|restclient|http-client)"
CLIENTS = ("web-builder", "web-create", "rest-builder", "rest-create", "rest-jdk")
DEFAULT_POOL = 500
# The API must not be what limits a burst.
PROPERTIES = "server.tomcat.accept-count=4096\nserver.tomcat.threads.max=10\nspring.mvc.async.request-timeout=170s\n"
# Version 0.11.0 printed only an expression.
OLD_FORMAT = """import java.time.Duration;
import org.springframework.context.annotation.*;
import org.springframework.http.client.reactive.*;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;
@Configuration
class Pasted { @Bean ClientHttpConnector connector() { return new ReactorClientHttpConnector(%s); } }"""
RARE_CALLER = """import org.springframework.web.bind.annotation.*;
import org.springframework.web.reactive.function.client.WebClient;
@RestController
class RareCaller {
    private final WebClient client;
    RareCaller(WebClient.Builder builder) { client = NoReuse.client(builder); }
    @GetMapping("/rare") String call(String url) { return client.get().uri(url).retrieve().bodyToMono(String.class).block(); }
}"""


class RacingConnection(socketserver.BaseRequestHandler):
    server: "RacingLink"

    def handle(self) -> None:
        self.server.connections += 1
        with contextlib.suppress(OSError), socket.create_connection((LOOPBACK, self.server.target_port)) as upstream:
            peers = {self.request: upstream, upstream: self.request}
            while data := (source := select.select(list(peers), [], [])[0][0]).recv(65536):
                peers[source].sendall(data)
            self.server.closed = True
            self.request.recv(65536)


class RacingLink(socketserver.ThreadingTCPServer):
    """Holds the server's FIN until the client sends again, which gives the table's worst case at any speed."""

    allow_reuse_address = True
    daemon_threads = True

    def __init__(self, workspace: Workspace, target_port: int) -> None:
        self.port = workspace.port()
        super().__init__((LOOPBACK, self.port), RacingConnection)
        self.target_port = target_port
        self.connections = 0
        self.closed = False
        threading.Thread(target=self.serve_forever, daemon=True).start()
        workspace.callback(self.server_close)
        workspace.callback(self.shutdown)


def start_caller(workspace: Workspace, properties: str = "") -> SpringApp:
    return SpringApp(workspace, compile_java(workspace, [read_app("Caller")], JARS), JARS, PROPERTIES + properties)


def paste_and_restart(app: SpringApp, answer: Answer) -> None:
    step = answer.steps()[0]
    if step.syntax == "text":
        app.classes = compile_java(app.workspace, [read_app("Caller"), OLD_FORMAT % step.code], JARS)
    else:
        app.options = [f"@{app.workspace.write('http.args', step.code)}"]
    app.restart()


def expect_load(app: SpringApp, answer: Answer, seconds: int) -> None:
    rate, millis = answer.fields["requests"], answer.fields["roundtrip"] // 1_000_000
    expect_equal(app.get(f"/load?rate={rate}&count={rate * seconds}&millis={millis}"), f"{{ok={rate * seconds}}}", f"{rate}/s at {millis} ms")
    expect_burst(app, DEFAULT_POOL)


def expect_burst(app: SpringApp, count: int) -> None:
    expect_equal(app.get(f"/burst?count={count}"), f"{{ok={count}}}", f"{count} requests at once")


def find_race_losers(app: SpringApp) -> list[str]:
    """Returns the clients whose request fails if it leaves just as Tomcat closes the idle connection."""
    links = {client: RacingLink(app.workspace, app.port) for client in CLIENTS}
    for client, link in links.items():
        for _ in range(5):
            expect_match(r"^\d+$", app.get(f"/call?client={client}&port={link.port}"))
        expect(link.connections < 5, f"{client} reused no connection")
    app.workspace.wait(lambda: all(link.closed for link in links.values()), "the idle connections to close")
    return [client for client, link in links.items() if app.get(f"/call?client={client}&port={link.port}").startswith("failed")]


@pasted("keep-alive", "http-idle-limit")
def the_idle_limit_ends_the_race_and_keeps_the_pool(workspace: Workspace, lab: Lab) -> None:
    answer = lab.answer("keep-alive", "reuse")
    expect_match("15 s reuses less .* but also suits a 20 s proxy", " ".join(answer.json["cautions"]))
    app = start_caller(workspace, "server.tomcat.keep-alive-timeout=20s")
    expect_burst(app, DEFAULT_POOL)
    expect_equal(find_race_losers(app), list(CLIENTS), "the clients that fail without the block")
    paste_and_restart(app, answer)
    expect_load(app, answer, seconds=2)
    expect_equal(find_race_losers(app), [], "the clients that fail with the block")


def port_changes(app: SpringApp, check: str) -> bool:
    """Follows the block's last step."""
    link = RacingLink(app.workspace, app.port)
    outputs = []
    for pause_s in (0, int(expect_match(r"(\d+)(?: s\b|초)", check)[1])):
        app.workspace.sleep(pause_s)
        app.get(f"/call?client=web-builder&port={link.port}")
        outputs.append(app.workspace.shell(app.workspace.fill(check, {"10.0.0.5:8080": f"{LOOPBACK}:{link.port}"})).split()[2:])
    expect(all(outputs), "the check shows no connection")
    return outputs[0] != outputs[1]


@pasted("keep-alive", "http-idle-limit", quick=False)
def the_idle_limit_carries_larger_loads(workspace: Workspace, lab: Lab) -> None:
    app = start_caller(workspace)
    for requests, roundtrip, seconds, language in (("500/s", "100ms", 10, "en"), ("2000/s", "150ms", 5, "ko")):
        answer = lab.answer("keep-alive", "reuse", language, requests=requests, roundtrip=roundtrip)
        paste_and_restart(app, answer)
        expect_load(app, answer, seconds)
    expect_equal(find_race_losers(app), [], "the clients that fail with Tomcat's default timeout")
    expect(port_changes(app, answer.steps()[-1].code), "the block's check fails")


@pasted("keep-alive", "http-reuse", "http-no-reuse", quick=False)
def the_other_keep_alive_rows_do_what_they_say(workspace: Workspace, lab: Lab) -> None:
    answer = lab.answer("keep-alive", "reuse")
    app = SpringApp(workspace, compile_java(workspace, [read_app("Caller"), RARE_CALLER, *code_of(answer.steps("off"), "java")], JARS), JARS)
    expect_equal(workspace.shell(workspace.fill(answer.steps("on")[0].code, {"URL": f"http://{LOOPBACK}:{app.port}/api/port"})), "1\n0\n", "new connections")
    link = RacingLink(workspace, app.port)
    for _ in range(5):
        app.get(f"/rare?url=http://{LOOPBACK}:{link.port}/api/port")
    expect_equal(link.connections, 5, "the connections for five calls")
    expect(not port_changes(app, answer.steps()[-1].code), "the idle limit's check passes without its block")
