/*
 * Formats the command-line help: the overview, a page for each subcommand, and machine-readable
 * lists.
 */
#include "lab/cli/manual.h"

#include <string.h>

#include "lab/tui/canvas/canvas.h"
#include "lab/tui/term/host.h"

#define PAGE_COLUMNS    80
#define EXAMPLE_COLUMNS 31 /* The column of an example's description in the overview. */
#define COMMAND_COLUMNS 40 /* The width of each of the two columns of subcommands. */
#define NAME_CELLS      13
#define OPTION_CELLS    28

const struct manual_row manual[] = {
#define LAB(arguments, en, ko)                     {MANUAL_LAB, 0, "", arguments, en, ko},
#define COMMAND(function, name, arguments, en, ko) {MANUAL_COMMAND, 0, name, arguments, en, ko},
#define PART(name, arguments, en, ko)          {MANUAL_NESTED_COMMAND, 0, name, arguments, en, ko},
#define NOTE(en, ko)                           {MANUAL_NOTE, 0, NULL, NULL, en, ko},
#define EXAMPLE(line, en, ko)                  {MANUAL_EXAMPLE, 0, line, NULL, en, ko},
#define OPTION(name, letter, argument, en, ko) {MANUAL_OPTION, letter, name, argument, en, ko},
#include "lab/cli/manual.def"
    {MANUAL_END, 0, NULL, NULL, NULL, NULL}};

static const struct manual_group {
    const char *names; /* Separated by spaces. */
    const char *en, *ko;
} manual_groups[] = {
#define GROUP(names, en, ko) {names, en, ko},
#include "lab/cli/manual.def"
    {NULL, NULL, NULL}};

/* Options that every subcommand accepts. main handles them before the subcommand runs. */
static const struct manual_row global_options[] = {
    {MANUAL_OPTION, 0, "lang", "ko|en", "selects Korean or English", "표시 언어를 지정합니다"},
    {MANUAL_OPTION, 0, "help", NULL, "shows this help", "이 도움말을 출력합니다"},
    {MANUAL_END, 0, NULL, NULL, NULL, NULL}};

static const char *description_of(const struct manual_row *row, enum language language)
{
    return language == LANGUAGE_KO ? row->ko : row->en;
}

static bool starts_manual_section(const struct manual_row *row)
{
    return row->type <= MANUAL_NESTED_COMMAND || row->type == MANUAL_END;
}

bool manual_offers_serve(void)
{
    return !host_is_page();
}

bool manual_offers(const struct manual_row *row)
{
    const struct manual_row *command = row->type == MANUAL_EXAMPLE ? manual_find(row->name) : row;
    return manual_offers_serve() || !command || command->type != MANUAL_COMMAND ||
           strcmp(command->name, "serve") != 0;
}

const struct manual_row *manual_next(const struct manual_row *row)
{
    return starts_manual_section(row + 1) ? NULL : row + 1;
}

const struct manual_row *manual_find(const char *words)
{
    const struct manual_row *found = NULL;
    size_t longest = 0;
    if (strncmp(words, "outage ", 7) == 0)
        words += 7;
    for (const struct manual_row *row = manual; row->type != MANUAL_END; row++) {
        size_t bytes = row->type == MANUAL_COMMAND || row->type == MANUAL_NESTED_COMMAND
                           ? strlen(row->name)
                           : 0;
        if (bytes <= longest || strncmp(words, row->name, bytes) != 0 ||
            (words[bytes] && words[bytes] != ' '))
            continue;
        found = row;
        longest = bytes;
    }
    return found;
}

/* Updates `best` if `name` is a closer match for the word. Names are short, so a different first
 * letter is allowed only at an edit distance of 1: `lesson` must not suggest `version`. A tie
 * goes to the name with the same last letter. */
static void consider_suggestion(const char *word, const char *name, const char **best,
                                unsigned *min_cost)
{
    size_t bytes = strlen(word);
    unsigned max_distance = bytes < 4 ? 2 : (unsigned)bytes / 3,
             distance = text_distance(word, name, max_distance);
    unsigned cost = 2 * distance + (bytes && word[bytes - 1] != name[strlen(name) - 1]);
    if (distance > max_distance || (distance > 1 && word[0] != name[0]) || cost >= *min_cost)
        return;
    *min_cost = cost;
    *best = name;
}

