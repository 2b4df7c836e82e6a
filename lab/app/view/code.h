/* The code view: routes as numbered lines with their brackets, and the requests on each line. */
#ifndef LAB_APP_VIEW_CODE_H
#define LAB_APP_VIEW_CODE_H

#include "lab/app/code/editor.h"
#include "lab/app/view/frame_context.h"
#include "lab/tui/ui/controls.h"

#define CODE_INDENT_COLUMNS 2 /* Of the continuation of a wrapped line. */

/* A box with one or more routes below each other.  Compared cases share their equal lines. */
struct code_box {
    unsigned sides;
    bool unnumbered;            /* The rows have no line numbers. */
    bool omits_means;           /* The rows have no mean times. */
    int count, first, selected; /* `first` is the top row, and `selected` is a row + 1, or 0. */
    struct code_row {
        const struct code_listing *listing;
        const struct code_line *lines[STAGE_SIDES]; /* Both are NULL in a route's heading. */
        int number;
        int from, bytes; /* The part of a wrapped line that this row shows; else both are 0. */
    } rows[CODE_LISTINGS * (2 * CODE_LINES + 1)];
    const char *footer; /* At the bottom left. */
    /* At the bottom right, or below each case's column.  The first text that fits is shown. */
    const char *legends[STAGE_SIDES][CODE_FACTS + 1];
};

/* Returns NULL for a route's heading. */
static inline const struct code_line *code_row_line(const struct code_row *row)
{
    return row->lines[0] ? row->lines[0] : row->lines[1];
}

/* Returns NULL if no such route runs. */
const struct code_listing *code_listing_named(const struct look *look, const char *name);
/* Appends a route.  `other` is the same route in the second case; either may be NULL. */
void code_box_add(struct code_box *box, const struct code_listing *listing,
                  const struct code_listing *other);
/* Continues the lines that are too long for a box of this width in further rows. */
void code_box_wrap(struct code_box *box, int columns);
/* The same for lines of at most `width` columns. */
void code_box_wrap_at(struct code_box *box, int width);
/* The width at which no line is cut and each case has `request_columns` for its requests. */
int code_box_columns(const struct code_box *box, int request_columns);
void code_box_draw(struct stage *stage, struct canvas *canvas, struct rect area,
                   const struct code_box *box);

/* Returns the name that a lesson's `label TABLE.value` gives the command's column, or NULL. Code
 * that has such a name is shown as commands, as in the stepper. `label` may be NULL. */
const char *code_column_name(const struct model *model,
                             const char *(*label)(const struct model *, const char *),
                             const struct route_command *command);

/* "shop: issue" */
const char *code_title(struct stage *stage, const struct code_listing *listing);
/* The processes that are down and the requests that wait for a thread, or "". */
const char *code_footer(struct stage *stage, const struct code_box *box);

/* Names a line's anomalies, where `number` is the count as shown: "100 → 0 lost updates". */
const char *code_anomaly_text(struct stage *stage, const struct code_line *line, int64_t count,
                              const char *number);
/* Whether a row counts duplicate events, and a later one of the `visible` rows has the same count
 * of duplicates.  If the first count has no room for its noun, the second one is enough. */
bool code_consumer_repeats(const struct code_box *box, int index, unsigned side, int visible);
/* "↓ 3 more", or the lines above if there are none `below`. */
const char *code_hidden_lines(struct stage *stage, const struct code_box *box, int below);
/* Writes on a border between two columns, as far left or right as it can.  Returns its far end. */
int code_border_label(struct canvas *canvas, int row, int from, int to, bool right,
                      enum style style, const char *text);
/* Draws the rule that starts another route, on a row inside a box. */
void code_heading_draw(struct stage *stage, struct canvas *canvas, struct rect line,
                       const struct code_listing *listing);

/* --- Without requests (code_listing.c) ----------------------------------------------------------
 */

/* These are the form for Guess if `stage->open` is set, and otherwise the one for Fix. */
int code_still_columns(const struct stage *stage, const struct code_box *box);
void code_still_wrap(const struct stage *stage, struct code_box *box, int columns);
void code_still_draw(struct stage *stage, struct canvas *canvas, struct rect area,
                     const struct code_box *box);
/* Whether the line is new, or has moved, since `stage->baseline`. */
bool code_row_is_changed(const struct stage *stage, const struct code_row *row);
/* Rewrites a listing that `is_synchronized_method` as its author would have written it, which does
 * not show whether the unlock or the commit comes first. */
void code_listing_as_method(struct code_listing *method, const struct code_listing *listing);

/* --- The editor (code_editor.c) --------------------------------------------------------------- */

/* Draws the lines in a card with the instructions and buttons, as Fix does. */
void code_editor_card_draw(struct stage *stage, struct canvas *canvas, struct rect area);
/* Draws the code view of a running system, and the instructions if `editable`. */
void code_editor_live_draw(struct stage *stage, struct canvas *canvas, struct rect area,
                           bool editable);
/* Draws a line's number (unless it is 0) and brackets, and returns the column of its text. */
int code_margin_draw(struct canvas *canvas, int row, int column, int number, int lanes,
                     const struct code_line *line);

#endif
