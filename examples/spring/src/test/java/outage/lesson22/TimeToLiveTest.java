package outage.lesson22;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static outage.support.Program.TIMEOUT;

import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import outage.support.Boot;
import outage.support.Redis;

/** Shows when spring.cache.redis.time-to-live and the customizer take effect. */
class TimeToLiveTest {
    private static final long NEVER = -1;
    private static final Redis REDIS = new Redis("save \"\"");

    private final ApplicationContextRunner defaults = new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(Boot.REDIS, Boot.CACHE))
        .withUserConfiguration(Caching.class, TransactionAwareConfig.class)
        .withPropertyValues("spring.cache.type=redis", "spring.data.redis.host=" + Redis.HOST,
            "spring.data.redis.port=" + REDIS.port());
    // real: time-to-live: 5s
    private final ApplicationContextRunner fiveSeconds =
        defaults.withPropertyValues("spring.cache.redis.time-to-live=5s");

    @AfterAll
    static void stop() {
        REDIS.close();
    }

    @Test
    void byDefaultEntriesNeverExpire() {
        defaults.run(app -> assertThat(cacheAndGetTtl(app)).isEqualTo(NEVER));
    }

    @Test
    void thePropertySetsTheTimeToLive() {
        fiveSeconds.run(app -> assertThat(cacheAndGetTtl(app)).isBetween(1L, 5000L));
        // real: time-to-live: 100ms
        defaults.withPropertyValues("spring.cache.redis.time-to-live=100ms").run(app -> {
            assertThat(cacheAndGetTtl(app)).isNotEqualTo(NEVER).isLessThanOrEqualTo(100);
            await().atMost(TIMEOUT).until(() -> REDIS.cli("EXISTS", "prices::1").equals("0"));
        });
    }

    @Test
    void yourOwnCacheManagerIgnoresThePropertyAndTheCustomizer() {
        fiveSeconds.withUserConfiguration(OwnManager.class).run(app -> {
            assertThat(cacheAndGetTtl(app)).isEqualTo(NEVER);
            assertThat(app.getBean(RedisCacheManager.class).isTransactionAware()).isFalse();
        });
    }

    @Test
    void yourOwnCacheManagerCanSetBoth() {
        defaults.withUserConfiguration(FixedManager.class).run(app -> {
            assertThat(cacheAndGetTtl(app)).isBetween(1L, 60_000L);
            assertThat(app.getBean(RedisCacheManager.class).isTransactionAware()).isTrue();
        });
    }

    @Test
    void yourOwnCacheConfigurationIgnoresOnlyTheProperty() {
        RedisCacheConfiguration own = RedisCacheConfiguration.defaultCacheConfig();
        fiveSeconds.withBean(RedisCacheConfiguration.class, () -> own).run(app -> {
            assertThat(cacheAndGetTtl(app)).isEqualTo(NEVER);
            assertThat(app.getBean(RedisCacheManager.class).isTransactionAware()).isTrue();
        });
    }

    /** Returns the time to live that Redis reports, in milliseconds. */
    private static long cacheAndGetTtl(ApplicationContext app) {
        REDIS.cli("FLUSHALL");
        // Unlike put, putIfAbsent waits for Redis on Boot 4 too.
        app.getBean(CacheManager.class).getCache("prices").putIfAbsent(1, 10_000);
        return Long.parseLong(REDIS.cli("PTTL", "prices::1"));
    }

    @EnableCaching
    static class Caching {
    }

    static class OwnManager {
        @Bean
        RedisCacheManager cacheManager(RedisConnectionFactory redis) {
            return RedisCacheManager.create(redis);
        }
    }

    static class FixedManager {
        @Bean
        RedisCacheManager cacheManager(RedisConnectionFactory redis) {
            return RedisCacheManager.builder(redis).transactionAware()
                .cacheDefaults(RedisCacheConfiguration.defaultCacheConfig().entryTtl(Duration.ofSeconds(60))).build();
        }
    }
}