const char *manual_nearest(const char *word)
{
    const char *best = NULL;
    unsigned min_cost = 99;
    for (const struct manual_row *row = manual; row->type != MANUAL_END; row++)
        if (row->type == MANUAL_COMMAND && manual_offers(row))
            consider_suggestion(word, row->name, &best, &min_cost);
    return best;
}

const char *manual_nearest_option(const char *word, const struct manual_row *command)
{
    const char *best = NULL;
    unsigned min_cost = 99;
    for (const struct manual_row *row = command; row; row = manual_next(row))
        if (row->type == MANUAL_OPTION)
            consider_suggestion(word, row->name, &best, &min_cost);
    for (const struct manual_row *row = global_options; row->type != MANUAL_END; row++)
        consider_suggestion(word, row->name, &best, &min_cost);
    if (command->type == MANUAL_LAB)
        consider_suggestion(word, "version", &best, &min_cost);
    return best;
}

/* --- Help pages ------------------------------------------------------------------------------- */

/* Wrapped text with a hanging indent. */
struct paragraph {
    struct text *text;
    int indent;
    bool needs_indent;
};

static void append_wrapped_line(void *user, const char *line)
{
    struct paragraph *paragraph = user;
    if (paragraph->needs_indent)
        text_printf(paragraph->text, "%*s", paragraph->indent, "");
    paragraph->needs_indent = true;
    text_printf(paragraph->text, "%s\n", line);
}

/* Appends `prefix`, followed by its description starting at column `indent`. */
static void append_entry(struct text *text, const char *prefix, const char *description, int indent)
{
    int width = canvas_width(prefix);
    struct paragraph paragraph = {text, indent, true};
    text_add(text, prefix);
    if (width + 2 > indent) {
        text_add_char(text, '\n');
    } else {
        text_printf(text, "%*s", indent - width, "");
        paragraph.needs_indent = false;
    }
    canvas_wrap(description, PAGE_COLUMNS - indent, append_wrapped_line, &paragraph);
}

/* Returns the offset of a line's last column, which starts after the last run of several spaces
 * in the first two thirds of the page. Without such a run, it returns the line's indentation. */
static size_t last_column_offset(const char *line)
{
    size_t column = strspn(line, " ");
    for (size_t i = column; line[i] && i < PAGE_COLUMNS * 2 / 3; i++)
        if (line[i] == ' ' && line[i + 1] == ' ' && line[i + 2] != ' ')
            column = i + 2;
    return column;
}

void manual_wrap(struct text *text, const char *lines)
{
    char line[2048], prefix[PAGE_COLUMNS];
    while (*lines) {
        size_t bytes = strcspn(lines, "\n"), max_bytes = sizeof line - 1;
        struct text prefix_text = TEXT(prefix);
        text_add_bytes(&TEXT(line), lines, bytes < max_bytes ? bytes : max_bytes);
        lines += bytes + (lines[bytes] == '\n');
        if (canvas_width(line) <= PAGE_COLUMNS) {
            text_printf(text, "%s\n", line);
            continue;
        }
        text_add_bytes(&prefix_text, line, last_column_offset(line));
        text_add(text, prefix);
        struct paragraph paragraph = {text, canvas_width(prefix), false};
        canvas_wrap(line + prefix_text.used, PAGE_COLUMNS - paragraph.indent, append_wrapped_line,
                    &paragraph);
    }
}

static void manual_append_option_name(struct text *text, const struct manual_row *row)
{
    text_printf(text, "  --%s", row->name);
    if (row->argument)
        text_printf(text, " %s", row->argument);
}

static void append_option(struct text *text, const struct manual_row *row, enum language language)
{
    char prefix[80];
    struct text label = TEXT(prefix);
    manual_append_option_name(&label, row);
    append_entry(text, prefix, description_of(row, language), OPTION_CELLS);
}

const char *manual_no_serve_message(enum language language)
{
    return tr(language,
              "`serve` opens ports for your app, which a browser cannot do. Run it in a terminal.",
              "`serve`는 앱이 접속할 포트를 열어야 하므로 브라우저에서는 사용할 수 없습니다. "
              "터미널에서 실행하세요.");
}

