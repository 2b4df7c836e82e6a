/*
 * Lines of text become commands: words, quotes, comments, places.  The one grammar of prompt, files
 * and tests.
 */
#ifndef LAB_SESSION_LANGUAGE_LANGUAGE_H
#define LAB_SESSION_LANGUAGE_LANGUAGE_H

#include "lab/base/errors.h"
#include "sim/sim.h"

/* A comment at the top of a world's file that begins so is its title in Korean. */
#define TITLE_KO "# ko: "

/* Splits a line into a command's words (comment and quotes taken off).  count is 0 for an empty
 * line.  `set NAME.key=value`, `a -> b`, `A B` stay words: the verbs read them.  On failure (open
 * quote, bad UTF-8, too long) error.column is set. */
bool language_split(struct command *command, const char *line, uint32_t line_number,
                    struct error *error);
/* The bytes of a script's first line, without its end.  `route NAME` and the indented lines below
 * it count as one line, which language_split accepts. */
size_t language_line_bytes(const char *script);
uint32_t language_line_count(const char *line, size_t bytes);
/* Cuts that line off `*rest` as strsep does, and stores how many lines of text it has. */
char *language_next_line(char **rest, uint32_t *count);
/* The indented lines of a route, from their first line break on, or NULL for any other line. */
const char *language_block_of(const char *line);
/* Appends such a block as a word, and prints that word in the one-line form without quotes. */
bool language_fold(struct command *command, const char *block, struct error *error);
void language_unfold(struct text *text, const char *word);
/* The bytes of a blank, including those from a web page or a Korean keyboard; 0 for anything else.
 */
size_t language_blank_bytes(const char *at);
const char *language_skip_blanks(const char *at);
/* Sets ERROR_LINE_TOO_LONG with the limits of a command; returns false. */
bool language_too_long(struct error *error);

/* Length in bytes of the UTF-8 character at a place of a string; 0: it is none. */
size_t language_character_bytes(const char *letter);
/* Replaces by a dot, from this byte on, what is no text or would steer a terminal. */
void language_clean(struct text *text, size_t from);

/* The command as a line again, quoted where needed. */
void language_join(struct text *text, const struct command *command);

/* "FILE:LINE:COLUMN: what; what would be right" (file NULL: only the column), in a language. */
void language_error(struct text *text, const char *file, const struct command *command,
                    const struct error *error, enum language language);

/* Where the error stands in the command's line, in characters from 1. */
uint32_t language_column(const struct command *command, const struct error *error);
/* The line of the error, which may be inside a route block; 0 if it is unknown. */
uint32_t language_line(const struct command *command, const struct error *error);

/* "METRIC OP VALUE [within N%|VALUE]": what `expect`, `run until`, `goal` hold. */
enum condition_operator {
    OP_EQUAL,
    OP_NOT_EQUAL,
    OP_LESS,
    OP_LESS_EQUAL,
    OP_GREATER,
    OP_GREATER_EQUAL,
    OP_NEAR
};
struct condition {
    uint16_t operator;
    uint16_t within_percent; /* 1: `within` is thousandths of a percent of the right side */
    int32_t left_variant;    /* -1: each */
    int32_t right_variant;
    uint32_t right_is_metric;
    struct metric_ref left, right;
    int64_t number; /* of the right side in the left's unit */
    int64_t within;
    char words[64]; /* the right side of a text metric */
};

/* Parts of a condition.  Errors name the word; of a number only what is wrong with it. */
bool language_operator(const struct command *command, unsigned word, uint16_t *operator,
                       struct error * error);
bool language_number(const char *words, enum unit unit, int64_t *number, struct error *error);
/* The same, but with METRIC_ABOVE_100 among the flags, a percentage may exceed 100%. */
bool language_metric_number(const char *words, enum unit unit, unsigned metric_flags,
                            int64_t *number, struct error *error);
bool language_is_metric(const struct command *command, unsigned word); /* else it is a value */
bool unit_is_words(enum unit unit);
enum unit unit_family(enum unit unit); /* units that count the same thing have one */
bool condition_compare(int64_t left, int64_t right, const struct condition *condition);
void found_add(struct text *text, const struct value *value, bool known, enum language language);

/* What a line can name: of the session in which it is typed. */
struct language_names {
    enum language language;
    struct world *world;
    void *user;
    bool (*hidden)(void *user, const char *metric);
    const char *(*variant)(void *user, uint32_t i, const char **change); /* NULL at the end */
    const char *(*mark)(void *user, uint32_t i);                         /* NULL at the end */
};

/* Words that may come next, each with its help. */
typedef void language_candidate(void *user, const char *word, const char *help);
void language_complete(const struct language_names *names, const char *line,
                       language_candidate *candidate, void *user);

#endif
