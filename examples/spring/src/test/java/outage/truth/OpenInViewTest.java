package outage.truth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import outage.routes.Race;
import outage.routes.Shop;
import outage.support.App;
import outage.support.RealStrings;

/** Measures the rows jpa.view.* of tests/truth/jpa.tsv. */
class OpenInViewTest {
    private static Shop off;

    private final Shop on = Shop.shared();

    /** Sends read-only transactions to connections that reject writes, as those to a replica do. */
    static class Replica {
        @Bean
        @ConfigurationProperties("spring.datasource.hikari")
        HikariDataSource primary(@Value("${spring.datasource.url}") String url) {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl(url);
            return pool;
        }

        @Bean
        @Primary
        DataSource dataSource(HikariDataSource primary) {
            LazyConnectionDataSourceProxy proxy = new LazyConnectionDataSourceProxy(primary);
            proxy.setReadOnlyDataSource(new DriverManagerDataSource(
                primary.getJdbcUrl() + "&readOnlyPropagatesToServer=false&sessionVariables=transaction_read_only=1"));
            return proxy;
        }
    }

    @BeforeAll
    static void start() {
        off = new Shop(App.of(Shop.Application.class).set(RealStrings.read("ten-connections.lab call=freed")));
    }

    @AfterAll
    static void stop() {
        off.close();
    }

    // TRUTH jpa.view.holds
    @Test
    void theConnectionIsHeldFromItsFirstUseUntilTheRequestEnds() {
        Runnable nothing = () -> { };
        assertThat(inUseAfter(on, nothing, transaction(on), transaction(on))).containsExactly(0, 1, 1);
        assertThat(inUseAfter(off, nothing, transaction(off), transaction(off))).containsExactly(0, 0, 0);
        assertThat(inUseAfter(on, () -> on.coupons.findByStock(100))).as("no transaction").containsExactly(1);
        assertThat(inUseAfter(on, () -> catchThrowable(() -> on.methods.transactional(() -> {
            on.saveNote();
            throw new IllegalStateException();
        })))).as("a rollback").containsExactly(1);
    }

    // TRUTH jpa.view.jdbc
    @Test
    void jdbcTemplateAloneKeepsNoConnection() {
        assertThat(inUseAfter(on, () -> on.jdbc.execute("select 1"))).containsExactly(0);
    }

    // TRUTH jpa.view.requires-new
    @Test
    void onlyANestedTransactionTakesASecondConnection() {
        List<Integer> inside = new CopyOnWriteArrayList<>();
        Runnable requiresNew = () -> on.methods.requiresNew(() -> inside.add(on.connectionsInUse()));
        assertThat(inUseAfter(on, () -> on.methods.transactional(requiresNew), requiresNew)).containsExactly(1, 1);
        assertThat(inside).containsExactly(2, 1);
    }

    // TRUTH jpa.view.background
    @Test
    void aThreadWithoutARequestReturnsItsConnection() {
        transaction(on).run();
        assertThat(on.connectionsInUse()).isZero();
    }

    // TRUTH jpa.view.exhausts
    @Test
    void tenSlowCallsAfterTheCommitExhaustThePool() {
        assertThat(statusDuringTenSlowCalls(on)).isEqualTo(500);
        assertThat(statusDuringTenSlowCalls(off)).isEqualTo(200);
    }

    // TRUTH jpa.view.replica
    @Test
    void aWriteAfterAReadGoesToTheReplica() {
        // This application also tests the experiment's string for open-in-view, which must override the first value.
        String enabled = RealStrings.read("ten-connections.lab call=after");
        assertThat(RealStrings.read("ten-connections.lab call=before")).isEqualTo(enabled);
        App app = App.of(Shop.Application.class, Replica.class).set("spring.jpa.open-in-view", false).set(enabled);
        try (Shop shop = new Shop(app)) {
            Runnable readThenWrite = () -> {
                shop.methods.readOnly(() -> shop.coupons.findById(1L));
                shop.methods.transactional(shop::saveNote);
            };
            assertThat(shop.request(() -> assertThatThrownBy(readThenWrite::run).rootCause()
                .hasMessageMatching("(?i).*read.only.*"))).isEqualTo(200);
            assertThat(shop.committedNotes()).isZero();
            readThenWrite.run();
            assertThat(shop.committedNotes()).as("outside a request").isOne();
        }
    }

    // TRUTH jpa.view.broken
    @Test
    void aRequestDoesNotReplaceItsBrokenConnection() {
        assertThat(failuresAfterABreak(on)).containsExactly(true, true);
        assertThat(failuresAfterABreak(off)).containsExactly(true, false);
    }

    private static Runnable transaction(Shop shop) {
        return () -> shop.methods.transactional(() -> shop.coupons.findById(1L));
    }

    /** Runs the steps in one request, and returns the connections in use after each of them. */
    private static List<Integer> inUseAfter(Shop shop, Runnable... steps) {
        List<Integer> inUse = new CopyOnWriteArrayList<>();
        assertThat(shop.request(() -> {
            for (Runnable step : steps) {
                step.run();
                inUse.add(shop.connectionsInUse());
            }
        })).isEqualTo(200);
        await().pollDelay(Duration.ZERO).until(() -> shop.connectionsInUse() == 0);
        return inUse;
    }

    private static int statusDuringTenSlowCalls(Shop shop) {
        CountDownLatch calling = new CountDownLatch(10);
        CountDownLatch answered = new CountDownLatch(1);
        var slow = Race.start(() -> Race.together(10, () -> shop.request(() -> {
            transaction(shop).run();
            calling.countDown();
            Race.waitFor(answered);
        })));
        Race.waitFor(calling);
        int status = shop.request(transaction(shop));
        answered.countDown();
        slow.join();
        return status;
    }

    /** Tells whether a transaction whose connection is killed fails, and whether the request's next one does. */
    private static List<Boolean> failuresAfterABreak(Shop shop) {
        List<Boolean> failed = new CopyOnWriteArrayList<>();
        shop.request(() -> {
            failed.add(catchThrowable(() -> shop.methods.transactional(() -> {
                shop.mysql.jdbc().execute("kill " + shop.jdbc.queryForObject("select connection_id()", Long.class));
                shop.saveNote();
            })) != null);
            failed.add(catchThrowable(() -> shop.methods.transactional(shop::saveNote)) != null);
        });
        shop.reset();
        return failed;
    }
}
