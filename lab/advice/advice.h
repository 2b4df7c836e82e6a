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
enum advice_check {
    ADVICE_UNCHECKED,
    ADVICE_COMPILED,
    ADVICE_ACCEPTED,
    ADVICE_RUN,
    ADVICE_UNSTATED, /* A link or an author's runbook makes no claim. */
    ADVICE_CHECKS
};

#define ADVICE_MAX_CHECKLIST_STEPS 10

/* A procedure whose steps must be followed in order, and only while each reply is as expected. */
struct advice_checklist {
    const char *title[LANGUAGES];
    const char *covers[LANGUAGES]; /* The setups on which it is safe. */
    const char *docs;              /* The official documentation, for every other setup. */
};

/* Text that goes into one place. In a list, no string is NULL. In prose, `backticks` mark code. */
struct advice_step {
    const char *block;  /* The name of its file, without the extension, or "" for inline text. */
    const char *syntax; /* The language of a Markdown fence. */
    const char *place[LANGUAGES], *code[LANGUAGES];
    enum advice_check check;
    const char *program; /* The real program that has checked it. */

    int checklist_number; /* It counts from 1 in each checklist, and is 0 outside of them. */
    struct advice_checklist checklist;
    const char *expect[LANGUAGES], *otherwise[LANGUAGES];

    /* A link is one line that leads to these blocks, whose names are separated by commas. */
    const char *targets;
};

/* It starts zeroed, and owns its steps and their strings. */
struct advice {
    struct advice_step *steps;
    int count;
};

/* --- Building (advice.c, read.c) -------------------------------------------------------------- */

void advice_release(struct advice *advice);
/* These two add copies, in which NULL becomes "". A link replaces an earlier one that starts with
 * the same block, so that a cumulative answer keeps one line for each subject. */
void advice_add_step(struct advice *advice, const struct advice_step *step);
void advice_add_all(struct advice *advice, const struct advice *other);
/* Adds an author's own lines, which end with a newline. Consecutive ones form one step. */
void advice_add_inline(struct advice *advice, const char *lines);
/* Fills in a value that is known only after the runs. It must not be longer than its placeholder.
 */
void advice_fill_placeholder(struct advice *advice, const char *placeholder, const char *value);
/* Adds the steps of a block, after those of any required block that the list lacks. The reference
 * has its name, followed by any `PARAMETER=VALUE`. */
bool advice_add_block(struct advice *advice, const struct command *reference, struct error *error);
/* Adds the blocks of a comma-separated list. Some of the steps alone could do harm, so a failure
 * empties the advice. */
bool advice_add_blocks(struct advice *advice, const char *names, struct error *error);
/* Adds a link to the blocks of such a list, which must exist. */
bool advice_add_link(struct advice *advice, const char *const text[LANGUAGES], const char *names,
                     struct error *error);
bool advice_has_block(const struct advice *advice, const char *name);
/* Returns the number that the reader sees, which starts again with and after each checklist. */
int advice_get_number(const struct advice *advice, int index);
/* Appends the folder of the blocks. Returns false if the program's data is missing. */
bool advice_append_folder(struct text *path);

/* --- The outline of checklists (outline.c) ---------------------------------------------------- */

#define ADVICE_OUTLINE_LINES 24
#define ADVICE_OUTLINE_BYTES 256

/* It names each checklist and each step outside of them, and lists the steps of the last checklist,
 * for which the earlier ones only prepare. It is empty if there is no checklist. */
struct advice_outline {
    const char *heading;
    struct advice_outline_line {
        char mark[8], text[ADVICE_OUTLINE_BYTES];
        bool is_nested;
    } lines[ADVICE_OUTLINE_LINES];
    int count;
};

void advice_make_outline(struct advice_outline *outline, const struct advice *advice,
                         enum language language);
void advice_append_outline(struct text *to, const struct advice *advice, enum language language);

/* --- Output (write.c) ------------------------------------------------------------------------- */

const char *advice_get_check_name(enum advice_check check); /* As in files and in JSON. */

enum advice_part_kind {
    ADVICE_PART_TITLE, /* This and the next two introduce a checklist. */
    ADVICE_PART_COVERS,
    ADVICE_PART_DOCS,
    ADVICE_PART_LINK,
    ADVICE_PART_PLACE,
    ADVICE_PART_CODE,
    ADVICE_PART_EXPECT,
    ADVICE_PART_OTHERWISE,
    ADVICE_PART_CHECK, /* A sentence such as "Tested on Redis 7.0." */
    ADVICE_PART_KINDS
};

#define ADVICE_PROSE_BYTES 1024

/* What the reader sees of one step, in the order of the kinds. An absent part is "". */
struct advice_parts {
    const char *texts[ADVICE_PART_KINDS];
    char buffers[ADVICE_PART_KINDS][ADVICE_PROSE_BYTES];
};

/* Every output formats these, so that none can omit a step's conditions. */
void advice_make_parts(struct advice_parts *parts, const struct advice *advice, int index,
                       enum language language);
/* Appends the numbered steps with their places and checks. */
void advice_append_text(struct text *to, const struct advice *advice, enum language language);
/* Writes the same text at any length, without characters that would control a terminal. */
void advice_write_text(FILE *file, const struct advice *advice, const char *indent,
                       enum language language);
void advice_write_markdown(FILE *file, const struct advice *advice, enum language language);
/* Writes the members `settings`, which has all the code, and `steps`. */
void advice_write_json(struct json *json, const struct advice *advice, enum language language);

#endif
