/* Reads the events that a lesson's script schedules, and formats their default labels. */
#include "lab/modes/lesson/flow/schedule.h"

#include <string.h>

#include "sim/engine/schedule.h"
#include "lab/base/words/verb_words.h"
#include "lab/session/language/script.h"

/* Redis has no `promote`, so its failover is an admin command. */
static const char *verb_name_of(const struct scheduled_event *event)
{
    bool is_promotion =
        strcmp(event->verb, "tell") == 0 && strcmp(event->arguments, "REPLICAOF NO ONE") == 0;
    return is_promotion ? "promote" : event->verb;
}

/* Returns the event's labels, or NULL. A command that ends a fault, such as `burn app-1 0%`,
 * must not get the labels of that fault. */
static const struct verb_words *get_event_labels(const struct scheduled_event *event)
{
    const struct verb *verb = verb_find(event->verb);
    return event->is_recovery && verb->effect == EFFECT_FAULT
               ? NULL
               : verb_event_words(verb_name_of(event));
}

enum event_kind event_kind(const struct scheduled_event *event)
{
    const struct verb *verb = verb_find(verb_name_of(event));
    if (event->is_recovery || (verb && verb->effect == EFFECT_RECOVERY))
        return EVENT_RECOVERY;
    return verb && verb->effect == EFFECT_FAULT ? EVENT_FAULT : EVENT_CHANGE;
}

void event_label_add(struct text *out, const struct scheduled_event *event, enum language language)
{
    bool has_argument = strcmp(event->verb, "set") == 0 || strcmp(event->verb, "tell") == 0;
    if (get_event_labels(event))
        text_add(out, get_event_labels(event)->label.in[language]);
    else if (has_argument && event->arguments[0])
        text_add(out, event->first_argument);
    else
        text_printf(out, "%s %s", event->verb, event->target);
}

void event_past_add(struct text *out, const struct scheduled_event *event, enum language language)
{
    if (get_event_labels(event))
        TEXT_TEMPLATE(out, get_event_labels(event)->past_tense.in[language], event->target);
    else
        text_printf(out, tr(language, "`%s %s%s%s` ran", "`%s %s%s%s` 실행"), event->verb,
                    event->target, event->arguments[0] ? " " : "", event->arguments);
}

const char *event_button(const struct scheduled_event *event, enum language language)
{
    return get_event_labels(event) ? get_event_labels(event)->button.in[language]
                                   : tr(language, "Run", "실행");
}

static uint64_t duration_of(const char *word)
{
    uint64_t duration_ns = 0;
    return value_parse(word, UNIT_DURATION, NULL, &duration_ns, &(struct error){0}) ? duration_ns
                                                                                    : 0;
}

struct scheduled_event event_of_command(const struct command *command, uint64_t time_ns)
{
    struct scheduled_event event = {.time_ns = time_ns,
                                    .is_recovery = command_effect(command) == EFFECT_RECOVERY};
    struct text arguments = TEXT(event.arguments);
    text_add(&TEXT(event.verb), command_word(command, 0));
    text_add(&TEXT(event.target), command_word(command, 1));
    text_add(&TEXT(event.first_argument), command_word(command, 2));
    for (unsigned i = 2; i < command->count; i++) {
        const char *word = command_word(command, i);
        if (arguments.used + strlen(word) + 2 <= arguments.bytes)
            text_printf(&arguments, "%s%s", arguments.used ? " " : "", word);
        if (strcmp(word, "for") == 0 || strcmp(word, "after") == 0)
            event.duration_ns = duration_of(command_word(command, i + 1));
    }
    return event;
}

/* Of several events at one instant, the timeline names a fault or recovery before any other. */
static void insert_event(struct schedule *schedule, const struct scheduled_event *event)
{
    uint32_t index = 0;
    while (index < schedule->count && schedule->events[index].time_ns < event->time_ns)
        index++;
    if (index == SCHEDULE_MAX_EVENTS)
        return;
    struct scheduled_event *slot = &schedule->events[index];
    if (index < schedule->count && slot->time_ns == event->time_ns) {
        if (event_kind(slot) == EVENT_CHANGE && event_kind(event) != EVENT_CHANGE)
            *slot = *event;
        return;
    }
    schedule->count += schedule->count < SCHEDULE_MAX_EVENTS;
    memmove(slot + 1, slot, (schedule->count - 1 - index) * sizeof *slot);
    *slot = *event;
}

/* The end of a `run until` is often the answer to a question, so the planned length only leaves
 * some room for it. */
static uint64_t planned_length(struct schedule *schedule, const char *script)
{
    uint64_t total_ns = 0;
    uint64_t last_ns = schedule->count ? schedule->events[schedule->count - 1].time_ns : 0;
    bool open_ended = false;
    struct script_line line;
    for (struct script_cursor cursor = {.rest = script}; script_next(&cursor, &line);) {
        if (!script_line_is_plain(&line, "run"))
            continue;
        const char *argument = command_word(&line.command, 1);
        open_ended = open_ended || strcmp(argument, "until") == 0;
        total_ns += duration_of(argument);
    }
    schedule->open_ended = open_ended;
    if (!total_ns && !open_ended)
        return last_ns + 10 * SECOND_NS;
    return open_ended ? (total_ns > last_ns ? total_ns : last_ns) * 5 / 4 : total_ns;
}

void schedule_add_world(struct schedule *schedule, const struct world *world)
{
    for (uint32_t i = 0; i < world->schedule.count; i++) {
        struct command command;
        uint64_t time_ns = 0;
        const struct command_packed *packed = world_scheduled_at(world, i, &time_ns);
        if (!packed || time_ns == 0)
            continue;
        command_unpack(&command, packed);
        const struct scheduled_event event = event_of_command(&command, time_ns);
        insert_event(schedule, &event);
    }
}

void schedule_read(struct schedule *schedule, struct session *session,
                   const struct question *questions, uint32_t question_count)
{
    *schedule = (struct schedule){0};
    for (uint32_t variant = 0; variant < session_variants(session); variant++)
        schedule_add_world(schedule, session_variant(session, variant)->world);
    for (uint32_t i = 0; i < SCHEDULE_MAX_QUESTIONS; i++)
        schedule->question_ns[i] =
            i < question_count ? session_first(session, &questions[i].fault) : TIME_NEVER;
    schedule->planned_ns = planned_length(schedule, session_script(session));
}
