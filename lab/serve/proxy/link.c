/*
 * Handles one proxied connection: reads, buffers, drops or forwards its data according to the
 * active fault.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/serve/proxy/state.h"

#define TOTAL_BUFFER_BYTES                                                                         \
    (64u << 20) /* Above this total, each side buffers only one small chunk. */
#define SMALL_BYTES 2048u
/* A close this soon after a request, as with QUIT, is not counted as a timeout. */
#define QUIT_GRACE_NS (10 * FAULT_PROXY_MS)
#define RTO_MIN_NS    (200 * FAULT_PROXY_MS) /* Linux's TCP_RTO_MIN and TCP_RTO_MAX. */
#define RTO_MAX_NS    (120 * FAULT_PROXY_SECOND)

static void emit_proxy_event(const struct through *through, uint32_t line, enum line_news news)
{
    if (through->options.news)
        through->options.news(through->options.user, line, news);
}

void line_count_rejection(struct through *through, uint32_t line)
{
    bool known = through->lines[line].full;
    through->lines[line].counts.turned_away++;
    through->lines[line].full = true;
    if (!known)
        emit_proxy_event(through, line, NEWS_NO_ROOM);
}

static void piece_drop(struct through *through, struct side *side)
{
    struct piece *piece = side->first;
    side->first = piece->next;
    side->held -= sizeof *piece + piece->bytes;
    through->held -= sizeof *piece + piece->bytes;
    free(piece);
}

void link_close(struct through *through, struct link *link, bool reset)
{
    for (struct side *side = link->sides; side < link->sides + SIDES; side++) {
        while (side->first)
            piece_drop(through, side);
        if (side->stream >= 0)
            stream_close(side->stream, reset);
    }
    link_schedule(through, link, DUE_NEVER);
    *link = (struct link){.next_free = through->first_free};
    through->first_free = (uint32_t)(link - through->links) + 1;
}

/* --- Tracking how long the app waits ---------------------------------------------------------- */

static void link_enter(const struct through *through, struct link *link, enum link_state state)
{
    link->state = state;
    link->since_ns = through->now_ns;
}

static void link_app_closed(struct through *through, struct link *link)
{
    struct proxy_endpoint *line = &through->lines[link->line];
    if (link->state == LINK_CLOSED)
        return;
    if (link->state == LINK_WAITS && line->state != LINE_HEALTHY &&
        through->now_ns - link->since_ns > QUIT_GRACE_NS) {
        line->counts.gave_up++;
        line->counts.gave_up_ns = through->now_ns - link->since_ns;
    }
    link_enter(through, link, LINK_CLOSED);
}

static void count_sent(struct through *through, struct link *link, uint64_t bytes)
{
    link->sent += bytes;
    through->lines[link->line].counts.sent += bytes;
    if (link->state == LINK_IDLE)
        link_enter(through, link, LINK_WAITS);
}

static void count_received(struct through *through, struct link *link, uint64_t bytes)
{
    struct proxy_endpoint *line = &through->lines[link->line];
    uint64_t second = through->now_ns / FAULT_PROXY_SECOND;
    link->received += bytes;
    line->counts.received += bytes;
    if (link->state == LINK_WAITS) {
        if (second != line->second) {
            line->answers[1] = second == line->second + 1 ? line->answers[0] : 0;
            line->answers[0] = 0;
            line->second = second;
        }
        line->answers[0]++;
        line->counts.answers++;
        line->counts.answer_ns = through->now_ns - link->since_ns;
    }
    if (link->state != LINK_CLOSED)
        link_enter(through, link, LINK_IDLE);
}

/* --- Connecting to the server ----------------------------------------------------------------- */

static void record_server_state(struct through *through, uint32_t line, bool down)
{
    bool changed = through->lines[line].down != down;
    through->lines[line].down = down;
    if (changed)
        emit_proxy_event(through, line, down ? NEWS_SERVER_DOWN : NEWS_SERVER_UP);
}

/* Starts or completes the connection to the server. Returns false if the server cannot be
 * reached. */
static bool server_connect(struct through *through, struct link *link)
{
    const struct target *target = &through->targets.at[link->line];
    struct side *server = &link->sides[SERVER];
    if (server->stream >= 0) {
        if (!server->writable)
            return true;
        link->connected = stream_is_connected(server->stream);
        if (link->connected) {
            record_server_state(through, link->line, false);
            return true;
        }
        stream_close(server->stream, true);
        *server = (struct side){.stream = -1};
    }
    while (link->tries < 1 + target->either) {
        struct loopback to = target->at;
        to.six |= link->tries++ > 0;
        int stream = stream_connect(&through->streams, &to,
                                    link_tag((uint32_t)(link - through->links), SERVER));
        if (stream == STREAM_NO_ROOM) {
            line_count_rejection(through, link->line);
            return false;
        }
        if (stream >= 0) {
            server->stream = stream;
            return true;
        }
    }
    record_server_state(through, link->line, true);
    return false;
}

/* --- Forwarding data -------------------------------------------------------------------------- */

/* Returns how many bytes may be read now. At 0, the kernel's buffers fill up and the sender
 * blocks. */
static size_t readable_bytes_allowed(const struct through *through, const struct side *side)
{
    if (!side->readable || side->ended || side->held >= FAULT_PROXY_FLOW_BYTES)
        return 0;
    if (through->held >= TOTAL_BUFFER_BYTES)
        return side->first ? 0 : SMALL_BYTES;
    size_t left = FAULT_PROXY_FLOW_BYTES - side->held;
    return left < PIECE_BYTES ? left : PIECE_BYTES;
}

