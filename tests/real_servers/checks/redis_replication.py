"""Replicas, backups, Sentinel and Cluster."""
import os
import shutil
import time

from experiments import parse_seconds
from lessons import ROOT
from redis_server import Redis
from registry import check
from workspace import LOOPBACK, Workspace, expect, expect_equal, expect_match


@check("04.1", "04.3")
def a_frozen_replica_shows_in_the_lag_and_in_wait(workspace: Workspace, lag: str, confirm: str) -> None:
    master = Redis(workspace)
    replica = master.add_replica()
    # On an overloaded machine, a healthy replica can miss the 500 ms.
    workspace.wait(lambda: master.shell(confirm) == "OK\n1\n", "WAIT to return 1")
    expect(0 < int(replica.call("TTL test:wait")) <= 60, "the test key does not expire")
    replica.process.pause()
    expect_equal(master.shell(confirm), "OK\n0\n", "the replies while the replica is frozen")
    expect_equal(master.call("WAIT 1 500"), "1", "the misleading reply to WAIT on another connection")
    output = master.inspect(lag)
    behind = int(expect_match(r"^master_repl_offset:(\d+)", output)[1]) - int(expect_match(r"^slave0:.*offset=(\d+)", output)[1])
    expect(behind > 0, "the offsets show no lag")
    expect_match(r"^min-replicas-to-write\n0$", output)


@check("04.2", "04 redis-cli --rdb backup.rdb", "04 REPLICAOF NO ONE", "04 save 10 1", "04 CONFIG SET appendonly yes")
def only_a_backup_survives_flushall(workspace: Workspace, dated: str, backup: str, promote: str, rule: str, aof: str) -> None:
    master = Redis(workspace, rule)
    master.write("order", 100)
    master.call("SAVE")
    replica = master.add_replica()
    master.shell(backup)
    forks = master.info("total_forks")
    master.shell(dated, {"-h replica-1": f"-p {replica.port}", "/backup/": "./"})
    expect(replica.info("total_forks") != "0" and master.info("total_forks") == forks, "the master forked for the backup, not the replica")
    master.call("FLUSHALL")
    workspace.wait(lambda: replica.keys() == 0, "the replica to run FLUSHALL")
    replica.call(promote)
    expect_equal((replica.info("role"), replica.keys()), ("master", 0), "the promoted replica")
    master.crash_and_restart()
    expect_equal(master.keys(), 0, "keys from the snapshot")
    [dated_file] = workspace.folder.glob("redis-????-??-??-??.rdb")
    for file in (dated_file, workspace.folder / "backup.rdb"):
        master.process.kill()
        shutil.copy(file, master.data / "dump.rdb")
        master.start()
        expect_equal(master.keys(), 100, f"keys from {file.name}")
    master.call(aof)
    master.wait_for_rewrite()
    for command in ("CONFIG REWRITE", "FLUSHALL", "SET later 1"):
        master.call(command)
    master.crash_and_restart()
    expect_equal(master.call("KEYS *"), "later", "keys from the AOF")


@check(lesson="04")
def a_master_without_persistence_wipes_its_replica(workspace: Workspace) -> None:
    master = Redis(workspace, 'save ""')
    replica = master.add_replica()
    master.write("order", 10)
    workspace.wait(lambda: replica.keys() == 10, "the replica to have the orders")
    master.crash_and_restart()
    workspace.wait(lambda: replica.attempt("DBSIZE") == "0", "the replica to be wiped")


def start_sentinels(workspace: Workspace, master: Redis, name: str) -> list[Redis]:
    sentinels = [Redis(workspace, f"sentinel monitor {name} {LOOPBACK} {master.port} 2", sentinel=True) for _ in range(3)]
    for sentinel in sentinels:
        workspace.wait(lambda: sentinel.info("master0").endswith("slaves=1,sentinels=3"), "the Sentinels to find each other")
    return sentinels


@check("05.1", "12.1", slow=True)
def ckquorum_reports_a_lost_majority(workspace: Workspace, quorum: str, failover: str) -> None:
    master = Redis(workspace)
    master.add_replica()
    first, *others = start_sentinels(workspace, master, "mymaster")
    port: dict[str, object] = {"26379": first.port}
    output = master.inspect(quorum, port)
    expect_match(rf"\AOK 3 usable Sentinels.*\n{LOOPBACK}\n{master.port}\n", output)
    for other in others:
        expect_match(rf"^port\n{other.port}$", output)
    expect_match(r"\AOK 3 usable Sentinels.*\nconnected_slaves:1$", master.inspect(failover, port))
    first.call("SENTINEL SET mymaster down-after-milliseconds 1000")
    for other in others:
        other.process.kill()
    workspace.wait(lambda: "NOQUORUM" in first.attempt("SENTINEL CKQUORUM mymaster"), "the Sentinel to miss the others")
    for block in (quorum, failover):
        expect_match("NOQUORUM", master.shell(block, port, status=1))


