package outage.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static outage.routes.Steps.lab;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataAccessException;
import outage.support.Lab;

/** Compares the statements and the row locks of Spring Data JPA with those of their steps. */
class QueryRowsTest {
    /** The strongest lock that another transaction can get on the coupon. */
    private enum Available { EXCLUSIVE, SHARED, NONE }

    private final Shop shop = Shop.shared();
    private final Model.Coupons coupons = shop.coupons;

    // routes row: `findById(k)`; `save()` of a new entity
    @Test
    void eachIsOneStatementExceptARepeatedRead() {
        double statements = shop.statements(() -> shop.methods.transactional(() -> {
            coupons.findById(1L);
            coupons.findById(1L);
            shop.saveNote();
        }));
        Lab lab = lab(1, "begin; select coupons 1; insert notes; commit");
        assertThat(statements).isEqualTo(2).isEqualTo(lab.metric("r.statements"));
        assertThat(shop.committedNotes()).isOne().isEqualTo(lab.metric("notes.rows"));
    }

    // routes row: Changing an entity (dirty checking)
    @Test
    void theUpdateLocksTheRowOnlyAtTheFlush() {
        Runnable change = () -> coupons.findById(1L).orElseThrow().stock--;
        String update = "update coupons 1 = n - 1";
        assertLock(Available.EXCLUSIVE, change, "n = select coupons 1; sleep 5s; " + update);
        assertThat(shop.committedStock("coupon")).isEqualTo(99);
        for (Runnable flush : new Runnable[] {coupons::flush, () -> coupons.findByStock(0)}) {
            assertLock(Available.NONE, () -> {
                change.run();
                flush.run();
            }, "n = select coupons 1; " + update + "; sleep 5s");
        }
    }

    // routes row: `@Modifying @Query("... set c.stock = c.stock - 1 ...")`
    @Test
    void anAtomicUpdateNeverOversells() {
        shop.jdbc.update("update coupon set stock = 5");
        AtomicInteger sold = new AtomicInteger();
        assertThat(Race.together(8, () -> shop.methods.transactional(() -> sold.addAndGet(coupons.decrease(1)))))
            .isEmpty();
        Lab lab = new Steps().with("add table few on db rows=1 value=5").send(2, 8, "r",
            "begin; changed = update few 1 = value - 1 where value > 0; if changed == 0 return sold-out").run("5s");
        assertThat(lab.metric("r.ok")).isEqualTo(5).isEqualTo(sold.get());
        assertThat(shop.committedStock("coupon")).isZero().isEqualTo(lab.metric("few.sum"));
    }

    // routes row: `@Lock(PESSIMISTIC_WRITE)`, `@Lock(PESSIMISTIC_READ)`
    @Test
    void lockModesTakeExclusiveAndSharedLocks() {
        assertLock(Available.NONE, () -> coupons.findExclusiveById(1), "select coupons 1 for update; sleep 5s");
        assertLock(Available.SHARED, () -> coupons.findSharedById(1), "select coupons 1 for share; sleep 5s");
    }

    // routes row: Hibernate's lock timeout hint of -2 (`SKIP_LOCKED`)
    @Test
    void aSecondReaderGetsTheRowsThatAreNotLocked() {
        shop.jdbc.update("insert into coupon (id, stock) " + numbers(2, 150, "0"));
        AtomicInteger second = new AtomicInteger();
        shop.methods.transactional(() -> {
            assertThat(coupons.findTop100ByOrderById()).hasSize(100);
            shop.methods.requiresNew(() -> second.set(coupons.findTop100ByOrderById().size()));
        });
        String select = "begin; batch = select jobs limit 100 for update skip locked; ";
        Lab lab = new Steps().with("add table jobs on db rows=150").send(2, 1, "first", select + "sleep 1min")
            .send(3, 1, "second", select + "for k in batch insert notes").run("5s");
        assertThat(lab.metric("notes.rows")).isEqualTo(50).isEqualTo(second.get());
    }

    // routes row: Lazy loading in a loop (N+1); `@BatchSize`
    @Test
    void batchFetchingReplacesAQueryPerRow() {
        shop.jdbc.update("insert into author (id, name) " + numbers(1, 20, "'name'"));
        shop.jdbc.update("insert into editor (id, name) " + numbers(1, 20, "'name'"));
        shop.jdbc.update("insert into post (id, author_id, editor_id) " + numbers(1, 20, "n, n"));
        String list = "begin; list = select posts limit 20; ";
        Lab lab = new Steps().with("add table posts on db rows=20").with("add table people on db rows=20")
            .send(2, 1, "lazy", list + "for k in list select people k")
            .send(2, 1, "batch", list + "select people list").run("5s");
        assertThat(readPosts(post -> post.author.getName())).isEqualTo(21).isEqualTo(lab.metric("lazy.statements"));
        assertThat(readPosts(post -> post.editor.getName())).isEqualTo(2).isEqualTo(lab.metric("batch.statements"));
    }

    private double readPosts(Consumer<Model.Post> read) {
        Model.Posts posts = shop.context.getBean(Model.Posts.class);
        return shop.statements(() -> shop.methods.readOnly(() -> posts.findAll().forEach(read)));
    }

    private static String numbers(int first, int last, String otherColumns) {
        return "with recursive t(n) as (select %d union all select n + 1 from t where n < %d) select n, %s from t"
            .formatted(first, last, otherColumns);
    }

    /** Checks the lock that is available at the end of the body, and during the sleep of the steps. */
    private void assertLock(Available expected, Runnable body, String steps) {
        shop.methods.transactional(() -> {
            body.run();
            assertThat(available(canLock("for update"), canLock("for share"))).isEqualTo(expected);
        });
        Lab lab = new Steps().send(2, 1, "r", "begin; " + steps).send(3, 1, "shared", "select coupons 1 for share")
            .send(4, 1, "exclusive", "select coupons 1 for update").run("5s");
        assertThat(available(lab.metric("exclusive.ok") == 1, lab.metric("shared.ok") == 1)).isEqualTo(expected);
    }

    private static Available available(boolean exclusive, boolean shared) {
        return exclusive ? Available.EXCLUSIVE : shared ? Available.SHARED : Available.NONE;
    }

    private boolean canLock(String clause) {
        try {
            shop.mysql.jdbc().execute("select id from coupon where id = 1 " + clause + " nowait");
            return true;
        } catch (DataAccessException e) {
            assertThat(e.getMostSpecificCause()).hasMessageMatching(".*(NOWAIT is set|Lock wait timeout).*");
            return false;
        }
    }
}
