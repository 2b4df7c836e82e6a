import java.util.List;
import java.util.concurrent.*;
import org.springframework.context.annotation.Configuration;
import org.springframework.messaging.SubscribableChannel;
import org.springframework.web.bind.annotation.*;
import org.springframework.web.socket.config.annotation.*;

@RestController
class Chat {
    private final BlockingQueue<String> relayed = new LinkedBlockingQueue<>();
    private final RoomLog roomLog;
    private final RoomBus bus;

    Chat(RoomLog roomLog, RoomBus bus, SubscribableChannel brokerChannel) {
        this.roomLog = roomLog;
        this.bus = bus;
        brokerChannel.subscribe(message -> relayed.add(new String((byte[]) message.getPayload())));
    }

    /** Returns the next message that the STOMP broker has received. */
    @GetMapping("/relayed")
    String takeRelayed() throws InterruptedException {
        return relayed.take();
    }

    @GetMapping("/after")
    List<RoomLog.Entry> after(long room, long seq) {
        return roomLog.after(room, seq);
    }

    @GetMapping("/send")
    void send(long room, String clientId, String text) {
        // paste: missed-messages id chat-unique-id 1
    }

    private void publish(long room, RoomLog.Entry entry) {
        bus.publish(room, "{\"seq\":%d,\"text\":\"%s\"}".formatted(entry.seq(), entry.text()));
    }
}

@Configuration
@EnableWebSocketMessageBroker
class StompConfig implements WebSocketMessageBrokerConfigurer {
    @Override
    public void registerStompEndpoints(StompEndpointRegistry registry) {
        registry.addEndpoint("/chat");
    }
}
