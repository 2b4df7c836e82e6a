/*
 * What became of the writes that got their OK: on disk, at risk, gone.  What only a copy has, since
 * the store that took it does not run, is at risk.
 */
#ifndef LAB_SESSION_SNAPSHOT_WRITES_H
#define LAB_SESSION_SNAPSHOT_WRITES_H

#include "lab/session/snapshot/look.h"

struct writes {
    int64_t acked, safe, risk, gone;
    bool hidden; /* a prediction is open */
};

struct writes writes_of(const struct look *look, const struct part *store);
struct writes writes_of_all(const struct look *look); /* of every store together */

#endif
