/* Checks an incident's world.lab without running it. */
#include "lab/base/errors.h"
#include "lab/base/words/words.h"
#include "lab/course/incident/check.h"
#include "lab/session/language/script.h"

#include <string.h>

static void fail(struct incident_check *check, uint32_t line, const char *word,
                 const struct error_code *id, const char *a, const char *b)
{
    check_fail(&check->check, incident_spot(check, line, word), id, a, b, NULL);
}

static uint32_t first_way(const struct incident *incident)
{
    return incident->way_count ? incident->ways[0].line : 1;
}

/* Checks that there are enough lines of each kind. */
static void lines_check(struct incident_check *check)
{
    const struct incident *incident = check->incident;
    uint32_t waits = 0, right = 0, wrong = 0;
    for (uint32_t i = 0; i < incident->way_count; i++) {
        const struct incident_way *way = &incident->ways[i];
        waits += way->act_count == 0;
        right += way->right;
        wrong += !way->right && way->act_count > 0;
    }
    const struct {
        const char *name, *min_count;
        bool enough;
    } rows[] = {{"mark fault", "1", incident->fault_line != 0},
                {"goal", "1", incident->goal_count >= 1},
                {"sign", "2", incident->sign_count >= 2},
                {"secret", "1", incident->secret_count >= 1},
                {"variant wait", "1", waits >= 1},
                {"variant", "2", incident->way_count == 0 || wrong >= 2},
                {"right", "2", right >= 2}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        if (!rows[i].enough)
            fail(check, first_way(incident), NULL, ERROR_INCIDENT_LACKS, rows[i].name,
                 rows[i].min_count);
}

/* Extracts the component that a command inspects, as in `tell NAME` or `print NAME.METRIC`. */
static void inspected_component(const char *line, char part[NAME_BYTES])
{
    struct command command;
    struct error error;
    struct text text = {part, NAME_BYTES, 0, false};
    text_clear(&text);
    if (!language_split(&command, line, 0, &error))
        return;
    const char *words = command_word(&command, 1);
    text_add_bytes(&text, words, strcspn(words, "."));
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

static void signs_check(struct incident_check *check)
{
    const struct incident *incident = check->incident;
    char first[NAME_BYTES] = "", part[NAME_BYTES];
    bool differ = incident->sign_count < 2;
    for (uint32_t i = 0; i < incident->sign_count; i++) {
        inspected_component(incident->signs[i].command, i ? part : first);
        differ = differ || (i && strcmp(first, part) != 0);
        if (is_watched(incident, incident->signs[i].command))
            fail(check, incident->signs[i].line, NULL, ERROR_INCIDENT_FIRST_SCREEN,
                 incident->signs[i].command + 6, NULL);
    }
    if (!differ)
        fail(check, incident->signs[0].line, first, ERROR_INCIDENT_SAME_PART, first, NULL);
}

/* Checks that the correct mitigations do not all start with the same command, which would make
 * them a single mitigation. */
static void check_distinct_first_commands(struct incident_check *check)
{
    const struct incident *incident = check->incident;
    const struct incident_way *first = NULL;
    char begins[2][COMMAND_BYTES * 2];
    uint32_t right = 0;
    for (uint32_t i = 0; i < incident->way_count; i++) {
        const struct incident_way *way = &incident->ways[i];
        struct text text = TEXT(begins[right > 0]);
        if (!way->right)
            continue;
        text_clear(&text);
        if (way->act_count)
            language_join(&text, &way->acts[0].command);
        first = first ? first : way;
        if (right++ && strcmp(begins[0], begins[1]) != 0)
            return;
    }
    if (right > 1)
        fail(check, first->line, NULL, ERROR_INCIDENT_SAME_BEGIN, begins[0], NULL);
}

/* Checks that no name contains a secret word, because names appear on every screen. */
static void names_check(struct incident_check *check)
{
    const struct incident *incident = check->incident;
    uint32_t number = 1;
    for (const char *line = incident->script; *line; number++) {
        struct command command;
        struct error error;
        char words[COMMAND_BYTES * 2];
        size_t bytes = strcspn(line, "\n");
        text_add_bytes(&TEXT(words), line, bytes);
        line += bytes + (line[bytes] == '\n');
        if (!language_split(&command, words, number, &error))
            continue;
        const char *verb = command_word(&command, 0);
        unsigned name = strcmp(verb, "add") == 0                   ? 2
                        : word_listed(verb, "machine world alert") ? 1
                                                                   : 0;
        for (uint32_t i = 0; name && i < incident->secret_count; i++)
            if (strcasestr(command_word(&command, name), incident->secrets[i]))
                fail(check, number, command_word(&command, name), ERROR_INCIDENT_SECRET,
                     incident->secrets[i], NULL);
    }
}

void incident_check_world(struct incident_check *check)
{
    lines_check(check);
    signs_check(check);
    check_distinct_first_commands(check);
    names_check(check);
}
