"""Reads the comments in examples/spring that tie its code to the lessons and the manual."""
import re
import textwrap
from dataclasses import dataclass, field
from pathlib import Path

from lessons import Line

SUFFIXES = {".java", ".properties", ".yaml", ".yml", ".xml", ".sql"}
MARKER = re.compile(r"\s*(?://|#|--|<!--) (?:(snippet|real|routes row): (.*?)|end snippet)(?: -->)?\s*")
COMMENT = re.compile(r"\s*(//|#|--|<!--|/?\*|$)")
# The code of a `real:` marker must be within this many lines of code below it.
REAL_CODE_LINES = 15


@dataclass
class Markers:
    # The dedented lines of each snippet. The blank line that joins two regions has the place of the second marker.
    snippets: dict[str, list[Line]] = field(default_factory=dict)
    # Each `real:` marker, with the code below it.
    real: list[tuple[Line, str]] = field(default_factory=list)
    rows: list[Line] = field(default_factory=list)
    errors: list[Line] = field(default_factory=list)


def read_markers(example: Path) -> Markers:
    markers = Markers()
    for path in sorted([*example.glob("pom.xml"), *example.glob("src/**/*")], key=str):
        if path.suffix in SUFFIXES and path.is_file():
            read_file(path, markers)
    return markers


def read_file(path: Path, markers: Markers) -> None:
    lines = path.read_text(encoding="utf-8").split("\n")
    start: Line | None = None
    body: list[Line] = []
    for number, text in enumerate(lines, 1):
        match = MARKER.fullmatch(text)
        if not match:
            body.append(Line(path, number, text))
            continue
        marker = Line(path, number, match[2] or "")
        if match[1] == "real":
            code = [line for line in lines[number:] if not COMMENT.match(line)]
            markers.real.append((marker, "\n".join(code[:REAL_CODE_LINES])))
        elif match[1] == "routes row":
            markers.rows.append(marker)
        elif match[1] == "snippet":
            if start:
                markers.errors.append(Line(path, start.number, f"snippet {start.text} has no `end snippet`"))
            start, body = marker, []
        elif start:
            add_region(start, body, markers)
            start = None
        else:
            markers.errors.append(Line(path, number, "`end snippet` has no `snippet:` above it"))
    if start:
        markers.errors.append(Line(path, start.number, f"snippet {start.text} has no `end snippet`"))


def add_region(start: Line, body: list[Line], markers: Markers) -> None:
    if not body:
        markers.errors.append(Line(start.path, start.number, f"snippet {start.text} is empty"))
        return
    lines = markers.snippets.setdefault(start.text, [])
    if lines:
        lines.append(Line(start.path, start.number, ""))
    dedented = textwrap.dedent("\n".join(line.text for line in body)).split("\n")
    lines += [Line(line.path, line.number, text) for line, text in zip(body, dedented)]


def missing_identifiers(text: str, code: str) -> list[str]:
    """Ignores case, hyphens and underscores, as Spring's relaxed binding does, and placeholders such as <request ID>."""

    def relaxed(name: str) -> str:
        return re.sub("[-_]", "", name).lower()

    names = re.findall(r"\b[A-Za-z]\w*(?:-[A-Za-z]\w*)*", re.sub("<[^>]*>", "", text))
    return [name for name in names if relaxed(name) not in relaxed(code)]
