"""Debian hosts in network namespaces, on which a check follows the steps of an answer as an operator would."""
import re
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path

from cell_script import Script, quantity
from deployment import HTTP_PORT, downtime_s
from hosts import SUBNET, Host, Network
from pasted_java import SpringApp, compile_java
from spring_programs import ACTUATOR_JARS, TOMCAT_JARS
from workspace import LOOPBACK, SERVERS, Process, Workspace, expect, expect_equal

SHOP_JARS = (rf"{TOMCAT_JARS}|spring-(tx|oxm|data-redis|data-commons|data-keyvalue)|lettuce-core|redis-authx-core|reactor-core|reactive-streams"
             r"|netty-(common|buffer|handler|transport|transport-native-unix-common|resolver|resolver-dns|codec|codec-base|codec-dns)"
             r"|jackson-(core|databind|annotations)|spring-boot-(jackson|data-redis|data-commons|netty|persistence|transaction)")
SHOP = """
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.*;

@RestController
record Orders(StringRedisTemplate redis) {
    @GetMapping("/{id}")
    void order(@PathVariable String id) {
        redis.opsForValue().set("/" + id, "order");
    }

    @ExceptionHandler
    @ResponseStatus(HttpStatus.INTERNAL_SERVER_ERROR)
    void log(RuntimeException failure) {
        System.out.println(failure);
    }
}
"""
# These lines of Debian's sentinel.conf differ from the defaults, apart from paths.
DEBIAN_SENTINEL = f"protected-mode no\nsentinel monitor mymaster {LOOPBACK} 6379 2\n"
# The hosts have no systemd, so Machine.paste() does its work and then lets the shell continue.
SYSTEMCTL = 'systemctl() { echo "<systemctl $1 ${*: -1}>"; read -r; }\n'
EXAMPLE_ADDRESS = re.compile(r"\b(\d+(\.\d+){3}|[sn]\d)\b")
RECOVERED_AFTER_S = 5


def compile_shop(workspace: Workspace) -> Path:
    return compile_java(workspace, [SHOP], SHOP_JARS)


def shop_jars(dependencies: str) -> str:
    return f"{SHOP_JARS}|{ACTUATOR_JARS}" if "'org.springframework.boot:spring-boot-starter-actuator'" in dependencies else SHOP_JARS


def debian_redis() -> str:
    """Returns the stock redis.conf without its addresses and paths."""
    return re.sub(r"(?m)^(dir|logfile|pidfile|daemonize|bind|port) .*", "", (SERVERS / "debian/etc/redis/redis.conf").read_text())


def debian_haproxy() -> str:
    stock = re.sub(r"(?m)^\t(log|chroot|stats|user|group|daemon|errorfile)\b.*", "", (SERVERS / "debian/etc/haproxy/haproxy.cfg").read_text())
    return stock.replace("global\n", "global\nnbthread 1\nmaxconn 2000\n", 1)


class Staging(Network):
    def __init__(self, workspace: Workspace) -> None:
        super().__init__(workspace)
        self.examples = {LOOPBACK: LOOPBACK, "0.0.0.0": "0.0.0.0"}

    def localize(self, code: str) -> str:
        """An example address that stands for no host raises KeyError."""
        return EXAMPLE_ADDRESS.sub(lambda match: match[0] if match[0].startswith(SUBNET) else self.examples[match[0]], code)


