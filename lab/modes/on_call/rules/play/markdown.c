/* Formats the retrospective as a Markdown page for the team, and saves it. */
#include "lab/base/files/alloc.h"
#include "lab/base/words/markdown.h"
#include "lab/course/lesson/annotations.h"
#include "lab/modes/on_call/rules/play/on_call_state.h"
#include "lab/tui/term/host.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MAX_TIMELINE_ROWS      256
#define MAX_MARKDOWN_RESPONSES 32
#define PAGE_BYTES             262144

/* The offset may be negative, because a fault precedes the page. */
void oncall_relative_time_add(struct text *to, int64_t from_page_ns)
{
    bool before = from_page_ns < 0;
    uint64_t seconds = (uint64_t)(before ? -from_page_ns : from_page_ns) / SECOND_NS;
    text_printf(to, "%c%" PRIu64 ":%02" PRIu64, before ? '-' : '+', seconds / 60, seconds % 60);
}

struct grouped_digits oncall_loss_digits(int64_t number)
{
    struct grouped_digits digits;
    text_printf(&TEXT(digits.digits), "%s%s", number < 0 ? "-" : "",
                GROUPED((uint64_t)llabs(number)));
    return digits;
}

void oncall_losses_add(struct text *to, const struct incident_losses *losses,
                       enum language language)
{
    text_printf(
        to,
        tr(language, "lost %s, failed %s, downtime %s s", "유실 %s건, 실패 %s건, 중단 시간 %s초"),
        oncall_loss_digits(losses->totals[INCIDENT_LOST]).digits,
        oncall_loss_digits(losses->totals[INCIDENT_FAILED]).digits,
        GROUPED((uint64_t)losses->totals[INCIDENT_DOWNTIME] / SECOND_NS));
}

static void append_fence(struct text *to, const char *language, const char *code)
{
    char *fence;
    size_t bytes;
    FILE *file = or_abort(open_memstream(&fence, &bytes));
    markdown_write_fence(file, language, code);
    if (fclose(file) != 0)
        abort();
    text_add(to, fence);
    free(fence);
}

static void append_section(struct oncall *oncall, struct text *to, enum incident_section section,
                           const char *heading)
{
    const struct lesson_text *text = &oncall->incident->text[oncall->options.language];
    if (text->block_count[section] == 0)
        return;
    text_printf(to, "\n## %s\n", heading);
    for (uint32_t i = 0; i < text->block_count[section]; i++) {
        const struct block *block = &text->blocks[section][i];
        /* Without a blank line, a paragraph would continue the item before it. */
        if (i > 0 && block[-1].kind == BLOCK_ITEM && block->kind != BLOCK_ITEM)
            text_add(to, "\n");
        text_add(to, block->kind == BLOCK_ITEM ? "\n- " : "\n");
        if (block->kind == BLOCK_CODE)
            append_fence(to, lesson_code_heading(block).language, block->words);
        else
            markdown_escape(to, block->words, MARKDOWN_BLOCK | MARKDOWN_MARKS);
        text_add(to, block->kind == BLOCK_ITEM || block->kind == BLOCK_CODE ? "" : "\n");
    }
    text_add(to, "\n");
}

void oncall_cell_add(struct text *to, const char *cell)
{
    text_add(to, " ");
    markdown_escape(to, cell, MARKDOWN_CELL);
    text_add(to, " |");
}

/* `headings` has the column headings, separated by bars. */
static void table_begin(struct text *to, const char *headings)
{
    text_printf(to, "\n| %s |\n|", headings);
    for (const char *c = headings; c; c = strchr(c + 1, '|'))
        text_add(to, " --- |");
    text_add(to, "\n");
}

static void append_timeline(struct oncall *oncall, struct text *to)
{
    static struct oncall_timeline_entry moments[MAX_TIMELINE_ROWS];
    uint32_t count = oncall_list_timeline(oncall, moments, MAX_TIMELINE_ROWS);
    table_begin(to, ONCALL_TR(oncall, "Time since page | Event | Graph",
                              "온콜 알림 후 경과 | 이벤트 | 그래프"));
    for (uint32_t i = 0; i < count; i++) {
        char when[24];
        oncall_relative_time_add(&TEXT(when), moments[i].from_page_ns);
        text_add(to, "|");
        oncall_cell_add(to, when);
        char event[LINE_MAX_BYTES + ONCALL_NAME_BYTES];
        snprintf(event, sizeof event, "%s%s%s", moments[i].author, moments[i].author[0] ? ": " : "",
                 moments[i].text);
        oncall_cell_add(to, event);
        oncall_cell_add(to, moments[i].graph_change);
        text_add(to, "\n");
    }
}

