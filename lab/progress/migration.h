/*
 * Rewrites the records of 0.15.0 and earlier in their present form. No other code reads the old
 * forms. The caller opens the transaction, and these functions return false if a statement fails.
 *
 * A new record takes the time of its source, so the same old records always give the same new ones.
 * The page's SQLite lacks CAST, WITH and other SQL, as listed in setup/page/libraries.mk.
 */
#ifndef LAB_PROGRESS_MIGRATION_H
#define LAB_PROGRESS_MIGRATION_H

#include <sqlite3.h>

bool migration_rewrite_records(sqlite3 *db);
bool migration_rewrite_meetings(sqlite3 *db);

/* Runs SQL that is formatted as by sqlite3_mprintf, in which %Q quotes a string. */
bool migration_exec(sqlite3 *db, const char *format, ...);
/* Calls `rewrite` for each row of the query. */
bool migration_for_each(sqlite3 *db, const char *query, bool (*rewrite)(sqlite3 *, sqlite3_stmt *));
/* Returns "" instead of NULL. */
const char *migration_get_text(sqlite3_stmt *row, int column);

#endif
