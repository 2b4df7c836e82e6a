"""Generates backends whose servers, workers and schedules run routes.

Whatever else a route does, it keeps the rules of three tables, so that their contents can be checked after any fault. `accounts` only sees transfers.
`counters` only sees increments, and each of them inserts a row into `journal` in the same transaction.
"""

import random
from collections.abc import Iterator
from dataclasses import dataclass, replace

from random_worlds.generator import CALM_S, COUNT_TO_S, LOW_LOAD_S, Builder, World, episode

DRAIN_S, WARM_UP_S, PROBE_S = 130, 470, 500
KEYS, BALANCE = 4, 1000
TABLES = {"accounts": f"rows={KEYS} value={BALANCE}", "counters": f"rows={KEYS}", "journal": "", "items": f"rows={KEYS} value=2", "parts": ""}
MAX_LINES = 28  # This leaves room for an edit.


@dataclass(frozen=True)
class Targets:
    redis: str
    broker: str
    api: str


def add_tables(b: Builder, to: str, items: str = "", parts: str = "") -> None:
    options = {"items": items, "parts": parts}
    b.adds += [f"add table {name} on db to={to} {rows} {options.get(name, '')}".strip() for name, rows in TABLES.items()]


def add_redis(b: Builder, variant: int) -> str:
    """Adds a store, Sentinels, a cluster, or a store behind a balancer."""
    if variant == 3:
        return b.add("balancer", "kv-lb", "mode=tcp to=" + b.store("kv"))
    return b.cluster("n") if variant == 2 else b.sentinels("kv") if variant == 1 else b.store("kv")


def define(name: str, steps: list[str]) -> str:
    return f'route {name} "{"; ".join(steps)}"'