static void append_comparison(struct oncall *oncall, struct text *to)
{
    struct oncall_response responses[MAX_MARKDOWN_RESPONSES];
    struct oncall_period periods[ONCALL_PERIODS];
    for (uint32_t i = 0, count = oncall_earlier_periods(oncall, periods); i < count; i++) {
        if (i == 0)
            text_printf(to, "\n## %s\n\n", ONCALL_TR(oncall, "Before any response", "대응 이전"));
        text_printf(to, "- %s: ", periods[i].label);
        oncall_losses_add(to, &periods[i].losses, oncall->options.language);
        text_add(to, "\n");
    }
    text_add(to, "\n## ");
    oncall_compared_period_add(oncall, to);
    text_add(to, "\n");
    table_begin(to, ONCALL_TR(oncall, "Response | Impact | Goals", "대응 방법 | 영향 | 목표"));
    for (uint32_t i = 0, count = oncall_list_responses(oncall, responses, MAX_MARKDOWN_RESPONSES);
         i < count; i++) {
        char losses[200] = "", goals[1024] = "";
        oncall_losses_add(&TEXT(losses), &responses[i].losses, oncall->options.language);
        if (responses[i].goals_met)
            text_add(&TEXT(goals), ONCALL_TR(oncall, "Passed", "통과"));
        else
            oncall_missed_goals_add(oncall, &TEXT(goals), &responses[i]);
        text_add(to, "|");
        oncall_cell_add(to, responses[i].description);
        oncall_cell_add(to, responses[i].known ? losses : "");
        oncall_cell_add(to, responses[i].known ? goals : "");
        text_add(to, "\n");
    }
}

static void append_response_commands(struct oncall *oncall, struct text *to)
{
    struct oncall_response responses[MAX_MARKDOWN_RESPONSES];
    const char *heading =
        ONCALL_TR(oncall, "\n## Commands of each response\n", "\n## 대응 방법별 명령\n");
    for (uint32_t i = 0, count = oncall_list_responses(oncall, responses, MAX_MARKDOWN_RESPONSES);
         i < count; i++) {
        char commands[4 * LINE_MAX_BYTES];
        oncall_response_commands_add(oncall, &TEXT_CLEARED(commands), responses[i].mitigation);
        if (!*commands)
            continue;
        text_printf(to, "%s\n%s", heading,
                    responses[i].goals_met ? ONCALL_TR(oncall, "Passed: ", "통과: ")
                                           : ONCALL_TR(oncall, "Failed: ", "실패: "));
        markdown_escape(to, responses[i].description, MARKDOWN_LINE_END);
        text_add(to, "\n\n");
        append_fence(to, "sh", commands);
        heading = "";
    }
}

/* Appends each line that `add` produces as a list item. */
static void append_list(struct oncall *oncall, struct text *to,
                        void (*add)(struct oncall *oncall, struct text *to))
{
    char lines[4096];
    add(oncall, &TEXT_CLEARED(lines));
    for (const char *line = lines; *line;) {
        size_t bytes = strcspn(line, "\n");
        char item[sizeof lines];
        text_add_bytes(&TEXT(item), line, bytes);
        text_add(to, line == lines ? "\n- " : "- ");
        markdown_escape(to, item, MARKDOWN_BLOCK);
        text_add(to, "\n");
        line += bytes + (line[bytes] != 0);
    }
}

void oncall_markdown(struct oncall *oncall, struct text *to)
{
    text_add(to, "# ");
    markdown_escape(to, oncall->incident->text[oncall->options.language].title,
                    MARKDOWN_HEADING | MARKDOWN_BACKTICKS);
    text_add(to, "\n");
    if (oncall->comparison_done && retro_is_revealed(oncall)) {
        text_add(to, "\n");
        oncall_verdict_add(oncall, to);
        text_add(to, "\n");
        append_list(oncall, to, oncall_credits_add);
    }
    append_timeline(oncall, to);
    for (uint32_t i = 0; i < ONCALL_QUESTIONS; i++) {
        char answer[sizeof oncall->writers[i] + sizeof oncall->answers[i] + 2];
        text_printf(&TEXT_CLEARED(answer), "%s%s%s", oncall->writers[i],
                    oncall->writers[i][0] ? ": " : "", oncall_retro_answer(oncall, i));
        text_printf(to, "\n**%s** ", oncall_retro_question(oncall, i));
        markdown_escape(to, answer, MARKDOWN_LINE_END);
        text_add(to, "\n");
    }
    if (!retro_is_revealed(oncall))
        return;
    shared_results_markdown(oncall, to);
    append_comparison(oncall, to);
    append_list(oncall, to, oncall_remarks_add);
    append_response_commands(oncall, to);
    for (size_t i = 0; i < ONCALL_REVEALED_SECTIONS; i++)
        append_section(oncall, to, oncall_revealed_section[i].section,
                       oncall_revealed_section[i].heading.in[oncall->options.language]);
}

