package outage.lesson23;

import static java.sql.Connection.TRANSACTION_READ_COMMITTED;
import static java.sql.Connection.TRANSACTION_REPEATABLE_READ;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import outage.support.MySql;

/** Runs the lesson's advice on how a relay should read the outbox. */
class PollingTest {
    private static final String INSERT = "insert into outbox_event (order_id) values (1)";
    private static final String CLAIM = "select id from outbox_event order by id limit 2 for update skip locked";

    private final MySql mysql = new MySql();

    @BeforeEach
    void createTables() {
        new ResourceDatabasePopulator(new ClassPathResource("lesson23/schema.sql"))
            .execute(mysql.jdbc().getDataSource());
    }

    @Test
    void skipLockedAtReadCommittedGivesEachRelayItsOwnRowsAndBlocksNoOrder() throws SQLException {
        mysql.jdbc().batchUpdate(INSERT, INSERT, INSERT);
        try (Connection first = begin(TRANSACTION_READ_COMMITTED);
             Connection second = begin(TRANSACTION_READ_COMMITTED)) {
            assertThat(ids(first, CLAIM)).containsExactly(1L, 2L);
            assertThat(ids(second, CLAIM)).containsExactly(3L);
            assertThat(placeOrder()).isOne();
        }
    }

    @Test
    void atRepeatableReadTheGapLockOfARelayBlocksNewOrders() throws SQLException {
        mysql.jdbc().update(INSERT);
        try (Connection relay = begin(TRANSACTION_REPEATABLE_READ)) {
            assertThat(ids(relay, CLAIM)).containsExactly(1L);
            assertThatThrownBy(this::placeOrder).hasMessageStartingWith("Lock wait timeout exceeded");
        }
    }

    @Test
    void pollingAfterTheLastIdSkipsAnEventThatCommitsLate() throws SQLException {
        try (Connection slowOrder = begin(TRANSACTION_REPEATABLE_READ); Connection relay = mysql.connect()) {
            slowOrder.createStatement().execute(INSERT);
            placeOrder();
            assertThat(ids(relay, "select id from outbox_event where id > 0")).containsExactly(2L);
            slowOrder.commit();
            assertThat(ids(relay, "select id from outbox_event where id > 2")).isEmpty();
            assertThat(ids(relay, "select id from outbox_event order by id")).containsExactly(1L, 2L);
        }
    }

    private int placeOrder() throws SQLException {
        try (Connection connection = mysql.connect()) {
            connection.createStatement().execute("set innodb_lock_wait_timeout = 1");
            return connection.createStatement().executeUpdate(INSERT);
        }
    }

    private Connection begin(int isolation) throws SQLException {
        Connection connection = mysql.connect();
        connection.setTransactionIsolation(isolation);
        connection.setAutoCommit(false);
        return connection;
    }

    private static List<Long> ids(Connection connection, String query) {
        return new JdbcTemplate(new SingleConnectionDataSource(connection, true)).queryForList(query, Long.class);
    }
}
