"""Runs examples/chat/start as an ordinary user, in a network namespace that has only loopback."""
import os
import pty
import shutil
import signal
import socket
import subprocess

from chat_site import CHATS, EXAMPLE, PORTS, copy_modules
from chat_users import Load, Users
from hosts import Namespace
from lessons import ROOT
from workspace import LOOPBACK, SERVERS, Process, Workspace, expect, expect_equal, expect_match

NOBODY = 65534
AS_NOBODY = ("setpriv", f"--reuid={NOBODY}", f"--regid={NOBODY}", "--clear-groups")


class Checkout:
    def __init__(self, workspace: Workspace) -> None:
        self.workspace = workspace
        self.folder = workspace.folder / "my checkout"
        shutil.copytree(EXAMPLE, self.folder / "examples/chat")
        shutil.copytree(ROOT / "setup", self.folder / "setup")
        servers = self.folder / "build/servers"
        servers.mkdir(parents=True)
        workspace.run("chown", "-R", f"{NOBODY}:{NOBODY}", self.folder)

        # The namespace cannot download anything, so it borrows the installed servers.
        self.mounts = Namespace(workspace, "mount")
        self.mounts.run("mount", "--bind", SERVERS, servers)
        self.mounts.run("mount", "-t", "tmpfs", "tmpfs", servers / "bin")
        self.host = Namespace(workspace, "net")
        self.host.ip("link set lo up")

    def start(self, command: str = "start", *arguments: str) -> Process:
        """Runs the command on a new terminal, whose closing also ends it if the test fails."""
        self.keyboard, terminal = pty.openpty()
        self.workspace.callback(os.close, self.keyboard)
        self.workspace.callback(os.close, terminal)
        return self.workspace.start(*self.host.wrapper, *self.mounts.wrapper, "setsid", "--ctty", "env", "--default-signal",
                                    *AS_NOBODY, self.folder / "examples/chat" / command, *arguments, stdin=terminal)

    def serve(self, name: str) -> Process:
        return self.workspace.start(*self.host.wrapper, *self.mounts.wrapper, *AS_NOBODY, self.folder / "examples/chat/serve", name)

    def pid(self, name: str) -> int:
        return int((self.folder / f"build/chat/{name}/pid").read_text())

    def kill(self, name: str) -> None:
        os.kill(self.pid(name), signal.SIGKILL)
        self.workspace.wait(lambda: f"{LOOPBACK}:{PORTS[name]}" not in self.listeners(), f"{name} to release its port", timeout_s=20)

    def press_ctrl_c(self, command: Process) -> None:
        os.write(self.keyboard, b"\x03")
        self.workspace.wait(lambda: not command.running(), "Ctrl-C to end the command")
        expect_equal(command.popen.returncode, 0, "the status after Ctrl-C")
        self.expect_no_processes()

    def expect_no_processes(self) -> None:
        left = subprocess.run(["pgrep", "-a", "-u", str(NOBODY), "--ns", str(self.host.pid), "--nslist", "net"], capture_output=True, text=True)
        expect_equal((left.returncode, left.stdout), (1, ""), "the processes that remain")

    def listeners(self) -> set[str]:
        return {line.split()[3].replace(f"[::ffff:{LOOPBACK}]", LOOPBACK) for line in self.host.run("ss", "-Hltn").splitlines()}


def break_and_restore(checkout: Checkout) -> None:
    """Does what the README suggests, and leaves servers that Ctrl-C must still stop."""
    workspace, pid = checkout.workspace, checkout.pid("redis-2")
    workspace.wait_for_output(checkout.serve("redis-2"), "^redis-2 is already running")
    expect_equal(checkout.pid("redis-2"), pid, "the pid file of a server that was started twice")

    checkout.kill("redis-2")
    workspace.wait_for_output(checkout.serve("redis-2"), "Ready to accept connections")

    os.kill(checkout.pid("chat-1"), signal.SIGSTOP)
    for _ in CHATS:
        checkout.host.run("curl", "--silent", "--fail", "--max-time", 5, f"http://{LOOPBACK}:{PORTS['nginx']}/page.css")
    checkout.kill("nginx")


def check_start(workspace: Workspace) -> str:
    checkout = Checkout(workspace)
    workspace.write("mac/uname", "#!/bin/sh\necho Darwin\n").chmod(0o755)
    on_mac = workspace.run(checkout.folder / "examples/chat/start", status=2, env={"PATH": f"{workspace.folder}/mac:{os.environ['PATH']}"})
    expect_match("docker compose up", on_mac)

    with checkout.host.call_inside(lambda: socket.create_server((LOOPBACK, 8080))):
        command = checkout.start()
        workspace.wait(lambda: not command.running(), "the command to reject a used port")
        expect_match("^Port 8080 is in use", command.output())
        expect_equal(command.popen.returncode, 2, "the status for a used port")

    command = checkout.start()
    workspace.wait_for_output(command, "^Starting mysql")
    workspace.sleep(1)
    checkout.press_ctrl_c(command)

    modules = copy_modules(workspace)
    for stored in (0, 1):
        command = checkout.start()
        workspace.wait_for_output(command, "^Press Ctrl-C")
        expect_equal(checkout.listeners(), {f"{LOOPBACK}:{port}" for port in PORTS.values()}, "the listening sockets")

        users = Users(checkout.host, modules, Load(count=2, room_size=2, interval_s=3600))
        workspace.wait(lambda: len(users.events("shown")) == 2 * (stored + 1), "both users to see the stored messages and the new one")
        expect(users.events("pushed"), "nothing was pushed")
        users.process.kill()
        if not stored:
            break_and_restore(checkout)
        checkout.press_ctrl_c(command)
    return "it reports a used port, listens only on loopback, keeps its messages, and leaves no process after faults and Ctrl-C"
