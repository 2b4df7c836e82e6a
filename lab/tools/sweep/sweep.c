/* Implements `outage sweep FILE`, which runs a world with many seeds and settings on all cores. */
#include <getopt.h>
#include <inttypes.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "lab/base/errors.h"
#include "lab/base/words/printable.h"
#include "lab/session/runner/runner.h"
#include "lab/tools/sweep/sweep_plan.h"

#define WARNINGS_MAX 64
/* The number of combinations that are built in advance to find warnings. */
#define WARNING_BUILDS 256
#define OUTPUT_BYTES   65536 /* Larger than a line, so that each line is written whole. */
#define DEFAULT_SEEDS  "1..100"

struct sweep {
    struct sweep_plan plan;
    struct sweep_output output;
    struct sweep_results results;
    struct sweep_tally tally;
    const char *metrics[SWEEP_METRICS_MAX];
    uint32_t metric_count;
    uint64_t shard, shards;
    bool error_printed[SWEEP_COMBINATIONS_MAX]; /* Whether an error has been printed for this
                                                   combination. */
    uint32_t expects_left;
    uint64_t collected; /* The number of runs whose results are in the output. */
};

/* --- Options ---------------------------------------------------------------------------------- */

static bool report_usage_error(const struct sweep *sweep, const char *word)
{
    return batch_usage(word, "sweep", sweep->plan.language) == STATUS_HELD;
}

static bool parse_metric_option(struct sweep *sweep, const char *name)
{
    if (sweep->metric_count == SWEEP_METRICS_MAX)
        return report_usage_error(sweep, name);
    sweep->metrics[sweep->metric_count++] = name;
    return true;
}

static bool parse_until_option(struct sweep *sweep, struct error *error)
{
    if (!value_parse(optarg, UNIT_DURATION, NULL, &sweep->plan.until_ns, error))
        return false;
    value_add_exact(&TEXT(sweep->plan.until), sweep->plan.until_ns, UNIT_DURATION, NULL);
    return true;
}

static bool parse_jobs_option(struct sweep *sweep, struct error *error)
{
    uint64_t jobs;
    if (!value_parse(optarg, UNIT_COUNT, NULL, &jobs, error))
        return false;
    if (jobs > RUNNER_JOBS_MAX)
        return error_set(error, ERROR_OUT_OF_RANGE, 0, optarg, "0", "256");
    sweep->plan.jobs = (uint32_t)jobs;
    return true;
}

/* Parses a shard such as "2/8", which is the second of eight. */
static bool parse_shard_option(struct sweep *sweep, struct error *error)
{
    char *slash, *end = NULL;
    sweep->shard = strtoull(optarg, &slash, 10);
    sweep->shards = *slash == '/' ? strtoull(slash + 1, &end, 10) : 0;
    if (strspn(optarg, "0123456789/") == strlen(optarg) && end && *end == 0 && sweep->shard >= 1 &&
        sweep->shard <= sweep->shards)
        return true;
    return error_set(error, ERROR_BAD_VALUE, 0, optarg, "shard", "1/4");
}

static const struct option options[] = {
    {"vary", required_argument, NULL, 'v'},   {"set", required_argument, NULL, 'p'},
    {"seeds", required_argument, NULL, 's'},  {"until", required_argument, NULL, 'u'},
    {"metric", required_argument, NULL, 'm'}, {"jobs", required_argument, NULL, 'n'},
    {"shard", required_argument, NULL, 'i'},  {"csv", no_argument, NULL, 'c'},
    {"no-header", no_argument, NULL, 'h'},    {"json", no_argument, NULL, 'j'},
    {"svg", required_argument, NULL, 'g'},    {NULL, 0, NULL, 0}};

static bool parse_sweep_value(struct sweep *sweep, int option, struct error *error)
{
    switch (option) {
    case 'v':
    case 'p':
        return sweep_parse_setting(&sweep->plan, optarg, option == 'v', error);
    case 's':
        return sweep_parse_seeds(&sweep->plan, optarg, error);
    case 'u':
        return parse_until_option(sweep, error);
    case 'n':
        return parse_jobs_option(sweep, error);
    default:
        return parse_shard_option(sweep, error);
    }
}

