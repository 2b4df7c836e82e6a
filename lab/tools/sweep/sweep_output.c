/* Handles a sweep's output options, counts how its runs ended, and determines the exit status. */
#include <inttypes.h>

#include "lab/base/errors.h"
#include "lab/tools/sweep/sweep.h"

bool sweep_output_parse_option(struct sweep_output *output, int option, const char *argument)
{
    output->csv |= option == 'c';
    output->no_header |= option == 'h';
    output->json |= option == 'j';
    if (option == 'g')
        output->svg_path = argument;
    return option == 'c' || option == 'h' || option == 'j' || option == 'g';
}

bool sweep_output_open(struct sweep_output *output, const char *input)
{
    struct error error;
    if (output->csv && output->json)
        return batch_misuse(ERROR_OPTION_BOTH, "--csv", "--json", output->command,
                            output->language) == STATUS_HELD;
    if (output->no_header && !output->csv)
        return batch_misuse(ERROR_SWEEP_HEADER, NULL, NULL, output->command, output->language) ==
               STATUS_HELD;
    if (!output->svg_path ||
        (output->svg = output_file_open(output->svg_path, input, &error)) != NULL)
        return true;
    batch_error("--svg", NULL, &error, output->language);
    return false;
}

int sweep_output_close(struct sweep_output *output, const struct sweep_results *results, int status)
{
    struct error error;
    if (!output->svg)
        return status;
    struct output_file *svg = output->svg;
    output->svg = NULL;
    sweep_write_chart(svg->stream, results, output->language);
    if (output_file_commit(svg, &error))
        return status;
    batch_error("--svg", NULL, &error, output->language);
    return STATUS_WRONG;
}

void sweep_tally_add(struct sweep_tally *tally, const struct sweep_columns *columns,
                     const struct sweep_run *run)
{
    struct text first = TEXT(tally->first_failure);
    int status = sweep_run_status(run);
    tally->runs++;
    tally->errors += run->error != NULL;
    if (run->expects_failed && tally->failed++ == 0) {
        text_clear(&first);
        sweep_append_command(&first, columns, run);
    }
    if (status > tally->status)
        tally->status = status;
}

int sweep_tally_print(const struct sweep_tally *tally, const struct sweep_output *output)
{
    bool ko = output->language == LANGUAGE_KO;
    FILE *file = output->csv || output->json ? stderr : stdout;
    if (tally->failed)
        fprintf(file,
                ko ? "\nexpect가 실패한 실행: %" PRIu64 "/%" PRIu64
                     ". 첫 번째 실패를 재현하는 명령:\n  %s\n"
                   : "\nAn expect failed in %" PRIu64 " of %" PRIu64
                     " runs. To reproduce the first failure:\n  %s\n",
                tally->failed, tally->runs, tally->first_failure);
    if (tally->errors)
        fprintf(stderr,
                ko ? "outage: 오류로 종료된 실행: %" PRIu64 "회\n"
                   : "outage: runs that ended with an error: %" PRIu64 "\n",
                tally->errors);
    return tally->status;
}
