/*
 * The threads of a sweep: each makes one run at a time.
 *
 * A run that comes to a time from which other runs differ leaves a stem: a copy that they go on
 * from.  A thread uses up its own stems before it begins anything else, so it keeps at most one for
 * each such time.  It helps with the stems of other threads only when no run is left to begin at 0
 * s.
 *
 * Outcomes wait in a ring until those before them are taken, so that memory stays bounded and the
 * order is that of the numbers.
 */
#include <inttypes.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

#include "lab/search/sweep/sweep_plan.h"
#include "lab/base/files/program.h"
#include "lab/base/files/thread.h"
#include "lab/tui/term/wall.h"

#define RING    (4u * SWEEP_COMBINATIONS_MAX) /* outcomes that may wait for an earlier one */
#define LOOK_MS 100u /* how often a signal is looked for, and how far it is */

/* The runs at the places from `next` up to `end` go on from one session. */
struct stem {
    struct stem *older;
    struct session *session; /* NULL: they start at 0 s */
    uint32_t level;          /* so many times of the tree lie behind them */
    uint64_t next, end;
    uint32_t readers; /* threads that are copying the session */
    pthread_t owner;
};

struct crew {
    const struct sweep_plan *plan;
    struct sweep_tree tree;
    struct stem root, *stems; /* the newest first */
    pthread_mutex_t lock;
    pthread_cond_t done, more; /* an outcome is there; a thread may find work */
    uint64_t first;            /* the first run whose outcome was not taken */
    uint64_t unbegun;
    uint64_t finished;
    uint64_t began_ns, said_ns;
    struct sweep_outcome *ring[RING];
};

/* --- cores ------------------------------------------------------------------------------------ */

uint32_t sweep_cores(void)
{
    uint32_t cores = program_cores();
    return cores < SWEEP_JOBS_MAX ? cores : SWEEP_JOBS_MAX;
}

/* --- signals ---------------------------------------------------------------------------------- */

static volatile sig_atomic_t ended_by;

/* The second Ctrl-C does not wait for what is written of the first. */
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

/* --- progress --------------------------------------------------------------------------------- */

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
               : "\r\033[K%" PRIu64 " of %" PRIu64 " runs, about %s to go",
            done, all, left);
    crew->said_ns = now_ns;
}

/* --- work ------------------------------------------------------------------------------------- */

/* With the lock.  NULL: no run can begin now. */
static struct stem *stem_choose(struct crew *crew)
{
    struct stem *root = &crew->root, *other = NULL;
    uint64_t combinations = crew->plan->combinations;
    for (struct stem *stem = crew->stems; stem; stem = stem->older) {
        if (stem->next == stem->end)
            continue;
        if (pthread_equal(stem->owner, pthread_self()))
            return stem;
        other = stem;
    }
    /* The runs of a seed end in any order, so the ring must have room for all of them. */
    bool fits = (root->next / combinations + 1) * combinations <= crew->first + RING;
    return root->next < root->end && fits ? root : other;
}

/* This thread has made its copy; the last one closes the stem. */
static void stem_leave(struct crew *crew, struct stem *stem)
{
    pthread_mutex_lock(&crew->lock);
    bool last = --stem->readers == 0 && stem->next == stem->end && stem != &crew->root;
    struct stem **link = &crew->stems;
    while (last && *link != stem)
        link = &(*link)->older;
    if (last)
        *link = stem->older;
    pthread_mutex_unlock(&crew->lock);
    if (last) {
        session_close(stem->session);
        free(stem);
    }
}

/* Leaves a stem for the runs that are the same as this one up to the level's time, if there are
 * any. */
static void stem_grow(struct crew *crew, struct sweep_running *running, uint64_t place,
                      uint32_t level)
{
    const struct sweep_tree *tree = &crew->tree;
    uint64_t end = sweep_tree_end(tree, place, level);
    uint64_t next = sweep_tree_wanted(tree, sweep_tree_end(tree, place, level + 1), end);
    if (next == end)
        return;
    struct stem *stem = sweep_memory(sizeof *stem);
    *stem = (struct stem){.session = sweep_run_branch(running, tree->times_ns[level]),
                          .level = level + 1,
                          .next = next,
                          .end = end,
                          .owner = pthread_self()};
    pthread_mutex_lock(&crew->lock);
    stem->older = crew->stems;
    crew->stems = stem;
    pthread_cond_broadcast(&crew->more);
    pthread_mutex_unlock(&crew->lock);
}

