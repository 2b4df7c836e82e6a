"""HyperLogLogs: their counts and their bytes, from sparse to dense, and values that are none."""

TEMPLATES = f"""
PFADD K ?+E
PFADD K +E
PFADD K {"E " * 100}
PFADD a|b {"E " * 600}
PFCOUNT K
PFCOUNT K
PFCOUNT +K
PFMERGE K ?+K
GET K
GET K
SET K D
DEL K
EXPIRE K LIFETIME
PERSIST K
"""
HEAD = b"HYLL\x01" + bytes(10) + b"\x80"
WORDS = {
    "E": lambda random: random.randbytes(random.randint(0, 20)),
    "D": [b"12", b"", b"HYLL", b"HYLL" + bytes(20), HEAD, HEAD + b"\x7f\xff"],
}
WITH: list[str] = []
