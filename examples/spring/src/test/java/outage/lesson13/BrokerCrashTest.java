package outage.lesson13;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static outage.support.Program.TIMEOUT;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.core.AmqpAdmin;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.core.QueueBuilder;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Primary;
import outage.support.App;
import outage.support.Comparison;
import outage.support.Lab;
import outage.support.RabbitMq;

/** RabbitMQ is killed once, while one shop publishes without confirms, one with them, and a worker sends emails. */
class BrokerCrashTest {
    private static final int ORDERS = 400;
    private static final int BACKLOG = 1000;
    private static final Lab LAB = Lab.world("lesson13/broker-crash.lab");
    private static final RabbitMq RABBIT = RabbitMq.shared();
    private static final AtomicInteger CONFIRMED = new AtomicInteger();

    private static ConfigurableApplicationContext fixed;
    private static int sentBeforeCrash;

    @BeforeAll
    static void crashTheBroker() throws Exception {
        fixed = app().load("lesson13/application.yml")
            .set("spring.rabbitmq.listener.simple.prefetch", 10).start();
        Shop fixedShop = fixed.getBean(Shop.class);
        List.of("plain", "confirmed").forEach(name -> fixed.getBean(AmqpAdmin.class).declareQueue(new Queue(name)));
        for (int first = 0; first < BACKLOG; first += 20) {
            var confirms = IntStream.range(first, first + 20).mapToObj(i -> fixedShop.publishConfirmed("mail", "" + i));
            CompletableFuture.allOf(confirms.toArray(CompletableFuture[]::new)).get(TIMEOUT.toSeconds(), SECONDS);
        }
        try (var broken = app().start()) {
            Shop brokenShop = broken.getBean(Shop.class);
            var worker = fixed.getBean(RabbitListenerEndpointRegistry.class);
            worker.start();
            for (int i = 0; i < ORDERS; i++) {
                brokenShop.publish("plain", "" + i);
                fixedShop.publishConfirmed("confirmed", "" + i).thenRun(CONFIRMED::incrementAndGet);
                Thread.sleep(5); // This makes about 200 orders a second.
            }
            RABBIT.kill();
            worker.stop();
            sentBeforeCrash = sent().size();
        }
        RABBIT.start();
    }

    @AfterAll
    static void stop() {
        fixed.close();
    }

    @Test
    void withoutConfirmsPersistentOrdersAreLost() {
        int lost = ORDERS - queued("plain");
        double lab = LAB.metric("plain", "orders.acked_lost");
        Comparison.record(13, "RabbitMQ killed, 400 orders without confirms: orders lost", lost, lab);
        assertThat((double) lost).isCloseTo(lab, within(ORDERS * 0.1));
    }

    @Test
    void noConfirmedOrderIsLost() {
        int lost = Math.max(0, CONFIRMED.get() - queued("confirmed"));
        double lab = LAB.metric("confirmed", "orders.acked_lost");
        Comparison.record(13, "RabbitMQ killed, 400 orders with confirms: confirmed orders lost", lost, lab);
        assertThat(CONFIRMED).hasPositiveValue();
        assertThat(lost).isZero().isEqualTo((int) lab);
    }

    @Test
    void theShopLearnsThatAnOrderWasRejected() {
        Queue full = QueueBuilder.durable("full").maxLength(0L).overflow(QueueBuilder.Overflow.rejectPublish).build();
        fixed.getBean(AmqpAdmin.class).declareQueue(full);
        assertThat(fixed.getBean(Shop.class).publishConfirmed("full", "1")).failsWithin(TIMEOUT)
            .withThrowableThat().withMessageContaining("was not confirmed");
    }

    @Test
    void acknowledgedOrdersReturnToTheQueue() {
        int returned = queued("mail") - (BACKLOG - sentBeforeCrash);
        double share = 100.0 * returned / sentBeforeCrash;
        // The lab's worker has sent 400 emails when the broker is killed.
        double lab = 100 * LAB.metric("consumed", "orders.done_twice") / 400;
        Comparison.record(13, "RabbitMQ killed, worker acks each email: % of them delivered again", share, lab);
        assertThat(share).isCloseTo(lab, within(10.0));
    }

    private static App app() {
        return App.of(Lesson13Application.class, SlowMailServer.class).with(RABBIT)
            .set("spring.rabbitmq.listener.simple.auto-startup", false);
    }

    private static int queued(String queue) {
        return Math.toIntExact(fixed.getBean(AmqpAdmin.class).getQueueInfo(queue).getMessageCount());
    }

    private static List<String> sent() {
        return fixed.getBean(SlowMailServer.class).sent;
    }

    @Primary
    static class SlowMailServer implements MailServer {
        private final List<String> sent = new CopyOnWriteArrayList<>();

        @Override
        public void send(String order) {
            LockSupport.parkNanos(5_000_000);
            sent.add(order);
        }
    }
}
