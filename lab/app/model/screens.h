/*
 * What a screen is: its drawing, its keys, and what it does when the world changes.  Each folder of
 * lab/screens has its own; the model gets the table of all (lab/screens.c), and names none.
 *
 * A field that is open on a screen is described the same way: it has keys, but draws nothing.
 */
#ifndef LAB_APP_SCREENS_H
#define LAB_APP_SCREENS_H

#include "lab/app/model/actions.h"

struct canvas;
struct chat_reader;

/* What a screen shows.  Other screens offer their keys by it (`on` of struct action). */
enum {
    SHOWS_WORLD = 1 << 0,   /* the whole world: a file opens here */
    SHOWS_PARTS = 1 << 1,   /* parts that call each other */
    SHOWS_CLOCK = 1 << 2,   /* a world that runs */
    SHOWS_DETAIL = 1 << 3,  /* the inside of something; Esc leads back */
    SHOWS_LESSONS = 1 << 4, /* the list of lessons */
    SHOWS_WORK = 1 << 5,    /* anything but a menu */
    SHOWS_SHELL = 1 << 8,   /* a field that is always open: letters over an answer go into it, and
                               Ctrl-C is its key */
    SHOWS_PHONE = 1 << 11,  /* It also works from 40x28. */
    SHOWS_EXPERIMENT = 1 << 12, /* Explore, which has its own runs instead of the model's. */
    SHOWS_ALONE = 1 << 9 /* in a frame of any size: only its own keys, and no key line; a click is
                            its first key */
};

/* What a screen needs to be recorded while it is open. */
enum { RECORDS_WIRE = 1 << 0, RECORDS_ROOM = 1 << 1, RECORDS_REQUESTS = 1 << 2 };

enum way_back { TO_THE_SHELL, TO_HOME, TO_BELOW }; /* where `q` leads */

/* What a line of --plain led to. */
enum plain_way {
    PLAIN_LINE, /* the caller reads it */
    PLAIN_BACK, /* a step back */
    PLAIN_HOME, /* to the list of lessons */
    PLAIN_OVER  /* quit, or the end of the input */
};

/* These are called for every screen of the table, open or not.  Each may be NULL. */
struct listener {
    void (*left)(struct model *model);     /* on the way home */
    bool (*holds)(struct model *model);    /* before that: true, it asks something first */
    void (*closed)(struct model *model);   /* the world is closed */
    void (*released)(struct model *model); /* The program ends. */
    void (*looked)(struct model *model);   /* the figures were taken anew */
    void (*went_back)(struct model *model);
    void (*language)(struct model *model);
    void (*restored)(struct model *model); /* The stored progress was opened. */
    /* A command: true refuses it for now; true carries it out in place of the session; it was. */
    bool (*guards)(struct model *model, const char *line);
    bool (*takes)(struct model *model, const char *line);
    void (*did)(struct model *model, const char *line);
    /* A clock besides the world's: it wants frames; wall time went by; one slice of work, true
     * while more is due. */
    bool (*moves)(const struct model *model);
    void (*time)(struct model *model, uint64_t elapsed_ns);
    bool (*work)(struct model *model);
    /* It wants a tick each second; the tick, which also comes before each key and frame. */
    bool (*ticks)(const struct model *model);
    void (*tick)(struct model *model);
};

#define PANEL_MAX     8
#define MENU_ROWS_MAX 16

/* A command that a digit stands for. */
struct panel_row {
    char words[96];        /* "cut the power" */
    char line[LINE_BYTES]; /* "power-cut redis-1" */
};

struct screen {
    const char *name; /* other screens open it by this name */
    size_t bytes;     /* of what its folder keeps (screen_state); 0: nothing */
    unsigned shows;
    enum way_back back;
    void (*draw)(const struct model *model, struct canvas *canvas);

    const struct action *keys;                 /* the first row is what is meant to be done next */
    const struct action *offers;               /* keys on other screens that lead here */
    void (*step)(struct model *model, int by); /* what Up, Down, PgUp and PgDn move */
    bool (*scrolls)(int by);                   /* such a step only scrolls; NULL: none does */
    /* Called after a click has selected a row. NULL: the click presses Enter. */
    void (*row_clicked)(struct model *model);
    /* Called for a click on a SPOT_ITEM. May be NULL. */
    void (*item_clicked)(struct model *model, int32_t item);
    /* Called for a click on the timeline, and at most once per frame during a drag. May be NULL. */
    void (*seek)(struct model *model, uint64_t time_ns);
    /* What the digits do; NULL or no row: the faults of the selected part. */
    unsigned (*panel)(const struct model *model, struct panel_row rows[PANEL_MAX]);
    /* The rows of a phone's menu, of which only the label and words count. NULL: those of home. */
    unsigned (*list_menu)(const struct model *model, struct action rows[MENU_ROWS_MAX]);
    void (*again)(struct model *model); /* the key 9; NULL: back to 0 s */

    /* Opens it; `which` counts what it can show: a lesson of the list, a write. */
    void (*open)(struct model *model, uint64_t which);
    bool (*enters)(struct model *model, const struct part *part); /* false: not for this part */
    void (*clicks)(struct model *model, const struct part *part); /* NULL: it is chosen */
    unsigned (*records)(const struct model *model);
    bool (*compares)(const struct model *model); /* it shows twins side by side */
    const struct listener *listener;
    const struct chat_reader *chat; /* reads a pasted chat (paste_preview.h); also of a field */

    /* In --plain: asks and answers until another screen is open; or only prints what it shows. */
    enum plain_way (*lines)(struct model *model);
    void (*tell)(const struct model *model, struct text *to);
    /* What the page's screen reader gets of a screen that is a dialogue in --plain. */
    void (*describe)(const struct model *model, struct text *to);

    /* Of a field. */
    enum { FIELD_ON_SCREEN, FIELD_IN_ANSWER_LINE, FIELD_IN_PROMPT, FIELD_WITHOUT_TEXT } stands;
    const char *label[LANGUAGES];                /* in the prompt; NULL: it is the `:` */
    struct field *(*field)(struct model *model); /* NULL: the model's */
    /* A key that is no action; NULL: it goes into the field. */
    void (*type)(struct model *model, struct field *field, const struct key *key);
};

/* What it keeps: zeroed at the start, there as long as the model.  It is in the table. */
void *screen_state(const struct model *model, const struct screen *screen);
/* NULL: the table has none. */
const struct screen *screen_named(const struct model *model, const char *name);
const struct screen *screen_that_shows(const struct model *model, unsigned shows);
void screen_enter(struct model *model, const char *name, uint64_t which);
bool screen_records(const struct model *model, unsigned what); /* the open one */

/* The next listener of the table, from *at on (0 at first); NULL at the end. */
const struct listener *listener_next(const struct model *model, unsigned *at);
/* Calls this function of all that have it. */
#define TELL_LISTENERS(model, function, ...)                                                       \
    do {                                                                                           \
        const struct listener *to;                                                                 \
        for (unsigned next = 0; (to = listener_next(model, &next)) != NULL;)                       \
            if (to->function)                                                                      \
                to->function(__VA_ARGS__);                                                         \
    } while (0)

/* So many rows further, within 0..last. */
uint32_t step_within(uint32_t at, int by, uint32_t last);
void scroll_step(struct model *model, int by);
void screen_step(struct model *model, int by); /* `step` of the open screen */

#endif
