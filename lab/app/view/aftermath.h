/* Recognizes a system that still suffers from a fault or a traffic peak that is over. */
#ifndef LAB_APP_VIEW_AFTERMATH_H
#define LAB_APP_VIEW_AFTERMATH_H

#include "lab/app/view/frame_context.h"

/* Returns NULL unless the clients' present trouble began with such an event. */
const char *aftermath_describe_requests(struct frame_context *frame, unsigned side);
/* Returns NULL unless the consumers' backlog is shrinking. */
const char *aftermath_describe_backlog(struct frame_context *frame, unsigned side);

#endif
