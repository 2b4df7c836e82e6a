"""Starts real Redis servers and Sentinels in a Workspace."""
import re
import shlex
import socket
from contextlib import suppress

from workspace import LOOPBACK, TIMEOUT_S, Workspace, expect, expect_equal


class Redis:
    """`config` has the lines of redis.conf. `wrapper` is a command that runs the server, such as strace."""

    def __init__(self, workspace: Workspace, *config: str, sentinel: bool = False, wrapper: tuple[str, ...] = ()) -> None:
        self.workspace = workspace
        self.port = workspace.port()
        self.address = f"{LOOPBACK}:{self.port}"
        self.data = workspace.folder / f"redis-{self.port}"
        self.data.mkdir()
        base = [f"bind {LOOPBACK}", f"port {self.port}", f'dir "{self.data}"']
        if not sentinel:
            base += ["repl-diskless-sync-delay 0", "enable-debug-command local"]
        self.config = workspace.write(f"redis-{self.port}.conf", "\n".join([*base, *config, ""]))
        self._command = [*wrapper, "redis-server", str(self.config), *(["--sentinel"] if sentinel else [])]
        self.start()

    def start(self) -> None:
        self.process = self.workspace.serve(self.port, *self._command)
        self.workspace.wait(lambda: not self.attempt("PING").startswith("LOADING"), "Redis to load its data", self.process)

    def crash_and_restart(self) -> None:
        # On a busy disk, Redis postpones writing its AOF buffer for up to 2 s, and a crash would lose those writes.
        if self.info("aof_enabled") == "1":
            self.wait_for(aof_buffer_length=0)
        self.process.kill()
        self.start()

    def attempt(self, command: str, status: int | None = None) -> str:
        """Returns the reply, which may be an error message."""
        return self.workspace.run("redis-cli", "-e", "-h", LOOPBACK, "-p", self.port, *shlex.split(command), status=status).strip()

    def call(self, command: str) -> str:
        return self.attempt(command, status=0)

    def _read_info(self) -> str:
        """Returns an empty string if Redis closed the connection first."""
        # The checks poll INFO, and starting redis-cli each time would take most of their CPU time.
        with suppress(ConnectionResetError, BrokenPipeError):
            with socket.create_connection((LOOPBACK, self.port), TIMEOUT_S) as connection, connection.makefile("rb") as reply:
                connection.sendall(b"INFO everything\r\n")
                if header := reply.readline():
                    expect(header.startswith(b"$"), f"INFO returned {header!r}")
                    return reply.read(int(header[1:])).decode()
        return ""

    def info(self, name: str) -> str:
        # Sentinel disconnects every client of a server whose role it changes, so a read may have to be repeated.
        match = re.search(rf"^{name}:(.*)\r", self.workspace.wait(self._read_info, "a reply to INFO"), re.MULTILINE)
        return match[1] if match else ""

    def keys(self) -> int:
        return int(self.call("DBSIZE"))

    def write(self, prefix: str, count: int) -> None:
        """Sends each write after the previous reply."""
        replies = self.workspace.run("redis-cli", "-h", LOOPBACK, "-p", self.port, answer="".join(f"SET {prefix}:{i} 1\n" for i in range(count)))
        expect_equal(replies.split(), ["OK"] * count, "the replies to SET")

    def wait_for(self, **fields: object) -> None:
        """Waits until these fields of INFO have these values."""
        for name, value in fields.items():
            self.workspace.wait(lambda: self.info(name) == str(value), f"{name}:{value}", self.process)

    def wait_for_rewrite(self) -> None:
        self.wait_for(aof_rewrite_scheduled=0, aof_rewrite_in_progress=0, aof_last_bgrewrite_status="ok")

    def add_replica(self, *config: str) -> "Redis":
        replica = Redis(self.workspace, f"replicaof {LOOPBACK} {self.port}", *config)
        replica.wait_for(master_link_status="up")
        # After a full synchronization, the master streams writes only once the replica has acknowledged an offset.
        self.call("PUBLISH replication started")
        offset = int(self.info("master_repl_offset"))
        self.workspace.wait(lambda: int(replica.info("slave_repl_offset")) >= offset, "the replica to catch up")
        return replica

    def shell(self, block: str, placeholders: dict[str, object] | None = None, status: int = 0) -> str:
        """Runs a shell block in which redis-cli connects to this server by default, and fails on an error reply."""
        client = f'redis-cli() {{ command redis-cli -e -h {LOOPBACK} -p {self.port} "$@"; }}\n'
        return self.workspace.shell(client + self.workspace.fill(block, placeholders), status=status)

    def inspect(self, block: str, placeholders: dict[str, object] | None = None) -> str:
        """Runs a block that the lesson calls safe in production, and checks that it changes no setting and no data."""

        def state() -> list[str]:
            return sorted(self.call("CONFIG GET *").splitlines()) + [self.call("DEBUG DIGEST"), self.config.read_text()]

        before = state()
        output = self.shell(block, placeholders)
        expect(state() == before, "the block changed the settings or the data")
        return output
