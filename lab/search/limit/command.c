/* Implements `outage limit FILE`, which finds a world's capacity and its bottleneck. */
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "lab/base/errors.h"
#include "lab/cli/batch.h"
#include "lab/cli/manual.h"
#include "lab/import/import.h"
#include "lab/session/runner/runner.h"
#include "lab/search/limit/report.h"
#include "lab/tui/term/wall_clock.h"

#define WORDS_MAX    256 /* The maximum number of values for one option. */
#define REPORT_BYTES 65536
#define WIPE         "\r\033[K"

struct words_given {
    const char *at[WORDS_MAX + 1];
    unsigned count;
};

struct asking {
    struct limit_options options;
    struct words_given untils, withs, sets;
    uint32_t jobs;
    bool json, tells, answered;
    uint64_t began_ns;
};

static volatile sig_atomic_t ended_by;

/* Restores the default action, so that a second Ctrl-C exits immediately. */
static void on_signal(int number)
{
    ended_by = number;
    signal(number, SIG_DFL);
}

static bool number_take(const struct asking *asking, const char *option, const char *value,
                        uint32_t least, uint32_t most, uint32_t *to)
{
    char range[2][16];
    struct error error = {0};
    uint64_t number;
    if (value_parse(value, UNIT_COUNT, NULL, &number, &error)) {
        *to = (uint32_t)number;
        if (number >= least && number <= most)
            return true;
        snprintf(range[0], sizeof range[0], "%u", least);
        snprintf(range[1], sizeof range[1], "%u", most);
        error_set(&error, ERROR_OUT_OF_RANGE, 0, value, range[0], range[1]);
    }
    batch_error(option, NULL, &error, asking->options.language);
    return false;
}

static bool word_take(const struct asking *asking, struct words_given *words, const char *value)
{
    if (words->count == WORDS_MAX)
        return batch_usage(value, "limit", asking->options.language) == STATUS_HELD;
    words->at[words->count++] = value;
    return true;
}

static bool option_take(void *user, const struct manual_row *option, const char *value)
{
    struct asking *asking = user;
    switch (option->letter) {
    case 'r':
        asking->options.raise = value;
        return true;
    case 'u':
        return word_take(asking, &asking->untils, value);
    case 'w':
        return word_take(asking, &asking->withs, value);
    case 'p':
        return word_take(asking, &asking->sets, value);
    case 'a':
        return number_take(asking, "--walls", value, 0, LIMIT_WALLS_MAX, &asking->options.walls);
    case 's':
        return number_take(asking, "--seeds", value, 1, LIMIT_SEEDS_MAX, &asking->options.seeds);
    case 'n':
        return number_take(asking, "--jobs", value, 0, RUNNER_JOBS_MAX, &asking->jobs);
    default:
        return asking->json = true;
    }
}

/* Prints one progress line, which the next one overwrites. */
static void progress_tell(const struct limit_result *result, enum language language)
{
    static const char *const stages[][LANGUAGES] = {
        [LIMIT_SEARCHING] = {"Testing ", "테스트 중: "},
        [LIMIT_NAMING] = {"Identifying the bottleneck at ", "병목을 찾는 중: "},
        [LIMIT_SEEDING] = {"Retesting the limit at ", "한계 재검증 중: "},
        [LIMIT_GOING_BACK] = {"Testing recovery from a load above ",
                              "과부하 후 회복 테스트 중, 한계: "},
        [LIMIT_MOVING] = {"Testing the fix at ", "해결책 적용 후 테스트 중: "}};
    char words[256];
    struct text text = TEXT(words);
    bool rises = result->stage == LIMIT_SEARCHING || result->stage == LIMIT_SEEDING ||
                 result->stage == LIMIT_MOVING;
    uint64_t load = result->limit;
    if (result->stage == LIMIT_MOVING && result->tried_count)
        load = result->tried[result->tried_count - 1].load;
    text_add(&text, stages[result->stage][language]);
    limit_load_add(&text, &result->raised, rises && result->trying ? result->trying : load,
                   language);
    fprintf(stderr, language == LANGUAGE_KO ? WIPE "%s (%u번째 실행)" : WIPE "%s (run %u)", words,
            result->runs + 1);
}

static void answer_put(struct asking *asking, const struct limit_result *result)
{
    char words[2048];
    if (asking->answered || asking->json || result->outcome == LIMIT_FAILED)
        return;
    asking->answered = true;
    limit_head_add(&TEXT_CLEARED(words), result, &asking->options);
    fputs(asking->tells ? WIPE : "", stderr);
    puts(words);
    fflush(stdout);
}

