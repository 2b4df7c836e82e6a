/*
 * Declares the fault proxy's screen, which shows a real server behind the proxy: the link's state,
 * its connections and how long each one waits.
 */
#ifndef LAB_TOOLS_SERVE_SCREEN_PROXY_SCREEN_H
#define LAB_TOOLS_SERVE_SCREEN_PROXY_SCREEN_H

#include "lab/app/model/screens.h"
#include "lab/tools/serve/proxy/fault_proxy.h"

#define PROXY_LOG_ENTRIES 8

struct proxy_screen_event {
    uint64_t time_ns;
    uint32_t target_index;
    /* If set, `code` identifies an event that the proxy detected. Otherwise it is the link state
     * that a key selected. */
    bool is_detected;
    unsigned code;
};

struct proxy_screen_state {
    struct proxy *fault_proxy;
    uint32_t selected, count; /* The selected server and the number of servers. */
    struct endpoint_snapshot snapshots[TARGETS_MAX];
    /* The current time and the time of the last snapshot, since the screen opened. */
    uint64_t time_ns, snapshot_ns;
    uint64_t start_ns;
    struct proxy_screen_event log[PROXY_LOG_ENTRIES]; /* Newest first. */
    uint32_t log_count;
};

/* The proxy's screen has no world and no other screen leads to it, so it is the only entry in
 * this table. */
extern const struct screen *const fault_proxy_screens[];

struct proxy_screen_state *proxy_screen_of(const struct model *model);
/* The caller keeps ownership of `fault_proxy`, whose clock is model->wall_ns. */
void proxy_screen_show(struct model *model, struct proxy *fault_proxy);
void proxy_screen_log_event(void *model, uint32_t target_index, enum proxy_event event);
void view_fault_proxy(const struct model *model, struct canvas *canvas);

#endif
