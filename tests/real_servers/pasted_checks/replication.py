"""Follows the answers about replicas, Sentinel and Cluster, on Redis with Debian's config and a Spring Boot app."""
from collections.abc import Callable
from dataclasses import replace

from answers import Answer, Lab, Step, pasted
from cell_script import Script
from debian_reader import DebianReader
from deployment import HTTP_PORT
from pasted_java import code_of
from redis_server import Redis
from staging import Machine, Staging, Users, debian_redis
from tables.replication import NOISE_S
from workspace import LOOPBACK, Workspace, expect, expect_equal, expect_match

SENTINEL_INFO = "redis-cli -p 26379 INFO sentinel"


def recommended_cell(answer: Answer, column: str) -> dict:
    return answer.options[answer.recommended]["cells"][[column["name"] for column in answer.json["columns"]].index(column)]


def expect_downtime(users: Users, what: str, fault: Callable[[], None], cell: dict) -> None:
    real_s, promised_s = users.measure_downtime_s(fault), cell["value"] / 1e9
    print(f"       {what}: down for {real_s:.1f} s; the table says {promised_s:.1f} s", flush=True)
    expect(real_s <= promised_s + NOISE_S, f"{what}: the downtime is longer than in the table")


def count_lost(users: Users, master: Machine) -> int:
    return len(set(users.results("ok")) - set(master.run("redis-cli", "KEYS", "*").split()))


class StagingReader(DebianReader):
    def run(self, step: Step, command: str) -> list[str]:
        # A Machine keeps its data beside its config files, and its shell prints a line to request a restart.
        command = command.replace("find /var/lib/redis/", "find . -name '*.rdb'")
        return [output.replace("<systemctl restart redis-server>", "") for output in super().run(step, command)]


def follow(steps: list[Step], roles: dict[str, list[Machine]]) -> None:
    """Leaves out redis-check, because these hosts lack Debian's paths. The checks in debian_*.py follow it."""
    staging = next(iter(roles.values()))[0].staging
    steps = [replace(step, expect=staging.localize(step.expect)) for step in steps if step.block != "redis-check"]
    StagingReader(staging.workspace, roles).follow(steps)


def add_replica(steps: list[Step], master: Machine, replica: Machine) -> None:
    replica.install_redis(" ".join(master.run("redis-cli", "CONFIG", "GET", "appendonly").split()))
    follow(steps, {"Master": [master], "Replica": [replica], "Each Redis": [master, replica]})


def add_sentinels(steps: list[Step], hosts: list[Machine]) -> None:
    for host in hosts:
        host.install_sentinel()
    follow(steps, {"Each Sentinel": hosts})


def wait_for_redundancy(replica: Machine, sentinels: list[Machine]) -> None:
    replica.wait_for("redis-cli INFO replication", "master_link_status:up")
    for host in sentinels:
        host.wait_for("redis-cli -p 26379 SENTINEL CKQUORUM mymaster", "OK 3 usable")
        host.wait_for("redis-cli -p 26379 SENTINEL REPLICAS mymaster", "master-link-status\nok")


def warned_setting(answer: Answer) -> tuple[str, int]:
    """Returns the warning's setting, and the replicas of a reader who follows it: the table's, unless it asks for two."""
    in_table = len(Script(recommended_cell(answer, "host")["script"]).of_kind("store")) - 1
    caution = answer.json["cautions"][0]
    return expect_match(r"min-replicas-\S+ \d+", caution)[0], 2 if "With two replicas" in caution else in_table


@pasted("replication")
def the_sentinel_warning_leaves_a_promoted_replica_writable(workspace: Workspace, lab: Lab) -> None:
    setting, count = warned_setting(lab.answer("replication", "timeout"))
    config = (debian_redis(), "repl-diskless-sync-delay 0")
    master = Redis(workspace, *config)
    promoted, *others = [master.add_replica(*config, setting) for _ in range(count)]
    master.process.kill()
    promoted.call("REPLICAOF NO ONE")
    for other in others:
        other.call(f"REPLICAOF {LOOPBACK} {promoted.port}")
    promoted.wait_for(min_slaves_good_slaves=len(others))
    expect_equal(promoted.attempt("SET order 1"), "OK", "the new master's reply")
    others[0].process.kill()
    promoted.wait_for(connected_slaves=0)
    expect_match("^NOREPLICAS", promoted.attempt("SET order 2"))


