"""Pastes the chat's alerts, and checks what their comments claim. tables/monitoring.py runs them under the answer's load."""
import json

from answers import Lab, pasted, read_blocks
from chat_monitoring import JARS, QUEUE, Monitoring, alert_rules, compile_monitored_chat, start_monitored_chat
from pasted_checks.chat import Member
from pasted_dependencies import expect_dependencies
from pasted_java import SpringApp, code_of
from stomp_users import StompUsers
from workspace import Workspace, expect, expect_equal, expect_match

DEFAULT_THREADS = 4
SESSIONS, MESSAGES, TASKS_PER_MESSAGE = 10, 210, 3


def read_queue(app: SpringApp) -> float:
    return float(expect_match(rf"^{QUEUE} (\S+)", app.get("/actuator/prometheus"))[1])


def queue_messages(app: SpringApp, threads: int) -> StompUsers:
    """Blocks every handler thread first, so that the queue's length does not depend on the machine's speed."""
    users = StompUsers(app.workspace, app.port, 1, offer_compression=False)
    users.connect(SESSIONS)
    for member in [Member(app, f"room-{number}") for number in range(threads)]:
        member.send("", handler="hold")
    app.workspace.wait(lambda: app.process.output().count("held by") == threads, "the handlers to block", app.process)

    for number in range(MESSAGES):
        users.send(number % SESSIONS, "save")
    return users


def expect_queue(app: SpringApp, messages: int) -> None:
    tasks = TASKS_PER_MESSAGE * messages
    app.workspace.wait(lambda: read_queue(app) >= tasks, f"{tasks} queued tasks", app.process)
    app.workspace.sleep(1)
    # The messages that block the threads leave a few tasks behind.
    expect((queued := read_queue(app)) <= tasks + 20, f"{messages} messages are {queued} tasks")


@pasted("monitoring", "prometheus-backlog")
def prometheus_sees_the_queue_of_a_healthy_looking_chat(workspace: Workspace, lab: Lab) -> None:
    steps = read_blocks(lab.program, "prometheus-backlog")
    expect_dependencies(steps)
    app = start_monitored_chat(workspace, compile_monitored_chat(workspace), steps)
    queue_messages(app, DEFAULT_THREADS)
    monitoring = Monitoring(app, steps)

    expect_queue(app, MESSAGES)
    expect_match('"UP"', app.get("/actuator/health"))
    monitoring.wait_for(QUEUE)
    expect_match('"name":"ChatBacklog"', monitoring.shell(steps[-2].code))
    expect_match(r'^executor_queued_tasks\{.*job="chat".*\} => \d+', monitoring.shell(steps[-1].code))


@pasted("monitoring", "prometheus-backlog")
def the_chat_alerts_wait_for_30_seconds(workspace: Workspace, lab: Lab) -> None:
    workspace.write("chat-alerts.yml", alert_rules(read_blocks(lab.program, "prometheus-backlog")))
    tests = []
    for alert, series, labels, good, bad in (("ChatBacklog", QUEUE, {"name": "clientInboundChannelExecutor"}, 600, 601),
                                             ("ChatDown", 'up{job="chat"}', {"job": "chat"}, 1, 0)):
        # The first fault ends after 25 s, and the second lasts from 35 s on.
        cases = [{"eval_time": f"{second}s", "alertname": alert, "exp_alerts": [{"exp_labels": labels}] * (second == 65)} for second in (25, 30, 60, 65)]
        tests.append({"interval": "5s", "input_series": [{"series": series, "values": f"{bad}+0x5 {good} {bad}+0x9"}], "alert_rule_test": cases})
    file = workspace.write("test.yml", json.dumps({"rule_files": ["chat-alerts.yml"], "evaluation_interval": "5s", "tests": tests}))
    workspace.run("promtool", "test", "rules", file)


@pasted("monitoring", "prometheus-backlog", quick=False)
def the_queue_metric_has_the_stated_limits(workspace: Workspace, lab: Lab) -> None:
    steps, classes = read_blocks(lab.program, "prometheus-backlog"), compile_monitored_chat(workspace)
    pool, order = code_of(read_blocks(lab.program, "stomp-threads"), "java")
    expect_equal(SpringApp(workspace, classes, JARS, "write-millis=0").request("/actuator/prometheus")[0], 404, "the status without the property")

    app = start_monitored_chat(workspace, compile_monitored_chat(workspace, pool), steps)
    users = queue_messages(app, int(expect_match(r"setCorePoolSize\((\d+)", pool)[1]))
    expect_queue(app, MESSAGES)
    heartbeats = 100
    users.browsers.users[0].sendall(users.browsers.encode_frame(b"\n") * heartbeats)
    expect_queue(app, MESSAGES + heartbeats)

    for bean, threads in (("scheduler", 1), ("executor", 2)):
        app = start_monitored_chat(workspace, classes, steps, bean)
        queue_messages(app, threads)
        expect_queue(app, MESSAGES)

    app = start_monitored_chat(workspace, compile_monitored_chat(workspace, order), steps)
    queue_messages(app, DEFAULT_THREADS)
    expect_queue(app, SESSIONS)


@pasted("monitoring", "prometheus-latency")
def the_latency_alert_needs_two_slow_messages_a_minute(workspace: Workspace, lab: Lab) -> None:
    steps = read_blocks(lab.program, "prometheus-latency")
    workspace.write("chat-alerts.yml", alert_rules(steps))
    expect_match("SUCCESS: 3 rules", workspace.shell(steps[-2].code))

    tests = []
    # A message arrives every 30 s. A single slow one must not page.
    for slow_messages, pages in ((0, False), (1, False), (10, True)):
        totals = [second // 30 for second in range(0, 300, 5)]
        buckets = {"1.0": [max(0, total - slow_messages) for total in totals], "10.0": totals, "+Inf": totals}
        series = [{"series": f'chat_message_seconds_bucket{{le="{bound}"}}', "values": " ".join(map(str, counts))} for bound, counts in buckets.items()]
        cases = [{"eval_time": f"{second}s", "alertname": "ChatSlow", "exp_alerts": [{}] * (pages and second >= 120)} for second in range(0, 300, 5)]
        tests.append({"interval": "5s", "input_series": series, "alert_rule_test": cases})
    file = workspace.write("test.yml", json.dumps({"rule_files": ["chat-alerts.yml"], "evaluation_interval": "5s", "tests": tests}))
    workspace.run("promtool", "test", "rules", file)


@pasted("monitoring", "prometheus-latency", quick=False)
def the_latency_alert_sees_the_wait_that_stomp_order_hides(workspace: Workspace, lab: Lab) -> None:
    steps = read_blocks(lab.program, "stomp-threads", "prometheus-latency")
    app = start_monitored_chat(workspace, compile_monitored_chat(workspace, *code_of(steps, "java")), steps)
    monitoring = Monitoring(app, steps)

    # Each handler is faster than the threshold, so only the time in the session's queue can page.
    app.get("/write-millis?millis=500")
    member = Member(app, "slow")
    for number in range(2 * MESSAGES):
        member.send(number)
    workspace.wait(monitoring.first_page, "a page")

    monitoring.wait_for('ALERTS{alertname="ChatSlow", alertstate="firing"}')
    expect_equal(monitoring.query('ALERTS{alertname="ChatBacklog"}'), [], "the alerts on the queue")
    expect_match(r'^chat_message_seconds_count\{.*job="chat".*\} => [1-9]', monitoring.shell(steps[-1].code))