@check("05 SENTINEL SET red quorum 1", "05 ... down-after-milliseconds 1000", slow=True)
def a_quorum_of_one_does_not_replace_the_majority(workspace: Workspace, quorum: str, timeout: str) -> None:
    master = Redis(workspace)
    replica = master.add_replica()
    last, *others = start_sentinels(workspace, master, "red")
    for command in (quorum, timeout.replace("...", "SENTINEL SET red"), "SENTINEL SET red failover-timeout 2000"):
        last.call(command)
    expect_match(r"^down-after-milliseconds\n1000$", last.call("SENTINEL MASTER red"))
    for server in (*others, master):
        server.process.kill()
    workspace.wait_for_output(last.process, r"(?s)\+odown .* #quorum 1/1.*-failover-abort-not-elected")
    expect_equal(replica.info("role"), "slave", "the replica's role")


def freeze_until_replaced(workspace: Workspace, *config: str) -> Redis:
    """Returns a master that has just resumed, after the Sentinels promoted its replica."""
    master = Redis(workspace, *config)
    replica = master.add_replica()
    sentinels = start_sentinels(workspace, master, "red")
    for sentinel in sentinels:
        sentinel.call("SENTINEL SET red down-after-milliseconds 1000 failover-timeout 5000")
    master.process.pause()
    workspace.wait(lambda: str(replica.port) in sentinels[0].call("SENTINEL GET-MASTER-ADDR-BY-NAME red"), "the failover")
    master.process.resume()
    master.wait_for(connected_slaves=0)
    return master


@check("05 appendfsync always", slow=True)
def a_replaced_master_discards_even_fsynced_writes(workspace: Workspace, fsync: str) -> None:
    old = freeze_until_replaced(workspace, "appendonly yes", fsync)
    expect_equal(old.call("SET order 1"), "OK", "the old master's reply")
    workspace.wait(lambda: old.attempt("EXISTS order") == "0", "the old master to discard the write")


@check("05 min-replicas-to-write 1", slow=True)
def a_replaced_master_without_replicas_rejects_writes(workspace: Workspace, required: str) -> None:
    expect_match("^NOREPLICAS", freeze_until_replaced(workspace, required).attempt("SET order 1"))


@check("05.3", slow=True)
def min_replicas_stops_an_isolated_master(workspace: Workspace, block: str) -> None:
    """Applies only the checklist's setting, to show why it asks for two replicas."""
    program = os.environ.get("OUTAGE", ROOT / "build/release/outage")
    checklist = workspace.shell(f'outage() {{ "{program}" "$@"; }}\n{block}')
    setting = expect_match(r"^redis-cli CONFIG SET .*", checklist)[0]

    master = Redis(workspace)
    replica = master.add_replica()
    for server in (master, replica):
        server.shell(setting)
    workspace.wait(lambda: master.attempt("SET order 1") == "OK", "the master to accept a write")
    replica.process.pause()
    workspace.wait(lambda: master.attempt("SET order 2").startswith("NOREPLICAS"), "the master to reject writes")
    lag = int(expect_match(r"lag=(\d+)", master.info("slave0"))[1])
    expect(lag > int(expect_match(r"max-lag (\d+)", setting)[1]), f"the master stopped at a lag of {lag} s")
    replica.process.resume()
    replica.call("REPLICAOF NO ONE")
    expect_match("^NOREPLICAS", replica.attempt("SET order 3"))


@check("replication.lab setup=replica", "replication.lab wait=both", lesson="04")
def wait_returns_once_the_replica_has_the_write(workspace: Workspace, replicaof: str, wait: str) -> None:
    master = Redis(workspace)
    replica = Redis(workspace, workspace.fill(replicaof, {"redis-1 6379": master.address}).replace(":", " "))

    def write() -> list[str]:
        return workspace.run("redis-cli", "-h", LOOPBACK, "-p", master.port, answer=f"INCR orders\n{wait}\n").split()

    workspace.wait(lambda: write()[1] == "1", "WAIT to return 1")
    expect_equal(replica.call("GET orders"), master.call("GET orders"), "the orders on the replica")
    replica.process.pause()
    start = time.monotonic()
    expect_equal(write()[1], "0", "the reply while the replica is frozen")
    expect(time.monotonic() - start >= 0.9, "WAIT did not wait for the replica")


