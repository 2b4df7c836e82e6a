"""Finds a Java with virtual threads, which Debian 12 lacks."""
import os

from lessons import ROOT
from workspace import SERVERS, Workspace, expect_match


def use_java_21(workspace: Workspace) -> None:
    """Makes this workspace start Java 21 or later from now on. It is the one that `./check spring` finds or installs."""
    output = workspace.run("bash", "-c", '. "$here/setup/spring.sh" && find_java_21 || echo "Java 21 or later is missing"',
                           env={**os.environ, "here": str(ROOT), "OUTAGE_SERVERS": str(SERVERS)})
    workspace.environment["PATH"] = f"{expect_match(r'^(/.*)/java$', output)[1]}:{workspace.environment['PATH']}"
