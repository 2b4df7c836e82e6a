/* Runs the actions of a drill's story events and of its final fault. */
#include <string.h>

#include "lab/base/files/grow.h"
#include "lab/base/words/words.h"
#include "lab/modes/on_call/rules/drill/state.h"

static struct drill_action_record *drill_record_action(struct drill *drill)
{
    drill->records = array_grow(drill->records, drill->record_count, &drill->record_capacity,
                                sizeof *drill->records);
    struct drill_action_record *record = &drill->records[drill->record_count++];
    *record = (struct drill_action_record){
        .time_ns = drill_now(drill), .event = drill->event->name, .rule = drill->action};
    return record;
}

static bool drill_is_live_host(const struct world *world, const char *name)
{
    uint32_t id = component_find(world, name);
    return id && component_at(world, id)->kind == KIND_MACHINE && component_at(world, id)->up;
}

static bool drill_move_login(struct drill *drill, const char *host)
{
    if (!drill_is_live_host(drill_world(drill), host))
        return false;
    if (strcmp(drill_shell(drill)->host, host) != 0)
        transcript_printf(
            drill->console, ONCALL_STATUS,
            DRILL_TR(drill, "You are now logged in to %s.", "이제 %s에 로그인한 상태입니다."),
            host);

    /* The commands after a `wait` continue on the new host. */
    struct shell *shell = drill_shell(drill);
    char rest[sizeof shell->rest];
    memcpy(rest, shell->rest, sizeof rest);
    shell_login(shell, host);
    if (drill->line.is_builtin)
        memcpy(shell->rest, rest, sizeof rest);
    return true;
}

static void drill_leave_dead_host(struct drill *drill)
{
    const struct world *world = drill_world(drill);
    struct shell *shell = drill_shell(drill);
    if (drill_is_live_host(world, shell->host)) {
        if (!drill_is_live_host(world, shell->home))
            text_add(&TEXT(shell->home), shell->host);
        return;
    }
    for (uint32_t id = 0; (id = component_next(world, id, KIND_MACHINE)) != 0;)
        if (drill_move_login(drill, component_at(world, id)->name)) {
            struct drill_action_record *record = drill_record_action(drill);
            text_printf(&TEXT(record->command), "login %s", shell->host);
            return;
        }
}

static bool drill_remember(struct drill_progress *progress, const char *name, const char *value)
{
    for (unsigned i = 0; i < DRILL_SAVED_MAX; i++)
        if (!progress->saved[i].name || strcmp(progress->saved[i].name, name) == 0) {
            progress->saved[i].name = name;
            text_add(&TEXT_CLEARED(progress->saved[i].value), value);
            return true;
        }
    return false;
}

static bool drill_is_wait_action(const struct drill_rule *rule)
{
    return word_listed(drill_word(rule, rule->action), "run wait");
}

static bool drill_is_remember_action(const struct drill_rule *rule)
{
    return rule->kind == DRILL_ACTION && strcmp(drill_word(rule, rule->action), "remember") == 0;
}

static void drill_run_action(struct drill *drill, const struct drill_rule *rule)
{
    char source[COMMAND_BYTES], line[COMMAND_BYTES];
    struct command whole, command;
    struct error error;
    command_unpack(&whole, rule->words);
    command_tail(&command, &whole, rule->action);
    language_join(&TEXT_CLEARED(source), &command);
    drill_expand(drill, &TEXT_CLEARED(line), source);
    const char *verb = drill_word(rule, rule->action);
    bool ok = language_split(&command, line, 0, &error);
    if (ok && strcmp(verb, "login") == 0)
        ok = drill_move_login(drill, command_word(&command, 1));
    else if (ok && drill_is_remember_action(rule))
        ok = drill_remember(&drill->progress, drill_word(rule, rule->action + 1),
                            command_word(&command, 2));
    else if (ok && strcmp(verb, "say") == 0)
        drill->narration = drill_word(rule, rule->action + 1);
    else if (ok && strcmp(verb, "measure") == 0)
        drill_restart_totals(drill);
    else if (ok && !drill_is_wait_action(rule))
        ok = session_command(drill_session(drill), &command, &error);
    struct drill_action_record *record = drill_record_action(drill);
    text_add(&TEXT(record->command), line);
    record->failed = !ok;
    drill->progress.acted_ns = drill_now(drill);
}

