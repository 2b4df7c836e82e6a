/*
 * Defines a screen: its drawing, its keys, and how it reacts when the world changes. Each mode and
 * each tool defines its own screens. The model receives the table of all screens
 * (lab/main/screens.c) and refers to none directly.
 *
 * An input field on a screen uses the same struct. It has keys but draws nothing.
 */
#ifndef LAB_APP_SCREENS_H
#define LAB_APP_SCREENS_H

#include "lab/app/model/actions.h"

struct canvas;
struct chat_reader;
struct choice_list;

/* What a screen shows. Other screens use these flags to decide where to offer their keys (`on`
 * in struct action). */
enum {
    SHOWS_WORLD = 1 << 0,      /* The whole world. A file opens on this screen. */
    SHOWS_COMPONENTS = 1 << 1, /* Components that call each other. */
    SHOWS_CLOCK = 1 << 2,      /* A running world. */
    SHOWS_DETAIL = 1 << 3,     /* The details of something. Esc goes back. */
    SHOWS_LESSONS = 1 << 4,    /* The list of lessons. */
    SHOWS_WORK = 1 << 5,       /* Any screen except a menu. */
    SHOWS_TAB = 1 << 6,        /* One of the tabs beside home. */
    SHOWS_SAVED_WORK = 1 << 7, /* Work that is stored, so the screen warns if that would fail. */
    /* An always-open field that gets Ctrl-C, and letters typed over an answer. */
    SHOWS_SHELL = 1 << 8,
    SHOWS_PHONE = 1 << 11,      /* It also works from 40x28. */
    SHOWS_EXPERIMENT = 1 << 12, /* Explore, which has its own runs instead of the model's. */
    /* An embedded frame of any size. It has only its own keys and no key line, and a click
     * presses its first key. */
    SHOWS_ALONE = 1 << 9
};

/* What must be recorded while a screen is open. */
enum { RECORDS_WIRE = 1 << 0, RECORDS_ROOM = 1 << 1, RECORDS_REQUESTS = 1 << 2 };

enum back_target { TO_THE_SHELL, TO_HOME, TO_BELOW }; /* Where `q` leads. */

/* The outcome of a line in --plain. */
enum plain_way {
    PLAIN_LINE, /* The caller handles the line. */
    PLAIN_BACK, /* Go back one step. */
    PLAIN_HOME, /* Go to the list of lessons. */
    PLAIN_OVER  /* The user quit, or the input ended. */
};

/* These are called for every screen of the table, open or not.  Each may be NULL. */
struct listener {
    /* The first and the last call, for what the other listeners rely on. */
    void (*load)(struct model *model);
    void (*unload)(struct model *model);
    void (*left)(struct model *model); /* Called when the user returns home. */
    /* Called before that. Returns true to stay and ask a question first. */
    bool (*holds)(struct model *model);
    void (*closed)(struct model *model);      /* The world was closed. */
    void (*released)(struct model *model);    /* The program ends. */
    void (*on_snapshot)(struct model *model); /* A new snapshot was taken. */
    void (*went_back)(struct model *model);
    void (*language)(struct model *model);
    void (*restored)(struct model *model); /* The stored progress was opened. */
    /* For each command: `rejects_command` returns true to refuse it, `intercept_command` returns
     * true if it ran the command instead of the session, and `after_command` is called after the
     * session has run it. */
    bool (*rejects_command)(struct model *model, const char *line);
    bool (*intercept_command)(struct model *model, const char *line);
    void (*after_command)(struct model *model, const char *line);
    /* Called after each key, click, frame and line of --plain. */
    void (*after_update)(struct model *model);
    /* `extract_error` returns true if a pasted text has an error message, and writes a query in
     * either case. `search` shows the results for the text of the model's field. */
    bool (*extract_error)(struct field *query, const char *text);
    void (*search)(struct model *model);
    /* For a clock other than the world's: `moves` returns true if it needs frames,
     * `time` receives the elapsed wall-clock time, and `work` does one slice of
     * work and returns true while more is due. */
    bool (*moves)(const struct model *model);
    void (*time)(struct model *model, uint64_t elapsed_ns);
    bool (*work)(struct model *model);
    /* `ticks` returns true to request a tick every second. `tick` is also called before
     * each key and frame. */
    bool (*ticks)(const struct model *model);
    void (*tick)(struct model *model);
};

#define PANEL_MAX     8
#define MENU_ROWS_MAX 16

/* A command that a digit key runs. */
struct panel_row {
    char words[96];        /* For example, "cut the power". */
    char line[LINE_BYTES]; /* For example, "power-cut redis-1". */
};

