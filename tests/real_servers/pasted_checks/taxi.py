"""Runs both ends of each way to deliver a position, in Spring Boot and Chromium, through a restart of the server."""
from answers import Lab, pasted
from browsers import start_chromium
from pasted_java import SpringApp, code_of, compile_java
from spring_programs import STOMP_JARS, TOMCAT_JARS
from workspace import Workspace, expect

TAXI = r"""
import java.util.Map;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.*;
import org.springframework.web.bind.annotation.*;

@EnableScheduling
@RestController
class Taxi {
    @Autowired Positions positions;
    @Autowired TaxiSocket socket;
    final long pid = ProcessHandle.current().pid();

    @GetMapping("/taxis/1")
    Object position() {
        return Map.of("pid", pid);
    }

    @Scheduled(fixedDelay = 500)
    void move() {
        positions.report(1, position());
        socket.push(1, "{\"pid\":" + pid + "}");
        positions.report(2, Map.of("pid", "another taxi"));
        socket.push(2, "{\"pid\":\"another taxi\"}");
    }
}
"""


@pasted("taxi", "browser-polling", "long-polling", "websocket-push", "browser-websocket", "browser-reconnect", quick=False)
def taxi_pages_through_a_restart(workspace: Workspace, lab: Lab) -> None:
    answer = lab.answer("taxi")
    positions, controller, method = code_of(answer.steps("long"), "java")
    classes = compile_java(workspace, [TAXI, positions, controller.rpartition("}")[0] + method + "\n}", *code_of(answer.steps(), "java")])
    page = "".join(f"""<script type=module>const show = position => console.log(`{option} shows ${{position.pid}}.`);
        {workspace.fill(code_of(answer.steps(option), 'js')[0])}\n</script>""" for option in answer.options)
    (classes / "static").mkdir()
    (classes / "static/map.html").write_text(page)
    app = SpringApp(workspace, classes, f"{TOMCAT_JARS}|{STOMP_JARS}")
    browser = start_chromium(workspace, app.port, "/map.html")

    def count_updates(option: str) -> int:
        return browser.output().count(f"{option} shows {app.process.popen.pid}.")

    workspace.wait(lambda: all(count_updates(option) > 1 for option in answer.options), "updates of every option", browser)
    app.restart()
    workspace.wait(lambda: all(count_updates(option) > 1 for option in answer.options if option != "bare"), "updates after the restart", browser)
    expect(count_updates("bare") == 0, "a WebSocket reconnected by itself")
    expect("another taxi" not in browser.output(), "a page received another taxi's position")
