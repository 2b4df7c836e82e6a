"""Compares the lessons and the manual's Spring table with their sources, and copies the snippets into the lessons."""
import itertools
import re
from collections.abc import Iterator
from pathlib import Path

from comments import is_untranslated, statements, translate
from experiments import is_experiment_name, read_real_strings, select_values
from lessons import Block, Line, Page, read_lessons
from markers import Markers, missing_identifiers, read_markers
from registry import BROWSER_CODE

EXAMPLE = "examples/spring"
# A property or a directive starts like this, and Java code does not.
SETTING = re.compile(r'[a-z][\w.-]*(=|: | = \d| [a-z\d"])')


def find_errors(root: Path, checked: dict[str, Line]) -> list[Line]:
    """`checked` has the names of the advice that tests/real_servers/programs covers, and the place that names each."""
    markers = read_markers(root / EXAMPLE)
    lessons = read_lessons(root)
    errors = list(markers.errors)
    for english, korean in lessons:
        errors += compare_languages(english, korean)
        errors += compare_blocks(root, english, markers, checked)
        errors += [
            Line(page.path, page.blocks[0].number, f"At work does not name its command, `./check spring {int(page.lesson)}`")
            for page in (english, korean)
            if page.blocks and not page.names_its_command
        ]
    pages = [english for english, _ in lessons]
    errors += compare_real_lines(pages, markers, checked)
    strings = read_real_strings(root)
    errors += compare_experiments(strings, markers, checked)
    errors += find_unused_sources(pages, strings, markers, checked)
    errors += compare_table(root, markers)
    return errors


def compare_languages(english: Page, korean: Page) -> Iterator[Line]:
    for real, own_real in itertools.zip_longest(english.real_lines, korean.real_lines):
        if not real or not own_real:
            extra = real or own_real
            yield Line(extra.path, extra.number, "the other language lacks this `real` line")
        elif real.text != own_real.text:
            yield Line(korean.path, own_real.number, f"this `real` line differs from en.md:{real.number}, which has: {real.text}")
    for block, own in itertools.zip_longest(english.blocks, korean.blocks):
        if not block or not own:
            lone = block or own
            yield Line(lone.path, lone.number, f"the other language lacks block {lone.name}")
        elif block.language != own.language:
            yield Line(own.path, own.number, f"block {own.name} is `{block.language}` in en.md:{block.number}")
        else:
            yield from compare_translation(block, own)


def compare_translation(english: Block, korean: Block) -> Iterator[Line]:
    pairs = itertools.zip_longest(statements(english.lines, english.language), statements(korean.lines, korean.language))
    for expected, actual in pairs:
        number = korean.number + 1 + (actual.offset + len(actual.above) if actual else len(korean.lines))
        if not expected or not actual or expected.shape != actual.shape:
            other = english.number + 1 + (expected.offset + len(expected.above) if expected else len(english.lines))
            what = "has other comments than" if expected and actual and expected.code == actual.code else "differs from"
            yield Line(korean.path, number, f"block {korean.name} {what} en.md:{other}")
            return
        if is_untranslated(*actual.above):
            yield Line(korean.path, number - len(actual.above), "translate this comment")
        if is_untranslated(actual.after):
            yield Line(korean.path, number, "translate this comment")


def compare_blocks(root: Path, page: Page, markers: Markers, checked: dict[str, Line]) -> Iterator[Line]:
    for block in page.blocks:
        region = markers.snippets.get(block.name)
        if not region:
            if block.name not in checked:
                yield Line(block.path, block.number,
                           f"block {block.name} has no `snippet: {block.name}` in {EXAMPLE} and no check in tests/real_servers/checks")
            continue
        for offset, (text, source) in enumerate(itertools.zip_longest(block.lines, region)):
            if not source or text != source.text:
                source = source or region[-1]
                place = f"{source.path.relative_to(root)}:{source.number}"
                yield Line(block.path, block.number + 1 + offset, f"block {block.name} differs from {place}; edit the example and run with --update")
                break


def compare_real_lines(pages: list[Page], markers: Markers, checked: dict[str, Line]) -> Iterator[Line]:
    marked = {marker.text for marker, _ in markers.real}
    for page in pages:
        for real in page.real_lines:
            if real.text not in marked and f"{page.lesson} {real.text}" not in checked:
                yield Line(real.path, real.number, f"no `real: {real.text}` in {EXAMPLE} and no check in tests/real_servers/checks")
    for marker, code in markers.real:
        if " + " in marker.text and marker.text not in code:
            yield Line(marker.path, marker.number, "the code below this marker has no such sum; a plus sign must not join two settings")
        if missing := missing_identifiers(marker.text, code):
            yield Line(marker.path, marker.number, f"the code below this marker lacks {', '.join(missing)}")


