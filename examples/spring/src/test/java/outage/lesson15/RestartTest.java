package outage.lesson15;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static outage.lesson15.CatalogApp.PRODUCTS;
import static outage.lesson15.CatalogApp.queries;
import static outage.support.Program.TIMEOUT;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.lettuce.core.api.async.RedisAsyncCommands;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.interceptor.LoggingCacheErrorHandler;
import org.springframework.context.ApplicationContext;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.data.redis.RedisConnectionFailureException;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import outage.support.App;
import outage.support.Boot;
import outage.support.Comparison;
import outage.support.Lab;
import outage.support.MySql;
import outage.support.Redis;
import outage.support.Relay;

class RestartTest {
    private static final MySql MYSQL = CatalogApp.newDatabase();

    private final Redis redis = new Redis("save \"\"", "appendonly no");

    @AfterEach
    void stop() {
        redis.close();
    }

    @Test
    void afterARestartEveryProductIsReadFromTheDatabaseOnce() {
        try (var app = CatalogApp.of(MYSQL, redis).start()) {
            assertThat(client(app).getCommandTimeout()).hasSeconds(60);
            Runnable readAll = () -> {
                LongStream.rangeClosed(1, PRODUCTS).forEach(app.getBean(Catalog.class)::name);
                // Boot 4 fills the cache in the background.
                await().atMost(TIMEOUT).until(() -> redis.cli("DBSIZE").equals("" + PRODUCTS));
            };
            readAll.run();
            assertThat(queries(app, readAll)).isZero();

            redis.kill();
            redis.start();

            long queries = queries(app, readAll) + queries(app, readAll);
            double lab = Lab.world("lesson15/restart.lab").metric("db.statements");
            Comparison.record(15, "Redis restarts empty, 100 products: queries", queries, lab);
            assertThat(queries).isEqualTo(PRODUCTS).isEqualTo((long) lab);
        }
    }

    @Test
    void withoutTheHandlerRequestsFailWhileRedisIsDown() {
        try (var app = CatalogApp.of(MYSQL, redis).load("lesson15/application.yml")
            .set("spring.profiles.active", "broken").start()) {
            Catalog catalog = awaitCached(app);
            redis.kill();
            awaitDisconnected(app);
            assertThatThrownBy(() -> catalog.name(1)).isInstanceOf(QueryTimeoutException.class);
        }
    }

    @Test
    void withTheHandlerRequestsWaitForTheTimeoutsAndThenSucceed() {
        try (var app = App.of(Lesson15Application.class, Editor.class).with(MYSQL).with(redis)
            .load("lesson15/application.yml").start()) {
            assertThat(client(app).getCommandTimeout()).hasMillis(500);
            assertThat(client(app).getClientOptions().orElseThrow().getSocketOptions().getConnectTimeout())
                .hasMillis(500);
            Catalog catalog = awaitCached(app);
            redis.cli("SAVE");
            redis.kill();
            awaitDisconnected(app);

            // Lettuce buffers commands while it reconnects, so each one times out. Boot 4 waits only for the GET.
            int timeouts = Boot.isVersion4() ? 1 : 2;
            long start = System.nanoTime();
            assertThat(captureWarnings(() -> assertThat(catalog.name(1)).isEqualTo("Product 1"))).hasSize(timeouts);
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(450L * timeouts));

            // The eviction fails without an exception, so Redis returns from its snapshot with the entry.
            assertThat(captureWarnings(() -> app.getBean(Editor.class).evict(1))).hasSize(Boot.isVersion4() ? 0 : 1);
            // This read lasts until the eviction that Boot 4 has left in the background has timed out as well.
            assertThat(catalog.nameWithSync(2)).isEqualTo("Product 2");
            redis.start();
            await().atMost(TIMEOUT).until(() -> queries(app, () -> catalog.name(3)) == 0);
            assertThat(redis.cli("EXISTS", "products::1")).isEqualTo("1");
        }
    }

    @Test
    void threadsConnectOneAtATimeIfRedisHangsFromTheStart() {
        try (Relay relay = new Relay(redis.port());
             var app = CatalogApp.of(MYSQL, redis).set("spring.data.redis.port", relay.port())
                 .load("lesson15/application.yml").start()) {
            relay.silence();
            var template = app.getBean(StringRedisTemplate.class);
            long start = System.nanoTime();
            var reads = Stream.generate(() -> CompletableFuture.supplyAsync(
                () -> catchThrowable(() -> template.hasKey("products::1")), task -> new Thread(task).start()))
                .limit(3).toList();
            assertThat(reads).extracting(CompletableFuture::join)
                .hasOnlyElementsOfType(RedisConnectionFailureException.class);
            assertThat(relay.accepted()).isEqualTo(3);
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(3 * 450));
        }
    }

    /** Returns what the LoggingCacheErrorHandler logs during the request. */
    private static List<ILoggingEvent> captureWarnings(Runnable request) {
        Logger logger = (Logger) LoggerFactory.getLogger(LoggingCacheErrorHandler.class);
        ListAppender<ILoggingEvent> warnings = new ListAppender<>();
        warnings.start();
        logger.addAppender(warnings);
        request.run();
        logger.detachAppender(warnings);
        return warnings.list;
    }

    private Catalog awaitCached(ApplicationContext app) {
        Catalog catalog = app.getBean(Catalog.class);
        await().atMost(TIMEOUT).ignoreExceptions()
            .until(() -> catalog.name(1) != null && redis.cli("EXISTS", "products::1").equals("1"));
        return catalog;
    }

    /** A command that is sent before Lettuce notices the closed connection can fail in another way. */
    private static void awaitDisconnected(ApplicationContext app) {
        try (var connection = app.getBean(LettuceConnectionFactory.class).getConnection()) {
            var commands = (RedisAsyncCommands<?, ?>) connection.getNativeConnection();
            await().atMost(TIMEOUT).until(() -> !commands.getStatefulConnection().isOpen());
        }
    }

    private static LettuceClientConfiguration client(ApplicationContext app) {
        return app.getBean(LettuceConnectionFactory.class).getClientConfiguration();
    }

    static class Editor {
        @CacheEvict("products")
        public void evict(long id) {
        }
    }
}
