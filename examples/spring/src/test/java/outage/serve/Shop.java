package outage.serve;

import jakarta.servlet.http.HttpSession;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** An ordinary Spring Boot application, which knows nothing about the simulator. */
@EnableAutoConfiguration
@EnableCaching
@RestController
class Shop {
    private final AtomicInteger loads = new AtomicInteger();

    /** Returns a new number for each cache miss. */
    @Cacheable("products")
    public int product(long id) {
        return loads.incrementAndGet();
    }

    @CacheEvict(cacheNames = "products", allEntries = true)
    public void evictProducts() {
    }

    @GetMapping("/visits")
    public int visits(HttpSession session) {
        int visits = session.getAttribute("visits") instanceof Integer earlier ? earlier + 1 : 1;
        session.setAttribute("visits", visits);
        return visits;
    }
}
