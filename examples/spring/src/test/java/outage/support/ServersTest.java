package outage.support;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.Socket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.core.AmqpAdmin;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;

/** Checks the support classes, so that a broken installation is not mistaken for a broken example. */
class ServersTest {
    @EnableAutoConfiguration
    static class Empty {
    }

    @Test
    void anApplicationReachesEveryServer() throws Exception {
        Kafka kafka = Kafka.shared();
        try (var app = App.of(Empty.class).with(new MySql()).with(kafka).with(RabbitMq.shared()).start()) {
            assertThat(app.getBean(JdbcTemplate.class).queryForObject("select 1 + 1", Integer.class)).isEqualTo(2);
            @SuppressWarnings("unchecked")
            KafkaTemplate<String, String> template = app.getBean(KafkaTemplate.class);
            assertThat(template.send(kafka.newTopic(1), "first").get().getRecordMetadata().offset()).isZero();
            app.getBean(AmqpAdmin.class).declareQueue(new Queue("support"));
            RabbitTemplate rabbit = app.getBean(RabbitTemplate.class);
            rabbit.convertAndSend("support", "first");
            assertThat(rabbit.receiveAndConvert("support", Program.TIMEOUT.toMillis())).isEqualTo("first");
            assertThat(RabbitMq.shared().control("list_queues", "name")).contains("support");
        }
    }

    @Test
    void aMasterWithoutPowerIsSilentAndGetsReplaced() {
        try (var servers = new Sentinels();
             var app = App.of(Empty.class).with(servers).set("spring.data.redis.timeout", "3s").start()) {
            var values = app.getBean(StringRedisTemplate.class).opsForValue();
            assertThat(values.increment("views")).isOne();
            servers.cutPower();
            assertThatThrownBy(() -> values.increment("views")).isInstanceOf(QueryTimeoutException.class);
            servers.awaitFailover();
            assertThat(servers.replica().info("role")).isEqualTo("master");
        }
    }

    @Test
    void infoIsRepeatedWhenRedisDisconnectsItsClients() throws Exception {
        try (var redis = new Redis(); var sentinel = new Socket(Server.HOST, redis.port())) {
            // Redis resumes paused clients in their order, so the kill comes before the reply to INFO.
            sentinel.getOutputStream().write("CLIENT PAUSE 500\r\nCLIENT KILL TYPE normal\r\n".getBytes(US_ASCII));
            assertThat(sentinel.getInputStream().readNBytes(3)).asString(US_ASCII).isEqualTo("+OK");
            assertThat(redis.info("role")).isEqualTo("master");
            redis.kill();
            assertThatThrownBy(() -> redis.info("role")).hasMessageContaining("Connection refused");
        }
    }

    @Test
    void noThreadOfAPausedProgramRuns() throws Exception {
        // The main thread takes the signal late, because it has the lowest priority on the core of a busy thread.
        String script = """
            import os, threading
            def write():
                while True:
                    sum(range(5000))
                    os.write(1, b".")
            os.sched_setaffinity(0, [min(os.sched_getaffinity(0))])
            threading.Thread(target=write).start()
            os.sched_setscheduler(0, os.SCHED_IDLE, os.sched_param(0))
            """;
        Program writer = new Program(Program.newFolder("writer"), Map.of(), List.of("python3", "-c", script)).start();
        try {
            for (int i = 0; i < 10; i++) {
                int before = writer.output().length();
                writer.awaitReady(() -> writer.output().length() > before);
                writer.pause();
                int written = writer.output().length();
                Thread.sleep(20);
                assertThat(writer.output().length()).isEqualTo(written);
                writer.resume();
            }
        } finally {
            writer.kill();
        }
    }

    @Test
    void theLabReturnsMetricsAndReportsMistakes() {
        assertThat(Lab.script("machine a\nmachine b\nrun 1s\n").metric("world.machines")).isEqualTo(2);
        assertThatThrownBy(() -> Lab.script("machine a\nrun 1s\nexpect world.machines == 2\n"))
            .hasMessageContaining("failed");
    }
}
