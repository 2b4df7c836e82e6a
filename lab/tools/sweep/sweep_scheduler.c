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

#include "lab/session/runner/runner.h"
#include "lab/tools/sweep/sweep_plan.h"
#include "lab/tui/term/wall_clock.h"

/* The number of outcomes that may wait for an earlier one. */
#define OUTCOME_RING_SIZE    (4u * SWEEP_COMBINATIONS_MAX)
#define PROGRESS_INTERVAL_MS 100u /* The interval between two progress lines. */

/* The runs at the positions from `next` up to `end` continue from one session. */
struct sweep_checkpoint {
    struct sweep_checkpoint *older;
    struct session *session; /* NULL if the runs start at 0 s. */
    uint32_t level; /* The number of the tree's branching times that the runs have passed. */
    uint64_t next, end;
    uint32_t readers; /* The number of workers that are copying the session. */
    const struct sweep_worker *owner;
};

/* A run's first step copies its checkpoint. Each later step advances it to the next time at
 * which other runs branch off, and the last step runs it to its end. */
struct sweep_worker {
    uint64_t position, run;
    uint32_t level;
    struct sweep_running *running;   /* NULL before the first step. */
    struct sweep_checkpoint *source; /* The run is copied from this checkpoint. */
    struct sweep_checkpoint
        *created; /* The last step made this checkpoint, and run_sync() publishes it. */
    struct sweep_checkpoint *exhausted; /* The next step frees this checkpoint, outside the lock. */
    struct sweep_outcome *outcome;
};

struct sweep_scheduler {
    const struct sweep_plan *plan;
    struct sweep_tree tree;
    struct sweep_checkpoint root, *checkpoints; /* The list starts with the newest checkpoint. */
    bool (*deliver)(void *user, uint64_t run, struct sweep_outcome *outcome);
    void *user;
    uint64_t first; /* The first run whose outcome has not been delivered. */
    uint64_t finished;
    uint64_t began_ns, printed_ns;
    struct sweep_outcome *ring[OUTCOME_RING_SIZE];
};

/* --- Signals ---------------------------------------------------------------------------------- */

static volatile sig_atomic_t sweep_caught_signal;

/* A second Ctrl-C exits without waiting for the output that the first one triggers. */
static void on_signal(int number)
{
    if (sweep_caught_signal) {
        output_files_remove();
        signal(number, SIG_DFL);
        raise(number);
    }
    sweep_caught_signal = number;
}

int sweep_signal(void)
{
    return sweep_caught_signal;
}

static void install_signal_handlers(void)
{
    struct sigaction action = {.sa_handler = on_signal};
    sigaction(SIGINT, &action, NULL);
    sigaction(SIGTERM, &action, NULL);
}

/* --- Progress --------------------------------------------------------------------------------- */

static void print_sweep_progress(struct sweep_scheduler *sweep_scheduler, uint64_t now_ns)
{
    uint64_t total = sweep_scheduler->plan->end - sweep_scheduler->plan->first,
             done = sweep_scheduler->finished;
    bool ko = sweep_scheduler->plan->language == LANGUAGE_KO;
    char remaining[32] = "?";
    struct text text = TEXT(remaining);
    if (done) {
        uint64_t seconds =
            (now_ns - sweep_scheduler->began_ns) / done * (total - done) / SECOND_NS + 1;
        text_clear(&text);
        clock_add(&text, seconds * SECOND_NS, 0);
    }
    fprintf(stderr,
            ko ? "\r\033[K실행 %" PRIu64 "/%" PRIu64 ", 남은 시간 약 %s"
               : "\r\033[K%" PRIu64 " of %" PRIu64 " runs, about %s remaining",
            done, total, remaining);
    sweep_scheduler->printed_ns = now_ns;
}

/* --- Running ---------------------------------------------------------------------------------- */

/* Returns NULL if no run can start now. */
static struct sweep_checkpoint *choose_checkpoint(struct sweep_scheduler *sweep_scheduler,
                                                  const struct sweep_worker *worker)
{
    struct sweep_checkpoint *root = &sweep_scheduler->root, *other = NULL;
    uint64_t combinations = sweep_scheduler->plan->combinations;
    for (struct sweep_checkpoint *sweep_checkpoint = sweep_scheduler->checkpoints; sweep_checkpoint;
         sweep_checkpoint = sweep_checkpoint->older) {
        if (sweep_checkpoint->next == sweep_checkpoint->end)
            continue;
        if (sweep_checkpoint->owner == worker)
            return sweep_checkpoint;
        other = sweep_checkpoint;
    }
    /* The runs of a seed end in any order, so the ring must have room for all of them. */
    bool fits = (root->next / combinations + 1) * combinations <=
                sweep_scheduler->first + OUTCOME_RING_SIZE;
    return root->next < root->end && fits ? root : other;
}

static bool run_start(void *user, void *state, uint64_t)
{
    struct sweep_scheduler *sweep_scheduler = user;
    struct sweep_worker *worker = state;
    const struct sweep_tree *tree = &sweep_scheduler->tree;
    struct sweep_checkpoint *sweep_checkpoint = choose_checkpoint(sweep_scheduler, worker);
    if (!sweep_checkpoint)
        return false;
    *worker = (struct sweep_worker){.position = sweep_checkpoint->next,
                                    .run = sweep_tree_run(tree, sweep_checkpoint->next),
                                    .level = sweep_checkpoint->level,
                                    .source = sweep_checkpoint};
    sweep_checkpoint->next = sweep_tree_next_in_shard(
        tree, sweep_tree_end(tree, sweep_checkpoint->next, sweep_checkpoint->level),
        sweep_checkpoint->end);
    sweep_checkpoint->readers++;
    return true;
}

