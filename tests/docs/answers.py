#!/usr/bin/env python3
"""answers.py OUTAGE: docs/answers.md and its Korean twin hold the tables that the program prints today.

Everything after a page's marker is generated, and OUTAGE_GOLDEN=update writes it again.
"""
import difflib
import os
import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PAGES = {"en": "docs/answers.md", "ko": "docs/answers.ko.md"}
MARKER = "<!-- tests/docs/answers.py generates the rest of this page. -->\n"
EXPERIMENTS = ROOT / "lessons/experiments"
OTHERS = {"en": "More questions", "ko": "그 밖의 질문"}
QUESTION_LINE = r'(?m)^tradeoffs (?:question (?:([a-z-]+) )?"(.*?)" ko="(.*?)"|include ([a-z-]+) (\S+))'


def list_questions(path: Path) -> list[tuple[str, dict[str, str]]]:
    """Returns each question's name, and its wording by language."""
    return [(included, list_questions(path.parent / file)[0][1]) if included else (name or "main", {"en": en, "ko": ko})
            for name, en, ko, included, file in re.findall(QUESTION_LINE, path.read_text())]


def list_other_questions(core: list[str], language: str) -> str:
    rows = (f"- {wording[language]} `outage explore {path.stem} --question {name}`\n"
            for path in sorted(EXPERIMENTS.glob("*.lab")) if path.stem not in core for name, wording in list_questions(path))
    return f"\n## {OTHERS[language]}\n\n{''.join(rows)}"


def print_tables(outage: str, language: str) -> str:
    core = [line for line in (EXPERIMENTS / "order").read_text().splitlines() if line and not line.startswith("#")]
    # A developer's own page address would otherwise end up in the links.
    environment = {key: value for key, value in os.environ.items() if not key.startswith("OUTAGE_")}
    commands = ([outage, "--lang", language, "explore", name, "--question", question, "--markdown"]
                for name in core for question, _ in list_questions(EXPERIMENTS / f"{name}.lab"))
    tables = "".join("\n" + subprocess.check_output(command, encoding="utf-8", env=environment) for command in commands)
    return tables + list_other_questions(core, language)


def main() -> int:
    is_stale = False
    for language, name in PAGES.items():
        old = (ROOT / name).read_text()
        new = old[:old.index(MARKER)] + MARKER + print_tables(sys.argv[1], language)
        if os.environ.get("OUTAGE_GOLDEN") == "update":
            (ROOT / name).write_text(new)
        elif new != old:
            is_stale = True
            print(*difflib.unified_diff(old.splitlines(), new.splitlines(), name, "today", lineterm="", n=0), sep="\n")
            print(f"{name} is stale. Write it again: OUTAGE_GOLDEN=update tests/docs/answers.py {sys.argv[1]}")
    return int(is_stale)


if __name__ == "__main__":
    sys.exit(main())
