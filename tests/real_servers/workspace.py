"""A temporary folder with loopback ports and real processes, all of which end with it."""
import contextlib
import os
import re
import shutil
import signal
import socket
import subprocess
import tempfile
import threading
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any, TypeVar

from lessons import ROOT

T = TypeVar("T")
SERVERS = Path(os.environ.get("OUTAGE_SERVERS", ROOT / "build/servers")).resolve()
LOOPBACK = "127.0.0.1"
# Only a failure waits this long, so the limit can allow for an overloaded machine.
TIMEOUT_S = 180.0


class Failure(Exception):
    """A program did not do what the lesson says."""


def expect(condition: object, message: str) -> None:
    if not condition:
        raise Failure(message)


def expect_equal(actual: object, expected: object, what: str) -> None:
    expect(actual == expected, f"{what}: expected {expected!r}, got {actual!r}")


def expect_match(pattern: str, output: str) -> re.Match[str]:
    match = re.search(pattern, output, re.MULTILINE)
    if not match:
        raise Failure(f"expected /{pattern}/ in:\n{output[-3000:]}")
    return match


class Process:
    """A running program. Its standard output and error go to the file `log`."""

    def __init__(self, popen: subprocess.Popen[bytes], log: Path) -> None:
        self.popen = popen
        self.log = log

    def output(self) -> str:
        return self.log.read_text(errors="replace")

    def running(self) -> bool:
        return self.popen.poll() is None

    def kill(self) -> None:
        self.popen.kill()
        self.popen.wait()

    def stop(self) -> None:
        self.popen.terminate()
        self.popen.wait(TIMEOUT_S)

    def pause(self) -> None:
        """Sends SIGSTOP, and waits, because the other threads keep running until one thread has taken the signal."""
        self.popen.send_signal(signal.SIGSTOP)
        if self.running():
            os.waitid(os.P_PID, self.popen.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)
        if not self.running():
            raise Failure(f"the program ended before its pause:\n{self.output()[-3000:]}")

    def resume(self) -> None:
        self.popen.send_signal(signal.SIGCONT)

    def write(self, text: str) -> None:
        assert self.popen.stdin
        self.popen.stdin.write(text.encode())


