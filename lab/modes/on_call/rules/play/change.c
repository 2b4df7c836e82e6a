/*
 * Validates and applies the player's changes. Most take effect immediately, but a new host, an app
 * release or a power-on is delayed.
 */
#include "lab/modes/on_call/rules/play/on_call_state.h"
#include "lab/modes/on_call/rules/play/fixed_costs.h"
#include "lab/modes/on_call/rules/play/verdict.h"

#include <stdio.h>
#include <string.h>

#include "sim/engine/need.h"

/* --- Validation ------------------------------------------------------------------------------- */

/* Splits `after D COMMAND` into the command and the delay. Any other command has a delay of 0. */
static bool parse_after_prefix(struct oncall *oncall, const struct command *command,
                               struct command *inner, uint64_t *delay_ns)
{
    struct error error;
    enum command_kind kind;
    *inner = *command;
    *delay_ns = 0;
    spring_address_translate(oncall_world(oncall), inner);
    if (strcmp(command_word(command, 0), "after") != 0)
        return true;
    if (!need_count(command, 3, COMMAND_WORDS, "after D COMMAND", &error) ||
        !need_value(command, 1, UNIT_DURATION, NULL, delay_ns, &error)) {
        transcript_add_error(oncall, ONCALL_REJECTED, &error);
        return false;
    }
    command_tail(inner, command, 2);
    spring_address_translate(oncall_world(oncall), inner);
    if (!rules_classify(oncall, inner, &kind, &error)) {
        transcript_add_error(oncall, ONCALL_REJECTED, &error);
        return false;
    }
    bool changes = kind == COMMAND_KIND_CHANGE ||
                   (kind == COMMAND_KIND_TELL && rules_tell_changes(oncall_world(oncall), inner));
    if (changes && strcmp(command_word(inner, 0), "after") != 0)
        return true;
    transcript_add_not_allowed(oncall, command_word(inner, 0));
    return false;
}

/* Returns whether a restore from a dump omits the host. Finding the right dump is the player's
 * job, so the lab does not search all hosts for it. */
static bool is_restore_without_host(const struct command *command)
{
    bool from_dump = false, has_host = false;
    for (unsigned i = 2; i < command->count; i++) {
        from_dump = from_dump || strcmp(command_word(command, i), "from=dump") == 0;
        has_host = has_host || strncmp(command_word(command, i), "on=", 3) == 0;
    }
    return strcmp(command_word(command, 0), "restore") == 0 && from_dump && !has_host;
}

/* Rejects changes that an on-call engineer could not make. */
static bool is_allowed(struct oncall *oncall, const struct command *command)
{
    const char *verb = command_word(command, 0);
    if (is_restore_without_host(command)) {
        transcript_add(
            oncall, ONCALL_REJECTED,
            ONCALL_TR(oncall,
                      "Use on=MACHINE to specify the host that has the dump. `tell MACHINE ls "
                      "-l` lists the files on a host.",
                      "덤프가 있는 호스트를 on=MACHINE으로 지정하세요. 파일 목록은 `tell "
                      "MACHINE ls -l`로 확인합니다."));
        return false;
    }
    if (!rules_preserves_user_traffic(oncall, command)) {
        transcript_add(
            oncall, ONCALL_REJECTED,
            ONCALL_TR(
                oncall,
                "You cannot change user traffic. Change the components that handle it instead.",
                "사용자가 보내는 트래픽은 바꿀 수 없습니다. 요청을 처리하는 구성 요소를 "
                "변경하세요."));
        return false;
    }
    if (strcmp(verb, "heal") == 0 && !isolation_is_active(oncall, command_word(command, 1))) {
        transcript_add(
            oncall, ONCALL_REJECTED,
            ONCALL_TR(oncall, "`heal` only reconnects a host that you disconnected with `isolate`.",
                      "`heal`로는 `isolate`로 직접 격리한 호스트만 다시 연결할 수 있습니다."));
        return false;
    }
    return true;
}

/* --- Applying changes ------------------------------------------------------------------------- */

/* Warns that `set api-1 calls=redis-2` has no effect while the component gets its address from
 * the Sentinels in `via=`. */