/* Reads the available data into the side's buffer. Returns false if out of memory. */
static bool side_read(struct through *through, struct link *link, unsigned from)
{
    struct side *side = &link->sides[from];
    for (size_t room; (room = readable_bytes_allowed(through, side)) > 0;) {
        long bytes = stream_read(side->stream, through->buffer, room);
        if (bytes == STREAM_WAITS) {
            side->readable = false;
        } else if (bytes <= 0) {
            side->broken |= bytes < 0;
            side->ended = true;
            side->ended_ns = through->now_ns;
        } else {
            struct piece *piece = malloc(sizeof *piece + (size_t)bytes);
            if (!piece)
                return false;
            *piece = (struct piece){.read_ns = through->now_ns, .bytes = (uint32_t)bytes};
            memcpy(piece->at, through->buffer, piece->bytes);
            *(side->first ? &side->last->next : &side->first) = piece;
            side->last = piece;
            side->held += sizeof *piece + piece->bytes;
            through->held += sizeof *piece + piece->bytes;
            if (from == APP)
                count_sent(through, link, piece->bytes);
        }
    }
    return true;
}

/* Returns when the side's next chunk, or its close if no data is left, may be forwarded. */
static uint64_t side_due(const struct through *through, const struct link *link, unsigned from)
{
    const struct proxy_endpoint *line = &through->lines[link->line];
    const struct side *side = &link->sides[from];
    if (!link->connected || line->state == LINE_CUT || line->state == LINE_FROZEN ||
        (from == SERVER && line->state == LINE_DROPS_RESPONSES))
        return DUE_NEVER;
    if (side->first ? !link->sides[!from].writable
                    : !side->ended || (side->finished && !side->broken))
        return DUE_NEVER;
    uint64_t due_ns = side->first ? side->first->read_ns : side->ended_ns;
    due_ns += from == SERVER && line->state == LINE_SLOW ? line->delay_ns : 0;
    return due_ns > side->again_ns ? due_ns : side->again_ns;
}

/* Forwards the data that is due. Returns false if a reset must be forwarded. */
static bool side_forward(struct through *through, struct link *link, unsigned from)
{
    struct side *side = &link->sides[from], *to = &link->sides[!from];
    while (side_due(through, link, from) <= through->now_ns) {
        struct piece *piece = side->first;
        if (!piece && side->broken)
            return false;
        if (!piece) {
            stream_finish(to->stream);
            side->finished = true;
            continue;
        }
        long bytes =
            stream_write(to->stream, piece->at + piece->written, piece->bytes - piece->written);
        if (bytes == STREAM_WAITS) {
            to->writable = false;
        } else if (bytes == STREAM_BROKEN) { /* Its earlier data is still forwarded. */
            to->broken = to->readable = true;
            piece_drop(through, side);
        } else {
            piece->written += (uint32_t)bytes;
            if (from == SERVER)
                count_received(through, link, (uint64_t)bytes);
            if (piece->written == piece->bytes)
                piece_drop(through, side);
        }
    }
    return true;
}

static void drop_buffered_responses(struct through *through, struct link *link)
{
    struct side *server = &link->sides[SERVER];
    through->lines[link->line].counts.lost += server->first && !link->lost;
    link->lost |= server->first != NULL;
    while (server->first)
        piece_drop(through, server);
}

/* Schedules retransmissions when a partition ends. The sender would have retried after 0.2 s and
 * doubled the interval each time. */
void link_schedule_retransmit(struct through *through, struct link *link)
{
    uint64_t cut_ns = through->lines[link->line].since_ns;
    for (struct side *side = link->sides; side < link->sides + SIDES; side++) {
        if (!side->first && (!side->ended || side->finished))
            continue;
        uint64_t at_ns = side->first ? side->first->read_ns : side->ended_ns, rto_ns = RTO_MIN_NS;
        if (side->again_ns < at_ns && at_ns < cut_ns)
            at_ns = cut_ns;
        do {
            at_ns += rto_ns;
            rto_ns = 2 * rto_ns < RTO_MAX_NS ? 2 * rto_ns : RTO_MAX_NS;
        } while (at_ns < through->now_ns);
        side->again_ns = at_ns;
    }
}

/* Moves data in both directions. Returns false if the connection must be reset. */
static bool link_move(struct through *through, struct link *link)
{
    enum line_state state = through->lines[link->line].state;
    bool stalled = state == LINE_CUT || state == LINE_FROZEN;
    /* Resuming after a dropped response would give the driver the response to a different
     * request. */
    if (link->lost && !stalled && state != LINE_DROPS_RESPONSES)
        return false;
    if (!link->connected && !stalled && !server_connect(through, link))
        return false;
    if (!side_read(through, link, APP) || (link->connected && !side_read(through, link, SERVER)))
        return false;
    if (link->app_closed)
        link_app_closed(through, link);
    if (state == LINE_DROPS_RESPONSES)
        drop_buffered_responses(through, link);
    return side_forward(through, link, SERVER) && side_forward(through, link, APP);
}

void link_pump(struct through *through, struct link *link)
{
    const struct side *app = &link->sides[APP], *server = &link->sides[SERVER];
    bool reset = !link_move(through, link);
    if (reset || (app->finished && (server->finished || (link->lost && server->ended)))) {
        link_close(through, link, reset || link->lost);
        return;
    }
    uint64_t up_ns = side_due(through, link, APP), down_ns = side_due(through, link, SERVER);
    if (readable_bytes_allowed(through, app) ||
        (link->connected && readable_bytes_allowed(through, server)))
        link_schedule(through, link, through->now_ns); /* Run again after the other connections. */
    else
        link_schedule(through, link, up_ns < down_ns ? up_ns : down_ns);
}
