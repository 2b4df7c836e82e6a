import com.zaxxer.hikari.HikariDataSource;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.util.Assert;
import org.springframework.web.bind.annotation.*;

/** Each endpoint uses a block as its comments say, and returns what it observed. */
@RestController
class Shop {
    @Autowired Map<String, CouponService> services;
    @Autowired CouponRepository coupons;
    @Autowired LockingIssuer locking;
    @Autowired HikariDataSource pool;
    @Autowired FixedWindow window;
    @Autowired SlidingLog log;
    @Autowired Feeds feeds;
    @Autowired OrderIds orderIds;
    @Autowired Snowflake snowflake;

    @GetMapping("/connections")
    int countHeldConnections() {
        coupons.findById(1L);
        return pool.getHikariPoolMXBean().getActiveConnections();
    }

    @GetMapping("/coupons/{option}")
    int countConflicts(@PathVariable String option) throws Exception {
        CouponService.readers = new CountDownLatch(option.equals("jvm") ? 0 : Concurrently.THREADS);
        return Collections.frequency(Concurrently.call(() -> {
            try {
                switch (option) {
                    case "jvm" -> locking.issue(1);
                    case "retry" -> new RetryingIssuer(services.get("version")).issue(1);
                    default -> services.get(option).issue(1);
                }
                return "issued";
            } catch (SoldOutException e) {
                return "sold out";
            } catch (OptimisticLockingFailureException e) {
                return "conflict";
            }
        }), "conflict");
    }

    @GetMapping("/single-flight")
    int countLoads() throws Exception {
        var flights = new SingleFlight<String, Integer>();
        try {
            return flights.get("key", Integer::valueOf);
        } catch (NumberFormatException expected) {
            Assert.isNull(flights.get("key", key -> null), "A failure must not be cached");
        }
        var loads = new AtomicInteger();
        var callers = new CopyOnWriteArrayList<Thread>();
        return Collections.max(Concurrently.call(() -> {
            callers.add(Thread.currentThread());
            return flights.get("key", key -> {
                loads.incrementAndGet();
                Concurrently.await(() -> loads.get() > 1
                    || callers.stream().map(LockSupport::getBlocker).filter(Objects::nonNull).count() == Concurrently.THREADS - 1);
                return loads.get();
            });
        }));
    }

    @GetMapping("/limit/fixed")
    int floodWindow() {
        var limiter = window;
        // paste: rate-limit fixed limit-fixed-window 3
        return passed;
    }

    @GetMapping("/limit/log")
    int floodLog() {
        var limiter = log;
        // paste: rate-limit log limit-sliding-log 3
        return passed;
    }

    /** Author 0 is a celebrity, and the queue delivers every post twice. */
    @GetMapping("/feed/{option}")
    String postAndRead(@PathVariable String option) {
        Assert.state(read(option, 42).isEmpty(), "A new feed must be empty");
        for (long id = 1; id <= 30; id++) {
            feeds.save(id % 2, id, "" + id);
            for (int delivery = 0; delivery < 2; delivery++) consume(option, id, id % 2 == 0, List.of(42L));
        }
        return String.join(" ", read(option, 42));
    }

    private void consume(String option, long id, boolean celebrity, List<Long> fans) {
        if (option.equals("push")) {
            // paste: news-feed push feed-push 2
        } else if (option.equals("hybrid")) {
            // paste: news-feed hybrid feed-push 2
        }
    }

    private List<String> read(String option, long user) {
        var followedAuthors = List.of(0L, 1L);
        var followedCelebrities = List.of(0L);
        if (option.equals("push")) {
            // paste: news-feed push feed-read 3
        } else if (option.equals("pull")) {
            // paste: news-feed pull feed-read 3
        }
        // paste: news-feed hybrid feed-read 3
    }

    @GetMapping("/uuids")
    String describeUuids() {
        // paste: unique-ids random id-uuid4 1
        long before = System.currentTimeMillis();
        UUID timed = Uuid7.next();
        long time = timed.getMostSignificantBits() >>> 16;
        Assert.state(before <= time && time <= System.currentTimeMillis(), "A UUIDv7 must start with the time");
        Assert.state(Stream.generate(Uuid7::next).limit(1000).distinct().count() == 1000, "UUIDs must differ");
        return id.version() + " " + timed.version() + " " + timed.variant();
    }

    @GetMapping("/snowflakes")
    String describeSnowflakes() throws Exception {
        var ids = Concurrently.call(() -> Stream.generate(snowflake::nextId).limit(10_000).toList());
        return ids.stream().flatMap(List::stream).distinct().count() + " from " + (snowflake.nextId() >> 12 & 1023);
    }

    @GetMapping("/counter")
    long nextOrderId() {
        return orderIds.next();
    }
}
