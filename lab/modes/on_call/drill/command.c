/* Implements `outage drill`, which lists the drills or plays one on the screen, as text or as JSON.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/base/words/printable.h"
#include "lab/cli/batch.h"
#include "lab/cli/manual.h"
#include "lab/modes/on_call/drill/mode.h"
#include "lab/modes/on_call/drill/plain.h"
#include "lab/modes/on_call/rules/drill/record.h"
#include "lab/progress/progress.h"
#include "lab/tui/term/wall_clock.h"

struct drill_request {
    enum language language;
    struct lab_options screen;
    bool is_plain;
    struct json json; /* Its file is NULL without --json. */
    const char *variant;
};

static void drill_print_list(struct drill_request *request)
{
    static struct drill_listing drills[DRILLS_MAX];
    uint32_t count = drill_list(drills, DRILLS_MAX);
    struct json *json = &request->json;
    if (!json->file) {
        for (uint32_t i = 0; i < count; i++)
            if (drills[i].type->group == DRILL_GROUP_JOBS)
                printf("%-10s %s\n", PRINTABLE(drills[i].id),
                       PRINTABLE(drills[i].title[request->language]));
        return;
    }
    json_open(json, NULL, '{');
    json_open(json, "drills", '[');
    for (uint32_t i = 0; i < count; i++) {
        char error[DRILL_TEXT_BYTES];
        struct drill *drill = drill_open(
            drills[i].id, &(struct oncall_options){.language = request->language}, &TEXT(error));
        json_open(json, NULL, '{');
        json_string(json, "id", drills[i].id);
        json_string(json, "title", drills[i].title[request->language]);
        json_bool(json, "incident", drills[i].type->group == DRILL_GROUP_INCIDENTS);
        if (drill)
            drill_write_variants(json, drill);
        else
            json_string(json, "error", error);
        json_close(json, '}');
        drill_close(drill);
    }
    json_close(json, ']');
    json_close(json, '}');
}

static bool drill_take_option(void *user, const struct manual_row *option, const char *value)
{
    struct drill_request *request = user;
    if (option->letter == 'j')
        request->json.file = stdout;
    if (option->letter == 'v')
        request->variant = value;
    request->is_plain = true;
    return true;
}

static void drill_store_pass(const struct drill *drill, enum language language)
{
    struct progress *progress = progress_open(NULL, wall_ms());
    progress_drill_pass(progress, drill_about(drill)->id, drill_used_hints(drill), wall_ms());
    progress_print_words(progress, language);
    progress_close(progress);
}

int drill_command(int argc, char **argv, const struct launcher *launcher)
{
    const enum language language = launcher->options.language;
    char error[DRILL_TEXT_BYTES];
    struct drill_request request = {.language = language, .screen = launcher_get_options(launcher)};
    request.is_plain = request.screen.plain;
    int first = batch_options("drill", argc, argv,
                              &(struct option_taker){language, drill_take_option, &request});
    if (!first)
        return STATUS_WRONG;
    if (first == argc && request.variant)
        return batch_usage("", "drill", language);
    if (first == argc) {
        drill_print_list(&request);
        return batch_flush(STATUS_HELD, language);
    }
    struct drill *drill =
        drill_open(argv[first], &(struct oncall_options){.language = language}, &TEXT(error));
    if (!drill) {
        fprintf(stderr, "outage: %s\n", PRINTABLE(error));
        return STATUS_WRONG;
    }
    int status = STATUS_HELD;
    if (request.variant && !drill_has_variant(drill, request.variant))
        status = batch_misuse(ERROR_DRILL_VARIANT, request.variant, NULL, "drill", language);
    else if (request.is_plain &&
             !plain_drill_run(drill, language, request.variant, request.json.file != NULL))
        status = STATUS_FAILED;
    else if (request.is_plain && !request.variant && !request.json.file &&
             !strchr(argv[first], '/'))
        drill_store_pass(drill, language);
    drill_close(drill);
    if (request.is_plain)
        return batch_flush(status, language);
    char *folder = drill_find(argv[first]);
    request.screen.file = folder;
    status = launcher->run(&request.screen);
    free(folder);
    return status;
}
