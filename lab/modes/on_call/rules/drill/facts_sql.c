/* Provides the facts about a database's locks. */
#include "lab/modes/on_call/rules/drill/facts.h"

#include "sim/sql/lock_waits.h"

/* The value is text, because `KILL` takes a connection's id without separators. */
static bool sql_fact_blocker(struct world *world, uint32_t id, const char *, struct value *value)
{
    const uint32_t pid = lock_waits_main_blocker(world, id);
    if (pid != 0)
        text_add_u64(&TEXT(value->words), pid);
    return pid != 0;
}

static bool sql_fact_blocked(struct world *world, uint32_t id, const char *, struct value *value)
{
    value->number = lock_waits_count(world, id);
    return true;
}

static bool sql_fact_blocked_for(struct world *world, uint32_t id, const char *,
                                 struct value *value)
{
    value->number = (int64_t)lock_waits_longest_ns(world, id);
    return true;
}

const struct drill_fact drill_sql_facts[] = {
    {"blocker", KIND_MYSQL, UNIT_TEXT, .read = sql_fact_blocker},
    {"blocked", KIND_MYSQL, UNIT_COUNT, .read = sql_fact_blocked},
    {"blocked_for", KIND_MYSQL, UNIT_DURATION, .read = sql_fact_blocked_for},
    {0}};
