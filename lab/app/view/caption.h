/*
 * Describes what is happening in a running system in two sentences. They state only what the
 * simulation knows, and nothing that an open guess hides.
 */
#ifndef LAB_APP_VIEW_CAPTION_H
#define LAB_APP_VIEW_CAPTION_H

#include "lab/app/view/frame_context.h"

/* Each string fits on one line of `columns`, may carry styles (lab/tui/ui/text.h), is never
 * NULL, and is valid as long as the frame is. The caption says why data was lost, and
 * `with_loss` adds how much. */
struct system_caption {
    const char *headline, *detail;
};
struct system_caption caption_of_system(struct frame_context *frame, unsigned side, int columns,
                                        bool with_loss);

/* Returns the client that is served worst, or NULL if none has a problem that may be shown. */
const struct part *caption_find_affected_client(const struct look *snapshot);

/* What a system serves, or what a fault loses. */
enum caption_unit {
    CAPTION_REQUESTS,
    CAPTION_ORDERS,
    CAPTION_MESSAGES,
    CAPTION_WRITES,
    CAPTION_DELIVERIES
};
const char *caption_name_unit(enum caption_unit unit, int64_t count, enum language language);
/* Describes what goes wrong for a client that caption_find_affected_client has returned. */
const char *caption_describe_client(struct frame_context *frame, const struct look *snapshot,
                                    const struct part *client, enum caption_unit unit);
/* Describes a system in which no client is affected. */
const char *caption_describe_health(struct frame_context *frame, const struct look *snapshot,
                                    enum caption_unit unit);

#endif
