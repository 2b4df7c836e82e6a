"""Generates a mixed backend, with faults and their repairs, from a seed.

A run is calm until 30 s, has faults until 100 s and low load from 110 s, is measured from 500 s to 530 s, and then has no load until 700 s.
"""

import random
import re
import shlex
from collections.abc import Iterator
from dataclasses import dataclass, field, replace

CALM_S, LOW_LOAD_S, COUNT_FROM_S, COUNT_TO_S, IDLE_S = 30, 110, 500, 530, 700
DATABASES = ("postgres", "mysql", "mariadb")
# Without one of these settings, a real system does not heal either, so minimizing keeps them.
ESSENTIAL = frozenset(
    "to via from replicaof rate op retry ping socketTimeout maxLifetime auto-offset-reset sync_binlog heartbeat so_keepalive tcp_keepidle "
    "wait_timeout idle_in_transaction_session_timeout wait rows value keys route scheduled".split()
)


@dataclass(frozen=True)
class Component:
    kind: str
    name: str
    machine: str
    settings: dict[str, str]


@dataclass(frozen=True)
class World:
    seed: int
    adds: list[str]
    episodes: list[list[str]]  # Each one is a fault with its repair.
    ending: list[str] = field(default_factory=list)  # The checks rely on these lines, so minimizing keeps them.

    def components(self) -> list[Component]:
        rows = [shlex.split(line) for line in self.adds if line.startswith("add ") and not line.startswith("add table ")]
        return [Component(w[1], w[2], w[4], dict(s.split("=", 1) for s in w[5:])) for w in rows]

    def routes(self) -> list[str]:
        return [line.split()[1] for line in self.adds if line.startswith("route ")]

    def clients(self) -> list[Component]:
        return [component for component in self.components() if component.kind == "client"]

    def built(self) -> str:
        machines = dict.fromkeys(component.machine for component in self.components())
        return lines([f"seed {self.seed}", *(f"machine {m}" for m in machines), *self.adds])

    def text(self) -> str:
        load = []
        for client in self.clients():
            key, low = ("send", "0.05/s") if client.settings.get("op") == "ws" else ("rate", "4/s")
            load += [f"at {LOW_LOAD_S}s set {client.name} {key}={low}"]
            load += [f"at {COUNT_TO_S}s set {client.name} {key}=0/s"]
        return self.built() + lines([line for e in self.episodes for line in e] + load + self.ending)


def lines(rows: list[str]) -> str:
    return "".join(row + "\n" for row in rows)


