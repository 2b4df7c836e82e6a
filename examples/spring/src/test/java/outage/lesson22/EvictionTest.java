package outage.lesson22;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;
import static outage.support.Program.TIMEOUT;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Primary;
import org.springframework.transaction.support.TransactionTemplate;
import outage.support.App;
import outage.support.Comparison;
import outage.support.Lab;
import outage.support.MySql;
import outage.support.Redis;

/** The price changes from 10,000 to 15,000, and a reader arrives before the change is committed. */
class EvictionTest {
    private static final Lab LAB = Lab.world("lesson22/eviction.lab");
    private static final Redis REDIS = new Redis("save \"\"");
    private static final ConfigurableApplicationContext APP = App.of(Lesson22Application.class, Reader.class)
        .with(new MySql()).with(REDIS).load("lesson22/application.properties").start();

    private final Prices prices = APP.getBean(Prices.class);

    @BeforeEach
    void cacheTheOldPrice() {
        APP.getBean(Products.class).save(new Product(1, 10_000));
        REDIS.cli("FLUSHALL");
        prices.get(1);
    }

    @AfterAll
    static void stop() {
        APP.close();
        REDIS.close();
    }

    @Test
    void deletingBeforeTheCommitCachesTheOldPriceAgain() {
        APP.getBean(BrokenShop.class).changePrice(1, 15_000);

        long stale = staleReads();
        double lab = LAB.metric("broken", "show-price.stale_reads");
        Comparison.record(22, "Delete before the commit: old prices in the next 100 reads", stale, lab);
        assertThat(stale).isEqualTo(100).isEqualTo((long) lab);
    }

    @Test
    void theOldPriceGetsAWholeNewTimeToLive() {
        REDIS.cli("EXPIRE", "prices::1", "20");
        APP.getBean(BrokenShop.class).changePrice(1, 15_000);

        double seconds = Long.parseLong(REDIS.cli("PTTL", "prices::1")) / 1e3;
        double lab = Lab.lesson("22-stale-cache").metric("show-price.stale_age") / 1e9;
        Comparison.record(22, "Delete before the commit: seconds until the old price expires", seconds, lab);
        assertThat(seconds).isCloseTo(lab, within(15.0));
    }

    @Test
    void deletingAfterTheCommitRemovesTheOldPrice() {
        APP.getBean(FixedShop.class).changePrice(1, 15_000);

        long stale = staleReads();
        double lab = LAB.metric("fixed", "show-price.stale_reads");
        Comparison.record(22, "Delete after the commit: old prices in the next 100 reads", stale, lab);
        assertThat(stale).isZero().isEqualTo((long) lab);
    }

    @Test
    void aTransactionAwareCacheEvictWaitsForTheCommit() {
        APP.getBean(TransactionTemplate.class).executeWithoutResult(transaction -> {
            APP.getBean(AnnotatedProducts.class).updateAndEvict(1, 15_000);
            APP.getBean(Reader.class).update(1);
        });
        assertThat(staleReads()).isZero();
    }

    @Test
    void aTransactionAwareCachePutIsDroppedOnRollback() {
        APP.getBean(TransactionTemplate.class).executeWithoutResult(transaction -> {
            APP.getBean(AnnotatedProducts.class).updateAndPut(1, 15_000);
            transaction.setRollbackOnly();
        });
        assertThat(prices.get(1)).isEqualTo(10_000);
    }

    @Test
    void cacheEvictReturnsOnlyAfterTheDelete() {
        REDIS.cli("CLIENT", "PAUSE", "" + TIMEOUT.toMillis(), "WRITE");
        var change = CompletableFuture.runAsync(() -> APP.getBean(AnnotatedProducts.class).updateAndEvict(1, 15_000));
        try {
            await().atMost(TIMEOUT).until(() -> REDIS.info("blocked_clients").equals("1"));
            await().during(Duration.ofMillis(200)).atMost(TIMEOUT).until(() -> !change.isDone());
        } finally {
            REDIS.cli("CLIENT", "UNPAUSE");
        }
        change.join();
        assertThat(staleReads()).isZero();
    }

    @Test
    void aFailedEvictionThrowsAfterTheCommit() {
        REDIS.cli("CONFIG", "SET", "min-replicas-to-write", "1");
        Throwable failure = catchThrowable(() -> APP.getBean(AnnotatedProducts.class).updateAndEvict(1, 15_000));
        REDIS.cli("CONFIG", "SET", "min-replicas-to-write", "0");
        assertThat(failure).hasStackTraceContaining("NOREPLICAS");
        assertThat(APP.getBean(Products.class).findById(1L).orElseThrow().getPrice()).isEqualTo(15_000);
    }

    private long staleReads() {
        return IntStream.range(0, 100).filter(i -> prices.get(1) == 10_000).count();
    }

    /** A search index whose update lasts until another thread has read the price. */
    @Primary
    static class Reader implements SearchIndex {
        private final Prices prices;

        Reader(Prices prices) {
            this.prices = prices;
        }

        @Override
        public void update(long id) {
            CompletableFuture.runAsync(() -> prices.get(id), task -> new Thread(task).start()).join();
        }
    }
}
