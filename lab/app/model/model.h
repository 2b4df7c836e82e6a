/*
 * The program's state: which screen is open, the world behind it, the lesson, what is being typed.
 *
 * update.h changes it, lab/app/view draws it.  No terminal, no clock of the wall, no drawing here.
 */
#ifndef LAB_APP_MODEL_H
#define LAB_APP_MODEL_H

#include "lab/app/model/field.h"
#include "lab/app/model/state.h"
#include "lab/output/report/differ.h"
#include "lab/session/session.h"
#include "lab/session/guess.h"
#include "lab/session/pace.h"
#include "lab/progress/progress.h"
#include "lab/session/snapshot/look.h"
#include "lab/base/words/words.h"

struct screen; /* or a field that is open on one: screens.h */
struct guide;
#define FIELD_NONE NULL

enum overlay {
    OVERLAY_NONE,
    OVERLAY_HELP,
    OVERLAY_ANSWER,
    OVERLAY_CHAT,
    OVERLAY_MENU /* the keys of the screen as buttons, for a phone */
};

#define SPEED_SLOWEST     0 /* x0.01 */
#define SPEED_ONE         6 /* x1 in the table of speeds */
#define NEWS_KEPT         128
#define ANSWER_BYTES      8192
#define LINE_BYTES        FIELD_BYTES
#define KEYS_AHEAD        64
#define SCREENS_BELOW_MAX 8
#define DRAWS_PER_SECOND  4 /* numbers change so often */
#define BEATS_PER_SECOND  8

/* Something that a person would look up for. */
struct news {
    uint64_t time_ns;
    char who[NAME_BYTES], whom[NAME_BYTES]; /* whom: the name in its words, "" none */
    uint64_t number;     /* the record's second: the keys that a store starts with */
    uint16_t what;       /* enum trace_id */
    int variant;         /* -1: there was one world */
    bool typed;          /* a line did it at once */
    char did[48];        /* the command that did it, "" none */
    uint8_t settings_at; /* Where the command's KEY=VALUE words start in `did`; 0 if it has none. */
    char verb[24];       /* The first word of that command. */
    bool injects_fault;  /* That command begins a fault, unlike `burn app-1 0%`. */
};

/* What is gone through in slow motion, after which the speed is x1 again (slow.h). */
enum slow {
    SLOW_NOTHING,
    SLOW_BY_HAND, /* news that came while the speed was below x1 */
    SLOW_FAULT,   /* a fault, from one second before it */
    SLOW_PACE     /* the speeds that a lesson gives */
};

/* The clock of the world and how it is driven. */
struct drive {
    bool playing;
    bool rushing;         /* as fast as it goes, to goal_ns */
    bool resumes;         /* It plays on when the rush is over. */
    bool seeking;         /* event by event, to the next news */
    bool found;           /* the news came */
    uint32_t sought;      /* events that were gone through for it */
    bool failed;          /* a line of the file did */
    bool typing;          /* a line is being carried out */
    int speed;            /* of the table of speeds */
    struct pace pace;     /* of the part that is watched */
    uint64_t thousandths; /* its speed now; 0: that of the table */
    uint64_t goal_ns;
    uint64_t pause_ns; /* The clock pauses here once, and can be resumed. TIME_NEVER means never. */
    uint64_t halt_ns;  /* an open question stops the clock here; TIME_NEVER none */
    enum slow slow;
    uint64_t slow_at_ns;    /* the fault, or the news */
    unsigned beat;          /* what travels on the screen moves with it */
    uint64_t since_beat_ns; /* of the wall's clock */
    uint64_t since_look_ns; /* the same */
    uint64_t looked_ns;     /* where the world stood at the last look */
    uint64_t reached;       /* the speed since the look before, in thousandths; 0 not known */
};

/* Variants: their figures and charts, and which of the two is looked at alone. */
struct twins {
    bool forked;
    unsigned large; /* 0 both, 1 A, 2 B */
    struct look looks[VARIANTS_MAX];
    char change[2][LINE_BYTES];  /* what was done to one alone */
    char differs[2][LINE_BYTES]; /* "appendonly yes, kill cache" */
    uint32_t changes[2];         /* so many things */
};

/* Long work that is under way (task.h). */
struct busy {
    const struct long_task *task; /* NULL: none is */
    void *state;
    struct key ahead[KEYS_AHEAD]; /* typed meanwhile, for what comes after it */
    uint32_t ahead_count;
};

struct model {
    enum language language;
    bool mouse;          /* the terminal reports it */
    bool slices;         /* a loop calls update_work: long work need not be done at once */
    bool reduces_motion; /* The dots on the wires stand still. */
    int rows, columns;
    const struct screen *const *screens; /* the table: home is the first, NULL ends it */
    const struct guide *guide;           /* NULL: no lesson is open */
    const struct screen *screen;
    const struct screen *below[SCREENS_BELOW_MAX]; /* screens to come back to */
    uint32_t depth;
    const struct screen *asking; /* a field that is open, or FIELD_NONE */
    enum overlay overlay;
    uint32_t scroll;      /* of help, answers, parts */
    uint32_t scroll_most; /* how far it goes: the last rendering says it */
    int chart_shift;      /* The live panel shows the chart that is this far after its default. */
    bool quit, redraw, clear; /* clear: send everything again */

    struct session *session; /* NULL: no world */
    char file[LINE_BYTES];
    char *script; /* its text */
    struct drive drive;
    struct busy busy;
    struct look look;
    struct twins twins;
    struct news news[NEWS_KEPT];
    uint32_t news_count;
    char selected[NAME_BYTES]; /* part */
    bool hides_script_lines;   /* The user never sees a design as a file with line numbers. */
    uint32_t row;              /* of a part's parameters */

    struct field field;
    char last_command[LINE_BYTES];
    char trouble[LINE_BYTES]; /* of the file of progress: said until a key was pressed after it */
    char message[LINE_BYTES]; /* an error or a short answer */
    char stale[LINE_BYTES];   /* why a saved lesson is shown as it was: until it can be read */
    uint32_t
        wrong; /* where the error stands in the prompt's line, in characters from 1; 0 nowhere */
    char answer[ANSWER_BYTES];
    uint64_t life_write;

    struct progress *progress; /* the program's; NULL: nothing is kept */
    uint64_t (*wall_ms)(void); /* its clock */
    uint64_t (*wall_ns)(void); /* what work takes is measured by; NULL: it is not */
    /* Called with what the world answers an app outside; NULL: no port can be opened here. */
    void (*hear)(void *user, const struct external_app_output *output);
    bool ports_open; /* for apps outside: the wall's clock moves the world */
    void (*stop_serving)(void *user);
    void (*draw)(void *user); /* draws the screen during long work; may be NULL */
    /* Gets each answer whole, as it comes; the world then keeps no charts and no news. */
    void (*say)(void *user, int variant, const char *words);
    void *host;             /* the first argument of these four */
    struct keeper *keepers; /* The states of screens and jobs (state.h). */
};

void model_set_language(struct model *model, enum language language);

/* Screens: one above the other. */
void model_show(struct model *model, const struct screen *screen);
void model_show_first(struct model *model, const struct screen *screen); /* only home is below it */
const struct screen *model_place(const struct model *model); /* the open field, or the screen */
bool model_asks_line(const struct model *model); /* a field is open in the row before the keys */

bool drive_moving(const struct drive *drive); /* frames are wanted */
struct world *model_world(const struct model *model);
const char *model_say(const struct model *model, const struct words *word);
void model_tell(struct model *model, const char *format, ...) __attribute__((format(printf, 2, 3)));

#endif
