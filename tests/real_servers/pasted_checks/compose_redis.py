"""Follows the persistence and backup answers on a Redis in Compose, and on the setups next to it."""
import shutil
import signal
from pathlib import Path

from answers import Lab, Step, read_blocks
from checklists import RedisBuild, StepId, find_step, find_suggested_blocks, followed
from compose import ANONYMOUS_VOLUME, BIND_MOUNT, Compose, ComposeReader
from hosts import Disk
from workspace import Workspace, expect, expect_equal, expect_match

KEYS = 1000


def start(workspace: Workspace, build: RedisBuild, flags: str = "") -> Compose:
    return start_with_keys(Compose(workspace, build, flags))


def start_with_keys(compose: Compose) -> Compose:
    compose.up()
    compose.fill(KEYS)
    return compose


def aof_steps(lab: Lab) -> list[Step]:
    return lab.answer("persistence", "loss").steps()


def expect_durable(compose: Compose, keys: int) -> None:
    compose.call("SET last 1")
    compose.wait_for("aof_buffer_length:0")
    compose.restart(signal.SIGKILL)
    compose.expect_keys(keys + 1)


def expect_unharmed(compose: Compose, keys: int = KEYS, restart: bool = True) -> None:
    compose.call("SET last 1")
    if restart:
        compose.restart()
    compose.expect_keys(keys + 1)


def expect_stop(compose: Compose, steps: list[Step], stop: StepId, restart: bool = True) -> None:
    """`restart` is false for a setup that would not survive a restart even without the checklist."""
    ComposeReader(compose).follow(steps, stop)
    expect_unharmed(compose, restart=restart)


def check_under_load(compose: Compose, steps: list[Step], keys: int) -> None:
    compose.call(f"DEBUG POPULATE {keys} data 1000")
    writer = compose.workspace.start(*compose.client("-r -1 -i 0.005 INCR orders"))
    compose.workspace.wait_for_output(writer, "^1$")

    ComposeReader(compose).follow(steps)
    expect_durable(compose, KEYS + keys + 1)
    acknowledged = max(int(line) for line in writer.output().splitlines() if line.isdigit())
    expect(int(compose.call("GET orders")) >= acknowledged, "an acknowledged order was lost")
    expect_match("3600 1", compose.call("CONFIG GET save"))


@followed("compose", "compose-check", "compose-backup", "compose-aof")
def the_aof_keeps_every_order_through_a_kill(workspace: Workspace, lab: Lab, build: RedisBuild) -> None:
    megabytes = int(expect_match(r"Redis holds (\d+) MB", " ".join(lab.answer("persistence", "loss").json["caveats"]))[1])
    check_under_load(start(workspace, build, "--enable-debug-command local"), aof_steps(lab), megabytes * 1000)


