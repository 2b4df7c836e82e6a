package outage.routes;

import java.io.IOException;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;

/** One method for each annotation. The test passes the body, so that it can be read next to the route's steps. */
public class Methods {
    private final ApplicationEventPublisher events;

    public Methods(ApplicationEventPublisher events) {
        this.events = events;
    }

    public record Event(Runnable listener) {
    }

    public record EventForNewTransaction(Runnable listener) {
    }

    @Transactional
    public void transactional(Runnable body) {
        body.run();
    }

    @Transactional(readOnly = true)
    public void readOnly(Runnable body) {
        body.run();
    }

    @Transactional(isolation = Isolation.SERIALIZABLE)
    public void serializable(Runnable body) {
        body.run();
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void requiresNew(Runnable body) {
        body.run();
    }

    @Transactional
    public synchronized void synchronizedTransactional(Runnable body) {
        body.run();
    }

    @Transactional
    public void throwCheckedAfter(Runnable body) throws IOException {
        body.run();
        throw new IOException();
    }

    public void publish(Object event) {
        events.publishEvent(event);
    }

    @TransactionalEventListener
    public void listen(Event event) {
        event.listener().run();
    }

    @TransactionalEventListener
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void listenInNewTransaction(EventForNewTransaction event) {
        event.listener().run();
    }

    @Cacheable(cacheNames = "coupons", key = "#id")
    public long cacheable(long id, Runnable body) {
        body.run();
        return id;
    }

    @Cacheable(cacheNames = "coupons", key = "#id", sync = true)
    public long cacheableSync(long id, Runnable body) {
        body.run();
        return id;
    }

    @CacheEvict(cacheNames = "coupons", key = "#id")
    public void evict(long id, Runnable body) {
        body.run();
    }
}
