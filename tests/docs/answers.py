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


def list_questions(experiment: str) -> list[str]:
    source = (ROOT / f"lessons/experiments/{experiment}.lab").read_text()
    return [name or "main" for name in re.findall(r"(?m)^tradeoffs (?:question|include) ([a-z-]*)", source)]


def print_tables(outage: str, language: str) -> str:
    names = [line for line in (ROOT / "lessons/experiments/order").read_text().splitlines() if line and not line.startswith("#")]
    # A developer's own page address would otherwise end up in the links.
    environment = {key: value for key, value in os.environ.items() if not key.startswith("OUTAGE_")}
    commands = ([outage, "--lang", language, "explore", name, "--question", question, "--markdown"]
                for name in names for question in list_questions(name))
    return "".join("\n" + subprocess.check_output(command, encoding="utf-8", env=environment) for command in commands)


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
