package outage.tradeoffs;

import com.zaxxer.hikari.HikariDataSource;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Profile;
import org.springframework.messaging.handler.annotation.DestinationVariable;
import org.springframework.messaging.handler.annotation.MessageMapping;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;
import outage.lesson09.CompressionConfig;
import outage.lesson09.StompThreads;

/** A chat with STOMP and the simple broker. It saves each message with JPA, and then sends it to the room. */
@EnableAutoConfiguration
@EnableWebSocketMessageBroker
@Import({CompressionConfig.class, StompThreads.class, StompChat.LargeCache.class, StompChat.Rooms.class})
public class StompChat implements WebSocketMessageBrokerConfigurer {
    private static final LongAdder SAVES = new LongAdder();
    private static final LongAdder SAVE_NANOS = new LongAdder();

    public static void main(String[] arguments) {
        ApplicationContext context = SpringApplication.run(StompChat.class, arguments);
        var inbound = context.getBean("clientInboundChannelExecutor", ThreadPoolTaskExecutor.class);
        var pool = context.getBean(HikariDataSource.class).getHikariPoolMXBean();
        EchoConsole.run(Map.of("threads", inbound::getCorePoolSize, "queued", inbound::getQueueSize,
            "pending", pool::getThreadsAwaitingConnection, "saves", SAVES::sum, "save-nanos", SAVE_NANOS::sum));
    }

    @Override
    public void registerStompEndpoints(StompEndpointRegistry registry) {
        registry.addEndpoint("/chat").setAllowedOriginPatterns("*");
    }

    @Override
    public void configureMessageBroker(MessageBrokerRegistry registry) {
        registry.setApplicationDestinationPrefixes("/app");
        registry.enableSimpleBroker("/topic");
    }

    public record Line(String text) {
    }

    /** The table's row with more threads also caches more rooms. */
    @Profile("stomp-threads")
    static class LargeCache implements WebSocketMessageBrokerConfigurer {
        @Override
        public void configureMessageBroker(MessageBrokerRegistry registry) {
            registry.setCacheLimit(200_000);
        }
    }

    @RestController
    static class Rooms {
        private final ChatMessages messages;
        private final SimpMessagingTemplate template;

        Rooms(ChatMessages messages, SimpMessagingTemplate template) {
            this.messages = messages;
            this.template = template;
        }

        @MessageMapping("/save/{room}")
        void saveAndSend(@DestinationVariable("room") String room, Line line) {
            long start = System.nanoTime();
            messages.save(new ChatMessage(room, line.text()));
            SAVE_NANOS.add(System.nanoTime() - start);
            SAVES.increment();
            send(room, line);
        }

        @MessageMapping("/send/{room}")
        void send(@DestinationVariable("room") String room, Line line) {
            template.convertAndSend("/topic/rooms/" + room, line);
        }

        @GetMapping("/health")
        String health() {
            return "ok";
        }
    }
}
