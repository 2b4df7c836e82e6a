/*
 * Handles a --set with a time: NAME.SETTING@60s=VALUE, or @60s=COMMAND. The session executes it as
 * a typed command when the clock reaches that time, so a shared run records it.
 */
#include "lab/base/errors.h"
#include "lab/session/session_state.h"

#include <string.h>

#define EXAMPLE "cache.appendfsync@60s=always, '@60s=kill cache'"

bool timed_set_is(const struct session *session, const char *set)
{
    return session->options.timed_sets && set[strcspn(set, "@=")] == '@';
}

bool session_set_time(const char *set, uint64_t *time_ns)
{
    char buffer[32];
    struct text text = TEXT(buffer);
    struct error error;
    const char *at = set + strcspn(set, "@= "), *equals = strchr(at, '=');
    if (*at != '@' || !equals)
        return false;
    text_add_bytes(&text, at + 1, (size_t)(equals - at - 1));
    return !text.cut && !strchr(buffer, ' ') &&
           value_parse(buffer, UNIT_DURATION, NULL, time_ns, &error) && *time_ns <= LONGEST_NS;
}

unsigned command_innermost(const struct command *command)
{
    for (unsigned word = 0;;) {
        const char *name = command_word(command, word);
        const struct lab_command *definition = lab_command_find(name);
        bool has_nested =
            definition && (definition->act == act_schedule || definition->act == act_variant);
        unsigned next = word + (has_nested ? definition->holds : strchr(name, ':') != NULL);
        if (next == word || next >= command->count)
            return word;
        word = next;
    }
}

/* Converts a timed setting to the command that applies it. An empty command changes nothing. */
static bool parse_timed_set(const char *set, struct command *command, struct error *error)
{
    char pair[COMMAND_BYTES];
    const char *equals = strchr(set, '=');
    if (set[0] != '@') {
        text_printf(&TEXT(pair), "%.*s%s", (int)strcspn(set, "@"), set, equals);
        command_of(command, "set", pair, (const char *)NULL);
        return true;
    }
    if (!language_split(command, equals + 1, 0, error))
        return false;
    if (command->count == 0)
        return true;
    if (!command_check(command, 0, true, error))
        return false;
    const char *name = command_word(command, command_innermost(command));
    const struct lab_command *definition = lab_command_find(name);
    return !definition || definition->act == act_schedule ||
           error_set(error, ERROR_SET_CHANGES_NOTHING, 0, name);
}

static bool reject_set(struct session *session, const char *set, const struct error *error)
{
    struct command command;
    command_of(&command, "set", set, (const char *)NULL);
    session_fail(session, &command, error);
    return false;
}

bool timed_set_check(struct session *session, const char *set)
{
    struct command command;
    struct error error = {0};
    uint64_t time_ns;
    if (!session_set_time(set, &time_ns))
        error_set(&error, ERROR_SET_TIME, 0, set, EXAMPLE);
    else if (parse_timed_set(set, &command, &error))
        return true;
    return reject_set(session, set, &error);
}

uint64_t timed_set_next(const struct session *session, uint64_t from_ns)
{
    uint64_t next_ns = TIME_NEVER, time_ns;
    for (const char *const *set = session->options.sets; set && *set; set++)
        if (timed_set_is(session, *set) && session_set_time(*set, &time_ns) && time_ns >= from_ns &&
            time_ns < next_ns)
            next_ns = time_ns;
    return next_ns;
}

static bool reject_late_set(struct session *session, const char *set)
{
    char end[32] = "";
    struct error error = {0};
    value_add_exact(&TEXT(end), session_now(session), UNIT_DURATION, NULL);
    error_set(&error, ERROR_SET_TOO_LATE, 0, set, end);
    return reject_set(session, set, &error);
}

bool timed_sets_act(struct session *session, uint64_t due_ns)
{
    struct command command;
    struct error error = {0};
    uint64_t time_ns;
    for (const char *const *set = session->options.sets; set && *set; set++) {
        if (!session_set_time(*set, &time_ns) || time_ns != due_ns)
            continue;
        if (session_now(session) < due_ns)
            return reject_late_set(session, *set);
        if (!parse_timed_set(*set, &command, &error) || !session_command(session, &command, &error))
            return reject_set(session, *set, &error);
    }
    return true;
}