@dataclass
class Builder:
    """Each method adds one piece of a backend and returns its address."""

    rng: random.Random
    spring: bool = False  # Without it, no number is drawn for Spring's settings, so the rest of a seed's world stays the same.
    adds: list[str] = field(default_factory=list)

    def chance(self, share: float) -> bool:
        return self.rng.random() < share

    def one(self, *choices: str) -> str:
        return self.rng.choice(choices)

    def some(self, share: float, *choices: str) -> str:
        return " ".join(choice for choice in choices if self.chance(share))

    def add(self, kind: str, name: str, *settings: str, on: str = "") -> str:
        words = ["add", kind, name, "on", on or f"m-{name}", *settings]
        if self.spring and kind in ("server", "worker"):
            words.append(self.spring_clients(kind))
        if kind != "client" and self.chance(0.15):
            words += ["restart=always", "restart_by=" + self.one("docker", "kubernetes")]
        self.adds.append(" ".join(word for word in words if word))
        return name

    def spring_clients(self, kind: str) -> str:
        """Returns a process's settings for Lettuce, Redisson, JPA and the Kafka producer."""
        settings = self.some(0.3, "retryAttempts=" + self.one("1", "4"), "max.block.ms=" + self.one("500", "5000"))
        if kind == "server" and self.chance(0.5):
            settings += " open-in-view=yes"
        if self.chance(0.6):
            settings += " redis_client=lettuce " + self.some(
                0.3,
                "lettuce.read-from=upstream",
                "cluster.refresh.adaptive=yes",
                "cluster.refresh.period=" + self.one("5s", "30s"),
                "disconnectedBehavior=reject_commands",
                "reconnectDelay=1s",
                "tcpUserTimeout=10s",
            )
        return settings.strip()

    def listener(self, broker: str) -> str:
        """Returns the settings of a @KafkaListener or a @RabbitListener, and adds its dead-letter topic."""
        if not self.spring:
            return ""
        attempts = self.some(0.6, f"max-failures={self.one('1', '3', '10')} failure-backoff={self.one('0s', '100ms', '1s')}")
        if not broker.startswith("k"):
            return f"{attempts} {self.some(0.5, 'default-requeue-rejected=' + self.one('yes', 'no'))}".strip()
        if attempts and self.chance(0.5):
            attempts += " dead-letter=" + self.add("kafka", "dead")
        return f"{attempts} {self.some(0.6, 'concurrency=' + self.one('1', '2', '4'), 'commit=batch')}".strip()

    def store(self, name: str, *settings: str) -> str:
        files = self.one("", 'save=""', "appendonly=yes", "appendonly=yes appendfsync=always")
        return self.add("store", name, files, *settings)

    def sentinels(self, name: str) -> str:
        self.store(f"{name}-a")
        for replica in "bc"[: self.rng.randint(1, 2)]:
            self.store(f"{name}-{replica}", f"replicaof={name}-a")
        watch = f"watch={name}-a down-after-milliseconds=3000 failover-timeout=20000"
        return ",".join(self.add("sentinel", f"{name}-s{i}", watch) for i in (1, 2, 3))

    def cluster(self, name: str) -> str:
        settings = "cluster-enabled=yes cluster-node-timeout=5s"
        nodes = [self.store(f"{name}{i}", settings) for i in range(self.rng.choice((3, 6)))]
        replicas = f" replicas={','.join(nodes[3:])}" if nodes[3:] else ""
        self.adds.append(f"cluster create {','.join(nodes[:3])}{replicas}")
        return ",".join(nodes[:3])

    def redis(self, name: str) -> str:
        return self.sentinels(name) if self.chance(0.35) else self.store(name)

    def database(self) -> tuple[str, str]:
        """Returns the address for callers, and the standby if there is one."""
        kind = self.one("postgres", "postgres", "mysql", "mysql", "mariadb")
        replicated = self.chance(0.5)
        log = "log_bin=yes sync_binlog=1" if kind == "mariadb" else ""
        if kind == "postgres":
            options = self.some(0.2, "synchronous_commit=off", "lock_timeout=2000", "statement_timeout=5000")
            wait = "synchronous_standby_names=*"
        else:
            options = self.some(0.2, "innodb_flush_log_at_trx_commit=2", "innodb_lock_wait_timeout=3")
            wait = "rpl_semi_sync_source_enabled=on"
        synchronous = replicated and self.chance(0.4)
        front = self.add(kind, "db", log, options, wait if synchronous else "")
        standby = self.add(kind, "db-copy", log, "replicaof=db") if replicated else ""
        if replicated and not synchronous and self.chance(0.5):
            front = self.add("endpoint", "writer", "to=db failover_after=" + self.one("5s", "20s"))
        if kind == "postgres" and self.chance(0.5):
            front = self.add("pgbouncer", "bouncer", f"to={front} pool_mode=transaction max_client_conn=500")
        return front, standby

    def rabbitmq(self) -> str:
        if self.chance(0.5):
            return self.add("rabbitmq", "mq", "heartbeat=10s")
        kind = self.one("type=quorum", "type=quorum", "")
        first = self.add("rabbitmq", "mq1", kind, "heartbeat=10s")
        return ",".join([first, *(self.add("rabbitmq", f"mq{i}", kind, "heartbeat=10s join=mq1") for i in (2, 3))])

    def kafka(self) -> str:
        if self.chance(0.5):
            return self.add("kafka", "k", "partitions=" + self.one("1", "3"))
        first = self.add("kafka", "k1", "partitions=3 replication.factor=3", self.some(0.5, "min.insync.replicas=2"))
        return ",".join([first, *(self.add("kafka", f"k{i}", "join=k1") for i in (2, 3))])

    def resilience(self) -> str:
        return self.some(
            0.15,
            "breaker=yes slidingWindowSize=20 waitDurationInOpenState=5s",
            "bulkhead=25",
            "rate_limit=500/s",
            "retry=2 retry_delay=100ms",
            "retry_budget=" + self.one("20%", "grpc", "envoy"),
        )

    def pool(self) -> str:
        return self.some(0.3, "maximumPoolSize=5", "connectionTimeout=3s", "query_time=5ms") + " socketTimeout=10s maxLifetime=120000"

    def servers(self, name: str, settings: str) -> str:
        """Adds one or more servers, mostly behind a balancer, sometimes under an autoscaler."""
        settings += " " + self.some(
            0.15,
            "stack=" + self.one("tomcat", "netty", "node"),
            "service=5ms",
            "startup=3s",
            "shutdown=graceful",
            "queue_timeout=500ms",
            "concurrency_limit=" + self.one("50", "gradient2"),
            "readinessProbe=" + self.one("/health", "/"),
            "livenessProbe=/health",
        )
        names = [self.add("server", f"{name}-{c}", settings.strip()) for c in "abc"[: self.rng.randint(1, 3)]]
        if len(names) == 1 and self.chance(0.4):
            return names[0]
        if len(names) == 1 and self.chance(0.8):
            self.add(self.one("hpa", "hpa", "asg"), f"{name}-scale", f"target={names[0]} minReplicas=2 maxReplicas=4")
        options = self.some(
            0.2,
            "policy=" + self.one("leastconn", "source", "hash", "consistent"),
            "httpchk=/health",
            "timeout_server=5s timeout_tunnel=1h",
            "max_fails=1",
            'proxy_next_upstream="error timeout"',
            "on_marked_down=shutdown-sessions",
            'limit_req="rate=500r/s burst=100"',
        )
        to = "to=" + ",".join(names)
        if self.chance(0.15):
            options += " standby=" + self.add("balancer", f"{name}-spare", to)
        return self.add("balancer", f"{name}-lb", to, options.strip())

    def client(self, name: str, *settings: str) -> None:
        self.add("client", name, *settings, "rate=" + self.one("10/s", "20/s", "50/s"))

    def shop(self, db: str, standby: str) -> None:
        calls: list[tuple[str, str]] = []
        options = [self.resilience()]
        if db:
            calls.append((db, self.one("select", "select", "insert", "update", "transfer")))
            options.append(self.pool())
            if standby and self.chance(0.4):
                options.append(f"read_from={standby}")
            if self.chance(0.5):
                options += ["cache=" + self.redis("cache"), self.some(0.4, "single_flight=yes", "cache_ttl=10s")]
        if self.chance(0.3):
            calls.append((self.store("counts"), self.one("get", "set", "incr")))
        elif self.chance(0.35):
            options.append("via=" + (self.cluster("n") if self.chance(0.5) else self.sentinels("kv")))
        if self.chance(0.35):
            inner = f"calls={db} calls_op=update {self.pool()}" if db and self.chance(0.5) else ""
            calls.append((self.servers("api", inner), "http"))
        if calls:
            options.append("calls=" + ",".join(name for name, _ in calls))
            if not any(word.startswith("via=") for word in options):
                options.append("calls_op=" + ",".join(op for _, op in calls))
            options.append(self.some(0.15, "calls_optional=" + calls[-1][0], "fallback=yes"))
        if self.chance(0.25):
            options.append("sessions=" + self.redis("logins"))
        front = self.servers("web", " ".join(word for word in options if word))
        behavior = self.some(0.2, "people=30", "timeout=5s", self.one("keepalive=no", "method=POST"))
        self.client("users", f"to={front} op=http", behavior, self.resilience())

    def jobs(self, db: str, broker: str) -> None:
        log = broker.startswith("k")
        sending = "op=produce " + self.some(0.3, "acks=1") if log else "op=publish " + self.some(0.6, "confirms=yes")
        self.client("orders", f"to={broker}", sending.strip(), self.some(0.3, "keys=20", "retry=2"))
        options = "group=g auto-offset-reset=earliest commit=" + self.one("auto", "after") if log else "prefetch=10"
        if listener := self.listener(broker):
            options = (re.sub(r" commit=\w+", "", options) if "commit=" in listener else options) + " " + listener
        if db and self.chance(0.6):
            options += f" calls={db} table=jobs calls_op={self.one('insert', 'update')} {self.pool()} {self.resilience()}"
        elif self.chance(0.4):
            options += f" calls={self.servers('mail', '') if self.chance(0.5) else self.store('sent')} {self.resilience()}"
        for i in range(self.rng.randint(1, 2)):
            self.add("worker", f"job-{i}", f"from={broker} work=2ms", options.strip(), self.some(0.5, "threads=4"))

    def chat(self, db: str, broker: str) -> None:
        bus = broker if broker and self.chance(0.5) else self.redis("hub")
        history = f"calls={db} calls_op=insert {self.pool()}" if db and self.chance(0.5) else ""
        if self.chance(0.3):
            options = f"subscribe={bus} calls=" + self.servers("msg", f"publish={bus} {history}")
        else:
            options = f"bus={bus} {history}"
        keepalive = "so_keepalive=yes tcp_keepidle=10s tcp_keepintvl=5s tcp_keepcnt=3" if "hub" in bus else ""
        front = self.servers("ws", f"websocket=yes ping=10s {options} {keepalive}")
        reconnect = "retry=unlimited retry_delay=1s jitter=full"
        self.add("client", "phones", f"to={front} op=ws connections=20 room=5 send=0.5/s", reconnect)

    def direct(self, db: str) -> None:
        if db and self.chance(0.5):
            op = self.one("insert", "update", "transfer")
            self.client(
                "batch",
                f"to={db} op={op} table=batch",
                "keys=1000" if op != "insert" else "",
                self.pool(),
                self.resilience(),
            )
        else:
            via = self.cluster("c") if self.chance(0.5) else self.sentinels("r")
            self.client("batch", f"via={via}", self.one("op=set", "op=incr keys=100", "op=set wait=0"), self.resilience())


