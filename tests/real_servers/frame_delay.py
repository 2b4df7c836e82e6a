"""Delays a host's Ethernet frames through two TAP devices, because not every kernel has netem."""
import collections
import fcntl
import os
import select
import struct
import threading
import time

from hosts import Host

TUNSETIFF = 0x400454CA
IFF_TAP_NO_PI = 0x1002
POLL_S = 0.2


def open_tap(name: str) -> int:
    descriptor = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(descriptor, TUNSETIFF, struct.pack("16sH22x", name.encode(), IFF_TAP_NO_PI))
    return descriptor


class FrameDelay:
    """Sits between the host and its switch. `one_way_s` may be changed at any time."""

    def __init__(self, host: Host) -> None:
        self.one_way_s = 0.0
        near, far, bridge = (f"{name}{host.pid}" for name in ("near", "far", "delay"))
        first, second = host.network.call_inside(lambda: (open_tap(near), open_tap(far)))
        self._peers = {first: second, second: first}
        host.network.ip(f"link add name {bridge} up type bridge mcast_snooping 0", f"link set {far} up master {bridge}",
                        f"link set {near} up master switch", f"link set {host.switch_port} master {bridge}")

        self._is_closed = False
        self._thread = threading.Thread(target=self._forward)
        self._thread.start()
        host.workspace.callback(self._close)

    def _forward(self) -> None:
        in_transit: collections.deque[tuple[float, int, bytes]] = collections.deque()
        taps = select.poll()
        for tap in self._peers:
            taps.register(tap, select.POLLIN)

        while not self._is_closed:
            pause_s = max(0, in_transit[0][0] - time.monotonic()) if in_transit else POLL_S
            for tap, _ in taps.poll(pause_s * 1000):
                in_transit.append((time.monotonic() + self.one_way_s, self._peers[tap], os.read(tap, 65536)))
            while in_transit and in_transit[0][0] <= time.monotonic():
                os.write(*in_transit.popleft()[1:])

    def _close(self) -> None:
        self._is_closed = True
        self._thread.join()
        for tap in self._peers:
            os.close(tap)
