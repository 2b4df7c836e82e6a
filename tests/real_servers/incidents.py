"""The fault and the test of each incident of the chat, on real servers."""
import collections
import enum
import re
import shlex
import signal
import statistics
import time
from abc import ABC, abstractmethod

from incident_site import Site
from workspace import Workspace, expect_equal

PROBE_LOGINS = 10
PROBE_MESSAGES = 50
SESSIONS = 5000
# Redis has `save 60 1`, and repeats a failed save after 5 s.
SAVE_INTERVAL_S = 65
SAVE_RETRY_S = 10
# The chat is late if half of the messages of the last DELAY_WINDOW_S took longer than LATE_S.
DELAY_WINDOW_S = 10
LATE_S = 2
KILLED = 128 + signal.SIGKILL


class Harm(enum.Enum):
    FAILED_LOGINS = "failed logins"
    LOST_SESSIONS = "lost sessions"
    UNSAVED_MESSAGES = "unsaved messages"
    DELAY = "delay"
    NO_BACKUP = "no backup"


class Incident(ABC):
    status: str  # This is the HTTP status of a login once the fault has begun.
    symptom: Harm
    fills_buffers = False

    def __init__(self, workspace: Workspace, setup: list[list[str]]) -> None:
        self.setup = setup
        self.site = Site(workspace, setup, self.fills_buffers)
        self.harms: set[Harm] = set()
        self.figures: list[str] = []

    @abstractmethod
    def cause(self) -> None:
        """Returns when the fault has left its evidence. A fault in the app's files or the users needs no further action."""

    @abstractmethod
    def repeat_trigger(self) -> None:
        """Restarts what a fix may have changed, lets the fault return if it can, and judges its symptom."""

    def begin(self) -> None:
        self.site.start()
        self.cause()

        since = time.monotonic()
        self.site.wait(lambda: any(login.result for login in self.site.get_logins(since)), "a login during the fault")
        expect_equal(next(login.result for login in self.site.get_logins(since) if login.result), self.status, "a real login during the fault")

    def test(self) -> None:
        """Fills `harms`, which stay empty if the incident is repaired."""
        self.repeat_trigger()
        lost = set(self.site.get_sessions()) - self.site.redis.list_sessions()
        self._judge(Harm.LOST_SESSIONS, lost, f"{len(lost)} sessions lost")

    def _judge(self, harm: Harm, has_happened: object, figure: str) -> None:
        self.figures.append(figure)
        if has_happened:
            self.harms.add(harm)

    def _judge_logins(self, since: float) -> None:
        self.site.wait(lambda: len(self.site.get_logins(since)) >= PROBE_LOGINS, "more logins")
        logins = self.site.get_logins(since)
        self.site.wait(lambda: self.site.have_logins_failed(since) or all(login.result for login in logins), "the last logins")

        results = collections.Counter(login.result for login in self.site.get_logins(since) if login.result)
        self._judge(Harm.FAILED_LOGINS, set(results) != {"200"}, f"logins {dict(results)}")

    def _judge_delay(self) -> None:
        messages = self.site.get_messages(time.monotonic() - DELAY_WINDOW_S).values()
        delay_s = statistics.median(message.get_delay() for message in messages)
        self._judge(Harm.DELAY, delay_s > LATE_S, f"median delay {delay_s:.2f} s")


class WrongAddress(Incident):
    status = "502"
    symptom = Harm.FAILED_LOGINS

    def cause(self) -> None:
        expect_equal(self.site.app.read_exits()[:1], [1], "the exit status of the first start")

    def _judge_messages(self, since: float) -> None:
        log_start = len(self.site.app.read_log())
        self.site.wait(lambda: len(self.site.get_messages(since)) >= PROBE_MESSAGES, "the users to chat")
        messages = self.site.get_messages(since)

        def are_handled() -> bool:
            return all(message.end for message in messages.values()) or "Unhandled exception from message handler" in self.site.app.read_log()[log_start:]

        self.site.wait(are_handled, "the app to handle the messages")
        unsaved = set(messages) - self.site.database.list_messages()
        self._judge(Harm.UNSAVED_MESSAGES, unsaved, f"{len(unsaved)} of {len(messages)} messages unsaved")

    def repeat_trigger(self) -> None:
        self.site.restart_app()
        since = time.monotonic()
        if not self.site.app.is_starting():
            self._judge_messages(since)
        self._judge_logins(since)


