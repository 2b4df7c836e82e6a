/* Traces one write step by step, by replaying the run from a checkpoint. */
#ifndef LAB_OUTPUT_REPORT_LIFE_H
#define LAB_OUTPUT_REPORT_LIFE_H

#include "lab/session/session.h"
#include "sim/ledger/ledger.h"

#define WRITE_STEPS_MAX 64
#define WRITE_STEP_LOST TRACE_COUNT /* The loss has no trace record; the ledger knows its time. */

/* Everything that happened to one write, in chronological order. */
struct write_trace {
    struct ledger_life ledger;
    bool unconfirmed; /* The sender counted it as a success without waiting for a response. */
    uint32_t count;
    struct write_step {
        uint64_t time_ns;
        uint32_t what; /* An enum trace_id, or WRITE_STEP_LOST. */
        char who[NAME_BYTES], text[LANGUAGES][240];
    } steps[WRITE_STEPS_MAX + 1];
};
bool session_write_trace(struct session *session, uint32_t variant, uint64_t write,
                         struct write_trace *trace, struct error *error);

#endif
