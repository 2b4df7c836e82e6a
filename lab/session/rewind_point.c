/* See rewind_point.h. */
#include "lab/session/rewind_point.h"

#include <assert.h>

#include "lab/base/files/alloc.h"
#include "lab/session/history/timeline.h"
#include "lab/session/session_state.h"

struct rewind_point {
    struct place in_history;
    struct mark_place in_script;
};

struct rewind_point *rewind_point_take(struct session *session)
{
    assert(session->floor && session->variant_count == 1 && !session->options.branches);
    const struct variant *variant = &session->variants[0];
    struct rewind_point *point = xmalloc(sizeof *point);
    *point = (struct rewind_point){place_here(variant->history, variant->world),
                                   session_get_mark_place(session)};
    return point;
}

void rewind_point_restore(struct session *session, const struct rewind_point *point)
{
    assert(point->in_history.time_ns <= session_now(session));
    history_go_to(session->variants[0].history, session->variants[0].world, point->in_history);
    session_restore_mark_place(session, &point->in_script, SOURCE_TYPED);
}
