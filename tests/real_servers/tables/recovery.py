"""Fix it now for replication and SPOF, and the split brain, on real Redis, Sentinel, HAProxy, Tomcat and Lettuce."""
import shlex
import time
from concurrent.futures import Future, ThreadPoolExecutor

from cell_script import Component, Script, quantity
from deployment import Deployment, Outcome
from hosts import Host
from lab_runs import explore_scripts, fix_scripts, run_script
from tradeoff_table import DOWN, Measured, Table, comparison
from workspace import Workspace, expect


class OperatedDeployment(Deployment):
    """Starts with the system as it is before the script's first `run`, and also carries out an operator's commands.

    A namespace does not boot, and the server has no Spring context to load, so both wait for the script's times instead.
    """

    def __init__(self, workspace: Workspace, text: str) -> None:
        script = Script(text)
        script.components = Script(text[:text.index("\nrun ")]).components
        super().__init__(workspace, script)

    def _wait_for_http(self, name: str) -> None:
        # A program that restarts during the outage may never serve a request.
        if self.client.name not in self.processes:
            super()._wait_for_http(name)

    def _restart(self, component: Component) -> None:
        if component.name in self.processes:
            self.processes[component.name].kill()
        self.workspace.sleep(quantity(component.settings.get("startup", "0s")))
        {"store": self._start_redis, "server": self._start_server, "balancer": self._start_haproxy}[component.kind](component)

    def _boot(self, machine: Component) -> None:
        self.workspace.sleep(quantity(machine.settings["boot"]))
        self.hosts[machine.name].restore_power()
        for component in self.script.components.values():
            if component.host == machine.name and component is not machine:
                self._restart(component)

    def _inject(self, fault: list[str]) -> None:
        components = self.script.components
        match fault:
            case ["machine", name, *_]:
                self.hosts[name] = Host(self.network)
            case ["add", _, name, "on", host, *_]:
                components.update(Script(shlex.join(fault)).components)
                self.addresses[name] = self.hosts[host].address
            case ["set", name, *settings]:
                components[name].settings.update(setting.split("=", 1) for setting in settings)
                if components[name].kind == "balancer":
                    self._restart(components[name])
            case ["tell", name, *command]:
                self._redis_cli(components[name], *command)
            case ["restart", name]:
                self._restart(components[name])
            case ["power-on", name]:
                self._boots.append(self._pool.submit(self._boot, components[name]))
            case _:
                super()._inject(fault)

    def _save(self, store: Component) -> None:
        # Redis refuses SAVE during a background save, so the rule is suspended first.
        self._redis_cli(store, "CONFIG", "SET", "save", "")
        self.workspace.wait(lambda: "rdb_bgsave_in_progress:0" in self._redis_cli(store, "INFO", "persistence"), "the background save")
        self._redis_cli(store, "SAVE")
        self._redis_cli(store, "CONFIG", "SET", "save", store.settings["save"])

    def _start_clock(self) -> float:
        # A `save` rule counts whole seconds from the last snapshot, and in the lab from the start of the load.
        stores = [store for store in self.script.of_kind("store") if store.settings.get("save")]
        if not stores:
            return super()._start_clock()

        for store in stores:
            self._save(store)
        return int(self._redis_cli(stores[0], "LASTSAVE")) - time.time() + time.monotonic()

    def run(self) -> Outcome:
        self._boots: list[Future[None]] = []
        with ThreadPoolExecutor() as self._pool:
            outcome = super().run()
            for boot in self._boots:
                boot.result()
        return outcome


def compare_runs(workspace: Workspace, table: Table, scripts: dict[str, str], client: str) -> list[Measured]:
    with Workspace(workspace) as parent, ThreadPoolExecutor(len(scripts)) as pool:
        deployments = list(pool.map(OperatedDeployment, [parent.enter_context(Workspace(parent)) for _ in scripts], scripts.values()))
        real = dict(zip(scripts, pool.map(OperatedDeployment.run, deployments)))
    lab = {name: run_script(table, script) for name, script in scripts.items()}
    downtimes = {name: metrics["world.downtime"] / 1e9 if metrics[f"{client}.throughput"] else DOWN for name, metrics in lab.items()}
    lost: dict[str, float] = {name: outcome.lost for name, outcome in real.items() if outcome.lost is not None}
    expect(bool(lost), "every run ended without a master")
    return [Measured("downtime", {name: outcome.downtime_s for name, outcome in real.items()}, "s", lab=downtimes, noise=1.5),
            Measured("orders lost", lost, close=True, lab={name: lab[name][f"{client}.lost"] for name in lost}, noise=2)]


@comparison("replication")
def fixes_for_a_dead_master(workspace: Workspace, table: Table) -> list[Measured]:
    return compare_runs(workspace, table, fix_scripts(table), "orders")


@comparison("replication")
def story_of_the_dead_master(workspace: Workspace, table: Table) -> list[Measured]:
    scripts = fix_scripts(Table(table.program, "master-failure"))
    return compare_runs(workspace, table, {name: scripts[name] for name in ("promote", "boot")}, "orders")


@comparison("replication")
def fixes_for_a_destroyed_master(workspace: Workspace, table: Table) -> list[Measured]:
    return compare_runs(workspace, table, fix_scripts(table, "setup=replica", "p@12s", "@17s"), "orders")


@comparison("replication")
def split_brain_loses_one_side(workspace: Workspace, table: Table) -> list[Measured]:
    scripts = explore_scripts(table, "setup=apps", "n@12s", "r@35s", "--compare", "setup")
    return compare_runs(workspace, table, {"apps": scripts["apps"]}, "orders")


@comparison("spof")
def fixes_for_a_dead_chat_server(workspace: Workspace, table: Table) -> list[Measured]:
    return compare_runs(workspace, table, fix_scripts(table), "users")[:1]


@comparison("spof")
def story_of_the_shared_host(workspace: Workspace, table: Table) -> list[Measured]:
    scripts = fix_scripts(Table(table.program, "redundancy"))
    return compare_runs(workspace, table, {name: scripts[name] for name in ("second", "restart")}, "users")[:1]
