package chat;

import jakarta.annotation.*;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.*;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.listener.*;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.scheduling.annotation.*;

@Configuration
@EnableScheduling
public class RoomBus {
    private final StringRedisTemplate redis;
    private final SimpMessagingTemplate local;
    // By default, each message gets a thread and may overtake.
    private final ExecutorService thread =
        Executors.newSingleThreadExecutor();
    private boolean subscribed;

    RoomBus(StringRedisTemplate redis,
            SimpMessagingTemplate local) {
        this.redis = redis;
        this.local = local;
    }

    // Call this instead of @SendTo or convertAndSend("/topic/...").
    public void publish(long room, String json) {
        redis.convertAndSend("chat", room + " " + json);
    }

    // As a bean, the container would abort the app's start while Redis
    // is down. After one success, Lettuce resubscribes by itself.
    @PostConstruct
    @Scheduled(fixedDelay = 2000)
    void subscribe() {
        if (subscribed) return;
        var container = new RedisMessageListenerContainer();
        container.setConnectionFactory(redis.getConnectionFactory());
        container.setTaskExecutor(thread);
        container.addMessageListener((message, pattern) -> deliver(
            new String(message.getBody(), StandardCharsets.UTF_8)),
            new ChannelTopic("chat"));
        container.afterPropertiesSet();

        try {
            container.start();
            subscribed = true;
        } catch (RuntimeException error) {
            LoggerFactory.getLogger(RoomBus.class)
                .warn("Not subscribed yet: {}", error.toString());
            container.stop();
        }
    }

    void deliver(String message) {
        String[] parts = message.split(" ", 2);
        local.convertAndSend("/topic/rooms/" + parts[0], parts[1]);
    }

    @PreDestroy
    void close() {
        thread.shutdown();
    }
}
