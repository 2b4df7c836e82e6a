/* Reads a sum of metrics, such as a.lost+*.lost, and compares it with a limit. */
#ifndef LAB_JUDGE_SUM_H
#define LAB_JUDGE_SUM_H

#include "lab/session/language/condition_reader.h"
#include "lab/session/session.h"

#define JUDGE_SUM_TERMS 64

struct judge_sum {
    bool allows_absent; /* A component that the system does not have counts as 0. */
    struct metric_ref terms[JUDGE_SUM_TERMS];
    uint32_t count;
    bool is_peak; /* The caller tracks the peak of the whole sum. */
    enum unit unit;
    unsigned metric_flags;
    struct condition limit;
};

/* Resolves "SUM OP VALUE", or a sum alone. `sum` is zeroed, except for `allows_absent`. */
bool judge_sum_resolve(struct judge_sum *sum, struct world *world, const char *condition,
                       struct error *error);
/* Does the same for the reader's current term. */
bool judge_sum_resolve_term(struct judge_sum *sum, struct world *world,
                            const struct condition_reader *reader, struct error *error);
/* Returns false if no term has a value. */
bool judge_sum_read(const struct judge_sum *sum, struct world *world, struct value *value);
/* Returns whether the condition holds if the sum has this value. */
bool judge_sum_holds(const struct judge_sum *sum, struct value value);
/* Returns whether the first term's metric is among the space-separated names. */
bool judge_sum_counts(const struct judge_sum *sum, const struct world *world, const char *names);

#endif
