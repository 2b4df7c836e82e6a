package outage.lesson08;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
public class KeepAliveApplication {
}
