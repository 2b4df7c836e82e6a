"""Observes the chat's JVM from outside, through /proc and its logs, so that a stalled server can still be read."""
import http.client
import os
import re
import subprocess
import time
from dataclasses import dataclass
from pathlib import Path

from users import LOOPBACK

CORES = 2
TICKS_PER_S = os.sysconf("SC_CLK_TCK")
PAUSE = re.compile(r"Pause (\w+).* \d+M->(\d+)M\(\d+M\) ([0-9.]+)ms$", re.MULTILINE)
POOL_PENDING = re.compile(r"^hikaricp_connections_pending\S* (\S+)$", re.MULTILINE)


@dataclass(frozen=True)
class Counters:
    """Running totals, of which a window takes the difference."""
    at_s: float
    cores_busy_s: float
    server_cpu_s: float
    generator_cpu_s: float
    gc_paused_s: float
    full_gcs: int


class Server:
    def __init__(self, folder: Path, pid: int) -> None:
        self.folder, self.pid = folder, pid
        self.cores = sorted(os.sched_getaffinity(0))[:CORES]
        self.shares_cores = len(os.sched_getaffinity(0)) <= CORES
        self.heap_after_gc_mib = 0

    def owns_port(self, port: int) -> bool:
        listeners = subprocess.run(["ss", "-Hltnp", f"sport = :{port}"], capture_output=True, text=True, check=True).stdout
        return f"pid={self.pid}," in listeners

    def pin(self) -> None:
        """Confines the server to its cores, and moves the load generator to any others."""
        cores = ",".join(map(str, self.cores))
        subprocess.run(["taskset", "--all-tasks", "--pid", "--cpu-list", cores, str(self.pid)], stdout=subprocess.DEVNULL, check=True)
        if not self.shares_cores:
            os.sched_setaffinity(0, os.sched_getaffinity(0) - set(self.cores))

    def read_stat(self) -> list[str]:
        """Returns the fields of /proc/PID/stat from the state on, or nothing once the process is gone."""
        try:
            return Path(f"/proc/{self.pid}/stat").read_text().rpartition(")")[2].split()
        except OSError:
            return []

    def is_running(self) -> bool:
        return self.read_stat()[:1] not in ([], ["Z"])

    def has_logged(self, text: str) -> bool:
        return text in (self.folder / "chat-1.log").read_text(errors="replace")

    def waits_for_database(self, port: int) -> bool:
        """This is the only question that the server has to answer itself."""
        connection = http.client.HTTPConnection(LOOPBACK, port, timeout=5)
        try:
            connection.request("GET", "/actuator/prometheus")
            pending = POOL_PENDING.search(connection.getresponse().read().decode())
        except (OSError, http.client.HTTPException):
            return False
        finally:
            connection.close()
        return pending is not None and float(pending[1]) > 0

    def read_counters(self) -> Counters:
        pauses = PAUSE.findall((self.folder / "chat-1/gc.log").read_text())
        # The last collections include those that freed the old generation.
        self.heap_after_gc_mib = min((int(after) for _, after, _ in pauses[-3:]), default=0)
        return Counters(time.monotonic(), self.read_cores_busy_s(), sum(map(int, self.read_stat()[11:13])) / TICKS_PER_S, time.process_time(),
                        sum(float(ms) for _, _, ms in pauses) / 1000, sum(kind == "Full" for kind, _, _ in pauses))

    def read_cores_busy_s(self) -> float:
        names = {f"cpu{core}" for core in self.cores}
        ticks = 0
        for name, *fields in map(str.split, Path("/proc/stat").read_text().splitlines()):
            if name in names:
                user, nice, system, _idle, _iowait, irq, softirq, steal = map(int, fields[:8])
                ticks += user + nice + system + irq + softirq + steal
        return ticks / TICKS_PER_S
