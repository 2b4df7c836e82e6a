/* The buttons, lists and menu that replace a screen's keys on a phone. */
#ifndef LAB_APP_VIEW_PHONE_CONTROLS_H
#define LAB_APP_VIEW_PHONE_CONTROLS_H

#include "lab/app/model/screens.h"
#include "lab/app/view/page.h"

/* Fills the last TAP_ROWS of the body with the buttons that have a key, and removes those rows. */
void phone_draw_buttons(struct canvas *canvas, struct rect *body, const struct ui_button *buttons,
                        int count);
struct ui_button phone_make_play_button(const struct model *model);

/* The button opens the screen's `list_menu`, if the screen has these keys. */
struct ui_button phone_make_more_button(const struct model *model);
extern const struct action phone_more_keys[];
/* Copies those of the `offered` rows whose keys work now, and returns their number. A row without
 * words takes those of its key. */
unsigned phone_list_working_keys(const struct model *model, const struct action *offered,
                                 struct action rows[MENU_ROWS_MAX]);

/* A list turns whole pages, so that a row stays under the finger that selects it. The screen's
 * `item_clicked` must be screen_step. */
struct phone_list {
    struct rect area;
    int cursor;
    int first, end;     /* The visible rows. */
    bool selects_first; /* A tap opens only the selected row, and selects any other. */
};

struct phone_row {
    const char *label;
    const char *tag, *note; /* They follow the label and stand below it. Each may be NULL. */
    bool is_muted;
};

/* Finds the cursor's page, and draws the buttons that lead to the other pages. */
struct phone_list phone_begin_list(struct canvas *canvas, struct rect area, int count, int cursor,
                                   enum language language);
void phone_draw_row(struct canvas *canvas, const struct phone_list *list, int index,
                    const struct phone_row *row);

#endif
