"""Prometheus, Alertmanager and the Blackbox exporter. Generated files are JSON, which is valid YAML."""
import json
import textwrap
import time
from typing import Any

from experiments import parse_seconds
from redis_server import Redis
from registry import check
from web_servers import Backend
from workspace import LOOPBACK, Workspace, expect, expect_equal, expect_match


def write_rules(workspace: Workspace, *rules: str) -> None:
    workspace.write("rules.yml", "groups:\n- name: shop\n  rules:\n" + textwrap.indent(workspace.fill("".join(rules)), "  "))


def test_rules(workspace: Workspace, alert: str, series: dict[str, str], firing: dict[int, bool]) -> None:
    """`series` has a sample every 15 s, and `firing` says for some seconds whether the alert must fire."""
    cases = [{"eval_time": f"{second}s", "alertname": alert, "exp_alerts": [{"exp_labels": {}}] * fires} for second, fires in firing.items()]
    test = {"interval": "15s", "input_series": [{"series": name, "values": values} for name, values in series.items()], "alert_rule_test": cases}
    file = workspace.write("test.yml", json.dumps({"rule_files": ["rules.yml"], "evaluation_interval": "15s", "tests": [test]}))
    workspace.run("promtool", "test", "rules", file)


def start_alertmanager(workspace: Workspace, routes: list[dict[str, Any]], receivers: list[dict[str, Any]]) -> str:
    port = workspace.port()
    config = {"route": {"receiver": "nobody", "routes": routes}, "receivers": [{"name": "nobody"}, *receivers]}
    file = workspace.write("alertmanager.yml", json.dumps(config))
    options = [f"--config.file={file}", f"--storage.path={workspace.folder}/alerts", f"--web.listen-address={LOOPBACK}:{port}"]
    workspace.serve(port, "prometheus-alertmanager", *options, "--cluster.listen-address=")
    return f"{LOOPBACK}:{port}"


def start_prometheus(workspace: Workspace, config: str) -> str:
    port = workspace.port()
    options = [f"--config.file={workspace.write('prometheus.yml', config)}", "--storage.tsdb.path=metrics", f"--web.listen-address={LOOPBACK}:{port}"]
    # An alert that fires before Prometheus has discovered Alertmanager would otherwise be sent a minute later.
    workspace.wait_for_output(workspace.start("prometheus", *options, "--rules.alert.resend-delay=1s"), "Server is ready")
    return f"{LOOPBACK}:{port}"


@check("14.2", "14.3")
def the_rules_fire_for_an_outage_but_not_for_a_restart(workspace: Workspace, unreachable: str, watchdog: str) -> None:
    write_rules(workspace, unreachable, watchdog)
    test_rules(workspace, "ShopUnreachable", {"probe_success": "1 0 0 0 1"}, {0: False, 30: False, 45: True, 60: False})
    test_rules(workspace, "ShopUnreachable", {"probe_success": "1 0 1 1 1"}, {15: False, 30: False, 45: False})
    test_rules(workspace, "Watchdog", {}, {0: True, 3600: True})


@check("14.1", "14.2", "14.3", "14 scrape_interval: 5s", slow=True)
def a_failed_probe_reaches_the_list_of_alerts(workspace: Workspace, block: str, unreachable: str, watchdog: str, interval: str) -> None:
    shop, port = Backend(workspace), workspace.port()
    modules = workspace.write("blackbox.yml", json.dumps({"modules": {"http_2xx": {"prober": "http"}}}))
    workspace.serve(port, "prometheus-blackbox-exporter", f"--config.file={modules}", f"--web.listen-address={LOOPBACK}:{port}")
    alertmanager = start_alertmanager(workspace, [], [])
    write_rules(workspace, unreachable, watchdog)
    job = {"job_name": "shop", "metrics_path": "/probe", "params": {"target": [shop.address]}, "static_configs": [{"targets": [f"{LOOPBACK}:{port}"]}]}
    alerting = {"alertmanagers": [{"static_configs": [{"targets": [alertmanager]}]}]}
    config = f"global:\n  {interval}\n  evaluation_interval: 1s\nrule_files: [rules.yml]\n"
    prometheus = start_prometheus(workspace, f"{config}scrape_configs: {json.dumps([job])}\nalerting: {json.dumps(alerting)}\n")

    def get(path: str) -> str:
        return workspace.run("curl", "-sSg", f"{prometheus}/api/v1/{path}")

    workspace.wait(lambda: '"1"]' in get("query?query=probe_success"), "a successful probe")
    expect_match('"scrapeInterval":"5s"', get("targets"))
    expect("ShopUnreachable" not in get("alerts"), "the alert is active while the shop is up")
    shop.stop()
    workspace.wait(lambda: "ShopUnreachable" in get("alerts"), "a failed probe")
    block = workspace.fill(block, {"localhost:9090": prometheus, "localhost:9093": alertmanager})
    workspace.wait(lambda: "Watchdog" in workspace.run("curl", "-sS", f"{alertmanager}/api/v2/alerts"), "Alertmanager to receive the Watchdog")
    output = workspace.shell(block)
    for pattern in ("SUCCESS: 2 rules found", r'"alertname":"ShopUnreachable"', r"^Watchdog .* active"):
        expect_match(pattern, output)
    write_rules(workspace, unreachable.replace("==", "="))
    expect_match("FAILED", workspace.shell(block, status=1))


