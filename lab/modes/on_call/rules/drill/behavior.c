/* See behavior.h. */
#include "lab/modes/on_call/rules/drill/behavior.h"

#include "lab/modes/on_call/rules/drill/diagnosis.h"
#include "lab/modes/on_call/rules/drill/state.h"

static const struct drill_behavior drill_behaviors[DRILL_TYPES] = {
    [DRILL_TYPE_GUIDED] =
        {
            .builtins = drill_builtins,
            .run_command = drill_run_shell_command,
            .print_output = drill_print_shell_output,
            .show_hint = drill_show_hint,
            .line_max_ns = DRILL_WAIT_MAX_NS,
            .advance_world = drill_advance_world,
            .scale_time = drill_scale_time,
            .tick_ns = DRILL_TICK_NS,
            .slice_events = UINT64_MAX,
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
            .builtins = drill_builtins,
            .run_command = drill_run_shell_command,
            .print_output = drill_print_shell_output,
            .show_hint = drill_show_hint,
            .line_max_ns = DRILL_WAIT_MAX_NS,
            .advance_world = drill_advance_world,
            .scale_time = drill_scale_time,
            .tick_ns = DRILL_TICK_NS,
            .slice_events = UINT64_MAX,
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
    [DRILL_TYPE_ADVANCED] =
        {
            .has_pager = true,
            .builtins = advanced_builtins,
            .run_command = advanced_run_command,
            .print_output = advanced_print_output,
            .show_hint = advanced_request_hint,
            .line_max_ns = DRILL_ADVANCED_LINE_MAX_NS,
            .advance_world = advanced_advance_world,
            .scale_time = advanced_scale_time,
            .tick_ns = SECOND_NS,
            .slice_events = DRILL_SLICE_EVENTS,
            .choose_caption = drill_choose_advice_caption,
            .counts_only_changes = true,
            .ending = DRILL_ENDING_RETROSPECTIVE,
        },
};

const struct drill_behavior *drill_get_behavior(const struct drill *drill)
{
    return &drill_behaviors[drill->about.type->id];
}
