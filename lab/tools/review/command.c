/* Implements `outage review`: its options, its progress line and its exit status. */
#include "lab/tools/review/command.h"

#include <string.h>
#include <unistd.h>

#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/base/files/file_system.h"
#include "lab/base/files/output_file.h"
#include "lab/base/words/printable.h"
#include "lab/cli/manual.h"
#include "lab/tools/import/import.h"
#include "lab/tools/review/report.h"

#define WIPE "\r\033[K"

enum format { FORMAT_TEXT, FORMAT_JSON, FORMAT_MARKDOWN, FORMAT_INIT };

struct invocation {
    struct review_options options;
    const char **files;
    unsigned file_count;
    enum format format;
    bool fails_on_high, fails_on_medium;
    bool shows_all;
};

static bool parse_number_option(const char *option, const char *value, enum unit unit,
                                const char *min, const char *max, uint64_t *number,
                                enum language language)
{
    struct error error;
    uint64_t low, high;
    if (value_parse(min, unit, NULL, &low, &error) && value_parse(max, unit, NULL, &high, &error) &&
        value_parse(value, unit, NULL, number, &error)) {
        if (*number >= low && *number <= high)
            return true;
        error_set(&error, ERROR_OUT_OF_RANGE, 0, value, min, max);
    }
    batch_error(option, NULL, &error, language);
    return false;
}

static bool set_review_format(struct invocation *invocation, enum format format)
{
    static const char *const options[] = {
        [FORMAT_JSON] = "--json", [FORMAT_MARKDOWN] = "--markdown", [FORMAT_INIT] = "--init"};
    if (invocation->format != FORMAT_TEXT && invocation->format != format)
        return batch_misuse(ERROR_OPTION_BOTH, options[invocation->format], options[format],
                            "review", invocation->options.language) == STATUS_HELD;
    invocation->format = format;
    return true;
}

static bool apply_review_option(void *user, const struct manual_row *option, const char *value)
{
    struct invocation *invocation = user;
    struct review_options *options = &invocation->options;
    enum language language = options->language;
    uint64_t number = 0;
    bool is_valid = true;
    switch (option->letter) {
    case 'f':
        invocation->files[invocation->file_count++] = value;
        options->files = invocation->files;
        return true;
    case 'p':
        options->profile = value;
        return true;
    case 'k':
        options->k6_summary = value;
        return true;
    case 'l':
        is_valid =
            parse_number_option("--load", value, UNIT_RATE, "1/s", "100000/s", &number, language);
        options->load = (number + RATE_ONE / 2) / RATE_ONE;
        return is_valid;
    case 'c':
        return parse_number_option("--cpu", value, UNIT_DURATION, "10us", "10s", &options->cpu_ns,
                                   language);
    case 'n':
        is_valid = parse_number_option("--jobs", value, UNIT_COUNT, "0", "64", &number, language);
        options->jobs = (unsigned)number;
        return is_valid;
    case 'o':
        invocation->fails_on_medium = strcmp(value, "medium") == 0;
        invocation->fails_on_high = invocation->fails_on_medium || strcmp(value, "high") == 0;
        return invocation->fails_on_high || batch_misuse(ERROR_NOT_A_CHOICE, value, "high|medium",
                                                         "review", language) == STATUS_HELD;
    case 'a':
        return invocation->shows_all = true;
    case 'j':
        return set_review_format(invocation, FORMAT_JSON);
    case 'm':
        return set_review_format(invocation, FORMAT_MARKDOWN);
    default:
        return set_review_format(invocation, FORMAT_INIT);
    }
}

static bool progress_show(void *user)
{
    const struct review *review = user;
    fprintf(stderr,
            tr(review->options.language, WIPE "Simulating faults and fixes: %u of %u runs",
               WIPE "장애와 해결책 시뮬레이션 중: %u/%u"),
            review->runs_done, review->runs_planned);
    return true;
}

static int corrections_create(const struct review *review)
{
    enum language language = review->options.language;
    char path[FILE_SYSTEM_PATH_BYTES];
    struct error error;
    text_printf(&TEXT(path), "%s/%s", review->options.folder, CORRECTIONS_FILE);
    struct output_file *file = output_file_new(path, &error);
    if (file)
        review_write_corrections(review, file->stream);
    if (!file || !output_file_commit(file, &error)) {
        batch_error(path, NULL, &error, language);
        return STATUS_WRONG;
    }
    printf(tr(language, "Created %s. Edit it, and run outage review again.\n",
              "%s 파일을 만들었습니다. 수정한 뒤 outage review를 다시 실행하세요.\n"),
           make_printable(path));
    return STATUS_HELD;
}

static int review_print(const struct invocation *invocation, struct review *review)
{
    bool is_terminal = isatty(STDERR_FILENO);
    bool is_finished = review_run(review, is_terminal ? progress_show : NULL, review);
    fputs(is_terminal ? WIPE : "", stderr);
    if (invocation->format == FORMAT_TEXT)
        review_write_text(review, stdout, invocation->shows_all);
    else if (invocation->format == FORMAT_JSON)
        review_write_json(review, stdout);
    else
        review_write_markdown(review, stdout, invocation->shows_all);
    if (!is_finished || review->error_message[0])
        return STATUS_WRONG;
    for (uint32_t i = 0; i < review->finding_count; i++)
        if (!review->findings[i].is_question && review->findings[i].severity != SEVERITY_NOTE &&
            (review->findings[i].severity == SEVERITY_HIGH ? invocation->fails_on_high
                                                           : invocation->fails_on_medium))
            return STATUS_FAILED;
    return STATUS_HELD;
}

int review_command(int argc, char **argv, enum language language)
{
    struct invocation invocation = {.options = {.language = language},
                                    .files = xcalloc((size_t)argc, sizeof(const char *))};
    const struct option_taker handler = {language, apply_review_option, &invocation};
    int status = STATUS_WRONG;
    batch_guard();
    int first = batch_options("review", argc, argv, &handler);
    invocation.options.folder = first < argc ? argv[first] : ".";
    struct review *review = first > 0 ? review_open(&invocation.options) : NULL;
    if (review && invocation.format == FORMAT_INIT)
        status = corrections_create(review);
    else if (review)
        status = review_print(&invocation, review);
    review_close(review);
    free((void *)invocation.files);
    return batch_flush(status, language);
}
