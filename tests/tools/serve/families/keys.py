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
EXPIRE K LIFETIME ?NX|XX|GT|LT
EXPIRE K LIFETIME|LIFETIME|0|-1|-100|x|1.5|9223372036854775807|99999999999999999999
PERSIST K
TTL K
KEYS *
KEYS ?
"""
UNORDERED = {b"KEYS"}


def same(command: list[bytes], real: object, lab: object) -> bool:
    """The two servers have their own clocks, so a TTL is compared in hours, the unit in which it was drawn."""
    if command[0] != b"TTL" or not isinstance(real, int) or not isinstance(lab, int):
        return False
    return real > 0 and lab > 0 and round(real / 3600) == round(lab / 3600)
