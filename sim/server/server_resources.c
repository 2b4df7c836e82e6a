/*
 * Reports the utilization of a server's resources: connections, threads or event loops, pools and
 * heap.
 */
#include "sim/engine/resource.h"
#include "sim/machine/cpu_use.h"
#include "sim/pool/view.h"
#include "sim/server/server_state.h"

static void add_limit(struct resource_list *list, enum resource_type type, const char *metric,
                      const struct wall_use *use)
{
    resource_add(list, (struct resource){
                           .type = type, .metric = metric, .used = use->used, .limit = use->limit});
}

/* A loop is either busy or idle at any instant, so its CPU time is the better measure.  A loop
 * that blocks uses no CPU, but it is saturated when requests have queued for a second. */
static void add_event_loops(const struct world *world, uint32_t id, struct resource_list *list)
{
    const struct server *server = server_of(world, id);
    uint64_t limit = server->loop_count * (100ull * PERCENT_ONE);
    bool saturated = server->queued != 0 && world->now_ns - server->pressed_ns >= SECOND_NS;
    resource_add(list, (struct resource){.type = RESOURCE_EVENT_LOOPS,
                                         .metric = "threads_busy",
                                         .used = saturated ? limit : process_cpu(world, id),
                                         .limit = limit});
}

static void add_threads(const struct world *world, uint32_t id, enum job_thread pool,
                        const char *metric, struct resource_list *list)
{
    const struct thread_use threads = walls_thread_use(world, id, pool);
    resource_add(list, (struct resource){.type = RESOURCE_THREADS,
                                         .metric = metric,
                                         .used = threads.busy,
                                         .limit = threads.limit,
                                         .busy_ns = threads.busy_ns,
                                         .has_busy_ns = true,
                                         .instance = (uint8_t)(pool - THREAD_REQUEST)});
}

void server_resources(struct world *world, uint32_t id, struct resource_list *list)
{
    const struct server *server = server_of(world, id);
    struct server_walls limits;
    if (!component_at(world, id)->up)
        return;
    server_walls_of(world, id, &limits);
    add_limit(list, RESOURCE_CONNECTIONS, "connections", &limits.of[WALL_CONNECTIONS]);
    add_limit(list, RESOURCE_FILES, "connections", &limits.of[WALL_FILES]);
    if (limits.loops)
        add_event_loops(world, id, list);
    else
        add_threads(world, id, THREAD_REQUEST, "threads_busy", list);
    if (server->usual.stomp) {
        add_threads(world, id, THREAD_INBOUND, "inbound_busy", list);
        add_threads(world, id, THREAD_OUTBOUND, "outbound_busy", list);
    }
    for (uint32_t i = 0; i < server->calls.targets.count; i++)
        call_target_resources(world, id, i < POOLS ? server_target_index(i) : i + 1, list);
    pools_resources(world, id, list);
    add_limit(list, RESOURCE_GC, "gc_share", &limits.of[WALL_GC]);
    if (limits.of[WALL_HEAP].full) /* After an OutOfMemoryError, the server accepts nothing more. */
        limits.of[WALL_HEAP].used = limits.of[WALL_HEAP].limit;
    add_limit(list, RESOURCE_HEAP, "heap_live", &limits.of[WALL_HEAP]);
}
