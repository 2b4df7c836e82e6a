"""Kafka's tools and jcmd, on the libraries that Maven has resolved for examples/spring."""
import os
import shlex
import time

from lessons import ROOT
from pasted_java import libraries
from registry import check
from spring_programs import QUICK_START, WEBFLUX_JARS
from web_servers import request
from workspace import LOOPBACK, Process, Workspace, expect, expect_match

BOOT = os.environ.get("OUTAGE_BOOT", "4")
LOGBACK = """<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>%msg%n</pattern></encoder></appender>
  <root level="${level}"><appender-ref ref="out"/></root>
</configuration>"""


def java(workspace: Workspace, main: str, level: str = "INFO") -> list[str]:
    classpath = ROOT / f"examples/spring/target/boot{BOOT}/classpath"
    expect(classpath.exists(), f"{classpath} is missing; ./check spring writes it")
    logging = workspace.write(f"logback-{level}.xml", LOGBACK.replace("${level}", level))
    options = ["-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", f"-Djava.io.tmpdir={workspace.folder}"]
    return ["java", *options, f"-Dlogback.configurationFile={logging}", "-cp", classpath.read_text().strip(), main]


@check("08.4")
def reactor_netty_reads_the_options(workspace: Workspace, block: str) -> None:
    """The effect on Spring's clients is checked in pasted_checks/keep_alive.py."""
    source = workspace.write("Pool.java", """import reactor.netty.resources.ConnectionProvider;
        class Pool {
            public static void main(String[] arguments) {
                System.out.println(reactor.netty.http.HttpResources.get().maxConnections() + " " + ConnectionProvider.DEFAULT_POOL_MAX_IDLE_TIME);
            }
        }""")
    options = workspace.write("http.args", block)
    expect_match("^500 15000$", workspace.run("java", *QUICK_START, f"@{options}", "-cp", ":".join(libraries(WEBFLUX_JARS)), source))


@check("09.5")
def jcmd_shows_the_threads_of_tomcat(workspace: Workspace, block: str) -> None:
    port = workspace.port()
    connector = f'<Connector address="{LOOPBACK}" port="{port}"/><Engine name="Tomcat" defaultHost="shop"><Host name="shop"/></Engine>'
    workspace.write("conf/server.xml", f'<Server port="-1"><Service name="Tomcat">{connector}</Service></Server>')
    *command, main = java(workspace, "org.apache.catalina.startup.Tomcat")
    tomcat = workspace.serve(port, *command, f"-Dcatalina.base={workspace.folder}", main, "--no-jmx", "--await")
    request(workspace.connect(port))
    output = workspace.shell(workspace.fill(block, {"PID": tomcat.popen.pid}))
    expect_match(r'^"http-nio-.*-exec-1" .*\n +java.lang.Thread.State: \w+.*\n\tat ', output)
    expect_match(r"^Max open files +\d+", output)
    # A JVM that is killed leaves the socket of jcmd in /tmp.
    tomcat.stop()


@check("questions/echo.lab memory", lesson="09")
def xmx_sets_the_heap_of_each_host(workspace: Workspace, rows: dict[str, str]) -> None:
    heap_mib = {"512m": 256, "2g": 1536, "4g": 3072, "8g": 6144}
    for value, option in rows.items():
        flags = workspace.run("java", option, "-XX:+UseSerialGC", "-XX:+PrintCommandLineFlags", "-version")
        expect_match(f"-XX:MaxHeapSize={heap_mib[value] * 2**20} ", flags)


def start_kafka(workspace: Workspace) -> tuple[Process, str]:
    broker, controller = (f"{LOOPBACK}:{workspace.port()}" for _ in range(2))
    config = f"""process.roles=broker,controller
        node.id=1
        controller.quorum.voters=1@{controller}
        controller.listener.names=CONTROLLER
        listeners=PLAINTEXT://{broker},CONTROLLER://{controller}
        log.dirs={workspace.folder}/kafka
        log.cleaner.enable=false
        offsets.topic.replication.factor=1
        offsets.topic.num.partitions=1
        group.initial.rebalance.delay.ms=0"""
    file = workspace.write("kafka.properties", config)
    workspace.run(*java(workspace, "kafka.tools.StorageTool"), "format", "--config", file, "--cluster-id", "b3V0YWdlLWFkdmljZS0wMQ")
    process = workspace.start(*java(workspace, "kafka.Kafka"), file)
    workspace.wait_for_output(process, "Kafka Server started")
    return process, broker


@check("13.2", slow=True)
def kafka_shows_the_lag_and_waits_for_the_session(workspace: Workspace, block: str) -> None:
    default, poll, session = "session.timeout.ms=45000", "max.poll.interval.ms=10000", "session.timeout.ms=10000"
    kafka, address = start_kafka(workspace)
    topic = ["--bootstrap-server", address, "--topic", "orders"]
    producer = "org.apache.kafka.tools.ConsoleProducer" if BOOT == "4" else "kafka.tools.ConsoleProducer"
    workspace.run(*java(workspace, producer), *topic, answer="order\n" * 10)

    def consume(group: str, *options: str) -> Process:
        return workspace.start(*java(workspace, "org.apache.kafka.tools.consumer.ConsoleConsumer"), *topic, "--from-beginning", "--group", group, *options)

    workers = {"poll": consume("poll", "--consumer-property", poll), "session": consume("session", "--consumer-property", session)}
    for worker, settings in zip(workers.values(), ([default, poll], [session])):
        workspace.wait_for_output(worker, "^order$")
        for setting in settings:
            expect_match(rf"^\t{setting.replace('=', ' = ')}$", worker.output())
    start = time.monotonic()
    for worker in workers.values():
        worker.kill()
    mail = consume("mail", "--max-messages", "4")
    workspace.wait_for_output(kafka, "in group session has failed")
    # The last heartbeat was up to 3 s before the crash.
    expect(time.monotonic() - start >= 5, "Kafka removed the dead worker before its session had timed out")
    workspace.wait(lambda: not mail.running(), "the mail worker to commit")
    # This is the class that the script of Kafka's distribution runs.
    script = shlex.join(java(workspace, "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand", "OFF"))
    output = workspace.shell(workspace.fill(block, {"localhost:9092": address}).replace("kafka-consumer-groups.sh", script))
    expect_match(r"CURRENT-OFFSET +LOG-END-OFFSET +LAG .*\nmail +orders +0 +4 +10 +6 ", output)
    # The other dead worker is still a member after its poll interval. Only a very slow run gets as far as its session timeout.
    workspace.sleep(start + 15 - time.monotonic())
    expect("in group poll has failed" not in kafka.output() or time.monotonic() - start >= 35, "the poll interval removed the dead worker")
