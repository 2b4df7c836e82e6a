/* Runs the lines that are typed in a drill: shell commands, and wait, undo, hint, test and help. */
#include "lab/base/files/alloc.h"
#include "lab/modes/on_call/rules/drill/kinds.h"
#include "lab/modes/on_call/rules/drill/state.h"
#include "lab/modes/on_call/rules/play/program_prompt.h"
#include "lab/session/console.h"
#include "sim/engine/minmax.h"

#define DRILL_OUTPUT_BYTES 262144

void drill_refuse(void *owner, const char *reason)
{
    struct drill *drill = owner;
    transcript_add(drill->console, ONCALL_REJECTED, reason);
    drill->line.is_refused = true;
}

static void drill_pass_time(struct drill *drill, enum drill_activity activity, uint64_t duration_ns)
{
    drill->line.activity = activity;
    drill->line.until_ns = drill_now(drill) + duration_ns;
}

/* --- The drill's own commands ----------------------------------------------------------------- */

static void drill_run_undo(struct drill *drill)
{
    drill_undo_lines(drill, drill_undo_count(drill));
}

static void drill_start_over(struct drill *drill)
{
    drill->console->evidence = (struct evidence){0};
    drill_undo_lines(drill, drill->checkpoint_count);
}

static void drill_run_wait(struct drill *drill)
{
    /* Such a clock may have stopped although the system is still changing. */
    if (drill_get_behavior(drill)->counts_only_changes)
        drill->progress.acted_ns = drill_now(drill);
    drill_pass_time(drill, DRILL_SETTLING, SECOND_NS);
}

static void drill_run_sleep(struct drill *drill, const char *argument)
{
    char duration[NAME_BYTES + 4];
    const char *unit = argument + strspn(argument, "0123456789.");
    uint64_t duration_ns;
    text_printf(&TEXT(duration), "%s%s%s", argument, *unit ? "" : "s",
                strcmp(unit, "m") == 0 ? "in" : "");
    if (value_parse(duration, UNIT_DURATION, NULL, &duration_ns, &(struct error){0}) &&
        duration_ns <= DRILL_WAIT_MAX_NS)
        drill_pass_time(drill, DRILL_SLEEPING, duration_ns);
    else
        drill_refuse(drill, DRILL_TR(drill, "Give at most 600 seconds, as in `wait 10`.",
                                     "`wait 10`처럼 600초 이하의 시간을 지정하세요."));
}

static void drill_run_test(struct drill *drill)
{
    const struct drill_behavior *behavior = drill_get_behavior(drill);
    if (drill_verdict(drill) == DRILL_PASSED ||
        (drill_verdict(drill) == DRILL_FAILED && !behavior->prepare_retest(drill))) {
        drill_refuse(
            drill, DRILL_TR(drill, "The test has already run. Use `undo` to go back to before it.",
                            "이미 테스트했습니다. `undo`로 테스트 전으로 되돌릴 수 있습니다."));
        return;
    }
    if (drill->line.uses_shell) {
        /* The commands before it in the same line are undone separately. */
        drill->line.has_checkpoint = false;
        drill->line.text = "test";
    }
    drill_save_checkpoint(drill, drill_shell(drill));
    struct drill_checkpoint *checkpoint = drill->checkpoints[drill->checkpoint_count - 1];
    checkpoint->is_test = true;
    checkpoint->precedes_test = !drill->is_working || behavior->has_harmless_test;
    drill_pass_time(drill, DRILL_SLEEPING, 0);
    drill_start_event(drill, drill_find_rule(drill, DRILL_TEST, NULL));
}

static void drill_run_help(struct drill *drill);

static const struct drill_builtin {
    struct words name, summary;
    void (*run)(struct drill *drill);
} drill_builtins[] = {
    {{{"hint", "힌트"}},
     {{"gives a hint, and then the next command", "힌트와 다음 명령을 차례로 보여 줍니다"}},
     drill_show_hint},
    {{{"wait", "기다리기"}},
     {{"lets the work in progress finish", "진행 중인 작업이 끝나기를 기다립니다"}},
     drill_run_wait},
    {{{"undo", "되돌리기"}},
     {{"takes back the last command, and `undo all` starts over",
       "마지막 명령을 되돌립니다. `undo all`은 처음으로 돌아갑니다"}},
     drill_run_undo},
    {{{"test", "테스트"}},
     {{"tests your work with a fault", "장애를 일으켜 작업을 검증합니다"}},
     drill_run_test},
    {{{"help", "도움말"}}, {{"lists the commands", "명령 목록을 보여 줍니다"}}, drill_run_help},
    {.run = NULL}};

