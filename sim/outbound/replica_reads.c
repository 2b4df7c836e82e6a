/* Finds the replicas of a target, and spreads its reads over them.  See replica_reads.h. */
#include "sim/outbound/replica_reads.h"

#include <assert.h>

#include "sim/net/payload.h"
#include "sim/net/redis_string.h"
#include "sim/net/resp_session.h"
#include "sim/net/resp_step.h"
#include "sim/outbound/lettuce_state.h"

/* These are the defaults of scanInterval and timeout in Redisson 3.52. */
#define SENTINEL_SCAN_INTERVAL_NS SECOND_NS
#define CLUSTER_SCAN_INTERVAL_NS  (5 * SECOND_NS)
#define SCAN_TIMEOUT_NS           (3 * SECOND_NS)

struct replica_scan {
    struct vector replicas; /* A struct slot_range for each replica and range that it serves. */
    event_id timer;
    uint32_t socket;      /* It stays open between scans. */
    uint32_t node_index;  /* Selects the Sentinel or the node to query. */
    uint32_t round_robin; /* The position of the round robin. */
    uint16_t is_scanning; /* The timer is the timeout of a request, and not the interval. */
    uint16_t has_scanned; /* The first request has completed or failed. */
};

static struct replica_scan *replica_scan_get(const struct world *world,
                                             const struct call_target *target)
{
    assert(target->replica_scan != 0);
    return arena_at(&world->region, target->replica_scan);
}

/* --- Scanning --------------------------------------------------------------------------------- */

static void replica_scan_set_timer(struct world *world, uint32_t id, uint32_t index,
                                   uint64_t delay_ns)
{
    struct replica_scan *scan = replica_scan_get(world, call_target_at(world, id, index));
    world_cancel_timer(world, &scan->timer);
    scan->timer = world_after(world, delay_ns, id, (uint8_t)calls_of(world, id)->event,
                              &(struct payload){.u32 = {0, 0, index}});
}

static void replica_scan_send_request(struct world *world, uint32_t id,
                                      const struct call_target *target)
{
    assert(replica_scan_get(world, target)->socket != 0);
    const bool is_cluster = target->settings.lookup == LOOKUP_CLUSTER;
    const enum resp_type type = is_cluster ? RESP_CLUSTER_SLOTS : RESP_GET_REPLICAS;
    const struct message request = {.bytes = resp_request_bytes(type, 0, 0),
                                    .type = (uint16_t)type,
                                    .flags = is_cluster ? RESP_SLOTS_OF_REPLICAS : 0};
    tcp_send(world, replica_scan_get(world, target)->socket, id, &request);
}

static void replica_scan_begin(struct world *world, uint32_t id, uint32_t index)
{
    const struct call_target *target = call_target_at(world, id, index);
    struct replica_scan *scan = replica_scan_get(world, target);
    const char *names = call_target_names(world, target);
    assert(!scan->is_scanning);
    scan->is_scanning = 1;
    replica_scan_set_timer(world, id, index, SCAN_TIMEOUT_NS);
    if (scan->socket != 0) {
        replica_scan_send_request(world, id, target);
        return;
    }
    assert(names_count(names) != 0);
    scan->socket = connector_connect(
        world, id, component_named(world, names, scan->node_index % names_count(names)));
    if (scan->socket != 0)
        tcp_set_cookie(world, scan->socket, id, CALL_COOKIE_BIT | SCAN_COOKIE_BIT | index);
}

static void replica_scan_finish(struct world *world, uint32_t id, uint32_t index)
{
    const struct call_target *target = call_target_at(world, id, index);
    struct replica_scan *scan = replica_scan_get(world, target);
    scan->is_scanning = 0;
    scan->has_scanned = 1;
    replica_scan_set_timer(world, id, index,
                           target->settings.lookup == LOOKUP_CLUSTER ? CLUSTER_SCAN_INTERVAL_NS
                                                                     : SENTINEL_SCAN_INTERVAL_NS);
    if (!lettuce_reads_replicas(world, id, target))
        return;
    if (scan->socket != 0) /* Lettuce repeats only a scan that has failed. */
        world_cancel_timer(world, &scan->timer);
    const uint32_t lookup = lettuce_find(world, id, index, ENDPOINT_SLOT_LOOKUP, 0);
    if (lookup != 0)
        lettuce_resubmit(world, id, lookup);
}

/* The known replicas stay in use, and the next scan queries the next address. */
static void replica_scan_fail(struct world *world, uint32_t id, uint32_t index)
{
    struct replica_scan *scan = replica_scan_get(world, call_target_at(world, id, index));
    if (scan->socket != 0)
        tcp_close(world, scan->socket, id);
    scan->socket = 0;
    scan->node_index++;
    /* A connection that closes between scans does not make Lettuce scan again. */
    if (scan->is_scanning || calls_of(world, id)->read_mode != READ_MODE_MASTER)
        replica_scan_finish(world, id, index);
}

void replica_scan_request(struct world *world, uint32_t id, uint32_t index)
{
    struct call_target *target = call_target_at(world, id, index);
    if (target->replica_scan == 0)
        target->replica_scan = arena_take(&world->region, sizeof(struct replica_scan));
    if (target->replica_scan != 0 && !replica_scan_get(world, target)->is_scanning)
        replica_scan_begin(world, id, index);
}

bool replica_scan_has_ended(const struct world *world, const struct call_target *target)
{
    return target->replica_scan != 0 && replica_scan_get(world, target)->has_scanned != 0;
}

