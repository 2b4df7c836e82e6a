"""Builds a world from unconfigured programs, with a network namespace for each host, and plays its load and its faults."""
import math
import re
import shutil
import sys
import time
from pathlib import Path

from cell_script import Component, Script, quantity
from databases import initialize_mysql
from drill_hosts import DrillHost
from drill_web_hosts import APP_PORT, NginxHost
from hosts import Host, Network
from pasted_java import SpringApp, compile_java, read_app
from spring_programs import CACHE_JARS, JDBC_JARS, JPA_JARS, JSON_JARS, REDIS_JARS, SESSION_JARS, TOMCAT_JARS
from workspace import SERVERS, Failure, Process, Workspace, expect, expect_equal, expect_match

# A world may name its programs, their connections and its load. Any other setting would be tuning. The kinds start in this order.
SETTINGS = {"machine": set(), "mysql": set(), "store": set(), "server": {"stack", "calls", "sessions", "cache"}, "balancer": {"program", "to"},
            "client": {"to", "op", "rate", "arrival", "people", "connections", "timeout"}}
WEB_AND_JPA_JARS = "|".join([TOMCAT_JARS, JSON_JARS, JDBC_JARS, JPA_JARS])
# Only WebFlux and Kafka bring Netty's native transport, so the shop would not have it.
LETTUCE_JARS = f"(?!netty-transport-(native|classes)-epoll)({REDIS_JARS})"
STARTER_JARS = {"sessions": f"{LETTUCE_JARS}|{SESSION_JARS}", "cache": f"{LETTUCE_JARS}|{CACHE_JARS}"}
SCHEMA = """CREATE DATABASE shop;
CREATE TABLE shop.product (id INT PRIMARY KEY);
INSERT INTO shop.product VALUES {rows};
CREATE USER shop IDENTIFIED BY 'shop';
GRANT ALL ON shop.* TO shop;
""".format(rows=", ".join(f"({number})" for number in range(1000)))
PROXY_PORT = 80
WARM_UP_REQUESTS = 100
# Linux trusts an ARP entry for a random time between 15 and 45 s. These are the draws near the median.
TYPICAL_ARP_REACHABLE_MS = range(28_500, 31_500)
TICK_S = 1


def compile_shop(workspace: Workspace) -> Path:
    return compile_java(workspace, [read_app("PlainShop")], WEB_AND_JPA_JARS)


def draw_typical_arp_lifetime(host: Host) -> None:
    """Writing the same base time makes the kernel draw again. It also draws every 5 minutes, so call this repeatedly."""
    def read(name: str) -> int:
        return int(expect_match(rf" {name} (\d+)", host.run("ip", "ntable", "show", "name", "arp_cache", "dev", "eth0"))[1])

    while read("reachable") not in TYPICAL_ARP_REACHABLE_MS:
        host.ip(f"ntable change name arp_cache dev eth0 base_reachable {read('base_reachable')}")


class PlainNginxHost(NginxHost):
    def serve(self, upstreams: list[str]) -> None:
        servers = "".join(f"server {upstream}; " for upstream in upstreams)
        site = f"upstream shop {{ {servers}}}\nserver {{ listen {PROXY_PORT}; location / {{ proxy_pass http://shop; }} }}\n"
        self.write_files({"etc/nginx/sites-available/default": site})
        self.shell("systemctl start nginx")


class PlainHaProxyHost(DrillHost):
    def serve(self, upstreams: list[str]) -> None:
        shutil.copytree(SERVERS / "debian/etc/haproxy", self.root / "etc/haproxy")
        servers = "".join(f"server app{number} {upstream} check\n" for number, upstream in enumerate(upstreams))
        self.shell("""echo 'haproxy:*:2:2::/var/lib/haproxy:/bin/false' >>/etc/passwd; echo 'haproxy:*:2:' >>/etc/group
            mkdir -p /run/haproxy /var/lib/haproxy
            cat >>/etc/haproxy/haproxy.cfg
            /opt/usr/sbin/haproxy -D -f /etc/haproxy/haproxy.cfg""",
                   answer=f"frontend users\nbind :{PROXY_PORT}\ndefault_backend shop\nbackend shop\n{servers}")


PROXY_HOSTS = {"nginx": PlainNginxHost, "haproxy": PlainHaProxyHost}


