/*
 * A Redis pipeline is one call that sends many commands without waiting for their replies.
 *
 * The call ends after the last reply, with the first error, if any (TRUTH redis.pipeline.2). Its
 * timeout and its retries cover all commands, but each command that is sent is a separate write in
 * the ledger. The result's `write` is the last in a chain of all acknowledged writes, even after a
 * failure.
 */
#ifndef SIM_OUTBOUND_PIPELINE_H
#define SIM_OUTBOUND_PIPELINE_H

#include "sim/outbound/call.h"

/* Allocates a pipeline for `count` commands, which must be at least 1. Returns 0 if the region
 * is full. */
ref call_pipeline_create(struct world *world, uint32_t count);
/* Appends the request's message and source, and keeps the message's payload. */
void call_pipeline_add(struct world *world, ref pipeline, const struct call_request *command);
/* Starts the completed pipeline. `request` is one of its commands, and supplies the remaining
 * fields. The call frees the pipeline. */
void call_pipeline_start(struct world *world, uint32_t id, ref pipeline,
                         struct call_request request);

#endif
