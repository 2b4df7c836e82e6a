package chat;

import com.fasterxml.jackson.databind.ObjectMapper;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.messaging.handler.annotation.*;
import org.springframework.messaging.simp.annotation.SendToUser;
import org.springframework.stereotype.Controller;

@Controller
public class SendController {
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
    RoomLog.Entry send(@DestinationVariable long room, Draft draft) {
        var entry = storeOnce(room, draft);
        try {
            bus.publish(room, json.valueToTree(entry).toString());
        } catch (RuntimeException error) {
            // The entry is stored, so clients will fetch it as a gap.
            LoggerFactory.getLogger(SendController.class)
                .warn("Not published: {}", error.toString());
        }
        return entry;
    }

    private RoomLog.Entry storeOnce(long room, Draft draft) {
        try {
            return roomLog.store(room, draft.clientId(),
                draft.sender(), draft.text());
        } catch (DuplicateKeyException resend) {
            // The first attempt was stored, but perhaps not published.
            return roomLog.find(room, draft.clientId());
        }
    }
}
