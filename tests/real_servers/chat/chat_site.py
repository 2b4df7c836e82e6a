"""Runs a copy of examples/chat in which each server has its own host. Only addresses differ from the example."""
import contextlib
import http.client
import json
import re
import shutil
import threading
import zipfile
from pathlib import Path

from databases import initialize_mysql
from hosts import SUBNET, Host, Network
from lessons import ROOT
from workspace import LOOPBACK, Process, Workspace, expect

EXAMPLE = ROOT / "examples/chat"
PORTS = {"nginx": 8080, "chat-1": 8081, "chat-2": 8082, "mysql": 3307, "redis-1": 6381, "redis-2": 6382,
         "sentinel-1": 26381, "sentinel-2": 26382, "sentinel-3": 26383, "prometheus": 9090}
ADDRESSES = {name: f"{SUBNET}.{number}" for number, name in enumerate(PORTS, 1)}
MACS = {name: f"02:00:00:00:01:{number:02x}" for number, name in enumerate(PORTS, 1)}
CHATS = ("chat-1", "chat-2")
REDISES = ("redis-1", "redis-2")
SENTINELS = ("sentinel-1", "sentinel-2", "sentinel-3")
# Starting a JVM takes a whole core, so concurrent cases take turns.
STARTING = threading.Lock()


def relocate(config: str) -> str:
    """Replaces loopback with the host that has the port. What remains are the addresses to listen on."""
    for name, port in PORTS.items():
        config = re.sub(rf"{re.escape(LOOPBACK)}(?=[: ]{port}\b)", ADDRESSES[name], config)
    return config.replace(f"bind {LOOPBACK}", "bind 0.0.0.0\nprotected-mode no").replace(LOOPBACK, "0.0.0.0")


def copy_modules(workspace: Workspace) -> Path:
    """Returns a copy of the page's modules that Node.js can import."""
    version = json.loads(Path(__file__).with_name("package.json").read_text())["devDependencies"]["@stomp/stompjs"]
    with zipfile.ZipFile(EXAMPLE / "target/chat.jar") as jar:
        expect(f"BOOT-INF/lib/stomp__stompjs-{version}.jar" in jar.namelist(), "pom.xml and package.json name different versions of stompjs")

    modules = shutil.copytree(EXAMPLE / "src/main/resources/static", workspace.folder / "modules")
    (modules / "package.json").write_text('{"type": "module"}')
    (modules / "node_modules").symlink_to(Path(__file__).with_name("node_modules"))
    return modules


