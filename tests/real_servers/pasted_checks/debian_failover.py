"""Follows the checklists for replicas, Sentinel and Cluster on Debian's package."""
import re
from dataclasses import replace

from answers import read_blocks
from checklists import StepId, find_step, find_suggested_blocks
from debian_site import ORDERS, PASSWORD, READ_ONLY_CONFIG, Server, Site, for_each_setup, on_site, with_config
from pasted_checks.debian_persistence import expect_durable
from workspace import expect, expect_equal, expect_match

SENTINEL = "-p 26379 SENTINEL"
LOOPBACK_ONLY = with_config("bind 127.0.0.1")
BREAK_LINK = "redis-cli CONFIG SET masterauth wrong; redis-cli CLIENT KILL TYPE master"


def start_servers(site: Site, numbers: tuple[int, ...], *config: str, password: str = PASSWORD) -> list[Server]:
    """The drills' master is number 1, and the blocks' default is number 11."""
    servers = [site.add_server(number, *config, password=password) for number in numbers]
    servers[0].write_orders(ORDERS)
    site.reader.roles = {"Each Redis": servers, "Each Sentinel": servers, "Replica": servers[1:],
                         **dict.fromkeys(("Master", "Old master", "Backup host"), servers[:1])}
    return servers


def start_replicated(site: Site, *numbers: int, password: str = PASSWORD) -> list[Server]:
    master, *replicas = servers = start_servers(site, numbers, "appendonly yes", f'masterauth "{password}"', password=password)
    for replica in replicas:
        replica.configure(f"replicaof {master.address} 6379")
        replica.wait_for("INFO replication", "link_status:up")
        master.wait_for("INFO replication", f"{replica.address},port=6379,state=online")
    return servers


def start_sentinel(server: Server, master_address: str) -> None:
    server.shell("cat >>/etc/redis/sentinel.conf; systemctl start redis-sentinel",
                 answer=f'sentinel monitor mymaster {master_address} 6379 2\nsentinel auth-pass mymaster "{PASSWORD}"\n')


def swap_roles(site: Site, password: str) -> None:
    old, new = start_servers(site, (1, 2), "appendonly yes", password=password)

    def fall_behind() -> None:
        new.call("CLIENT PAUSE 1000 WRITE")
        old.write_orders(ORDERS + 50)

    site.reader.before["redis-promote", 6] = fall_behind
    site.reader.follow(site.runbook("replica"))
    expect_equal(new.keys(), ORDERS + 50, "the new master's keys")

    expect_durable(new)
    old.kill_and_restart()
    new.write_orders(2000)
    old.wait_for("DBSIZE", "2000")
    expect_match("^READONLY", old.call("SET probe 1"))


@on_site("replica", "redis-compare", "redis-replica", "redis-promote", quick=True)
def promotion_survives_crashes(site: Site) -> None:
    swap_roles(site, "two words")


@on_site("replica")
def promotion_needs_no_password(site: Site) -> None:
    swap_roles(site, "")


@for_each_setup(
    "replica", quick=("an_aof_on_the_master_only", "a_master_on_loopback"),
    an_aof_on_the_master_only=("", with_config("appendonly no"), ("redis-compare", 4)),
    a_smaller_maxmemory=("", with_config("maxmemory 50mb"), ("redis-compare", 2)),
    acl_users=("redis-cli ACL SETUSER app", "", ("redis-compare", 3)),
    a_master_on_loopback=(LOOPBACK_ONLY, "", ("redis-replica", 1)),
    a_replica_on_loopback=("", LOOPBACK_ONLY, ("redis-replica", 2)),
    keys_in_another_db=("", "redis-cli -n 3 SET own 1", ("redis-replica", 2)),
    an_ignored_snapshot=("", "redis-cli -h redis-11 --rdb /var/lib/redis/dump.rdb", ("redis-replica", 3)),
    a_read_only_config=("", READ_ONLY_CONFIG, ("redis-replica", 5)),
    a_refused_sync=("redis-cli ACL SETUSER default -psync -sync", "", ("redis-replica", 7)))
def replica_stops_at(site: Site, master_setup: str, replica_setup: str, stop: StepId) -> None:
    master, replica = start_servers(site, (11, 12), "appendonly yes")
    master.paste(master_setup)
    replica.paste(replica_setup)

    site.follow("redis-replica", stop)
    master.expect_unharmed()
    replica.expect_unharmed(replica_setup.count("SET own"))


