/*
 * A lesson: Markdown in two languages over one world, read into steps, questions, goals and blocks.
 *
 * lessons/NN-name/{ko.md,en.md,world.lab}.  Front matter (id, title, minutes, needs, asks), then a
 * level-2 heading for each step.  The format is the one of the lessons' authors; reading it changes
 * no world.
 */
#ifndef LAB_COURSE_LESSON_LESSON_H
#define LAB_COURSE_LESSON_LESSON_H

#include "lab/session/guess.h"
#include "lab/session/language/goal.h"
#include "sim/sim.h"

enum lesson_step {
    STEP_BRIEF,
    STEP_TRY,
    STEP_PREDICT,
    STEP_WATCH,
    STEP_EXPLAIN,
    STEP_VARY,
    STEP_WORK,   /* seven are counted */
    STEP_REVIEW, /* the later questions */
    STEP_COUNT
};

#define LESSON_PARTS 6 /* `### NAME` parts of a step */

struct lesson_goal {
    char *words;           /* the sentence */
    char *condition;       /* "orders.acked_lost == 0" */
    struct goal parsed;    /* The parts of the condition. */
    uint32_t line, column; /* of the condition */
};

/* `price NAME METRIC`: a cost that Fix shows beside the goals. */
struct lesson_price {
    char name[160];
    struct metric_name metric; /* It may also be a setting, such as the cores of a host. */
};

/* What stands in a step, in order. */
enum block_kind {
    BLOCK_PARAGRAPH, /* prose with {metric} places; **strong** kept as text marks \x01..\x02, code
                        as \x03..\x04 */
    BLOCK_ITEM,      /* of a list */
    BLOCK_CODE,      /* a fence that is no `lab`: shown as it is */
    BLOCK_COMMAND, /* one line of a `lab` fence that is no lesson command: an action, or what a step
                      runs */
    BLOCK_QUESTION, /* index of the lesson's question */
    BLOCK_ASK,      /* "What did you see?" */
    BLOCK_GOAL,     /* index of the goal */
    BLOCK_HINT,
    BLOCK_REASON, /* of the goal `index`: why a try did not meet it */
    BLOCK_REVEAL, /* a command that meets the goals */
    BLOCK_PRICE,  /* index of the price */
    BLOCK_SOURCE, /* ids of what was measured on the real thing */
    BLOCK_OWN, /* settings that the learner may change after the explanation: see learner_settings.h
                */
    BLOCK_VIEW, /* of a part of Watch: what it shows, in place of what the front matter names */
    BLOCK_PACE, /* of a part of Watch: its speeds (pace.h) */
    BLOCK_CASE, /* "killed only Redis dies": a variant of Watch, and what it is called */
    BLOCK_WORLD /* the lines of a `lab world` fence: see lesson_script */
};
struct block {
    enum block_kind kind;
    uint32_t index;
    uint32_t line;
    uint32_t part; /* of its step, see lesson_text */
    char *words;
    char *info; /* What follows the opening fence of a BLOCK_CODE, or NULL. */
};

/* The keys of the front matter, in the order in which they are written. */
enum front_key {
    FRONT_ID,
    FRONT_TITLE,
    FRONT_MINUTES,
    FRONT_NEEDS,
    FRONT_ASKS,
    FRONT_VIEW,
    FRONT_MEETING, /* the act that a meeting plays; without it the first */
    FRONT_TEASER,  /* the text of the card on the home screen */
    FRONT_EXPLORE, /* The experiment of the first step, and optionally its tour. */
    FRONT_PART,    /* The title under which its topic lists it. */
    FRONT_KEYS
};
extern const char *const lesson_front_keys[FRONT_KEYS]; /* their names */
struct front_line {
    char *words;   /* NULL: the key is not there */
    uint32_t line; /* where it stands; of a missing key: where the front matter ends */
};

/* A link of the prose: where it leads, as written. */
struct lesson_link {
    char *to;
    uint32_t line;
};

/* A step may have parts, each under a heading of the third level: `### NAME`; what stands before
 * the first heading is a part without a name.  The parts of predict, watch and explain belong
 * together by their name: a lesson of two acts asks, shows and explains, and then again.  Each part
 * of review is a question for a later day. */
struct lesson_part {
    char name[32]; /* "" when it has no heading */
    uint32_t line; /* of the heading */
};

