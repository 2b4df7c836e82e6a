/*
 * Accessors for what the screens need from a lesson besides its questions and goals: the optional
 * lines, the Fix options, and the parts of an explanation.
 *
 * Every function takes the text of one language. `step` and `part` identify a `### part` of that
 * step, as in struct block, and lesson_act_part() finds it for a question. Returned pointers are
 * valid for the lifetime of the lesson. Prose contains the marks of struct block, and its
 * {placeholders} are not filled in. scale=, button=, label= and counter= are fields of struct
 * question.
 */
#ifndef LAB_COURSE_LESSON_ANNOTATIONS_H
#define LAB_COURSE_LESSON_ANNOTATIONS_H

#include "lab/base/words/code_heading.h"
#include "lab/course/lesson/lesson.h"

enum annotation_kind {
    ANNOTATION_CAPTION, /* caption TIME "text" ["detail"] */
    ANNOTATION_RESULT,  /* caption result "text" ["detail"] */
    ANNOTATION_WORST,   /* worst-moment TIME */
    ANNOTATION_END,     /* timeline-end TIME */
    ANNOTATION_EVENT,   /* event TIME "text" */
    ANNOTATION_CHART,   /* chart METRIC "detail" [limit=N "limit_label"]; `text` is the metric */
    ANNOTATION_WHY,     /* why "text" */
    ANNOTATION_COLUMN,  /* column "text" */
    ANNOTATION_LABEL,   /* label TABLE "detail"; the table is in `text` */
    ANNOTATION_TERM,    /* term "text" "detail" */
    ANNOTATION_CALLOUT, /* callout [CASE:]PART "detail"; the first word is in `text` */
    ANNOTATION_NAME,    /* name text [was=detail] */
    ANNOTATION_REAL,    /* real "text" */
    ANNOTATION_RECOMMENDED, /* recommended */
    ANNOTATION_UNLISTED,    /* unlisted */
    ANNOTATION_OPEN_BLOCK,  /* open-block text; `text` is the block's number */
    ANNOTATION_REQUIRE,     /* require "detail" text; `text` is a condition */
    ANNOTATION_WHEN,        /* when text; `text` is a condition of the preceding `miss` */
    ANNOTATION_FIXED        /* fixed text; `text` lists components and parameters */
};

static inline bool annotation_is_fix_rule(enum annotation_kind kind)
{
    return kind == ANNOTATION_REQUIRE || kind == ANNOTATION_WHEN || kind == ANNOTATION_FIXED;
}

#define LESSON_FIX_RULES 16 /* The maximum number of lines of each of those kinds. */
#define LESSON_CALLOUTS  2
#define BLOCK_NO_CHANGE                                                                            \
    UINT32_MAX /* The `block` of a `real_setting` line before the first option. */

struct annotation {
    enum annotation_kind kind;
    enum lesson_step step;
    uint32_t part, line;
    uint32_t block; /* The option, goal or price that the line describes. */
    uint64_t time_ns;
    char *text, *detail;       /* Each is NULL if the line does not have it. */
    char *limit, *limit_label; /* A chart has both or neither.  The limit is as it was written. */
};

/* Returns the part of `step` (Watch or Explain) that belongs to a question's part of Predict. */
uint32_t lesson_act_part(const struct lesson_text *text, enum lesson_step step, uint32_t act);
bool lesson_step_empty(const struct lesson_text *text, enum lesson_step step);

/* Returns the text of the home screen's card, which is the hook if there is no `teaser:`. */
const char *lesson_teaser(const struct lesson_text *text);

/* Appends the paragraphs of a part, joined by spaces. A part of Predict without paragraphs uses
 * those of Brief. For a part of Review, only the paragraphs before its question are used,
 * because the rest give the answer. */
void lesson_facts(struct text *to, const struct lesson_text *text, enum lesson_step step,
                  uint32_t part);
/* Returns the length of the first sentence in bytes, without the space that follows it. */
size_t lesson_sentence_length(const char *prose);

/* --- Watch and Review ------------------------------------------------------------------------- */

/* These return the caption that applies at a time, and the caption of the result. Each returns
 * NULL if there is none. */
const struct annotation *lesson_caption(const struct lesson_text *text, enum lesson_step step,
                                        uint32_t part, uint64_t now_ns);
const struct annotation *lesson_result_caption(const struct lesson_text *text,
                                               enum lesson_step step, uint32_t part);
