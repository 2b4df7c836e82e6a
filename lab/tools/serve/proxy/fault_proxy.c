/* Opens the fault proxy's ports, applies its faults and runs its event loop. See fault_proxy.h. */
#include <errno.h>
#include <stdlib.h>

#include "lab/tools/serve/proxy/state.h"

#define PORT_OFFSET         10000u /* For example, 15432 for 5432. */
#define PROXY_PORT_ATTEMPTS 100u
#define ACCEPTS_MAX         64 /* Per event and loop iteration. */

static stream_callback on_proxy_socket_event;

/* Opens the listening port of endpoint `i`, and stores the last port attempted in `last_port`. */
static bool endpoint_listen(struct proxy *proxy, uint32_t i, uint16_t *last_port)
{
    uint32_t requested_port = proxy->options.port, server = proxy->targets.items[i].address.port;
    uint32_t first = requested_port ? requested_port + i
                     : server + PORT_OFFSET + PROXY_PORT_ATTEMPTS > UINT16_MAX
                         ? server - PORT_OFFSET
                         : server + PORT_OFFSET;
    struct proxy_endpoint *endpoint = &proxy->endpoints[i];
    endpoint->state = ENDPOINT_HEALTHY;
    endpoint->since_ns = proxy->now_ns;
    endpoint->delay_ns = FAULT_PROXY_SECOND;
    for (uint32_t port = first; port < first + (requested_port ? 1 : PROXY_PORT_ATTEMPTS); port++) {
        *last_port = (uint16_t)port;
        errno = EADDRINUSE;
        if (port <= UINT16_MAX && !targets_have_port(&proxy->targets, port) &&
            stream_port_open(proxy->streams, &endpoint->port, *last_port, i))
            return true;
    }
    return false;
}

struct proxy *fault_proxy_open(const struct targets *targets,
                               const struct fault_proxy_options *options, uint16_t *failed)
{
    struct proxy *proxy = calloc(1, sizeof *proxy);
    *failed = 0;
    if (proxy)
        proxy->streams = streams_open(SIDES * FAULT_PROXY_LINKS_MAX, on_proxy_socket_event, proxy);
    if (!proxy || !proxy->streams) {
        free(proxy);
        return NULL;
    }
    proxy->targets = *targets;
    proxy->options = *options;
    proxy->now_ns = options->wall_ns();
    for (uint32_t i = 0; i < targets->count; i++) {
        if (endpoint_listen(proxy, i, failed))
            continue;
        int reason = errno;
        proxy->targets.count = i;
        fault_proxy_close(proxy);
        errno = reason;
        return NULL;
    }
    return proxy;
}

void fault_proxy_close(struct proxy *proxy)
{
    for (uint32_t i = 0; i < proxy->targets.count; i++)
        stream_port_close(&proxy->endpoints[i].port);
    for (uint32_t i = 0; i < proxy->used; i++)
        if (proxy->links[i].open)
            link_close(proxy, &proxy->links[i], true);
    streams_close(proxy->streams);
    free(proxy);
}

int fault_proxy_descriptor(const struct proxy *proxy)
{
    return streams_descriptor(proxy->streams);
}

uint32_t fault_proxy_endpoint_count(const struct proxy *proxy)
{
    return proxy->targets.count;
}

const struct target *fault_proxy_target(const struct proxy *proxy, uint32_t endpoint_index)
{
    return &proxy->targets.items[endpoint_index];
}

/* --- Event loop ------------------------------------------------------------------------------- */

/* Accepts one connection. Returns false if none is pending. */
static bool endpoint_accept(struct proxy *proxy, uint32_t endpoint_index)
{
    uint32_t index = proxy->first_free ? proxy->first_free - 1 : proxy->used;
    uint16_t source_port = 0;
    struct stream_port *port = &proxy->endpoints[endpoint_index].port;
    struct stream *stream = stream_accept(port, link_tag(index, APP), &source_port);
    /* Without descriptors, a connection would stay in the queue and wake the loop forever. */
    if (!stream && !(stream_lacks_descriptors() && stream_port_reject(port)))
        return false;
    if (!stream || index == FAULT_PROXY_LINKS_MAX) {
        stream_close(stream, true);
        endpoint_count_rejection(proxy, endpoint_index);
        return true;
    }
    struct link *link = &proxy->links[index];
    proxy->used += !proxy->first_free;
    proxy->first_free = link->next_free;
    *link = (struct link){.sides = {{.stream = stream, .writable = true}},
                          .open = true,
                          .state = LINK_IDLE,
                          .source_port = source_port,
                          .endpoint_index = endpoint_index,
                          .since_ns = proxy->now_ns};
    link_schedule(proxy, link, 0);
    return true;
}

