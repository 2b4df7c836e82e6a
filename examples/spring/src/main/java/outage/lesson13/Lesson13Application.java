package outage.lesson13;

import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** Lesson 13: what RabbitMQ and Kafka do when a broker or a worker crashes. */
@SpringBootApplication
public class Lesson13Application {
    @Bean
    MailServer mailServer() {
        return order -> LoggerFactory.getLogger(MailServer.class).info("Sent the email for order {}", order);
    }
}
