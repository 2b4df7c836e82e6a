/*
 * The walk from wall to wall.  Each round is a search of its own, of the world as it is built and
 * with the walls that were moved so far.  The screen shows its steps no faster than people read.
 */
#ifndef LAB_SCREENS_LIMIT_WALK_H
#define LAB_SCREENS_LIMIT_WALK_H

#include "lab/screens/limit/bets.h"
#include "lab/screens/limit/specimen.h"
#include "lab/screens/limit/screen.h"

#define WALK_ROUNDS 32

struct walk {
    struct limit_search *search; /* NULL: the screen is not open */
    struct bets bets;
    bool begun;                /* the guesses are in */
    uint32_t seen;             /* so many steps of the search were shown */
    uint64_t since_ns;         /* of the wall's time, since the last of them */
    bool breaks;               /* the step that broke is looked at */
    bool was_playing;          /* the open world */
    char selected[NAME_BYTES]; /* there; here no part is */
    struct limit_changes moved;
    uint64_t limits[WALK_ROUNDS]; /* of the rounds before this one */
    uint32_t round;
    unsigned slices;
    struct walk_answer {
        struct limit_brief brief;
        uint64_t world; /* a hash of what was searched */
    } last, before;     /* of the last search in this world, and of the last one before a change */
    struct specimen specimen;
};

static inline struct walk *walk_of(const struct model *model)
{
    return screen_state(model, PLACE_LIMIT);
}

/* The first round.  False with the reason in model->message. */
bool walk_open(struct model *model);
/* The next one, behind the wall.  False as above; this round stays then. */
bool walk_on(struct model *model);
/* Sets in the open world what was moved, as one key.  False as above. */
bool walk_keep(struct model *model);
void walk_close(struct model *model);
void walk_forget(struct model *model); /* the same, when the world is closed */

bool walk_is_answered(const struct walk *walk); /* all steps were shown, and the limit is known */
/* The wall is looked for.  It may be the load generator: then the steps go on. */
bool walk_is_naming(const struct walk *walk);
uint64_t walk_limit(const struct walk *walk);  /* 0: it is not shown yet, or there is none */
uint64_t walk_trying(const struct walk *walk); /* the load of the step that is shown next */
/* Of this round, once it is shown; NULL: none is known, or no setting moves it. */
const struct limit_wall *walk_wall(const struct walk *walk);

/* For the listener of the screen. */
bool walk_moves(const struct model *model);
void walk_time(struct model *model, uint64_t elapsed_ns);
bool walk_work(struct model *model);
void walk_finish(struct model *model); /* all at once, where no loop runs */

#endif