@check("replication.lab setup=sentinel", "replication.lab down-after", lesson="05", slow=True)
def each_sentinel_waits_for_its_own_timeout(workspace: Workspace, monitor: str, timeouts: dict[str, str]) -> None:
    def start_sentinel(master: Redis, timeout: str) -> Redis:
        config = workspace.fill(monitor, {"<IP> 6379": master.address}).replace(":", " ")
        return Redis(workspace, config, timeout, "sentinel failover-timeout shop 5000", sentinel=True)

    # This master has no replica, so no failover ends the outage before the slowest Sentinel has noticed it.
    single = Redis(workspace)
    single.process.pause()
    start = time.monotonic()
    observers = {parse_seconds(value): start_sentinel(single, timeout) for value, timeout in timeouts.items()}
    master = Redis(workspace)
    replica = master.add_replica()
    for sentinel in [start_sentinel(master, timeouts["5s"]) for _ in range(3)]:
        workspace.wait(lambda: sentinel.info("master0").endswith("slaves=1,sentinels=3"), "the Sentinels to find each other")
    master.process.kill()
    for seconds, observer in sorted(observers.items()):
        expect_match(rf"(?s)^down-after-milliseconds\n{seconds * 1000}$.*^quorum\n2$", observer.call("SENTINEL MASTER shop"))
        workspace.wait_for_output(observer.process, r"\+sdown master shop")
        expect(time.monotonic() - start >= seconds, f"the Sentinel gave up before {seconds} s")
    replica.wait_for(role="master")


def start_cluster(workspace: Workspace, *config: str) -> list[Redis]:
    """Returns three masters, and a replica of the first one."""
    bus_ports = [workspace.port() for _ in range(4)]
    nodes = [Redis(workspace, "cluster-enabled yes", f"cluster-port {port}", *config) for port in bus_ports]
    for epoch, (node, slots) in enumerate(zip(nodes, ("0 5460", "5461 10922", "10923 16383")), 1):
        node.call(f"CLUSTER SET-CONFIG-EPOCH {epoch}")
        node.call(f"CLUSTER ADDSLOTSRANGE {slots}")
    for node in nodes[1:]:
        node.call(f"CLUSTER MEET {LOOPBACK} {nodes[0].port} {bus_ports[0]}")
    workspace.wait(lambda: nodes[3].attempt(f"CLUSTER REPLICATE {nodes[0].call('CLUSTER MYID')}") == "OK", "the replica to find its master")
    nodes[3].wait_for(master_link_status="up")

    def agrees(node: Redis) -> bool:
        view = node.call("CLUSTER NODES")
        return (view.count("master"), view.count("slave")) == (3, 1) and "cluster_state:ok" in node.call("CLUSTER INFO")

    workspace.wait(lambda: all(map(agrees, nodes)), "the cluster to form")
    return nodes


@check("06.1", "06 cluster-require-full-coverage no", "06 cluster-node-timeout 2000", "06 CLUSTER FAILOVER", slow=True)
def a_cluster_serves_only_with_a_majority_of_masters(workspace: Workspace, block: str, coverage: str, timeout: str, failover: str) -> None:
    old, second, third, first = start_cluster(workspace, coverage, timeout)
    output = old.inspect(block, {"h1:6379": old.address, "-h h1": f"-p {old.port}"})
    for pattern in ("All 16384 slots covered", rf"{old.address}@\d+ myself,master .* 0-5460$", r"^cluster-require-full-coverage\nno$"):
        expect_match(pattern, output)
    first.call(failover)
    first.wait_for(role="master")
    old.wait_for(role="slave")
    third.process.kill()
    workspace.wait(lambda: "cluster_slots_fail:5461" in first.call("CLUSTER INFO"), "the third master to be marked as failed")
    # The key b is in slot 3300, which belongs to the first master.
    workspace.wait(lambda: first.attempt("SET b 1") == "OK", "the remaining slots to be served")
    start = time.monotonic()
    second.process.kill()
    workspace.wait(lambda: first.attempt("GET b").startswith("CLUSTERDOWN"), "the last master to stop")
    expect(time.monotonic() - start >= 1, "the last master stopped before the node timeout")
    expect_match(r"\n2000$", first.call("CONFIG GET cluster-node-timeout"))


@check("slots.lab replicas", "slots.lab coverage", lesson="06", slow=True)
def coverage_decides_whether_a_lost_shard_stops_the_others(workspace: Workspace, create: dict[str, str], coverage: dict[str, str]) -> None:
    expect_equal((set(create), set(coverage)), ({"one", "none"}, {"full", "partial"}), "the values that this check runs")
    for command, replicas, setting, reply in ((create["one"], 1, coverage["full"], "CLUSTERDOWN"), (create["none"], 0, coverage["partial"], "OK")):
        config = ("cluster-enabled yes", "cluster-node-timeout 2000", setting)
        nodes = [Redis(workspace, *config, f"cluster-port {workspace.port()}") for _ in range(3 + 3 * replicas)]
        workspace.shell(workspace.fill(command, {"<NODES>": " ".join(node.address for node in nodes)}), answer="yes\n")
        for master in nodes[:3]:
            master.wait_for(role="master", connected_slaves=replicas)
        # The key b belongs to the first master.
        first = nodes[0]
        workspace.wait(lambda: first.attempt("SET b 1") == "OK", "the cluster to form")
        for node in reversed(nodes[2:]):
            node.process.kill()
        workspace.wait(lambda: "cluster_slots_fail:5461" in first.call("CLUSTER INFO"), "the third master to be marked as failed")
        workspace.wait(lambda: first.attempt("SET b 1").startswith(reply), f"{reply} with `{setting}`")
