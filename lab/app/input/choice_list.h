/*
 * The one list from which a user chooses: a guess, a fix, a question for a meeting, a set of
 * changes. A screen keeps the selection and describes its rows, and the list does the rest.
 *
 *                 One choice                        Checkboxes (the list has `toggle`)
 *     ↑ ↓         select a row                      select a row
 *     1-9         select a row                      select a row and toggle it
 *     Space       is left to the screen             toggles the selected row
 *     Enter       confirms the selected row         confirms, and never toggles
 *     a click     selects (see `click_confirms`)    selects a row and toggles it
 *
 * If no row is selected, an arrow or Enter selects the first one, so a single key never answers a
 * question. Home, End, PgUp, PgDn, j and k also select. Esc is left to the screen.
 *
 * A screen or a field needs three things:
 *
 *     static bool get_fixes(const struct model *model, struct choice_list *list)
 *     {
 *         *list = (struct choice_list){.count = 3, .selected = state_of(model)->fix,
 *                                      .describe = describe_fix, .select = select_fix,
 *                                      .confirm = run_fix};
 *         return is_choosing(model);
 *     }
 *
 * 1. `.choices = get_fixes` in its struct screen;
 * 2. `{.also = choice_list_keys}` in its keys. An earlier row for the same key takes precedence;
 * 3. a call of choice_list_draw() or question_box_draw(), both in lab/app/view. A table that draws
 *    the rows itself marks each one with choice_list_make_spot() instead.
 */
#ifndef LAB_APP_INPUT_CHOICE_LIST_H
#define LAB_APP_INPUT_CHOICE_LIST_H

#include "lab/app/model/screens.h"
#include "lab/tui/canvas/canvas.h"

#define CHOICE_NONE     (-1)
#define CHOICE_ROWS_MAX 64

/* All texts may carry styles, and all but the label may stay empty. */
struct choice_row {
    char mark[32];   /* It precedes the label, such as a "✓" for a passed test. */
    char label[800]; /* It wraps. */
    char tag[160];   /* It is at the right end, such as a price. */
    char note[1600]; /* It is muted, below the label, and wraps. */
    bool is_checked;
};

struct choice_list {
    int count;    /* From 1 to CHOICE_ROWS_MAX. */
    int selected; /* An index, or CHOICE_NONE. */

    /* Fills a zeroed row. It is needed only for drawing. */
    void (*describe)(const struct model *model, int index, struct choice_row *row);
    /* Stores the selection. It is called only for an existing row that is not selected yet. */
    void (*select)(struct model *model, int index);
    /* If it is set, the rows are checkboxes. */
    void (*toggle)(struct model *model, int index);
    /* If it is NULL, Enter is left to the screen. */
    void (*confirm)(struct model *model);

    bool click_confirms; /* A click or a tap on a row also confirms it. */
    bool has_baseline;   /* The first row, such as "Do nothing", has no digit. */
    bool hides_digits;   /* The digits still work. */

    /* These are in the model's language, and each may be NULL. */
    const char *heading, *tag_heading;
    const char *select_label, *toggle_label, *confirm_label; /* They replace the keys' labels. */
};

/* These keys exist while the open screen or field has a list. The key line shows the arrows, and
 * Space for checkboxes. Enter is only in the help, because it is the screen's main button. */
extern const struct action choice_list_keys[];

/* Returns false if the open screen or field has no list now. */
bool choice_list_find(const struct model *model, struct choice_list *list);
/* Moves the selection as the arrows do. */
void choice_list_step(struct model *model, int by);

struct spot choice_list_make_spot(int index);
/* A click on this target only selects the row, which is how a phone turns to another page. */
struct spot choice_list_make_page_spot(int index);
/* Handles a click on either kind of target. */
void choice_list_click(struct model *model, struct spot spot);

#endif
