/* A review for people, as wrapped text or as Markdown.  Both have the same sentences. */
#include "lab/review/report.h"

#include <ctype.h>
#include <string.h>
#include <sys/ioctl.h>

#include "lab/base/words/printable.h"
#include "lab/import/folder.h"
#include "lab/tui/canvas/canvas.h"

#define TR(en, ko) tr(writer->review->options.language, en, ko)

enum { LINE_BYTES = 4096, CELLS_MIN = 40, CELLS_MAX = 100, PATH_CELLS = 32 };
enum { FINDINGS_SHOWN = 5, FILES_SHOWN = 4, COMPONENTS_SHOWN = 8 };
enum block { HEADING, PARAGRAPH, ITEM };

struct writer {
    const struct review *review;
    FILE *to;
    bool is_markdown, all;
    int cells;
    const char *prefix; /* It starts the next line of text, and later lines are indented as far. */
    int indent;
};

/* GitHub finds mentions and links even after a backslash, but never inside a code span. */
static void markdown_word_write(FILE *to, const char *word, size_t bytes)
{
    bool is_plain = !strchr("-+", word[0]) && !memmem(word, bytes, "www.", 4);
    bytes -= bytes > 1 && strchr(",.:", word[bytes - 1]);
    for (size_t i = 0; i < bytes; i++)
        is_plain &= !ispunct((unsigned char)word[i]) || strchr(",.%()'\"/;-", word[i]);
    fputs(is_plain ? "" : "`", to);
    for (size_t i = 0; i < bytes; i++)
        fputc(word[i] == '`' ? '\'' : word[i], to);
    fprintf(to, "%s%.*s", is_plain ? "" : "`", (int)strcspn(word + bytes, " "), word + bytes);
}

static void line_write(void *user, const char *line)
{
    struct writer *writer = user;
    fprintf(writer->to, "%s%*s%s\n", writer->prefix, writer->prefix[0] ? 0 : writer->indent, "",
            line);
    writer->prefix = "";
}

/* `prefix` is for the text form only. */
__attribute__((format(printf, 4, 5))) static void say(struct writer *writer, enum block block,
                                                      const char *prefix, const char *format, ...)
{
    char line[LINE_BYTES];
    va_list arguments;
    va_start(arguments, format);
    text_vprintf(&TEXT_CLEARED(line), format, arguments);
    va_end(arguments);
    for (char *at = line; *at; at++)
        if ((unsigned char)*at < ' ' || *at == 0x7F)
            *at = ' ';
    make_printable(line);
    if (!writer->is_markdown) {
        fputs(block == HEADING ? "\n" : "", writer->to);
        writer->prefix = prefix;
        writer->indent = canvas_width(prefix);
        canvas_wrap(line, writer->cells - writer->indent, line_write, writer);
        return;
    }
    fputs(block == HEADING ? "\n### " : block == ITEM ? "- " : "\n", writer->to);
    for (const char *at = line + strspn(line, " "); *at; at += strspn(at, " ")) {
        size_t bytes = strcspn(at, " ");
        markdown_word_write(writer->to, at, bytes);
        at += bytes;
        fputs(*at ? " " : "", writer->to);
    }
    fputc('\n', writer->to);
}

/* A long path keeps its first folder, because that tells the modules of a project apart. */
static void path_add(const struct writer *writer, struct text *text, const char *path)
{
    const char *first = strchr(path, '/'), *last = strrchr(path, '/');
    if (writer->is_markdown || writer->all || first == last || canvas_width(path) <= PATH_CELLS)
        text_add(text, path);
    else
        text_printf(text, "%.*s…%s", strncmp(path, "src/", 4) == 0 ? 0 : (int)(first + 1 - path),
                    path, last);
}

static void place_add(const struct writer *writer, struct text *text,
                      const struct review_evidence *evidence)
{
    path_add(writer, text, evidence->file ? evidence->file : "");
    if (evidence->file && evidence->line > 0)
        text_printf(text, ":%u", evidence->line);
}

static void files_write(struct writer *writer)
{
    const struct variables *files = &writer->review->facts.files;
    char list[LINE_BYTES - 100];
    struct text text = TEXT_CLEARED(list);
    uint32_t shown = 0;
    for (; shown < files->count && (writer->all || shown < FILES_SHOWN) &&
           text.used + strlen(files->rows[shown].name) + 100 < text.bytes;
         shown++) {
        text_add(&text, shown > 0 ? ", " : "");
        path_add(writer, &text, files->rows[shown].name);
    }
    if (shown < files->count)
        text_printf(&text, TR(" and %u more", " 외 %u개"), files->count - shown);
    if (writer->review->source_files > 0)
        text_printf(&text, TR("; source files searched: %s", "; 검색한 소스 파일 %s개"),
                    GROUPED(writer->review->source_files));
    say(writer, PARAGRAPH, "", TR("Read: %s", "읽은 파일: %s"), list);
}

