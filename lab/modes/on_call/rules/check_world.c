/* Checks an incident's world.lab without running it. */
#include "lab/base/errors.h"
#include "lab/base/words/words.h"
#include "lab/modes/on_call/rules/check.h"
#include "lab/session/language/script.h"

#include <string.h>

static uint32_t first_mitigation_line(const struct incident *incident)
{
    return incident->mitigation_count ? incident->mitigations[0].line : 1;
}

/* Checks that there are enough lines of each kind. */
static void check_required_lines(struct incident_check *check)
{
    const struct incident *incident = check->incident;
    uint32_t idle_count = 0, correct_count = 0, incorrect_count = 0;
    for (uint32_t i = 0; i < incident->mitigation_count; i++) {
        const struct incident_mitigation *mitigation = &incident->mitigations[i];
        idle_count += mitigation->step_count == 0;
        correct_count += mitigation->is_correct;
        incorrect_count += !mitigation->is_correct && mitigation->step_count > 0;
    }
    const struct {
        const char *name, *min_count;
        bool enough;
    } rows[] = {{"mark fault", "1", incident->fault_line != 0},
                {"goal", "1", incident->goal_count >= 1},
                {"sign", "2", incident->sign_count >= 2},
                {"secret", "1", incident->secret_count >= 1},
                {"variant wait", "1", idle_count >= 1},
                {"variant", "2", incident->mitigation_count == 0 || incorrect_count >= 2},
                {"right", "2", correct_count >= 2}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        if (!rows[i].enough)
            incident_fail_world(check, first_mitigation_line(incident), NULL, ERROR_INCIDENT_LACKS,
                                rows[i].name, rows[i].min_count);
}

/* Extracts the component that a command inspects, as in `tell NAME` or `print NAME.METRIC`. */
static void inspected_component(const char *line, char component[NAME_BYTES])
{
    struct script_line parsed;
    script_parse_line(&parsed, line);
    const char *target = command_word(&parsed.whole, 1);
    text_add_bytes(&(struct text){.at = component, .bytes = NAME_BYTES}, target,
                   strcspn(target, "."));
}

static bool is_watched(const struct incident *incident, const char *command)
{
    struct script_line print, line;
    if (!script_parse_line(&print, command) || !script_line_is_plain(&print, "print") ||
        print.command.count != 2)
        return false;
    for (struct script_cursor cursor = {.rest = incident->script}; script_next(&cursor, &line);)
        for (unsigned i = 1; script_line_is_plain(&line, "watch") && i < line.command.count; i++)
            if (strcmp(command_word(&line.command, i), command_word(&print.command, 1)) == 0)
                return true;
    return false;
}

static void check_sign_commands(struct incident_check *check)
{
    const struct incident *incident = check->incident;
    char first[NAME_BYTES] = "", component[NAME_BYTES];
    bool differ = incident->sign_count < 2;
    for (uint32_t i = 0; i < incident->sign_count; i++) {
        inspected_component(incident->signs[i].command, i ? component : first);
        differ = differ || (i && strcmp(first, component) != 0);
        if (is_watched(incident, incident->signs[i].command))
            incident_fail_world(check, incident->signs[i].line, NULL, ERROR_INCIDENT_FIRST_SCREEN,
                                incident->signs[i].command + 6, NULL);
    }
    if (!differ)
        incident_fail_world(check, incident->signs[0].line, first, ERROR_INCIDENT_SAME_PART, first,
                            NULL);
}

/* Checks that the correct mitigations do not all start with the same command, which would make
 * them a single mitigation. */
static void check_distinct_first_commands(struct incident_check *check)
{
    const struct incident *incident = check->incident;
    const struct incident_mitigation *first = NULL;
    char first_commands[2][COMMAND_BYTES * 2];
    uint32_t correct_count = 0;
    for (uint32_t i = 0; i < incident->mitigation_count; i++) {
        const struct incident_mitigation *mitigation = &incident->mitigations[i];
        struct text text = TEXT(first_commands[correct_count > 0]);
        if (!mitigation->is_correct)
            continue;
        text_clear(&text);
        if (mitigation->step_count)
            language_join(&text, &mitigation->steps[0].command);
        first = first ? first : mitigation;
        if (correct_count++ && strcmp(first_commands[0], first_commands[1]) != 0)
            return;
    }
    if (correct_count > 1)
        incident_fail_world(check, first->line, NULL, ERROR_INCIDENT_SAME_BEGIN, first_commands[0],
                            NULL);
}

/* Checks that no name contains a secret word, because names appear on every screen. */
static void check_names_for_secrets(struct incident_check *check)
{
    const struct incident *incident = check->incident;
    struct script_line line;
    for (struct script_cursor cursor = {.rest = incident->script}; script_next(&cursor, &line);) {
        const char *verb = command_word(&line.whole, 0);
        unsigned name_index = strcmp(verb, "add") == 0                   ? 2
                              : word_listed(verb, "machine world alert") ? 1
                                                                         : 0;
        for (uint32_t i = 0; name_index && i < incident->secret_count; i++)
            if (strcasestr(command_word(&line.whole, name_index), incident->secrets[i]))
                incident_fail_world(check, line.number, command_word(&line.whole, name_index),
                                    ERROR_INCIDENT_SECRET, incident->secrets[i], NULL);
    }
}

void incident_check_world(struct incident_check *check)
{
    check_required_lines(check);
    check_sign_commands(check);
    check_distinct_first_commands(check);
    check_names_for_secrets(check);
}
