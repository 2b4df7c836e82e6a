package outage.lesson27;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** Issues IDs from blocks that it reserves in the only row of the table {@code ticket (id BIGINT)}. */
public class TicketBlocks {
    private final JdbcTemplate jdbc;
    private final TransactionTemplate requiresNew;
    private long last;
    private long end;

    public TicketBlocks(JdbcTemplate jdbc, PlatformTransactionManager transactions) {
        this.jdbc = jdbc;
        requiresNew = new TransactionTemplate(transactions);
        requiresNew.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    }

    // snippet: 27.1
    // Call this before the order's transaction begins, because
    // it needs its own connection and its own commit.
    public synchronized long nextId() {
        if (last == end) {
            end = requiresNew.execute(status -> {
                jdbc.update("UPDATE ticket SET id = id + 1000");
                return jdbc.queryForObject(
                    "SELECT id FROM ticket", Long.class);
            });
            last = end - 1000;
        }
        return ++last;
    }
    // end snippet
}
