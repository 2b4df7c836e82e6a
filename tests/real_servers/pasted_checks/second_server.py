"""Builds a STOMP chat on two servers from the pasted blocks, and sends messages between their users."""
import re
import select

from answers import Lab, Step, pasted
from browsers import RECORDED_HANDSHAKE, Browsers, receive_some
from pasted_dependencies import expect_dependencies
from pasted_java import YOUR_PACKAGE, SpringApp, code_of, compile_java
from redis_server import Redis
from spring_programs import REDIS_JARS, STOMP_JARS, TOMCAT_JARS
from web_servers import Backend, HaProxy, request
from workspace import LOOPBACK, Workspace, expect_equal, expect_match

JARS = f"{TOMCAT_JARS}|{STOMP_JARS}|{REDIS_JARS}"
CHAT = """
import org.springframework.messaging.handler.annotation.*;

@org.springframework.stereotype.Controller
record Chat(RoomBus bus) {
    @MessageMapping("/rooms/{room}")
    void send(@DestinationVariable long room, String json) {
        bus.publish(room, json);
    }
}
"""


class User:
    """A member of room 1."""

    def __init__(self, app: SpringApp) -> None:
        self.app = app
        self.browsers = Browsers(app.workspace, app.port, re.sub(r".*permessage-deflate.*\n", "", RECORDED_HANDSHAKE.read_text()))
        self.browsers.connect(1)
        self.socket = self.browsers.users[0]
        self.send("CONNECT\naccept-version:1.2\n\n")
        self.received = receive_some(self.socket, 4096)
        self.send("SUBSCRIBE\nid:1\ndestination:/topic/rooms/1\n\n")

    def send(self, frame: str) -> None:
        self.socket.sendall(self.browsers.encode_frame(f"{frame}\0".encode()))

    def reach(self, other: "User", text: str) -> None:
        """Repeats a message until it arrives, because nothing confirms a subscription."""
        body = f'{{"text": "안녕 {text}"}}'

        def arrives() -> bool:
            self.send(f"SEND\ndestination:/app/rooms/1\n\n{body}")
            if select.select([other.socket], [], [], 1)[0]:
                other.received += receive_some(other.socket, 65536)
            return f"\n\n{body}\0".encode() in other.received

        self.app.workspace.wait(arrives, f"the message `{text}`", self.app.process)


def redis_properties(workspace: Workspace, steps: list[Step]) -> str:
    redis = Redis(workspace)
    properties = workspace.fill("\n".join(code_of(steps, "yaml")), {"10.0.0.9": "REDIS_HOST", "6379": redis.port})
    return properties.replace("REDIS_HOST", LOOPBACK)


def simple_broker(lab: Lab) -> str:
    return lab.answer("second-server").steps("one")[0].code


@pasted("second-server two-servers", "haproxy-sticky")
def sticky_sessions_until_a_server_stops(workspace: Workspace, lab: Lab) -> None:
    backends = {name: Backend(workspace, name) for name in "ab"}
    code = lab.answer("second-server").steps("sticky")[0].code
    proxy = HaProxy(workspace, workspace.fill(code, {"10.0.0.1:8080": backends["a"].address, "10.0.0.2:8080": backends["b"].address}))
    cookie, name = expect_match(r"(SERVER=([ab]))", request(workspace.connect(proxy.port)).headers["Set-Cookie"]).groups()

    def servers() -> set[str]:
        return {request(workspace.connect(proxy.port), "/", f"Cookie: {cookie}").headers["Backend"] for _ in range(4)}

    expect_equal(servers(), {name}, "the servers of one user")
    backends.pop(name).stop()
    proxy.wait_for(name, "status", "DOWN")
    expect_equal(servers(), set(backends), "the servers after that one has stopped")


@pasted("second-server", "chat-redis", "chat-rabbitmq", "chat-kafka")
def each_broker_compiles(workspace: Workspace, lab: Lab) -> None:
    answer = lab.answer("second-server", "broker")
    sources = []
    for option in answer.options:
        expect_dependencies(answer.steps(option))
        sources += [f"package {option};\n{CHAT}", *(code.replace(YOUR_PACKAGE, option) for code in code_of(answer.steps(option), "java"))]
    compile_java(workspace, sources)


@pasted("second-server two-servers", "stomp-simple-broker", "chat-redis", quick=False)
def two_chat_servers_share_a_room(workspace: Workspace, lab: Lab) -> None:
    steps = lab.answer("second-server").steps()
    classes = compile_java(workspace, [CHAT, simple_broker(lab), *code_of(steps, "java")], JARS)
    properties = redis_properties(workspace, steps)
    first, second = (User(SpringApp(workspace, classes, JARS, properties)) for _ in range(2))
    first.reach(second, "there")
    second.reach(first, "back")
    first.reach(first, "on the same server")


@pasted("second-server", "chat-gateway", quick=False)
def users_outlast_a_message_server(workspace: Workspace, lab: Lab) -> None:
    steps = lab.answer("second-server", "split").steps("split")
    *bus, controller, gateway = code_of(steps, "java")
    properties = redis_properties(workspace, steps)
    messages = SpringApp(workspace, compile_java(workspace, [controller], JARS), JARS, properties)
    gateway = workspace.fill(gateway, {"messages:8080": f"{LOOPBACK}:{messages.port}"})
    user = User(SpringApp(workspace, compile_java(workspace, [simple_broker(lab), *bus, gateway], JARS), JARS, properties))
    user.reach(user, "before the deploy")
    messages.restart()
    user.reach(user, "after the deploy")
