/* Keeps a checkpoint for each typed line, and decides how far `undo` goes back. */
#include "lab/base/files/alloc.h"
#include "lab/modes/on_call/rules/drill/state.h"

static void drill_free_checkpoint(struct drill_checkpoint *checkpoint)
{
    oncall_free_saved_state(checkpoint->console);
    free(checkpoint->point);
    free(checkpoint);
}

void drill_drop_checkpoints(struct drill *drill, uint32_t kept_count)
{
    while (drill->checkpoint_count > kept_count)
        drill_free_checkpoint(drill->checkpoints[--drill->checkpoint_count]);
}

void drill_save_checkpoint(struct drill *drill, const struct shell *shell)
{
    if (drill->line.has_checkpoint)
        return;
    if (drill->checkpoint_count == DRILL_UNDO_MAX) {
        /* The first one stays, so that no mistake is ever beyond the reach of `undo`. */
        drill_free_checkpoint(drill->checkpoints[1]);
        drill->checkpoint_count--;
        for (uint32_t i = 1; i < drill->checkpoint_count; i++)
            drill->checkpoints[i] = drill->checkpoints[i + 1];
    }
    drill_save_totals(drill);
    struct drill_checkpoint *checkpoint = xmalloc(sizeof *checkpoint);
    *checkpoint = (struct drill_checkpoint){.point = rewind_point_take(drill_session(drill)),
                                            .first_entry = drill->line.first_entry,
                                            .progress = drill->progress,
                                            .shell = *shell,
                                            .line = drill->line.text,
                                            .needs_undo = drill_advises(drill, "undo") &&
                                                          !drill->has_failed_here,
                                            .was_offered = drill->line.was_offered};
    for (uint32_t i = 0; i < drill->rule_count; i++)
        if (drill->rules[i].kind == DRILL_BLAME)
            checkpoint->blames[i] = drill_holds(drill, &drill->rules[i]);
    if (drill_get_behavior(drill)->has_pager)
        checkpoint->console = oncall_save_state(drill->console);

    drill->has_failed_here = false;
    drill->checkpoints[drill->checkpoint_count++] = checkpoint;
    drill->line.has_checkpoint = true;
}

bool drill_can_undo(const struct drill *drill)
{
    return drill->checkpoint_count > 0;
}

/* Most of an incident's lines only read, and `undo` skips those. */
static bool drill_has_only_read(const struct drill *drill, uint32_t index)
{
    const struct drill_checkpoint *checkpoint = drill->checkpoints[index];
    return drill_get_behavior(drill)->counts_only_changes && !checkpoint->is_change &&
           !checkpoint->is_test;
}

/* A test or a restart may only reveal the harm of an earlier change, which `blame` describes. */
static uint32_t drill_find_harmful_change(const struct drill *drill, uint32_t index)
{
    struct drill_caption caption = {0};
    drill_get_behavior(drill)->choose_caption(drill, &caption);

    const struct drill_rule *blame = drill_find_blame(drill, caption.name);
    while (blame && index && drill->checkpoints[index]->blames[blame - drill->rules])
        index--;
    return index;
}

static uint32_t drill_find_blamed_checkpoint(const struct drill *drill)
{
    /* The lines that only followed a mistake are taken back with it. */
    uint32_t index = drill->checkpoint_count - 1;
    while (index && drill_advises(drill, "undo") && drill->checkpoints[index]->needs_undo)
        index--;
    while (index && drill_has_only_read(drill, index))
        index--;
    index = drill_find_harmful_change(drill, index);
    /* From just below a limit, the remaining steps would only exceed it again. */
    while (index && drill_advises(drill, "undo") &&
           drill_was_near_excess(drill, &drill->checkpoints[index]->progress))
        index--;
    /* If the offered command keeps failing, the cause lies before its first attempt. */
    const char *attempt = drill->checkpoints[index]->line;
    while (index && drill->is_futile && strcmp(drill->checkpoints[index]->line, attempt) == 0)
        index--;
    return index;
}

uint32_t drill_undo_count(const struct drill *drill)
{
    if (!drill_can_undo(drill))
        return 0;

    /* If the offered line leads to a mistake again, it only applies an earlier line's damage, as a
     * reload applies a harmful edit. */
    uint32_t index = drill_find_blamed_checkpoint(drill);
    if (drill_advises(drill, "undo") && index == drill->blamed_index && drill->restored_index &&
        drill->checkpoints[index]->was_offered && !drill->checkpoints[index]->precedes_test) {
        index = drill->restored_index - 1;
        while (index &&
               (drill->checkpoints[index]->was_offered || drill_has_only_read(drill, index)))
            index--;
    }

    if (drill_has_only_read(drill, index))
        return 0;
    return drill->checkpoint_count - index;
}

void drill_undo_lines(struct drill *drill, uint32_t count)
{
    if (!count) {
        drill_refuse(drill,
                     DRILL_TR(drill, "There is nothing to undo.", "되돌릴 명령이 없습니다."));
        return;
    }
    uint32_t index = drill->checkpoint_count - count;
    const struct drill_checkpoint *checkpoint = drill->checkpoints[index];
    if (drill_advises(drill, "undo") && !checkpoint->precedes_test) {
        drill->blamed_index = drill_find_blamed_checkpoint(drill);
        drill->restored_index = index;
    }

    const uint64_t left_ns = drill_now(drill);
    rewind_point_restore(drill_session(drill), checkpoint->point);
    drill->has_failed_here = checkpoint->precedes_test && drill_verdict(drill) == DRILL_FAILED;
    drill->progress = checkpoint->progress;
    *drill_shell(drill) = checkpoint->shell;
    drill->hinted = "";
    /* The steps of the method stay ticked, because the learner remembers having looked. */
    evidence_forget_findings(&drill->console->evidence, drill_world(drill), 0);
    if (checkpoint->console) {
        oncall_restore_state(drill->console, checkpoint->console, left_ns - drill_now(drill));
        transcript_undo_since(drill->console, checkpoint->first_entry);
    }

    transcript_printf(
        drill->console, ONCALL_STATUS,
        DRILL_TR(drill, "Restored the state before `%s`.", "`%s` 실행 전으로 되돌렸습니다."),
        checkpoint->line);
    drill_drop_checkpoints(drill, index);
    drill->line.has_checkpoint = false;
    drill_refresh(drill);
}
