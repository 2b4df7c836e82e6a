/* What a server's settings say of each request: read when it starts, and after each change. */
#ifndef SIM_SERVER_CACHED_SETTINGS_H
#define SIM_SERVER_CACHED_SETTINGS_H

#include <stdint.h>

struct usual {
    uint64_t idle_ns;      /* keepalive_timeout */
    uint64_t threads_most; /* with a thread a connection each request finds its own */
    uint64_t base_memory, thread_memory;
    uint32_t page_bytes; /* of a 200 in HTTP/1.1 that keeps its connection; 0: not in one piece */
    uint8_t sessions, publishes, subscribes, connection_threads, open_in_view, stomp;
};

#endif
