/*
 * The walk from one bottleneck to the next.  Each round is a search of its own, on the system as it
 * is built plus the fixes of the earlier rounds.  Its runs appear no faster than people can read.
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
    struct limit_search *search; /* NULL: the screen is not open */
    enum walk_phase phase;
    struct limit_guesses bets, draft; /* This round's guesses, and those that are being entered. */
    uint32_t seen;                    /* The number of runs that have appeared. */
    uint64_t since_ns;                /* Real time since the last of them. */
    uint64_t elapsed_ns;              /* Real time for which this round's search has been shown. */
    struct limit_progress progress;   /* Of the current run, as of the last redraw. */
    struct limit_changes fix;         /* What Enter tries next; valid if walk_wall is not NULL. */
    bool fix_lifts;         /* The fix goes further than the change that the search has measured. */
    uint64_t selected;      /* The load of the selected run; 0 selects the limit. */
    bool was_playing;       /* The state of the sandbox. */
    char goal[FIELD_BYTES]; /* Conditions, separated by commas, that replace the file's goals. */
    struct limit_changes moved;
    uint32_t warned_changes; /* Esc has warned that it discards this many fixes. */
    uint32_t round;
    struct walk_answer {
        struct limit_brief brief;
        uint64_t world; /* a hash of what was searched */
    } last, before;     /* of the last search in this world, and of the last one before a change */
    struct preview_world specimen;
};

static inline struct walk *walk_of(const struct model *model)
{
    return screen_state(model, PLACE_LIMIT);
}

/* The first round.  False with the reason in model->message. */
bool walk_open(struct model *model);
/* The next one, behind the wall.  False as above; this round stays then. */
bool walk_on(struct model *model);
/* Repeats this round with other goals.  False as above. */
bool walk_set_goal(struct model *model, const char *goal);
/* Applies the fixes to the open world, as one step of undo.  False as above. */
bool walk_keep(struct model *model);
void walk_close(struct model *model);
void walk_forget(struct model *model); /* the same, when the world is closed */

bool walk_has_unseen_run(const struct walk *walk); /* It has ended, but has not appeared yet. */
bool walk_is_answered(const struct walk *walk); /* all steps were shown, and the limit is known */
/* The wall is looked for.  It may be the load generator: then the steps go on. */
bool walk_is_naming(const struct walk *walk);
uint64_t walk_limit(const struct walk *walk);  /* 0: it is not shown yet, or there is none */
uint64_t walk_trying(const struct walk *walk); /* the load of the step that is shown next */
/* Of this round, once it is shown; NULL: none is known, or no setting moves it. */
const struct limit_wall *walk_wall(const struct walk *walk);

/* The runs that have appeared, sorted by load.  Returns their number. */
int walk_runs(const struct walk *walk, const struct limit_tried *runs[LIMIT_TRIED_MAX]);
const struct limit_tried *walk_selected(const struct walk *walk); /* NULL before the first run */
uint64_t walk_shown_load(const struct walk *walk);     /* of the running system; 0: none is shown */
int64_t walk_latency_goal_ns(const struct walk *walk); /* 0: there is no such goal */
const struct limit_brief *walk_before(const struct walk *walk); /* NULL: nothing was changed */

/* Such a run ended early with a growing queue, so its p99 means nothing. */
static inline bool run_is_overloaded(const struct limit_tried *run)
{
    return run->judged.count && run->judged.broken[0].kind == GOAL_PILES_UP;
}

/* For the listener of the screen. */
bool walk_moves(const struct model *model);
void walk_time(struct model *model, uint64_t elapsed_ns);
bool walk_work(struct model *model);
void walk_finish(struct model *model); /* all at once, where no loop runs */

#endif
