/*
 * Implements the Fix step in --plain. The learner edits a list of changes, an empty line runs it as
 * a row of the Fix table, and a second empty line continues to the next step. The lesson's own
 * system replays that row, so that its events are printed and commands can inspect the result.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "lab/base/words/printable.h"
#include "lab/modes/lesson/fix/fix.h"
#include "lab/modes/lesson/flow/save.h"
#include "lab/modes/lesson/plain/lines.h"
#include "lab/session/language/script.h"
#include "sim/engine/ascii.h"

#define OPTION_WORD "option"
#define START_TIME_PREFIX                                                                          \
    "00:00.0  " /* The prompt prints this prefix when it echoes a command at 0 s. */

static bool has_run(const struct model *model)
{
    return fix_of(model)->plain_end_ns != TIME_NEVER;
}

/* --- The list of changes ---------------------------------------------------------------------- */

static void remove_change(struct flow *flow, uint32_t index)
{
    memmove(flow->changes[index], flow->changes[index + 1],
            (--flow->change_count - index) * sizeof *flow->changes);
}

/* Removes the last typed command or option. Returns false if there is none. */
static bool remove_last_change(struct flow *flow)
{
    for (uint32_t i = flow->change_count; i-- > 0;)
        if (!fix_is_record(flow->changes[i])) {
            remove_change(flow, i);
            return true;
        }
    return false;
}

/* If the list is full, records of tried rows are removed to make room for the command. */
static bool append_change(struct model *model, const char *command)
{
    struct flow *flow = flow_of(model);
    for (uint32_t i = flow->change_count; flow->change_count == CHANGES_MAX && i-- > 0;)
        if (fix_is_record(flow->changes[i]))
            remove_change(flow, i);
    if (flow->change_count == CHANGES_MAX) {
        printf(tr(model->language, "You can combine up to %d changes. Type 0 to undo one.\n",
                  "변경은 %d개까지 조합할 수 있습니다. 0을 입력하면 하나를 취소합니다.\n"),
               CHANGES_MAX);
        return false;
    }
    text_printf(&TEXT(flow->changes[flow->change_count]), "%s", command);
    flow->change_count++;
    return true;
}

static void print_changes(const struct model *model)
{
    char changes[FIX_STORED_BYTES] = "";
    fix_add_stored_commands(&TEXT(changes), model, ", ");
    printf("%s: %s\n", tr(model->language, "Changes", "변경"),
           changes[0] ? changes : tr(model->language, "none", "없음"));
}

/* --- Running ---------------------------------------------------------------------------------- */

static struct error restart(struct model *model);

static void record_end_time(struct model *model)
{
    fix_of(model)->plain_end_ns = session_now(model->session);
}

/* After a run, a command becomes a change for the next run, except for an admin command
 * (`tell`). */
static void record_change(struct model *model, const char *line)
{
    if (!session_would_change(line) || (has_run(model) && line_is_command(line, "tell")))
        return;
    bool appended = append_change(model, line);
    struct error error = has_run(model) || !appended ? restart(model) : (struct error){0};
    if (appended && error.id) {
        remove_last_change(flow_of(model));
        restart(model);
        struct text message = TEXT(model->message);
        text_add(&message, tr(model->language, "This change cannot be applied at 0 s: ",
                              "이 변경은 0초에 적용할 수 없습니다: "));
        error_add(&message, &error, model->language);
    }
    save_step(model);
}

/* Returns to 0 s with all changes applied. The returned error has an `id` if a change is
 * rejected. */
static struct error restart(struct model *model)
{
    static const struct run_hooks hooks = {.on_ended = record_end_time,
                                           .on_command = record_change};
    char commands[FIX_STORED_BYTES] = "";
    fix_add_stored_commands(&TEXT(commands), model, " && ");
    flow_rewind(model);
    struct error error = {0};
    bool accepted = flow_redo(model, commands, &error);
    flow_run_start(model, &hooks);
    fix_of(model)->plain_end_ns = TIME_NEVER;
    save_step(model);
    return accepted ? (struct error){0} : error;
}

static void replay_row(struct model *model, const struct trial *row)
{
    restart(model);
    if (trial_has_result(row)) {
        flow_of(model)->script.end_ns = row->now_ns;
        flow_finish(model);
        plain_run_out(model);
        plain_news(model);
    }
    record_end_time(model);
}

/* A command that the step cannot judge may have met a goal's number in the wrong place. */
static const char *name_goal_verdict(const struct trial *row, uint32_t goal, enum language language)
{
    if (!row->measurements[goal].met)
        return tr(language, "fail", "실패");
    if (row->shortcut == SHORTCUT_UNJUDGED)
        return tr(language, "not judged", "판정 불가");
    return tr(language, "pass", "통과");
}

