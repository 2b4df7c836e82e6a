/* Reports problems in On call content, and runs the checks of an advanced incident in order. */
#include "lab/modes/on_call/rules/check.h"

#include <string.h>

#include "lab/base/errors.h"
#include "lab/modes/on_call/rules/authoring.h"

struct spot incident_spot(const struct incident_check *check, uint32_t line, const char *word)
{
    return (struct spot){check->incident->path, check->incident->world, line, word, 0};
}

void incident_fail_world(struct incident_check *check, uint32_t line, const char *word,
                         const struct error_code *id, const char *a, const char *b)
{
    check_fail(&check->check, incident_spot(check, line, word), id, a, b, NULL);
}

void incident_fail_text(struct incident_check *check, enum language language, uint32_t line,
                        const char *word, const struct error_code *id, const char *a, const char *b)
{
    check_fail(&check->check, spot_text(&check->incident->text[language], line, word), id, a, b,
               NULL);
}

uint32_t incident_section_line(const struct lesson_text *text, unsigned section)
{
    return text->step_line[section] ? text->step_line[section] : text->front[FRONT_TITLE].line;
}

void incident_check_form(struct incident_check *check, const struct lesson_form *form,
                         const char *id, unsigned optional_sections)
{
    for (enum language language = 0; language < LANGUAGES; language++) {
        const struct lesson_text *text = &check->incident->text[language];
        const char *own_id = text->front[FRONT_ID].words;
        check_file(&check->check, text);
        if (!own_id || strcmp(own_id, id) != 0)
            incident_fail_text(check, language, text->front[FRONT_ID].line, own_id, ERROR_LESSON_ID,
                               own_id ? own_id : "", id);
        for (unsigned section = 0; form->headings[section]; section++)
            if (!text->block_count[section] && !(optional_sections >> section & 1))
                incident_fail_text(check, language, incident_section_line(text, section), NULL,
                                   ERROR_INCIDENT_EMPTY, form->headings[section], NULL);
    }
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
        incident_check_run(&check, i);
    incident_close(incident);
    return check.check.failed;
}
