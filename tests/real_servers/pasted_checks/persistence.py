"""Checks the warnings about the AOF, in the persistence answer and in the upgrade notes."""
import shutil

from answers import Lab, pasted
from redis_server import Redis
from workspace import Workspace, expect_equal, expect_match

SAVED, UNSAVED = 100, 20


def start_with_keys(workspace: Workspace) -> Redis:
    redis = Redis(workspace)
    redis.write("saved", SAVED)
    redis.call("SAVE")
    redis.write("unsaved", UNSAVED)
    return redis


def restart_with(redis: Redis, config: str) -> None:
    redis.process.stop()
    redis.config.write_text(redis.config.read_text() + config)
    redis.start()


@pasted("persistence")
def only_editing_the_config_starts_redis_empty(workspace: Workspace, lab: Lab) -> None:
    expect_match("restart with .*appendonly yes.*, Redis starts empty", lab.answer("persistence", "loss").warning)
    redis = start_with_keys(workspace)
    restart_with(redis, "appendonly yes\n")
    expect_equal(redis.keys(), 0, "keys after only editing redis.conf")


@pasted("persistence")
def the_upgrade_notes_recover_an_ignored_aof(workspace: Workspace, lab: Lab) -> None:
    redis, rescue = start_with_keys(workspace), Redis(workspace)
    redis.call('CONFIG SET appendonly yes save ""')
    redis.wait_for_rewrite()
    redis.write("later", 1)
    restart_with(redis, "")
    expect_equal(redis.keys(), SAVED, "keys after the settings of 0.11.0 and a restart")

    shutil.copytree(redis.data / "appendonlydir", rescue.data / "appendonlydir")
    restart_with(rescue, "appendonly yes\n")
    expect_equal(rescue.keys(), SAVED + UNSAVED + 1, "keys in the copy of the AOF")
