package outage.lesson13;

import org.springframework.amqp.rabbit.annotation.Queue;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

/** The worker. Both brokers deliver at least once, so after a crash it can send an email twice. */
@Service
class Mailer {
    private final MailServer mailServer;

    Mailer(MailServer mailServer) {
        this.mailServer = mailServer;
    }

    @RabbitListener(queuesToDeclare = @Queue("${mail.queue:mail}"))
    void fromRabbitMq(String order) {
        mailServer.send(order);
    }

    @KafkaListener(topics = "${mail.topic:mail}")
    void fromKafka(String order) {
        mailServer.send(order);
    }
}