static void print_result(const struct model *model, const struct trial *row)
{
    const struct fix_table *table = fix_of(model)->table;
    const struct lesson_text *lesson = flow_text(model);
    enum language language = model->language;
    char styled[4096] = "", sentences[4096];
    struct text text = TEXT(styled);
    fix_commentary(&text, model, table, row);
    ui_unstyled(sentences, sizeof sentences, styled);
    print_changes(model);
    printf("%s\n%s\n",
           row->state == TRIAL_PASSED ? tr(language, "Passed.", "통과했습니다.")
                                      : tr(language, "Failed.", "실패했습니다."),
           sentences);
    for (uint32_t i = 0; trial_has_result(row) && i < table->column_count; i++) {
        const struct fix_column *column = &table->columns[i];
        struct label value = fix_cell(column, row, &row->measurements[i], language);
        if (column->condition && i < lesson->goal_count)
            printf("%s: %s, %s\n", lesson->goals[i].words, value.text,
                   name_goal_verdict(row, i, language));
        else
            printf("%s: %s\n", fix_heading(model, column).text, value.text);
    }
}

static void print_fix_table(const struct model *model, uint32_t option_count)
{
    char table[16384] = "";
    fix_append_table(&TEXT(table), model, option_count);
    printf("\n%s", table);
}

/* The best fix follows the result at once, so that a script needs the same input for any choice. */
static void print_best_fix(struct model *model)
{
    const struct fix_table *table = fix_of(model)->table;
    if (table_recommends(table, fix_selected(model)))
        puts(tr(model->language, "You chose the best fix.", "추천 대응책을 선택했습니다."));
    if (fix_next_action(model) != FIX_SHOW_BEST)
        return;

    char styled[4096] = "", reason[4096];
    fix_run_change(model, &table->best);
    if (change_option(&table->best) >= 0)
        fix_commentary(&TEXT(styled), model, table, fix_selected(model));
    else
        text_add(&TEXT(styled), fix_change_list(model, &table->best).text);
    ui_unstyled(reason, sizeof reason, styled);
    printf("\n%s: %s\n%s\n", tr(model->language, "Best fix", "추천 대응책"),
           fix_label(model, &table->best).text, reason);
}

/* The list of options shows lab commands, so the real settings that they represent are printed
 * first. */
static void print_config_lines(const struct model *model)
{
    const struct fix_table *table = fix_of(model)->table;
    unsigned printed = 0;
    for (uint32_t i = 0; i <= table->option_count; i++) {
        const struct change *change = &table->trials[i].change;
        if (!fix_config_text(model, change)[0])
            continue;
        if (!printed++)
            puts(tr(model->language, "Config or code:", "설정 또는 코드:"));
        printf("- %s: %s\n", fix_label(model, change).text, fix_config_text(model, change));
    }
}

static void print_option_names(const struct model *model)
{
    struct lesson_option option;
    const char *heading =
        tr(model->language, "Names for `option NAME`: ", "`option NAME`에 쓸 이름: ");
    unsigned printed = 0;
    for (uint32_t i = 0; lesson_option(flow_text(model), i, &option); i++)
        if (option.name && !option.is_unlisted)
            printf("%s%s (%" PRIu32 ")", printed++ ? ", " : heading, option.name, i + 1);
    if (printed)
        putchar('\n');
}

/* --- Input ------------------------------------------------------------------------------------ */

static void print_hint(struct model *model)
{
    const char *hint = fix_hint(model, fix_of(model)->hints_shown);
    fix_of(model)->hints_shown += hint != NULL;
    plain_prose(model, hint ? hint
                            : tr(model->language, "There are no more hints. v shows a solution.",
                                 "남은 힌트가 없습니다. v로 모범 답안을 보세요."));
}

/* Replaces all changes.  An option is stored as one line if it fits, so that it is undone as a
 * whole. */
static void choose_sources(struct model *model, uint32_t sources)
{
    char command[COMMAND_BYTES];
    while (remove_last_change(flow_of(model)))
        ;
    for (unsigned i = 0; i < FIX_SOURCES; i++) {
        const char *rest = fix_of(model)->table->sources[i];
        if (!(sources & SOURCE_BIT(i)) || !rest)
            continue;
        if (strlen(rest) < LINE_BYTES)
            append_change(model, rest);
        else
            while (lesson_next_command(&rest, TEXT(command)))
                append_change(model, command);
    }
    restart(model);
}

static void reveal_solution(struct model *model)
{
    if (!has_run(model) && !fix_of(model)->hints_shown) {
        puts(tr(model->language, "Try a fix or read a hint first.",
                "먼저 대응책을 시도하거나 힌트를 읽어 보세요."));
        return;
    }
    choose_sources(model, SOURCE_BIT(SOURCE_SOLUTION));
    print_changes(model);
}

