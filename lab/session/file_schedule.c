/* See file_schedule.h. */
#include "lab/session/file_schedule.h"

#include <string.h>

#include "lab/session/language/chain.h"
#include "lab/session/language/script.h"
#include "lab/session/session_state.h"

uint64_t find_command_time(const struct command *command, uint64_t now_ns, unsigned *verb)
{
    for (*verb = 0;; ++*verb) {
        const char *word = command_word(command, *verb);
        uint64_t time_ns;
        if (is_variant_prefix(word))
            continue;
        if (!word_listed(word, "at after every"))
            return now_ns;

        if (!value_parse(command_word(command, ++*verb), UNIT_DURATION, NULL, &time_ns,
                         &(struct error){0}) ||
            time_ns > LONGEST_NS)
            now_ns = TIME_NEVER;
        else if (strcmp(word, "at") == 0)
            now_ns = time_ns;
        else if (now_ns != TIME_NEVER)
            now_ns += time_ns;
    }
}

uint64_t advance_file_clock(const struct command_packed *line, uint64_t now_ns)
{
    uint64_t duration_ns;
    if (!word_listed(command_packed_word(line, 0), "run rewind unfork branch-go"))
        return now_ns;
    if (now_ns == TIME_NEVER || strcmp(command_packed_word(line, 0), "run") != 0 ||
        !value_parse(command_packed_word(line, 1), UNIT_DURATION, NULL, &duration_ns,
                     &(struct error){0}) ||
        duration_ns > LONGEST_NS - now_ns)
        return TIME_NEVER;
    return now_ns + duration_ns;
}

uint64_t read_file_clock(const struct session *session)
{
    uint64_t now_ns = 0;
    for (uint32_t i = 0; i < session->line_count; i++)
        now_ns = advance_file_clock(session->lines[i], now_ns);
    return now_ns;
}

bool file_action_next(const struct session *session, struct file_action *action)
{
    while (action->next_index < session->line_count) {
        const struct command_packed *line = session->lines[action->next_index++];
        struct command whole;
        unsigned verb;
        command_unpack(&whole, line);
        action->clock_ns = advance_file_clock(line, action->clock_ns);
        action->time_ns = find_command_time(&whole, action->clock_ns, &verb);
        if (action->time_ns != TIME_NEVER &&
            (verb_find(command_word(&whole, verb)) || command_word_is(&whole, verb, "ramp"))) {
            command_tail(&action->command, &whole, verb);
            return true;
        }
    }
    return false;
}

bool session_is_recorded_talk(const struct session *session)
{
    if (session->stop_count == 0)
        return false;

    bool has_schedule = false;
    for (struct file_action action = {}; file_action_next(session, &action);) {
        if (action.clock_ns != 0 || (has_schedule && action.time_ns == 0))
            return true;
        has_schedule |= action.time_ns != 0;
    }

    for (uint32_t i = 0; i < session->stops[session->stop_count - 1].line_index; i++)
        if (i < session->line_count && advance_file_clock(session->lines[i], 0) != 0)
            return true;
    return false;
}

bool session_error_is_typo(const struct session *session, const struct error *error)
{
    const struct error_code *const names[] = {ERROR_UNKNOWN_NAME, ERROR_NOTHING_NAMED,
                                              ERROR_UNKNOWN_MACHINE, ERROR_NO_MACHINE,
                                              ERROR_NEW_MACHINE};
    const struct error_code *const words[] = {
        ERROR_UNKNOWN_COMMAND,   ERROR_NO_COMMAND,        ERROR_UNKNOWN_KIND,  ERROR_NO_KIND,
        ERROR_UNKNOWN_PARAMETER, ERROR_NO_SUCH_PARAMETER, ERROR_NO_UNIT,       ERROR_UNKNOWN_UNIT,
        ERROR_NO_NUMBER,         ERROR_NOT_A_CHOICE,      ERROR_NOT_KEY_VALUE, ERROR_MISSING_WORD,
        ERROR_EXTRA_WORD};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (error->id == names[i])
            return !script_runs(session_script(session), "remove", nullptr);
    for (size_t i = 0; i < sizeof words / sizeof *words; i++)
        if (error->id == words[i])
            return true;
    return false;
}

void skipped_command_append(struct text *to, const struct command *command,
                            const struct error *error, enum language language)
{
    char line[COMMAND_BYTES], reason[COMMAND_BYTES];
    language_join(&TEXT_CLEARED(line), command);
    error_add(&TEXT_CLEARED(reason), error, language);
    reason[strcspn(reason, ";")] = 0; /* The advice that follows is for whoever types a command. */
    text_printf(to,
                tr(language, "The scheduled command `%s` had no effect: %s.",
                   "예약된 명령을 건너뛰었습니다(`%s`): %s."),
                line, reason);
}
