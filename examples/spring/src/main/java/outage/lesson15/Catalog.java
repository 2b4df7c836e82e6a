package outage.lesson15;

import org.springframework.cache.annotation.Cacheable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;

/** Broken under load: every request that misses the cache runs the query. */
@Service
public class Catalog {
    private final JdbcTemplate jdbc;

    Catalog(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @Cacheable("products")
    public String name(long id) {
        return jdbc.queryForObject("select name from product where id = ?", String.class, id);
    }

    /** This is no fix, because the default Redis cache writer takes no lock. */
    @Cacheable(cacheNames = "products", sync = true)
    public String nameWithSync(long id) {
        return name(id);
    }
}
