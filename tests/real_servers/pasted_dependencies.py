"""Compares the dependencies that a block names with the libraries that its check uses, because no check runs Gradle."""
import re
from collections.abc import Iterable

from answers import Step
from pasted_java import code_of, libraries
from spring_programs import TARGET
from workspace import expect


def expect_dependencies(steps: Iterable[Step]) -> None:
    # A block names Boot 3.5's libraries only in a comment.
    if TARGET.name != "boot4":
        return
    for group, artifact in re.findall(r"(?m)^implementation[ (]\s*'([^:]+):(.+)'\)?$", "\n".join(code_of(steps, "gradle"))):
        folder = f"/{group.replace('.', '/')}/{artifact.replace(':', '/')}/"
        expect(any(folder in jar for jar in libraries(".*")), f"examples/spring does not use {group}:{artifact}")
