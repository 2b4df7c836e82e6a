/* Reads the thread pools that Java and Kotlin code declares as beans or gives to STOMP's channels.
 */
#ifndef LAB_TOOLS_IMPORT_PROJECT_SOURCE_THREAD_POOLS_H
#define LAB_TOOLS_IMPORT_PROJECT_SOURCE_THREAD_POOLS_H

#include "lab/tools/import/project/source/tokens.h"

struct source_pool {
    char size[96]; /* The core size as a number or a ${placeholder}, or "" if it is unknown. */
    char bean[64]; /* The bean's name, or the name through which a channel refers to its pool. */
    bool can_grow; /* Its queue is bounded, so it may add threads when the queue is full. */
    bool is_async_task_executor; /* Spring can inject the bean as that type. */
    bool is_shared;      /* It is a bean or a field, so every use of its name gets the same pool. */
    bool is_conditional; /* The bean has a @Conditional annotation. */
    bool is_explicit;    /* The channel gets it from executor(), and not taskExecutor(). */
};

/* Returns false unless the token is the `Bean` annotation of an executor or a scheduler. */
bool source_pool_read_bean(const struct source_file *file, uint32_t token,
                           struct source_pool *pool);
/* Returns the token of the call with which this method configures its channel's pool, or 0. */
uint32_t source_pool_read_channel(const struct source_file *file, const char *method,
                                  struct source_pool *pool);

#endif
