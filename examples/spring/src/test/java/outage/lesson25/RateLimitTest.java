package outage.lesson25;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static outage.support.Program.TIMEOUT;
import static outage.support.Program.unchecked;

import io.github.resilience4j.ratelimiter.RateLimiter;
import io.github.resilience4j.ratelimiter.RateLimiterRegistry;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import outage.support.App;
import outage.support.Comparison;
import outage.support.Lab;
import outage.support.Redis;

/** Each limiter allows 100 requests per 10 s. The burst is 500 requests from 9.5 s to 10.5 s. */
class RateLimitTest {
    private static final Lab BURST = Lab.world("../../../../../tests/truth/cures/limiter.burst.lab");
    private static final Redis REDIS = new Redis("save \"\"");
    private static final ConfigurableApplicationContext APP =
        App.of(RateLimitApplication.class).with(REDIS).load("lesson25/client.yaml").start();

    private final StringRedisTemplate redis = APP.getBean(StringRedisTemplate.class);
    private final WindowLimiters windows = APP.getBean(WindowLimiters.class);

    @BeforeEach
    void forgetAllRequests() {
        REDIS.cli("FLUSHALL");
    }

    @AfterAll
    static void stop() {
        APP.close();
        REDIS.close();
    }

    @Test
    void getAndSetCountsFiveOverlappingRequestsAsOne() {
        CyclicBarrier allHaveRead = new CyclicBarrier(5);
        RacyLimiter limiter = new RacyLimiter(redis) {
            @Override
            int read(String key) {
                int count = super.read(key);
                unchecked(() -> allHaveRead.await(TIMEOUT.toSeconds(), SECONDS));
                return count;
            }
        };
        long passed = inFiveThreads(() -> passing(120, i -> limiter.tryAcquire(1)));
        double lab = Lab.lesson("25-rate-limit").metric("script.acked");
        Comparison.record(25, "GET and SET, five requests at a time: passed", passed, lab);
        assertThat(passed).isEqualTo(500);
        assertThat(redis.opsForValue().get("quota:1")).isEqualTo("100");
    }

    @Test
    void fixedWindowAllowsTheLimitAgainWhenItsKeyExpires() {
        assertThat(windows.fixedWindow(1)).isTrue();
        assertThat(redis.getExpire("quota:1")).isBetween(0L, 10L);
        // The test decides when the window ends, so that a slow machine gets the same count.
        redis.persist("quota:1");
        long passed = inFiveThreads(() -> passing(50, i -> windows.fixedWindow(1)));
        redis.expire("quota:1", Duration.ofMillis(1));
        await().atMost(TIMEOUT).until(() -> !redis.hasKey("quota:1"));
        passed += passing(250, i -> windows.fixedWindow(1));
        assertBurst("fixed", "Fixed window", passed, 199);
    }

    @Test
    void slidingLogIsExactAndBlocksThePage() {
        windows.slidingLog(1, 10);
        assertBurst("log", "Sliding window log", passing(500, i -> windows.slidingLog(1, 9_500 + 2 * i)), 99);
        assertThat(redis.opsForZSet().size("log:1")).isEqualTo(500);
        assertThat(passing(30, i -> windows.slidingLog(1, 15_000 + i))).isZero();
    }

    @Test
    void slidingLogLocksOutAClientUnlessItSlowsDown() {
        assertThat(passing(360, i -> windows.slidingLog(1, i * 1000L / 12))).isEqualTo(100);
        assertThat(passing(270, i -> windows.slidingLog(2, i * 1000L / 9))).isEqualTo(270);
    }

    @Test
    void slidingCounterSmoothsTheBoundary() {
        windows.slidingCounter(1, 10);
        long passed = passing(500, i -> windows.slidingCounter(1, 9_500 + 2 * i));
        assertBurst("counter", "Sliding window counter", passed, 104);
        assertThat(passing(30, i -> windows.slidingCounter(1, 15_000 + i))).isEqualTo(30);
    }

    @Test
    void tokenBucketAllowsItsCapacityAndItsRefill() {
        TokenBucket bucket = APP.getBean(TokenBucket.class);
        bucket.tryAcquire(2);
        long start = System.nanoTime();
        long passed = inFiveThreads(() -> passing(100, i -> {
            LockSupport.parkNanos(start + i * 10_000_000L - System.nanoTime());
            return bucket.tryAcquire(1);
        }));
        long refilled = (System.nanoTime() - start) / 100_000_000;
        Comparison.record(25, "Token bucket, burst of 500: passed", passed, BURST.metric("token", "script.acked"));
        assertThat(passed).isBetween(100L, 101 + refilled);
        assertThat(redis.getExpire("bucket:1")).isBetween(0L, 10L);
        await().atMost(TIMEOUT).until(() -> bucket.tryAcquire(1));
    }

    @Test
    void tokenBucketFailsOpenAfterItsTimeout() {
        assertThat(APP.getBean(LettuceConnectionFactory.class).getTimeout()).as("the default").isEqualTo(60_000);
        try (Redis dying = new Redis("save \"\"");
             var app = App.of(RateLimitApplication.class).with(dying).load("lesson25/application.yml").start()) {
            TokenBucket bucket = app.getBean(TokenBucket.class);
            await().atMost(TIMEOUT).until(() -> passing(200, i -> bucket.tryAcquire(1)) < 200);
            dying.kill();
            // Five calls would take five minutes with the default timeout.
            await().atMost(Duration.ofSeconds(50)).until(() -> passing(5, i -> bucket.tryAcquire(1)) == 5);
        }
    }

    @Test
    void theClientRejectsItsOwnExcess() {
        RateLimiter limiter = APP.getBean(RateLimiterRegistry.class).rateLimiter("search");
        assertThat(limiter.getRateLimiterConfig().getLimitRefreshPeriod()).hasSeconds(10);
        assertThat(passing(500, i -> limiter.acquirePermission())).isBetween(100L, 200L);
    }

    private static void assertBurst(String variant, String name, long passed, long expected) {
        double lab = BURST.metric(variant, "script.acked");
        Comparison.record(25, name + ", burst of 500: passed", passed, lab);
        assertThat(passed).isEqualTo(expected).isBetween((long) lab - 1, (long) lab + 1);
    }

    private static long passing(int requests, IntPredicate limiter) {
        return IntStream.range(0, requests).filter(limiter).count();
    }

    private static long inFiveThreads(Callable<Long> requests) {
        ExecutorService threads = Executors.newFixedThreadPool(5);
        try {
            return unchecked(() -> threads.invokeAll(Collections.nCopies(5, requests))).stream()
                .mapToLong(result -> unchecked(() -> result.get())).sum();
        } finally {
            threads.shutdown();
        }
    }
}
