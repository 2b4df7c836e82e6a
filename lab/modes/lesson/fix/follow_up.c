/* Runs the follow-ups of the `require` lines, one after another, for a typed change. */
#include "lab/course/lesson/requirement.h"
#include "lab/modes/lesson/fix/table.h"

/* Returns false if no follow-up is left, or if the change has removed what one needs. */
static bool follow_up_open_next(struct follow_up *run, struct trial *trial,
                                const struct fix_table *table, struct session *ended)
{
    for (; table->requirements[run->index]; run->index++) {
        struct requirement requirement;
        requirement_parse(&requirement, table->requirements[run->index]);
        if (!requirement.follow_up_ns)
            continue;

        struct error error = {0};
        run->session = requirement_open_follow_up(&requirement, ended, &error);
        if (!run->session) {
            trial->follow_up = SHORTCUT_FIXED;
            text_add(&TEXT_CLEARED(trial->broken.missing), error.arguments[0]);
        }
        run->end_ns = session_now(ended) + requirement.follow_up_ns;
        return run->session != NULL;
    }
    return false;
}

bool follow_up_step(struct follow_up *run, struct trial *trial, const struct fix_table *table,
                    struct session *ended, uint64_t max_events)
{
    if (!run->session)
        return !follow_up_open_next(run, trial, table, ended);
    if (!session_advance(run->session, run->end_ns, max_events) &&
        session_state(run->session) != SESSION_FAILED)
        return false;

    trial->follow_up = shortcuts_check_requirement(trial, table, run->index++, run->session);
    session_close(run->session);
    run->session = NULL;
    return trial->follow_up != SHORTCUT_NONE;
}
