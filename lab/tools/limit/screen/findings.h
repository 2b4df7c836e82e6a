/* Formats the results of the capacity search, for the screen and for --plain. */
#ifndef LAB_TOOLS_LIMIT_SCREEN_FINDINGS_H
#define LAB_TOOLS_LIMIT_SCREEN_FINDINGS_H

#include "lab/app/view/frame_context.h"
#include "lab/tools/limit/screen/bottleneck_rounds.h"

/* Format a load as "4,000 requests/s" and as "4,000/s". */
const char *findings_format_load(struct frame_context *frame, const struct finder *finder,
                                 uint64_t load);
const char *findings_format_short_load(struct frame_context *frame, const struct finder *finder,
                                       uint64_t load);
const char *findings_unit(const struct finder *finder, enum language language); /* "requests/s" */
const char *findings_format_latency(struct frame_context *frame, int64_t time_ns);
/* Returns "p99 74 ms", or how the run missed its goal. */
const char *findings_format_outcome(struct frame_context *frame, const struct finder *finder,
                                    const struct limit_trial *run);
/* Returns a sentence such as "Change cores from 2 to 4 on web-1 and web-2." */
const char *findings_format_changes(struct frame_context *frame,
                                    const struct limit_changes *changes);

/* Both strings are NULL without a guess or a limit, and a group has no badge. */
struct guess_verdict {
    const char *badge, *sentence;
    bool is_correct;
};
struct guess_verdict findings_verdict(struct frame_context *frame, const struct finder *finder);

/* Appends the whole result as text. */
void findings_append_result(const struct model *model, struct text *to);
/* Appends the reason why the lowest failing load fails. */
void findings_append_failure(struct text *to, struct frame_context *frame,
                             const struct finder *finder);

#endif