def compare_experiments(strings: dict[str, Line], markers: Markers, checked: dict[str, Line]) -> Iterator[Line]:
    tested = {name: place for name, place in checked.items() if is_experiment_name(name)} | {call.text: call for call in markers.experiment_names}
    # A marker proves only that its words occur in the code, which is not enough for a setting.
    marked = {marker.text for marker, _ in markers.real if not SETTING.match(marker.text)}
    for name, real in strings.items():
        is_tested = name in tested or name.partition("=")[0] in tested
        if "..." in real.text or (" + " in real.text and real.text not in marked):
            yield Line(real.path, real.number, f"`{real.text}` does not work when it is copied; complete it or delete it")
        elif not (is_tested or real.text in marked or BROWSER_CODE.fullmatch(real.text)):
            yield Line(real.path, real.number, f'no test runs `{real.text}`; read "{name}" in tests/real_servers/checks or in {EXAMPLE}')
    for name, place in tested.items():
        if name not in strings and not select_values(strings, name):
            yield Line(place.path, place.number, f"no experiment has a `real` string for: {name}")


def find_unused_sources(pages: list[Page], strings: dict[str, Line], markers: Markers, checked: dict[str, Line]) -> Iterator[Line]:
    blocks = {block.name for page in pages for block in page.blocks}
    real_lines = {f"{page.lesson} {real.text}": real.text for page in pages for real in page.real_lines}
    for name, region in markers.snippets.items():
        if name not in blocks:
            yield Line(region[0].path, region[0].number - 1, f"no lesson has a block {name}")
    shown = {*real_lines.values(), *(real.text for real in strings.values())}
    for marker, _ in markers.real:
        if marker.text not in shown:
            yield Line(marker.path, marker.number, f"no lesson or experiment has the `real` line: {marker.text}")
    for name, place in checked.items():
        if name not in blocks and name not in real_lines and not is_experiment_name(name):
            yield Line(place.path, place.number, f"no lesson has the block or `real` line: {name}")


def read_table(path: Path) -> list[tuple[Line, set[str]]]:
    """Returns the first cell and the steps of each row of the table whose header starts with "Spring"."""
    lines = enumerate(path.read_text(encoding="utf-8").split("\n"), 1)
    from_header = itertools.dropwhile(lambda line: not line[1].startswith("| Spring"), lines)
    rows = []
    for number, text in list(itertools.takewhile(lambda line: line[1].startswith("|"), from_header))[2:]:
        cells = re.split(r"(?<!\\)\|", text)
        # Steps start with a lowercase word. The other code in a cell names Java classes and methods, which a translation may add or omit.
        steps = {code for code in re.findall("`([^`]+)`", cells[2]) if re.match(r"[a-z_]+\b", code)}
        rows.append((Line(path, number, cells[1].strip()), steps))
    return rows


def compare_table(root: Path, markers: Markers) -> Iterator[Line]:
    english, korean = read_table(root / "docs/reference/routes.md"), read_table(root / "docs/reference/routes.ko.md")
    if not english:
        yield Line(root / "docs/reference/routes.md", 1, "the Spring table is missing")
    marked = {marker.text.replace("`", "") for marker in markers.rows}
    cells = {cell.text.replace("`", "") for cell, _ in english}
    for cell, _ in english:
        if cell.text.replace("`", "") not in marked:
            yield Line(cell.path, cell.number, f"no `routes row: {cell.text}` in {EXAMPLE}")
    for marker in markers.rows:
        if marker.text.replace("`", "") not in cells:
            yield Line(marker.path, marker.number, f"docs/reference/routes.md has no row: {marker.text}")
    for row, own in itertools.zip_longest(english, korean):
        if not row or not own:
            cell = (row or own)[0]
            yield Line(cell.path, cell.number, "the other language's table has fewer rows")
        elif row[1] != own[1]:
            yield Line(own[0].path, own[0].number, f"the steps differ from routes.md:{row[0].number} in: {', '.join(sorted(row[1] ^ own[1]))}")


def update(root: Path) -> list[Line]:
    """Copies the regions into both languages, and returns the Korean comments whose English has changed."""
    markers = read_markers(root / EXAMPLE)
    notes: list[Line] = []
    if markers.errors:
        return notes
    for english, korean in read_lessons(root):
        if len(english.blocks) != len(korean.blocks):
            continue
        # The lines that earlier blocks have added to each file.
        english_shift = korean_shift = 0
        for block, own in zip(english.blocks, korean.blocks):
            if block.name not in markers.snippets:
                continue
            lines = [line.text for line in markers.snippets[block.name]]
            own_lines, outdated = translate(*(statements(version, block.language) for version in (lines, block.lines, own.lines)))
            notes += [Line(own.path, own.number + korean_shift + 1 + offset, "the English comment has changed; review this one") for offset in outdated]
            english_shift += replace_block(block, english_shift, lines)
            korean_shift += replace_block(own, korean_shift, own_lines)
    return notes


def replace_block(block: Block, shift: int, lines: list[str]) -> int:
    """Returns the number of lines by which the file has grown."""
    if lines != block.lines:
        content = block.path.read_text(encoding="utf-8").split("\n")
        start = block.number + shift
        content[start : start + len(block.lines)] = lines
        block.path.write_text("\n".join(content), encoding="utf-8")
    return len(lines) - len(block.lines)
