package outage.lesson15;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.EnableCaching;

/** Lesson 15: cache restarts and expiry. */
@SpringBootApplication
@EnableCaching
public class Lesson15Application {
}