@check("14 for: 30s", "14 expr: up == 0", "14.4")
def a_queue_rule_ignores_a_burst_and_misses_a_crash(workspace: Workspace, wait: str, baseline: str, down: str) -> None:
    write_rules(workspace, f"- alert: Backlog\n  expr: queued > 200\n  {wait}\n", f"- alert: Down\n  {baseline}\n  {wait}\n", down)
    test_rules(workspace, "Backlog", {"queued": "0 600 1200 1800"}, {30: False, 45: True})
    test_rules(workspace, "Backlog", {"queued": "0 2000 500 0"}, {15: False, 30: False, 45: False})
    crash = {"queued": "0 stale", "up": "1 0 0 0"}
    test_rules(workspace, "Backlog", crash, {45: False})
    for alert in ("Down", "TargetDown"):
        test_rules(workspace, alert, crash, {30: False, 45: True})


@check("14.4", slow=True)
def only_redis_up_shows_a_dead_redis_behind_its_exporter(workspace: Workspace, rule: str) -> None:
    redis, port = Redis(workspace), workspace.port()
    workspace.serve(port, "prometheus-redis-exporter", f"-redis.addr={redis.address}", f"-web.listen-address={LOOPBACK}:{port}")
    write_rules(workspace, rule)
    job = {"job_name": "redis", "static_configs": [{"targets": [f"{LOOPBACK}:{port}"]}]}
    config = {"global": {"scrape_interval": "2s", "evaluation_interval": "1s"}, "rule_files": ["rules.yml"], "scrape_configs": [job]}
    prometheus = start_prometheus(workspace, json.dumps(config))

    def has_result(query: str) -> bool:
        reply = workspace.run("curl", "-sS", "--data-urlencode", f"query={query}", f"{prometheus}/api/v1/query")
        return bool(json.loads(reply)["data"]["result"])

    workspace.wait(lambda: has_result("redis_up == 1 unless on() ALERTS"), "a healthy Redis without an alert")
    redis.process.kill()
    workspace.wait(lambda: has_result("up == 1 and redis_up == 0 and on() ALERTS"), "an alert while up is still 1")


@check("alarm.lab scrape", lesson="14", slow=True)
def one_line_sets_the_scrape_and_the_evaluation(workspace: Workspace, rows: dict[str, str]) -> None:
    servers = {}
    for value, setting in rows.items():
        own = workspace.enter_context(Workspace(workspace))
        write_rules(own, "- alert: Down\n  expr: up == 0\n")
        job = {"job_name": "shop", "static_configs": [{"targets": [Backend(own).address]}]}
        servers[value] = start_prometheus(own, f"{setting}\nrule_files: [rules.yml]\nscrape_configs: {json.dumps([job])}\n")

    def get(server: str, path: str) -> Any:
        return json.loads(workspace.run("curl", "-sS", f"{server}/api/v1/{path}"))["data"]

    for value, server in servers.items():
        [target] = workspace.wait(lambda: get(server, "targets")["activeTargets"], "Prometheus to discover the shop")
        expect_equal(target["scrapeInterval"], value.replace("min", "m"), "the interval of the target")
        expect_equal(get(server, "rules")["groups"][0]["interval"], parse_seconds(value), "the interval of the rule")


@check("alarm.lab for", "alarm.lab group", "14 group_wait: 5s", slow=True)
def for_and_group_wait_each_delay_the_page(workspace: Workspace, durations: dict[str, str], waits: dict[str, str], short_wait: str) -> None:
    # An unlisted option of the Fix step has these two values.
    durations, waits = {"15s": "for: 15s", **durations}, {"5s": short_wait, **waits}
    pager = Backend(workspace)
    routes = [{"receiver": wait, "matchers": [f'wait="{wait}"'], **dict([setting.split(": ")])} for wait, setting in waits.items()]
    receivers = [{"name": wait, "webhook_configs": [{"url": f"http://{pager.address}/{wait}"}]} for wait in waits]
    alertmanager = start_alertmanager(workspace, routes, receivers)
    start = time.monotonic()
    alerts = json.dumps([{"labels": {"alertname": "Down", "wait": wait}} for wait in waits])
    workspace.run("curl", "-sSf", "--json", alerts, f"{alertmanager}/api/v2/alerts")
    for duration, setting in durations.items():
        write_rules(workspace, f"- alert: Down\n  expr: up == 0\n  {setting}\n")
        seconds = parse_seconds(duration)
        test_rules(workspace, "Down", {"up": f"1 0+0x{seconds // 15 + 1}"}, {seconds: False, seconds + 15: True})
        # A restart of 15 s fails one scrape.
        test_rules(workspace, "Down", {"up": "1 0 1 1"}, {15: seconds == 0, 30: False})
    for wait in waits:
        paged = workspace.wait(lambda: pager.posted.get(f"/{wait}"), f"the page with group_wait: {wait}")
        expect(paged - start >= parse_seconds(wait) - 1, f"the page left before group_wait: {wait}")
    expect_equal(list(pager.posted), [f"/{wait}" for wait in sorted(waits, key=parse_seconds)], "the order of the pages")
