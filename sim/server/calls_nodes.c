/*
 * Calls to a cluster: each goes to the node that serves its key, on a line to that node.
 *
 * The key is drawn when the call is due, so that its node is known.  calls_connections counts for
 * each node.  A call that finds no line to its node lets those to other nodes pass.
 */
#include "sim/net/resp.h"
#include "sim/server/server_state.h"

static struct slot_asker asker_of(const struct world *world, uint32_t id)
{
    return (struct slot_asker){.component = id,
                               .via = parameter_text(world, id, SERVER_VIA),
                               .open = connector_connect,
                               .cookie = (uint64_t)SERVER_SOCKET_SLOTS << 32};
}

void call_nodes_look(struct world *world, uint32_t id)
{
    struct server *v = server_of(world, id);
    v->by_slots = slots_are_asked(world, parameter_text(world, id, SERVER_VIA));
}

void call_nodes_ask(struct world *world, uint32_t id)
{
    struct server *v = server_of(world, id);
    const struct slot_asker by = asker_of(world, id);
    if (v->by_slots != 0)
        slots_ask(world, &v->slots, &by);
}

void call_nodes_socket(struct world *world, uint32_t id, uint32_t connection,
                       enum socket_event what)
{
    struct server *v = server_of(world, id);
    const struct slot_asker by = asker_of(world, id);
    if (v->slots.socket == connection)
        slots_socket(world, &v->slots, &by, what);
}

void call_nodes_silent(struct world *world, uint32_t id)
{
    struct server *v = server_of(world, id);
    const struct slot_asker by = asker_of(world, id);
    if (v->slots.socket != 0)
        slots_silent(world, &v->slots, &by);
    else
        call_nodes_ask(world, id);
}

/* --- lines ---------------------------------------------------------------------------------- */

/* An idle line to the node; 0: there is none.  *count: all lines to it. */
static uint32_t line_to(const struct world *world, const struct server *v, uint32_t node,
                        uint32_t *count)
{
    uint32_t found = 0;
    *count = 0;
    for (uint32_t line = 1; line <= v->lines.used; line++) {
        const struct line *l = line_at(world, v, line);
        if (l->state == 0 || l->pool != v->via_call || l->node != node)
            continue;
        ++*count;
        found = l->state == LINE_IDLE ? line : found;
    }
    return found;
}

bool call_nodes_settle(struct world *world, uint32_t id)
{
    struct server *v = server_of(world, id);
    struct call *pool = &v->calls[v->via_call];
    uint32_t most = pool->as.connections, count;
    struct job_queue later = {0};
    bool went = false;
    if (v->slots.ranges.count == 0) {
        call_nodes_ask(world, id);
        return false;
    }
    for (uint32_t i = job_pop(world, v, &pool->calling); i != 0;
         i = job_pop(world, v, &pool->calling)) {
        struct job *j = job_at(world, v, i);
        j->node = j->node != 0 ? j->node : slots_node_of(world, &v->slots, j->key);
        uint32_t line = line_to(world, v, j->node, &count);
        if (line == 0 && count >= most) {
            job_push(world, v, &later, i);
            continue;
        }
        if (line != 0) {
            idle_forget(ROW_LINKS(struct line, next, line_at(world, v, 1)), &pool->line_idle, line);
            calls_take_line(world, id, line, i);
        } else {
            calls_open_line(world, id, i);
        }
        went = true;
    }
    pool->calling = later;
    return went;
}

/* -MOVED: it goes to the node that was named, and the table is asked for. */
bool call_nodes_redirected(struct world *world, uint32_t id, uint32_t job,
                           const struct message *answer, unsigned why)
{
    struct server *v = server_of(world, id);
    struct job *j = job_at(world, v, job);
    if (v->by_slots == 0 || why == 0)
        return false;
    call_nodes_ask(world, id);
    if (why != REFUSED_MOVED || j->moved == REDIRECTS_MOST)
        return false;
    j->moved++;
    j->node = answer->moved.to;
    j->line = 0;
    call_waits(world, v, v->via_call, job);
    return true;
}
