/*
 * Inside of reading a lesson: what the files of lab/course/lesson share.
 */
#ifndef LAB_COURSE_LESSON_READING_H
#define LAB_COURSE_LESSON_READING_H

#include "lab/course/lesson/annotations.h"

struct reading;

/* What a form has beyond its headings. */
struct reading_more {
    const char *const *keys;  /* further ones of the front matter; ends with NULL */
    struct front_line *lines; /* one for each of them */
    /* Takes a `lab` fence, which begins in `line` with `info`.  False: it has failed. */
    bool (*fence)(struct reading *reading, unsigned heading, const char *info, char *lines,
                  uint32_t line);
    /* Its own sentence for an error, with {0}; NULL: the usual one. */
    const char *(*sentence)(const struct error_code *id, enum language language);
    void *user;
};

/* One file that is being read.  `why` gets "FILE:LINE:COLUMN: ..." once. */
struct reading {
    const char *path;
    const char *source; /* all of the file, NUL-ended */
    enum language language;
    struct lesson *lesson;           /* front matter goes there; NULL: it is no lesson's */
    const struct lesson_form *form;  /* NULL: a lesson's */
    const struct reading_more *more; /* may be NULL */
    struct lesson_text *to;
    struct text *why;
    bool is_in_fence; /* The lines being read are commands, not Markdown. */
    bool failed;
    uint32_t part; /* of the present step */
};

/* Writes the place and the sentence of an error once; returns false. */
bool reading_fail(struct reading *reading, uint32_t line, uint32_t column,
                  const struct error_code *id, const char *a, const char *b);

/* All of a text out of memory, into reading->to, which keeps a copy of it and of the path. */
bool reading_text(struct reading *reading, const char *source);

/* The front matter: where the body begins, NULL with the error (front.c). */
const char *reading_front(struct reading *reading);

/* The Markdown after the front matter, which ends at `body` (reading_markdown.c). */
bool reading_markdown(struct reading *reading, const char *body);

/* One line of a `lab` fence (reading_command.c). */
bool reading_command(struct reading *reading, enum lesson_step step, const char *line,
                     uint32_t line_number);

/* Returns true if the command is one of the optional lines, which reading_annotation then reads. */
bool reading_is_annotation(const struct command *command);
bool reading_annotation(struct reading *reading, enum lesson_step step,
                        const struct command *command);
/* Reads scale=, all=, button= or label=, which is word number `index` of a predict line. */
bool reading_is_display_option(const char *word);
bool reading_display_option(struct reading *reading, const struct command *command, unsigned index,
                            struct question *question);

/* Adds the parts of a `price` line, whose block is the last one of the step. */
bool reading_price(struct reading *reading, enum lesson_step step, const struct command *command);

/* A heading of the third level. */
bool reading_part(struct reading *reading, enum lesson_step step, const char *name, uint32_t line);

/* A block at the end of a step; NULL without memory.  Owns a copy of words. */
struct block *reading_block(struct reading *reading, enum lesson_step step, enum block_kind kind,
                            const char *words, uint32_t line);

/* A file as NUL-ended text, its letters composed (NFC); NULL with the error when it cannot be read.
 */
char *reading_file(const char *path, size_t *bytes, struct error *error);

/* The step a heading names, STEP_COUNT none. */
enum lesson_step reading_step(const struct reading *reading, const char *name);

#endif
