/* Counts a database's sessions by what they wait for. See blocker.h. */
#include "sim/sql/blocker.h"

#include "sim/sql/sql.h"

struct sql_waits sql_count_waits(const struct world *world, uint32_t id)
{
    const struct sql *db = sql_of(world, id);
    struct sql_waits waits = {.is_stalled = db->log.stalled != 0};
    for (uint32_t i = 1; i <= db->sessions.used; i++) {
        const enum sql_state state = sql_session(world, db, i)->state;
        waits.active += state > SESSION_IDLE;
        waits.for_lock += state == SESSION_WAITING_FOR_TABLE || state == SESSION_WAITING_FOR_ROW;
        waits.for_disk += state == SESSION_COMMITTING;
        waits.for_standby += state == SESSION_WAITING_FOR_STANDBY;
    }
    return waits;
}

bool sql_has_dropped_table(const struct world *world, uint32_t id)
{
    for (uint32_t table = 0; table < sql_of(world, id)->tables.tables.count; table++)
        if (sql_table_of(world, id, table).dropped != 0)
            return true;
    return false;
}
