"""Hosts and disks that can lose power. They live in namespaces that end with the Workspace, and creating them needs root."""
import ctypes
import os
import socket
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import TypeVar

from workspace import Process, Workspace, expect, expect_match

# No interface leads out of the namespaces, so these addresses never reach a real network.
SUBNET = "192.0.2"
CLONE_NEWNET = 0x40000000
T = TypeVar("T")


class Namespace:
    """`kind` is "net" or "mount". A command that is prefixed with `wrapper` runs inside."""

    def __init__(self, workspace: Workspace, kind: str) -> None:
        expect(os.geteuid() == 0, "this comparison creates namespaces, so it needs root")
        self.workspace = workspace
        holder = workspace.start("unshare", f"--{kind}", "sh", "-c", "echo ready; exec sleep infinity")
        workspace.wait_for_output(holder, "^ready$")
        self.pid = holder.popen.pid
        self.wrapper = ("nsenter", f"--{kind}", f"--target={self.pid}")

    def run(self, *command: object, answer: str = "", status: int | None = 0) -> str:
        return self.workspace.run(*self.wrapper, *command, answer=answer, status=status)

    def ip(self, *commands: str) -> None:
        self.run("ip", "-batch", "-", answer="\n".join([*commands, ""]))

    def call_inside(self, function: Callable[[], T]) -> T:
        """Calls `function` on a thread in this network namespace, where the sockets and threads that it creates stay."""
        def enter_and_call() -> T:
            with open(f"/proc/{self.pid}/ns/net") as namespace:
                expect(ctypes.CDLL(None).setns(namespace.fileno(), CLONE_NEWNET) == 0, "cannot enter the network namespace")
            return function()

        with ThreadPoolExecutor(1) as thread:
            return thread.submit(enter_and_call).result()


class Network(Namespace):
    """A switch that connects only its own hosts."""

    def __init__(self, workspace: Workspace) -> None:
        super().__init__(workspace, "net")
        self._addresses = 0
        self.ip("link add name switch up type bridge mcast_snooping 0")

    def new_address(self) -> str:
        self._addresses += 1
        return f"{SUBNET}.{self._addresses}"


class Host(Namespace):
    def __init__(self, network: Network, address: str = "") -> None:
        super().__init__(network.workspace, "net")
        self.network = network
        self.address = address or network.new_address()
        self.switch_port = f"port{self.pid}"
        self._processes: list[Process] = []
        network.ip(f"link add name {self.switch_port} up master switch type veth peer name eth0 netns {self.pid}")
        self.ip("link set lo up", f"address add {self.address}/24 dev eth0", "link set eth0 up")

    def start(self, *command: object) -> Process:
        return self.adopt(self.workspace.start(*self.wrapper, *command))

    def adopt(self, process: Process) -> Process:
        """Makes a power cut end a process that was started with `wrapper`."""
        self._processes.append(process)
        return process

    def connect(self, address: tuple[str, int], timeout_s: float) -> socket.socket:
        return self.call_inside(lambda: socket.create_connection(address, timeout_s))

    def cut_link(self, other: "Host") -> None:
        """Sends the packets for `other` to a hardware address that does not exist, so that they vanish without an error."""
        self.ip(f"neighbor replace {other.address} lladdr 02:00:00:00:00:01 dev eth0 nud permanent")

    def heal_link(self, other: "Host") -> None:
        self.ip(f"neighbor delete {other.address} dev eth0")

    def cut_power(self) -> None:
        """Unplugs the host before its programs end, so that no peer receives a FIN or a reset."""
        self.network.ip(f"link set {self.switch_port} nomaster")
        for process in self._processes:
            process.kill()

    def restore_power(self) -> None:
        """As after a boot, the host has only its own address, and runs no program."""
        self.ip("address flush dev eth0", f"address add {self.address}/24 dev eth0")
        self.network.ip(f"link set {self.switch_port} master switch")

    def reboot(self) -> "Host":
        """Returns a host with the same addresses. Unlike after restore_power(), its kernel has none of the former connections."""
        host = Host(self.network, self.address)
        hardware_address = expect_match(r"link/ether (\S+)", self.run("ip", "link", "show", "eth0"))[1]
        host.ip(f"link set eth0 address {hardware_address}")
        return host


class Disk(Namespace):
    """An ext4 file system in an image file, which programs inside the namespace find at `folder`."""

    def __init__(self, workspace: Workspace) -> None:
        super().__init__(workspace, "mount")
        self.folder = workspace.folder / f"disk-{self.pid}"
        self.folder.mkdir()
        # The image is in memory, so that the speed of this machine's own disk does not matter.
        memory = self.folder.with_suffix(".memory")
        self.run("mount", "--mkdir", "-t", "tmpfs", "tmpfs", memory)
        self._image = memory / "image"
        self.run("mkfs.ext4", "-q", "-E", "lazy_itable_init=0,lazy_journal_init=0", self._image, "1G")
        self.run("mount", "-o", "loop", self._image, self.folder)

    def seen_from_outside(self, path: Path) -> Path:
        return Path(f"/proc/{self.pid}/root{path}")

    def cut_power(self) -> None:
        """Mounts a copy of the image instead, which lacks whatever was only in the page cache. Kill the writers first."""
        survivor = self._image.with_name(f"{self._image.name}.copy")

        def copy_undisturbed() -> bool:
            image = self.seen_from_outside(self._image)
            modified = image.stat().st_mtime_ns
            self.run("cp", "--sparse=always", self._image, survivor)
            return image.stat().st_mtime_ns == modified

        self.workspace.wait(copy_undisturbed, "a copy of the disk during which the kernel wrote nothing")
        self._image = survivor
        self.run("mount", "-o", "loop", survivor, self.folder)
