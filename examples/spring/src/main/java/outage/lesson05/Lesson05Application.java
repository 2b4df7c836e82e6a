package outage.lesson05;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Lesson 5: Redis Sentinel failover. The fix is in lesson05/application.yml. */
@SpringBootApplication
public class Lesson05Application {
}