class Machine(Host):
    """`examples` are the names and addresses by which the blocks refer to this host."""

    def __init__(self, staging: Staging, *examples: str) -> None:
        super().__init__(staging)
        self.staging = staging
        staging.examples.update(dict.fromkeys(examples, self.address))
        self.folder = self.workspace.folder / f"host-{self.pid}"
        self.files = {"redis-server": self.folder / "redis/redis.conf", "redis-sentinel": self.folder / "sentinel.conf",
                      "haproxy": self.folder / "haproxy/haproxy.cfg", "keepalived": self.folder / "keepalived/keepalived.conf"}
        for file in self.files.values():
            file.parent.mkdir(parents=True, exist_ok=True)
        self.services: dict[str, Process] = {}
        self.app: SpringApp | None = None

    def configure(self, service: str, code: str, before: str | None = None) -> None:
        """Appends to the service's file, or to `before`."""
        file = self.files[service]
        # The hosts share one process table, so pgrep must be limited to this one.
        code = self.staging.localize(code).replace("pgrep ", f"pgrep --ns {self.pid} --nslist net ")
        file.write_text(f"{file.read_text() if before is None else before}\n{code}\n")

    def restart(self, service: str) -> None:
        if service in self.services:
            self.services[service].stop()
        file = self.files[service]
        for stale in file.parent.glob("*.pid"):
            stale.unlink()
        ready, *command = {
            "redis-server": ("Ready to accept", "redis-server", file),
            "redis-sentinel": ("Sentinel ID", "redis-server", file, "--sentinel"),
            "haproxy": ("Loading success", "haproxy", "-W", "-db", "-f", file),
            "keepalived": ("Startup complete", "keepalived", "--dont-fork", "--log-console", "--no-syslog", "--vrrp",
                           f"--use-file={file}", f"--pid={file}.pid", f"--vrrp_pid={file}.vrrp.pid")}[service]
        self.services[service] = self.start("env", "-C", self.folder, *command)
        self.workspace.wait_for_output(self.services[service], str(ready))

    def install_redis(self, config: str = "") -> None:
        """Opens Debian's Redis to the private network, as an app on another host requires."""
        self.configure("redis-server", f"bind {self.address} {LOOPBACK}\nprotected-mode no\n{config}", debian_redis())
        self.restart("redis-server")

    def install_sentinel(self, config: str = DEBIAN_SENTINEL) -> None:
        self.configure("redis-sentinel", config, "")
        self.restart("redis-sentinel")

    def deploy(self, properties: str, dependencies: str = "") -> None:
        if self.app:
            self.app.process.stop()
        # Java looks up the name of its host, and the namespace has no DNS server.
        self.app = SpringApp(self.workspace, self.workspace.shared(compile_shop), shop_jars(dependencies), self.staging.localize(properties),
                             ["-Djdk.net.hosts.file=/etc/hosts"], self.address, HTTP_PORT, self.wrapper)
        self._wait_for_order(self.app)

    def _wait_for_order(self, app: SpringApp) -> None:
        curl = ("curl", "-s", "-w", "%{http_code}", f"{self.address}:{HTTP_PORT}/first")
        self.workspace.wait(lambda: self.run(*curl, status=None) == "200", "the first order", app.process)

    def paste(self, code: str) -> str:
        """As in a terminal, an error does not stop the following lines."""
        script = SYSTEMCTL + self.staging.localize(code).replace("/etc/", f"{self.folder}/")
        shell = self.workspace.start(*self.wrapper, "bash", "-c", script, stdin=subprocess.PIPE, cwd=self.folder)
        handled = []

        def has_ended() -> bool:
            for verb, service in re.findall(r"<systemctl (\S+) (\S+)>", shell.output())[len(handled):]:
                expect(verb in ("enable", "restart", "reload") and service in self.files, f"systemctl {verb} {service} is unknown")
                if verb == "restart":
                    self.restart(service)
                elif verb == "reload":
                    self.services[service].popen.send_signal(signal.SIGUSR2)
                handled.append(verb)
                shell.write("\n")
            return not shell.running()

        self.workspace.wait(has_ended, f"this step to end:\n{code}", shell)
        return shell.output()

    def wait_for(self, command: str, text: str) -> None:
        self.workspace.wait(lambda: text in self.run(*command.split(), status=None), f"`{command}` to print {text}")

    def cut_power(self) -> None:
        super().cut_power()
        if self.app:
            self.app.process.kill()

    def boot(self) -> None:
        self.restore_power()
        for service in self.services:
            self.restart(service)
        if self.app:
            self.app.start()
            self._wait_for_order(self.app)


class Users:
    """Sends the load of a cell's script from a new host, for at most 20 minutes."""

    def __init__(self, staging: Staging, script: str, address: str, port: int) -> None:
        self.workspace = staging.workspace
        settings = Script(script).of_kind("client")[0].settings
        self.rate = quantity(settings["rate"])
        self.process = Host(staging).start("nice", "-n", "-15", sys.executable, Path(__file__).with_name("http_load.py"), address, port,
                                           self.rate, settings["connections"], quantity(settings["timeout"]), 1200)
        self.wait_for_recovery()
        self._warm_up = len(self.results("failed"))

    def results(self, kind: str) -> dict[str, float]:
        return {key: float(moment) for key, moment in re.findall(rf"(?m)^{kind} (\S+) (\S+)\n", self.process.output())}

    def wait_for_recovery(self) -> None:
        start = time.monotonic()

        def is_steady() -> bool:
            since = max([start, *self.results("failed").values()])
            return sum(moment > since for moment in self.results("ok").values()) >= self.rate * RECOVERED_AFTER_S

        self.workspace.wait(is_steady, "every request to succeed", self.process)

    def expect_no_failure(self) -> None:
        self.wait_for_recovery()
        expect_equal(len(self.results("failed")) - self._warm_up, 0, "requests that failed while the steps were applied")

    def measure_downtime_s(self, fault: Callable[[], None]) -> float:
        self.wait_for_recovery()
        start = time.monotonic()
        fault()
        self.wait_for_recovery()
        return downtime_s(list(self.results("ok").values()), start, time.monotonic())
