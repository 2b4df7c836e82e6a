/* Formats the retrospective as a Markdown page for the team, and saves it. */
#include "lab/base/files/alloc.h"
#include "lab/base/words/markdown.h"
#include "lab/course/incident/play/on_call_state.h"
#include "lab/course/lesson/annotations.h"
#include "lab/tui/term/host.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MAX_TIMELINE_ROWS 256
#define MAX_MARKDOWN_WAYS 32
#define PAGE_BYTES        262144

/* The offset may be negative, because a fault precedes the page. */
void oncall_since_add(struct text *to, int64_t from_page_ns)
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
        tr(language, "lost %s, failed %s, downtime %s s", "유실 %s건, 실패 %s건, 다운타임 %s초"),
        oncall_loss_digits(losses->of[INCIDENT_LOST]).digits,
        oncall_loss_digits(losses->of[INCIDENT_FAILED]).digits,
        GROUPED((uint64_t)losses->of[INCIDENT_DOWNTIME] / SECOND_NS));
}

static void fence_add(struct text *to, const struct block *code)
{
    char *fence;
    size_t bytes;
    FILE *file = or_abort(open_memstream(&fence, &bytes));
    markdown_write_fence(file, lesson_code_heading(code).language, code->words);
    if (fclose(file) != 0)
        abort();
    text_add(to, fence);
    free(fence);
}

static void part_add(struct oncall *oncall, struct text *to, enum incident_part part,
                     const char *heading)
{
    const struct lesson_text *text = &oncall->incident->text[oncall->options.language];
    if (text->block_count[part] == 0)
        return;
    text_printf(to, "\n## %s\n", heading);
    for (uint32_t i = 0; i < text->block_count[part]; i++) {
        const struct block *block = &text->blocks[part][i];
        /* Without a blank line, a paragraph would continue the item before it. */
        if (i > 0 && block[-1].kind == BLOCK_ITEM && block->kind != BLOCK_ITEM)
            text_add(to, "\n");
        text_add(to, block->kind == BLOCK_ITEM ? "\n- " : "\n");
        if (block->kind == BLOCK_CODE)
            fence_add(to, block);
        else
            markdown_escape(to, block->words, MARKDOWN_BLOCK | MARKDOWN_MARKS);
        text_add(to, block->kind == BLOCK_ITEM || block->kind == BLOCK_CODE ? "" : "\n");
    }
    text_add(to, "\n");
}

void oncall_cell_add(struct text *to, const char *words)
{
    text_add(to, " ");
    markdown_escape(to, words, MARKDOWN_CELL);
    text_add(to, " |");
}

/* `headings` has the column headings, separated by bars. */
static void table_begin(struct text *to, const char *words)
{
    text_printf(to, "\n| %s |\n|", words);
    for (const char *c = words; c; c = strchr(c + 1, '|'))
        text_add(to, " --- |");
    text_add(to, "\n");
}

static void timeline_add(struct oncall *oncall, struct text *to)
{
    static struct oncall_moment moments[MAX_TIMELINE_ROWS];
    uint32_t count = oncall_moments(oncall, moments, MAX_TIMELINE_ROWS);
    table_begin(to, CALL_TR(oncall, "Time since page | Event | Graph",
                            "온콜 호출 후 경과 | 이벤트 | 그래프"));
    for (uint32_t i = 0; i < count; i++) {
        char when[24];
        oncall_since_add(&TEXT(when), moments[i].from_page_ns);
        text_add(to, "|");
        oncall_cell_add(to, when);
        char words[LINE_MAX_BYTES + ONCALL_NAME_BYTES];
        snprintf(words, sizeof words, "%s%s%s", moments[i].who, moments[i].who[0] ? ": " : "",
                 moments[i].words);
        oncall_cell_add(to, words);
        oncall_cell_add(to, moments[i].found);
        text_add(to, "\n");
    }
}

static void ways_add(struct oncall *oncall, struct text *to)
{
    struct oncall_way ways[MAX_MARKDOWN_WAYS];
    struct oncall_period periods[ONCALL_PERIODS];
    for (uint32_t i = 0, count = oncall_earlier_periods(oncall, periods); i < count; i++) {
        if (i == 0)
            text_printf(to, "\n## %s\n\n", CALL_TR(oncall, "Before any response", "대응 이전"));
        text_printf(to, "- %s: ", periods[i].words);
        oncall_losses_add(to, &periods[i].losses, oncall->options.language);
        text_add(to, "\n");
    }
    text_add(to, "\n## ");
    oncall_compared_period_add(oncall, to);
    text_add(to, "\n");
    table_begin(to, CALL_TR(oncall, "Response | Impact | Goals", "대응 방법 | 영향 | 목표"));
    for (uint32_t i = 0, count = oncall_ways(oncall, ways, MAX_MARKDOWN_WAYS); i < count; i++) {
        char losses[200] = "", goals[1024] = "";
        oncall_losses_add(&TEXT(losses), &ways[i].losses, oncall->options.language);
        if (ways[i].met)
            text_add(&TEXT(goals), CALL_TR(oncall, "Passed", "통과"));
        else
            oncall_missed_goals_add(oncall, &TEXT(goals), &ways[i]);
        text_add(to, "|");
        oncall_cell_add(to, ways[i].words);
        oncall_cell_add(to, ways[i].known ? losses : "");
        oncall_cell_add(to, ways[i].known ? goals : "");
        text_add(to, "\n");
    }
}

