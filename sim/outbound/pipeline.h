/*
 * A Redis pipeline is one call that sends many commands without waiting for their replies.
 *
 * The call ends after the last reply, with the first error, if any (TRUTH redis.pipeline.2).
 * Its timeout and its retries cover all commands, but each command that is sent is a write of its
 * own in the ledger.  The result's `write` leads to all acknowledged ones, also after a failure.
 */
#ifndef SIM_OUTBOUND_PIPELINE_H
#define SIM_OUTBOUND_PIPELINE_H

#include "sim/outbound/call.h"

/* Makes room for `count` commands, which is at least 1.  Returns 0 if the region is full. */
ref call_pipeline_create(struct world *world, uint32_t count);
/* Appends the request's message and source, and keeps the message's payload. */
void call_pipeline_add(struct world *world, ref pipeline, const struct call_request *command);
/* Starts the full pipeline with the other fields of one of its commands.  The call frees it. */
void call_pipeline_start(struct world *world, uint32_t id, ref pipeline,
                         struct call_request request);

#endif
