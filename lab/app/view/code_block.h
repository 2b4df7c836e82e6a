/* Draws and copies the code blocks of At work and of an answer's settings. */
#ifndef LAB_APP_VIEW_CODE_BLOCK_H
#define LAB_APP_VIEW_CODE_BLOCK_H

#include "lab/app/model/model.h"
#include "lab/base/words/code_heading.h"
#include "lab/tui/ui/text.h"

/* If the code fence has no tag or no title, they are derived from its language. */
struct code_heading code_heading_of(struct code_heading heading, enum language language);

/* Draws the block's lines from area.row on, wraps long ones, and returns the number of rows. */
int code_draw(struct canvas *canvas, struct rect area, const char *language, const char *code);

struct code_block {
    unsigned number;         /* 0 for a screen's only block, which shows no number. */
    const char *title, *tag; /* The tag may be NULL. */
    const char *syntax, *code;
    bool is_selected, is_padded;
    struct spot select; /* What a click does, except that it copies the selected block. */
};
/* Draws the code in a frame from area.row on, and returns the number of rows. */
int code_block_draw(struct canvas *canvas, struct rect area, const struct code_block *block,
                    enum language language);
/* The screen must offer `w`, which the message names for terminals that block copying. */
void code_block_copy(struct model *model, unsigned number, const char *code);

#endif
