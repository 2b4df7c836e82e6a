package outage.lesson05;

import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.stereotype.Service;

/** Writes orders to Redis. Only the properties decide whether this code survives a failover. */
@Service
public class Orders {
    private final StringRedisTemplate redis;

    Orders(StringRedisTemplate redis) {
        this.redis = redis;
    }

    public void place(String id) {
        redis.opsForSet().add("orders", id);
    }
}
