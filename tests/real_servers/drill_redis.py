"""The Redis drills on real hosts: their starting conditions, their stories, and the comparison of roles, keys and traffic.

The app sends as many orders during each command and wait as the lab's does, so that the speed of this machine changes no count.
"""
import contextlib
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from drill_hosts import RedisHost
from drill_orders import INTERVAL_S, REDIS_PORT, OrderWriter
from drill_replay import LONG_TIMEOUT_S, MARGIN_S, PROBE_S, Inconclusive, Record, System, expect_near, is_wait, parse_settings, run_lab
from hosts import Network
from workspace import TIMEOUT_S, Failure, Workspace, expect, expect_equal

BUSY_FIELDS = ("loading", "rdb_bgsave_in_progress", "aof_rewrite_in_progress", "aof_rewrite_scheduled", "master_sync_in_progress")
INFO_ROLES = {"master": "master", "replica": "slave"}  # INFO still uses the old name.
STATE_TIMEOUT_S = 45
ORDER_TIMEOUT_S = 1
MARGIN_ORDERS = round(MARGIN_S / INTERVAL_S)
# The orders of a shorter command are sent after it, because they would race with its start.
LONG_COMMAND_S = 2


@dataclass(frozen=True, order=True)
class ServerState:
    role: str = "down"
    keys: int = 0


