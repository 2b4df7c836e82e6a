package outage.lesson23;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.scheduling.annotation.EnableScheduling;

/** Lesson 23: the transactional outbox. */
@SpringBootApplication
@EnableScheduling
public class Lesson23Application {
}
