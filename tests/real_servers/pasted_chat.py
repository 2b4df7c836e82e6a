"""Builds the chat of examples/chat from nothing but the printed blocks, which shows that they are complete."""
import json
import shutil
import zipfile
from pathlib import Path

from answers import Step
from chat_monitoring import JARS as MONITORED_JARS
from databases import MySql
from pasted_dependencies import expect_dependencies
from pasted_java import SpringApp, code_of, compile_java, libraries
from redis_server import Redis
from spring_programs import JDBC_JARS, REDIS_JARS
from workspace import LOOPBACK, Process, Workspace, expect_match

BLOCKS = ("stomp-simple-broker", "chat-redis", "chat-catch-up", "chat-gap")
JARS = f"{MONITORED_JARS}|{JDBC_JARS}|{REDIS_JARS}"
# Each npm package comes from the WebJar of this name.
WEBJARS = {"@stomp/stompjs": "stomp__stompjs", "ws": "ws"}


class PastedChat:
    def __init__(self, workspace: Workspace, steps: list[Step], redis: Redis, mysql: MySql) -> None:
        self.workspace = workspace
        [self.sql] = mysql.sessions(workspace, 1)
        self.sql.run("".join(code_of(steps, "sql")))

        expect_dependencies(steps)
        self._classes = compile_java(workspace, code_of(steps, "java"), JARS)
        self._paste_client(steps)

        # fill() rejects a JDBC URL and an address without a port, so Spring resolves those.
        workspace.environment |= {"MYSQL_PASSWORD": "", "REDIS_HOST": LOOPBACK,
                                  "MYSQL_URL": f"jdbc:mysql://{LOOPBACK}:{mysql.port}/{self.sql.value('SELECT DATABASE()')}?sslMode=DISABLED"}
        examples = {"jdbc:mysql://10.0.0.21:3306/chat": "${MYSQL_URL}", "username: chat": "username: root", "10.0.0.9": "${REDIS_HOST}", "6379": redis.port}
        self._properties = workspace.fill("".join(step.code for step in steps if "application.yml" in step.place), examples)

    def _paste_client(self, steps: list[Step]) -> None:
        folder = self.workspace.write("client/package.json", '{"type": "module"}').parent
        for step in steps:
            if step.syntax == "js" and ".js" in step.place:
                (folder / expect_match(r"\w+\.js", step.place)[0]).write_text(step.code)
        for script in Path(__file__).parent.glob("pasted_apps/*.mjs"):
            shutil.copy(script, folder)

        for package, name in WEBJARS.items():
            [jar] = [path for path in libraries(name) if "/org/webjars/" in path]
            with zipfile.ZipFile(jar) as archive:
                archive.extractall(folder)
            shutil.copytree(next(folder.glob(f"META-INF/resources/webjars/{name}/*")), folder / "node_modules" / package)

    def start_server(self, *options: str) -> SpringApp:
        return SpringApp(self.workspace, self._classes, JARS, self._properties, options)

    def start_users(self, script: str, port: int, **plan: object) -> Process:
        """Runs a script of pasted_apps beside the pasted client."""
        return self.workspace.start("node", f"client/{script}", f"http://{LOOPBACK}:{port}", json.dumps(plan))