@on_site("replica")
def replica_stops_without_persistence(site: Site) -> None:
    master, _ = start_servers(site, (11, 12), 'save ""')
    site.follow("redis-replica", ("redis-compare", 4))
    expect_equal((master.keys(), master.call("SET probe 1")), (ORDERS, "OK"), "the master at the stop")


@on_site("replica", "redis-compare", "redis-bind", quick=True)
def stock_servers_get_a_replica_that_survives_a_crash_of_the_master(site: Site) -> None:
    master, replica = servers = start_servers(site, (11, 12), "bind 127.0.0.1 -::1", "protected-mode yes", password="")
    steps = read_blocks(site.lab.program, "redis-replica")

    def stop_and_repair(stop: StepId, hosts: list[Server]) -> None:
        site.reader.follow(steps, stop)
        repair = read_blocks(site.lab.program, *find_suggested_blocks(find_step(steps, stop)))
        for host in hosts:
            host.new_password = PASSWORD
            site.reader.roles["Redis host"] = [host]
            site.reader.follow([replace(step, code=step.code.replace("10.0.0.11", host.address)) for step in repair])

    stop_and_repair(("redis-compare", 4), [master])
    replica.paste(expect_match("On an empty Redis, `(.+?)`", find_step(steps, ("redis-compare", 4)).otherwise)[1])
    stop_and_repair(("redis-replica", 1), servers)
    site.reader.follow(steps)

    master.write_orders(6000)
    expect_durable(master)
    master.call("SET last 1")
    replica.wait_for("EXISTS last", "1")
    expect_equal(replica.keys(), master.keys(), "the replica's keys after the master's crash")
    expect_match("^appendonly yes$", replica.paste("cat /etc/redis/redis.conf"))


@on_site("sentinel")
def snapshots_alone_stop_sentinel_because_a_crash_rolls_back_the_replica(site: Site) -> None:
    master, replica = start_servers(site, (11, 12), password="")
    replica.configure(f"replicaof {master.address} 6379")
    site.follow("sentinel-monitor", ("redis-compare", 4))

    master.call("SAVE")
    master.write_orders(6000)
    replica.wait_for("DBSIZE", "6000")
    master.kill_and_restart()
    replica.wait_for("DBSIZE", str(ORDERS))


@for_each_setup("replica", replica=("redis-replica", "redis-replica"), promotion=("redis-promote", "redis-promote"),
                sentinel=("sentinel-monitor", "sentinel-check"))
def swapped_addresses_stop_the(site: Site, block: str, stop: str) -> None:
    master, _ = start_replicated(site, 12, 11)
    site.follow(block, (stop, 1))
    master.expect_unharmed()


@for_each_setup(
    "replica", quick=("a_broken_link", "a_restart_of_the_new_master"),
    a_broken_link=(1, "Replica", BREAK_LINK, 1),
    a_missing_masterauth=(1, "Master", "redis-cli CONFIG SET masterauth ''", 4),
    a_link_that_breaks_late=(6, "Replica", BREAK_LINK, 6),
    a_stopped_replica=(6, "Replica", "systemctl stop redis-server", 6),
    a_frozen_replica=(6, "Replica", "kill -STOP $(</run/redis-server.pid)", 7),
    a_restart_of_the_new_master=(8, "Replica", "systemctl restart redis-server", 9),
    a_restart_of_the_old_master=(8, "Master", "systemctl restart redis-server", 9))
def promotion_stops_at(site: Site, step: int, role: str, fault: str, stop: int) -> None:
    master, _ = start_replicated(site, 11, 12)
    site.reader.before["redis-promote", step] = lambda: site.reader.roles[role][0].paste(fault)
    site.follow("redis-promote", ("redis-promote", stop))
    master.expect_unharmed()


@for_each_setup("sentinel", promotion=("redis-promote", 3), second_setup=("sentinel-monitor", 2))
def a_working_sentinel_stops_the(site: Site, block: str, stop: int) -> None:
    master, replica = start_replicated(site, 11, 12)
    start_sentinel(replica, master.address)
    master.wait_for("PUBSUB CHANNELS", "__sentinel__")

    site.follow(block, (block, stop))
    expect_match(master.address, replica.call(f"{SENTINEL} MASTER mymaster"))
    master.expect_unharmed()


