"""The hosts of the nginx drills: one with Debian's nginx, and others with a Spring Boot application."""
import contextlib
import re
import shutil
from pathlib import Path

from drill_hosts import DrillHost
from drill_users import parse_seconds
from hosts import Network
from pasted_java import compile_java, libraries, read_app
from spring_programs import ACTUATOR_JARS, QUICK_START, TOMCAT_JARS
from workspace import SERVERS, TIMEOUT_S, Workspace, expect

APP_PORT = 8080
HOST_CORES = 2
JARS = rf"{TOMCAT_JARS}|{ACTUATOR_JARS}|jackson-(core|databind|annotations)"
PROPERTIES = {"port": "server.port", "shutdown": "server.shutdown", "keepalive_timeout": "server.tomcat.keep-alive-timeout"}
DELAYS = ("startup", "external")
JVM_OPTIONS = (*QUICK_START, "-Xmn64m", "-Xmx1g", "-XX:-UsePerfData", "-Dspring.backgroundpreinitializer.ignore=true",
               "-Dspring.mvc.servlet.load-on-startup=1", "-Dstartup=0", "-Dexternal=0")


def build_app(workspace: Workspace) -> Path:
    """Returns a folder with the jars, the JVM's arguments, and a class archive that shortens each start."""
    folder = compile_java(workspace, [read_app("DrillApp")], JARS).parent
    jars = [shutil.make_archive(str(folder / "app"), "zip", folder / "classes")]
    jars += [shutil.copy(jar, folder) for jar in libraries(JARS) if not re.search("logback|slf4j", jar)]
    (folder / "arguments").write_text("\n".join([*JVM_OPTIONS, "-cp", ":".join(Path(jar).name for jar in jars)]))

    # This run ends before Tomcat listens.
    workspace.run("java", "@arguments", "-XX:ArchiveClassesAtExit=app.jsa", "-Dspring.context.exit=onRefresh", "app.DrillApp", cwd=folder)
    return folder


class WebHost(DrillHost):
    def paste(self, code: str) -> str:
        return self.shell(f"set +e; cd\n{code}", status=None)

    def read_tcp_counter(self, name: str) -> int:
        names, values = (line.split() for line in Path(f"/proc/{self.pid}/net/snmp").read_text().splitlines() if line.startswith("Tcp:"))
        return int(values[names.index(name)])


class NginxHost(WebHost):
    """It has Debian's nginx.conf. `workers` replaces `auto`, which would count the cores of this machine instead of the host's."""

    users = ("www-data",)

    def __init__(self, network: Network, name: str, addresses: dict[str, str], workers: int = HOST_CORES) -> None:
        self._workers = workers
        super().__init__(network, name, addresses)

    def install(self) -> None:
        config = self.root / "etc/nginx"
        shutil.copytree(SERVERS / "debian/etc/nginx", config)
        (config / "nginx.conf").write_text((config / "nginx.conf").read_text().replace("worker_processes auto", f"worker_processes {self._workers}"))
        (config / "sites-enabled/default").symlink_to("../sites-available/default")
        for folder in "var/log/nginx", "var/lib/nginx":
            (self.root / folder).mkdir(parents=True)


class AppHost(WebHost):
    def install(self) -> None:
        self.shared_folders["/app"] = self.workspace.shared(build_app)
        self.share_java()

    def configure(self, settings: dict[str, str]) -> None:
        """Takes the settings of the lab's server."""
        unknown = set(settings) - {*PROPERTIES, *DELAYS, "stack", "websocket"}
        expect(not unknown, f"the real app lacks the settings {unknown}")

        options = [f"-D{name}={parse_seconds(value) * 1000:.0f}" for name, value in settings.items() if name in DELAYS]
        options += [f"-D{PROPERTIES[name]}={value}" for name, value in settings.items() if name in PROPERTIES]
        self.write_files({"etc/app.options": "\n".join(options)})

    def _is_listening(self) -> bool:
        with contextlib.suppress(ConnectionError), self.connect((self.address, APP_PORT), TIMEOUT_S) as connection:
            connection.sendall(b"GET /actuator/health HTTP/1.0\r\n\r\n")
            return connection.recv(4096).startswith(b"HTTP/1.1 200")
        return False

    def wait_until_started(self) -> None:
        """Returns at once if the application is stopped."""
        if self.shell("pgrep -x java", status=None):
            self.workspace.wait(self._is_listening, f"the application on {self.name}")
