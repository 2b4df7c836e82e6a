"""The keep-alive table on WebClient with Reactor Netty, which calls nginx over TLS through a relay that adds the round trip."""
import re
import statistics
from collections.abc import Callable
from dataclasses import dataclass

from cell_script import Script, quantity
from distant_link import DistantLink
from lab_runs import run_script
from spring_programs import QUICK_START, WEBFLUX_JARS, SpringProgram
from tradeoff_table import Measured, Table, comparison, unmeasured
from web_servers import start_nginx
from workspace import LOOPBACK, TIMEOUT_S, Workspace, expect_equal


@dataclass(frozen=True)
class Result:
    total_ms: float
    failed: int
    connections: int


class Client:
    def __init__(self, workspace: Workspace) -> None:
        self.workspace = workspace
        workspace.run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=web", "-addext", f"subjectAltName=IP:{LOOPBACK}",
                      "-keyout", "key.pem", "-out", "certificate.pem")
        self.program = SpringProgram(workspace, "KeepAliveClient", WEBFLUX_JARS, ["-Xmx128m", *QUICK_START], "certificate.pem")
        self._started = 0

    def run(self, text: str, delayed: bool = True) -> Result:
        return self.start(text, delayed)()

    def start(self, text: str, delayed: bool = True) -> Callable[[], Result]:
        """Sends the requests of a cell's script to a new nginx, and returns a function that waits for the result."""
        script = Script(text)
        server, client = (script.of_kind(kind)[0].settings for kind in ("server", "client"))
        latency = [word for _, words in script.commands for word in words if word.startswith("latency=")][-1]
        link = DistantLink(self.workspace, self._start_server(server), 2 * quantity(latency.partition("=")[2]) if delayed else 0)
        idle_ms, pause_ms = (round(1000 * quantity(client.get(name, "0s"))) for name in ("maxIdleTime", "think"))
        process = self.program.process
        process.write(f"{link.port} {client['keepalive'] == 'yes'} {idle_ms} {client['count']} {pause_ms}\n")
        self._started += 1
        reply = re.compile(rf"^reply {self._started}: (.*)\n", re.MULTILINE)

        def wait() -> Result:
            results = self.workspace.wait(lambda: reply.search(process.output()), "the requests", process, script.length_s + TIMEOUT_S)[1].split()
            return Result(1000 * sum(float(result) for result in results if result != "failed"), results.count("failed"), link.connections)

        return wait

    def _start_server(self, settings: dict[str, str]) -> int:
        expect_equal(settings["http"], "1.1", "the cell's HTTP version")
        port = self.workspace.port()
        start_nginx(self.workspace, f"""listen {LOOPBACK}:{port} ssl;
            ssl_certificate certificate.pem; ssl_certificate_key key.pem; ssl_protocols TLSv{settings['tls']};
            keepalive_timeout {settings['keepalive_timeout']};
            location / {{ return 200 {'x' * int(quantity(settings['response']))}; }}""")
        return port


@comparison("keep-alive", quick=True)
def handshakes(workspace: Workspace, table: Table) -> list[Measured]:
    """The handshakes decide the total time, and a busy machine does not change their number."""
    client = Client(workspace)
    # The option with an idle limit is left out, because a stall of the machine would count as idle time.
    scripts = {option: table.cell(option, "total").script for option in ("off", "on")}
    real = {option: client.run(f"{script}\nset web keepalive_timeout=600s", delayed=False).connections for option, script in scripts.items()}
    lab = {option: run_script(table, script)["visitor.connects"] for option, script in scripts.items()}
    return [Measured("handshakes", real, close=True, lab=lab)]


@comparison("keep-alive")
def times_and_failures(workspace: Workspace, table: Table) -> list[Measured]:
    client = Client(workspace)
    # The first handshakes of a JVM are slow, because it loads and compiles the code of TLS.
    client.run(table.cell("off", "total").script + "\nset visitor count=100", delayed=False)

    def medians(column: str, figure: str) -> dict[str, float]:
        runs: dict[str, list[Callable[[], Result]]] = {option: [] for option in table.options}
        for option in table.options * 3:
            runs[option].append(client.start(table.cell(option, column).script))
            # The runs share their long pauses, but this offset keeps their requests apart.
            workspace.sleep(2)
        return {option: statistics.median(getattr(wait(), figure) for wait in waits) for option, waits in runs.items()}

    times = [Measured(column, medians(column, "total_ms"), "ms", close=True) for column in ("total", "paused")]
    return [*times, Measured("failed", medians("failed", "failed"), close=True)]


unmeasured("keep-alive", "ports", "tests/sim/worlds compares the ports in TIME_WAIT with measurements of Linux")
