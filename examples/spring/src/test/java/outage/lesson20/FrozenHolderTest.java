package outage.lesson20;

import static java.util.concurrent.CompletableFuture.runAsync;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static outage.support.Program.unchecked;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import org.hibernate.resource.jdbc.spi.StatementInspector;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.OptimisticLockingFailureException;
import outage.support.App;
import outage.support.Comparison;
import outage.support.Lab;
import outage.support.MySql;
import outage.support.Program;
import outage.support.Redis;

/** shop-1 freezes just before its UPDATE. Meanwhile shop-2 gets 50 requests, as it does in 5 s at 10 requests/s. */
class FrozenHolderTest {
    private static final Executor NEW_THREAD = task -> new Thread(task).start();
    private static final AtomicBoolean ARMED = new AtomicBoolean();
    private static final Semaphore FROZEN = new Semaphore(0);
    private static final Semaphore RESUMED = new Semaphore(0);

    private static MySql mysql;
    private static Redis redis;
    private static ConfigurableApplicationContext app;
    private static RedissonClient redisson;
    private static CouponService service;
    private static LockedIssuer shop1;
    private static LockedIssuer shop2;

    /** Hibernate calls this before it sends a statement. */
    public static class Freezer implements StatementInspector {
        @Override
        public String inspect(String sql) {
            if (sql.startsWith("update") && ARMED.getAndSet(false)) {
                FROZEN.release();
                RESUMED.acquireUninterruptibly();
            }
            return sql;
        }
    }

    @BeforeAll
    static void start() {
        mysql = new MySql();
        redis = new Redis("save \"\"");
        app = App.of(Lesson20Application.class).with(mysql).with(redis)
            .set("spring.jpa.properties.hibernate.session_factory.statement_inspector", Freezer.class.getName())
            .start();
        redisson = app.getBean(RedissonClient.class);
        service = app.getBean(CouponService.class);
        shop1 = app.getBean(LockedIssuer.class);
        shop2 = new LockedIssuer(redisson, service);
    }

    @AfterAll
    static void stop() {
        app.close();
        redis.close();
    }

    @BeforeEach
    void restock() {
        redis.cli("FLUSHALL");
        mysql.jdbc().batchUpdate("delete from issued_coupon", "replace into coupon (id, stock) values (1, 100)",
            "replace into versioned_coupon (id, stock, version) values (1, 100, 0)");
    }

    @Test
    void anExpiredLeaseOversells() {
        freeze(shop1::issueWithShortLease, shop2::issueWithShortLease, () -> issued() == 50).join();
        compare("lease of 3 s", 150, "");
    }

    @Test
    void aJvmLockOversells() {
        freeze(shop1::issueWithJvmLock, shop2::issueWithJvmLock, () -> issued() == 50).join();
        compare("synchronized", 150, "edit issue replace lock \"lock coupon\"");
    }

    @Test
    void aLongerLeaseMakesTheOtherServerWait() {
        freeze(shop1::issueWithLongLease, shop2::issueWithLongLease, this::waitsForRedisLock).join();
        compare("lease of 10 s", 100, "edit issue replace lock \"lock coupon in redis lease=10s\"");
    }

    @Test
    void theWatchdogMakesTheOtherServerWait() {
        freeze(shop1::issueWithWatchdog, shop2::issueWithWatchdog, this::waitsForRedisLock).join();
        compare("watchdog", 100, "edit issue replace lock \"lock coupon in redis\"");
    }

    @Test
    void aRowLockMakesTheOtherServerWait() {
        String waiters = "select count(*) from information_schema.processlist"
            + " where db = database() and info like 'select%from coupon%for update%' and id <> connection_id()";
        freeze(service::issueWithRowLock, service::issueWithRowLock,
            () -> mysql.jdbc().queryForObject(waiters, Integer.class) == 1 && issued() == 0).join();
        compare("row lock", 100,
            "edit issue remove lock\nedit issue replace select \"n = select coupons 1 for update\"");
    }

