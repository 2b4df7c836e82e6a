"""The four servers of the chat's incidents: nginx, a Spring Boot chat, Redis for its sessions, and MySQL."""
import shutil
import zipfile
from pathlib import Path

from databases import initialize_mysql
from drill_hosts import DrillHost, RedisHost
from drill_web_hosts import HOST_CORES, NginxHost
from hosts import Network
from pasted_java import compile_java, libraries, read_app
from spring_programs import ACTUATOR_JARS, JDBC_JARS, JPA_JARS, QUICK_START, REDIS_JARS, SESSION_JARS, STOMP_JARS, TOMCAT_JARS
from workspace import SERVERS, Workspace, expect_match

JARS = "|".join([TOMCAT_JARS, STOMP_JARS, JDBC_JARS, JPA_JARS, REDIS_JARS, SESSION_JARS, ACTUATOR_JARS])
# The JVM sees a host with two cores and 1 GiB, on which it would also choose the serial collector.
JVM_OPTIONS = (*QUICK_START, "-XX:ActiveProcessorCount=2", "-XX:MaxRAM=1g", "-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote")
SITE = """server {
    listen 80;
    location / {
        proxy_pass http://app-1:8080;
        proxy_set_header Host $host;
    }
    location /ws {
        proxy_pass http://app-1:8080;
        proxy_http_version 1.1;
        proxy_set_header Upgrade $http_upgrade;
        proxy_set_header Connection upgrade;
        proxy_set_header Host $host;
        proxy_read_timeout 1h;
    }
}
"""
MY_CNF = """[mysqld]
user = root
datadir = /var/lib/mysql
socket = /run/mysqld.sock
pid-file = /run/mysqld.pid
loose-mysqlx = OFF
[client]
socket = /run/mysqld.sock
"""
SCHEMA = """CREATE DATABASE {database}; USE {database};
CREATE TABLE users (id INT PRIMARY KEY, name TEXT); INSERT INTO users VALUES (1, 'kim');
CREATE TABLE messages (id BIGINT AUTO_INCREMENT PRIMARY KEY, room INT, body TEXT, slept INT, created TIMESTAMP DEFAULT NOW());
CREATE USER {user}; GRANT ALL ON {database}.* TO {user}"""
SESSION_PREFIX = "spring:session:sessions:"


def build_chat(workspace: Workspace) -> Path:
    """Returns a folder with chat.jar, its libraries and the JVM's arguments."""
    classes = compile_java(workspace, [read_app("Chat")], JARS)
    folder = classes.parent
    # Only WebFlux and Kafka bring Netty's native transport, so this chat would not have it.
    names = [Path(shutil.copy(jar, folder)).name for jar in libraries(JARS) if "-native-epoll-" not in jar]
    with zipfile.ZipFile(folder / "chat.jar", "w") as jar:
        jar.writestr("META-INF/MANIFEST.MF", "Main-Class: demo.Chat\nClass-Path: " + "\n  ".join(names) + "\n")
        for path in (classes / "demo").iterdir():
            jar.write(path, path.relative_to(classes))

    (folder / "arguments").write_text("\n".join(JVM_OPTIONS))
    return folder


class ProxyHost(NginxHost):
    def __init__(self, network: Network, name: str, addresses: dict[str, str], settings: dict[str, str]) -> None:
        """Takes the settings of the lab's balancer."""
        super().__init__(network, name, addresses, int(settings.get("worker_processes", HOST_CORES)))
        config = (self.root / "etc/nginx/nginx.conf").read_text()
        config = config.replace("worker_connections 768", f"worker_connections {settings['worker_connections']}")
        self.write_files({"etc/nginx/nginx.conf": f"worker_rlimit_nofile {settings['worker_rlimit_nofile']};\n{config}",
                          "etc/nginx/sites-available/default": SITE})


class ChatHost(DrillHost):
    def install(self) -> None:
        self.shared_folders |= {"/app": self.workspace.shared(build_chat), "/servers": SERVERS}
        self.share_java()
        self.write_files({"var/log/chat.log": ""})
        (self.root / "var/log/journal").symlink_to("chat.log")

    def read_log(self) -> str:
        return (self.root / "var/log/chat.log").read_text(errors="replace")

    def read_exits(self) -> list[int]:
        """Returns the status of each JVM that ended without being stopped."""
        return [int(status) for status in self.shell("touch /run/chat.exits; cat /run/chat.exits").split()]

    def read_peak_mib(self) -> int:
        return int(self.shell("grep VmHWM /proc/$(</run/chat.pid)/status").split()[1]) // 1024

    def is_starting(self) -> bool:
        return self.shell("[ ! -e /run/chat.active ] || ss -Hltn 'sport = 8080' | wc -l").strip() == "0"


class SessionHost(RedisHost):
    """Redis's files and its backups share a small disk."""

    def mount_disk(self) -> None:
        self.shell("""mount --mkdir -t tmpfs -o size=64m disk /disk
            install -d -o redis -g redis -m 750 /disk/redis; mkdir -p /disk/backups/redis
            mount --bind /disk/redis /var/lib/redis; mount --mkdir --bind /disk/backups /var/backups""")

    def shrink_disk(self) -> None:
        """Leaves no free space, which makes a disk of about 16 MiB."""
        self.shell("mount -o remount,size=$(df --block-size=1 --output=used /disk | tail -n 1 | xargs) /disk")

    def count_backups(self) -> int:
        """Counts only complete snapshots."""
        return self.shell("find /var/backups -type f -exec redis-check-rdb {} ';'").count("RDB looks OK")

    def read_info(self, field: str) -> str:
        """Returns "" while Redis is down."""
        return self.shell(f"redis-cli INFO 2>/dev/null | sed -n 's/^{field}://p'").strip()

    def list_sessions(self) -> set[str]:
        return {key.removeprefix(SESSION_PREFIX) for key in self.shell("redis-cli -e KEYS '*'").split()}

    def copy_session(self, session: str, count: int) -> list[str]:
        """Adds sessions faster than logins could, and returns their IDs."""
        copies = [f"{session[:-6]}{number:06}" for number in range(count)]
        self.shell("redis-cli --pipe", answer="".join(f"COPY {SESSION_PREFIX}{session} {SESSION_PREFIX}{copy}\n" for copy in copies))
        return copies


class DatabaseHost(DrillHost):
    def install(self) -> None:
        self.shared_folders |= {"/servers": SERVERS, "/template": self.workspace.shared(initialize_mysql)}
        self.write_files({"etc/my.cnf": MY_CNF, "var/log/mysql/error.log": ""})

    def create_database(self, application_yml: str) -> None:
        """Creates the database and the user that the app's file names."""
        self._database = expect_match(r"jdbc:mysql://\S+/(\w+)", application_yml)[1]
        user = expect_match(r"username: (\w+)", application_yml)[1]

        # The data is in memory, so that the speed of this machine's own disk does not matter.
        self.shell("mount --mkdir -t tmpfs -o mode=700 data /var/lib/mysql; cp -r /template/. /var/lib/mysql; systemctl start mysql")
        self.query(SCHEMA.format(database=self._database, user=user))

    def query(self, sql: str) -> list[str]:
        return self.shell("mysql --skip-column-names", answer=sql).splitlines()

    def list_messages(self) -> set[str]:
        return set(self.query(f"SELECT body FROM {self._database}.messages"))

    def find_blockers(self) -> list[str]:
        """Returns the connections that hold row locks without running a query."""
        return self.query("SELECT trx_mysql_thread_id FROM information_schema.innodb_trx WHERE trx_query IS NULL AND trx_rows_locked > 0")
