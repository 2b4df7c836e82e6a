/* The keys that choose a connection and a packet, and drop one. */
#include "lab/screens/ladder/screen.h"

#include <stdio.h>

#include "lab/app/drive.h"
#include "lab/app/guide.h"
#include "lab/app/keys.h"
#include "lab/app/twins.h"
#include "lab/screens/ladder/words.h"
#include "sim/net/way.h"

#define AFTER_DROP_NS (2 * SECOND_NS) /* a first retransmission and its answer are seen */

static struct ladder_side *side_of(struct model *model)
{
    struct ladders *ladders = &model->ladders;
    return ladders->sides ? &ladders->sides[ladders_side(model)] : NULL;
}

static void press_ladder(struct model *model)
{
    if (guide_asks(model)) {
        model_tell(model, "%s", model_say(model, WORD_SHOWN_AFTER_GUESS));
        return;
    }
    drive_play(model, false);
    model_show(model, PLACE_LADDER);
    if (!ladders_open(model)) {
        model_back(model);
        model_tell(model, "%s", model_say(model, WORD_NO_PACKETS));
    }
    model_look(model);
}

/* Up and down over the packets; the answer's mark is passed over. */
static void ladder_row_step(struct model *model, int by)
{
    struct ladder_side *side = side_of(model);
    uint32_t row = side ? ladders_row(side) : 0;
    if (!side || !side->known)
        return;
    uint32_t last = side->scene.count - 1;
    for (int steps = by < 0 ? -by : by; steps > 0;) {
        if (by < 0 ? row == 0 : row == last)
            break;
        row = by < 0 ? row - 1 : row + 1;
        steps -= side->scene.rows[row].number != 0;
    }
    if (side->scene.rows[row].number == 0) /* a mark is no packet: stay where one is */
        return;
    side->row = row == last ? LADDER_LAST : row;
    model->redraw = true;
}

/* What was chosen stays, whatever comes; the newest of all follows what comes. */
static void pin(struct ladder_side *side)
{
    const struct ladder_scene *scene = &side->scene;
    bool newest = scene->connection_at == scene->connections;
    bool last = scene->exchange_at == scene->exchanges;
    side->connection = newest && last ? 0 : scene->connection;
    side->exchange = last ? 0 : scene->exchange_at;
}

static void look_anew(struct model *model, struct ladder_side *side, uint32_t back)
{
    side->row = LADDER_LAST;
    ladders_look_at(model, side, back);
    pin(side);
    model->redraw = true;
}

static void ladder_exchange_step(struct model *model, int by)
{
    struct ladder_side *side = side_of(model);
    if (!side || !side->known)
        return;
    uint32_t at = side->scene.exchange_at;
    if (by < 0 ? at == 1 : at == side->scene.exchanges)
        return;
    side->connection = side->scene.connection;
    side->exchange = by < 0 ? at - 1 : at + 1;
    look_anew(model, side, 0);
}

static void ladder_connection_step(struct model *model, int by)
{
    struct ladder_side *side = side_of(model);
    if (!side || !side->known)
        return;
    uint32_t back = side->scene.connections - side->scene.connection_at;
    if (by < 0 ? side->scene.connection_at == 1 : back == 0)
        return;
    side->connection = 0;
    side->exchange = 0;
    look_anew(model, side, by < 0 ? back + 1 : back - 1);
}

static void press_other_side(struct model *model)
{
    struct ladders *ladders = &model->ladders;
    ladders->side = 1 - ladders_side(model);
    if (model->twins.large)
        model->twins.large = ladders->side + 1;
    model->redraw = true;
}

static void press_next_packet(struct model *model)
{
    struct ladder_side *side = side_of(model);
    if (!side)
        return;
    side->row = LADDER_LAST;
    model->ladders.heard = side->record.heard + 1;
    drive_seek(model);
}

static void press_packet(struct model *model)
{
    struct ladder_side *side = side_of(model);
    if (!side || !side->known) {
        model_tell(model, "%s", model_say(model, WORD_NO_PACKETS));
        return;
    }
    const struct ladder_row *row = &side->scene.rows[ladders_row(side)];
    struct text to = TEXT(model->answer);
    text_add_u64(&to, row->number);
    text_add(&to, "  ");
    text_add(&to, row->words);
    text_add(&to, "\n\n");
    ladder_packet(&to, side->world, ladder_at(&side->record, row->segment), model->language);
    model->overlay = OVERLAY_PACKET;
    model->scroll = 0;
}

