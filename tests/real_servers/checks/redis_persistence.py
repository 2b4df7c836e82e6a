"""RDB snapshots and the AOF. The tests cannot cut the power, so they use kill -9 and count the calls of fdatasync."""
import os
import shutil
import time

from experiments import parse_seconds
from lessons import ROOT
from redis_server import Redis
from registry import check
from workspace import LOOPBACK, Workspace, expect, expect_equal, expect_match

# Each key then takes 1 s to save, so that a rewrite of 1,000 keys is still in progress when Redis crashes.
SLOW_REWRITE = "rdb-key-save-delay 1000000"


@check("01.1", "01 appendonly no")
def the_default_is_snapshots_only(workspace: Workspace, block: str, default: str) -> None:
    redis = Redis(workspace)
    expect_equal(redis.call("CONFIG GET appendonly").split(), default.split(), "the default")
    expect_match(r"\Asave\n\d+ \d+.*\nappendonly\nno\n(.*\n)*aof_enabled:0", redis.inspect(block))
    expect_match(r"\Asave\n\nappendonly\nyes\n(.*\n)*aof_enabled:1", Redis(workspace, 'save ""', "appendonly yes").inspect(block))
    redis.write("order", 10)
    redis.crash_and_restart()
    expect_equal(redis.keys(), 0, "keys after a crash")


@check("01.2")
def the_lesson_names_checklists_that_turn_on_the_aof(workspace: Workspace, block: str) -> None:
    program = os.environ.get("OUTAGE", ROOT / "build/release/outage")
    output = workspace.shell(f'outage() {{ "{program}" "$@"; }}\n{block}')
    expect_match(r"(?s)^docker compose [^\n]* CONFIG SET appendonly yes$.*^redis-cli CONFIG SET appendonly yes", output)


@check(lesson="02")
def saving_the_setting_during_the_rewrite_risks_all_data(workspace: Workspace) -> None:
    for saved, keys in ((True, 0), (False, 1000)):
        redis = Redis(workspace)
        redis.call("DEBUG POPULATE 1000")
        for command in ("SAVE", f"CONFIG SET {SLOW_REWRITE}", "CONFIG SET appendonly yes", *(["CONFIG REWRITE"] if saved else [])):
            redis.call(command)
        redis.crash_and_restart()
        expect_equal(redis.keys(), keys, "keys after a crash during the first rewrite")


@check(lesson="01")
def without_config_rewrite_a_restart_ignores_the_aof(workspace: Workspace) -> None:
    redis = Redis(workspace)
    redis.call("CONFIG SET appendonly yes")
    redis.wait_for_rewrite()
    redis.write("order", 10)
    redis.crash_and_restart()
    expect_equal(redis.keys(), 0, "keys after a crash")


@check(lesson="01")
def config_rewrite_needs_a_config_file(workspace: Workspace) -> None:
    port = workspace.port()
    workspace.serve(port, "redis-server", "--bind", LOOPBACK, "--port", port)
    expect_match("without a config file", workspace.run("redis-cli", "-h", LOOPBACK, "-p", port, "CONFIG", "REWRITE"))


@check("01 save 3 1")
def a_crash_loses_the_writes_since_the_snapshot(workspace: Workspace, rule: str) -> None:
    redis = Redis(workspace, rule)
    redis.write("saved", 1)
    redis.wait_for(rdb_changes_since_last_save=0)
    redis.call("CONFIG SET save ''")
    redis.write("lost", 10)
    redis.crash_and_restart()
    expect_equal(redis.keys(), 1, "keys after a crash")


def count_fsyncs(workspace: Workspace, policy: str, config: list[str], command: str = "PING") -> None:
    redis = Redis(workspace, *config, wrapper=("strace", "-f", "-e", "trace=fdatasync"))
    redis.call(command)
    redis.wait_for_rewrite()
    expect_equal(redis.call("CONFIG GET appendfsync").split()[1], policy, "the policy")
    start, before = time.monotonic(), redis.process.output().count("fdatasync(")

    def fsyncs() -> int:
        return redis.process.output().count("fdatasync(") - before

    redis.write("order", 50)
    if policy == "always":
        expect(fsyncs() >= 50, f"50 replies followed only {fsyncs()} fsyncs")
    elif policy == "everysec":
        workspace.wait(fsyncs, "an fsync")
        expect(fsyncs() <= time.monotonic() - start + 2, "there was more than one fsync a second")
    else:
        # With everysec, an fsync would be due in this time.
        workspace.sleep(2)
        expect_equal(fsyncs(), 0, "fsyncs")


