package outage.lesson18;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
public class RetryStormApplication {
}
