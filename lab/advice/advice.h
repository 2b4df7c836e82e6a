/*
 * Text that users copy into real programs. It comes from the blocks in lessons/blocks, which the
 * tests apply to those programs. docs/contributing/blocks.md describes their format.
 */
#ifndef LAB_ADVICE_ADVICE_H
#define LAB_ADVICE_ADVICE_H

#include <stdio.h>

#include "lab/output/export/json.h"
#include "sim/engine/command.h"
#include "sim/engine/error.h"

/* How far the tests have checked a block. */
enum advice_check { ADVICE_UNCHECKED, ADVICE_COMPILED, ADVICE_ACCEPTED, ADVICE_RUN, ADVICE_CHECKS };

/* Text that goes into one place. No string is NULL, but inline settings have only their code. */
struct advice_step {
    const char *block;  /* The name of its file, without the extension. */
    const char *syntax; /* The language of a Markdown fence. */
    const char *place[LANGUAGES], *code[LANGUAGES];
    enum advice_check check;
    const char *program; /* The real program that has checked it. */
};

/* It starts zeroed, and owns its steps and their strings. */
struct advice {
    struct advice_step *steps;
    int count;
};

/* --- Building (advice.c, read.c) -------------------------------------------------------------- */

void advice_release(struct advice *advice);
/* These two add copies. */
void advice_add_step(struct advice *advice, const struct advice_step *step);
void advice_add_all(struct advice *advice, const struct advice *other);
/* Adds an author's own lines, which end with a newline. Consecutive ones form one step. */
void advice_add_inline(struct advice *advice, const char *lines);
/* Fills in a value that is known only after the runs. It must not be longer than its placeholder.
 */
void advice_fill_placeholder(struct advice *advice, const char *placeholder, const char *value);
/* Adds the steps of a block. The reference has its name, followed by any `PARAMETER=VALUE`. */
bool advice_add_block(struct advice *advice, const struct command *reference, struct error *error);

/* --- Output (write.c) ------------------------------------------------------------------------- */

const char *advice_get_check_name(enum advice_check check); /* As in files and in JSON. */
/* Appends a sentence such as "Tested on Redis 7.0." */
void advice_append_check(struct text *to, const struct advice_step *step, enum language language);
/* Appends the numbered steps with their places and checks. */
void advice_append_text(struct text *to, const struct advice *advice, enum language language);
void advice_write_markdown(FILE *file, const struct advice *advice, enum language language);
/* Writes the members `settings`, which has all the code, and `steps`. */
void advice_write_json(struct json *json, const struct advice *advice, enum language language);
/* Returns whether the step is the last of those that share a check, which is stated only there. */
bool advice_ends_check(const struct advice *advice, int index);

#endif
