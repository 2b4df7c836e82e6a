package outage.lesson30;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Lesson 30: news feed fan-out. */
@SpringBootApplication
public class Lesson30Application {
}
