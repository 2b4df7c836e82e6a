/* Formats a lesson's prose, filling its placeholders with the numbers from the run. */
#ifndef LAB_MODES_LESSON_FLOW_PROSE_WORDS_H
#define LAB_MODES_LESSON_FLOW_PROSE_WORDS_H

#include "lab/course/lesson/lesson.h"
#include "lab/app/model/model.h"

#define PROSE_BYTES 4096

/* Appends prose with style marks, for the widgets. After the watched run has ended,
 * {placeholders} get the values at its end, except in prose_format_live(). */
void prose_format(struct text *out, const struct model *model, const char *prose);
void prose_format_live(struct text *out, const struct model *model, const char *prose);
/* Like prose_format(), but the caller supplies the values of the placeholders. */
void prose_format_with(struct text *out, const char *prose, lesson_fill *fill_placeholder,
                       void *user);
/* Appends prose without style marks. */
void prose_add(struct text *out, const struct model *model, const char *prose);

#endif
