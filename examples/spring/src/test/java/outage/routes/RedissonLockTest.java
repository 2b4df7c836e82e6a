package outage.routes;

import static java.util.concurrent.CompletableFuture.supplyAsync;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static outage.support.Program.unchecked;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import outage.support.Lab;
import outage.support.Program;
import outage.support.Redis;

/**
 * The rows of the Spring table in docs/reference/routes.md about RLock.
 * RedissonReplicasTest covers replicas=connected.
 */
class RedissonLockTest {
    private static Redis redis;
    private static RedissonClient client;

    @BeforeAll
    static void start() {
        redis = new Redis("save \"\"");
        Config config = new Config().setLockWatchdogTimeout(6000);
        config.useSingleServer().setAddress("redis://" + redis.address());
        client = Redisson.create(config);
    }

    @AfterAll
    static void stop() {
        client.shutdown();
        redis.close();
    }

    // routes row: `RLock.lock()`
    @Test
    void lockIsRenewedAndWaitsWithoutALimit() {
        assertThat(new Config().getLockWatchdogTimeout()).isEqualTo(30_000);
        RLock lock = client.getLock("renewed");
        lock.lock();
        String firstExpiry = redis.cli("PEXPIRETIME", "renewed");
        var waiter = onNewThread(() -> {
            lock.lock();
            return lock.isHeldByCurrentThread();
        });
        await().atMost(Program.TIMEOUT).until(() -> !redis.cli("PEXPIRETIME", "renewed").equals(firstExpiry));
        assertThat(Long.parseLong(redis.cli("PEXPIRETIME", "renewed")) - Long.parseLong(firstExpiry))
            .as("the renewal after a third of the lease").isGreaterThan(1800);
        assertThat(waiter).isNotDone();
        lock.unlock();
        assertThat(waiter.join()).isTrue();

        Lab lab = twoRequests("lock job in redis; sleep 40s", "lock job in redis");
        assertThat(lab.metric("second.latency_max")).isGreaterThan(39e9);
        assertThat(lab.metric("waiter.ok")).isEqualTo(1);
    }

    // routes row: `RLock.tryLock(5, 3, SECONDS)`
    @Test
    void tryLockGivesUpAfterItsWaitAndLosesTheLockAfterItsLease() throws InterruptedException {
        RLock busy = client.getLock("busy");
        busy.lock(600, SECONDS);
        long start = System.nanoTime();
        var refused = onNewThread(() -> busy.tryLock(5, 3, SECONDS));
        RLock leased = client.getLock("leased");
        assertThat(leased.tryLock(5, 3, SECONDS)).isTrue();
        assertThat(onNewThread(() -> leased.tryLock(5, 3, SECONDS)).join()).isTrue();
        assertThatThrownBy(leased::unlock).isInstanceOf(IllegalMonitorStateException.class);
        assertThat(refused.join()).isFalse();
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(4900));

        String step = "lock job in redis wait=5s lease=3s catch lock-timeout return busy";
        Lab held = twoRequests("lock job in redis; sleep 40s", step);
        assertThat(held.metric("waiter.busy")).isEqualTo(1);
        assertThat(held.metric("second.latency_max")).isBetween(5e9, 5.1e9);
        assertThat(twoRequests(step + "; sleep 40s", step).metric("waiter.lock_overlaps")).isEqualTo(1);
    }

    private static <T> CompletableFuture<T> onNewThread(Callable<T> call) {
        return supplyAsync(() -> unchecked(call), task -> new Thread(task).start());
    }

    private static Lab twoRequests(String holder, String waiter) {
        return Lab.script("""
            machine app-1
            machine redis-1
            add store redis on redis-1
            route holder "%s"
            route waiter "%s"
            add server shop on app-1 stack=tomcat
            add client first on app-1 to=shop route=holder arrival=constant rate=1/s start=1s count=1 timeout=1min
            add client second on app-1 to=shop route=waiter arrival=constant rate=1/s start=1.1s count=1 timeout=1min
            run 1min
            """.formatted(holder, waiter));
    }
}
