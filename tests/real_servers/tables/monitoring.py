"""The table of alert rules. Each row's printed block runs in its own Prometheus and Alertmanager, which all watch one Spring Boot chat."""
import time

from answers import Lab
from cell_script import Script, quantity
from chat_monitoring import QUEUE, Monitoring, compile_monitored_chat, start_monitored_chat
from pasted_java import code_of
from stomp_users import StompUsers
from tradeoff_table import DOWN, LAB_UNITS, Measured, Table, comparison, unmeasured
from workspace import Failure, Workspace, expect_equal

# The queue depends only on the rate of the messages. A few users in rooms of one send them all, which needs little CPU.
SESSIONS = 50
WARM_UP_MESSAGES = 2000
# Prometheus chooses the phase of each rule group itself, and Alertmanager needs a moment to send the page.
PAGE_NOISE_S = 6

for column in ("burst", "delay", "night"):
    unmeasured("monitoring", column, "the host's CPU use depends on the machine; the other rows check that `up` stays 1", "basic")


class MonitoredChat:
    def __init__(self, workspace: Workspace, table: Table) -> None:
        answer = Lab(table.program).answer(table.name, "paging")
        rules = [option for option in answer.options if option != "basic"]
        sources = {code for rule in rules for code in code_of(answer.steps(rule), "java")}
        self.app = start_monitored_chat(workspace, compile_monitored_chat(workspace, *sources), answer.steps())
        self.users = StompUsers(workspace, self.app.port, 1)
        self.users.connect(SESSIONS)
        self.users.pump(WARM_UP_MESSAGES, "save")

        self.monitors = {rule: Monitoring(self.app, answer.steps(rule)) for rule in rules}
        for monitor in self.monitors.values():
            monitor.wait_for("up == 1")

    def _delay_writes(self, query: str) -> None:
        self.app.get(f"/write-millis?millis={1000 * quantity(query.rpartition('time=')[2]):.0f}")

    def play(self, script: Script) -> dict[str, float]:
        """Returns the seconds from the fault to the page of each rule that paged."""
        people = int(script.components["crowd"].settings["people"])
        send = next(word for _, words in script.commands for word in words if word.startswith("send="))
        self._delay_writes(script.first("route")[1][-1])

        def chat_until(time_s: float) -> None:
            self.users.chat(SESSIONS, SESSIONS / people / quantity(send.removeprefix("send=")), start + time_s - time.monotonic())

        # The lab's clock starts at a scrape. That phase decides whether any scrape sees the peak of a burst.
        start = time.monotonic() - self.monitors["high"].wait_for("time() - timestamp(up)")
        for time_s, fault in script.faults():
            chat_until(time_s)
            match fault:
                case ["set", "crowd", rate]:
                    send = rate
                case ["edit", "message", "replace", "select", query]:
                    self._delay_writes(query)
                case _:
                    raise Failure(f"the fault `{' '.join(fault)}` has no real counterpart")
        chat_until(script.length_s + PAGE_NOISE_S)

        expect_equal(self.monitors["wait"].query("min_over_time(up[10m])"), [1], "the lowest value of `up`")
        return {rule: page - start - script.faults()[0][0] for rule, monitor in self.monitors.items() if (page := monitor.first_page())}


@comparison("monitoring", question="paging")
def story_of_a_burst(workspace: Workspace, table: Table) -> list[Measured]:
    chat = MonitoredChat(workspace, table)
    pages = chat.play(Script(table.cell("latency", "burst").script))
    peak = chat.monitors["high"].wait_for(f"max_over_time({QUEUE}[10m])")
    return [Measured("burst", {rule: int(rule in pages) for rule in chat.monitors}, close=True, note=f"the highest sample was {peak:,.0f} tasks")]


@comparison("monitoring", question="paging")
def story_of_a_slow_handler(workspace: Workspace, table: Table) -> list[Measured]:
    chat = MonitoredChat(workspace, table)
    pages = chat.play(Script(table.cell("long", "delay").script))
    return [Measured("delay", {rule: pages.get(rule, DOWN) for rule in chat.monitors}, "s", close=True, noise=PAGE_NOISE_S)]


@comparison("monitoring", question="paging")
def story_of_a_slow_handler_at_night(workspace: Workspace, table: Table) -> list[Measured]:
    chat = MonitoredChat(workspace, table)
    pages = chat.play(Script(table.cell("latency", "night").script))
    real = {rule: pages.get(rule, DOWN) for rule in chat.monitors}

    # A cell without a page has no figure, but the real rule must stay silent too.
    lab = dict.fromkeys(real, DOWN)
    for rule in real:
        cell = table.cell(rule, "night")
        if cell.value is not None and not cell.failure:
            lab[rule] = cell.value / LAB_UNITS["s"]
    return [Measured("night", real, "s", close=True, noise=PAGE_NOISE_S, lab=lab)]
