package outage.lesson18;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.ratelimiter.RateLimiter;
import io.github.resilience4j.ratelimiter.RateLimiterRegistry;
import io.github.resilience4j.ratelimiter.RequestNotPermitted;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import io.github.resilience4j.retry.RetryRegistry;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import outage.support.App;
import outage.support.Boot;
import outage.support.Comparison;
import outage.support.Lab;
import outage.support.RealStrings;

/** The lesson at a quarter of its size: 5 threads serve 25 orders/s, and 15/s arrive, or 45/s during a 3 s spike. */
class RetryStormTest {
    private static final int SCALE = 4;
    private static final ExecutorService USERS = Executors.newCachedThreadPool();
    private static ConfigurableApplicationContext broken;
    private static ConfigurableApplicationContext bounded;
    private static ConfigurableApplicationContext limited;

    @BeforeAll
    static void start() {
        broken = shop().start();
        assertThat(Path.of("src/main/resources/lesson18/bounded-queue.yml")).content()
            .contains("\n" + RealStrings.read("retry-storm.lab guard=shed").replace("=", ": ") + "\n");
        bounded = shop().load("lesson18/bounded-queue.yml").start();
        limited = shop().load("lesson18/limits.yaml").start();
        for (var app : List.of(broken, bounded, limited)) {
            Boot.tomcat(app).setMaxThreads(Boot.tomcat(app).getMaxThreads() / SCALE);
            RestClient.create().post().uri(url(app).resolve("/orders")).retrieve().toBodilessEntity();
        }
        assertThat(limiter().getRateLimiterConfig().getLimitForPeriod()).isEqualTo(80);
        limiter().changeLimitForPeriod(80 / SCALE);
    }

    @AfterAll
    static void stop() {
        USERS.shutdownNow();
        List.of(broken, bounded, limited).forEach(ConfigurableApplicationContext::close);
    }

    @Test
    void onlyAShopThatRejectsWorkRecovers() {
        var storm = goodputAfterSpike(() -> broken.getBean(ShopClient.class).order(url(broken)));
        var queue = goodputAfterSpike(() -> bounded.getBean(ShopClient.class).order(url(bounded)));
        var limit = goodputAfterSpike(() -> limited.getBean(ShopClient.class).orderWithLimits(url(limited)));
        CompletableFuture.allOf(storm, queue, limit).join();

        Lab lab = Lab.world("lesson18/spike.lab");
        compare("three attempts", storm.join(), lab.metric("storm", "users.throughput"));
        compare("max-queue-capacity=10", queue.join(), lab.metric("queue", "users.throughput"));
        compare("rate limiter", limit.join(), lab.metric("limit", "users.throughput"));
    }

    @Test
    void fullQueueClosesTheConnectionInsteadOfSending503() {
        RestClient client = RestClient.builder().requestFactory(new SimpleClientHttpRequestFactory()).build();
        Runnable order = () -> client.post().uri(url(bounded).resolve("/orders")).retrieve().toBodilessEntity();
        var orders = Stream.generate(() -> CompletableFuture.supplyAsync(() -> catchThrowable(order::run), USERS))
            .limit(60).toList();
        assertThat(orders.stream().map(CompletableFuture::join).filter(Objects::nonNull))
            .isNotEmpty().hasOnlyElementsOfType(ResourceAccessException.class);
    }

