/* Implements `outage check` for an incident by running the text, world and run checks in order. */
#include "lab/modes/on_call/rules/check.h"

#include "lab/modes/on_call/rules/authoring.h"

#define SEED_FIRST 1 /* The first seed to try after the world's own. */

struct spot incident_spot(const struct incident_check *check, uint32_t line, const char *word)
{
    return (struct spot){check->incident->path, check->incident->world, line, word, 0};
}

uint32_t incident_check(const char *folder, unsigned seeds, enum language language,
                        void (*report)(void *user, const char *line), void *user)
{
    char message[1024];
    struct text text = TEXT(message);
    struct incident *incident = incident_open(folder, language, &text);
    if (!incident) {
        report(user, message);
        return 1;
    }
    struct incident_check check = {
        .check = {.folder = folder, .language = language, .report = report, .user = user},
        .incident = incident};
    incident_check_texts(&check);
    incident_check_world(&check);
    for (unsigned i = 0; i < seeds && check.check.failed == 0; i++)
        incident_check_run(&check, i ? SEED_FIRST + i - 1 : 0);
    incident_close(incident);
    return check.check.failed;
}