@on_site("sentinel", "sentinel-check", "sentinel-monitor", quick=True)
def sentinel_replaces_a_dead_master(site: Site) -> None:
    master, *replicas = start_replicated(site, 1, 2, 3)
    start_sentinel(master, "127.0.0.1")
    steps = site.runbook("sentinel")
    site.reader.follow([step for step in steps if step.block != "spring-sentinel-failover"])

    # After a split vote, the default would delay the next election by six minutes.
    for replica in replicas:
        replica.call(f"{SENTINEL} SET mymaster failover-timeout 10000")
    master.crash()
    [promoted] = site.workspace.wait(lambda: [host for host in replicas if "role:master" in host.call("INFO replication")], "a promotion")
    expect_equal(promoted.keys(), ORDERS, "the new master's keys")

    # The block's own check runs it on Spring, so only its name and addresses are checked here.
    settings = next(step.code for step in steps if step.block == "spring-sentinel-failover")
    name = expect_match(r"master(?:=|: )(\w+)", settings)[1]
    _, second, third = re.findall(r"([\w-]+):26379", settings)
    for node in (second, third):
        promoted.wait_for(f"-h {node} {SENTINEL} GET-MASTER-ADDR-BY-NAME {name}", promoted.address)
    promoted.write_orders(2000)
    for replica in replicas:
        replica.wait_for("DBSIZE", "2000")


@for_each_setup(
    "sentinel",
    a_missing_masterauth=("redis-cli CONFIG SET masterauth ''", ("sentinel-check", 2)),
    priority_zero=("redis-cli CONFIG SET replica-priority 0", ("sentinel-check", 2)),
    too_many_required_replicas=("redis-cli CONFIG SET min-replicas-to-write 1", ("sentinel-check", 2)),
    a_read_only_config=(READ_ONLY_CONFIG, ("sentinel-check", 4)),
    a_replica_on_loopback=("redis-cli CONFIG SET bind 127.0.0.1", ("sentinel-monitor", 7)),
    a_sentinel_on_loopback=("echo bind 127.0.0.1 >>/etc/redis/sentinel.conf", ("sentinel-monitor", 8)))
def sentinel_stops_at(site: Site, replica_setup: str, stop: StepId) -> None:
    master, replica = start_replicated(site, 11, 12)
    replica.paste(replica_setup)
    site.follow("sentinel-monitor", stop)
    master.expect_unharmed()


@on_site("sentinel")
def sentinel_stops_at_a_password_with_a_space(site: Site) -> None:
    master, _ = start_replicated(site, 11, 12, password="two words")
    site.follow("sentinel-monitor", ("sentinel-check", 3))
    master.expect_unharmed()


@on_site("sentinel", "sentinel-timeout", quick=True)
def each_sentinel_timeout_survives_a_restart(site: Site) -> None:
    [server] = start_servers(site, (1,))
    start_sentinel(server, server.address)

    for seconds in (30, 5, 1):
        server.wait_for(f"{SENTINEL} MASTER mymaster", "flags\nmaster\n")
        site.reader.follow(site.lab.answer("replication", "timeout").steps(f"{seconds}s", "sentinel-timeout"))
        server.shell("systemctl restart redis-sentinel")
        expect_match(f"^down-after-milliseconds\n{seconds}000$", server.call(f"{SENTINEL} MASTER mymaster"))


@on_site("sentinel", "redis-min-replicas", quick=True)
def min_replicas_stops_only_an_isolated_master(site: Site) -> None:
    master, promoted, other = start_replicated(site, 1, 2, 3)
    site.follow("redis-min-replicas")

    master.crash()
    promoted.restart()
    promoted.call("REPLICAOF NO ONE")
    expect_match("^NOREPLICAS", promoted.call("SET probe 1"))
    other.call(f"REPLICAOF {promoted.address} 6379")
    promoted.wait_for("SET probe 1", "OK")


@on_site("sentinel")
def min_replicas_stops_at_one_replica(site: Site) -> None:
    master, _ = start_replicated(site, 1, 2)
    site.follow("redis-min-replicas", ("redis-min-replicas", 1))
    master.expect_unharmed()


