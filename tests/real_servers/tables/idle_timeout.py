"""A periodic job whose first call crosses the server's close, on WebClient and a Tomcat with its default idle timeout."""
import time
from concurrent.futures import ThreadPoolExecutor

from answers import read_blocks
from cell_script import Script, quantity
from lab_runs import fix_scripts, run_script
from pasted_checks.keep_alive import JARS, RacingLink, start_caller
from pasted_java import SpringApp
from tradeoff_table import Measured, Table, comparison
from workspace import Workspace, expect


def count_further_failures(server: SpringApp, block: str, script: Script) -> int:
    """Starts each job when Tomcat closes the idle connection, because its timer can be a second late."""
    workspace, options = server.workspace, []
    if limit := script.components["visitor"].settings.get("maxIdleTime"):
        arguments = workspace.fill(block, {"maxIdleTime=15000": f"maxIdleTime={1000 * quantity(limit):.0f}"})
        options = [f"@{workspace.write(f'http-{limit}.args', arguments)}"]
    app, link = SpringApp(workspace, server.classes, JARS, options=options), RacingLink(workspace, server.port)
    _, (_, period, _, _, calls, *_) = script.first("every")
    choice_s, period_s = max(time_s for time_s, words in script.commands if words[0] == "run"), quantity(period)

    def run_job() -> int:
        replies = []
        for _ in range(int(calls)):
            replies.append(app.get(f"/call?client=web-builder&port={link.port}"))
            # A response can arrive before its connection is back in the pool, which would then open another.
            workspace.sleep(0.1)
        link.closed = False
        return sum(reply.startswith("failed") for reply in replies)

    # A restarted app runs its first job with an empty pool. For any other app, this is the last job before the choice.
    failures = run_job()
    restarts = any(words[0] == "restart" for _, words in script.commands)
    for _ in range(int(script.length_s // period_s - choice_s // period_s) - restarts):
        idle_since = time.monotonic()
        workspace.wait(lambda: link.closed, "Tomcat to close the idle connection")
        expect(abs((idle_s := time.monotonic() - idle_since) - period_s) < 3, f"the connection closed after {idle_s:.1f} s")
        failures += run_job()
    return failures


@comparison("keep-alive")
def story_of_the_idle_timeout(workspace: Workspace, table: Table) -> list[Measured]:
    scripts, names = fix_scripts(table, "keepalive=on", "close=timeout", "@65s"), ("nothing", "longer", "idle")
    server, block = start_caller(workspace), read_blocks(table.program, "http-idle-limit")[0].code
    with ThreadPoolExecutor(len(names)) as pool:
        real = dict(zip(names, pool.map(lambda name: count_further_failures(server, block, Script(scripts[name])), names)))

    before = run_script(table, scripts["nothing"].rpartition("\nrun ")[0])["visitor.failed"]
    return [Measured("further failures", real, close=True, lab={name: run_script(table, scripts[name])["visitor.failed"] - before for name in names})]
