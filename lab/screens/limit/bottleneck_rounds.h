/*
 * Holds the state of the limit finder (the "Find the limit" screen), which steps from one
 * bottleneck to the next in rounds. Each round is a separate capacity search on the current system
 * plus the fixes of the earlier rounds. The search's runs are revealed slowly enough to read.
 */
#ifndef LAB_SCREENS_LIMIT_BOTTLENECK_ROUNDS_H
#define LAB_SCREENS_LIMIT_BOTTLENECK_ROUNDS_H

#include "lab/screens/limit/guesses.h"
#include "lab/screens/limit/preview_world.h"
#include "lab/screens/limit/screen.h"
#include "lab/search/limit/progress.h"

enum walk_phase {
    WALK_GUESS,
    WALK_RUNS,      /* The search, and then its result. */
    WALK_REPLAY,    /* The system runs at the load of the selected run. */
    WALK_NEXT_GUESS /* This round's search stays open, so that Esc can return to its result. */
};

struct walk {
    struct limit_search *search; /* NULL if the screen is not open. */
    enum walk_phase phase;
    struct limit_guesses bets, draft; /* This round's guesses, and those that are being entered. */
    uint32_t seen;                    /* The number of runs that have appeared. */
    uint64_t since_ns;                /* Real time since the last run appeared. */
    uint64_t elapsed_ns;              /* Real time for which this round's search has been shown. */
    struct limit_progress progress;   /* The progress of the current run, as of the last redraw. */
    /* The fix that Enter tries next. It is valid if finder_bottleneck() is not NULL. */
    struct limit_changes fix;
    /* The fix raises a connection limit to its ceiling, which goes further than the change that
     * the search has measured. */
    bool fix_lifts;
    uint64_t selected;      /* The load of the selected run; 0 selects the limit. */
    bool was_playing;       /* Whether the sandbox was playing when the screen opened. */
    char goal[FIELD_BYTES]; /* Conditions, separated by commas, that replace the file's goals. */
    struct limit_changes moved;
    uint32_t warned_changes; /* Esc has warned that it discards this many fixes. */
    uint32_t round;
    struct walk_answer {
        struct limit_brief brief;
        uint64_t world; /* A hash of the script that was searched. */
        /* The results of the last search, and of the last search before the system was changed. */
    } last, before;
    struct preview_world specimen;
};

static inline struct walk *walk_of(const struct model *model)
{
    return screen_state(model, PLACE_LIMIT);
}

/* Starts the first round. On failure, returns false with the reason in model->message. */
bool walk_open(struct model *model);
/* Applies the fix and starts the next round. On failure, returns false as above and keeps the
 * current round. */
bool walk_next_round(struct model *model);
/* Repeats this round with other goals. Fails like finder_open(). */
bool walk_set_goal(struct model *model, const char *goal);
/* Applies the fixes to the open world as a single undo step. Fails like finder_open(). */
bool walk_apply_fixes(struct model *model);
void walk_close(struct model *model);
/* Like finder_close(), but also clears the goal and earlier results, for when the world is
 * closed. */
void walk_reset(struct model *model);

/* Returns whether a run has ended but has not been shown yet. */
bool walk_has_unseen_run(const struct walk *walk);
/* Returns whether all runs have been shown and the search has its result. */
bool walk_is_answered(const struct walk *walk);
/* Returns whether the search is identifying the bottleneck. If that is the load generator, more
 * runs follow. */
bool walk_is_finding_bottleneck(const struct walk *walk);
/* Returns the limit, or 0 if it is not shown yet or there is none. */
uint64_t walk_limit(const struct walk *walk);
uint64_t
walk_next_load(const struct walk *walk); /* Returns the load of the run that is shown next. */
/* Returns this round's bottleneck once it is shown, or NULL if none is known or no setting
 * relieves it. */
const struct limit_wall *walk_bottleneck(const struct walk *walk);

/* Fills `runs` with the runs that have appeared, sorted by load, and returns their number. */
int walk_runs(const struct walk *walk, const struct limit_tried *runs[LIMIT_TRIED_MAX]);
/* Returns NULL before the first run. */
const struct limit_tried *walk_selected(const struct walk *walk);
/* Returns the load of the system in the picture, or 0 if none is shown. */
uint64_t walk_shown_load(const struct walk *walk);
int64_t walk_latency_goal_ns(const struct walk *walk); /* Returns 0 if there is no latency goal. */
/* Returns the result from before the system was changed, or NULL if it was not changed. */
const struct limit_brief *walk_previous_result(const struct walk *walk);

/* Such a run ended early with a growing queue, so its p99 means nothing. */
static inline bool run_is_overloaded(const struct limit_tried *run)
{
    return run->judged.count && run->judged.broken[0].kind == GOAL_PILES_UP;
}

/* Callbacks for the screen's listener. */
bool walk_is_active(const struct model *model);
void walk_time(struct model *model, uint64_t elapsed_ns);
bool walk_work(struct model *model);
/* Runs the whole search at once, for use without an event loop. */
void walk_finish(struct model *model);

#endif
