"""Pastes the alert into a Prometheus and an Alertmanager that already have rules, jobs and routes."""
import json
import signal

from answers import Lab, Step, pasted
from web_servers import Backend
from workspace import LOOPBACK, Workspace, expect_equal, expect_match


def write_configs(workspace: Workspace, shop: Backend, rule_file: str = "", job: str = "", route: str = "") -> None:
    """The explicit timeout would make a global interval of 5 s invalid."""
    workspace.write("old.yml", "groups: [{name: old, rules: [{alert: Watchdog, expr: vector(1)}]}]\n")
    workspace.write("prometheus.yml", f"global:\n  scrape_timeout: 10s\nrule_files:\n  - old.yml\n{rule_file}"
                    f"scrape_configs:\n  - job_name: shop\n{job}    static_configs: [{{targets: ['{shop.address}']}}]\n")
    workspace.write("alertmanager.yml", "receivers: [{name: pager}, {name: dba}]\nroute:\n  receiver: pager\n  routes:\n"
                    f"    - {{matchers: [team=db], receiver: dba}}\n{route}")


def paste_alert(workspace: Workspace, shop: Backend, steps: list[Step]) -> None:
    rules, rule_file, job, route, validate, validate_routes = (workspace.fill(step.code) for step in steps[:-2])
    workspace.write("server-down.yml", rules)
    write_configs(workspace, shop, rule_file, job, route)
    expect_match("2 rule files found", workspace.shell(validate))
    expect_match("SUCCESS", workspace.shell(validate_routes))


@pasted("alarm", "prometheus-alert")
def each_alert_fires_after_its_wait(workspace: Workspace, lab: Lab) -> None:
    shop = Backend(workspace)
    for option, wait_s in {"now": 0, "": 30, "long": 60, "rare": 30, "grouped": 30}.items():
        paste_alert(workspace, shop, lab.answer("alarm").steps(option))
        # The server restarts at 15 s, and crashes at 45 s.
        cases = [{"eval_time": f"{second}s", "alertname": "ServerDown", "exp_alerts": [{"exp_labels": {"job": "shop"}}] * fires}
                 for second, fires in ((25, wait_s == 0), (40 + wait_s, False), (45 + wait_s, True))]
        test = {"interval": "15s", "input_series": [{"series": 'up{job="shop"}', "values": "1 0 1 0+0x9"}], "alert_rule_test": cases}
        tests = {"rule_files": ["server-down.yml"], "evaluation_interval": "5s", "tests": [test]}
        workspace.run("promtool", "test", "rules", workspace.write("test.yml", json.dumps(tests)))
    for team, receiver in (("shop", "pager"), ("db", "dba")):
        routed = workspace.run("amtool", "config", "routes", "test", "--config.file=alertmanager.yml", "alertname=ServerDown", f"team={team}")
        expect_equal(routed.split()[-1], receiver, "the receiver")


@pasted("alarm", "prometheus-alert")
def a_running_prometheus_reloads_the_alert(workspace: Workspace, lab: Lab) -> None:
    shop, address, steps = Backend(workspace), f"{LOOPBACK}:{workspace.port()}", lab.answer("alarm").steps()
    write_configs(workspace, shop)
    prometheus = workspace.start("prometheus", "--config.file=prometheus.yml", "--storage.tsdb.path=metrics", f"--web.listen-address={address}")
    workspace.wait_for_output(prometheus, "Server is ready")
    paste_alert(workspace, shop, steps)
    prometheus.popen.send_signal(signal.SIGHUP)
    workspace.wait(lambda: len(shop.requests) >= 2, "two scrapes", prometheus)
    rules, servers = (workspace.shell(workspace.fill(step.code, {"localhost:9090": address})) for step in steps[-2:])
    expect_match('"name":"ServerDown"', rules)
    expect_match(r'^up\{.*job="shop"\} =>', servers)
    expect_match('"scrapeInterval":"5s"', workspace.run("curl", "-sS", f"{address}/api/v1/targets"))
    expect_match("Watchdog", workspace.run("curl", "-sS", f"{address}/api/v1/rules"))