class SentinelSystem:
    """A working system with Sentinel's default timeout, to which the timeout answer is applied under load."""

    def __init__(self, workspace: Workspace, answer: Answer, replicas: int) -> None:
        staging = Staging(workspace)
        self.master, *self.replicas = self.stores = [Machine(staging) for _ in range(1 + replicas)]
        self.sentinels = [Machine(staging, name) for name in ("s1", "s2", "s3")]
        self.master.install_redis()
        for rank, replica in enumerate(self.replicas, 1):
            replica.install_redis(f"replicaof {self.master.address} 6379\nreplica-priority {rank}")
        for host in self.sentinels:
            host.install_sentinel(f"sentinel monitor mymaster {self.master.address} 6379 2")
        app = self.sentinels[0]
        before = "spring.data.redis.sentinel.master=mymaster\nspring.data.redis.sentinel.nodes=s1:26379,s2:26379,s3:26379"
        app.deploy("\n".join([before, *code_of(answer.steps(), "yaml")]))
        self.users = Users(staging, recommended_cell(answer, "host")["script"], app.address, HTTP_PORT)
        follow(answer.steps(block="sentinel-timeout"), {"Each Sentinel": self.sentinels})
        for host in self.sentinels:
            host.restart("redis-sentinel")
            host.wait_for(SENTINEL_INFO, f"slaves={replicas},sentinels=3")
        wait_for_redundancy(self.replicas[-1], self.sentinels)
        self.users.expect_no_failure()

    def pause(self, store: Machine, seconds: float) -> None:
        process = store.services["redis-server"]
        process.pause()
        store.workspace.sleep(seconds)
        process.resume()
        self.users.wait_for_recovery()


@pasted("replication", "sentinel-timeout", "spring-sentinel-failover", quick=False)
def the_timeout_answer_gives_the_tables_downtime(workspace: Workspace, lab: Lab) -> None:
    answer = lab.answer("replication", "timeout")
    system = SentinelSystem(workspace, answer, 1)
    system.pause(system.master, 3)
    expect_match(f"address={system.master.address}:", system.sentinels[0].paste(SENTINEL_INFO))
    expect_equal(count_lost(system.users, system.master), 0, "orders lost in a short pause")
    for store, name in zip(system.stores, ("the master", "its successor")):
        expect_downtime(system.users, f"{name} loses power", store.cut_power, recommended_cell(answer, "host"))
        store.boot()
        wait_for_redundancy(store, system.sentinels)
    expect(count_lost(system.users, system.master) <= len(system.stores), "a failover lost more than the order in flight")
    expect_match(f" addr={system.sentinels[0].address}:", system.sentinels[1].paste(answer.steps()[-1].code))


@pasted("replication", "redis-min-replicas", quick=False)
def the_timeout_warning_limits_the_loss_and_keeps_the_failover(workspace: Workspace, lab: Lab) -> None:
    answer = lab.answer("replication", "timeout")
    setting, replicas = warned_setting(answer)
    steps = lab.answer("replication", "app").steps("guarded", "redis-min-replicas")
    expect_match(f"CONFIG SET .*{setting}$", "\n".join(code_of(steps, "sh")))
    system = SentinelSystem(workspace, answer, replicas)
    follow(steps, {"Master": [system.master], "Each Redis": system.stores})
    system.users.expect_no_failure()
    system.pause(system.master, 8)
    wait_for_redundancy(system.master, system.sentinels)
    successor = system.replicas[0]
    lost, unguarded = count_lost(system.users, successor), recommended_cell(answer, "long")["value"]
    print(f"       a pause of 8 s lost {lost} orders; without the setting, the table says {unguarded}", flush=True)
    expect(lost < unguarded / 2, "the setting did not limit the loss")
    expect_downtime(system.users, "the new master loses power", successor.cut_power, recommended_cell(answer, "host"))
    successor.boot()
    name, value = setting.split()
    expect_equal(successor.run("redis-cli", "CONFIG", "GET", name).split(), [name, value], "the setting after a restart")


