package outage.lesson15;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static outage.lesson15.CatalogApp.queries;
import static outage.support.Program.TIMEOUT;
import static outage.support.Program.unchecked;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import java.sql.Connection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import outage.support.Comparison;
import outage.support.Lab;
import outage.support.MySql;
import outage.support.Redis;

/** Twenty requests miss the same key. A table lock keeps the first query running until all of them have arrived. */
class StampedeTest {
    private static final int REQUESTS = 20;
    private static final Lab LAB = Lab.world("lesson15/stampede.lab");
    private static final MySql MYSQL = CatalogApp.newDatabase();
    private static final Redis REDIS = new Redis("save \"\"");
    private static final ConfigurableApplicationContext APP = CatalogApp.of(MYSQL, REDIS)
        // real: maximum-pool-size: 10
        .set("spring.datasource.hikari.maximum-pool-size", 10).start();
    private static final AtomicInteger LAST_ID = new AtomicInteger();

    // Each test has its own key, because Boot 4 may still be caching the previous test's product.
    private final long id = LAST_ID.incrementAndGet();
    private final AtomicInteger failed = new AtomicInteger();
    private List<Thread> threads;

    @AfterAll
    static void stop() {
        APP.close();
        REDIS.close();
    }

    @Test
    void everyMissRunsTheQuery() {
        long queries = rush(APP, () -> APP.getBean(Catalog.class).name(id), () -> waitingForMySql(APP) == REQUESTS);
        double lab = LAB.metric("plain", "db.statements");
        Comparison.record(15, "@Cacheable, 20 concurrent misses: queries", queries, lab);
        assertThat(queries).isEqualTo(REQUESTS).isEqualTo((long) lab);
    }

    @Test
    void singleFlightRunsItOnce() {
        long queries = rush(APP, () -> APP.getBean(SingleFlightCatalog.class).name(id),
            () -> waitingForMySql(APP) + waitingForLock() == REQUESTS);
        double lab = LAB.metric("single-flight", "db.statements");
        Comparison.record(15, "Single flight, 20 concurrent misses: queries", queries, lab);
        assertThat(queries).isOne().isEqualTo((long) lab);
        assertThat(failed).hasValue(0);
    }

    @Test
    void syncTakesNoLockWithTheDefaultCacheWriter() {
        Catalog catalog = APP.getBean(Catalog.class);
        long queries = rush(APP, () -> catalog.nameWithSync(id), () -> waitingForMySql(APP) == REQUESTS);
        assertThat(queries).isEqualTo(REQUESTS);
    }

    @Test
    void syncLocksTheWholeCacheWithALockingCacheWriter() {
        var writer = RedisCacheWriter.lockingRedisCacheWriter(APP.getBean(RedisConnectionFactory.class));
        // @Cacheable(sync = true) calls this method of the cache. The name of the lock does not include the key.
        var cache = RedisCacheManager.builder(writer).build().getCache("products");
        assertThat(cache.get(id, () -> REDIS.cli("KEYS", "*lock*"))).isEqualTo("products~lock");
    }

    @Test
    void aSmallerPoolOnlyMakesTheQueriesWait() {
        // real: maximum-pool-size: 2
        try (var app = CatalogApp.of(MYSQL, REDIS).set("spring.datasource.hikari.maximum-pool-size", 2).start()) {
            assertThat(rush(app, () -> app.getBean(Catalog.class).name(id),
                () -> pool(app).getThreadsAwaitingConnection() == REQUESTS - 2)).isEqualTo(REQUESTS);
        }
    }

    @Test
    void aPoolTimeoutFailsTheWaitingRequests() {
        // real: hikari.connection-timeout: 250
        try (var app = CatalogApp.of(MYSQL, REDIS).set("spring.datasource.hikari.connection-timeout", 250).start()) {
            assertThat(app.getBean(HikariDataSource.class).getConnectionTimeout()).isEqualTo(250);
            await().atMost(TIMEOUT).until(() -> pool(app).getIdleConnections() == 10);
            rush(app, () -> app.getBean(Catalog.class).name(id),
                () -> pool(app).getActiveConnections() + failed.get() == REQUESTS);
            double lab = LAB.metric("short-timeout", "users.failed");
            Comparison.record(15, "Pool of 10 with a 250 ms timeout, 20 misses: failed requests", failed.get(), lab);
            assertThat(failed).hasValue(10).hasValue((int) lab);
        }
    }

    /** Sends the requests, lets the queries finish once the condition holds, and returns the number of queries. */
    private long rush(ApplicationContext app, Runnable request, Callable<Boolean> allArrived) {
        threads = Stream.generate(() -> new Thread(request)).limit(REQUESTS).toList();
        return queries(app, () -> unchecked(() -> {
            try (Connection lock = MYSQL.connect()) {
                lock.createStatement().execute("lock tables product write");
                for (Thread thread : threads) {
                    thread.setUncaughtExceptionHandler((ignored, error) -> failed.incrementAndGet());
                    thread.start();
                }
                await().dontCatchUncaughtExceptions().atMost(TIMEOUT).until(allArrived);
            }
            for (Thread thread : threads) thread.join();
            return null;
        }));
    }

    private long waitingForLock() {
        return threads.stream().filter(thread -> thread.getState() == Thread.State.BLOCKED).count();
    }

    private static int waitingForMySql(ApplicationContext app) {
        return pool(app).getActiveConnections() + pool(app).getThreadsAwaitingConnection();
    }

    private static HikariPoolMXBean pool(ApplicationContext app) {
        return app.getBean(HikariDataSource.class).getHikariPoolMXBean();
    }
}
