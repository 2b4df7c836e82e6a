package chat;

import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

@Repository
public class RoomLog {
    public record Entry(long seq, String clientId, String sender,
                        String text) {}

    private final JdbcClient jdbc;

    RoomLog(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    // The room's counter stays locked until the commit. AUTO_INCREMENT
    // could commit 8 before 7, and a reader would then skip 7.
    @Transactional
    public Entry store(long room, String clientId, String sender,
                       String text) {
        jdbc.sql("INSERT INTO room_seq VALUES (?, 1)"
            + " ON DUPLICATE KEY UPDATE seq = seq + 1")
            .param(room).update();
        long seq = jdbc.sql("SELECT seq FROM room_seq WHERE room = ?")
            .param(room).query(Long.class).single();
        jdbc.sql("INSERT INTO room_log"
            + " (room, seq, client_id, sender, text)"
            + " VALUES (?, ?, ?, ?, ?)")
            .params(room, seq, clientId, sender, text).update();
        return new Entry(seq, clientId, sender, text);
    }

    public Entry find(long room, String clientId) {
        return jdbc.sql("SELECT * FROM room_log"
            + " WHERE room = ? AND client_id = ?")
            .params(room, clientId).query(Entry.class).single();
    }

    public List<Entry> after(long room, long seq) {
        return jdbc.sql("SELECT * FROM room_log"
            + " WHERE room = ? AND seq > ? ORDER BY seq LIMIT 100")
            .params(room, seq).query(Entry.class).list();
    }
}
