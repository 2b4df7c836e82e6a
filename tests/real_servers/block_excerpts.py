"""Compares the code of a block's steps with the files of examples/chat that they name. Each side has its own comments."""
import difflib
import re
import shlex
from collections.abc import Iterator

from lessons import ROOT
from workspace import Failure, expect

EXAMPLE = ROOT / "examples/chat"
# Every step of these blocks that has one of these syntaxes must name its source.
CHAT_BLOCKS = ("chat-catch-up", "chat-gap", "chat-redis", "chat-resend", "chat-unique-id", "prometheus-backlog", "prometheus-latency",
               "stomp-heartbeats", "stomp-simple-broker", "stomp-threads")
CODE_SYNTAXES = ("gradle", "java", "js", "nginx")
FENCE = re.compile(r"^```(.+)\n((?:.*\n)*?)```$", re.MULTILINE)
NOT_CODE = re.compile(r"\s*($|#|//|--( |-$))")
DOC_COMMENT = re.compile(r"^ */\*\*.*?\*/", re.MULTILINE | re.DOTALL)
ADDRESS = re.compile(r"\d+(\.\d+){3}:\d+")


def read_assignments(line: str) -> dict[str, str]:
    return dict(word.split("=", 1) for word in shlex.split(line) if "=" in word)


def fill_defaults(code: str, block: str) -> str:
    for name, value in read_assignments("".join(re.findall(r"(?m)^parameters .*", block))).items():
        code = code.replace("{{" + name + "}}", value)
    return code


def code_lines(text: str) -> list[str]:
    return [line for line in text.splitlines() if not NOT_CODE.match(line)]


def read_source(name: str) -> list[str]:
    """Returns a file's code as a block shows it, which is Gradle's notation for pom.xml."""
    paths = [path for folder in (".", "config", "src/main/**") for path in EXAMPLE.glob(f"{folder}/{name}")]
    expect(len(paths) == 1, f"examples/chat has {len(paths)} files named {name}")
    text = paths[0].read_text(encoding="utf-8")

    if name == "pom.xml":
        dependencies = re.findall(r"<dependency>\s*<groupId>(.*)</groupId>\s*<artifactId>(.*)</artifactId>", text)
        return [f"implementation '{group}:{artifact}'" for group, artifact in dependencies]
    return code_lines(DOC_COMMENT.sub("", text).replace("package chat;", "package <YOUR_PACKAGE>;"))


def compare_file(lines: list[str], name: str) -> None:
    difference = "\n".join(difflib.unified_diff(lines, read_source(name), "the block", name, n=0, lineterm=""))
    expect(not difference, f"{name} differs; run tests/real_servers/excerpts --update\n{difference}")


def compare_part(lines: list[str], name: str, own_keys: list[str]) -> None:
    def normalize(line: str) -> str:
        key = line.partition(":")[0].strip(" -")
        if key.rpartition(".")[2] in own_keys:
            return key
        return ADDRESS.sub("ADDRESS", line.strip())

    # Each search consumes the iterator, so the lines must be in the file's order.
    remaining = map(normalize, read_source(name))
    for line in lines:
        expect(normalize(line) in remaining, f"{name} lacks this line, or has it earlier: {line.strip()}")


def check_block(name: str, block: str) -> Iterator[str]:
    for fence, code in FENCE.findall(fill_defaults(block, block)):
        words = read_assignments(fence)
        try:
            if "file" in words:
                compare_file(code_lines(code), words["file"])
            elif "part" in words:
                compare_part(code_lines(code), words["part"], words.get("own", "").split(","))
            elif name in CHAT_BLOCKS and fence.split()[0] in CODE_SYNTAXES:
                yield f"this step needs file= or part=: {fence}"
        except Failure as failure:
            yield str(failure)


def update_block(block: str) -> str:
    """Replaces only the lines of code that differ, so comments and the other lines' parameters stay."""

    def update_step(step: re.Match[str]) -> str:
        name = read_assignments(step[1]).get("file")
        if not name:
            return step[0]

        lines, source = step[2].splitlines(), read_source(name)
        positions = [index for index, line in enumerate(lines) if not NOT_CODE.match(line)]
        matcher = difflib.SequenceMatcher(None, code_lines(fill_defaults(step[2], block)), source, autojunk=False)
        for change, start, end, source_start, source_end in reversed(matcher.get_opcodes()):
            if change == "equal":
                continue
            # New lines follow the previous statement, because a comment belongs to the code below it.
            position = max(positions[:start], default=-1) + 1
            for position in reversed(positions[start:end]):
                del lines[position]
            lines[position:position] = source[source_start:source_end]
        return "\n".join([f"```{step[1]}", *lines, "```"])

    return FENCE.sub(update_step, block)