struct lesson_text { /* one language */
    struct front_line front[FRONT_KEYS];
    const char *title, *asks;       /* of the front matter */
    char *source;                   /* the whole file: places of errors are looked up in it */
    uint32_t step_line[STEP_COUNT]; /* of its heading, 0 none */
    struct lesson_link *links;
    uint32_t link_count;
    struct block *blocks[STEP_COUNT];
    uint32_t block_count[STEP_COUNT];
    struct lesson_part parts[STEP_COUNT][LESSON_PARTS];
    uint32_t part_count[STEP_COUNT]; /* at least 1 */
    struct question *questions;
    uint32_t question_count;
    struct question *reviews; /* of review: one a part, in order */
    uint32_t review_count;
    struct lesson_goal *goals;
    uint32_t goal_count;
    struct lesson_price *prices;
    uint32_t price_count;
    struct annotation *annotations; /* The optional lines; annotations.h has their accessors. */
    uint32_t annotation_count;
    char *path;
};

struct lesson {
    char id[48];     /* "01-plug": content_id */
    uint32_t number; /* 1; a user's own may get another, so that all of a list differ */
    uint32_t minutes;
    char *world_path;
    bool whole; /* false: of the texts only the front matter was read */
    bool world_has_experiment;
    char *world;                /* the script of world.lab; NULL while not whole */
    struct lesson_text text[2]; /* by enum language */
    /* The cache of lesson_get_departures(), for each act and then for Fix. */
    char *departures[LESSON_PARTS + 1][LANGUAGES];
};

/* A text of another form: the front matter (id, title), then its own headings of the second level.
 * What stands under headings[i] is blocks[i]; fences hold no commands, they are shown. */
struct lesson_form {
    const char *const *headings; /* ends with NULL; at most STEP_COUNT */
    /* What is said of a heading that is none of them, of text before the first one, and of a line
     * of the front matter that is missing or unknown. */
    const struct error_code *unknown, *before, *front;
};
/* Reads such a text out of memory; `path` is for errors.  False with "FILE:LINE:COLUMN: ..." in
 * `why`; lesson_text_release in both cases. */
bool lesson_text_read(struct lesson_text *to, const char *path, const char *source,
                      const struct lesson_form *form, enum language language, struct text *why);
void lesson_text_release(struct lesson_text *text);

/* Reads a lesson's folder.  NULL with "FILE:LINE:COLUMN: ..." in `why`. */
struct lesson *lesson_open(const char *folder, enum language language, struct text *why);
void lesson_close(struct lesson *lesson);

/* The same with the front matter alone: for a list of lessons. */
struct lesson *lesson_look(const char *folder, enum language language, struct text *why);
/* Reads the rest of a lesson that was only looked at.  False with `why`: it stays as it was. */
bool lesson_read(struct lesson *lesson, enum language language, struct text *why);

/* Whether the lesson starts with Explore. Of a lesson that was only looked at, an experiment in
 * world.lab is not seen. */
bool lesson_has_experiment(const struct lesson *lesson);

const char *lesson_step_name(enum lesson_step step); /* as its heading says it */
bool lesson_view_known(const char *view);            /* a word of `view`: ladder, copies, ... */
/* The part of a step that has this name; 0 when none has. */
uint32_t lesson_part_of(const struct lesson_text *text, enum lesson_step step, const char *name);

/* The script of a step's part: its `lab world` fence, or world.lab.  A fence that names no system
 * and has no `machine` line of its own, or that only changes the system, is the rest of a script:
 * world.lab up to its first line that schedules or runs something stands before it.  A value with
 * `|` is one of several: `pick` chooses.  The caller frees; NULL without memory. */
char *lesson_script(const struct lesson *lesson, enum lesson_step step, uint32_t part,
                    uint32_t pick);
/* The fence, NULL when the part has none; and how many lines of world.lab stand before it. */
const struct block *lesson_script_fence(const struct lesson_text *text, enum lesson_step step,
                                        uint32_t part);
uint32_t lesson_script_before(const struct lesson *lesson, enum lesson_step step, uint32_t part);
/* How much of a script only builds: what is before its first line that schedules or runs. */
size_t lesson_script_built(const char *script);
/* Returns the line "Changed: ..." of an act of STEP_PREDICT or of STEP_VARY, or "". */
const char *lesson_get_departures(struct lesson *lesson, enum lesson_step step, uint32_t part,
                                  enum language language);
/* How many picks differ. */
uint32_t lesson_script_picks(const struct lesson *lesson, enum lesson_step step, uint32_t part);

/* Fills the {metric} places of prose in by a function; unknown ones stay as they are. */
typedef bool lesson_fill(void *user, const char *metric, struct text *to);
void lesson_prose(struct text *to, const char *words, lesson_fill *fill, void *user);
/* The bytes from `from` to before `end` without the marks of **strong** and `code`. */
void lesson_plain(struct text *to, const char *from, const char *end);

/* `outage check`: every rule of a lesson; lines "FILE:LINE:COLUMN: ..." to `report`; how many
 * failed. */
uint32_t lesson_check(const char *folder, unsigned seeds, enum language language,
                      void (*report)(void *user, const char *line), void *user);

#endif
