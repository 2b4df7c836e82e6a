package outage.lesson22;

import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;

/** Lesson 22: cache invalidation. */
@SpringBootApplication
@EnableCaching
public class Lesson22Application {
    @Bean
    SearchIndex searchIndex() {
        return id -> LoggerFactory.getLogger(SearchIndex.class).info("Indexed product {}", id);
    }
}
