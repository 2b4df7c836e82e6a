package app;

import io.lettuce.core.RedisClient;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/** Sends every message through Redis Pub/Sub, so that a room can have members on several servers. */
@Component
public class RedisBridge {
    RedisBridge(ChatRooms rooms, @Value("${redis}") String url) {
        var local = rooms.publisher;
        var redis = RedisClient.create(url);
        var subscriber = redis.connectPubSub();
        subscriber.addListener(new RedisPubSubAdapter<>() {
            @Override
            public void message(String pattern, String room, String text) {
                local.accept(room, text);
            }
        });
        subscriber.sync().psubscribe("*");
        rooms.publisher = redis.connect().sync()::publish;
    }
}
