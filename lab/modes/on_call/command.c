/* Implements `outage on-call`, which lists the incidents or plays one. */
#include <stdio.h>

#include "lab/modes/on_call/drill/mode.h"
#include "lab/modes/on_call/advanced/on_call.h"
#include "lab/tui/term/wall_clock.h"
#include "lab/base/words/printable.h"
#include "lab/cli/batch.h"
#include "lab/modes/on_call/rules/drill/drill.h"
#include "lab/modes/on_call/mode.h"
#include "lab/modes/on_call/rules/play/incident_list.h"
#include "lab/modes/on_call/advanced/plain_on_call.h"

#define LISTED_INCIDENTS_MAX 64

static int print_incident_list(enum language language)
{
    static struct drill_listing drills[DRILLS_MAX];
    const uint32_t drill_count = drill_list(drills, DRILLS_MAX);
    for (uint32_t i = 0; i < drill_count; i++)
        if (drills[i].type->group == DRILL_GROUP_INCIDENTS)
            printf("%-18s %s\n", PRINTABLE(drills[i].id), PRINTABLE(drills[i].title[language]));

    static struct oncall_listing incidents[LISTED_INCIDENTS_MAX];
    uint32_t count = oncall_list_incidents(incidents, LISTED_INCIDENTS_MAX);
    for (uint32_t i = 0; i < count; i++)
        printf("%u  %s%s%s\n", incidents[i].number, incidents[i].title[language],
               incidents[i].user_owned ? "  " : "",
               incidents[i].user_owned ? tr(language, "(yours)", "(직접 만든 장애)") : "");
    return batch_flush(STATUS_HELD, language);
}

static bool open_requested_incident(struct model *model, const void *name)
{
    return on_call_open(model, name);
}

int on_call_play_plain(const char *name, uint64_t seed, enum language language)
{
    char why[1024];
    struct text text = TEXT(why);
    struct error error;
    struct incident *incident = oncall_find(name, language, &text);
    if (!incident) {
        fprintf(stderr, "outage: %s\n", why);
        return STATUS_WRONG;
    }

    const struct oncall_options options = {.language = language, .seed = seed};
    struct oncall *oncall = drill_console(drill_open_incident(incident, &options, &error));
    if (!oncall) {
        batch_error(name, NULL, &error, language);
        return STATUS_WRONG;
    }

    const struct plain_player player = {language, progress_open(NULL, wall_ms()), wall_ms};
    int status = plain_on_call_run(oncall, &player);
    drill_close(drill_of(oncall));
    progress_close(player.progress);
    return batch_flush(status, language);
}

int on_call_command(int argc, char **argv, const struct launcher *launcher)
{
    struct lab_options screen = launcher_get_options(launcher);
    const enum language language = screen.language;
    const char *name = NULL;
    for (int i = 1; i < argc; i++)
        if (name || argv[i][0] == '-')
            return batch_usage(argv[i], "on-call", language);
        else
            name = argv[i];
    if (!name)
        return print_incident_list(language);
    if (drill_names_incident(name)) {
        argv[0] = "drill";
        return drill_command(argc, argv, launcher);
    }
    if (!screen.plain) {
        screen.open = open_requested_incident;
        screen.request = name;
        return launcher->run(&screen);
    }
    return on_call_play_plain(name, 0, language);
}