/* Makes the next run of a stem.  It is called with the lock, and gives it up meanwhile. */
static void run_make(struct crew *crew, struct stem *stem)
{
    const struct sweep_tree *tree = &crew->tree;
    uint64_t place = stem->next, run = sweep_tree_run(tree, place);
    uint32_t level = stem->level;
    stem->next = sweep_tree_wanted(tree, sweep_tree_end(tree, place, level), stem->end);
    stem->readers++;
    if (--crew->unbegun == 0)
        pthread_cond_broadcast(&crew->more);
    pthread_mutex_unlock(&crew->lock);
    struct sweep_running *running = sweep_run_begin(crew->plan, run, stem->session);
    stem_leave(crew, stem);
    for (; level < tree->depth; level++)
        stem_grow(crew, running, place, level);
    struct sweep_outcome *outcome = sweep_run_end(running);
    pthread_mutex_lock(&crew->lock);
    crew->ring[run % RING] = outcome;
    crew->finished++;
    pthread_cond_signal(&crew->done);
}

static void *work(void *user)
{
    struct crew *crew = user;
    pthread_mutex_lock(&crew->lock);
    while (crew->unbegun) {
        struct stem *stem = stem_choose(crew);
        if (stem)
            run_make(crew, stem);
        else
            pthread_cond_wait(&crew->more, &crew->lock);
    }
    pthread_mutex_unlock(&crew->lock);
    return NULL;
}

/* The next outcome in order; NULL: a signal came.  Says meanwhile how far it is. */
static struct sweep_outcome *next_outcome(struct crew *crew)
{
    struct sweep_outcome **place = &crew->ring[crew->first % RING], *outcome;
    pthread_mutex_lock(&crew->lock);
    while (!*place && !ended_by) {
        uint64_t now_ns = wall_ns(), until_ms = wall_ms() + LOOK_MS;
        const struct timespec until = {.tv_sec = (time_t)(until_ms / 1000),
                                       .tv_nsec = (long)(until_ms % 1000) * 1000000};
        if (crew->plan->tells && now_ns - crew->said_ns >= LOOK_MS * MS_NS)
            say_how_far(crew, now_ns);
        pthread_cond_timedwait(&crew->done, &crew->lock, &until);
    }
    outcome = ended_by ? NULL : *place;
    if (outcome) {
        *place = NULL;
        crew->first++;
        if (crew->first % crew->plan->combinations == 0) /* the ring has room for another seed */
            pthread_cond_broadcast(&crew->more);
    }
    pthread_mutex_unlock(&crew->lock);
    return outcome;
}

static bool take_all(struct crew *crew,
                     bool (*take)(void *user, uint64_t run, struct sweep_outcome *outcome),
                     void *user)
{
    bool goes_on = true;
    while (goes_on && crew->first < crew->plan->end) {
        uint64_t run = crew->first;
        struct sweep_outcome *outcome = next_outcome(crew);
        goes_on = outcome && take(user, run, outcome);
    }
    if (crew->plan->tells)
        fputs("\r\033[K", stderr);
    return goes_on;
}

bool sweep_crew(const struct sweep_plan *plan,
                bool (*take)(void *user, uint64_t run, struct sweep_outcome *outcome), void *user)
{
    pthread_t threads[SWEEP_JOBS_MAX];
    uint64_t runs = plan->end - plan->first;
    uint32_t jobs = runs < plan->jobs ? (uint32_t)runs : plan->jobs, started = 0;
    struct crew *crew = sweep_memory(sizeof *crew);
    *crew =
        (struct crew){.plan = plan, .unbegun = runs, .first = plan->first, .began_ns = wall_ns()};
    sweep_tree_make(&crew->tree, plan);
    crew->root.end = (plan->end + plan->combinations - 1) / plan->combinations * plan->combinations;
    crew->root.next = sweep_tree_wanted(&crew->tree, plan->first - plan->first % plan->combinations,
                                        crew->root.end);
    pthread_mutex_init(&crew->lock, NULL);
    pthread_cond_init(&crew->done, NULL);
    pthread_cond_init(&crew->more, NULL);
    signals_catch();
    while (started < jobs && thread_start(&threads[started], work, crew))
        started++;
    if (runs && !started)
        abort();
    if (!take_all(crew, take, user))
        return false; /* the threads go on until the program ends */
    for (uint32_t i = 0; i < started; i++)
        pthread_join(threads[i], NULL);
    pthread_cond_destroy(&crew->more);
    pthread_cond_destroy(&crew->done);
    pthread_mutex_destroy(&crew->lock);
    free(crew);
    return true;
}
