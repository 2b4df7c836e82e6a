/* Runs the rounds of the worst-case search on all cores, and keeps the minimal sets of faults. */
#include "lab/search/spof/search.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/files/grow.h"
#include "lab/search/spof/trial.h"
#include "lab/session/runner/runner.h"

/* --- Building the sets of faults -------------------------------------------------------------- */

static void line_add(struct worst_set *set, const char *line, uint64_t after_ns)
{
    struct worst_fault *fault = &set->faults[set->count++];
    text_add(&TEXT(fault->line), line);
    fault->after_ns = after_ns;
}

static void part_add(const struct worst_search *search, struct worst_set *set, uint32_t row,
                     uint64_t after_ns)
{
    const struct spof_part *part = &search->parts[row];
    if (part->for_good[0])
        line_add(set, part->for_good, after_ns);
    line_add(set, part->command, after_ns);
    set->parts[set->part_count++] = row;
}

static uint32_t orders_of(uint32_t gap)
{
    return gap ? 2 : 1;
}

static void set_make(const struct worst_search *search, uint32_t which, struct worst_set *set)
{
    *set = (struct worst_set){.settle_ns = search->options->spof->settle_ns,
                              .place = search->round_place + which};
    if (search->worst->stage == WORST_SINGLES) {
        part_add(search, set, which, 0);
        return;
    }
    const struct worst_pair *pair = &search->pairs[which / orders_of(search->gap)];
    bool reversed = which % orders_of(search->gap);
    part_add(search, set, reversed ? pair->second : pair->first, 0);
    part_add(search, set, reversed ? pair->first : pair->second, search->gaps_ns[search->gap]);
}

/* --- Keeping the results ---------------------------------------------------------------------- */

static void set_keep(struct worst *worst, const struct worst_set *set)
{
    worst->sets = array_grow(worst->sets, worst->count, &worst->room, sizeof *set);
    worst->sets[worst->count++] = *set;
}

static int compare_fault_sets(const void *a, const void *b)
{
    const struct worst_set *x = a, *y = b;
    if (x->part_count != y->part_count)
        return x->part_count < y->part_count ? -1 : 1;
    return (x->place > y->place) - (x->place < y->place);
}

/* Drops each set and pair that contains all components of an earlier set. covered[a][a] marks a
 * single fault. */
static void prune_redundant_sets(struct worst_search *search)
{
    struct worst *worst = search->worst;
    size_t parts = search->part_count;
    bool *named = calloc(parts * parts + 1, sizeof *named);
    uint32_t kept = 0;
    if (!named)
        abort();
    if (worst->count)
        qsort(worst->sets, worst->count, sizeof *worst->sets, compare_fault_sets);
    for (uint32_t i = 0; i < worst->count; i++) {
        size_t a = worst->sets[i].parts[0], b = worst->sets[i].parts[worst->sets[i].part_count - 1];
        if (named[a * parts + a] || named[b * parts + b] || named[a * parts + b])
            continue;
        named[a * parts + b] = named[b * parts + a] = true;
        memmove(&worst->sets[kept++], &worst->sets[i], sizeof *worst->sets);
    }
    worst->count = kept;
    kept = 0;
    for (uint32_t i = 0; i < search->pair_count; i++) {
        size_t a = search->pairs[i].first, b = search->pairs[i].second;
        if (!named[a * parts + a] && !named[b * parts + b] && !named[a * parts + b])
            search->pairs[kept++] = search->pairs[i];
    }
    search->pair_count = kept;
    free(named);
}

/* --- Rounds ----------------------------------------------------------------------------------- */

struct set_worker {
    struct worst_try try;
    struct worst_set set, single;
    unsigned singles_tried;
};

static bool set_start(void *user, void *state, uint64_t index)
{
    const struct worst_search *search = user;
    struct set_worker *worker = state;
    if (index >= search->tries)
        return false;
    set_make(search, (uint32_t)index, &worker->set);
    worker->singles_tried = 0;
    worst_try_begin(&worker->try, &worker->set);
    return true;
}

/* A gap between the faults makes the run longer, so one of them alone may be enough to violate a
 * goal. When such a pair violates a goal, each fault is therefore tried alone over the same
 * time. */
static bool set_step(void *user, void *state, uint64_t max_events)
{
    const struct worst_search *search = user;
    struct set_worker *worker = state;
    struct worst_set *set = &worker->set, *single = &worker->single;
    if (!worst_try_step(search, &worker->try, max_events))
        return false;
    if (worker->singles_tried && single->judged.count) {
        *set = *single;
        return true;
    }
    if (worker->try.failed || !set->judged.count || !search->gap || worker->singles_tried == 2)
        return true;
    unsigned i = worker->singles_tried++;
    uint64_t gap_ns = search->gaps_ns[search->gap];
    *single =
        (struct worst_set){.settle_ns = set->settle_ns + (i ? 0 : gap_ns), .place = set->place};
    part_add(search, single, set->parts[i], i ? gap_ns : 0);
    worst_try_begin(&worker->try, single);
    return false;
}

