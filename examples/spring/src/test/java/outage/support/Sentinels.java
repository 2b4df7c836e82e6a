package outage.support;

import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A master, one replica and three Sentinels. Everything reaches the master through a relay, which can go silent. */
public final class Sentinels implements Server {
    public static final String NAME = "mymaster";

    private final Redis master = new Redis("save \"\"", "repl-diskless-sync-delay 0");
    private final Relay relay = new Relay(master.port());
    private final Redis replica =
        new Redis("save \"\"", "repl-diskless-sync-delay 0", "replicaof " + HOST + " " + relay.port());
    private final List<Redis> sentinels;

    public Sentinels() {
        // A Sentinel asks for the replicas only every 10 s, so the replica has to be there first.
        await().atMost(Program.TIMEOUT).until(() -> master.info("slave0").contains("state=online"));
        sentinels = Stream.generate(() -> Redis.sentinel(
            "sentinel monitor " + NAME + " " + HOST + " " + relay.port() + " 2",
            "sentinel down-after-milliseconds " + NAME + " 2000",
            "sentinel failover-timeout " + NAME + " 4000")).limit(3).toList();
        await().atMost(Program.TIMEOUT).until(() -> sentinels.stream()
            .allMatch(sentinel -> sentinel.info("master0").endsWith("slaves=1,sentinels=3")));
    }

    /** Returns the server that was the master at first. */
    public Redis master() {
        return master;
    }

    public Redis replica() {
        return replica;
    }

    public Relay relay() {
        return relay;
    }

    public List<Redis> sentinels() {
        return sentinels;
    }

    /** Kills the master. Its connections close, as they do when only the process dies. */
    public void killMaster() {
        master.kill();
        relay.close();
    }

    /** Cuts the master's power. Its connections stay open, but nothing arrives. */
    public void cutPower() {
        relay.silence();
        master.kill();
    }

    /** Waits until every Sentinel names the replica as the master. */
    public void awaitFailover() {
        await().atMost(Program.TIMEOUT).until(() -> sentinels.stream()
            .allMatch(sentinel -> sentinel.info("master0").contains("address=" + replica.address() + ",")));
    }

    @Override
    public Map<String, String> properties() {
        return Map.of("spring.data.redis.sentinel.master", NAME, "spring.data.redis.sentinel.nodes",
            sentinels.stream().map(Redis::address).collect(Collectors.joining(",")));
    }

    @Override
    public void close() {
        sentinels.forEach(Redis::close);
        replica.close();
        killMaster();
    }
}
