/* See behavior.h. */
#include "lab/modes/on_call/rules/drill/behavior.h"

#include "lab/modes/on_call/rules/drill/diagnosis.h"
#include "lab/modes/on_call/rules/drill/state.h"

static const struct drill_behavior drill_behaviors[DRILL_TYPES] = {
    [DRILL_TYPE_GUIDED] =
        {
            .count_steps = drill_count_written_steps,
            .get_step = drill_get_written_step,
            .choose_caption = drill_choose_advice_caption,
            .begin_event = drill_freeze_steps,
            .counts_only_changes = false,
            .settle_ns = DRILL_SETTLE_NS,
            .has_harmless_test = false,
            .record_correction = drill_retest_record,
            .prepare_retest = drill_retest_prepare,
            .ending = DRILL_ENDING_RUNBOOK,
            .tools = NULL,
            .optional_sections = 1u << DRILL_SECTION_ANSWERS | 1u << DRILL_SECTION_ENDING,
        },
    [DRILL_TYPE_INCIDENT] =
        {
            .count_steps = diagnosis_count_method_steps,
            .get_step = diagnosis_get_method_step,
            .choose_caption = drill_choose_incident_caption,
            .begin_event = drill_outdate_findings,
            .counts_only_changes = true,
            .settle_ns = DRILL_INCIDENT_SETTLE_NS,
            .has_harmless_test = true,
            .record_correction = drill_retest_reopen_on_change,
            .prepare_retest = drill_retest_reopen,
            .ending = DRILL_ENDING_QUESTION,
            .tools = "curl, nc, tail, ps, top, free, df, du, dmesg, jstack, redis-cli, mysql",
            .optional_sections = 1u << DRILL_SECTION_STEPS | 1u << DRILL_SECTION_RUNBOOK,
        },
};

const struct drill_behavior *drill_get_behavior(const struct drill *drill)
{
    return &drill_behaviors[drill->about.type->id];
}
