package outage.lesson12;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Lesson 12: single points of failure. The fix is in lesson12/application.yml. */
@SpringBootApplication
public class Lesson12Application {
}