/* Returns TIME_NEVER if the part has no `worst-moment`.  Vary has one too, in part 0. */
uint64_t lesson_worst_moment(const struct lesson_text *text, enum lesson_step step, uint32_t part);
/* Returns NULL if the event at this time has no label, and "" if it is hidden.  Vary has them too.
 */
const char *lesson_event_label(const struct lesson_text *text, enum lesson_step step, uint32_t part,
                               uint64_t time_ns);

/* Returns the annotation number `index` of a kind in a part, or NULL.  The chart of Explain or Vary
 * is ANNOTATION_CHART number 0, and the terms are the ANNOTATION_TERMs of STEP_WORK, part 0. */
const struct annotation *lesson_annotation(const struct lesson_text *text,
                                           enum annotation_kind kind, enum lesson_step step,
                                           uint32_t part, uint32_t index);

/* --- Why -------------------------------------------------------------------------------------- */

struct lesson_callout {
    char variant[NAME_BYTES];  /* The case, or "" if the line names none. */
    char part[2 * NAME_BYTES]; /* A component, a part of the view, or a step such as "a.unlock". */
    const char *sentence;
    uint32_t line;
};

/* Reads callout number `index` of a part of Explain, and returns false if there is none. */
bool lesson_callout(const struct lesson_text *text, uint32_t target, uint32_t index,
                    struct lesson_callout *callout);
/* Reads the limit= of a chart in the unit of its metric.  Returns false if it has no valid one. */
bool lesson_chart_limit(const struct annotation *chart, enum unit unit, int64_t *limit);
/* A sentence within a paragraph. It is not NUL-terminated, and its length is 0 if there is none. */
struct sentence {
    const char *start;
    size_t length;
};
/* Returns a sentence of a part of Explain.  Number 0 states the cause. */
struct sentence lesson_explain_sentence(const struct lesson_text *text, uint32_t part,
                                        uint32_t index);
/* Returns the first sentence after the cause that has a bold term. */
struct sentence lesson_concept_sentence(const struct lesson_text *text, uint32_t part);
/* Returns the `term` that defines the first bold words of a part of Explain, or NULL. */
const struct annotation *lesson_concept(const struct lesson_text *text, uint32_t part);

/* --- Fix -------------------------------------------------------------------------------------- */

struct lesson_option {
    char label[256];              /* The `# comment`, or else the commands. */
    char commands[COMMAND_BYTES]; /* The line without its comment; `&&` joins several commands. */
    bool has_label;               /* It has a comment. */
    const char *rationale, *real_setting; /* Each is NULL if the option has no such line. */
    /* The name that scripts and stored progress use, or NULL if the option has no `name` line. */
    const char *name;
    const char *former_hashes; /* The list of its `was=`, or NULL. */
    bool is_recommended;
    bool is_unlisted; /* Only its name and stored progress reach it. Such options come last. */
    uint32_t line;
};

#define LESSON_OPTION_NAME_CHARS "abcdefghijklmnopqrstuvwxyz0123456789-"

/* These return the index of the option with this name, which need not be NUL-terminated, or with
 * this hash in its `was=`. They return -1 if there is none. */
int lesson_find_option_by_name(const struct lesson_text *text, const char *name, size_t length);
int lesson_find_option_by_former_hash(const struct lesson_text *text, uint32_t hash);
/* Returns -1 if the lesson recommends no option. */
int lesson_find_recommended_option(const struct lesson_text *text);
bool lesson_option(const struct lesson_text *text, uint32_t index, struct lesson_option *option);
/* Returns the `real_setting` line of "No change", or NULL. */
const char *lesson_no_change_real_setting(const struct lesson_text *text);
/* Copies the next command of a line to `to` and advances *line.  Returns false at the end of the
 * line or at its comment. */
bool lesson_next_command(const char **line, struct text to);
/* Returns the heading of a BLOCK_GOAL or BLOCK_PRICE of Vary, or NULL if it has none. */
const char *lesson_column(const struct lesson_text *text, const struct block *block);

/* --- At work ---------------------------------------------------------------------------------- */

struct code_heading lesson_code_heading(const struct block *code);
/* Returns the index, among the code blocks, of the one on which At work opens. `text` must be the
 * English text. */
uint32_t lesson_find_opening_block(const struct lesson_text *text);

#endif
