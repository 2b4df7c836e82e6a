/*
 * Verifies a design in the background while one of its runs plays.
 *
 * The replay starts at once with the first run, and waits before that run's first event until it
 * is known which run fails first. Nothing has happened by then, so another run can take its place.
 */
#include <string.h>

#include "lab/app/clock/drive.h"
#include "lab/app/clock/task.h"
#include "lab/app/snapshot/snapshot.h"
#include "lab/modes/brief/state.h"
#include "sim/engine/minmax.h"

enum attempt_outcome { OUTCOME_UNKNOWN, OUTCOME_PASSED, OUTCOME_FAILED };

bool attempt_has_passed(const struct attempt *attempt)
{
    return attempt->evaluation && attempt->is_decided && attempt->result.passed;
}

int attempt_find_failure(const struct design *design)
{
    const struct attempt *attempt = &design->attempt;
    for (uint32_t i = 0; attempt->is_decided && i < design->brief->requirement_count; i++)
        if (design->brief->requirements[i].trial == attempt->trial && attempt->findings[i].done &&
            !attempt->findings[i].passed)
            return (int)i;
    return -1;
}

/* The replay ends where its run did, so that the cards agree with the goals' figures. */
uint64_t attempt_get_stop_ns(const struct design *design)
{
    const struct attempt *attempt = &design->attempt;
    if (attempt->run == DESIGN_NO_RUN)
        return 0;
    if (!attempt->is_decided)
        return attempt->hold_ns;
    return attempt->result.runs[attempt->run].now_ns;
}

/* --- Choosing the run ------------------------------------------------------------------------- */

static bool attempt_run_has_failed(const struct design *design, uint32_t run)
{
    const struct attempt *attempt = &design->attempt;
    for (uint32_t i = 0; i < design->brief->requirement_count; i++)
        if (design->brief->requirements[i].trial == attempt->result.runs[run].trial &&
            !brief_evaluation_get_finding(attempt->evaluation, run, i).passed)
            return true;
    return false;
}

/* `run` receives the trial's first failing run, or else its first one. */
static enum attempt_outcome attempt_judge_trial(const struct design *design, uint32_t trial,
                                                uint32_t *run)
{
    const struct brief_result *result = &design->attempt.result;
    *run = DESIGN_NO_RUN;

    for (uint32_t i = 0; i < result->run_count; i++) {
        if (result->runs[i].trial != trial)
            continue;
        if (!result->runs[i].done)
            return OUTCOME_UNKNOWN;
        const bool has_failed = attempt_run_has_failed(design, i);
        if (has_failed || *run == DESIGN_NO_RUN)
            *run = i;
        if (has_failed)
            return OUTCOME_FAILED;
    }

    if (*run == DESIGN_NO_RUN)
        return OUTCOME_FAILED;
    return OUTCOME_PASSED;
}

/* Follows the order in which the runs are verified, so the choice never waits for a later run. */
static enum attempt_outcome attempt_find_first_failure(const struct design *design, uint32_t *trial,
                                                       uint32_t *run)
{
    const struct brief *brief = design->brief;
    const uint32_t level = design->attempt.result.level;

    for (int is_earlier = 0; is_earlier <= 1; is_earlier++) {
        for (*trial = 0; *trial < brief->trial_count; ++*trial) {
            if (!brief_trial_applies(&brief->trials[*trial], level) ||
                (brief->trials[*trial].first_level < level) != is_earlier)
                continue;
            const enum attempt_outcome outcome = attempt_judge_trial(design, *trial, run);
            if (outcome != OUTCOME_PASSED)
                return outcome;
        }
    }
    return OUTCOME_PASSED;
}

static void attempt_copy_findings(struct design *design)
{
    struct attempt *attempt = &design->attempt;
    for (uint32_t i = 0; i < design->brief->requirement_count; i++) {
        attempt->findings[i] = attempt->result.requirements[i];
        if (design->brief->requirements[i].trial == attempt->trial && attempt->has_failed &&
            attempt->run != DESIGN_NO_RUN)
            attempt->findings[i] =
                brief_evaluation_get_finding(attempt->evaluation, attempt->run, i);
    }
}

