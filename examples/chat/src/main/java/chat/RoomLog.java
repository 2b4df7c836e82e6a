package chat;

import java.util.*;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

@Repository
public class RoomLog {
    public record Entry(long seq, String clientId, String sender,
                        String text) {}

    private final JdbcClient jdbc;

    RoomLog(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    // Call this outside any transaction. If a host died inside one,
    // MySQL would keep its locks, and block the room, for hours.
    public Entry store(long room, String clientId, String sender,
                       String text) {
        for (int tries = 1; ; tries++) {
            long seq = lastSeq(room) + 1;
            try {
                jdbc.sql("INSERT INTO room_log"
                    + " (room, seq, client_id, sender, text)"
                    + " VALUES (?, ?, ?, ?, ?)")
                    .params(room, seq, clientId, sender, text).update();
                return new Entry(seq, clientId, sender, text);
            } catch (DuplicateKeyException taken) {
                // This is a resend, or another message took the number.
                var first = find(room, clientId);
                if (first.isPresent()) return first.get();
                if (tries == 100) throw taken;
            }
        }
    }

    // This sees only committed rows, so 8 always follows 7.
    // AUTO_INCREMENT could commit 8 first, and a reader would skip 7.
    private long lastSeq(long room) {
        return jdbc.sql("SELECT COALESCE(MAX(seq), 0) FROM room_log"
            + " WHERE room = ?").param(room).query(Long.class).single();
    }

    private Optional<Entry> find(long room, String clientId) {
        return jdbc.sql("SELECT * FROM room_log"
            + " WHERE room = ? AND client_id = ?")
            .params(room, clientId).query(Entry.class).optional();
    }

    public List<Entry> after(long room, long seq) {
        return jdbc.sql("SELECT * FROM room_log"
            + " WHERE room = ? AND seq > ? ORDER BY seq LIMIT 100")
            .params(room, seq).query(Entry.class).list();
    }
}