static void drill_run_help(struct drill *drill)
{
    char help[DRILL_TEXT_BYTES];
    struct text text = TEXT(help);
    for (const struct drill_builtin *row = drill_builtins; row->run; row++)
        text_printf(&text, "`%s`  %s\n", row->name.in[LANGUAGE_EN],
                    row->summary.in[drill->console->options.language]);

    const char *tools = drill_get_behavior(drill)->tools;
    if (!tools)
        tools = drill_kinds_find_main(drill_world(drill))->tools;
    text_add(&text, DRILL_TR(drill, "The shell has ", "셸 명령: "));
    text_add(&text, tools);
    text_add(&text,
             ", nano, vi, systemctl, journalctl, ssh, scp, ls, cat, grep, sed, echo, cp, mv, "
             "rm, chown, ...");
    transcript_add(drill->console, ONCALL_STATUS, help);
}

/* Returns false if the line starts with another command, such as `WAIT 1 100` or `test -f FILE`. */
static bool drill_run_builtin(struct drill *drill, const char *line)
{
    char first[LINE_MAX_BYTES], name[NAME_BYTES] = "", argument[NAME_BYTES] = "";
    const char *rest = line + strcspn(line, ";&|#"), *words = first;
    struct shell *shell = drill_shell(drill);
    text_add_bytes(&TEXT_CLEARED(first), line, (size_t)(rest - line));
    text_list_next(&words, name, sizeof name);
    bool has_argument = text_list_next(&words, argument, sizeof argument);
    if (words[strspn(words, " ")] || ((*rest == '&' || *rest == '|') && rest[1] != *rest))
        return false;
    const struct drill_builtin *row = drill_builtins;
    while (row->run && !text_same_key(name, row->name.in[LANGUAGE_EN]) &&
           strcmp(name, row->name.in[LANGUAGE_KO]) != 0)
        row++;
    if (row->run == drill_run_help && has_argument && shell_in_redis_cli(shell))
        return false;
    bool sleeps = has_argument && (row->run == drill_run_wait || strcmp(name, "sleep") == 0);
    bool is_last = !*rest || *rest == '#';
    if (!is_last && (sleeps || row->run == drill_run_wait))
        drill_save_checkpoint(drill, shell);
    if (sleeps)
        drill_run_sleep(drill, argument);
    else if (row->run == drill_run_undo && strcmp(argument, "all") == 0)
        drill_start_over(drill);
    else if (row->run && (!has_argument || row->run == drill_run_help))
        row->run(drill);
    else
        return false;
    if ((sleeps || row->run == drill_run_wait) && !drill->line.is_refused)
        drill->line.resumed = drill->paused;
    if (!shell_is_asking(shell))
        text_add(&TEXT_CLEARED(shell->rest), is_last ? "" : rest);
    drill->line.is_builtin = true;
    shell->failed = drill->line.is_refused;
    return true;
}

void drill_complete(struct drill *drill, const char *line, language_candidate *candidate,
                    void *user)
{
    const struct language_names names = {.language = drill->console->options.language,
                                         .world = drill_world(drill)};
    shell_complete(drill_shell(drill), &names, line, candidate, user);
    for (const struct drill_builtin *row = drill_builtins; row->run; row++)
        if (strncmp(row->name.in[LANGUAGE_EN], line, strlen(line)) == 0)
            candidate(user, row->name.in[LANGUAGE_EN], row->summary.in[names.language]);
}

/* --- Shell commands --------------------------------------------------------------------------- */

/* A real client would hang on a frozen process, so the console gives up for the learner. */
static bool drill_report_no_response(struct drill *drill)
{
    struct shell *shell = drill_shell(drill);
    struct command command;
    struct reachability reach;
    if (!language_split(&command, shell->line, 0, &(struct error){0}) ||
        strcmp(command_word(&command, 0), "tell") != 0 ||
        !diagnostic_is_unreachable(drill->console, &command, COMMAND_KIND_TELL, &reach) ||
        reach.status != REACHABILITY_NO_RESPONSE)
        return false;
    transcript_add(drill->console, ONCALL_OUTPUT,
                   DRILL_TR(drill, "(no response; interrupted with Ctrl-C)",
                            "(응답이 없어 Ctrl-C로 중단했습니다)"));
    shell_interrupt(shell);
    shell->failed = true;
    return true;
}

