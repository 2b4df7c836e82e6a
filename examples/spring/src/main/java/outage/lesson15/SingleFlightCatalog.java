package outage.lesson15;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import org.springframework.stereotype.Service;

/** Fixed: one request per instance loads a key, and the others wait for its result. */
@Service
public class SingleFlightCatalog {
    // Evictions in Redis do not reach this cache, so its entries must expire soon.
    private final Cache<Long, String> caffeine = Caffeine.newBuilder().expireAfterWrite(Duration.ofSeconds(1)).build();
    private final Catalog catalog;

    SingleFlightCatalog(Catalog catalog) {
        this.catalog = catalog;
    }

    public String name(long key) {
        // real: caffeine.get(key, this::load)
        return caffeine.get(key, this::load);
    }

    private String load(long id) {
        return catalog.name(id);
    }
}
