/* Prints a stepper's table and its orders. See explore_orders.h. */
#include "lab/modes/explore/explore_orders.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/modes/explore/stepper/stepper.h"
#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/modes/explore/explore_facts.h"
#include "lab/output/export/json.h"

#define REPORT_BYTES 131072

/* --- JSON ------------------------------------------------------------------------------------- */

static void write_order_string(struct json *json, const char *name, const char *order)
{
    char formatted[ORDER_BYTES] = "";
    stepper_append_execution_order(&TEXT(formatted), order);
    if (formatted[0])
        json_string(json, name, formatted);
    else
        json_null(json, name);
}

static void write_move_effects(struct json *json, const struct order_step *step)
{
    json_u64(json, "duration", step->duration_ns);
    json_open(json, "killed", '[');
    for (int side = 0; side < RACE_SIDES; side++)
        if (step->has_killed[side])
            json_string(json, NULL, side ? "B" : "A");
    json_close(json, ']');
}

static bool is_local_lock(const struct race_run *run, const struct order_step *step)
{
    const struct route_step *source =
        &listing_get_route_definition(run, step->side)->lines[step->line].step;
    return step_class_of(source->type) == STEP_CLASS_LOCK && source->targets == NAME_NONE;
}

static void write_move(struct json *json, const struct experiment *experiment,
                       const struct race_run *run, int index)
{
    static const char *const statuses[] = {[ORDER_STEP_IN_PROGRESS] = "waiting",
                                           [ORDER_STEP_DONE] = "done",
                                           [ORDER_STEP_SKIPPED] = "skipped",
                                           [ORDER_STEP_FAILED] = "failed",
                                           [ORDER_STEP_INTERRUPTED] = "interrupted"};
    const struct order_step *step = &run->steps[index];
    char command[LISTING_TEXT_BYTES] = "", line[LISTING_TEXT_BYTES] = "";
    json_open(json, NULL, '{');
    write_order_string(json, "move", (const char[]){run->order[index], 0});
    write_move_effects(json, step);
    if (step->side != RACE_NO_SIDE) {
        listing_append_code_line(&TEXT(line), experiment, run, step->side, step->line,
                                 step->is_rollback);
        listing_append_command(&TEXT(command), experiment, run, step);
        json_u64(json, "line", step->line + 1u);
        json_string(json, "text", line);
        json_string(json, "command", command);
        json_bool(json, "handler", step->in_handler);
        json_bool(json, "rollback", step->is_rollback);
        if (is_local_lock(run, step))
            json_string(
                json, "process",
                component_at(race_get_world(run), run->sides[step->side].run.process)->name);
        if (step->has_key)
            explore_write_integer(json, "key", step->key);
        if (step->has_operand)
            explore_write_integer(json, "operand", step->operand);
        json_string(json, "status", statuses[step->status]);
        json_bool(json, "waited", step->has_waited);
        if (step->status != ORDER_STEP_IN_PROGRESS)
            json_u64(json, "ended_at", (uint64_t)step->ended_at + 1);
        if (step->has_result)
            explore_write_integer(json, "result", step->result);
        if (step->error[0])
            json_string(json, "error", step->error);
    } else if (run->order[index] == RACE_STALL) {
        json_string(json, "commands", "");
        json_string(json, "expires", step->stall.is_lease ? "lease" : "wait");
    } else {
        json_string(json, "commands", race_find_move(run->race, run->order[index])->commands);
    }
    json_close(json, '}');
}

static void write_played_order(struct json *json, const char *name, const struct explore *explore,
                               const struct race_run *run)
{
    static const char *const outcomes[] = {
        [ORDER_UNFINISHED] = "unfinished",    [ORDER_SAFE] = "safe",
        [ORDER_VIOLATION] = "broken",         [ORDER_DEADLOCK] = "deadlock",
        [ORDER_TOO_LONG] = "too-long",        [ORDER_ERROR] = "error",
        [ORDER_INCONCLUSIVE] = "inconclusive"};
    struct shared_item items[SHARED_ITEMS_MAX];
    int count = listing_collect_shared_items(items, explore->experiment, &explore->position.plan,
                                             run, LANGUAGE_EN);
    json_open(json, name, '{');
    write_order_string(json, "order", run->order);
    json_string(json, "outcome", outcomes[run->outcome]);
    json_open(json, "moves", '[');
    for (int i = 0; i < run->move_count; i++)
        write_move(json, explore->experiment, run, i);
    json_close(json, ']');
    explore_write_data(json, "data", run);
    json_open(json, "state", '{');
    for (int i = 0; i < count; i++)
        json_string(json, items[i].name, items[i].value);
    json_close(json, '}');
    json_close(json, '}');
}