/* Makes a checkpoint for the runs that equal this one up to its level's time. Returns NULL if
 * there are none. */
static struct sweep_checkpoint *make_checkpoint(const struct sweep_tree *tree,
                                                const struct sweep_worker *worker)
{
    uint32_t level = worker->level;
    uint64_t end = sweep_tree_end(tree, worker->position, level);
    uint64_t next =
        sweep_tree_next_in_shard(tree, sweep_tree_end(tree, worker->position, level + 1), end);
    if (next == end)
        return NULL;
    struct sweep_checkpoint *sweep_checkpoint = sweep_alloc(sizeof *sweep_checkpoint);
    *sweep_checkpoint = (struct sweep_checkpoint){
        .session = sweep_run_branch(worker->running, tree->times_ns[level]),
        .level = level + 1,
        .next = next,
        .end = end,
        .owner = worker};
    return sweep_checkpoint;
}

/* Ignores `max_events`, because session_finish cannot be interrupted and no screen waits for it. */
static bool run_step(void *user, void *state, uint64_t)
{
    const struct sweep_scheduler *sweep_scheduler = user;
    struct sweep_worker *worker = state;
    if (worker->exhausted)
        session_close(worker->exhausted->session);
    free(worker->exhausted);
    worker->exhausted = NULL;
    if (!worker->running) {
        worker->running =
            sweep_run_begin(sweep_scheduler->plan, worker->run, worker->source->session);
    } else if (worker->level < sweep_scheduler->tree.depth) {
        worker->created = make_checkpoint(&sweep_scheduler->tree, worker);
        worker->level++;
    } else {
        worker->outcome = sweep_run_end(worker->running);
    }
    return worker->outcome != NULL;
}

/* Unlinks a checkpoint after its last copy, and publishes a new one. */
static bool run_sync(void *user, void *state)
{
    struct sweep_scheduler *sweep_scheduler = user;
    struct sweep_worker *worker = state;
    struct sweep_checkpoint *source = worker->source, **link = &sweep_scheduler->checkpoints;
    if (source && --source->readers == 0 && source->next == source->end &&
        source != &sweep_scheduler->root) {
        while (*link != source)
            link = &(*link)->older;
        *link = source->older;
        worker->exhausted = source;
    }
    if (worker->created) {
        worker->created->older = sweep_scheduler->checkpoints;
        sweep_scheduler->checkpoints = worker->created;
    }
    worker->source = worker->created = NULL;
    return true;
}

static bool run_finish(void *user, void *state)
{
    struct sweep_scheduler *sweep_scheduler = user;
    const struct sweep_worker *worker = state;
    sweep_scheduler->ring[worker->run % OUTCOME_RING_SIZE] = worker->outcome;
    sweep_scheduler->finished++;
    return true;
}

/* Delivers the outcomes that are next in order, which makes room in the ring. */
static bool deliver_outcomes(void *user)
{
    struct sweep_scheduler *sweep_scheduler = user;
    for (struct sweep_outcome *outcome;
         !sweep_caught_signal &&
         (outcome = sweep_scheduler->ring[sweep_scheduler->first % OUTCOME_RING_SIZE]);) {
        sweep_scheduler->ring[sweep_scheduler->first % OUTCOME_RING_SIZE] = NULL;
        if (!sweep_scheduler->deliver(sweep_scheduler->user, sweep_scheduler->first++, outcome))
            return false;
    }
    if (sweep_scheduler->plan->shows_progress &&
        wall_ns() - sweep_scheduler->printed_ns >= PROGRESS_INTERVAL_MS * MS_NS)
        print_sweep_progress(sweep_scheduler, wall_ns());
    return !sweep_caught_signal;
}

bool sweep_run_all(const struct sweep_plan *plan,
                   bool (*deliver)(void *user, uint64_t run, struct sweep_outcome *outcome),
                   void *user)
{
    static const struct runner_ops ops = {.worker_bytes = sizeof(struct sweep_worker),
                                          .start = run_start,
                                          .step = run_step,
                                          .sync = run_sync,
                                          .finish = run_finish};
    struct sweep_scheduler *sweep_scheduler = sweep_alloc(sizeof *sweep_scheduler);
    *sweep_scheduler = (struct sweep_scheduler){.plan = plan,
                                                .deliver = deliver,
                                                .user = user,
                                                .first = plan->first,
                                                .began_ns = wall_ns()};
    sweep_tree_make(&sweep_scheduler->tree, plan);
    sweep_scheduler->root.end =
        (plan->end + plan->combinations - 1) / plan->combinations * plan->combinations;
    sweep_scheduler->root.next = sweep_tree_next_in_shard(
        &sweep_scheduler->tree, plan->first - plan->first % plan->combinations,
        sweep_scheduler->root.end);
    install_signal_handlers();
    struct runner *runner = runner_open(&ops, sweep_scheduler, plan->jobs);
    bool complete = runner_run(runner, deliver_outcomes);
    if (plan->shows_progress)
        fputs("\r\033[K", stderr);
    if (!complete)
        return false; /* The program exits next, so it does not wait for the runs in progress. */
    runner_close(runner);
    free(sweep_scheduler);
    return true;
}
