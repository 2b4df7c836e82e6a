package outage.lesson21;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.awaitility.Awaitility.await;
import static outage.support.Program.unchecked;

import com.zaxxer.hikari.HikariDataSource;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.web.client.RestTemplate;
import outage.support.App;
import outage.support.Comparison;
import outage.support.Lab;
import outage.support.MySql;
import outage.support.Redis;

class PaymentTest {
    private static final int USERS = 10;
    private static final Order ORDER = new Order(1, 10_000);
    private static final ExecutorService THREADS = Executors.newCachedThreadPool();
    private static final AtomicBoolean CRASH = new AtomicBoolean();
    private static ConfigurableApplicationContext cardServer;
    private static ConfigurableApplicationContext shop;
    private static CardCompany card;
    private static MySql mysql;
    private static Redis redis;
    private static BrokenPaymentService broken;
    private static FixedPaymentService fixed;
    private static OtherOptions options;

    @BeforeAll
    static void start() {
        mysql = new MySql();
        redis = new Redis();
        cardServer = App.of(CardCompany.class).set("spring.profiles.active", "card-company").web().start();
        card = cardServer.getBean(CardCompany.class);
        shop = App.of(PaymentApplication.class).load("lesson21/application.properties").with(mysql).with(redis)
            .set("card.url", "http://127.0.0.1:" + App.port(cardServer)).web().start();
        broken = shop.getBean(BrokenPaymentService.class);
        fixed = shop.getBean(FixedPaymentService.class);
        options = shop.getBean(OtherOptions.class);
        // MySQL sees a crash of the shop as a broken connection, and rolls the transaction back.
        shop.getBean(JpaTransactionManager.class).addListener(new TransactionExecutionListener() {
            @Override
            public void beforeCommit(TransactionExecution transaction) {
                if (transaction.isReadOnly() || !CRASH.getAndSet(false)) return;
                long id = shop.getBean(JdbcTemplate.class).queryForObject("select connection_id()", Long.class);
                mysql.jdbc().execute("kill " + id);
            }
        });
        fixed.pay("warm-up", ORDER);
    }

    @AfterAll
    static void stop() {
        THREADS.shutdownNow();
        shop.close();
        cardServer.close();
        redis.close();
    }

    @BeforeEach
    void reset() {
        mysql.jdbc().update("delete from payment");
        card.charges.clear();
        card.beforeResponse = () -> { };
    }

    @Test
    void retriesPassTheCheckDuringASlowCall() {
        payWhileCardCallsAreSlow(broken::pay);
        compare("charges for 10 users, slow calls, ID checked first", Lab.world("lesson21/slow.lab"), "broken", 34);
    }

    @Test
    void keyMakesRetriesHarmlessDuringASlowCall() {
        payWhileCardCallsAreSlow(fixed::pay);
        compare("charges for 10 users, slow calls, Idempotency-Key", Lab.world("lesson21/slow.lab"), "fixed", 1);
        assertThat(payments()).isEqualTo(USERS);
    }

    @Test
    void concurrentAttemptsAllReturnTheSamePayment() {
        var pool = shop.getBean(HikariDataSource.class).getHikariPoolMXBean();
        AtomicInteger connectionsHeld = new AtomicInteger(-1);
        var allCalling = new CyclicBarrier(3, () -> connectionsHeld.set(pool.getActiveConnections()));
        card.beforeResponse = () -> unchecked(() -> allCalling.await(1, TimeUnit.MINUTES));
        Supplier<String> attempt = () -> new RestTemplate()
            .postForObject("http://127.0.0.1:" + App.port(shop) + "/payments/42", ORDER, String.class);

        var attempts = Stream.generate(() -> CompletableFuture.supplyAsync(attempt, THREADS)).limit(3).toList();
        List<String> receipts = attempts.stream().map(CompletableFuture::join).toList();
        assertThat(receipts).containsOnly(card.charges.get("42").id());
        assertThat(connectionsHeld).hasValue(0);
        assertThat(payments()).isEqualTo(1);
    }

