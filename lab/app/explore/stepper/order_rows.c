/* Searches the requested rows one after another, in time slices. See order_rows.h. */
#include "lab/app/explore/stepper/order_rows.h"

#include <assert.h>
#include <string.h>

#define SLICE_MOVES 250

_Static_assert(ORDER_CACHED_ROWS >= 2 * ORDER_WANTED_ROWS,
               "A request must not evict a row that is wanted or being searched.");

const struct order_row *order_rows_find_cached_result(const struct order_rows *rows,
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
    if (rows->searched && !rows->searched->is_done)
        rows->searched->counts = (struct order_counts){0};
    order_search_close(rows->search);
    session_close(rows->race.start);
    rows->searched = NULL;
    rows->search = NULL;
    rows->race.start = NULL;
}

static struct order_row *find_or_add_cached_search_result(struct order_rows *rows,
                                                          const struct race_version *version)
{
    const struct order_row *found = order_rows_find_cached_result(rows, version);
    struct order_row *row = found ? &rows->cache[found - rows->cache] : rows->cache;
    for (int i = 1; !found && i < ORDER_CACHED_ROWS; i++)
        row = rows->cache[i].last_use < row->last_use ? &rows->cache[i] : row;
    assert(found || row != rows->searched);
    if (!found)
        *row = (struct order_row){.version = *version};
    row->last_use = ++rows->uses;
    return row;
}

void order_rows_queue_searches(struct order_rows *rows, const struct experiment *experiment,
                               const struct race_version *versions, int count)
{
    bool wants_searched = false;
    assert(count <= ORDER_WANTED_ROWS);
    assert(!rows->experiment || rows->experiment == experiment);
    rows->experiment = experiment;
    rows->wanted_count = count;
    for (int i = 0; i < count; i++) {
        rows->wanted[i] = find_or_add_cached_search_result(rows, &versions[i]);
        wants_searched |= rows->wanted[i] == rows->searched;
    }
    if (!wants_searched)
        stop_search(rows);
}

static struct order_row *find_next_unfinished_row(const struct order_rows *rows)
{
    for (int i = 0; i < rows->wanted_count; i++)
        if (!rows->wanted[i]->is_done)
            return rows->wanted[i];
    return NULL;
}

bool order_rows_have_unfinished_search(const struct order_rows *rows)
{
    return find_next_unfinished_row(rows) != NULL;
}

bool order_rows_search_for_time_slice(struct order_rows *rows)
{
    struct order_row *row = rows->searched ? rows->searched : find_next_unfinished_row(rows);
    if (!row)
        return false;
    assert(!row->is_done);
    assert(!rows->search == !rows->searched);
    if (!rows->searched) {
        rows->searched = row;
        row->is_done = !experiment_build_race(&rows->race, rows->experiment, &row->version,
                                              &row->counts.error);
        rows->search = row->is_done ? NULL : order_search_open(&rows->race, ORDER_SEARCH_LIMIT);
    }
    for (int moves = 0; !row->is_done && moves < SLICE_MOVES;) {
        const struct race_run *run = order_search_play_next_execution_order(rows->search);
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
