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