static void write_all_orders(struct json *json, const struct explore *explore)
{
    struct order_search *search = order_search_open(&explore->stepper->race, ORDER_SEARCH_LIMIT);
    struct race_run *start = xcalloc(1, sizeof *start);
    race_run_open(start, &explore->stepper->race);
    explore_write_tables_and_code(json, start);
    explore_write_data(json, "data", start);
    race_run_close(start);
    free(start);
    json_open(json, "played", '[');
    for (const struct race_run *run; (run = order_search_play_next(search));)
        write_played_order(json, NULL, explore, run);
    json_close(json, ']');
    order_search_close(search);
}

static void write_tested_requests(struct json *json, const struct race_scope *scope)
{
    json_open(json, "tested", '{');
    for (int side = 0; side < RACE_SIDES; side++) {
        const struct race_subject *subject = &scope->subjects[side];
        json_open(json, side ? "B" : "A", '{');
        if (subject->user)
            json_u64(json, "user", subject->user);
        else
            json_null(json, "user");
        json_open(json, "rows", '[');
        for (int i = 0; i < subject->row_count; i++) {
            json_open(json, NULL, '{');
            json_string(json, "table", subject->rows[i].table);
            explore_write_integer(json, "key", subject->rows[i].key);
            json_close(json, '}');
        }
        json_close(json, ']');
        json_bool(json, "more_rows", subject->has_more_rows);
        json_close(json, '}');
    }
    json_close(json, '}');
}

static void write_unreached_lines(struct json *json, const struct race_scope *scope)
{
    json_open(json, "never_ran", '[');
    for (int i = 0; i < scope->unreached_count; i++) {
        for (unsigned line = 0; line < ROUTE_LINES_MAX; line++) {
            if (!(scope->unreached[i].lines >> line & 1))
                continue;
            json_open(json, NULL, '{');
            json_string(json, "route", scope->unreached[i].route);
            json_u64(json, "line", line + 1);
            json_close(json, '}');
        }
    }
    json_close(json, ']');
}

static void write_search_verdict(struct json *json, const struct order_counts *counts)
{
    char message[EXPLORE_TEXT_BYTES];
    json_string(json, "verdict", verdict_get_label(counts->verdict, LANGUAGE_EN));
    json_open(json, "reasons", '[');
    for (enum race_gap_kind kind = 0; kind < RACE_GAP_KINDS; kind++) {
        if (counts->verdict != RACE_INCONCLUSIVE || !counts->scope.gaps[kind].is_found)
            continue;
        verdict_append_gap(&TEXT_CLEARED(message), &counts->scope, kind, LANGUAGE_EN);
        json_open(json, NULL, '{');
        json_string(json, "kind", verdict_get_gap_name(kind));
        json_string(json, "message", message);
        json_close(json, '}');
    }
    json_close(json, ']');
    json_open(json, "warnings", '[');
    if (counts->scope.warning.id) {
        stepper_append_warning(&TEXT_CLEARED(message), &counts->scope, LANGUAGE_EN);
        json_string(json, NULL, message);
    }
    json_close(json, ']');
    json_bool(json, "needs_only_retry", counts->needs_only_retry);
    write_unreached_lines(json, &counts->scope);
    write_tested_requests(json, &counts->scope);
}

static void write_orders_row(struct json *json, struct explore *explore, int value, bool with_moves)
{
    const struct order_counts counts = stepper_find_row(explore, value)->counts;
    const struct explore_position before = explore->position;
    json_open(json, NULL, '{');
    if (before.tab == EXPERIMENT_NONE)
        json_null(json, "value");
    else
        json_string(json, "value", explore->experiment->controls[before.tab].values[value].name);
    json_u64(json, "orders", counts.orders);
    json_u64(json, "broken", counts.violations);
    json_u64(json, "deadlocks", counts.deadlocks);
    json_bool(json, "complete", counts.is_complete);
    write_order_string(json, "shortest_broken", counts.shortest_violation);
    write_order_string(json, "shortest_deadlock", counts.shortest_deadlock);
    write_search_verdict(json, &counts);
    if (with_moves) {
        explore->position = stepper_get_row_position(explore, value);
        stepper_sync(explore, false);
        write_all_orders(json, explore);
        explore->position = before;
        stepper_sync(explore, false);
    }
    json_close(json, '}');
}

