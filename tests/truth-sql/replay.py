"""Plays one order of the stepper on a real database and a real Redis. This file is the application between them.

The lab says which line runs next and what it sends. Every result, wait and error comes from the servers.
"""
import select
import time
from collections.abc import Callable
from typing import Any

from real import PostgresServer, Server
from wire import Connection, RedisConnection
from workspace import TIMEOUT_S, Failure, expect

Json = dict[str, Any]
ERRORS = {
    "1213": "deadlock", "40P01": "deadlock", "40001": "conflict", "1062": "duplicate-key", "23505": "duplicate-key",
    "1205": "lock-timeout", "55P03": "lock-timeout", "3058": "deadlock",
}
LOCK_CLAUSES = {"no-key": " FOR NO KEY UPDATE", "for-update": " FOR UPDATE", "for-share": " FOR SHARE"}
UNLOCK_SCRIPT = "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0"
SUPPORTED_FLAGS, SUPPORTED_OPTIONS = {"count", "nx", "refresh", "in-database", *LOCK_CLAUSES}, {"ttl", "lease", "retry", "retry_delay", "isolation"}
# Redis gets each TTL in microseconds where it expects milliseconds, so a busy machine cannot make a key expire.
TTL_UNIT_NS = 1000
STAND_IN_PARENT_ROWS = 9
# The values of `begin isolation=`, in the order of enum route_isolation.
ISOLATION_LEVELS = ("read-committed", "repeatable-read", "serializable", "read-uncommitted")


class Tables:
    """The tables of one version on a real server."""

    def __init__(self, server: Server, row: Json) -> None:
        self.server = server
        self.initial: dict[str, list[list[int]]] = row["data"]["rows"]
        self.deadlock_timeout_ms = 0
        self.are_fresh = False
        self.declarations: Json = row["tables"]
        (level,) = {table["isolation"] for table in row["tables"].values()}
        self.level: str = level
        for name in "ab":
            server.use_level(name, level)

    def read_rows(self) -> dict[str, list[list[int]]]:
        queries = {table: f"SELECT id, value FROM {table} ORDER BY id, value" for table in self.initial}
        return {table: [[int(key), int(value)] for key, value in self.server.admin.run(query)] for table, query in queries.items()}

    def create_tables(self) -> None:
        """The lab describes only the tables that a route names, so any other parent gets a few rows of its own."""
        parents = {table["references"] for table in self.declarations.values()} - {""}
        tables = {parent: [[key + 1, 0] for key in range(STAND_IN_PARENT_ROWS)] for parent in parents} | self.initial
        is_postgres = isinstance(self.server, PostgresServer)
        self.server.admin.run(f"DROP TABLE IF EXISTS {', '.join(tables)} CASCADE")
        for name, rows in tables.items():
            declaration = self.declarations.get(name, {})
            columns = "id bigint PRIMARY KEY, value bigint"
            is_unique = declaration.get("unique", True)
            if declaration.get("secondary") or not is_unique:
                serial = "bigserial" if is_postgres else "bigint AUTO_INCREMENT"
                columns = f"serial {serial} PRIMARY KEY, id bigint{' UNIQUE' * is_unique}, value bigint"
            if declaration.get("references"):
                columns += f", FOREIGN KEY (value) REFERENCES {declaration['references']} (id)"
            self.server.admin.run(f"CREATE TABLE {name} ({columns})")
            if not is_unique and declaration["index"]:
                self.server.admin.run(f"CREATE INDEX {name}_id ON {name} (id)")
            if rows:
                self.server.admin.run(f"INSERT INTO {name} (id, value) VALUES {', '.join(str(tuple(row)) for row in rows)}")

    def reset_rows(self, deadlock_timeout_ms: int) -> None:
        """After an insert, a delete or a change of an indexed value, only a new table is free of deleted records, which InnoDB would lock."""
        if not self.are_fresh or any(table["references"] or not table["unique"] for table in self.declarations.values()):
            self.create_tables()
        else:
            for table, rows in self.initial.items():
                for key, value in rows:
                    self.server.admin.run(f"UPDATE {table} SET value = {value} WHERE id = {key}")
        self.are_fresh = True
        if isinstance(self.server, PostgresServer) and deadlock_timeout_ms != self.deadlock_timeout_ms:
            self.server.set_deadlock_timeout(deadlock_timeout_ms)
            self.deadlock_timeout_ms = deadlock_timeout_ms


