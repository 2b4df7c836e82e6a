/* Names the rows of a race replay, so that a lesson can refer to them. */
#include "lab/session/race_replay/race_replay.h"

#include <string.h>

#define EVENT_NAME "event"

static const char *const step_keywords[STEP_TYPES] = {
#define ROUTE_STEP(id, class, traits, options, keyword, ...) keyword,
#include "sim/route/steps.def"
#undef ROUTE_STEP
};

bool race_replay_is_row_name(const char *name)
{
    const size_t length = strcspn(name, ".");
    return (length == 1 && name[1] == '.' && (name[0] == 'a' || name[0] == 'b')) ||
           (length == strlen(EVENT_NAME) && strncmp(name, EVENT_NAME, length) == 0);
}

/* A row without a step, such as an expired lease, is an event.  A gap in time has no name. */
static const char *row_keyword(const struct race_replay_row *row)
{
    if (row->step.type != STEP_ABSENT)
        return step_keywords[row->step.type];
    return row->side == RACE_REPLAY_BETWEEN && row->tone == NOTE_PLAIN ? "" : EVENT_NAME;
}

void race_replay_append_row_name(struct text *to, const struct race_replay *replay, uint32_t row)
{
    const struct race_replay_row *target = &replay->rows[row];
    const char *keyword = row_keyword(target);
    unsigned occurrence = 1;
    if (!keyword[0])
        return;
    for (const struct race_replay_row *other = replay->rows; other < target; other++)
        occurrence += other->side == target->side && strcmp(row_keyword(other), keyword) == 0;
    if (target->side != RACE_REPLAY_BETWEEN)
        text_printf(to, "%c.", 'a' + target->side);
    text_add(to, keyword);
    if (occurrence > 1)
        text_printf(to, ".%u", occurrence);
}

int race_replay_find_row(const struct race_replay *replay, const char *name)
{
    for (uint32_t row = 0; row < replay->row_count; row++) {
        char row_name[NAME_BYTES] = "";
        race_replay_append_row_name(&TEXT(row_name), replay, row);
        if (row_name[0] && strcmp(row_name, name) == 0)
            return (int)row;
    }
    return -1;
}
