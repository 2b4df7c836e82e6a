/*
 * Turns a frame's record of facts into sentences. No cause is inferred here: each one was recorded
 * by the simulator. The strings are valid as long as the frame is.
 */
#ifndef LAB_APP_VIEW_FACT_TEXT_H
#define LAB_APP_VIEW_FACT_TEXT_H

#include "lab/app/view/caption.h"

struct described_cause {
    const char *sentence; /* NULL if no cause is known, or if it is hidden. */
    enum failure_reason reason;
    const struct part *component;
};

/* Words a reason of a running component, which the sentence calls `name`. */
const char *fact_text_describe_reason(struct frame_context *frame, unsigned side,
                                      const struct part *component, const char *name,
                                      enum failure_reason reason);
/* Describes the cause of a client's failures, or else that of its queue. */
struct described_cause fact_text_choose_cause(struct frame_context *frame, unsigned side,
                                              struct failure_cause of_failures,
                                              struct failure_cause of_queue);
/* States the lost writes with their latest cause, or where they remain. Returns NULL if none is
 * lost. */
const char *fact_text_describe_loss(struct frame_context *frame, unsigned side,
                                    enum caption_unit unit);
/* The same without a count, for a screen that states the count elsewhere. */
const char *fact_text_explain_loss(struct frame_context *frame, unsigned side,
                                   enum caption_unit unit);
/* Returns NULL if no write is at risk. */
const char *fact_text_describe_risk(struct frame_context *frame, unsigned side,
                                    enum caption_unit unit);
/* Rounds a downtime as the tables do: "about 12 s". */
const char *fact_text_format_downtime(struct frame_context *frame, int64_t downtime_ns);

#endif