/* Back to just before the packet was sent; then exactly this one of its way vanishes. */
static bool drop_exactly(struct model *model, uint32_t side_at, const struct wire_segment *wire)
{
    char line[LINE_BYTES], of[48] = "";
    struct variant *variant = session_variant(model->session, twins_variant(model, side_at));
    drive_rewind(model, wire->time_ns ? wire->time_ns - 1 : 0);
    struct world *world = variant->world;
    uint32_t way = way_find(world, wire->from_machine, wire->to_machine);
    uint64_t sent = way ? way_at(world, way)->packets : 0;
    if (wire->packet <= sent)
        return false;
    if (session_variants(model->session) > 1)
        snprintf(of, sizeof of, "%s: ", variant->name);
    int bytes = snprintf(line, sizeof line, "%sdrop-next %s -> %s", of,
                         component_at(world, wire->from_machine)->name,
                         component_at(world, wire->to_machine)->name);
    uint64_t skip = wire->packet - sent - 1;
    if (skip && bytes > 0 && (size_t)bytes < sizeof line)
        snprintf(line + bytes, sizeof line - (size_t)bytes, " skip=%llu", (unsigned long long)skip);
    return model_command(model, line);
}

static void press_drop(struct model *model)
{
    struct ladder_side *side = side_of(model);
    if (!side || !side->known) {
        model_tell(model, "%s", model_say(model, WORD_NO_PACKETS));
        return;
    }
    if (guided_run(model) != GUIDED_NOT) {
        model_tell(model, "%s", model_say(model, WORD_LADDER_RUNS));
        return;
    }
    uint64_t now_ns = session_now(model->session);
    side->connection = side->scene.connection; /* the same request is seen again */
    side->exchange = side->scene.exchange_at;
    struct wire_segment wire =
        ladder_at(&side->record, side->scene.rows[ladders_row(side)].segment)->wire;
    if (wire.from_machine == wire.to_machine) {
        model_tell(model, "%s", model_say(model, WORD_LADDER_LOOPBACK));
        return;
    }
    if (!drop_exactly(model, ladders_side(model), &wire))
        return;
    uint64_t until_ns = wire.time_ns + AFTER_DROP_NS;
    drive_rush(model, now_ns > until_ns ? now_ns : until_ns);
}

static uint64_t cursor(const struct model *model)
{
    if (!model->ladders.sides)
        return 0;
    const struct ladder_side *side = &model->ladders.sides[ladders_side(model)];
    return ladders_row(side) + ((uint64_t)side->scene.exchange_at << 20) +
           ((uint64_t)side->scene.connection_at << 40);
}

static unsigned records(const struct model *model)
{
    (void)model;
    return RECORDS_WIRE;
}

static const struct action keys[] = {
    {.also = play_keys},
    {.also = back_keys},
    {.also = twins_keys, .line = IF_ROOM},
    {.also = prompt_keys, .line = IF_ROOM},
    {"->", IF_ROOM, {"next packet", "다음 패킷"}, .call = press_next_packet},
    {"Enter", ON_LINE, {"in the packet", "패킷 속"}, .call = press_packet},
    {"d", ON_LINE, {"drop this packet", "이 패킷 버리기"}, .call = press_drop},
    {"Tab",
     IN_HELP,
     {"other ladder", "다른 쪽 흐름"},
     .call = press_other_side,
     .here = twins_exist},
    {"Up",
     IN_HELP,
     {"packet before", "이전 패킷"},
     .step = ladder_row_step,
     .by = -1,
     .second = 'k',
     .moves = true},
    {"Down",
     IN_HELP,
     {"packet after", "다음 패킷"},
     .step = ladder_row_step,
     .by = 1,
     .second = 'j',
     .moves = true},
    {"PgUp",
     IF_ROOM,
     {"request before", "이전 요청"},
     .step = ladder_exchange_step,
     .by = -1,
     .moves = true},
    {"PgDn",
     IN_HELP,
     {"request after", "다음 요청"},
     .step = ladder_exchange_step,
     .by = 1,
     .moves = true},
    {"[",
     IF_ROOM,
     {"connection before", "이전 연결"},
     .step = ladder_connection_step,
     .by = -1,
     .moves = true},
    {"]",
     IN_HELP,
     {"connection after", "다음 연결"},
     .step = ladder_connection_step,
     .by = 1,
     .moves = true},
    {"l", IN_HELP, {"back", "뒤로"}, .call = model_back},
    {0}};
static const struct action offers[] = {
    {"l", IF_ROOM, {"its packets", "패킷 흐름"}, .call = press_ladder, .on = SHOWS_PARTS}, {0}};

const struct screen ladder_screen = {
    .name = "ladder",
    .help = {"The packets of one connection, in order", "연결 하나의 패킷을 시간순으로"},
    .shows = SHOWS_PACKETS | SHOWS_DETAIL | SHOWS_WORK,
    .back = TO_BELOW,
    .draw = view_ladder,
    .keys = keys,
    .offers = offers,
    .step = scroll_step,
    .cursor = cursor,
    .records = records};
