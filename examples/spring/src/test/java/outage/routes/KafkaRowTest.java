package outage.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import outage.support.Kafka;
import outage.support.Lab;

class KafkaRowTest {
    // routes row: `KafkaTemplate.send(...)`; `send(...).get()`
    @Test
    void onlyGetWaitsForAFrozenBroker() throws Exception {
        Kafka kafka = Kafka.shared();
        String topic = kafka.newTopic(1);
        var producers = new DefaultKafkaProducerFactory<>(Map.of("bootstrap.servers", kafka.address()),
            new StringSerializer(), new StringSerializer());
        KafkaTemplate<String, String> template = new KafkaTemplate<>(producers);
        template.send(topic, "first").get();
        Future<?> sent;
        kafka.program().pause();
        try {
            sent = template.send(topic, "second");
            assertThatThrownBy(() -> sent.get(300, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
        } finally {
            kafka.program().resume();
        }
        sent.get();
        producers.destroy();

        Steps steps = new Steps().with("add kafka events on db-1").send(5, 1, "first", "publish events notes:key")
            .with("at 7s pause events for 2s").send(8, 1, "send", "publish events notes:key")
            .send(8, 1, "get", "publish events notes:key confirms=yes");
        Lab frozen = steps.run("8.5s");
        assertThat(frozen.metric("send.ok")).isOne();
        assertThat(frozen.metric("get.running")).isOne();
        assertThat(steps.run("12s").metric("get.ok")).isOne();
    }
}
