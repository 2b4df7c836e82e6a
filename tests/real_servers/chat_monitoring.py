"""A STOMP chat, Prometheus and Alertmanager, which get their settings from the blocks prometheus-backlog and prometheus-latency."""
import json
import signal
from pathlib import Path

from answers import Step
from pasted_java import SpringApp, compile_java, read_app
from spring_programs import ACTUATOR_JARS, STOMP_JARS, TOMCAT_JARS
from web_servers import Backend
from workspace import LOOPBACK, Workspace, expect_match

METRICS_JARS = r"micrometer-[\w-]+|prometheus-metrics-[\w-]+|HdrHistogram|LatencyUtils|spring-boot-micrometer-\w+"
JARS = "|".join([TOMCAT_JARS, STOMP_JARS, ACTUATOR_JARS, METRICS_JARS])
QUEUE = 'executor_queued_tasks{name="clientInboundChannelExecutor"}'


def code_at(steps: list[Step], place: str) -> str:
    """Returns the code of the only step whose place contains this text."""
    [code] = [step.code for step in steps if place in step.place]
    return code


def alert_rules(steps: list[Step]) -> str:
    return "".join(step.code for step in steps if "chat-alerts.yml" in step.place)


def compile_monitored_chat(workspace: Workspace, *sources: str) -> Path:
    return compile_java(workspace, [read_app("ChatConfig"), read_app("ChatRooms"), *sources], JARS)


def start_monitored_chat(workspace: Workspace, classes: Path, steps: list[Step], bean: str = "none") -> SpringApp:
    return SpringApp(workspace, classes, JARS, f"bean={bean}\nwrite-millis=0\n{code_at(steps, 'application.yml')}")


class Monitoring:
    """Starts Prometheus and Alertmanager with another team's job and route, pastes the steps, and reloads both."""

    def __init__(self, app: SpringApp, steps: list[Step]) -> None:
        self.workspace = workspace = app.workspace.enter_context(Workspace(app.workspace))
        self._pager = Backend(workspace)
        self._address, self._alertmanager = (f"{LOOPBACK}:{workspace.port()}" for _ in range(2))
        self._write_configs()
        prometheus = workspace.start("prometheus", "--config.file=prometheus.yml", "--storage.tsdb.path=metrics", f"--web.listen-address={self._address}")
        alertmanager = workspace.start("prometheus-alertmanager", f"--config.file={workspace.folder}/alertmanager.yml", "--cluster.listen-address=",
                                       f"--storage.path={workspace.folder}/alerts", f"--web.listen-address={self._alertmanager}")
        workspace.wait_for_output(prometheus, "Server is ready")
        workspace.wait_for_output(alertmanager, "Listening")

        workspace.write("chat-alerts.yml", alert_rules(steps))
        job = app.workspace.fill(code_at(steps, "scrape_configs:"), {"10.0.0.1:8080": f"{LOOPBACK}:{app.port}"})
        self._write_configs(code_at(steps, "rule_files:"), job, code_at(steps, "routes:"))
        expect_match(f"{alert_rules(steps).count('- alert:')} rules found", workspace.shell(code_at(steps, "folder of prometheus.yml")))
        expect_match("SUCCESS", workspace.shell(code_at(steps, "folder of alertmanager.yml")))

        for program in (prometheus, alertmanager):
            program.popen.send_signal(signal.SIGHUP)
            workspace.wait_for_output(program, "(?s)Completed loading.*Completed loading")

    def _write_configs(self, rule_file: str = "", job: str = "", route: str = "") -> None:
        alerting = {"alertmanagers": [{"static_configs": [{"targets": [self._alertmanager]}]}]}
        self.workspace.write("prometheus.yml", f"global:\n  scrape_timeout: 10s\nalerting: {json.dumps(alerting)}\n"
                             f"rule_files:\n{rule_file}scrape_configs:\n  - job_name: db\n{job}")
        receivers = [{"name": "dba"}, {"name": "pager", "webhook_configs": [{"url": f"http://{self._pager.address}/page"}]}]
        self.workspace.write("alertmanager.yml", f"receivers: {json.dumps(receivers)}\nroute:\n  receiver: pager\n  routes:\n"
                             f"    - {{matchers: [team=db], receiver: dba}}\n{route}")

    def shell(self, code: str) -> str:
        return self.workspace.shell(self.workspace.fill(code, {"localhost:9090": self._address}))

    def query(self, expression: str) -> list[float]:
        reply = self.workspace.run("curl", "-fsS", f"{self._address}/api/v1/query", "--data-urlencode", f"query={expression}")
        return [float(series["value"][1]) for series in json.loads(reply)["data"]["result"]]

    def wait_for(self, expression: str) -> float:
        return self.workspace.wait(lambda: self.query(expression), expression)[0]

    def first_page(self) -> float | None:
        """Returns the time of time.monotonic() at which Alertmanager first called the pager."""
        return self._pager.posted.get("/page")
