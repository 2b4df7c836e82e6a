/* Builds the Fix table from a lesson, and finds and adds its rows. */
#include "lab/modes/lesson/fix/table.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/session/language/script.h"
#include "lab/session/runner/runner.h"

/* Appends the commands of a line in canonical form, so that equivalent changes compare equal. */
static void append_commands(char **joined, const char *line)
{
    char written[COMMAND_BYTES], canonical[COMMAND_BYTES];
    while (line && lesson_next_command(&line, TEXT(written))) {
        struct command command;
        bool valid = language_split(&command, written, 0, &(struct error){0});
        canonical[0] = 0;
        if (valid)
            language_join(&TEXT(canonical), &command);
        size_t used = *joined ? strlen(*joined) : 0, bytes = used + 2 * COMMAND_BYTES;
        char *grown = or_abort(realloc(*joined, bytes));
        text_printf(&(struct text){grown, bytes, used, false}, "%s%s", used ? " && " : "",
                    valid ? canonical : written);
        *joined = grown;
    }
}

char *table_commands(const struct fix_table *table, const struct change *change)
{
    char *joined = or_abort(strdup(""));
    /* The two extra sources go first, because an option may refine what they add. */
    for (unsigned i = 0; i < FIX_SOURCES; i++) {
        unsigned source = (i + FIX_MAX_OPTIONS) % FIX_SOURCES;
        if (change->sources & SOURCE_BIT(source))
            append_commands(&joined, table->sources[source]);
    }
    append_commands(&joined, change->custom);
    return joined;
}

int change_option(const struct change *change)
{
    bool is_option = !change->custom[0] && __builtin_popcount(change->sources) == 1 &&
                     change->sources < SOURCE_BIT(FIX_MAX_OPTIONS);
    return is_option ? __builtin_ctz(change->sources) : -1;
}

/* --- Columns ---------------------------------------------------------------------------------- */

/* `goal` is NULL for a cost column, which is omitted if another column already shows its metric. */
static void add_column(struct fix_table *table, uint32_t block, const struct metric_name *metric,
                       const struct lesson_goal *goal)
{
    struct fix_column column = {.block = block, .metric = *metric};
    if (table->column_count == FIX_MAX_COLUMNS)
        return;
    for (uint32_t i = 0; !goal && i < table->column_count; i++)
        if (strcmp(table->columns[i].metric.path, metric->path) == 0 &&
            strcmp(table->columns[i].metric.variants, metric->variants) == 0)
            return;
    if (goal) {
        column.condition = or_abort(strdup(goal->condition));
        column.goal = goal->parsed;
    }
    table->needs_spof_search |= metric->scope == OWNER_SEARCH;
    table->columns[table->column_count++] = column;
}

static void add_columns(struct fix_table *table, const struct lesson_text *text)
{
    const struct block *blocks = text->blocks[STEP_VARY];
    for (uint32_t i = 0; i < text->block_count[STEP_VARY]; i++)
        if (blocks[i].kind == BLOCK_GOAL)
            add_column(table, i, &text->goals[blocks[i].index].parsed.metric,
                       &text->goals[blocks[i].index]);
    for (uint32_t i = 0; i < text->block_count[STEP_VARY]; i++)
        if (blocks[i].kind == BLOCK_PRICE)
            add_column(table, i, &text->prices[blocks[i].index].metric, NULL);
}

static bool add_placeholder(void *user, const char *name, struct text *)
{
    struct fix_table *table = user;
    for (uint32_t i = 0; i < table->placeholder_count; i++)
        if (strcmp(table->placeholders[i], name) == 0)
            return true;
    if (table->placeholder_count < FIX_MAX_PLACEHOLDERS) {
        text_add(&TEXT(table->placeholders[table->placeholder_count]), name);
        table->placeholder_count++;
    }
    return true;
}

