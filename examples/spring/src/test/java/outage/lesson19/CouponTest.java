package outage.lesson19;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionTemplate;
import outage.support.App;
import outage.support.Comparison;
import outage.support.Lab;
import outage.support.MySql;

class CouponTest {
    private static final Runnable NOTHING = () -> { };
    private static ConfigurableApplicationContext app;
    private static MySql mysql;
    private static JdbcTemplate jdbc;
    private static OtherOptions options;
    private static Lab lab;
    private static volatile Runnable beforeCommit;

    @BeforeAll
    static void start() {
        mysql = new MySql();
        jdbc = mysql.jdbc();
        app = App.of(CouponApplication.class).with(mysql).start();
        options = app.getBean(OtherOptions.class);
        app.getBean(JpaTransactionManager.class).addListener(new TransactionExecutionListener() {
            @Override
            public void beforeCommit(TransactionExecution transaction) {
                beforeCommit.run();
            }
        });
        lab = Lab.world("lesson19/sale.lab");
    }

    @AfterAll
    static void stop() {
        app.close();
    }

    @Test
    void nextRequestReadsTheStockBeforeTheCommit() {
        assertThat(twoUsersWantTheLastCoupon(app.getBean(BrokenCouponService.class)::issue)).isEqualTo(2);
        assertThat(jdbc.queryForObject("select stock from coupon", Integer.class)).as("the stock looks right").isZero();
    }

    @Test
    void atomicUpdateWaitsForTheCommit() {
        assertThat(twoUsersWantTheLastCoupon(app.getBean(FixedCouponService.class)::issue)).isEqualTo(1);
    }

    @Test
    void synchronizedIssuesTwiceTheStock() {
        assertThat(sale(100, 1000, app.getBean(BrokenCouponService.class)::issue)).isEmpty();
        compare("coupons issued of 100, synchronized", issued(), Lab.lesson("19-coupons").metric("issued.rows"), 25);
    }

    @Test
    void atomicUpdateIssuesExactlyTheStock() {
        assertThat(sale(10, 200, app.getBean(FixedCouponService.class)::issue)).isEmpty();
        compare("coupons issued of 10, atomic UPDATE", issued(), lab.metric("atomic", "issued.rows"), 1);
    }

    @Test
    void withoutALockEveryConnectionReadsTheSameStock() {
        assertThat(sale(10, 200, options::withoutLock)).isEmpty();
        compare("coupons issued of 10, no lock", issued(), lab.metric("unlocked", "issued.rows"), 35);
    }

    @Test
    void serializableEndsInDeadlocks() {
        List<Throwable> errors = sale(10, 200, options::serializable);
        assertThat(issued()).isEqualTo(10);
        assertThat(errors).allSatisfy(error -> assertThat(error).hasMessageContaining("Deadlock found"));
        double simulated = lab.metric("serializable", "users.failed");
        compare("requests of 200 that fail, SERIALIZABLE", errors.size(), simulated, 50);
    }

    @Test
    void optimisticLockFailsRequestsUnlessItRetries() {
        assertThat(sale(10, 200, options::optimistic)).isNotEmpty()
            .hasOnlyElementsOfType(OptimisticLockingFailureException.class);
        assertThat(issued()).isEqualTo(10);
        assertThat(sale(10, 50, app.getBean(RetryingFacade.class)::issue)).isEmpty();
        assertThat(issued()).isEqualTo(10);
    }

    @Test
    void lockThatLastsUntilTheCommitIssuesExactlyTheStock() {
        LockingFacade facade = app.getBean(LockingFacade.class);
        for (LongConsumer issue : List.<LongConsumer>of(options::pessimistic, facade::issue)) {
            assertThat(sale(10, 50, issue)).isEmpty();
            assertThat(issued()).isEqualTo(10);
        }
    }

    @Test
    void foreignKeyDeadlocksUnlessTheCouponIsUpdatedFirst() {
        jdbc.execute("create table claim (coupon_id bigint, foreign key (coupon_id) references coupon (id))");
        JdbcTemplate pooled = app.getBean(JdbcTemplate.class);
        TransactionTemplate transaction = app.getBean(TransactionTemplate.class);
        String insert = "insert into claim values (1)";
        String update = "update coupon set stock = stock - 1 where id = 1";
        var bothInserted = new Phaser(2);

        assertThat(sale(10, 2, user -> transaction.executeWithoutResult(status -> {
            pooled.update(insert);
            bothInserted.arriveAndAwaitAdvance();
            pooled.update(update);
        }))).singleElement().satisfies(error -> assertThat(error).hasMessageContaining("Deadlock found"));
        assertThat(sale(10, 10, user -> transaction.executeWithoutResult(status -> {
            pooled.update(update);
            pooled.update(insert);
        }))).isEmpty();
    }

    /** Delays the first user's commit until the second user's UPDATE is waiting for the row lock. */
    private static int twoUsersWantTheLastCoupon(LongConsumer issue) {
        restock(1);
        var second = new AtomicReference<CompletableFuture<Throwable>>();
        beforeCommit = () -> {
            beforeCommit = NOTHING;
            second.set(CompletableFuture.supplyAsync(() -> catchThrowable(() -> issue.accept(2))));
            await().atMost(Duration.ofSeconds(30)).until(() -> !jdbc.queryForList("select 1 from"
                + " information_schema.processlist where db = database() and info like 'update coupon%'").isEmpty());
        };
        issue.accept(1);
        second.get().join();
        return issued();
    }

    /** Lets all users compete for the stock, and returns their errors. Sold out is not an error. */
    private static List<Throwable> sale(int stock, int users, LongConsumer issue) {
        restock(stock);
        // The pause stands for the fsync of a commit, so that the result does not depend on this computer's disk.
        beforeCommit = () -> LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
        ExecutorService threads = Executors.newFixedThreadPool(50);
        var requests = LongStream.range(0, users)
            .mapToObj(user -> CompletableFuture.supplyAsync(() -> catchThrowable(() -> issue.accept(user)), threads))
            .toList();
        threads.shutdown();
        return requests.stream().map(CompletableFuture::join)
            .filter(error -> error != null && !(error instanceof SoldOutException)).toList();
    }

    private static void restock(int stock) {
        jdbc.update("delete from issued");
        jdbc.update("insert into coupon (id, stock) values (1, ?) on duplicate key update stock = ?", stock, stock);
        jdbc.update("replace into versioned_coupon (id, stock, version) values (1, ?, 0)", stock);
    }

    private static int issued() {
        return jdbc.queryForObject("select count(*) from issued", Integer.class);
    }

    private static void compare(String figure, double real, double simulated, int tolerancePercent) {
        Comparison.record(19, figure, real, simulated);
        assertThat(real).as(figure).isCloseTo(simulated, withinPercentage(tolerancePercent));
    }
}
