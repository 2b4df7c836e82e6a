/* Drives a capacity search from start to end, either in time slices or with one thread per core. */
#include <stdlib.h>
#include <string.h>

#include "lab/session/runner/runner.h"
#include "lab/tools/limit/worker.h"

static uint32_t clamp_search_option(uint32_t number, uint32_t min, uint32_t max)
{
    return number < min ? min : number > max ? max : number;
}

struct limit_search *limit_open(const char *script, size_t bytes,
                                const struct limit_options *options, struct limit_error *error)
{
    struct limit_search *search = calloc(1, sizeof *search);
    if (!search)
        abort();
    if (!limit_setup_open(&search->pool, script, bytes, options, error)) {
        limit_close(search);
        return NULL;
    }
    search->max_bottlenecks =
        clamp_search_option(options->max_bottlenecks, 0, LIMIT_BOTTLENECKS_MAX);
    search->seeds = clamp_search_option(options->seeds, 1, LIMIT_SEEDS_MAX);
    search->skip_recovery = options->skip_recovery;
    search->defers_follow_up = options->defers_follow_up;
    limit_plan(search);
    return search;
}

void limit_close(struct limit_search *search)
{
    if (!search)
        return;
    runner_close(search->runner);
    limit_trial_pool_close(&search->pool);
    free(search);
}

void limit_start_follow_up(struct limit_search *search)
{
    search->defers_follow_up = false;
    limit_plan(search);
}

const struct limit_result *limit_result(const struct limit_search *search)
{
    return &search->result;
}

static bool step_start(void *user, void *worker, uint64_t)
{
    struct limit_search *search = user;
    struct limit_entry *entry =
        search->result.stage == LIMIT_DONE ? NULL : limit_trial_pool_take(&search->pool);
    if (entry)
        limit_worker_begin(worker, &search->pool.setup, entry);
    return entry != NULL;
}

static bool step_advance(void *, void *worker, uint64_t max_events)
{
    return limit_worker_work(worker, max_events);
}

/* Abandons a speculative step once the plan no longer needs it. */
static bool step_sync(void *user, void *state)
{
    const struct limit_search *search = user;
    struct limit_entry *entry = ((struct limit_worker *)state)->entry;
    if (search->result.stage == LIMIT_DONE || !limit_trial_pool_needs(&search->pool, entry))
        entry->state = STEP_PENDING;
    return entry->state == STEP_RUNNING;
}

static bool step_finish(void *user, void *state)
{
    const struct limit_worker *worker = state;
    worker->entry->verdict = worker->verdict;
    worker->entry->state = STEP_DONE;
    limit_plan(user);
    return true;
}

static const struct runner_ops limit_ops = {.worker_bytes = sizeof(struct limit_worker),
                                            .start = step_start,
                                            .step = step_advance,
                                            .sync = step_sync,
                                            .finish = step_finish,
                                            .release = limit_worker_release};

bool limit_work(struct limit_search *search, uint64_t budget)
{
    if (!search->runner)
        search->runner = runner_open(&limit_ops, search, 1);
    return runner_slice(search->runner, budget ? budget : 1) && search->result.stage != LIMIT_DONE;
}

static bool report_progress(void *user)
{
    const struct limit_search *search = user;
    return !search->should_continue || search->should_continue(search->user, &search->result);
}

bool limit_work_all(struct limit_search *search, unsigned jobs,
                    bool (*should_continue)(void *user, const struct limit_result *result),
                    void *user)
{
    runner_close(search->runner);
    search->runner = NULL;
    search->should_continue = should_continue;
    search->user = user;
    struct runner *runner = runner_open(&limit_ops, search, jobs);
    bool complete = runner_run(runner, report_progress);
    runner_close(runner);
    return complete;
}

/* --- Writing a step as a world file ----------------------------------------------------------- */

static void append_setup_lines(struct text *text, const struct limit_lines *lines)
{
    for (uint32_t i = 0; i < lines->count; i++)
        text_printf(text, "%s\n", lines->items[i]);
}

static void append_change_commands(struct text *text, const struct limit_changes *changes)
{
    for (uint32_t i = 0; i < changes->count; i++) {
        limit_append_set_command(text, changes->list[i].component, changes->list[i].key,
                                 changes->list[i].value);
        text_add_char(text, '\n');
    }
}

void limit_append_script(struct text *text, const struct limit_search *search, uint64_t load,
                         uint32_t fix_count)
{
    const struct limit_setup *setup = &search->pool.setup;
    size_t bytes = strlen(setup->script);
    while (bytes > 0 && setup->script[bytes - 1] == '\n')
        bytes--;
    text_add_bytes(text, setup->script, bytes);
    text_add_char(text, '\n');
    append_setup_lines(text, &setup->start_commands);
    append_change_commands(text, &search->result.generator_changes);
    for (uint32_t i = 0; i < fix_count && i < search->result.bottleneck_count; i++)
        append_change_commands(text, &search->result.bottlenecks[i].fix);
    limit_append_load_command(text, setup, load);
    text_add_char(text, '\n');
    append_setup_lines(text, &setup->timed_commands);
}
