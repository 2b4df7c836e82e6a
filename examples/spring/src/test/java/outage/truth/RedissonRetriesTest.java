package outage.truth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.redisson.Redisson;
import org.redisson.api.RFuture;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisConnectionException;
import org.redisson.client.RedisException;
import org.redisson.client.RedisNoReplicasException;
import org.redisson.client.RedisOutOfMemoryException;
import org.redisson.client.RedisReadonlyException;
import org.redisson.client.RedisResponseTimeoutException;
import org.redisson.config.Config;
import org.redisson.config.ConstantDelay;
import org.redisson.config.SingleServerConfig;
import outage.support.Boot;
import outage.support.Program;
import outage.support.Redis;
import outage.support.Relay;
import outage.support.Server;

/** Measures the rows of tests/truth/redisson.tsv that need one Redis. */
class RedissonRetriesTest {
    private static final Duration SHORT_DELAY = Duration.ofMillis(300);

    private final Redis redis = new Redis("save \"\"");
    private RedissonClient client;

    @AfterEach
    void stop() {
        client.shutdown();
        redis.close();
    }

    // redisson.defaults
    @Test
    void theDefaultsAreFourRetriesAfterHalfASecondToTwoSeconds() {
        connect(redis.port(), server -> { });
        SingleServerConfig server = client.getConfig().useSingleServer();
        assertThat(server.getTimeout()).isEqualTo(3000);
        assertThat(server.getRetryAttempts()).isEqualTo(4);
        assertThat(client.getConfig().getSlavesSyncTimeout()).isEqualTo(1000);
        for (int attempt = 0; attempt <= 4; attempt++) {
            int number = attempt;
            var delays = LongStream.generate(() -> server.getRetryDelay().calcDelay(number).toMillis())
                .limit(100_000).summaryStatistics();
            assertThat(List.of(delays.getMin(), delays.getMax()))
                .isEqualTo(attempt == 0 ? List.of(500L, 1000L) : List.of(1000L, 2000L));
        }
    }

    // redisson.timeout, redisson.not-idempotent
    @Test
    void onlyIdempotentCommandsAreResentAfterATimeout() {
        try (Relay relay = new Relay(redis.port())) {
            connect(relay.port(), server -> server.setTimeout(1000));
            client.getLock("loads-the-script").tryLock();
            redis.cli("CONFIG", "RESETSTAT");
            relay.holdResponses();
            long start = System.nanoTime();
            List<RFuture<?>> calls = List.of(client.getBucket("a").getAsync(), client.getBucket("b").setAsync("x"),
                client.getBucket("c").deleteAsync(), client.getAtomicLong("d").incrementAndGetAsync(),
                client.getBucket("e").setIfAbsentAsync("x"), client.getLock("f").tryLockAsync());
            for (RFuture<?> call : calls) {
                assertThatThrownBy(call.toCompletableFuture()::join)
                    .hasCauseInstanceOf(RedisResponseTimeoutException.class);
            }
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(5 * 1000 + 3500));
            for (String command : List.of("get", "set", "del")) {
                assertThat(redis.info("cmdstat_" + command)).as(command).startsWith("calls=5,");
            }
            // The script of a lock runs HINCRBY.
            for (String command : List.of("incr", "setnx", "hincrby")) {
                assertThat(redis.info("cmdstat_" + command)).as(command).startsWith("calls=1,");
            }
        }
    }

    // redisson.refused
    @Test
    void everyCommandIsRetriedWhileConnectionsAreRefused() {
        List<Integer> attempts = new CopyOnWriteArrayList<>();
        connect(redis.port(), server -> server.setRetryDelay(attempt -> {
            attempts.add(attempt);
            return SHORT_DELAY;
        }));
        redis.kill();
        // The first call may still take a connection whose end Redisson has not noticed.
        await().atMost(Program.TIMEOUT).untilAsserted(() -> {
            attempts.clear();
            var failure = assertThatThrownBy(client.getAtomicLong("a")::incrementAndGet);
            if (Boot.isVersion4()) {
                failure.isExactlyInstanceOf(RedisException.class).hasStackTraceContaining("Connection refused");
            } else {
                failure.isInstanceOf(RedisConnectionException.class);
            }
            assertThat(attempts).containsExactly(0, 1, 2, 3, 4);
        });
    }

    // redisson.error-reply
    @Test
    void onlyTemporaryErrorsAreRetried() {
        connect(redis.port(), server -> server.setRetryDelay(new ConstantDelay(SHORT_DELAY)));
        redis.cli("CONFIG", "SET", "maxmemory", "1");
        assertIncrementFails(RedisOutOfMemoryException.class, "OOM", 1);
        redis.cli("CONFIG", "SET", "maxmemory", "0", "min-replicas-to-write", "1");
        assertIncrementFails(RedisNoReplicasException.class, "NOREPLICAS", 5);
        try (Redis master = new Redis("save \"\"", "repl-diskless-sync-delay 600")) {
            redis.cli("REPLICAOF", Server.HOST, "" + master.port());
            assertIncrementFails(RedisReadonlyException.class, "READONLY", 5);
        }
    }

    private void assertIncrementFails(Class<?> exception, String error, int attempts) {
        assertThatThrownBy(client.getAtomicLong("a")::incrementAndGet).isInstanceOf(exception);
        assertThat(redis.info("errorstat_" + error)).isEqualTo("count=" + attempts);
    }

    private void connect(int port, Consumer<SingleServerConfig> settings) {
        Config config = new Config();
        settings.accept(config.useSingleServer().setAddress("redis://" + Server.HOST + ":" + port));
        client = Redisson.create(config);
    }
}
