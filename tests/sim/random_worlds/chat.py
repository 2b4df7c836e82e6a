"""Generates a chat that stores its messages, and checks that it recovers from every fault.

The phases are those of generator.py. Every member sends a message between the last repair and the end of the load.
"""

import random
from collections.abc import Iterator

from random_worlds.generator import CALM_S, IDLE_S, Builder, World, episode
from random_worlds.properties import Metrics, check_idle, check_ranges, metrics, run

# Without one of these settings, a real chat does not deliver exactly once either.
RELIABLE = {"catch_up": "gap", "resend": "yes"}
MEMBERS = {"phones": 14, "tablets": 6}  # Together they fill the last room.


def add_storage(b: Builder) -> None:
    """Adds a database that keeps every commit, because a lost row cannot be fetched."""
    kind = b.one("postgres", "mysql", "mariadb")
    front = b.add(kind, "db", "log_bin=yes sync_binlog=1" if kind == "mariadb" else "")
    if kind == "postgres" and b.chance(0.4):
        front = b.add("pgbouncer", "bouncer", "to=db pool_mode=transaction max_client_conn=500")
    b.adds.append(f"add table messages on db to={front} {b.some(0.15, 'unique=no')}".strip())
    insert = "insert messages id catch duplicate-key return repeated"
    steps = b.one(insert, f"{insert}; sleep 20ms", f"begin; {insert}; work 1ms; commit")
    cost = b.one("work 100us", "sleep 200ms")
    b.adds += [f'route send "{steps}"', f'route sync "select messages limit 100; {cost}"']


def generate_chat(seed: int, spring: bool) -> World:
    rng = random.Random(seed)
    b = Builder(rng, spring)
    add_storage(b)
    bus = b.redis("hub") if b.chance(0.6) else b.rabbitmq() if b.chance(0.5) else b.kafka()
    keepalive = "so_keepalive=yes tcp_keepidle=10s tcp_keepintvl=5s tcp_keepcnt=3" if "hub" in bus else ""
    history = "route=send history=messages history_route=sync"
    front = b.servers("ws", f"websocket=yes ping=10s bus={bus} {history} {b.pool()} {keepalive}")
    is_reliable = b.chance(0.8)
    for name, connections in MEMBERS.items():
        settings = RELIABLE if is_reliable else {"catch_up": b.one("no", "reconnect", "gap"), "resend": b.one("no", "yes")}
        b.add(
            "client",
            name,
            f"to={front} op=ws connections={connections} send={b.one('0.5/s', '2/s', '10/s')}",
            "room=" + b.one("2", "5", "20") if name == "phones" else "join=phones",
            f"timeout={b.one('1s', '5s')} retry=unlimited retry_delay=1s jitter=full",
            *(f"{key}={value}" for key, value in settings.items()),
        )
    components = World(seed, b.adds, []).components()
    victims = rng.sample(components, min(len(components), rng.randint(1, 5)))
    return World(seed, b.adds, [episode(rng, component, components) for component in victims])


def total(world: World, snapshot: Metrics, metric: str) -> int:
    return sum(snapshot[f"{client.name}.{metric}"] for client in world.clients())


def check_chat(world: World) -> Iterator[str]:
    """Every delivery is accounted for. With gap detection, resending and a unique key, each member sees each stored message once."""
    clients = world.clients()
    if {client.name: int(client.settings.get("connections", 0)) for client in clients} != MEMBERS:
        return  # Minimizing has changed the rooms.
    calm, idle = (metrics(run(world.text(), "--until", f"{second}.7s")) for second in (CALM_S, IDLE_S))
    yield from check_ranges(world, idle)
    yield from check_idle(world, idle)
    if not total(world, calm, "deliveries") or "phones.duplicated" not in calm:
        yield "calm: nothing was delivered or stored before any fault"
        return
    room = int(clients[0].settings.get("room", 1))
    sent, delivered, missed, duplicated = (total(world, idle, name) for name in ("sent", "deliveries", "missed", "duplicated"))
    if delivered + missed != sent * room:
        yield f"accounted: {sent} messages for {room} members each have {delivered} deliveries and {missed} misses"
    is_unique = not any("unique=no" in line for line in world.adds)
    can_fetch = all("history_route" in c.settings and "bus" in c.settings for c in world.components() if c.kind == "server")
    if is_unique and can_fetch and all(RELIABLE.items() <= client.settings.items() for client in clients):
        if (idle["messages.rows"], missed, duplicated) != (sent, 0, 0):
            yield f"once: {sent} messages have {idle['messages.rows']} rows, {missed} misses and {duplicated} duplicates"
