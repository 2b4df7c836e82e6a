/* A search from its beginning to its end: in slices, or with a thread for each core. */
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "lab/base/files/thread.h"
#include "lab/search/limit/bench.h"

#define SLICE_EVENTS 20000 /* between two looks whether the step is still wanted */
#define TELL_NS      (100 * MS_NS)

static uint32_t within(uint32_t number, uint32_t least, uint32_t most)
{
    return number < least ? least : number > most ? most : number;
}

struct limit_search *limit_open(const char *script, size_t bytes,
                                const struct limit_options *options, struct limit_trouble *trouble)
{
    struct limit_search *search = calloc(1, sizeof *search);
    if (!search)
        abort();
    if (!limit_setup_open(&search->bench, script, bytes, options, trouble)) {
        limit_close(search);
        return NULL;
    }
    search->walls = within(options->walls, 0, LIMIT_WALLS_MAX);
    search->seeds = within(options->seeds, 1, LIMIT_SEEDS_MAX);
    search->no_way_back = options->no_way_back;
    limit_plan(search);
    return search;
}

void limit_close(struct limit_search *search)
{
    if (!search)
        return;
    limit_runner_close(search->runner);
    limit_bench_close(&search->bench);
    free(search);
}

const struct limit_result *limit_result(const struct limit_search *search)
{
    return &search->result;
}

static void verdict_take(struct limit_search *search, struct limit_entry *entry,
                         const struct limit_verdict *verdict)
{
    entry->verdict = *verdict;
    entry->state = STEP_DONE;
    limit_plan(search);
}

bool limit_work(struct limit_search *search, uint64_t budget)
{
    if (search->result.stage == LIMIT_DONE)
        return false;
    if (!search->runner)
        search->runner = limit_runner_open(&search->bench.setup);
    if (!search->running) {
        if (!(search->running = limit_bench_take(&search->bench)))
            return false;
        limit_runner_begin(search->runner, search->running);
    }
    const struct limit_verdict *verdict = limit_runner_work(search->runner, budget ? budget : 1);
    if (verdict) {
        verdict_take(search, search->running, verdict);
        search->running = NULL;
    }
    return search->result.stage != LIMIT_DONE;
}

/* --- on all cores ----------------------------------------------------------------------------- */

/* The lock guards the whole search; a step runs without it. */
struct crew {
    struct limit_search *search;
    pthread_mutex_t lock;
    pthread_cond_t changed;
    bool ends;
};

static void step_run(struct crew *crew, struct limit_runner *runner, struct limit_entry *entry)
{
    const struct limit_verdict *verdict = NULL;
    limit_runner_begin(runner, entry);
    while (!verdict && !crew->ends && limit_bench_wants(&crew->search->bench, entry)) {
        pthread_mutex_unlock(&crew->lock);
        verdict = limit_runner_work(runner, SLICE_EVENTS);
        pthread_mutex_lock(&crew->lock);
    }
    if (verdict)
        verdict_take(crew->search, entry, verdict);
    else
        entry->state = STEP_WAITS;
    pthread_cond_broadcast(&crew->changed);
}

static void *member_work(void *user)
{
    struct crew *crew = user;
    struct limit_runner *runner = limit_runner_open(&crew->search->bench.setup);
    pthread_mutex_lock(&crew->lock);
    while (!crew->ends && crew->search->result.stage != LIMIT_DONE) {
        struct limit_entry *entry = limit_bench_take(&crew->search->bench);
        if (entry)
            step_run(crew, runner, entry);
        else
            pthread_cond_wait(&crew->changed, &crew->lock);
    }
    pthread_mutex_unlock(&crew->lock);
    limit_runner_close(runner);
    return NULL;
}

static void change_await(struct crew *crew)
{
    struct timespec until;
    clock_gettime(CLOCK_REALTIME, &until);
    uint64_t ns = (uint64_t)until.tv_nsec + TELL_NS;
    until.tv_sec += (time_t)(ns / SECOND_NS);
    until.tv_nsec = (long)(ns % SECOND_NS);
    pthread_cond_timedwait(&crew->changed, &crew->lock, &until);
}

bool limit_work_all(struct limit_search *search, unsigned jobs,
                    bool (*goes_on)(void *user, const struct limit_result *result), void *user)
{
    struct crew crew = {search, PTHREAD_MUTEX_INITIALIZER, PTHREAD_COND_INITIALIZER, false};
    pthread_t threads[LIMIT_JOBS_MAX];
    unsigned started = 0;
    bool wanted = true;
    if (search->running)
        search->running->state = STEP_WAITS;
    search->running = NULL;
    pthread_mutex_lock(&crew.lock);
    while (started < within(jobs, 1, LIMIT_JOBS_MAX) &&
           thread_start(&threads[started], member_work, &crew))
        started++;
    while (wanted && search->result.stage != LIMIT_DONE) {
        if (started)
            change_await(&crew);
        else
            limit_work(search, SLICE_EVENTS);
        wanted = !goes_on || goes_on(user, &search->result);
    }
    crew.ends = true;
    pthread_cond_broadcast(&crew.changed);
    pthread_mutex_unlock(&crew.lock);
    while (started)
        pthread_join(threads[--started], NULL);
    return wanted;
}

/* --- a step as a file ------------------------------------------------------------------------- */

static void lines_put(struct text *text, const struct limit_lines *lines)
{
    for (uint32_t i = 0; i < lines->count; i++) {
        text_add(text, lines->at[i]);
        text_add_char(text, '\n');
    }
}

static void changes_put(struct text *text, const struct limit_changes *changes)
{
    for (uint32_t i = 0; i < changes->count; i++) {
        limit_set_add(text, changes->list[i].part, changes->list[i].key, changes->list[i].value);
        text_add_char(text, '\n');
    }
}

void limit_script_add(struct text *text, const struct limit_search *search, uint64_t load,
                      uint32_t moved)
{
    const struct limit_setup *setup = &search->bench.setup;
    size_t bytes = strlen(setup->script);
    while (bytes > 0 && setup->script[bytes - 1] == '\n')
        bytes--;
    text_add_bytes(text, setup->script, bytes);
    text_add_char(text, '\n');
    lines_put(text, &setup->start);
    changes_put(text, &search->result.helped);
    for (uint32_t i = 0; i < moved && i < search->result.wall_count; i++)
        changes_put(text, &search->result.walls[i].moved);
    limit_setup_load_add(text, setup, load);
    text_add_char(text, '\n');
    lines_put(text, &setup->later);
}
