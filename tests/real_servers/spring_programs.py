"""Starts the echo servers and the HTTP client of examples/spring, each with only the libraries that it needs."""
import os
import re
import subprocess
from collections.abc import Sequence
from pathlib import Path

from lessons import ROOT
from workspace import LOOPBACK, Workspace, expect, expect_match

TARGET = ROOT / f"examples/spring/target/boot{os.environ.get('OUTAGE_BOOT', '4')}"
# The other examples' libraries would add their own memory, and their clients would look for servers.
COMMON_JARS = (r"spring-(core|jcl|beans|aop|context|expression|web)|spring-boot(-autoconfigure|-web-server)?|commons-logging"
               r"|micrometer-(observation|commons)|logback-\w+|slf4j-api|jul-to-slf4j|jakarta.annotation-api|jspecify")
TOMCAT_JARS = r"tomcat-embed-\w+|spring-(webmvc|websocket)|spring-boot-(tomcat|servlet|webmvc|websocket|http-converter)"
WEBFLUX_JARS = r"(netty|reactor-netty)-[\w-]+|reactor-core|reactive-streams|spring-webflux|spring-boot-(reactor|reactor-netty|netty|webflux|http-codec)"
JDBC_JARS = r"spring-(jdbc|tx)|HikariCP|mysql-connector-j|spring-boot-(jdbc|sql|transaction|persistence)"
R2DBC_JARS = r"spring-(r2dbc|tx)|r2dbc-\w+|reactor-pool|spring-boot-(r2dbc|sql|transaction|persistence)"
JSON_JARS = r"jackson-[\w-]+|spring-boot-jackson"
ACTUATOR_JARS = r"spring-boot-(actuator|actuator-autoconfigure|health)"
SESSION_JARS = r"spring-(boot-)?session[\w-]*"
CACHE_JARS = r"spring-context-support|spring-boot-cache"
STOMP_JARS = f"spring-messaging|{JSON_JARS}"
REDIS_JARS = (r"spring-(tx|oxm|data-(redis|keyvalue|commons))|lettuce-core|redis-authx-core|netty-[\w-]+|reactor-core|reactive-streams"
              r"|spring-boot-(data-redis|data-commons|netty)")
JPA_JARS = (r"spring-(orm|data-jpa|data-commons|aspects)|hibernate-[\w-]+|jakarta.(persistence|transaction|inject|xml.bind|activation)-api"
            r"|jboss-logging|classmate|byte-buddy|antlr4-runtime|jandex|jaxb-\w+|txw2|istack-commons-runtime|aspectjweaver"
            r"|spring-boot-(jpa|hibernate|data-jpa|data-commons)")
# These options shorten the start, and change nothing that a connection allocates.
QUICK_START = ("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")


class SpringProgram:
    """A JVM that sends a numbered reply to each line of its input."""

    def __init__(self, workspace: Workspace, main: str, jars: str, options: Sequence[str], *arguments: object) -> None:
        expect((TARGET / "classpath").exists(), f"{TARGET}/classpath is missing; ./check spring writes it")
        libraries = [jar for jar in (TARGET / "classpath").read_text().strip().split(":") if re.match(rf"({COMMON_JARS}|{jars})-\d", Path(jar).name)]
        classpath = ":".join([f"{TARGET}/classes", f"{TARGET}/test-classes", *libraries])
        self.workspace = workspace
        self.process = workspace.start("java", "-XX:-UsePerfData", f"-Djava.io.tmpdir={workspace.folder}", *options, "-cp", classpath,
                                       f"outage.tradeoffs.{main}", *arguments, stdin=subprocess.PIPE)
        self._commands = 0

    def command(self, line: str) -> str:
        self._commands += 1
        self.process.write(f"{line}\n")
        return self.workspace.wait_for_output(self.process, rf"^reply {self._commands}: (.*)\n")[1]


class WebSocketServer(SpringProgram):
    """A Spring Boot application with a WebSocket at /chat. It sizes its thread pools for two cores, unless `options` say otherwise."""

    def __init__(self, workspace: Workspace, main: str, jars: str, options: Sequence[str]) -> None:
        self.port = workspace.port()
        options = ["-XX:ActiveProcessorCount=2", "-XX:+ExitOnOutOfMemoryError", *options]
        super().__init__(workspace, main, jars, options, f"--server.address={LOOPBACK}", f"--server.port={self.port}")
        # The first reply comes when the server listens.
        self.set_wait(0)

    def set_wait(self, seconds: float) -> None:
        """Sets how long each message waits for another service."""
        self.command(f"wait {round(seconds * 1000)}")

    def live_heap_bytes(self) -> int:
        """Runs a full collection first."""
        return int(self.command("heap"))

    def resident_bytes(self) -> int:
        return int(expect_match(r"^\d+ (\d+)", Path(f"/proc/{self.process.popen.pid}/statm").read_text())[1]) * os.sysconf("SC_PAGE_SIZE")

    def cpu_seconds(self) -> float:
        """Leaves out the JIT compilers, whose work ends after the warm-up."""
        process = Path(f"/proc/{self.process.popen.pid}")
        threads = [(task / "stat").read_text() for task in (process / "task").iterdir() if (task / "stat").exists()]

        def ticks(stat: str) -> int:
            return sum(map(int, stat.rpartition(")")[2].split()[11:13]))

        compilers = sum(ticks(stat) for stat in threads if "Compiler" in stat)
        return (ticks((process / "stat").read_text()) - compilers) / os.sysconf("SC_CLK_TCK")


class EchoServer(WebSocketServer):
    def __init__(self, workspace: Workspace, webflux: bool, options: Sequence[str], database_jars: str = "") -> None:
        main, jars = ("WebFluxEcho", WEBFLUX_JARS) if webflux else ("TomcatEcho", TOMCAT_JARS)
        super().__init__(workspace, main, f"{jars}|{database_jars}", options)


class StompServer(WebSocketServer):
    """A STOMP chat that saves its messages with JPA, in a new database on the MySQL server at `mysql_port`."""

    def __init__(self, workspace: Workspace, mysql_port: int, database: str, options: Sequence[str]) -> None:
        url = f"jdbc:mysql://{LOOPBACK}:{mysql_port}/{database}?sslMode=DISABLED"
        # A compiler thread that ends would take its CPU time out of what cpu_seconds() subtracts.
        options = ["-XX:-UseDynamicNumberOfCompilerThreads", f"-Dspring.datasource.url={url}", "-Dspring.datasource.username=root",
                   "-Dspring.jpa.hibernate.ddl-auto=create", *options]
        super().__init__(workspace, "StompChat", "|".join([TOMCAT_JARS, STOMP_JARS, JDBC_JARS, JPA_JARS]), options)

    def gauge(self, name: str) -> int:
        return int(self.command(name))