@dataclass
class RouteWriter:
    """Writes one random route. Only the outermost lock may wait forever, so the locks cannot deadlock."""

    b: Builder
    targets: Targets
    name: str
    arithmetic: bool = False  # Without it, no number is drawn for these steps, so the rest of a seed's world stays the same.
    pipelines: bool = False

    def pipeline(self) -> str:
        one, redis = self.b.one, self.targets.redis
        command = one(f"n = get {redis} feed:k", f"set {redis} feed:k = id {one('', 'nx', 'ttl=2s')}", f"n = incr {redis} feed:k", f"delete {redis} feed:k")
        return " ".join(f"for k in batch {command} pipeline=yes {one('', '', 'timeout=2ms')} {one('', 'catch error', 'catch refused sleep 1ms')}".split())

    def calculation(self) -> str:
        """`n` may be nil or 0, so some divisions have no result, and the large factor overflows."""
        one = self.b.one
        operation = f"{one('*', '/', '%')} {one('n', '-1', '3', 'now', 'random(3)', '4611686018427387904')}"
        return one(
            f"n = {one('n', 'now', 'key', '-9223372036854775808')} {operation}",
            f"n = now % {KEYS}",
            f"n = update items {self.key()} = {one('value', 'n')} {operation} {one('', 'where value < now')}",
            f"n = incr {self.targets.redis} hits:{self.key()} by={one('n', 'key', 'now', 'nil', 'random(5)')}",
        ).strip()

    def key(self) -> str:
        return self.b.one("1", f"random({KEYS})", f"random({KEYS + 3})", "key", "key", "user", "n")

    def statement(self) -> str:
        key, one = self.key(), self.b.one
        return one(
            f"n = select items {key} {one('', '', 'for update', 'for share')}",
            f"n = select count {one('items', 'parts')} {one('', key)}",
            f"n = insert items {key} = {one('1', 'n + 1')}",
            f"insert parts {one('', 'id')} = random({KEYS})",
            f"n = update items {key} = {one('value + 1', 'n - 1', '3')} {one('', 'where value > 0', 'where value == n')}",
            f"delete items {key} {one('', 'where value <= n')}",
            f"batch = select parts limit 3 {one('', 'offset 2', 'for update', 'for update skip locked')}",
            one("delete parts batch", "n = select parts batch", "for k in batch update parts k = 1"),
            f"n = select {one('accounts', 'counters')} {key} {one('time=20ms', 'cpu=1ms', 'for share')}",
        )

    def remote(self) -> str:
        item, one, redis = f"items:{self.key()}", self.b.one, self.targets.redis
        # A worker that published for every message would never finish.
        rarely = "if random(10) == 1" if self.name == "consume" else ""
        return one(
            f"n = get {redis} {item} {one('', 'sync=yes')}",
            f"set {redis} {item} = n + 1 {one('', 'nx', 'ttl=2s', 'ttl=1s jitter=10%')}",
            f"n = incr {redis} {item} {one('', 'by=-1', 'ttl=1s')}",
            f"delete {redis} {item}",
            f"{rarely} publish {self.targets.broker} parts:id {one('', 'confirms=yes')}",
            f"call {self.targets.api} inner {one('', 'retry=1')}" if self.name != "inner" else f"get {redis} {item}",
        )

    def step(self, may_return: bool = True) -> str:
        b = self.b
        if self.arithmetic and b.chance(0.2):
            return self.calculation()
        if self.pipelines and b.chance(0.15):
            return self.pipeline()
        if b.chance(0.2):
            return b.one("work 1ms", "sleep 5ms", "sleep 40ms", "n = n + 1", "if random(8) == 1 throw oops", *["if random(8) == 1 return early"] * may_return)
        step = (self.statement() if b.chance(0.55) else self.remote()) + b.some(0.15, " timeout=" + b.one("2ms", "30ms", "1s"))
        if not step.strip().startswith(("if", "for")) and b.chance(0.15):
            step = f"if {b.one('n == nil', 'n > 1', 'random(2) == 1')} {step}"
        error = b.one("error", "error", "timeout", "duplicate-key", "deadlock", "conflict", "refused", "lock-timeout")
        handler = b.one("", "", "sleep 1ms", "throw caught", f"delete {self.targets.redis} items:1", "select items 1")
        return " ".join((step + b.some(0.25, f" catch {error} {handler}")).split())

    def transaction(self, depth: int) -> list[str]:
        b, row = self.b, f"random({KEYS})"
        between = [self.step(may_return=False)] if b.chance(0.5) else []  # A `return` would commit half of the change.
        changes = b.rng.choice(
            (
                [f"update accounts {row} = value - 7", *between, f"update accounts {row} = value + 7"],
                [f"update counters {row} = value + 1", *between, "insert journal"],
                [f"row = {row}", "old = select counters row for update", *between, "update counters row = old + 1", "insert journal"],
                [" ".join(self.statement().split())],
            )
        )
        nested = self.nested_transaction() if b.chance(0.1) else []
        level = b.one("read-committed", "repeatable-read", "serializable")
        begin = "begin " + b.some(0.4, f"isolation={level}", "retry=2")
        return [begin.strip(), *self.block(depth + 1, in_transaction=True), *changes, *nested, "commit", *self.listeners()]

    def nested_transaction(self) -> list[str]:
        """The statement may wait for a lock of the outer transaction. Without a short timeout, runs queue up for hours."""
        statement = " ".join(self.statement().split())
        return ["begin requires-new", statement if "timeout=" in statement else f"{statement} timeout=100ms", "commit"]

    def listeners(self) -> list[str]:
        b = self.b
        if not b.spring or b.chance(0.5):
            return []
        if b.chance(0.5):
            return ["after-commit " + self.step()]
        begin = f"{b.some(0.7, 'after-commit')} begin requires-new {b.some(0.5, 'catch error return')}"
        return [begin.strip(), " ".join(self.statement().split()), "commit"]

    def locked(self, depth: int, in_transaction: bool) -> list[str]:
        b = self.b
        item = f"{self.name}{depth}" + b.one("", ":key")
        options = "" if depth == 0 and b.chance(0.5) else " wait=" + b.one("10ms", "1s")
        if b.chance(0.6):
            options = f" in {self.targets.redis}{options} " + b.some(0.25, "lease=" + b.one("20ms", "3s"), "poll=50ms") + b.some(0.05, " replicas=1")
            # Without a replica, each attempt holds the lock until WAIT times out, so an unbounded queue would outlast the run.
            if "replicas=1" in options and "wait=" not in options:
                options += " wait=1s"
            if b.spring and "replicas=" not in options:
                options += b.some(0.5, " replicas=connected")
        return [" ".join(f"lock {item}{options}".split()), *self.block(depth + 1, in_transaction), f"unlock {item}"]

    def block(self, depth: int, in_transaction: bool) -> list[str]:
        steps: list[str] = []
        for _ in range(self.b.rng.randint(1, 3 if depth == 0 else 2)):
            if not in_transaction and self.b.chance(0.4):
                steps += self.transaction(depth)
            elif depth < 2 and self.b.chance(0.3):
                steps += self.locked(depth, in_transaction)
            else:
                steps.append(self.step())
        return steps

    def route(self) -> list[str]:
        while len(steps := self.block(0, in_transaction=False)) > MAX_LINES - 2:
            pass
        return ["n = random(3)", *["batch = select parts limit 2"] * any("batch" in step for step in steps), *steps]

    def change(self, steps: list[str], owners: list[str]) -> list[str]:
        """Returns an edit or a `break` of the route, which the processes `owners` run."""
        b, line = self.b, self.b.rng.randint(1, len(steps))
        edits = [f'edit {self.name} add "sleep 30ms" after {line}', define(self.name, self.route())]
        edits += [f"edit {self.name} remove {i}" for i, step in enumerate(steps, 1) if step.startswith(("lock", "sleep"))][:1]
        # Nothing would restart a killed instance of an auto scaling group, because the script cannot name it.
        kill = "pause for 2s" if any(added.startswith("add asg ") for added in b.adds) else "kill"
        change = b.one(*edits) if b.chance(0.4) else f"break {self.name} {line} " + b.one(kill, "pause for 2s", "pause for 35s", "sleep 12s")
        return [f"at {b.rng.randint(CALM_S + 1, 65)}s {change}", *(f"at {LOW_LOAD_S}s restart {owner}" for owner in owners if change.endswith("kill"))]