@followed("compose", "compose-aof", quick=False)
def the_aof_works_with_the_size_answers_data(workspace: Workspace, lab: Lab, build: RedisBuild) -> None:
    answer = lab.answer("persistence", "size")
    check_under_load(start(workspace, build, "--enable-debug-command local"), answer.steps(), answer.fields["data"] // 1000)


def check_restart_before(compose: Compose, steps: list[Step], number: int, how: signal.Signals) -> None:
    def restart_and_write() -> None:
        if how == signal.SIGTERM:
            compose.wait_for("aof_rewrite_scheduled:0", "aof_rewrite_in_progress:0")
        compose.restart(how)
        compose.expect_keys(KEYS)
        compose.fill(6 * KEYS)

    compose.call("SAVE")
    reader = ComposeReader(compose)
    reader.before["compose-aof", number] = restart_and_write
    stop = {4: ("compose-aof", 4), 5: ("compose-aof", 6)}.get(number)
    reader.follow(steps, stop)

    if stop:
        compose.expect_keys(6 * KEYS)
        reader.follow([step for step in steps if step.block == "compose-aof"])
    expect_durable(compose, 6 * KEYS)


@followed("compose", "compose-aof")
def a_restart_between_steps_never_brings_back_a_stale_aof(workspace: Workspace, lab: Lab, build: RedisBuild) -> None:
    for how in (signal.SIGTERM, signal.SIGKILL):
        for number in (3, 4, 5):
            check_restart_before(start(workspace, build), aof_steps(lab), number, how)


@followed("compose", "compose-aof")
def an_aof_that_never_completes_is_turned_off_again(workspace: Workspace, lab: Lab, build: RedisBuild) -> None:
    for is_behind_snapshot in (False, True):
        compose = start(workspace, build)

        def slow_down() -> None:
            compose.wait_for("rdb_bgsave_in_progress:0")
            compose.call("CONFIG SET rdb-key-save-delay 5000000")
            if is_behind_snapshot:
                compose.call("BGSAVE")

        reader = ComposeReader(compose)
        reader.before["compose-aof", 3] = slow_down
        reader.follow(aof_steps(lab), ("compose-aof", 4))
        compose.call("CONFIG SET rdb-key-save-delay 0")
        expect_unharmed(compose)


@followed("compose", "compose-aof")
def an_aof_without_its_flag_is_made_permanent(workspace: Workspace, lab: Lab, build: RedisBuild) -> None:
    compose = start(workspace, build, "--appendonly no")
    compose.call("CONFIG SET appendonly yes")
    ComposeReader(compose).follow(aof_steps(lab))
    expect_durable(compose, KEYS)


@followed("compose", "compose-check")
def other_containers_stop_before_any_change(workspace: Workspace, lab: Lab, build: RedisBuild) -> None:
    steps = aof_steps(lab)
    compose = Compose(workspace, build)
    (compose.volume / "redis.conf").write_text("port 6379\n")
    compose.command = compose.command.replace("redis-server", "redis-server /data/redis.conf")
    expect_stop(start_with_keys(compose), steps, ("compose-check", 1))

    compose = Compose(workspace, build)
    compose.command = f"sh -c '{compose.command}; true'"
    expect_stop(start_with_keys(compose), steps, ("compose-check", 1), restart=False)

    compose = start(workspace, build)
    compose.password = "wrong"
    expect_stop(compose, steps, ("compose-check", 1))

    compose = start(workspace, build)
    workspace.start(*compose.client("--replica"))
    compose.wait_for("connected_slaves:1")
    expect_stop(compose, steps, ("compose-check", 1), restart=False)

    compose = Compose(workspace, build, "--dir /data/moved")
    (compose.volume / "moved").mkdir()
    expect_stop(start_with_keys(compose), steps, ("compose-check", 2))
    expect_stop(start(workspace, build, "--rename-command CONFIG hidden"), steps, ("compose-check", 2))

    for volume in ("none", "tmpfs"):
        compose = Compose(workspace, build)
        compose.volume = Path(volume)
        expect_stop(start_with_keys(compose), steps, ("compose-check", 3), restart=volume == "none")

    compose = start(workspace, build)
    compose.command += " --dbfilename other.rdb"
    expect_stop(compose, steps, ("compose-check", 4))
    expect_stop(start(workspace, build, "--appendonly yes"), steps, ("compose-aof", 2))


@followed("compose", "compose-check", "compose-backup", "compose-aof")
def the_aof_needs_no_password_and_no_command(workspace: Workspace, lab: Lab, build: RedisBuild) -> None:
    compose = Compose(workspace, build)
    compose.command, compose.mounts = "", [BIND_MOUNT]
    # The shell still has another server's password.
    ComposeReader(start_with_keys(compose)).follow(aof_steps(lab), ("compose-check", 1))

    compose.password = ""
    ComposeReader(compose).follow(aof_steps(lab))
    expect_durable(compose, KEYS)


@followed("compose", "compose-check")
def a_shell_or_a_quiet_log_stops_before_the_downtime(workspace: Workspace, lab: Lab, build: RedisBuild) -> None:
    # bash replaces itself with its only command, so Redis is still process 1.
    compose = Compose(workspace, build)
    compose.command = f"bash -c '{compose.command}'"
    expect_stop(start_with_keys(compose), aof_steps(lab), ("compose-check", 5))

    compose = start(workspace, build, "--appendonly yes")
    compose.call("CONFIG SET loglevel warning")
    expect_stop(compose, aof_steps(lab), ("compose-check", 2))
    expect("Calling fsync()" not in compose.run("docker compose logs --tail 100 redis"), "the stop's reason is false")


@followed("compose", "compose-check", "compose-restore")
def the_data_moves_out_of_an_anonymous_volume(workspace: Workspace, lab: Lab, build: RedisBuild) -> None:
    source, target, stop = start(workspace, build), Compose(workspace, build), ("compose-check", 5)
    back_up, restore = (read_blocks(lab.program, block) for block in find_suggested_blocks(find_step(aof_steps(lab), stop)))

    # Redis 7's image mounts an anonymous volume even if compose.yaml lists none.
    for mounts in ([], [ANONYMOUS_VOLUME], [BIND_MOUNT.replace("/data", "/backups"), ANONYMOUS_VOLUME]):
        source.mounts = target.mounts = mounts
        ComposeReader(source).follow(aof_steps(lab), stop)
        ComposeReader(target).follow(restore, ("compose-restore", 2))

    ComposeReader(source).follow(back_up)
    shutil.copy(next(source.folder.glob("redis-*.rdb")), target.folder / "backup.rdb")
    target.mounts = [BIND_MOUNT]
    ComposeReader(target).follow(restore)
    expect_unharmed(target)


# A container of CI has no loop devices.
@followed("compose", "compose-backup", quick=False)
def a_nearly_full_disk_stops_the_backup(workspace: Workspace, lab: Lab, build: RedisBuild) -> None:
    disk, compose = Disk(workspace), Compose(workspace, build)
    compose.wrapper, compose.volume = disk.wrapper, disk.folder
    free = shutil.disk_usage(disk.seen_from_outside(disk.folder)).free
    disk.run("fallocate", "-l", free - 2**20, disk.folder / "ballast")
    expect_stop(start_with_keys(compose), aof_steps(lab), ("compose-backup", 3))


@followed("compose", "compose-backup")
def a_damaged_backup_stops_everything_after_it(workspace: Workspace, lab: Lab, build: RedisBuild) -> None:
    compose = start(workspace, build)
    reader = ComposeReader(compose)
    reader.before["compose-backup", 5] = lambda: workspace.run(*compose.enter("truncate", "-s", 500, "/tmp/backup.rdb"))
    reader.follow(aof_steps(lab), ("compose-backup", 5))
    expect_unharmed(compose)


@followed("compose", "redis-fsync-always", "redis-no-snapshots", "redis-snapshots", "redis-no-persistence")
def the_other_persistence_rows_survive_a_restart(workspace: Workspace, lab: Lab, build: RedisBuild) -> None:
    answer, size = lab.answer("persistence", "loss"), lab.answer("persistence", "size")
    for option, flags, setting, keys in (("always", "", "appendfsync\nalways", KEYS), ("aof", "--save 60 1", "save", KEYS),
                                         ("rdb", '--save ""', "save\n3600 1 300 100 60 10000", KEYS), ("none", "--appendonly yes", "appendonly\nno", 0)):
        expect_equal(size.steps(option), answer.steps(option), "the size answer's steps")
        compose = start(workspace, build, flags)
        ComposeReader(compose).follow(answer.steps(option))
        compose.restart(signal.SIGKILL)
        expect_equal(compose.call(f"CONFIG GET {setting.split()[0]}"), setting, "the setting after a restart")
        compose.expect_keys(keys)


@followed("compose", "redis-fsync-always", "redis-no-snapshots", "redis-snapshots")
def settings_that_differ_from_the_flags_prevent_a_restart(workspace: Workspace, lab: Lab, build: RedisBuild) -> None:
    for block, flags, live in (("redis-fsync-always", "", "yes"), ("redis-no-snapshots", "", "yes"), ("redis-snapshots", '--save "" --appendonly yes', "no")):
        compose = start(workspace, build, flags)
        compose.call(f"CONFIG SET appendonly {live}")
        compose.wait_for("aof_rewrite_scheduled:0", "aof_rewrite_in_progress:0")
        expect_stop(compose, read_blocks(lab.program, block), (block, 2), restart=live == "yes")


@followed("compose", "redis-save-rule", "compose-aof")
def a_save_rule_replaces_the_others_and_takes_snapshots(workspace: Workspace, lab: Lab, build: RedisBuild) -> None:
    answer = lab.answer("persistence", "snapshots")
    for option, flags, rule in (("1s", "--save 900 1", "1 1"), ("60s", "--appendonly yes", "60 1"), ("aof", "", "300 1")):
        compose = start(workspace, build, flags)
        ComposeReader(compose).follow(answer.steps(option))
        compose.call("SET last 1")
        compose.wait_for("rdb_changes_since_last_save:0" if option == "1s" else "aof_buffer_length:0")
        compose.restart(signal.SIGKILL)
        expect_equal(compose.call("CONFIG GET save"), f"save\n{rule}", "the rule after a restart")
        compose.expect_keys(KEYS + 1)


@followed("compose", "redis-save-rule")
def a_save_rule_needs_snapshots_and_an_aof_that_matches_its_flag(workspace: Workspace, lab: Lab, build: RedisBuild) -> None:
    steps = read_blocks(lab.program, "redis-save-rule")
    expect_stop(start(workspace, build, '--save ""'), steps, ("redis-save-rule", 1), restart=False)
    for flags, live in (("", "yes"), ("--appendonly yes", "no")):
        compose = start(workspace, build, flags)
        compose.call(f"CONFIG SET appendonly {live}")
        compose.wait_for("aof_rewrite_scheduled:0", "aof_rewrite_in_progress:0")
        expect_stop(compose, steps, ("redis-save-rule", 2), restart=live == "yes")


@followed("compose", "compose-aof", "redis-snapshots")
def a_redis_without_persistence_gets_snapshots_and_then_the_aof(workspace: Workspace, lab: Lab, build: RedisBuild) -> None:
    compose = start(workspace, build, '--save ""')
    ComposeReader(compose).follow(aof_steps(lab), ("compose-aof", 1))
    ComposeReader(compose).follow(read_blocks(lab.program, "redis-snapshots") + aof_steps(lab))
    expect_durable(compose, KEYS)


@followed("compose", "compose-backup", "compose-restore")
def the_backup_has_the_live_keys_and_restores_only_into_a_new_redis(workspace: Workspace, lab: Lab, build: RedisBuild) -> None:
    answer = lab.answer("replication", "backup")
    back_up, restore = answer.steps(block="compose-backup"), answer.steps(block="compose-restore")

    # The first start leaves an empty /data/dump.rdb behind.
    source = Compose(workspace, build)
    source.up()
    ComposeReader(source).follow(back_up, ("compose-backup", 1))
    (source.volume / "moved").mkdir()
    source.command += " --dir /data/moved"
    ComposeReader(start_with_keys(source)).follow(back_up)
    expect_stop(source, restore, ("compose-restore", 1))
    source.call("FLUSHALL")
    [backup] = source.folder.glob("redis-*.rdb")

    ComposeReader(Compose(workspace, build, "--appendonly yes")).follow(restore, ("compose-restore", 2))
    neighbor = Compose(workspace, build)
    neighbor.volume = source.volume
    ComposeReader(neighbor).follow(restore, ("compose-restore", 4))

    target = Compose(workspace, build)
    shutil.copy(backup, target.folder / "backup.rdb")
    ComposeReader(target).follow(restore + aof_steps(lab))
    expect_durable(target, KEYS)
