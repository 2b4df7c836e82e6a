/* Threads that run worlds. */
#ifndef LAB_BASE_FILES_THREAD_H
#define LAB_BASE_FILES_THREAD_H

#include <pthread.h>
#include <stdbool.h>

/* pthread_create, with 8 MB of stack on every system.  False: it did not start. */
bool thread_start(pthread_t *thread, void *(*work)(void *user), void *user);

#endif
