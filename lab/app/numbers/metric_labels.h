/* Provides readable labels for the metrics that the built-in worlds and lessons watch. */
#ifndef LAB_APP_NUMBERS_METRIC_LABELS_H
#define LAB_APP_NUMBERS_METRIC_LABELS_H

#include "lab/base/words/words.h"
#include "lab/session/snapshot/look.h"

/* Appends the owner and the label, as in "web: queued requests".  Returns false, and appends
 * nothing, if the metric has no label. */
bool append_metric_label(struct text *to, const struct look *snapshot,
                         const struct metric_name *metric, enum language language);

#endif
