package outage.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import outage.support.App;

class ScheduledRowTest {
    @EnableScheduling
    static class Relay {
        final List<Long> starts = new CopyOnWriteArrayList<>();

        @Scheduled(fixedDelay = 1000)
        void run() {
            starts.add(System.nanoTime());
            Race.work(500);
        }
    }

    // routes row: `@Scheduled(fixedDelay = 1000)`
    @Test
    void theDelayStartsWhenARunEnds() {
        try (ConfigurableApplicationContext context = App.of(Relay.class).start()) {
            List<Long> starts = context.getBean(Relay.class).starts;
            await().atMost(Duration.ofMinutes(1)).until(() -> starts.size() >= 2);
            assertThat(Duration.ofNanos(starts.get(1) - starts.get(0))).isGreaterThanOrEqualTo(Duration.ofMillis(1500));
            var task = context.getBean(ScheduledTaskHolder.class).getScheduledTasks().iterator().next().getTask();
            assertThat(((FixedDelayTask) task).getInitialDelayDuration()).isZero();
        }
        // Unlike Spring, the lab also waits before the first run, so its runs end at 1.5 s, 3 s and so on.
        Steps steps = new Steps().with("route relay \"sleep 500ms\"").with("set shop scheduled=relay fixedDelay=1s");
        assertThat(steps.run("900ms").metric("relay.running")).isZero();
        assertThat(steps.run("15.2s").metric("relay.runs")).isEqualTo(10);
    }
}
