#!/usr/bin/env python3
"""user_mistakes.py PROGRAM: a mistake in a user's file is reported, and a correct file keeps its meaning."""
import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = sys.argv.pop(1)
ROOT = Path(__file__).resolve().parents[1]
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


class UserMistakes(unittest.TestCase):
    def test_a_table_that_ends_during_its_fault_gets_a_warning(self):
        for freeze, settle, warns in (("30s", "", True), ("30s", "settle 25s", True), ("30s", "settle 60s", False), ("3s", "", False)):
            output = run("check", "table.lab", TABLE.format(freeze=freeze, settle=settle, setting="timeout=long"))
            self.assertEqual("in the middle of this fault" in output, warns, output)
            self.assertNotIn("identical", output)

    def test_identical_options_get_a_warning(self):
        self.assertIn("`short` and `long` have identical", run("check", "table.lab", TABLE.format(freeze="3s", settle="", setting="")))

    def test_a_wrong_master_address_is_not_repaired(self):
        for host in ("127.0.0.1", "localhost", "mian"):
            world = run("import", "compose.yaml", SENTINEL.format(f"REDIS_MASTER_HOST={host}"))
            self.assertNotIn("add sentinel", world)
            self.assertIn(f"watcher cannot fail over, because it monitors {host}", world)
            self.assertNotIn("replicaof=", run("import", "compose.yaml", REPLICA.format(host)))
        self.assertIn("watch=main", run("import", "compose.yaml", SENTINEL.format("REDIS_MASTER_HOST=main")))
        self.assertIn("replicaof=main", run("import", "compose.yaml", REPLICA.format("main")))
        self.assertIn("Assumed: watcher monitors main", run("import", "compose.yaml", SENTINEL.format("")))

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


unittest.main()