static void add_placeholders(struct fix_table *table, const struct lesson_text *text)
{
    char unused[1];
    const struct annotation *annotation;
    for (uint32_t i = 0; (annotation = lesson_annotation(text, ANNOTATION_WHY, STEP_VARY, 0, i));
         i++)
        lesson_prose(&TEXT(unused), annotation->text, add_placeholder, table);
    for (uint32_t i = 0; i < text->block_count[STEP_VARY]; i++)
        if (text->blocks[STEP_VARY][i].kind == BLOCK_REASON)
            lesson_prose(&TEXT(unused), text->blocks[STEP_VARY][i].words, add_placeholder, table);
}

/* Reads the next line that builds or changes the system, and returns false at the end. */
static bool next_effective_line(struct script_cursor *cursor, struct script_line *line)
{
    while (script_next(cursor, line))
        if (!session_only_looks(command_word(&line->whole, 0)))
            return true;
    return false;
}

/* Two scripts of the same scenario may differ in how long they run and in what they expect. */
static bool is_same_scenario(const char *first, const char *second)
{
    struct script_cursor cursors[2] = {{.rest = first}, {.rest = second}};
    for (;;) {
        char texts[2][COMMAND_BYTES] = {"", ""};
        struct script_line line;
        for (int i = 0; i < 2; i++)
            if (next_effective_line(&cursors[i], &line))
                language_join(&TEXT(texts[i]), &line.whole);
        if (!texts[0][0] || strcmp(texts[0], texts[1]) != 0)
            return !texts[0][0] && !texts[1][0];
    }
}

/* If Fix reruns a scenario that the learner has watched, it freezes where Watch did, so that
 * both steps show the same numbers. */
static uint64_t authored_freeze_time(const struct lesson *lesson, const char *script)
{
    const struct lesson_text *text = &lesson->text[LANGUAGE_EN];
    uint64_t freeze_ns = lesson_worst_moment(text, STEP_VARY, 0);
    for (uint32_t i = 0; freeze_ns == TIME_NEVER && i < text->question_count; i++) {
        uint32_t act = text->questions[i].part, part = lesson_act_part(text, STEP_WATCH, act);
        char *watched_script = or_abort(lesson_script(lesson, STEP_PREDICT, act, 0));
        if (is_same_scenario(watched_script, script))
            freeze_ns = lesson_worst_moment(text, STEP_WATCH, part);
        free(watched_script);
    }
    return freeze_ns;
}

static void copy_rules(char **to, const struct lesson_text *text, enum annotation_kind kind)
{
    const struct annotation *rule;
    for (uint32_t i = 0; (rule = lesson_annotation(text, kind, STEP_VARY, 0, i)); i++)
        to[i] = xstrdup(rule->text);
}

struct fix_table *table_open(const struct lesson *lesson, const char *fault)
{
    const struct lesson_text *text = &lesson->text[LANGUAGE_EN];
    struct fix_table *table = or_abort(calloc(1, sizeof *table));
    struct lesson_option option;
    table->script = or_abort(lesson_script(lesson, STEP_VARY, 0, 0));
    table->path = or_abort(strdup(lesson->world_path));
    table->fault = or_abort(strdup(fault));
    table->freeze_ns = authored_freeze_time(lesson, table->script);
    add_columns(table, text);
    copy_rules(table->requirements, text, ANNOTATION_REQUIRE);
    copy_rules(table->whens, text, ANNOTATION_WHEN);
    copy_rules(table->fixed, text, ANNOTATION_FIXED);
    const struct annotation *chart = lesson_annotation(text, ANNOTATION_CHART, STEP_VARY, 0, 0);
    table->chart_metric = chart ? metric_name_of(chart->text) : table->columns[0].metric;
    for (unsigned language = 0; language < LANGUAGES; language++)
        add_placeholders(table, &lesson->text[language]);
    for (uint32_t i = 0; i < FIX_MAX_OPTIONS && lesson_option(text, i, &option); i++) {
        append_commands(&table->sources[i], option.commands);
        if (option.is_unlisted || table->option_count < i)
            continue;
        table->trials[++table->option_count].change.sources = SOURCE_BIT(i);
        if (option.is_recommended)
            table->recommended_row = table->option_count;
    }
    table->trial_count = 1 + table->option_count;