class RedisSystem(System):
    hosts: dict[str, RedisHost]

    def __init__(self, workspace: Workspace, program: Path, drill: str, report: Record, allows_delays: bool) -> None:
        self.workspace = workspace
        self.program = program
        self.drill = drill
        self.stores: dict[str, str] = {server["name"]: server["host"] for server in report["records"][0]["servers"]}
        self.units = ["redis-server"]

        network = Network(workspace)
        addresses = {name: f"10.0.0.{index}" for index, name in enumerate([*self.stores.values(), "backup-1"], 1)}
        self.hosts = {name: RedisHost(network, name, addresses) for name in addresses}
        self.redis_hosts = [self.hosts[name] for name in self.stores.values()]
        self.target = self.redis_hosts[0]

        self.orders = OrderWriter(self.hosts["backup-1"], LONG_TIMEOUT_S)
        self.orders.servers = [self.target.address]
        self._is_writing = drill != "cluster"
        self._raced_orders = 0  # Key counts may differ by the orders whose fate depended on timing, and by no more.
        self._differences = {"acked": 0, "failed": 0}
        self._lab_totals = {"lost": 0, "failed": 0}

        PREPARATIONS[drill](self)
        if not allows_delays:
            self.orders.timeout_s = ORDER_TIMEOUT_S

    def start(self, host: RedisHost, *config: str) -> None:
        host.shell("cat >>/etc/redis/redis.conf; systemctl start redis-server", answer="".join(f"{line}\n" for line in config))

    def send_orders(self, total: int) -> None:
        self.orders.send(total - len(self.orders.outcomes))

    def read_info(self, host: RedisHost) -> dict[str, str]:
        """Returns no field if Redis is down."""
        output = ""
        with contextlib.suppress(ConnectionError), host.connect((host.address, REDIS_PORT), TIMEOUT_S) as connection:
            connection.sendall(b"INFO\r\nQUIT\r\n")
            with connection.makefile() as reply:
                output = reply.read()
        return dict(line.split(":", 1) for line in output.splitlines() if ":" in line)

    def read_state(self, host: RedisHost) -> ServerState:
        info = self.read_info(host)
        return ServerState(info.get("role", "down"), int(info.get("db0", "keys=0").split(",")[0].removeprefix("keys=")))

    def _send_traffic(self, seconds: float, start: float) -> None:
        if self._is_writing:
            self.orders.send(round(seconds / INTERVAL_S), start)
        self.workspace.sleep(start + seconds - time.monotonic())

    def run(self, seconds: float) -> None:
        self._send_traffic(seconds, time.monotonic())

    def run_command(self, type_line: Callable[[], None], seconds: float) -> None:
        start = time.monotonic()
        self._raced_orders += seconds > 1.5 * INTERVAL_S
        if seconds < LONG_COMMAND_S:
            type_line()
            self._send_traffic(seconds, start)
            return

        with ThreadPoolExecutor(1) as thread:
            typing = thread.submit(type_line)
            self.run(seconds)
            typing.result()

    def wait(self, seconds: float, words: list[str]) -> None:
        self.run(seconds)
        self.workspace.sleep(MARGIN_S)
        for host in self.redis_hosts:
            self.workspace.wait(lambda: "1" not in map(self.read_info(host).get, BUSY_FIELDS), f"{host.name} to become idle")

    def _configure_orders(self, settings: dict[str, str]) -> None:
        for name, value in settings.items():
            match name, value:
                case "to", store:
                    self.orders.servers = [self.hosts[self.stores[store]].address]
                case "via", "sentinel-1,sentinel-2,sentinel-3":
                    self.orders.sentinels = [host.address for host in self.redis_hosts]
                case "via", store:
                    members = self.hosts[self.stores[store]].shell("redis-cli CLUSTER NODES")
                    self.orders.servers = [host.address for host in self.redis_hosts if f" {host.address}:" in members]
                case "rate", "10/s":
                    self._is_writing = True
                case ("count", "unlimited") | ("arrival", "constant"):
                    pass
                case "count", total:
                    self.send_orders(int(total))
                case _:
                    raise Failure(f"the real app has no setting {name}={value}")

    def _kill(self, host: RedisHost) -> None:
        # On a busy disk, Redis postpones writing its AOF buffer for up to 2 s, whereas the lab's disk is idle.
        self.workspace.wait(lambda: self.read_info(host).get("aof_buffer_length", "0") == "0", "an empty AOF buffer")
        host.shell("pkill -9 -u redis", status=None)

    def _check_election(self) -> None:
        """After a split vote, Sentinel tries again only after six minutes, and after a stall, it pauses for 30 s."""
        if any(self.read_state(host).role == "master" for host in self.redis_hosts):
            return

        logs = "".join((host.root / "var/log/redis/redis-sentinel.log").read_text() for host in self.redis_hosts)
        if "+tilt" in logs or logs.count("+try-failover") - logs.count("+elected-leader") > 1:
            raise Inconclusive("the Sentinels split their votes or stalled")

    def apply(self, words: list[str]) -> None:
        match words:
            case ["set", "orders", *settings] | ["add", "client", "orders", "on", _, *settings]:
                self._configure_orders(parse_settings(settings))
            case ["kill" | "stop" | "start" as verb, "orders"]:
                self.orders.disconnect()
                self._is_writing = verb == "start"
            case ["remember", *_]:
                pass
            case ["kill", store]:
                self._kill(self.hosts[self.stores[store]])
            case ["kill", store, "no-restart"]:
                self.hosts[self.stores[store]].shell("touch /run/redis-server.stopping; pkill -9 -u redis")
            case ["restart", store, "clean"]:
                self.hosts[self.stores[store]].shell("systemctl restart redis-server", status=None)
            case ["power-cut", host]:
                self.hosts[host].crash()
            case ["destroy", host]:
                self.hosts[host].destroy()
            case ["power-on", host]:
                self._check_election()
                self.hosts[host].boot()
                self.hosts[host].shell("; ".join(f"systemctl start {unit}" for unit in self.units), status=None)
            case _:
                raise Failure(f"the story's command `{' '.join(words)}` has no real counterpart")

    def _compare_servers(self, servers: list[Record], tolerance: float) -> None:
        def normalize(states: list[ServerState]) -> list[ServerState]:
            # Sentinel chooses between equal replicas by their random run IDs.
            return states[:1] + sorted(states[1:]) if self.drill == "sentinel" else states

        lab = normalize([ServerState(INFO_ROLES[server["role"]], server["keys"]) if server["up"] else ServerState() for server in servers])
        deadline = time.monotonic() + STATE_TIMEOUT_S
        while True:
            real = normalize(list(map(self.read_state, self.redis_hosts)))
            if all(ours.role == theirs.role and abs(ours.keys - theirs.keys) <= tolerance for ours, theirs in zip(lab, real)):
                return
            expect(time.monotonic() < deadline, f"the lab has {lab}, and real Redis {real} (tolerance {tolerance} keys)")
            self.workspace.sleep(0.5)

    def _compare_settled_servers(self, line: Record) -> None:
        tolerance = self._raced_orders + self.orders.timeouts
        self._compare_servers(line["servers"], tolerance)
        self.workspace.sleep(MARGIN_S)
        self._compare_servers(line["servers"], tolerance)

    def _compare_orders(self, line: Record) -> None:
        for name, outcome in ("acked", True), ("failed", False):
            lab = sum(client[name] for client in line["clients"])
            real = self.orders.outcomes.count(outcome)
            expect_near(lab, real, MARGIN_ORDERS + abs(self._differences[name]), f"{name} orders")
            self._raced_orders += abs(real - lab - self._differences[name])
            self._differences[name] = real - lab

        # Sentinel's timers decide how long a demoted master keeps accepting writes.
        if self.drill == "sentinel" and line["traffic"]["lost"] > self._lab_totals["lost"] + MARGIN_ORDERS:
            self._raced_orders += MARGIN_ORDERS
        # The moment of CLUSTERDOWN decides which shards miss the failed orders, even if their number is the same.
        if self.drill == "cluster":
            self._raced_orders += min(MARGIN_ORDERS, line["traffic"]["failed"] - self._lab_totals["failed"])
        self._lab_totals = line["traffic"]

    def compare_line(self, line: Record) -> None:
        self._compare_orders(line)
        if is_wait(line):
            self._compare_settled_servers(line)

    def _count_lost_orders(self) -> int:
        masters = [host for host in self.redis_hosts if self.read_state(host).role == "master"]
        script = "local t = {} for _, k in ipairs(redis.call('KEYS', '*')) do if redis.pcall('GET', k) == 'paid' then t[#t + 1] = k end end return t"
        return self.orders.count_lost({key for host in masters for key in host.shell(f'redis-cli EVAL "{script}" 0').split()})

    def compare_test(self, line: Record, has_passed: bool) -> None:
        self._compare_servers(line["servers"], float("inf"))
        before_probe = len(self.orders.outcomes)
        self.run(PROBE_S)
        is_served = self._is_writing and all(self.orders.outcomes[before_probe:])
        expect(is_served or not has_passed, "the drill passed, but real Redis rejects orders")
        expect(not is_served or line["state"] != "unavailable", "real Redis accepts orders, but the lab's does not")
        self._compare_orders(line)
        self._compare_settled_servers(line)

        lab = line["traffic"]
        downtime_s = self.orders.measure_downtime_s()
        # The lab's downtime also counts the orders that only stalled.
        expect_near(lab["downtime"], downtime_s, MARGIN_S + ORDER_TIMEOUT_S + abs(self._differences["failed"]) * INTERVAL_S, "the downtime")
        self.summary = f"failed {lab['failed']}/{self.orders.outcomes.count(False)}, downtime {lab['downtime']:.1f}/{downtime_s:.1f} s"

        # Without a working master, missing orders may be only unavailable.
        if is_served:
            lost = self._count_lost_orders()
            expect_equal(lab["lost"] > 0, lost > 0, f"whether the lab lost orders ({lab['lost']}, and really {lost})")
            expect_near(lab["lost"], lost, self._raced_orders, "lost orders")
            self.summary += f", lost {lab['lost']}/{lost}"


