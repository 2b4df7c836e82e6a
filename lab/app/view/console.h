/* The parts of a console that On call and the drills share. */
#ifndef LAB_APP_VIEW_CONSOLE_H
#define LAB_APP_VIEW_CONSOLE_H

#include "lab/app/view/document.h"

#define CONSOLE_TEXT_BYTES 2048

/* Messages mark their commands with backticks, because --plain prints them too. This turns each
 * pair into the marks of inline code. */
void console_style_code(char *text);
void console_write_message(struct document *document, enum style style, const char *message);
/* Returns a copy with spaces up to a terminal's tab stops. The caller frees it. */
char *console_expand_tabs(const char *output);
/* Removes spaces between the columns of each table that is too wide, as `free` is at 80 columns. */
void console_narrow_tables(char *output, int columns);
void console_write_output(struct document *document, const char *output);

/* Draws an input line with its cursor. Returns the column after the text. */
int input_draw(struct canvas *canvas, struct rect area, const char *prompt,
               const struct field *field);

typedef void console_completer(const struct model *model, const char *line,
                               language_candidate *candidate, void *user);
/* Shows what Tab would add to the model's field, in the cursor's row. Returns the next column. */
int console_draw_completion(const struct model *model, struct canvas *canvas, int column, int end,
                            console_completer *complete);
/* Draws the console's frame again, with a target that scrolls back. */
void console_draw_scroll_hint(struct canvas *canvas, struct rect area, struct ui_frame frame,
                              enum language language);

#endif