static bool is_called(const struct review *review, const char *name)
{
    for (uint32_t i = 0; i < review->component_count; i++)
        if (variables_find(&review->components[i].calls, name))
            return true;
    return false;
}

static void system_write(struct writer *writer)
{
    const struct review *review = writer->review;
    uint32_t count = 0;
    for (uint32_t i = 0; i < review->component_count; i++) {
        const struct review_component *component = &review->components[i];
        bool has_summary = component->summary[0], has_calls = component->calls.count > 0;
        if (!writer->all &&
            ((!has_calls && is_called(review, component->name)) || ++count > COMPONENTS_SHOWN))
            continue;
        char calls[REVIEW_TEXT_BYTES];
        struct text text = TEXT_CLEARED(calls);
        for (uint32_t k = 0; k < component->calls.count; k++)
            text_printf(&text, "%s%s", k > 0 ? ", " : "", component->calls.rows[k].name);
        say(writer, ITEM, "  ", "%s%s%s%s%s%s", component->name, has_summary ? " (" : "",
            component->summary, has_summary ? ")" : "", has_calls ? " → " : "", calls);
    }
    if (count > COMPONENTS_SHOWN)
        say(writer, ITEM, "  ", TR("and %u more (--all)", "외 %u개 (--all)"),
            count - COMPONENTS_SHOWN);
    if (review->shared_host[0])
        say(writer, PARAGRAPH, "", "%s", review->shared_host);
}

static void finding_write(struct writer *writer, uint32_t index)
{
    const struct review_finding *finding = &writer->review->findings[index];
    const char *severity =
        finding->severity == SEVERITY_HIGH ? TR("high", "높음") : TR("medium", "보통");
    char place[LINE_BYTES];
    if (index >= FINDINGS_SHOWN && !writer->all) {
        fputs(index == FINDINGS_SHOWN ? "\n" : "", writer->to);
        say(writer, writer->is_markdown ? PARAGRAPH : ITEM, "", "%u. %s (%s)", index + 1,
            finding->title, severity);
        return;
    }
    say(writer, HEADING, "", "%u. %s (%s)", index + 1, finding->title, severity);
    say(writer, PARAGRAPH, "   ", "%s", finding->consequence);
    for (uint32_t i = 0; i < finding->evidence_count; i++) {
        const struct review_evidence *evidence = &finding->evidence[i];
        place_add(writer, &TEXT_CLEARED(place), evidence);
        say(writer, ITEM, "     ", "%s%s%s", place, place[0] && evidence->text[0] ? "  " : "",
            evidence->text);
    }
    for (uint32_t i = 0; i < finding->fix_count; i++) {
        const struct review_fix *fix = &finding->fixes[i];
        const char *label = fix->is_recommended ? TR("FIX:  ", "해결:") : TR("Tried:", "시도:");
        text_printf(&TEXT_CLEARED(place), "   %s ", label);
        say(writer, ITEM, place, "%s%s → %s", writer->is_markdown ? place : "", fix->change,
            fix->outcome);
    }
    if (finding->remark[0])
        say(writer, PARAGRAPH, "   ", "%s", finding->remark);
}

static void capacity_write(struct writer *writer)
{
    const struct review *review = writer->review;
    char list[LINE_BYTES];
    struct text text = TEXT_CLEARED(list);
    uint64_t min = UINT64_MAX, max = 0;
    for (uint32_t i = 0; i < review->capacity_count; i++) {
        const struct review_capacity *capacity = &review->capacities[i];
        if (capacity->row_lock.file)
            continue;
        min = capacity->requests_per_second < min ? capacity->requests_per_second : min;
        max = capacity->requests_per_second > max ? capacity->requests_per_second : max;
        text_add(&text, text.used > 0 ? ", " : "");
        value_add_exact(&text, capacity->cpu_ns, UNIT_DURATION, NULL);
        text_printf(&text, " → %s/s", GROUPED(capacity->requests_per_second));
    }
    if (min < max)
        say(writer, HEADING, "",
            TR("Capacity: %s to %s requests a second", "최대 처리량: 초당 %s~%s건"), GROUPED(min),
            GROUPED(max));
    else if (min == max)
        say(writer, HEADING, "",
            TR("Capacity: about %s requests a second", "최대 처리량: 초당 약 %s건"), GROUPED(max));
    if (text.used > 0)
        say(writer, ITEM, "  ", TR("By CPU time per request: %s", "요청당 CPU 시간 기준: %s"),
            list);
    if (text.used > 0 && !review->is_cpu_measured)
        say(writer, ITEM, "  ", "%s",
            TR("The CPU time per request is unknown. Narrow the range with --cpu 4ms or --k6 "
               "summary.json.",
               "CPU 시간은 파일만으로 알 수 없습니다. --cpu 4ms나 --k6 summary.json으로 범위를 "
               "좁히세요."));
    for (uint32_t i = 0; i < review->capacity_count; i++) {
        if (!review->capacities[i].row_lock.file)
            continue;
        place_add(writer, &TEXT_CLEARED(list), &review->capacities[i].row_lock);
        say(writer, ITEM, "  ",
            TR("If all requests lock the same row (%s): %s/s",
               "모든 요청이 같은 행을 잠그는 경우(%s): %s/s"),
            list, GROUPED(review->capacities[i].requests_per_second));
    }
}

