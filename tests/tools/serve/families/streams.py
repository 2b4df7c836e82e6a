"""Streams and their groups.  IDs are given, and no answer has a time: the two clocks differ."""

import itertools
import random

CLOCK = itertools.count(3)
NOW = [1]


def new_id(chance: random.Random) -> bytes:
    """Mostly later than all before it; the steps reach several bytes of the radix tree."""
    NOW[0] = next(CLOCK) // 3
    return b"%d-%s" % (NOW[0] * 37, chance.choice([b"*", b"*", b"*", b"1", b"300"]))


def old_id(chance: random.Random) -> bytes:
    """One that was added a short while ago, or nearly."""
    if chance.random() < 0.04:
        return chance.choice([b"x", b"-", b"1-", b"0", b"", b"1-2-3"])
    return b"%d%s" % (max(0, NOW[0] - chance.randint(0, 8)) * 37, chance.choice([b"", b"-0", b"-0", b"-1"]))


WORDS = {"NEW": new_id, "ID": old_id, "KEY": [b"a"] * 8 + [b"b", b"c"], "GR": [b"g", b"g", b"g", b"h"],
         "WHO": [b"ann", b"bob", b"7"], "LEN": [b"0", b"3", b"8", b"12", b"20", b"30", b"-1"],
         "FROM": [b"-", b"-", b"(0-0", b"(-", b"+"], "TO": [b"+", b"+", b"(0-0", b"(99999999"]}
WITH: list[str] = []
START = ["CONFIG SET stream-node-max-entries 4", "XGROUP CREATE a g 0 MKSTREAM"]
TEMPLATES = "XADD KEY NEW f V\nXADD KEY NEW +FV\n" * 4 + """
XADD KEY ?NOMKSTREAM MAXLEN ?~ LEN ?LIMIT_N NEW f V
XADD KEY MINID ?~ ID NEW f V
XTRIM KEY MAXLEN_LEN|MAXLEN_~_LEN|MINID_=_ID|MINID_~_ID ?LIMIT_N
XDEL KEY ID ?ID
XLEN KEY
XRANGE KEY FROM|ID TO|ID ?COUNT_N
XREVRANGE KEY TO|ID FROM|ID ?COUNT_N
XREAD ?COUNT_N STREAMS KEY KEY ID ID|$
XSETID KEY ID ?ENTRIESADDED_LEN ?MAXDELETEDID_ID
XGROUP CREATE|SETID KEY GR ID|$|0 ?MKSTREAM ?ENTRIESREAD_N
XGROUP CREATECONSUMER|DELCONSUMER KEY GR WHO
XGROUP DESTROY KEY h
XREADGROUP GROUP GR WHO ?COUNT_N ?NOACK STREAMS KEY >
XREADGROUP GROUP GR WHO ?COUNT_N STREAMS KEY >|0|ID
XACK KEY GR ID ?ID
XPENDING KEY GR
XPENDING KEY GR FROM|ID TO|ID LEN ?WHO
XCLAIM KEY GR WHO 0|9999999 ID ?ID ?FORCE ?JUSTID ?RETRYCOUNT_N ?LASTID_ID
XAUTOCLAIM KEY GR WHO 0|9999999 FROM|ID ?COUNT_N ?JUSTID
XINFO GROUPS|STREAM KEY
TYPE KEY
OBJECT ENCODING KEY
"""


def same(command: list[bytes], real: object, lab: object) -> bool:
    """XPENDING says how long each entry is idle."""
    if command[0] != b"XPENDING" or len(command) < 6 or not isinstance(real, list) or not isinstance(lab, list):
        return False
    return [row[:2] + row[3:] for row in real] == [row[:2] + row[3:] for row in lab]