bool oncall_store_progress(struct oncall *oncall, struct progress *progress, uint64_t started_ms,
                           uint64_t now_ms)
{
    struct text page = {xmalloc(PAGE_BYTES), PAGE_BYTES, 0, false};
    struct oncall_result result;
    struct saved_call call = {.started_ms = started_ms, .knows = oncall_is_replay(oncall)};
    text_clear(&page);
    oncall_markdown(oncall, &page);
    oncall_result(oncall, &result);
    snprintf(call.incident, sizeof call.incident, "%s", oncall->incident->id);
    call.seed = oncall->options.seed ? oncall->options.seed : oncall->incident->seed;
    call.lost = result.total.totals[INCIDENT_LOST];
    call.failed = result.total.totals[INCIDENT_FAILED];
    call.dark_ms = result.total.totals[INCIDENT_DOWNTIME] / (int64_t)MS_NS;
    bool stored = result.computed && progress_call(progress, &call, page.at, now_ms);
    if (result.computed && !stored)
        progress_repeat_words(progress);
    free(page.at);
    return stored;
}

/* --- Saving to a file ------------------------------------------------------------------------- */

#define MAX_FILE_NAME_ATTEMPTS 100

const struct oncall_revealed_section oncall_revealed_section[ONCALL_REVEALED_SECTIONS] = {
    {INCIDENT_CAUSE, {{"Root cause", "근본 원인"}}},
    {INCIDENT_CHANGED, {{"What the team changed afterward", "실제 후속 조치"}}},
    {INCIDENT_SOURCES, {{"Sources", "출처"}}}};

/* Creates a file with the first unused name, because an incident may be played more than once. */
static FILE *create_unique_file(const char *id, const char *extension, char name[ONCALL_FILE_BYTES])
{
    FILE *file = NULL;
    for (unsigned i = 1; !file && i <= MAX_FILE_NAME_ATTEMPTS; i++) {
        char number[16] = "";
        if (i > 1)
            snprintf(number, sizeof number, "-%u", i);
        snprintf(name, ONCALL_FILE_BYTES, "on-call-%s%s.%s", id[0] ? id : "retro", number,
                 extension);
        file = fopen(name, "wx");
        if (!file && errno != EEXIST)
            break;
    }
    return file;
}

static bool save_markdown(struct oncall *oncall, char name[ONCALL_FILE_BYTES])
{
    struct text text = {xmalloc(PAGE_BYTES), PAGE_BYTES, 0, false};
    text_clear(&text);
    oncall_markdown(oncall, &text);
    FILE *file = create_unique_file(oncall_incident(oncall)->id, "md", name);
    bool written = file && fputs(text.at, file) >= 0;
    written = file && fclose(file) == 0 && written;
    if (file && !written)
        remove(name);
    if (written)
        host_file_written(name);
    free(text.at);
    return written;
}

bool oncall_share(struct oncall *oncall, char name[ONCALL_FILE_BYTES], struct error *error)
{
    FILE *file =
        create_unique_file(oncall->incident->id, "lab", name); /* Only reserves the name. */
    if (file)
        fclose(file);
    else if (errno == EEXIST)
        name[0] = 0;
    bool written =
        session_share_file(oncall->session, name, true, &(struct output_backup){0}, error);
    if (file && !written)
        remove(name);
    return written;
}

void oncall_save(struct oncall *oncall, bool replay, struct text *message)
{
    char name[ONCALL_FILE_BYTES];
    struct error error = {0};
    if (replay ? oncall_share(oncall, name, &error) : save_markdown(oncall, name))
        text_printf(message, ONCALL_TR(oncall, "Saved %s", "저장했습니다: %s"), name);
    else if (replay)
        error_add(message, &error, oncall->options.language);
    else
        text_printf(message,
                    ONCALL_TR(oncall, "Cannot write %s: %s", "%s 파일을 쓸 수 없습니다: %s"), name,
                    strerror(errno));
}
