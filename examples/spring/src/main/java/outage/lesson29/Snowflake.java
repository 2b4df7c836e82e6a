package outage.lesson29;

import java.util.function.LongSupplier;

/** Issues IDs with 41 bits of milliseconds, 10 bits for the worker and 12 bits for the sequence. */
public final class Snowflake {
    private static final long EPOCH = 1_735_689_600_000L;

    private final long worker;
    private final LongSupplier clock;
    private long last;
    private long sequence;

    /** No two running generators may share a worker number. The clock is usually System::currentTimeMillis. */
    public Snowflake(int worker, LongSupplier clock) {
        if (worker < 0 || worker > 1023) throw new IllegalArgumentException("The worker must be from 0 to 1023");
        this.worker = worker;
        this.clock = clock;
    }

    // snippet: 29.1
    // Each process needs its own worker number, from 0 to 1023.
    public synchronized long nextId() {
        long now = clock.getAsLong() - EPOCH;
        // real: Math.max(now, last)
        long time = Math.max(now, last);
        sequence = time == last ? (sequence + 1) % 4096 : 0;
        // After 4,096 IDs, borrow the next millisecond.
        if (time == last && sequence == 0) time++;
        last = time;
        return time << 22 | worker << 12 | sequence;
    }
    // end snippet

    /** Continues after this worker's highest stored ID, because a restart forgets the last timestamp. */
    public synchronized void resumeAfter(long id) {
        last = id >> 22;
        sequence = id % 4096;
    }
}
