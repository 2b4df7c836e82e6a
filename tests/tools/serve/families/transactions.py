"""Transactions, around the commands of all basic types."""

TEMPLATES = """
MULTI
EXEC
DISCARD
WATCH K
UNWATCH
PING
PING V
ECHO V
SELECT 0
"""
WITH = ["strings", "lists", "hashes", "sets", "zsets", "keys"]
