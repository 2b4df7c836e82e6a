/* The settings that a server needs for every request, cached at startup and after each change. */
#ifndef SIM_SERVER_CACHED_SETTINGS_H
#define SIM_SERVER_CACHED_SETTINGS_H

#include <stdint.h>

struct usual {
    uint64_t idle_ns;      /* keepalive_timeout */
    uint64_t threads_most; /* UINT64_MAX with one thread per connection. */
    uint64_t base_memory, thread_memory;
    /* Size of an HTTP/1.1 keep-alive 200 response, or 0 if it is not sent in one piece. */
    uint32_t page_bytes;
    uint32_t job_garbage_bytes, delivery_garbage_bytes;
    uint8_t sessions, publishes, subscribes, connection_threads, open_in_view, stomp;
};

#endif