static void write_control_values(struct json *json, const struct experiment *experiment)
{
    json_open(json, "values", '{');
    for (int i = 0; i < experiment->control_count; i++) {
        const struct experiment_control *control = &experiment->controls[i];
        json_open(json, control->name, '[');
        for (int value = 0; value < control->value_count; value++)
            if (!control->values[value].is_typed)
                json_string(json, NULL, control->values[value].name);
        json_close(json, ']');
    }
    json_close(json, '}');
}

static void write_orders_json(struct explore *explore, bool with_moves)
{
    const struct experiment *experiment = explore->experiment;
    const struct explore_position *position = &explore->position;
    int rows[STEPPER_ROWS], count = stepper_list_rows(explore, rows);
    struct json json = {.file = stdout};
    json_open(&json, NULL, '{');
    json_string(&json, "schema", "outage.explore/1");
    json_string(&json, "experiment", experiment->name);
    if (position->tab == EXPERIMENT_NONE)
        json_null(&json, "compare");
    else
        json_string(&json, "compare", experiment->controls[position->tab].name);
    json_open(&json, "settings", '{');
    for (int i = 0; i < experiment->control_count; i++)
        if (plan_has_control(experiment, &position->plan, i))
            json_string(&json, experiment->controls[i].name,
                        experiment->controls[i].values[position->plan.values[i]].name);
    json_close(&json, '}');
    write_control_values(&json, experiment);
    if (position->order[0])
        write_played_order(&json, "order", explore, &explore->stepper->run);
    json_open(&json, "rows", '[');
    for (int i = 0; i < count; i++)
        write_orders_row(&json, explore, rows[i], with_moves);
    json_close(&json, ']');
    json_close(&json, '}');
    putchar('\n');
}

/* --- Text ------------------------------------------------------------------------------------- */

static void append_titled_order(struct text *to, struct explore *explore, const char *title,
                                const char *order, enum language language)
{
    if (!order[0])
        return;
    text_printf(to, "\n%s", title);
    stepper_append_execution_order(to, order);
    text_add(to, "\n");
    memmove(explore->position.order, order, strlen(order) + 1);
    stepper_sync(explore, false);
    stepper_append_moves(to, explore, language);
}

/* Each row names its shortest unsafe order, but only the selected one has it written out. */
static void print_orders_as_text(struct explore *explore, enum language language)
{
    static char report[REPORT_BYTES]; /* It is too large for the stack. */
    struct text text = TEXT_CLEARED(report);
    const struct order_counts counts =
        stepper_find_row(explore, stepper_get_selected_row(explore))->counts;
    stepper_append_table(&text, explore, language);
    if (explore->position.order[0]) {
        append_titled_order(&text, explore, tr(language, "Order: ", "실행 순서: "),
                            explore->position.order, language);
    } else {
        append_titled_order(&text, explore,
                            tr(language, "Shortest order that breaks the invariant: ",
                               "불변 조건을 깨는 가장 짧은 순서: "),
                            counts.shortest_violation, language);
        append_titled_order(
            &text, explore,
            tr(language, "Shortest order that deadlocks: ", "데드락이 생기는 가장 짧은 순서: "),
            counts.shortest_deadlock, language);
    }
    text_add(&text, "\n");
    stepper_append_verdicts(&text, explore, false, language);
    fputs(report, stdout);
}

bool explore_print_orders(struct explore *explore, enum orders_format format,
                          enum language language, struct text *why)
{
    char requested_order[ORDER_BYTES] = "";
    struct error error = {0};
    int rows[STEPPER_ROWS], count = stepper_list_rows(explore, rows);
    text_add(&TEXT(requested_order), explore->position.order);
    stepper_sync(explore, false);
    if (stepper_find_impossible_move(explore, requested_order, &error)) {
        error_add(why, &error, language);
        return false;
    }
    stepper_run_to_completion(explore);
    for (int i = 0; i < count; i++) {
        const struct order_row *row = stepper_find_row(explore, rows[i]);
        if (row->counts.error.id) {
            experiment_append_error(why, explore->experiment, &row->counts.error, language);
            return false;
        }
    }
    if (format == ORDERS_AS_TEXT)
        print_orders_as_text(explore, language);
    else if (format == ORDERS_AS_MARKDOWN)
        explore_print_markdown(explore, language);
    else
        write_orders_json(explore, format == ORDERS_AS_JSON_WITH_MOVES);
    return true;
}
