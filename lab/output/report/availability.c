/*
 * `report availability`: what the clients counted, beside what the arithmetic of series and
 * parallel makes of the parts' own, and why the two differ.
 *
 * A part's own availability is counted time: how much of it its process ran.  A stage answers
 * while one of it does, the chain while all stages do.
 */
#include "lab/output/report/report.h"

#include <string.h>

#include "lab/output/report/chain.h"
#include "sim/client/request_facts.h"
#include "sim/engine/text_table.h"

#define BILLION UINT64_C(1000000000) /* shares are counted in billionths */

/* --- arithmetic ----------------------------------------------------------------------------- */

static uint64_t share_of(const struct world *world, uint32_t id)
{
    uint64_t life_ns = world->now_ns - component_at(world, id)->began_ns;
    uint64_t out_ns = component_out_ns(world, id);
    return life_ns == 0 ? BILLION : (uint64_t)((__uint128_t)(life_ns - out_ns) * BILLION / life_ns);
}

static uint64_t stage_share(const struct world *world, const struct stage *stage)
{
    uint64_t none = BILLION; /* that none of them runs */
    for (uint32_t i = 0; i < stage->count; i++)
        none = none * (BILLION - share_of(world, stage->parts[i])) / BILLION;
    return BILLION - none;
}

/* --- the table ------------------------------------------------------------------------------ */

static void share_add(struct text *text, uint64_t share)
{
    text_add_fixed(text, (int64_t)((share + BILLION / 20000) / (BILLION / 10000)), 2);
    text_add(text, "%");
}

static void append_stage(struct text_table *table, const struct world *world,
                         const struct stage *stage)
{
    struct text *cell = text_table_cell(table);
    for (uint32_t i = 0; i < stage->count; i++)
        text_printf(cell, "%s%s", i ? " | " : "", component_at(world, stage->parts[i])->name);
    cell = text_table_cell(table);
    for (uint32_t i = 0; i < stage->count && stage->count > 1; i++) {
        share_add(cell, share_of(world, stage->parts[i]));
        text_add(cell, i + 1 < stage->count ? " | " : "  ->  ");
    }
    share_add(cell, stage_share(world, stage));
    text_table_end_row(table);
}

/* Two of a stage that one event takes: a machine, a zone. */
static bool shares_fate(const struct world *world, uint32_t a, uint32_t b, const char **where)
{
    uint32_t x = component_at(world, a)->machine, y = component_at(world, b)->machine;
    *where = x == y ? component_at(world, x)->name : parameter_text_by_name(world, x, "zone");
    return x == y ||
           ((*where)[0] != 0 && strcmp(*where, parameter_text_by_name(world, y, "zone")) == 0);
}

static void fates_add(const struct world *world, struct text *text, const struct stage *stage,
                      enum language language)
{
    for (uint32_t i = 0; i < stage->count; i++)
        for (uint32_t j = i + 1; j < stage->count; j++) {
            const char *where;
            uint32_t a = stage->parts[i], b = stage->parts[j];
            if (!shares_fate(world, a, b, &where))
                continue;
            const struct component *x = component_at(world, a), *y = component_at(world, b);
            if (x->machine != y->machine)
                text_printf(
                    text,
                    tr(language,
                       "  %s and %s are both in zone %s, so power-cut zone=%s stops both.\n",
                       "  %s, %s 모두 가용 영역 %s에 있어 power-cut zone=%s 한 번으로 함께 "
                       "중단됩니다.\n"),
                    x->name, y->name, where, where);
            else
                text_printf(text,
                            tr(language,
                               "  %s and %s both run on host %s, so they fail together.\n",
                               "  %s, %s 모두 호스트 %s에 있어 함께 중단됩니다.\n"),
                            x->name, y->name, where);
        }
}

static void append_client(struct text_table *table, struct world *world, uint32_t client)
{
    enum language language = table->language;
    struct text *text = table->text;
    struct chain chain;
    uint64_t product = BILLION;
    struct client_results results = {(uint64_t)metric_by_name(world, client, "acked"),
                                     (uint64_t)(metric_by_name(world, client, "refused") +
                                                metric_by_name(world, client, "timed_out"))};
    if (component_at(world, client)->kind == KIND_CLIENT) /* A real app sends no chat messages. */
        results = client_count_results(world, client);
    const uint64_t acked = results.succeeded, all = results.succeeded + results.failed;
    text_printf(text,
                tr(language, "%s: %s requests completed, %s succeeded\n",
                   "%s: 완료된 요청 %s건 중 %s건 성공\n"),
                component_at(world, client)->name, GROUPED(all), GROUPED(acked));
    text_add(text_table_cell(table), tr(language, "measured availability", "측정한 가용성"));
    if (all > 0)
        share_add(text_table_cell(table), acked * BILLION / all);
    else
        text_add_char(text_table_cell(table), '-');
    text_table_end_row(table);
    text_add(text, tr(language, "Uptime of each tier (one running instance is enough)\n",
                      "계층별 가동률 (인스턴스가 하나라도 실행 중이면 가동으로 봅니다)\n"));
    chain_find(world, client, &chain);
    for (uint32_t i = 0; i < chain.count; i++) {
        append_stage(table, world, &chain.stages[i]);
        product = product * stage_share(world, &chain.stages[i]) / BILLION;
    }
    text_add(text_table_cell(table), tr(language, "product of the uptimes", "가동률의 곱"));
    share_add(text_table_cell(table), product);
    text_table_end_row(table);
    for (uint32_t i = 0; i < chain.count; i++)
        fates_add(world, text, &chain.stages[i], language);
}

static void why_add(struct text *text, enum language language)
{
    text_add(text,
             tr(language,
                "Multiplying uptimes assumes independent failures, but components that\nshare a "
                "host, zone, power supply or configuration fail together. A running\nprocess can "
                "also be unavailable: uptime does not reflect network\npartitions, detection time "
                "(health checks, failover) or full queues.\n",
                "가동률의 곱은 장애가 서로 독립일 때만 성립합니다. 호스트, 가용 영역, "
                "전원,\n설정을 공유하는 구성 요소는 함께 중단됩니다. 또한 프로세스가 실행 "
                "중이어도\n응답하지 못할 수 있습니다. 네트워크 단절, 장애 감지 시간(헬스 "
                "체크, 페일오버),\n가득 찬 큐는 가동률에 반영되지 않습니다.\n"));
}

void availability_print_report(struct session *session, uint32_t variant)
{
    struct world *world = session->variants[variant].world;
    struct text text = TEXT(session->answer);
    struct text_table table = text_table_begin(&text, session->options.language);
    TEXT_TABLE_COLUMNS(&table, {.gap = 2, .width = 25}, {.gap = 1});
    for (uint32_t id = 0; (id = component_next_in(world, id, ROLE_USER)) != 0;) {
        append_client(&table, world, id);
        text_add_char(&text, '\n');
    }
    why_add(&text, table.language);
    text_table_end(&table);
    session_say(session, (int32_t)variant, session->answer);
}
