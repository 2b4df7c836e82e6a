package outage.lesson22;

import org.springframework.boot.cache.autoconfigure.RedisCacheManagerBuilderCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/** Since Spring Data Redis 4.0, the default cache writer sends puts and evictions without waiting for the reply. */
@Configuration
class ImmediateWritesConfig {
    // snippet: 22.3
    // Boot 3 always waits. Boot 4 returns before the delete, so the
    // next read can be stale, and a failure is never reported.
    @Bean
    RedisCacheManagerBuilderCustomizer waitForRedis(
            RedisConnectionFactory redis) {
        return builder -> builder.cacheWriter(
            RedisCacheWriter.create(redis, c -> c.immediateWrites()));
    }
    // end snippet
}