static bool set_finish(void *user, void *state)
{
    struct worst_search *search = user;
    const struct set_worker *worker = state;
    if (worker->try.failed)
        return worst_fail(search, worker->try.failed_place, &worker->try.error);
    search->worst->tried++;
    search->worst->not_tried--;
    if (worker->set.judged.count)
        set_keep(search->worst, &worker->set);
    return true;
}

static void set_release(void *state)
{
    worst_try_release(&((struct set_worker *)state)->try);
}

/* After a failure the runner still finishes the earlier trials, so only `should_continue`
 * cancels it. */
static bool round_poll(void *user)
{
    const struct worst_search *search = user;
    const struct worst_options *options = search->options;
    return !options->goes_on || options->goes_on(options->user, search->worst);
}

/* Returns the number of trials in the rounds of pairs from `gap` on, assuming that no further
 * pair violates a goal. */
static uint64_t tries_from(const struct worst_search *search, uint32_t gap)
{
    uint64_t tries = 0;
    for (; gap < search->gap_count; gap++)
        tries += (uint64_t)search->pair_count * orders_of(gap);
    return tries;
}

static void round_run(struct worst_search *search, uint32_t tries, uint32_t next_gap)
{
    static const struct runner_ops ops = {.worker_bytes = sizeof(struct set_worker),
                                          .start = set_start,
                                          .step = set_step,
                                          .finish = set_finish,
                                          .release = set_release};
    struct worst *worst = search->worst;
    struct runner *runner = runner_open(&ops, search, search->options->spof->jobs);
    search->tries = tries;
    search->round_place = worst->tried;
    worst->not_tried = tries + tries_from(search, next_gap);
    runner_run(runner, round_poll);
    runner_close(runner);
    search->ended = worst->tried < search->round_place + tries;
    prune_redundant_sets(search);
    worst->not_tried = search->round_place + tries - worst->tried + tries_from(search, next_gap);
}

/* The second fault comes simultaneously, before the first is detected, in the middle of a
 * failover, and after it. */
static void gaps_choose(struct worst_search *search)
{
    const uint64_t settle_ns = search->options->spof->settle_ns;
    const uint64_t gaps_ns[] = {SECOND_NS, settle_ns / 3 / SECOND_NS * SECOND_NS, settle_ns};
    search->gap_count = 1;
    for (unsigned i = 0; i < sizeof gaps_ns / sizeof *gaps_ns; i++)
        if (gaps_ns[i] > search->gaps_ns[search->gap_count - 1])
            search->gaps_ns[search->gap_count++] = gaps_ns[i];
}

/* Runs the baseline without faults. Returns false if no fault should be tried, for example
 * because a goal is already violated. */
static bool check_baseline_run(struct worst_search *search)
{
    struct worst *worst = search->worst;
    struct worst_set none = {.settle_ns = search->options->spof->settle_ns};
    if (!worst_try(search, &none))
        return false;
    worst->untouched = none.availability;
    if (search->given.count)
        return true;
    if (none.judged.count) {
        set_keep(worst, &none);
        worst->not_tried = 0;
        return false;
    }
    if (none.judged.asked == 0 && !worst->goals.count)
        return worst_refuse(
            search, search->options->spof->file,
            "No client sends requests during the measurement. Make sure that at least one client "
            "stays active.",
            "측정 구간에 요청을 보내는 클라이언트가 없습니다. 클라이언트가 계속 요청을 보내도록 "
            "설정하세요.");
    return true;
}

static void try_given_faults(struct worst_search *search)
{
    struct worst *worst = search->worst;
    search->given.settle_ns = search->options->spof->settle_ns;
    worst->not_tried = 1;
    if (!worst_try(search, &search->given) || !check_baseline_run(search))
        return;
    set_keep(worst, &search->given);
    worst->tried = 1;
    worst->not_tried = 0;
}

static void try_all_faults(struct worst_search *search)
{
    struct worst *worst = search->worst;
    gaps_choose(search);
    worst_pairs_list(search);
    worst->not_tried = search->part_count + tries_from(search, 0);
    if (!check_baseline_run(search))
        return;
    worst->stage = WORST_SINGLES;
    round_run(search, search->part_count, 0);
    for (; !search->ended && search->gap < search->gap_count; search->gap++) {
        worst->stage = search->gap ? WORST_TIMES : WORST_PAIRS;
        round_run(search, search->pair_count * orders_of(search->gap), search->gap + 1);
    }
}

bool worst_find(struct worst_search *search)
{
    (search->given.count ? try_given_faults : try_all_faults)(search);
    search->worst->whole = !search->ended;
    return !search->worst->trouble[0];
}