static bool drill_is_change(const struct world *world, const struct command *command)
{
    if (strcmp(command_word(command, 0), "tell") == 0)
        return rules_tell_changes(world, command);
    return !word_listed(command_word(command, 0), "show print");
}

/* Records what the shell's lab command has inspected or changed. */
static void drill_observe_command(struct drill *drill)
{
    struct world *world = drill_world(drill);
    struct command command;
    if (drill_shell(drill)->saves_output ||
        !language_split(&command, drill_shell(drill)->line, 0, &(struct error){0}))
        return;

    const bool is_change = drill_is_change(world, &command);
    if (drill_verdict(drill) == DRILL_FAILED)
        drill_get_behavior(drill)->record_correction(drill, drill_shell(drill)->line, is_change);
    if (!is_change) {
        evidence_record(&drill->console->evidence, world, &command);
        return;
    }

    const uint32_t id = component_find(world, command_word(&command, 1));
    /* Saving a file changes nothing until its program reads it. */
    if (id && strcmp(command_word(&command, 2), "edit") != 0)
        evidence_forget_findings(&drill->console->evidence, world,
                                 component_at(world, id)->machine);
    if (drill->checkpoint_count)
        drill->checkpoints[drill->checkpoint_count - 1]->is_change = true;
    drill->line.has_changed = true;
    drill->progress.used_hints |= drill->line.was_hinted;
}

/* Runs the lab command into which the shell has translated a line. */
static void drill_execute(struct drill *drill)
{
    struct oncall *console = drill->console;
    struct shell *shell = drill_shell(drill);
    struct text output = {xcalloc(DRILL_OUTPUT_BYTES, 1), DRILL_OUTPUT_BYTES, 0, false};
    struct error error;
    if (shell->output[0])
        transcript_add(console, ONCALL_OUTPUT, shell->output);
    console->capture = &output;
    bool ok = session_line(console->session, shell->line, &error);
    console->capture = NULL;
    if (ok) {
        drill_observe_command(drill);
        shell_filter(shell, &output);
        shell->failed = shell_has_failed(shell);
        shell_complete_login(shell, &output, console->options.language);
    } else {
        transcript_add_error(console, ONCALL_REJECTED, &error);
        shell->failed = drill->line.is_refused = true;
        shell_cancel_step(shell);
    }
    if (output.used)
        transcript_add(console, ONCALL_OUTPUT, output.at);
    free(output.at);
}

static bool drill_intercept_command(void *owner, const char *command)
{
    struct drill *drill = owner;
    struct shell *shell = drill_shell(drill);
    if (drill_now(drill) > drill->line.started_ns + DRILL_WAIT_MAX_NS) {
        drill_refuse(drill, DRILL_TR(drill, "A line may run for at most 600 seconds.",
                                     "한 줄은 최대 600초까지 실행할 수 있습니다."));
        shell_interrupt(shell);
        return true;
    }
    if ((*command == '#' && !shell_is_asking(shell)) || drill_run_builtin(drill, command))
        return true;

    drill->line.before = *shell;
    drill->line.is_builtin = false;
    drill->line.uses_shell = true;
    return false;
}

static void drill_run_command(void *owner, const char *command)
{
    struct drill *drill = owner;
    struct shell *shell = drill_shell(drill);
    (void)command;
    if (shell->clears_screen) {
        oncall_clear_screen(drill->console);
        return;
    }

    /* An answer is undone together with the command that asked for it. */
    drill->line.has_checkpoint = drill->line.has_checkpoint || shell_is_asking(&drill->line.before);
    drill_save_checkpoint(drill, &drill->line.before);
    if (!drill_get_behavior(drill)->counts_only_changes)
        drill->progress.acted_ns = drill_now(drill);
    if (shell->action == SHELL_PRINT) {
        drill_pass_time(drill, DRILL_PRINTING, min_u64(shell->delay_ns, DRILL_WAIT_MAX_NS));
        return;
    }
    if (!drill_report_no_response(drill))
        drill_execute(drill);
    drill_pass_time(drill, DRILL_RUNNING, 0);
    /* A script could not interrupt the command. */
    if (shell->follows && drill->allows_pauses && !shell->exit_status && !drill->line.is_refused)
        drill_start_following(drill);
}

