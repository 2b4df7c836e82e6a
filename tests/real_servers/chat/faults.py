"""The cases of ./check chat. Each runs a fault, and returns the Outcome, which its verdict then judges."""
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial

from chat_site import ADDRESSES, CHATS, REDISES, Site
from chat_users import Load
from outcomes import Outcome
from trial import Trial
from workspace import expect, expect_equal

NIGHT = Load(count=2, room_size=2, interval_s=20)
# ChatSlow needs 90 s, so a false alert would have fired by then.
ALERT_S = 130


def begin(site: Site, load: Load = Load()) -> Trial:
    """Starts the chat and its users. The caller causes the fault at once."""
    site.start_all()
    trial = Trial(site, load)
    site.workspace.wait(trial.keeps_up, "the chat to keep up before the fault, which needs a machine with spare CPU time")
    trial.mark_fault()
    return trial


def deploy(site: Site, load: Load = Load()) -> Outcome:
    trial = begin(site, load)
    for name in CHATS:
        trial.mark_fault()
        site.processes[name].stop()
        site.start(name)
        site.workspace.sleep(10)
    return trial.finish(ALERT_S)


def kill(site: Site) -> Outcome:
    trial = begin(site)
    site.processes["chat-1"].kill()
    return trial.finish()


def silence(site: Site, name: str, load: Load = Load()) -> Outcome:
    trial = begin(site, load)
    site.hosts[name].cut_power()
    return trial.finish()


def freeze_redis(site: Site) -> Outcome:
    trial = begin(site)
    site.processes["redis-1"].pause()
    return trial.finish()


def silence_during_insert(site: Site) -> Outcome:
    """The host dies while MySQL holds the locks of its INSERT, which a trigger prolongs for less than socketTimeout."""
    trial = begin(site)
    site.sql("CREATE TRIGGER hold AFTER INSERT ON room_log FOR EACH ROW "
             f"SET @slept = SLEEP(IF(NEW.room = 1 AND USER() LIKE '%@{ADDRESSES['chat-1']}', 4, 0))")

    def is_inserting() -> bool:
        return bool(site.sql("SELECT id FROM information_schema.processlist WHERE state = 'User sleep'"))

    site.workspace.wait(is_inserting, "chat-1 to store a message of room 1")
    trial.mark_fault()
    site.hosts["chat-1"].cut_power()
    expect(is_inserting(), "the INSERT ended before the power cut, so the machine is too busy for this case")
    return trial.finish()


def reboot(site: Site, name: str, down_s: float) -> Outcome:
    trial = begin(site)
    site.hosts[name].cut_power()
    trial.watch(down_s)
    site.boot(name)
    site.start(name)
    return trial.finish()


def start_before_redis(site: Site) -> Outcome:
    """The recovery counts from the start of Redis."""
    site.start_without_redis()
    trial = Trial(site)
    trial.mark_fault()
    site.start_redis()
    return trial.finish()


def start_with_only_sentinels(site: Site) -> Outcome:
    """The Sentinels name a master that is down. The recovery counts from its return."""
    site.start_redis()
    for name in REDISES:
        site.processes[name].kill()
    site.start_without_redis()

    trial = Trial(site)
    trial.mark_fault()
    site.start(*REDISES)
    return trial.finish()


def quiet_room(site: Site) -> Outcome:
    """The room's second and last message is stored, but never published."""
    trial = begin(site, Load(count=2, room_size=2, interval_s=40))
    for name in REDISES:
        site.processes[name].kill()
    site.workspace.wait(lambda: len(trial.users.events("typed")) == 2, "the second message")
    return trial.finish(watch_s=0)


def without_heartbeats(site: Site) -> Outcome:
    site.remove_class("StompHeartbeats")
    return silence(site, "chat-1")


def without_pings(site: Site, fault: Callable[[Site], Outcome]) -> Outcome:
    site.workspace.environment["CHAT_MAX_SILENCE"] = "1h"
    return fault(site)


def without_keepalive(site: Site, fault: Callable[[Site], Outcome]) -> Outcome:
    """The pings of RoomBus would also reveal a dead host, a little later, so they are ignored too."""
    # Without the class, Lettuce's own keepalive would apply.
    site.edit_class("RedisKeepAlive", ".enable()", ".enable(false)")
    outcome = without_pings(site, fault)
    expect_equal(site.subscribers(), 0, "the subscribers that Redis has")
    return outcome


def without_gap_fetching(site: Site, fault: Callable[[Site], Outcome]) -> Outcome:
    site.remove_gap_fetching()
    return fault(site)


def slow_database(site: Site, load: Load, insert_s: float) -> Outcome:
    trial = begin(site, load)
    # Dropping the trigger would wait for the busy table, so the delay is in a table of its own.
    site.sql(f"CREATE TABLE delay AS SELECT {insert_s} AS seconds;"
             "CREATE TRIGGER slow BEFORE INSERT ON room_log FOR EACH ROW SET @slept = SLEEP((SELECT seconds FROM delay))")
    trial.watch(ALERT_S + 30, until_alerts={"ChatSlow"})
    site.sql("UPDATE delay SET seconds = 0")
    return trial.finish(watch_s=0, settle_s=400)


