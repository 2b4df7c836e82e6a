/* The context that makes a meeting's notes readable later. It is stored with the meeting, because
 * it quotes the run's measurements and because lessons get reworded. */
#ifndef LAB_COURSE_LESSON_RECAP_H
#define LAB_COURSE_LESSON_RECAP_H

#include "lab/course/lesson/lesson.h"
#include "lab/progress/progress.h"

#define RECAP_BYTES 2048

enum recap_part {
    RECAP_SCENARIO,
    RECAP_CAUSE,    /* The first sentence of the explanation. */
    RECAP_TERM,     /* The term with its definition. */
    RECAP_OBSERVED, /* What a core topic's run showed. It has this instead of a cause. */
    RECAP_NEXT,     /* The lessons to take after the meeting. */
    RECAP_CHOSEN,   /* The fixes that the group ran, one on each line. */
    RECAP_FEEDBACK, /* A core topic's reply to a wrong guess. */
    RECAP_PARTS
};

/* Each part is plain text with `code` in backticks, and may be empty. */
struct recap {
    char parts[RECAP_PARTS][RECAP_BYTES];
};

/* Appends parsed prose in that form. */
void recap_append_prose(struct text *to, const char *prose);
/* Adds a fix that the group ran, unless it is already listed. Both texts are parsed prose, and
 * `result` may be "". */
void recap_add_choice(struct recap *recap, const char *label, const char *result);
/* Fills in the parts before RECAP_CHOSEN from an act of a lesson. A part whose {placeholders}
 * cannot be filled in stays empty. `fill` may be NULL. */
void recap_from_lesson(struct recap *recap, const struct lesson_text *text, uint32_t act,
                       lesson_fill *fill, void *user);
bool recap_store(struct progress *progress, const struct saved_attempt *attempt,
                 enum language language, const struct recap *recap, uint64_t now_ms);
/* Returns false if the attempt has no recap. */
bool recap_load(struct progress *progress, const struct saved_attempt *attempt,
                enum language language, struct recap *recap);
/* The question that asks for the takeaways. */
const char *recap_closing_prompt(enum language language);

#endif
