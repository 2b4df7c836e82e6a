package chat;

import org.slf4j.LoggerFactory;
import org.springframework.messaging.converter.*;
import org.springframework.messaging.handler.annotation.*;
import org.springframework.messaging.simp.annotation.SendToUser;
import org.springframework.stereotype.Controller;
import tools.jackson.databind.ObjectMapper;

@Controller
public class SendController {
    record Rejection(String clientId, String error) {}

    private final RoomLog roomLog;
    private final RoomBus bus;
    private final ObjectMapper json;

    SendController(RoomLog roomLog, RoomBus bus, ObjectMapper json) {
        this.roomLog = roomLog;
        this.bus = bus;
        this.json = json;
    }

    // Publish the entry, and acknowledge it, only after the commit.
    @MessageMapping("/rooms/{room}")
    @SendToUser(destinations = "/topic/acks", broadcast = false)
    Object send(@DestinationVariable long room, Draft draft) {
        // Without a reply, the client would resend this draft forever.
        if (!draft.isValid())
            return new Rejection(draft.clientId(), "empty or too long");

        // A resend returns the first entry, which is published again.
        var entry = roomLog.store(room, draft.clientId(),
            draft.sender(), draft.text());
        try {
            bus.publish(room, json.valueToTree(entry).toString());
        } catch (RuntimeException error) {
            // The entry is stored, so clients will fetch it as a gap.
            LoggerFactory.getLogger(SendController.class)
                .warn("Not published: {}", error.toString());
        }
        return entry;
    }

    @MessageExceptionHandler(MessageConversionException.class)
    @SendToUser(destinations = "/topic/acks", broadcast = false)
    Rejection rejectUnreadable() {
        return new Rejection(null, "not a draft");
    }
}
