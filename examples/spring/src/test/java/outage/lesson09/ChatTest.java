package outage.lesson09;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.http.HttpTimeoutException;
import java.sql.Connection;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.tomcat.util.modeler.Registry;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.test.util.ReflectionTestUtils;
import outage.support.App;
import outage.support.Boot;
import outage.support.Comparison;
import outage.support.Lab;
import outage.support.MySql;
import outage.support.RealStrings;
import reactor.netty.resources.LoopResources;

/** The lesson's limits, scaled down: a tenth of the threads and a hundredth of the connections. */
class ChatTest {
    private static final int USERS = 40;
    private static MySql mysql;
    private static Lab lab;

    @BeforeAll
    static void createTable() {
        mysql = new MySql();
        mysql.jdbc().execute("create table message (id serial, body text)");
        lab = Lab.world("lesson09/threads.lab");
    }

    @Test
    void usersBeyondMaxConnectionsTimeOut() {
        // real: server.tomcat.max-connections=2000
        App chat = tomcat().set("server.tomcat.max-connections", 2000).set("server.tomcat.accept-count", 5);
        try (var app = chat.start()) {
            Boot.tomcat(app).setMaxConnections(Boot.tomcat(app).getMaxConnections() / 100);
            try (Users users = new Users(app, 20)) {
                var others = Stream.generate(() -> users.connect(Duration.ofSeconds(2))).limit(20).toList();
                // Those in the backlog and those whose SYN is dropped both hang. Nobody is refused.
                assertThat(others).allSatisfy(user ->
                    assertThatThrownBy(user::join).hasCauseInstanceOf(HttpTimeoutException.class));

                double simulated = Lab.world("lesson09/connections.lab").metric("crowd.connections");
                Comparison.record(9, "users connected of 40, max-connections=20", users.connected(), simulated);
                assertThat((double) users.connected()).isEqualTo(simulated);
            }
        }
    }

    /** Spring Boot ignores some values, such as -1, so this test asks the running connector for its limit. */
    @Test
    void eachLimitOfTheExperimentReachesTomcat() {
        Map<String, Integer> limits = Map.of("500", 500, "default", 8192, "none", 100_000);
        RealStrings.readAll("questions/echo.lab limit").forEach((value, property) -> {
            try (var app = tomcat().set("server.tomcat.max-connections", 1).set(property).start();
                    Users users = new Users(app, 2)) {
                assertThat(users.connected()).isEqualTo(2);
                assertThat(Boot.tomcat(app).getMaxConnections()).as(property).isEqualTo(limits.get(value));
            }
        });
    }

    @Test
    void tomcatRunsOutOfThreads() throws Exception {
        // An earlier Tomcat without MBeans has disabled the registry for the whole JVM.
        ReflectionTestUtils.setField(Registry.class, "registry", null);
        try (var app = tomcat().set("spring.datasource.hikari.maximum-pool-size", USERS).start();
                Users users = new Users(app, USERS)) {
            var defaults = Boot.tomcatDefaults();
            assertThat(Boot.tomcat(app).getMaxConnections()).isEqualTo(defaults.getMaxConnections());
            assertThat(Boot.tomcat(app).getAcceptCount()).isEqualTo(defaults.getAcceptCount());
            assertThat(Boot.tomcat(app).getMaxThreads()).isEqualTo(defaults.getThreads().getMax());
            Boot.tomcat(app).setMaxThreads(Boot.tomcat(app).getMaxThreads() / 10);

            // Tomcats that have stopped in this JVM leave their gauges behind.
            var busy = app.getBean(MeterRegistry.class).get("tomcat.threads.busy").gauges();
            expectQueriesAtOnce(users, 20, () -> assertThat(busy).extracting(Gauge::value).contains(20.0));
            compareThroughput("Tomcat with 20 threads", users, "tomcat");
        }
    }

    @Test
    void moreThreadsHelpOnlyWithMoreConnections() throws Exception {
        try (var app = tomcat().load("lesson09/fixed.properties").start(); Users users = new Users(app, USERS)) {
            Boot.tomcat(app).setMaxThreads(Boot.tomcat(app).getMaxThreads() / 10);
            HikariDataSource pool = app.getBean(HikariDataSource.class);
            resize(pool, pool.getMaximumPoolSize() / 10);
            expectQueriesAtOnce(users, USERS, () -> { });

            // With its default size, HikariCP is the next bottleneck.
            // real: maximum-pool-size: 10
            resize(pool, 10);
            pool.getHikariPoolMXBean().softEvictConnections();
            expectQueriesAtOnce(users, 10, () -> { });
        }
    }

    @Test
    void aLargerPoolRunsMoreQueriesAtOnce() throws Exception {
        // real: maximum-pool-size: 32
        try (var app = tomcat().set("spring.datasource.hikari.maximum-pool-size", 32).start();
                Users users = new Users(app, USERS)) {
            expectQueriesAtOnce(users, 32, () -> { });
        }
    }

    @Test
    void jdbcBlocksTheEventLoops() throws Exception {
        int cores = Runtime.getRuntime().availableProcessors();
        assertThat(LoopResources.DEFAULT_IO_WORKER_COUNT).isEqualTo(Math.max(4, cores));
        try (var app = webFlux("webflux-jdbc").with(mysql).start(); Users users = new Users(app, 16)) {
            expectQueriesAtOnce(users, 4, () -> { });
            compareThroughput("WebFlux with JDBC", users, "webflux");
        }
    }

    @Test
    void r2dbcHoldsNoThread() throws Exception {
        String url = mysql.url(mysql.port()).replace("jdbc:mysql://", "r2dbc:mysql://root@").replace("user=root&", "");
        App chat = webFlux("webflux-r2dbc").set("spring.r2dbc.url", url).set("spring.r2dbc.pool.max-size", USERS);
        try (var app = chat.start(); Users users = new Users(app, USERS)) {
            expectQueriesAtOnce(users, USERS, () -> { });
        }
    }

    /** Locks the table, so that every query that the server can start stays visible in MySQL. */
    private static void expectQueriesAtOnce(Users users, int expected, Runnable meanwhile) throws Exception {
        String waiting = "select count(*) from information_schema.processlist"
            + " where db = database() and state like 'Waiting for table%'";
        try (Connection blocker = mysql.connect()) {
            blocker.createStatement().execute("lock tables message write");
            users.send();
            await().during(Duration.ofMillis(300)).atMost(Duration.ofSeconds(25)).untilAsserted(() ->
                assertThat(mysql.jdbc().queryForObject(waiting, Integer.class)).isEqualTo(expected));
            meanwhile.run();
        }
        users.awaitEchoes();
    }

    /** Measures again if the result is off by more than 30%, because a busy computer makes the server slower. */
    private static void compareThroughput(String server, Users users, String variant) {
        double simulated = lab.metric(variant, "crowd.throughput");
        double real = await().atMost(Duration.ofMinutes(1))
            .until(users::throughput, measured -> Math.abs(measured - simulated) <= 0.3 * simulated);
        Comparison.record(9, "messages/s with a 250 ms query, " + server, real, simulated);
    }

    private static void resize(HikariDataSource pool, int size) {
        pool.setMinimumIdle(size);
        pool.setMaximumPoolSize(size);
    }

    private static App tomcat() {
        return App.of(ChatApplication.class).load("lesson09/application.yml").with(mysql)
            .set("spring.profiles.active", "tomcat").web();
    }

    private static App webFlux(String profile) {
        return App.of(ChatApplication.class, FourLoops.class).set("spring.profiles.active", profile)
            .web(WebApplicationType.REACTIVE);
    }
}
