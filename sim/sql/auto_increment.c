/* Generates the keys of inserts as MySQL does. The measurements are TRUTH db.auto-increment.*. */
#include "sim/sql/query.h"

/* InnoDB's counter is a whole increment ahead of the last generated key, and a higher explicit key
 * moves it in the same steps.  Only the highest key is stored, so a restart forgets that lead. */
static uint64_t counter_of(const struct world *world, uint32_t id, const struct table_data *table)
{
    const uint64_t last = (uint64_t)table->last_key, step = table->generated_increment;
    if (step <= 1 || table->generated_generation != component_at(world, id)->life)
        return last + 1;
    return last + step - (last - (uint64_t)table->generated_key) % step;
}

/* MySQL's manual says that an offset above the increment is ignored, but the server rounds up with
 * unsigned arithmetic that wraps around.  Its first keys are therefore irregular. */
int64_t auto_increment_peek(const struct world *world, uint32_t id, const struct table_data *table,
                            struct auto_increment settings)
{
    const uint64_t increment = settings.increment, offset = settings.offset;
    const uint64_t steps = (counter_of(world, id, table) - 1 + increment - offset) / increment;
    const uint64_t key = steps * increment + offset;
    return key < INT64_MAX ? (int64_t)key : INT64_MAX;
}

int64_t auto_increment_next(const struct world *world, uint32_t id, struct table_data *table,
                            struct auto_increment settings)
{
    table->last_key = table->generated_key = auto_increment_peek(world, id, table, settings);
    table->generated_increment = settings.increment;
    table->generated_generation = component_at(world, id)->life;
    return table->last_key;
}
