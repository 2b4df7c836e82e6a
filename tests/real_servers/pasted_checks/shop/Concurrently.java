import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

class Concurrently {
    static final int THREADS = 8;

    static <T> List<T> call(Callable<T> task) throws Exception {
        var threads = Executors.newFixedThreadPool(THREADS);
        var results = new ArrayList<T>();
        for (var result : threads.invokeAll(Collections.nCopies(THREADS, task))) results.add(result.get());
        threads.shutdown();
        return results;
    }

    static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) LockSupport.parkNanos(5_000_000);
    }
}
