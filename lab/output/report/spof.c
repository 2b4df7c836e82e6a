/* Each part is taken away once: the runs, on all cores, and what they say together. */
#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/output/report/spof_run.h"
#include "lab/session/runner.h"

#define LOG_MOST (256u << 20) /* bytes */

/* --- all of them ------------------------------------------------------------------------------ */

struct spof_search {
    struct spof *spof;
    struct spof_try try;
    struct islands islands;
    uint32_t island_of[SPOF_PARTS_MAX], run_of[SPOF_PARTS_MAX]; /* of each part */
    uint32_t client_islands[SPOF_CLIENTS_MAX];
    uint32_t runs; /* the first is the one that nobody touches */
    uint32_t looks;
    struct heard *log;     /* of that one */
    struct runner *runner; /* NULL until the runs are planned */
    uint32_t done;
    bool failed;
    struct spof_part nobody; /* what is taken away in that one */
    struct error error;
};

static void *memory(size_t count, size_t bytes)
{
    void *memory = calloc(count, bytes);
    if (!memory)
        abort();
    return memory;
}

static uint64_t answered(const struct heard_client *settled, const struct heard_client *end)
{
    int64_t well = end->well - settled->well, ended = end->ended - settled->ended;
    if (ended > 0)
        return (uint64_t)(well * (int64_t)(100 * PERCENT_ONE) / ended);
    return end->waiting > 0 ? 0 : SPOF_UNKNOWN;
}

/* A client of another island hears what it heard in the untouched run. */
static void clients_count(const struct spof_search *search, const struct spof_run *run)
{
    for (uint32_t i = 0; i < run->watch_count; i++) {
        struct spof_part *part = run->watches[i].part;
        for (uint32_t c = 0; c < SPOF_CLIENTS_MAX; c++)
            if (run->untouched || !search->log ||
                search->client_islands[c] == run->watches[i].island)
                part->answered[c] = answered(&run->settled[c], &run->end[c]);
            else
                part->answered[c] = search->nobody.answered[c];
    }
}

struct spof_worker {
    struct spof_try try;
    struct spof_run run; /* `watches` is NULL until the first step. */
    uint32_t index;
    enum spof_step step;
    struct error error;
};

static bool run_start(void *user, void *state, uint64_t index)
{
    const struct spof_search *search = user;
    struct spof_worker *worker = state;
    worker->index = (uint32_t)index;
    /* Runs that share islands read the log of the untouched run, so they wait for it. */
    return index < search->runs && (index == 0 || !search->log || search->done > 0);
}

static bool run_open(struct spof_search *search, struct spof_worker *worker)
{
    struct spof *spof = search->spof;
    struct spof_run *run = &worker->run;
    struct session *spare = worker->try.session;
    worker->try = search->try;
    worker->try.session = spare;
    *run = (struct spof_run){.islands = &search->islands,
                             .here = memory(1 + search->islands.count, sizeof *run->here),
                             .log = search->log,
                             .untouched = worker->index == 0,
                             .looks = search->looks,
                             .watches = memory(search->islands.count, sizeof *run->watches)};
    if (run->untouched)
        run->watches[run->watch_count++] = (struct spof_watch){.part = &search->nobody};
    for (uint32_t i = 0; i < spof->count; i++)
        if (search->run_of[i] == worker->index)
            run->watches[run->watch_count++] =
                (struct spof_watch){.part = &spof->parts[i], .island = search->island_of[i]};
    /* Where several go, nothing is due. */
    worker->try.part = run->untouched ? NULL : run->watches[0].part;
    worker->try.notes = run->untouched ? spof : NULL;
    return spof_open(&worker->try, &worker->error) != NULL;
}

static bool run_step(void *user, void *state, uint64_t max_events)
{
    struct spof_search *search = user;
    struct spof_worker *worker = state;
    if (worker->run.watches)
        worker->step =
            spof_run_step(search->spof, &worker->try, &worker->run, max_events, &worker->error);
    else
        worker->step = run_open(search, worker) ? SPOF_MORE : SPOF_FAILED;
    if (worker->step != SPOF_MORE && !search->try.from) { /* Only a copy can reuse its memory. */
        session_close(worker->try.session);
        worker->try.session = NULL;
    }
    return worker->step != SPOF_MORE;
}

static void run_free(struct spof_run *run)
{
    free(run->watches);
    free(run->here);
    *run = (struct spof_run){0};
}

static bool run_finish(void *user, void *state)
{
    struct spof_search *search = user;
    struct spof_worker *worker = state;
    search->done++;
    if (worker->step == SPOF_FAILED) {
        search->failed = true;
        search->error = worker->error;
        return false;
    }
    clients_count(search, &worker->run);
    run_free(&worker->run);
    return true;
}

