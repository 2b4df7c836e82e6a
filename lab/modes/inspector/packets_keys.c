/*
 * Handles the keys of the Packets tab, which select a connection, a request and a packet, and can
 * drop that packet.
 */
#include "lab/app/clock/drive.h"
#include "lab/app/commands/command.h"
#include "lab/app/history/ladders.h"
#include "lab/app/model/variants.h"
#include "lab/modes/inspector/tab.h"
#include "sim/net/way.h"

#define AFTER_DROP_NS (2 * SECOND_NS) /* This covers the first retransmission and its response. */

static struct ladder_side *side_of(const struct model *model)
{
    return &ladders_of(model)->sides[ladders_side(model)];
}

static bool has_packets(const struct model *model)
{
    return ladders_of(model)->sides && side_of(model)->known;
}

/* Rows without a number mark a response's arrival, and cannot be selected. */
static void step_packet(struct model *model, int delta)
{
    if (!has_packets(model))
        return;
    struct ladder_side *side = side_of(model);
    int direction = delta < 0 ? -1 : 1, count = (int)side->scene.count;
    for (int row = (int)ladders_row(side) + direction; delta && row >= 0 && row < count;
         row += direction)
        if (side->scene.rows[row].number) {
            side->row = row == count - 1 ? LADDER_LAST : (uint32_t)row;
            delta -= direction;
        }
}

/* An older request stays selected as packets arrive, but the newest one follows the traffic. */
static void select_request(struct model *model, struct ladder_side *side, uint32_t from_newest)
{
    const struct ladder_scene *scene = &side->scene;
    side->row = LADDER_LAST;
    ladders_look_at(model, side, from_newest);
    bool last = scene->exchange_at == scene->exchanges;
    side->connection = last && scene->connection_at == scene->connections ? 0 : scene->connection;
    side->exchange = last ? 0 : scene->exchange_at;
}

static void step_request(struct model *model, int delta)
{
    struct ladder_side *side = side_of(model);
    side->connection = side->scene.connection;
    side->exchange = 1 + step_within(side->scene.exchange_at - 1, delta, side->scene.exchanges - 1);
    select_request(model, side, 0);
}

static void step_connection(struct model *model, int delta)
{
    struct ladder_side *side = side_of(model);
    uint32_t count = side->scene.connections, from_newest = count - side->scene.connection_at;
    side->connection = side->exchange = 0;
    select_request(model, side, step_within(from_newest, -delta, count - 1));
}

static void switch_side(struct model *model)
{
    ladders_of(model)->side = 1 - ladders_side(model);
    if (model->twins.large)
        model->twins.large = ladders_of(model)->side + 1;
}

static bool can_advance(const struct model *model)
{
    return ladders_of(model)->sides && inspector_can_change(model);
}

static void run_to_next_packet(struct model *model)
{
    side_of(model)->row = LADDER_LAST;
    side_of(model)->exchange = 0;
    ladders_of(model)->heard = side_of(model)->record.heard + 1;
    drive_seek(model);
}

static void open_packet(struct model *model)
{
    const struct ladder_side *side = side_of(model);
    const struct ladder_row *row = &side->scene.rows[ladders_row(side)];
    text_printf(&TEXT(model->last_command), tr(model->language, "Packet %u: %s", "패킷 %u: %s"),
                row->number, row->words);
    ladder_packet(&TEXT(model->answer), side->world, ladder_at(&side->record, row->segment),
                  model->language);
    model->overlay = OVERLAY_ANSWER;
    model->scroll = 0;
}

/* Rewinds to just before the packet was sent, and schedules the loss of exactly that packet. */
static bool schedule_loss(struct model *model, const struct wire_segment *wire)
{
    char line[LINE_BYTES];
    struct text text = TEXT(line);
    struct variant *variant =
        session_variant(model->session, twins_variant(model, ladders_side(model)));
    drive_rewind(model, wire->time_ns ? wire->time_ns - 1 : 0);
    struct world *world = variant->world;
    uint32_t path = way_find(world, wire->from_machine, wire->to_machine);
    uint64_t sent = path ? way_at(world, path)->packets : 0;
    if (wire->packet <= sent)
        return false;
    if (session_variants(model->session) > 1)
        text_printf(&text, "%s: ", variant->name);
    text_printf(&text, "drop-next %s -> %s", component_at(world, wire->from_machine)->name,
                component_at(world, wire->to_machine)->name);
    if (wire->packet > sent + 1)
        text_printf(&text, " skip=%" PRIu64, wire->packet - sent - 1);
    return model_command(model, line);
}

static void drop_packet(struct model *model)
{
    struct ladder_side *side = side_of(model);
    struct wire_segment wire =
        ladder_at(&side->record, side->scene.rows[ladders_row(side)].segment)->wire;
    uint64_t now_ns = session_now(model->session), until_ns = wire.time_ns + AFTER_DROP_NS;
    if (wire.from_machine == wire.to_machine) {
        model_tell(model, "%s",
                   tr(model->language, "Both ends are on one host, so no packet can be lost.",
                      "같은 호스트 안의 통신이라 패킷 손실이 없습니다."));
        return;
    }
    side->connection = side->scene.connection;
    side->exchange = side->scene.exchange_at;
    if (schedule_loss(model, &wire))
        drive_rush(model, now_ns > until_ns ? now_ns : until_ns);
}

static const struct action selection_keys[] = {
    {"Enter", IN_HELP, {"open the packet", "패킷 열기"}, .call = open_packet},
    {"f",
     IN_HELP,
     {"drop this packet", "이 패킷 드롭"},
     .call = drop_packet,
     .here = inspector_can_change},
    {"PgUp", UNLISTED, .step = step_request, .by = -1},
    {"<-", ON_LINE, {"connection", "커넥션"}, .step = step_connection, .by = -1, .shown = "←→"},
    {"->", UNLISTED, .step = step_connection, .by = 1},
    {"PgDn", IF_ROOM, {"request", "요청"}, .step = step_request, .by = 1, .shown = "PgUp PgDn"},

    {0}};

const struct action packets_keys[] = {
    {.also = selection_keys, .here = has_packets},
    {".",
     IN_HELP,
     {"run to the next packet", "다음 패킷까지 실행"},
     .call = run_to_next_packet,
     .here = can_advance},
    {"Tab", IF_ROOM, {"switch A/B", "A/B 전환"}, .call = switch_side, .here = twins_exist},
    {0}};

static bool applies(const struct model *, const struct part *component)
{
    return catalog[component->kind]->process || component->kind == KIND_MACHINE ||
           component->kind == KIND_LINK;
}

static void open(struct model *model, const struct part *)
{
    if (!ladders_open(model) || !has_packets(model))
        return;
    /* A request that has only just been sent shows little, so the previous one is opened. */
    const struct ladder_scene *scene = &side_of(model)->scene;
    if (!scene->answer_ns && !scene->lost && scene->exchange_at > 1 &&
        session_now(model->session) - scene->start_ns < SECOND_NS)
        step_request(model, -1);
    /* A comparison starts at the first packet, so that a handshake is not scrolled out of view. */
    for (uint32_t i = 0; ladders_of(model)->count > 1 && i < LADDER_SIDES; i++)
        ladders_of(model)->sides[i].row = 0;
}

const struct tab packets_tab = {{"Packets", "패킷"}, applies,     open,
                                packets_draw,        step_packet, .pauses_clock = true};
