/*
 * The code view, which shows routes as numbered lines with transaction and lock brackets, and the
 * requests at each line.
 */
#ifndef LAB_APP_VIEW_CODE_H
#define LAB_APP_VIEW_CODE_H

#include "lab/app/code/editor.h"
#include "lab/app/view/frame_context.h"
#include "lab/tui/ui/controls.h"

#define CODE_INDENT_COLUMNS 2 /* The indentation of a wrapped line's continuation. */

/* A box that lists one or more routes. When two cases are compared, identical lines share a row. */
struct code_box {
    unsigned sides;
    bool unnumbered;  /* The rows have no line numbers. */
    bool omits_means; /* The rows have no mean times. */
    /* `first` is the top visible row. `selected` is the selected row + 1, or 0 for no selection. */
    int count, first, selected;
    struct code_row {
        const struct code_listing *listing;
        const struct code_line
            *lines[FRAME_CONTEXT_SIDES]; /* Both are NULL in a route's heading. */
        int number;
        /* The byte range of a wrapped line that this row shows. Both are 0 if the line is not
         * wrapped. */
        int from, bytes;
    } rows[CODE_LISTINGS * (2 * CODE_LINES + 1)];
    const char *footer; /* At the bottom left. */
    /* At the bottom right, or below each case's column.  The first text that fits is shown. */
    const char *legends[FRAME_CONTEXT_SIDES][CODE_FACTS + 1];
};

/* Returns NULL for a route's heading. */
static inline const struct code_line *code_row_line(const struct code_row *row)
{
    return row->lines[0] ? row->lines[0] : row->lines[1];
}

/* Returns NULL if no running route has this name. */
const struct code_listing *code_listing_named(const struct look *snapshot, const char *name);
/* Appends a route.  `other` is the same route in the second case; either may be NULL. */
void code_box_add(struct code_box *box, const struct code_listing *listing,
                  const struct code_listing *other);
/* Wraps the lines that are too long for a box of this width into additional rows. */
void code_box_wrap(struct code_box *box, int columns);
/* Wraps the lines so that their text is at most `width` columns wide. */
void code_box_wrap_at(struct code_box *box, int width);
/* Returns the box width at which no line is truncated and each case has `request_columns` for
 * its requests. */
int code_box_columns(const struct code_box *box, int request_columns);
void code_box_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                   const struct code_box *box);

/* Returns the name that a lesson's `label TABLE.value` gives the command's column, or NULL. Code
 * that has such a name is shown as commands, as in the stepper. `label` may be NULL. */
const char *code_column_name(const struct model *model,
                             const char *(*label)(const struct model *, const char *),
                             const struct route_command *command);

/* Returns the title of a listing, such as "shop: issue". */
const char *code_title(struct frame_context *frame, const struct code_listing *listing);
/* Returns the footer text, which lists the processes that are down or counts the requests
 * waiting for a thread. Returns "" if there are none. */
const char *code_footer(struct frame_context *frame, const struct code_box *box);

/* Describes a line's anomalies, as in "100 → 0 lost updates". `number` is the formatted count. */
const char *code_anomaly_text(struct frame_context *frame, const struct code_line *line,
                              int64_t count, const char *number);
/* Returns whether the row counts duplicate events and a later row among the `visible` rows has
 * the same number of duplicate rows. In that case, the first count can be omitted if its noun
 * does not fit. */
bool code_is_count_repeated(const struct code_box *box, int index, unsigned side, int visible);
/* Returns a scroll hint such as "↓ 3 more". It counts the lines above if there are none `below`. */
const char *code_hidden_lines(struct frame_context *frame, const struct code_box *box, int below);
/* Draws a label on a border between columns `from` and `to`, aligned left or right. Returns the
 * column at which the remaining free space begins or ends. */
int code_border_label(struct canvas *canvas, int row, int from, int to, bool right,
                      enum style style, const char *text);
/* Draws the rule that starts another route, on a row inside a box. */
void code_heading_draw(struct frame_context *frame, struct canvas *canvas, struct rect line,
                       const struct code_listing *listing);

/* --- Static listings, without requests (code_listing.c) --------------------------------------- */

/* These functions use the layout of the Guess step if `frame->open` is set, and the layout of
 * the Fix step otherwise. */
int code_static_columns(const struct frame_context *frame, const struct code_box *box);
void code_static_wrap(const struct frame_context *frame, struct code_box *box, int columns);
void code_static_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                      const struct code_box *box);
/* Returns whether the line is new, or has moved, since `frame->baseline`. */
bool code_row_is_changed(const struct frame_context *frame, const struct code_row *row);
/* Rewrites a listing that has `is_synchronized_method` set as a Java method. This form does not
 * reveal whether the unlock or the commit comes first. */
void code_listing_as_method(struct code_listing *method, const struct code_listing *listing);

/* --- The editor (code_editor.c) --------------------------------------------------------------- */

/* Draws the lines in a card with the instructions and buttons, as Fix does. */
void code_editor_card_draw(struct frame_context *frame, struct canvas *canvas, struct rect area);
/* Draws the code view of a running system, and the instructions if `editable`. */
void code_editor_live_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                           bool editable);
/* Draws a line's number (unless it is 0) and brackets, and returns the column of its text. */
int code_margin_draw(struct canvas *canvas, int row, int column, int number, int lanes,
                     const struct code_line *line);

#endif
