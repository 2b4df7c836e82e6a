/*
 * A sheet of text that is longer than the screen: written from its top, seen through a window.
 */
#ifndef LAB_APP_VIEW_SHEET_H
#define LAB_APP_VIEW_SHEET_H

#include "lab/tui/widgets/widgets.h"
#include "lab/course/lesson/lesson.h"

struct model;

struct sheet {
    struct canvas *canvas;
    int column, width;
    int top, end; /* the rows that are seen */
    int line;     /* the next one of the sheet; 0 is seen at `top` when nothing is scrolled */
    int skip;     /* so many are above the window */
};

/* The canvas's row of the line, or -1: it is not seen. */
int sheet_row(const struct sheet *sheet);
/* Wrapped, each line `indent` cells further in. */
void sheet_write(struct sheet *sheet, int indent, enum style style, const char *words);
void sheet_blank(struct sheet *sheet);
/* A word at the left and what belongs to it, wrapped in its own column. */
void sheet_pair(struct sheet *sheet, int indent, enum style style, const char *word, int at,
                const char *words);
/* A sign, words that wrap behind it, and at the right end of their first line numbers. */
void sheet_ended(struct sheet *sheet, struct phrase sign, struct phrase words, struct phrase end);
/* The paragraphs, lists and lines of code of a text's part. */
void sheet_part(struct sheet *sheet, const struct lesson_text *text, unsigned part);

/* Text that scrolls in its box. */
struct scrolled {
    void (*write)(struct sheet *sheet, const struct model *model);
    const struct model *model;
    int scroll;
    bool from_end; /* its end is seen, and `scroll` goes back from there */
    bool low;      /* a short text stands at the bottom */
    int width;     /* at most; 0: that of the box */
};
void scrolled_draw(struct canvas *canvas, const void *what);

/* Draws between the rules and margins of draw_frame; with a `prompt` of its own down to the keys.
 */
void sheet_body(struct canvas *canvas, bool prompt,
                void (*draw)(struct canvas *canvas, const void *what), const void *what);

#endif
