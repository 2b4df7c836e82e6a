package outage.lesson25;

import java.time.Duration;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Broken: requests that arrive between the GET and the SET read the same count. */
public class RacyLimiter {
    private final StringRedisTemplate redis;

    RacyLimiter(StringRedisTemplate redis) {
        this.redis = redis;
    }

    public boolean tryAcquire(long userId) {
        String key = "quota:" + userId;
        int count = read(key);
        if (count >= 100) return false;
        redis.opsForValue().set(key, String.valueOf(count + 1), Duration.ofSeconds(10));
        return true;
    }

    int read(String key) {
        String count = redis.opsForValue().get(key);
        return count == null ? 0 : Integer.parseInt(count);
    }
}
