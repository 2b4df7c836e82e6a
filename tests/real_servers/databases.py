"""Starts real MySQL and PostgreSQL servers in a Workspace, and talks to them through their own command-line clients."""
import getpass
import itertools
import os
import pwd
import re
import shutil
import signal
import subprocess
import tempfile
from pathlib import Path
from typing import Any

from workspace import LOOPBACK, SERVERS, Process, Workspace, expect

END = "end_of_reply"


class Session:
    """One connection. Replies are tab-separated text with a header line. `send` and `receive` let a statement block meanwhile."""

    def __init__(self, workspace: Workspace, client: Process, print_end: str) -> None:
        self.workspace = workspace
        self.client = client
        self._print_end = print_end
        self._offset = 0

    def send(self, sql: str) -> None:
        self.client.write(f"{sql.rstrip().rstrip(';')};\n{self._print_end}\n")

    def _reply(self) -> re.Match[str] | None:
        return re.compile(rf"(.*?){END}\n\n", re.DOTALL).match(self.client.output(), self._offset)

    def has_reply(self) -> bool:
        return self._reply() is not None

    def receive(self) -> str:
        """Returns the reply to the oldest `send`, which may be an error message."""
        reply = self.workspace.wait(self._reply, "the database to reply", self.client)
        self._offset = reply.end()
        return reply[1]

    def attempt(self, sql: str) -> str:
        self.send(sql)
        return self.receive()

    def run(self, sql: str) -> str:
        reply = self.attempt(sql)
        expect(not re.search(r"^(psql:\S* )?ERROR", reply, re.MULTILINE), f"{sql}\nfailed:\n{reply}")
        return reply

    def rows(self, sql: str) -> list[dict[str, str]]:
        lines = [line.split("\t") for line in self.run(sql).splitlines()]
        return [dict(zip(lines[0], line)) for line in lines[1:]]

    def value(self, sql: str) -> str:
        """Returns the last column of the last row, or "" without a row."""
        rows = self.rows(sql)
        return list(rows[-1].values())[-1] if rows else ""


def initialize_mysql(workspace: Workspace) -> Path:
    """Returns a new data folder. Creating it takes seconds, so each server starts from a copy."""
    data = workspace.folder / "mysql-template"
    workspace.run("mysql-initialize", data)
    # Without this file, each server generates its own UUID, which replication requires.
    (data / "auto.cnf").unlink(missing_ok=True)
    return data


class MySql:
    """MySQL 8.4. `options` are those of mysqld."""

    def __init__(self, workspace: Workspace, *options: str) -> None:
        self.workspace = workspace
        self.port = workspace.port()
        self._numbers = itertools.count(1)
        data = Path(tempfile.mkdtemp(prefix="mysql-", dir=workspace.folder))
        shutil.copytree(workspace.shared(initialize_mysql), data, dirs_exist_ok=True)
        self.process = workspace.start(
            *("mysqld", "--no-defaults", f"--user={getpass.getuser()}", f"--datadir={data}", f"--tmpdir={data}", "--socket=mysql.sock"),
            *(f"--bind-address={LOOPBACK}", f"--port={self.port}", f"--server-id={self.port}", "--loose-mysqlx=OFF", "--log-bin=binlog"),
            *("--secure-file-priv=", "--performance-schema=OFF", "--innodb-buffer-pool-size=32M", *options),
        )
        workspace.wait_for_output(self.process, "ready for connections")

    def session(self, workspace: Workspace | None = None, database: str = "mysql") -> Session:
        """The connection ends with `workspace`, which is the server's own by default."""
        workspace = workspace or self.workspace
        command = ["mysql", "--no-defaults", "--protocol=TCP", f"--host={LOOPBACK}", f"--port={self.port}", "--user=root"]
        client = workspace.start(*command, "--batch", "--unbuffered", "--force", "--skip-reconnect", database, stdin=subprocess.PIPE)
        return Session(workspace, client, f"SELECT '' AS {END};")

    def sessions(self, workspace: Workspace, count: int) -> list[Session]:
        """Returns connections to a new, empty database."""
        database = f"test{next(self._numbers)}"
        self.session(workspace).run(f"CREATE DATABASE {database}")
        return [self.session(workspace, database) for _ in range(count)]


class PostgreSql:
    """PostgreSQL 15. With `primary`, it is a streaming replica of that server."""

    def __init__(self, workspace: Workspace, primary: "PostgreSql | None" = None) -> None:
        self.workspace = workspace
        self.port = workspace.port()
        home = Path(tempfile.mkdtemp(prefix="postgresql-", dir=workspace.folder))
        root = SERVERS / "debian"
        options: dict[str, Any] = {"cwd": home}
        if os.geteuid() == 0:
            # PostgreSQL refuses to run as root, and another user may not be able to read the programs where they are.
            nobody = pwd.getpwnam("nobody")
            options |= {"user": nobody.pw_uid, "group": nobody.pw_gid, "extra_groups": []}
            for folder in ("usr/lib/postgresql", "usr/share/postgresql"):
                shutil.copytree(root / folder, home / folder, symlinks=True, ignore=shutil.ignore_patterns("bitcode", "man"))
            root = home
            workspace.run("chown", "-R", f"{nobody.pw_uid}:{nobody.pw_gid}", home)
        programs = (root / "usr/lib/postgresql/current/bin").resolve()
        if primary:
            source = ["-h", LOOPBACK, "-p", str(primary.port), "-U", "postgres"]
            workspace.run(programs / "pg_basebackup", *source, "-D", "data", "--write-recovery-conf", "--checkpoint=fast", "--no-sync", **options)
        else:
            workspace.run(programs / "initdb", "-D", "data", "-U", "postgres", "--auth=trust", "--no-sync", **options)
        # With mmap, a killed server leaves no files in /dev/shm.
        settings = ["--unix_socket_directories=", "--dynamic_shared_memory_type=mmap", "--jit=off"]
        self.process = workspace.start(programs / "postgres", "-D", "data", "-h", LOOPBACK, "-p", self.port, *settings, **options)
        workspace.callback(self._shut_down)
        workspace.wait_for_output(self.process, "ready to accept (read-only )?connections")

    def _shut_down(self) -> None:
        """The backends leave our process group, so the server must end them. SIGQUIT is its immediate shutdown."""
        self.process.popen.send_signal(signal.SIGQUIT)
        self.process.popen.wait()

    def session(self, workspace: Workspace | None = None) -> Session:
        """The connection ends with `workspace`, which is the server's own by default."""
        workspace = workspace or self.workspace
        command = ["psql", "--no-psqlrc", "-h", LOOPBACK, "-p", str(self.port), "-U", "postgres"]
        client = workspace.start(*command, "--quiet", "--no-align", "--field-separator=\t", "--pset=footer=off", stdin=subprocess.PIPE)
        return Session(workspace, client, f"\\echo {END}\n\\echo")
