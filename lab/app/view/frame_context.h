/*
 * What the live screen draws from: the figures of one world or of two cases side by side, the
 * question that is asked, and room for the words of its widgets.  Nothing here reads a world.
 */
#ifndef LAB_APP_VIEW_FRAME_CONTEXT_H
#define LAB_APP_VIEW_FRAME_CONTEXT_H

#include "lab/app/model/model.h"
#include "lab/session/snapshot/writes.h"
#include "lab/tui/canvas/canvas.h"

#define STAGE_SIDES 2
#define STAGE_BYTES 65536 /* of two cases with 250 parts each */

struct question;
/* A screen that asks a question fills this in. */
struct asked {
    const struct question *question; /* NULL: none */
    uint32_t at;                     /* its place in the lesson */
};

/* The number behind a line of a box, so that Fix can compare it with that of "No change". */
struct amount {
    const char *text;   /* The line, which is in the stage's words. */
    const char *key;    /* Two amounts of a box count the same thing if their keys are equal. */
    const char *format; /* The line with %s in place of the number. */
    int64_t value;
    enum style style;
    bool alarm; /* It is red or amber, or it is compared with an amount that was. */
};
#define STAGE_AMOUNTS 128

struct ladder_side;
struct picture;
struct prices;
struct request_log;
struct stage {
    const struct model *model;
    const struct look *looks[STAGE_SIDES];
    const struct look *before[STAGE_SIDES]; /* right before the last fault; NULL: none yet */
    const char *cases[STAGE_SIDES];         /* what each is called; "" of one alone */
    uint32_t variants[STAGE_SIDES];
    unsigned sides;
    const struct news *news; /* The events so far, of all cases. */
    uint32_t news_count;
    /* The stage shows a snapshot of another run, so the model's session says nothing about it. */
    bool recorded;
    const char *goal_table; /* A goal of that run is `goal_rows` rows here, or NULL. */
    int64_t goal_rows;
    const struct ladder_side *capture;  /* The packets of that run, or NULL. */
    const struct request_log *requests; /* The requests of that run, or NULL. */
    struct asked asks[STAGE_SIDES]; /* of each case its own; of one world the one that is asked */
    struct asked now;               /* that is asked, or was asked first */
    bool open;                      /* one of this part of the lesson is */
    bool ended;                     /* The screen shows the result of a run that has ended. */
    uint64_t fault_ns;              /* When the question's fault happens; 0 without a question. */
    unsigned beat;                  /* dots move with it; 0 while the clock stands */
    const struct picture *picture;
    const char *unit; /* what is counted: "orders" */
    /* Returns a lesson's name for a table or a key, or NULL.  May be NULL. */
    const char *(*label)(const struct model *model, const char *name);
    /* Explore sets these. It has no question, and it shows the same picture for every value. */
    bool exploring;
    uint64_t span_ns;          /* How long the run's traffic lasts: a scale that stays fixed. */
    uint64_t previous_span_ns; /* The same before the learner changed a setting, or 0. */
    int64_t max_at_risk;       /* The most writes that a compared run has at risk, or 0. */
    unsigned selected;         /* The selected item, from 1, or 0. A click on it is a SPOT_ITEM. */
    const char *detail;        /* The part of the view that a tour reveals, or NULL. */
    /* The modes of picture_modes.h set these three while they draw. */
    bool bare;                    /* Host tags, dot legends and footers are left out. */
    bool alone;                   /* One case has the whole width, even if there are two. */
    const struct stage *baseline; /* What the picture is compared with, or NULL. */
    size_t used;
    int amount_count;
    struct amount amounts[STAGE_AMOUNTS];
    char words[STAGE_BYTES];
};

/* One world, no question, and the picture that follows from the parts. */
void stage_take(struct stage *stage, const struct model *model);
/* After it: two cases, called as their variants, where there are twins and none is shown alone. */
void stage_take_twins(struct stage *stage);

/* Reads a metric that belongs to no component of the snapshot: "world.dark", "b:db.rows.since",
 * "shop.pool_active.peak". Returns false if it is hidden or has no value, and always at home. */
bool stage_figure(const struct stage *stage, const char *name, struct value *value);

/* Words that last as long as the stage. */
const char *stage_print(struct stage *stage, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Frees the words and the amounts that were added since `stage->used` had this value. */
void stage_rewind(struct stage *stage, size_t used);
/* Returns the line that has a bold count in place of the format's %s, and remembers the amount.
 * STYLE_YOU hides the count behind `?`, and a zero is never amber or red. */
const char *stage_amount(struct stage *stage, enum style style, int64_t count, const char *en,
                         const char *ko);
void stage_amount_add(struct stage *stage, const struct amount *amount);
/* Returns the amount that was added with this very string, or NULL. */
const struct amount *stage_amount_of(const struct stage *stage, const char *line);
const char *stage_say(const struct stage *stage, const struct words *word);
/* 39,370 */
const char *stage_count(struct stage *stage, int64_t number);
/* "3.5 s", "12 s" or "10 min", rounded down. */
const char *stage_age(struct stage *stage, uint64_t age_ns);
/* "2.5 ms" */
const char *stage_value(struct stage *stage, enum unit unit, int64_t number);

/* Whether each of two cases has only half of the width. */
static inline bool stage_is_split(const struct stage *stage)
{
    return stage->sides > 1 && !stage->alone;
}

/* --- parts by what they are: a picture fits each world of its kind ------------------------------
 */

const struct part *stage_user(const struct stage *stage, unsigned side);
/* The store that keeps what users write, and its first copy. */
const struct part *stage_store(const struct stage *stage, unsigned side);
/* What became of the writes.  `gone` counts a loss from the moment of the fault. */
struct writes stage_writes(const struct stage *stage, unsigned side);
/* Nobody is served there: no power, or no process. */
bool stage_is_dead(const struct stage *stage, unsigned side, const struct part *part);
/* "NO POWER", "DOWN", "FROZEN"; NULL: it runs. */
const char *stage_state(const struct stage *stage, unsigned side, const struct part *part);
/* It has happened by now, in this case. */
bool stage_has_news(const struct stage *stage, unsigned side, const struct news *news);
/* The last fault took the power of its machine, not only the process. */
bool stage_lost_power(const struct stage *stage, unsigned side, const struct part *part);
/* The line between their machines is cut. */
bool stage_is_cut(const struct stage *stage, unsigned side, const struct part *a,
                  const struct part *b);
/* A parameter of a part; times in ns. */
int64_t stage_setting(const struct stage *stage, unsigned side, const struct part *part,
                      const char *parameter);
/* Stores are called by their machines, as people do. */
const char *stage_machine(const struct stage *stage, unsigned side, const struct part *part);
/* What the news call a part beside this picture. */
const char *stage_who(const struct stage *stage, const char *name);
const char *stage_seconds(struct stage *stage, int64_t time_ns);
/* What is due of a user each second, once it has sent for a second; before, what it gets. */
int64_t stage_due(const struct look *look, const struct part *user);
/* Something is due, or under way. */
bool stage_asks(const struct stage *stage, unsigned side, const struct part *user);
/* Requests that leave this part get their OK. */
bool stage_is_answered(const struct stage *stage, unsigned side, const struct part *user);

#endif
