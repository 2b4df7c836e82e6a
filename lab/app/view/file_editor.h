/* Draws the editor that `nano` and `vi` open. */
#ifndef LAB_APP_VIEW_FILE_EDITOR_H
#define LAB_APP_VIEW_FILE_EDITOR_H

#include "lab/app/file_editor/editor.h"

void file_editor_draw(const struct model *model, struct canvas *canvas, struct rect area);
void file_editor_draw_buttons(const struct model *model, struct canvas *canvas, struct rect area);
/* Draws both over the body of a screen. */
void file_editor_draw_page(const struct model *model, struct canvas *canvas);

#endif
