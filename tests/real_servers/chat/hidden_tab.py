"""Hides the page in real Chromium for 12 minutes, beside a copy whose heartbeats use the tab's own timers."""
import json
import re
import subprocess
import zipfile
from pathlib import Path

from chat_site import PORTS, Site
from chat_users import Load, Users
from workspace import LOOPBACK, Workspace, expect, expect_equal

# Chromium slows a tab's timers to one a minute after the tab has been hidden for up to 5 minutes.
HIDDEN_S = 720
DEVTOOLS_PORT = 9222


def add_page_without_worker(site: Site) -> None:
    with zipfile.ZipFile(site.example / "target/chat.jar", "a") as jar:
        for path in (site.example / "src/main/resources/static").iterdir():
            jar.writestr(f"BOOT-INF/classes/static/no-worker/{path.name}", re.sub(r"heartbeatStrategy: .*", "", path.read_text()))


def check_hidden_tab(workspace: Workspace) -> str:
    site = Site(workspace)
    add_page_without_worker(site)
    site.start_all()

    # Playwright would keep every tab visible, and turn the throttling off.
    host, origin = site.hosts["nginx"], f"http://{LOOPBACK}:{PORTS['nginx']}"
    browser = host.start("chromium", "--headless", "--no-sandbox", "--disable-gpu", "--no-first-run", "--disable-background-networking",
                         f"--user-data-dir={workspace.folder}/profile", f"--remote-debugging-port={DEVTOOLS_PORT}", "about:blank")
    workspace.wait_for_output(browser, "^DevTools listening")
    tabs = workspace.start(*host.wrapper, "node", Path(__file__).with_name("hidden-tabs.js"), f"http://{LOOPBACK}:{DEVTOOLS_PORT}",
                           f"{origin}/", f"{origin}/no-worker/index.html", stdin=subprocess.PIPE)
    workspace.wait_for_output(tabs, "^hidden$")
    workspace.sleep(HIDDEN_S)

    users = Users(host, site.modules, Load(count=1, room_size=1, interval_s=3600))
    workspace.wait(lambda: users.events("pushed"), "a message")
    workspace.sleep(2)
    tabs.write("\n")
    page, control = json.loads(workspace.wait_for_output(tabs, r"^(\[.*\])$")[1])

    expect(min(page["hidden_s"], control["hidden_s"]) >= HIDDEN_S, f"a tab was not hidden all the time: {page} {control}")
    expect(control["disconnections"], "the tab without a Web Worker also stayed connected, so this Chromium does not throttle hidden tabs")
    expect_equal((page["online"], page["disconnections"], page["pushed"]), (True, [], 1), "the hidden tab's status, disconnections and pushes")
    return f"the tab stayed connected for {page['hidden_s']} s. Without a Web Worker: {' '.join(control['disconnections'])}"
