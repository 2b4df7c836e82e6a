package outage.support;

import static outage.support.Program.unchecked;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;

/** A Kafka broker in a JVM of its own, which keeps its port and its files across restarts. */
public final class Kafka implements Server {
    private static final AtomicInteger TOPICS = new AtomicInteger();
    private static Kafka shared;

    private final int port = Program.freePort();
    private final Path folder = Program.newFolder("kafka");
    private final Program program;
    private boolean running;

    private Kafka() {
        String file = folder.resolve("server.properties").toString();
        // The short session lets a killed broker register again at once, and the rest suits a single node.
        String configuration = """
            process.roles=broker,controller
            node.id=1
            controller.quorum.voters=1@%1$s:%3$d
            controller.listener.names=CONTROLLER
            listeners=PLAINTEXT://%1$s:%2$d,CONTROLLER://%1$s:%3$d
            log.dirs=data
            broker.heartbeat.interval.ms=500
            broker.session.timeout.ms=4000
            offsets.topic.replication.factor=1
            offsets.topic.num.partitions=1
            group.initial.rebalance.delay.ms=0
            group.min.session.timeout.ms=1000
            log.cleaner.enable=false
            """.formatted(HOST, port, Program.freePort());
        unchecked(() -> Files.writeString(Path.of(file), configuration));
        java("kafka.tools.StorageTool", "format", "--cluster-id=" + Uuid.randomUuid(), "--config", file).run();
        program = java("kafka.Kafka", file);
    }

    /** Returns the running broker that all tests share, because a start takes seconds. Tests use their own topics. */
    public static synchronized Kafka shared() {
        if (shared == null) shared = new Kafka();
        shared.start();
        return shared;
    }

    public String address() {
        return HOST + ":" + port;
    }

    public Program program() {
        return program;
    }

    /** Starts the broker unless it is running. */
    public void start() {
        if (!running) program.start().awaitPort(port);
        running = true;
    }

    public void kill() {
        program.kill();
        running = false;
    }

    public Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", address()));
    }

    /** Creates a topic that no other test uses, and returns its name. */
    public String newTopic(int partitions) {
        String name = "topic" + TOPICS.incrementAndGet();
        try (Admin admin = admin()) {
            unchecked(() -> admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1))).all().get());
        }
        return name;
    }

    @Override
    public Map<String, String> properties() {
        return Map.of("spring.kafka.bootstrap-servers", address());
    }

    @Override
    public void close() {
        // The shared broker stops after the last test.
    }

    private Program java(String... arguments) {
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java",
            "-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"));
        command.addAll(List.of(arguments));
        return new Program(folder, Map.of("CLASSPATH", System.getProperty("java.class.path")), command);
    }
}
