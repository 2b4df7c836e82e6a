/* What the files sql*.c call of each other. */
#ifndef SIM_SQL_SQL_INTERNAL_H
#define SIM_SQL_SQL_INTERNAL_H

#include "sim/machine/machine.h"
#include "sim/net/tcp/tcp.h"
#include "sim/sql/admin_session.h"
#include "sim/sql/sql.h"

#define RECORD_BYTES 60u  /* in the log besides the value: 160 for a small row */
#define ROW_BYTES    100u /* in an answer, of a row that nobody changed */

enum { SESSION_ENDS_LATER = 1, SESSION_ENDS_NOW }; /* `ends` of a session */

static inline bool is_postgres(const struct sql *db)
{
    return db->dialect == SQL_POSTGRES;
}
/* For an event that a crash makes void. */
static inline event_id sql_after(struct world *world, uint32_t id, uint64_t delay_ns,
                                 enum sql_event what)
{
    const struct payload era = {.u32 = {sql_of(world, id)->era}};
    return world_after(world, delay_ns, id, (uint8_t)what, &era);
}
static inline struct row_links session_links(const struct world *world, const struct sql *db)
{
    return ROW_LINKS(struct sql_session, links, sql_session(world, db, 1));
}
/* From now to the next multiple of a period that began at `since_ns`. */
static inline uint64_t until_next(const struct world *world, uint64_t since_ns, uint64_t period_ns)
{
    return period_ns - (world->now_ns - since_ns) % period_ns;
}

/* --- sql_parameters.c, sql_metrics.c
 * ---------------------------------------------------------------- */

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
void throughput_count(const struct world *world, struct sql *db);

/* --- sql_ledger.c ------------------------------------------------------------------------------
 */

void books_open(struct world *world, uint32_t id);
void books_close(struct world *world, uint32_t id);
/* The record is new at the end of the log; own: it was committed here. */
void books_add(struct world *world, struct sql *db, uint32_t place, bool own);
void books_lose(struct world *world, struct sql *db, uint32_t place, enum ledger_cause cause);
void books_regain(struct world *world, struct sql *db, uint32_t place);
uint32_t books_place(const struct world *world, const struct sql *db, uint32_t write); /* 0: none */
uint64_t books_acked_behind(const struct world *world, const struct sql *db, uint32_t place);

/* --- sql_tables.c ----------------------------------------------------------------------------- */

void tables_show(struct world *world, uint32_t id, uint32_t place);
void tables_hide(struct world *world, uint32_t id, uint32_t place); /* the last one first */
/* The place of the row's last change that readers see; 0: it was never changed. */
uint32_t tables_version(const struct world *world, const struct sql *db, uint32_t table,
                        uint64_t key);
/* A hash map to 32 bits, whose key spaces are table numbers and query.h's SPACE_ bits. A missing
 * entry is 0, and tables_put returns the previous one. */
uint32_t tables_get(const struct world *world, const struct sql *db, uint32_t space, uint64_t key);
uint32_t tables_put(struct world *world, struct sql *db, uint32_t space, uint64_t key,
                    uint32_t place);
struct sql_table *tables_need(struct world *world, struct sql *db, uint32_t table);
/* Lets the tables' file grow, if it has no room for so many bytes more. */
enum file_error tables_grow(struct world *world, uint32_t id, uint64_t bytes);
void tables_clear(struct world *world, struct sql *db);

/* --- sql_files.c ------------------------------------------------------------------------------ */

#define WAL_SEGMENT_BYTES (16ull << 20)
enum file_error files_write(struct world *world, uint32_t id, struct sql_files *files,
                            uint32_t place);
void files_sync(struct world *world, uint32_t id, struct sql_files *files);
void files_synced(struct world *world, uint32_t id, struct sql_files *files);
/* The last place that a power cut leaves. */
uint32_t files_durable(const struct world *world, const struct sql *db,
                       const struct sql_files *files);
void files_cut(struct world *world, uint32_t id, struct sql_files *files, uint32_t place);
void files_forget_before(struct world *world, const struct sql *db, struct sql_files *files,
                         uint64_t lsn);
/* What they have is on the disk, and the next byte goes to a new file, behind the end of the log.
 */
