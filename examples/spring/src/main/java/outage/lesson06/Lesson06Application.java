package outage.lesson06;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Lesson 6: Redis Cluster. The fix is in lesson06/application.yml. */
@SpringBootApplication
public class Lesson06Application {
}
