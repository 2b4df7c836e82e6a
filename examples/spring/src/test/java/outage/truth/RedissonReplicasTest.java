package outage.truth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.config.ConstantDelay;
import outage.support.Program;
import outage.support.Redis;
import outage.support.Sentinels;
import outage.support.Server;

/** Measures the rows of tests/truth/redisson.tsv about replicas. The tests are the stages of one failover. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RedissonReplicasTest {
    private static Sentinels redis;
    private static RedissonClient client;

    @BeforeAll
    static void start() {
        redis = new Sentinels();
        Config config = new Config().setSlavesSyncTimeout(500);
        var servers = config.useSentinelServers().setMasterName(Sentinels.NAME)
            .setRetryDelay(new ConstantDelay(Duration.ofMillis(300)));
        redis.sentinels().forEach(sentinel -> servers.addSentinelAddress("redis://" + sentinel.address()));
        client = Redisson.create(config);
        // The first lock loads the scripts, and tests with a WAIT of its own whether Redis knows that command.
        lockAndUnlock("first");
    }

    @AfterAll
    static void stop() {
        client.shutdown();
        redis.close();
    }

    // redisson.single-server
    @Test
    @Order(1)
    void aSingleServerConfigurationSendsNoWait() {
        Config config = new Config();
        config.useSingleServer().setAddress("redis://" + redis.master().address());
        RedissonClient single = Redisson.create(config);
        redis.master().cli("CONFIG", "RESETSTAT");
        assertThat(single.getLock("single").tryLock()).isTrue();
        single.shutdown();
        assertThat(redis.master().info("cmdstat_wait")).isEmpty();
    }

    // redisson.unconfirmed
    @Test
    @Order(2)
    void aLockFailsAfterFiveAttemptsThatAConnectedReplicaDoesNotConfirm() {
        RLock held = client.getLock("held");
        held.lock();
        redis.replica().program().pause();
        try {
            assertThatThrownBy(held::unlock).hasStackTraceContaining("None of slaves were synced");
            redis.master().cli("CONFIG", "RESETSTAT");
            assertThatThrownBy(client.getLock("job")::tryLock).hasStackTraceContaining("None of slaves were synced");
            assertThat(redis.master().info("cmdstat_wait")).as("five locks and five releases").startsWith("calls=10,");
            assertThat(redis.master().cli("EXISTS", "held", "job")).isEqualTo("0");
        } finally {
            redis.replica().program().resume();
        }
        await().atMost(Program.TIMEOUT).until(() -> redis.sentinels().stream()
            .noneMatch(sentinel -> sentinel.cli("SENTINEL", "REPLICAS", Sentinels.NAME).contains("s_down")));
        lockAndUnlock("job");
    }

    // redisson.failover
    @Test
    @Order(3)
    void locksWorkOnANewMasterWithoutReplicas() {
        redis.killMaster();
        redis.awaitFailover();
        lockAndUnlock("after-failover");
        assertThat(redis.replica().info("connected_slaves")).isEqualTo("0");
        redis.replica().cli("CONFIG", "RESETSTAT");
        lockAndUnlock("job");
        assertThat(redis.replica().info("cmdstat_hincrby")).startsWith("calls=2,");
        assertThat(redis.replica().info("cmdstat_wait")).isEmpty();
    }

    // redisson.replica-returns
    @Test
    @Order(4)
    void aReplicaThatConnectsAfterACountOfZeroIsNotWaitedFor() {
        Redis master = redis.replica();
        try (Redis replica = new Redis("save \"\"", "replicaof " + Server.HOST + " " + master.port())) {
            await().atMost(Program.TIMEOUT).until(() -> replica.info("master_link_status").equals("up"));
            lockAndUnlock("job");
            assertThat(master.info("connected_slaves")).isEqualTo("1");
            assertThat(master.info("cmdstat_wait")).isEmpty();
        }
    }

    /** Repeats the pair until it succeeds, because Redisson needs a moment to notice a change. */
    private static void lockAndUnlock(String name) {
        await().atMost(Program.TIMEOUT).pollInSameThread().ignoreExceptions().until(() -> {
            RLock lock = client.getLock(name);
            lock.lock();
            lock.unlock();
            return true;
        });
    }
}
