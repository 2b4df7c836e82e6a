/*
 * Draws the elements that all screens share: the footer, the prompt, the help, the menu and command
 * output.
 */
#ifndef LAB_APP_VIEW_CHROME_H
#define LAB_APP_VIEW_CHROME_H

#include "lab/app/input/dispatch.h"
#include "lab/app/model/screens.h"
#include "lab/app/view/page.h"

/* The key line shows at most this many keys besides `?`, and the help lists the rest. */
#define CHROME_LINE_KEYS 5

/* Draws the message, the prompt and the key line. */
void chrome_foot(const struct model *model, struct canvas *canvas);
void chrome_prompt(const struct model *model, struct canvas *canvas, int row, int column);

/* `max_scroll` is the maximum scroll offset of the screen underneath, which determines the
 * available keys. */
void chrome_help(const struct model *model, struct canvas *canvas, uint32_t max_scroll);
void chrome_menu(const struct model *model, struct canvas *canvas);
/* Draws a command's output as an overlay. Returns false without drawing if the output needs the
 * full screen width. */
bool chrome_answer(const struct model *model, struct canvas *canvas);
void chrome_wide_answer(const struct model *model, struct canvas *canvas);

/* Collects the keys that are currently available. If several actions use the same key, only the
 * first is kept. */
void chrome_keys(struct actions *actions, const struct model *model, uint32_t max_scroll);
/* Returns the key's display name, such as "↑↓", "Del" or "Shift-T". */
const char *chrome_key_name(const struct action *action);
/* Draws "KEY label" as a button without a fill, and returns the column after it. */
int chrome_key_hint(struct canvas *canvas, int row, int column, const struct action *action,
                    const char *label);

#endif