def probe(name: str, targets: Targets) -> list[str]:
    """Returns a route that needs every lock of the route `name`, so that it ends as `blocked` if one was never released."""
    steps = []
    for item in (f"{name}{depth}{key}" for depth in (0, 1) for key in ("", ":key")):
        for place in ("", f" in {targets.redis}"):
            steps += [f"lock {item}{place} wait=5s catch error return blocked", f"unlock {item}"]
    steps += [f"select {table} random({KEYS}) for update timeout=5s catch error return blocked" for table in ("accounts", "counters", "items")]
    steps += [f"get {targets.redis} items:key sync=yes catch error return blocked"]
    return steps + [f"call {targets.api} inner catch error return blocked"] * (name != "inner") + ["return probed"]


def finish(world: World, targets: Targets) -> World:
    """Ends the world in three phases: the routes drain, then probe for leftover locks, and then do nothing."""
    ending = []
    for name in world.routes():
        ending += [f"at {LOW_LOAD_S - 5}s edit {name} add \"sleep 1ms\" after 1"]  # This cancels a pending `break`.
        warm_up = [step.replace("blocked", "warming") for step in probe(name, targets)]  # A breaker's window may still hold old failures.
        phases = ((DRAIN_S, ["return"]), (WARM_UP_S, warm_up), (PROBE_S, probe(name, targets)), (COUNT_TO_S, ["return"]))
        ending += [f"at {second}s {define(name, steps)}" for second, steps in phases]
    return replace(world, ending=ending)


def expire_transactions(b: Builder) -> None:
    """Without these timeouts, the transaction of a host that lost power keeps its locks for hours, as it does in production."""
    timeouts = {"postgres": "idle_in_transaction_session_timeout=60000", "mysql": "wait_timeout=150", "mariadb": "wait_timeout=150"}
    b.adds = [f"{line} {timeouts.get(line.split()[1], '')}".strip() for line in b.adds]


def skip_keys(b: Builder) -> None:
    settings = f"auto_increment_increment={b.one('1', '2', '10')} auto_increment_offset={b.one('1', '2')}"
    b.adds = [f"{line} {settings}" if line.split()[1] in ("mysql", "mariadb") else line for line in b.adds]


def clock_steps(b: Builder, machine: str) -> list[str]:
    return [f"at {second}s set {machine} clock_offset={b.one('0s', '2s', '24h')}" for second in sorted(b.rng.sample(range(CALM_S + 1, 65), 2))]


def consumer(broker: str) -> str:
    return f"from={broker} " + ("group=g auto-offset-reset=earliest" if broker.startswith("k") else "prefetch=10")


def add_orders(b: Builder, broker: str) -> None:
    b.add("client", "orders", f"to={broker} keys={KEYS} rate=2/s", "op=produce" if broker.startswith("k") else "op=publish")


