/* Keeps the last requests that nginx has completed, for its access.log. */
#ifndef SIM_BALANCER_ACCESS_LOG_H
#define SIM_BALANCER_ACCESS_LOG_H

#include "sim/engine/world.h"

#define ACCESS_LOG_ENTRIES 100u

struct front;

/* Entries are formatted only when someone reads the file, because most runs never do. */
struct access_entry {
    uint64_t time_ns, body_bytes;
    uint32_t address; /* The client's IP address. */
    uint32_t status;
    uint32_t route;
    uint16_t type, flags; /* These are copied from the request's message. */
    ref curl_request;     /* The request line if curl sent it, or 0. The log owns the string. */
    uint32_t unused;
};

struct access_log_entry {
    const char *method, *version;
    const char *host; /* It is NULL for a simulated user, whose messages have no Host header. */
    const char *forwarded_path; /* It is NULL if the backend receives `path`. */
    char path[128];
};

/* Describes a simulated user's request by the fields of its message. */
struct access_log_entry access_log_describe(const struct world *world, uint32_t id, uint16_t type,
                                            uint16_t flags, uint32_t route);

/* These record nothing unless the balancer is nginx. */
void access_log_record(struct world *world, uint32_t id, const struct front *front, uint32_t status,
                       uint64_t body_bytes);
void access_log_record_curl(struct world *world, uint32_t id, struct access_entry entry,
                            const char *request_line);

/* The oldest entry has the index 0. Returns NULL after the newest. */
const struct access_entry *access_log_entry(const struct world *world, uint32_t id, uint32_t index);
/* The last status of 500 or more that a user got, and how many got one since the log began. */
struct access_errors {
    uint64_t last_status, count;
};
struct access_errors access_log_errors(const struct world *world, uint32_t id);
void access_log_free(struct world *world, uint32_t id);

#endif