def is_named_lock(step: Json) -> bool:
    return "in-database" in step["flags"]


def is_statement(step: Json) -> bool:
    return step["class"] == "sql" or is_named_lock(step)


class Replay:
    """Use it in a `with` statement. `results` has the real facts of each move that a server or a lock took part in."""

    def __init__(self, server: Server, tables: Tables, redis: Callable[[], RedisConnection], row: Json) -> None:
        self.server, self.tables, self.get_redis, self.code = server, tables, redis, row["code"]
        self.users: dict[str, int] = {side: request["user"] for side, request in row["tested"].items()}
        self.last_keys = {table: max((key for key, _ in rows), default=0) for table, rows in tables.initial.items()}
        self.moves: list[Json] = []
        self.results: dict[int, Json] = {}
        self.pending: dict[str, int] = {}
        self.variables: dict[str, dict[str, int | None]] = {"A": {}, "B": {}}
        self.in_transaction: set[str] = set()
        self.has_own_level: set[str] = set()
        self.local_locks: dict[tuple[str, str], str] = {}
        self.lock_keys: set[str] = set()
        self.named_lock_users: set[str] = set()
        self.now_ns = 0
        self.expiry_ns: dict[str, int] = {}
        self.met_postgres_deadlock = self.has_expired_key = False
        self.uses_redis = any("target" in line["step"] and not is_named_lock(line["step"]) for lines in self.code.values() for line in lines)
        if self.uses_redis:
            redis().call("FLUSHALL")
            for key, value in row["data"]["keys"].items():
                redis().call("SET", key, value)

    def __enter__(self) -> "Replay":
        return self

    def __exit__(self, failure: object, *_: object) -> None:
        """An order that differs can leave a transaction open, and a statement that waits for it."""
        while not failure and (sides := (self.in_transaction | self.named_lock_users) - set(self.pending)):
            self.roll_back(sides.pop())
            self.wait_for_statements()
        for side in () if failure else self.has_own_level:
            self.server.use_level(side.lower(), self.tables.level)

    def get_session(self, side: str) -> Connection:
        return self.server.sessions[side.lower()]

    def get_line(self, move: Json) -> Json:
        line: Json = self.code[move["move"]][move["line"] - 1]
        return line

    def get_step(self, move: Json) -> Json:
        step: Json = self.get_line(move)["handler" if move["handler"] else "step"]
        return step

    def record_move_result(self, side: str, **facts: Any) -> None:
        index = self.pending.pop(side)
        self.results[index] |= {"ended_at": len(self.moves), "error": None, **facts}
        if variable := self.get_line(self.moves[index]).get("variable"):
            self.variables[side][variable] = self.results[index].get("result")

    # --- SQL ---

    def format_sql_expression(self, side: str, terms: list[Any]) -> str:
        def format_sql_term(term: Any) -> str:
            if isinstance(term, dict):
                value = self.variables[side].get(term["variable"])
                return "NULL" if value is None else str(value)
            expect(term not in ("id", "now", "random"), f"the replay does not know the term `{term}`")
            return {"==": "=", "nil": "NULL", "key": "1", "user": str(self.users[side])}.get(term, str(term))

        return " ".join(map(format_sql_term, terms))

    def format_named_lock(self, move: Json) -> str:
        """A request has one connection here, so the lock shares it with the request's transactions."""
        step, name = self.get_step(move), self.format_key_name(move)
        tries = step["options"].get("wait") == 0
        if isinstance(self.server, PostgresServer):
            return f"SELECT pg_{'try_' * tries}advisory_{step['verb']}(hashtext('{name}'))"
        return f"SELECT GET_LOCK('{name}', {0 if tries else -1})" if step["verb"] == "lock" else f"SELECT RELEASE_LOCK('{name}')"

    def format_sql_statement(self, move: Json) -> str:
        side, step = move["move"], self.get_step(move)
        if is_named_lock(step):
            return self.format_named_lock(move)
        if step["verb"] in ("begin", "commit"):
            return "ROLLBACK" if move["rollback"] else str(step["verb"]).upper()
        value = move["operand"] if "operand" in move else self.format_sql_expression(side, step.get("value", [0]))
        if step["verb"] == "insert":
            # Like AUTO_INCREMENT, a generated key follows the highest one so far, and a rollback does not return it.
            key = move.get("key", self.last_keys[step["name"]] + 1)
            self.last_keys[step["name"]] = max(key, self.last_keys[step["name"]])
            return f"INSERT INTO {step['name']} (id, value) VALUES ({key}, {value})"
        where = f" WHERE id = {move['key']}" if "key" in move else ""
        where += f" {'AND' if where else 'WHERE'} {self.format_sql_expression(side, step['where'])}" if "where" in step else ""
        if step["verb"] == "update":
            return f"UPDATE {step['name']} SET value = {value}{where}"
        if step["verb"] == "delete":
            return f"DELETE FROM {step['name']}{where}"
        lock = next((clause for flag, clause in LOCK_CLAUSES.items() if flag in step["flags"]), "")
        if lock and "count" in step["flags"] and isinstance(self.server, PostgresServer):
            return f"SELECT count(*) FROM (SELECT 1 FROM {step['name']}{where}{lock}) t"
        return f"SELECT {'count(*)' if 'count' in step['flags'] else 'value'} FROM {step['name']}{where}{lock}"

    def send_statement(self, move: Json) -> None:
        verb = self.get_step(move)["verb"]
        if move["move"] in self.has_own_level - self.in_transaction:
            self.has_own_level.remove(move["move"])
            self.server.use_level(move["move"].lower(), self.tables.level)
        if verb == "begin":
            self.in_transaction.add(move["move"])
            if (level := self.get_step(move)["options"].get("isolation")) is not None:
                self.server.use_level(move["move"].lower(), ISOLATION_LEVELS[level])
                self.has_own_level.add(move["move"])
        if verb == "lock":
            self.named_lock_users.add(move["move"])
        self.tables.are_fresh &= verb not in ("insert", "delete")
        self.get_session(move["move"]).send(self.format_sql_statement(move))

    def finish_statement(self, side: str) -> None:
        verb, reply = self.get_step(self.moves[self.pending[side]])["verb"], self.get_session(side).reply
        if verb == "commit":
            self.in_transaction.discard(side)
        if reply.error and verb != "unlock":
            self.met_postgres_deadlock |= reply.error == "40P01"
            self.record_move_result(side, error=ERRORS.get(reply.error, "refused"))
        elif verb == "lock" and reply.rows[0][0] in ("0", "f"):
            self.record_move_result(side, error="lock-timeout")
        elif verb == "select":
            self.record_move_result(side, result=int(reply.rows[0][0]) if reply.rows else None)
        elif verb in ("update", "delete"):
            self.record_move_result(side, result=reply.changed)
        else:
            self.record_move_result(side)

    def roll_back(self, side: str) -> None:
        self.in_transaction.discard(side)
        self.get_session(side).run("ROLLBACK")
        if side in self.named_lock_users:
            self.named_lock_users.remove(side)
            self.get_session(side).run("SELECT pg_advisory_unlock_all()" if isinstance(self.server, PostgresServer) else "SELECT RELEASE_ALL_LOCKS()")

    def is_blocked(self, side: str) -> bool:
        step = self.get_step(self.moves[self.pending[side]])
        if not is_named_lock(step):
            return self.server.is_blocked(side.lower())
        return step["options"].get("wait") != 0 and self.server.awaits_named_lock(side.lower())

    def wait_for_statements(self) -> None:
        """Returns when no statement runs, except one that the server reports as blocked. `pause_s` only paces the polling."""
        deadline = time.monotonic() + TIMEOUT_S
        pause_s = 0.0 if all(self.results[index]["waited"] for index in self.pending.values()) else 0.001
        while sides := {self.get_session(side): side for side, index in self.pending.items() if is_statement(self.get_step(self.moves[index]))}:
            if ready := select.select(list(sides), [], [], pause_s)[0]:
                for session in ready:
                    if session.receive():
                        self.finish_statement(sides[session])
                continue
            blocked = [side for side in sides.values() if self.is_blocked(side)]
            if len(blocked) == len(sides) == 1:
                return
            if len(blocked) == 2 and isinstance(self.server, PostgresServer):
                # PostgreSQL leaves a cycle until deadlock_timeout, whereas MySQL ends it at once.
                for side in blocked:
                    self.results[self.pending[side]]["waited"] = True
            pause_s = 0.001
            expect(time.monotonic() < deadline, "a statement neither ends nor waits for a lock")

    # --- Redis and locks ---

    def format_key_name(self, move: Json) -> str:
        return str(self.get_step(move)["name"]) + (f":{move['key']}" if "key" in move else "")

    def set_key(self, key: str, value: object, if_absent: bool, ttl_ns: int) -> bool:
        if not self.get_redis().call("SET", key, value, *["NX"] * if_absent, *["PX", ttl_ns // TTL_UNIT_NS] * bool(ttl_ns)):
            return False
        self.expiry_ns.pop(key, None)
        if ttl_ns:
            self.expiry_ns[key] = self.now_ns + ttl_ns
        return True

    def run_redis_command(self, move: Json) -> int | None:
        step, key = self.get_step(move), self.format_key_name(move)
        if step["verb"] == "set":
            return int(self.set_key(key, move["operand"], "nx" in step["flags"], step["options"].get("ttl", 0)))
        expect(step["verb"] in ("get", "delete"), f"the replay does not know `{step['verb']}`")
        reply = self.get_redis().call("GET" if step["verb"] == "get" else "DEL", key)
        return None if reply is None else int(reply)

    def try_lock_step(self, move: Json) -> bool:
        """Returns whether the `lock` or `unlock` has completed."""
        side, step, key = move["move"], self.get_step(move), self.format_key_name(move)
        if "target" not in step:
            lock = (move["process"], key)
            holder = self.local_locks.setdefault(lock, side) if step["verb"] == "lock" else self.local_locks.pop(lock)
            return bool(holder == side)
        self.lock_keys.add(key)
        if step["verb"] == "lock":
            return self.set_key(key, side, True, step["options"].get("lease", 0))
        self.get_redis().call("EVAL", UNLOCK_SCRIPT, 1, key, side)
        return True

    def retry_locks(self) -> None:
        for side, index in reversed(list(self.pending.items())):
            if is_statement(self.get_step(self.moves[index])):
                continue
            if self.try_lock_step(self.moves[index]):
                self.record_move_result(side)
            else:
                self.results[index]["waited"] = True

    def advance_clock(self, duration_ns: int) -> None:
        """Redis cannot follow the lab's clock, so a key is expired by a command when its simulated time is over."""
        end_ns = self.now_ns + duration_ns
        while due := [(time_ns, key) for key, time_ns in self.expiry_ns.items() if time_ns <= end_ns]:
            self.now_ns, key = min(due)
            del self.expiry_ns[key]
            self.has_expired_key |= bool(self.get_redis().call("PEXPIRE", key, 0))
            self.retry_locks()
        self.now_ns = end_ns

    # --- Moves ---

    def start_line(self, move: Json) -> None:
        side, step = move["move"], self.get_step(move)
        if move["status"] == "skipped":
            return
        if step["class"] == "local":
            if step["verb"] == "assign":
                self.variables[side][self.get_line(move)["variable"]] = move.get("result")
            return
        options = SUPPORTED_OPTIONS | ({"wait"} if is_named_lock(step) else set())
        if step["class"] not in ("sql", "redis", "lock") or set(step["flags"]) - SUPPORTED_FLAGS or set(step["options"]) - options:
            raise Failure(f"the replay does not know this step: {move['text']}")
        self.pending[side] = len(self.moves) - 1
        self.results[self.pending[side]] = {"waited": False, "ended_at": None}
        if is_statement(step):
            self.send_statement(move)
        elif step["class"] == "redis":
            self.record_move_result(side, result=self.run_redis_command(move))

    def play_move(self, move: Json) -> None:
        self.moves.append(move)
        if "line" in move:
            self.start_line(move)
        for side in move["killed"]:
            if side in self.pending:
                expect(self.get_step(self.moves[self.pending[side]])["class"] == "lock", "the replay cannot kill a request during a statement")
                self.record_move_result(side)
            self.roll_back(side)
        self.wait_for_statements()
        self.retry_locks()
        for index in self.pending.values():
            self.results[index]["waited"] = True
        self.advance_clock(move["duration"])

    def mask_lock_tokens(self, data: Json) -> Json:
        """The lab and the replay choose different tokens, so only a lock's existence is compared."""
        rows = {table: sorted(rows) for table, rows in data["rows"].items()}
        return {"rows": rows, "keys": {key: "locked" if key in self.lock_keys else int(value) for key, value in data["keys"].items()}}

    def read_data(self) -> Json:
        keys = {key: self.get_redis().call("GET", key) for key in self.get_redis().call("KEYS", "*")} if self.uses_redis else {}
        return self.mask_lock_tokens({"rows": self.tables.read_rows(), "keys": keys})
