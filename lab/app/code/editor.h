/*
 * The keyboard route editor, used in Fix and in the inspector. Every edit runs as commands of the
 * lab's language, so the editor keeps no text of its own and reads the route from its host's world.
 */
#ifndef LAB_APP_CODE_EDITOR_H
#define LAB_APP_CODE_EDITOR_H

#include "lab/app/model/screens.h"

enum code_mode { CODE_BROWSING, CODE_MOVING, CODE_REPLACING, CODE_ADDING, CODE_BREAKING };

/* The state of the route editor. */
struct code_editor {
    const struct code_host *host;
    uint32_t process; /* Only its routes are offered.  With 0, all routes that run are. */
    uint32_t route;   /* An index among those routes. */
    enum code_mode mode;
    uint32_t line;           /* The selected line, from 0. */
    uint32_t cursor;         /* The new position of the line being moved, or the selected choice. */
    bool expanded_shorthand; /* The open edit has turned `calls=` into a route, which cancelling
                                undoes. */
    char last_edit[LINE_BYTES]; /* The model's `last_command` after the latest edit by keys. */
};

struct code_editor *code_editor_of(const struct model *model);

struct plan;
struct route_definition;

struct code_host {
    const struct world *(*world)(const struct model *model);
    /* Runs the commands of an edit.  If it returns false, the model's message says why. */
    bool (*apply)(struct model *model, const struct plan *plan);
    void (*undo)(struct model *model);
    bool reruns;        /* An edit runs the scenario again from 0 s. */
    bool has_no_faults; /* The host pauses the requests itself, so `break` is not offered. */
};

/* The host's screen lists these first, and no keys of its own unless the mode is CODE_BROWSING. */
extern const struct action code_keys[];
extern const struct action code_browsing_keys[]; /* Only those that change nothing. */
void code_editor_step(struct model *model, int by);
void code_editor_click(struct model *model); /* The screen's `row_clicked`. */

/* What is being edited. */
struct code_subject {
    const struct world *world;
    ref definition_ref; /* 0 if there is nothing to show. */
    const struct route_definition *definition;
    uint32_t index, route_count, line;
};
struct code_subject code_subject_of(const struct world *world, const struct code_editor *editor);
struct code_subject code_subject(const struct model *model);

/* Checks the route with its selected line moved to `new_index`, and fills in that definition. */
bool code_preview_move(const struct code_subject *subject, uint32_t new_index,
                       struct route_definition *moved);
/* Fills in what Enter would run now, which may be nothing. */
void code_editor_build_plan(const struct model *model, struct plan *plan);

/* Returns the model's last command if it edited or broke a route, and otherwise "". */
const char *code_editor_last_edit(const struct model *model);

/* --- choices.c -------------------------------------------------------------------------------- */

#define CODE_CHOICES 5

struct code_choices {
    uint32_t count;
    struct code_choice {
        const char *label[LANGUAGES];
        /* Each ends with a newline. If there are none, the user types the line. */
        char commands[640];
    } items[CODE_CHOICES];
};
/* Lists what `e`, `a` or `f` offers on the selected line. */
void code_choices_build(struct code_choices *choices, const struct code_subject *subject,
                        enum code_mode mode);
/* Appends the command that replaces the selected line with this text, or adds it below. */
void code_append_edit(struct text *to, const struct code_subject *subject, enum code_mode mode,
                      const char *text);
/* Appends the selector of a line, after a space. */
void code_append_selector(struct text *to, const struct code_subject *subject, uint32_t line);
const char *code_route_name(const struct code_subject *subject);

#endif