struct screen {
    const char *name; /* Other screens open it by this name. */
    size_t bytes;     /* The size of its state (screen_state), or 0 if it has none. */
    unsigned shows;
    enum back_target back;
    /* Esc returns to a list that has this label from whatever was opened there (origin.h). */
    struct words origin_label;
    void (*draw)(const struct model *model, struct canvas *canvas);
    /* Draws only its picture, for the card on home. May be NULL. */
    void (*draw_preview)(const struct model *model, struct canvas *canvas);

    const struct action *keys;                 /* The first row is the suggested next action. */
    const struct action *entry_keys;           /* Keys on other screens that lead to this one. */
    void (*step)(struct model *model, int by); /* Handles Up, Down, PgUp and PgDn. */
    bool (*is_scroll_step)(
        int by); /* Returns true if such a step only scrolls. If NULL, none does. */
    /* Called after a click has selected a row. If NULL, the click presses Enter. */
    void (*row_clicked)(struct model *model);
    /* Called for a click on a SPOT_ITEM. May be NULL. */
    void (*item_clicked)(struct model *model, int32_t item);
    /* Describes its list of choices (choice_list.h), or returns false if it has none now. */
    bool (*choices)(const struct model *model, struct choice_list *list);
    /* Called for a click on the timeline, and at most once per frame during a drag. May be NULL. */
    void (*seek)(struct model *model, uint64_t time_ns);
    /* Lists what the digits do. If it is NULL or lists no rows, they inject faults into the
     * selected component. */
    unsigned (*panel)(const struct model *model, struct panel_row rows[PANEL_MAX]);
    /* Lists the rows of a phone's menu, of which only the label and words are used. If NULL,
     * home's rows are used. */
    unsigned (*list_menu)(const struct model *model, struct action rows[MENU_ROWS_MAX]);
    void (*again)(struct model *model); /* Handles the key 9. If NULL, the run restarts at 0 s. */

    /* Opens the screen. `item` selects what it shows, such as a lesson of the list or a write. */
    void (*open)(struct model *model, uint64_t which);
    /* Opens the screen for a component. Returns false if it cannot show that component. */
    bool (*enters)(struct model *model, const struct part *component);
    /* Handles a click on a component. If NULL, the click selects it. */
    void (*component_clicked)(struct model *model, const struct part *part);
    unsigned (*records)(const struct model *model);
    /* Returns true if it shows variants side by side. */
    bool (*compares_variants)(const struct model *model);
    const struct listener *listener;
    /* Reads a pasted chat (paste_preview.h). A field may have one too. */
    const struct chat_reader *chat;

    /* In --plain, `lines` reads and handles lines until another screen opens, whereas
     * `tell` only prints what the screen shows. */
    enum plain_way (*lines)(struct model *model);
    void (*tell)(const struct model *model, struct text *to);
    /* Describes a screen that is interactive in --plain, for the web page's screen reader. */
    void (*describe)(const struct model *model, struct text *to);

    /* The remaining members apply only to fields. */
    enum { FIELD_ON_SCREEN, FIELD_IN_ANSWER_LINE, FIELD_IN_PROMPT, FIELD_WITHOUT_TEXT } stands;
    const char *label[LANGUAGES]; /* Shown in the prompt. If NULL, the prompt is `:`. */
    struct field *(*field)(struct model *model); /* If NULL, the model's field is used. */
    /* Handles a key that has no action. If NULL, the key goes into the field. */
    void (*type)(struct model *model, struct field *field, const struct key *key);
    /* Takes the field's text at the end of a pasted line. If NULL, a newline becomes a space. */
    void (*line_pasted)(struct model *model);
    /* Opens the screen's text field with a letter that is not one of its keys. May be NULL. */
    void (*start_typing)(struct model *model, const struct key *key);
};

/* Returns the screen's state, which starts zeroed and lives as long as the model. The screen
 * must be in the table. */
void *screen_state(const struct model *model, const struct screen *screen);
/* Returns NULL if the table has no such screen. */
const struct screen *screen_named(const struct model *model, const char *name);
const struct screen *screen_that_shows(const struct model *model, unsigned flags);
void screen_enter(struct model *model, const char *name, uint64_t item);
bool screen_records(const struct model *model, unsigned flags); /* Refers to the open screen. */

/* Returns the table's next listener, or NULL at the end. Start with *index = 0. */
const struct listener *listener_next(const struct model *model, unsigned *index);
/* Calls this function on every listener that has it. */
#define NOTIFY_LISTENERS(model, function, ...)                                                     \
    do {                                                                                           \
        const struct listener *to;                                                                 \
        for (unsigned next = 0; (to = listener_next(model, &next)) != NULL;)                       \
            if (to->function)                                                                      \
                to->function(__VA_ARGS__);                                                         \
    } while (0)

/* Returns at + by, clamped to 0..last. */
uint32_t step_within(uint32_t at, int by, uint32_t last);
void scroll_step(struct model *model, int by);
void screen_step(struct model *model, int by); /* Calls the open screen's `step`. */

#endif
