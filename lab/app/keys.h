/*
 * Keys that several screens have.  A screen's table takes a set in with {.also = clock_keys}.
 */
#ifndef LAB_APP_KEYS_H
#define LAB_APP_KEYS_H

#include "lab/app/screens.h"

extern const struct action speed_keys[];  /* faster, slower, start over */
extern const struct action play_keys[];   /* the same, run and pause */
extern const struct action back_keys[];   /* five seconds back */
extern const struct action seek_keys[];   /* on to the next event */
extern const struct action mark_keys[];   /* from mark to mark */
extern const struct action clock_keys[];  /* all these */
extern const struct action panel_keys[];  /* digits */
extern const struct action twins_keys[];  /* one of them alone */
extern const struct action fault_keys[];  /* the same, and slow motion through a fault */
extern const struct action fork_keys[];   /* a second world */
extern const struct action cursor_keys[]; /* the cursor of time */
extern const struct action tab_keys[];    /* the next part */
extern const struct action prompt_keys[]; /* any command */
extern const struct action list_keys[];   /* Up and Down */
extern const struct action page_keys[];   /* PgUp, PgDn, Home, End */
extern const struct action escape_keys[]; /* back to the screen below */
/* Up, Down, the pages, Home and End as one entry of the key line: "↑↓ select" or "↑↓ scroll". */
extern const struct action select_keys[], scroll_keys[];
/* Language, search, prompt, help and quit. A screen with SHOWS_NEW_LOOK gets them after its own. */
extern const struct action global_keys[];
/* They come after all others. */
extern const struct action keys_of_any_screen[], keys_of_any_field[];

void screen_step(struct model *model, int by); /* `step` of the open screen */
void keys_play(struct model *model);
void keys_back(struct model *model);
void keys_slow(struct model *model);
void keys_inside(struct model *model); /* opens the screen of the selected part */
void keys_help(struct model *model);
void keys_language(struct model *model); /* the other one, which is kept */
void keys_home(struct model *model);     /* unless a screen has to ask something first */
void keys_quit(struct model *model);
void keys_leave_field(struct model *model);
bool keys_can_go_back(const struct model *model);
const char *keys_play_words(const struct model *model, uint32_t scroll_most);
const char *keys_fork_words(const struct model *model, uint32_t scroll_most);

extern const struct screen time_field; /* nothing is typed: the cursor goes over what was run */
#define FIELD_TIME (&time_field)

#endif
