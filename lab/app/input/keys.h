/*
 * Key bindings that several screens share. A screen's table includes a set with {.also =
 * clock_keys}.
 */
#ifndef LAB_APP_KEYS_H
#define LAB_APP_KEYS_H

#include "lab/app/model/screens.h"

/* Space, < >, ← →, + -, `.`, `v` and `R`.  A screen that needs the arrows lists its rows first. */
extern const struct action clock_keys[];
extern const struct action tab_keys[]; /* Tab and Shift-Tab select a component, as a click does. */
extern const struct action twins_keys[];         /* `A`, `B` and `'` show one variant. */
extern const struct action both_variants_keys[]; /* Esc, while only one variant is shown. */
extern const struct action panel_keys[];    /* The digits run the rows of the screen's `panel`. */
extern const struct action home_tab_keys[]; /* s, c, d, g and Esc, for a screen with home_header. */

extern const struct action page_keys[];   /* PgUp, PgDn, Home, End */
extern const struct action escape_keys[]; /* Returns to the screen below. */
/* Up, Down, the pages, Home and End as one entry of the key line: "↑↓ select" or "↑↓ scroll". */
extern const struct action select_keys[], scroll_keys[];
/* Language, search, prompt, help and quit. Every screen gets them after its own. */
extern const struct action global_keys[];
/* These come after a field's own keys. */
extern const struct action keys_of_any_field[];

void keys_play(struct model *model);
void keys_seek(struct model *model, uint64_t time_ns); /* It stops at the end of the run so far. */
void keys_restart(struct model *model);
void keys_slow(struct model *model);
void keys_open_selected(struct model *model); /* Opens the screen of the selected component. */
void keys_help(struct model *model);
void keys_language(struct model *model); /* Switches to the other language and remembers it. */
void keys_home(struct model *model);  /* Goes home, unless a screen has to ask something first. */
void keys_leave(struct model *model); /* Does the same, but goes on to the screen's origin. */
void keys_quit(struct model *model);
void keys_leave_field(struct model *model);
bool keys_can_go_back(const struct model *model);

/* Opens the prompt with a command that only B will get. */
void twins_open(struct model *model, const char *change);
void twins_toggle(struct model *model); /* Starts a comparison, or asks which variant to keep. */

#endif