def generate_routes(seed: int, spring: bool, arithmetic: bool = False) -> World:
    b = Builder(random.Random(seed), spring)
    db, standby = b.database()
    expire_transactions(b)
    if arithmetic:
        skip_keys(b)
    add_tables(b, db, b.one("", "", "unique=no", "index=no"), b.one("", "references=items", "unique=no"))
    redis = add_redis(b, b.rng.choice(range(4)))
    broker = b.rabbitmq() if b.chance(0.5) else b.kafka()

    def process() -> str:
        return " ".join(f"{b.pool()} {b.resilience()} {b.some(0.3, 'read_from=' + standby) if standby else ''}".split())

    targets = Targets(redis, broker.split(",")[0], b.servers("api", process()))
    pipelines = arithmetic and not any("cluster-enabled=yes" in line for line in b.adds)
    writers = [RouteWriter(b, targets, name, arithmetic, pipelines) for name in ("inner", "browse", "buy", "consume", "tick")]
    routes = [writer.route() for writer in writers]
    b.adds += [define(writer.name, steps) for writer, steps in zip(writers, routes)]
    schedule = "scheduled=tick fixedDelay=" + b.one("200ms", "1s")
    on_servers = b.chance(0.5)
    front = b.servers("web", f"route=browse {process()} {schedule if on_servers else ''}")
    b.add("worker", "job", consumer(broker), "route=consume", b.listener(broker), b.some(0.5, "threads=4"), process())
    if not on_servers:
        b.add("worker", "cron", schedule, process())
    behavior = b.some(0.3, "people=5", "timeout=2s", "skew=1", "retry=2")
    b.add("client", "users", f"to={front} route=browse:60%,buy:40% keys={KEYS} rate=" + b.one("5/s", "20/s"), behavior)
    add_orders(b, broker)
    components = World(seed, b.adds, []).components()
    episodes = [episode(b.rng, component, components) for component in b.rng.sample(components, b.rng.randint(1, 5))]
    for writer, steps, owner in zip(writers, routes, ("api", "web", "web", "job", "web" if on_servers else "cron")):
        if b.chance(0.4):
            episodes.append(writer.change(steps, [c.name for c in components if c.kind in ("server", "worker") and c.name.startswith(owner)]))
    if arithmetic:
        episodes += [clock_steps(b, c.machine) for c in components if c.kind in ("server", "worker") and b.chance(0.3)]
    return finish(World(seed, b.adds, episodes), targets)


def every_step(name: str, targets: Targets) -> list[str]:
    redis = targets.redis
    steps = [f"lock {name}0:key", f"lock {name}1:key in {redis}", f"n = get {redis} items:key sync=yes", f"set {redis} items:key = n + 1 ttl=1s"]
    steps += [f"incr {redis} visits", f"delete {redis} items:key", "begin", "update counters 1 = value + 1", "insert journal"]
    steps += ["update accounts 1 = value - 7", "work 1ms", "update accounts 2 = value + 7", "commit", "select count items", "insert parts = 1"]
    steps += ["batch = select parts limit 2", "delete parts batch", "sleep 5ms", f"call {targets.api} inner"]
    steps += [f"if random({20 if name == 'consume' else 1}) == 1 publish {targets.broker} parts:id confirms=yes"]
    return steps + [f"unlock {name}1:key", f"unlock {name}0:key", "if n < 0 throw negative", "return"]


def pairing(variant: int, fault: tuple[str, ...]) -> World:
    b = Builder(random.Random(variant))
    db = b.add(("postgres", "mysql", "mariadb", "postgres")[variant], "db")
    if variant >= 2:
        db = b.add("endpoint", "writer", "to=db") if variant == 2 else b.add("pgbouncer", "bouncer", "to=db pool_mode=transaction")
    expire_transactions(b)
    add_tables(b, db)
    redis = add_redis(b, variant)
    broker = b.add("kafka", "k") if variant % 2 else b.add("rabbitmq", "mq", "heartbeat=10s")
    api = b.add("server", "api", b.pool())
    targets = Targets(redis, broker, b.add("balancer", "api-lb", "to=api") if variant >= 2 else api)
    b.adds += [define("inner", ["select items 1"]), *(define(name, every_step(name, targets)) for name in ("buy", "consume", "tick"))]
    b.add("server", "web", "stack=tomcat", b.pool())
    b.add("worker", "job", consumer(broker), "route=consume threads=4", b.pool())
    b.add("worker", "cron", "scheduled=tick fixedDelay=200ms", b.pool())
    b.add("client", "users", f"to=web route=buy keys={KEYS} rate=4/s start=5s")
    add_orders(b, broker)
    victims = [c for c in World(variant, b.adds, []).components() if c.kind not in ("client", "sentinel")]
    episodes = []
    for i, victim in enumerate(victims):
        start = CALM_S + 1 + i * 65 // len(victims)
        episodes.append([f"at {start + 3 * bool(j)}s " + line.format(name=victim.name, machine=victim.machine) for j, line in enumerate(fault)])
    return finish(World(variant, b.adds, episodes), targets)


def pairings() -> Iterator[World]:
    """Yields worlds that run every step against every kind of target from a server, a worker and a schedule, while a fault hits each process in turn."""
    faults = (("kill {name}", "restart {name}"), ("pause {name} for 3s",), ("power-cut {machine}", "power-on {machine}", "start {name} if-needed"))
    return (pairing(variant, fault) for variant in range(4) for fault in faults)
