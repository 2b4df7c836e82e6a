package outage.lesson05;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static outage.support.Program.TIMEOUT;

import io.lettuce.core.ReadFrom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.QueryTimeoutException;
import outage.support.App;
import outage.support.Boot;
import outage.support.Comparison;
import outage.support.Lab;
import outage.support.Sentinels;

class FailoverTest {
    private static final Lab LAB = Lab.world("lesson05/failover.lab");

    private final Sentinels redis = new Sentinels();
    private final List<ConfigurableApplicationContext> apps = new ArrayList<>();

    @AfterEach
    void stop() {
        apps.forEach(ConfigurableApplicationContext::close);
        redis.close();
    }

    @Test
    void afterACrashWritesFailUntilTheSentinelTimeoutHasPassed() {
        Orders fixed = start(fixed());
        Orders withoutReadFrom = start(withoutReadFrom());
        Orders fixedAddress = start(fixedAddress().set("spring.data.redis.timeout", "1s"));

        long crash = System.nanoTime();
        redis.killMaster();
        awaitSuccess(fixed);
        double seconds = (System.nanoTime() - crash) / 1e9;

        // A crash closes the connection, so Lettuce asks the Sentinels again even without read-from.
        awaitSuccess(withoutReadFrom);
        assertThatThrownBy(() -> fixedAddress.place("late")).isInstanceOf(DataAccessException.class);

        // Lettuce doubles its reconnect delay, so runs differ by up to 4 s. A busy machine only adds time.
        double lab = LAB.metric("crash", "users.dark") / 1e9;
        Comparison.record(5, "Master killed, Sentinel timeout of 2 s: seconds without writes", seconds, lab);
        assertThat(lab).isBetween(3.0, 9.0);
        assertThat(seconds).isGreaterThan(Math.max(1, lab - 4));
    }

    @Test
    void afterAPowerCutOnlyAClientWithReadFromFindsTheNewMaster() {
        Orders fixed = start(fixed());
        Orders customized = start(withoutReadFrom(BeforeBoot35.class));
        Orders broken = start(withoutReadFrom());

        redis.cutPower();
        assertThatThrownBy(() -> fixed.place("early")).isInstanceOf(QueryTimeoutException.class)
            .rootCause().hasMessageContaining("1 second");
        redis.awaitFailover();
        awaitSuccess(fixed);
        awaitSuccess(customized);

        compareSuccesses("Power cut, read-from=upstream", fixed, "power-cut", 100);
        compareSuccesses("Power cut, no read-from", broken, "no-read-from", 0);
    }

    @Test
    void aReplacedMasterAcknowledgesWritesAndThenDiscardsThem() {
        Orders batch = start(fixedAddress());
        redis.master().program().pause();
        redis.awaitFailover();
        redis.master().program().resume();

        IntStream.range(0, 20).forEach(i -> batch.place("batch-" + i));
        await().atMost(TIMEOUT).until(() -> redis.master().info("master_link_status").equals("up"));

        String kept = redis.master().cli("SMEMBERS", "orders") + redis.replica().cli("SMEMBERS", "orders");
        long lost = IntStream.range(0, 20).filter(i -> !kept.contains("batch-" + i)).count();
        double lab = LAB.metric("freeze", "batch.acked_lost");
        Comparison.record(5, "Fixed address, 20 writes to the replaced master: acknowledged and lost", lost, lab);
        assertThat(lost).isEqualTo(20).isEqualTo((long) lab);
        assertThatThrownBy(() -> batch.place("late")).rootCause().hasMessageStartingWith("READONLY");
    }

    private static void compareSuccesses(String name, Orders orders, String variant, double expected) {
        long successes = IntStream.range(0, 2).filter(i -> catchThrowable(() -> orders.place("late")) == null).count();
        double real = 100.0 * successes / 2;
        // The lab's users send 20 requests a second.
        double lab = 100 * LAB.metric(variant, "users.throughput") / 20;
        Comparison.record(5, name + ": % of writes that succeed after the failover", real, lab);
        assertThat(real).isEqualTo(expected).isEqualTo(lab);
    }

    /** Only the addresses of the Sentinels differ from the lesson's properties. */
    private App fixed() {
        return App.of(Lesson05Application.class).load("lesson05/application.yml")
            .set("spring.data.redis.sentinel.nodes", redis.properties().get("spring.data.redis.sentinel.nodes"));
    }

    private App withoutReadFrom(Class<?>... configuration) {
        List<Class<?>> sources = new ArrayList<>(List.of(configuration));
        sources.add(Lesson05Application.class);
        return App.of(sources.toArray(Class[]::new)).with(redis).set("spring.data.redis.timeout", "1s");
    }

    private App fixedAddress() {
        return App.of(Lesson05Application.class).with(redis.master());
    }

    private Orders start(App app) {
        ConfigurableApplicationContext context = app.start();
        apps.add(context);
        Orders orders = context.getBean(Orders.class);
        awaitSuccess(orders);
        return orders;
    }

    private static void awaitSuccess(Orders orders) {
        await().atMost(TIMEOUT).pollDelay(Duration.ZERO).ignoreExceptions().untilAsserted(() -> orders.place("probe"));
    }

    static class BeforeBoot35 {
        @Bean
        Boot.LettuceConfigurationCustomizer readFromUpstream() {
            return builder -> builder.readFrom(ReadFrom.UPSTREAM);
        }
    }
}
