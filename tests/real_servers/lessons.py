"""Reads the advice of a lesson: the code blocks of At work, and the `real` lines of Fix."""
import re
from dataclasses import dataclass, field
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


@dataclass(frozen=True)
class Line:
    """A text and the place where it starts. `number` counts from 1."""

    path: Path
    number: int
    text: str


@dataclass(frozen=True)
class Block:
    """A code block. `name` is NN.K, the lesson's number and the block's position; `number` is the line of its opening fence."""

    path: Path
    number: int
    name: str
    language: str
    lines: list[str]

    @property
    def text(self) -> str:
        return "".join(line + "\n" for line in self.lines)


@dataclass
class Page:
    """One language of a lesson."""

    path: Path
    lesson: str
    blocks: list[Block] = field(default_factory=list)
    real_lines: list[Line] = field(default_factory=list)
    names_its_command: bool = False


def read_page(path: Path) -> Page:
    page = Page(path, path.parent.name[:2])
    step = ""
    fence: str | None = None
    block: Block | None = None
    for number, line in enumerate(path.read_text(encoding="utf-8").split("\n"), 1):
        if fence is None:
            if line.startswith("## "):
                step = line[3:].strip()
            elif line.startswith("```"):
                fence = line[3:].partition(" ")[0]
                if step == "work" and fence != "lab":
                    block = Block(path, number, f"{page.lesson}.{len(page.blocks) + 1}", fence, [])
                    page.blocks.append(block)
            elif step == "work" and f"`./check spring {int(page.lesson)}`" in line:
                page.names_its_command = True
        elif line.rstrip() == "```":
            fence = block = None
        elif block:
            block.lines.append(line)
        elif fence == "lab" and (real := re.match(r'\s*real\s+"((?:[^"\\]|\\.)*)"', line)):
            page.real_lines.append(Line(path, number, re.sub(r"\\(.)", r"\1", real[1])))
    return page


def read_lessons(root: Path) -> list[tuple[Page, Page]]:
    """Returns the English and the Korean page of each numbered lesson."""
    return [(read_page(folder / "en.md"), read_page(folder / "ko.md")) for folder in sorted(root.glob("lessons/[0-9][0-9]-*"))]
