"""Builds the system of a cell's script from Redis, Sentinel or Cluster, Tomcat with Lettuce, HAProxy and keepalived, and injects its faults."""
import itertools
import re
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from cell_script import Component, Script, quantity
from checks.java_tools import BOOT, java
from hosts import Host, Network
from lessons import ROOT
from tradeoff_table import DOWN, Table
from workspace import Process, Workspace, expect, expect_equal

REDIS_PORT, SENTINEL_PORT, HTTP_PORT = 6379, 26379, 8080
# The lab's world.downtime ignores shorter stalls too.
MIN_OUTAGE_S = 0.4
# A system that has served nothing for this long at the end of the run is down.
DOWN_AFTER_S = 3
SPRING_PROPERTIES = {"calls_timeout": "timeout", "redis_timeout": "timeout", "lettuce.read-from": "lettuce.read-from",
                     "cluster.refresh.period": "lettuce.cluster.refresh.period"}
# The lines of haproxy.cfg for each setting of a script. HAProxy keeps its own default for any that the script leaves out.
HAPROXY_LINES = {"policy": "balance {}", "timeout_connect": "timeout connect {}", "timeout_check": "timeout check {}",
                 "timeout_server": "timeout server {}", "retries": "retries {}", "redispatch": "option redispatch 1",
                 "httpchk": "option httpchk GET {}", "inter": "default-server inter {}", "fall": "default-server fall {}",
                 "rise": "default-server rise {}", "on_marked_down": "default-server on-marked-down {}"}
CLIENT_DEFAULTS = {"connections": "50", "timeout": "1s", "start": "0s"}
# The successes of the run's last seconds give its final throughput.
THROUGHPUT_WINDOW_S = 3


@dataclass(frozen=True)
class Outcome:
    downtime_s: float
    # The acknowledged writes that the final master lacks, or None if there is no single master.
    lost: int | None
    failed: int
    throughput: float


def downtime_s(successes: list[float], fault: float, end: float) -> float:
    moments = [fault, *(moment for moment in successes if fault < moment < end), end]
    gaps = [later - earlier for earlier, later in itertools.pairwise(moments)]
    return DOWN if gaps[-1] >= DOWN_AFTER_S else sum(gap for gap in gaps if gap >= MIN_OUTAGE_S)


