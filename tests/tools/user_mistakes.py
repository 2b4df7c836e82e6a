#!/usr/bin/env python3
"""user_mistakes.py PROGRAM: a mistake in a user's file is reported, and a correct file keeps its meaning."""
import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = sys.argv.pop(1)
ROOT = Path(__file__).resolve().parents[2]
TABLE = """machine app
machine phones
add server web on app
add client users on phones to=web op=http rate=20/s timeout=1s
control timeout "Timeout"
value short "1 s"
value long "20 s" set users timeout=20s
action z "Freeze" pause web for {freeze}
measure users.failed "Failed"
{settle}
tradeoffs question "How long?"
tradeoffs conditions "The server freezes"
tradeoffs option short "1 s" timeout=short
tradeoffs suits "Calls"
tradeoffs option long "20 s" {setting}
tradeoffs suits "Jobs"
tradeoffs column failed users.failed "Failed" z@2s
tradeoffs answer "{{short:failed}} fail."
"""
SENTINEL = """services:
  main: {{image: "bitnami/redis:7.0"}}
  watcher: {{image: "bitnami/redis-sentinel:7.0", environment: [{}]}}
"""
REPLICA = """services:
  main: {{image: "bitnami/mysql:8.0"}}
  replica: {{image: "bitnami/mysql:8.0", environment: [MYSQL_REPLICATION_MODE=slave, MYSQL_MASTER_HOST={}]}}
"""
UPGRADE = 'proxy_http_version 1.1; proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection "upgrade";'


def run(command, name, text, *options):
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, name).write_text(text)
        done = subprocess.run([PROGRAM, *command.split(), name, *options, "--lang", "en"], cwd=folder, capture_output=True, encoding="utf-8")
        return done.stdout + done.stderr


def import_nginx(locations, upstream=""):
    return run("import", "nginx.conf", f"upstream app {{ server app1:8080; {upstream} }}\nserver {{ listen 80;\n{locations}\n}}\n")


