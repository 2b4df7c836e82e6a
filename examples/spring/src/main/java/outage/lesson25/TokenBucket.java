package outage.lesson25;

import java.util.List;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.stereotype.Component;

/** Fixed: Redis runs a script atomically, and with its own clock, so the servers' clocks do not matter. */
@Component
public class TokenBucket {
    private final StringRedisTemplate redis;

    TokenBucket(StringRedisTemplate redis) {
        this.redis = redis;
    }

    // snippet: 25.1
    private static final RedisScript<Boolean> LUA = RedisScript.of("""
        local size, rate = tonumber(ARGV[1]), tonumber(ARGV[2])
        local time = redis.call('TIME')
        local now = time[1] + time[2] / 1e6
        local old = redis.call('HMGET', KEYS[1], 'tokens', 'at')
        local refill = math.max(0, now - (old[2] or now)) * rate
        local tokens = math.min(size, (old[1] or size) + refill)
        if tokens < 1 then return false end
        redis.call('HSET', KEYS[1], 'tokens', tokens - 1, 'at', now)
        redis.call('EXPIRE', KEYS[1], math.ceil(size / rate))
        return true""", Boolean.class);

    public boolean tryAcquire(long userId) {
        List<String> keys = List.of("bucket:" + userId);
        try {
            return redis.execute(LUA, keys, "100", "10");
        } catch (DataAccessException redisIsDown) {
            return true;  // Fail open: allow the request.
        }
    }
    // end snippet
}
