"""Reads the comments in examples/spring that tie its code to the lessons and the manual."""
import re
import textwrap
from dataclasses import dataclass, field
from pathlib import Path

from lessons import Line

SUFFIXES = {".java", ".properties", ".yaml", ".yml", ".xml", ".sql"}
MARKER = re.compile(r"\s*(?://|#|--|<!--) (?:(snippet|real|routes row): (.*?)|end snippet)(?: -->)?\s*")
REAL_STRINGS_CALL = re.compile(r'RealStrings\.\w+\("([^"]+)"\)')
COMMENT = re.compile(r"\s*(//|#|--|<!--|/?\*|$)")
# The code of a `real:` marker must be within this many lines of code below it.
REAL_CODE_LINES = 15
# The folders below src/main and src/test that only one version of Spring Boot builds, and that version's name.
VERSIONS = {"boot3": "Boot 3", "boot4": "Boot 4"}
VERSION_FOLDER = re.compile(f"/({'|'.join(VERSIONS)})/")


@dataclass
class Region:
    start: Line
    lines: list[Line]
    # A region in the shared sources has no version.
    version: str | None

    @property
    def text(self) -> str:
        return "\n".join(line.text for line in self.lines)


@dataclass
class Markers:
    # The dedented lines of each snippet. The blank line that joins two regions has the place of the second marker.
    snippets: dict[str, list[Line]] = field(default_factory=dict)
    # Each `real:` marker, with the code below it.
    real: list[tuple[Line, str]] = field(default_factory=list)
    rows: list[Line] = field(default_factory=list)
    # The names by which the tests read `real` strings from the experiments.
    experiment_names: list[Line] = field(default_factory=list)
    errors: list[Line] = field(default_factory=list)


def read_markers(example: Path) -> Markers:
    markers = Markers()
    regions: list[Region] = []
    # A class keeps its place in a block when it moves from the shared sources into the versions' folders.
    for path in sorted([*example.glob("pom.xml"), *example.glob("src/**/*")], key=lambda path: VERSION_FOLDER.sub("/java/", str(path))):
        if path.suffix in SUFFIXES and path.is_file():
            folder = VERSION_FOLDER.search(str(path.relative_to(example)))
            regions += read_file(path, VERSIONS[folder[1]] if folder else None, markers)
    for region in select_regions(regions, markers):
        lines = markers.snippets.setdefault(region.start.text, [])
        if lines:
            lines.append(Line(region.start.path, region.start.number, ""))
        lines += region.lines
    return markers


def select_regions(regions: list[Region], markers: Markers) -> list[Region]:
    """Returns the regions that the lessons show: first those for all versions, once each, and then each version's own."""
    common, specific = [], []
    for region in regions:
        versions = {other.version for other in regions if (other.start.text, other.text) == (region.start.text, region.text)}
        if not region.version:
            common.append(region)
        elif not versions.issuperset(VERSIONS.values()):
            specific.append(region)
            if region.version not in region.text:
                text = f"this region of snippet {region.start.text} is only for {region.version}, so a comment in it must say `{region.version}`"
                markers.errors.append(Line(region.start.path, region.start.number, text))
        elif region.version == min(VERSIONS.values()):
            common.append(region)
    return common + sorted(specific, key=lambda region: region.version or "")


def read_file(path: Path, version: str | None, markers: Markers) -> list[Region]:
    """Adds the other markers to `markers`, and returns the regions of snippets."""
    regions = []
    lines = path.read_text(encoding="utf-8").split("\n")
    start: Line | None = None
    body: list[Line] = []
    for number, text in enumerate(lines, 1):
        if not COMMENT.match(text):
            markers.experiment_names += [Line(path, number, name) for name in REAL_STRINGS_CALL.findall(text)]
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
            if body:
                regions.append(Region(start, dedent_lines(body), version))
            else:
                markers.errors.append(Line(path, start.number, f"snippet {start.text} is empty"))
            start = None
        else:
            markers.errors.append(Line(path, number, "`end snippet` has no `snippet:` above it"))
    if start:
        markers.errors.append(Line(path, start.number, f"snippet {start.text} has no `end snippet`"))
    return regions


def dedent_lines(body: list[Line]) -> list[Line]:
    dedented = textwrap.dedent("\n".join(line.text for line in body)).split("\n")
    return [Line(line.path, line.number, text) for line, text in zip(body, dedented)]


def missing_identifiers(text: str, code: str) -> list[str]:
    """Ignores case, hyphens and underscores, as Spring's relaxed binding does, and placeholders such as <request ID>."""

    def relaxed(name: str) -> str:
        return re.sub("[-_]", "", name).lower()

    names = re.findall(r"\b[A-Za-z]\w*(?:-[A-Za-z]\w*)*", re.sub("<[^>]*>", "", text))
    return [name for name in names if relaxed(name) not in relaxed(code)]
