/* Connects the engine to the modules of an advanced incident: the pager, the lab commands with
 * their delays, the notes and the predictions. */
#include <string.h>

#include "lab/modes/on_call/rules/drill/state.h"
#include "sim/engine/minmax.h"

#define ALERT_POLL_NS  SECOND_NS
#define WAITING_SPEED  60 /* This is slow enough to see the graphs move. */
#define RESOLVED_SPEED 240

/* --- The clock -------------------------------------------------------------------------------- */

/* A tick ends early when something is due, so that every delay is exact. */
static uint64_t advanced_find_tick_end(const struct drill *drill)
{
    const struct oncall *console = drill->console;
    uint64_t end_ns = drill->line.until_ns;
    if (end_ns <= drill_now(drill))
        end_ns = drill_now(drill) + SHELL_POLL_NS;

    end_ns = min_u64(end_ns, console->polled_ns + ALERT_POLL_NS);
    end_ns = min_u64(end_ns, min_u64(change_next_due_ns(console), hints_next_ns(console)));
    return max_u64(end_ns, drill_now(drill));
}

/* The page ends every fast-forward, and other news ends a `wait`. */
static void advanced_update_stage(struct drill *drill)
{
    struct oncall *console = drill->console;
    const bool is_over = drill_now(drill) >= drill->line.until_ns;
    if (console->stage == ONCALL_RINGING) {
        drill->line.until_ns = drill_now(drill);
    } else if (console->stage == ONCALL_RESOLVED && is_over) {
        oncall_begin_retro(console);
    } else if (console->stage == ONCALL_WAITING && console->should_end_wait) {
        console->stage = ONCALL_WORKING;
        drill->line.until_ns = drill_now(drill);
    } else if (console->stage == ONCALL_WAITING && is_over) {
        console->stage = ONCALL_WORKING;
        transcript_add(console, ONCALL_STATUS,
                       DRILL_TR(drill, "No alert changed while you waited.",
                                "기다리는 동안 알림 상태에 변화가 없었습니다."));
    }
}

bool advanced_advance_world(struct drill *drill)
{
    struct oncall *console = drill->console;
    session_advance(console->session, advanced_find_tick_end(drill), 0);
    if (session_state(console->session) == SESSION_FAILED) {
        console->stage = ONCALL_SCRIPT_FAILED;
        return false;
    }

    change_apply_due(console);
    hints_deliver_due(console);
    if (drill_now(drill) >= console->polled_ns + ALERT_POLL_NS) {
        console->polled_ns = drill_now(drill);
        alerts_poll(console);
        comparison_sample_losses(console);
    }
    advanced_update_stage(drill);
    return true;
}

/* Commands and the time before the page pass as fast as the simulation runs. */
uint64_t advanced_scale_time(const struct drill *drill, uint64_t elapsed_ns)
{
    if (drill->console->stage == ONCALL_WAITING)
        return elapsed_ns * WAITING_SPEED;
    if (drill->console->stage == ONCALL_RESOLVED)
        return elapsed_ns * RESOLVED_SPEED;
    return DRILL_WAIT_MAX_NS;
}

/* --- Commands --------------------------------------------------------------------------------- */

/* Each command of a list gets its own entry, so each change is counted, and each pasted change
 * waits for confirmation. */
bool advanced_intercept_command(struct drill *drill, const char *command)
{
    struct oncall *console = drill->console;
    const bool is_answer = shell_is_asking(drill_shell(drill));
    drill->line.is_next_step = !*command && !is_answer;
    if (drill->line.is_next_step)
        return false;

    const struct drill_builtin *builtin = drill_find_builtin(drill, command);
    transcript_add_command(console, command)->is_builtin = builtin != NULL;
    if (builtin && builtin->needs_confirmation && console->pasted) {
        text_add(&TEXT_CLEARED(console->held_builtin), command);
        prediction_hold_command(console, 0);
        return true;
    }

    const unsigned char first = (unsigned char)command[0];
    const bool is_hangul = first == 0xe3 || (first >= 0xea && first <= 0xed); /* In UTF-8. */
    if (!is_hangul || is_answer || builtin)
        return false;
    drill_refuse(
        drill,
        DRILL_TR(drill,
                 "Korean input is on. Switch to English for commands, or start a note with #.",
                 "한글 입력 상태입니다. 명령은 영문으로 입력하고, 메모는 #으로 시작하세요."));
    return true;
}

/* Removes the rest of a command chain from the transcript entry. Those commands get their own
 * entries, and would otherwise appear twice in the timeline. */
static void advanced_trim_chain(struct oncall *oncall, const char *rest)
{
    char *typed = oncall->transcript[oncall->transcript_count - 1].text;
    size_t bytes = strlen(typed), rest_bytes = strlen(rest);
    if (rest_bytes == 0 || rest_bytes >= bytes || strcmp(typed + bytes - rest_bytes, rest) != 0)
        return;
    for (bytes -= rest_bytes; bytes && typed[bytes - 1] == ' ';)
        bytes--;
    typed[bytes] = 0;
}