static void list_write(struct writer *writer, const char *title, const struct variables *list)
{
    if (list->count > 0)
        say(writer, HEADING, "", "%s", title);
    for (uint32_t i = 0; i < list->count; i++)
        say(writer, ITEM, "  - ", "%s", list->rows[i].name);
}

static void remarks_write(struct writer *writer, enum remark_type type)
{
    const struct facts *facts = &writer->review->facts;
    for (uint32_t i = 0; i < facts->remarks[type].count; i++) {
        const struct remark *remark = &facts->remarks[type].rows[i];
        const char *file = remark_new_file(facts, type, i);
        if (file || i == 0)
            say(writer, HEADING, "", "%s",
                file ? file : remarks_title(type, writer->review->options.language));
        say(writer, ITEM, "  - ", "%u  %-28s %s", remark->line, remark->name, remark->reason);
    }
}

/* In Markdown the command is one code span, whose delimiter is longer than any backticks in it. */
static void command_write(struct writer *writer, const char *label, const char *before,
                          const char *after)
{
    char command[LINE_BYTES], ticks[LINE_BYTES];
    struct text text = TEXT_CLEARED(command), delimiter = TEXT_CLEARED(ticks);
    text_add(&text, before);
    shell_word_append(&text, writer->review->options.folder);
    text_add(&text, after);
    do
        text_add_char(&delimiter, '`');
    while (strstr(command, ticks));
    if (writer->is_markdown)
        fprintf(writer->to, "- %s %s%s%s\n", label, ticks, command, ticks);
    else
        say(writer, ITEM, "  ", "%s %s", label, command);
}

static void next_steps_write(struct writer *writer)
{
    const struct review *review = writer->review;
    const struct review_options *options = &review->options;
    /* `outage FOLDER N` takes no options, so with these it would number other findings. */
    bool is_replayable = !options->files && !options->profile && !options->load &&
                         !options->cpu_ns && !options->k6_summary;
    say(writer, HEADING, "", "%s", TR("Next steps", "다음 단계"));
    if (review->finding_count > 0 && is_replayable)
        command_write(writer, TR("Replay finding 1:", "1번 재현:"), "outage ", " 1");
    if (variables_find(&review->facts.files, CORRECTIONS_FILE))
        say(writer, ITEM, "  ", TR("Correct the assumptions in %s", "가정 수정: %s 편집"),
            CORRECTIONS_FILE);
    else
        command_write(writer, TR("Correct the assumptions:", "가정 수정:"), "outage review ",
                      " --init");
}

static void report_write(struct writer *writer)
{
    const struct review *review = writer->review;
    files_write(writer);
    system_write(writer);
    if (review->trouble[0])
        say(writer, HEADING, "", "%s", review->trouble);
    else if (review->finding_count == 0)
        say(writer, HEADING, "",
            TR("No findings (faults tried: %u)", "발견한 문제 없음 (시험한 장애 %u개)"),
            review->faults_tried);
    for (uint32_t i = 0; i < review->finding_count; i++)
        finding_write(writer, i);
    capacity_write(writer);
    list_write(writer, TR("Assumptions", "가정"), &review->assumptions);
    list_write(writer, TR("Not read", "읽지 않은 내용"), &review->facts.notes);
    for (enum remark_type type = 0; writer->all && type < REMARK_TYPES; type++)
        remarks_write(writer, type);
    next_steps_write(writer);
}

void review_write_text(const struct review *review, FILE *to, bool all)
{
    struct winsize size = {0};
    struct writer writer = {.review = review, .to = to, .all = all, .cells = CELLS_MAX};
    if (ioctl(fileno(to), TIOCGWINSZ, &size) == 0 && size.ws_col > 0 && size.ws_col < CELLS_MAX)
        writer.cells = size.ws_col < CELLS_MIN ? CELLS_MIN : size.ws_col;
    report_write(&writer);
}

void review_write_markdown(const struct review *review, FILE *to, bool all)
{
    fputs("## outage review\n", to);
    report_write(&(struct writer){.review = review, .to = to, .is_markdown = true, .all = all});
}
