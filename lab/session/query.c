/*
 * Implements `print` for a PromQL expression or an alert by querying the monitor at the current
 * time.
 */
#include "lab/session/query.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "lab/base/errors.h"
#include "sim/monitor/monitor.h"
#include "sim/monitor/promql.h"

#define ALERTS_MAX  256
#define LABEL_CELLS 32

/* --- Parsing ---------------------------------------------------------------------------------- */

/* Appends a word and restores the quotes around label values, as in name="cache", which the
 * command parser has removed. */
static void append_query_word(struct text *text, const char *word, bool *in_braces)
{
    bool in_quotes = false;
    for (; *word; word++) {
        if (*word == '\'')
            continue;
        if (in_quotes && strchr(",} ", *word)) {
            text_add_char(text, '"');
            in_quotes = false;
        }
        if (*in_braces && !in_quotes && !strchr(" =~\"", *word) && text->used) {
            size_t end = text->used;
            while (end > 1 && text->at[end - 1] == ' ')
                end--;
            in_quotes = text->at[end - 1] == '=' || text->at[end - 1] == '~';
            text_add(text, in_quotes ? "\"" : "");
        }
        *in_braces = *word == '{' || (*in_braces && *word != '}');
        text_add_char(text, *word);
    }
    text_add(text, in_quotes ? "\"" : "");
}

/* Returns true if the word contains a character that no metric name has. */
static bool has_promql_operator(const char *word)
{
    const char *greater = strchr(word, '>');
    return strpbrk(word, "()[]{}<=*/+'") || (greater && (greater == word || greater[-1] != '-'));
}

/* Returns the alert that the first argument names, or 0. Further words are ignored, because the
 * alert's whole line may have been pasted from the screen. */
static uint32_t find_named_alert(const struct world *world, const struct command *command)
{
    uint32_t id = component_find(world, command_word(command, 1));
    return id && !command->words[1].quoted && component_at(world, id)->kind == KIND_ALERT ? id : 0;
}

bool monitor_query_read(const struct world *world, const struct command *command,
                        struct query_words *query)
{
    struct text text = TEXT_CLEARED(query->expression);
    struct error error;
    bool in_braces = false, has_unquoted_word = false, has_operators = false;
    query->alert = find_named_alert(world, command);
    if (query->alert) {
        int index = parameter_find(component_kind(world, query->alert), "expr");
        text_add(&text, parameter_text(world, query->alert, (unsigned)index));
        return true;
    }
    for (unsigned i = 1; i < command->count; i++) {
        const char *word = command_word(command, i);
        text_add(&text, i > 1 ? " " : "");
        append_query_word(&text, word, &in_braces);
        has_operators = has_operators || has_promql_operator(word);
        has_unquoted_word =
            has_unquoted_word ||
            (!command->words[i].quoted && (has_promql_operator(word) || !strchr(word, '.')) &&
             (has_promql_operator(word) || command->count > 2));
    }
    bool is_valid = monitor_samples(world) && promql_check(world, query->expression, &error);
    if (has_unquoted_word && (has_operators || is_valid))
        return true;
    if (command->count == 2 && !command->words[1].quoted) /* such as `up` or `cpu` */
        return is_valid && !strchr(query->expression, '.');
    /* A quoted argument is plain text, unless it names a metric and can only be meant as an
     * expression. */
    bool has_letters = strpbrk(query->expression, "abcdefghijklmnopqrstuvwxyz") != NULL;
    bool has_selector =
        strstr(query->expression, "])") != NULL || strstr(query->expression, "{name") != NULL;
    return has_operators && has_letters && (is_valid || (has_selector && command->line == 0));
}

bool monitor_query_check(const struct world *world, const struct query_words *query,
                         struct error *error)
{
    if (!monitor_samples(world))
        return error_set(error, ERROR_PRINT_NO_MONITOR, 1, NULL);
    if (query->alert || promql_check(world, query->expression, error))
        return true;
    error->word = 1;
    error->byte = 0;
    return false;
}

/* --- Printing results ------------------------------------------------------------------------- */

static void append_number(struct text *text, double number)
{
    char buffer[40];
    if (isnan(number) || isinf(number)) {
        text_add(text, isnan(number) ? "NaN" : number > 0 ? "+Inf" : "-Inf");
        return;
    }
    bool whole = fabs(number) >= 1e5 && fabs(number) < 1e18;
    snprintf(buffer, sizeof buffer, whole ? "%.0f" : "%.6g", number);
    text_add(text, buffer);
}

struct row_printer {
    struct text *text;
    const struct world *world;
};

static void row_add(void *user, const struct promql_row *row)
{
    const struct row_printer *row_printer = user;
    struct text *text = row_printer->text;
    size_t from = text->used;
    text_add_char(text, '{');
    if (row->bucket)
        text_printf(text, "le=\"%s%s", bucket_bound(row->bucket), row->target ? "\", " : "\"");
    if (row->target)
        text_printf(text, "name=\"%s\"",
                    samples_target_name(row_printer->world, monitor_samples(row_printer->world),
                                        row->target));
    text_add_char(text, '}');
    do
        text_add_char(text, ' ');
    while (text->used - from < LABEL_CELLS && !text->cut);
    append_number(text, row->value);
    text_add_char(text, '\n');
}

static void append_alert(struct text *text, struct world *world, const struct query_words *query,
                         enum language language)
{
    static const char *const states[][2] = {{"inactive", "inactive (정상)"},
                                            {"pending", "pending (for 시간 경과 대기 중)"},
                                            {"firing", "firing (발생 중)"}};
    struct alert_view views[ALERTS_MAX];
    uint32_t count = monitor_alerts(world, views, ALERTS_MAX);
    for (const struct alert_view *view = views; view < views + count; view++) {
        if (view->alert != query->alert)
            continue;
        text_printf(text, "%s  %s", component_at(world, view->alert)->name,
                    states[view->state][language]);
        if (view->since_ns != TIME_NEVER)
            text_printf(text, tr(language, " for %" PRIu64 " s", ", %" PRIu64 "초째"),
                        (uint64_t)((world->now_ns - view->since_ns) / SECOND_NS));
        text_add_char(text, '\n');
    }
    text_printf(text, "%s\n", query->expression);
}

void monitor_query_add(struct text *text, struct world *world, const struct query_words *query,
                       enum language language)
{
    const struct samples *samples = monitor_samples(world);
    struct row_printer row_printer = {text, world};
    double compared;
    if (query->alert)
        append_alert(text, world, query, language);
    if (promql_evaluate(world, samples, query->expression, world->now_ns, row_add, &row_printer))
        return;
    text_add(text, "Empty query result");
    if (promql_compared_value(world, samples, query->expression, world->now_ns, &compared)) {
        text_add(text, tr(language, ": the condition is false. Current value: ",
                          ": 조건이 거짓입니다. 현재 값: "));
        append_number(text, compared);
    } else {
        text_add(text,
                 tr(language, ": the monitor has no samples for it", ": 수집된 값이 없습니다"));
    }
    text_add_char(text, '\n');
}