class FullHost(Incident):
    status = "502"
    symptom = Harm.FAILED_LOGINS
    fills_buffers = True
    CROWD_S = 30

    def cause(self) -> None:
        self.site.wait(self.site.app.read_exits, "the JVM to fill its host")
        expect_equal(self.site.app.read_exits(), [KILLED], "the JVM's exit status")

    def repeat_trigger(self) -> None:
        app = self.site.app
        self.site.restart_app()
        since = time.monotonic()
        self.site.wait(lambda: self.site.is_everyone_online() or self.site.have_logins_failed(since), "the crowd to return")
        self.site.watch(self.CROWD_S, lambda: self.site.have_logins_failed(since))

        self._judge_logins(since)
        self.figures.append(f"{app.read_exits().count(KILLED)} kills")
        if not self.harms:
            self.figures.append(f"peak {app.read_peak_mib()} MiB")


class FullDisk(Incident):
    status = "500"
    symptom = Harm.FAILED_LOGINS

    def cause(self) -> None:
        self.site.add_sessions(SESSIONS)
        backups = [shlex.join(words[2:]) for words in self.setup if words[:2] == ["tell", "redis-1"]]
        self.site.redis.shell("\n".join(["redis-cli SAVE", *backups]))
        self.site.redis.shrink_disk()
        self.site.wait(lambda: self.site.redis.read_info("rdb_last_bgsave_status") == "err", "a save to fail")

    def _crash_redis(self) -> None:
        redis = self.site.redis
        crashed = redis.read_info("process_id")
        redis.shell(f"kill -KILL {crashed}")

        def is_back() -> bool:
            # systemd does not restart a unit that was waiting to stop.
            redis.shell("systemctl start redis")
            return redis.read_info("process_id") != crashed and redis.read_info("loading") == "0"

        self.site.wait(is_back, "Redis to return")

    def repeat_trigger(self) -> None:
        redis = self.site.redis
        self.site.wait_for_app()
        self.site.watch(SAVE_RETRY_S, lambda: redis.read_info("rdb_last_bgsave_status") == "ok")
        since = time.monotonic()
        self.site.watch(SAVE_INTERVAL_S, lambda: self.site.have_logins_failed(since))
        self._judge_logins(since)

        if not self.harms:
            # A crash always loses what is newer than the last snapshot, so the logins pause first.
            self.site.loop.call(self.site.visitors.stop())
            self.site.watch(SAVE_INTERVAL_S, lambda: redis.read_info("rdb_changes_since_last_save") == "0")
            self._crash_redis()

        backups = redis.count_backups()
        self._judge(Harm.NO_BACKUP, backups == 0, f"{backups} backups")


class FullRedis(Incident):
    status = "500"
    symptom = Harm.FAILED_LOGINS
    # A restart frees Redis's statistics and buffers, which must not make room for the whole test.
    LIMIT_RATIO = 0.95
    NEW_SESSIONS = 100

    def cause(self) -> None:
        self.site.add_sessions(SESSIONS)
        limit = int(int(self.site.redis.read_info("used_memory")) * self.LIMIT_RATIO)
        self.site.redis.shell(f"redis-cli CONFIG SET maxmemory {limit}; redis-cli CONFIG REWRITE")

    def repeat_trigger(self) -> None:
        self.site.wait_for_app()
        self.site.redis.shell("systemctl restart redis")
        since = time.monotonic()
        for _ in range(self.NEW_SESSIONS):
            self.site.loop.call(self.site.visitors.log_in())
        self._judge_logins(since)


class FewThreads(Incident):
    status = "200"
    symptom = Harm.DELAY
    CROWD_S = 60

    def cause(self) -> None:
        backlog = r"inboundChannel\[[^]]*queued tasks = \d{3}"
        self.site.wait(lambda: re.search(backlog, self.site.app.read_log()), "the statistics to show a queue")

    def repeat_trigger(self) -> None:
        self.site.restart_app()
        since = time.monotonic()
        self.site.wait(self.site.is_everyone_online, "the crowd to return")
        self.site.workspace.sleep(self.CROWD_S)

        self._judge_delay()
        self._judge_logins(since)


class HeldLock(Incident):
    status = "200"
    symptom = Harm.DELAY
    # The job begins 45 s after a start. If it blocks every connection, logins fail 30 s later.
    JOB_S = 90

    def cause(self) -> None:
        self.site.wait(lambda: "Lock wait timeout exceeded" in self.site.app.read_log(), "a save to give up")

    def repeat_trigger(self) -> None:
        self.site.restart_app()
        since = time.monotonic()
        self.site.workspace.sleep(self.JOB_S)

        self._judge_delay()
        self._judge_logins(since)


INCIDENTS: dict[str, type[Incident]] = {
    "site-down": WrongAddress,
    "site-down-again": FullHost,
    "logins-fail": FullDisk,
    "logins-fail-again": FullRedis,
    "chat-lags": FewThreads,
    "chat-lags-again": HeldLock,
}