def choose_fault(rng: random.Random, component: Component, components: list[Component], length: int) -> tuple[str, ...]:
    """Returns a fault of this component or its host, followed by the commands that repair it after `length` seconds."""
    name, machine = component.name, component.machine
    other = rng.choice([p.machine for p in components if p.machine != machine])
    choices: list[tuple[str, ...]] = [
        (f"isolate {machine}", "heal all"),
        (f"cut {machine} {other}", "heal all"),
        (f"cut {machine} -> {other}", "heal all"),
        (f"set {machine}~{other} latency=100ms loss=5%", f"set {machine}~{other} latency=0.5ms loss=0%"),
        (f"burn {machine} 100% for {length}s",),
    ]
    if component.kind == "client":
        choices += 4 * [(f"spike {name} x5 for {length}s",)]
    else:
        choices += 3 * [(f"kill {name}", f"restart {name}"), (f"power-cut {machine}", f"power-on {machine}", f"start {name} if-needed")]
        choices += [(f"stop {name}", f"restart {name}"), (f"restart {name} clean",), (f"pause {name} for {length}s",)]
    if component.kind in ("store", "rabbitmq", "kafka", *DATABASES):
        choices += 3 * [(f"power-cut {machine}", f"power-on {machine}", f"start {name} if-needed")]
        choices += [(f"fill-disk {machine}", f"free-disk {machine}", f"restart {name}")]
        choices += [(f"fail-disk {machine}", f"mend-disk {machine}", f"restart {name}")]
        choices += [(f"set {machine} disk-speed=1%", f"set {machine} disk-speed=100%")]
    if component.kind in DATABASES and "replicaof" not in component.settings:
        choices += [(f"lock-table {name} for {length}s",), (f"kill-backend {name}", f"restart {name}")]
        choices += [(f"long-transaction {name} op=update for {length}s", f"alter-table {name}")]
    if component.kind == "server":
        choices += 4 * [(f"deploy {name} service=2ms {rng.choice(('', 'preStop=5s', 'maxSurge=0 maxUnavailable=1'))}",)]
        choices += [(f"deploy {name} service=3ms", f"rollback {name}"), (f"fail-answers {name} 60% for {length}s",)]
        choices += [(f"slow-answers {name} 50% by=3s for {length}s",)]
        choices += [(f"crash-after {name} 2s", f"mend {name}", f"restart {name}")]
    return rng.choice(choices)