/* --- The replay ------------------------------------------------------------------------------- */

void attempt_follow_clock(struct model *model)
{
    struct design *design = design_of(model);
    struct attempt *attempt = &design->attempt;
    if (design->brief && design->stage == STAGE_RUN && attempt->is_decided &&
        !design->is_reopening && model->look.now_ns >= attempt_get_stop_ns(design))
        attempt->is_revealed = true;
}

static void attempt_resume(struct model *model, bool is_rushing)
{
    const struct design *design = design_of(model);
    const uint64_t stop_ns = attempt_get_stop_ns(design);
    if (!model->slices && session_now(model->session) < stop_ns)
        session_advance(model->session, stop_ns, 0);

    const bool is_early = session_now(model->session) < stop_ns;
    drive_play(model, is_early);
    if (is_early && is_rushing)
        drive_rush(model, stop_ns);
    if (is_early)
        model->drive.pause_ns = stop_ns;
}

static void attempt_play_run(struct model *model, uint32_t trial, uint32_t run, uint64_t from_ns)
{
    struct attempt *attempt = &design_of(model)->attempt;
    attempt->trial = trial;
    attempt->run = run;
    attempt->is_revealed = false;
    attempt_copy_findings(design_of(model));
    replay_open(model);
    attempt_resume(model, false);

    from_ns = min_u64(from_ns, attempt->hold_ns);
    if (from_ns && drive_moving(&model->drive))
        drive_skip(model, from_ns);
}

void attempt_toggle_play(struct model *model)
{
    const struct design *design = design_of(model);
    if (drive_moving(&model->drive)) {
        drive_play(model, false);
        return;
    }

    if (design->attempt.is_decided && session_now(model->session) >= attempt_get_stop_ns(design))
        drive_rewind(model, 0);
    attempt_resume(model, false);
}

void attempt_seek(struct model *model, uint64_t time_ns)
{
    const struct design *design = design_of(model);
    if (design->stage != STAGE_RUN || design->attempt.run == DESIGN_NO_RUN)
        return;

    const uint64_t stop_ns = attempt_get_stop_ns(design);
    time_ns = min_u64(time_ns, stop_ns);
    if (time_ns > session_tip(model->session)) {
        drive_skip(model, time_ns - session_now(model->session));
        return;
    }

    drive_rewind(model, time_ns);
    if (time_ns == stop_ns)
        drive_play(model, false);
}

void attempt_skip(struct model *model)
{
    design_of(model)->attempt.is_skipping = true;
    attempt_resume(model, true);
}

void attempt_show_trial(struct model *model, int by)
{
    const struct design *design = design_of(model);
    const uint32_t trial = step_within(design->attempt.trial, by, design->brief->trial_count - 1);
    uint32_t run;
    if (!design->attempt.is_decided || trial == design->attempt.trial)
        return;

    if (attempt_judge_trial(design, trial, &run) == OUTCOME_UNKNOWN)
        model_tell(
            model, "%s",
            tr(model->language, "That trial is still running.", "그 테스트는 아직 실행 중입니다."));
    else
        attempt_play_run(model, trial, run, 0);
}

/* --- The verification ------------------------------------------------------------------------- */

static void attempt_decide(struct model *model)
{
    struct design *design = design_of(model);
    struct attempt *attempt = &design->attempt;
    uint32_t trial, run;
    const enum attempt_outcome outcome = attempt_find_first_failure(design, &trial, &run);
    if (outcome == OUTCOME_UNKNOWN)
        return;

    attempt->is_decided = true;
    attempt->has_failed = outcome == OUTCOME_FAILED;
    if (!attempt->has_failed) {
        trial = attempt->trial;
        run = attempt->run;
    }

    if (attempt->result.passed && design->brief->levels)
        level_record_pass(model);
    else if (attempt->result.passed && !design_is_reference(design))
        stored_design_save(model, true);

    const bool is_shown = design->stage == STAGE_RUN;
    const bool is_other = trial != attempt->trial || run != attempt->run;
    attempt->trial = trial;
    attempt->run = run;
    attempt_copy_findings(design);
    if (is_shown && is_other)
        attempt_play_run(model, trial, run, session_now(model->session));
    if (is_shown && (!is_other || attempt->is_skipping))
        attempt_resume(model, attempt->is_skipping);
}