void files_begin_anew(struct world *world, uint32_t id, struct sql_files *files);
/* Takes the room that the log has before it is written to, and `more`. */
enum file_error files_reserve(struct world *world, uint32_t id, uint64_t more);
uint64_t files_bytes(const struct world *world, const struct sql_files *files);
static inline struct sql_segment *segment_at(const struct world *world,
                                             const struct sql_files *files, uint32_t i)
{
    return vector_at_sized(&world->region, &files->segments, i, sizeof(struct sql_segment));
}

/* --- sql_log.c -------------------------------------------------------------------------------- */

void log_append(struct world *world, uint32_t id, const struct sql_record *record, bool own);
/* Does all that can be done now, and tells who waits for it. */
void log_turn(struct world *world, uint32_t id);
void log_synced(struct world *world, uint32_t id, const struct payload *payload);
void log_writer(struct world *world, uint32_t id);
/* How many records a kill, or a power cut, would leave. */
uint32_t log_kept(const struct world *world, const struct sql *db, bool power);
void log_changed(struct world *world, uint32_t id); /* parameters were set */
/* A new binary log begins behind all that the log has. */
void log_begin_binlog(struct world *world, uint32_t id);
void log_crash(struct world *world, uint32_t id, enum ledger_cause cause);

/* --- sql_errant.c ----------------------------------------------------------------------------- */

void errant_add(struct world *world, struct sql *db); /* The last record was committed here. */
void errant_cut(struct world *world, struct sql *db, uint32_t count);

/* --- sql_checkpoint.c ------------------------------------------------------------------------- */

void checkpoint_turn(struct world *world, uint32_t id);
void checkpoint_due(struct world *world, uint32_t id);
void checkpoint_synced(struct world *world, uint32_t id, enum file_error error);
void checkpoint_changed(struct world *world, uint32_t id);

/* --- sql_commit.c ----------------------------------------------------------------------------- */

void commit_begin(struct world *world, uint32_t id, uint32_t session);
void commits_turn(struct world *world, uint32_t id);
/* It waits no more, and gets no OK: what it has committed stays. */
void commit_leave(struct world *world, uint32_t id, uint32_t session);
bool commit_cancel(struct world *world, uint32_t id, uint32_t session);
void transaction_undo(struct world *world, uint32_t id, uint32_t session);

/* --- sql_statement.c -------------------------------------------------------------------------- */

void statement_locked(struct world *world, uint32_t id, uint32_t session, enum lock_end end);
void statement_worked(struct world *world, uint32_t id, uint32_t session);
void statement_slept(struct world *world, uint32_t id, uint32_t session);
void statement_stop(struct world *world, uint32_t id, uint32_t session); /* whatever it does */
/* Its answer: OK, or an error.  `flags` besides those that the session's state gives. */
void statement_answer(struct world *world, uint32_t id, uint32_t session, enum sql_error error,
                      unsigned flags);

/* --- sql_sessions.c --------------------------------------------------------------------------- */

void sessions_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event what);
void sessions_event(struct world *world, uint32_t id, unsigned what, const struct payload *payload);
void session_set(struct world *world, struct sql *db, struct sql_session *s, enum sql_state state);
void session_deadline(struct world *world, uint32_t id, uint32_t session, uint64_t after_ns);
void session_work(struct world *world, uint32_t id, uint32_t session, uint64_t cost_ns);
/* Sends the answer; it is idle then, or gone. */
void session_answer(struct world *world, uint32_t id, uint32_t session,
                    const struct message *answer);
void sessions_changed(struct world *world, uint32_t id);
void sessions_end(struct world *world, uint32_t id);    /* all, in good order */
void sessions_forget(struct world *world, uint32_t id); /* their process is gone */

/* --- sql_lifecycle.c
 * ------------------------------------------------------------------------------- */

void life_start(struct world *world, uint32_t id);
void life_stop(struct world *world, uint32_t id);
void life_gone(struct world *world, uint32_t id, enum ledger_cause cause);
void life_event(struct world *world, uint32_t id, unsigned what, const struct payload *payload);
void life_checkpointed(struct world *world, uint32_t id);
void life_session_left(struct world *world, uint32_t id);
/* It ends itself when this event is over; the line goes to its log. */
void life_fail(struct world *world, uint32_t id, const char *line);
void life_make_files(struct world *world, uint32_t id); /* unless it has them */
void life_lose_files(struct world *world, uint32_t id, enum ledger_cause cause);

#endif