@on_site("sentinel")
def min_replicas_is_undone_if_the_replicas_fail(site: Site) -> None:
    master, *replicas = start_replicated(site, 1, 2, 3)
    site.reader.before["redis-min-replicas", 3] = lambda: [replica.paste(BREAK_LINK) for replica in replicas]
    site.follow("redis-min-replicas", ("redis-min-replicas", 4))
    master.expect_unharmed()


@on_site("cluster", "redis-cluster-node", "redis-cluster", "redis-cluster-replica", "redis-cluster-forget", "redis-partial-coverage", quick=True)
def cluster_survives_three_failures(site: Site) -> None:
    *members, spare = nodes = [site.add_server(number) for number in range(1, 8)]
    dead, observer, promoted = members[0], members[1], members[4]
    site.reader.roles = {"Each Redis": nodes, "Each new node": nodes, "Each node": members, "One node": [observer],
                         "New node": [spare], "Both nodes": [spare, promoted]}

    def send_orders(command: str) -> str:
        return observer.paste(f"seq -f '{command}' 100 | redis-cli -c")

    def fail_over(master: Server, replica: Server) -> None:
        # Replication is asynchronous, so wait for one last write. The key b belongs to the first shard.
        master.call(f"SET b {master.name}")
        site.workspace.wait(lambda: master.name in replica.paste("printf 'READONLY\\nGET b\\n' | redis-cli"), "the replica to catch up")
        master.crash()
        nodes.remove(master)
        replica.wait_for("INFO replication", "role:master")
        observer.wait_for("--cluster check 127.0.0.1:6379", "All nodes agree")
        site.workspace.wait(lambda: send_orders("GET k:%g").count("paid") == 100, "every order to be readable")

    def lose_first_master() -> None:
        site.follow("redis-cluster-forget", ("redis-cluster-forget", 1))
        expect_equal(send_orders("SET k:%g paid").count("OK"), 100, "the acknowledged orders")
        fail_over(dead, promoted)
        site.reader.roles["Each node"] = nodes

    site.reader.before["redis-cluster-replica", 1] = lose_first_master
    site.reader.follow(site.runbook("cluster"))
    fail_over(promoted, spare)

    site.follow("redis-partial-coverage")
    spare.crash()
    observer.wait_for("CLUSTER INFO", "cluster_slots_fail:5461")
    # The key c belongs to the second shard.
    observer.wait_for("-c SET c 1", "OK")


@on_site("cluster")
def cluster_master_needs_the_aof_before_it_gets_a_replica(site: Site) -> None:
    master, node = site.add_server(5, "cluster-enabled yes", f'masterauth "{PASSWORD}"'), site.add_server(7)
    master.call("CLUSTER ADDSLOTSRANGE 0 16383")
    master.wait_for("SET order paid", "OK")
    site.reader.roles = {**dict.fromkeys(("Each Redis", "Each new node", "New node"), [node]),
                         **dict.fromkeys(("Redis host", "Each node"), [master]), "Both nodes": [master, node]}
    steps = [step for step in site.runbook("cluster") if step.block in ("redis-cluster-node", "redis-cluster-replica")]

    site.reader.follow(steps, ("redis-cluster-replica", 3))
    site.reader.follow([step for step in read_blocks(site.lab.program, "redis-aof") if step.block == "redis-aof" and step.number >= 2])
    site.reader.follow(steps)
    master.kill_and_restart()
    expect_equal((master.keys(), node.keys()), (1, 1), "the keys after the master's crash")


@for_each_setup("cluster", loopback=("bind 127.0.0.1",), protected_mode=("protected-mode yes",))
def cluster_stops_at(site: Site, config: str) -> None:
    server = site.add_server(1, config, password="")
    site.reader.roles = {"Each Redis": [server], "Each new node": [server]}
    site.follow("redis-cluster", ("redis-cluster-node", 3))
    server.expect_unharmed(0)


@on_site("cluster")
def cluster_stops_at_a_server_with_data(site: Site) -> None:
    [server] = start_servers(site, (1,))
    site.reader.roles.update({"Each new node": [server], "Each node": [server]})

    site.follow("redis-cluster", ("redis-cluster-node", 1))
    site.follow("redis-cluster-replica", ("redis-cluster-node", 1))
    site.follow("redis-partial-coverage", ("redis-partial-coverage", 1))
    server.expect_unharmed()
    expect("cluster_enabled:0" in server.call("INFO cluster"), "the server became a cluster node")
