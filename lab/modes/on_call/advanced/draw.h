/*
 * Declares the drawing functions of the on-call screens. Until the retrospective, all their data
 * comes through lab/modes/on_call/rules/play/on_call.h, which reveals only what an on-call engineer
 * could know.
 */
#ifndef LAB_MODES_ON_CALL_ADVANCED_DRAW_H
#define LAB_MODES_ON_CALL_ADVANCED_DRAW_H

#include "lab/modes/on_call/advanced/screen.h"
#include "lab/modes/on_call/console/console_page.h"

/* Each link in the console is a row target (spot_row) whose number is an offset from one of
 * these bases. */
enum {
    MAX_CHOICES = 256,
    LINK_COMMAND = 1,
    LINK_COMPONENT = 32,
    LINK_ERASE = LINK_COMPONENT + KNOWN_COMPONENTS_MAX,
    LINK_CHOICE,
    LINK_MORE = LINK_CHOICE + MAX_CHOICES /* The offset is the first choice to show next. */
};

/* The buttons beside Enter. */
enum { CALL_ITEM_WAIT = 1, CALL_ITEM_RESOLVE, CALL_ITEM_LINK };

void view_pager(const struct model *model, struct canvas *canvas);
void view_console(const struct model *model, struct canvas *canvas);
void view_retro(const struct model *model, struct canvas *canvas);

/* --- document.c: scrolling text --------------------------------------------------------------- */

/* Calls document_draw() with the open incident and its scroll position. */
struct document document_show(const struct model *model, struct canvas *canvas, struct rect area,
                              void (*write)(struct document *document));
void document_section(struct document *document, enum incident_section part);

/* --- briefing.c and footer.c ------------------------------------------------------------------ */

console_page_part briefing_draw, footer_draw;
int footer_count_rows(const struct model *model, const struct canvas *canvas, int columns);
/* Appends the person who has the role, and the role's current task. */
void on_call_append_role(struct text *to, const struct oncall *oncall, int role);

/* --- graph_cards.c ---------------------------------------------------------------------------- */

console_page_part graph_cards_draw_column, graph_cards_draw_summary;
/* A card with text and buttons at the left, and the graph of the page's alert at the right.
 * `oncall` may be NULL. incident_card_draw() returns the row after the card. */
struct incident_card {
    const char *title, *tag, *text, *button;
    struct oncall *oncall;
};
int incident_card_draw(const struct model *model, struct canvas *canvas, struct rect body,
                       const struct incident_card *card);

/* --- choices.c: the words that a click can add to the command -------------------------------- */

struct choices {
    const struct on_call *call;
    const char *last_word; /* The word that is being typed. */
    struct choice {
        char suffix[64];  /* A click appends it to the line. */
        int prefix_bytes; /* The number of bytes of `last_word` that are shown before it. */
    } items[MAX_CHOICES];
    int count;
};
void choices_collect(struct choices *choices, const struct model *model);
void choices_draw(const struct choices *choices, struct canvas *canvas, struct rect area,
                  enum language language);

/* --- links.c: clicks in the console --------------------------------------------------------- */

/* These are the console's `step` and `row_clicked` callbacks. */
void link_record_click(struct model *model, int delta);
void link_follow(struct model *model);
void console_submit(struct model *model); /* Handles Enter. It is defined in screen.c. */
/* Returns whether the console's field holds the digit of a prediction, which Enter submits. */
bool console_has_selected_prediction(const struct model *model);

/* Returns -1 if the name has not appeared yet. */
int known_component_index(const struct on_call *call, const char *name);
/* Collects the names in the transcript, starting at entry `first`. */
void known_components_update(struct on_call *call, uint32_t first);
/* Makes the known names in the area clickable, and the commands that are styled as code. */
void links_add(const struct model *model, struct canvas *canvas, struct rect area);

#endif
