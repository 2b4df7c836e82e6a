/* Explains a saturation by the past: more traffic than before, or a fault or peak that is over. */
#ifndef LAB_APP_VIEW_LOAD_HISTORY_H
#define LAB_APP_VIEW_LOAD_HISTORY_H

#include "lab/app/view/frame_context.h"

/* Returns NULL unless the clients' present trouble began with such an event. */
const char *load_history_describe_aftermath(struct frame_context *frame, unsigned side);
/* Returns NULL unless the consumers' backlog is shrinking. */
const char *load_history_describe_backlog(struct frame_context *frame, unsigned side);
/* Returns NULL unless the traffic is two thirds above that of the run's first seconds. It does so
 * in an experiment too, whose own controls show its traffic. */
const char *load_history_describe_traffic(struct frame_context *frame, unsigned side);
/* Returns the requests that the servers finished in the last second after their callers had gone.
 * It returns 0 unless they are most of the servers' work. */
int64_t load_history_count_wasted_work(const struct look *snapshot);

#endif
