"""Compiles pasted Java, and runs it in a small Spring Boot application that has no root page."""
import contextlib
import http.client
import re
import tempfile
from collections.abc import Iterable, Sequence
from pathlib import Path

from answers import Step
from spring_programs import COMMON_JARS, QUICK_START, TARGET, TOMCAT_JARS
from workspace import LOOPBACK, TIMEOUT_S, Workspace, expect, expect_equal, expect_match

APPLICATION = """
@org.springframework.boot.autoconfigure.SpringBootApplication
public class Application {
    public static void main(String[] arguments) {
        org.springframework.boot.SpringApplication.run(Application.class, arguments);
        System.out.println("The application is ready.");
    }
}
"""
YOUR_PACKAGE = "<YOUR_PACKAGE>"
# Appended text could repeat a key of this file, or land in its last document, which is inactive.
EXISTING_YAML = """spring:
  application:
    name: shop
---
spring:
  config:
    activate:
      on-profile: local
"""


def libraries(jars: str) -> list[str]:
    """Returns Spring Boot's core, and those libraries of examples/spring whose names match the pattern `jars`."""
    expect((TARGET / "classpath").exists(), f"{TARGET}/classpath is missing; ./check spring writes it")
    paths = (TARGET / "classpath").read_text().strip().split(":")
    # Maven copies Feign to a folder of its own, so that only a check that names it gets it.
    feign = [str(jar) for jar in TARGET.glob("feign/*.jar") if "feign" in jars.split("|")]
    return feign + [jar for jar in paths if re.match(rf"({COMMON_JARS}|snakeyaml|{jars})-\d", Path(jar).name)]


def read_app(name: str) -> str:
    """Returns a class of pasted_apps, which stands for the code that a user already has."""
    return (Path(__file__).with_name("pasted_apps") / f"{name}.java").read_text()


def code_of(steps: Iterable[Step], syntax: str) -> list[str]:
    return [step.code for step in steps if step.syntax == syntax]


def jvm_options(steps: Iterable[Step]) -> list[str]:
    return [option for code in code_of(steps, "conf") for option in re.findall(r"(?m)^-[DX]\S+$", code)]


def compile_java(workspace: Workspace, sources: Iterable[str] = (), jars: str = ".*") -> Path:
    """Compiles whole files and the application's main class in one call, and returns the folder of the classes.

    The application scans the package `app`, which replaces a block's placeholder. A check's own class joins it too. No import is added.
    """
    folder = Path(tempfile.mkdtemp(prefix="java-", dir=workspace.folder))
    files = []
    for number, source in enumerate([APPLICATION, *sources]):
        name = expect_match(r"^(?:\w+ )*?(?:class|record|interface|enum) (\w+)", source)[1]
        if TARGET.name == "boot3":
            source = re.sub(r"(?m)^// Boot 3\.5: (\S+)\nimport .*", r"import \1;", source)
        package = "" if re.search(r"(?m)^package ", source) else "package app; "
        files.append(workspace.write(f"{folder.name}/{number}/{name}.java", package + source.replace(YOUR_PACKAGE, "app")))
    output = workspace.run("javac", *(f"-J{option}" for option in QUICK_START), "-proc:none", "-parameters", "-encoding", "UTF-8",
                           "-cp", ":".join(libraries(jars)), "-d", folder / "classes", *files)
    expect("[removal]" not in output, f"the code uses an API that is marked for removal:\n{output}")
    return folder / "classes"


class SpringApp:
    """Runs the result of compile_java() with `properties` as its application.properties, and `options` for the JVM.

    From its first `---` line on, `properties` is pasted YAML, which is appended to an existing application.yml instead.
    It sizes its pools for two cores. `prefix` is a command that runs the JVM, for example in a network namespace.
    """

    def __init__(self, workspace: Workspace, classes: Path, jars: str = TOMCAT_JARS, properties: str = "", options: Sequence[str] = (),
                 address: str = LOOPBACK, port: int = 0, prefix: Sequence[object] = ()) -> None:
        self.workspace = workspace
        self.classes = classes
        self.jars = jars
        self.properties = properties
        self.options = list(options)
        self.address = address
        self.port = port or workspace.port()
        self.prefix = prefix
        self.start()

    def start(self) -> None:
        """Uses the present attributes, and returns when the application is ready."""
        own, separator, pasted = self.properties.partition("---\n")
        folder = self.workspace.write(f"app-{self.address}-{self.port}/application.properties", own).parent
        (folder / "application.yml").write_text(EXISTING_YAML + separator + pasted)
        self.process = self.workspace.start(
            *self.prefix, "java", *QUICK_START, "-XX:ActiveProcessorCount=2", "-XX:-UsePerfData", f"-Djava.io.tmpdir={folder}", *self.options,
            "-cp", ":".join([str(self.classes), *libraries(self.jars)]), "app.Application",
            f"--server.address={self.address}", f"--server.port={self.port}", cwd=folder)
        self.workspace.wait_for_output(self.process, "^The application is ready")

    def restart(self) -> None:
        self.process.stop()
        self.start()

    def request(self, path: str, method: str = "GET") -> tuple[int, str]:
        """Returns the status and the body."""
        with contextlib.closing(http.client.HTTPConnection(self.address, self.port, TIMEOUT_S)) as connection:
            connection.request(method, path)
            response = connection.getresponse()
            return response.status, response.read().decode()

    def get(self, path: str) -> str:
        status, body = self.request(path)
        expect_equal(status, 200, f"{self.process.output()[-3000:]}\nthe status of {path}")
        return body

    def shell(self, code: str) -> str:
        """Runs a shell step in which PID stands for the JVM."""
        return self.workspace.shell(self.workspace.fill(code, {"PID": self.process.popen.pid}))
