/*
 * The state of the route parser, and the functions that parse operands (operands.c). A function
 * that fails sets the error and returns false.
 */
#ifndef SIM_ROUTE_PARSER_H
#define SIM_ROUTE_PARSER_H

#include "sim/route/draft.h"

#define LOWER       "abcdefghijklmnopqrstuvwxyz"
#define DIGITS      "0123456789"
#define WORD_MAX    31
#define TARGETS_MAX 16

enum shape { ANY_SHAPE, NUMBER_SHAPE, LIST_SHAPE };

struct parser {
    struct draft *draft;
    const struct world *world;
    struct error *error;
    unsigned line;
    enum shape shapes[ROUTE_VARIABLES_MAX]; /* ANY_SHAPE as long as only nil has been assigned. */
    const char *usage;
    bool expects_comparison;     /* Parsing failed where a condition needs its operator. */
    char text[DRAFT_LINE_BYTES]; /* The line, with a NUL after each word. */
    const char *words[DRAFT_LINE_BYTES / 2];
    unsigned count, next;
};

static inline const char *peek(const struct parser *p, unsigned ahead)
{
    return p->next + ahead < p->count ? p->words[p->next + ahead] : "";
}

static inline bool accept(struct parser *p, const char *word)
{
    bool found = strcmp(peek(p, 0), word) == 0;
    p->next += found;
    return found;
}

static inline bool is_option(const char *word)
{
    size_t key = strspn(word, LOWER "_-");
    return key > 0 && word[key] == '=' && word[key + 1] != '=';
}

static inline bool at_step_end(const struct parser *p)
{
    return p->next == p->count || strcmp(peek(p, 0), "catch") == 0 || is_option(peek(p, 0));
}

extern const struct error_code ROUTE_NOT_SQL[1], ROUTE_UNASSIGNED[1], ROUTE_NO_ARITHMETIC[1];

/* Splits the current line into words, and starts at the first. */
void parser_split(struct parser *p);
/* Replaces the error of the current line with a hint if the line uses another language's syntax. */
void parser_explain(struct parser *p);
/* Sets the position of the current error to `at`, which points into the line's text. */
bool parser_locate_error(const struct parser *p, const char *at);
bool parser_fail(const struct parser *p, const char *at, const struct error_code *code,
                 const char *detail);
bool parser_unexpected(const struct parser *p);
bool parser_expect(struct parser *p, const char *word);
enum step_type step_by_keyword(const char *word);
bool parser_unknown_step(const struct parser *p);
/* `digits` is the number within `word`. */
bool parse_number(struct parser *p, const char *word, const char *digits, int64_t min, int64_t max,
                  int64_t *number);
bool parse_term(struct parser *p, enum shape shape, bool has_row, struct route_term *term);
/* `word` is the value of `by=`. */
bool parse_increment(struct parser *p, const char *word, struct route_term *term);
bool parse_expression(struct parser *p, bool is_condition, bool has_row,
                      struct route_expression *expression);
bool parser_has_variable(const struct parser *p, const char *word);
/* Declares the variable if it is new, and stores its index + 1. */
bool parser_assign(struct parser *p, const char *word, enum shape shape,
                   const struct route_line *line, uint8_t *variable);
/* Reads the list of components that the step addresses, and stores the first in `first`. */
bool parse_components(struct parser *p, enum kind_id wanted, const struct error_code *kind_error,
                      uint32_t *first);
bool parse_target(struct parser *p, enum kind_id wanted, struct route_step *step);
bool parse_item(struct parser *p, struct route_step *step);
bool parse_outcome(struct parser *p, struct route_step *step);
bool parse_log_words(struct parser *p, struct route_step *step);

#endif
