package app;

import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.messaging.handler.annotation.DestinationVariable;
import org.springframework.messaging.handler.annotation.MessageMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Saves each message with the pasted RoomLog, and then publishes it with the pasted RoomBus. */
@RestController
public record StoredChat(RoomLog log, RoomBus bus, JdbcClient jdbc) {
    @MessageMapping("/rooms/{room}")
    void send(@DestinationVariable long room, String text) {
        RoomLog.Entry entry = log.store(room, UUID.randomUUID().toString(), text);
        bus.publish(room, "{\"seq\":%d,\"text\":\"%s\"}".formatted(entry.seq(), entry.text()));
    }

    @GetMapping("/stored")
    long countStored() {
        return jdbc.sql("SELECT COUNT(*) FROM room_log WHERE text LIKE 'message-%'").query(Long.class).single();
    }

    @GetMapping("/after")
    List<RoomLog.Entry> after(long room, long seq) {
        return log.after(room, seq);
    }
}
