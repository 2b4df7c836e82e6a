"""Bit commands, on strings that other commands made too."""

# When OVERFLOW FAIL stops all writes, the value still grows; the lab logs that and Redis does not.  So a SET is first.
TEMPLATES = """
SETBIT K O 0|1|1|N
SETBIT K O 1
GETBIT K O
BITCOUNT K
BITCOUNT K N|R N|R ?BIT|BYTE|x
BITPOS K 0|1|N ?N|R_R
BITPOS K 0|1 R R BIT|BYTE
BITOP AND|OR|XOR|x K +K
BITOP NOT K K
BITFIELD K SET|INCRBY T O W GET T O ?INCRBY_T_O_W
BITFIELD K OVERFLOW SAT|WRAP|x SET|INCRBY T O W INCRBY T O W
BITFIELD K SET u1 O 1 OVERFLOW FAIL SET|INCRBY T O W SET T O W
BITFIELD_RO K ?GET_T_O ?GET_T_O|SET_T_O_W
SET K V
APPEND K V
GET K
GET K
LPUSH K V
"""
WORDS = {
    "O": [b"%d" % i for i in (0, 1, 3, 7, 8, 13, 63, 64, 100, 1001, -1, 2**32)] + [b"#0", b"#1", b"#3", b"x"],
    "R": lambda random: b"%d" % random.randint(-200, 200),
    "T": [b"i1", b"u1", b"i5", b"u8", b"i8", b"i16", b"u31", b"i63", b"u63", b"i64", b"i64", b"u64"],
    "W": [b"%d" % i for i in (0, 1, -1, 100, -128, 127, 255, 2**31, 2**62, -(2**62), 2**63 - 1, -(2**63), 50 - 2**63)],
}
