"""The chat of the incidents on real hosts. Its files and its users come from the lines that the lab runs before the login."""
import itertools
import shlex
import time
from collections.abc import Callable

from drill_hosts import DrillHost
from drill_replay import parse_settings, read_lines, read_world
from drill_users import EventLoop
from hosts import Host, Network
from incident_hosts import ChatHost, DatabaseHost, ProxyHost, SessionHost
from incident_users import Login, Message, Talkers, Visitors
from lessons import ROOT
from workspace import Workspace, expect

# Starts and crowds need much CPU time, so they may take this long on a busy machine.
SLOW_TIMEOUT_S = 600
POLL_INTERVAL_S = 1


def read_setup(incident: str) -> list[list[str]]:
    """Returns the words of each line before the login, with the shared system in place of its name."""
    setup: list[list[str]] = []
    for words in map(shlex.split, itertools.takewhile(lambda line: not line.startswith("login "), read_world(incident))):
        if words[0] == "system":
            setup += map(shlex.split, read_lines(ROOT / f"lessons/systems/{words[1]}.lab"))
        else:
            setup.append(words)
    return setup


class Site:
    def __init__(self, workspace: Workspace, setup: list[list[str]], fills_buffers: bool) -> None:
        self.workspace = workspace
        self.copied_sessions: list[str] = []
        self.talkers: list[Talkers] = []

        network = Network(workspace)
        addresses = {words[1]: f"10.0.0.{index}" for index, words in enumerate((words for words in setup if words[0] == "machine"), 1)}
        nginx = next(parse_settings(words[5:]) for words in setup if words[:2] == ["add", "balancer"])
        self.web = ProxyHost(network, "web-1", addresses, nginx)
        self.app = ChatHost(network, "app-1", addresses)
        self.redis = SessionHost(network, "redis-1", addresses)
        self.database = DatabaseHost(network, "db-1", addresses)
        self.hosts: dict[str, DrillHost] = {host.name: host for host in (self.web, self.app, self.redis, self.database)}
        self.loop = EventLoop(Host(network, "10.0.0.100"))
        self._apply_setup(setup, fills_buffers)

    def _apply_setup(self, setup: list[list[str]], fills_buffers: bool) -> None:
        clients: dict[str, dict[str, str]] = {}
        for words in setup:
            match words:
                case ["file", host, path, *lines]:
                    self.hosts[host].write_files({path: "\n".join([*lines, ""])})
                case ["tell", host, "edit", path, first, count, text]:
                    lines = (self.hosts[host].root / path.lstrip("/")).read_text().splitlines(keepends=True)
                    lines[int(first) - 1:int(first) - 1 + int(count)] = [text.replace(r"\n", "\n")]
                    self.hosts[host].write_files({path: "".join(lines)})
                case ["add", "client", name, "on", _, *settings]:
                    clients[name] = parse_settings(settings)
                case ["set", name, *settings] if name in clients:
                    clients[name] |= parse_settings(settings)

        for settings in clients.values():
            if settings["op"] == "ws":
                self.talkers.append(Talkers(self.web.address, settings, sum(group.count for group in self.talkers), fills_buffers))
        self.visitors = Visitors(self.web.address, next(settings for settings in clients.values() if settings.get("route") == "login"))

    def start(self) -> None:
        """Returns when the app listens or has exited once, and the users have begun to arrive."""
        self.web.shell("systemctl start nginx")
        self.redis.mount_disk()
        self.redis.shell("echo 'save 60 1' >>/etc/redis/redis.conf; systemctl start redis")
        self.database.create_database(self.app.shell("cat /opt/chat/application.yml"))
        self.app.shell("systemctl start chat")
        self.wait_for_app()
        for users in (self.visitors, *self.talkers):
            self.loop.call(users.start())

    def wait(self, condition: Callable[[], object], what: str) -> None:
        expect(self.watch(SLOW_TIMEOUT_S, condition), f"gave up waiting for {what}")

    def watch(self, seconds: float, condition: Callable[[], object]) -> bool:
        """Returns true as soon as the condition holds, and false after `seconds`."""
        deadline = time.monotonic() + seconds
        while not condition():
            if time.monotonic() > deadline:
                return False
            self.workspace.sleep(POLL_INTERVAL_S)
        return True

    def wait_for_app(self) -> None:
        """Waits until the app listens, or its next start has failed."""
        exits = self.app.read_exits()
        self.wait(lambda: not self.app.is_starting() or self.app.read_exits() != exits, "the app to start")

    def restart_app(self) -> None:
        self.app.shell("systemctl restart chat")
        self.wait_for_app()

    def is_everyone_online(self) -> bool:
        return all(group.online == group.count for group in self.talkers)

    def get_logins(self, since: float) -> list[Login]:
        return [login for login in self.visitors.logins if login.start >= since]

    def have_logins_failed(self, since: float) -> bool:
        return any(login.has_failed() for login in self.get_logins(since))

    def get_messages(self, since: float) -> dict[str, Message]:
        return {text: message for group in self.talkers for text, message in group.messages.copy().items() if message.start >= since}

    def get_sessions(self) -> list[str]:
        """Returns the sessions that users have been given."""
        return self.copied_sessions + [login.session for login in self.visitors.logins if login.session]

    def add_sessions(self, count: int) -> None:
        self.wait(self.get_sessions, "the first login")
        self.copied_sessions = self.redis.copy_session(self.get_sessions()[0], count)
