/*
 * `view: protocols` and `view: traffic` show one number for each of up to four variants, on one
 * scale.
 */
#include "lab/app/model/variants.h"
#include "lab/pictures/endpoints.h"
#include "lab/session/guess.h"

#define MAX_VARIANTS    4
#define BOX_COLUMNS     22 /* Narrower boxes become rows. */
#define MAX_BOX_COLUMNS 56
#define BOX_GAP         2

struct variant_card {
    struct ui_box box;
    const char *label, *value; /* The meter's label and value. */
    int64_t amount;
    uint64_t protocol; /* What the title names, so two cards with the same one need other titles. */
    bool hidden;
    bool label_optional; /* In a narrow box, the bar takes the label's columns. */
};
typedef struct variant_card card_function(struct frame_context *frame,
                                          const struct endpoints *endpoints);

static int collect_cards(struct frame_context *frame, card_function *make_card,
                         struct variant_card *cards)
{
    const struct model *model = frame->model;
    uint32_t variants =
        twins_exist(model) && !frame->recorded ? session_variants(model->session) : 1;
    int count = 0;
    for (uint32_t i = 0; i < variants && count < MAX_VARIANTS; i++) {
        struct endpoints endpoints;
        if (!endpoints_find(variants > 1 ? &model->twins.looks[i] : frame->looks[0], &endpoints))
            continue;
        cards[count] = make_card(frame, &endpoints);
        if (frame->unanswered) /* How each variant uses its connections would reveal the answer. */
            cards[count].box =
                (struct ui_box){.title = cards[count].box.title, .name = cards[count].box.name};
        cards[count++].box.component =
            variants > 1 ? session_variant(model->session, i)->name : NULL;
    }
    if (count == FRAME_CONTEXT_SIDES && frame->sides == FRAME_CONTEXT_SIDES &&
        cards[0].protocol == cards[1].protocol)
        for (unsigned side = 0; side < FRAME_CONTEXT_SIDES; side++)
            cards[frame->variants[side] % FRAME_CONTEXT_SIDES].box.title = frame->case_names[side];
    return count;
}

/* Fix shows one variant at a time, on a scale of which "No change" fills 80%. */
static int64_t single_card_scale(struct frame_context *frame, card_function *make_card,
                                 int64_t amount)
{
    struct endpoints endpoints;
    if (frame->baseline && endpoints_find(frame->baseline->looks[0], &endpoints))
        amount = make_card(frame, &endpoints).amount;
    return amount + amount / 4 + 1;
}

static bool are_about_equal(int64_t a, int64_t b)
{
    return 20 * a >= 19 * b && 20 * b >= 19 * a;
}

/* The largest amount is amber, unless all are about equal.  The scale is `scale`, or that amount if
 * it is larger. */
static void draw_cards(struct frame_context *frame, struct canvas *canvas, card_function *make_card,
                       int64_t scale)
{
    struct variant_card cards[MAX_VARIANTS];
    int count = collect_cards(frame, make_card, cards), labels = 0, values = 0;
    int64_t max = 0, min = INT64_MAX;
    if (!count) {
        picture_map.draw(frame, 0, canvas);
        return;
    }
    for (int i = 0; i < count; i++) {
        max = cards[i].amount > max ? cards[i].amount : max;
        min = cards[i].amount < min ? cards[i].amount : min;
        labels = ui_max(labels, ui_width(cards[i].box.title));
        values = ui_max(values, ui_width(cards[i].value));
    }
    int columns = (canvas->columns + BOX_GAP) / count - BOX_GAP, rows = ui_min(canvas->rows, 5);
    if (count == 1) {
        columns = ui_min(columns, MAX_BOX_COLUMNS);
        scale = single_card_scale(frame, make_card, max);
    }
    int left = (canvas->columns + BOX_GAP - count * (columns + BOX_GAP)) / 2;
    for (int i = 0; i < count; i++) {
        struct variant_card *card = &cards[i];
        struct ui_meter meter = {
            .label = card->label,
            .value = card->value,
            .value_columns = values,
            .hidden = card->hidden,
            .used = card->amount,
            .total = max > scale ? max : scale,
            .style = card->amount == max && !are_about_equal(min, max) ? STYLE_WARN : STYLE_FLOW};
        if (columns >= BOX_COLUMNS && rows >= 4) {
            if (card->label_optional && columns < 30)
                meter.label = "";
            card->box.meter = meter;
            ui_box(canvas,
                   (struct rect){(canvas->rows - rows) / 2, left + i * (columns + BOX_GAP), rows,
                                 columns},
                   &card->box);
        } else if (i < canvas->rows) {
            meter.label = card->box.title;
            meter.label_columns = labels;
            ui_meter(canvas, ui_max(0, (canvas->rows - count) / 2) + i, 0, canvas->columns, &meter);
        }
    }
}

static const char *ms_text(struct frame_context *frame, const struct endpoints *endpoints,
                           const char *metric)
{
    int64_t time_ns = look_number(endpoints->snapshot, endpoints->client, metric);
    if (metric_is_hidden(endpoints->snapshot, endpoints->client, metric))
        return UI_HIDDEN " ms";
    return time_ns ? frame_context_print(frame, UI_STRONG("%s ms"),
                                         frame_context_count(frame, time_ns / (int64_t)MS_NS))
                   : "- ms";
}

/* --- Protocols -------------------------------------------------------------------------------- */

