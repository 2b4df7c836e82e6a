/* Lists the events that a lesson's script schedules, and gives them default labels. */
#ifndef LAB_MODES_LESSON_FLOW_SCHEDULE_H
#define LAB_MODES_LESSON_FLOW_SCHEDULE_H

#include "lab/course/lesson/lesson.h"
#include "lab/session/session.h"

#define SCHEDULE_MAX_EVENTS    16
#define SCHEDULE_MAX_QUESTIONS 8

enum event_kind { EVENT_CHANGE, EVENT_FAULT, EVENT_RECOVERY };

struct scheduled_event {
    uint64_t time_ns;
    uint64_t duration_ns; /* From `for 12s` or `after 2s`; 0 if the command has neither. */
    char verb[24], target[NAME_BYTES];
    char arguments[64]; /* The arguments after the target. */
    char first_argument[64];
    bool is_recovery; /* The command ends a fault, by its verb or by a neutral amount. */
};

struct schedule {
    struct scheduled_event events[SCHEDULE_MAX_EVENTS]; /* In order, and one for each instant. */
    uint32_t count;
    uint64_t planned_ns; /* The sum of the `run` lines, with a margin if one is `run until`. */
    bool open_ended;     /* A `run until` makes that sum an estimate. */
    uint64_t question_ns[SCHEDULE_MAX_QUESTIONS]; /* Each question's fault, or TIME_NEVER. */
};

/* Reads the schedule of a session that is built and still at 0 s. */
void schedule_read(struct schedule *schedule, struct session *session,
                   const struct question *questions, uint32_t question_count);
/* Adds the events of one of its variants. */
void schedule_add_world(struct schedule *schedule, const struct world *world);
struct scheduled_event event_of_command(const struct command *command, uint64_t time_ns);

enum event_kind event_kind(const struct scheduled_event *event);
/* These append the event's label ("Power cut") and its description in the past tense ("redis-1
 * lost power"). */
void event_label_add(struct text *out, const struct scheduled_event *event, enum language language);
void event_past_add(struct text *out, const struct scheduled_event *event, enum language language);
const char *event_button(const struct scheduled_event *event, enum language language);

#endif
