"""Runs the blocks of each drill's runbook on real hosts, and checks the result after a fault.

Nothing waits between a block and the fault after it, so a runbook that ends too early fails.
"""
import re
from collections.abc import Callable

from drill_hosts import DrillHost
from drill_systems import ServerState, System
from workspace import expect, expect_equal


def wait_for_states(system: System, hosts: list[DrillHost], *states: ServerState) -> None:
    """The hosts may have the states in any order."""
    system.workspace.wait(lambda: sorted(map(system.read_state, hosts)) == sorted(states), f"{states} on {[host.name for host in hosts]}")


def kill_redis(host: DrillHost) -> None:
    host.shell("touch /run/redis-server.stopping; pkill -9 -u redis; while systemctl is-active redis-server; do sleep 0.1; done")


def check_aof_survives_crash(system: System) -> None:
    system.send_orders(1100)
    kill_redis(system.target)
    system.start(system.target)
    expect_equal(system.read_state(system.target), ServerState("master", 1100), "Redis after the crash")
    expect_equal(system.read_info(system.target)["aof_enabled"], "1", "aof_enabled")


def check_aof(system: System, enable: str) -> None:
    # During a snapshot, the rewrite is only scheduled.
    system.target.shell("redis-cli BGSAVE\n" + enable)
    check_aof_survives_crash(system)


def check_backup(system: System, back_up: str, restore: str, enable_aof: str) -> None:
    source, spare = system.redis_hosts
    storage = system.hosts["backup-1"]
    storage.shell("echo damaged >/backup/dump.rdb")
    run_id = system.read_info(spare)["run_id"]
    spare.shell(restore, status=None)
    expect_equal(system.read_info(spare).get("run_id"), run_id, "the process after refusing a damaged backup")
    source.shell(back_up)
    expect_equal(len(storage.shell("ls /backup").split()), 2, "the number of backups")
    source.destroy()
    spare.shell(restore)
    spare.shell(enable_aof)
    system.target = spare
    check_aof_survives_crash(system)


def check_replica(system: System, replicate: str, promote: str, rejoin: str) -> None:
    old, new = system.redis_hosts
    old.shell(replicate)
    expect_equal(system.read_state(new), ServerState("slave", 1000), "the replica")
    # A wrong password keeps the link down for a while, so the promotion begins with 50 orders missing.
    new.shell("redis-cli CONFIG SET masterauth wrong; redis-cli CLIENT KILL TYPE master")
    system.send_orders(1050)
    expect_equal(system.read_state(new).keys, 1000, "the lagging replica's keys")
    old.shell("(sleep 5; redis-cli -h redis-2 CONFIG SET masterauth '') &\n" + promote)
    expect_equal(system.read_state(new), ServerState("master", 1050), "the promoted replica")
    system.target = new
    system.send_orders(1100)
    old.shell(rejoin)
    for host in (new, old):
        host.shell("systemctl restart redis-server")
    system.send_orders(1200)
    expect_equal(system.read_state(new), ServerState("master", 1200), "the master after the restart")
    wait_for_states(system, [old], ServerState("slave", 1200))
    expect_equal(old.shell("redis-cli CONFIG GET min-replicas-to-write").split()[1], "0", "min-replicas-to-write")


def check_sentinel(system: System, monitor: str, verify: str, properties: str) -> None:
    master, *replicas = system.redis_hosts
    for host in system.redis_hosts:
        host.shell(monitor)
    for host in system.redis_hosts:
        output = host.shell(verify)
        expect("OK 3 usable Sentinels" in output, output)
    master.crash()
    wait_for_states(system, replicas, ServerState("master", 1000), ServerState("slave", 1000))
    # The block's own check runs it on Spring, so only its name and addresses are checked here.
    settings = dict(re.findall(r"(?m)^spring\.\S+\.sentinel\.(\w+)=(.*)", properties))
    promoted = next(host for host in replicas if system.read_state(host).role == "master")
    for node in settings["nodes"].split(",")[1:]:
        lookup = f"redis-cli -u redis://{node} SENTINEL GET-MASTER-ADDR-BY-NAME {settings['master']}"
        system.workspace.wait(lambda: promoted.address in promoted.shell(lookup).split(), f"{node} to name the new master")


def check_cluster(system: System, config: str, create: str, wait_for_sync: str, add_replica: str, forget: str) -> None:
    *members, spare = system.redis_hosts
    dead, observer, promoted = members[0], members[1], members[4]

    def wait_for_promotion(host: DrillHost) -> None:
        system.workspace.wait(lambda: system.read_state(host).role == "master", f"the promotion of {host.name}")
        observer.shell("until redis-cli --cluster check 127.0.0.1:6379; do sleep 1; done")

    for host in system.redis_hosts:
        host.shell("systemctl stop redis-server; sed -i /^cluster-/d /etc/redis/redis.conf")
        system.start(host, config)
    dead.shell(create)
    for host in members:
        host.shell(wait_for_sync)
    system.send_orders(1000)
    kill_redis(dead)
    wait_for_promotion(promoted)
    spare.shell(add_replica)
    expect_equal(observer.shell(forget).count("| 1 slaves"), 3, "the masters with a replica")
    for host in system.redis_hosts[1:]:
        expect(f" {dead.address}:" not in host.shell("redis-cli CLUSTER NODES"), f"{host.name} still lists the dead node")
    kill_redis(promoted)
    wait_for_promotion(spare)
    reads = "".join(f"GET k:{index}\n" for index in range(1000))
    system.workspace.wait(lambda: observer.shell("redis-cli -c", answer=reads).count("paid") == 1000, "every order to be readable")


# Each check takes the runbook's blocks as arguments, so a new block cannot go untested.
RUNBOOK_CHECKS: dict[str, Callable[..., None]] = {
    "aof": check_aof, "backup": check_backup, "replica": check_replica, "sentinel": check_sentinel, "cluster": check_cluster,
}
