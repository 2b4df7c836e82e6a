#!/usr/bin/env python3
"""Tests tests/real_servers/sources on a small project, with one fault at a time."""
import sys
import tempfile
import unittest
from pathlib import Path

sys.dont_write_bytecode = True

import compare
from comments import split_line
from experiments import read_real_strings
from lessons import Line
from markers import missing_identifiers

EN, KO, JAVA = "lessons/07-demo/en.md", "lessons/07-demo/ko.md", "examples/spring/src/main/java/Shop.java"
EXPERIMENT, TEST = "lessons/experiments/demo.lab", "examples/spring/src/test/java/PoolTest.java"
LESSON = """## vary
```lab
real "@Lock(WRITE)"
real "save 10 1"
```
## work
```java Title
// {0}
call("http://shop");  // {1}

done();
```
```lab
term "A" "B"
```
```sh Title
redis-cli PING
```
`./check spring 7`
"""
TABLE = "| Spring | Steps |\n| --- | --- |\n| `@Version` | `begin` and `commit` |\n"
FILES = {
    EN: LESSON.format("This calls the shop.", "It may fail."),
    KO: LESSON.format("상점을 호출합니다.", "실패할 수 있습니다."),
    JAVA: """class Shop {
    // snippet: 07.1
    // This calls the shop.
    // real: @Lock(WRITE)
    call("http://shop");  // It may fail.
    // end snippet
    @Lock(LockModeType.WRITE)
        // snippet: 07.1
        done();
        // end snippet
    // routes row: `@Version`
}
""",
    EXPERIMENT: r"""control saving "Saving"
value none "None" real="save \"\"" set cache save=""
value aof "AOF"
control pool "Pool"
value 5 "5" real=pool.size=5
control lock "Lock"
value row "Row" real="@Lock(WRITE)"
""",
    TEST: 'RealStrings.readAll("demo.lab pool");\n',
    "docs/reference/routes.md": TABLE,
    "docs/reference/routes.ko.md": TABLE,
}


