"""Redis as a Pub/Sub broker, a cache and a store of idempotency keys."""
from redis_server import Redis
from registry import check
from workspace import LOOPBACK, Workspace, expect, expect_equal, expect_match


@check("11.1")
def omem_shows_a_slow_subscriber(workspace: Workspace, block: str) -> None:
    redis = Redis(workspace)
    subscriber = workspace.connect(redis.port)
    subscriber.sendall(b"SUBSCRIBE chat\r\n")
    subscriber.recv(100)
    expect_match(r" sub=1 .* omem=0 ", redis.inspect(block))
    # The subscriber no longer reads, and 16 MB do not fit into the kernel's buffers.
    workspace.run("redis-cli", "-h", LOOPBACK, "-p", redis.port, "-r", 16, "-x", "PUBLISH", "chat", answer="x" * 1_000_000)
    expect_match(r"\Aid=.* sub=1 .* omem=[1-9].*\nclient-output-buffer-limit\n.* pubsub 33554432 8388608 60$", redis.inspect(block))


@check("15.1")
def a_cache_without_persistence_restarts_empty(workspace: Workspace, block: str) -> None:
    redis = Redis(workspace, 'save ""', "appendonly no")
    for command in ("GET price", "SET price 1", "GET price", "GET price"):
        redis.call(command)
    expect_equal(redis.inspect(block), "keyspace_hits:2\nkeyspace_misses:1\nsave\n\nappendonly\nno\n", "the output")
    redis.process.stop()
    redis.start()
    expect_equal(redis.keys(), 0, "keys after a clean restart")


@check("21 SET paying:42 1 NX EX 600")
def set_nx_admits_only_the_first_attempt(workspace: Workspace, command: str) -> None:
    redis = Redis(workspace)
    expect_equal([redis.call(command), redis.call(command)], ["OK", ""], "the replies to an attempt and its retry")
    expect(0 < int(redis.call("TTL paying:42")) <= 600, "the key does not expire")


@check("second-server.lab broker=redis", lesson="11")
def publish_reaches_every_subscribed_server(workspace: Workspace, command: str) -> None:
    redis = Redis(workspace)
    servers = [workspace.start("redis-cli", "-h", LOOPBACK, "-p", redis.port, "SUBSCRIBE", "room:1") for _ in range(2)]
    for server in servers:
        workspace.wait_for_output(server, "^subscribe$")
    expect_equal(redis.call(command), "2", "the number of receivers")
    for server in servers:
        workspace.wait_for_output(server, r"^message\nroom:1\n.+")


@check("stale-cache.lab code=nx", lesson="22")
def a_refill_with_nx_keeps_the_newer_price(workspace: Workspace, refill: str) -> None:
    redis = Redis(workspace)
    expect_equal(redis.call(refill), "OK", "the reply to a refill of an empty cache")
    expect(0 < int(redis.call("TTL prices::1")) <= 60, "the price does not expire")
    redis.call("SET prices::1 15000")
    redis.call(refill)
    expect_equal(redis.call("GET prices::1"), "15000", "the price after a late refill")


@check("redis-lock.lab fault=crash", "idempotency.lab fault=crash", lesson="20")
def a_killed_process_cannot_clean_up(workspace: Workspace, *commands: str) -> None:
    for command in set(commands):
        redis = Redis(workspace)
        workspace.shell(workspace.fill(command, {"<PID>": redis.process.popen.pid}))
        workspace.wait(lambda: not redis.process.running(), "the process to end")
        expect(not (redis.data / "dump.rdb").exists(), "Redis saved a snapshot, as it does in a clean shutdown")
