/*
 * Starts threads with a fixed stack size, because the default varies: 8 MB on glibc, 512 KB on
 * macOS and 128 KB on musl.
 */
#include "lab/base/files/thread.h"

#define STACK_BYTES ((size_t)8 << 20)

bool thread_start(pthread_t *thread, void *(*work)(void *user), void *user)
{
    pthread_attr_t attributes;
    if (pthread_attr_init(&attributes) != 0)
        return false;
    pthread_attr_setstacksize(&attributes, STACK_BYTES);
    bool started = pthread_create(thread, &attributes, work, user) == 0;
    pthread_attr_destroy(&attributes);
    return started;
}