static struct variant_card protocol_card(struct frame_context *frame,
                                         const struct endpoints *endpoints)
{
    static const char *const names[] = {"HTTP/1.1", "HTTP/1.0", "HTTP/2", "HTTP/3"};
    const struct look *snapshot = endpoints->snapshot;
    uint64_t version = look_setting(snapshot, endpoints->client, "http") % 4;
    int64_t open = look_number(snapshot, endpoints->client, "connections");
    struct variant_card card = {.label = SAY("average", "평균"),
                                .protocol = version,
                                .value = ms_text(frame, endpoints, "latency_mean"),
                                .amount = look_number(snapshot, endpoints->client, "latency_mean"),
                                .hidden =
                                    metric_is_hidden(snapshot, endpoints->client, "latency_mean")};
    card.box = (struct ui_box){
        .title = names[version],
        .name = "protocol",
        .tag = version == 3 ? "QUIC" : "TCP",
        .lines = {
            PRINT("%s connection%s", "커넥션 %s개%s", styled_count(frame, open, STYLE_STRONG),
                  SAY(open == 1 ? "" : "s", "")),
            PRINT("%s in flight", "응답 대기 %s건",
                  metric_text(frame, snapshot, endpoints->client, "in_flight", STYLE_STRONG))}};
    return card;
}

static void draw_protocols(struct frame_context *frame, unsigned, struct canvas *canvas)
{
    draw_cards(frame, canvas, protocol_card, 200 * (int64_t)MS_NS);
}

/* A choice is about the slowest protocol, whichever case that is. */
static bool count_protocols(struct frame_context *frame, unsigned, struct running_count *tally)
{
    struct variant_card cards[MAX_VARIANTS];
    int count = collect_cards(frame, protocol_card, cards), slowest = 0;
    if (frame->current.question->form != QUESTION_CHOICE || !count)
        return false;
    for (int i = 1; i < count; i++)
        slowest = cards[i].amount > cards[slowest].amount ? i : slowest;
    *tally = cards[slowest].amount
                 ? (struct running_count){.known = true,
                                          .number = cards[slowest].amount / (int64_t)MS_NS,
                                          .label = PRINT("ms average (%s)", "ms (%s 평균)",
                                                         cards[slowest].box.title),
                                          .style = STYLE_WARN}
                 : running_count_unknown(SAY("no response yet", "아직 응답 없음"));
    return true;
}

const struct picture picture_protocols = {
    .name = "protocols", .draw = draw_protocols, .count = count_protocols, .draws_all_cases = true};

/* --- Traffic ---------------------------------------------------------------------------------- */

static struct variant_card traffic_card(struct frame_context *frame,
                                        const struct endpoints *endpoints)
{
    const struct look *snapshot = endpoints->snapshot;
    const struct phone_snapshot *phone = &snapshot->crowd.phone;
    struct variant_card card = {.label = SAY("traffic", "트래픽"),
                                .label_optional = true,
                                .protocol = look_setting(snapshot, endpoints->client, "mode"),
                                .amount = look_number(snapshot, endpoints->client, "bytes"),
                                .hidden = metric_is_hidden(snapshot, endpoints->client, "bytes")};
    card.value = card.hidden
                     ? UI_HIDDEN
                     : frame_context_print(frame, UI_STRONG("%s"),
                                           frame_context_value(frame, UNIT_SIZE, card.amount));
    card.box = (struct ui_box){
        .name = "transport",
        .title = phone->is_polling ? SAY("Polling", "폴링")
                 : phone->is_push  ? SAY("WebSocket", "웹소켓")
                                   : SAY("Long polling", "롱 폴링"),
        .legend =
            PRINT("%s new positions shown", "새 위치 %s건 표시",
                  metric_text(frame, snapshot, endpoints->client, "updates_seen", STYLE_STRONG)),
        .lines = {
            phone->is_push
                ? SAY("upgrade request only", "업그레이드 요청뿐")
                : PRINT("%s requests", "요청 %s건",
                        metric_text(frame, snapshot, endpoints->client, "requests", STYLE_STRONG)),
            look_number(snapshot, endpoints->client, "delay_mean")
                ? PRINT("%s average delay", "평균 지연 %s", ms_text(frame, endpoints, "delay_mean"))
                : SAY("no update yet", "아직 갱신 없음")}};
    return card;
}

static void draw_traffic(struct frame_context *frame, unsigned, struct canvas *canvas)
{
    draw_cards(frame, canvas, traffic_card, 1);
}

/* A case's traffic is a multiple of the other one's, or a percentage if the two are about equal. */
static bool count_traffic(struct frame_context *frame, unsigned side, struct running_count *tally)
{
    struct endpoints own, other;
    if (frame->current.question->form != QUESTION_CHOICE || frame->sides < 2 ||
        !endpoints_find(frame->looks[side], &own) || !endpoints_find(frame->looks[!side], &other))
        return false;
    int64_t bytes = look_number(own.snapshot, own.client, "bytes");
    int64_t base = look_number(other.snapshot, other.client, "bytes");
    if (!bytes || !base)
        *tally = running_count_unknown(SAY("no traffic yet", "아직 트래픽 없음"));
    else if (are_about_equal(bytes, base))
        *tally = (struct running_count){
            .known = true,
            .number = (100 * bytes + base / 2) / base,
            .label = SAY("% of the other case's traffic", "% (상대 대비 트래픽)"),
            .style = STYLE_STRONG};
    else if (bytes <= base)
        *tally = (struct running_count){
            .known = true, .number = 1, .label = SAY("(baseline)", "배 (기준)")};
    else
        *tally = (struct running_count){.known = true,
                                        .number = (bytes + base / 2) / base,
                                        .label = SAY("times the traffic", "배의 트래픽"),
                                        .style = STYLE_WARN};
    return true;
}

const struct picture picture_traffic = {
    .name = "traffic", .draw = draw_traffic, .count = count_traffic, .draws_all_cases = true};
