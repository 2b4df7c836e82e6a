"""Finds the HTTP clients that obey the idle limit and the timeouts of lesson 7, because the advice names those that do not."""
from concurrent.futures import ThreadPoolExecutor

from answers import Lab, pasted
from lessons import ROOT, read_page
from pasted_checks.keep_alive import RacingLink
from pasted_java import SpringApp, compile_java, read_app
from spring_programs import TOMCAT_JARS
from workspace import Workspace, expect, expect_equal

JARS = f"{TOMCAT_JARS}|feign|spring-boot-(restclient|http-client)"
INJECTED = {"RestTemplateBuilder", "RestClient.Builder"}
STATIC = {"RestClient.create()", "RestClient.builder()"}
CLIENTS = [*INJECTED, *STATIC, "RestTemplate()", "SimpleFactory", "Feign"]


def find_obedient_clients(app: SpringApp) -> tuple[set[str], set[str]]:
    """Returns the clients that drop a connection within 20 idle seconds, and those that abandon a call of 6 s."""
    # Some clients share a pool, so each calls its own port.
    links = {client: RacingLink(app.workspace, app.port) for client in CLIENTS}

    def call_all(millis: int = 0) -> dict[str, str]:
        with ThreadPoolExecutor(len(CLIENTS)) as pool:
            return dict(zip(CLIENTS, pool.map(lambda client: app.get(f"/call?client={client}&port={links[client].port}&millis={millis}"), CLIENTS)))

    app.workspace.wait(lambda: call_all() == call_all(), "every client to reuse its connection")
    before = call_all()
    app.workspace.sleep(20)
    after = call_all()
    expect(all(port.isdigit() for port in [*before.values(), *after.values()]), f"a quick call failed: {before} {after}")
    return {client for client in CLIENTS if before[client] != after[client]}, {client for client, reply in call_all(6000).items() if not reply.isdigit()}


@pasted("keep-alive", "http-idle-limit", quick=False)
def only_the_named_http_clients_ignore_the_limits(workspace: Workspace, lab: Lab) -> None:
    idle_limit = lab.answer("keep-alive", "reuse").steps()[0].code
    timeouts = read_page(ROOT / "lessons/07-handshake/en.md").blocks[2].text
    app = SpringApp(workspace, compile_java(workspace, [read_app("Clients")], JARS), JARS, timeouts, [f"@{workspace.write('http.args', idle_limit)}"])
    expect_equal(find_obedient_clients(app), (INJECTED | STATIC, INJECTED | {"Feign"}), "the clients with an idle limit, and with a timeout")