@check("01 CONFIG SET appendonly yes", "01 CONFIG SET ... appendfsync always")
def config_set_changes_the_fsync_policy(workspace: Workspace, *commands: str) -> None:
    for policy, command in zip(("everysec", "always"), commands):
        count_fsyncs(workspace, policy, [], command.replace("...", "appendonly yes"))


@check("03 appendfsync no", "03 appendfsync everysec", "03 appendfsync always", "persistence.lab fsync")
def appendfsync_decides_the_number_of_fsyncs(workspace: Workspace, no: str, everysec: str, always: str, rows: dict[str, str]) -> None:
    for policy, setting in sorted({("no", no), ("everysec", everysec), ("always", always), *rows.items()}):
        count_fsyncs(workspace, policy, ["appendonly yes", setting])


@check("02.1", "02.2")
def info_shows_the_save_time_and_the_fork_time(workspace: Workspace, interval: str, fork: str) -> None:
    redis = Redis(workspace, "save 3600 1000000 1 5")
    redis.write("order", 5)
    # Only the second pair is met.
    redis.wait_for(rdb_saves=1, rdb_bgsave_in_progress=0)
    expect_match(r"\Asave\n3600 1000000 1 5\nrdb_last_bgsave_status:ok\nrdb_last_bgsave_time_sec:\d+$", redis.inspect(interval))
    expect_match(r"\Alatest_fork_usec:[1-9]\d*\nvm.overcommit_memory = [012]$", redis.inspect(fork))


@check(lesson="02")
def a_failed_save_makes_redis_reject_writes(workspace: Workspace) -> None:
    redis = Redis(workspace)
    shutil.rmtree(redis.data)
    redis.call("BGSAVE")
    redis.wait_for(rdb_last_bgsave_status="err")
    expect_match("^MISCONF", redis.attempt("SET order 1"))


@check("persistence.lab every", "unique-ids.lab saving=rdb", "02 save 1 1", "02 save 15 1", "02 save 60 1", "02 save 60 10000", slow=True)
def a_rule_needs_both_its_seconds_and_its_changes(workspace: Workspace, rows: dict[str, str], ten_seconds: str, *rules: str) -> None:
    start = time.monotonic()
    # The strict rule's server starts first, so its seconds have passed when the last of the others saves.
    strict = Redis(workspace, rules[-1])
    intervals = {(int(rule.split()[1]), rule) for rule in rules[:-1]} | {(parse_seconds(value), rule) for value, rule in rows.items()}
    others = [(Redis(workspace, rule), seconds) for seconds, rule in sorted({*intervals, (10, ten_seconds)})]
    for redis in (strict, *(redis for redis, _ in others)):
        redis.write("order", 1)
    for redis, seconds in others:
        workspace.wait(lambda: redis.info("rdb_saves") == "1", "a snapshot", redis.process, timeout_s=120)
        expect(time.monotonic() - start >= seconds, f"Redis saved before {seconds} s had passed")
        expect_match(f" 1 changes in {seconds} seconds. Saving", redis.process.output())
    expect_equal(strict.info("rdb_saves"), "0", "snapshots after one change")
    strict.write("more", 10000)
    strict.wait_for(rdb_saves=1)


@check("02 CONFIG SET appendonly yes")
def a_restart_with_the_aof_on_loads_only_the_aof(workspace: Workspace, live: str) -> None:
    aof, snapshot, preamble, rewrite = "appendonly yes", "BGSAVE", "aof-use-rdb-preamble yes", "BGREWRITEAOF"
    for command, setting, keys in (("PING", "", 0), (snapshot, "", 0), ("PING", preamble, 0), (live, "", 30), (rewrite, "", 20)):
        redis = Redis(workspace)
        expect_equal(redis.call("CONFIG GET aof-use-rdb-preamble").split(), preamble.split(), "the default")
        redis.write("early", 20)
        redis.call(command)
        redis.wait_for(rdb_bgsave_in_progress=0)
        redis.wait_for_rewrite()
        redis.write("late", 10)
        redis.process.stop()
        expect((redis.data / "dump.rdb").exists(), "a clean shutdown wrote no snapshot")
        redis.config.write_text(f"{redis.config.read_text()}{aof}\n{setting}\n")
        redis.start()
        expect_equal(redis.keys(), keys, f"keys after `{command}` and a restart with `{aof}` `{setting}`")


