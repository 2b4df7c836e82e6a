"""Follows each nginx drill's checklist on real nginx and Spring Boot under traffic, and then runs that drill's test."""
from collections.abc import Callable

from answers import PASTE_CHECKS, Lab, PasteCheck, PasteFunction, Step
from debian_nginx_reader import NginxReader
from drill_replay import Record, Replay, get_folder, group_by_line, run_lab
from drill_web import WebSystem
from workspace import Workspace, expect_equal


class DrillSite:
    def __init__(self, workspace: Workspace, lab: Lab, drill: str) -> None:
        self._solution: Record = run_lab(lab.program, str(get_folder(drill)), "--variant", "solution")
        self.steps = [Step(**step) for step in self._solution["runbook"]["steps"]]
        self.system = WebSystem(workspace, drill, allows_delays=True)
        self.reader = NginxReader(self.system.nginx)

    def find_step(self, title: str) -> tuple[str, int]:
        return next((step.block, step.number) for step in self.steps if step.place.startswith(title))

    def follow_and_test(self) -> None:
        """The test must end as it does for the lab's solution."""
        self.reader.follow(self.steps)
        line, actions = next(group for group in group_by_line(self._solution["records"]) if group[0]["line"] == "test")
        Replay(self.system, self._solution).play(line, actions, [])


def followed_on_nginx(drill: str, *blocks: str, quick: bool = False) -> Callable[[PasteFunction], PasteFunction]:
    def register(function: PasteFunction) -> PasteFunction:
        # These checks take the longest, so they start first.
        PASTE_CHECKS.insert(0, PasteCheck(function, [drill], ("nginx-check", *blocks), quick, follows_checklist=True))
        return function

    return register


@followed_on_nginx("upgrade", "nginx-websocket")
def nginx_keeps_2000_quiet_websockets(workspace: Workspace, lab: Lab) -> None:
    DrillSite(workspace, lab, "upgrade").follow_and_test()


@followed_on_nginx("spare", "nginx-spare", "nginx-deploy")
def nginx_hides_a_deployment_and_a_silent_host(workspace: Workspace, lab: Lab) -> None:
    site = DrillSite(workspace, lab, "spare")
    site.reader.before[site.find_step("Start the app on app-2")] = lambda: site.system.apply(["measure"])
    site.follow_and_test()


@followed_on_nginx("reuse", "nginx-reuse")
def nginx_reuses_connections_and_closes_them_first(workspace: Workspace, lab: Lab) -> None:
    DrillSite(workspace, lab, "reuse").follow_and_test()


@followed_on_nginx("spare", "nginx-deploy")
def nginx_deployment_stops_without_a_second_app(workspace: Workspace, lab: Lab) -> None:
    site = DrillSite(workspace, lab, "spare")
    site.system.nginx.shell("ssh app-1 systemctl start shop")
    site.system.wait(0, [])

    site.reader.follow([step for step in site.steps if step.block == "nginx-deploy"], stop=("nginx-deploy", 1))
    expect_equal(site.system.nginx.paste("curl -s -o /dev/null -w '%{http_code}' localhost"), "200", "the status after the stop")
