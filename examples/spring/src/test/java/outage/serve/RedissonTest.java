package outage.serve;

import static java.util.concurrent.CompletableFuture.supplyAsync;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisException;
import org.redisson.config.Config;
import org.redisson.config.ConstantDelay;
import org.redisson.spring.cache.CacheConfig;
import org.redisson.spring.cache.RedissonSpringCacheManager;
import org.springframework.cache.Cache;
import outage.support.Program;

/** Redisson's locks, topics and caches run against the simulated Redis, whose host loses power. */
class RedissonTest {
    private final List<RedissonClient> clients = new ArrayList<>();
    private Served lab;

    @AfterEach
    void stop() {
        clients.forEach(RedissonClient::shutdown);
        lab.close();
    }

    @Test
    void aReleaseWakesAWaiterAndTheWatchdogRenews() {
        lab = new Served("two.lab");
        RedissonClient holder = connect("cache", new Config().setLockWatchdogTimeout(6000));
        RLock lock = holder.getLock("job");
        lock.lock();
        long firstExpiry = holder.getBucket("job").getExpireTime();
        RLock other = connect("cache", new Config()).getLock("job");
        var waiter = supplyAsync(() -> Program.unchecked(() -> other.tryLock(2, MINUTES)));
        await().atMost(Program.TIMEOUT).until(() -> holder.getBucket("job").getExpireTime() > firstExpiry);
        assertThat(waiter).isNotDone();
        lock.unlock();
        assertThat(waiter.join()).isTrue();
    }

    @Test
    void aLockSurvivesAPowerCutOnlyWithTheAppendOnlyFile() {
        lab = new Served("two.lab");
        RLock lost = connect("cache", new Config()).getLock("job");
        RLock kept = connect("durable", new Config()).getLock("job");
        lost.lock(10, MINUTES);
        kept.lock(10, MINUTES);
        lab.inject("power-cut redis-1");
        assertThatThrownBy(lost::tryLock).isInstanceOf(RedisException.class);
        lab.inject("power-on redis-1");
        await().atMost(Program.TIMEOUT).ignoreExceptions().until(() -> !lost.isLocked() && kept.isLocked());
        assertThatThrownBy(lost::unlock).isInstanceOf(IllegalMonitorStateException.class);
        kept.unlock();
        assertThat(List.of(lost.tryLock(), kept.tryLock())).containsOnly(true);
    }

    @Test
    void aTopicAndACacheWorkAgainAfterAPowerCut() {
        lab = new Served("two.lab");
        RedissonClient client = connect("cache", new Config());
        List<String> received = new CopyOnWriteArrayList<>();
        client.getTopic("news").addListener(String.class, (channel, message) -> received.add(message));
        Cache cache = new RedissonSpringCacheManager(client, Map.of("products", new CacheConfig(600_000, 0)))
            .getCache("products");
        assertThat(List.of(cache.get(1, () -> "old"), cache.get(1, () -> "new"))).containsExactly("old", "old");
        assertThat(client.getTopic("news").publish("before")).isEqualTo(1);
        await().atMost(Program.TIMEOUT).until(() -> received.contains("before"));
        lab.inject("power-cut redis-1");
        lab.inject("power-on redis-1");
        await().atMost(Program.TIMEOUT).ignoreExceptions().until(() -> client.getTopic("news").publish("after") == 1);
        await().atMost(Program.TIMEOUT).until(() -> received.contains("after"));
        await().atMost(Program.TIMEOUT).ignoreExceptions().until(() -> cache.get(1, () -> "new").equals("new"));
    }

    @Test
    void aConfirmedLockSurvivesASentinelFailover() {
        lab = new Served("sentinel.lab").awaitSentinels();
        Config config = new Config();
        config.useSentinelServers().setMasterName("red").addSentinelAddress("redis://" + lab.address("s1"));
        RedissonClient client = Redisson.create(config);
        clients.add(client);
        RLock lock = client.getLock("job");
        lock.lock(10, MINUTES);
        lab.inject("power-cut redis-1");
        await().atMost(Program.TIMEOUT).ignoreExceptions().until(client.getLock("other")::tryLock);
        assertThat(lock.isHeldByCurrentThread()).isTrue();
        lock.unlock();
        assertThat(lock.isLocked()).isFalse();
    }

    /** Shortens the timeouts. The PING is what replaces a subscription whose host has lost power. */
    private RedissonClient connect(String store, Config config) {
        config.useSingleServer().setAddress("redis://" + lab.address(store)).setTimeout(1500)
            .setPingConnectionInterval(2000).setRetryDelay(new ConstantDelay(Duration.ofMillis(300)))
            .setConnectionMinimumIdleSize(1);
        clients.add(Redisson.create(config));
        return clients.get(clients.size() - 1);
    }
}
