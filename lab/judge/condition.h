/*
 * Evaluates the conditions of every mode.
 *
 * judge_check() reads one comparison of the lab's language, exactly as `expect` does. judge_holds()
 * is for a mode whose hooks supply the operands, such as a drill's facts or a sum of metrics:
 *
 *     CONDITION = TERM [and|or TERM]...        `and` binds more tightly than `or`
 *     TERM      = [not] LEFT OP RIGHT | [not] known LEFT | [not] NAME
 */
#ifndef LAB_JUDGE_CONDITION_H
#define LAB_JUDGE_CONDITION_H

#include "lab/session/session.h"

enum judge_side { JUDGE_LEFT, JUDGE_RIGHT };

struct judge_reader {
    const struct command *words;
    void *owner;
    /* Returns false if the word has no value now, and also sets `error` if it never can. A literal
     * is returned as text, and is converted to the unit of the other side. */
    bool (*read_operand)(struct judge_reader *reader, unsigned word, enum judge_side side,
                         struct value *value);
    bool (*test_name)(struct judge_reader *reader, const char *name); /* Optional. */
    unsigned metric_flags; /* These decide whether a percentage may exceed 100%. */
    bool is_validating;    /* Every term is read, even if the result is already known. */
    struct error error;
};

/* Evaluates the words from `first` to before `end`. An empty range is true. */
bool judge_holds(struct judge_reader *reader, unsigned first, unsigned end);

struct judge_reading {
    struct error error; /* It is set if the system does not have what the condition names. */
    bool holds;         /* It holds in every variant. */
    /* The left side in the variant that is furthest from the limit, and that variant. */
    bool is_known;
    struct value value;
    uint32_t variant;
    /* Bit masks of the variants that the condition applies to, and of those in which it fails. */
    uint8_t variants, failing;
};

/* Evaluates a condition now, in every variant. This also starts to track the peaks that it names.
 */
struct judge_reading judge_check(struct session *session, const char *condition_text);
/* Returns whether the condition can be evaluated in this session, and otherwise sets the error. */
bool judge_accepts(struct session *session, const char *condition, struct error *error);

#endif
