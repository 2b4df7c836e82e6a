package chat;

import java.util.List;
import org.springframework.web.bind.annotation.*;

@RestController
public class HistoryController {
    private final RoomLog roomLog;

    HistoryController(RoomLog roomLog) {
        this.roomLog = roomLog;
    }

    // Serve this from the primary, and only to members of the room.
    @GetMapping("/rooms/{room}/messages")
    List<RoomLog.Entry> messages(@PathVariable long room,
                                 @RequestParam long after) {
        return roomLog.after(room, after);
    }
}
