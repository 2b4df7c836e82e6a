/* Writes the author's responses as console commands, and finds which of them are still needed. */
#include "lab/modes/on_call/rules/play/on_call_state.h"

#include <string.h>

#include "lab/base/words/words.h"
#include "sim/balancer/balancer.h"
#include "sim/engine/minmax.h"
#include "sim/pairs.h"

/* --- Commands as a player types them ---------------------------------------------------------- */

/* Uses the real client program, unless the shell would interpret a character of the command. */
static bool repair_add_client_command(struct text *to, const struct world *world,
                                      const struct command *command)
{
    const char *name = command_word(command, 1);
    char words[LINE_MAX_BYTES];
    struct command tail;
    uint32_t id = component_find(world, name);
    if (!id || strcmp(command_word(command, 0), "tell") != 0)
        return false;
    unsigned kind = component_at(world, id)->kind;
    command_tail(&tail, command, 2);
    language_join(&TEXT_CLEARED(words), &tail);
    if (kind == KIND_POSTGRES && !strpbrk(words, "\"$`\\"))
        text_printf(to, "psql -h %s -c \"%s\"", name, words);
    else if ((kind == KIND_STORE || kind == KIND_SENTINEL) && !strpbrk(words, "'$`\\;|&<>(){}*#"))
        text_printf(to, "redis-cli -h %s %s%s", name, kind == KIND_SENTINEL ? "-p 26379 " : "",
                    words);
    else if (kind == KIND_BALANCER && !balancer_is_nginx(world, id) && !strpbrk(words, "\"$`\\"))
        text_printf(to, "echo \"%s\" | ssh %s socat stdio /run/haproxy/admin.sock", words, name);
    else
        return false;
    return true;
}

bool repair_is_stop(const struct command *command)
{
    if (strcmp(command_word(command, 0), "set") == 0)
        return command->count == 3 && strcmp(command_word(command, 2), "rate=0/s") == 0;
    return strcmp(command_word(command, 0), "stop") == 0 && command->count == 2;
}

/* The lab's `restart` kills the process, whereas systemctl lets a data store save first. */
static bool repair_add_service_command(struct text *to, const struct world *world,
                                       const struct command *command)
{
    const char *verb = command_word(command, 0), *name = command_word(command, 1);
    const uint32_t id = component_find(world, name);
    if (!id || !component_kind(world, id)->process)
        return false;
    if (repair_is_stop(command))
        verb = "stop";
    else if (command->count != 2 || !word_listed(verb, "start restart"))
        return false;
    if (strcmp(verb, "restart") == 0 && component_kind(world, id)->keeps)
        return false;

    text_printf(to, "ssh %s systemctl %s %s", name, verb, name);
    return true;
}

/* The console does not wait for a slow change, so `after` keeps the commands in order. `due_ns` is
 * the time from now at which the previous command takes effect, and is updated. Returns whether a
 * real server would accept the command. */
static bool repair_add_command(const struct oncall *oncall, struct text *to,
                               const struct incident_step *step, uint64_t *due_ns)
{
    const struct world *world = oncall_world(oncall);
    uint64_t delay_ns = incident_command_delay(oncall->incident, world, &step->command);
    *due_ns = max_u64(*due_ns, step->after_ns + delay_ns);
    if (*due_ns > delay_ns)
        text_printf(to, "after %us ", (unsigned)((*due_ns - delay_ns + SECOND_NS - 1) / SECOND_NS));
    else if (repair_add_client_command(to, world, &step->command) ||
             repair_add_service_command(to, world, &step->command))
        return true;
    language_join(to, &step->command);
    return false;
}

void oncall_response_commands_add(const struct oncall *oncall, struct text *to,
                                  const struct incident_mitigation *mitigation)
{
    uint64_t due_ns = 0;
    for (uint32_t i = 0; mitigation && i < mitigation->step_count; i++) {
        text_add(to, i ? "\n" : "");
        repair_add_command(oncall, to, &mitigation->steps[i], &due_ns);
    }
}

/* --- The player's commands -------------------------------------------------------------------- */

static bool repair_is_same_command(const struct command *a, const struct command *b)
{
    char lines[2][LINE_MAX_BYTES];
    for (unsigned side = 0; side < 2; side++) {
        const struct command *command = side ? b : a;
        struct text line = TEXT_CLEARED(lines[side]);
        /* A statement is the same as one word or as many, and with or without its client.
         * systemctl adds `clean` to a restart. */
        for (unsigned i = 0; i < command->count; i++)
            if (!word_listed(command_word(command, i), "psql -c clean"))
                text_printf(&line, "%s ", command_word(command, i));
    }
    return text_same_key(lines[0], lines[1]);
}

