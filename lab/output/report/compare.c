/*
 * Implements `branch-compare`, which prints the metrics in which a branch differs from the current
 * one at the same time.
 */
#include "lab/output/report/differ.h"
#include "lab/output/report/report.h"

bool act_branch_compare(struct session *session, struct call *call)
{
    struct text text = {session->answer, sizeof session->answer, 0, false};
    struct branch_pair pair;
    text_clear(&text);
    for (uint32_t i = 0; i < session->variant_count && !text.cut; i++) {
        if (!(call->mask & 1u << i))
            continue;
        if (!branch_pair_open(session, call, i, &pair))
            return false;
        if (session->forked)
            text_printf(&text, "%s:\n", session->variants[i].name);
        clock_add(&text, pair.time_ns, 3);
        text_add_char(&text, '\n');
        differ_table(session, &text, pair.names, pair.worlds);
        branch_pair_close(session, &pair);
    }
    session_say(session, -1, session->answer);
    return true;
}
