/*
 * Validates and applies the player's changes. Most take effect immediately, but a new host, an app
 * release or a power-on is delayed.
 */
#include "lab/course/incident/play/on_call_state.h"

#include <stdio.h>
#include <string.h>

#include "sim/engine/need.h"

/* --- Validation ------------------------------------------------------------------------------- */

/* Tries the command in a copy of the session, with all pending changes applied. A mistyped name
 * is then reported now, rather than after the delay. */
static bool dry_run_change(struct oncall *oncall, const struct command *command,
                           struct error *error)
{
    const struct session_options options = {.language = oncall->options.language};
    struct session *trial = session_copy(oncall->session, 0, &options, error);
    struct error ignored;
    if (!trial)
        return false;
    for (uint32_t i = 0; i < oncall->order_count; i++)
        session_line(trial, oncall->orders[i].line, &ignored);
    bool works = session_command(trial, command, error);
    session_close(trial);
    return works;
}

/* Splits `after D COMMAND` into the command and the delay. Any other command has a delay of 0. */
static bool parse_after_prefix(struct oncall *oncall, const struct command *command,
                               struct command *inner, uint64_t *later_ns)
{
    struct error error;
    enum act act;
    *inner = *command;
    *later_ns = 0;
    if (strcmp(command_word(command, 0), "after") != 0)
        return true;
    if (!need_count(command, 3, COMMAND_WORDS, "after D COMMAND", &error) ||
        !need_value(command, 1, UNIT_DURATION, NULL, later_ns, &error)) {
        call_log_error(oncall, ONCALL_REFUSED, &error);
        return false;
    }
    command_tail(inner, command, 2);
    if (!rules_read(oncall, inner, &act, &error)) {
        call_log_error(oncall, ONCALL_REFUSED, &error);
        return false;
    }
    bool changes =
        act == ACT_CHANGE || (act == ACT_TELL && rules_tell_changes(call_world(oncall), inner));
    if (changes && strcmp(command_word(inner, 0), "after") != 0)
        return true;
    call_log_not_allowed(oncall, command_word(inner, 0));
    return false;
}

/* Returns whether a restore from a dump omits the host. Finding the right dump is the player's
 * job, so the lab does not search all hosts for it. */
static bool is_restore_without_host(const struct command *command)
{
    bool dump = false, where = false;
    for (unsigned i = 2; i < command->count; i++) {
        dump = dump || strcmp(command_word(command, i), "from=dump") == 0;
        where = where || strncmp(command_word(command, i), "on=", 3) == 0;
    }
    return strcmp(command_word(command, 0), "restore") == 0 && dump && !where;
}