class Site:
    def __init__(self, workspace: Workspace) -> None:
        self.workspace = workspace
        self.example = shutil.copytree(EXAMPLE, workspace.folder / "examples/chat")
        self.modules = copy_modules(workspace)
        for path in (self.example / "config").iterdir():
            if path.name not in ("listen.conf", "mysql-init.sql"):
                path.write_text(relocate(path.read_text()))
        serve = self.example / "serve"
        serve.write_text(serve.read_text().replace(f"--bind-address={LOOPBACK}", "--bind-address=0.0.0.0"))
        for name in CHATS:
            workspace.write(f"build/chat/{name}/application.yml", relocate((EXAMPLE / "src/main/resources/application.yml").read_text()))

        shutil.copytree(workspace.shared(initialize_mysql), workspace.folder / "build/chat/mysql/data")
        # Verifying the classes would only slow the start.
        workspace.environment["JAVA_TOOL_OPTIONS"] = "-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote"

        self.network = Network(workspace)
        self.hosts: dict[str, Host] = {}
        self.processes: dict[str, Process] = {}
        for name in PORTS:
            self.boot(name)

    def boot(self, name: str) -> None:
        """Creates a new namespace, because the sockets of the previous one would send their FIN after a reboot."""
        host = self.hosts[name] = Host(self.network, ADDRESSES[name])
        # With fixed neighbors, a failed ARP request cannot reveal that a host has died.
        host.ip(f"link set eth0 address {MACS[name]}",
                *(f"neighbor replace {ADDRESSES[peer]} lladdr {MACS[peer]} dev eth0 nud permanent" for peer in PORTS if peer != name))

    def remove_class(self, name: str) -> None:
        self._replace_class(name, None)

    def edit_class(self, name: str, old: str, new: str) -> None:
        """Compiles the class again with `new` in place of `old`."""
        source = (EXAMPLE / f"src/main/java/chat/{name}.java").read_text()
        file = self.workspace.write(f"edited/{name}.java", self.workspace.fill(source, {old: new}))
        with zipfile.ZipFile(EXAMPLE / "target/chat.jar") as jar:
            jar.extractall(file.parent)
        self.workspace.run("javac", "-proc:none", "-cp", file.parent / "BOOT-INF/lib/*", file)
        self._replace_class(name, file.with_suffix(".class").read_bytes())

    def _replace_class(self, name: str, code: bytes | None) -> None:
        path = f"BOOT-INF/classes/chat/{name}.class"
        with zipfile.ZipFile(EXAMPLE / "target/chat.jar") as whole, zipfile.ZipFile(self.example / "target/chat.jar", "w") as broken:
            expect(path in whole.namelist(), f"the example has no class {name}")
            for entry in whole.infolist():
                if entry.filename != path:
                    broken.writestr(entry, whole.read(entry))
                elif code:
                    broken.writestr(entry, code)

    def remove_gap_fetching(self) -> None:
        (self.modules / "gaps.js").write_text("export const watchGaps = () => ({catchUp() {}, check() {}, stop() {}});")

    def start(self, *names: str) -> None:
        for name in names:
            self.processes[name] = self.hosts[name].start(self.example / "serve", name)
        for name in names:
            self.workspace.wait(lambda: self.is_ready(name), f"{name} to start", self.processes[name], timeout_s=600)

    def start_redis(self) -> None:
        self.start(*REDISES)
        self.workspace.wait(lambda: "master_link_status:up" in self.redis("redis-2", "INFO"), "the replica to synchronize")
        self.start(*SENTINELS)
        for name in SENTINELS:
            self.workspace.wait(lambda: "slaves=1,sentinels=3" in self.redis(name, "INFO"), f"{name} to find its peers")

    def start_without_redis(self) -> None:
        self.start("mysql")
        with STARTING:
            self.start(*CHATS)
        self.start("nginx", "prometheus")

    def start_all(self) -> None:
        self.start_redis()
        self.start_without_redis()
        self.workspace.wait(lambda: self.subscribers() == len(CHATS), "both chat servers to subscribe")

    def is_ready(self, name: str) -> bool:
        try:
            if name in CHATS:
                return self.get(name, "/actuator/health/readiness")["status"] == "UP"
            self.hosts[name].connect((LOOPBACK, PORTS[name]), 5).close()
            return True
        except OSError:
            return False

    def get(self, name: str, path: str):
        with contextlib.closing(http.client.HTTPConnection(LOOPBACK, PORTS[name])) as connection:
            connection.sock = self.hosts[name].connect((LOOPBACK, PORTS[name]), 60)
            connection.request("GET", path)
            return json.load(connection.getresponse())

    def redis(self, name: str, *command: str) -> str:
        return self.hosts[name].run("redis-cli", "-p", PORTS[name], *command)

    def subscribers(self) -> int:
        return sum(int(self.redis(name, "PUBSUB", "NUMSUB", "chat").split()[-1]) for name in REDISES if self.processes[name].running())

    def sql(self, statement: str) -> str:
        return self.workspace.run("mysql", "--no-defaults", "--socket=mysql.sock", "--user=root", "--default-character-set=utf8mb4", "-NB", "chat",
                                  answer=statement, cwd=self.workspace.folder / "build/chat/mysql/data")

    def firing_alerts(self) -> set[str]:
        alerts = self.get("prometheus", "/api/v1/alerts")["data"]["alerts"]
        return {alert["labels"]["alertname"] for alert in alerts if alert["state"] == "firing"}
