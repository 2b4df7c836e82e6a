"""The table of brokers between chat servers, on real Redis, RabbitMQ and Kafka with Spring Boot's default clients."""
from cell_script import Script, quantity
from checks.java_tools import java
from spring_programs import TARGET
from tradeoff_table import Measured, Table, comparison, unmeasured
from workspace import SERVERS, Workspace, expect_match

unmeasured("second-server", "server", "it depends on how soon the phones reconnect, and not on the broker")
unmeasured("second-server", "broker", "the table two-servers measures the same blocks during a Redis restart", "stored")
# Spring AMQP's listener reconnects every 5 s, so the end of an outage varies by that much.
RECONNECT_S = 5


@comparison("second-server", question="broker")
def broker_crashes(workspace: Workspace, table: Table) -> list[Measured]:
    missed, delays, downtimes = {}, [], []
    for option in ("redis", "rabbitmq", "kafka"):
        script = Script(table.cell(option, "broker").script)
        (crash_s, _), (start_s, _) = script.faults()
        users = script.components["users"].settings
        send = next(words[-1] for _, words in script.commands if words[0] == "at").removeprefix("send=")
        rate = int(users["connections"]) * quantity(send)
        *launcher, classpath, main = java(workspace, "outage.tradeoffs.BrokerOutage", "ERROR")
        output = workspace.run("env", f"OUTAGE_SERVERS={SERVERS}", *launcher, f"{TARGET}/test-classes:{classpath}", main,
                               script.components["hub"].kind, rate, crash_s, start_s - crash_s, script.length_s - start_s)
        delay_ns, count, down_ms = map(int, expect_match(r"result: (\d+) ns, (\d+) missed, down for (\d+) ms", output).groups())
        missed[option] = count
        delays.append(f"{delay_ns / 1e6:.1f} ms")
        downtimes.append(f"{down_ms / 1000:.1f} s")
    note = f"down for {', '.join(downtimes)}; on loopback and cold JVMs, publish to listener took {', '.join(delays)}"
    noise = RECONNECT_S * rate * int(users["room"])
    # Each server's buffered publishes race each server's new subscription, so real runs put Redis on either side of RabbitMQ.
    return [Measured("broker", {option: missed[option] for option in (other, "kafka")}, noise=noise, note=note) for other in ("redis", "rabbitmq")]
