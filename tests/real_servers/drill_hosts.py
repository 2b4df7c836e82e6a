"""Hosts with Debian's Redis, sshd and their own files, on which a drill's lines run exactly as they are typed."""
import re
import shutil
import subprocess
from pathlib import Path

from hosts import Host, Network
from workspace import SERVERS, Workspace

PROGRAMS = Path(__file__).resolve().parent / "drill_host"
PROMPT = re.compile(r"(?:\[exit (\d+)\]# |^(?:[\w.-]+:\d+(?:\[\d+\])?(?:\(TX\))?|not connected)> |\(type 'yes' to accept\): )\Z", re.MULTILINE)
# Only hosts of the same isolated network can reach sshd, so root needs no password.
FILES = {
    "etc/ssh/sshd_config": "HostKey /etc/ssh/key\nPermitRootLogin yes\nPermitEmptyPasswords yes\nPrintLastLog no\nSubsystem sftp internal-sftp\n",
    "etc/ssh/ssh_config": "StrictHostKeyChecking no\nUserKnownHostsFile /dev/null\nLogLevel ERROR\nKexAlgorithms ecdh-sha2-nistp256\n",
    "etc/nsswitch.conf": "passwd: files\ngroup: files\nhosts: files\n",
    "root/.profile": "stty -echo\nexport TERM=dumb\nPS1='[exit $?]# '\n",
    "var/log/lastlog": "",
    "var/log/redis/redis-server.log": "",
    "var/log/redis/redis-sentinel.log": "",
}


class DrillHost(Host):
    """`addresses` has the address of every host by name. Redis is installed, but not started.

    With `redis_prefix`, the host runs that build of Redis, and no sshd.
    """

    def __init__(self, network: Network, name: str, addresses: dict[str, str], redis_prefix: Path | None = None) -> None:
        super().__init__(network, addresses[name])
        self.name = name
        self._redis_prefix = redis_prefix
        self.root = self.workspace.folder / name
        self._install(addresses)
        self.boot()

    def _install(self, addresses: dict[str, str]) -> None:
        packaged = SERVERS / "debian/etc/redis"
        redis = (packaged / "redis.conf").read_text().replace("\nprotected-mode yes", "\nprotected-mode no")
        files = FILES | {
            "etc/passwd": "root::0:0::/root:/bin/bash\nsshd:*:1:1::/run/sshd:/bin/false\n" + self.workspace.run("getent", "passwd", "redis"),
            "etc/group": "root:*:0:\n" + self.workspace.run("getent", "group", "redis"),
            "etc/hosts": "127.0.0.1 localhost\n" + "".join(f"{address} {name}\n" for name, address in addresses.items()),
            "etc/redis/redis.conf": re.sub(r"(?m)^bind .*", "bind 0.0.0.0", redis),
            "etc/redis/sentinel.conf": re.sub(r"(?mi)^sentinel \S+ mymaster .*\n", "", (packaged / "sentinel.conf").read_text()),
        }
        for path, text in files.items():
            self.workspace.write(f"{self.name}/{path}", text)
        self.workspace.run("sh", "-ec", """mkdir -p var/lib/redis; mkdir -m 1777 tmp; ssh-keygen -q -t ecdsa -N '' -f etc/ssh/key
            chown -R redis: etc/redis var/*/redis; chmod 750 var/lib/redis; chmod 2770 etc/redis; chmod 640 etc/redis/*""", cwd=self.root)

    def boot(self) -> None:
        command = ["unshare", "--pid", "--mount", "--uts", "--kill-child", PROGRAMS / "boot", self.root, self.name, SERVERS]
        if self._redis_prefix:
            command.append(self._redis_prefix)
        self._init = self.start(*command)
        self.workspace.wait_for_output(self._init, "Server listening|Booted")

        first = self.workspace.run("pgrep", "-P", self._init.popen.pid).strip()
        self.login = ("nsenter", f"--target={first}", "--net", "--pid", "--mount", "--uts", "--root", "--wd",
                      "env", "PATH=/usr/local/bin:/redis/bin:/usr/bin:/bin", "HOME=/root")

    def is_up(self) -> bool:
        return self._init.running()

    def crash(self) -> None:
        """Kills every process, after which the host refuses connections."""
        self._init.kill()

    def destroy(self) -> None:
        self.crash()
        shutil.rmtree(self.root / "var/lib/redis")

    def shell(self, script: str, answer: str = "", status: int | None = 0) -> str:
        return self.workspace.run(*self.login, "bash", "-ec", script, answer=answer, status=status).replace("\r", "")


def create_hosts(workspace: Workspace, addresses: dict[str, str]) -> dict[str, DrillHost]:
    network = Network(workspace)
    return {name: DrillHost(network, name, addresses) for name in addresses}


class Terminal:
    """An interactive login, so that redis-cli's prompt, its confirmations and a further `ssh` behave as they do for a person."""

    def __init__(self, host: DrillHost) -> None:
        self.workspace = host.workspace
        self._process = self.workspace.start(*host.login, "ssh", "-tt", "localhost", stdin=subprocess.PIPE)
        self._read_until_prompt(0)

    def _read_until_prompt(self, start: int) -> tuple[str, int | None]:
        prompt = self.workspace.wait(lambda: PROMPT.search(self._process.output()[start:]), "a prompt", self._process)
        return prompt.string[:prompt.start()], int(prompt[1]) if prompt[1] else None

    def type(self, line: str) -> tuple[str, int | None]:
        """Returns the output and the exit status, which is None while a program asks for more input."""
        start = len(self._process.output())
        self._process.write(line + "\n")
        return self._read_until_prompt(start)
