package outage.tradeoffs;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.util.Map;
import java.util.Objects;
import java.util.Scanner;
import java.util.function.LongSupplier;

/**
 * Controls an echo server through its standard input, which still works when the server accepts no more connections.
 * The commands are "heap", which measures the live heap in bytes, and "wait MILLIS". Each gets a numbered reply.
 */
final class EchoConsole {
    private static volatile long waitMillis;

    private EchoConsole() {
    }

    /** Returns how long each message waits for another service. */
    static long waitMillis() {
        return waitMillis;
    }

    static void run() {
        run(Map.of());
    }

    /** Each name in {@code gauges} is a further command, which replies with that gauge's value. */
    static void run(Map<String, LongSupplier> gauges) {
        Scanner input = new Scanner(System.in);
        for (int number = 1; input.hasNext(); number++) {
            String command = input.next();
            long result = switch (command) {
                case "heap" -> measureLiveHeap();
                case "wait" -> waitMillis = input.nextLong();
                default -> Objects.requireNonNull(gauges.get(command), "unknown command: " + command).getAsLong();
            };
            System.out.println("reply " + number + ": " + result);
        }
    }

    private static long measureLiveHeap() {
        System.gc();
        return ManagementFactory.getMemoryPoolMXBeans().stream().filter(pool -> pool.getType() == MemoryType.HEAP)
            .mapToLong(pool -> pool.getCollectionUsage().getUsed()).sum();
    }
}
