"""Separates a block's code from its comments, because the Korean lessons translate only the comments."""
import re
from dataclasses import dataclass

STRING = r""""(?:[^"\\]|\\.)*"|'[^']*'"""
COMMENT_START = {"java": r"//", "sql": r"--(?=\s|$)"}


@dataclass(frozen=True)
class Statement:
    """A line of code with the comment lines above it and the comment after it. `offset` is its first line in the block, from 0."""

    offset: int
    above: tuple[str, ...]
    code: str
    after: str

    @property
    def shape(self) -> tuple[bool, str, bool]:
        """The part that is the same in every language."""
        return bool(self.above), self.code, bool(self.after)


def split_line(line: str, language: str) -> tuple[str, str]:
    """Returns the code and the comment, which includes the blanks before it."""
    if language in ("properties", "conf"):
        # In these formats, a # after a value is part of the value.
        return ("", line) if line.lstrip().startswith("#") else (line, "")
    start = COMMENT_START.get(language, r"(?<!\S)#")
    for match in re.finditer(rf"{STRING}|(?P<comment>\s*{start})", line):
        if match["comment"]:
            return line[: match.start()], line[match.start() :]
    return line, ""


def statements(lines: list[str], language: str) -> list[Statement]:
    """Comments at the end of the block belong to a last statement without code."""
    result = []
    above: list[str] = []
    for offset, line in enumerate(lines):
        code, comment = split_line(line, language)
        if comment and not code:
            above.append(line)
        else:
            result.append(Statement(offset - len(above), tuple(above), code, comment))
            above = []
    if above:
        result.append(Statement(len(lines) - len(above), tuple(above), "", ""))
    return result


def wording(*comments: str) -> str:
    """Returns the words of comments, so that indenting or wrapping them again keeps their translation."""
    return " ".join(word for comment in comments for word in comment.split()[1:])


def is_untranslated(*comments: str) -> bool:
    """A comment of one or two words may be a name or a value, which needs no translation."""
    text = wording(*comments)
    return len(text.split()) > 2 and not re.search("[가-힣]", text)


def translate(new: list[Statement], english: list[Statement], korean: list[Statement]) -> tuple[list[str], list[int]]:
    """Gives the new code the comments of the old Korean block.

    A comment that was reworded keeps the translation at the same line of code, and a new comment stays in English.
    Returns the lines, and the offsets of the translations whose English has changed.
    """
    old_above = [wording(*old.above) for old in english if old.above]
    old_after = [wording(old.after) for old in english if old.after]
    own_above = [own.above for own in korean if own.above]
    own_after = [own.after for own in korean if own.after]
    # Comments can be paired by their order only if neither language has more of them.
    known_above = dict(zip(old_above, own_above)) if len(old_above) == len(own_above) else {}
    known_after = dict(zip(old_after, own_after)) if len(old_after) == len(own_after) else {}
    lines: list[str] = []
    outdated = []
    for index, statement in enumerate(new):
        same_code = [own for own in korean if own.code.strip() == statement.code.strip()]
        if not same_code and len(new) == len(korean):
            same_code = [korean[index]]
        above = known_above.get(wording(*statement.above), ())
        if statement.above and not above:
            above = next((own.above for own in same_code if own.above), statement.above)
            outdated.append(len(lines))
        for comment in above:
            lines.append(indentation(statement.above[0]) + comment.lstrip())
        after = known_after.get(wording(statement.after), "")
        if statement.after and not after:
            after = next((own.after for own in same_code if own.after), statement.after)
            outdated.append(len(lines))
        if statement.code or not statement.above or index + 1 < len(new):
            lines.append(statement.code + indentation(statement.after) + after.lstrip())
    return lines, outdated


def indentation(text: str) -> str:
    return text[: len(text) - len(text.lstrip())]
