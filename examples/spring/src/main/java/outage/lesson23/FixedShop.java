package outage.lesson23;

import java.util.concurrent.TimeUnit;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Fixed: each event waits in MySQL until Kafka has acknowledged it. */
@Service
public class FixedShop {
    private final Orders orders;
    private final Outbox outbox;
    private final KafkaTemplate<String, Ordered> kafkaTemplate;

    FixedShop(Orders orders, Outbox outbox, KafkaTemplate<String, Ordered> kafkaTemplate) {
        this.orders = orders;
        this.outbox = outbox;
        this.kafkaTemplate = kafkaTemplate;
    }

    // real: outbox.save(event)
    // snippet: 23.2
    @Transactional
    public void place(Order order) {
        orders.save(order);
        outbox.save(OutboxEvent.of(order));
    }

    @Scheduled(fixedDelay = 500)  // needs @EnableScheduling
    public void relay() throws Exception {
        for (OutboxEvent e : outbox.findTop100ByOrderByIdAsc()) {
            kafkaTemplate.send("orders", e.getKey(), e.getPayload())
                .get(10, TimeUnit.SECONDS);
            outbox.delete(e);  // only after the ack
        }
    }
    // end snippet
}