@check(lesson="03")
def the_page_cache_keeps_the_aof_after_a_kill(workspace: Workspace) -> None:
    redis = Redis(workspace, "appendonly yes", "appendfsync no")
    redis.write("order", 100)
    redis.process.kill()
    redis.start()
    expect_equal(redis.keys(), 100, "keys after kill -9")


@check("03.1", "03.2")
def the_fsync_policy_and_the_disk_latency_are_shown(workspace: Workspace, policy: str, disk: str) -> None:
    expect_equal(Redis(workspace, "appendonly yes").inspect(policy), "appendfsync\neverysec\naof_delayed_fsync:0\n", "the output")
    # iostat runs until it is stopped. Its first report is the average since boot, so the second one must appear too.
    workspace.wait_for_output(workspace.start("bash", "-c", workspace.fill(disk)), r"(?s) w_await .* w_await ")


@check("03.3")
def repairing_the_aof_truncates_it_at_the_damage(workspace: Workspace, block: str) -> None:
    redis = Redis(workspace, "appendonly yes")
    redis.write("base", 20)
    redis.call("BGREWRITEAOF")
    redis.wait_for_rewrite()
    redis.write("order", 10)
    redis.process.stop()
    [aof] = redis.data.glob("appendonlydir/*.incr.aof")
    damaged = aof.read_bytes().replace(b"$7\r\norder:4", b"?7\r\norder:4")
    aof.write_bytes(damaged)
    expect_match("Bad file format", workspace.run("redis-server", redis.config, status=1))
    command = f"cd '{redis.data}'\n{workspace.fill(block)}"
    expect_match("ok_up_to=", workspace.shell(command, status=1))
    expect_equal(aof.read_bytes(), damaged, "the file after the check")
    expect_match("Successfully truncated", workspace.shell(command.replace("redis-check-aof", "redis-check-aof --fix"), answer="y\n"))
    redis.start()
    expect_equal(redis.keys(), 24, "keys after the repair")


@check("persistence.lab persistence=none", "cache-dies.lab persistence=none", "questions/size.lab persistence=none",
       lesson="01")
def without_persistence_even_a_clean_restart_loses_everything(workspace: Workspace, *settings: str) -> None:
    for setting in {"", *settings}:
        redis = Redis(workspace, setting)
        redis.write("order", 10)
        redis.process.stop()
        redis.start()
        expect_equal(redis.keys(), 0 if setting else 10, f"keys after a clean restart with `{setting}`")


@check("persistence.lab rewrite", lesson="03")
def the_aof_is_rewritten_from_its_minimum_size(workspace: Workspace, rows: dict[str, str]) -> None:
    def append(redis: Redis, mebibytes: int) -> None:
        workspace.run("redis-cli", "-h", LOOPBACK, "-p", redis.port, "-r", mebibytes, "-x", "SET", "session", answer="x" * 2**20)

    for value, setting in rows.items():
        redis = Redis(workspace, "appendonly yes", "appendfsync no", setting)
        if value == "early":
            # The growth counts from the size after the last rewrite, and a quarter of 62 MiB is 15.5 MiB.
            for command in ("CONFIG SET rdbcompression no", f"DEBUG POPULATE 62 old {2**20}", "BGREWRITEAOF"):
                redis.call(command)
            redis.wait_for_rewrite()
            redis.call("CONFIG RESETSTAT")
        # By default, Redis would rewrite the file at 64 MiB.
        append(redis, {"never": 65, "64mb": 63, "early": 15}[value])
        # Redis looks at the size ten times a second.
        workspace.sleep(0.5)
        expect_equal(redis.info("aof_rewrites"), "0", f"early rewrites with `{setting}`")
        if value != "never":
            append(redis, 1)
            redis.wait_for(aof_rewrites=1)
