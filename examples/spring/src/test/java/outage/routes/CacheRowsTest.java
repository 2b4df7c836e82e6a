package outage.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static outage.routes.Steps.lab;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import outage.support.App;
import outage.support.Boot;
import outage.support.Program;
import outage.support.Redis;

/** Compares Spring's cache annotations on Redis with their steps. */
class CacheRowsTest {
    private static final String CACHEABLE = "v = get redis coupons:1 %s; if v != nil return; "
        + "v = select coupons 1 time=100ms; set redis coupons:1 = v";

    private static Redis redis;
    private static ConfigurableApplicationContext context;
    private static Methods methods;

    private final AtomicInteger loads = new AtomicInteger();

    @EnableAutoConfiguration
    @EnableCaching
    static class Application {
    }

    @BeforeAll
    static void start() {
        redis = new Redis();
        context = App.of(Application.class, Methods.class, Boot.ImmediateCacheWrites.class).with(redis).start();
        methods = context.getBean(Methods.class);
    }

    @AfterAll
    static void stop() {
        context.close();
        redis.close();
    }

    @BeforeEach
    void clear() {
        redis.cli("FLUSHALL");
    }

    // routes row: `@Cacheable`
    @Test
    void concurrentMissesAllLoadAndALaterCallHits() {
        CountDownLatch loading = new CountDownLatch(5);
        assertThat(Race.together(5, () -> methods.cacheable(1, () -> load(loading)))).isEmpty();
        methods.cacheable(1, loads::incrementAndGet);
        Steps steps = new Steps().send(2, 5, "r", CACHEABLE.formatted("")).with("at 3s rush r-users 1 within 1ms");
        assertThat(steps.run("5s").metric("r.statements")).isEqualTo(5).isEqualTo(loads.get());
    }

    // routes row: `@Cacheable(sync = true)`
    @Test
    void syncTakesNoLockWithTheDefaultWriter() {
        CountDownLatch loading = new CountDownLatch(5);
        assertThat(Race.together(5, () -> methods.cacheableSync(1, () -> load(loading)))).isEmpty();
        assertThat(lab(5, CACHEABLE.formatted("")).metric("r.statements")).isEqualTo(5).isEqualTo(loads.get());
    }

    /** {@code @Cacheable(sync = true)} calls this method of the cache. */
    @Test
    void syncLocksTheWholeCacheWithTheLockingWriter() {
        var writer = RedisCacheWriter.lockingRedisCacheWriter(context.getBean(RedisConnectionFactory.class));
        Cache cache = RedisCacheManager.builder(writer).build().getCache("coupons");
        AtomicInteger keys = new AtomicInteger();
        long start = System.nanoTime();
        assertThat(Race.together(4, () -> cache.get(keys.incrementAndGet(), () -> {
            assertThat(loads.incrementAndGet()).as("loads in progress").isOne();
            Race.work(200);
            return loads.decrementAndGet();
        }))).isEmpty();
        assertThat(System.nanoTime() - start).isGreaterThan(800_000_000);
        assertThat(lab(4, "v = get redis coupons:key; if v != nil return; lock coupons in redis poll=50ms; "
            + "v = select coupons key time=200ms; set redis coupons:key = v").metric("r.latency_max"))
            .isGreaterThan(800_000_000);
    }

    // routes row: Your own lock per key around a cache miss
    @Test
    void aLockPerKeyLoadsOnce() {
        Map<Long, Object> locks = new ConcurrentHashMap<>();
        CountDownLatch arrived = new CountDownLatch(5);
        assertThat(Race.together(5, () -> {
            arrived.countDown();
            synchronized (locks.computeIfAbsent(1L, key -> new Object())) {
                methods.cacheable(1, () -> {
                    Race.waitFor(arrived);
                    loads.incrementAndGet();
                });
            }
        })).isEmpty();
        assertThat(lab(5, CACHEABLE.formatted("sync=yes")).metric("r.statements")).isOne().isEqualTo(loads.get());
    }

    /** Boot 4 writes the value in the background by default, so the lock is released before Redis has the value. */
    @Test
    void aLockPerKeyNeedsImmediateWritesOnBoot4() {
        try (var defaults = App.of(Application.class, Methods.class).with(redis).start()) {
            Methods cached = defaults.getBean(Methods.class);
            cached.cacheable(2, () -> { });
            await().atMost(Program.TIMEOUT).until(() -> keys() == 1);
            Object lock = new Object();
            redis.cli("CLIENT", "PAUSE", "3000", "WRITE");
            assertThat(Race.together(5, () -> {
                synchronized (lock) {
                    cached.cacheable(1, loads::incrementAndGet);
                }
            })).isEmpty();
            assertThat(loads).hasValue(Boot.isVersion4() ? 5 : 1);
            await().atMost(Program.TIMEOUT).until(() -> keys() == 2);
        }
    }

    // routes row: `@CacheEvict`
    @Test
    void theKeyIsDeletedAfterTheMethodUnlessItThrows() {
        methods.cacheable(1, loads::incrementAndGet);
        Steps steps = new Steps().send(2, 1, "fill", CACHEABLE.formatted(""))
            .send(3, 1, "failing", "throw failure; delete redis coupons:1")
            .send(4, 1, "slow", "sleep 2s; delete redis coupons:1");
        assertThatThrownBy(() -> methods.evict(1, () -> {
            throw new IllegalStateException();
        })).isInstanceOf(IllegalStateException.class);
        methods.evict(1, () -> assertThat(keys()).isOne().isEqualTo(steps.run("5s").metric("redis.keys")));
        assertThat(keys()).isZero().isEqualTo(steps.run("7s").metric("redis.keys"));
    }

    private void load(CountDownLatch loading) {
        loads.incrementAndGet();
        Race.meet(loading);
    }

    private static double keys() {
        return Double.parseDouble(redis.cli("DBSIZE"));
    }
}
