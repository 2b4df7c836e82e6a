package outage.truth;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.ConsumerGroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.kafka.KafkaException;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.util.backoff.FixedBackOff;
import outage.support.Boot;
import outage.support.Kafka;

/** Measures Spring Kafka for the rows brokers.kafka.* of tests/truth/brokers.tsv. */
class SpringKafkaTest {
    private static final String NOBODY = "127.0.0.1:1";

    private final Kafka kafka = Kafka.shared();
    private final List<Runnable> cleanup = new ArrayList<>();
    private final List<Integer> deliveries = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        Collections.reverse(cleanup);
        cleanup.forEach(Runnable::run);
    }

    @Test
    void sendBlocksWithoutMetadataAndThenThrows() {
        assertThat(new ProducerConfig(Boot.kafkaDefaults().buildProducerProperties()).getLong("max.block.ms"))
            .isEqualTo(60_000);
        KafkaTemplate<String, String> template = template(NOBODY, Map.of("max.block.ms", 1000));
        long start = System.nanoTime();
        assertThatThrownBy(() -> template.send("orders", "1")).isInstanceOf(KafkaException.class)
            .cause().isInstanceOf(TimeoutException.class)
            .hasMessage("Topic orders not present in metadata after 1000 ms.");
        assertThat(millisSince(start)).isGreaterThanOrEqualTo(990);
    }

    @Test
    void sendReturnsDuringAnOutageOnceItHasMetadata() throws Exception {
        String topic = kafka.newTopic(1);
        KafkaTemplate<String, String> template = template(kafka.address(), Map.of());
        template.send(topic, "0").get(60, SECONDS);
        kafka.program().pause();
        cleanup.add(() -> kafka.program().resume());
        assertThat(template.send(topic, "1")).isNotDone();
    }

    @Test
    void recordIsSkippedAfterTenAttempts() throws Exception {
        String topic = filledTopic(1, 10);
        List<Long> attempts = new CopyOnWriteArrayList<>();
        var container = listen(topic, Map.of(), record -> {
            if (record.offset() != 4) return;
            attempts.add(System.nanoTime());
            throw new IllegalStateException("poison");
        });
        container.start();
        until(() -> committed(topic) == 10);
        assertThat(deliveries).containsExactly(0, 1, 2, 3, 4, 4, 4, 4, 4, 4, 4, 4, 4, 4, 5, 6, 7, 8, 9);
        // The backoff is 0, but each seek waits for the fetch in progress (fetch.max.wait.ms).
        long millis = (attempts.get(9) - attempts.get(0)) / 1_000_000;
        System.out.println("ten attempts took " + millis + " ms");
        assertThat(millis).isGreaterThan(2000);
    }

    @Test
    void recordGoesToTheDeadLetterTopic() throws Exception {
        String topic = filledTopic(1, 10);
        TopicPartition dead = new TopicPartition(kafka.newTopic(1), 0);
        var container = listen(topic, Map.of("fetch.max.wait.ms", 10), SpringKafkaTest::failAtOffsetFour);
        container.setCommonErrorHandler(new DefaultErrorHandler(
            new DeadLetterPublishingRecoverer(template(kafka.address(), Map.of()), (record, error) -> dead)));
        container.start();
        until(() -> committed(topic) == 10);
        assertThat(Collections.frequency(deliveries, 4)).isEqualTo(10);
        List<String> letters = new CopyOnWriteArrayList<>();
        listen(dead.topic(), Map.of(), record -> letters.add(record.value())).start();
        until(() -> committed(dead.topic()) == 1);
        assertThat(letters).containsExactly("4");
    }

    @Test
    void recordIsNotSkippedWhileTheDeadLetterTopicIsDown() throws Exception {
        String topic = filledTopic(1, 10);
        List<Integer> attemptsAtRecovery = new CopyOnWriteArrayList<>();
        var recoverer = new DeadLetterPublishingRecoverer(template(NOBODY, Map.of("max.block.ms", 100)));
        recoverer.setVerifyPartition(false);
        var container = listen(topic, Map.of("fetch.max.wait.ms", 10), SpringKafkaTest::failAtOffsetFour);
        container.setCommonErrorHandler(new DefaultErrorHandler((record, error) -> {
            attemptsAtRecovery.add(Collections.frequency(deliveries, 4));
            recoverer.accept(record, error);
        }, new FixedBackOff(0, 2)));
        container.start();
        until(() -> attemptsAtRecovery.size() >= 2);
        assertThat(attemptsAtRecovery).startsWith(3, 6);
        assertThat(deliveries).doesNotContain(5);
    }

    @Test
    void offsetsAreCommittedAfterEachPoll() throws Exception {
        assertThat(ConsumerConfig.configDef().defaultValues()).containsEntry("max.poll.records", 500);
        String topic = filledTopic(1, 25);
        CountDownLatch release = new CountDownLatch(1);
        var container = listen(topic, Map.of("max.poll.records", 10), record -> {
            if (record.offset() == 15) until(() -> release.getCount() == 0);
        });
        container.start();
        until(() -> deliveries.contains(15));
        assertThat(container.getContainerProperties().getAckMode()).isEqualTo(ContainerProperties.AckMode.BATCH);
        assertThat(committed(topic)).isEqualTo(10);
        release.countDown();
    }

    @Test
    void slowPollIsRepeatedUntilMaxPollRecordsIsLowered() throws Exception {
        String topic = filledTopic(1, 20);
        var slow = listen(topic, Map.of("max.poll.interval.ms", 1500, "heartbeat.interval.ms", 100), r -> work(100));
        slow.start();
        until(() -> Collections.frequency(deliveries, 0) == 2);
        assertThat(deliveries).contains(19);
        assertThat(committed(topic)).isZero();
        slow.stop();

        deliveries.clear();
        listen(topic, Map.of("max.poll.interval.ms", 1500, "max.poll.records", 1), r -> work(100)).start();
        until(() -> committed(topic) == 20);
        assertThat(deliveries).hasSize(20);
    }

    @Test
    void eachPartitionHasOneThread() throws Exception {
        String topic = filledTopic(2, 20);
        Map<Integer, Set<Thread>> threads = new ConcurrentHashMap<>();
        CountDownLatch release = new CountDownLatch(1);
        var container = listen(topic, Map.of("heartbeat.interval.ms", 100), record -> {
            threads.computeIfAbsent(record.partition(), p -> ConcurrentHashMap.newKeySet()).add(Thread.currentThread());
            if (record.partition() == 0) until(() -> release.getCount() == 0);
        });
        container.setConcurrency(4);
        container.pause();
        container.start();
        until(() -> container.getAssignmentsByClientId().values().stream().filter(p -> p.size() == 1).count() == 2
            && members(topic) == 4);
        container.resume();
        until(() -> deliveries.size() == 11);
        assertThat(deliveries).as("a stuck partition delays no other").contains(0, 19).doesNotContain(2);
        release.countDown();
        until(() -> deliveries.size() == 20);
        assertThat(threads.values()).hasSize(2).allMatch(set -> set.size() == 1);
    }

    private static void failAtOffsetFour(ConsumerRecord<String, String> record) {
        if (record.offset() == 4) throw new IllegalStateException("poison");
    }

    private KafkaTemplate<String, String> template(String address, Map<String, Object> overrides) {
        Map<String, Object> properties = Boot.kafkaDefaults().buildProducerProperties();
        properties.put("bootstrap.servers", address);
        properties.putAll(overrides);
        var factory = new DefaultKafkaProducerFactory<String, String>(properties);
        cleanup.add(0, factory::destroy);
        return new KafkaTemplate<>(factory);
    }

    private String filledTopic(int partitions, int records) throws Exception {
        String topic = kafka.newTopic(partitions);
        KafkaTemplate<String, String> template = template(kafka.address(), Map.of());
        for (int i = 0; i < records; i++) {
            template.send(topic, i % partitions, null, "" + i).get(60, SECONDS);
        }
        return topic;
    }

    /** Returns a container with Spring's defaults, whose group has the topic's name. */
    private ConcurrentMessageListenerContainer<String, String> listen(String topic, Map<String, Object> overrides,
            Consumer<ConsumerRecord<String, String>> listener) {
        Map<String, Object> properties = Boot.kafkaDefaults().buildConsumerProperties();
        properties.putAll(Map.of("bootstrap.servers", kafka.address(), "group.id", topic,
            "auto.offset.reset", "earliest"));
        properties.putAll(overrides);
        ContainerProperties options = new ContainerProperties(topic);
        options.setMessageListener((MessageListener<String, String>) record -> {
            deliveries.add(Integer.valueOf(record.value()));
            listener.accept(record);
        });
        var container = new ConcurrentMessageListenerContainer<String, String>(
            new DefaultKafkaConsumerFactory<>(properties), options);
        cleanup.add(container::stop);
        return container;
    }

    private long committed(String topic) throws Exception {
        try (Admin admin = kafka.admin()) {
            return admin.listConsumerGroupOffsets(topic).partitionsToOffsetAndMetadata().get().values().stream()
                .mapToLong(position -> position.offset()).sum();
        }
    }

    private int members(String group) throws Exception {
        try (Admin admin = kafka.admin()) {
            var description = admin.describeConsumerGroups(List.of(group)).all().get().get(group);
            return description.state() == ConsumerGroupState.STABLE ? description.members().size() : 0;
        }
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(90)).pollInterval(Duration.ofMillis(200)).until(condition);
    }

    private static long millisSince(long start) {
        return (System.nanoTime() - start) / 1_000_000;
    }

    private static void work(long millis) {
        LockSupport.parkNanos(millis * 1_000_000);
    }
}
