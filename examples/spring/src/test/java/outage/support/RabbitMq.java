package outage.support;

import static outage.support.Program.unchecked;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A RabbitMQ node that keeps its port and its files across restarts. */
public final class RabbitMq implements Server {
    private static RabbitMq shared;

    private final int port = Program.freePort();
    private final Path folder = Program.newFolder("rabbitmq");
    private final Map<String, String> environment;
    private final Program program;
    private boolean running;

    private RabbitMq() {
        int mapperPort = Program.freePort();
        unchecked(() -> Files.writeString(folder.resolve("rabbitmq.conf"), "listeners.tcp.1 = " + HOST + ":" + port));
        environment = Map.of(
            "HOME", folder.toString(),
            "ERL_EPMD_PORT", "" + mapperPort,
            "RABBITMQ_NODENAME", "rabbit@localhost",
            "RABBITMQ_DIST_PORT", "" + Program.freePort(),
            "RABBITMQ_CONFIG_FILE", folder + "/rabbitmq.conf",
            "RABBITMQ_ENABLED_PLUGINS_FILE", folder + "/plugins",
            "RABBITMQ_MNESIA_BASE", folder + "/data",
            "RABBITMQ_LOG_BASE", folder + "/log",
            "ERL_FLAGS", "+sbwt none -kernel inet_dist_use_interface {127,0,0,1}",
            // This makes the start script replace itself with the node, so that signals reach the node.
            "RUNNING_UNDER_SYSTEMD", "true");
        new Program(folder, environment, List.of(Program.installed("epmd"), "-address", HOST))
            .start().awaitPort(mapperPort);
        program = new Program(folder, environment, List.of(Program.installed("rabbitmq-server")));
    }

    /** Returns the running node that all tests share, because a start takes seconds. Tests use their own queues. */
    public static synchronized RabbitMq shared() {
        if (shared == null) shared = new RabbitMq();
        shared.start();
        return shared;
    }

    public int port() {
        return port;
    }

    public Program program() {
        return program;
    }

    /** Starts the node unless it is running. */
    public void start() {
        if (!running) program.start().awaitPort(port);
        running = true;
    }

    public void kill() {
        program.kill();
        running = false;
    }

    /** Runs rabbitmqctl, and returns its output. */
    public String control(String... words) {
        List<String> command = new ArrayList<>(List.of(Program.installed("rabbitmqctl")));
        command.addAll(List.of(words));
        return new Program(folder, environment, command).run();
    }

    @Override
    public Map<String, String> properties() {
        return Map.of("spring.rabbitmq.host", HOST, "spring.rabbitmq.port", "" + port);
    }

    @Override
    public void close() {
        // The shared node stops after the last test.
    }
}
