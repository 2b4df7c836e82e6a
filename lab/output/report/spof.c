/* Each part is taken away once: the runs, on all cores, and what they say together. */
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "lab/base/errors.h"
#include "lab/base/files/thread.h"
#include "lab/output/report/spof_run.h"

#define JOBS_MOST 64
#define LOG_MOST  (256u << 20) /* bytes */

/* --- all of them ------------------------------------------------------------------------------ */

struct crew {
    struct spof *spof;
    struct spof_try try;
    struct islands islands;
    uint32_t island_of[SPOF_PARTS_MAX], run_of[SPOF_PARTS_MAX]; /* of each part */
    uint32_t client_islands[SPOF_CLIENTS_MAX];
    uint32_t runs; /* the first is the one that nobody touches */
    uint32_t looks;
    struct heard *log; /* of that one */
    pthread_mutex_t lock;
    uint32_t next, done;
    bool ended;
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

static bool take_next(struct crew *crew, uint32_t *which)
{
    pthread_mutex_lock(&crew->lock);
    const struct spof_options *options = crew->try.options;
    if (!crew->ended && options->goes_on &&
        !options->goes_on(options->user, crew->done, crew->runs))
        crew->ended = true;
    bool more = !crew->ended && crew->next < crew->runs;
    *which = crew->next;
    crew->next += more;
    pthread_mutex_unlock(&crew->lock);
    return more;
}

static uint64_t answered(const struct heard_client *settled, const struct heard_client *end)
{
    int64_t well = end->well - settled->well, ended = end->ended - settled->ended;
    if (ended > 0)
        return (uint64_t)(well * (int64_t)(100 * PERCENT_ONE) / ended);
    return end->waiting > 0 ? 0 : SPOF_UNKNOWN;
}

/* A client of another island hears what it heard in the untouched run. */
static void clients_count(const struct crew *crew, const struct spof_run *run)
{
    for (uint32_t i = 0; i < run->watch_count; i++) {
        struct spof_part *part = run->watches[i].part;
        for (uint32_t c = 0; c < SPOF_CLIENTS_MAX; c++)
            if (run->untouched || !crew->log || crew->client_islands[c] == run->watches[i].island)
                part->answered[c] = answered(&run->settled[c], &run->end[c]);
            else
                part->answered[c] = crew->nobody.answered[c];
    }
}

/* A run that is under way.  Its session points at `try`: it is not moved. */
struct turn {
    struct spof_try try;
    struct spof_run run;
    struct session *spent; /* of the turn before: the next copy takes over its memory */
};

/* False with the error; turn_end follows in any case. */
static bool turn_begin(struct crew *crew, uint32_t which, struct turn *turn, struct error *error)
{
    struct spof *spof = crew->spof;
    struct spof_run *run = &turn->run;
    turn->try = crew->try;
    turn->try.spent = turn->spent;
    turn->spent = NULL;
    *run = (struct spof_run){.islands = &crew->islands,
                             .here = memory(1 + crew->islands.count, sizeof *run->here),
                             .log = crew->log,
                             .untouched = which == 0,
                             .looks = crew->looks,
                             .watches = memory(crew->islands.count, sizeof *run->watches)};
    if (run->untouched)
        run->watches[run->watch_count++] = (struct spof_watch){.part = &crew->nobody};
    for (uint32_t i = 0; i < spof->count; i++)
        if (crew->run_of[i] == which)
            run->watches[run->watch_count++] =
                (struct spof_watch){.part = &spof->parts[i], .island = crew->island_of[i]};
    /* Where several go, nothing is due. */
    turn->try.part = run->untouched ? NULL : run->watches[0].part;
    turn->try.notes = run->untouched ? spof : NULL;
    return spof_open(&turn->try, error) != NULL;
}

static void turn_end(const struct crew *crew, struct turn *turn, bool tried)
{
    if (tried)
        clients_count(crew, &turn->run);
    session_close(turn->spent);
    if (!crew->try.from)
        session_close(turn->try.session);
    free(turn->run.watches);
    free(turn->run.here);
    *turn = (struct turn){.spent = crew->try.from ? turn->try.session : NULL};
}

static bool run_number(struct crew *crew, uint32_t which, struct turn *turn, struct error *error)
{
    enum spof_step step = turn_begin(crew, which, turn, error) ? SPOF_MORE : SPOF_FAILED;
    while (step == SPOF_MORE)
        step = spof_run_step(crew->spof, &turn->try, &turn->run, 0, error);
    turn_end(crew, turn, step == SPOF_DONE);
    return step == SPOF_DONE;
}

static void *work(void *user)
{
    struct crew *crew = user;
    struct turn turn = {0};
    uint32_t which;
    while (take_next(crew, &which)) {
        struct error error;
        bool tried = run_number(crew, which, &turn, &error);
        pthread_mutex_lock(&crew->lock);
        crew->done++;
        if (!tried) {
            crew->ended = true;
            crew->error = error;
        }
        pthread_mutex_unlock(&crew->lock);
        if (which == 0 && crew->log)
            break; /* the others look into its log */
    }
    session_close(turn.spent);
    return NULL;
}

static unsigned jobs_of(const struct spof_options *options, uint32_t tries)
{
    long cores = sysconf(_SC_NPROCESSORS_ONLN);
    unsigned jobs = options->jobs ? options->jobs : cores > 0 ? (unsigned)cores : 1;
    if (jobs > JOBS_MOST)
        jobs = JOBS_MOST;
    return jobs > tries ? tries : jobs;
}

static bool all_tries(struct crew *crew)
{
    pthread_t threads[JOBS_MOST];
    unsigned jobs = jobs_of(crew->try.options, crew->runs), started = 0;
    pthread_mutex_init(&crew->lock, NULL);
    if (crew->log)
        work(crew);
    while (started + 1 < jobs && thread_start(&threads[started], work, crew))
        started++;
    work(crew);
    for (unsigned i = 0; i < started; i++)
        pthread_join(threads[i], NULL);
    pthread_mutex_destroy(&crew->lock);
    return !crew->ended;
}

/* As it stands when parts are taken away. */
static const struct world *world_then(const struct spof_try *try)
{
    return session_variant(try->session, try->options->variant)->world;
}

/* The nth part of each island goes in the nth run. */
static void runs_share(struct crew *crew)
{
    const struct world *world = world_then(&crew->try);
    uint32_t *parts = memory(crew->islands.count, sizeof *parts), clients = 0;
    crew->runs = 1;
    for (uint32_t i = 0; i < crew->spof->count; i++) {
        uint32_t island = crew->islands.of[component_find(world, crew->spof->parts[i].name)];
        crew->island_of[i] = island;
        crew->run_of[i] = ++parts[island];
        if (crew->run_of[i] >= crew->runs)
            crew->runs = crew->run_of[i] + 1;
    }
    for (uint32_t id = 0;
         clients < SPOF_CLIENTS_MAX && (id = component_next_in(world, id, ROLE_USER)) != 0;)
        crew->client_islands[clients++] = crew->islands.of[id];
    crew->log = memory(crew->looks * (1 + (size_t)crew->islands.count), sizeof *crew->log);
    free(parts);
}

/* Each part has a run of its own, or shares it with parts of other islands.  Those are looked for
 * only where nothing is scheduled that could act on several. */
static void runs_plan(struct crew *crew)
{
    const struct spof *spof = crew->spof;
    uint64_t looks =
        (spof->settle_ns + SPOF_LOOK_NS - 1) / SPOF_LOOK_NS + SPOF_GOES_ON_NS / SPOF_LOOK_NS + 1;
    const struct spof_try *try = &crew->try;
    crew->looks = (uint32_t)looks;
    crew->islands.count = 1;
    if (try->from && !session_has_plans(try->session))
        islands_find(world_then(try), &crew->islands);
    if (looks * (1 + crew->islands.count) * sizeof *crew->log > LOG_MOST)
        islands_free(&crew->islands);
    for (uint32_t i = 0; i < spof->count; i++)
        crew->run_of[i] = 1 + i;
    crew->runs = 1 + spof->count;
    if (crew->islands.count > 1)
        runs_share(crew);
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
    text_clear(&text);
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
    else
        session_close(try->session);
    return there;
}

bool spof_find(struct spof *spof, const char *script, size_t bytes,
               const struct spof_options *options, struct error *error)
{
    struct spof_try try = {
        .options = options, .script = script, .bytes = bytes, .taken_ns = TIME_NEVER};
    memset(spof, 0, sizeof *spof);
    spof->settle_ns = options->settle_ns;
    if (options->goes_on && !options->goes_on(options->user, 0, 0))
        return false;
    if (!open_it(&try, error) || !look_at_it(spof, &try, error))
        return false;
    struct crew crew = {.spof = spof, .try = try};
    runs_plan(&crew);
    bool tried = all_tries(&crew);
    islands_free(&crew.islands);
    free(crew.log);
    if (try.from)
        session_close(try.session);
    if (!tried) {
        *error = crew.error;
        return false;
    }
    sum_up(spof, &crew.nobody);
    return true;
}

/* --- in slices -------------------------------------------------------------------------------- */

struct spof_search {
    struct crew crew;
    struct turn turn;
    bool open; /* crew.try.session is */
};

struct spof_search *spof_search_open(struct spof *spof, const char *script, size_t bytes,
                                     const struct spof_options *options, struct error *error)
{
    struct spof_search *search = memory(1, sizeof *search);
    memset(spof, 0, sizeof *spof);
    spof->settle_ns = options->settle_ns;
    search->crew.spof = spof;
    search->crew.try = (struct spof_try){
        .options = options, .script = script, .bytes = bytes, .taken_ns = TIME_NEVER};
    search->open = open_it(&search->crew.try, error);
    if (search->open)
        return search;
    free(search);
    return NULL;
}

static enum spof_step first_step(struct spof_search *search, uint64_t budget, struct error *error)
{
    struct crew *crew = &search->crew;
    if (!session_approach(crew->try.session, crew->try.taken_ns, budget))
        return SPOF_MORE;
    bool there = look_at_it(crew->spof, &crew->try, error);
    search->open = crew->try.from != NULL;
    if (there)
        runs_plan(crew);
    return there ? SPOF_MORE : SPOF_FAILED;
}

enum spof_step spof_search_step(struct spof_search *search, uint64_t budget, struct error *error)
{
    struct crew *crew = &search->crew;
    struct turn *turn = &search->turn;
    if (!crew->runs)
        return first_step(search, budget, error);
    if (!turn->run.watches)
        return turn_begin(crew, crew->done, turn, error) ? SPOF_MORE : SPOF_FAILED;
    enum spof_step step = spof_run_step(crew->spof, &turn->try, &turn->run, budget, error);
    if (step != SPOF_DONE)
        return step;
    turn_end(crew, turn, true);
    if (++crew->done < crew->runs)
        return SPOF_MORE;
    sum_up(crew->spof, &crew->nobody);
    return SPOF_DONE;
}

uint32_t spof_search_runs(const struct spof_search *search, uint32_t *done)
{
    *done = search->crew.done;
    return search->crew.runs;
}

void spof_search_close(struct spof_search *search)
{
    turn_end(&search->crew, &search->turn, false);
    session_close(search->turn.spent);
    islands_free(&search->crew.islands);
    free(search->crew.log);
    if (search->open)
        session_close(search->crew.try.session);
    free(search);
}
