package outage.serve;

import static org.awaitility.Awaitility.await;
import static outage.support.Program.unchecked;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import outage.support.Lab;
import outage.support.Program;
import outage.support.Server;

/** A running {@code outage serve --plain}, which reads its commands from a named pipe. */
final class Served implements AutoCloseable {
    private final Path folder = Program.newFolder("serve");
    private final Program program;

    /** Serves a world of src/test/resources/serve. */
    Served(String world) {
        program = new Program(folder, Map.of("XDG_DATA_HOME", folder.toString()), List.of("sh", "-c",
            "mkfifo commands && exec \"$@\" <>commands", "sh", Lab.program(), "serve",
            Path.of("src/test/resources/serve", world).toAbsolutePath().toString(),
            "--plain", "--lang", "en", "--port", "" + adjacentPorts()));
        program.start().awaitReady(() -> program.output().contains("redis-cli -p"));
    }

    int port(String component) {
        Matcher line = Pattern.compile("(?m)^" + component + ": redis-cli -p (\\d+) ").matcher("");
        await().atMost(Program.TIMEOUT).until(() -> line.reset(program.output()).find());
        return Integer.parseInt(line.group(1));
    }

    String address(String component) {
        return Server.HOST + ":" + port(component);
    }

    /** Waits until the Sentinels have found each other and the replica, which takes a few seconds. */
    Served awaitSentinels() {
        for (String sentinel : List.of("s1", "s2", "s3")) {
            Program info = new Program(folder, Map.of(),
                List.of(Program.installed("redis-cli"), "-h", Server.HOST, "-p", "" + port(sentinel), "INFO"));
            await().atMost(Program.TIMEOUT).until(() -> info.run().contains("slaves=1,sentinels=3"));
        }
        return this;
    }

    /** Types a fault, and waits until it has taken effect. */
    void inject(String fault) {
        int before = program.output().length();
        unchecked(() -> Files.writeString(folder.resolve("commands"), fault + "\n"));
        await().atMost(Program.TIMEOUT).until(() -> program.output().indexOf(fault, before) >= 0);
    }

    @Override
    public void close() {
        program.kill();
        System.out.println(program.output());
    }

    /** A world has at most two Redis servers, and they take consecutive ports. */
    private static int adjacentPorts() {
        int port = Program.freePort();
        for (int next = Program.freePort(); next != port + 1; next = Program.freePort()) port = next;
        return port;
    }
}