/* Services the connections that are due. Each is serviced at most once per iteration, so that an
 * endless stream cannot block keyboard input. */
static void service_due_links(struct proxy *proxy)
{
    proxy->iteration++;
    while (proxy->due_count > 0) {
        struct link *link = proxy->due[1];
        if (link->due_ns > proxy->now_ns || link->iteration == proxy->iteration)
            break;
        link->iteration = proxy->iteration;
        link_pump(proxy, link);
    }
    uint64_t next_ns = proxy->due_count ? proxy->due[1]->due_ns : DUE_NEVER;
    streams_wake(proxy->streams, next_ns == DUE_NEVER ? 0 : next_ns ? next_ns : 1);
}

static void on_proxy_socket_event(void *user, const struct stream_event *event)
{
    struct proxy *proxy = user;
    if (event->tag < TARGETS_MAX) {
        for (int i = 0; i < ACCEPTS_MAX && endpoint_accept(proxy, event->tag); i++)
            continue;
        return;
    }
    uint32_t tag = event->tag - TARGETS_MAX;
    struct link *link = &proxy->links[tag / SIDES];
    link->sides[tag % SIDES].readable |= event->readable;
    link->sides[tag % SIDES].writable |= event->writable;
    link->app_closed |= tag % SIDES == APP && event->closed;
    link_schedule(proxy, link, 0);
}

void fault_proxy_poll(struct proxy *proxy)
{
    proxy->now_ns = proxy->options.wall_ns();
    streams_poll(proxy->streams);
    service_due_links(proxy);
}

/* --- Faults ----------------------------------------------------------------------------------- */

static void endpoint_apply_state(struct proxy *proxy, uint32_t endpoint_index)
{
    for (struct link *link = proxy->links; link < proxy->links + proxy->used; link++) {
        if (!link->open || link->endpoint_index != endpoint_index)
            continue;
        if (proxy->endpoints[endpoint_index].state == ENDPOINT_KILLED)
            link_close(proxy, link, true);
        else
            link_schedule(proxy, link, 0);
    }
    service_due_links(proxy);
}

bool fault_proxy_set(struct proxy *proxy, uint32_t endpoint_index, enum line_state state)
{
    struct proxy_endpoint *endpoint = &proxy->endpoints[endpoint_index];
    if (endpoint->state == state)
        return true;
    fault_proxy_poll(proxy); /* Handle the bytes that arrived under the old state. */
    if (!stream_port_set(&endpoint->port, state == ENDPOINT_PARTITIONED ? PORT_SILENT
                                          : state == ENDPOINT_KILLED    ? PORT_REFUSING
                                                                        : PORT_OPEN))
        return false;
    for (uint32_t i = 0; endpoint->state == ENDPOINT_PARTITIONED && i < proxy->used; i++)
        if (proxy->links[i].open && proxy->links[i].endpoint_index == endpoint_index)
            link_schedule_retransmit(proxy, &proxy->links[i]);
    endpoint->state = state;
    endpoint->since_ns = proxy->now_ns;
    endpoint_apply_state(proxy, endpoint_index);
    return true;
}

void fault_proxy_set_delay(struct proxy *proxy, uint32_t endpoint_index, uint64_t delay_ns)
{
    proxy->now_ns = proxy->options.wall_ns();
    proxy->endpoints[endpoint_index].delay_ns =
        delay_ns < FAULT_PROXY_DELAY_MAX ? delay_ns : FAULT_PROXY_DELAY_MAX;
    endpoint_apply_state(proxy, endpoint_index);
}
