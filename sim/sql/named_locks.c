/* Runs the statements that take and release a named lock. See named_locks.h. */
#include "sim/sql/named_locks.h"

#include "sim/engine/names.h"
#include "sim/sql/table.h"

bool named_lock_run(struct world *world, uint32_t id, uint32_t session)
{
    const struct sql *db = sql_of(world, id);
    const struct sql_session *s = sql_session(world, db, session);
    struct transaction *txn = transaction_of(world, s);
    const struct sql_query *query = query_of(world, txn);
    const uint32_t name = LOCK_NAMED | query->lock_name;
    txn->rows = 1;
    if (query->scope == SQL_RELEASE_LOCK) {
        txn->value = sql_number(lock_drop_named(world, id, session, name, s->statement.sql.key));
        return true;
    }
    /* PostgreSQL's lock_timeout applies here too, but MySQL's lock_wait_timeout does not. */
    const bool uses_setting = is_postgres(db) && query->wait_ns == TIME_NEVER;
    const bool may_wait = query->wait_ns != 0;
    locks_set_timeout(world, id, session, uses_setting ? 0 : query->wait_ns);
    const bool is_granted = lock_named(world, id, session, name, s->statement.sql.key, may_wait);
    locks_set_timeout(world, id, session, 0);
    txn->value = sql_number(is_granted);
    return is_granted || !may_wait;
}

enum sql_error named_lock_end_wait(struct world *world, uint32_t id, uint32_t session,
                                   enum lock_result result)
{
    const struct sql *db = sql_of(world, id);
    transaction_of(world, sql_session(world, db, session))->value =
        sql_number(result == LOCK_GRANTED);
    if (result == LOCK_DEADLOCK)
        return db->dialect == SQL_MYSQL ? SQL_USER_LOCK_DEADLOCK : SQL_DEADLOCK;
    return result == LOCK_TIMED_OUT && is_postgres(db) ? SQL_LOCK_TIMEOUT : SQL_NO_ERROR;
}

void named_lock_append_name(struct text *text, const struct world *world, uint32_t table,
                            uint64_t key)
{
    text_add(text, name_text(world, (name_id)(table % SQL_LOCK_HAS_KEY)));
    if ((table & SQL_LOCK_HAS_KEY) != 0)
        text_printf(text, ":%" PRId64, (int64_t)key);
}

void named_lock_append_sql(struct text *text, enum sql_dialect dialect, const char *name,
                           bool acquires, uint64_t wait_ns)
{
    if (dialect == SQL_POSTGRES) {
        text_printf(text, "SELECT pg_%sadvisory_%s(hashtext('%s'))",
                    acquires && wait_ns == 0 ? "try_" : "", acquires ? "lock" : "unlock", name);
    } else if (!acquires) {
        text_printf(text, "SELECT RELEASE_LOCK('%s')", name);
    } else {
        /* Only MySQL accepts a negative timeout, which means no limit. */
        const int64_t unlimited = dialect == SQL_MYSQL ? -1 : INT32_MAX;
        text_printf(text, "SELECT GET_LOCK('%s', %" PRId64 ")", name,
                    wait_ns == TIME_NEVER ? unlimited : (int64_t)(wait_ns / SECOND_NS));
    }
}

void named_lock_append_statement(struct text *text, const struct world *world,
                                 enum sql_dialect dialect, const struct sql_session *s)
{
    const struct sql_query *query = query_of(world, transaction_of(world, s));
    char name[2 * NAME_BYTES] = "";
    named_lock_append_name(&TEXT(name), world, query->lock_name, s->statement.sql.key);
    named_lock_append_sql(text, dialect, name, query->scope == SQL_GET_LOCK, query->wait_ns);
}
