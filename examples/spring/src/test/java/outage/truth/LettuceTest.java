package outage.truth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.ClientOptions.DisconnectedBehavior;
import io.lettuce.core.event.connection.ReconnectAttemptEvent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.data.redis.RedisConnectionFailureException;
import outage.support.Boot;
import outage.support.Program;
import outage.support.Redis;
import outage.support.Relay;

/** Measures the rows of tests/truth/lettuce.tsv that need one Redis server. */
class LettuceTest {
    private static final String SHORT_TIMEOUT = "spring.data.redis.timeout=2s";

    private final Redis redis = new Redis("save \"\"");
    private final Relay relay = new Relay(redis.port());
    private final Map<String, String> throughRelay =
        Map.of("spring.data.redis.host", Redis.HOST, "spring.data.redis.port", "" + relay.port());

    @AfterEach
    void stop() {
        relay.close();
        redis.close();
    }

    @Test // lettuce.defaults
    void hasTheDefaultsThatTheLabUses() {
        try (var app = new LettuceApp(redis.properties())) {
            ClientOptions options = app.factory().getRequiredNativeClient().getOptions();
            assertThat(app.factory().getShareNativeConnection()).isTrue();
            assertThat(app.factory().getClientConfiguration().getCommandTimeout()).hasSeconds(60);
            assertThat(app.factory().getClientConfiguration().getReadFrom()).isEmpty();
            assertThat(app.factory().getClientResources().reconnectDelay().createDelay(20)).hasSeconds(30);
            assertThat(options.getSocketOptions().getConnectTimeout()).hasSeconds(10);
            assertThat(options.getSocketOptions().isKeepAlive()).isEqualTo(Boot.isVersion4());
            assertThat(options.getSocketOptions().isEnableTcpUserTimeout()).isFalse();
            assertThat(options.getRequestQueueSize()).isEqualTo(Integer.MAX_VALUE);
        }
    }

    @Test // lettuce.shared
    void threadsShareOneConnectionEvenWithAPool() {
        try (var app = new LettuceApp(throughRelay, "spring.data.redis.lettuce.pool.max-active=2").awaitReply("n")) {
            relay.holdResponses();
            var replies = Stream.generate(() -> app.incrInFlight("n")).limit(20).toList();
            await().atMost(Program.TIMEOUT).until(() -> redis.cli("GET", "n").equals("20"));
            relay.resume();
            assertThat(replies.stream().map(CompletableFuture::join).toList()).isSorted().doesNotHaveDuplicates();
            assertThat(relay.accepted()).isOne();
        }
    }

    @Test // lettuce.buffer, lettuce.backoff
    void buffersCommandsAndReconnectsWithABackoff() {
        try (var app = new LettuceApp(redis.properties()).awaitReply("n")) {
            long killed = System.nanoTime();
            redis.kill();
            app.awaitEvents(ReconnectAttemptEvent.class, 1);
            var replies = Stream.generate(() -> app.incrLater("n")).limit(5).toList();
            var attempts = app.awaitEvents(ReconnectAttemptEvent.class, 10);
            Duration untilTenth = Duration.ofNanos(System.nanoTime() - killed);
            System.out.println("lettuce.backoff: the tenth attempt came after " + untilTenth);
            assertThat(attempts.stream().map(attempt -> attempt.getDelay().toMillis()))
                .startsWith(1L, 2L, 4L, 8L, 16L, 32L, 64L, 128L, 256L, 512L);
            // The delays add up to 1,023 ms, but each attempt also waits for a tick of the timer.
            assertThat(untilTenth).isGreaterThan(Duration.ofMillis(1400));
            assertThat(replies).noneMatch(CompletableFuture::isDone);
            redis.start();
            assertThat(replies.stream().map(CompletableFuture::join)).containsExactlyInAnyOrder(1L, 2L, 3L, 4L, 5L);
        }
    }

    @Test // lettuce.timed-out
    void neverSendsACommandThatTimedOutInTheBuffer() {
        try (var app = new LettuceApp(redis.properties(), SHORT_TIMEOUT).awaitReply("n")) {
            redis.kill();
            app.awaitEvents(ReconnectAttemptEvent.class, 1);
            assertThatThrownBy(() -> app.incr("n")).isInstanceOf(QueryTimeoutException.class);
            redis.start();
            assertThat(app.awaitReply("n").get("n")).isNull();
        }
    }

    @Test // lettuce.late-reply
    void keepsTheConnectionAfterATimeout() {
        try (var app = new LettuceApp(throughRelay, SHORT_TIMEOUT).awaitReply("n")) {
            int connections = relay.accepted();
            relay.silence();
            assertThatThrownBy(() -> app.incr("n")).isInstanceOf(QueryTimeoutException.class);
            relay.resume();
            assertThat(app.awaitReply("n").incr("n")).isEqualTo(2);
            assertThat(relay.accepted()).isEqualTo(connections);
        }
    }

    @Test // lettuce.replay
    void sendsUnansweredCommandsAgain() {
        try (var app = new LettuceApp(throughRelay).awaitReply("n")) {
            relay.holdResponses();
            CompletableFuture<Long> reply = app.incrInFlight("n");
            await().atMost(Program.TIMEOUT).until(() -> redis.cli("GET", "n").equals("1"));
            relay.reset();
            assertThat(reply.join()).isEqualTo(2);
        }
    }

    @Test // lettuce.reset
    void aResetFailsOnlyTheOldestCommand() {
        try (var app = new LettuceApp(redis.properties()).awaitReply("n")) {
            redis.program().pause();
            List<CompletableFuture<Long>> replies = Stream.generate(() -> app.incrInFlight("n")).limit(3).toList();
            redis.kill(); // The kernel sends a RST, because the socket has unread data.
            redis.start();
            assertThatThrownBy(replies.get(0)::join).rootCause().hasMessageContaining("Connection reset");
            assertThat(List.of(replies.get(1).join(), replies.get(2).join())).containsExactly(1L, 2L);
        }
    }

    @Test // lettuce.reject
    void canRejectCommandsWhileItIsDisconnected() {
        try (var app = new LettuceApp(redis.properties(),
            options -> options.disconnectedBehavior(DisconnectedBehavior.REJECT_COMMANDS)).awaitReply("n")) {
            redis.kill();
            app.awaitEvents(ReconnectAttemptEvent.class, 1);
            assertThatThrownBy(() -> app.incr("n")).rootCause()
                .hasMessage("Currently not connected. Commands are rejected.");
        }
    }

    @Test // lettuce.first-connect
    void failsAtOnceBeforeItsFirstConnection() {
        redis.kill();
        try (var app = new LettuceApp(redis.properties())) {
            assertThatThrownBy(() -> app.incr("n")).isInstanceOf(RedisConnectionFailureException.class);
            redis.start();
            assertThat(app.incr("n")).isOne();
        }
    }
}
