/*
 * Schedules the runs of a sweep on the runner.
 *
 * When a run reaches a time at which other runs begin to differ, it leaves a checkpoint: a copy
 * from which they continue. A worker uses up its own checkpoints before it starts anything else, so
 * it keeps at most one for each such time. It takes over the checkpoints of other workers only when
 * no run can start at 0 s.
 *
 * Outcomes wait in a ring buffer until the earlier ones are delivered, so that memory stays bounded
 * and they arrive in the order of their run numbers.
 */
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "lab/search/sweep/sweep_plan.h"
#include "lab/session/runner/runner.h"
#include "lab/tui/term/wall_clock.h"

/* The number of outcomes that may wait for an earlier one. */
#define RING    (4u * SWEEP_COMBINATIONS_MAX)
#define LOOK_MS 100u /* The interval between two progress lines. */

/* The runs at the places from `next` up to `end` continue from one session. */
struct stem {
    struct stem *older;
    struct session *session; /* NULL if the runs start at 0 s. */
    uint32_t level; /* The number of the tree's branching times that the runs have passed. */
    uint64_t next, end;
    uint32_t readers; /* The number of workers that are copying the session. */
    const struct sweep_worker *owner;
};

/* A run's first step copies its checkpoint. Each later step advances it to the next time at
 * which other runs branch off, and the last step runs it to its end. */
struct sweep_worker {
    uint64_t place, run;
    uint32_t level;
    struct sweep_running *running; /* NULL before the first step. */
    struct stem *source;           /* The run is copied from this checkpoint. */
    struct stem *grown;   /* The last step made this checkpoint, and run_sync() publishes it. */
    struct stem *used_up; /* The next step frees this checkpoint, outside the lock. */
    struct sweep_outcome *outcome;
};

struct crew {
    const struct sweep_plan *plan;
    struct sweep_tree tree;
    struct stem root, *stems; /* The list starts with the newest checkpoint. */
    bool (*take)(void *user, uint64_t run, struct sweep_outcome *outcome);
    void *user;
    uint64_t first; /* The first run whose outcome has not been delivered. */
    uint64_t finished;
    uint64_t began_ns, said_ns;
    struct sweep_outcome *ring[RING];
};

/* --- Signals ---------------------------------------------------------------------------------- */

static volatile sig_atomic_t ended_by;

/* A second Ctrl-C exits without waiting for the output that the first one triggers. */
static void on_signal(int number)
{
    if (ended_by) {
        output_files_remove();
        signal(number, SIG_DFL);
        raise(number);
    }
    ended_by = number;
}

int sweep_signal(void)
{
    return ended_by;
}

static void signals_catch(void)
{
    struct sigaction action = {.sa_handler = on_signal};
    sigaction(SIGINT, &action, NULL);
    sigaction(SIGTERM, &action, NULL);
}

/* --- Progress --------------------------------------------------------------------------------- */

static void say_how_far(struct crew *crew, uint64_t now_ns)
{
    uint64_t all = crew->plan->end - crew->plan->first, done = crew->finished;
    bool ko = crew->plan->language == LANGUAGE_KO;
    char left[32] = "?";
    struct text text = TEXT(left);
    if (done) {
        uint64_t seconds = (now_ns - crew->began_ns) / done * (all - done) / SECOND_NS + 1;
        text_clear(&text);
        clock_add(&text, seconds * SECOND_NS, 0);
    }
    fprintf(stderr,
            ko ? "\r\033[K실행 %" PRIu64 "/%" PRIu64 ", 남은 시간 약 %s"
               : "\r\033[K%" PRIu64 " of %" PRIu64 " runs, about %s remaining",
            done, all, left);
    crew->said_ns = now_ns;
}

/* --- Running ---------------------------------------------------------------------------------- */

/* Returns NULL if no run can start now. */
static struct stem *stem_choose(struct crew *crew, const struct sweep_worker *worker)
{
    struct stem *root = &crew->root, *other = NULL;
    uint64_t combinations = crew->plan->combinations;
    for (struct stem *stem = crew->stems; stem; stem = stem->older) {
        if (stem->next == stem->end)
            continue;
        if (stem->owner == worker)
            return stem;
        other = stem;
    }
    /* The runs of a seed end in any order, so the ring must have room for all of them. */
    bool fits = (root->next / combinations + 1) * combinations <= crew->first + RING;
    return root->next < root->end && fits ? root : other;
}