/* Rejects changes that an on-call engineer could not make. */
static bool is_allowed(struct oncall *oncall, const struct command *command)
{
    const char *verb = command_word(command, 0);
    if (is_restore_without_host(command)) {
        call_log(oncall, ONCALL_REFUSED,
                 CALL_TR(oncall,
                         "Use on=MACHINE to specify the host that has the dump. `tell MACHINE ls "
                         "-l` lists the files on a host.",
                         "덤프가 있는 호스트를 on=MACHINE으로 지정하세요. 파일 목록은 `tell "
                         "MACHINE ls -l`로 확인합니다."));
        return false;
    }
    if (!rules_preserves_user_traffic(oncall, command)) {
        call_log(
            oncall, ONCALL_REFUSED,
            CALL_TR(oncall,
                    "You cannot change user traffic. Change the components that handle it instead.",
                    "사용자가 보내는 트래픽은 바꿀 수 없습니다. 요청을 처리하는 구성 요소를 "
                    "변경하세요."));
        return false;
    }
    if (strcmp(verb, "heal") == 0 && !isolation_is(oncall, command_word(command, 1))) {
        call_log(oncall, ONCALL_REFUSED,
                 CALL_TR(oncall,
                         "`heal` only reconnects a host that you disconnected with `isolate`.",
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
    const struct world *world = call_world(oncall);
    uint32_t id = component_find(world, command_word(command, 1));
    int via = id ? parameter_find(component_kind(world, id), "via") : -1;
    bool calls = false, asks = via >= 0 && parameter_text(world, id, (unsigned)via)[0];
    for (unsigned i = 2; i < command->count; i++)
        calls = calls || strncmp(command_word(command, i), "calls=", 6) == 0;
    if (strcmp(command_word(command, 0), "set") == 0 && calls && asks)
        call_printf(
            oncall, ONCALL_TOLD,
            CALL_TR(oncall,
                    "The setting was applied, but %s still gets the address from Sentinel (via=).",
                    "설정은 적용했지만 %s 서버는 여전히 Sentinel에서 주소를 조회합니다 (via=)."),
            command_word(command, 1));
}

bool change_now(struct oncall *oncall, const struct command *command)
{
    const char *verb = command_word(command, 0);
    char words[4 * LINE_MAX_BYTES];
    struct text text = TEXT_CLEARED(words);
    struct error error;
    if (strcmp(verb, "isolate") == 0)
        isolation_begin(oncall, command_word(command, 1));
    oncall->capture = &text;
    bool done = session_command(oncall->session, command, &error);
    oncall->capture = NULL;
    if (!done) {
        call_log_error(oncall, ONCALL_REFUSED, &error);
        return false;
    }
    warn_if_via_overrides_calls(oncall, command);
    if (strcmp(verb, "heal") == 0)
        isolation_end(oncall, command_word(command, 1));
    if (text.used)
        call_log(oncall, ONCALL_ANSWER, words);
    return true;
}

static void order(struct oncall *oncall, const struct command *command, uint64_t takes_ns)
{
    char when[32];
    if (oncall->order_count == ORDERS_MAX) {
        call_log(oncall, ONCALL_REFUSED,
                 CALL_TR(oncall, "Eight changes are already in progress. Wait for one to finish.",
                         "이미 변경 8건이 진행 중입니다. 하나가 끝난 뒤에 다시 시도하세요."));
        return;
    }
    struct ordered *ordered = &oncall->orders[oncall->order_count++];
    struct text line = TEXT(ordered->line);
    ordered->due_ns = oncall_now(oncall) + takes_ns;
    text_clear(&line);
    language_join(&line, command);
    clock_add(&TEXT(when), ordered->due_ns, 0);
    call_printf(oncall, ONCALL_TOLD,
                CALL_TR(oncall, "In progress. The change takes effect at %s.",
                        "진행 중입니다. %s에 적용됩니다."),
                when);
}

static enum act act_of(const struct command *command)
{
    return strcmp(command_word(command, 0), "tell") == 0 ? ACT_TELL : ACT_CHANGE;
}

/* Most changes print nothing, and silence would look as if the command had been ignored. */
static void change_at_once(struct oncall *oncall, const struct command *command)
{
    uint32_t said_before = oncall->said_count;
    if (!change_now(oncall, command))
        return;
    if (said_typed(oncall))
        said_typed(oncall)->acts = true;
    if (oncall->said_count == said_before)
        call_log(oncall, ONCALL_TOLD, CALL_TR(oncall, "Done.", "적용했습니다."));
}

void change_begin(struct oncall *oncall, const struct command *command)
{
    struct command inner;
    struct reachability reach;
    uint64_t later_ns;
    if (!parse_after_prefix(oncall, command, &inner, &later_ns))
        return;
    ways_from_repair(oncall);
    oncall->changes++;
    oncall->changed_ns = oncall_now(oncall);
    uint64_t takes_ns =
        later_ns + incident_command_delay(oncall->incident, call_world(oncall), &inner);
    if (takes_ns)
        order(oncall, &inner, takes_ns);
    else if (inquiry_unreached(oncall, &inner, act_of(&inner), &reach))
        inquiry_begin(oncall, &inner, act_of(&inner));
    else
        change_at_once(oncall, &inner);
}

void change_type(struct oncall *oncall, const struct command *command)
{
    struct command inner;
    struct error error;
    struct reachability reach;
    uint64_t later_ns;
    if (!parse_after_prefix(oncall, command, &inner, &later_ns) || !is_allowed(oncall, &inner))
        return;
    if (!inquiry_unreached(oncall, &inner, act_of(&inner), &reach) &&
        !dry_run_change(oncall, &inner, &error)) {
        call_log_error(oncall, ONCALL_REFUSED, &error);
        return;
    }
    oncall->said[oncall->said_count - 1].changes = true; /* Marks the typed line. */
    if (!bet_asks(oncall, command))
        change_begin(oncall, command);
}

/* --- Pending changes -------------------------------------------------------------------------- */

uint64_t change_next(const struct oncall *oncall)
{
    uint64_t next_ns = TIME_NEVER;
    for (uint32_t i = 0; i < oncall->order_count; i++)
        if (oncall->orders[i].due_ns < next_ns)
            next_ns = oncall->orders[i].due_ns;
    for (uint32_t i = 0; i < oncall->wager_count; i++)
        if (!oncall->wagers[i].turn[0] && oncall->wagers[i].due_ns < next_ns)
            next_ns = oncall->wagers[i].due_ns;
    return next_ns;
}

static void apply_pending_change(struct oncall *oncall, uint32_t i)
{
    const struct ordered ordered = oncall->orders[i];
    struct command command;
    struct error error;
    memmove(&oncall->orders[i], &oncall->orders[i + 1],
            (--oncall->order_count - i) * sizeof ordered);
    call_printf(oncall, ONCALL_ARRIVED, CALL_TR(oncall, "Completed: %s", "완료: %s"), ordered.line);
    uint32_t said = oncall->said_count - 1;
    oncall->said[said].bet = ordered.bet;
    if (language_split(&command, ordered.line, 0, &error) && change_now(oncall, &command))
        oncall->said[said].acts = true;
    call_news(oncall);
}

void change_due(struct oncall *oncall)
{
    for (uint32_t i = 0; i < oncall->order_count;)
        if (oncall->orders[i].due_ns <= oncall_now(oncall))
            apply_pending_change(oncall, i);
        else
            i++;
    bet_due(oncall);
}
