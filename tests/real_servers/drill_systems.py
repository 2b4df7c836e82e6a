"""Each drill's starting conditions on real hosts, and the real counterpart of each command in its story."""
import shlex
from collections.abc import Callable
from dataclasses import dataclass

from drill_hosts import DrillHost, create_hosts
from workspace import Failure, Workspace

BUSY_FIELDS = ("loading", "rdb_bgsave_in_progress", "aof_rewrite_in_progress", "aof_rewrite_scheduled", "master_sync_in_progress")


@dataclass(frozen=True, order=True)
class ServerState:
    role: str = "down"
    keys: int = 0


class System:
    """`stores` has the host of each of the lab's Redis components."""

    def __init__(self, workspace: Workspace, stores: dict[str, str]) -> None:
        self.workspace = workspace
        self.stores = stores
        names = [*stores.values(), "backup-1"]
        self.hosts = create_hosts(workspace, {name: f"10.0.0.{index}" for index, name in enumerate(names, 1)})
        self.redis_hosts = [self.hosts[name] for name in stores.values()]
        self.target = self.redis_hosts[0]
        self.orders = 0
        self.units = ["redis-server"]

    def start(self, host: DrillHost, *config: str) -> None:
        host.shell("cat >>/etc/redis/redis.conf; systemctl start redis-server", answer="".join(f"{line}\n" for line in config))

    def send_orders(self, total: int) -> None:
        """The keys have the lab's names, so that a cluster puts them into the same slots."""
        commands = "".join(f"SET k:{index} paid\n" for index in range(self.orders, total))
        self.hosts["backup-1"].shell(f"redis-cli -c -h {self.target.name}", answer=commands, status=None)
        self.orders = total

    def read_info(self, host: DrillHost) -> dict[str, str]:
        output = host.shell("redis-cli INFO", status=None) if host.is_up() else ""
        return dict(line.split(":", 1) for line in output.splitlines() if ":" in line)

    def read_state(self, host: DrillHost) -> ServerState:
        info = self.read_info(host)
        return ServerState(info.get("role", "down"), int(info.get("db0", "keys=0").split(",")[0].removeprefix("keys=")))

    def wait_until_idle(self) -> None:
        for host in self.redis_hosts:
            self.workspace.wait(lambda: "1" not in map(self.read_info(host).get, BUSY_FIELDS), f"{host.name} to become idle")

    def apply(self, command: str) -> None:
        """An unknown command fails the test, so that a changed story cannot go unnoticed."""
        match shlex.split(command):
            case ["set", "orders", *words] | ["add", "client", "orders", "on", _, *words]:
                settings = dict(word.split("=") for word in words)
                if store := settings.get("to") or settings.get("via"):
                    self.target = self.hosts[self.stores[store]]
                self.send_orders(int(settings.get("count", self.orders)))
            case ["kill" | "start" | "stop", "orders"] | ["remember", *_]:
                pass
            case ["kill", store]:
                self.hosts[self.stores[store]].shell("pkill -9 -u redis", status=None)
            case ["kill", store, "no-restart"]:
                self.hosts[self.stores[store]].shell("touch /run/redis-server.stopping; pkill -9 -u redis")
            case ["restart", store, "clean"]:
                self.hosts[self.stores[store]].shell("systemctl restart redis-server", status=None)
            case ["power-cut", host]:
                self.hosts[host].crash()
            case ["destroy", host]:
                self.hosts[host].destroy()
            case ["power-on", host]:
                self.hosts[host].boot()
                self.hosts[host].shell("; ".join(f"systemctl start {unit}" for unit in self.units), status=None)
            case _:
                raise Failure(f"the story's command `{command}` has no real counterpart")


def prepare_aof(system: System) -> None:
    system.start(system.target, "rdb-key-save-delay 3000")
    system.send_orders(800)
    system.target.shell("redis-cli SAVE")
    system.send_orders(1000)


def prepare_backup(system: System) -> None:
    prepare_aof(system)
    system.hosts["backup-1"].shell("mkdir /backup")
    system.hosts["redis-2"].shell("sed -i 's/^appendonly no/appendonly yes/' /etc/redis/redis.conf")
    system.start(system.hosts["redis-2"], "rdb-key-save-delay 3000")


def prepare_replica(system: System) -> None:
    for host in system.redis_hosts:
        system.start(host)
    system.send_orders(1000)


def prepare_sentinel(system: System) -> None:
    master, *replicas = system.redis_hosts
    system.units.append("redis-sentinel")
    system.start(master)
    system.send_orders(1000)
    for host in replicas:
        system.start(host, f"replicaof {master.address} 6379")
    system.workspace.wait(lambda: all(system.read_state(host).keys == 1000 for host in replicas), "the first sync")


def prepare_cluster(system: System) -> None:
    for host in system.redis_hosts:
        system.start(host, "cluster-enabled yes", "cluster-node-timeout 5000")


PREPARATIONS: dict[str, Callable[[System], None]] = {
    "aof": prepare_aof, "backup": prepare_backup, "replica": prepare_replica, "sentinel": prepare_sentinel, "cluster": prepare_cluster,
}
