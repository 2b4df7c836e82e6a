/* Declarations shared by the sql*.c files. */
#ifndef SIM_SQL_SQL_INTERNAL_H
#define SIM_SQL_SQL_INTERNAL_H

#include "sim/machine/machine.h"
#include "sim/net/tcp/tcp.h"
#include "sim/sql/admin_session.h"
#include "sim/sql/sql.h"

#define RECORD_BYTES 60u  /* Log overhead of a record, so a small row takes 160 bytes. */
#define ROW_BYTES    100u /* Response size of a row that was never changed. */

enum { SESSION_END_LATER = 1, SESSION_END_NOW }; /* Values of a session's `pending_end`. */

static inline bool is_postgres(const struct sql *db)
{
    return db->dialect == SQL_POSTGRES;
}
/* Schedules an event that is ignored after a crash. */
static inline event_id sql_schedule(struct world *world, uint32_t id, uint64_t delay_ns,
                                    enum sql_event event)
{
    const struct payload payload = {.u32 = {sql_of(world, id)->generation}};
    return world_after(world, delay_ns, id, (uint8_t)event, &payload);
}
static inline struct row_links session_links(const struct world *world, const struct sql *db)
{
    return ROW_LINKS(struct sql_session, links, sql_session(world, db, 1));
}
/* Returns the time until the next multiple of a period that began at `since_ns`. */
static inline uint64_t time_to_next_period(const struct world *world, uint64_t since_ns,
                                           uint64_t period_ns)
{
    return period_ns - (world->now_ns - since_ns) % period_ns;
}

/* --- sql_parameters.c, sql_metrics.c ---------------------------------------------------------- */

#define POSTGRES_PARAMETERS 27
#define MYSQL_PARAMETERS    27
#define MARIADB_PARAMETERS  (MYSQL_PARAMETERS - 1)
extern const unsigned sql_metric_count;
extern const struct parameter postgres_parameters[], mysql_parameters[], mariadb_parameters[];
extern const struct old_name postgres_old_names[], mysql_old_names[], mariadb_old_names[];
extern const struct metric sql_metrics[];
bool sql_check(struct world *world, uint32_t id, const uint64_t *values, struct error *error);
void sql_parameter_changed(struct world *world, uint32_t id, unsigned row);
const char *sql_metric_named(unsigned metric);
void sql_count_statement(const struct world *world, struct sql *db);

/* --- sql_ledger.c ------------------------------------------------------------------------------
 */

void sql_ledger_open(struct world *world, uint32_t id);
void sql_ledger_close(struct world *world, uint32_t id);
/* Registers a record that was just appended to the log. `is_local` means that it was committed
 * here. */
void sql_ledger_add(struct world *world, struct sql *db, uint32_t position, bool is_local);
void sql_ledger_mark_lost(struct world *world, struct sql *db, uint32_t position,
                          enum ledger_cause cause);
void sql_ledger_mark_restored(struct world *world, struct sql *db, uint32_t position);
/* Returns the write's log position, or 0. */
uint32_t sql_ledger_position(const struct world *world, const struct sql *db, uint32_t write);
uint64_t sql_ledger_acked_after(const struct world *world, const struct sql *db, uint32_t position);

/* --- sql_tables.c ----------------------------------------------------------------------------- */

void tables_make_visible(struct world *world, uint32_t id, uint32_t position);
/* Records must be reverted from the newest to the oldest. */
void tables_revert(struct world *world, uint32_t id, uint32_t position);
/* Returns the position of the row's last visible change, or 0 if it was never changed. */
uint32_t tables_version(const struct world *world, const struct sql *db, uint32_t table,
                        uint64_t key);
/* A hash map to 32 bits, whose key spaces are table numbers and query.h's SPACE_ bits. A missing
 * entry is 0, and tables_put returns the previous one. */
uint32_t tables_get(const struct world *world, const struct sql *db, uint32_t space, uint64_t key);
uint32_t tables_put(struct world *world, struct sql *db, uint32_t space, uint64_t key,
                    uint32_t position);
struct sql_table *tables_ensure(struct world *world, struct sql *db, uint32_t table);
/* Extends the data file if it has no room for `bytes` more bytes. */
enum file_error tables_grow(struct world *world, uint32_t id, uint64_t bytes);
void tables_clear(struct world *world, struct sql *db);

/* --- sql_files.c ------------------------------------------------------------------------------ */

#define WAL_SEGMENT_BYTES (16ull << 20)
enum file_error files_write(struct world *world, uint32_t id, struct sql_files *files,
                            uint32_t position);
void files_sync(struct world *world, uint32_t id, struct sql_files *files);
void files_on_synced(struct world *world, uint32_t id, struct sql_files *files);
/* Returns the last position that would survive a power cut. */
uint32_t files_durable(const struct world *world, const struct sql *db,
                       const struct sql_files *files);
void files_truncate(struct world *world, uint32_t id, struct sql_files *files, uint32_t position);
void files_remove_before(struct world *world, const struct sql *db, struct sql_files *files,
                         uint64_t lsn);
/* Marks the existing files as durable, and makes the next write go to a new file at the end of
 * the log. */