    @Test
    void aVersionCheckFailsTheLateRequest() {
        var late = freeze(service::issueWithVersion, service::issueWithVersion, () -> issued() == 50);
        assertThatThrownBy(late::join).hasCauseInstanceOf(OptimisticLockingFailureException.class);
        compare("@Version", 100, "edit issue replace update "
            + "\"changed = update coupons 1 = n - 1 where value == n; if changed == 0 throw conflict\"");
    }

    @Test
    void anAtomicUpdateIsCorrectAndBlocksNobody() {
        freeze(service::issueAtomically, service::issueAtomically, () -> issued() == 50).join();
        compare("atomic UPDATE", 100, "edit issue remove lock\nedit issue replace update "
            + "\"changed = update coupons 1 = value - 1 where value > 0; if changed == 0 return sold-out\"");
    }

    @Test
    void theFacadeHoldsTheLockUntilTheCommit() {
        CouponFacade facade = app.getBean(CouponFacade.class);
        LongConsumer issue = user -> unchecked(() -> {
            facade.issue(user);
            return null;
        });
        freeze(issue, issue, this::waitsForRedisLock).join();
        assertThat(issued()).isEqualTo(100);
    }

    @Test
    void theFacadeReleasesTheLockOfAnInterruptedThread() throws InterruptedException {
        new CouponFacade(redisson, serviceThat(Thread.currentThread()::interrupt)).issue(1);
        assertThat(Thread.interrupted()).isTrue();
        // A lock that nothing had released would remain for the watchdog's 30 s.
        await().atMost(20, SECONDS).until(() -> redis.cli("EXISTS", "coupon:1").equals("0"));
    }

    @Test
    void aFailedUnlockDoesNotFailACommittedRequest() throws InterruptedException {
        Config config = new Config();
        config.useSingleServer().setAddress("redis://" + redis.address()).setRetryAttempts(0);
        RedissonClient client = Redisson.create(config);
        try {
            new CouponFacade(client, serviceThat(() -> {
                service.issue(1);
                redis.cli("CONFIG", "SET", "min-replicas-to-write", "1");
            })).issue(1);
            assertThat(issued()).isEqualTo(1);
            assertThat(redis.cli("EXISTS", "coupon:1")).isEqualTo("1");
        } finally {
            redis.cli("CONFIG", "SET", "min-replicas-to-write", "0");
            client.shutdown();
        }
    }

    private static CouponService serviceThat(Runnable work) {
        return new CouponService(null, null) {
            @Override
            public void issue(long userId) {
                work.run();
            }
        };
    }

    /** Resumes shop-1 once the condition holds, sells the rest of the stock, and returns shop-1's request. */
    private CompletableFuture<Void> freeze(LongConsumer first, LongConsumer second, Callable<Boolean> resumes) {
        ARMED.set(true);
        var frozen = runAsync(() -> first.accept(0), NEW_THREAD);
        await().atMost(Program.TIMEOUT).until(FROZEN::tryAcquire);
        var others = runAsync(() -> {
            for (long user = 1; user <= 50; user++) second.accept(user);
        }, NEW_THREAD);
        try {
            await().atMost(Program.TIMEOUT).until(resumes);
        } finally {
            RESUMED.release();
        }
        others.join();
        await().atMost(Program.TIMEOUT).until(frozen::isDone);
        assertThatThrownBy(() -> {
            for (long user = 51; user <= 1000; user++) second.accept(user);
        }).isInstanceOf(SoldOutException.class);
        return frozen;
    }

    private boolean waitsForRedisLock() {
        return redis.cli("PUBSUB", "NUMSUB", "redisson_lock__channel:{coupon:1}").endsWith("1") && issued() == 0;
    }

    private int issued() {
        return mysql.jdbc().queryForObject("select count(*) from issued_coupon", Integer.class);
    }

    private void compare(String version, int expected, String edits) {
        String world = unchecked(() -> Files.readString(Path.of("../../lessons/20-redis-lock/world.lab")));
        double lab = Lab.script(world.substring(0, world.indexOf("\nrun ")) + "\n" + edits + "\nrun 20s\n")
            .metric("issued.rows");
        Comparison.record(20, "coupons issued, " + version, issued(), lab);
        assertThat(issued()).isEqualTo(expected);
        assertThat(lab).isBetween(expected * 0.98, expected * 1.02);
    }
}
