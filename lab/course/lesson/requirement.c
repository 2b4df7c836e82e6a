/* Reads a `require` line, and starts its follow-up run. See requirement.h. */
#include "lab/course/lesson/requirement.h"

#include <string.h>

#include "lab/course/lesson/annotations.h"
#include "lab/course/lesson/learner_settings.h"
#include "lab/course/lesson/run.h"
#include "sim/engine/minmax.h"

#define FOLLOW_UP_WORDS 4 /* after DURATION of "COMMANDS" */

bool requirement_parse(struct requirement *requirement, const char *text)
{
    struct command words;
    *requirement = (struct requirement){0};
    if (!language_split(&words, text, 0, &(struct error){0}))
        return false;

    unsigned after = 0;
    while (after < words.count && !command_word_is(&words, after, "after"))
        after++;
    if (after < words.count) {
        int64_t duration_ns = 0;
        if (words.count != after + FOLLOW_UP_WORDS || !command_word_is(&words, after + 2, "of") ||
            !language_number(command_word(&words, after + 1), UNIT_DURATION, &duration_ns,
                             &(struct error){0}) ||
            duration_ns <= 0)
            return false;
        requirement->follow_up_ns = (uint64_t)duration_ns;
        text_add(&TEXT(requirement->commands), command_word(&words, after + 3));
        words.count = (uint16_t)after;
    }

    if (!goal_read(&requirement->goal, &words, 0))
        return false;

    char joined[REQUIREMENT_CONDITION_BYTES] = "";
    language_join(&TEXT(joined), &words);
    const char *colon = strchr(joined, ':');
    const bool drops_prefix = requirement->follow_up_ns && requirement->goal.metric.variants[0];
    text_add(&TEXT(requirement->condition), drops_prefix && colon ? colon + 1 : joined);
    return true;
}

/* Replaces the command's {SETTING - DURATION}, so that a follow-up can aim at a changed timeout. A
 * malformed one stays, and the command's own error then shows it. */
static void requirement_fill_duration(struct text *out, const char *command,
                                      struct session *session)
{
    const char *open = strchr(command, '{'), *close = open ? strchr(open, '}') : NULL;
    char expression[REQUIREMENT_CONDITION_BYTES] = "";
    if (close)
        text_add_bytes(&TEXT(expression), open + 1, (size_t)(close - open - 1));

    struct command words;
    struct value setting;
    int64_t margin_ns;
    if (!close || !language_split(&words, expression, 0, &(struct error){0}) || words.count != 3 ||
        !command_word_is(&words, 1, "-") ||
        lesson_place(session, command_word(&words, 0), &setting) != TOLD_KNOWN ||
        !language_number(command_word(&words, 2), UNIT_DURATION, &margin_ns, &(struct error){0})) {
        text_add(out, command);
        return;
    }

    const uint64_t setting_ns = (uint64_t)setting.number;
    const uint64_t duration_ns = setting_ns - min_u64(setting_ns, (uint64_t)margin_ns);
    text_add_bytes(out, command, (size_t)(open - command));
    text_printf(out, "%llums%s", (unsigned long long)(duration_ns / MS_NS), close + 1);
}

struct session *requirement_open_follow_up(const struct requirement *requirement,
                                           struct session *ended, struct error *error)
{
    uint32_t variant = 0;
    while (
        variant + 1 < session_variants(ended) &&
        !metric_name_applies_to(&requirement->goal.metric, session_variant(ended, variant)->name))
        variant++;

    const struct session_options options = {.later = true, .events_max = LEARNER_RUN_MAX_EVENTS};
    struct session *session = session_copy(ended, variant, &options, error);
    if (!session)
        return NULL;

    char command[COMMAND_BYTES], filled[COMMAND_BYTES];
    bool is_applied = session_line(session, "mark follow-up", error);
    for (const char *rest = requirement->commands;
         is_applied && lesson_next_command(&rest, TEXT(command));) {
        requirement_fill_duration(&TEXT_CLEARED(filled), command, session);
        is_applied = session_line(session, filled, error);
    }
    if (is_applied)
        return session;
    session_close(session);
    return NULL;
}