static void warn_if_via_overrides_calls(struct oncall *oncall, const struct command *command)
{
    const struct world *world = oncall_world(oncall);
    uint32_t id = component_find(world, command_word(command, 1));
    int via = id ? parameter_find(component_kind(world, id), "via") : -1;
    bool sets_calls = false,
         uses_sentinels = via >= 0 && parameter_text(world, id, (unsigned)via)[0];
    for (unsigned i = 2; i < command->count; i++)
        sets_calls = sets_calls || strncmp(command_word(command, i), "calls=", 6) == 0;
    if (strcmp(command_word(command, 0), "set") == 0 && sets_calls && uses_sentinels)
        transcript_printf(
            oncall, ONCALL_STATUS,
            ONCALL_TR(
                oncall,
                "The setting was applied, but %s still gets the address from Sentinel (via=).",
                "설정은 적용했지만 %s 서버는 여전히 Sentinel에서 주소를 조회합니다 (via=)."),
            command_word(command, 1));
}

bool change_apply(struct oncall *oncall, const struct command *command)
{
    const char *verb = command_word(command, 0);
    char output[4 * LINE_MAX_BYTES];
    struct text text = TEXT_CLEARED(output);
    struct error error;
    if (strcmp(verb, "isolate") == 0)
        isolation_begin(oncall, command_word(command, 1));
    oncall->capture = &text;
    bool done = comparison_run_change(oncall, command, &error);
    oncall->capture = NULL;
    if (!done) {
        transcript_add_error(oncall, ONCALL_REJECTED, &error);
        return false;
    }
    repair_record_change(oncall, command);
    inspections_record_command(oncall, command);
    warn_if_via_overrides_calls(oncall, command);
    if (strcmp(verb, "heal") == 0)
        isolation_end(oncall, command_word(command, 1));
    if (text.used)
        transcript_add(oncall, ONCALL_OUTPUT, output);
    return true;
}

static void schedule_change(struct oncall *oncall, const struct command *command,
                            uint64_t total_delay_ns)
{
    char when[32];
    if (oncall->pending_count == PENDING_CHANGES_MAX) {
        transcript_add(
            oncall, ONCALL_REJECTED,
            ONCALL_TR(oncall, "Eight changes are already in progress. Wait for one to finish.",
                      "이미 변경 8건이 진행 중입니다. 하나가 끝난 뒤에 다시 시도하세요."));
        return;
    }
    struct pending_change *pending = &oncall->pending_changes[oncall->pending_count++];
    struct text line = TEXT(pending->line);
    pending->due_ns = oncall_now(oncall) + total_delay_ns;
    text_clear(&line);
    language_join(&line, command);
    clock_add(&TEXT(when), pending->due_ns, 0);
    transcript_printf(oncall, ONCALL_STATUS,
                      ONCALL_TR(oncall, "In progress. The change takes effect at %s.",
                                "진행 중입니다. %s에 적용됩니다."),
                      when);
    if (oncall->options.clock_waits && total_delay_ns > SHORT_WAIT_NS)
        transcript_printf(oncall, ONCALL_STATUS,
                          ONCALL_TR(oncall, "`wait %us` skips to that time.",
                                    "`wait %us` 명령으로 그때까지 건너뛸 수 있습니다."),
                          (unsigned)((total_delay_ns + SECOND_NS - 1) / SECOND_NS));
}

static enum command_kind command_kind_of(const struct command *command)
{
    return strcmp(command_word(command, 0), "tell") == 0 ? COMMAND_KIND_TELL : COMMAND_KIND_CHANGE;
}

/* Most changes print nothing, and silence would look as if the command had been ignored. */
static void apply_change_and_confirm(struct oncall *oncall, const struct command *command)
{
    uint32_t entries_before = oncall->transcript_count;
    if (!change_apply(oncall, command))
        return;
    if (transcript_last_command(oncall))
        transcript_last_command(oncall)->took_effect = true;
    if (oncall->transcript_count == entries_before)
        transcript_add(oncall, ONCALL_STATUS, ONCALL_TR(oncall, "Done.", "적용했습니다."));
}

void change_begin(struct oncall *oncall, const struct command *command)
{
    struct command inner;
    struct reachability reach;
    uint64_t delay_ns;
    if (!parse_after_prefix(oncall, command, &inner, &delay_ns))
        return;
    comparison_start_at_change(oncall);
    oncall->change_count++;
    oncall->changed_ns = oncall_now(oncall);
    uint64_t total_delay_ns =
        delay_ns + incident_command_delay(oncall->incident, oncall_world(oncall), &inner);
    if (total_delay_ns)
        schedule_change(oncall, &inner, total_delay_ns);
    else if (diagnostic_is_unreachable(oncall, &inner, command_kind_of(&inner), &reach))
        diagnostic_begin(oncall, &inner, command_kind_of(&inner));
    else
        apply_change_and_confirm(oncall, &inner);
}

