package outage.lesson23;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;

/** An event that Kafka has not acknowledged yet. */
@Entity
public class OutboxEvent {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private Long id;
    private long orderId;

    public static OutboxEvent of(Order order) {
        OutboxEvent event = new OutboxEvent();
        event.orderId = order.getId();
        return event;
    }

    public String getKey() {
        return Long.toString(orderId);
    }

    public Ordered getPayload() {
        return new Ordered(orderId);
    }
}