static bool drill_is_ready(void *owner)
{
    const struct drill_line *line = &((struct drill *)owner)->line;
    return line->activity == DRILL_IDLE && !line->is_refused && !line->is_canceled;
}

static struct console drill_make_console(struct drill *drill)
{
    static const struct console_hooks hooks = {drill_intercept_command, drill_run_command,
                                               drill_refuse, drill_is_ready};
    return (struct console){&hooks, drill, drill_session(drill), drill->console->options.language};
}

void drill_continue_line(struct drill *drill)
{
    struct drill_line *line = &drill->line;
    struct shell *shell = drill_shell(drill);
    if (line->activity == DRILL_IDLE || drill_now(drill) < line->until_ns ||
        (line->activity == DRILL_SETTLING && drill_in_progress(drill)))
        return;
    if (line->activity == DRILL_PRINTING) {
        if (shell->output[0])
            transcript_add(drill->console, ONCALL_OUTPUT, shell->output);
        line->activity = DRILL_RUNNING;
    }
    if (line->activity == DRILL_RUNNING && shell_is_blocked(shell, drill_world(drill)))
        return;
    if (drill_get_behavior(drill)->counts_only_changes && line->activity == DRILL_RUNNING &&
        line->has_changed)
        drill->progress.acted_ns = drill_now(drill);
    line->activity = DRILL_IDLE;
    line->failed = shell->failed;
    const struct console console = drill_make_console(drill);
    console_continue(&console);
    drill_refresh(drill);
}

bool drill_submit_line(struct drill *drill, const char *line)
{
    if (drill_busy(drill))
        return false;
    drill_journal_append_line(drill, line);

    char offer[LINE_MAX_BYTES];
    drill_next_command_add(drill, &TEXT_CLEARED(offer));

    const bool continues = drill_shell(drill)->reader.is_incomplete;
    const uint32_t first_entry =
        continues ? drill->line.first_entry : oncall_entry_count(drill->console);
    if (!continues && !shell_is_asking(drill_shell(drill)))
        line += strspn(line, " \t");
    drill->repeats =
        drill->line.text && strcmp(drill->line.text, line) == 0 ? drill->repeats + 1 : 1;
    transcript_add(drill->console, ONCALL_TYPED, line);
    struct transcript_entry *entry = transcript_last_command(drill->console);
    text_add(&TEXT(entry->host), drill_shell(drill)->host);
    text_add(&TEXT(entry->prompt), shell_prompt(drill_shell(drill)));
    drill->line = (struct drill_line){.text = oncall_entry(drill->console, first_entry).text,
                                      .first_entry = first_entry,
                                      .started_ns = drill_now(drill),
                                      .was_offered = strcmp(line, offer) == 0,
                                      .is_builtin = true};
    drill->line.was_hinted = strcmp(drill->hinted, drill->advice.name) == 0 &&
                             (drill->line.was_offered || shell_is_editing(drill_shell(drill)));
    drill_count_restarts(drill);

    const struct console console = drill_make_console(drill);
    if (strlen(line) >= LINE_MAX_BYTES && !continues)
        drill_refuse(drill, DRILL_TR(drill, "A line may have at most 1,023 bytes.",
                                     "한 줄은 최대 1,023바이트입니다."));
    else
        console_submit_line(&console, line);
    if (drill_busy(drill))
        drill_tick(drill);
    return true;
}

bool drill_was_refused(const struct drill *drill)
{
    return drill->line.is_refused;
}

bool drill_discard_incomplete(struct drill *drill)
{
    const struct console console = drill_make_console(drill);
    if (!console_discard_incomplete(&console))
        return false;

    drill_journal_append(drill, DRILL_INPUT_DISCARD, "");
    return true;
}

void drill_cancel(struct drill *drill)
{
    drill_journal_append(drill, DRILL_INPUT_CANCEL, "");
    shell_discard_input(drill_shell(drill));
    transcript_add(drill->console, ONCALL_OUTPUT, "^C");
    if (!drill_busy(drill) || !drill->line.is_builtin)
        shell_interrupt(drill_shell(drill));
    drill->line.is_canceled = true;
    if (drill->line.activity != DRILL_IDLE) {
        drill_pass_time(drill, DRILL_SLEEPING, 0);
        drill_tick(drill);
    }
}
