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
        // Failed evictions are also only logged, so stale
        // entries remain until their TTL expires.
        return new LoggingCacheErrorHandler();
    }
    // end snippet
}
