package outage.lesson29;

import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcTemplate;

/** Two ways to settle conflicting edits of a profile. */
public class Profiles {
    private final JdbcTemplate jdbc;

    public Profiles(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    /** The last write wins, so an edit from a server whose clock is behind is silently discarded. */
    public void saveIfNewer(long id, String name, long now) {
        jdbc.update("UPDATE profile SET name = ?, written = ? WHERE id = ? AND written < ?", name, now, id, now);
    }

    public void save(long id, String name, long version) {
        // snippet: 29.2
        // The client sends the version that its form has read.
        int changed = jdbc.update("""
            UPDATE profile SET name = ?, version = version + 1
            WHERE id = ? AND version = ?""", name, id, version);
        if (changed == 0)
            throw new OptimisticLockingFailureException("Reload");
        // end snippet
    }
}