    @Test
    void rejectedCallsAreNeitherRetriedNorCountedAsFailures() {
        try (var app = shop().load("lesson18/limits.yaml").start()) {
            RateLimiter limiter = app.getBean(RateLimiterRegistry.class).rateLimiter("shop");
            assertThat(limiter.getRateLimiterConfig().getLimitRefreshPeriod()).hasSeconds(1);
            assertThat(limiter.getRateLimiterConfig().getTimeoutDuration()).isZero();
            CircuitBreaker breaker = app.getBean(CircuitBreakerRegistry.class).circuitBreaker("shop");
            assertThat(breaker.getCircuitBreakerConfig().getWaitIntervalFunctionInOpenState().apply(1)).isEqualTo(5000);
            AtomicInteger retries = new AtomicInteger();
            app.getBean(RetryRegistry.class).retry("shop").getEventPublisher().onRetry(event -> {
                if (!(event.getLastThrowable() instanceof RestClientException)) retries.incrementAndGet();
            });
            ShopClient client = app.getBean(ShopClient.class);

            // A new period can begin between the two lines, in which case the order is sent and the test tries again.
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                breaker.reset();
                limiter.drainPermissions();
                assertThatThrownBy(() -> client.orderWithLimits(url(app))).isInstanceOf(RequestNotPermitted.class);
            });
            assertThat(breaker.getMetrics().getNumberOfFailedCalls()).isZero();
            breaker.transitionToOpenState();
            assertThatThrownBy(() -> client.orderWithLimits(url(app))).isInstanceOf(CallNotPermittedException.class);
            assertThat(retries).hasValue(0);
        }
    }

    @Test
    void otherOptionsTakeEffect() {
        App options = shop().load("lesson18/other-options.yaml");
        // Each row of the experiment gets its own instance, so that one application can test them all.
        var rows = RealStrings.readAll("retry-storm.lab retries");
        rows.forEach((count, property) -> options.set("resilience4j.retry.instances.row" + count + ".maxAttempts", 9)
            .set(property.replace(".shop.", ".row" + count + ".")));
        try (var app = options.start()) {
            RetryRegistry retries = app.getBean(RetryRegistry.class);
            rows.forEach((count, property) -> assertThat(countAttempts(retries.retry("row" + count)))
                .as(property).isEqualTo(1 + Integer.parseInt(count)));
            assertThat(retries.retry("fewer").getRetryConfig().getMaxAttempts()).isEqualTo(2);
            RetryConfig backoff = retries.retry("backoff").getRetryConfig();
            assertThat(Stream.generate(() -> backoff.getIntervalBiFunction().apply(2, null)).limit(50).distinct())
                .hasSizeGreaterThan(1).allSatisfy(millis -> assertThat(millis).isBetween(500L, 1501L));
            assertThat(Boot.tomcat(app).getMaxThreads()).isEqualTo(40);

            // These are the defaults that the comments in limits.yaml name.
            assertThat(app.getBean(RateLimiterRegistry.class).getDefaultConfig().getTimeoutDuration()).hasSeconds(5);
            assertThat(app.getBean(CircuitBreakerRegistry.class).getDefaultConfig()
                .getWaitIntervalFunctionInOpenState().apply(1)).isEqualTo(60_000);
        }
    }

    private static int countAttempts(Retry retry) {
        AtomicInteger attempts = new AtomicInteger();
        assertThatThrownBy(() -> retry.executeRunnable(() -> {
            attempts.incrementAndGet();
            throw new ResourceAccessException("Read timed out");
        })).isInstanceOf(ResourceAccessException.class);
        return attempts.get();
    }

    /** Sends the spike and then 6 s of normal traffic, and returns the successful orders per second of the last 4 s. */
    private static CompletableFuture<Double> goodputAfterSpike(Runnable order) {
        List<CompletableFuture<Integer>> measured = new ArrayList<>();
        for (double second = 0; second < 9; second += 1.0 / (second < 3 ? 45 : 15)) {
            var arrival = CompletableFuture.delayedExecutor(Math.round(second * 1000), TimeUnit.MILLISECONDS, USERS);
            var succeeded = CompletableFuture.runAsync(order, arrival).handle((ok, error) -> error == null ? 1 : 0);
            if (second >= 5) measured.add(succeeded);
        }
        return CompletableFuture.allOf(measured.toArray(CompletableFuture[]::new))
            .thenApply(done -> measured.stream().mapToInt(CompletableFuture::join).sum() / 4.0);
    }

    private static void compare(String version, double real, double simulated) {
        Comparison.record(18, "orders/s of 15 that succeed after a spike, " + version, real, simulated);
        assertThat(real).as(version).isCloseTo(simulated, within(5.0));
    }

    private static App shop() {
        return App.of(RetryStormApplication.class).load("lesson18/application.properties")
            .set("server.tomcat.threads.min-spare", 1).web();
    }

    private static RateLimiter limiter() {
        return limited.getBean(RateLimiterRegistry.class).rateLimiter("shop");
    }

    private static URI url(ApplicationContext app) {
        return URI.create("http://127.0.0.1:" + App.port(app));
    }
}
