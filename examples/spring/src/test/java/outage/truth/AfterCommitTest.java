package outage.truth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import outage.routes.Methods;
import outage.routes.Race;
import outage.routes.Shop;

/** Measures the rows jpa.listener.* of tests/truth/jpa.tsv. No test is in a request, so open-in-view plays no part. */
class AfterCommitTest {
    private final Shop shop = Shop.shared();

    // TRUTH jpa.listener.holds
    @Test
    void aListenerQueriesOnTheConnectionOfTheCommittedTransaction() {
        List<Integer> inUse = new ArrayList<>();
        commitWith(() -> {
            inUse.add(shop.connectionsInUse());
            assertThat(shop.coupons.findByStock(100)).hasSize(1);
            inUse.add(shop.connectionsInUse());
        });
        assertThat(inUse).containsExactly(1, 1);
        assertThat(shop.connectionsInUse()).isZero();
    }

    // TRUTH jpa.listener.exhausts
    @Test
    void tenListenersWithRequiresNewExhaustAPoolOfTen() {
        commitTogether(9);
        assertThat(shop.committedNotes()).isEqualTo(9);
        shop.reset();
        long start = System.nanoTime();
        commitTogether(10);
        assertThat(System.nanoTime() - start).as("all wait for connectionTimeout").isGreaterThan(3_000_000_000L);
        // A listener that gives up frees a connection, which another one may get just before its own timeout.
        assertThat(shop.committedNotes()).isLessThan(10);
    }

    // TRUTH jpa.listener.rollback
    @Test
    void aListenerDoesNotRunAfterAFailedCommit() {
        List<String> calls = new ArrayList<>();
        assertThatThrownBy(() -> shop.methods.transactional(() -> {
            shop.methods.publish(new Methods.Event(() -> calls.add("listener")));
            shop.saveNote();
            shop.mysql.jdbc().execute("kill " + shop.jdbc.queryForObject("select connection_id()", Long.class));
        })).hasMessageContaining("commit");
        assertThat(calls).isEmpty();
    }

    // TRUTH jpa.listener.jdbc
    @Test
    void aJdbcWriteInAListenerCommitsByItself() {
        commitWith(() -> shop.jdbc.update("insert into note () values ()"));
        assertThat(shop.committedNotes()).isOne();
    }

    // TRUTH jpa.listener.save
    @Test
    void saveInAListenerIsSilentlyDropped() {
        List<String> calls = new ArrayList<>();
        commitWith(() -> {
            shop.saveNote();
            calls.add("returned");
        });
        assertThat(calls).containsExactly("returned");
        assertThat(shop.committedNotes()).isZero();
    }

    private void commitWith(Runnable listener) {
        shop.methods.transactional(() -> {
            shop.coupons.findById(1L);
            shop.methods.publish(new Methods.Event(listener));
        });
    }

    /** Spring only logs the exception of a listener, so no caller fails. */
    private void commitTogether(int threads) {
        CountDownLatch open = new CountDownLatch(threads);
        assertThat(Race.together(threads, () -> shop.methods.transactional(() -> {
            shop.coupons.findById(1L);
            shop.methods.publish(new Methods.EventForNewTransaction(shop::saveNote));
            Race.meet(open);
        }))).isEmpty();
    }
}
