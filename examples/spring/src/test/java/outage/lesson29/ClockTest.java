package outage.lesson29;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import outage.support.Comparison;
import outage.support.Lab;
import outage.support.MySql;

class ClockTest {
    private static final String WORLD = "../../../../../tests/truth/ids/clock-step.lab";

    private final AtomicLong clock = new AtomicLong(1_800_000_000_000L);
    private JdbcTemplate jdbc;
    private long worker = 1;
    private long last;
    private long sequence;

    @BeforeEach
    void createTables() {
        jdbc = new JdbcTemplate(new SingleConnectionDataSource(new MySql().connect(), true));
        jdbc.execute("CREATE TABLE orders (id BIGINT PRIMARY KEY)");
    }

    private long naiveId() {
        long now = clock.get();
        sequence++;
        // real: if (now != last) sequence = 0
        if (now != last) sequence = 0;
        last = now;
        return now << 22 | worker << 12 | sequence;
    }

    private long checkedId() {
        long now = clock.get();
        // real: if (now < last) throw
        if (now < last) throw new IllegalStateException("The clock moved back");
        return naiveId();
    }

    /** Inserts an order every 5 ms for 6 s, and steps the clock back by 2 s halfway. Returns the failures. */
    private int failures(LongSupplier ids) {
        int failed = 0;
        jdbc.execute("BEGIN");
        for (int i = 0; i < 1200; i++) {
            clock.addAndGet(i == 600 ? 5 - 2000 : 5);
            try {
                jdbc.update("INSERT INTO orders VALUES (?)", ids.getAsLong());
            } catch (DuplicateKeyException | IllegalStateException e) {
                failed++;
            }
        }
        jdbc.execute("COMMIT");
        return failed;
    }

    private void compare(String variant, String figure, int real) {
        double lab = Lab.world(WORLD).metric(variant, "order.failed");
        Comparison.record(29, "clock steps back 2 s, " + figure + ": failed orders", real, lab);
        assertThat((double) real).isCloseTo(lab, withinPercentage(1));
    }

    @Test
    void aNaiveGeneratorRepeatsIds() {
        compare("naive", "no check", failures(this::naiveId));
    }

    @Test
    void anotherWorkerNumberRepeatsIdsToo() {
        // real: worker = 2
        worker = 2;
        assertThat(failures(this::naiveId)).isEqualTo(400);
    }

    @Test
    void theCheckFailsUntilTheClockHasCaughtUp() {
        compare("refuse", "generator throws", failures(this::checkedId));
    }

    @Test
    void keepingTheLastTimestampFailsNoOrder() {
        compare("hold", "last timestamp kept", failures(new Snowflake(1, clock::get)::nextId));
    }

    @Test
    void idsKeepRisingWhenTheSequenceOverflows() {
        Snowflake snowflake = new Snowflake(1023, clock::get);
        long first = snowflake.nextId();
        clock.addAndGet(-2000);
        long[] ids = LongStream.generate(snowflake::nextId).limit(10_000).toArray();
        assertThat(ids).isSorted().doesNotHaveDuplicates();
        assertThat(ids[0]).isGreaterThan(first);
    }

    @Test
    void aRestartNeedsTheHighestStoredId() {
        long stored = new Snowflake(1, clock::get).nextId();
        assertThat(new Snowflake(1, clock::get).nextId()).isEqualTo(stored);
        Snowflake resumed = new Snowflake(1, clock::get);
        resumed.resumeAfter(stored);
        assertThat(resumed.nextId()).isGreaterThan(stored);
    }

    @Test
    void aVersionReportsTheConflictThatATimestampHides() {
        jdbc.execute("CREATE TABLE profile (id BIGINT PRIMARY KEY, name TEXT, written BIGINT, version BIGINT)");
        jdbc.execute("INSERT INTO profile VALUES (1, 'old', 0, 7)");
        Profiles profiles = new Profiles(jdbc);
        profiles.saveIfNewer(1, "phone", clock.get() + 2000);
        profiles.saveIfNewer(1, "laptop", clock.get() + 1000);
        assertThat(jdbc.queryForObject("SELECT name FROM profile", String.class)).isEqualTo("phone");

        profiles.save(1, "phone", 7);
        assertThatThrownBy(() -> profiles.save(1, "laptop", 7)).isInstanceOf(OptimisticLockingFailureException.class);
        profiles.save(1, "laptop", 8);
        assertThat(jdbc.queryForObject("SELECT name FROM profile", String.class)).isEqualTo("laptop");
    }
}
