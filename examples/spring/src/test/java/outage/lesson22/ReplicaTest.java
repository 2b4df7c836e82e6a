package outage.lesson22;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.transaction.annotation.Transactional;
import outage.support.App;
import outage.support.Comparison;
import outage.support.Lab;
import outage.support.MySql;
import outage.support.Redis;

/** Read-only transactions use a replica. It is a second database, which catches up only when the test says so. */
class ReplicaTest {
    private static final MySql PRIMARY = new MySql();
    private static final MySql REPLICA = new MySql();
    private static final Redis REDIS = new Redis("save \"\"");
    private static final ConfigurableApplicationContext APP =
        App.of(Lesson22Application.class, Routing.class, PrimaryPrices.class)
            .with(PRIMARY).with(REDIS).load("lesson22/application.properties").start();

    private final Prices prices = APP.getBean(Prices.class);
    private final FixedShop shop = APP.getBean(FixedShop.class);

    @BeforeEach
    void cacheTheOldPrice() {
        APP.getBean(Products.class).save(new Product(1, 10_000));
        REPLICA.jdbc().execute("create table if not exists product (id bigint primary key, price int)");
        catchUp();
        REDIS.cli("FLUSHALL");
        prices.get(1);
    }

    @AfterAll
    static void stop() {
        APP.close();
        REDIS.close();
    }

    @Test
    void aReaderCachesTheOldPriceFromTheReplica() {
        shop.changePrice(1, 15_000);
        prices.get(1);
        catchUp();

        long stale = IntStream.range(0, 100).filter(i -> prices.get(1) == 10_000).count();
        // The lab also counts the reader that cached the old price.
        double lab = Lab.world("lesson22/eviction.lab").metric("replica", "show-price.stale_reads") - 1;
        Comparison.record(22, "Delete after the commit, lagging replica: old prices in the next 100 reads", stale, lab);
        assertThat(stale).isEqualTo(100).isEqualTo((long) lab);
    }

    @Test
    void aSecondDeleteHelpsIfTheReplicaHasCaughtUp() throws Exception {
        changeAndDeleteAgain(ReplicaTest::catchUp);
        assertThat(prices.get(1)).isEqualTo(15_000);
    }

    @Test
    void aSecondDeleteDoesNotHelpIfTheLagIsLonger() throws Exception {
        changeAndDeleteAgain(() -> { });
        prices.get(1);
        catchUp();
        assertThat(prices.get(1)).isEqualTo(10_000);
    }

    @Test
    void cachingTheNewPriceAvoidsTheMiss() {
        APP.getBean(AnnotatedProducts.class).updateAndPut(1, 15_000);
        assertThat(prices.get(1)).isEqualTo(15_000);
    }

    @Test
    void refillingFromThePrimaryGetsTheNewPrice() {
        shop.changePrice(1, 15_000);
        assertThat(APP.getBean(PrimaryPrices.class).get(1)).isEqualTo(15_000);
    }

    private void changeAndDeleteAgain(Runnable meanwhile) throws Exception {
        // The scheduler has one thread, so the second delete always follows the reader.
        ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
        shop.changePrice(1, 15_000);
        var reader = scheduler.submit(() -> prices.get(1));
        scheduler.execute(meanwhile);
        Runnable evict = () -> shop.evict(new PriceChanged(1));
        // real: schedule(evict, 500, MILLISECONDS)
        scheduler.schedule(evict, 500, MILLISECONDS).get();
        scheduler.shutdown();
        assertThat(reader.get()).isEqualTo(10_000);
    }

    private static void catchUp() {
        int price = PRIMARY.jdbc().queryForObject("select price from product where id = 1", Integer.class);
        REPLICA.jdbc().update("replace into product (id, price) values (1, ?)", price);
    }

    static class Routing {
        @Bean
        DataSource dataSource() {
            var routing = new LazyConnectionDataSourceProxy(PRIMARY.jdbc().getDataSource());
            routing.setReadOnlyDataSource(REPLICA.jdbc().getDataSource());
            return routing;
        }
    }

    static class PrimaryPrices {
        private final Products products;

        PrimaryPrices(Products products) {
            this.products = products;
        }

        // On its own, findById starts a read-only transaction, which would use the replica.
        // real: @Transactional(readOnly = false)
        @Transactional(readOnly = false)
        @Cacheable("prices")
        public int get(long id) {
            return products.findById(id).orElseThrow().getPrice();
        }
    }
}
