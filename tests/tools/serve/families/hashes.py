"""Hashes."""

TEMPLATES = """
HSET K +FV
HMSET K +FV
HSETNX K F V
HGET K F
HMGET K +F
HGETALL K
HKEYS K
HVALS K
HLEN K
HSTRLEN K F
HEXISTS K F
HDEL K +F
HINCRBY K F N
HINCRBYFLOAT K F S
"""
UNORDERED = {b"HKEYS", b"HVALS"}


def same(command: list[bytes], real: object, lab: object) -> bool:
    """HGETALL gives its pairs in the order of a hash table."""
    if command[0] != b"HGETALL" or not isinstance(real, list) or not isinstance(lab, list):
        return False
    return len(real) == len(lab) and sorted(zip(real[::2], real[1::2])) == sorted(zip(lab[::2], lab[1::2]))
