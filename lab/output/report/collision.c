/*
 * Implements `report collision [ROUTE]`, which prints the first two requests whose interleaving
 * caused an anomaly.
 */
#include "lab/output/report/collision.h"

#include <stdlib.h>

#include "lab/base/errors.h"
#include "lab/output/report/report.h"
#include "sim/engine/need.h"
#include "sim/engine/text_table.h"

static const struct error_code not_a_route = {
    .message = {{"{0} is not a route; use: report collision [ROUTE]",
                 "{0}: 라우트가 아닙니다. 사용법: report collision [ROUTE]"}}};

static void side_add(struct text *text, const struct race_replay_row *row,
                     enum race_replay_side side)
{
    static const char *const bars[] = {" ", "│", "┃", "┊"};
    text_add(text, bars[row->bars[side]]);
    if (row->side == side)
        text_printf(text, " %s%s%s", row->code, row->code[0] && row->note[0] ? "  " : "",
                    row->note);
}

static void rows_add(struct text_table *table, const void *user)
{
    const struct race_replay *collision = user;
    text_add(text_table_cell(table), "ms");
    for (unsigned side = 0; side < 2; side++) {
        struct text *title = text_table_cell(table);
        if (collision->sides[side].title[0] != 0)
            text_printf(title, "%s (%s)", collision->sides[side].title,
                        collision->sides[side].process);
        if (side == RACE_REPLAY_A)
            text_add(text_table_cell(table), collision->shared_title);
    }
    text_table_heading(table, "");
    for (uint32_t i = 0; i < collision->row_count; i++) {
        const struct race_replay_row *row = &collision->rows[i];
        struct text *cell = text_table_cell(table);
        if (i == 0 || row->time_ns != row[-1].time_ns)
            text_add_fixed(cell, (int64_t)(row->time_ns / (100 * US_NS)), 1);
        side_add(text_table_cell(table), row, RACE_REPLAY_A);
        const char *arrow = (row->arrow == ARROW_WRITE) == (row->side == RACE_REPLAY_A) ? "→" : "←";
        cell = text_table_cell(table);
        if (row->side == RACE_REPLAY_BETWEEN)
            text_add(cell, table->measuring ? "" : row->note); /* It must not widen the column. */
        else if (row->arrow != ARROW_ABSENT && row->side == RACE_REPLAY_A)
            text_printf(cell, "%s %s", arrow, row->shared);
        else if (row->arrow != ARROW_ABSENT)
            text_printf(cell, "  %s %s", row->shared, arrow);
        side_add(text_table_cell(table), row, RACE_REPLAY_B);
        text_table_end_row(table);
    }
}

void collision_report(struct text *text, const struct race_replay *collision,
                      enum language language)
{
    text_printf(text, "%s\n", collision->headline);
    if (collision->row_count == 0) {
        text_add(text, tr(language, "The steps of these requests are not in this run's history.\n",
                          "해당 요청의 처리 과정은 실행 기록에 없습니다.\n"));
    } else {
        struct text_table table = text_table_begin(text, language);
        TEXT_TABLE_COLUMNS(&table, {.width = 6, .right = true, .fit = true},
                           {.gap = 2, .fit = true}, {.gap = 2, .fit = true}, {.gap = 2});
        text_table_fit(&table, rows_add, collision);
        rows_add(&table, collision);
        text_table_end(&table);
        text_add(text, tr(language, "┃ holds a lock   ┊ waits   0 ms is ",
                          "┃ 락 보유   ┊ 대기   0 ms의 시각: "));
        clock_add(text, collision->start_ns, 3);
        text_add_char(text, '\n');
    }
    text_printf(text, "%s%s%s %s\n", collision->cause, collision->cause[0] ? "\n" : "",
                collision->concept, collision->advice);
}

static bool variant_report(struct session *session, uint32_t variant, uint32_t route)
{
    struct world *world = session->variants[variant].world;
    struct text text = TEXT(session->answer);
    struct anomaly pairs[ANOMALY_PAIRS_MAX];
    struct race_replay *collision = malloc(sizeof *collision);
    const enum anomaly_kind kind = race_replay_first_kind(world, route);
    bool succeeded = collision != NULL;
    if (kind == ANOMALY_KIND_COUNT || race_replay_list(world, route, kind, pairs) == 0)
        text_printf(&text, "%s\n%s\n", race_replay_none.in[session->options.language],
                    race_replay_coverage.in[session->options.language]);
    else if ((succeeded =
                  succeeded && race_replay_read(session, variant, &pairs[0], NULL, collision)))
        collision_report(&text, collision, session->options.language);
    free(collision);
    if (succeeded)
        session_say(session, (int32_t)variant, session->answer);
    return succeeded;
}

bool act_report_collision(struct session *session, struct call *call)
{
    if (!need_count(call->command, 2, 3, "report collision [ROUTE]", call->error))
        return false;
    if (session->hidden)
        return error_set(call->error, ERROR_HIDDEN, 1, "collision");
    for (uint32_t i = 0; i < session->variant_count; i++) {
        struct world *world = session->variants[i].world;
        uint32_t route = 0;
        if (!(call->mask & 1u << i))
            continue;
        if (call->command->count == 3 &&
            !(route = need_component(world, call->command, 2, call->error)))
            return false;
        if (route != 0 && component_at(world, route)->kind != KIND_ROUTE)
            return error_set(call->error, &not_a_route, 2, command_word(call->command, 2));
        if (!variant_report(session, i, route))
            return error_set(call->error, ERROR_WORLD_MEMORY, 0, NULL);
    }
    return true;
}