    table->best = table_solution(table, text);
    if (table->recommended_row)
        table->best = table->trials[table->recommended_row].change;
    return table;
}

void table_close(struct fix_table *table)
{
    if (!table)
        return;
    runner_close(table->runner);
    for (uint32_t i = 0; i < table->trial_count; i++)
        trial_clear(&table->trials[i]);
    for (uint32_t i = 0; i < table->column_count; i++)
        free(table->columns[i].condition);
    for (unsigned i = 0; i < FIX_SOURCES; i++)
        free(table->sources[i]);
    for (unsigned i = 0; i < LESSON_FIX_RULES; i++) {
        free(table->requirements[i]);
        free(table->whens[i]);
        free(table->fixed[i]);
    }
    free(table->script);
    free(table->path);
    free(table->fault);
    free(table);
}

/* --- Rows ------------------------------------------------------------------------------------- */

bool table_has_untried_option(const struct fix_table *table)
{
    for (uint32_t row = 1; row <= table->option_count; row++)
        if (table->trials[row].state == TRIAL_UNTRIED)
            return true;
    return false;
}

struct change table_define(struct fix_table *table, unsigned source, const char *commands)
{
    struct change options = {0};
    free(table->sources[source]);
    table->sources[source] = or_abort(strdup(""));
    append_commands(&table->sources[source], commands);
    const char *rest = table->sources[source];
    for (uint32_t i = 0; i < FIX_MAX_OPTIONS; i++) {
        size_t length = table->sources[i] ? strlen(table->sources[i]) : 0;
        if (!length || strncmp(rest, table->sources[i], length) != 0 ||
            (rest[length] && strncmp(rest + length, " && ", 4) != 0))
            continue;
        options.sources |= SOURCE_BIT(i);
        rest += length + (rest[length] ? 4 : 0);
    }
    return *rest ? (struct change){.sources = SOURCE_BIT(source)} : options;
}

struct change table_solution(struct fix_table *table, const struct lesson_text *text)
{
    char *commands = NULL;
    for (uint32_t i = 0; i < text->block_count[STEP_VARY]; i++)
        if (text->blocks[STEP_VARY][i].kind == BLOCK_REVEAL)
            append_commands(&commands, text->blocks[STEP_VARY][i].words);
    struct change solution = table_define(table, SOURCE_SOLUTION, commands);
    free(commands);
    return solution;
}

static int find_row(const struct fix_table *table, const struct change *change)
{
    char *wanted = table_commands(table, change);
    int found = -1;
    for (uint32_t i = 0; found < 0 && i < table->trial_count; i++) {
        char *commands = table_commands(table, &table->trials[i].change);
        bool same_option = change->sources == table->trials[i].change.sources;
        /* Two options may have the same commands, and each keeps its own row. */
        if (strcmp(commands, wanted) == 0 && (same_option || change_option(change) < 0))
            found = (int)i;
        free(commands);
    }
    free(wanted);
    return found;
}

bool table_is_best(const struct fix_table *table, const struct trial *trial)
{
    return find_row(table, &table->best) == trial - table->trials;
}

static void drop_row(struct fix_table *table, uint32_t row)
{
    assert(!table_is_busy(table));
    trial_clear(&table->trials[row]);
    memmove(&table->trials[row], &table->trials[row + 1],
            (--table->trial_count - row) * sizeof *table->trials);
}

void table_drop_rows(struct fix_table *table, unsigned source)
{
    for (uint32_t row = table->trial_count - 1; row > table->option_count; row--)
        if (table->trials[row].change.sources & SOURCE_BIT(source))
            drop_row(table, row);
}

int fix_table_row(struct fix_table *table, const struct change *change)
{
    uint32_t first_added = 1 + table->option_count;
    int found = find_row(table, change);
    if (found >= 0)
        return found;
    if (table->trial_count == first_added + FIX_MAX_ADDED) {
        /* Workers point at their rows, so rows can move only while nothing runs. */
        if (table_is_busy(table))
            return -1;
        drop_row(table, first_added);
    }
    table->trials[table->trial_count] = (struct trial){.change = *change};
    return (int)table->trial_count++;
}