def episode(rng: random.Random, component: Component, components: list[Component]) -> list[str]:
    """Returns a fault and its repair, at whole seconds."""
    start, length = rng.randint(CALM_S + 1, 65), rng.choice((1, 3, 8, 15, 30))
    fault, *repairs = choose_fault(rng, component, components, length)
    return [f"at {start}s {fault}".strip(), *(f"at {start + length}s {repair}" for repair in repairs)]


def generate(seed: int, spring: bool) -> World:
    rng = random.Random(seed)
    b = Builder(rng, spring)
    db, standby = b.database() if b.chance(0.8) else ("", "")
    broker = (b.rabbitmq() if b.chance(0.5) else b.kafka()) if b.chance(0.45) else ""
    if b.chance(0.85) or not broker:
        b.shop(db, standby)
    if broker:
        b.jobs(db, broker)
    if b.chance(0.25):
        b.chat(db, broker)
    if b.chance(0.25):
        b.direct(db)
    if b.chance(0.3):
        b.add("monitor", "prom")
        b.adds.append('alert down "up == 0" for=10s')
    components = World(seed, b.adds, []).components()
    victims = rng.sample(components, min(len(components), rng.randint(1, 5)))
    return World(seed, b.adds, [episode(rng, component, components) for component in victims])


def smaller(world: World) -> Iterator[World]:
    """Yields the world without one episode, one component or one setting."""
    for i in range(len(world.episodes)):
        yield replace(world, episodes=world.episodes[:i] + world.episodes[i + 1 :])
    for i in reversed(range(len(world.adds))):
        yield replace(world, adds=world.adds[:i] + world.adds[i + 1 :])
    for i in reversed(range(len(world.adds))):
        for setting in re.finditer(r' ([\w.-]+)=(?:"[^"]*"|\S+)', world.adds[i]):
            if setting[1] not in ESSENTIAL:
                yield replace(world, adds=[*world.adds[:i], world.adds[i].replace(setting[0], ""), *world.adds[i + 1 :]])