def import_compose(services, conf=""):
    """Imports the services, which can mount `conf` as ./a.conf."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "a.conf").write_text(conf)
        Path(folder, "compose.yaml").write_text(json.dumps({"services": services}))
        command = [PROGRAM, "import", "compose.yaml", "--as", "compose", "--lang", "en"]
        return subprocess.run(command, cwd=folder, capture_output=True, encoding="utf-8", check=True).stdout


def import_sentinel(conf, main=None, **keys):
    watcher = {"image": "redis:7", "command": "redis-sentinel /a.conf", "volumes": ["./a.conf:/a.conf"], **keys}
    return import_compose({"main": {"image": "redis:7", **(main or {})}, "watcher": watcher}, conf)


def import_app(environment, db=None, **keys):
    app = {"image": "shop:1", "depends_on": ["db", "cache"], "environment": environment, **keys}
    return import_compose({"db": {"image": "mysql:8", **(db or {})}, "cache": {"image": "redis:7", "ports": ["6379:6379"]}, "app": app})


def import_proxy(program, address, **keys):
    path, conf = {"nginx": ("/etc/nginx/conf.d/a.conf", "server { listen 80; location / { proxy_pass http://%s; } }"),
                  "haproxy": ("/etc/haproxy/haproxy.cfg", "listen web\n bind *:80\n mode http\n server one %s\n server two app:8080\n")}[program]
    proxy = {"image": program, "volumes": [f"./a.conf:{path}"], "depends_on": ["app"], **keys}
    return import_compose({"proxy": proxy, "app": {"image": "shop:1"}}, conf % address)


class UserMistakes(unittest.TestCase):
    def test_a_table_that_ends_during_its_fault_gets_a_warning(self):
        for freeze, settle, warns in (("30s", "", True), ("30s", "settle 25s", True), ("30s", "settle 60s", False), ("3s", "", False)):
            output = run("check", "table.lab", TABLE.format(freeze=freeze, settle=settle, setting="timeout=long"))
            self.assertEqual("in the middle of this fault" in output, warns, output)
            self.assertNotIn("identical", output)

    def test_identical_options_get_a_warning(self):
        self.assertIn("`short` and `long` have identical", run("check", "table.lab", TABLE.format(freeze="3s", settle="", setting="")))

    def test_a_table_that_omits_waiting_requests_gets_a_warning(self):
        table = TABLE.format(freeze="3s", settle="", setting="timeout=long").replace("rate=20/s", "rate=20/s connections=400")
        for fault, warns in (("pause web", True), ("power-cut app", True), ("set web external=60s\nalso after 1s set web external=0s", True),
                             ("kill web && set users retry=100 retry_delay=3s", True), ("kill web", False), ("pause web for 3s", False)):
            for command, *options in (["check"], ["explore", "--tradeoffs"], ["explore", "z@2s", "--compare", "timeout"]):
                output = run(command, "table.lab", table.replace("pause web for 3s", fault), *options)
                self.assertEqual("are still waiting" in output, warns, output)
        self.assertNotIn("warning", run("check", "table.lab", table.replace(" for 3s", "").replace("failed users.failed", "failed users.throughput")))
        slow = table.replace("web on app", "web on app external=3s").replace("pause web for 3s", "set web maxThreads=300")
        self.assertNotIn("warning", run("check", "table.lab", slow.replace("timeout=1s", "timeout=5s")))

    def test_only_the_runs_of_a_table_can_end_during_a_fault(self):
        unused = TABLE.format(freeze="3s", settle='action x "Long" pause web for 300s', setting="timeout=long")
        later = TABLE.format(freeze="15s", settle='action x "Grow" set web maxThreads=100', setting="timeout=long").replace("z@2s", "z@2s x@30s")
        for table in (unused, later):
            self.assertNotIn("warning", run("check", "table.lab", table))
        self.assertIn("in the middle of this fault", run("explore", "table.lab", unused, "x@2s", "--compare", "timeout"))

    def test_options_are_identical_if_their_values_have_the_same_effect(self):
        table = TABLE.format(freeze="3s", settle="", setting="timeout=long")
        for short, long, warns in (("", "", True), ("set users timeout=20s", "set users timeout=20000ms", True), ("", "set users timeout=1s", True),
                                   ("", "set web maxThreads=200", True), ("", "set web maxThreads=201", False), ("", "at 1s kill web", False),
                                   ("", '\nsettle 30s when=timeout:long', False)):
            text = table.replace('"20 s" set users timeout=20s', f'"20 s" {long}').replace('value short "1 s"', f'value short "1 s" {short}')
            output = run("check", "table.lab", text)
            self.assertEqual("identical settings" in output, warns, output)

    def test_a_limit_that_a_retest_lowers_names_the_setting_that_raises_it(self):
        world = """machine p