class Deployment:
    """Each machine of the script is a network namespace. The constructor returns when every program is ready."""

    def __init__(self, workspace: Workspace, script: Script) -> None:
        self.workspace = workspace
        self.script = script
        self.network = Network(workspace)
        self.hosts = {machine.name: Host(self.network) for machine in script.of_kind("machine")}
        self.addresses = {name: self.hosts[component.host].address for name, component in script.components.items()}
        self._separate_servers()
        self.processes: dict[str, Process] = {}
        self.client = next(client for client in script.of_kind("client") if client.settings.get("op", "http") == "http")
        self.is_cluster = any(words[0] == "cluster" for _, words in script.commands)
        starters = {"store": self._start_redis, "sentinel": self._start_sentinel, "server": self._start_server, "balancer": self._start_haproxy}
        for kind, start in starters.items():
            for component in script.of_kind(kind):
                start(component)
            if kind == "store" and self.is_cluster:
                self._create_cluster()
        for balancer in script.of_kind("balancer"):
            if "standby" in balancer.settings:
                self._start_keepalived(balancer)
        for sentinel in script.of_kind("sentinel"):
            self._wait_for_discovery(sentinel)

    def _separate_servers(self) -> None:
        """All servers use the same port, so each further server on a host gets an address of its own."""
        occupied = set()
        for server in self.script.of_kind("server"):
            if server.host in occupied:
                self.addresses[server.name] = self.network.new_address()
                self.hosts[server.host].ip(f"address add {self.addresses[server.name]}/24 dev eth0")
            occupied.add(server.host)

    def _start(self, component: Component, *command: object) -> Process:
        self.processes[component.name] = self.hosts[component.host].start(*command)
        return self.processes[component.name]

    def _redis_cli(self, component: Component, *command: str) -> str:
        port = SENTINEL_PORT if component.kind == "sentinel" else REDIS_PORT
        return self.hosts[component.host].run("redis-cli", "-e", "-p", port, *command)

    def _wait_for_http(self, name: str) -> None:
        curl = ("curl", "-s", "-m", "10", "-w", "%{http_code}", f"http://{self.addresses[name]}:{HTTP_PORT}/ready")
        self.workspace.wait(lambda: self.hosts[self.client.host].run(*curl, status=None) == "200", f"{name} to respond", self.processes[name])

    def _start_redis(self, store: Component) -> None:
        lines = ["protected-mode no", f"dir {store.name}"]
        for name, value in store.settings.items():
            if name == "cluster-node-timeout":
                value = f"{quantity(value) * 1000:.0f}"
            lines.append(f"replicaof {self.addresses[value]} {REDIS_PORT}" if name == "replicaof" else f'{name} "{value}"')
        process = self._start(store, "redis-server", self.workspace.write(f"{store.name}/redis.conf", "\n".join(lines)))
        self.workspace.wait_for_output(process, "Finished with success" if "replicaof" in store.settings else "Ready to accept")

    def _create_cluster(self) -> None:
        _, (_, _, names, *options) = self.script.first("cluster")
        masters = [self.script.components[name] for name in names.split(",")]
        replicas = [self.script.components[name] for option in options for name in option.removeprefix("replicas=").split(",")]
        host = self.hosts[masters[0].host]
        address = {name: f"{self.addresses[name]}:{REDIS_PORT}" for name in self.addresses}
        host.run("redis-cli", "--cluster", "create", *(address[master.name] for master in masters), "--cluster-yes")
        for master, replica in zip(masters, replicas):
            host.run("redis-cli", "--cluster", "add-node", address[replica.name], address[master.name], "--cluster-slave",
                     "--cluster-master-id", self._redis_cli(master, "CLUSTER", "MYID").strip())
            self.workspace.wait_for_output(self.processes[replica.name], "Finished with success")
        for node in masters + replicas:
            self.workspace.wait(lambda: "cluster_state:ok" in self._redis_cli(node, "CLUSTER", "INFO")
                                and self._redis_cli(node, "CLUSTER", "NODES").count("slave") == len(replicas), f"{node.name} to know the cluster")

    def _start_sentinel(self, sentinel: Component) -> None:
        settings = dict(sentinel.settings)
        lines = [f"sentinel monitor shop {self.addresses[settings.pop('watch')]} {REDIS_PORT} {settings.pop('quorum', 2)}"]
        lines += [f"sentinel {name} shop {value}" for name, value in settings.items()]
        process = self._start(sentinel, "redis-server", self.workspace.write(f"{sentinel.name}.conf", "\n".join(lines)), "--sentinel")
        self.workspace.wait_for_output(process, r"\+monitor")

    def _wait_for_discovery(self, sentinel: Component) -> None:
        known = f"slaves={len(self.script.of_kind('store')) - 1},sentinels={len(self.script.of_kind('sentinel'))}"
        self.workspace.wait(lambda: known in self._redis_cli(sentinel, "INFO", "sentinel"), f"{sentinel.name} to find {known}")

    def _start_server(self, server: Component) -> None:
        settings = server.settings
        default_client = "lettuce" if settings.get("stack") == "tomcat" else "pool"
        expect_equal(settings.get("redis_client", default_client), "lettuce", f"the Redis client of {server.name}")
        redis = {key: settings[name] for name, key in SPRING_PROPERTIES.items() if settings.get(name, "none") != "none"}
        if self.is_cluster:
            redis["cluster.nodes"] = ",".join(f"{self.addresses[name]}:{REDIS_PORT}" for name in settings["via"].split(","))
        elif settings.get("via"):
            redis["sentinel.master"] = "shop"
            redis["sentinel.nodes"] = ",".join(f"{self.addresses[name]}:{SENTINEL_PORT}" for name in settings["via"].split(","))
        else:
            # Redis is the first call. The real server leaves out a database that follows it.
            redis["host"] = self.addresses[settings["calls"].split(",")[0]]
        *launcher, classpath, main = java(self.workspace, "outage.tradeoffs.OrderServer")
        properties = [f"server.address={self.addresses[server.name]}", f"server.port={HTTP_PORT}"]
        properties.append(f"order.bytes={quantity(settings.get('calls_value', '100B')):.0f}")
        properties += [f"spring.data.redis.{name}={value}" for name, value in redis.items()]
        # Java looks up the name of its host, and the namespace has no DNS server.
        no_dns = "-Djdk.net.hosts.file=/etc/hosts"
        self._start(server, *launcher, f"{ROOT}/examples/spring/target/boot{BOOT}/test-classes:{classpath}", no_dns, main, *properties)
        self.workspace.wait_for_output(self.processes[server.name], "Starting ProtocolHandler")
        self._wait_for_http(server.name)

    def _start_haproxy(self, balancer: Component) -> None:
        settings = {name: value for name, value in balancer.settings.items() if value not in ("no", "none")}
        # The `defaults` section has the timeouts of Debian's file.
        config = f"""global
            nbthread 1
            maxconn 2000
        defaults
            mode http
            timeout connect 5s
            timeout client 50s
            timeout server 50s
        listen chat
            bind :{HTTP_PORT}\n"""
        config += "".join(f"{line.format(settings[name])}\n" for name, line in HAPROXY_LINES.items() if name in settings)
        config += "".join(f"server {name} {self.addresses[name]}:{HTTP_PORT} check\n" for name in settings["to"].split(","))
        self._start(balancer, "haproxy", "-db", "-f", self.workspace.write(f"{balancer.name}.cfg", config))
        self._wait_for_http(balancer.name)

    def _start_keepalived(self, active: Component) -> None:
        self.addresses[active.name] = self.network.new_address()
        standby = self.script.components[active.settings["standby"]]
        for balancer, priority, state in ((active, 101, "MASTER"), (standby, 100, "BACKUP")):
            config = self.workspace.write(f"keepalived-{balancer.name}.conf", f"""vrrp_instance chat {{
                interface eth0
                virtual_router_id 1
                priority {priority}
                advert_int {quantity(active.settings.get('advert_int', '1s')):g}
                virtual_ipaddress {{
                    {self.addresses[active.name]}/24
                }}
            }}\n""")
            files = (f"--use-file={config}", f"--pid={config}.pid", f"--vrrp_pid={config}.vrrp.pid")
            process = self.hosts[balancer.host].start("keepalived", "--dont-fork", "--log-console", "--no-syslog", "--vrrp", *files)
            self.workspace.wait_for_output(process, f"Entering {state} STATE")
        self._wait_for_http(active.name)

    def _inject(self, fault: list[str]) -> None:
        match fault:
            case ["kill", name]:
                self.processes[name].kill()
            case ["power-cut" | "destroy", name]:
                self.hosts[name].cut_power()
            case ["pause", name, "for", duration]:
                self.processes[name].pause()
                self.workspace.sleep(quantity(duration))
                self.processes[name].resume()
            case ["cut" | "heal" as verb, first, second]:
                for host, other in itertools.permutations((self.hosts[first], self.hosts[second])):
                    (host.cut_link if verb == "cut" else host.heal_link)(other)
            case _:
                expect(False, f"the fault `{' '.join(fault)}` has no real counterpart")

    def _count_lost(self, acknowledged: set[str]) -> int | None:
        if self.is_cluster:
            return None
        running = [store for store in self.script.of_kind("store") if self.processes[store.name].running()]
        masters = [store for store in running if self._redis_cli(store, "ROLE").startswith("master")]
        expect(len(masters) <= 1, "the run ended with two masters")
        return len(acknowledged - set(self._redis_cli(masters[0], "KEYS", "*").split())) if masters else None

    def _start_clock(self) -> float:
        """Returns the time of time.monotonic() that stands for the start of the script's load."""
        return time.monotonic()

    def run(self) -> Outcome:
        settings = CLIENT_DEFAULTS | self.client.settings
        # The load must keep its schedule when hundreds of Tomcat's threads wake up at once.
        program = ("nice", "-n", "-15", sys.executable, Path(__file__).with_name("http_load.py"))
        load = self._start(self.client, *program, self.addresses[settings["to"]], HTTP_PORT,
                           quantity(settings["rate"]), settings["connections"], quantity(settings["timeout"]), self.script.length_s + 10)
        self.workspace.wait_for_output(load, "^ok")
        start = self._start_clock() - quantity(settings["start"])
        faults = self.script.faults()
        self.workspace.sleep(start + (faults[0][0] if faults else 0) - time.monotonic())
        for sentinel in self.script.of_kind("sentinel"):
            expect("+try-failover" not in self.processes[sentinel.name].output(), "a failover began before the fault; the machine is too busy")
        warm_up = len(load.output())
        began, end = time.monotonic(), start + self.script.length_s
        for time_s, fault in faults:
            self.workspace.sleep(start + time_s - time.monotonic())
            self._inject(fault)
        self.workspace.sleep(end - time.monotonic())
        expect(load.running(), f"the load ended early:\n{load.output()[-2000:]}")
        load.kill()
        expect("late" not in load.output()[warm_up:], "the load fell behind its schedule; the machine is too busy")
        successes = {key: float(moment) for key, moment in re.findall(r"^ok (\S+) (\S+)\n", load.output(), re.MULTILINE)}
        return Outcome(downtime_s(list(successes.values()), began, end), self._count_lost(set(successes)), load.output().count("failed"),
                       sum(end - THROUGHPUT_WINDOW_S < moment <= end for moment in successes.values()) / THROUGHPUT_WINDOW_S)


def run_column(workspace: Workspace, table: Table, column: str) -> dict[str, Outcome]:
    """Runs the options side by side."""
    scripts = [Script(table.cell(option, column).script) for option in table.options]
    with Workspace(workspace) as parent, ThreadPoolExecutor(len(scripts)) as pool:
        # All are ready before the first load starts, because a starting JVM would delay the others.
        deployments = list(pool.map(Deployment, [parent.enter_context(Workspace(parent)) for _ in scripts], scripts))
        return dict(zip(table.options, pool.map(Deployment.run, deployments)))
