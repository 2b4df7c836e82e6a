package outage.lesson13;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static outage.support.Program.TIMEOUT;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.ConsumerFactory;
import outage.support.App;
import outage.support.Boot;
import outage.support.Comparison;
import outage.support.Kafka;
import outage.support.Lab;
import outage.support.Program;

/** Three consumer groups each have one worker in this JVM, and one in a JVM that is killed. */
class WorkerCrashTest {
    private static final String CONSUMER = "spring.kafka.consumer.properties.";

    /** The JVM that is killed runs this method. */
    public static void main(String[] arguments) {
        startWorkers(arguments[0], arguments[1]);
    }

    @Test
    void onlyTheSessionTimeoutDecidesWhenPartitionsMove() {
        Kafka kafka = Kafka.shared();
        String topic = kafka.newTopic(6);
        Program victim = new Program(Program.newFolder("worker"),
            Map.of("CLASSPATH", System.getProperty("java.class.path")),
            List.of(System.getProperty("java.home") + "/bin/java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
                getClass().getName(), kafka.address(), topic)).start();
        Workers workers = startWorkers(kafka.address(), topic);
        try (var defaults = workers.defaults; var shortPoll = workers.shortPoll; var fixed = workers.fixed) {
            victim.awaitReady(() -> partitions(defaults) == 3 && partitions(shortPoll) == 3 && partitions(fixed) == 3);

            long crash = System.nanoTime();
            victim.kill();
            await().atMost(TIMEOUT).until(() -> partitions(fixed) == 6);
            double seconds = (System.nanoTime() - crash) / 1e9;

            assertThat(partitions(defaults)).isEqualTo(3);
            assertThat(partitions(shortPoll)).isEqualTo(3);
            assertThat(config(fixed).getInt("session.timeout.ms")).isEqualTo(10000);
            assertThat(config(shortPoll).getInt("max.poll.interval.ms")).isEqualTo(10000);
            assertThat(config(defaults).getInt("session.timeout.ms")).isEqualTo(45000);

            // Both workers send a heartbeat every 3 s, so two runs can differ by 6 s. A busy machine only adds time.
            double lab = Lab.world("lesson13/worker-crash.lab").metric("mail-2.takeover") / 1e9;
            Comparison.record(13, "Kafka worker killed, session of 10 s: seconds to reassign", seconds, lab);
            assertThat(lab).isBetween(7.0, 13.5);
            assertThat(seconds).isGreaterThan(lab - 6);
        }
    }

    private static Workers startWorkers(String kafka, String topic) {
        return new Workers(
            worker(kafka, topic, "defaults").start(),
            worker(kafka, topic, "short-poll").set(CONSUMER + "max.poll.interval.ms", 10000).start(),
            worker(kafka, topic, "fixed").load("lesson13/application.yml").start());
    }

    private static App worker(String kafka, String topic, String group) {
        return App.of(Mailer.class, Worker.class, Boot.KAFKA).set("spring.kafka.bootstrap-servers", kafka)
            .set("mail.topic", topic).set("spring.kafka.consumer.group-id", group);
    }

    private static int partitions(ConfigurableApplicationContext worker) {
        return worker.getBean(KafkaListenerEndpointRegistry.class).getListenerContainers().stream()
            .mapToInt(container -> container.getAssignedPartitions().size()).sum();
    }

    private static ConsumerConfig config(ConfigurableApplicationContext worker) {
        ConsumerFactory<?, ?> factory = worker.getBean(ConsumerFactory.class);
        return new ConsumerConfig(factory.getConfigurationProperties());
    }

    private record Workers(ConfigurableApplicationContext defaults, ConfigurableApplicationContext shortPoll,
        ConfigurableApplicationContext fixed) {
    }

    /** A worker has no shop, so it needs only the auto-configuration of Kafka. */
    static class Worker {
        @Bean
        MailServer mailServer() {
            return new Lesson13Application().mailServer();
        }
    }
}