/* Keeps the line busy while its command takes time or blocks. */
static void advanced_await_command(struct drill *drill)
{
    struct oncall *console = drill->console;
    struct shell *shell = drill_shell(drill);
    if (drill->checkpoint_count) {
        struct drill_checkpoint *checkpoint = drill->checkpoints[drill->checkpoint_count - 1];
        checkpoint->is_change = console->change_count > checkpoint->console->change_count;
    }
    if (console->prompt_state == ONCALL_PROMPT_PREDICTION)
        return;
    if (console->diagnostic.busy) {
        drill_pass_time(drill, DRILL_PRINTING, console->diagnostic.until_ns - drill_now(drill));
        return;
    }

    /* A change that takes effect later leaves nothing to wait for. */
    const struct transcript_entry *last = transcript_last_command(console);
    if (last->is_change && !last->took_effect)
        shell_cancel_step(shell);
    if (last->is_change && shell->exit_status)
        shell->failed = true;
    if (shell_is_blocked(shell, drill_world(drill)))
        drill_pass_time(drill, DRILL_RUNNING, 0);
}

static void advanced_run_lab_command(struct drill *drill)
{
    struct oncall *console = drill->console;
    struct shell *shell = drill_shell(drill);
    if (drill->line.is_next_step && !shell->saves_output)
        transcript_add_command(console, shell->line);

    const uint32_t typed = console->transcript_count - 1;
    session_pipe(console->session, true);
    commands_run(console, shell->line);
    session_pipe(console->session, false);

    shell->failed = !console->diagnostic.busy && !console->transcript[typed].is_change;
    if (shell->output[0] && !shell->failed)
        transcript_add(console, ONCALL_STATUS, shell->output);
    drill->line.is_rejected |=
        console->transcript[console->transcript_count - 1].kind == ONCALL_REJECTED;
}

void advanced_run_command(struct drill *drill)
{
    struct oncall *console = drill->console;
    const struct shell *shell = drill_shell(drill);
    if (!drill->line.is_next_step)
        advanced_trim_chain(console, shell->rest);

    if (shell->action == SHELL_EXECUTE) {
        advanced_run_lab_command(drill);
    } else if (!drill->line.is_next_step || shell->output[0]) {
        const bool gives_up = shell->unreached && console->options.clock_waits;
        if (shell->unreached)
            inspections_record_failure(console, shell->unreached, shell->unreached_status);
        diagnostic_wait(console, min_u64(shell->delay_ns, gives_up ? GIVE_UP_NS : TIME_NEVER));
    }
    advanced_await_command(drill);
}

void advanced_print_output(struct drill *drill)
{
    diagnostic_end(drill->console);
}

void advanced_request_hint(struct drill *drill)
{
    hints_request(drill->console);
}

/* --- Questions -------------------------------------------------------------------------------- */

/* Returns false if the line is the next command, and can start at once. */
static bool advanced_answer_prediction(struct drill *drill, const char *line)
{
    struct oncall *console = drill->console;
    struct shell *shell = drill_shell(drill);
    const bool is_command = prediction_read_line(console, line);
    if (console->prompt_state == ONCALL_PROMPT_PREDICTION)
        return true;

    char builtin[sizeof console->held_builtin];
    text_add(&TEXT_CLEARED(builtin), console->held_builtin);
    console->held_builtin[0] = 0;
    if (!drill_run_builtin(drill, builtin))
        advanced_await_command(drill);

    /* The new command must wait for the rest of the earlier line. */
    const bool must_wait = is_command && line[0] != '#' && (drill_busy(drill) || shell->rest[0]);
    if (must_wait)
        text_printf(&(struct text){shell->rest, sizeof shell->rest, strlen(shell->rest), false},
                    "; %s", line);
    drill_continue_commands(drill);
    return !is_command || must_wait || notes_take_line(console, line) || drill_busy(drill);
}

bool advanced_take_line(struct drill *drill, const char *line)
{
    struct oncall *console = drill->console;
    if (drill_shell(drill)->reader.is_incomplete)
        return false;

    line += strspn(line, " ");
    drill->line.is_refused = drill->line.is_rejected = false;
    if (notes_take_line(console, line))
        return true;
    if (console->prompt_state == ONCALL_PROMPT_PREDICTION)
        return advanced_answer_prediction(drill, line);

    /* A prediction that was not requested is ignored. */
    const bool is_digit = line[0] >= '0' && line[0] <= '9' && !line[1];
    if (is_digit && console->offers_prediction)
        prediction_accept_offer(console, (uint32_t)(line[0] - '0'));
    return !*line || is_digit;
}

bool drill_dismiss_question(struct drill *drill)
{
    if (drill_is_resuming(drill) || !prediction_dismiss_question(drill->console))
        return false;

    drill_journal_append(drill, DRILL_INPUT_DISMISS, "");
    drill_chat_continue(drill);
    return true;
}

void drill_acknowledge(struct drill *drill)
{
    if (drill_is_resuming(drill) || drill->console->stage != ONCALL_RINGING)
        return;

    drill_journal_append(drill, DRILL_INPUT_ACKNOWLEDGE, "");
    page_acknowledge(drill->console);
    drill_chat_continue(drill);
}

void drill_answer(struct drill *drill, uint32_t question, const char *author, const char *answer)
{
    char record[2 * LINE_MAX_BYTES];
    text_printf(&TEXT(record), "%u\n%s\n%s", question, author, answer);
    drill_journal_append(drill, DRILL_INPUT_ANSWER, record);
    oncall_retro_write_as(drill->console, question, author, answer);
}
