/* What became of the writes: counted from the figures of clients and stores. */
#include "lab/session/snapshot/writes.h"

/* A prediction is open that hides what became of writes somewhere. */
static bool are_hidden(const struct look *look)
{
    for (uint32_t i = 0; i < look->part_count; i++)
        if ((look->parts[i].writes || part_keeps(&look->parts[i])) && look->parts[i].hides)
            return true;
    return false;
}

/* What the next fault would take from a store that is running. */
static int64_t risk_of(const struct look *look, const struct part *store)
{
    bool knows_next_fault = look_figure_of(look, store, "at_risk") != NULL;
    return look_number(look, store, knows_next_fault ? "at_risk" : "at_risk_power");
}

/* What only copies of this store have, that answer for no writes themselves. */
static int64_t risk_of_copies(const struct look *look, const struct part *store)
{
    int64_t risk = 0;
    for (uint32_t i = 0; i < look->part_count; i++) {
        const struct part *copy = &look->parts[i];
        if (copy != store && copy->up && copy->kept.kin == store->kept.kin && !copy->kept.acked)
            risk += risk_of(look, copy);
    }
    return risk;
}

struct writes writes_of(const struct look *look, const struct part *store)
{
    struct writes writes = {.acked = (int64_t)store->kept.acked,
                            .gone = (int64_t)store->loss.lost,
                            .hidden = are_hidden(look)};
    if (writes.acked == 0)
        return writes;
    /* What the files of a store without its data in memory lack is lost already, not at risk. */
    if (store->up && !look_number(look, store, "loading"))
        writes.risk = risk_of(look, store) + risk_of_copies(look, store);
    else
        writes.risk = look_number(look, store, "only_copied");
    if (writes.risk > writes.acked - writes.gone) /* a broker has some that got no OK yet */
        writes.risk = writes.acked > writes.gone ? writes.acked - writes.gone : 0;
    writes.safe = writes.acked - writes.risk - writes.gone;
    if (writes.safe < 0)
        writes.safe = 0;
    return writes;
}

struct writes writes_of_all(const struct look *look)
{
    struct writes all = {0};
    for (uint32_t i = 0; i < look->part_count; i++) {
        if (!part_keeps(&look->parts[i]))
            continue;
        struct writes writes = writes_of(look, &look->parts[i]);
        all.acked += writes.acked;
        all.safe += writes.safe;
        all.risk += writes.risk;
        all.gone += writes.gone;
        all.hidden = all.hidden || writes.hidden;
    }
    return all;
}
