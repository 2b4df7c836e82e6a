package outage.support;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.util.FileSystemUtils;

/** A real program that runs in a temporary folder and never outlives the tests. */
public final class Program {
    /** No condition takes this long unless a test is broken, even on a busy machine. */
    public static final Duration TIMEOUT = Duration.ofSeconds(120);

    private static final Path ROOT = createRoot();
    private static final AtomicInteger NEXT_PORT = new AtomicInteger((int) (ProcessHandle.current().pid() % 60) * 200);
    // The kernel kills a program when the thread that started it ends, so one lasting thread starts them all.
    private static final ExecutorService LAUNCHER = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "launcher");
        thread.setDaemon(true);
        return thread;
    });

    private final ProcessBuilder builder;
    private final Path log;
    private Process process;

    public Program(Path folder, Map<String, String> environment, List<String> command) {
        List<String> guarded = new ArrayList<>(List.of("setpriv", "--pdeathsig", "KILL"));
        guarded.addAll(command);
        log = folder.resolve(Path.of(command.get(0)).getFileName() + ".log");
        builder = new ProcessBuilder(guarded).directory(folder.toFile()).redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().putAll(environment);
    }

    /** Returns the path of a program that {@code ./check spring} has installed. */
    public static String installed(String name) {
        Path servers = Path.of(System.getenv().getOrDefault("OUTAGE_SERVERS", "../../build/servers"));
        Path path = servers.resolve("bin").resolve(name).toAbsolutePath().normalize();
        if (!Files.isExecutable(path)) throw new IllegalStateException(path + " is missing. Run ./check spring once.");
        return path.toString();
    }

    public static Path newFolder(String name) {
        return unchecked(() -> Files.createTempDirectory(ROOT, name));
    }

    /** Returns a free port below the ephemeral range, so that no client socket takes it while its server is down. */
    public static int freePort() {
        for (int tries = 0; tries < 12_000; tries++) {
            int port = 20_000 + NEXT_PORT.getAndIncrement() % 12_000;
            try (var socket = new ServerSocket(port, 1, InetAddress.getByName(Server.HOST))) {
                return socket.getLocalPort();
            } catch (IOException inUse) {
                // Another program has this port, so the loop tries the next one.
            }
        }
        throw new IllegalStateException("No port is free");
    }

    public static boolean accepts(int port) {
        try (var socket = new Socket(Server.HOST, port)) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }

    public Program start() {
        process = CompletableFuture.supplyAsync(() -> unchecked(builder::start), LAUNCHER).join();
        return this;
    }

    /** Waits until the program is ready, and fails with its output if it exits first. */
    public Program awaitReady(Callable<Boolean> ready) {
        await().atMost(TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(50)).ignoreExceptions()
            .until(() -> !process.isAlive() || ready.call());
        if (!process.isAlive()) throw new IllegalStateException(builder.command() + " exited:\n" + output());
        return this;
    }

    public Program awaitPort(int port) {
        return awaitReady(() -> accepts(port));
    }

    /** Runs the program to its end and returns its output, or fails with that output. */
    public String run() {
        int status = start().process.onExit().join().exitValue();
        String output = output();
        unchecked(() -> Files.deleteIfExists(log));
        if (status != 0) throw new IllegalStateException(builder.command() + " failed:\n" + output);
        return output;
    }

    public String output() {
        return unchecked(() -> Files.readString(log));
    }

    /** Sends SIGKILL, and waits until the process has ended. */
    public void kill() {
        kill(process.toHandle());
    }

    /** Sends SIGTERM, and waits until the process has ended. */
    public void stop() {
        process.destroy();
        process.onExit().join();
    }

    /** Sends SIGSTOP, and waits, because the other threads keep running until one thread has taken the signal. */
    public void pause() {
        signal("STOP");
        // A thread may exit between the listing and the read of its status.
        await().atMost(TIMEOUT).pollInSameThread().pollInterval(Duration.ofMillis(1))
            .ignoreExceptionsInstanceOf(IOException.class).until(this::allThreadsStopped);
    }

    /** Sends SIGCONT. */
    public void resume() {
        signal("CONT");
    }

    /** Calls a method whose checked exceptions can only fail the test. */
    public static <T> T unchecked(Callable<T> call) {
        try {
            return call.call();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private void signal(String name) {
        var kill = new ProcessBuilder("kill", "-" + name, Long.toString(process.pid()));
        if (unchecked(() -> kill.start().waitFor()) != 0) {
            throw new IllegalStateException(builder.command() + " did not receive SIG" + name + ":\n" + output());
        }
    }

    private boolean allThreadsStopped() throws IOException {
        try (var threads = Files.newDirectoryStream(Path.of("/proc", Long.toString(process.pid()), "task"))) {
            for (Path thread : threads) {
                if (!Files.readString(thread.resolve("status")).contains("\nState:\tT")) return false;
            }
        }
        return true;
    }

    private static void kill(ProcessHandle process) {
        List<ProcessHandle> descendants = process.descendants().toList();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
        await().atMost(TIMEOUT).pollInSameThread().pollInterval(Duration.ofMillis(5)).until(() -> !process.isAlive());
    }

    private static Path createRoot() {
        Path root = unchecked(() -> Files.createTempDirectory("outage-spring"));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            ProcessHandle.current().children().forEach(Program::kill);
            try {
                FileSystemUtils.deleteRecursively(root);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }));
        return root;
    }
}
