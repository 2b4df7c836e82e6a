/* Panels and controls: cards, overlays, buttons, fields, lists and large numbers. */
#ifndef LAB_TUI_UI_CONTROLS_H
#define LAB_TUI_UI_CONTROLS_H

#include "lab/tui/ui/text.h"

/* A rounded border.  The tag and the legend are left out if they do not fit. */
struct ui_frame {
    const char *title;  /* At the top left. */
    const char *tag;    /* At the top right: a kind or a host. */
    const char *legend; /* At the bottom right. */
    enum style border;  /* Grey by default.  A violet border marks where input goes. */
};
/* Returns the inside, without a margin of `padding` columns at each side. */
struct rect ui_frame(struct canvas *canvas, struct rect area, int padding,
                     const struct ui_frame *frame);

/* Dims everything that has been drawn, removes its click targets, and draws a violet frame. */
struct rect ui_overlay(struct canvas *canvas, struct rect area, const struct ui_frame *frame);

/* A title, a rule, and a note at the right end. */
void ui_heading(struct canvas *canvas, int row, int column, int columns, const char *title,
                const char *note);
void ui_rule(struct canvas *canvas, int row, int column, int columns);

/* Fills the area.  If `padded`, half a row is added in the rows above and below it. */
void ui_fill_panel(struct canvas *canvas, struct rect area, enum style background, bool padded);

/* Returns a key's label as the key is typed: "Shift-T" for "T", and "→" for "->". */
const char *ui_key_name(const char *label);

struct ui_button {
    const char *key;   /* As in the table of actions; a click presses it.  A phone hides it. */
    const char *label; /* A verb. */
    bool primary;      /* A screen has at most one violet button, and Enter presses it. */
    bool disabled;
    bool padded; /* It also uses half of the rows above and below. */
    int columns; /* 0 makes it as wide as its text. */
};
int ui_button_width(const struct canvas *canvas, const struct ui_button *button);
/* Returns the column after it. */
int ui_button(struct canvas *canvas, int row, int column, const struct ui_button *button);

/* A short verdict on a fill, which is STYLE_GOOD or grey (STYLE_LINE).  Returns the column after
 * it. */
int ui_badge(struct canvas *canvas, int row, int column, enum style fill, const char *text);

/* Marks a list's selected row with a grey fill and a violet bar.  Draw the row's text afterwards.
 */
void ui_selection(struct canvas *canvas, struct rect area);
/* Draws nothing if all `total` rows are visible. */
void ui_scrollbar(struct canvas *canvas, int row, int column, int rows, int first, int visible,
                  int total);

/* A number of three rows, from the top left, as in canvas_digits. Returns the column after it. */
#define UI_DIGIT_ROWS CANVAS_DIGIT_ROWS
int ui_digits(struct canvas *canvas, int row, int column, enum style style, const char *number);
int ui_digits_width(const char *number);

/* A text field with a grey background. With three rows, it shows a number in large digits if
 * they fit. */
struct ui_field {
    const char *text, *placeholder, *unit;
    const char *name; /* The name of the field's owner, in a group. */
    bool focused;     /* The field has the cursor, after its text. */
    bool padded;
};
void ui_field(struct canvas *canvas, struct rect area, const struct ui_field *field);

#endif