void repair_record_change(struct oncall *oncall, const struct command *command)
{
    const struct incident *incident = oncall->incident;
    uint32_t target = rules_find_target(oncall_world(oncall), command);
    const char *verb = command_word(command, 0);
    const uint64_t bit = service_map_find_bit(&oncall->map, target);
    if (word_listed(verb, "stop kill"))
        oncall->hints.stopped |= bit;
    if (strcmp(verb, "restart") == 0 || (strcmp(verb, "start") == 0 && oncall->hints.stopped & bit))
        oncall->hints.restarted |= bit;

    for (uint32_t i = 0; i < incident->mitigation_count && i < HINT_RESPONSES_MAX; i++)
        for (uint32_t k = 0; k < incident->mitigations[i].step_count && k < HINT_STEPS_MAX; k++)
            if (repair_is_same_command(command, &incident->mitigations[i].steps[k].command))
                oncall->hints.applied[i] |= UINT64_C(1) << k;
}

/* Returns the time until a pending command takes effect, or 0 if it is not pending. */
static uint64_t repair_pending_ns(const struct oncall *oncall, const struct command *command)
{
    struct command pending;
    for (uint32_t i = 0; i < oncall->pending_count; i++)
        if (language_split(&pending, oncall->pending_changes[i].line, 0, &(struct error){0}) &&
            repair_is_same_command(&pending, command))
            return oncall->pending_changes[i].due_ns - oncall_now(oncall);
    return 0;
}

/* --- The state of the system ------------------------------------------------------------------ */

/* A step is judged by its effect where possible, so that any other command for it counts too. */
struct repair_check {
    /* The system before the player's changes, now, and as it would be after the step. */
    const struct world *before, *now, *wanted;
    uint32_t target;
    unsigned started;
    const struct parameter *setting; /* The first setting that still differs. */
};

static bool repair_is_address(const struct parameter *setting)
{
    return word_listed(setting->name, "calls via");
}

static bool repair_is_same_setting(const struct world *a, const struct world *b, uint32_t id,
                                   unsigned row)
{
    const struct kind *kind = component_kind(a, id);
    if (kind->leads_to && repair_is_address(&kind->parameters[row])) {
        uint32_t i = 0;
        while (kind->leads_to(a, id, i) && kind->leads_to(a, id, i) == kind->leads_to(b, id, i))
            i++;
        return kind->leads_to(a, id, i) == kind->leads_to(b, id, i);
    }
    if (kind->parameters[row].unit == UNIT_TEXT)
        return strcmp(parameter_text(a, id, row), parameter_text(b, id, row)) == 0;
    return parameter_get(a, id, row) == parameter_get(b, id, row);
}

/* Removes the settings that are in place from a command in which each takes `width` words.
 * Returns whether none is left. */
static bool repair_drop_settings(struct repair_check *check, struct command *command,
                                 unsigned first, unsigned width)
{
    const struct kind *kind = component_kind(check->now, check->target);
    bool is_down = kind->process && !component_at(check->now, check->target)->up;
    unsigned count = first;
    for (unsigned i = first; i + width <= command->count; i += width) {
        int row = parameter_of_pair(kind, command_word(command, i));
        if (row >= 0 && !is_down) {
            bool is_set =
                repair_is_same_setting(check->now, check->wanted, check->target, (unsigned)row);
            /* Another value of the right setting is progress, but a wrong address is not. */
            if (is_set || !repair_is_address(&kind->parameters[row]))
                check->started += !repair_is_same_setting(check->now, check->before, check->target,
                                                          (unsigned)row);
            if (is_set)
                continue;
            if (!check->setting)
                check->setting = &kind->parameters[row];
        }
        memmove(&command->words[count], &command->words[i], width * sizeof *command->words);
        count += width;
    }
    command->count = (uint16_t)count;
    return count == first;
}

