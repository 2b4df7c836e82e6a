package outage.lesson13;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static outage.support.Program.TIMEOUT;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Primary;
import outage.support.App;
import outage.support.RabbitMq;
import outage.support.RealStrings;

/** The first email fails. The mode decides whether the broker still has its order. */
class AcknowledgeModeTest {
    @Test
    void autoAcksAfterTheListenerReturns() {
        assertThat(sent(app("ack-auto").load("lesson13/application.yml"), "ack-auto")).containsExactly("1", "2");
    }

    @Test
    void autoIsTheDefault() {
        assertThat(sent(app("ack-default"), "ack-default")).containsExactly("1", "2");
    }

    @Test
    void theRowWithAcksTurnsThemBackOn() {
        App app = app("ack-row").set(RealStrings.read("queue.lab ack=none"))
            .set(RealStrings.read("queue.lab ack=after"));
        assertThat(sent(app, "ack-row")).containsExactly("1", "2");
    }

    @Test
    void noneLosesTheOrder() {
        App app = app("ack-none").set(RealStrings.read("queue.lab ack=none"));
        assertThat(sent(app, "ack-none")).containsExactly("2");
    }

    private static App app(String queue) {
        // A prefetch of 1 makes a redelivered order arrive before the next one.
        return App.of(Lesson13Application.class, FailingMailServer.class).with(RabbitMq.shared())
            .set("mail.queue", queue).set("spring.rabbitmq.listener.simple.prefetch", 1);
    }

    private static List<String> sent(App app, String queue) {
        try (var context = app.start()) {
            FailingMailServer mail = context.getBean(FailingMailServer.class);
            context.getBean(Shop.class).publish(queue, "1");
            await().atMost(TIMEOUT).untilTrue(mail.failed);
            context.getBean(Shop.class).publish(queue, "2");
            await().atMost(TIMEOUT).until(() -> mail.sent.contains("2"));
            return mail.sent;
        }
    }

    @Primary
    static class FailingMailServer implements MailServer {
        private final AtomicBoolean failed = new AtomicBoolean();
        private final List<String> sent = new CopyOnWriteArrayList<>();

        @Override
        public void send(String order) {
            if (!failed.getAndSet(true)) throw new IllegalStateException("The mail server is down");
            sent.add(order);
        }
    }
}
