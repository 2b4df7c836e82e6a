#!/usr/bin/env python3
"""answers.py OUTAGE: docs/answers.md, docs/reference/all-answers.md and their Korean twins hold the tables that the program prints today.

Everything after a page's marker is generated, and OUTAGE_GOLDEN=update writes it again.
"""
import difflib
import os
import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SUFFIXES = {"en": ".md", "ko": ".ko.md"}
MARKER = "<!-- tests/docs/answers.py generates the rest of this page. -->\n"
EXPERIMENTS = ROOT / "lessons/experiments"
OTHERS = {"en": "More questions", "ko": "그 밖의 질문"}
SETTINGS = {"en": "The tested settings, step by step", "ko": "테스트를 거친 단계별 설정"}
QUESTION_LINE = r'(?m)^tradeoffs (?:question (?:([a-z-]+) )?"(.*?)" ko="(.*?)"|include ([a-z-]+) (\S+))'


def list_questions(path: Path) -> list[tuple[str, dict[str, str]]]:
    """Returns each question's name, and its wording by language."""
    return [(included, list_questions(path.parent / file)[0][1]) if included else (name or "main", {"en": en, "ko": ko})
            for name, en, ko, included, file in re.findall(QUESTION_LINE, path.read_text())]


def print_answer(outage: str, language: str, experiment: str, question: str) -> str:
    # A developer's own page address would otherwise end up in the links.
    environment = {key: value for key, value in os.environ.items() if not key.startswith("OUTAGE_")}
    command = [outage, "--lang", language, "explore", experiment, "--question", question, "--markdown"]
    return "\n" + subprocess.check_output(command, encoding="utf-8", env=environment)


def drop_settings_and_notes(answer: str) -> str:
    """Both follow the command that opens the answer. Steps are unsafe if they are shortened, so the short page links to them."""
    return re.split(r"(?m)(?<=`\n)\n(?=Settings for |.* 설정:$)", answer)[0]


def make_anchor(heading: str) -> str:
    return re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")


def list_topic_experiments() -> list[str]:
    """A topic has the name of its `was=` experiment, or else that of its story."""
    topics = re.split(r"\n(?=\S)", re.sub(r"#.*", "", (ROOT / "lessons/order").read_text()))
    names = [re.findall(r"was=(\S+)", topic) + re.findall(r"\s([\w-]+)(?::[\w-]+)?\.explore", topic) for topic in topics]
    return [found[0] for found in names if found]


def print_pages(outage: str, language: str) -> dict[str, str]:
    """The short page has the first question of each main experiment, and links to all the others."""
    core = list_topic_experiments()
    others = sorted(path.stem for path in EXPERIMENTS.glob("*.lab") if path.stem not in core)
    # Of the experiments that include one question, the one with the most questions lists it.
    others.sort(key=lambda name: -len(list_questions(EXPERIMENTS / f"{name}.lab")))
    listed = set()
    short, full, links = "", "", ""
    for name in core + others:
        for index, (question, wording) in enumerate(list_questions(EXPERIMENTS / f"{name}.lab")):
            if wording["en"] in listed:
                continue
            listed.add(wording["en"])
            if name not in core:
                links += f"- {wording[language]} `outage explore {name} --question {question}`\n"
                continue
            answer = print_answer(outage, language, name, question)
            full += answer
            target = f"reference/all-answers{SUFFIXES[language]}#{make_anchor(wording[language])}"
            if index == 0:
                short += f"{drop_settings_and_notes(answer)}\n[{SETTINGS[language]}]({target})\n"
            else:
                links += f"- [{wording[language]}]({target})\n"
    return {"docs/answers": f"{short}\n## {OTHERS[language]}\n\n{links}", "docs/reference/all-answers": full}


def main() -> int:
    is_stale = False
    for language, suffix in SUFFIXES.items():
        for stem, text in print_pages(sys.argv[1], language).items():
            name = stem + suffix
            old = (ROOT / name).read_text()
            new = old[:old.index(MARKER)] + MARKER + text
            if os.environ.get("OUTAGE_GOLDEN") == "update":
                (ROOT / name).write_text(new)
            elif new != old:
                is_stale = True
                print(*difflib.unified_diff(old.splitlines(), new.splitlines(), name, "today", lineterm="", n=0), sep="\n")
                print(f"{name} is stale. Write it again: OUTAGE_GOLDEN=update tests/docs/answers.py {sys.argv[1]}")
    return int(is_stale)


if __name__ == "__main__":
    sys.exit(main())