/* On failure, prints the reason to standard error and returns false. */
static bool parse_sweep_option(struct sweep *sweep, int option, const char *name)
{
    char buffer[32];
    struct error error = {0};
    if (sweep_output_parse_option(&sweep->output, option, optarg))
        return true;
    if (option == 'm')
        return parse_metric_option(sweep, optarg);
    if (parse_sweep_value(sweep, option, &error))
        return true;
    text_printf(&TEXT(buffer), "--%s", name);
    batch_error(buffer, NULL, &error, sweep->plan.language);
    return false;
}

static bool parse_options(struct sweep *sweep, int argc, char **argv)
{
    int option, option_index = 0;
    opterr = 0;
    optind = 0;
    while ((option = getopt_long(argc, argv, ":", options, &option_index)) != -1) {
        if (option == ':')
            return batch_misuse(ERROR_OPTION_VALUE, argv[optind - 1], NULL, "sweep",
                                sweep->plan.language) == STATUS_HELD;
        if (option == '?')
            return report_usage_error(sweep, argv[optind - 1]);
        if (!parse_sweep_option(sweep, option, options[option_index].name))
            return false;
    }
    if (argc - optind != 1)
        return report_usage_error(sweep, argc - optind > 1 ? argv[optind + 1] : "");
    sweep->plan.file = argv[optind];
    return sweep_output_open(&sweep->output, sweep->plan.file);
}

/* --- Collecting results ----------------------------------------------------------------------- */

static void print_sweep_run_error(struct sweep *sweep, const struct sweep_run *run,
                                  const char *message)
{
    char buffer[4096];
    sweep_append_command(&TEXT(buffer), &sweep->results.columns, run);
    fprintf(stderr, "%s%s\n  %s\n", sweep->plan.shows_progress ? "\r\033[K" : "",
            PRINTABLE(message), buffer);
}

/* Handles the results of one run number, which are written immediately as CSV lines or kept for
 * the table. */
static bool collect_sweep_outcome(void *user, uint64_t number, struct sweep_outcome *outcome)
{
    struct sweep *sweep = user;
    struct sweep_results *results = &sweep->results;
    uint32_t combination = (uint32_t)(number % sweep->plan.combinations);
    const char *labels[SWEEP_SETTINGS + SWEEP_SETTINGS_MAX + 1];
    labels[SWEEP_FILE] = sweep->plan.file;
    labels[SWEEP_UNTIL] = sweep->plan.until;
    labels[SWEEP_VERSION] = OUTAGE_VERSION;
    sweep_get_settings(&sweep->plan, combination, labels + SWEEP_SETTINGS);
    for (uint32_t i = 0; i < results->columns.setting_count; i++)
        labels[SWEEP_SETTINGS + i] += strlen(results->columns.settings[i]) + 1;
    for (uint32_t i = 0; i < outcome->count; i++) {
        struct sweep_run *run = outcome->runs[i];
        labels[SWEEP_VARIANT] = outcome->variants[i];
        run->group = sweep_group(results, combination * outcome->count + i + 1, labels);
        sweep_tally_add(&sweep->tally, &results->columns, run);
        if (i == 0 && outcome->error_message && !sweep->error_printed[combination])
            print_sweep_run_error(sweep, run, outcome->error_message);
        if (sweep->output.csv)
            sweep_write_csv_line(stdout, &results->columns, run);
        if (sweep->output.csv && !sweep->output.svg)
            sweep_run_free(run);
        else
            sweep_add_run(results, run);
    }
    sweep->collected++;
    sweep->error_printed[combination] |= outcome->error_message != NULL;
    sweep->expects_left |= outcome->expects_left;
    free(outcome->error_message);
    free(outcome);
    return !sweep->output.csv || fflush(stdout) == 0;
}

/* --- Running the sweep ------------------------------------------------------------------------ */

static bool prepare_sweep(struct sweep *sweep)
{
    struct sweep_plan *plan = &sweep->plan;
    struct error error = {0};
    if (!plan->seeds_count && !sweep_parse_seeds(plan, DEFAULT_SEEDS, &error))
        return false;
    if (!sweep_plan_count(plan, sweep->shard, sweep->shards, &error)) {
        batch_error("--vary", NULL, &error, plan->language);
        return false;
    }
    plan->script = batch_read(plan->file, &plan->bytes, plan->language);
    if (plan->script && plan->bytes > strlen(SEALED) &&
        memcmp(plan->script, SEALED, strlen(SEALED)) == 0) {
        error_set(&error, ERROR_SEAL_RUN, 0, plan->file);
        batch_error(plan->file, NULL, &error, plan->language);
        return false;
    }
    return plan->script &&
           sweep_choose_columns(plan, sweep->metrics, sweep->metric_count, &sweep->results.columns);
}

