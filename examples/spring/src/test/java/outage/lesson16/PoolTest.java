package outage.lesson16;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import outage.support.App;
import outage.support.Comparison;
import outage.support.Lab;
import outage.support.MySql;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

@ExtendWith(OutputCaptureExtension.class)
class PoolTest {
    private static final String ALTER = "alter table product add column %s int, algorithm=instant";
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final ExecutorService THREADS = Executors.newCachedThreadPool();
    private static MySql mysql;
    private static ConfigurableApplicationContext largePool;
    private static ConfigurableApplicationContext fixed;

    @BeforeAll
    static void start() {
        mysql = new MySql();
        // real: maximum-pool-size: 100
        largePool = App.of(PoolApplication.class).with(mysql).set("spring.datasource.hikari.maximum-pool-size", 100)
            .set("spring.datasource.hikari.minimum-idle", 10)
            .set("spring.datasource.hikari.leak-detection-threshold", 2000).web().start();
        fixed = App.of(PoolApplication.class).with(mysql).load("lesson16/fixed.yml").web().start();
        mysql.jdbc().update("insert into product (id, name) values (1, 'Keyboard')");
    }

    @AfterAll
    static void stop() {
        largePool.close();
        fixed.close();
        THREADS.shutdownNow();
    }

    @Test
    void openInViewKeepsTheConnectionUntilTheRequestEnds() {
        Lab lab = Lab.world("lesson16/sale.lab");
        compareConnectionsInUse("open-in-view on (default)", largePool, lab.metric("on", "shop.pool_active_mean"));
        compareConnectionsInUse("open-in-view=false", fixed, lab.metric("off", "shop.pool_active_mean"));
    }

    @Test
    void waitingAlterTableBlocksEveryRead(CapturedOutput log) throws Exception {
        HikariDataSource pool = fixed.getBean(HikariDataSource.class);
        assertThat(pool.getConnectionTimeout()).isEqualTo(3000);
        assertThat(pool.getLeakDetectionThreshold()).isEqualTo(10_000);
        List<CompletableFuture<Integer>> requests;
        int waiting;
        try (Connection report = openReport()) {
            // This timeout applies to row locks, so ALTER TABLE still waits when the pool times out after 3 s.
            THREADS.submit(() -> migrate("set innodb_lock_wait_timeout = 2", "color"));
            awaitWaiting(1);
            requests = Stream.generate(() -> get(fixed)).limit(30).toList();
            await().atMost(Duration.ofMinutes(1))
                .until(() -> requests.stream().filter(CompletableFuture::isDone).count() >= 20);
            waiting = waitingQueries();
            assertThat(mysql.jdbc().queryForList("select * from information_schema.innodb_trx")).isNotEmpty();
            report.commit();
        }
        long failed = requests.stream().filter(request -> request.join() == 500).count();
        assertThat(log).contains("Connection is not available, request timed out after");

        Lab lab = Lab.world("lesson16/alter.lab");
        compare("queries waiting for the metadata lock", waiting, lab.metric("db.waiting"));
        compare("requests of 30 that fail during ALTER TABLE", failed, lab.metric("users.failed"));
    }

    @Test
    void largerPoolOnlyLetsMoreReadsWait(CapturedOutput log) throws Exception {
        List<CompletableFuture<Integer>> requests;
        try (Connection report = openReport()) {
            THREADS.submit(() -> migrate("set lock_wait_timeout = default", "size"));
            awaitWaiting(1);
            requests = Stream.generate(() -> get(largePool)).limit(30).toList();
            awaitWaiting(31);
            // Leak detection only logs a connection that is held for long. The request still succeeds.
            await().atMost(Duration.ofMinutes(1)).until(() -> log.getOut().contains("Apparent connection leak"));
            report.commit();
        }
        assertThat(requests).allMatch(request -> request.join() == 200);
    }

    @Test
    void lockTimeoutLetsReadsResumeAndARetryAddsTheColumn() throws Exception {
        try (Connection report = openReport()) {
            assertThatThrownBy(() -> migrate("set session lock_wait_timeout = 2", "weight"))
                .hasMessageContaining("Lock wait timeout exceeded");
            assertThat(get(fixed).join()).isEqualTo(200);
            report.commit();
        }
        migrate("set session lock_wait_timeout = 2", "weight");
        assertThat(mysql.jdbc().queryForList("select weight from product")).hasSize(1);
    }

    /** Sends 20 requests per second for two seconds, and returns the time that connections were held per second. */
    private static double connectionsInUse(ApplicationContext app) {
        get(app).join();
        Timer usage = app.getBean(MeterRegistry.class).get("hikaricp.connections.usage").timer();
        double before = usage.totalTime(TimeUnit.SECONDS);
        Flux.interval(Duration.ofMillis(50)).take(40).flatMap(i -> Mono.fromFuture(get(app))).blockLast();
        return (usage.totalTime(TimeUnit.SECONDS) - before) / 2;
    }

    /** Measures again if the result is off by more than 1.5, because a busy computer holds connections longer. */
    private static void compareConnectionsInUse(String version, ApplicationContext app, double thousandths) {
        double simulated = thousandths / 1000;
        double real = await().atMost(Duration.ofMinutes(1))
            .until(() -> connectionsInUse(app), measured -> Math.abs(measured - simulated) <= 1.5);
        Comparison.record(16, "connections in use, " + version, real, simulated);
    }

    private static void compare(String figure, double real, double simulated) {
        Comparison.record(16, figure, real, simulated);
        assertThat(real).as(figure).isEqualTo(simulated);
    }

    private static Connection openReport() throws SQLException {
        Connection report = mysql.connect();
        report.setAutoCommit(false);
        report.createStatement().execute("select count(*) from product");
        return report;
    }

    private static boolean migrate(String setting, String column) throws SQLException {
        try (Connection connection = mysql.connect(); Statement statement = connection.createStatement()) {
            statement.execute(setting);
            return statement.execute(ALTER.formatted(column));
        }
    }

    private static void awaitWaiting(int queries) {
        await().atMost(Duration.ofSeconds(25)).until(() -> waitingQueries() == queries);
    }

    private static int waitingQueries() {
        return mysql.jdbc().queryForObject("select count(*) from information_schema.processlist"
            + " where db = database() and state = 'Waiting for table metadata lock'", Integer.class);
    }

    private static CompletableFuture<Integer> get(ApplicationContext app) {
        URI uri = URI.create("http://127.0.0.1:" + App.port(app) + "/products/1");
        return HTTP.sendAsync(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding())
            .thenApply(HttpResponse::statusCode);
    }
}