class Site:
    """All hosts share a subnet, as they do in the lab. The constructor returns when every program is ready."""

    def __init__(self, workspace: Workspace, script: Script) -> None:
        for component in script.components.values():
            expect(component.kind in SETTINGS, f"a {component.kind} has no real counterpart")
            tuning = set(component.settings) - SETTINGS[component.kind]
            expect(not tuning, f"{component.name} is not unconfigured, because it sets {', '.join(sorted(tuning))}")

        self.workspace = workspace
        self.script = script
        self.network = Network(workspace)
        self.processes: dict[str, Process] = {}
        self.hosts: dict[str, Host] = {}
        machines = {machine.name: self.network.new_address() for machine in script.of_kind("machine")}
        self.addresses = {name: machines[component.host] for name, component in script.components.items()}
        for balancer in script.of_kind("balancer"):
            self.hosts[balancer.host] = PROXY_HOSTS[balancer.settings["program"]](self.network, balancer.host, machines)
        self.hosts |= {name: Host(self.network, address) for name, address in machines.items() if name not in self.hosts}

        self._starters = {"mysql": self._start_mysql, "store": self._start_redis, "server": self._start_shop, "balancer": self._start_proxy}
        for kind, start in self._starters.items():
            for component in script.of_kind(kind):
                start(component)

    def _start_mysql(self, database: Component) -> None:
        data = shutil.copytree(self.workspace.shared(initialize_mysql), self.workspace.folder / database.name)
        files = (f"--datadir={data}", f"--tmpdir={data}", "--socket=mysql.sock", "--loose-mysqlx=OFF", "--secure-file-priv=")
        schema = self.workspace.write("schema.sql", SCHEMA)
        process = self.hosts[database.host].start("mysqld", "--no-defaults", "--user=root", *files, f"--init-file={schema}")
        self.processes[database.name] = process
        self.workspace.wait_for_output(process, "ready for connections")

    def _start_redis(self, store: Component) -> None:
        data = self.workspace.folder / store.name
        data.mkdir(exist_ok=True)
        self.processes[store.name] = self.hosts[store.host].start("redis-server", "--dir", data, "--protected-mode", "no")
        self.workspace.wait_for_output(self.processes[store.name], "Ready to accept")

    def _start_shop(self, server: Component) -> None:
        settings = server.settings
        expect_equal(settings.get("stack"), "tomcat", f"the stack of {server.name}")
        uses = [use for use in STARTER_JARS if use in settings]
        stores = {settings[use] for use in uses}
        expect(len(stores) <= 1, "an unconfigured app has only one Redis")
        properties = [f"spring.datasource.url=jdbc:mysql://{self.addresses[settings['calls']]}/shop", "spring.datasource.username=shop",
                      "spring.datasource.password=shop", f"spring.profiles.active={','.join(uses)}",
                      *(f"spring.data.redis.host={self.addresses[store]}" for store in stores)]

        host = self.hosts[server.host]
        jars = "|".join([WEB_AND_JPA_JARS, *(STARTER_JARS[use] for use in uses)])
        # Java looks up the name of its host, and the namespace has no DNS server.
        app = SpringApp(self.workspace, self.workspace.shared(compile_shop), jars, "\n".join(properties), ["-Djdk.net.hosts.file=/etc/hosts"],
                        host.address, APP_PORT, host.wrapper)
        host.adopt(app.process)
        self.processes[server.name] = app.process
        # The lab's server begins with its classes loaded and its connections open.
        if not self._has_load():
            host.call_inside(lambda: [app.get(f"/{number}") for number in range(WARM_UP_REQUESTS)])

    def _has_load(self) -> bool:
        return self.script.of_kind("client")[0].name in self.processes

    def _start_proxy(self, balancer: Component) -> None:
        self.hosts[balancer.host].serve([f"{self.addresses[name]}:{APP_PORT}" for name in balancer.settings["to"].split(",")])

    def _start_load(self) -> Process:
        (client,) = self.script.of_kind("client")
        settings = client.settings
        expect_equal((settings["op"], settings["arrival"]), ("http", "constant"), "the users' op and arrival")
        port = PROXY_PORT if self.script.components[settings["to"]].kind == "balancer" else APP_PORT
        # The load must keep its schedule when hundreds of Tomcat's threads wake up at once.
        self.processes[client.name] = self.hosts[client.host].start(
            "nice", "-n", "-15", sys.executable, Path(__file__).with_name("http_load.py"), self.addresses[settings["to"]], port,
            quantity(settings["rate"]), settings["connections"], quantity(settings["timeout"]), self.script.length_s + 10,
            f"--people={settings.get('people', 0)}")
        return self.processes[client.name]

    def _power_on(self, machine: str) -> None:
        self.hosts[machine] = self.hosts[machine].reboot()
        for component in self.script.components.values():
            if component.host == machine and component.kind != "machine":
                self._starters[component.kind](component)

    def _inject(self, fault: list[str]) -> None:
        match fault:
            case ["power-cut", machine]:
                self.hosts[machine].cut_power()
            case ["power-on", machine]:
                self._power_on(machine)
            case ["kill", name]:
                self.processes[name].kill()
            case ["start", name]:
                self._starters[self.script.components[name].kind](self.script.components[name])
            case ["pause", name]:
                self.processes[name].pause()
            case ["resume", name]:
                self.processes[name].resume()
            case _:
                raise Failure(f"the fault `{' '.join(fault)}` has no real counterpart")

    def _wait_until(self, moment: float) -> None:
        while moment - time.monotonic() > 2 * TICK_S:
            self._draw_arp_lifetimes()
            self.workspace.sleep(TICK_S)
        self.workspace.sleep(moment - time.monotonic())

    def _draw_arp_lifetimes(self) -> None:
        """Only the hosts that call other hosts can wait for a dead one."""
        for caller in self.script.of_kind("server") + self.script.of_kind("balancer"):
            draw_typical_arp_lifetime(self.hosts[caller.host])

    def run(self) -> list[int]:
        """Returns the number of requests that failed in each second."""
        self._draw_arp_lifetimes()
        # This removes what the warm-up stored, and restarts the timer of Redis's snapshots.
        for store in self.script.of_kind("store"):
            self.hosts[store.host].run("redis-cli", "-e", "FLUSHALL")

        load = self._start_load()
        start = float(self.workspace.wait_for_output(load, r"^start (\S+)\n")[1])
        for time_s, fault in self.script.faults():
            self._wait_until(start + time_s)
            self._inject(fault)
        self._wait_until(start + self.script.length_s)
        expect(load.running(), f"the load ended early:\n{load.output()[-2000:]}")
        load.kill()
        expect("late" not in load.output(), "the load fell behind its schedule; the machine is too busy")

        seconds = [int(float(moment) - start) for moment in re.findall(r"(?m)^failed \S+ (\S+)\n", load.output())]
        return [seconds.count(second) for second in range(math.ceil(self.script.length_s))]
