/*
 * What the screens that look inside a part have in common.  Each has a `look` function, the only
 * one that reads the world: it fills tables and strips, whose rows and words live here until the
 * next look.
 */
#ifndef LAB_APP_VIEW_INSIDE_H
#define LAB_APP_VIEW_INSIDE_H

#include "lab/tui/widgets/sections.h"
#include "lab/app/view/form.h"

/* Begins a look, and ends the one before: drawing is one at a time. */
struct stage *inside_take(const struct model *model);

/* Where there is no more room, words are "", a copy is NULL, and a row or a phrase is left out. */
const char *inside_print(const char *format, ...) __attribute__((format(printf, 1, 2)));
void *inside_keep(const void *what, size_t bytes);
struct entry *inside_row(struct table *table); /* one more, empty */
void inside_add(struct strip *strip, enum style style, const char *words);
struct entry inside_words(enum style style, const char *words);
struct entry inside_meter(const struct meter *meter);
struct entry inside_strip(const struct strip *strip);
struct entry inside_cursor(bool chosen); /* ">", or a blank */
/* One more row of a table whose `place` is the cursor: its first entry shows that, and a click
 * moves it there. */
struct entry *inside_choice(struct table *table);
/* Such words behind others, in a row of their own; `before` may be NULL. */
const char *inside_below(const char *before, const char *words);

const char *inside_exact(uint64_t number); /* 39,370, also while the clock runs */
const char *inside_duration(uint64_t time_ns);
const char *inside_clock(uint64_t time_ns, unsigned decimals);
const char *inside_value(const struct model *model, const struct value *value);
/* "off", "paused"; NULL: it runs. */
const char *inside_away(const struct model *model, const struct part *part);

/* The box of a large number; none where the answer has no words. */
struct form_box inside_answer(const struct answer *answer, const struct canvas *canvas);
/* The same in a lesson's picture, where it goes first. */
struct section inside_answer_section(const struct answer *answer, const struct canvas *canvas);
/* The form with the screen's own picture; in a high terminal the whole world stands above it. */
void inside_draw(struct stage *stage, struct form form, struct canvas *canvas);

#endif
