package outage.truth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.amqp.core.AcknowledgeMode;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.core.QueueBuilder;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitAdmin;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;
import outage.support.App;
import outage.support.Boot;
import outage.support.RabbitMq;
import outage.support.Server;

/** Measures Spring AMQP for the rows brokers.rabbit.* of tests/truth/brokers.tsv. Message 5 of 50 always fails. */
class SpringAmqpTest {
    private final CachingConnectionFactory connections =
        new CachingConnectionFactory(Server.HOST, RabbitMq.shared().port());
    private final RabbitAdmin admin = new RabbitAdmin(connections);
    private final RabbitTemplate template = new RabbitTemplate(connections);
    private final SimpleMessageListenerContainer container = new SimpleMessageListenerContainer(connections);
    private final List<Integer> deliveries = new CopyOnWriteArrayList<>();
    private final String name = "orders-" + UUID.randomUUID();

    @AfterEach
    void stop() {
        container.stop();
        connections.destroy();
    }

    @Test
    void failingMessageIsRequeuedWhileTheOthersProceed() {
        consume(QueueBuilder.durable(name).build());
        until(() -> attempts() >= 20 && processed() == 49);
        container.stop();
        until(() -> ready(name) == 1);
    }

    @Test
    void withPrefetchOneItBlocksAClassicQueue() {
        container.setPrefetchCount(1);
        consume(QueueBuilder.durable(name).build());
        until(() -> attempts() >= 20);
        assertThat(processed()).isEqualTo(4);
    }

    @Test
    void quorumQueueWithoutALimitRequeuesAtTheBack() {
        container.setPrefetchCount(1);
        consume(QueueBuilder.durable(name).quorum().deliveryLimit(-1).build());
        until(() -> attempts() >= 3);
        assertThat(processed()).isEqualTo(49);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void quorumQueueGivesUpAfterTwentyRedeliveries(boolean deadLetters) {
        admin.declareQueue(new Queue(name + ".dead"));
        container.setPrefetchCount(1);
        QueueBuilder queue = QueueBuilder.durable(name).quorum();
        if (deadLetters) queue.deadLetterExchange("").deadLetterRoutingKey(name + ".dead");
        consume(queue.build());
        assertGoneAfter(21);
        assertThat(deliveries.subList(4, 25)).containsOnly(5);
        until(() -> ready(name + ".dead") == (deadLetters ? 1 : 0));
    }

    @Test
    void aLostConsumerCountsAsARedelivery() throws Exception {
        admin.declareQueue(QueueBuilder.durable(name).quorum().deliveryLimit(2).build());
        template.convertAndSend(name, "5");
        for (int i = 0; i < 3; i++) {
            try (var connection = connections.getRabbitConnectionFactory().newConnection()) {
                connection.createChannel().basicConsume(name, (tag, message) -> deliveries.add(5), tag -> { });
                int expected = i + 1;
                until(() -> attempts() == expected);
            }
        }
        assertThat(template.receive(name, 2000)).isNull();
    }

    @Test
    void rejectedMessageIsDropped() {
        container.setDefaultRequeueRejected(false);
        consume(QueueBuilder.durable(name).build());
        assertGoneAfter(1);
    }

    @Test
    void withoutAcksAFailedMessageIsLost() {
        container.setAcknowledgeMode(AcknowledgeMode.NONE);
        consume(QueueBuilder.durable(name).build());
        assertGoneAfter(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rejectedMessageIsDeadLettered(boolean quorum) {
        admin.declareQueue(new Queue(name + ".dead"));
        container.setDefaultRequeueRejected(false);
        QueueBuilder queue = QueueBuilder.durable(name).deadLetterExchange("").deadLetterRoutingKey(name + ".dead");
        consume((quorum ? queue.quorum() : queue).build());
        assertGoneAfter(1);
        assertThat(template.receiveAndConvert(name + ".dead", 60_000)).isEqualTo("5");
    }

    /** Each version ignores the other's property for the limit. */
    @ParameterizedTest
    @CsvSource({"multiplier, 1, 3, 4", "max-attempts, 7, 7, 4", "max-retries, 5, 3, 6"})
    void retriesHoldTheThreadAndThenReject(String property, int value, int onBoot3, int onBoot4) {
        String retry = "spring.rabbitmq.listener.simple.retry.";
        try (var app = App.of(Boot.RABBIT).with(RabbitMq.shared()).set(retry + "enabled", true)
            .set(retry + "initial-interval", "10ms").set(retry + property, value).start()) {
            container.setAdviceChain(app.getBean(SimpleRabbitListenerContainerFactory.class).getAdviceChain());
        }
        int attempts = Boot.isVersion4() ? onBoot4 : onBoot3;
        consume(QueueBuilder.durable(name).build());
        assertGoneAfter(attempts);
        assertThat(deliveries.subList(4, 4 + attempts)).containsOnly(5);
    }

    private void consume(Queue queue) {
        admin.declareQueue(queue);
        for (int i = 1; i <= 50; i++) template.convertAndSend(name, "" + i);
        until(() -> ready(name) == 50);
        container.setQueueNames(name);
        container.setMessageListener(message -> {
            int number = Integer.parseInt(new String(message.getBody()));
            deliveries.add(number);
            if (number == 5) throw new IllegalStateException("poison");
        });
        container.afterPropertiesSet();
        container.start();
    }

    private void assertGoneAfter(int attempts) {
        until(() -> processed() == 49);
        container.stop();
        assertThat(attempts()).isEqualTo(attempts);
        until(() -> ready(name) == 0);
    }

    private int attempts() {
        return Collections.frequency(deliveries, 5);
    }

    private long processed() {
        return deliveries.stream().filter(number -> number != 5).count();
    }

    private long ready(String queue) {
        return admin.getQueueInfo(queue).getMessageCount();
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(20)).until(condition);
    }
}