machine a cores=4
machine d
add mysql db on d
add table t on db rows=100
route q "begin; select t random(100); sleep 150ms; commit"
route f "work 1ms"
add server web on a stack=tomcat service=1ms external=20ms maximumPoolSize=1 maxThreads=4
add client u on p to=web route=q:2%,f:98% rate=10/s connections=500 timeout=5s
goal "max" u.latency_max < 400ms
"""
        self.assertIn("Bottleneck: the connection pool of web", run("limit", "world.lab", world))

    def test_a_wrong_master_address_is_not_repaired(self):
        for host in ("127.0.0.1", "localhost", "mian"):
            world = run("import", "compose.yaml", SENTINEL.format(f"REDIS_MASTER_HOST={host}"))
            self.assertNotIn("add sentinel", world)
            self.assertIn(f"watcher cannot fail over, because it monitors {host}", world)
            self.assertNotIn("replicaof=", run("import", "compose.yaml", REPLICA.format(host)))
        self.assertIn("watch=main", run("import", "compose.yaml", SENTINEL.format("REDIS_MASTER_HOST=main")))
        self.assertIn("replicaof=main", run("import", "compose.yaml", REPLICA.format("main")))
        self.assertIn("Assumed: watcher monitors main", run("import", "compose.yaml", SENTINEL.format("")))

    def test_a_wrong_master_port_is_not_repaired(self):
        for main, port, listens in (({}, 6380, 6379), ({"ports": ["7001:6379"]}, 7001, 6379), ({"command": "redis-server --port 6380"}, 6379, 6380),
                                    ({"image": "bitnami/redis", "environment": {"REDIS_PORT_NUMBER": 7000}}, 6379, 7000),
                                    ({}, 6379, None), ({"command": "--port 6380"}, 6380, None), ({"command": "--tls-port 6380"}, 6380, None),
                                    ({"image": "bitnami/redis", "environment": {"REDIS_PORT_NUMBER": 7000}}, 7000, None),
                                    ({"image": "shop/redis"}, 7000, None), ({"command": "redis-server /unread.conf"}, 7000, None),
                                    ({"command": "/start.sh"}, 7000, None), ({"command": ["sh", "-c", "redis-server --port $$P"]}, 7000, None)):
            services = {"main": {"image": "redis:7", **main}, "second": {"image": "redis:7", "command": f"--replicaof main {port}"},
                        "watcher": {"image": "bitnami/redis-sentinel", "environment": {"REDIS_MASTER_HOST": "main", "REDIS_MASTER_PORT_NUMBER": port}}}
            worlds = import_compose(services), import_sentinel(f"sentinel resolve-hostnames yes\nsentinel monitor m main {port} 1\n", main)
            self.assertEqual("replicaof=main" in worlds[0], listens is None, worlds[0])
            for world, reports in zip(worlds, (2, 1)):
                self.assertEqual("watch=main" in world, listens is None, world)
                self.assertEqual(world.count(f"port {port} of main, which listens on port {listens}"), reports if listens else 0, world)

    def test_a_sentinel_that_cannot_start_is_left_out(self):
        monitor, resolve = "sentinel monitor mm main 6379 1\n", "SENTINEL resolve-hostnames yes\n"
        other = "sentinel down-after-milliseconds other 2000\n"
        for conf, reason in ((monitor + resolve + other, "the master `other`"), (monitor, "the host name main"),
                             (monitor + "# " + resolve, "the host name main"), (monitor + resolve.replace("yes", "no"), "the host name main")):
            world = import_sentinel(conf)
            self.assertRegex(world, f"Assumed: watcher cannot start, .*{reason}")
            self.assertNotIn("add sentinel", world)
        for world in (import_sentinel("# sentinel monitor <name> <ip> <port> <quorum>\n" + monitor + resolve + "# " + other),
                      import_sentinel(monitor + resolve + "sentinel monitor other 10.0.0.9 6379 1\n" + other),
                      import_sentinel(monitor, image="redis:6.0"), import_sentinel(monitor, image="shop/redis"),
                      import_sentinel(monitor, command="sh -c 'sed s/main/$$IP/ /a.conf > /b.conf && redis-sentinel /b.conf'"),
                      import_sentinel(monitor.replace("main", "10.0.0.2"), {"networks": {"a": {"ipv4_address": "10.0.0.2"}}})):
            self.assertIn("watch=main quorum=1 restart_by", world)

    def test_an_app_address_that_cannot_work_is_reported(self):
        url, host = "SPRING_DATASOURCE_URL", "SPRING_DATA_REDIS_HOST"
        for environment, reason in (({host: "localhost"}, "cache .* own container"), ({url: "jdbc:mysql://127.0.0.1/a"}, "db .* own container"),
                                    ({"REDIS_URL": "redis://localhost:6379"}, "cache .* own container"), ({"DB_HOST": "localhost"}, "db .* own container"),
                                    ({url: "jdbc:mysql://db:3307/a"}, "db .* port 3307 .* port 3306"),
                                    ({host: "cache", "SPRING_DATA_REDIS_PORT": 6380}, "cache .* port 6380 .* port 6379")):
            self.assertRegex(import_app(environment), f"Assumed: app connects to {reason}")
        for world in (import_app({url: "jdbc:mysql://db/a", host: "cache"}), import_app({host: "localhost"}, network_mode="host"),
                      import_app({host: "localhost", "SPRING_DATA_REDIS_URL": "redis://cache"}), import_app({host: "host.docker.internal"}),
                      *(import_app({url: "jdbc:mysql://db:3307/a"}, db) for db in (
                          {"command": "--port=3307"}, {"command": "-P 3307"}, {"environment": {"MYSQL_TCP_PORT": 3307}}, {"image": "shop/mysql"},
                          {"volumes": ["/etc/a.cnf:/etc/mysql/conf.d/a.cnf"]}))):
            self.assertNotIn("real connection fails", world)

    def test_an_unreachable_proxy_backend_is_reported(self):
        for program in "nginx", "haproxy":
            for address in "localhost:8080", "127.0.0.1:8080", "app3:8080":
                world = import_proxy(program, address)
                self.assertIn(f"Assumed: proxy cannot reach its backend {address}", world)
                self.assertEqual(world.count("add server"), 1, world)
            for address, keys in (("app:8080", {}), ("localhost:8080", {"network_mode": "host"}), ("127.0.0.1:80", {}), ("shop-app-1:8080", {}),
                                  ("host.docker.internal:8080", {}), ("old:8080", {"extra_hosts": ["old:10.0.0.9"]})):
                self.assertNotIn("cannot reach", import_proxy(program, address, **keys))
        self.assertIn("the model adds a healthy server", import_proxy("haproxy", "10.0.0.9:8080"))

    def test_each_location_keeps_its_timeout(self):
        socket = f"location /ws {{ proxy_pass http://app; {UPGRADE} proxy_read_timeout 2h; }}"
        for path in ("/", "/api"):
            plain = f"location {path} {{ proxy_pass http://app; proxy_read_timeout 20s; }}"
            for locations in (plain + socket, socket + plain):
                world = import_nginx(locations)
                self.assertIn("timeout_server=20s timeout_tunnel=2h", world)
                self.assertNotIn("timeouts of another location", world)

    def test_nginx_retires_a_backend_connection(self):
        location = 'location / { proxy_pass http://app; proxy_http_version 1.1; proxy_set_header Connection ""; }'
        load = "machine phones\nadd client one on phones to=nginx op=http rate=max count=2500\nrun 20s\nexpect app1.accepted == {}\n"
        for directive, connections in (("", 3), ("keepalive_requests 400;", 7)):
            output = run("run", "world.lab", import_nginx(location, f"keepalive 8; {directive}") + load.format(connections), "--quiet")
            self.assertEqual(output, "")

    def test_a_wrong_name_gets_the_right_one(self):
        world = "machine a\nadd server app on a\nadd store r1 on a\nadd sentinel s1 on a watch=r1\nrun 1s\n"
        self.assertIn("the master's name is `r1`", run("run", "world.lab", world + "tell s1 SENTINEL FAILOVER mymaster\n"))
        self.assertNotIn("master's name", run("run", "world.lab", world + "tell s1 SENTINEL MASTER r1\n"))
        self.assertIn("tcp_time_wait", run("run", "world.lab", world + "print app.time_wait\n"))

    def test_a_brief_warns_about_an_unused_host_and_an_oversized_heap(self):
        design = (ROOT / "briefs/orders-never-lost/pass-1.lab").read_text()
        extra = "machine idle\nmachine small ram=1GiB\nadd server big on small heap=2GiB\n"
        results = [json.loads(run("brief orders-never-lost", "design.lab", text, "--json")) for text in (design, design + extra)]
        self.assertEqual([(result["unused_host"], result["oversized_heap"]) for result in results], [(None, None), ("idle", "big")])
        design += "machine idle\nmachine spare\nmachine small ram=1GiB\nadd server one on small heap=700m\nadd server two on small heap=700m\n"
        result = json.loads(run("brief orders-never-lost", "design.lab", design, "--json"))
        self.assertEqual((result["unused_hosts"], result["overcommitted_hosts"]), (["idle", "spare"], ["small"]))
        self.assertRegex(" ".join(run("brief orders-never-lost", "design.lab", design).split()), "idle, spare.*RAM: small")


unittest.main()