static bool goes_on(void *user, const struct limit_result *result)
{
    struct asking *asking = user;
    if (result->stage > LIMIT_SEEDING)
        answer_put(asking, result);
    if (asking->tells && result->stage != LIMIT_DONE)
        progress_tell(result, asking->options.language);
    return !ended_by && !ferror(stdout);
}

static void rows_put(struct asking *asking, const struct limit_result *result)
{
    static char words[REPORT_BYTES];
    answer_put(asking, result);
    limit_rows_add(&TEXT(words), result, &asking->options, wall_ns() - asking->began_ns);
    fputs(words, stdout);
}

/* Prints the results so far, and then raises the signal again so that the parent process sees
 * it. */
static void leave_early(struct asking *asking, const struct limit_result *result)
{
    enum language language = asking->options.language;
    char words[256];
    struct text text = TEXT_CLEARED(words);
    uint64_t held = 0;
    if (!asking->json && result->stage > LIMIT_SEARCHING)
        rows_put(asking, result);
    fflush(stdout);
    for (uint32_t i = 0; result->stage == LIMIT_SEARCHING && i < result->tried_count; i++)
        held = result->tried[i].held ? result->tried[i].load : held;
    if (held) {
        text_add(&text,
                 tr(language, "; the highest load that passed was ", ", 통과한 최대 부하: "));
        limit_load_add(&text, &result->raised, held, language);
    }
    fprintf(stderr,
            tr(language, "outage: interrupted after %u runs%s\n",
               "outage: 탐색을 중단했습니다. 완료한 실행: %u회%s\n"),
            result->runs, words);
    raise(ended_by);
}

static int search_all(struct asking *asking, struct limit_search *search, const char *script)
{
    const struct limit_result *result = limit_result(search);
    if (signal(SIGINT, on_signal) == SIG_IGN)
        signal(SIGINT, SIG_IGN);
    signal(SIGTERM, on_signal);
    bool whole = limit_work_all(search, asking->jobs, goes_on, asking);
    fputs(asking->tells ? WIPE : "", stderr);
    if (ended_by)
        leave_early(asking, result);
    if (!whole)
        return STATUS_WRONG;
    if (result->outcome == LIMIT_FAILED) {
        batch_error(asking->options.file, NULL, &result->error, asking->options.language);
        return STATUS_WRONG;
    }
    if (asking->json) {
        limit_json_put(stdout, result, asking->options.file, script);
    } else {
        rows_put(asking, result);
        assumptions_print(script, stdout, asking->options.language);
    }
    return result->outcome == LIMIT_FOUND ? STATUS_HELD : STATUS_FAILED;
}

static int script_search(struct asking *asking, const char *script, size_t bytes)
{
    const struct limit_options *options = &asking->options;
    struct limit_trouble trouble;
    struct error error = {0};
    if (bytes > strlen(SEALED) && memcmp(script, SEALED, strlen(SEALED)) == 0) {
        error_set(&error, ERROR_SEAL_RUN, 0, options->file);
        batch_error(options->file, NULL, &error, options->language);
        return STATUS_WRONG;
    }
    struct limit_search *search = limit_open(script, bytes, options, &trouble);
    if (!search) {
        fprintf(stderr, "%s\n", trouble.words);
        return STATUS_WRONG;
    }
    int status = search_all(asking, search, script);
    limit_close(search);
    return status;
}

int limit_command(int argc, char **argv, enum language language)
{
    struct asking asking = {
        .options = {.language = language, .walls = LIMIT_WALLS, .seeds = LIMIT_SEEDS},
        .tells = isatty(STDERR_FILENO),
        .began_ns = wall_ns()};
    size_t bytes;
    batch_guard();
    signal(SIGPIPE, SIG_DFL); /* Exit when the reader closes the pipe. */
    asking.options.untils = asking.untils.at;
    asking.options.withs = asking.withs.at;
    asking.options.sets = asking.sets.at;
    int file =
        batch_options("limit", argc, argv, &(struct option_taker){language, option_take, &asking});
    if (!file)
        return STATUS_WRONG;
    asking.options.file = argv[file];
    char *script = import_read_world(argv[file], &bytes, language);
    batch_warn(argv[file], script, NULL, language);
    int status = script ? script_search(&asking, script, bytes) : STATUS_WRONG;
    free(script);
    return batch_flush(status, language);
}
