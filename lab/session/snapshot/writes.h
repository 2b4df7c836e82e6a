/*
 * What became of the writes that got their OK: on disk, at risk, gone.  What only a copy has, since
 * the store that took it does not run, is at risk.
 */
#ifndef LAB_SESSION_SNAPSHOT_WRITES_H
#define LAB_SESSION_SNAPSHOT_WRITES_H

#include "lab/session/snapshot/look.h"
#include "lab/base/words/words.h"

struct writes {
    int64_t acked, safe, risk, gone;
    int64_t copied;         /* of those at risk: only a copy has them */
    bool copies;            /* those that are safe need not be on a disk: a copy follows */
    bool together;          /* brokers hold them together: at risk is what all of them would lose */
    bool hidden;            /* a prediction is open */
    bool any;               /* there is a store */
    enum next_fault coming; /* the fault that `risk` is about; NEXT_FAULT_NOTHING: a power cut */
};

struct writes writes_of(const struct look *look, const struct part *store);
struct writes writes_of_all(const struct look *look); /* of every store together */

/* All that is at risk is so since only a copy has it. */
static inline bool writes_only_copied(const struct writes *writes)
{
    return writes->copied && writes->copied == writes->risk;
}
/* What is said of them first, and its number. */
enum writes_state { WRITES_AT_RISK, WRITES_LOST };
enum writes_state writes_state(const struct writes *writes);
int64_t writes_number(const struct writes *writes, enum writes_state state);
/* "Got OK, then lost", and beside a bar "lost". */
const struct words *writes_word(const struct writes *writes, enum writes_state state);
const struct words *writes_word_short(enum writes_state state);

#endif