/* Appends each line that `add` produces as a list item. */
static void list_add(struct oncall *oncall, struct text *to,
                     void (*add)(struct oncall *oncall, struct text *to))
{
    char words[4096];
    add(oncall, &TEXT_CLEARED(words));
    for (const char *line = words; *line;) {
        size_t bytes = strcspn(line, "\n");
        char item[sizeof words];
        text_add_bytes(&TEXT(item), line, bytes);
        text_add(to, line == words ? "\n- " : "- ");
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
    if (oncall->counted && retro_is_open(oncall)) {
        text_add(to, "\n");
        oncall_verdict_add(oncall, to);
        text_add(to, "\n");
        list_add(oncall, to, oncall_credits_add);
    }
    timeline_add(oncall, to);
    for (uint32_t i = 0; i < ONCALL_QUESTIONS; i++) {
        char answer[sizeof oncall->writers[i] + sizeof oncall->answers[i] + 2];
        text_printf(&TEXT_CLEARED(answer), "%s%s%s", oncall->writers[i],
                    oncall->writers[i][0] ? ": " : "", oncall_retro_answer(oncall, i));
        text_printf(to, "\n**%s** ", oncall_retro_question(oncall, i));
        markdown_escape(to, answer, MARKDOWN_LINE_END);
        text_add(to, "\n");
    }
    if (!retro_is_open(oncall))
        return;
    nights_markdown(oncall, to);
    ways_add(oncall, to);
    list_add(oncall, to, oncall_remarks_add);
    for (size_t i = 0; i < ONCALL_OPENED; i++)
        part_add(oncall, to, oncall_opened[i].part,
                 oncall_opened[i].heading.in[oncall->options.language]);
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
    call.lost = result.all.of[INCIDENT_LOST];
    call.failed = result.all.of[INCIDENT_FAILED];
    call.dark_ms = result.all.of[INCIDENT_DOWNTIME] / (int64_t)MS_NS;
    bool kept = result.counted && progress_call(progress, &call, page.at, now_ms);
    free(page.at);
    return kept;
}

/* --- Saving to a file ------------------------------------------------------------------------- */

#define MAX_FILE_NAME_ATTEMPTS 100

const struct oncall_opened oncall_opened[ONCALL_OPENED] = {
    {INCIDENT_CAUSE, {{"Root cause", "근본 원인"}}},
    {INCIDENT_CHANGED, {{"What the team changed afterward", "실제 후속 조치"}}},
    {INCIDENT_SOURCES, {{"Sources", "출처"}}}};

/* Creates a file with the first unused name, because an incident may be played more than once. */
static FILE *new_file(const char *id, const char *end, char name[ONCALL_FILE_BYTES])
{
    FILE *file = NULL;
    for (unsigned i = 1; !file && i <= MAX_FILE_NAME_ATTEMPTS; i++) {
        char number[16] = "";
        if (i > 1)
            snprintf(number, sizeof number, "-%u", i);
        snprintf(name, ONCALL_FILE_BYTES, "on-call-%s%s.%s", id[0] ? id : "retro", number, end);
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
    FILE *file = new_file(oncall_incident(oncall)->id, "md", name);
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
    FILE *file = new_file(oncall->incident->id, "lab", name); /* Only reserves the name. */
    if (file)
        fclose(file);
    else if (errno == EEXIST)
        name[0] = 0;
    bool written = session_share_file(oncall->session, name, false, error);
    if (file && !written)
        remove(name);
    return written;
}

void oncall_save(struct oncall *oncall, bool replay, struct text *message)
{
    char name[ONCALL_FILE_BYTES];
    struct error error = {0};
    if (replay ? oncall_share(oncall, name, &error) : save_markdown(oncall, name))
        text_printf(message, CALL_TR(oncall, "Saved %s", "저장했습니다: %s"), name);
    else if (replay)
        error_add(message, &error, oncall->options.language);
    else
        text_printf(message, CALL_TR(oncall, "Cannot write %s: %s", "%s 파일을 쓸 수 없습니다: %s"),
                    name, strerror(errno));
}
