"""Runs examples/chat/measure as an ordinary user, in a network namespace that has only loopback."""
import re
import shutil
import socket

from lessons import ROOT
from start_command import Checkout
from workspace import LOOPBACK, Workspace, expect, expect_equal, expect_match


def run_measure(checkout: Checkout, *arguments: str, status: int = 0) -> str:
    command = checkout.start("measure", *arguments)
    checkout.workspace.wait(lambda: not command.running(), "the measurement to end by itself", timeout_s=300)
    expect_equal(command.popen.returncode, status, f"the status after:\n{command.output()}")
    checkout.expect_no_processes()
    return command.output()


def check_measure(workspace: Workspace) -> str:
    checkout = Checkout(workspace)
    shutil.copy(ROOT / "build/release/outage", checkout.folder / "play")
    expect_match("^Invalid argument: --heap 1m", run_measure(checkout, "--heap", "1m", status=2))
    with checkout.host.call_inside(lambda: socket.create_server((LOOPBACK, 8081))):
        expect_match("^Port 8081 is in use", run_measure(checkout, status=2))

    # Only memory limits idle users, so other cases may run meanwhile.
    output = run_measure(checkout, "--heap", "128m", "--rate", "0")
    limits = re.findall(r"^  (?:Real server|The lab) +([0-9,]+)   the heap$", output, re.MULTILINE)
    expect_equal(len(limits), 2, f"the rows that name the heap in:\n{output}")
    real, lab = (int(limit.replace(",", "")) for limit in limits)
    expect(abs(lab - real) <= 0.2 * real, f"the limits differ by more than 20%:\n{output}")
    return f"the heap limits the real server to {real:,} users, and the lab to {lab:,}"
