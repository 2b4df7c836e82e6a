/* Searches the requested rows one after another, in time slices. See order_rows.h. */
#include "lab/modes/explore/stepper/order_rows.h"

#include <assert.h>
#include <string.h>

#define SLICE_MOVES 250

static_assert(ORDER_CACHED_ROWS >= 2 * ORDER_REQUESTED_ROWS,
              "A request must not evict a row that is wanted or being searched.");

const struct order_row *order_rows_find(const struct order_rows *rows,
                                        const struct race_version *version)
{
    for (int i = 0; i < ORDER_CACHED_ROWS; i++)
        if (rows->cache[i].last_use &&
            race_version_equals(rows->experiment, &rows->cache[i].version, version))
            return &rows->cache[i];
    return NULL;
}

static void stop_search(struct order_rows *rows)
{
    if (rows->active && !rows->active->is_done)
        rows->active->counts = (struct order_counts){0};
    order_search_close(rows->search);
    session_close(rows->race.start);
    rows->active = NULL;
    rows->search = NULL;
    rows->race.start = NULL;
}

static struct order_row *find_or_add_order_row(struct order_rows *rows,
                                               const struct race_version *version)
{
    const struct order_row *found = order_rows_find(rows, version);
    struct order_row *row = found ? &rows->cache[found - rows->cache] : rows->cache;
    for (int i = 1; !found && i < ORDER_CACHED_ROWS; i++)
        row = rows->cache[i].last_use < row->last_use ? &rows->cache[i] : row;
    assert(found || row != rows->active);
    if (!found)
        *row = (struct order_row){.version = *version};
    row->last_use = ++rows->use_clock;
    return row;
}

void order_rows_queue_searches(struct order_rows *rows, const struct experiment *experiment,
                               const struct race_version *versions, int count)
{
    bool is_active_requested = false;
    assert(count <= ORDER_REQUESTED_ROWS);
    assert(!rows->experiment || rows->experiment == experiment);
    rows->experiment = experiment;
    rows->requested_count = count;
    for (int i = 0; i < count; i++) {
        rows->requested[i] = find_or_add_order_row(rows, &versions[i]);
        is_active_requested |= rows->requested[i] == rows->active;
    }
    if (!is_active_requested)
        stop_search(rows);
}

static struct order_row *find_next_unfinished_row(const struct order_rows *rows)
{
    for (int i = 0; i < rows->requested_count; i++)
        if (!rows->requested[i]->is_done)
            return rows->requested[i];
    return NULL;
}

bool order_rows_are_pending(const struct order_rows *rows)
{
    return find_next_unfinished_row(rows) != NULL;
}

bool order_rows_run_slice(struct order_rows *rows)
{
    struct order_row *row = rows->active ? rows->active : find_next_unfinished_row(rows);
    if (!row)
        return false;
    assert(!row->is_done);
    assert(!rows->search == !rows->active);
    if (!rows->active) {
        rows->active = row;
        row->is_done = !experiment_build_race(&rows->race, rows->experiment, &row->version,
                                              &row->counts.error);
        rows->search = row->is_done ? NULL : order_search_open(&rows->race, ORDER_SEARCH_LIMIT);
    }
    for (int moves = 0; !row->is_done && moves < SLICE_MOVES;) {
        const struct race_run *run = order_search_play_next(rows->search);
        row->counts = *order_search_get_counts(rows->search);
        row->is_done = !run;
        moves += run ? 1 + run->move_count : 0;
    }
    if (row->is_done)
        stop_search(rows);
    return true;
}

void order_rows_clear_cache(struct order_rows *rows)
{
    stop_search(rows);
    memset(rows, 0, sizeof *rows);
}
