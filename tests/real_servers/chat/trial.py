"""The stages that the cases share: users join, faults happen, and the outcome is measured."""
import time

from chat_site import Site
from chat_users import Load, Users
from outcomes import LIVE_S, RECOVERY_LIMIT_S, Outcome, Stored, is_stored_as_typed, measure
from workspace import expect

WARM_UP_S = 10
# Users keep typing beyond the limit, so each of them has to chat live after it.
WATCH_S = RECOVERY_LIMIT_S + 10
# This includes one period of the page's timer for gaps.
SETTLE_S = 40


class Trial:
    def __init__(self, site: Site, load: Load = Load()) -> None:
        self.site = site
        self.fault_times: list[float] = []
        self.alerts_s: dict[str, float] = {}
        self.users = Users(site.hosts["nginx"], site.modules, load)
        site.workspace.sleep(WARM_UP_S)

    def keeps_up(self) -> bool:
        """Tells whether every message that was typed over a second ago has reached its sender's screen."""
        shown = {(event.user, event.text) for event in self.users.events("shown")}
        return all((event.user, event.text) in shown for event in self.users.events("typed") if event.time < time.time() - 1)

    def mark_fault(self) -> None:
        self.fault_times.append(time.time())

    def watch(self, seconds: float, until_alerts: set[str] | None = None) -> None:
        """Records alerts until so long after the latest fault, or until the given ones have fired."""
        while (remaining_s := self.fault_times[-1] + seconds - time.time()) > 0:
            for name in self.site.firing_alerts():
                self.alerts_s.setdefault(name, round(time.time() - self.fault_times[0], 1))
            if until_alerts and until_alerts <= self.alerts_s.keys():
                return
            self.site.workspace.sleep(min(remaining_s, 1))

    def read_stored(self) -> Stored:
        stored: Stored = {}
        for line in self.site.sql("SELECT room, seq, sender, text FROM room_log ORDER BY room, seq").splitlines():
            room, seq, sender, text = line.split("\t")
            stored.setdefault(int(room), []).append((int(seq), sender, text))
        return stored

    def finish(self, watch_s: float = WATCH_S, settle_s: float = SETTLE_S) -> Outcome:
        self.watch(watch_s)
        self.users.stop_typing()

        deadline = time.monotonic() + settle_s
        while True:
            self.site.workspace.sleep(2)
            stored, events = self.read_stored(), self.users.events()
            expect(is_stored_as_typed(events, stored), "MySQL has a message twice, changed, or out of its sender's order")
            outcome = measure(events, stored, self.fault_times, self.alerts_s)
            if not (outcome.incomplete or outcome.unsent):
                if not outcome.stranded:
                    return outcome
                # A fetch may have overtaken the last push.
                deadline = min(deadline, time.monotonic() + LIVE_S)
            if time.monotonic() > deadline:
                return outcome