def prepare_aof(system: RedisSystem) -> None:
    system.start(system.target, "rdb-key-save-delay 3000")
    system.send_orders(800)
    system.target.shell("redis-cli SAVE")
    system.send_orders(1000)


def prepare_backup(system: RedisSystem) -> None:
    prepare_aof(system)
    system.hosts["backup-1"].shell("mkdir /backup")
    system.hosts["redis-2"].shell("sed -i 's/^appendonly no/appendonly yes/' /etc/redis/redis.conf")
    system.start(system.hosts["redis-2"], "rdb-key-save-delay 3000")


def prepare_replica(system: RedisSystem) -> None:
    for host in system.redis_hosts:
        system.start(host)
    system.send_orders(1000)


def prepare_sentinel(system: RedisSystem) -> None:
    master, *replicas = system.redis_hosts
    system.units.append("redis-sentinel")
    system.start(master)
    system.send_orders(1000)
    for host in replicas:
        system.start(host, f"replicaof {master.address} 6379")
    system.workspace.wait(lambda: all(system.read_state(host).keys == 1000 for host in replicas), "the first sync")


def copy_node_ids(system: RedisSystem) -> None:
    """Gives the real nodes the lab's IDs, so that a line with an ID runs unchanged."""
    lines = "".join(f"redis-cli -h {host.name} CLUSTER MYID\n" for host in system.redis_hosts)
    for host, record in zip(system.redis_hosts, run_lab(system.program, "cluster", lines=lines)["records"]):
        node = record["output"].strip('"\n') + " :0@0 myself,master - 0 0 0 connected\n"
        host.shell("cd /var/lib/redis; cat >nodes.conf; chown redis: nodes.conf", answer=node)


def prepare_cluster(system: RedisSystem) -> None:
    copy_node_ids(system)
    for host in system.redis_hosts:
        system.start(host, "cluster-enabled yes", "cluster-node-timeout 5000")


PREPARATIONS: dict[str, Callable[[RedisSystem], None]] = {
    "aof": prepare_aof, "backup": prepare_backup, "replica": prepare_replica, "sentinel": prepare_sentinel, "cluster": prepare_cluster,
}
