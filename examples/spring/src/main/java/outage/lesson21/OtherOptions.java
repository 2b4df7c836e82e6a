package outage.lesson21;

import java.time.Duration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;

/** The other options of the lesson's Fix step. Each of them fails if the server crashes at the wrong moment. */
@Service
public class OtherOptions {
    private final PaymentRepository payments;
    private final CardClient cardClient;
    private final StringRedisTemplate redis;
    private final ApplicationEventPublisher events;

    OtherOptions(PaymentRepository payments, CardClient cardClient, StringRedisTemplate redis,
            ApplicationEventPublisher events) {
        this.payments = payments;
        this.cardClient = cardClient;
        this.redis = redis;
        this.events = events;
    }

    /** The unique key stops a concurrent retry, but a rollback removes the key and leaves the charge. */
    @Transactional
    public void uniqueKeyFirst(String requestId, Order order) {
        payments.save(new Payment(requestId, order));
        cardClient.charge(order);
    }

    /** No isolation level covers the card company. */
    // real: isolation = SERIALIZABLE
    @Transactional(isolation = Isolation.SERIALIZABLE)
    public void serializable(String requestId, Order order) {
        uniqueKeyFirst(requestId, order);
    }

    /** The Redis key survives a rollback, so the retry reports success for a payment that was never recorded. */
    @Transactional
    public void redisKeyFirst(String requestId, Order order) {
        // Redis receives SET paying:42 1 NX EX 600 for the request ID 42.
        if (redis.opsForValue().setIfAbsent("paying:" + requestId, "1", Duration.ofSeconds(600))) {
            uniqueKeyFirst(requestId, order);
        }
    }

    /** A crash just after the commit would leave a payment without a charge. */
    @Transactional
    public void commitThenCharge(String requestId, Order order) {
        payments.save(new Payment(requestId, order));
        events.publishEvent(order);
    }

    // real: @TransactionalEventListener
    @TransactionalEventListener
    public void chargeAfterCommit(Order order) {
        cardClient.charge(order);
    }
}
