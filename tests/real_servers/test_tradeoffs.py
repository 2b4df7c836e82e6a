#!/usr/bin/env python3
"""Verifies that tests/real_servers/tradeoffs notices a mismatch, and reads scripts and downtimes correctly. It starts no server."""
import sys
import unittest

sys.dont_write_bytecode = True

from cell_script import Script
from deployment import downtime_s
from tradeoff_table import DOWN, Measured, find_mismatches


def mismatches(lab: list[float], real: list[float], **rules: object) -> list[str]:
    return find_mismatches(dict(zip("ab", lab)), Measured("column", dict(zip("ab", real)), **rules))


class Agreement(unittest.TestCase):
    def test_a_ranking_ignores_the_scale(self) -> None:
        self.assertEqual(mismatches([1, 2], [30, 90]), [])

    def test_a_reversed_ranking_fails(self) -> None:
        self.assertEqual(mismatches([1, 2], [2, 1]), ["a is above b only on the real programs", "b is above a only in the lab"])

    def test_a_tie_on_one_side_fails(self) -> None:
        self.assertEqual(mismatches([100, 200], [100, 101]), ["b is above a only in the lab"])
        self.assertEqual(mismatches([0, 0], [0, 5]), ["b is above a only on the real programs"])

    def test_small_differences_are_ties(self) -> None:
        self.assertEqual(mismatches([100, 110], [110, 100]), [])
        self.assertEqual(mismatches([0, 0], [0, 0.5], noise=1), [])

    def test_sizes_agree_within_a_fifth(self) -> None:
        self.assertEqual(mismatches([119, 790], [100, 1000], close=True), ["b differs by more than 20%"])

    def test_a_cpu_bound_time_agrees_within_a_factor(self) -> None:
        self.assertEqual(mismatches([51, 2100], [100, 1000], factor=2), ["b differs by more than a factor of 2"])

    def test_another_bottleneck_fails(self) -> None:
        self.assertEqual(mismatches([1, 1], [1, 1], findings={"a": ("cpu", "cpu"), "b": ("cpu", "pool")}), ["b is `cpu` in the lab, but `pool`"])

    def test_an_outage_ends_on_both_sides_or_on_neither(self) -> None:
        self.assertEqual(mismatches([3, DOWN], [3, DOWN], close=True), [])
        self.assertEqual(mismatches([3, 30], [3, DOWN]), ["b recovers on only one side"])

    def test_an_empty_column_fails(self) -> None:
        self.assertEqual(mismatches([], []), ["no cell was compared"])


class Measurement(unittest.TestCase):
    def test_downtime_sums_the_long_gaps_after_the_fault(self) -> None:
        self.assertEqual(downtime_s([1, 9, 13, 13.25, 14.25], fault=10, end=14.5), 4)
        self.assertEqual(downtime_s([9, 10.1], fault=10, end=40), DOWN)

    def test_a_script_gives_the_last_settings_and_the_time_of_the_fault(self) -> None:
        script = Script('add store cache on a save="" && set cache save="15 1"\nrun 1500ms\nkill cache\nrun 2s\n')
        self.assertEqual(script.components["cache"].settings, {"save": "15 1"})
        self.assertEqual(script.first("kill"), (1.5, ["kill", "cache"]))
        self.assertEqual(script.length_s, 3.5)


if __name__ == "__main__":
    unittest.main()