static void worker_release(void *state)
{
    struct spof_worker *worker = state;
    run_free(&worker->run);
    session_close(worker->try.session);
}

static const struct runner_ops spof_ops = {.worker_bytes = sizeof(struct spof_worker),
                                           .start = run_start,
                                           .step = run_step,
                                           .finish = run_finish,
                                           .release = worker_release};

/* As it stands when parts are taken away. */
static const struct world *world_then(const struct spof_try *try)
{
    return session_variant(try->session, try->options->variant)->world;
}

/* The nth part of each island goes in the nth run. */
static void runs_share(struct spof_search *search)
{
    const struct world *world = world_then(&search->try);
    uint32_t *parts = memory(search->islands.count, sizeof *parts), clients = 0;
    search->runs = 1;
    for (uint32_t i = 0; i < search->spof->count; i++) {
        uint32_t island = search->islands.of[component_find(world, search->spof->parts[i].name)];
        search->island_of[i] = island;
        search->run_of[i] = ++parts[island];
        if (search->run_of[i] >= search->runs)
            search->runs = search->run_of[i] + 1;
    }
    for (uint32_t id = 0;
         clients < SPOF_CLIENTS_MAX && (id = component_next_in(world, id, ROLE_USER)) != 0;)
        search->client_islands[clients++] = search->islands.of[id];
    search->log = memory(search->looks * (1 + (size_t)search->islands.count), sizeof *search->log);
    free(parts);
}

/* Each part has a run of its own, or shares it with parts of other islands.  Those are looked for
 * only where nothing is scheduled that could act on several. */
static void runs_plan(struct spof_search *search)
{
    const struct spof *spof = search->spof;
    uint64_t looks =
        (spof->settle_ns + SPOF_LOOK_NS - 1) / SPOF_LOOK_NS + SPOF_GOES_ON_NS / SPOF_LOOK_NS + 1;
    const struct spof_try *try = &search->try;
    search->looks = (uint32_t)looks;
    search->islands.count = 1;
    if (try->from && !session_has_plans(try->session))
        islands_find(world_then(try), &search->islands);
    if (looks * (1 + search->islands.count) * sizeof *search->log > LOG_MOST)
        islands_free(&search->islands);
    for (uint32_t i = 0; i < spof->count; i++)
        search->run_of[i] = 1 + i;
    search->runs = 1 + spof->count;
    if (search->islands.count > 1)
        runs_share(search);
}

/* --- the whole -------------------------------------------------------------------------------- */

/* Marks the clients that got answers in the untouched run and get none without a part. */
static void cut_off(struct spof *spof, const struct spof_part *untouched)
{
    for (uint32_t i = 0; i < spof->count; i++)
        for (uint32_t c = 0; c < spof->client_count; c++)
            if (untouched->answered[c] != SPOF_UNKNOWN && untouched->answered[c] > 0 &&
                spof->parts[i].answered[c] == 0)
                spof->parts[i].cut_off |= 1u << c;
    for (uint32_t i = 0; i < spof->count; i++)
        spof->cut_off |= spof->parts[i].cut_off;
}

/* The worst first: availability, then who is cut off, then what is lost or out of reach, then how
 * long it took, then the name. */
static int worse(const void *a, const void *b)
{
    const struct spof_part *x = a, *y = b;
    if (x->availability != y->availability)
        return x->availability < y->availability ? -1 : 1;
    if (!x->cut_off != !y->cut_off)
        return x->cut_off ? -1 : 1;
    int64_t of_x = x->acked_lost + x->unreachable, of_y = y->acked_lost + y->unreachable;
    if (of_x != of_y)
        return of_x > of_y ? -1 : 1;
    if (x->recovered_after_ns != y->recovered_after_ns)
        return x->recovered_after_ns > y->recovered_after_ns ? -1 : 1;
    return strcmp(x->name, y->name);
}

static void sum_up(struct spof *spof, const struct spof_part *untouched)
{
    spof->untouched = untouched->availability;
    cut_off(spof, untouched);
    for (uint32_t i = 0; i < spof->count && spof->client_count == 0; i++)
        spof->parts[i].spof = false; /* there were no answers to take away */
    spof->worst_availability = 100 * PERCENT_ONE;
    qsort(spof->parts, spof->count, sizeof *spof->parts, worse);
    for (uint32_t i = 0; i < spof->count; i++) {
        spof->spofs += spof->parts[i].spof;
        if (spof->parts[i].availability < spof->worst_availability)
            spof->worst_availability = spof->parts[i].availability;
    }
}

bool spof_parts_full(struct error *error)
{
    char most[16];
    struct text text = TEXT(most);
    text_add_grouped(&text, SPOF_PARTS_MAX);
    return error_set(error, ERROR_SPOF_FULL, 0, most, NULL, NULL, NULL);
}