void files_start_new_segment(struct world *world, uint32_t id, struct sql_files *files);
/* Preallocates the log's space, and checks that `extra_bytes` further bytes are available. */
enum file_error files_reserve(struct world *world, uint32_t id, uint64_t extra_bytes);
uint64_t files_bytes(const struct world *world, const struct sql_files *files);
static inline struct sql_segment *segment_at(const struct world *world,
                                             const struct sql_files *files, uint32_t i)
{
    return vector_at_sized(&world->region, &files->segments, i, sizeof(struct sql_segment));
}

/* --- sql_log.c -------------------------------------------------------------------------------- */

void log_append(struct world *world, uint32_t id, const struct sql_record *record, bool is_local);
/* Advances the log as far as possible now, and notifies the commits and standbys that are
 * waiting for it. */
void log_advance(struct world *world, uint32_t id);
void log_on_synced(struct world *world, uint32_t id, const struct payload *payload);
void log_run_writer(struct world *world, uint32_t id);
/* Returns how many records would survive a kill or, with `is_power_cut`, a power cut. */
uint32_t log_surviving_records(const struct world *world, const struct sql *db, bool is_power_cut);
void log_on_settings_change(struct world *world, uint32_t id); /* Parameters were set. */
/* Starts a new binary log after the last record. */
void log_begin_binlog(struct world *world, uint32_t id);
void log_crash(struct world *world, uint32_t id, enum ledger_cause cause);

/* --- sql_errant.c ----------------------------------------------------------------------------- */

void errant_add(struct world *world, struct sql *db); /* The last record was committed here. */
void errant_truncate(struct world *world, struct sql *db, uint32_t count);

/* --- sql_checkpoint.c ------------------------------------------------------------------------- */

void checkpoint_advance(struct world *world, uint32_t id);
void checkpoint_on_timer(struct world *world, uint32_t id);
void checkpoint_on_synced(struct world *world, uint32_t id, enum file_error error);
void checkpoint_on_settings_change(struct world *world, uint32_t id);

/* --- sql_commit.c ----------------------------------------------------------------------------- */

void commit_begin(struct world *world, uint32_t id, uint32_t session);
void commits_advance(struct world *world, uint32_t id);
/* Ends a commit's wait without a response. The transaction stays committed. */
void commit_abandon_wait(struct world *world, uint32_t id, uint32_t session);
bool commit_cancel(struct world *world, uint32_t id, uint32_t session);
void transaction_undo(struct world *world, uint32_t id, uint32_t session);

/* --- sql_statement.c -------------------------------------------------------------------------- */

void statement_on_lock_result(struct world *world, uint32_t id, uint32_t session,
                              enum lock_result result);
void statement_on_cpu_done(struct world *world, uint32_t id, uint32_t session);
void statement_on_sleep_done(struct world *world, uint32_t id, uint32_t session);
/* Stops the statement in any state. */
void statement_stop(struct world *world, uint32_t id, uint32_t session);
/* Sends the statement's response, which is success or an error. `flags` are added to those that
 * follow from the session's state. */
void statement_respond(struct world *world, uint32_t id, uint32_t session, enum sql_error error,
                       unsigned flags);

/* --- sql_sessions.c --------------------------------------------------------------------------- */

void sessions_on_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event event);
void sessions_on_event(struct world *world, uint32_t id, unsigned type,
                       const struct payload *payload);
void session_set_state(struct world *world, struct sql *db, struct sql_session *s,
                       enum sql_state state);
void session_set_deadline(struct world *world, uint32_t id, uint32_t session, uint64_t after_ns);
void session_run_on_cpu(struct world *world, uint32_t id, uint32_t session, uint64_t cost_ns);
/* Sends the response, after which the session is idle or closed. */
void session_respond(struct world *world, uint32_t id, uint32_t session,
                     const struct message *response);
void sessions_on_settings_change(struct world *world, uint32_t id);
void sessions_end(struct world *world, uint32_t id); /* Ends all sessions cleanly. */
/* Discards all sessions, because the process has exited. */
void sessions_discard(struct world *world, uint32_t id);

/* --- sql_lifecycle.c -------------------------------------------------------------------------- */

void sql_process_start(struct world *world, uint32_t id);
void sql_process_stop(struct world *world, uint32_t id);
void sql_process_on_exit(struct world *world, uint32_t id, enum ledger_cause cause);
void sql_process_on_event(struct world *world, uint32_t id, unsigned type,
                          const struct payload *payload);
void sql_process_checkpointed(struct world *world, uint32_t id);
void sql_process_session_closed(struct world *world, uint32_t id);
/* Logs the line, and aborts the process after the current event. */
void sql_process_abort(struct world *world, uint32_t id, const char *line);
void sql_process_create_files(struct world *world,
                              uint32_t id); /* Creates the files unless they exist. */
void sql_process_lose_files(struct world *world, uint32_t id, enum ledger_cause cause);

/* The `count_unshared` callback of the database's struct ledger_keeper (sql_metrics.c). */
uint64_t sql_count_unshared_commits(const struct world *world, uint32_t id, uint32_t peer);

#endif
