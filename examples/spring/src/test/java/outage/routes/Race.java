package outage.routes;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Runs code on several threads, in an order that latches decide. */
public final class Race {
    private Race() {
    }

    public static CompletableFuture<Void> start(Runnable body) {
        return CompletableFuture.runAsync(body, task -> new Thread(task).start());
    }

    /** Runs the body on this many threads at once, and returns the exceptions that they threw. */
    public static List<Throwable> together(int threads, Runnable body) {
        return IntStream.range(0, threads).mapToObj(i -> start(body)).toList().stream()
            .flatMap(thread -> thread.handle((result, error) -> error).orTimeout(2, TimeUnit.MINUTES)
                .thenApply(error -> error == null ? List.<Throwable>of() : List.of(error.getCause())).join().stream())
            .toList();
    }

    public static void waitFor(CountDownLatch latch) {
        try {
            if (!latch.await(1, TimeUnit.MINUTES)) throw new AssertionError("The other threads did not arrive");
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Waits until as many threads have arrived as the latch counts. Later arrivals pass at once. */
    public static void meet(CountDownLatch latch) {
        latch.countDown();
        waitFor(latch);
    }

    /** Stands for slow work. */
    public static void work(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