/* After a failure, a level needs only the runs whose goals may share the table with it. */
static bool attempt_needs_more_runs(const struct design *design)
{
    const struct attempt *attempt = &design->attempt;
    const struct brief_trial *trials = design->brief->trials;
    for (uint32_t i = 0; i < attempt->result.run_count; i++) {
        const struct brief_run *run = &attempt->result.runs[i];
        if (!run->done && (!attempt->has_failed ||
                           trials[run->trial].first_level == trials[attempt->trial].first_level))
            return true;
    }
    return false;
}

static void attempt_reject(struct model *model, const char *reason)
{
    struct attempt *attempt = &design_of(model)->attempt;
    attempt_close(attempt);
    attempt->is_decided = false;
    design_enter_stage(model, STAGE_CHANGE);
    model_tell(model, "%s", reason);
}

bool attempt_work(struct model *model)
{
    struct design *design = design_of(model);
    struct attempt *attempt = &design->attempt;
    char reason[LINE_BYTES] = "";
    if (!attempt->is_verifying)
        return false;

    if (brief_evaluation_step(attempt->evaluation, TASK_EVENTS, &TEXT(reason)) == BRIEF_REJECTED) {
        attempt_reject(model, reason);
        return false;
    }
    if (attempt->is_decided)
        attempt_copy_findings(design);
    else
        attempt_decide(model);

    attempt->is_verifying = attempt_needs_more_runs(design);
    model->redraw |= !attempt->is_verifying || !drive_moving(&model->drive);
    return attempt->is_verifying;
}

void attempt_close(struct attempt *attempt)
{
    brief_evaluation_close(attempt->evaluation);
    attempt->evaluation = NULL;
    attempt->is_verifying = false;
}

/* If the design passes, the user sees it survive the run that it failed last time. */
static uint32_t attempt_choose_first_run(const struct design *design,
                                         const struct brief_run *failed)
{
    const struct brief_result *result = &design->attempt.result;
    for (uint32_t i = 0; failed && i < result->run_count; i++)
        if (result->runs[i].trial == failed->trial &&
            design->brief->trials[failed->trial].first_level == result->level &&
            strcmp(result->runs[i].component, failed->component) == 0)
            return i;
    return result->run_count ? 0 : DESIGN_NO_RUN;
}

void attempt_begin(struct model *model)
{
    struct design *design = design_of(model);
    struct attempt *attempt = &design->attempt;
    const struct brief_options options = {.language = model->language,
                                          .level = design->levels.level,
                                          .changes = design->levels.changes};
    const bool had_failed = attempt->has_failed && attempt->run != DESIGN_NO_RUN;
    const struct brief_run failed = attempt->result.runs[had_failed ? attempt->run : 0];
    char reason[LINE_BYTES] = "";

    attempt_close(attempt);
    if (attempt->is_decided)
        memcpy(attempt->previous, attempt->findings, sizeof attempt->previous);
    attempt->is_decided = attempt->has_failed = attempt->is_skipping = false;
    attempt->evaluation = brief_evaluation_open(design->brief, design->text, &options,
                                                &attempt->result, &TEXT(reason));
    if (!attempt->evaluation) {
        attempt_reject(model, reason);
        return;
    }

    if (design->brief->levels)
        level_remember_placements(model);
    design_enter_stage(model, STAGE_RUN);
    attempt->is_verifying = true;
    const uint32_t run = attempt_choose_first_run(design, had_failed ? &failed : NULL);
    attempt_play_run(model, run == DESIGN_NO_RUN ? 0 : attempt->result.runs[run].trial, run, 0);

    while (!model->slices && (attempt_work(model) || level_work(model)))
        continue;
}
