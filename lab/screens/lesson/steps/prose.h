/* Text on a lesson's screens: paragraphs below each other, some with a label before them. */
#ifndef LAB_SCREENS_LESSON_STEPS_PROSE_H
#define LAB_SCREENS_LESSON_STEPS_PROSE_H

#include "lab/app/model.h"
#include "lab/tui/widgets/widgets.h"

#define PROSE_PARAGRAPHS 96
#define ALL_PARAGRAPHS   1000u

enum paragraph_kind {
    PARAGRAPH_MARKED, /* of a lesson: numbers are filled in, strong words and code stand out */
    PARAGRAPH_PLAIN,  /* wrapped, and nothing else: what people typed stays as they typed it */
    PARAGRAPH_LINES   /* line by line */
};

struct paragraph {
    struct phrase label; /* labels that follow each other make a column */
    struct phrase text;
    enum paragraph_kind kind;
    bool close; /* no blank row before it */
};

struct prose {
    const struct model *model;
    bool scrolls; /* by the model's scroll */
    bool wide;    /* a question may take all columns */
    int count;
    struct paragraph rows[PROSE_PARAGRAPHS];
};

void prose_put(struct prose *prose, struct paragraph paragraph);
/* Plain words right below what is there, behind a label or (NULL) none. */
void prose_put_note(struct prose *prose, const char *label, const char *words, enum style style);
void prose_put_question(struct prose *prose, const struct question *question); /* NULL: none */
/* Paragraphs, items and code of the part of a step that is open. */
void prose_put_step(struct prose *prose, enum lesson_step step);
/* Only its paragraphs: `count` of them from the `first` on. */
void prose_put_paragraphs(struct prose *prose, enum lesson_step step, unsigned first,
                          unsigned count);
/* So many paragraphs of a step stand before its first block of a kind. */
unsigned prose_paragraphs_before(const struct model *model, enum lesson_step step,
                                 enum block_kind kind);

int prose_rows(const struct prose *prose, int columns);
void prose_draw(struct canvas *canvas, const void *what);

#endif
