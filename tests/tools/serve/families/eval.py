"""EVAL and SCRIPT: the cache, #! lines, and which commands a script may call."""

import hashlib

CALL = b"return redis.call(unpack(ARGV))"
TEXTS = [
    CALL,
    b"return redis.pcall(unpack(ARGV))",
    b"redis.call('rpush', 'log', #KEYS) return {KEYS, redis.call(unpack(ARGV))}",
    b"#!lua\n" + CALL,
    b"#!lua flags=no-writes\n" + CALL,
    b"#!lua  flags=allow-oom,allow-stale flags=no-cluster\n" + CALL,
    b"#!lua flags=\n" + CALL,
]
WRONG = [b"#!lua", b"#!python\nreturn 1", b"#!lua name=a\nreturn 1", b"#!lua flags=no-writes,\nreturn 1", b"return ("]
NAMES = [hashlib.sha1(text).hexdigest().encode() for text in TEXTS]

WORDS = {"TEXT": TEXTS * 4 + WRONG, "SHA": NAMES + [NAMES[0].upper(), b"0" * 40, b"ab"],
         "BYTEXT": [b"EVAL", b"EVAL", b"EVAL_RO"], "BYSHA": [b"EVALSHA", b"EVALSHA", b"EVALSHA_RO"]}
START = ["SCRIPT FLUSH", "SELECT 0"]
WITH: list[str] = []
CALLS = ["SET K V", "GET K", "INCR K", "RPUSH K +V", "LRANGE K N N", "DEL K", "BLMPOP 0 1 K LEFT", "BLPOP K 0",
         "SELECT N", "PUBLISH K V", "MULTI", "CONFIG GET save", "PUBSUB NOTHING", "NOTHING", "EVAL V 0",
         "XADD K 1-* F V", "XREAD ?BLOCK_0 STREAMS K 0", "PFCOUNT K"]
TEMPLATES = "".join(f"BYTEXT TEXT 0|1_K|2_K_K {call}\nBYSHA SHA 0 {call}\n" for call in CALLS) + """
EVAL TEXT N GET K
SCRIPT LOAD TEXT
SCRIPT EXISTS SHA SHA
SCRIPT KILL|FLUSH_V|FLUSH_ASYNC|NOTHING
MULTI
EXEC
EXEC
LLEN log
"""
