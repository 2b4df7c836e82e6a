package outage.lesson06;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static outage.support.Program.TIMEOUT;

import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions.RefreshTrigger;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import outage.support.App;
import outage.support.Boot;
import outage.support.Program;
import outage.support.Redis;

class SlotMapTest {
    @Test
    void onlyAClientThatRefreshesItsSlotMapFindsThePromotedReplica() {
        try (Redis master = node(); Redis replica = node()) {
            createCluster(master, replica);
            try (var defaults = app(master, replica).start();
                 var fixed = app(master, replica).load("lesson06/application.yml").start()) {
                // Adaptive refresh is the default since Boot 4.1.
                assertThat(refresh(defaults).getAdaptiveRefreshTriggers())
                    .isEqualTo(Boot.isVersion4() ? EnumSet.allOf(RefreshTrigger.class) : Set.of());
                assertThat(refresh(defaults).isPeriodicRefreshEnabled()).isFalse();
                assertThat(refresh(fixed).getAdaptiveRefreshTriggers()).isNotEmpty();
                assertThat(refresh(fixed).isPeriodicRefreshEnabled()).isTrue();
                assertThat(refresh(fixed).getRefreshPeriod()).hasSeconds(5);
                awaitSuccess(defaults);
                awaitSuccess(fixed);

                // This cluster has no other master that could vote, so the test promotes the replica.
                replica.cli("CLUSTER", "FAILOVER", "TAKEOVER");
                master.kill();

                awaitSuccess(fixed);
                if (Boot.isVersion4()) awaitSuccess(defaults);
                else assertThatThrownBy(() -> write(defaults)).isInstanceOf(DataAccessException.class);
            }
        }
    }

    private static Redis node() {
        return new Redis("cluster-enabled yes", "cluster-port " + Program.freePort(), "repl-diskless-sync-delay 0");
    }

    private static void createCluster(Redis master, Redis replica) {
        master.cli("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
        String busPort = master.cli("CONFIG", "GET", "cluster-port").lines().toList().get(1);
        replica.cli("CLUSTER", "MEET", Redis.HOST, "" + master.port(), busPort);
        String id = master.cli("CLUSTER", "MYID");
        await().atMost(TIMEOUT).until(() -> replica.cli("CLUSTER", "REPLICATE", id).equals("OK"));
        await().atMost(TIMEOUT).until(() -> replica.info("master_link_status").equals("up"));
    }

    private static App app(Redis master, Redis replica) {
        return App.of(Lesson06Application.class).set("spring.data.redis.timeout", "1s")
            .set("spring.data.redis.cluster.nodes", master.address() + "," + replica.address());
    }

    private static ClusterTopologyRefreshOptions refresh(ApplicationContext app) {
        var client = app.getBean(LettuceConnectionFactory.class).getRequiredNativeClient();
        return ((ClusterClientOptions) client.getOptions()).getTopologyRefreshOptions();
    }

    private static void awaitSuccess(ApplicationContext app) {
        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> write(app));
    }

    private static void write(ApplicationContext app) {
        app.getBean(StringRedisTemplate.class).opsForValue().increment("orders");
    }
}
