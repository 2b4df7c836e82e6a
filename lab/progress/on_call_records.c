/* Reads the saved results of on-call incidents from the progress database. */
#include "lab/progress/rows.h"

uint32_t progress_calls(struct progress *progress, const char *incident, struct saved_call *to,
                        uint32_t most)
{
    uint32_t count = 0;
    sqlite3_stmt *rows = store_prepare(
        progress, "SELECT incident, started, seed, knows, lost, failed, dark, substr(page, 1, 130)"
                  " FROM call"
                  " WHERE ?1 IS NULL OR incident=?1 ORDER BY started DESC, incident");
    if (rows && incident)
        sqlite3_bind_text(rows, 1, incident, -1, SQLITE_STATIC);
    for (; rows_next(rows); count++) {
        if (count >= most)
            continue;
        struct saved_call *record = &to[count];
        *record = (struct saved_call){.started_ms = row_time(rows, 1),
                                      .seed = (uint64_t)sqlite3_column_int64(rows, 2),
                                      .knows = row_small(rows, 3) != 0,
                                      .lost = sqlite3_column_int64(rows, 4),
                                      .failed = sqlite3_column_int64(rows, 5),
                                      .dark_ms = sqlite3_column_int64(rows, 6)};
        row_text(rows, 0, record->incident, sizeof record->incident);
        row_text(rows, 7, record->opening, sizeof record->opening);
    }
    return count;
}