/* Threads may still be running, so the program exits without freeing anything. */
[[noreturn]] static void exit_sweep_early(struct sweep *sweep)
{
    int signal_number = sweep_signal();
    if (signal_number && !sweep->output.csv && !sweep->output.json) {
        sweep_sort_runs(&sweep->results);
        sweep_print_table(&sweep->results, sweep->plan.language);
    }
    if (signal_number)
        fprintf(stderr,
                sweep->plan.language == LANGUAGE_KO
                    ? "outage: 중단했습니다. 완료한 실행: %" PRIu64 "/%" PRIu64 "\n"
                    : "outage: interrupted after %" PRIu64 " of %" PRIu64 " runs\n",
                sweep->collected, sweep->plan.end - sweep->plan.first);
    int status = batch_flush(STATUS_WRONG, sweep->plan.language);
    output_files_remove();
    if (signal_number) { /* Raise the signal again, so that the parent process sees it. */
        signal(signal_number, SIG_DFL);
        raise(signal_number);
    }
    _exit(status);
}

/* Prints each warning once. A warning that the first combination does not have is followed by
 * the settings that cause it. */
static void print_warnings(const struct sweep_plan *plan)
{
    uint32_t printed[WARNINGS_MAX][3], count = 0;
    const char *sets[SWEEP_SETTINGS_MAX + 1];
    for (uint32_t index = 0; index < plan->combinations && index < WARNING_BUILDS; index++) {
        sweep_get_settings(plan, index, sets);
        struct session *session = batch_build(plan->script, sweep_options(plan, sets, 1));
        for (uint32_t i = 0; session && session_warning(session, i) && count < WARNINGS_MAX; i++) {
            struct warning warning = *session_warning(session, i);
            uint32_t key[] = {warning.line, warning.rule, warning.component}, at = 0;
            while (at < count && memcmp(printed[at], key, sizeof key) != 0)
                at++;
            if (at < count)
                continue;
            memcpy(printed[count++], key, sizeof key);
            struct text text = TEXT(warning.text);
            text_printf(&text, "%s", session_warning(session, i)->text);
            for (unsigned j = 0; index > 0 && sets[j]; j++)
                text_printf(&text, " [%s]", sets[j]);
            batch_warning(plan->file, &warning, plan->language);
        }
        session_close(session);
    }
}

static int run_sweep(struct sweep *sweep)
{
    struct sweep_plan *plan = &sweep->plan;
    if (!prepare_sweep(sweep))
        return STATUS_WRONG;
    print_warnings(plan);
    plan->columns = &sweep->results.columns;
    plan->shows_progress = isatty(STDERR_FILENO) && !(sweep->output.csv && isatty(STDOUT_FILENO));
    if (sweep->output.csv && !sweep->output.no_header)
        sweep_write_csv_header(stdout, plan->columns);
    if (fflush(stdout) != 0 || !sweep_run_all(plan, collect_sweep_outcome, sweep))
        exit_sweep_early(sweep);
    sweep_sort_runs(&sweep->results);
    if (sweep->output.json)
        sweep_write_json(stdout, &sweep->results);
    else if (!sweep->output.csv)
        sweep_print_table(&sweep->results, plan->language);
    if (sweep->expects_left)
        fprintf(stderr,
                tr(plan->language, "%s: expect lines skipped because they come after --until: %u\n",
                   "%s: --until 이후에 있어 검사하지 않은 expect: %u개\n"),
                plan->file, sweep->expects_left);
    return sweep_output_close(&sweep->output, &sweep->results,
                              sweep_tally_print(&sweep->tally, &sweep->output));
}

int batch_sweep(int argc, char **argv, enum language language)
{
    static struct sweep sweep = {.shard = 1, .shards = 1};
    sweep.plan.language = sweep.output.language = language;
    sweep.output.command = "sweep";
    sweep.plan.until_ns = TIME_NEVER;
    batch_guard();
    signal(SIGPIPE, SIG_DFL); /* Exit when the reader closes the pipe. */
    setvbuf(stdout, NULL, _IOFBF, OUTPUT_BYTES);
    int status = parse_options(&sweep, argc, argv) ? run_sweep(&sweep) : STATUS_WRONG;
    output_file_discard(sweep.output.svg);
    sweep_plan_close(&sweep.plan);
    sweep_close(&sweep.results);
    return batch_flush(status, language);
}
