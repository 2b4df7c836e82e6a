package outage.lesson22;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static outage.support.Program.TIMEOUT;

import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.interceptor.CacheErrorHandler;
import outage.support.Boot;
import outage.support.Redis;

/** What Boot 4 does without {@link ImmediateWritesConfig}. {@link EvictionTest} shows the behavior with it. */
class AsynchronousWritesTest {
    private final Redis redis = new Redis("save \"\"");
    private final CacheErrorHandler handler = mock(CacheErrorHandler.class);
    private final ApplicationContextRunner defaults = new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(Boot.REDIS, Boot.CACHE))
        .withUserConfiguration(Caching.class).withBean(Editor.class)
        .withBean(CachingConfigurer.class, () -> new CachingConfigurer() {
            @Override
            public CacheErrorHandler errorHandler() {
                return handler;
            }
        })
        .withPropertyValues("spring.cache.type=redis", "spring.data.redis.host=" + Redis.HOST,
            "spring.data.redis.port=" + redis.port());

    @AfterEach
    void stop() {
        redis.close();
    }

    @Test
    void aReadAfterTheEvictionCanBeStale() {
        defaults.run(app -> {
            Cache prices = app.getBean(CacheManager.class).getCache("prices");
            prices.putIfAbsent(1L, 10_000);
            // The eviction has its own connection. Pausing writes makes sure that the read overtakes it.
            redis.cli("CLIENT", "PAUSE", "" + TIMEOUT.toMillis(), "WRITE");
            app.getBean(Editor.class).evict(1);
            assertThat(prices.get(1L, Integer.class)).isEqualTo(10_000);

            redis.cli("CLIENT", "UNPAUSE");
            await().atMost(TIMEOUT).until(() -> prices.get(1L) == null);
        });
    }

    @Test
    void aFailedEvictionReachesTheHandlerOnlyWithImmediateWrites() {
        redis.cli("CONFIG", "SET", "min-replicas-to-write", "1");
        defaults.run(app -> {
            app.getBean(Editor.class).evict(1);
            await().atMost(TIMEOUT).until(() -> redis.info("errorstat_NOREPLICAS").equals("count=1"));
            await().during(Duration.ofMillis(300)).atMost(TIMEOUT).untilAsserted(() -> verifyNoInteractions(handler));
        });
        defaults.withUserConfiguration(ImmediateWritesConfig.class).run(app -> {
            app.getBean(Editor.class).evict(1);
            verify(handler).handleCacheEvictError(any(), any(), eq(1L));
        });
    }

    @EnableCaching
    static class Caching {
    }

    static class Editor {
        @CacheEvict("prices")
        public void evict(long id) {
        }
    }
}
