/*
 * Inside the widget of parts: what a box says of one part or of several, and the form with a row
 * each.
 */
#ifndef LAB_TUI_WIDGETS_NODES_DRAW_H
#define LAB_TUI_WIDGETS_NODES_DRAW_H

#include "lab/tui/widgets/nodes.h"

/* Some of the parts, by their numbers in the graph. */
struct some {
    const struct nodes *nodes;
    const uint16_t *parts;
    int count;
};

static inline const struct node *some_at(const struct some *some, int i)
{
    return &some->nodes->nodes[some->parts[i]];
}
int some_dead(const struct some *some); /* how many */
int some_well(const struct some *some); /* how many run and lack nothing */
/* What the worst that runs lacks, or which limit it is at; NULL: all are well. */
enum style some_lack_style(const struct some *some);
const char *some_lack(const struct some *some);
/* Their names, or those of the dead ones: "a, b"; of well ones that are too many "web-1..4" or
 * "a +3".  False: not all that are dead have room. */
bool some_names(const struct some *some, bool dead, int width, char *to, size_t bytes);
/* Of the dead, with what the first of them is where that has room: "a, b DEAD". */
bool some_dead_names(const struct some *some, int width, char *to, size_t bytes);
/* Words as far as they fit: without what stands behind two blanks or a comma, then without a word.
 * Numbers stay whole. */
const char *words_fit(const char *words, int width, char *to, size_t bytes);

/* Several parts in a row of words: "x a, b DEAD   3 all well"; false: as above. */
bool some_draw(struct canvas *canvas, int row, const struct some *some);
void nodes_rows(struct canvas *canvas, const struct nodes *nodes);

#endif
