/* What a server's settings say of each request: read when it starts, and after each change. */
#ifndef SIM_SERVER_USUAL_H
#define SIM_SERVER_USUAL_H

#include <stdint.h>

struct usual {
    uint32_t page_bytes; /* of a 200 in HTTP/1.1 that keeps its connection; 0: not in one piece */
    uint8_t sessions, publishes, subscribes;
};

#endif