static bool run_start(void *user, void *state, uint64_t index)
{
    struct crew *crew = user;
    struct sweep_worker *worker = state;
    const struct sweep_tree *tree = &crew->tree;
    struct stem *stem = stem_choose(crew, worker);
    (void)index;
    if (!stem)
        return false;
    *worker = (struct sweep_worker){.place = stem->next,
                                    .run = sweep_tree_run(tree, stem->next),
                                    .level = stem->level,
                                    .source = stem};
    stem->next = sweep_tree_wanted(tree, sweep_tree_end(tree, stem->next, stem->level), stem->end);
    stem->readers++;
    return true;
}

/* Makes a checkpoint for the runs that equal this one up to its level's time. Returns NULL if
 * there are none. */
static struct stem *stem_grow(const struct sweep_tree *tree, const struct sweep_worker *worker)
{
    uint32_t level = worker->level;
    uint64_t end = sweep_tree_end(tree, worker->place, level);
    uint64_t next = sweep_tree_wanted(tree, sweep_tree_end(tree, worker->place, level + 1), end);
    if (next == end)
        return NULL;
    struct stem *stem = sweep_memory(sizeof *stem);
    *stem = (struct stem){.session = sweep_run_branch(worker->running, tree->times_ns[level]),
                          .level = level + 1,
                          .next = next,
                          .end = end,
                          .owner = worker};
    return stem;
}

/* Ignores `max_events`, because session_finish cannot be interrupted and no screen waits for it. */
static bool run_step(void *user, void *state, uint64_t max_events)
{
    const struct crew *crew = user;
    struct sweep_worker *worker = state;
    (void)max_events;
    if (worker->used_up)
        session_close(worker->used_up->session);
    free(worker->used_up);
    worker->used_up = NULL;
    if (!worker->running) {
        worker->running = sweep_run_begin(crew->plan, worker->run, worker->source->session);
    } else if (worker->level < crew->tree.depth) {
        worker->grown = stem_grow(&crew->tree, worker);
        worker->level++;
    } else {
        worker->outcome = sweep_run_end(worker->running);
    }
    return worker->outcome != NULL;
}

/* Unlinks a checkpoint after its last copy, and publishes a new one. */
static bool run_sync(void *user, void *state)
{
    struct crew *crew = user;
    struct sweep_worker *worker = state;
    struct stem *source = worker->source, **link = &crew->stems;
    if (source && --source->readers == 0 && source->next == source->end && source != &crew->root) {
        while (*link != source)
            link = &(*link)->older;
        *link = source->older;
        worker->used_up = source;
    }
    if (worker->grown) {
        worker->grown->older = crew->stems;
        crew->stems = worker->grown;
    }
    worker->source = worker->grown = NULL;
    return true;
}

static bool run_finish(void *user, void *state)
{
    struct crew *crew = user;
    const struct sweep_worker *worker = state;
    crew->ring[worker->run % RING] = worker->outcome;
    crew->finished++;
    return true;
}

/* Delivers the outcomes that are next in order, which makes room in the ring. */
static bool deliver_outcomes(void *user)
{
    struct crew *crew = user;
    for (struct sweep_outcome *outcome; !ended_by && (outcome = crew->ring[crew->first % RING]);) {
        crew->ring[crew->first % RING] = NULL;
        if (!crew->take(crew->user, crew->first++, outcome))
            return false;
    }
    if (crew->plan->tells && wall_ns() - crew->said_ns >= LOOK_MS * MS_NS)
        say_how_far(crew, wall_ns());
    return !ended_by;
}

bool sweep_crew(const struct sweep_plan *plan,
                bool (*take)(void *user, uint64_t run, struct sweep_outcome *outcome), void *user)
{
    static const struct runner_ops ops = {.worker_bytes = sizeof(struct sweep_worker),
                                          .start = run_start,
                                          .step = run_step,
                                          .sync = run_sync,
                                          .finish = run_finish};
    struct crew *crew = sweep_memory(sizeof *crew);
    *crew = (struct crew){
        .plan = plan, .take = take, .user = user, .first = plan->first, .began_ns = wall_ns()};
    sweep_tree_make(&crew->tree, plan);
    crew->root.end = (plan->end + plan->combinations - 1) / plan->combinations * plan->combinations;
    crew->root.next = sweep_tree_wanted(&crew->tree, plan->first - plan->first % plan->combinations,
                                        crew->root.end);
    signals_catch();
    struct runner *runner = runner_open(&ops, crew, plan->jobs);
    bool complete = runner_run(runner, deliver_outcomes);
    if (plan->tells)
        fputs("\r\033[K", stderr);
    if (!complete)
        return false; /* The program exits next, so it does not wait for the runs in progress. */
    runner_close(runner);
    free(crew);
    return true;
}