class Workspace(contextlib.ExitStack):
    """Use it in a `with` statement. `parent` is a longer-lived workspace that holds the shared servers."""

    def __init__(self, parent: "Workspace | None" = None) -> None:
        super().__init__()
        self.parent = parent
        self.folder: Path = Path(tempfile.mkdtemp(prefix="advice-", dir=parent.folder if parent else None))
        # PostgreSQL runs as another user if this one is root, and must be able to reach its own folder.
        self.folder.chmod(0o711)
        self.callback(shutil.rmtree, self.folder, ignore_errors=True)
        self.ports: set[int] = set()
        self._processes: list[Process] = []
        self._servers: dict[object, Any] = {}
        self._lock = threading.RLock()
        self._interrupted: threading.Event = parent._interrupted if parent else threading.Event()
        # The user's own settings, such as a proxy or PGHOST, must not redirect a program.
        self.environment = {"PATH": f"{SERVERS}/bin:{os.environ['PATH']}:/usr/sbin:/sbin", "HOME": str(self.folder), "LC_ALL": "C.UTF-8"}
        # Every process joins the group of this shell, which kills the group when its input closes. That also happens if we are killed.
        self._group = subprocess.Popen(["sh", "-c", "read line; kill -KILL 0"], stdin=subprocess.PIPE, process_group=0)
        self.callback(self._kill_all)

    def _kill_all(self) -> None:
        self._group.communicate()
        for process in self._processes:
            process.kill()
            if process.popen.stdin:
                process.popen.stdin.close()

    def interrupt(self) -> None:
        """Makes every wait in this workspace and its children fail, so that their threads clean up and end."""
        self._interrupted.set()

    def shared(self, server: Callable[["Workspace"], T]) -> T:
        """Returns the one result of `server` that all checks share, and calls it on first use."""
        if self.parent:
            return self.parent.shared(server)
        with self._lock:
            if server not in self._servers:
                self._servers[server] = server(self)
            result: T = self._servers[server]
            return result

    def port(self) -> int:
        """Reserves a port. A server can bind it with SO_REUSEADDR, but the kernel gives it to nobody else, even during a restart."""
        holder = self.enter_context(socket.socket())
        holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        holder.bind((LOOPBACK, 0))
        port: int = holder.getsockname()[1]
        self.ports.add(port)
        return port

    def connect(self, port: int, source: str = LOOPBACK) -> socket.socket:
        return self.enter_context(socket.create_connection((LOOPBACK, port), TIMEOUT_S, (source, 0)))

    def write(self, name: str, text: str) -> Path:
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        return path

    def start(self, *command: object, **options: Any) -> Process:
        """`options` are those of subprocess.Popen."""
        expect(not self._interrupted.is_set(), "interrupted")
        descriptor, log = tempfile.mkstemp(".log", Path(str(command[0])).name + "-", self.folder)
        options = {"stdin": subprocess.DEVNULL, "cwd": self.folder, "env": self.environment, **options}
        with open(descriptor, "wb") as output:
            popen = subprocess.Popen(list(map(str, command)), bufsize=0, stdout=output, stderr=output, process_group=self._group.pid, **options)
        process = Process(popen, Path(log))
        self._processes.append(process)
        return process

    def serve(self, port: int, *command: object, **options: Any) -> Process:
        """Starts a server and waits until it listens."""
        process = self.start(*command, **options)

        def listens() -> bool:
            with socket.socket() as probe:
                return probe.connect_ex((LOOPBACK, port)) == 0

        self.wait(listens, f"{command[0]} to listen", process)
        return process

    def run(self, *command: object, answer: str = "", status: int | None = 0, **options: Any) -> str:
        """Runs a program with `answer` as its input, and returns its output. A `status` of None accepts any exit status."""
        with tempfile.TemporaryFile("w+", dir=self.folder) as stdin:
            stdin.write(answer)
            stdin.seek(0)
            process = self.start(*command, stdin=stdin, **options)
        self.wait(lambda: not process.running(), f"{command} to end")
        code = process.popen.returncode
        expect(status in (None, code), f"{' '.join(map(str, command))[-600:]}\nexited with {code}:\n{process.output()[-3000:]}")
        return process.output()

    def shell(self, script: str, answer: str = "", status: int | None = 0) -> str:
        """Runs a shell block, which stops at the first command that fails."""
        return self.run("bash", "-e", "-o", "pipefail", "-c", script, answer=answer, status=status)

    def fill(self, text: str, placeholders: dict[str, object] | None = None) -> str:
        """Replaces the placeholders of a block, and rejects a block that still names an address outside this workspace."""
        for placeholder, value in (placeholders or {}).items():
            expect(placeholder in text, f"the advice no longer has the placeholder `{placeholder}`")
            text = text.replace(placeholder, str(value))
        rest = text
        for port in self.ports:
            rest = re.sub(rf"(http://)?{re.escape(LOOPBACK)}:{port}\b|-p {port}\b", "", rest)
        if address := re.search(r"[\w.-]+:\d+|\d+(\.\d+){3}|localhost|(?<!proxy_pass )\b[a-z]+://\S+|redis-cli.* -[hpsu] \S+", rest):
            raise Failure(f"the advice names `{address[0]}`, which needs a placeholder in its check")
        return text

    def wait(self, condition: Callable[[], T | None], what: str, process: Process | None = None, timeout_s: float = TIMEOUT_S) -> T:
        """Returns the first true value of `condition`. It fails at once if `process` ends before that."""
        deadline = time.monotonic() + timeout_s
        pause_s = 0.002
        while True:
            ended = process and not process.running()
            if value := condition():
                return value
            if ended or time.monotonic() > deadline:
                raise Failure(f"gave up waiting for {what}" + (f":\n{process.output()[-3000:]}" if process else ""))
            self.sleep(pause_s)
            pause_s = min(pause_s * 1.5, 0.2)

    def wait_for_output(self, process: Process, pattern: str) -> re.Match[str]:
        return self.wait(lambda: re.search(pattern, process.output(), re.MULTILINE), f"/{pattern}/", process)

    def sleep(self, seconds: float) -> None:
        expect(not self._interrupted.wait(seconds), "interrupted")