bool replicas_are_known(struct world *world, uint32_t id, uint32_t index)
{
    const struct call_target *target = call_target_at(world, id, index);
    if (calls_of(world, id)->read_mode == READ_MODE_MASTER)
        return true;
    if (target->replica_scan == 0)
        replica_scan_request(world, id, index);
    return replica_scan_has_ended(world, target);
}

void replica_scan_on_timer(struct world *world, uint32_t id, uint32_t index, bool stopped)
{
    struct call_target *target = call_target_at(world, id, index);
    struct replica_scan *scan = replica_scan_get(world, target);
    scan->timer = 0;
    if (stopped)
        replica_scan_set_timer(world, id, index, SENTINEL_SCAN_INTERVAL_NS);
    else if ((calls_of(world, id)->read_mode == READ_MODE_MASTER &&
              !lettuce_reads_replicas(world, id, target)) ||
             target->settings.lookup == LOOKUP_DIRECT)
        replica_scan_stop(world, id, target, true);
    else if (scan->is_scanning)
        replica_scan_fail(world, id, index);
    else
        replica_scan_begin(world, id, index);
}

void replica_scan_on_socket_event(struct world *world, uint32_t id, uint32_t index, uint32_t socket,
                                  enum socket_event event)
{
    const struct call_target *target = call_target_at(world, id, index);
    if (target->replica_scan == 0 || replica_scan_get(world, target)->socket != socket)
        return;
    struct replica_scan *scan = replica_scan_get(world, target);
    struct message reply;
    if (event == SOCKET_CONNECTED)
        replica_scan_send_request(world, id, target);
    if (event == SOCKET_FAILED || event == SOCKET_RESET)
        scan->socket = 0;
    if (event == SOCKET_FAILED || event == SOCKET_RESET || event == SOCKET_CLOSED)
        replica_scan_fail(world, id, index);
    while (event == SOCKET_READABLE && tcp_receive(world, socket, id, &reply)) {
        if (reply.type != RESP_REPLICAS && reply.type != RESP_SLOTS) {
            replica_scan_fail(world, id, index);
            return;
        }
        const struct slot_range *ranges = payload_of(world, &reply);
        vector_clear(&world->region, &scan->replicas);
        for (uint32_t i = 0; ranges != NULL && i < reply.payload_bytes / sizeof *ranges; i++) {
            struct slot_range *entry = vector_push(&world->region, &scan->replicas, sizeof *entry);
            if (entry != NULL)
                *entry = ranges[i];
        }
        replica_scan_finish(world, id, index);
    }
}

void replica_scan_stop(struct world *world, uint32_t id, struct call_target *target,
                       bool close_socket)
{
    if (target->replica_scan == 0)
        return;
    struct replica_scan *scan = replica_scan_get(world, target);
    if (close_socket && scan->socket != 0)
        tcp_close(world, scan->socket, id);
    world_cancel_timer(world, &scan->timer);
    vector_clear(&world->region, &scan->replicas);
    arena_give(&world->region, target->replica_scan, sizeof *scan);
    target->replica_scan = 0;
}

/* --- Reading ---------------------------------------------------------------------------------- */

bool call_is_read_only(const struct world *world, const struct call_target *target,
                       const struct outgoing_call *call)
{
    const struct message *message = &call->request.message;
    if (call_has_flag(call, CALL_HEALTH | CALL_PIPELINED))
        return false;
    if (call_has_flag(call, CALL_GENERATED))
        return !call_op_is_write(&target->settings);
    if (resp_is_session_command(message->type))
        return resp_session_admitted_as(message->type) == RESP_GET;
    if (message->type != RESP_STEP)
        return message->type == RESP_GET;
    const struct resp_step *step = payload_of(world, message);
    return step->operation == OPERATION_GET;
}

uint32_t replica_of_slot(const struct world *world, const struct call_target *target, uint32_t slot,
                         uint32_t i)
{
    const struct replica_scan *scan = replica_scan_get(world, target);
    for (uint32_t k = 0; k < scan->replicas.count; k++) {
        const struct slot_range *replica = vector_at(&world->region, &scan->replicas, k);
        if (slot >= replica->first && slot <= replica->last &&
            component_is_process(world, replica->node) && i-- == 0)
            return replica->node;
    }
    return 0;
}

uint32_t replica_choose_for_read(struct world *world, uint32_t id, const struct call_target *target,
                                 const struct outgoing_call *call)
{
    const enum read_mode mode = (enum read_mode)calls_of(world, id)->read_mode;
    if (mode == READ_MODE_MASTER || !call_is_read_only(world, target, call))
        return 0;
    struct replica_scan *scan = replica_scan_get(world, target);
    const uint32_t slot = call_slot(call);
    uint32_t count = 0;
    while (replica_of_slot(world, target, slot, count) != 0)
        count++;
    count += mode == READ_MODE_MASTER_SLAVE; /* The position after the replicas is the master's. */
    return count != 0 ? replica_of_slot(world, target, slot, scan->round_robin++ % count) : 0;
}

void replica_reads_enable(struct world *world, uint32_t id, uint32_t socket)
{
    const struct string name = string_of("READONLY");
    struct message command = {.bytes = 18, .type = RESP_QUERY};
    char *packed = payload_write(world, &command, strings_packed_bytes(&name, 1));
    if (packed == NULL)
        return;
    strings_pack(packed, &name, 1);
    tcp_send(world, socket, id, &command);
}
