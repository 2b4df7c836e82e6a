/*
 * op=location: each connection follows something that moves every `update`, and polls for it, polls
 * long, or is told over a WebSocket.
 *
 * What moves and who polls have phases of their own, drawn once.  A move that is seen counts its
 * delay; moves before the first answer do not count.
 */
#include "sim/client/crowd.h"
#include "sim/client/user_view.h"

__extension__ typedef unsigned __int128 u128;

static enum client_mode mode_of(const struct world *world, uint32_t id)
{
    return (enum client_mode)client_of(world, id)->crowd.mode;
}

static uint64_t every_of(const struct world *world, uint32_t id)
{
    return client_of(world, id)->crowd.update_ns;
}

/* A moment within `every_ns`, of its own for each number: a random one for the first, the others
 * spread between (Roberts' R2 sequence, its two steps in 2^-64), so that what many see on average
 * is not the luck of a draw. */
#define STEP_OF_MOVES 0xC13FA9A902A6328Full
#define STEP_OF_POLLS 0x91E10DA5C79E7B1Cull
static uint64_t moment_of(uint64_t start, uint32_t number, uint64_t step, uint64_t every_ns)
{
    return (uint64_t)(((u128)(start + number * step) * every_ns) >> 64);
}

static struct view *view_need(struct world *world, uint32_t id, uint32_t number)
{
    struct client *c = client_of(world, id);
    struct view *view = view_at(world, c, number);
    if (view->at_ns == 0)
        view->at_ns = 1 + moment_of(c->crowd.moves, number, STEP_OF_MOVES, every_of(world, id));
    return view;
}

/* Showing a move also ends the wait of the moves that were skipped before it, each of which is one
 * interval older than the next. */
static void location_record_lag(struct crowd *crowd, uint64_t delay_ns, uint64_t skipped)
{
    uint64_t mean_ns = delay_ns + skipped * crowd->update_ns / 2;
    crowd->lag_sum_us += (skipped + 1) * (mean_ns / 1000);
    crowd->lag_count += skipped + 1;
}

/* It knows of this move from now on, and never will of those between the last one and this. */
static void view_jumps(struct world *world, uint32_t id, uint32_t number, uint64_t move_ns,
                       bool shown)
{
    struct client *c = client_of(world, id);
    struct view *view = view_at(world, c, number);
    struct followed *phone = &c->crowd.followed;
    uint64_t every_ns = every_of(world, id), moves = 0;
    if (view->first_ns == 0) {
        view->first_ns = move_ns + 1;
        if (number == 1)
            *phone = (struct followed){.shown = 1};
    } else if (move_ns > view->seen_ns) {
        moves = move_ns - view->seen_ns == every_ns
                    ? 1
                    : position_moves(move_ns, view->at_ns - 1, every_ns) -
                          position_moves(view->seen_ns, view->at_ns - 1, every_ns);
    }
    view->seen_ns = move_ns > view->seen_ns ? move_ns : view->seen_ns;
    if (moves == 0)
        return;
    c->crowd.updates_missed += moves - shown;
    view->skipped += moves - shown;
    if (shown) {
        location_record_lag(&c->crowd, world->now_ns - move_ns, view->skipped);
        view->skipped = 0;
    }
    if (number != 1)
        return;
    phone->shown = (moves < USER_VIEW_MOVES ? phone->shown << moves : 0) | shown;
    phone->late_ns = shown ? world->now_ns - move_ns : phone->late_ns;
}

/* --- asking --------------------------------------------------------------------------------- */

static void ask(struct world *world, uint32_t id, uint32_t number)
{
    struct client *c = client_of(world, id);
    const struct view *view = view_need(world, id, number);
    bool awaits = mode_of(world, id) == CLIENT_POLLS_LONG;
    const struct message asks = {.bytes = POSITION_ASK_BYTES,
                                 .type = awaits ? POSITION_AWAIT : POSITION_ASK,
                                 .position = {.every_ns = every_of(world, id),
                                              .move_ns = view->seen_ns,
                                              .phase_ns = view->at_ns - 1,
                                              .who = member_who(world, id, number)}};
    if (!tcp_send(world, member_at(world, c, number)->socket, id, &asks))
        return;
    c->crowd.requests++;
    c->crowd.bytes += asks.bytes;
    if (!awaits) /* a long poll's answer comes when it comes */
        member_asks(world, id, number);
}

void location_connected(struct world *world, uint32_t id, uint32_t number)
{
    const struct view *view = view_need(world, id, number);
    struct message upgrade = ws_upgrade_request(member_who(world, id, number),
                                                parameter_get(world, id, CLIENT_DEFLATE) != 0);
    upgrade.position.every_ns = every_of(world, id);
    upgrade.position.phase_ns = view->at_ns - 1;
    if (mode_of(world, id) == CLIENT_IS_TOLD)
        tcp_send(world, member_at(world, client_of(world, id), number)->socket, id, &upgrade);
    else
        member_opened(world, id, number);
}

void location_opened(struct world *world, uint32_t id, uint32_t number)
{
    struct client *c = client_of(world, id);
    const struct view *view = view_need(world, id, number);
    switch (mode_of(world, id)) {
    case CLIENT_POLLS:
        if (member_at(world, c, number)->due_ns != 0)
            ask(world, id, number); /* its poll was due */
        else
            member_wait(world, id, number,
                        moment_of(c->crowd.polls, number, STEP_OF_POLLS,
                                  parameter_get(world, id, CLIENT_INTERVAL)));
        break;
    case CLIENT_POLLS_LONG:
        ask(world, id, number);
        break;
    case CLIENT_IS_TOLD: /* from the 101 on */
        view_jumps(world, id, number,
                   position_move(world->now_ns, view->at_ns - 1, every_of(world, id)), false);
        break;
    }
}