def connect_app(steps: list[Step], app: Machine, redis: Machine) -> None:
    app.deploy("\n".join(code_of(steps, "yaml")))
    expect_match(f" addr={app.address}:", redis.paste(steps[1].code))


@pasted("replication slots", "spring-redis-host", "spring-sentinel-defaults", "sentinel-monitor", quick=False)
def the_rows_with_fewer_sentinels_reach_redis(workspace: Workspace, lab: Lab) -> None:
    staging = Staging(workspace)
    master, replica, app = Machine(staging, "10.0.0.11", "s1"), Machine(staging, "10.0.0.12", "s2"), Machine(staging, "s3")
    master.install_redis()
    connect_app(lab.answer("slots", "cluster").steps("single"), app, master)
    add_replica(lab.answer("slots", "cluster").steps(block="redis-replica"), master, replica)
    for count, option in enumerate(("one", "two", "three"), 1):
        add_sentinels(lab.answer("replication", "sentinels").steps(option, "sentinel-monitor"), [master, replica, app][:count])
    connect_app(lab.answer("replication", "app").steps("defaults"), app, master)


def create_cluster(staging: Staging, steps: list[Step], size: int) -> list[Machine]:
    nodes = [Machine(staging, f"n{number + 1}") for number in range(size)]
    for node in nodes:
        node.install_redis()
    follow([step for step in steps if step.number], {"Each new node": nodes, "Each node": nodes, "One node": nodes[:1]})
    return nodes


@pasted("slots", "redis-cluster", "redis-partial-coverage", quick=False)
def a_new_cluster_has_its_replicas_and_keeps_its_coverage(workspace: Workspace, lab: Lab) -> None:
    nodes = create_cluster(Staging(workspace), lab.answer("slots", "cluster").steps("cluster"), 6)
    for master in nodes[:3]:
        master.wait_for("redis-cli INFO replication", "state=online")
    follow(lab.answer("slots", "replicas").steps("partial", "redis-partial-coverage"), {"Each node": nodes})
    nodes[0].restart("redis-server")
    expect_match("^no$", nodes[0].paste("redis-cli CONFIG GET cluster-require-full-coverage"))


@pasted("slots", "redis-cluster-replica", "spring-cluster-nodes", "spring-cluster-refresh", quick=False)
def the_app_follows_a_cluster_to_an_added_replica(workspace: Workspace, lab: Lab) -> None:
    answer, staging = lab.answer("slots", "replicas"), Staging(workspace)
    masters = create_cluster(staging, answer.steps("none"), 3)
    master = masters[0]
    replica, app = Machine(staging, "n4"), Machine(staging)
    properties, check = answer.steps(block="spring-cluster-refresh")
    nodes, clients = lab.answer("slots", "cluster").steps("cluster", "spring-cluster-nodes")
    app.deploy(f"{nodes.code}\n{properties.code}")
    users = Users(staging, recommended_cell(answer, "writes")["script"], app.address, HTTP_PORT)
    expect_match(f" addr={app.address}:", master.paste(clients.code))
    replica.install_redis()
    follow([step for step in answer.steps() if step.number],
           {"Each new node": [replica], "New node": [replica], "Both nodes": [master, replica], "Each node": masters})
    users.expect_no_failure()
    calls = master.paste(check.code)
    workspace.wait(lambda: master.paste(check.code) != calls, "the next refresh")
    master.services["redis-server"].kill()
    users.wait_for_recovery()
    expect_match("^master", replica.run("redis-cli", "ROLE"))
