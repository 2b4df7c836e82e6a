#!/usr/bin/env python3
"""Checks what is imported from Compose files and manifests.  Usage: check_deploy.py OUTAGE"""
import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any

OUTAGE = os.path.abspath(sys.argv.pop(1))
BUILD = """plugins { id 'org.springframework.boot' version '3.4.1' }
dependencies { implementation 'org.springframework.boot:spring-boot-starter-web' }
"""
THREADS = "SERVER_TOMCAT_THREADS_MAX"

HTTP_11 = "proxy_http_version 1.1;"
NO_HEADER = 'proxy_set_header Connection "";'
UPGRADE = HTTP_11 + "proxy_set_header Connection $up;"
# Each row has the directives of http, upstream and location, and then which side closed the
# backend connections of nginx 1.22 and of 1.31.
NGINX_CASES = [
    ("", None, "", "server", "balancer"),
    ("", None, HTTP_11 + NO_HEADER, "balancer", "balancer"),
    ("", "", "", "server", None),
    ("", "", HTTP_11 + NO_HEADER, "balancer", None),
    ("", "keepalive 8;", "", "server", None),
    ("", "keepalive 8;", HTTP_11, "server", None),
    ("", "keepalive 8;", "proxy_http_version 1.0;" + NO_HEADER, "server", "server"),
    ("", "keepalive 8;", "proxy_set_header connection Keep-Alive;", None, None),
    ("", "keepalive 8;", HTTP_11 + "proxy_set_header Connection upgrade;", None, None),
    (HTTP_11 + NO_HEADER, "keepalive 8;", "", None, None),
    (HTTP_11 + NO_HEADER, "keepalive 8;", "proxy_set_header Host a;", "server", None),
    ("map $http_upgrade $up { default upgrade; '' close; }", "keepalive 8;", UPGRADE,
     "server", "server"),
    ("map $http_upgrade $up { default upgrade; '' ''; }", "keepalive 8;", UPGRADE, None, None)]
SENTINEL = """services:
  one: {image: redis}
  two: {image: redis, command: redis-server --replicaof one 6379}
  guard: {image: bitnami/redis-sentinel, environment: [REDIS_MASTER_HOST=one]}
"""


def module(folder: str, threads: int) -> dict[str, str]:
    return {f"{folder}/build.gradle": BUILD,
            f"{folder}/src/main/java/Main.java": "@SpringBootApplication class Main {}\n",
            f"{folder}/src/main/resources/application.properties":
                f"server.tomcat.threads.max={threads}\n"}


def workload(name: str, container: str, pod: str = "") -> str:
    return f"""---
kind: Deployment
metadata: {{name: {name}}}
spec:
  template:
    spec: {{containers: [{{{container}}}], {pod}}}
"""


