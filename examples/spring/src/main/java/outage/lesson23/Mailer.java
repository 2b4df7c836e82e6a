package outage.lesson23;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** An idempotent consumer. The relay can publish an event twice, so each event ID is recorded with its work. */
@Service
public class Mailer {
    private final JdbcTemplate jdbc;

    Mailer(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @KafkaListener(topics = "orders", groupId = "mailer")
    @Transactional
    public void on(Ordered event) {
        if (jdbc.update("insert ignore into processed_event (id) values (?)", event.orderId()) == 0) return;
        jdbc.update("insert into email (order_id) values (?)", event.orderId());
    }
}
