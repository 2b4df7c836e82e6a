/*
 * Prints a route's lines, either as the listing for `show` or with their timings for `report
 * route`.
 */
#include "lab/output/report/report.h"
#include "sim/engine/need.h"
#include "sim/engine/text_table.h"
#include "sim/ledger/anomalies.h"
#include "sim/route/print.h"
#include "sim/route/route.h"
#include "sim/route/view.h"

struct listing {
    const struct world *world;
    uint32_t id;
};

void route_listing_add(struct text *text, const struct world *world, uint32_t id,
                       enum language language)
{
    const struct route *route = route_of(world, id);
    const struct route_definition *definition = route_definition_at(world, route->definition);
    text_add(text, tr(language, " steps\n", " 단계\n"));
    for (unsigned i = 0; i < definition->line_count; i++) {
        text_printf(text, "  %2u  ", i + 1);
        route_print_line(text, world, definition, i);
        if (route->pending_break.fault != ROUTE_FAULT_NONE && route->pending_break.line == i)
            text_add(text, tr(language, "  # break is pending", "  # break 대기 중"));
        text_add_char(text, '\n');
    }
}

bool route_line_add(struct text *text, const struct world *world, uint32_t id, unsigned line)
{
    const struct route_definition *definition =
        route_definition_at(world, route_of(world, id)->definition);
    if (line < definition->line_count)
        route_print_line(text, world, definition, line);
    return line < definition->line_count;
}

static void append_rows(struct text_table *table, const void *user)
{
    const struct listing *listing = user;
    const struct world *world = listing->world;
    ref definition_ref = route_of(world, listing->id)->definition;
    struct line_view lines[ROUTE_LINES_MAX];
    uint32_t count = route_view(world, definition_ref, lines);
    text_table_heading(table, tr(table->language, "line\tstep\texecuted\tmean time\tnow\twaiting",
                                 "줄\t단계\t실행 횟수\t평균 시간\t현재\t대기"));
    for (uint32_t i = 0; i < count; i++) {
        const struct line_view *line = &lines[i];
        struct value mean = {.unit = UNIT_DURATION, .number = (int64_t)line->mean_ns};
        text_add_u64(text_table_cell(table), i + 1);
        route_print_line(text_table_cell(table), world, route_definition_at(world, definition_ref),
                         i);
        text_add_grouped(text_table_cell(table), line->executions);
        if (line->executions != 0)
            value_add_screen(text_table_cell(table), &mean);
        else
            text_add_char(text_table_cell(table), '-');
        text_add_grouped(text_table_cell(table), line->requests);
        text_add_grouped(text_table_cell(table), line->requests - line->waiting[RUN_WAIT_NONE]);
        if (route_definition_at(world, definition_ref)->lines[i].iterator != 0)
            text_printf(text_table_cell(table), "x%s", GROUPED(line->iterations));
        if (anomaly_line_mask(world, listing->id) >> i & 1)
            text_add(text_table_cell(table), tr(table->language, "anomaly", "이상 발생"));
        text_table_end_row(table);
    }
}

static void print_route_report(struct session *session, uint32_t variant, uint32_t id)
{
    const struct listing listing = {session->variants[variant].world, id};
    const struct route *route = route_of(listing.world, id);
    struct text text = TEXT(session->answer);
    struct text_table table = text_table_begin(&text, session->options.language);
    text_printf(
        &text,
        tr(table.language,
           route->runs == 1 ? "route %s: %s run, %s failed\n" : "route %s: %s runs, %s failed\n",
           "라우트 %s: 실행 %s건, 실패 %s건\n"),
        component_at(listing.world, id)->name, GROUPED(route->runs), GROUPED(route->failed));
    TEXT_TABLE_COLUMNS(
        &table, {.fit = true, .right = true}, {.gap = 2, .fit = true},
        {.gap = 2, .fit = true, .right = true}, {.gap = 2, .fit = true, .right = true},
        {.gap = 2, .fit = true, .right = true}, {.gap = 2, .fit = true, .right = true}, {.gap = 2});
    text_table_fit(&table, append_rows, &listing);
    append_rows(&table, &listing);
    text_table_end(&table);
    session_say(session, (int32_t)variant, session->answer);
}

bool act_report_route(struct session *session, struct call *call)
{
    if (!need_count(call->command, 3, 3, "report route NAME", call->error))
        return false;
    if (session_hides(session))
        return error_set(call->error, ERROR_HIDDEN, 1, "route");
    for (uint32_t i = 0; i < session->variant_count; i++) {
        if (!(call->mask & 1u << i))
            continue;
        uint32_t id = need_route(session->variants[i].world, call->command, 2, call->error);
        if (id == 0)
            return false;
        print_route_report(session, i, id);
    }
    return true;
}
