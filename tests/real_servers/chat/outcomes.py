"""Computes what a fault cost the users from their events."""
import math
from collections import defaultdict
from dataclasses import dataclass

# A delivery is live if the message is pushed within this time after it was typed.
LIVE_S = 5
RECOVERY_LIMIT_S = 45


@dataclass(frozen=True)
class Event:
    kind: str  # This is online, offline, typed, pushed or shown.
    time: float
    user: int
    room: int
    seq: int = 0
    sender: str = ""
    text: str = ""  # Every message has a different text.


@dataclass(frozen=True)
class Outcome:
    """A delivery is one message for one member of its room, including the sender."""

    recovery_s: float  # The time from a fault until the last user chats live again, or infinity.
    disconnected: int  # Users who noticed that their connection had closed.
    stranded: int  # Users who received no push after the last one that they missed.
    incomplete: int  # Users whose final screen differs from the room's stored messages.
    unsent: int  # Messages that were typed, but never stored.
    deliveries: int
    missed: int  # Deliveries of stored messages that were never pushed.
    late: int  # Deliveries that were pushed, but not live.
    alerts_s: dict[str, float]  # The time from the first fault until each alert fired.

    @property
    def survived(self) -> bool:
        return self.recovery_s <= RECOVERY_LIMIT_S and not (self.stranded or self.incomplete or self.unsent)


# Each room's rows of (seq, sender, text), in the order of seq.
Stored = dict[int, list[tuple[int, str, str]]]


def group(events: list[Event], kind: str, field: str) -> dict[object, list[Event]]:
    groups = defaultdict(list)
    for event in events:
        if event.kind == kind:
            groups[getattr(event, field)].append(event)
    return groups


def is_stored_as_typed(events: list[Event], stored: Stored) -> bool:
    """Tells whether each sender's messages are stored once and in order. The newest ones may be absent."""
    for name, typed in group(events, "typed", "sender").items():
        texts = [text for _, sender, text in stored.get(typed[0].room, []) if sender == name]
        if texts != [event.text for event in typed[:len(texts)]]:
            return False
    return True


def measure(events: list[Event], stored: Stored, fault_times: list[float], alerts_s: dict[str, float]) -> Outcome:
    rooms = {event.user: event.room for event in events}
    typed, pushed, shown = group(events, "typed", "room"), group(events, "pushed", "user"), group(events, "shown", "user")
    seqs = {text: seq for rows in stored.values() for seq, _, text in rows}

    # Each disturbed delivery is listed with its end, which for a missed one is the user's next push.
    late, missed = [], []
    for user, room in rooms.items():
        arrivals = {push.text: push.time for push in reversed(pushed[user])}
        for message in typed[room]:
            if message.text in arrivals:
                if arrivals[message.text] - message.time > LIVE_S:
                    late.append((user, arrivals[message.text]))
            elif message.text in seqs:
                missed.append((user, next((push.time for push in pushed[user] if push.seq > seqs[message.text]), math.inf)))

    recoveries = [end - max(time for time in fault_times if time < end) for _, end in late + missed if end > fault_times[0]]
    unsent = sum(message.text not in seqs for messages in typed.values() for message in messages)
    if unsent:
        recoveries.append(math.inf)

    return Outcome(
        recovery_s=round(max(recoveries, default=0), 1),
        disconnected=len({event.user for event in events if event.kind == "offline" and event.time > fault_times[0]}),
        stranded=len({user for user, end in missed if end == math.inf}),
        incomplete=sum([(row.seq, row.sender, row.text) for row in shown[user]] != stored.get(room, []) for user, room in rooms.items()),
        unsent=unsent, deliveries=sum(len(typed[room]) for room in rooms.values()), missed=len(missed), late=len(late), alerts_s=alerts_s)
