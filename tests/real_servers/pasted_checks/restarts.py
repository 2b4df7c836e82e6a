"""Checks the blocks that bring a crashed app back. The tests have no Docker engine or init system, so only their parsers read the policy."""
import json
import subprocess

from answers import Lab, pasted, read_blocks
from pasted_java import code_of, jvm_options
from spring_programs import QUICK_START
from workspace import SERVERS, Workspace, expect_equal, expect_match

COMPOSE = SERVERS / "compose/bin/docker-compose"
LEAK = """
class Leak {
    public static void main(String[] arguments) throws Exception {
        System.out.println("ready");
        System.in.read();
        var request = new Thread(() -> System.out.println(new long[100_000_000].length));
        request.start();
        request.join();
        System.out.println("still running");
    }
}
"""


@pasted("", "restart-policy")
def compose_reads_the_restart_policy(workspace: Workspace, lab: Lab) -> None:
    [yaml] = code_of(read_blocks(lab.program, "restart-policy"), "yaml")
    for text, policy in (("", None), (yaml, "unless-stopped")):
        workspace.write("compose.yaml", f"services:\n  shop:\n    image: shop\n{text}")
        project = json.loads(workspace.run(COMPOSE, "config", "--format", "json"))
        expect_equal(project["services"]["shop"].get("restart"), policy, "the policy")


@pasted("", "restart-policy")
def systemd_reads_the_restart_policy(workspace: Workspace, lab: Lab) -> None:
    [drop_in] = code_of(read_blocks(lab.program, "restart-policy"), "ini")
    unit = workspace.write("shop.service", "[Service]\nExecStart=/bin/true\n")
    for text, policy in (("", "no"), (drop_in, "always")):
        workspace.write("shop.service.d/override.conf", text)
        expect_match(rf"^\s+Restart: {policy}$", workspace.run("env", "SYSTEMD_LOG_LEVEL=debug", "systemd-analyze", "verify", unit))


@pasted("", "jvm-exit-on-oom")
def only_the_option_ends_a_jvm_that_is_out_of_memory(workspace: Workspace, lab: Lab) -> None:
    steps, source = read_blocks(lab.program, "jvm-exit-on-oom"), workspace.write("Leak.java", LEAK)
    expect_match("OutOfMemoryError(?s:.*)still running", workspace.run("java", *QUICK_START, "-Xmx64m", source))

    app = workspace.start("java", *QUICK_START, "-Xmx64m", *jvm_options(steps), source, stdin=subprocess.PIPE)
    workspace.wait_for_output(app, "^ready")
    expect_equal(workspace.shell(workspace.fill(steps[-1].code, {"PID": app.popen.pid})).split(), jvm_options(steps), "the block's check")
    app.write("\n")
    workspace.wait(lambda: not app.running(), "the JVM to exit")
    expect_equal(app.popen.returncode, 3, "the exit status")
