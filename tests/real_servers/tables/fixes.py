"""Fix it now for persistence, keep-alive and WebSockets. The responses must rank on the real programs as they do in the lab."""
import asyncio
import math
import statistics
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from cell_script import Script, quantity
from hosts import Host, Network
from lab_runs import fix_scripts, run_script
from tables.chat import QUICK_COMPILER, Chat
from tables.persistence import Crash, send_writes
from tradeoff_table import Measured, Table, comparison
from workspace import Workspace

# A power cut this far into a second finds orders that `everysec` has not forced to disk.
WRITE_S = 10.6
# The ports and the rates shrink alike, because Linux's TIME_WAIT of 60 s cannot be changed.
PORT_SCALE = 20
FIRST_PORT, DEFAULT_PORTS = 32768, 28232
# Fewer users with slower writes need as many threads, and leave the CPU out of the result.
CHAT_SCALE = 50


def has_restart(script: Script) -> bool:
    return any(words[0] == "restart" for _, words in script.commands)


def respond_to_slow_disk(run: Crash, script: Script) -> tuple[float, int]:
    """Returns the median latency in ms after the response, and the orders that a power cut then loses."""
    if has_restart(script):
        run.redis.process.stop()
        run.redis.start()
    for name in ("appendfsync", "appendonly"):
        setting = f"{name} {script.components['cache'].settings[name]}"
        run.redis.call(f"CONFIG SET {setting}")
        # The config file changes too, or a restart would load the AOF that was turned off.
        run.config.append(setting)

    async def write(start: float) -> dict[str, float]:
        orders, _ = await asyncio.gather(*(send_writes(run.redis.port, script.components[name], start, WRITE_S) for name in ("orders", "sessions")))
        return orders

    run.order_latencies_ms = asyncio.run(write(math.ceil(time.time())))
    run.redis.process.kill()
    run.disk.cut_power()
    return statistics.median(run.order_latencies_ms.values()), run.count_lost_orders()


def compare_slow_disk(workspace: Workspace, table: Table, *faults: str) -> list[Measured]:
    scripts = fix_scripts(table, "persistence=aof", "fsync=always", *faults, "@35s")
    real, lab = {}, {}
    for name, text in scripts.items():
        with Workspace(workspace) as run:
            real[name] = respond_to_slow_disk(Crash(run, Script(scripts["nothing"])), Script(text))
        lab[name] = run_script(table, f"{text}\nrun {WRITE_S}s")
    return [Measured("latency", {name: real[name][0] for name in real}, "ms", noise=5,
                     lab={name: lab[name]["orders.last_latency_p50"] / 1e6 for name in lab}),
            Measured("orders at risk", {name: real[name][1] for name in real}, lab={name: lab[name]["cache.at_risk_power"] for name in lab})]


@comparison("persistence")
def fixes_for_a_slow_disk(workspace: Workspace, table: Table) -> list[Measured]:
    return compare_slow_disk(workspace, table, "d@25s")


@comparison("persistence")
def story_of_the_slow_disk(workspace: Workspace, table: Table) -> list[Measured]:
    return compare_slow_disk(workspace, table, "e@20s", "d@25s")


