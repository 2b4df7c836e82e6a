"""Follows the checklists for the AOF, backups and restores on Debian's package."""
import shutil

from checklists import StepId
from debian_site import ORDERS, READ_ONLY_CONFIG, Server, Site, for_each_setup, on_site, with_config, with_flags
from workspace import expect_equal

SMALL_DISK = "mount -t tmpfs -o size=1m tmpfs /var/lib/redis; systemctl restart redis-server"
MOVED_DIR = "install -d -o redis /data; " + with_config("dir /data")


def start_single(site: Site, setup: str = "") -> Server:
    server = site.add_server(1)
    if "module.so" in setup:
        server.install_module()
    server.paste(setup)
    server.write_orders(ORDERS)

    site.reader.roles = dict.fromkeys(("Each Redis", "Redis host", "Backup host"), [server])
    return server


def expect_durable(server: Server) -> None:
    total = server.keys() + 100
    server.write_orders(total)
    # Under everysec, a busy disk can postpone the write itself.
    server.wait_for("INFO persistence", "aof_buffer_length:0")
    server.kill_and_restart()
    expect_equal(server.keys(), total, "the keys after a crash")


@on_site("aof", "redis-check", "redis-aof", quick=True)
def aof_waits_for_a_scheduled_rewrite(site: Site) -> None:
    server = start_single(site)
    site.reader.before["redis-aof", 4] = lambda: server.paste("redis-cli CONFIG SET rdb-key-save-delay 1000; redis-cli BGSAVE")
    site.reader.follow(site.runbook("aof"))
    expect_durable(server)


@for_each_setup("aof", no_snapshots=(with_config('save ""'),), a_module_in_the_file=(with_config("loadmodule /module.so"),),
                an_unapplied_edit=("echo appendonly yes >>/etc/redis/redis.conf",))
def aof_works_with(site: Site, setup: str) -> None:
    server = start_single(site, setup)
    site.follow("redis-aof")
    expect_durable(server)


@for_each_setup(
    "aof", quick=("a_module_flag", "a_nearly_full_disk"),
    a_module_flag=(with_flags("--loadmodule /module.so"), ("redis-check", 2)),
    an_overriding_flag=(with_flags("--appendonly no"), ("redis-check", 2)),
    an_included_module=("echo loadmodule /module.so >/extra.conf; " + with_config("include /extra.conf"), ("redis-check", 3)),
    renamed_config=(with_config('rename-command CONFIG ""'), ("redis-check", 3)),
    an_acl_without_config=("redis-cli ACL SETUSER default -config", ("redis-backup", 3)),
    a_sync_through_the_disk=("redis-cli CONFIG SET repl-diskless-sync no", ("redis-backup", 3)),
    a_moved_dir=(MOVED_DIR, ("redis-aof", 1)),
    a_nearly_full_disk=(SMALL_DISK, ("redis-aof", 2)),
    a_read_only_config=(READ_ONLY_CONFIG, ("redis-aof", 3)),
    an_unwritable_aof_folder=("mkdir /var/lib/redis/appendonlydir", ("redis-aof", 4)))
def aof_stops_at(site: Site, setup: str, stop: StepId) -> None:
    server = start_single(site, setup)
    site.follow("redis-aof", stop)
    server.expect_unharmed()


@on_site("aof")
def aof_is_undone_if_the_disk_fills_up(site: Site) -> None:
    server = start_single(site, SMALL_DISK.replace("1m", "20m"))
    site.reader.before["redis-aof", 4] = lambda: server.paste("cp /dev/zero /var/lib/redis/filler")
    site.follow("redis-aof", ("redis-aof", 5))
    expect_equal(server.call("SET k:1 paid"), "OK", "a write on the full disk")

    server.shell("rm /var/lib/redis/filler")
    server.expect_unharmed()


@on_site("aof")
def aof_stops_without_the_password(site: Site) -> None:
    server = start_single(site)
    password, server.password = server.password, ""
    site.follow("redis-aof", ("redis-check", 1))

    server.password = password
    server.expect_unharmed()


@on_site("aof")
def aof_stops_without_a_config_file(site: Site) -> None:
    server = start_single(site)
    server.password = ""
    server.shell("systemctl stop redis-server; /run/redis-server --dir /var/lib/redis --daemonize yes")
    server.wait_for("PING", "PONG")

    site.follow("redis-aof", ("redis-check", 1))
    expect_equal((server.keys(), server.call("SET probe 1")), (ORDERS, "OK"), "Redis at the stop")


@for_each_setup("aof", quick=("saving",), the_wait=(5, 5), saving=(6, 7))
def aof_is_not_left_stale_by_a_restart_before(site: Site, restart: int, stop: int) -> None:
    server = start_single(site)

    def restart_after_rewrite() -> None:
        server.wait_for("INFO persistence", "aof_rewrite_in_progress:0")
        server.restart()

    site.reader.before["redis-aof", restart] = restart_after_rewrite
    site.follow("redis-aof", ("redis-aof", stop))
    server.write_orders(6000)
    server.expect_unharmed(6000)

    site.follow("redis-aof")
    expect_durable(server)


def prepare_restore(site: Site, source_setup: str = "") -> Server:
    """Returns the spare. The source is destroyed as soon as its backup is complete."""
    source, spare = start_single(site, source_setup), site.add_server(2, "appendonly yes")
    site.reader.roles = dict.fromkeys(("Each Redis", "Redis host", "Backup host", "Spare host"), [spare])

    def lose_source() -> None:
        source.destroy()
        [backup] = spare.root.glob("root/redis-*.rdb")
        shutil.copy(backup, backup.with_name("backup.rdb"))

    site.reader.before["redis-check", 1] = lose_source
    return spare


@on_site("backup", "redis-backup", "redis-restore", quick=True)
def backup_of_a_moved_dir_is_restored(site: Site) -> None:
    spare = prepare_restore(site, MOVED_DIR)
    site.reader.follow(site.runbook("backup"))
    expect_equal(spare.keys(), ORDERS, "the restored keys")
    expect_durable(spare)


@for_each_setup(
    "backup", quick=("an_aof_flag",),
    an_aof_flag=(with_flags("--appendonly yes"), ("redis-check", 2)),
    keys_in_another_db=("redis-cli -n 3 SET own 1", ("redis-restore", 1)),
    an_ignored_snapshot=("cp backup.rdb /var/lib/redis/dump.rdb", ("redis-restore", 2)),
    a_damaged_backup=("truncate -s 500 backup.rdb", ("redis-restore", 3)),
    an_empty_backup=("redis-cli --rdb backup.rdb", ("redis-restore", 3)),
    a_moved_dir=(MOVED_DIR, ("redis-restore", 4)),
    a_nearly_full_disk=(SMALL_DISK, ("redis-restore", 5)),
    a_read_only_config=(READ_ONLY_CONFIG, ("redis-restore", 6)))
def restore_stops_at(site: Site, setup: str, stop: StepId) -> None:
    spare = prepare_restore(site)
    site.reader.before["redis-check", 2] = lambda: spare.paste(setup)
    site.reader.follow(site.runbook("backup"), stop)
    spare.expect_unharmed(setup.count("SET own"))


@for_each_setup("backup", memory=("redis-cli SETRANGE large 8000000 x", "maxmemory 4mb", 4), databases=("redis-cli -n 9 SET far 1", "databases 2", 9))
def restore_stops_without_enough(site: Site, source_setup: str, config: str, stop: int) -> None:
    spare = prepare_restore(site, source_setup)
    spare.configure(config)
    site.reader.follow(site.runbook("backup"), ("redis-restore", stop))
    spare.expect_unharmed(0)
