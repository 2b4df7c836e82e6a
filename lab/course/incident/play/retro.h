/*
 * The retrospective of a call: what happened, what you write, then the ways and the cause.
 *
 * Three questions come first.  Until each has an answer, or a no, what names the cause stays blank:
 * the fault in the timeline, the names of the ways, the author's texts.
 */
#ifndef LAB_COURSE_INCIDENT_PLAY_RETRO_H
#define LAB_COURSE_INCIDENT_PLAY_RETRO_H

#include "lab/course/incident/play/on_call.h"
#include "lab/course/progress/progress.h"

#define ONCALL_QUESTIONS 3

/* The questions, in their order, and what was written ("": nothing yet, or a no). */
const char *oncall_retro_question(const struct oncall *oncall, uint32_t i);
const char *oncall_retro_answer(const struct oncall *oncall, uint32_t i);
uint32_t oncall_retro_asked(const struct oncall *oncall); /* ONCALL_QUESTIONS: all are through */
void oncall_retro_write(struct oncall *oncall, const char *words); /* to the one that is asked */

/* Goes on with counting the ways and your own row; false: all is counted.  `budget`: about so many
 * events (0: to the end). */
bool oncall_retro_work(struct oncall *oncall, uint64_t budget);
/* The world as it was at the first repair, or else at the page.  Only between the last question and
 * the first oncall_retro_work; else NULL. */
struct world *oncall_retro_world(struct oncall *oncall);
unsigned oncall_retro_percent(const struct oncall *oncall);

/* --- what happened ---------------------------------------------------------------------------- */

struct oncall_moment {
    int64_t from_page_ns;
    bool fault;        /* the world's own: a fault, or power that comes back */
    const char *words; /* "": a fault, blank until the questions are through */
    const char *found; /* what graph 1, or the graph of the bet, did: "45 -> 84 %"; "" nothing */
    const char *who;   /* wrote it into the chat; "" nobody */
};
uint32_t oncall_moments(struct oncall *oncall, struct oncall_moment *moments, uint32_t most);

struct oncall_result {
    bool counted;                       /* the losses are known */
    struct incident_losses looking;     /* from the page to the first repair */
    struct incident_losses choosing;    /* from then on, to the end */
    struct incident_losses all;         /* since the page: the goals are held against these */
    uint64_t repaired_ns, recovered_ns; /* since the page; TIME_NEVER: not */
    uint32_t changes, hints, pauses;
    uint64_t paused_ms; /* by the caller's clock */
};
void oncall_result(struct oncall *oncall, struct oncall_result *result);

/* The periods before the comparison in which users were affected. Together with the player's row,
 * they add up to the whole incident. */
struct oncall_period {
    const char *words;
    struct incident_losses losses;
};
#define ONCALL_PERIODS 2
uint32_t oncall_earlier_periods(struct oncall *oncall,
                                struct oncall_period periods[ONCALL_PERIODS]);
/* Names the period of the comparison: "The 160 s after your first change". */
void oncall_compared_period_add(struct oncall *oncall, struct text *to);

/* --- the ways --------------------------------------------------------------------------------- */

/* Each from the instant of your first repair (none: from the page) and equally long; the best
 * first, once all are counted. */
struct oncall_way {
    const char *words; /* "": blank until the questions are through */
    bool yours;
    bool known;   /* it was counted */
    bool met;     /* every goal */
    bool refused; /* a command of it could not act at that moment */
    struct incident_losses losses;
};
uint32_t oncall_ways(struct oncall *oncall, struct oncall_way *ways, uint32_t most);
/* Appends "Missed: GOAL; GOAL", or nothing if the response met every goal. */
void oncall_missed_goals_add(const struct oncall *oncall, struct text *to,
                             const struct oncall_way *way);

/* --- again, knowing the cause ----------------------------------------------------------------- */

/* The same night again, with a bet on how many requests fail (-1: none).  The call begins anew; the
 * graphs of the run before stay to be compared. */
bool oncall_again(struct oncall *oncall, int64_t failed, struct error *error);
bool oncall_knows(const struct oncall *oncall); /* it is such a second run */
int64_t oncall_again_bet(const struct oncall *oncall);
/* As oncall_points, of the first run. */
uint32_t oncall_points_before(struct oncall *oncall, uint32_t graph, uint64_t from_ns,
                              uint64_t to_ns, struct scraped *points, uint32_t most);

/* --- to keep ---------------------------------------------------------------------------------- */

/* "+1:07" since the page, "-0:40" before it; "lost 0, failed 9,044, downtime 0 s". */
void oncall_since_add(struct text *to, int64_t from_page_ns);
struct grouped_digits oncall_loss_digits(int64_t number); /* A restore makes a loss negative. */
void oncall_losses_add(struct text *to, const struct incident_losses *losses,
                       enum language language);

/* The page for the team, as Markdown. */
void oncall_markdown(struct oncall *oncall, struct text *to);
/* Appends a cell of a Markdown table and the bar that closes it. */
void oncall_cell_add(struct text *to, const char *words);
#define ONCALL_FILE_BYTES 96
/* Saves that page, or the file of oncall_share, under a new name in the current folder. The message
 * names the file or the error. */
void oncall_save(struct oncall *oncall, bool replay, struct text *message);

/* The night with all that was typed, as a world file that repeats it; beside the page. */
bool oncall_share(struct oncall *oncall, char name[ONCALL_FILE_BYTES], struct error *error);

/* The author's parts that open with the retrospective, under their headings. */
struct oncall_opened {
    enum incident_part part;
    struct words heading;
};
#define ONCALL_OPENED 3
extern const struct oncall_opened oncall_opened[ONCALL_OPENED];

/* Keeps the losses and that page in the file of progress, once all is counted; `started_ms` tells
 * the night from others.  Times are of the caller's clock. */
bool oncall_keep(struct oncall *oncall, struct progress *progress, uint64_t started_ms,
                 uint64_t now_ms);

#endif
