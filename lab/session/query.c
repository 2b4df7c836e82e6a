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
static void word_add(struct text *text, const char *word, bool *in_braces)
{
    bool open = false;
    for (; *word; word++) {
        if (*word == '\'')
            continue;
        if (open && strchr(",} ", *word)) {
            text_add_char(text, '"');
            open = false;
        }
        if (*in_braces && !open && !strchr(" =~\"", *word) && text->used) {
            size_t end = text->used;
            while (end > 1 && text->at[end - 1] == ' ')
                end--;
            open = text->at[end - 1] == '=' || text->at[end - 1] == '~';
            text_add(text, open ? "\"" : "");
        }
        *in_braces = *word == '{' || (*in_braces && *word != '}');
        text_add_char(text, *word);
    }
    text_add(text, open ? "\"" : "");
}

/* Returns true if the word contains a character that no metric name has. */
static bool has_promql_operator(const char *word)
{
    const char *greater = strchr(word, '>');
    return strpbrk(word, "()[]{}<=*/+'") || (greater && (greater == word || greater[-1] != '-'));
}

/* Returns the alert that the first argument names, or 0. Further words are ignored, because the
 * alert's whole line may have been pasted from the screen. */
static uint32_t alert_named(const struct world *world, const struct command *command)
{
    uint32_t id = component_find(world, command_word(command, 1));
    return id && !command->words[1].quoted && component_at(world, id)->kind == KIND_ALERT ? id : 0;
}

bool monitor_query_read(const struct world *world, const struct command *command,
                        struct query_words *query)
{
    struct text text = TEXT_CLEARED(query->words);
    struct error error;
    bool in_braces = false, bare = false, has_operators = false;
    query->alert = alert_named(world, command);
    if (query->alert) {
        int row = parameter_find(component_kind(world, query->alert), "expr");
        text_add(&text, parameter_text(world, query->alert, (unsigned)row));
        return true;
    }
    for (unsigned i = 1; i < command->count; i++) {
        const char *word = command_word(command, i);
        text_add(&text, i > 1 ? " " : "");
        word_add(&text, word, &in_braces);
        has_operators = has_operators || has_promql_operator(word);
        bare = bare ||
               (!command->words[i].quoted && (has_promql_operator(word) || !strchr(word, '.')) &&
                (has_promql_operator(word) || command->count > 2));
    }
    bool is_valid = monitor_samples(world) && promql_check(world, query->words, &error);
    if (bare && (has_operators || is_valid))
        return true;
    if (command->count == 2 && !command->words[1].quoted) /* such as `up` or `cpu` */
        return is_valid && !strchr(query->words, '.');
    /* A quoted argument is plain text, unless it names a metric and can only be meant as an
     * expression. */
    bool names = strpbrk(query->words, "abcdefghijklmnopqrstuvwxyz") != NULL;
    bool window = strstr(query->words, "])") != NULL || strstr(query->words, "{name") != NULL;
    return has_operators && names && (is_valid || (window && command->line == 0));
}

bool monitor_query_check(const struct world *world, const struct query_words *query,
                         struct error *error)
{
    if (!monitor_samples(world))
        return error_set(error, ERROR_PRINT_NO_MONITOR, 1, NULL);
    if (query->alert || promql_check(world, query->words, error))
        return true;
    error->word = 1;
    error->byte = 0;
    return false;
}

/* --- Printing results ------------------------------------------------------------------------- */

static void number_add(struct text *text, double number)
{
    char words[40];
    if (isnan(number) || isinf(number)) {
        text_add(text, isnan(number) ? "NaN" : number > 0 ? "+Inf" : "-Inf");
        return;
    }
    bool whole = fabs(number) >= 1e5 && fabs(number) < 1e18;
    snprintf(words, sizeof words, whole ? "%.0f" : "%.6g", number);
    text_add(text, words);
}

struct rows {
    struct text *text;
    const struct world *world;
};

static void row_add(void *user, const struct promql_row *row)
{
    const struct rows *rows = user;
    struct text *text = rows->text;
    size_t from = text->used;
    text_add_char(text, '{');
    if (row->bucket)
        text_printf(text, "le=\"%s%s", bucket_bound(row->bucket), row->target ? "\", " : "\"");
    if (row->target)
        text_printf(text, "name=\"%s\"",
                    samples_target_name(rows->world, monitor_samples(rows->world), row->target));
    text_add_char(text, '}');
    do
        text_add_char(text, ' ');
    while (text->used - from < LABEL_CELLS && !text->cut);
    number_add(text, row->value);
    text_add_char(text, '\n');
}

static void alert_add(struct text *text, struct world *world, const struct query_words *query,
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
    text_printf(text, "%s\n", query->words);
}

void monitor_query_add(struct text *text, struct world *world, const struct query_words *query,
                       enum language language)
{
    const struct samples *samples = monitor_samples(world);
    struct rows rows = {text, world};
    double compared;
    if (query->alert)
        alert_add(text, world, query, language);
    if (promql_evaluate(world, samples, query->words, world->now_ns, row_add, &rows))
        return;
    text_add(text, "Empty query result");
    if (promql_compared(world, samples, query->words, world->now_ns, &compared)) {
        text_add(text, tr(language, ": the condition is false. Current value: ",
                          ": 조건이 거짓입니다. 현재 값: "));
        number_add(text, compared);
    } else {
        text_add(text,
                 tr(language, ": the monitor has no samples for it", ": 수집된 값이 없습니다"));
    }
    text_add_char(text, '\n');
}
