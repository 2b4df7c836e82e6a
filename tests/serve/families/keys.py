"""Commands for keys of any type; every other family draws them, too."""

TEMPLATES = """
DEL +K
UNLINK +K
EXISTS +K
TYPE K
RENAME K K
RENAMENX K K
COPY K K ?REPLACE
TOUCH +K
DBSIZE
EXPIRE K 100 ?NX|XX|GT|LT
EXPIRE K N
PERSIST K
TTL K
KEYS *
KEYS ?
"""
UNORDERED = {b"KEYS"}


def same(command: list[bytes], real: object, lab: object) -> bool:
    """The two servers have their own clocks."""
    return command[0] == b"TTL" and isinstance(real, int) and isinstance(lab, int) and abs(real - lab) <= 2
