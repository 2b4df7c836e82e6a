/* Writes the log lines that HAProxy 2.6 prints when a backend server changes state. */
#include "sim/balancer/balancer_state.h"

static const char *check_status_reason(enum check_status status)
{
    switch (status) {
    case CHECK_L4OK:
        return "Layer4 check passed";
    case CHECK_L4TOUT:
        return "Layer4 timeout";
    case CHECK_L4CON:
        return "Layer4 connection problem";
    case CHECK_L7TOUT:
        return "Layer7 timeout";
    case CHECK_L7RSP:
        return "Layer7 invalid response";
    case CHECK_L7OKD:
        return "Layer7 check passed";
    case CHECK_L7STS:
        return "Layer7 wrong status";
    }
    return "unspecified";
}

static void append_remaining_servers(const struct balancer *b, const struct backend *backend,
                                     bool up, struct text *text)
{
    text_printf(text, ". %" PRIu64 " active and 0 backup servers ", backends_up(b));
    if (up)
        text_add(text, "online. 0 sessions requeued, 0 total in queue.");
    else
        text_printf(text, "left. %u sessions active, 0 requeued, %" PRIu64 " remaining in queue.",
                    backend->current, b->queued);
}

static void log_if_no_server_available(struct world *world, uint32_t id)
{
    if (backends_up(balancer_of(world, id)) == 0)
        component_log(world, id, "backend back has no server available!");
}

void balancer_log_turn(struct world *world, uint32_t id, const struct backend *backend,
                       const char *refused)
{
    char message[256];
    struct text text = TEXT(message);
    text_printf(&text, "Server back/%s is %s, reason: %s",
                component_at(world, backend->component)->name, backend->up ? "UP" : "DOWN",
                check_status_reason((enum check_status)backend->status));
    if (backend->code != 0)
        text_printf(&text, ", code: %u", backend->code);
    if (refused != NULL)
        text_printf(&text, ", info: \"%s\"", refused);
    uint64_t duration_ms = (world->now_ns - backend->check_ns) / MS_NS;
    text_printf(&text, ", check duration: %" PRIu64 "ms", duration_ms);
    append_remaining_servers(balancer_of(world, id), backend, backend->up != 0, &text);
    component_log(world, id, message);
    if (!backend->up)
        log_if_no_server_available(world, id);
}

void balancer_log_admin(struct world *world, uint32_t id, const struct backend *backend,
                        enum backend_admin before)
{
    static const char *const suffixes[] = {[BACKEND_READY] =
                                               " is UP/READY (leaving forced maintenance)",
                                           [BACKEND_DRAIN] = " enters drain state",
                                           [BACKEND_MAINT] = " is going DOWN for maintenance"};
    char message[256];
    struct text text = TEXT(message);
    if (backend->admin == before)
        return;
    text_printf(&text, "Server back/%s", component_at(world, backend->component)->name);
    text_add(&text, backend->admin == BACKEND_READY && before == BACKEND_DRAIN
                        ? " is UP (leaving forced drain)"
                        : suffixes[backend->admin]);
    append_remaining_servers(balancer_of(world, id), backend, backend->admin == BACKEND_READY,
                             &text);
    component_log(world, id, message);
    log_if_no_server_available(world, id);
}
