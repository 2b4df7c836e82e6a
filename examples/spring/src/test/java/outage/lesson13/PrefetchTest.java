package outage.lesson13;

import static org.awaitility.Awaitility.await;
import static outage.support.Program.TIMEOUT;

import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.core.AmqpAdmin;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.context.annotation.Primary;
import outage.support.App;
import outage.support.RabbitMq;
import outage.support.RealStrings;

/** One worker is busy with the first order of a backlog. Only the orders that stay ready can go to a new worker. */
class PrefetchTest {
    private static final int BACKLOG = 500;

    @Test
    void byDefaultOneWorkerTakesHalfOfTheBacklog() {
        assertReady(createWorkerApp(), "prefetch-default", BACKLOG - 250);
    }

    @Test
    void oneWorkerTakesAsManyOrdersAsItsRowSays() {
        var rows = new HashSet<>(RealStrings.readAll("queue.lab prefetch").entrySet());
        rows.addAll(RealStrings.readAll("news-feed.lab consumers").entrySet());
        // real: listener.simple.prefetch=250
        rows.add(Map.entry("250", "spring.rabbitmq.listener.simple.prefetch=250"));
        for (var row : rows) {
            assertReady(createWorkerApp().set(row.getValue()), row.toString(),
                BACKLOG - Integer.parseInt(row.getKey()));
        }
    }

    @Test
    void aLargerPrefetchLeavesNothing() {
        // real: listener.simple.prefetch=1000
        assertReady(createWorkerApp().set("spring.rabbitmq.listener.simple.prefetch", 1000), "prefetch-1000", 0);
    }

    @Test
    void withoutAcksNoLimitApplies() {
        // real: acknowledge-mode=none
        assertReady(createWorkerApp().set("spring.rabbitmq.listener.simple.acknowledge-mode", "none"),
            "prefetch-none", 0);
    }

    @Test
    void aSmallPrefetchLeavesTheBacklogInTheQueue() {
        assertReady(createWorkerApp().load("lesson13/prefetch.yml"), "prefetch-5", BACKLOG - 5);
    }

    private static App createWorkerApp() {
        return App.of(Lesson13Application.class, BlockedMailServer.class).with(RabbitMq.shared())
            .set("spring.rabbitmq.listener.simple.auto-startup", false);
    }

    private static void assertReady(App app, String queue, int expected) {
        try (var context = app.set("mail.queue", queue).start()) {
            AmqpAdmin admin = context.getBean(AmqpAdmin.class);
            admin.declareQueue(new Queue(queue));
            for (int i = 0; i < BACKLOG; i++) context.getBean(Shop.class).publish(queue, "" + i);
            await().atMost(TIMEOUT).until(() -> admin.getQueueInfo(queue).getMessageCount() == BACKLOG);
            context.getBean(RabbitListenerEndpointRegistry.class).start();
            try {
                await().atMost(TIMEOUT).during(Duration.ofMillis(300))
                    .until(() -> admin.getQueueInfo(queue).getMessageCount() == expected);
            } finally {
                context.getBean(BlockedMailServer.class).released.complete(null);
            }
        }
    }

    @Primary
    static class BlockedMailServer implements MailServer {
        private final CompletableFuture<Void> released = new CompletableFuture<>();

        @Override
        public void send(String order) {
            released.join();
        }
    }
}
