/* The server side of reliable chat: it acknowledges messages and answers catch-up requests. */
#include "sim/kubernetes/fleet.h"
#include "sim/net/payload.h"
#include "sim/net/bus_message.h"
#include "sim/route/process_routes.h"
#include "sim/server/server_state.h"
#include "sim/sql/history.h"

/* --- Settings --------------------------------------------------------------------------------- */

static const struct error_code not_a_table = {
    .message = {{"`{0}` is of kind {1}, but history= requires a table",
                 "`{0}`의 종류는 {1}입니다. history=에는 테이블을 지정하세요"}}};
static const struct error_code conflicting_history = {
    .message = {{"{0} already has history={1}, and all servers must use the same table",
                 "{0} 서버에 이미 history={1} 설정이 있습니다. 모든 서버가 같은 테이블을 써야 "
                 "합니다"}}};

bool catch_up_check(const struct world *world, uint32_t id, const uint64_t *values,
                    struct error *error)
{
    const char *name = string_at(world, (ref)values[SERVER_HISTORY]);
    if (!route_parameter_check(world, values, SERVER_HISTORY_ROUTE, error))
        return false;
    if (name[0] == 0)
        return true;
    const uint32_t table = component_find(world, name);
    if (table == 0)
        return error_set(error, ERROR_NOTHING_NAMED, SERVER_HISTORY, name);
    if (component_at(world, table)->kind != KIND_TABLE)
        return error_set(error, &not_a_table, SERVER_HISTORY, name,
                         component_kind(world, table)->name);
    if (strcmp(name, parameter_text(world, id, SERVER_HISTORY)) == 0)
        return true;
    /* The pods of a Deployment get a new value one after another. */
    const struct fleet *fleet = fleet_containing(world, id);
    for (uint32_t other = 0; (other = component_next(world, other, KIND_SERVER)) != 0;) {
        const uint64_t *file = arena_at(&world->region, component_at(world, other)->file);
        const char *other_name = string_at(world, (ref)file[SERVER_HISTORY]);
        if (other != id && other_name[0] != 0 && strcmp(other_name, name) != 0 &&
            (fleet == NULL || fleet != fleet_containing(world, other)))
            return error_set(error, &conflicting_history, SERVER_HISTORY,
                             component_at(world, other)->name, other_name);
    }
    return true;
}

static uint32_t configured_table(const struct world *world, uint32_t id)
{
    const char *name = parameter_text(world, id, SERVER_HISTORY);
    const uint32_t table = name[0] != 0 ? component_find(world, name) : 0;
    return table != 0 && component_at(world, table)->kind == KIND_TABLE ? table : 0;
}

void catch_up_configure(struct world *world, uint32_t id, bool is_removed)
{
    uint32_t table = is_removed ? 0 : configured_table(world, id);
    for (uint32_t other = 0; table == 0 && history_table(world) != 0 &&
                             (other = component_next(world, other, KIND_SERVER)) != 0;)
        table = other != id ? configured_table(world, other) : 0;
    history_set_table(world, table);
}

bool server_is_history_route(const struct world *world, uint32_t route)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_SERVER)) != 0;)
        if (component_find(world, parameter_text(world, id, SERVER_HISTORY_ROUTE)) == route)
            return true;
    return false;
}

/* --- Messages --------------------------------------------------------------------------------- */

static uint32_t host_key_of(const struct world *world, uint32_t id, const struct job *j)
{
    return audience_at(world, server_of(world, id), j->audience)->client;
}

void catch_up_frame_read(struct world *world, uint32_t id, struct job *j,
                         const struct message *frame)
{
    if (frame->type == WS_CATCH_UP) {
        j->catch_up.room = frame->page.room;
        j->catch_up.after = frame->page.after;
    } else if (frame->type == WS_TEXT) {
        uint32_t message = history_message(world, host_key_of(world, id, j), frame->ws.number);
        j->request = message != 0 ? history_request_id(world, message) : 0;
    }
}

static void catch_up_send_ack(struct world *world, uint32_t id, const struct job *j)
{
    struct channel *channel = channel_at(world, server_of(world, id), j->channel);
    const struct message ack = {.bytes = WS_ACK_BYTES, .type = WS_ACK, .ws = {.number = j->number}};
    if (channel->socket != 0) /* If the buffer is full, the client resends. */
        channel_send_frame(world, id, channel, &ack);
}

static bool catch_up_acks_after_publish(const struct world *world, uint32_t id, const struct job *j)
{
    return j->post != 0 && server_of(world, id)->usual.publishes &&
           parameter_get(world, id, SERVER_ACK_AFTER) == ACK_AFTER_PUBLISH;
}

/* Returns true if the job has finished, because its route returned an outcome other than `ok`. */
static bool acknowledge_message(struct world *world, uint32_t id, uint32_t job)
{
    const struct server *server = server_of(world, id);
    const struct job *j = job_at(world, server, job);
    const uint32_t host_key = host_key_of(world, id, j);
    if (history_message(world, host_key, j->number) == 0)
        return false; /* The message was sent while no server had a history. */
    if (j->failure > NAME_OK || !catch_up_acks_after_publish(world, id, j))
        catch_up_send_ack(world, id, j);
    if (j->failure <= NAME_OK) {
        history_broadcast(world, host_key, j->number);
        return false;
    }
    if (j->post != 0)
        bus_message_fails(world, j->post, MISSED_RETURNED);
    else
        deliveries_missed(world, j->who.client, MISSED_RETURNED, j->room.count, j->sent_ns);
    work_over(world, id, job);
    return true;
}

