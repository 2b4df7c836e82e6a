/*
 * Lets the learner test again after a failure.
 *
 * A drill's fault may destroy hosts and data, so it cannot simply be repeated. The system returns
 * to its state before the failed test instead, and the commands typed since then run again.
 * An incident's test is written to be repeated, so its system just continues.
 */
#include <assert.h>

#include "lab/base/files/alloc.h"
#include "lab/modes/on_call/rules/drill/state.h"
#include "sim/engine/minmax.h"

/* --- Continuing ------------------------------------------------------------------------------- */

bool drill_retest_reopen(struct drill *drill)
{
    struct drill_progress *progress = &drill->progress;
    progress->verdict = DRILL_UNTESTED;
    progress->failure = NULL;
    progress->probe = (struct drill_probe){0};
    progress->done[drill_find_rule(drill, DRILL_TEST, NULL) - drill->rules] = false;
    return true;
}

void drill_retest_reopen_on_change(struct drill *drill, const char *, bool is_change)
{
    if (is_change)
        drill_retest_reopen(drill);
}

/* --- Rewinding -------------------------------------------------------------------------------- */

static bool drill_retest_has_room(const struct drill *drill)
{
    return drill->progress.correction_count < DRILL_CORRECTIONS_MAX;
}

void drill_retest_record(struct drill *drill, const char *command, bool is_change)
{
    struct drill_progress *progress = &drill->progress;
    assert(progress->verdict == DRILL_FAILED);

    /* Commands that seem only to read are kept too, because dropping a change would be worse. */
    progress->is_corrected = progress->is_corrected || is_change;
    if (!drill_retest_has_room(drill))
        return;

    struct drill_correction *correction = &drill->corrections[progress->correction_count++];
    free(correction->command);
    *correction = (struct drill_correction){xstrdup(command), drill_now(drill)};
}

/* Returns the checkpoint that the last test has saved, or NULL if it was dropped for its age. */
static struct drill_checkpoint **drill_retest_find_checkpoint(struct drill *drill)
{
    for (uint32_t i = drill->checkpoint_count; i-- > 0;)
        if (drill->checkpoints[i]->is_test)
            return &drill->checkpoints[i];
    return NULL;
}

/* Each command gets the time that it had, because a reload or a restart needs it to finish. */
static void drill_retest_replay(struct drill *drill, uint32_t count, uint64_t end_ns)
{
    char ignored[DRILL_TEXT_BYTES];
    for (uint32_t i = 0; i < count; i++) {
        drill->console->capture = &TEXT_CLEARED(ignored);
        session_line(drill_session(drill), drill->corrections[i].command, &(struct error){0});
        drill->console->capture = NULL;

        uint64_t next_ns = end_ns;
        if (i + 1 < count)
            next_ns = drill->corrections[i + 1].time_ns;
        const uint64_t gap_ns = min_u64(next_ns - drill->corrections[i].time_ns, DRILL_SETTLE_NS);
        const uint64_t until_ns = drill_now(drill) + max_u64(gap_ns, DRILL_TICK_NS);
        while (drill_now(drill) < until_ns)
            if (!drill_advance_world(drill))
                return;
    }
}

bool drill_retest_prepare(struct drill *drill)
{
    const uint32_t count = drill->progress.correction_count;
    const uint64_t end_ns = drill_now(drill);
    struct drill_checkpoint **slot = drill_retest_find_checkpoint(drill);
    if (!slot || !drill_retest_has_room(drill))
        return false;
    rewind_point_restore(drill_session(drill), (*slot)->point);

    /* The old checkpoint now stands before the corrections, so `undo` takes them back together. */
    struct drill_checkpoint *checkpoint = *slot;
    const uint32_t index = (uint32_t)(slot - drill->checkpoints);
    drill->progress = checkpoint->progress;
    checkpoint->is_test = checkpoint->precedes_test = checkpoint->was_offered = false;
    if (index + 1 < drill->checkpoint_count)
        checkpoint->line = slot[1]->line;
    drill_drop_checkpoints(drill, index + (count > 0));

    drill_retest_replay(drill, count, end_ns);
    drill->line.has_checkpoint = false;
    drill_refresh(drill);
    transcript_add(drill->console, ONCALL_STATUS,
                   DRILL_TR(drill,
                            "The last test is undone, and your commands since then are kept.",
                            "이전 테스트는 되돌리고, 그 뒤에 입력한 명령은 그대로 적용했습니다."));
    return true;
}
