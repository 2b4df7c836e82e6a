package outage.lesson22;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;

/** Fixed: the cached price is deleted only when other connections can read the new price. */
@Service
public class FixedShop {
    private final Products products;
    private final StringRedisTemplate redis;
    private final SearchIndex searchIndex;
    private final ApplicationEventPublisher events;

    FixedShop(Products products, StringRedisTemplate redis, SearchIndex searchIndex, ApplicationEventPublisher events) {
        this.products = products;
        this.redis = redis;
        this.searchIndex = searchIndex;
        this.events = events;
    }

    @Transactional
    public void changePrice(long id, int price) {
        products.updatePrice(id, price);
        events.publishEvent(new PriceChanged(id));
        searchIndex.update(id);
    }

    // real: @TransactionalEventListener
    // snippet: 22.2
    // changePrice publishes this event inside its transaction.
    @TransactionalEventListener  // AFTER_COMMIT by default
    public void evict(PriceChanged event) {
        redis.delete("prices::" + event.id());
    }
    // end snippet
}
