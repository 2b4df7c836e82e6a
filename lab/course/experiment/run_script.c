/* Writes a plan as a script that gives the same run. See run.h. */
#include "lab/course/experiment/run.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/session/language/script.h"
#include "lab/session/language/script_system.h"

static void append_print_commands(struct text *to, const struct experiment *experiment,
                                  const struct experiment_plan *plan,
                                  const struct experiment_result *result, bool before_fault)
{
    for (int i = 0; i < experiment->measure_count; i++) {
        const struct experiment_probe *probe = &experiment->probes[experiment->measures[i].probe];
        if (experiment->measures[i].is_of_trouble && result->fix.verdict == FIX_ABSENT)
            continue;
        if (before_fault == (probe->before_fault && plan->fault_count) &&
            bitset_contains(result->known_probes, experiment->measures[i].probe))
            text_printf(to, "print %s\n", probe->metric);
    }
}

static void append_run_command(struct text *to, uint64_t *now_ns, uint64_t until_ns)
{
    if (until_ns == *now_ns)
        return;
    text_add(to, "run ");
    plan_append_time(to, until_ns - *now_ns);
    text_add(to, "\n");
    *now_ns = until_ns;
}

/* Returns the commands that build the plan's system without any other file. The caller frees them.
 */
static char *make_expanded_world(const struct experiment *experiment,
                                 const struct experiment_plan *plan)
{
    size_t bytes =
        strlen(experiment->world) + 2 * (size_t)(experiment->command_count + 1) * COMMAND_BYTES;
    struct text script = {xcalloc(bytes, 1), bytes, 0, false};
    text_printf(&script, "%s\n", experiment->world);
    operation_append_commands(&script, experiment, plan,
                              (struct plan_operation){.action = EXPERIMENT_NONE});
    char *expanded = script_system_expand(script.at);
    free(script.at);
    return expanded;
}

static void append_experiment_world(struct text *to, const struct experiment *experiment,
                                    const char *world)
{
    struct script_line line;
    text_printf(to, TITLE_KO "%s\n", experiment->title.in[LANGUAGE_KO]);
    if (experiment->seed)
        text_printf(to, "seed %" PRIu64 "\n", experiment->seed);
    for (struct script_cursor cursor = {.rest = world}; script_next(&cursor, &line);)
        if (!experiment->seed || !script_line_is_plain(&line, "seed"))
            text_printf(to, "%.*s\n", (int)line.bytes, line.text);
}

/* With EXPERIMENT_NONE as the probe, the script prints all the measures. */
char *experiment_make_probe_script(const struct experiment *experiment,
                                   const struct experiment_plan *plan,
                                   const struct experiment_result *result, int probe)
{
    size_t lines = (size_t)(experiment->command_count + 1) * (size_t)(plan->fault_count + 1);
    char *world = make_expanded_world(experiment, plan);
    size_t bytes = strlen(world) + 2 * lines * COMMAND_BYTES;
    struct text script = {xcalloc(bytes, 1), bytes, 0, false};
    uint64_t now_ns = 0, warm_up_ns = plan_get_warm_up_ns(experiment, plan);
    uint64_t end_ns =
        result->ended_early_ns ? result->ended_early_ns : plan_get_end_ns(experiment, plan);
    bool is_warm = !experiment_needs_warm_mark(experiment, plan);
    append_experiment_world(&script, experiment, world);
    free(world);
    for (int i = 0; i <= plan->fault_count; i++) {
        bool is_end = i == plan->fault_count;
        uint64_t time_ns = is_end ? end_ns : plan->faults[i].time_ns;
        if (!is_warm && warm_up_ns <= time_ns) {
            append_run_command(&script, &now_ns, warm_up_ns);
            text_add(&script, EXPERIMENT_WARM_MARK "\n");
            is_warm = true;
        }
        append_run_command(&script, &now_ns, time_ns);
        if (probe != EXPERIMENT_NONE && (is_end || experiment->probes[probe].before_fault))
            break;
        if (probe == EXPERIMENT_NONE && (is_end || i == 0))
            append_print_commands(&script, experiment, plan, result, !is_end);
        if (!is_end && !bitset_contains(result->skipped_faults, i))
            operation_append_commands(&script, experiment, plan, result->operations[i]);
    }
    if (probe != EXPERIMENT_NONE && bitset_contains(result->known_probes, probe))
        text_printf(&script, "print %s\n", experiment->probes[probe].metric);
    assert(!script.cut);
    return script.at;
}

char *experiment_make_script(const struct experiment *experiment,
                             const struct experiment_plan *plan,
                             const struct experiment_result *result)
{
    return experiment_make_probe_script(experiment, plan, result, EXPERIMENT_NONE);
}
