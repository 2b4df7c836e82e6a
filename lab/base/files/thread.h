/* Starts the threads that run simulations. */
#ifndef LAB_BASE_FILES_THREAD_H
#define LAB_BASE_FILES_THREAD_H

#include <pthread.h>

/* Calls pthread_create with an 8 MB stack on every system. Returns false if the thread did not
 * start. */
bool thread_start(pthread_t *thread, void *(*work)(void *user), void *user);

#endif
