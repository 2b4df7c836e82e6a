/* `report cost`: what each machine costs a month, the sum, and where the prices come from. */
#include "lab/output/report/report.h"

#include <stdlib.h>
#include <string.h>

#include "lab/tui/canvas/canvas.h"
#include "lab/output/price/price.h"

#define NAME_CELLS 16
#define SIZE_CELLS 19

static void pad(struct text *text, size_t from, int cells)
{
    text_add(text, "  ");
    for (int i = canvas_width(text->at + from); i < cells; i++)
        text_add_char(text, ' ');
}

static void machine_add(struct text *text, const char *name, struct machine_cost cost,
                        enum language language)
{
    bool ko = language == LANGUAGE_KO;
    size_t at = text->used;
    text_add(text, name);
    pad(text, at, NAME_CELLS);
    at = text->used;
    price_add_size(text, cost.cores, cost.ram_bytes, language);
    pad(text, at, SIZE_CELLS);
    if (cost.of_users)
        text_add(text, ko ? "클라이언트만 있어 세지 않음" : "only clients: not counted");
    else if (!cost.price)
        text_add(text, ko ? "요금표의 어느 사양보다도 큼" : "larger than every row");
    else
        money_add(text, cost.price->month, language);
    if (cost.price &&
        (cost.price->cores != cost.cores || cost.price->ram_bytes != cost.ram_bytes)) {
        text_add(text, ko ? "  " : "  as ");
        price_add_size(text, cost.price->cores, cost.price->ram_bytes, language);
        text_add(text, ko ? " 요금" : "");
    }
    text_add_char(text, '\n');
}

static void sum_add(struct text *text, const struct cost *cost, enum language language)
{
    bool ko = language == LANGUAGE_KO;
    text_add(text, ko ? "서버 " : "");
    text_add_grouped(text, cost->machines);
    text_add(text, ko ? "대: " : cost->machines == 1 ? " machine: " : " machines: ");
    if (cost->too_large && cost->too_large == cost->machines) {
        text_add(text, ko ? "비용 모름\n" : "cost unknown\n");
    } else {
        text_add(text, ko ? "월 " : cost->too_large ? "over " : "");
        money_add(text, cost->month, language);
        text_add(text, !ko ? " a month\n" : cost->too_large ? " 초과\n" : "\n");
    }
    if (cost->too_large) {
        cost_add_too_large(text, cost, language);
        text_add(text, ".\n");
    }
}

static void source_add(struct text *text, const struct prices *prices, enum language language)
{
    bool ko = language == LANGUAGE_KO;
    if (prices->source[language][0]) {
        text_add(text, ko ? "출처: " : "Source: ");
        text_add(text, prices->source[language]);
        text_add_char(text, '\n');
    }
    text_add(text, ko ? "디스크, 트래픽, 인건비는 세지 않습니다.\n"
                      : "Disks, traffic and people's time are not counted.\n");
    if (!prices->is_users)
        return;
    size_t at = text->used;
    text_add(text, ko ? "요금표: " : "Prices: ");
    text_add(text, prices->path);
    language_clean(text, at);
    text_add_char(text, '\n');
}

/* In pieces: a world may have more machines than one answer holds. */
static void world_say(struct session *session, uint32_t variant, const struct prices *prices)
{
    const struct world *world = session->variants[variant].world;
    enum language language = session->options.language;
    struct text text = TEXT(session->answer);
    struct cost cost = cost_of_world(prices, world);
    text_clear(&text);
    for (uint32_t id = 0; (id = component_next(world, id, KIND_MACHINE)) != 0;) {
        machine_add(&text, component_at(world, id)->name, cost_of_machine(prices, world, id),
                    language);
        if (text.used > text.bytes / 2) {
            session_say(session, (int32_t)variant, session->answer);
            text_clear(&text);
        }
    }
    sum_add(&text, &cost, language);
    source_add(&text, prices, language);
    session_say(session, (int32_t)variant, session->answer);
}

/* The table is read each time: the runs of a sweep ask from several threads. */
void cost_say(struct session *session, uint32_t variant)
{
    struct prices *prices = malloc(sizeof *prices);
    if (!prices)
        abort();
    if (prices_load(prices)) {
        world_say(session, variant, prices);
    } else {
        struct text text = TEXT(session->answer);
        text_clear(&text);
        text_add(&text, prices->trouble[session->options.language]);
        text_add_char(&text, '\n');
        session_say(session, (int32_t)variant, session->answer);
    }
    free(prices);
}
