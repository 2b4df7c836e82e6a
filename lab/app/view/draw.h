/*
 * What the screens are made of: frame, line of time, the last rows, words.
 *
 * Drawing reads the model and fills the canvas; nothing here changes anything.
 */
#ifndef LAB_APP_VIEW_DRAW_H
#define LAB_APP_VIEW_DRAW_H

#include "lab/app/figures.h"
#include "lab/app/model.h"
#include "lab/tui/canvas/canvas.h"

#define BODY_TOP     2
#define MARGIN       1
#define RIGHT_COLUMN 41 /* where a second column of words stands */

/* What text and bars take: a larger terminal shows more, not longer lines. */
int draw_width(const struct canvas *canvas);
/* The rule above the last two rows: the body ends before it. */
int draw_body_end(const struct canvas *canvas);
bool draw_is_short(const struct canvas *canvas); /* no row for the last command */
/* Title left, clock or another word right, rules, last command. */
void draw_frame(const struct model *model, struct canvas *canvas, const char *title,
                const char *right);
void draw_speed_add(struct text *to, uint64_t thousandths); /* x0.2, x10 */
/* Everything that was run as one line, into a rule; and in the row of the last command what its
 * signs mean, or what going there takes. */
void draw_timeline(const struct model *model, struct canvas *canvas, int row);
void draw_time_words(const struct model *model, struct canvas *canvas);
/* In the row of the last command, when nothing else is there. */
void draw_status(const struct model *model, struct canvas *canvas, enum style style,
                 const char *words);
void draw_last_command(const struct model *model, struct canvas *canvas);
/* Over what a screen drew: the prompt, what was said, the key line. */
void draw_foot(const struct model *model, struct canvas *canvas);
void draw_prompt(const struct model *model, struct canvas *canvas, int row, int column);
void draw_blank(struct canvas *canvas, int row, int rows);
void draw_field(struct canvas *canvas, int row, int column, const struct field *field);

/* A template of struct map_rows, filled from the look that the part is in; `first`: a figure
 * without a number stands there alone. */
void draw_map_words(struct text *to, const struct model *model, const struct look *look,
                    const struct part *part, const char *words, bool first);

/* Lines as they are, those too long on two; only rows from `top` to before `end` are drawn; rows in
 * all. */
int draw_lines(struct canvas *canvas, int row, int top, int end, const char *words);

/* On call: the time since the page, and the clock. */
void draw_call_frame(const struct model *model, struct canvas *canvas);

#endif