def count_served_calls(workspace: Workspace, script: Script, fix_s: float) -> int:
    """Runs the whole story between two hosts, and returns the successful requests at the lab's scale."""
    network = Network(workspace)
    app, web = Host(network), Host(network)
    app.run("sysctl", f"net.ipv4.ip_local_port_range={FIRST_PORT} {FIRST_PORT + DEFAULT_PORTS // PORT_SCALE}")
    paths = "".join(f"{kind}_temp_path {kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    config = f"""daemon off; master_process off; pid {web.pid}.pid; events {{}}
        http {{ access_log off; {paths} server {{ listen {web.address}:80; return 200; }} }}"""
    nginx = web.start("nginx", "-e", "stderr", "-p", workspace.folder, "-c", workspace.write(f"{web.pid}.conf", config))
    workspace.wait(lambda: web.run("ss", "-Hltn"), "nginx to listen", nginx)
    rates = {time_s: word.removeprefix("rate=") for time_s, words in script.commands for word in words if word.startswith("rate=")}
    rise_s, visitor = max(rates), script.components["visitor"].settings
    stopped_s = quantity(script.first("restart")[1][-1]) if has_restart(script) else 0
    periods = [(0, rise_s, rates[0], False), (rise_s, fix_s, rates[rise_s], False),
               (fix_s + stopped_s, script.length_s, rates[rise_s], visitor["keepalive"] == "yes")]
    start, clients = time.monotonic(), []
    for from_s, until_s, rate, reuse in periods:
        workspace.sleep(start + from_s - time.monotonic())
        clients.append(app.start(sys.executable, Path(__file__).parents[1] / "http_load.py", web.address, 80, quantity(rate) / PORT_SCALE,
                                 visitor["connections"], quantity(visitor["timeout"]), until_s - from_s, *([] if reuse else ["--no-reuse"])))
    workspace.wait(lambda: not any(client.running() for client in clients), "the requests")
    return PORT_SCALE * sum(client.output().count("ok /") for client in clients)


@comparison("keep-alive")
def fixes_for_exhausted_ports(workspace: Workspace, table: Table) -> list[Measured]:
    fix_s = 50
    scripts = fix_scripts(table, "keepalive=off", "traffic=steady", "high@0s", "peak@20s", f"@{fix_s}s")
    with ThreadPoolExecutor(len(scripts)) as pool:
        real = dict(zip(scripts, pool.map(lambda text: count_served_calls(workspace, Script(text), fix_s), scripts.values())))
    lab = {name: run_script(table, text)["visitor.acked"] for name, text in scripts.items()}
    return [Measured("requests served", real, close=True, lab=lab, note=f"1/{PORT_SCALE} of the ports and of the load")]


def measure_final_delay_s(workspace: Workspace, script: Script) -> float:
    """Runs the server from the overload on, or from its restart, which keeps neither a connection nor a queued message."""
    settings, crowd = (script.components[name].settings for name in ("chat", "crowd"))
    options = [f"-Dserver.tomcat.threads.max={settings['maxThreads']}"] if "maxThreads" in settings else []
    chat = Chat(workspace, script, QUICK_COMPILER, *options)
    from_s = script.faults()[0][0]
    if has_restart(script):
        from_s = script.first("restart")[0] + quantity(settings["startup"])
    chat.users.connect(int(crowd["people"]) // CHAT_SCALE)
    chat.users.pump(40, "save")
    write_s = CHAT_SCALE * quantity(script.first("route")[1][-1].rpartition("time=")[2])
    chat.delay_writes(write_s)
    saves, nanos = chat.server.gauge("saves"), chat.server.gauge("save-nanos")
    chat.users.chat(chat.users.count, 1 / quantity(crowd["send"]), script.length_s - from_s)
    mean_s = (chat.server.gauge("save-nanos") - nanos) / 1e9 / (chat.server.gauge("saves") - saves)
    # A busy machine stretches the saves, which overloads any number of threads.
    print(f"       {chat.server.gauge('threads')} handler threads: a save took {mean_s:.2f} s, of which {write_s:.2f} s are intended")
    return statistics.median(chat.users.latencies[-10:])


@comparison("websocket")
def fixes_for_queued_messages(workspace: Workspace, table: Table) -> list[Measured]:
    real, lab = {}, {}
    for name, text in fix_scripts(table, "busy@10s", "@30s").items():
        with Workspace(workspace) as run:
            real[name] = measure_final_delay_s(run, Script(text))
        lab[name] = run_script(table, text)["crowd.last_latency_p50"] / 1e9
    return [Measured("final latency", real, "s", noise=1, lab=lab, note=f"1/{CHAT_SCALE} of the users, with writes {CHAT_SCALE} times as slow")]