void location_due(struct world *world, uint32_t id, uint32_t number)
{
    const struct member *m = member_at(world, client_of(world, id), number);
    outage_seconds_due(world, id);
    member_wait(world, id, number, parameter_get(world, id, CLIENT_INTERVAL));
    if (m->state == MEMBER_RESTING)
        member_connect(world, id, number);
    else if (m->state == MEMBER_OPEN && !m->asked)
        ask(world, id, number);
}

/* Its polls go on as they would have. */
bool location_rests(struct world *world, uint32_t id, uint32_t number)
{
    struct client *c = client_of(world, id);
    struct member *m = member_at(world, c, number);
    if (mode_of(world, id) != CLIENT_POLLS || number > c->crowd.begun)
        return false;
    uint64_t wait_ns = parameter_get(world, id, CLIENT_INTERVAL);
    if (m->due_ns > world->now_ns)
        wait_ns = m->due_ns - world->now_ns;
    member_set_state(&client_of(world, id)->crowd, m, MEMBER_RESTING);
    m->tries = 0;
    member_wait(world, id, number, wait_ns);
    return true;
}

/* --- seeing --------------------------------------------------------------------------------- */

static void seen(struct world *world, uint32_t id, uint32_t number, const struct message *message)
{
    struct client *c = client_of(world, id);
    const struct view *view = view_at(world, c, number);
    c->crowd.bytes += message->bytes;
    if (view->first_ns != 0 && message->position.move_ns > view->seen_ns) {
        uint64_t delay_ns = world->now_ns - message->position.move_ns;
        c->crowd.updates_seen++;
        histogram_record(&world->region, &c->latency, delay_ns);
        recent_add(world, &c->recent, delay_ns);
    }
    view_jumps(world, id, number, message->position.move_ns, true);
}

static void answered(struct world *world, uint32_t id, uint32_t number,
                     const struct message *message)
{
    bool closes =
        (message->flags & HTTP_FLAG_CLOSE) != 0 || parameter_get(world, id, CLIENT_KEEPALIVE) == 0;
    bool polls = mode_of(world, id) == CLIENT_POLLS;
    if (message->type != POSITION) {
        member_lost(world, id, number);
        return;
    }

    member_answered(world, id, number);
    seen(world, id, number, message);
    if (polls)
        outage_seconds_ended(world, id, member_at(world, client_of(world, id), number)->since_ns,
                             true);
    if (closes) {
        member_close(world, id, number);
        if (!location_rests(world, id, number))
            member_connect(world, id, number);
    } else if (!polls) {
        ask(world, id, number);
    }
}

void location_heard(struct world *world, uint32_t id, uint32_t number,
                    const struct message *message)
{
    static const struct message pong = {.bytes = WS_PONG_BYTES, .type = WS_PONG};
    uint32_t socket = member_at(world, client_of(world, id), number)->socket;
    switch (message->type) {
    case WS_POSITION:
        seen(world, id, number, message);
        break;
    case WS_SWITCHED:
        member_opened(world, id, number);
        break;
    case WS_PING:
        tcp_send(world, socket, id, &pong);
        break;
    case POSITION:
    case HTTP_RESPONSE:
        answered(world, id, number, message);
        break;
    case WS_DELIVERY: /* said in its room when it still was op=ws, to the connection before */
        deliveries_lost(world, message);
        break;
    default:
        member_lost(world, id, number);
        break;
    }
}

/* --- counting ------------------------------------------------------------------------------- */

static uint64_t updates_of(const struct world *world, uint32_t id, uint32_t number)
{
    const struct view *view = view_at(world, client_of(world, id), number);
    uint64_t every_ns = every_of(world, id), at_ns = view->at_ns - 1;
    if (view->first_ns == 0)
        return 0;
    return position_moves(world->now_ns, at_ns, every_ns) -
           position_moves(view->first_ns - 1, at_ns, every_ns);
}

uint64_t location_updates(const struct world *world, uint32_t id)
{
    const struct client *c = client_of(world, id);
    uint64_t updates = c->crowd.updates_before;
    for (uint32_t number = 1; c->crowd.views != 0 && number <= c->crowd.limit; number++)
        updates += updates_of(world, id, number);
    return updates;
}

uint64_t location_last_second(const struct world *world, uint32_t id)
{
    const struct client *c = client_of(world, id);
    uint64_t every_ns = every_of(world, id), moves = 0;
    uint64_t from_ns = world->now_ns > SECOND_NS ? world->now_ns - SECOND_NS : 0;
    for (uint32_t number = 1; c->crowd.views != 0 && number <= c->crowd.limit; number++) {
        const struct view *view = view_at(world, c, number);
        if (view->first_ns == 0)
            continue;
        uint64_t since_ns = view->first_ns - 1 > from_ns ? view->first_ns - 1 : from_ns;
        moves += position_moves(world->now_ns, view->at_ns - 1, every_ns) -
                 position_moves(since_ns, view->at_ns - 1, every_ns);
    }
    return moves;
}

void location_forget(struct world *world, uint32_t id, uint32_t number)
{
    struct client *c = client_of(world, id);
    c->crowd.updates_before += updates_of(world, id, number);
    *view_at(world, c, number) = (struct view){0};
}

void location_end(struct world *world, uint32_t id)
{
    struct client *c = client_of(world, id);
    c->crowd.updates_before = location_updates(world, id);
    if (c->crowd.views != 0)
        arena_give(&world->region, c->crowd.views, (uint64_t)c->crowd.limit * sizeof(struct view));
    c->crowd.views = 0;
}
