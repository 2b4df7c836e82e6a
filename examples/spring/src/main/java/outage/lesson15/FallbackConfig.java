package outage.lesson15;

import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.interceptor.LoggingCacheErrorHandler;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;

/** Fixed: when Redis fails, requests go to the database. The profile "broken" shows Spring's default. */
@Configuration
@Profile("!broken")
class FallbackConfig implements CachingConfigurer {
    // snippet: 15.3
    // In a CachingConfigurer. By default, @Cacheable throws.
    // Before Boot 3.4, sync = true bypasses this handler.
    @Override public CacheErrorHandler errorHandler() {
        // A failed eviction leaves a stale entry until its TTL ends.
        // Boot 4 logs it only with immediateWrites() (lesson 22).
        return new LoggingCacheErrorHandler();
    }
    // end snippet
}