/* A stopped process accepts the settings that a running one refuses. */
static void change_reject(struct oncall *oncall, const struct command *command,
                          const struct error *error)
{
    const struct world *world = oncall_world(oncall);
    uint32_t id = rules_find_target(world, command);
    if (error->id != ERROR_NOT_WHILE_RUNNING || !id ||
        component_kind(world, id)->role != ROLE_SERVICE) {
        transcript_add_error(oncall, ONCALL_REJECTED, error);
        return;
    }
    transcript_printf(oncall, ONCALL_REJECTED,
                      ONCALL_TR(oncall,
                                "`%s` is read only at startup. Run `stop %s`, set it once the "
                                "process has exited, and run `start %s`.",
                                "`%s` 설정은 시작할 때만 읽습니다. `stop %s` 명령으로 종료한 뒤에 "
                                "설정을 바꾸고 `start %s` 명령을 실행하세요."),
                      error->arguments[0], component_at(world, id)->name,
                      component_at(world, id)->name);
}

/* Tries the command in a copy of the session, with all pending changes applied. A mistyped name
 * is then reported now, rather than after the delay. */
static bool dry_run_change(struct oncall *oncall, const struct command *command, uint64_t delay_ns,
                           struct text *inherited)
{
    const struct session_options options = {.language = oncall->options.language};
    struct error error;
    struct reachability reach;
    struct session *trial = session_copy(oncall->session, 0, &options, &error);
    for (uint32_t i = 0; trial && i < oncall->pending_count; i++)
        session_line(trial, oncall->pending_changes[i].line, &error);
    /* A process that is still shutting down may have exited when a later `start` runs. An
     * unreachable host reports no error, but it may be back when the change is applied. */
    bool is_valid =
        trial &&
        (session_command(trial, command, &error) || (delay_ns && error.id == ERROR_IS_UP) ||
         diagnostic_is_unreachable(oncall, command, command_kind_of(command), &reach));
    if (is_valid)
        is_valid = fixed_costs_check(oncall, command, session_variant(trial, 0)->world, inherited);
    else
        change_reject(oncall, command, &error);
    session_close(trial);
    return is_valid;
}

void change_submit(struct oncall *oncall, const struct command *command)
{
    char line[2 * COMMAND_BYTES];
    struct text text = TEXT_CLEARED(line);
    struct command inner, completed;
    struct error error;
    uint64_t delay_ns;
    if (!parse_after_prefix(oncall, command, &inner, &delay_ns) || !is_allowed(oncall, &inner))
        return;
    language_join(&text, command);
    size_t typed_bytes = text.used;
    if (!dry_run_change(oncall, &inner, delay_ns, &text))
        return;
    if (text.used > typed_bytes) {
        if (!language_split(&completed, line, 0, &error)) {
            transcript_add_error(oncall, ONCALL_REJECTED, &error);
            return;
        }
        command = &completed;
    }
    oncall->transcript[oncall->transcript_count - 1].is_change = true; /* Marks the typed line. */
    if (!prediction_request(oncall, command))
        change_begin(oncall, command);
}

/* --- Pending changes -------------------------------------------------------------------------- */

uint64_t change_next_due_ns(const struct oncall *oncall)
{
    uint64_t next_ns = TIME_NEVER;
    for (uint32_t i = 0; i < oncall->pending_count; i++)
        if (oncall->pending_changes[i].due_ns < next_ns)
            next_ns = oncall->pending_changes[i].due_ns;
    for (uint32_t i = 0; i < oncall->graph_check_count; i++)
        if (!oncall->graph_checks[i].change[0] && oncall->graph_checks[i].due_ns < next_ns)
            next_ns = oncall->graph_checks[i].due_ns;
    return next_ns;
}

static void apply_pending_change(struct oncall *oncall, uint32_t i)
{
    const struct pending_change pending = oncall->pending_changes[i];
    struct command command;
    struct error error;
    memmove(&oncall->pending_changes[i], &oncall->pending_changes[i + 1],
            (--oncall->pending_count - i) * sizeof pending);
    transcript_printf(oncall, ONCALL_COMPLETED, ONCALL_TR(oncall, "Completed: %s", "완료: %s"),
                      pending.line);
    uint32_t entry_index = oncall->transcript_count - 1;
    oncall->transcript[entry_index].predicted_graph = pending.predicted_graph;
    if (language_split(&command, pending.line, 0, &error) && change_apply(oncall, &command))
        oncall->transcript[entry_index].took_effect = true;
    oncall->should_end_wait = true;
}

void change_apply_due(struct oncall *oncall)
{
    for (uint32_t i = 0; i < oncall->pending_count;)
        if (oncall->pending_changes[i].due_ns <= oncall_now(oncall))
            apply_pending_change(oncall, i);
        else
            i++;
    prediction_evaluate_due(oncall);
}