class SourcesTest(unittest.TestCase):
    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.checked = {name: Line(self.root / "check.py", 1, name) for name in ("07.2", "07 save 10 1", "demo.lab saving=none")}
        self.write_files()

    def write_files(self) -> None:
        for name, text in FILES.items():
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            (self.root / name).write_text(text, encoding="utf-8")

    def read(self, name: str) -> str:
        return (self.root / name).read_text(encoding="utf-8")

    def edit(self, name: str, old: str, new: str) -> None:
        self.assertIn(old, self.read(name))
        (self.root / name).write_text(self.read(name).replace(old, new), encoding="utf-8")

    def places(self, messages: list[Line]) -> list[str]:
        return [f"{message.path.name}:{message.number}" for message in messages]

    def errors(self) -> list[str]:
        return self.places(compare.find_errors(self.root, self.checked))

    def test_a_consistent_project_passes_and_is_not_rewritten(self) -> None:
        self.assertEqual(self.errors(), [])
        self.assertEqual(compare.update(self.root), [])
        self.assertEqual({name: self.read(name) for name in FILES}, FILES)

    def test_each_fault_is_reported_at_its_line(self) -> None:
        faults = [
            (EN, "done()", "gone()", ["ko.md:11", "en.md:11"]),
            (EN, "It may fail", "It never fails", ["en.md:9"]),
            (EN, "done();\n", "", ["ko.md:11", "en.md:11"]),
            (KO, "//shop", "//store", ["ko.md:9"]),
            (KO, "PING", "INFO", ["ko.md:17"]),
            (KO, "// 상점을 호출합니다.\n", "", ["ko.md:8"]),
            (KO, "상점을 호출합니다.", "This calls the shop.", ["ko.md:8"]),
            (KO, "```sh", "```sql", ["ko.md:16"]),
            (KO, "```sh Title\nredis-cli PING\n```\n", "", ["en.md:16"]),
            (KO, "spring 7", "spring 8", ["ko.md:7"]),
            (KO, "save 10", "save 20", ["ko.md:4"]),
            (KO, 'real "save 10 1"\n', "", ["en.md:4"]),
            (JAVA, "done()", "gone()", ["en.md:11"]),
            (JAVA, "07.1", "07.3", ["en.md:7", "Shop.java:2"]),
            (JAVA, "        // end snippet\n", "", ["Shop.java:8", "en.md:10"]),
            (JAVA, "real: @Lock(WRITE)", "real: @Lock", ["en.md:3", "demo.lab:7", "Shop.java:4"]),
            (EXPERIMENT, '"AOF"', '"AOF" real="appendonly yes"', ["demo.lab:3"]),
            (EXPERIMENT, "value none", "value off", ["demo.lab:2", "check.py:1"]),
            (EXPERIMENT, "pool.size=5", '"pool.size=5 + pool.idle=5"', ["demo.lab:5"]),
            (EXPERIMENT, "pool.size=5", "...size=5", ["demo.lab:5"]),
            (EXPERIMENT, " real=pool.size=5", "", ["PoolTest.java:1"]),
            (EXPERIMENT, "WRITE", "READ", ["demo.lab:7"]),
            (TEST, "RealStrings", "// RealStrings", ["demo.lab:5"]),
            (JAVA, "LockModeType.WRITE", "LockModeType.READ", ["Shop.java:4"]),
            (JAVA, "row: `@Version`", "row: `@Id`", ["routes.md:3", "Shop.java:11"]),
            ("docs/reference/routes.ko.md", "`commit`", "`rollback`", ["routes.ko.md:3"]),
            ("docs/reference/routes.ko.md", "| `@Version` | `begin` and `commit` |\n", "", ["routes.md:3"]),
        ]
        for name, old, new, expected in faults:
            with self.subTest(file=name, old=old):
                self.write_files()
                self.edit(name, old, new)
                self.assertEqual(self.errors(), expected)

    def test_advice_needs_a_check_and_a_check_needs_advice(self) -> None:
        self.checked = {"07.9": Line(self.root / "check.py", 5, "07.9")}
        self.assertEqual(self.errors(), ["en.md:16", "en.md:4", "demo.lab:2", "check.py:5"])

    def test_update_keeps_the_translations_when_code_changes(self) -> None:
        self.edit(JAVA, "    // This calls the shop.\n", "    begin();\n    // This calls\n    // the shop.\n")
        self.edit(JAVA, "call(", "send(")
        self.assertEqual(compare.update(self.root), [])
        self.assertEqual(self.errors(), [])
        self.assertIn('begin();\n// 상점을 호출합니다.\nsend("http://shop");  // 실패할 수 있습니다.\n\ndone();\n```', self.read(KO))

    def test_update_repairs_the_korean_code(self) -> None:
        self.edit(KO, "call(", "send(")
        compare.update(self.root)
        self.assertEqual(self.read(KO), FILES[KO])

    def test_update_points_at_the_translation_of_a_reworded_comment(self) -> None:
        self.edit(JAVA, "This calls the shop.", "This calls the shop once.")
        self.assertEqual(self.places(compare.update(self.root)), ["ko.md:8"])
        self.assertEqual(self.read(KO), FILES[KO])

    def test_a_new_comment_fails_until_it_is_translated(self) -> None:
        self.edit(JAVA, "done();", "done();  // This is the end.")
        compare.update(self.root)
        self.assertEqual(self.errors(), ["ko.md:11"])

    def test_identifiers_match_as_spring_binds_them(self) -> None:
        self.assertEqual(missing_identifiers("maximum-pool-size: <the size>", "getMaximumPoolSize()"), [])
        self.assertEqual(missing_identifiers("SET stock=stock-1 AND price>0", "set c.stock = c.stock - 1 and"), ["price"])

    def test_a_plus_sign_must_be_part_of_the_code(self) -> None:
        for name in (EN, KO, JAVA, EXPERIMENT):
            self.edit(name, "@Lock(WRITE)", "call + done")
        self.assertEqual(self.errors(), ["Shop.java:4"])
        self.edit(JAVA, "@Lock(LockModeType.WRITE)", "sum = call + done;")
        self.assertEqual(self.errors(), [])

    def test_a_marker_does_not_cover_a_setting_of_an_experiment(self) -> None:
        self.edit(TEST, FILES[TEST], '// real: pool.size=5\nset("pool.size", 50);\n')
        self.assertEqual(self.errors(), ["demo.lab:5"])

    def test_the_strings_of_an_experiment_are_read_as_they_are_shown(self) -> None:
        texts = {name: line.text for name, line in read_real_strings(self.root).items()}
        self.assertEqual(texts, {"demo.lab saving=none": 'save ""', "demo.lab pool=5": "pool.size=5", "demo.lab lock=row": "@Lock(WRITE)"})

    def add_regions(self, **texts: str) -> None:
        for folder, text in texts.items():
            path = self.root / f"examples/spring/src/main/{folder}/Config.java"
            path.parent.mkdir(exist_ok=True)
            path.write_text(f"// snippet: 07.1\n{text}\n// end snippet\n")
        compare.update(self.root)

    def test_a_region_that_both_versions_have_is_shown_once(self) -> None:
        self.add_regions(boot3="configure();", boot4="configure();")
        self.assertEqual(self.errors(), [])
        self.assertEqual(self.read(EN), FILES[EN].replace("// This calls", "configure();\n\n// This calls"))

    def test_a_region_for_one_version_must_name_it(self) -> None:
        self.add_regions(boot3="attempts(3);", boot4="retries(2);  // Boot 3")
        self.assertEqual(self.errors()[:2], ["Config.java:1", "Config.java:1"])

    def test_the_regions_of_each_version_follow_the_common_ones(self) -> None:
        self.add_regions(boot4="retries(2);  // Boot 4", boot3="attempts(3);  // Boot 3.5")
        self.assertEqual(self.read(EN), FILES[EN].replace("done();", "done();\n\nattempts(3);  // Boot 3.5\n\nretries(2);  // Boot 4"))

    def test_comment_signs_in_code_are_code(self) -> None:
        for language, line in [("properties", "a=b # c"), ("sh", "echo ${#a} '# b'"), ("sql", "SELECT 1--1, '-- a'"), ("java", r'f("\" // a");')]:
            self.assertEqual(split_line(line, language), (line, ""))


if __name__ == "__main__":
    unittest.main()