static void choose_and_echo_sources(struct model *model, uint32_t sources)
{
    char commands[FIX_STORED_BYTES] = "";
    choose_sources(model, sources);
    fix_add_stored_commands(&TEXT(commands), model, "\n" START_TIME_PREFIX);
    printf(START_TIME_PREFIX "%s\n", commands);
}

/* `numbers` is one option, or several as in "1+3". */
static void choose_options(struct model *model, const char *numbers)
{
    uint32_t sources = 0;
    for (char *end; *numbers; numbers = end + strspn(end, "+ ")) {
        unsigned long number = strtoul(numbers, &end, 10);
        if (number < 1 || number > fix_of(model)->table->option_count) {
            printf(tr(model->language, "There is no option %lu.\n", "%lu번 대응책은 없습니다.\n"),
                   number);
            return;
        }
        sources |= SOURCE_BIT(number - 1);
    }
    choose_and_echo_sources(model, sources);
}

/* `names` is one option, or several as in "aof+more-memory". */
static void choose_named_options(struct model *model, const char *names)
{
    uint32_t sources = 0;
    names += strspn(names, "+ ");
    do {
        char name[LINE_BYTES] = "";
        size_t length = strcspn(names, "+ ");
        int option = lesson_find_option_by_name(flow_text(model), names, length);
        if (option < 0 || option >= FIX_MAX_OPTIONS) {
            text_add_bytes(&TEXT(name), names, length);
            printf(tr(model->language, "There is no option named `%s`.\n",
                      "`%s` 대응책은 없습니다.\n"),
                   PRINTABLE(name));
            print_option_names(model);
            return;
        }
        sources |= SOURCE_BIT(option);
        names += length + strspn(names + length, "+ ");
    } while (*names);
    choose_and_echo_sources(model, sources);
}

bool plain_fix_handle_line(struct model *model, const char *line)
{
    bool is_undo =
        strcmp(line, "0") == 0 || strcmp(line, "undo") == 0 || strcmp(line, "되돌리기") == 0;
    if (plain_is_hint(line)) {
        print_hint(model);
    } else if (is_undo || strcmp(line, "9") == 0) {
        if (is_undo)
            remove_last_change(flow_of(model));
        restart(model);
        print_changes(model);
    } else if (ascii_is_digit(line[0]) && !line[strspn(line, "0123456789+ ")]) {
        choose_options(model, line);
    } else if (strcmp(line, OPTION_WORD) == 0 ||
               strncmp(line, OPTION_WORD " ", strlen(OPTION_WORD " ")) == 0) {
        choose_named_options(model, line + strlen(OPTION_WORD));
    } else if (strcmp(line, "v") == 0) {
        reveal_solution(model);
    } else {
        /* After a run, the time of an `at` command would be in the past. */
        struct script_line typed;
        if (has_run(model) && script_parse_line(&typed, line) && typed.timing == TIMING_AT)
            restart(model);
        return false;
    }
    return true;
}

static bool needs_choice(const struct model *model)
{
    char commands[FIX_STORED_BYTES] = "";
    fix_add_stored_commands(&TEXT(commands), model, " && ");
    return !commands[0] && table_has_untried_option(fix_of(model)->table);
}

static void select_first_option(struct model *model)
{
    choose_sources(model, SOURCE_BIT(0));
    puts(tr(model->language,
            "Option 1 is selected. Press Enter to apply it, or type another number.",
            "1번 대응책을 선택했습니다. Enter로 적용하거나 다른 번호를 입력하세요."));
}

static void run_selection(struct model *model)
{
    const bool is_first_choice = !fix_of(model)->has_chosen;
    const struct trial *row = fix_run_stored_commands(model);
    replay_row(model, row);
    print_result(model, row);
    if (is_first_choice)
        print_fix_table(model, fix_of(model)->table->option_count);
    print_best_fix(model);
}

enum plain_way plain_fix(struct model *model)
{
    plain_heading(model, STEP_VARY);
    plain_blocks(model, STEP_VARY);
    print_config_lines(model);
    print_option_names(model);
    plain_print_goals(model);
    print_fix_table(model, 0);
    putchar('\n');
    restart(model);
    for (;;) {
        enum language language = model->language;
        printf("h  %s\nv  %s\n0  %s\n", tr(language, "hint", "힌트"),
               tr(language, "show a solution", "모범 답안 보기"),
               tr(language, "undo the last change", "마지막 변경 되돌리기"));
        enum plain_way outcome =
            plain_commands(model, PLAIN_IN_LESSON | PLAIN_AT_VARY, plain_fix_handle_line);
        /* After a rewind, the empty line runs the row again. */
        if (outcome != PLAIN_LINE || session_now(model->session) >= fix_of(model)->plain_end_ns)
            return outcome;
        if (needs_choice(model)) {
            select_first_option(model);
            continue;
        }

        run_selection(model);
    }
}