class Deployment(unittest.TestCase):
    def outage(self, files: dict[str, str], *words: str) -> str:
        with tempfile.TemporaryDirectory() as folder:
            for name, text in files.items():
                Path(folder, name).parent.mkdir(parents=True, exist_ok=True)
                Path(folder, name).write_text(text)
            done = subprocess.run([OUTAGE, "--lang", "en", *words], cwd=folder,
                                  capture_output=True, encoding="utf-8")
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def world(self, files: dict[str, str]) -> dict[str, str]:
        """Returns the line of each component, with a blank after its last parameter."""
        lines = self.outage(files, "import", "--with-client", ".").splitlines()
        return {line.split()[2]: line + " " for line in lines if line.startswith("add ")}

    def review(self, files: dict[str, str], *words: str) -> Any:
        return json.loads(self.outage(files, "review", "--json", "--load", "5/s", *words))

    def test_variables(self) -> None:
        world = self.world({
            ".env": "N=41\n", "a.env": "server.tomcat.threads.max=${N:-3}\n",
            "compose.yml": f"""x-a: &a {{{THREADS}: 11}}
x-b: &b {{{THREADS}: 12}}
services:
  one: {{image: one, env_file: a.env}}
  two: {{image: two, environment: {{<<: [*a, *b]}}}}
  three: {{image: three, restart: always, environment: *a}}
  four: {{image: four}}
""", "compose.override.yml": """services:
  three: {restart: !reset null, environment: !override {SERVER_TOMCAT_ACCEPT_COUNT: 7}}
  four: !reset null
"""})
        self.assertIn("maxThreads=41 ", world["one"])
        self.assertIn("maxThreads=11 ", world["two"])
        self.assertIn("acceptCount=7 ", world["three"])
        self.assertNotRegex(world["three"], "maxThreads|restart=")
        self.assertNotIn("four", world)

    def test_pod(self) -> None:
        world = self.world({"all.yaml": workload("web", f"""image: web,
          env: [{{name: N, value: "31"}}, {{name: {THREADS}, value: "$(N)"}}],
          resources: {{requests: {{cpu: 500m}}, limits: {{cpu: 2}}}},
          livenessProbe: {{exec: {{command: [sh, -c, "wget localhost:80/actuator/health -q"]}}}}""")
                            + """---
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec: {scaleTargetRef: {name: web}, maxReplicas: 4, targetCPUUtilizationPercentage: 120}
"""})
        self.assertIn("maxThreads=31 ", world["web"])
        self.assertIn("livenessProbe=/actuator/health ", world["web"])
        self.assertIn("averageUtilization=30% ", world["web-hpa"])

    def test_config_map(self) -> None:
        pods = workload("kv", """image: redis, command: [sh, -c, "redis-server /c/kv.conf"],
          volumeMounts: [{name: v, mountPath: /c/kv.conf, subPath: main}]""",
                        "volumes: [{name: v, configMap: {name: kv}}, {name: d, hostPath: {}}]")
        config = "kind: ConfigMap\nmetadata: {name: kv}\ndata:\n  main: |\n    appendonly yes\n"
        self.assertIn("appendonly=yes ", self.world({"a.yaml": pods, "b.yaml": config})["kv"])
        self.assertNotIn("appendonly is off", json.dumps(self.review({"a.yaml": pods})))

    def test_choice_and_volumes(self) -> None:
        files = {"local/compose.yml": "services:\n  api:\n    build: ..\n",
                 "compose.yml": "services:\n  db:\n    image: mysql\n",
                 "ops/compose-all.yml": """services:
  api: {image: acme/api, ports: ["80:80"], depends_on: [kept, lost]}
  kept: {image: postgres, volumes: ["data:/var/lib/postgresql/data"]}
  lost: {image: mysql, volumes: ["./init:/docker-entrypoint-initdb.d", /var/lib/mysql]}
"""}
        review = self.review(files)
        self.assertEqual(review["deployment"], ["ops/compose-all.yml"])
        self.assertEqual(review["other_deployments"], ["compose.yml", "local/compose.yml"])
        self.assertEqual([finding["component"] for finding in review["findings"]
                          if "no named volume" in finding["title"]], ["lost"])
        review = self.review(files, "--file", "./local/compose.yml")
        self.assertEqual(review["other_deployments"], ["compose.yml", "ops/compose-all.yml"])

    def test_modules(self) -> None:
        files = {**module("alpha", 21), **module("beta", 22),
                 "k8s.yaml": workload("alpha", "image: alpha") + workload("pay", "image: x/pay:2")}
        review = self.review(files)
        self.assertEqual((review["unmatched_apps"], review["unmatched_modules"]),
                         (["pay"], ["beta/"]))
        files["compose.yml"] = "services:\n  p:\n    image: x/pay\n    build:\n      context: beta\n"
        self.assertIn("maxThreads=22 ", self.world(files)["pay"])

    def test_dockerfile_names_the_module(self) -> None:
        files = {**module("alpha", 21), **module("beta", 22),
                 "compose.yml": "services:\n  app:\n    build: .\n",
                 "Dockerfile": "FROM eclipse-temurin\nCOPY beta/build/libs/*.jar app.jar\n"}
        self.assertIn("maxThreads=22 ", self.world(files)["app"])
        files["Dockerfile"] = "FROM eclipse-temurin\nCOPY legacy src\n"
        self.assertNotIn("maxThreads", self.world(files)["app"])

    def test_calls_and_visitors(self) -> None:
        world = self.world({"Dockerfile": "FROM node:22\n", "compose.yml": """services:
  tick: {image: a, command: ./manage scheduler, ports: ["7000:7000"]}
  site: {build: ., command: cargo run, ports: ["80:80"]}
  mail:
    image: b
    depends_on: [site]
    environment: {STATSD_HOST: site, HOOK_ENABLED: "false", HOOK_URL: "http://site"}
"""})
        self.assertIn(" to=site ", world["visitors"])
        self.assertNotIn("visitors-2", world)
        self.assertNotIn("calls", world["mail"])
        self.assertNotIn("node", world["site"])

    def test_shared_variables(self) -> None:
        files = {**module("alpha", 21), **module("beta", 22), "all.env": "FIND_URL=http://find:1\n",
                 "compose.yml": """services:
  alpha: {build: alpha, env_file: all.env}
  beta: {build: beta, env_file: all.env}
  find: {image: elasticsearch}
"""}
        files["alpha/src/main/resources/application.properties"] += "find.url=${FIND_URL}\n"
        world = self.world(files)
        self.assertIn("calls=find ", world["alpha"])
        self.assertNotIn("calls=", world["beta"])

    def test_host_network(self) -> None:
        world = self.world({**module("alpha", 21), "compose.yml": """services:
  alpha: {build: alpha, network_mode: host}
  edge: {image: nginx, network_mode: host, volumes: ["./a.conf:/etc/nginx/conf.d/a.conf"]}
""", "a.conf": "server { location / { proxy_pass http://localhost:8080; } }\n"})
        self.assertIn(" to=alpha ", world["edge"])

    def test_unread_base(self) -> None:
        review = self.review({"compose.yml": """services:
  api: {image: api, ports: ["80:80"], restart: always, depends_on: [db]}
  db: {image: mysql, extends: {file: missing.yml, service: db}}
"""})
        self.assertIn("extends was not read", json.dumps(review["findings"]))
        self.assertNotIn("no named volume", json.dumps(review["findings"]))

    def test_one_nginx(self) -> None:
        review = self.review({
            "compose.yml": """services:
  edge: {image: nginx, ports: ["80:80"], volumes: ["./a.conf:/etc/nginx/conf.d/a.conf"]}
  one: {image: one}
  two: {image: two}
""",
            "a.conf": "server { location / { proxy_pass http://one; }\n"
                      "location /b { proxy_pass http://two; } }\n"})
        components = {finding["component"] for finding in review["findings"]}
        self.assertIn("edge", components)
        self.assertNotIn("edge-two", components)

    def nginx_closing_side(self, tag: str, http: str, upstream: str | None,
                           location: str) -> str | None:
        block = "" if upstream is None else f"upstream api {{ server api:80; {upstream} }}"
        conf = f"{http} {block} server {{ location / {{ proxy_pass http://api; {location} }} }}"
        line = self.world({"compose.yml": f"""services:
  edge: {{image: "nginx:{tag}", volumes: ["./a.conf:/etc/nginx/conf.d/a.conf"]}}
  api: {{image: api}}
""", "a.conf": conf})["edge"]
        if " keepalive=no " not in line:
            return None
        return "balancer" if " close=balancer " in line else "server"

    def test_nginx_keepalive(self) -> None:
        for http, upstream, location, old, new in NGINX_CASES:
            with self.subTest(http=http, upstream=upstream, location=location):
                self.assertEqual(self.nginx_closing_side("1.22", http, upstream, location), old)
                self.assertEqual(self.nginx_closing_side("1.31", http, upstream, location), new)
        for tag, side in ("1.29.6-alpine", "server"), ("1.29.7", None), ("alpine3.23", None):
            self.assertEqual(self.nginx_closing_side(tag, "", "", ""), side, tag)

    def test_fixed_redis_host(self) -> None:
        for variable, calls in (("SPRING_DATA_REDIS_HOST=one", "calls=one"),
                                ("REDIS_URL=redis://one", "calls=one"),
                                ("SPRING_DATA_REDIS_SENTINEL_NODES=guard:26379", "via=guard"),
                                ("REDIS_SENTINELS=guard:26379", "via=guard")):
            app = f"  api: {{image: api, depends_on: [guard], environment: ['{variable}']}}"
            text = self.outage({"compose.yml": SENTINEL + app}, "import", "compose.yml")
            self.assertIn(f"add server api on api-host {calls} ", text)
            self.assertEqual("does not follow a failover" in text, calls == "calls=one")

    def test_sentinel_profile(self) -> None:
        for path, text in (
                ("resources/application-ha.properties", "spring.data.redis.sentinel.nodes=${S}"),
                ("java/Ha.java",
                 '@Profile("ha") class Ha { Object c = new RedisSentinelConfiguration(); }')):
            for profile in "ha", "single":
                world = self.world({**module("api", 9), f"api/src/main/{path}": text,
                                    "compose.yml": SENTINEL + f"""  api:
    build: api
    environment: [SPRING_PROFILES_ACTIVE={profile}, SPRING_DATA_REDIS_HOST=one, "S=guard:26379"]
"""})
                self.assertEqual("via=guard" in world["api"], profile == "ha", path)

    def test_replica_through_host(self) -> None:
        files = {"compose.yml": """services:
  a: {image: redis, ports: ["6401:6379"]}
  b: {image: redis, ports: [{published: 6402, target: 6379}]}
  c: {image: redis, command: --replicaof host.docker.internal 6401}
  d: {image: redis, command: redis-server /r.conf, volumes: ["./r.conf:/r.conf"]}
  e: {image: redis, command: --replicaof localhost 6401}
  s:
    image: redis
    command: sh -c "cp /s.conf /tmp/s.conf && redis-server /tmp/s.conf --sentinel"
    volumes: ["./s.conf:/s.conf"]
""", "r.conf": "slaveof 172.17.0.1 6402\n",
                 "s.conf": "sentinel resolve-hostnames yes\n"
                           "sentinel monitor m host.docker.internal 6402 1\n"}
        text = self.outage(files, "import", "--with-client", "compose.yml")
        for expected in "c-host replicaof=a", "d-host replicaof=b", "e: replicaof", "watch=b":
            self.assertIn(expected, text)
        self.assertNotIn("to=e op=set", text)
        self.assertNotIn("was not found", text)


if __name__ == "__main__":
    unittest.main()