/* --- Catch-up requests ------------------------------------------------------------------------ */

void catch_up_free(struct world *world, struct job *j)
{
    if (j->type != WS_CATCH_UP || j->page == 0)
        return;
    arena_give(&world->region, j->page, sizeof(struct history_page));
    j->page = 0;
}

/* Returns false if the reply does not fit.  The kernel takes any single message while it has room,
 * so a page that is larger than both the kernel's buffer and the server's is rejected here. */
static bool page_send(struct world *world, uint32_t id, const struct job *j)
{
    struct server *server = server_of(world, id);
    const struct channel *channel = channel_at(world, server, j->channel);
    const struct history_page *page = arena_at(&world->region, j->page);
    const uint64_t bytes = ws_frame_bytes(WS_PAGE_DATA_BYTES + page->bytes, false);
    const uint64_t capacity =
        parameter_get(world, component_at(world, id)->machine, MACHINE_TCP_WMEM) +
        parameter_get(world, id, SERVER_SEND_BUFFER);
    if (bytes > capacity || bytes > INT32_MAX || (channel->flags & CHANNEL_FULL) != 0 ||
        channel->kept.first != 0)
        return false;
    struct message reply = {
        .bytes = (uint32_t)bytes,
        .type = WS_PAGE,
        .page = {j->catch_up.room, j->catch_up.after, page->last_id, page->count}};
    const uint32_t id_bytes = page->count * (uint32_t)sizeof page->ids[0];
    void *ids = page->count != 0 ? payload_write(world, &reply, id_bytes) : NULL;
    if (ids != NULL)
        memcpy(ids, page->ids, id_bytes);
    if (world->region.full ||
        !channel_send_frame(world, id, channel_at(world, server, j->channel), &reply))
        return false;
    server->deliveries += page->count;
    return true;
}

static void catch_up_fail_request(struct world *world, uint32_t id, uint32_t channel)
{
    /* A page without a room is an error. */
    const struct message error = {.bytes = (uint32_t)ws_frame_bytes(WS_PAGE_DATA_BYTES, false),
                                  .type = WS_PAGE};
    if (parameter_get(world, id, SERVER_HISTORY_FAILURE) == HISTORY_FAILURE_CLOSE ||
        !channel_send_frame(world, id, channel_at(world, server_of(world, id), channel), &error))
        channel_close(world, id, channel);
}

/* Sends the page.  Without a page, the route has failed. */
static void request_end(struct world *world, uint32_t id, uint32_t job)
{
    struct server *server = server_of(world, id);
    struct job *j = job_at(world, server, job);
    const struct channel *channel = channel_at(world, server, j->channel);
    if (channel->socket != 0 && j->page == 0)
        catch_up_fail_request(world, id, j->channel);
    else if (channel->socket != 0 && !page_send(world, id, j))
        fanout_close_slow(world, id, j->channel);
    catch_up_free(world, job_at(world, server, job));
    work_over(world, id, job);
}

/* Reads the page now, and sends it after its CPU time. */
static void prepare_page(struct world *world, uint32_t id, uint32_t job, uint32_t max_messages)
{
    struct job *j = job_at(world, server_of(world, id), job);
    uint64_t cost_ns = 0;
    j->page = arena_take(&world->region, sizeof(struct history_page));
    if (j->page != 0) {
        struct history_page *page = arena_at(&world->region, j->page);
        history_page_read(world, j->catch_up.room, j->catch_up.after, max_messages, page);
        cost_ns = page->count * parameter_get(world, id, SERVER_DELIVERY_COST);
    }
    j->state = JOB_WORKS;
    if (cost_ns != 0)
        cpu_run_charged(world, id, cost_ns, SERVER_EVENT_WORKED, (struct payload){.u32 = {job}});
    else
        request_end(world, id, job);
}

void catch_up_worked(struct world *world, uint32_t id, uint32_t job)
{
    const struct server *server = server_of(world, id);
    struct job *j = job_at(world, server, job);
    if (j->page != 0) {
        request_end(world, id, job);
        return;
    }
    if (configured_table(world, id) != 0)
        j->route = component_find(world, parameter_text(world, id, SERVER_HISTORY_ROUTE));
    if (j->route == 0) {
        prepare_page(world, id, job, 0);
        return;
    }
    j->request =
        history_new_request(world, j->catch_up.room, channel_at(world, server, j->channel)->member);
    job_run_start(world, id, job);
}

bool catch_up_route_ended(struct world *world, uint32_t id, uint32_t job, uint32_t status)
{
    const struct job *j = job_at(world, server_of(world, id), job);
    if (j->type == WS_TEXT && j->stage == STAGE_BUS && catch_up_acks_after_publish(world, id, j))
        catch_up_send_ack(world, id, j);
    if (j->type != WS_CATCH_UP)
        return j->type == WS_TEXT && j->stage == STAGE_NONE && status == 200 &&
               acknowledge_message(world, id, job);
    if (status == 200)
        prepare_page(world, id, job, HISTORY_PAGE_MAX);
    else
        request_end(world, id, job);
    return true;
}
