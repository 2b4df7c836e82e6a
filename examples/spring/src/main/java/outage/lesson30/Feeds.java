package outage.lesson30;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.data.redis.core.RedisCallback;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.stereotype.Service;

/** Feeds hold only the IDs of posts. Ordinary posts are pushed, and those of celebrities are pulled. */
@Service
public class Feeds {
    private final StringRedisTemplate redis;

    public Feeds(StringRedisTemplate redis) {
        this.redis = redis;
    }

    public void publish(long author, boolean celebrity, long id, List<Long> fans) {
        redis.opsForZSet().add("by:" + author, "" + id, id);
        // real: if (!celebrity) push(id, fans)
        if (!celebrity) push(id, fans);
    }

    // snippet: 30.1
    public void push(long id, List<Long> fans) {
        redis.executePipelined((RedisCallback<?>) raw -> {
            var c = raw.zSetCommands();
            for (long fan : fans) {
                byte[] key = ("feed:" + fan).getBytes();
                c.zAdd(key, id, ("" + id).getBytes());
                // This keeps the newest 500.
                c.zRemRange(key, 0, -501);
            }
            return null;
        });
    }
    // end snippet

    // snippet: 30.2
    public List<String> read(long user, List<Long> celebrities) {
        var keys = Stream.concat(newest("feed:" + user),
                pull(celebrities))
            .distinct().sorted(Comparator.reverseOrder())
            .limit(20).map(id -> "post:" + id).toList();
        // A deleted post is null. In a cache, load misses first.
        return redis.opsForValue().multiGet(keys).stream()
            .filter(Objects::nonNull).toList();
    }
    // end snippet

    // real: pull(followedAuthors)
    Stream<Long> pull(List<Long> followedAuthors) {
        return followedAuthors.stream().flatMap(author -> newest("by:" + author));
    }

    private Stream<Long> newest(String key) {
        return redis.opsForZSet().reverseRange(key, 0, 19).stream().map(Long::valueOf);
    }
}