def silent_database(site: Site) -> Outcome:
    """Every handler fails by a timeout. The recovery counts from the return of MySQL."""
    trial = begin(site, NIGHT)
    site.hosts["mysql"].cut_power()
    trial.watch(ALERT_S + 30, until_alerts={"ChatSlow"})
    site.boot("mysql")
    trial.mark_fault()
    site.start("mysql")
    return trial.finish(watch_s=0)


def survives(outcome: Outcome) -> bool:
    """The fault disturbs users, but all chat live again within 45 s, and have every message."""
    return outcome.survived and outcome.missed > 0


def survives_and_pages(outcome: Outcome) -> bool:
    """Users reconnect, chat live again within 45 s and have every message, and ChatDown fires."""
    return survives(outcome) and outcome.disconnected > 0 and "ChatDown" in outcome.alerts_s


def survives_quietly(outcome: Outcome) -> bool:
    """Users reconnect, chat live again within 45 s and have every message, and neither ChatSlow nor ChatBacklog fires."""
    return outcome.survived and outcome.disconnected > 0 and not outcome.alerts_s.keys() & {"ChatSlow", "ChatBacklog"}


def strands_senders(outcome: Outcome) -> bool:
    """Users stay on dead connections, where they neither receive pushes nor send."""
    return outcome.stranded > 0 and outcome.unsent > 0 and outcome.disconnected == 0


def only_fetches(outcome: Outcome) -> bool:
    """Pushes end although users stay connected, so only fetching completes their screens."""
    return outcome.stranded > 0 and not (outcome.disconnected or outcome.incomplete or outcome.unsent)


def leaves_gaps(outcome: Outcome) -> bool:
    """Every message is stored and pushes resume, but screens stay incomplete."""
    return outcome.incomplete > 0 and outcome.missed > 0 and not (outcome.stranded or outcome.unsent)


def pages_for_latency(outcome: Outcome) -> bool:
    """Only ChatSlow fires, and users finally have every message."""
    return outcome.alerts_s.keys() == {"ChatSlow"} and not (outcome.incomplete or outcome.unsent)


def pages_for_backlog(outcome: Outcome) -> bool:
    """ChatBacklog and ChatSlow fire, and users finally have every message."""
    return outcome.alerts_s.keys() >= {"ChatBacklog", "ChatSlow"} and not (outcome.incomplete or outcome.unsent)


@dataclass(frozen=True)
class Case:
    run: Callable[[Site], Outcome]
    verdict: Callable[[Outcome], bool]  # A failure prints its docstring.


silent_redis = partial(silence, name="redis-1")
redis_reboot = partial(reboot, name="redis-1", down_s=20)

CASES = {
    "deploy": Case(deploy, survives_quietly),
    "kill": Case(kill, survives_and_pages),
    "silent-chat": Case(partial(silence, name="chat-1"), survives_and_pages),
    "silent-insert": Case(silence_during_insert, survives_and_pages),
    "silent-redis": Case(silent_redis, survives),
    "redis-reboot": Case(redis_reboot, survives),
    "frozen-master": Case(freeze_redis, survives),
    "no-pings": Case(partial(without_pings, fault=freeze_redis), only_fetches),
    "no-heartbeats": Case(without_heartbeats, strands_senders),
    "no-keepalive": Case(partial(without_keepalive, fault=silent_redis), only_fetches),
    "no-keepalive-reboot": Case(partial(without_keepalive, fault=redis_reboot), only_fetches),
    "no-gaps": Case(partial(without_gap_fetching, fault=deploy), leaves_gaps),
    "no-gaps-kill": Case(partial(without_gap_fetching, fault=kill), leaves_gaps),
    "chromium": Case(partial(silence, name="chat-1", load=Load(browsers=2)), survives_and_pages),
    "redis-quick-reboot": Case(partial(reboot, name="redis-1", down_s=2), survives),
    "redis-down": Case(start_before_redis, survives),
    "only-sentinels": Case(start_with_only_sentinels, survives),
    "quiet-room": Case(quiet_room, only_fetches),
    "night-deploy": Case(partial(deploy, load=NIGHT), survives_quietly),
    "slow-light": Case(partial(slow_database, load=NIGHT, insert_s=1), pages_for_latency),
    "slow-heavy": Case(partial(slow_database, load=Load(count=150, interval_s=2.5), insert_s=1), pages_for_latency),
    "backlog": Case(partial(slow_database, load=Load(count=600, room_size=2, interval_s=20), insert_s=2), pages_for_backlog),
    "silent-mysql": Case(silent_database, pages_for_latency),
}
