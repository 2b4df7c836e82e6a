/*
 * Runs the diagnostic commands `print`, `show` and `tell`. Each takes simulated time, and an
 * unreachable target takes as long as its timeout.
 */
#include "lab/modes/on_call/rules/play/on_call_state.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/base/words/words.h"
#include "lab/output/report/report.h"
#include "lab/session/query.h"
#include "lab/session/shell.h"
#include "sim/engine/minmax.h"
#include "sim/engine/need.h"
#include "sim/engine/text_table.h"
#include "sim/reachability.h"
#include "sim/route/process_routes.h"
#include "sim/engine/ascii.h"

#define TELL_NS  (3 * SECOND_NS)
#define PRINT_NS (2 * SECOND_NS)
#define SHOW_NS  (5 * SECOND_NS)
/* The time after which the player gives up on a process that never responds. */
#define NO_RESPONSE_TIMEOUT_NS (30 * SECOND_NS)
#define LOG_LINES              30
#define MAX_OUTPUT_BYTES       262144

/* --- print: the last scrape ------------------------------------------------------------------- */

/* Reads an alert's metric directly, because the monitor computes it rather than scraping it. */
static bool read_alert_metric(struct world *world, const char *name, struct value *value)
{
    struct metric_ref metric;
    struct error error;
    return world_metric(world, name, &metric, &error) &&
           component_at(world, metric.component)->kind == KIND_ALERT &&
           world_read(world, metric, value);
}

static void append_metric(struct oncall *oncall, struct text_table *table, const char *name)
{
    struct value value;
    uint64_t at_ns;
    text_add(text_table_cell(table), name);
    struct text *cell = text_table_cell(table);
    if (read_alert_metric(oncall_world(oncall), name, &value)) {
        value_add_screen(cell, &value);
    } else if (monitor_last_scraped(oncall_world(oncall), name, &value, &at_ns)) {
        value_add_screen(cell, &value);
        text_printf(cell, ONCALL_TR(oncall, " (%u s ago)", " (%u초 전)"),
                    (unsigned)((oncall_now(oncall) - at_ns) / SECOND_NS));
    } else {
        text_add(cell, ONCALL_TR(oncall, "no data", "데이터 없음"));
    }
    text_table_end_row(table);
}

/* Returns whether the name is a component, or a metric that a real monitor could know. Otherwise
 * it reports the error. */
static bool may_print(struct oncall *oncall, const char *name)
{
    struct metric_ref metric;
    struct error error;
    if (component_find(oncall_world(oncall), name))
        return true;
    if (rules_is_secret_metric(name)) {
        transcript_add_unavailable(oncall, name);
        return false;
    }
    if (!world_metric(oncall_world(oncall), name, &metric, &error)) {
        transcript_add_error(oncall, ONCALL_REJECTED, &error);
        return false;
    }
    if (metric.form == METRIC_NOW)
        return true;
    transcript_add_unavailable(oncall, name);
    return false;
}

/* Rejects a query that uses a secret metric in any form: NAME.METRIC, *.METRIC or
 * METRIC{name="NAME"}. */