void manual_page(struct text *text, const struct manual_row *command, enum language language)
{
    if (!manual_offers(command)) {
        append_entry(text, "", manual_no_serve_message(language), 2);
        return;
    }
    text_printf(text, "outage %s%s%s [OPTION]...\n", command->name, command->argument[0] ? " " : "",
                command->argument);
    for (const struct manual_row *row = command; row; row = manual_next(row))
        if (row->type == MANUAL_NOTE)
            append_entry(text, "", description_of(row, language), 2);
    text_add_char(text, '\n');
    for (const struct manual_row *row = command; row; row = manual_next(row))
        if (row->type == MANUAL_EXAMPLE)
            append_entry(text, "", row->name, 4);
    text_add_char(text, '\n');
    for (const struct manual_row *row = command; row; row = manual_next(row))
        if (row->type == MANUAL_OPTION)
            append_option(text, row, language);
    for (const struct manual_row *row = global_options; row->type != MANUAL_END; row++)
        append_option(text, row, language);
}

/* Appends a group's heading, and its subcommands in two columns. */
static void manual_append_group(struct text *text, const struct manual_group *group,
                                enum language language)
{
    unsigned count = 0;
    int padding = 0;
    text_printf(text, "%s:", tr(language, group->en, group->ko));
    for (const char *name = group->names; name; name = strchr(name, ' ')) {
        name += strspn(name, " ");
        const struct manual_row *row = manual_find(name);
        if (!row || !manual_offers(row))
            continue;
        if (count++ % 2 == 0)
            text_add_char(text, '\n');
        else
            text_printf(text, "%*s", padding, "");
        const char *description = description_of(row, language);
        text_printf(text, "  %-*s%s", NAME_CELLS - 2, row->name, description);
        padding = COMMAND_COLUMNS - NAME_CELLS - canvas_width(description);
    }
    text_add_char(text, '\n');
}

void manual_append_overview(struct text *text, enum language language)
{
    char prefix[120];
    text_printf(text, "outage: %s\n", description_of(manual, language));
    text_add(text, tr(language, "\nStart here:\n", "\n시작하기:\n"));
    for (const struct manual_row *row = manual; row; row = manual_next(row)) {
        text_printf(&TEXT(prefix), "  %s", row->name);
        if (row->type == MANUAL_EXAMPLE && manual_offers(row))
            append_entry(text, prefix, description_of(row, language), EXAMPLE_COLUMNS);
    }

    text_add(text, tr(language, "\nMore:\n", "\n더 보기:\n"));
    append_entry(text, "  outage help commands",
                 tr(language,
                    "list all commands, including those that measure a system, review "
                    "your project or create content",
                    "시스템 측정, 내 프로젝트 검토, 콘텐츠 작성을 포함한 전체 명령 목록"),
                 EXAMPLE_COLUMNS);
    append_entry(text, "  outage COMMAND --help",
                 tr(language, "show a command's options and examples", "명령의 옵션과 예제"),
                 EXAMPLE_COLUMNS);

    text_add(text, tr(language, "\nOptions:", "\n옵션:"));
    manual_append_option_name(text, global_options);
    for (const struct manual_row *row = manual; row; row = manual_next(row))
        if (row->type == MANUAL_OPTION)
            manual_append_option_name(text, row);
    text_add_char(text, '\n');
}

void manual_append_commands(struct text *text, enum language language)
{
    for (const struct manual_group *group = manual_groups; group->names; group++)
        manual_append_group(text, group, language);
    text_add(text,
             tr(language, "\n`outage COMMAND --help` shows a command's options and examples.\n",
                "\n명령의 옵션과 예제는 `outage COMMAND --help`로 확인하세요.\n"));
}

/* --- Machine-readable lists ------------------------------------------------------------------- */

static void append_list_row(struct text *text, const char *dashes, const struct manual_row *row,
                            enum language language)
{
    text_printf(text, "%s%s\t%s\t%s\n", dashes, row->name, row->argument ? row->argument : "",
                description_of(row, language));
}

void manual_append_list(struct text *text, const struct manual_row *command, enum language language)
{
    for (const struct manual_row *row = manual; !command && row->type != MANUAL_END; row++)
        if ((row->type == MANUAL_COMMAND || row->type == MANUAL_NESTED_COMMAND) &&
            manual_offers(row))
            append_list_row(text, "", row, language);
    for (const struct manual_row *row = command ? command : manual; row; row = manual_next(row))
        if (row->type == MANUAL_OPTION)
            append_list_row(text, "--", row, language);
    for (const struct manual_row *row = global_options; row->type != MANUAL_END; row++)
        append_list_row(text, "--", row, language);
}
