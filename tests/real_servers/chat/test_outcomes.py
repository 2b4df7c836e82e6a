"""Checks that the measurement notices each way in which a chat can fail."""
import math
import unittest

from outcomes import Event, is_stored_as_typed, measure

ROWS = [(1, "user0", "1"), (2, "user0", "2")]


def event(kind: str, time: float, seq: int) -> Event:
    return Event(kind, time, user=0, room=1, seq=seq, sender="user0", text=str(seq))


TYPED = [event("typed", 11, 1), event("typed", 20, 2)]


def outcome(pushes: dict[int, float], shown=(1, 2), rows=ROWS):
    events = TYPED + [event("pushed", time, seq) for seq, time in pushes.items()] + [event("shown", 99, seq) for seq in shown]
    return measure(events, {1: rows}, [10], {})


class OutcomeTest(unittest.TestCase):
    def test_recovery(self):
        self.assertEqual(outcome({1: 11, 2: 20}).recovery_s, 0)
        self.assertEqual(outcome({1: 18, 2: 20}).recovery_s, 8)
        self.assertEqual(outcome({2: 20}).recovery_s, 10)
        self.assertEqual(outcome({1: 11}).recovery_s, math.inf)

    def test_limit(self):
        self.assertTrue(outcome({2: 55}).survived)
        self.assertFalse(outcome({2: 56}).survived)

    def test_wrong_screens(self):
        for shown in ([1], [2, 1], [1, 2, 2]):
            self.assertFalse(outcome({1: 11, 2: 20}, shown).survived, shown)

    def test_wrong_rows(self):
        self.assertFalse(outcome({1: 11}, [1], ROWS[:1]).survived)
        self.assertTrue(is_stored_as_typed(TYPED, {1: ROWS}))
        for rows in (ROWS[::-1], ROWS[1:], ROWS + ROWS[1:]):
            self.assertFalse(is_stored_as_typed(TYPED, {1: rows}), rows)


if __name__ == "__main__":
    unittest.main()
