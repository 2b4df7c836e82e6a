#!/usr/bin/env python3
"""Reviews the sample project in shop/.  Usage: check.py OUTAGE"""
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any

OUTAGE = os.path.abspath(sys.argv.pop(1))
CONFIG = "src/main/resources/application.yml"


class Review(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.project = Path(folder.name, "shop")
        shutil.copytree(Path(__file__).with_name("shop"), self.project)

    def outage(self, *words: str, status: int = 0, stdin: str = "") -> str:
        """Returns both output streams.  Every secret in the sample starts with "canary"."""
        done = subprocess.run([OUTAGE, "--lang", "en", *words], cwd=self.project, input=stdin,
                              capture_output=True, encoding="utf-8")
        output = done.stdout + done.stderr
        self.assertEqual(done.returncode, status, output)
        self.assertNotIn("canary", output)
        return output

    def document(self, *words: str, status: int = 0) -> Any:
        return json.loads(self.outage("review", "--json", *words, status=status))

    def test_findings(self) -> None:
        review = self.document("--fail-on", "high", status=1)
        self.assertEqual(review["schema"], "outage.review/1")
        self.assertIn(CONFIG, review["files"])
        top = review["findings"][0]
        self.assertEqual((top["component"], top["fault"], top["severity"]), ("redis", "hang", "high"))
        self.assertEqual((top["evidence"][0]["file"], top["evidence"][0]["line"]), (CONFIG, 11))
        [fix] = [fix for fix in top["fixes"] if fix["recommended"]]
        self.assertIn("spring.data.redis.timeout", fix["change"])
        self.assertIn("that are assumed to use redis and finish within 30 s", top["consequence"])
        self.assertIn("0% of unrelated requests", fix["outcome"])
        self.assertLess(fix["counts"]["failed"], top["counts"]["failed"])
        self.outage("run", "-", "--until", "25s", stdin=top["script"])
        rates = [row["requests_per_second"] for row in review["capacity"]]
        self.assertFalse(review["cpu_measured"])
        self.assertGreater(max(rates), 2 * min(rates))

    def test_text_with_cpu_and_standard_input(self) -> None:
        text = self.outage("review", "--cpu", "20ms", "--load", "20/s", "--file", "-",
                           stdin=(self.project / "compose.yml").read_text())
        self.assertIn("application.yml:11", text)
        capacity = re.search(r"Capacity: about (\d+) ", text)
        assert capacity, text
        self.assertTrue(60 <= int(capacity[1]) <= 100, "two cores cannot exceed 100/s")
        self.assertNotIn("MYSQL_ROOT_PASSWORD", text)
        self.assertLessEqual(max(map(len, text.splitlines())), 100)

    def test_korean_markdown_keeps_names_as_text(self) -> None:
        name = "@team|<b>[a](www.example.com)`x`_#1.yml"
        (self.project / "compose.yml").rename(self.project / name)
        text = self.outage("review", "--lang", "ko", "--markdown", "--all", "--file", name,
                           "--cpu", "20ms", "--load", "20/s", "--fail-on", "medium", status=1)
        for expected in ("@team|<b>", "### 최대 처리량", "MYSQL_ROOT_PASSWORD"):
            self.assertIn(expected, text)
        self.assertNotRegex(re.sub(r"`[^`\n]+`|^#+ ", "", text, flags=re.M), r"[`@|<>\[\]*_#~]|www\.")

    def test_a_short_timeout_turns_off_the_retries_of_redisson(self) -> None:
        """Four retries would turn a timeout of 200 ms into about 6 s."""
        build = self.project / "build.gradle"
        build.write_text(build.read_text().replace("org.springframework.boot:spring-boot-starter-data-redis",
                                                   "org.redisson:redisson-spring-boot-starter:3.52.0"))
        top = self.document("--cpu", "4ms")["findings"][0]
        self.assertEqual((top["component"], top["fault"]), ("redis", "hang"))
        self.assertIn("retryAttempts=4", top["script"])
        [fix] = [fix for fix in top["fixes"] if fix["recommended"]]
        self.assertIn("200ms, Redisson retryAttempts: 0", fix["change"])
        self.assertIn(" 0% of unrelated requests", " " + fix["outcome"])

    def test_aof_is_built_before_the_option_is_added(self) -> None:
        """Redis starts empty if it restarts with --appendonly yes before it has an AOF."""
        (self.project / "src/main/java/Cart.java").write_text("class Cart { RedisTemplate redis; }")
        orders = {"en": "CONFIG SET appendonly yes, wait for the AOF rewrite, and only then add",
                  "ko": "CONFIG SET appendonly yes 실행, AOF 재작성이 끝난 뒤에만"}
        for language, form in (("en", "--all"), ("en", "--json"), ("ko", "--markdown")):
            text = self.outage("review", "--lang", language, "--cpu", "20ms", "--load", "20/s", form)
            *offers, _ = re.sub(r"[\s`]", "", text).split("--appendonlyyes")
            self.assertTrue(offers, text)
            for before in offers:
                self.assertTrue(before.endswith(orders[language].replace(" ", "")), text)

    def test_k6(self) -> None:
        summary = {"metrics": {"http_reqs": {"count": 6000, "rate": 100},
                               "http_req_duration": {"avg": 900, "med": 900, "p(95)": 1500}}}
        (self.project / "summary.json").write_text(json.dumps(summary))
        review = self.document("--k6", "summary.json", "--load", "20/s")
        self.assertTrue(review["cpu_measured"])
        self.assertAlmostEqual(review["capacity"][0]["requests_per_second"], 100, delta=25)
        self.outage("review", "--k6", "compose.yml", status=2)

    def test_corrections(self) -> None:
        path = self.project / "outage.lab"
        self.outage("review", "--init")
        template = path.read_text()
        for expected in ("app service=1ms", "rate=200/s", "cores=2", "calls_timeout=", "breaker=yes"):
            self.assertIn(expected, template)
        self.assertNotIn("canary", template)
        edited = template.replace("# set ", "set ").replace("=1ms", "=20ms").replace("=200/s", "=20/s")
        path.write_text(edited)
        self.outage("review", "--init", status=2)
        self.assertEqual(path.read_text(), edited)
        review = self.document()
        self.assertEqual([row["cpu_ns"] for row in review["capacity"]], [20_000_000])
        self.assertEqual([line for line in review["assumptions"] if "service=" in line], [])
        path.write_text("# A comment.\nset app servce=4ms\n")
        self.assertIn("outage.lab:2:", self.outage("review", status=2))

    def test_corrections_are_read_as_commands(self) -> None:
        """Blanks do not hide a correction, and the owner's comments are not the import's remarks."""
        (self.project / "outage.lab").write_text(
            "# Our notes:\n#   ask the DBA\n# Assumed: nothing\n  set  app  service=20ms\n")
        text = self.outage("review", "--all", "--load", "20/s")
        for expected in ("Capacity: about", "cores=2", "Lines not imported", "MYSQL_ROOT_PASSWORD"):
            self.assertIn(expected, text)
        for absent in ("service=1ms", "rate=200/s", "Our notes", "ask the DBA", "- nothing"):
            self.assertNotIn(absent, text)

    def test_names_do_not_make_a_pod(self) -> None:
        """A store that the owner adds is listed, although its name looks like that of a pod."""
        shutil.rmtree(self.project)
        self.project.mkdir()
        (self.project / "api.yaml").write_text(
            "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: api}\nspec:\n  replicas: 2\n"
            "  template:\n    spec:\n      containers:\n"
            "      - {image: shop/api, ports: [{containerPort: 8080}]}\n")
        (self.project / "outage.lab").write_text("machine spare\nadd store api-cache on spare\n")
        review = self.document("--cpu", "20ms", "--load", "20/s")
        listed = [row["name"] for row in review["components"] if row["kind"] != "client"]
        self.assertEqual(listed, ["api", "api-cache"])

    def test_mistakes(self) -> None:
        for words in ("--json --markdown", "--fail-on low", "--load 0/s", "--cpu fast", "missing", ". ."):
            self.outage("review", *words.split(), status=2)
        self.assertIn("`2`", self.outage(".", "1", "2", status=2))


if __name__ == "__main__":
    unittest.main()