static bool may_query(struct oncall *oncall, const struct query_words *query)
{
    static const char letters[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_-0123456789";
    struct error error;
    for (const char *at = query->expression; *at && !query->alert; at++) {
        char metric[NAME_BYTES];
        size_t bytes = strspn(at, letters);
        snprintf(metric, sizeof metric, ".%.*s", (int)bytes, at);
        for (char *c = metric; (c = strchr(c, '-')) != NULL;)
            *c = '_';
        for (char *c = metric; *c; c++)
            *c = ascii_lower(*c);
        if (at[bytes] != '.' && rules_is_secret_metric(metric)) {
            transcript_add_unavailable(oncall, metric + 1);
            return false;
        }
    }
    if (monitor_query_check(oncall_world(oncall), query, &error))
        return true;
    transcript_add_error(oncall, ONCALL_REJECTED, &error);
    return false;
}

static bool may_print_all(struct oncall *oncall, const struct command *command)
{
    struct query_words query;
    struct error error;
    if (!need_count(command, 2, COMMAND_WORDS, "print NAME.METRIC | ALERT | EXPRESSION", &error)) {
        transcript_add_error(oncall, ONCALL_REJECTED, &error);
        return false;
    }
    if (monitor_query_read(oncall_world(oncall), command, &query))
        return may_query(oncall, &query);
    for (unsigned i = 1; i < command->count; i++)
        if (!may_print(oncall, command_word(command, i)))
            return false;
    return true;
}

/* A component's name stands for every metric that the monitor has scraped from it. */
static void append_component(struct oncall *oncall, struct text_table *table, uint32_t id)
{
    struct world *world = oncall_world(oncall);
    const char *owner = component_at(world, id)->name;
    bool has_any = false;
    for (unsigned i = 0; i < component_metric_count(world, id); i++) {
        char name[2 * NAME_BYTES];
        text_printf(&TEXT(name), "%s.%s", owner, component_metric_name(world, id, i));
        if (rules_is_secret_metric(name) ||
            !monitor_last_scraped(world, name, &(struct value){0}, &(uint64_t){0}))
            continue;
        append_metric(oncall, table, name);
        has_any = true;
    }
    if (!has_any)
        append_metric(oncall, table, owner);
}

static void append_print_output(struct oncall *oncall, const struct command *command,
                                struct text *text)
{
    struct query_words query;
    if (monitor_query_read(oncall_world(oncall), command, &query)) {
        if (may_query(oncall, &query))
            monitor_query_add(text, oncall_world(oncall), &query, oncall->options.language);
        return;
    }
    struct text_table table = text_table_begin(text, oncall->options.language);
    TEXT_TABLE_COLUMNS(&table, {.width = 31});
    for (unsigned i = 1; i < command->count; i++) {
        uint32_t id = component_find(oncall_world(oncall), command_word(command, i));
        if (id)
            append_component(oncall, &table, id);
        else
            append_metric(oncall, &table, command_word(command, i));
    }
    text_table_end(&table);
}

/* --- show: the configuration file and the log ------------------------------------------------- */

static bool is_default(const struct parameter *row, uint64_t value, const char *value_text)
{
    struct error error;
    uint64_t initial;
    if (strcmp(value_text, row->initial) == 0)
        return true;
    return row->unit != UNIT_TEXT &&
           value_parse(row->initial, row->unit, row->named, &initial, &error) && initial == value;
}

static void append_config_file(struct text_table *table, const struct world *world, uint32_t id)
{
    const struct component *component = component_at(world, id);
    const struct kind *kind = component_kind(world, id);
    const uint64_t *values =
        arena_at(&world->region, component->file ? component->file : component->running);
    for (unsigned i = 0; i < kind->parameter_count; i++) {
        char value_text[COMMAND_BYTES];
        parameter_add(&TEXT_CLEARED(value_text), world, &kind->parameters[i], values[i]);
        if (is_default(&kind->parameters[i], values[i], value_text))
            continue; /* A real configuration file would omit defaults. */
        text_add(text_table_cell(table), kind->parameters[i].name);
        text_add(text_table_cell(table), value_text);
        text_table_end_row(table);
    }
}

/* A route shows its code, and a process names the routes that it runs. */
static void append_code(struct oncall *oncall, struct text *text, uint32_t id)
{
    const struct world *world = oncall_world(oncall);
    unsigned kind = component_at(world, id)->kind;
    uint32_t routes[ROUTES_MAX];
    uint32_t count =
        kind == KIND_SERVER || kind == KIND_WORKER ? routes_served(world, id, routes) : 0;
    if (kind == KIND_ROUTE)
        route_listing_add(text, world, id, oncall->options.language);
    text_add(text, count ? ONCALL_TR(oncall, " routes\n", " 라우트\n") : "");
    for (uint32_t i = 0; i < count; i++)
        text_printf(text, "  show %s\n", component_at(world, routes[i])->name);
}

static void append_show_output(struct oncall *oncall, const struct command *command,
                               struct text *text)
{
    const struct world *world = oncall_world(oncall);
    uint32_t id = component_find(world, command_word(command, 1));
    struct error error;
    if (!id) {
        if (need_count(command, 2, 3, "show NAME [log]", &error))
            need_component(oncall_world(oncall), command, 1, &error);
        transcript_add_error(oncall, ONCALL_REJECTED, &error);
        return;
    }
    if (text_same_key(command_word(command, 2), "log")) {
        component_log_add(world, id, text, COMPONENT_LOG_LINES);
        text_add(text, text->used ? "" : "-- No entries --\n");
        return;
    }
    const struct component *component = component_at(world, id);
    struct text_table table = text_table_begin(text, oncall->options.language);
    TEXT_TABLE_COLUMNS(&table, {.gap = 2, .width = 29}, {.gap = 1});
    text_printf(text, "%s  %s", component->name, component_kind(world, id)->name);
    if (component->machine && component->machine != id)
        text_printf(text, "  on %s", component_at(world, component->machine)->name);
    text_add_char(text, '\n');
    if (reachability_check(world, id).status == REACHABILITY_REFUSED)
        text_add(text, ONCALL_TR(oncall, " The process is not running.\n",
                                 " 프로세스가 실행 중이 아닙니다.\n"));
    size_t heading_start = text->used;
    text_printf(text, "%s\n", ONCALL_TR(oncall, " configuration file", " 설정 파일"));
    size_t file_start = text->used;
    append_config_file(&table, world, id);
    if (text->used == file_start)
        text->at[text->used = heading_start] = 0;
    append_code(oncall, text, id);
    heading_start = text->used;
    text_printf(text, "%s\n", ONCALL_TR(oncall, " log", " 로그"));
    size_t log_start = text->used;
    component_log_add(world, id, text, LOG_LINES);
    if (text->used == log_start)
        text->at[text->used = heading_start] = 0;
    text_table_end(&table);
}

/* --- tell ------------------------------------------------------------------------------------- */

static void append_tell_output(struct oncall *oncall, const struct command *command,
                               struct text *text)
{
    struct error error;
    oncall->capture = text;
    if (!session_command(oncall->session, command, &error))
        transcript_add_error(oncall, ONCALL_REJECTED, &error);
    oncall->capture = NULL;
}

/* --- Timing and reachability ------------------------------------------------------------------ */

/* Returns the component that the command must reach, or 0 if there is none. This is the target
 * itself for `tell`, the monitor for a query, and otherwise the target's host, to log in to. */
static uint32_t command_target_to_reach(const struct oncall *oncall, const struct command *command,
                                        enum command_kind kind)
{
    static const char *const hostless_verbs[] = {"isolate", "heal", "power-on",
                                                 "machine", "add",  "silence"};
    const struct world *world = oncall_world(oncall);
    struct query_words query;
    uint32_t id = rules_find_target(world, command);
    if (kind == COMMAND_KIND_PRINT && monitor_query_read(world, command, &query))
        return component_next(world, 0, KIND_MONITOR);
    if (!id || kind == COMMAND_KIND_PRINT)
        return 0;
    for (size_t i = 0; i < sizeof hostless_verbs / sizeof *hostless_verbs; i++)
        if (strcmp(command_word(command, 0), hostless_verbs[i]) == 0)
            return 0; /* These commands need no login to the host. */
    return kind == COMMAND_KIND_TELL ? id : component_at(world, id)->machine;
}

bool diagnostic_is_unreachable(const struct oncall *oncall, const struct command *command,
                               enum command_kind kind, struct reachability *reach)
{
    uint32_t id = command_target_to_reach(oncall, command, kind);
    if (!id)
        return false;
    *reach = reachability_check(oncall_world(oncall), id);
    return reach->status != REACHABILITY_OK;
}

void diagnostic_begin(struct oncall *oncall, const struct command *command, enum command_kind kind)
{
    struct reachability reach;
    uint64_t duration_ns = kind == COMMAND_KIND_TELL    ? TELL_NS
                           : kind == COMMAND_KIND_PRINT ? PRINT_NS
                                                        : SHOW_NS;
    if (kind == COMMAND_KIND_PRINT && !may_print_all(oncall, command))
        return;
    if (diagnostic_is_unreachable(oncall, command, kind, &reach))
        duration_ns =
            reach.delay_ns == TIME_NEVER ? NO_RESPONSE_TIMEOUT_NS : reach.delay_ns + SECOND_NS;
    if (oncall->options.clock_waits)
        duration_ns = min_u64(duration_ns, GIVE_UP_NS);
    oncall->diagnostic = (struct diagnostic){
        .busy = true, .kind = kind, .until_ns = oncall_now(oncall) + duration_ns};
    oncall->diagnostic.command = *command;
}

void diagnostic_wait(struct oncall *oncall, uint64_t wait_ns)
{
    oncall->diagnostic = (struct diagnostic){.busy = true,
                                             .kind = COMMAND_KIND_UNAVAILABLE,
                                             .until_ns = oncall_now(oncall) + wait_ns + SECOND_NS};
}

/* If the target is unreachable, appends the error that the client program would print, or a note
 * that there was no response, and returns true. */
static bool append_unreachable_error(struct oncall *oncall, const struct diagnostic *diagnostic,
                                     struct text *text)
{
    struct reachability reach;
    if (!diagnostic_is_unreachable(oncall, &diagnostic->command, diagnostic->kind, &reach))
        return false;
    if (reach.status == REACHABILITY_NO_RESPONSE)
        text_add(text, ONCALL_TR(oncall, "(no response; interrupted with Ctrl-C)",
                                 "(응답이 없어 Ctrl-C로 중단했습니다)"));
    const uint32_t target = command_target_to_reach(oncall, &diagnostic->command, diagnostic->kind);
    reachability_append_error(text, oncall_world(oncall), target, reach.status);
    inspections_record_failure(oncall, target, reach.status);
    return true;
}

/* Spring Boot's default port is closed here, which would look like a server that is down. */
static void diagnostic_explain_port(struct oncall *oncall, const struct command *command)
{
    const struct world *world = oncall_world(oncall);
    for (uint32_t id = 0; (id = component_next(world, id, KIND_SERVER)) != 0;)
        if (component_port(world, id) != 80)
            return;

    bool has_port = false;
    for (unsigned i = 3; i < command->count; i++)
        has_port = has_port || strstr(command_word(command, i), "8080");
    if (has_port && word_listed(command_word(command, 2), "curl nc telnet") &&
        component_next(oncall_world(oncall), 0, KIND_SERVER))
        transcript_add(oncall, ONCALL_STATUS,
                       ONCALL_TR(oncall,
                                 "The app servers of this service listen on port 80, not 8080.",
                                 "이 서비스의 앱 서버는 8080이 아닌 80 포트를 사용합니다."));
}

void diagnostic_end(struct oncall *oncall)
{
    const struct diagnostic diagnostic = oncall->diagnostic;
    struct text text = {xmalloc(MAX_OUTPUT_BYTES), MAX_OUTPUT_BYTES, 0, false};
    text_clear(&text);
    oncall->diagnostic.busy = false;
    struct shell *shell = session_shell(oncall->session);
    bool unanswered = diagnostic.kind == COMMAND_KIND_UNAVAILABLE ||
                      append_unreachable_error(oncall, &diagnostic, &text);
    if (diagnostic.kind == COMMAND_KIND_UNAVAILABLE)
        text_add(&text, shell->output);
    else if (unanswered)
        prediction_discard(oncall); /* A command that was never delivered changed nothing. */
    else if (diagnostic.kind == COMMAND_KIND_TELL)
        append_tell_output(oncall, &diagnostic.command, &text);
    else if (diagnostic.kind == COMMAND_KIND_PRINT)
        append_print_output(oncall, &diagnostic.command, &text);
    else if (diagnostic.kind == COMMAND_KIND_SHOW)
        append_show_output(oncall, &diagnostic.command, &text);
    else
        change_apply(oncall, &diagnostic.command);
    if (!unanswered &&
        (diagnostic.kind == COMMAND_KIND_TELL || diagnostic.kind == COMMAND_KIND_SHOW))
        inspections_record_command(oncall, &diagnostic.command);
    if (!unanswered) {
        shell_filter(shell, &text);
        shell->failed = shell_has_failed(shell);
        shell_complete_login(shell, &text, oncall->options.language);
    }
    shell->failed = shell->failed || (unanswered && diagnostic.kind != COMMAND_KIND_UNAVAILABLE);
    transcript_last_command(oncall)->took_effect = transcript_last_command(oncall)->is_change;
    if (text.used)
        transcript_add(oncall, ONCALL_OUTPUT, text.at);
    free(text.at);
    diagnostic_explain_port(oncall, &diagnostic.command);
}
