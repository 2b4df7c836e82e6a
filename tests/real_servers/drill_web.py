"""The nginx drills on real hosts, which are built from each drill's world.lab. Their users send requests all the time."""
import collections
import itertools
import re
import shlex
import time
from collections.abc import Callable

from drill_replay import LONG_TIMEOUT_S, MARGIN_S, PROBE_S, Inconclusive, Record, System, expect_near, parse_settings, read_world
from drill_users import Client, EventLoop, parse_seconds
from drill_web_hosts import HOST_CORES, AppHost, NginxHost, WebHost
from frame_delay import FrameDelay
from hosts import Host, Network
from workspace import Failure, Workspace, expect, expect_equal

WEB_DRILLS = ("upgrade", "spare", "reuse")
# Requests in progress take a few of nginx's connections and files.
CONNECTION_TOLERANCE = 5
FAILURE_TOLERANCE = 0.2
AIM_INTERVAL_S = 0.01
# Even a graceful shutdown drops a connection whose request Tomcat has not read yet, and nginx does not resend a POST.
DROPPED_POST = re.compile(r'(Connection reset by peer|prematurely closed).*request: "POST')


class WebSystem(System):
    hosts: dict[str, WebHost]

    def __init__(self, workspace: Workspace, drill: str, allows_delays: bool) -> None:
        self.workspace = workspace
        self.hosts = {}
        self.apps: dict[str, AppHost] = {}
        self.clients: dict[str, Client] = {}
        self._min_timeout_s = LONG_TIMEOUT_S if allows_delays else 0
        self._delays: dict[str, FrameDelay] = {}
        self._accepted_before = 0
        self._last_line: Record = {"traffic": {"failed": 0}}

        world = read_world(drill)
        self._measured = next(line.split()[1:] for line in world if line.startswith("traffic "))
        setup = list(map(shlex.split, itertools.takewhile(lambda line: not line.startswith("login "), world)))
        self._build_servers(setup)
        for words in setup:
            if words[:2] == ["add", "client"]:
                self.apply(words)

        self.run(PROBE_S)
        self._measured_since = self._last_line_end = time.monotonic()

    def _build_servers(self, setup: list[list[str]]) -> None:
        network = Network(self.workspace)
        addresses = {words[1]: f"10.0.0.{index}" for index, words in enumerate((words for words in setup if words[0] == "machine"), 1)}
        self._loop = EventLoop(Host(network, addresses["users-1"]))
        for words in setup:
            match words:
                case ["add", "server", name, "on", host, *settings]:
                    self.hosts[host] = self.apps[name] = AppHost(network, host, addresses)
                    self.apps[name].configure(parse_settings(settings))
                    if ["stop", name] not in setup:
                        self.apps[name].shell("app.service start")
                case ["add", "balancer", "nginx", "on", host, _, *settings]:
                    nginx = parse_settings(settings)
                    workers = int(nginx.pop("worker_processes", HOST_CORES))
                    expect_equal(nginx, {"program": "nginx"}, "the other settings of nginx")
                    self.hosts[host] = self.nginx = NginxHost(network, host, addresses, workers)
                case ["file", host, path, *lines]:
                    self.hosts[host].write_files({path: "\n".join([*lines, ""])})
                case ["tell", "nginx", "reload"]:
                    self.nginx.shell("systemctl start nginx")
                case ["world" | "seed" | "machine" | "stop" | "run", _] | ["add", "client", *_]:
                    pass
                case _:
                    raise Failure(f"the world's line `{' '.join(words)}` has no real counterpart")
        self.wait(0, [])

    def run(self, seconds: float) -> None:
        self.workspace.sleep(seconds)
        self.workspace.wait(lambda: all(client.is_settled() for client in self.clients.values()), "the clients")

    def run_command(self, type_line: Callable[[], None], seconds: float) -> None:
        end = time.monotonic() + seconds
        type_line()
        self.run(end - time.monotonic())

    def wait(self, seconds: float, words: list[str]) -> None:
        match words:
            case []:
                self.run(seconds)
                for app in self.apps.values():
                    app.wait_until_started()
            case [limit, "until", metric, "==", "0"] if metric.endswith(".connections"):
                deadline = time.monotonic() + parse_seconds(limit)
                while self.apps[metric.partition(".")[0]].read_tcp_counter("CurrEstab") and time.monotonic() < deadline:
                    self.workspace.sleep(AIM_INTERVAL_S)
            case _:
                raise Failure(f"`wait {' '.join(words)}` has no real counterpart")

    def _count_accepted(self) -> int:
        return sum(app.read_tcp_counter("PassiveOpens") for app in self.apps.values())

    def apply(self, words: list[str]) -> None:
        match words:
            case ["add", "client", name, "on", "users-1", *settings]:
                self.clients[name] = Client(self.nginx.address, self._min_timeout_s)
                self.apply(["set", name, *settings])
            case ["set", name, *settings] if name in self.clients:
                self._loop.call(self.clients[name].configure(parse_settings(settings)))
            case ["stop", name] if name in self.clients:
                self._loop.call(self.clients[name].stop())
            case ["rush", name, count, "within", "1ms"]:
                self._loop.call(self.clients[name].rush(int(count)))
            case ["tell", "nginx", "reload"]:
                self.nginx.shell("systemctl reload nginx")
            case ["isolate", host]:
                self.nginx.cut_link(self.hosts[host])
                self.hosts[host].cut_link(self.nginx)
            case ["link", self.nginx.name, host, setting] if setting.startswith("latency="):
                if host not in self._delays:
                    self._delays[host] = FrameDelay(self.hosts[host])
                self._delays[host].one_way_s = parse_seconds(setting.removeprefix("latency="))
            case ["measure"]:
                self._measured_since = self._last_line_end = time.monotonic()
            case ["remember", "before", _]:
                self.run(0)
                self._accepted_before = self._count_accepted()
            case ["remember", "opened", lab]:
                self._compare(int(lab), self._count_accepted() - self._accepted_before, CONNECTION_TOLERANCE, "opened")
            case ["remember", *_]:
                pass
            case _:
                raise Failure(f"the story's command `{' '.join(words)}` has no real counterpart")

    def _compare(self, lab: int, real: int, tolerance: float, what: str) -> None:
        expect_near(lab, real, tolerance, what)
        self.summary += f"{what} {lab}/{real}, "

    def _count_failures(self, since: float) -> collections.Counter[str]:
        return collections.Counter(request.result for name in self._measured if name in self.clients
                                   for request in self.clients[name].requests if request.start >= since and request.has_failed())

    def compare_line(self, line: Record) -> None:
        """Real commands and starts take another time than the lab's, so only the test compares the number of failures."""
        self._last_line = line
        self._last_line_end = time.monotonic()

    def _compare_websockets(self, line: Record, has_passed: bool) -> None:
        for lab in line["clients"]:
            client = self.clients[lab["name"]]
            if client.settings["op"] == "ws" and lab["up"]:
                for name, real in client.sockets.items():
                    self._compare(lab[name], real, 0 if has_passed else CONNECTION_TOLERANCE, name)

    def compare_test(self, line: Record, has_passed: bool) -> None:
        self.run(PROBE_S)
        if has_passed:
            # A request that still hangs must count as a failure.
            pending = [request for name in self._measured if name in self.clients for request in self.clients[name].requests]
            self.workspace.wait(lambda: all(request.result for request in pending), "the last responses")
            expect(pending, "the real users sent no request")
        self._compare_websockets(line, has_passed)

        lab = line["traffic"]["failed"]
        real = self._count_failures(self._measured_since)
        if lab == 0 and real == {"502": 1} and not self._count_failures(self._last_line_end):
            if DROPPED_POST.search((self.nginx.root / "var/log/nginx/error.log").read_text()):
                raise Inconclusive("a POST arrived at the moment of a shutdown")
        expect_equal(lab > 0, real.total() > 0, f"whether requests failed in the lab ({lab}, and really {dict(real)})")

        in_test = lab - self._last_line["traffic"]["failed"]
        rate = sum(client.get_rate() for client in self.clients.values() if not client.get_total())
        tolerance = min(in_test, MARGIN_S * rate) + FAILURE_TOLERANCE * in_test
        self._compare(in_test, self._count_failures(self._last_line_end).total(), tolerance, "failed in the test")
        self.summary += f"failed in all {lab}/{real.total()}"
