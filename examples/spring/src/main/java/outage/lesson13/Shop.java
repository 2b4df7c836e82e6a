package outage.lesson13;

import java.util.concurrent.CompletableFuture;
import org.springframework.amqp.AmqpException;
import org.springframework.amqp.rabbit.connection.CorrelationData;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.stereotype.Service;

/** Publishes orders to RabbitMQ. Spring marks every message as persistent by default. */
@Service
public class Shop {
    private final RabbitTemplate rabbit;

    Shop(RabbitTemplate rabbit) {
        this.rabbit = rabbit;
    }

    /** Broken: this returns as soon as the order has been written to the socket. */
    public void publish(String queue, String order) {
        rabbit.convertAndSend(queue, order);
    }

    /** Fixed: the result completes when the order is on disk. If it fails or times out, send the order again. */
    public CompletableFuture<Void> publishConfirmed(String queue, String order) {
        CorrelationData correlation = new CorrelationData();
        rabbit.convertAndSend(queue, (Object) order, correlation);
        return correlation.getFuture().thenAccept(confirm -> {
            if (!confirm.isAck()) {
                throw new AmqpException("Order " + order + " was not confirmed: " + confirm.getReason());
            }
        });
    }
}
