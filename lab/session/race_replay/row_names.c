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

void race_replay_append_row_name(struct text *to, const struct race_replay *collision, uint32_t row)
{
    const struct race_replay_row *named = &collision->rows[row];
    const char *keyword = row_keyword(named);
    unsigned occurrence = 1;
    if (!keyword[0])
        return;
    for (const struct race_replay_row *other = collision->rows; other < named; other++)
        occurrence += other->side == named->side && strcmp(row_keyword(other), keyword) == 0;
    if (named->side != RACE_REPLAY_BETWEEN)
        text_printf(to, "%c.", 'a' + named->side);
    text_add(to, keyword);
    if (occurrence > 1)
        text_printf(to, ".%u", occurrence);
}

int race_replay_find_row(const struct race_replay *collision, const char *name)
{
    for (uint32_t row = 0; row < collision->row_count; row++) {
        char found[NAME_BYTES] = "";
        race_replay_append_row_name(&TEXT(found), collision, row);
        if (found[0] && strcmp(found, name) == 0)
            return (int)row;
    }
    return -1;
}