    @Test
    void rollbackRemovesTheUniqueKeyButNotTheCharge() {
        assertThat(payWithOneCrash(options::uniqueKeyFirst, 2)).as("errors").isZero();
        compare("charges for 10 users, one crash, unique key", Lab.world("lesson21/crash.lab"), "broken", 1);
        assertThat(payments()).isEqualTo(USERS);
    }

    @Test
    void keySurvivesACrash() {
        assertThat(payWithOneCrash(fixed::pay, 2)).as("errors").isZero();
        compare("charges for 10 users, one crash, Idempotency-Key", Lab.world("lesson21/crash.lab"), "fixed", 1);
        assertThat(payments()).isEqualTo(USERS);
    }

    @Test
    void serializableStillChargesTwice() {
        payWithOneCrash(options::serializable, 2);
        assertThat(card.charges).hasSize(USERS + 1);
    }

    @Test
    void redisKeyHidesAPaymentThatWasNeverRecorded() {
        assertThat(payWithOneCrash(options::redisKeyFirst, 2)).as("errors").isZero();
        assertThat(card.charges).hasSize(USERS);
        assertThat(payments()).isEqualTo(USERS - 1);
    }

    @Test
    void withoutRetriesAChargedUserSeesAnError() {
        // real: maxAttempts: 1
        int maxAttempts = 1;
        assertThat(payWithOneCrash(options::uniqueKeyFirst, maxAttempts)).as("errors").isEqualTo(1);
        assertThat(card.charges).hasSize(USERS);
    }

    @Test
    void chargeAfterTheCommitSurvivesACrashBeforeIt() {
        assertThat(payWithOneCrash(options::commitThenCharge, 2)).as("errors").isZero();
        assertThat(card.charges).hasSize(USERS);
        assertThat(payments()).isEqualTo(USERS);
    }

    /** Each card call takes 2.5 s. A user gives up an attempt after 1 s and retries, but the shop carries on. */
    private static void payWhileCardCallsAreSlow(BiConsumer<String, Order> pay) {
        card.beforeResponse = () -> LockSupport.parkNanos(Duration.ofMillis(2500).toNanos());
        List<Future<?>> attempts = new CopyOnWriteArrayList<>();
        IntStream.range(0, USERS).mapToObj(user -> CompletableFuture.runAsync(Retry.decorateRunnable(retry(10), () -> {
            var attempt = CompletableFuture.runAsync(() -> pay.accept("request-" + user, ORDER), THREADS);
            attempts.add(attempt);
            attempt.copy().orTimeout(1, TimeUnit.SECONDS).join();
        }), THREADS)).toList().forEach(CompletableFuture::join);
        await().atMost(Duration.ofMinutes(1)).until(() -> attempts.stream().allMatch(Future::isDone));
    }

    /** The shop crashes just before its first commit. Returns the number of users who saw an error. */
    private static long payWithOneCrash(BiConsumer<String, Order> pay, int maxAttempts) {
        CRASH.set(true);
        return IntStream.range(0, USERS)
            .mapToObj(user -> Retry.decorateRunnable(retry(maxAttempts), () -> pay.accept("request-" + user, ORDER)))
            .filter(request -> catchThrowable(request::run) != null).count();
    }

    private static Retry retry(int maxAttempts) {
        return Retry.of("pay", RetryConfig.custom().maxAttempts(maxAttempts).waitDuration(Duration.ZERO).build());
    }

    private static int payments() {
        return mysql.jdbc().queryForObject("select count(*) from payment", Integer.class);
    }

    private static void compare(String figure, Lab lab, String variant, int tolerancePercent) {
        double simulated = lab.metric(variant, "charges.rows");
        Comparison.record(21, figure, card.charges.size(), simulated);
        assertThat((double) card.charges.size()).isCloseTo(simulated, withinPercentage(tolerancePercent));
    }
}