/* Tries the command in a copy of the session, and compares the settings and the replication. */
static bool repair_has_effect_in_place(struct oncall *oncall, struct repair_check *check,
                                       struct command *command, bool was_applied)
{
    const struct kind *kind = component_kind(check->now, check->target);
    const struct session_options options = {.language = oncall->options.language};
    bool is_set = strcmp(command_word(command, 0), "set") == 0 && command->count > 2;
    bool is_config = text_same_key(command_word(command, 2), "CONFIG") &&
                     text_same_key(command_word(command, 3), "SET");
    bool is_role = kind->copy_of && text_same_key(command_word(command, 2), "REPLICAOF");
    bool is_done = was_applied;
    struct error error;
    if (!is_set && !is_config && !is_role)
        return was_applied;
    struct session *trial = session_copy(oncall->session, 0, &options, &error);
    if (trial && session_command(trial, command, &error)) {
        check->wanted = session_variant(trial, 0)->world;
        if (is_role) {
            uint32_t primary = kind->copy_of(check->now, check->target);
            is_done = primary == kind->copy_of(check->wanted, check->target);
            check->started += is_done && primary != kind->copy_of(check->before, check->target);
        } else {
            is_done = is_set ? repair_drop_settings(check, command, 2, 1)
                             : repair_drop_settings(check, command, 4, 2);
        }
    }
    session_close(trial);
    return is_done;
}

/* Returns whether the command is no longer needed. It may remove settings from the command. */
static bool repair_is_done(struct oncall *oncall, struct repair_check *check,
                           struct command *command, bool was_applied)
{
    const char *verb = command_word(command, 0);
    if (word_listed(verb, "machine add"))
        return component_find(check->now, command_word(command, verb[0] == 'a' ? 2 : 1)) != 0;
    if (!check->target || check->target != rules_find_target(check->before, command))
        return was_applied;
    if (repair_is_stop(command) && !component_at(check->now, check->target)->up)
        verb = "stop";
    if (!word_listed(verb, "start restart stop kill"))
        return repair_has_effect_in_place(oncall, check, command, was_applied);
    const struct component *now = component_at(check->now, check->target);
    const struct component *before = component_at(check->before, check->target);
    bool has_changed = now->life != before->life || now->paused != before->paused;
    bool is_done = word_listed(verb, "stop kill") ? !now->up : now->up && has_changed;
    check->started += is_done;
    /* A process may take a while to stop. */
    return is_done || (was_applied && now->up && !has_changed);
}

/* Returns whether step `later` ends the temporary measure of step `earlier`. */
static bool repair_is_reversal(const struct incident_step *earlier,
                               const struct incident_step *later)
{
    return later->after_ns > earlier->after_ns &&
           strcmp(command_word(&earlier->command, 1), command_word(&later->command, 1)) == 0;
}

void repair_measure(struct oncall *oncall, uint32_t response, struct repair_progress *progress)
{
    const struct incident_mitigation *mitigation = &oncall->incident->mitigations[response];
    const uint64_t applied = oncall->hints.applied[response];
    struct session *start = oncall->change_count ? oncall->start_session : NULL;
    uint64_t due_ns = 0, elapsed_ns = 0, remaining = 0;
    *progress = (struct repair_progress){0};
    struct text commands = TEXT(progress->commands);
    for (uint32_t i = 0; i < mitigation->step_count; i++) {
        struct incident_step step = mitigation->steps[i];
        struct repair_check check = {
            .before = session_variant(start ? start : oncall->session, 0)->world,
            .now = oncall_world(oncall),
            .target = rules_find_target(oncall_world(oncall), &step.command)};
        uint64_t pending_ns = repair_pending_ns(oncall, &step.command);
        bool was_applied = applied >> i & 1, is_done = pending_ns != 0, is_blocked = false;
        for (uint32_t k = 0; k < mitigation->step_count; k++) {
            const struct incident_step *other = &mitigation->steps[k];
            is_done |= was_applied && (applied >> k & 1) && repair_is_reversal(&step, other);
            is_blocked |= (remaining >> k & 1) && repair_is_reversal(other, &step);
        }
        if (!is_done && !is_blocked)
            is_done = repair_is_done(oncall, &check, &step.command, was_applied);
        if (!check.started)
            check.started = is_done && (was_applied || pending_ns);
        progress->started += check.started;
        due_ns = max_u64(due_ns, pending_ns);
        if (is_done)
            continue;
        if (!remaining) {
            progress->setting = check.setting;
            progress->component = check.target;
            progress->has_follow_up =
                step.after_ns || strcmp(command_word(&step.command, 0), "isolate") == 0;
            elapsed_ns = min_u64(step.after_ns, oncall_now(oncall) - oncall->changed_ns);
        }
        remaining |= UINT64_C(1) << i;
        step.after_ns -= elapsed_ns;
        text_add(&commands, "\n  `");
        progress->has_lab_command |= !repair_add_command(oncall, &commands, &step, &due_ns);
        text_add_char(&commands, '`');
    }
}
