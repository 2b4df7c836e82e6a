/* Handles a sweep's output options, counts how its runs ended, and determines the exit status. */
#include <inttypes.h>

#include "lab/base/errors.h"
#include "lab/search/sweep/sweep.h"

bool sweep_form_parse_option(struct sweep_form *form, int option, const char *argument)
{
    form->csv |= option == 'c';
    form->no_header |= option == 'h';
    form->json |= option == 'j';
    if (option == 'g')
        form->svg_path = argument;
    return option == 'c' || option == 'h' || option == 'j' || option == 'g';
}

bool sweep_form_open(struct sweep_form *form, const char *input)
{
    struct error error;
    if (form->csv && form->json)
        return batch_misuse(ERROR_OPTION_BOTH, "--csv", "--json", form->command, form->language) ==
               STATUS_HELD;
    if (form->no_header && !form->csv)
        return batch_misuse(ERROR_SWEEP_HEADER, NULL, NULL, form->command, form->language) ==
               STATUS_HELD;
    if (!form->svg_path || (form->svg = output_file_open(form->svg_path, input, &error)) != NULL)
        return true;
    batch_error("--svg", NULL, &error, form->language);
    return false;
}

int sweep_form_close(struct sweep_form *form, const struct sweep_results *results, int status)
{
    struct error error;
    if (!form->svg)
        return status;
    struct output_file *svg = form->svg;
    form->svg = NULL;
    sweep_chart(svg->stream, results, form->language);
    if (output_file_commit(svg, &error))
        return status;
    batch_error("--svg", NULL, &error, form->language);
    return STATUS_WRONG;
}

void sweep_tally_add(struct sweep_tally *tally, const struct sweep_columns *columns,
                     const struct sweep_run *run)
{
    struct text first = TEXT(tally->first);
    int status = sweep_run_status(run);
    tally->runs++;
    tally->ended += run->error != NULL;
    if (run->expects_failed && tally->failed++ == 0) {
        text_clear(&first);
        sweep_command_add(&first, columns, run);
    }
    if (status > tally->status)
        tally->status = status;
}

int sweep_tally_print(const struct sweep_tally *tally, const struct sweep_form *form)
{
    bool ko = form->language == LANGUAGE_KO;
    FILE *file = form->csv || form->json ? stderr : stdout;
    if (tally->failed)
        fprintf(file,
                ko ? "\nexpect가 실패한 실행: %" PRIu64 "/%" PRIu64
                     ". 첫 번째 실패를 재현하는 명령:\n  %s\n"
                   : "\nAn expect failed in %" PRIu64 " of %" PRIu64
                     " runs. To reproduce the first failure:\n  %s\n",
                tally->failed, tally->runs, tally->first);
    if (tally->ended)
        fprintf(stderr,
                ko ? "outage: 오류로 종료된 실행: %" PRIu64 "회\n"
                   : "outage: runs that ended with an error: %" PRIu64 "\n",
                tally->ended);
    return tally->status;
}