static bool drill_action_is_waiting(const struct drill *drill, const struct drill_rule *rule)
{
    bool has_until = !rule->action && rule->condition;
    if (!drill_is_wait_action(rule) || (has_until && drill_holds(drill, rule)))
        return false;
    if (rule->duration_ns)
        return drill_now(drill) < drill->progress.acted_ns + rule->duration_ns;
    return drill_in_progress(drill);
}

void drill_continue_event(struct drill *drill)
{
    for (; drill->action->kind == DRILL_ACTION; drill->action++) {
        const struct drill_rule *rule = drill->action;
        if (!drill->is_action_started) {
            if (rule->action && !drill_holds(drill, rule))
                continue;
            drill_run_action(drill, rule);
        }
        drill->is_action_started = drill_action_is_waiting(drill, rule);
        if (drill->is_action_started)
            break;
    }
    drill_leave_dead_host(drill);
    /* A rewind drops the commands of its own instant, so a checkpoint must come a tick later. */
    if (drill->is_action_started || drill->progress.acted_ns == drill_now(drill))
        return;
    if (drill->event->kind == DRILL_TEST && drill_continue_probe(drill))
        return;
    drill->progress.done[drill->event - drill->rules] = true;
    if (drill->event->kind == DRILL_TEST)
        drill_decide_verdict(drill);
    drill->event = NULL;
    drill_refresh(drill);
}

/* A fault must not untick the steps that have prepared for it. */
void drill_freeze_steps(struct drill *drill, const struct drill_rule *event)
{
    if (event->kind == DRILL_TEST)
        drill->progress.frozen = drill->rule_count;
    else if (!event->has_option)
        drill->progress.frozen = (uint32_t)(event - drill->rules);
}

void drill_outdate_findings(struct drill *drill, const struct drill_rule *)
{
    evidence_forget_findings(&drill->console->evidence, drill_world(drill), 0);
}

void drill_start_event(struct drill *drill, const struct drill_rule *event)
{
    char announcement[DRILL_TEXT_BYTES];
    drill->event = event;
    drill->narration = NULL;
    /* The leading `remember` actions run first, so that the announcement can use their values. */
    for (drill->action = event + 1; drill_is_remember_action(drill->action); drill->action++)
        if (!drill->action->action || drill_holds(drill, drill->action))
            drill_run_action(drill, drill->action);
    drill_item_add(drill, &TEXT_CLEARED(announcement), DRILL_SECTION_CAPTIONS, event->name);
    transcript_add(drill->console, ONCALL_ALERT, announcement);
    drill_get_behavior(drill)->begin_event(drill, event);
    drill->progress.acted_ns = drill_now(drill);
    drill_refresh(drill);
    drill_continue_event(drill);
}

static const struct drill_rule *drill_find_due_event(const struct drill *drill, bool paused)
{
    bool is_reached = true;
    for (uint32_t i = 0; i < drill->rule_count && drill_verdict(drill) == DRILL_UNTESTED; i++) {
        const struct drill_rule *rule = &drill->rules[i];
        bool is_event = rule->kind == DRILL_EVENT;
        if (drill->progress.done[i])
            continue;
        bool is_paused = rule->pauses && drill->allows_pauses && rule != drill->line.resumed;
        if (is_event && is_paused == paused && (is_reached || rule->has_option) &&
            drill_holds(drill, rule))
            return rule;
        if (rule->kind == DRILL_STEP || (is_event && !rule->has_option))
            is_reached = false;
    }
    return NULL;
}

const struct drill_rule *drill_find_paused_event(const struct drill *drill)
{
    return drill->event ? NULL : drill_find_due_event(drill, true);
}

void drill_start_due_event(struct drill *drill)
{
    const struct drill_rule *event = drill_find_due_event(drill, false);
    if (event)
        drill_start_event(drill, event);
}
