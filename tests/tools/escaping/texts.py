"""Random texts, and the comparison that the escaping tests share.

A writer runs twice: with harmless tokens as the user's texts, and with random texts.  The parsed documents must have the same
structure, and the same text once each token is replaced.  OUTAGE_ESCAPING_SEEDS=1..200 selects other seeds.
"""
import os
import random
import re
import unittest
from typing import Callable

FIRST, LAST = map(int, os.environ.get("OUTAGE_ESCAPING_SEEDS", "1..3").split(".."))
SEEDS = range(FIRST, LAST + 1)
STARTS = ["1. ", "12) ", "1.", "- ", "-", "+ ", "* ", "# ", "###", "> ", "    ", "\t", " ", "---", "***", "___", "===", "```", "~~~",
          "<div", "<!-- ", "[x] ", "[ ] ", "[a]: b", "[^1]: ", "[!NOTE]", "|-|", ":-", "=", "@", "'=", "\u00a0", "\u3000"]
PIECES = [*"!\"#$%&'()*+,-./:;<=>?@[\\]^_`{|}~", " ", " ", " ", "  ", "\n", "\n\n", "\t", "a", "b1", "7", "주문", "é", "→", "**", "__", "~~",
          "``", "```", "*a*", "_a_", "~a~", "a_b", "3~5초", "10*2*3", "List<Order>", "</b>", "<a@b.io>", "]]>", "-->", "[a](b)", "![a](b)",
          "](", "&amp;", "&#35;", "&lt", "\\|", "\\*", "www.example.com", "https://example.com/a", "a@example.com", "\n- ", "\n===", "\n-|-"]
ENDS = [" ", "  ", "\\", " #", " ##", "\n", "\t", "*", "_", "\u00a0"]
TOKEN = re.compile(r"zq\d{4}")

Node = tuple[str, str]


class Texts:
    """Hands out the texts of one run.  Without a seed they are the tokens."""

    def __init__(self, seed: int | None) -> None:
        self.random = None if seed is None else random.Random(seed)
        self.by_token: dict[str, str] = {}

    def __call__(self, without: str = "", trimmed: bool = False, max_bytes: int = 60) -> str:
        """`without` and `trimmed` leave out what the input format cannot hold, or gives a meaning of its own."""
        token = f"zq{len(self.by_token):04}"
        text = "" if self.random else token
        while self.random and (not text or len(text.encode()) > max_bytes or text in self.by_token.values()):
            pieces = self.random.choices(STARTS, k=self.random.randint(0, 1)) + self.random.choices(PIECES, k=self.random.randint(0, 7))
            text = "".join(c for c in "".join(pieces + self.random.choices(ENDS, k=self.random.random() < 0.3)) if c not in without)
            text = text.strip() if trimmed else text
        self.by_token[token] = text
        return text


class RoundTrip(unittest.TestCase):
    maxDiff = None

    def assert_round_trip(self, write: Callable[[Texts], list[Node]]) -> None:
        tokens = Texts(None)
        harmless = write(tokens)
        self.assertEqual({token for _, text in harmless for token in TOKEN.findall(text)}, set(tokens.by_token), "every text is written")
        for seed in SEEDS:
            texts = Texts(seed)
            parsed = write(texts)
            expected = [(path, TOKEN.sub(lambda match: texts.by_token[match[0]], text)) for path, text in harmless]
            for found, wanted in zip(parsed, expected):
                self.assertEqual(found, wanted, f"seed {seed}")
            self.assertEqual(len(parsed), len(expected), f"seed {seed}")