/* Opens the untouched run, and knows when parts are taken away. */
static bool open_it(struct spof_try *try, struct error *error)
{
    const struct spof_options *options = try->options;
    uint64_t taken_ns = options->taken_ns;
    if (taken_ns == TIME_NEVER) {
        if (!spof_open(try, error))
            return false;
        session_build(try->session);
        uint64_t end_ns = session_plain_end(try->session);
        if (end_ns != TIME_NEVER && end_ns / 2 > 0) { /* it need not run to tell how long it is */
            try->taken_ns = end_ns / 2;
            return true;
        }
        enum session_state state = session_finish(try->session, TIME_NEVER);
        taken_ns = session_now(try->session) / 2;
        *error = *session_error(try->session);
        session_close(try->session);
        try->session = NULL;
        if (state == SESSION_FAILED)
            return false;
    }
    try->taken_ns = taken_ns;
    return spof_open(try, error) != NULL;
}

/* Runs it there: its parts as they stand when one is taken away.  The tries go on from that session
 * when nothing but its world decides what comes. */
static bool look_at_it(struct spof *spof, struct spof_try *try, struct error *error)
{
    const struct spof_options *options = try->options;
    uint64_t taken_ns = try->taken_ns;
    bool went = spof_go_to(try->session, taken_ns, error);
    bool there = went && options->variant < session_variants(try->session);
    if (there) {
        const struct world *world = session_variant(try->session, options->variant)->world;
        spof->count = spof_parts(world, spof->parts, SPOF_PARTS_MAX);
        if (spof->count == SPOF_PARTS_MAX) /* there may be more: none is passed over in silence */
            there = spof_parts_full(error);
        spof->seed = world->seed;
        for (uint32_t id = 0; (id = component_next_in(world, id, ROLE_USER)) != 0 &&
                              spof->client_count < SPOF_CLIENTS_MAX;)
            memcpy(spof->clients[spof->client_count++], component_at(world, id)->name, NAME_BYTES);
    } else if (went) {
        *error = *session_error(try->session);
    }
    spof->taken_ns = taken_ns;
    if (there && !try->acts_then && session_is_told(try->session))
        try->from = try->session;
    return there;
}

struct spof_search *spof_search_open(struct spof *spof, const char *script, size_t bytes,
                                     const struct spof_options *options, struct error *error)
{
    struct spof_search *search = memory(1, sizeof *search);
    memset(spof, 0, sizeof *spof);
    spof->settle_ns = options->settle_ns;
    search->spof = spof;
    search->try = (struct spof_try){
        .options = options, .script = script, .bytes = bytes, .taken_ns = TIME_NEVER};
    if (open_it(&search->try, error))
        return search;
    free(search);
    return NULL;
}

/* Lists the parts, plans their runs and opens the runner. */
static bool prepare_runs(struct spof_search *search, unsigned jobs, struct error *error)
{
    if (!look_at_it(search->spof, &search->try, error))
        return false;
    if (!search->try.from) {
        session_close(search->try.session);
        search->try.session = NULL;
    }
    runs_plan(search);
    search->runner = runner_open(&spof_ops, search, jobs);
    return true;
}

enum spof_step spof_search_step(struct spof_search *search, uint64_t budget, struct error *error)
{
    if (!search->runner) {
        bool there = session_approach(search->try.session, search->try.taken_ns, budget);
        return !there || prepare_runs(search, 1, error) ? SPOF_MORE : SPOF_FAILED;
    }
    runner_slice(search->runner, budget);
    if (search->failed) {
        *error = search->error;
        return SPOF_FAILED;
    }
    if (search->done < search->runs)
        return SPOF_MORE;
    sum_up(search->spof, &search->nobody);
    return SPOF_DONE;
}

uint32_t spof_search_runs(const struct spof_search *search, uint32_t *done)
{
    *done = search->done;
    return search->runs;
}

void spof_search_close(struct spof_search *search)
{
    runner_close(search->runner);
    islands_free(&search->islands);
    free(search->log);
    session_close(search->try.session);
    free(search);
}

static bool report_progress(void *user)
{
    const struct spof_search *search = user;
    const struct spof_options *options = search->try.options;
    return !options->goes_on || options->goes_on(options->user, search->done, search->runs);
}

bool spof_find(struct spof *spof, const char *script, size_t bytes,
               const struct spof_options *options, struct error *error)
{
    if (options->goes_on && !options->goes_on(options->user, 0, 0))
        return false;
    struct spof_search *search = spof_search_open(spof, script, bytes, options, error);
    if (!search)
        return false;
    bool found =
        prepare_runs(search, options->jobs, error) && runner_run(search->runner, report_progress);
    if (found)
        sum_up(spof, &search->nobody);
    else if (search->runner)
        *error = search->error;
    spof_search_close(search);
    return found;
}
