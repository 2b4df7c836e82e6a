/* Formats the retrospective as a Markdown page for the team, and saves it. */
#include "lab/base/files/alloc.h"
#include "lab/base/words/markdown.h"
#include "lab/modes/on_call/rules/play/incident_list.h"
#include "lab/modes/on_call/rules/play/on_call_state.h"
#include "lab/modes/on_call/rules/play/report.h"
#include "lab/tui/term/host.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MAX_STORED_ATTEMPTS 100
#define PAGE_BYTES          262144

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

struct markdown_page {
    struct text *to;
    enum language language;
    enum report_kind previous;
    struct text commands; /* A cell cannot hold a code block, so these follow their table. */
};

static void append_cell(struct text *to, const char *cell)
{
    text_add(to, " ");
    markdown_escape(to, cell, MARKDOWN_CELL);
    text_add(to, " |");
}

static void append_row(struct markdown_page *page, const struct report_block *block,
                       const char *text)
{
    text_add(page->to, "|");
    append_cell(page->to, text);
    for (enum incident_loss loss = 0; loss < INCIDENT_LOSSES; loss++) {
        text_add(page->to, " ");
        report_append_loss(page->to, &block->losses, loss, page->language);
        text_add(page->to, " |");
    }
    if (block->mark == REPORT_PASSED)
        text_add(page->to, " ✓");
    append_cell(page->to, block->note);
    text_add(page->to, "\n");
    if (!*block->commands)
        return;

    text_add(&page->commands, tr(page->language, "\nCommands: ", "\n명령: "));
    markdown_escape(&page->commands, text, MARKDOWN_LINE_END);
    text_add(&page->commands, "\n\n");
    append_fence(&page->commands, "sh", block->commands);
}

/* Ends a table or a list, or starts one with its headings. */
static void append_separator(struct markdown_page *page, const struct report_block *block)
{
    const enum report_kind kind = block->kind, previous = page->previous;
    page->previous = kind;
    const bool forms_list = kind == REPORT_EVENT || kind == REPORT_ITEM || kind == REPORT_REMARK;
    if (kind == REPORT_ROW || (forms_list && kind == previous))
        return;

    text_printf(page->to, "%s\n", page->commands.at);
    text_clear(&page->commands);
    if (kind == REPORT_EVENT)
        text_printf(page->to, "| %s |\n| --- | --- | --- |\n",
                    tr(page->language, "Time since page | Event | Graph",
                       "온콜 알림 후 경과 | 이벤트 | 그래프"));
}

static void append_block(void *user, const struct report_block *block)
{
    struct markdown_page *page = user;
    struct text *to = page->to;
    char buffer[4 * LINE_MAX_BYTES];
    report_append_signed_text(&TEXT_CLEARED(buffer), block);
    append_separator(page, block);

    switch (block->kind) {
    case REPORT_HEADING:
        text_printf(to, "## %s\n", block->text);
        break;
    case REPORT_TABLE:
        text_printf(to, "## %s\n\n| |", block->text);
        for (enum incident_loss loss = 0; loss < INCIDENT_LOSSES; loss++)
            append_cell(to, report_loss_headings[loss].in[page->language]);
        text_printf(to, " %s |\n| --- | ---: | ---: | ---: | --- |\n",
                    tr(page->language, "Goals", "목표"));
        break;
    case REPORT_ROW:
        append_row(page, block, buffer);
        break;
    case REPORT_EVENT:
        text_printf(to, "| %s |", block->label);
        append_cell(to, buffer);
        append_cell(to, block->note);
        text_add(to, "\n");
        break;
    case REPORT_CODE:
        append_fence(to, block->label, block->text);
        break;
    case REPORT_ANSWER:
        text_printf(to, "**%s** ", block->note);
        markdown_escape(to, buffer, MARKDOWN_LINE_END);
        text_add(to, "\n");
        break;
    case REPORT_ITEM:
    case REPORT_PARAGRAPH:
    case REPORT_REMARK:
        text_add(to, block->kind == REPORT_PARAGRAPH ? "" : "- ");
        if (block->mark)
            text_add(to, block->mark == REPORT_PASSED ? "✓ " : "× ");
        markdown_escape(to, block->text, MARKDOWN_BLOCK | (block->is_prose ? MARKDOWN_MARKS : 0));
        text_add(to, "\n");
        break;
    }
}

void oncall_markdown(struct oncall *oncall, struct text *to)
{
    static const enum report_part parts[] = {REPORT_RESULT, REPORT_TIMELINE, REPORT_ANSWERS,
                                             REPORT_CAUSE};
    struct markdown_page page = {to,
                                 oncall->options.language,
                                 REPORT_HEADING,
                                 {xcalloc(PAGE_BYTES, 1), PAGE_BYTES, 0, false}};
    text_add(to, "# ");
    markdown_escape(to, oncall->incident->text[page.language].title,
                    MARKDOWN_HEADING | MARKDOWN_BACKTICKS);
    text_add(to, "\n");
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
        report_compose(oncall, parts[i], append_block, &page);
    free(page.commands.at);
}

/* --- Saving with the learner's progress ------------------------------------------------------- */

bool oncall_find_outcome(struct progress *progress, const char *id, int64_t *outcome)
{
    static struct saved_result records[MAX_STORED_ATTEMPTS]; /* The newest comes first. */
    const uint32_t count = progress_results(progress, "call", id, records, MAX_STORED_ATTEMPTS);
    *outcome = count ? records[0].number : 0;
    for (uint32_t i = 0; i < count && i < MAX_STORED_ATTEMPTS; i++)
        if (records[i].number > 0 && (*outcome <= 0 || records[i].number < *outcome))
            *outcome = records[i].number;
    return count > 0;
}

static bool store_outcome(struct oncall *oncall, struct progress *progress, uint64_t started_ms,
                          uint64_t now_ms)
{
    struct saved_result record = {.topic = "call",
                                  .started_ms = started_ms,
                                  .name = "outcome",
                                  .number = oncall_get_outcome(oncall)};
    text_add(&TEXT(record.subject), oncall->incident->id);
    return !report_has_verdict(oncall) || !oncall_is_listed(oncall->incident) ||
           progress_result(progress, &record, now_ms);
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
    call.seed = oncall_seed(oncall);
    call.lost = result.total.totals[INCIDENT_LOST];
    call.failed = result.total.totals[INCIDENT_FAILED];
    call.dark_ms = result.total.totals[INCIDENT_DOWNTIME] / (int64_t)MS_NS;
    bool stored = result.computed && store_outcome(oncall, progress, started_ms, now_ms) &&
                  progress_call(progress, &call, page.at, now_ms);
    if (result.computed && !stored)
        progress_repeat_words(progress);
    free(page.at);
    return stored;
}

/* --- Saving to a file ------------------------------------------------------------------------- */

#define MAX_FILE_NAME_ATTEMPTS 100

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
