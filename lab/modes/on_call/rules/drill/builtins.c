/* The engine's own commands: hint, wait, undo, test and help, and page, resolve and escalate. */
#include <string.h>

#include "lab/modes/on_call/rules/drill/kinds.h"
#include "lab/modes/on_call/rules/drill/state.h"
#include "sim/engine/minmax.h"

/* --- In every drill --------------------------------------------------------------------------- */

static void drill_run_hint(struct drill *drill, const char *)
{
    drill_get_behavior(drill)->show_hint(drill);
}

static void drill_run_undo(struct drill *drill, const char *argument)
{
    if (!*argument) {
        drill_undo_lines(drill, drill_undo_count(drill));
        return;
    }
    drill->console->evidence = (struct evidence){0};
    drill_undo_lines(drill, drill->checkpoint_count);
}

/* Accepts "90" and "2m", as `sleep` does. */
static void drill_run_sleep(struct drill *drill, const char *argument)
{
    char duration[LINE_MAX_BYTES], reason[DRILL_TEXT_BYTES];
    const char *unit = argument + strspn(argument, "0123456789.");
    const uint64_t max_ns = drill_get_behavior(drill)->line_max_ns;
    uint64_t duration_ns;
    text_printf(&TEXT(duration), "%s%s%s", argument, *unit ? "" : "s",
                strcmp(unit, "m") == 0 ? "in" : "");
    if (value_parse(duration, UNIT_DURATION, NULL, &duration_ns, &(struct error){0}) &&
        duration_ns <= max_ns) {
        drill_pass_time(drill, DRILL_SLEEPING, duration_ns);
        return;
    }

    text_printf(&TEXT(reason),
                DRILL_TR(drill, "Give at most %s seconds, as in `wait 10`.",
                         "`wait 10`처럼 %s초 이하의 시간을 지정하세요."),
                GROUPED(max_ns / SECOND_NS));
    drill_refuse(drill, reason);
}

/* --- With the rules of world.lab -------------------------------------------------------------- */

static void drill_run_wait(struct drill *drill, const char *argument)
{
    if (*argument) {
        drill_run_sleep(drill, argument);
        return;
    }

    /* Such a clock may have stopped although the system is still changing. */
    if (drill_get_behavior(drill)->counts_only_changes)
        drill->progress.acted_ns = drill_now(drill);
    drill_pass_time(drill, DRILL_SETTLING, SECOND_NS);
}

static void drill_run_test(struct drill *drill, const char *)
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

static void drill_run_help(struct drill *drill, const char *)
{
    char help[DRILL_TEXT_BYTES];
    struct text text = TEXT(help);
    for (const struct drill_builtin *row = drill_builtins; row->run; row++)
        if (row->summary.in[LANGUAGE_EN])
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

const struct drill_builtin drill_builtins[] = {
    {{{"hint", "힌트"}},
     {{"gives a hint, and then the next command", "힌트와 다음 명령을 차례로 보여 줍니다"}},
     .run = drill_run_hint},
    {{{"wait", "기다리기"}},
     {{"lets the work in progress finish", "진행 중인 작업이 끝나기를 기다립니다"}},
     drill_run_wait,
     DRILL_ARGUMENT_OPTIONAL,
     .waits = true},
    {{{"sleep", "sleep"}}, .run = drill_run_sleep, DRILL_ARGUMENT_REQUIRED, .waits = true},
    {{{"undo", "되돌리기"}},
     {{"takes back the last command, and `undo all` starts over",
       "마지막 명령을 되돌립니다. `undo all`은 처음으로 돌아갑니다"}},
     drill_run_undo,
     .argument = DRILL_ARGUMENT_ALL},
    {{{"test", "테스트"}},
     {{"tests your work with a fault", "장애를 일으켜 작업을 검증합니다"}},
     .run = drill_run_test},
    {{{"help", "도움말"}},
     {{"lists the commands", "명령 목록을 보여 줍니다"}},
     drill_run_help,
     .argument = DRILL_ARGUMENT_TOPIC},
    {.run = NULL}};

/* --- With a pager ----------------------------------------------------------------------------- */

static void advanced_run_wait(struct drill *drill, const char *argument)
{
    struct oncall *console = drill->console;
    /* `undo all` needs a checkpoint at the page. */
    if (!drill_can_undo(drill))
        drill_save_checkpoint(drill, drill_shell(drill));

    if (*argument)
        drill_run_sleep(drill, argument);
    else if (console->options.clock_waits)
        drill_pass_time(drill, DRILL_SLEEPING, SHORT_WAIT_NS);
    else
        drill_pass_time(drill, DRILL_SLEEPING, DEFAULT_WAIT_NS);

    console->should_end_wait = false;
    if (!drill->line.is_refused)
        console->stage = ONCALL_WAITING;
}

static void advanced_run_resolve(struct drill *drill, const char *)
{
    struct oncall *console = drill->console;
    if (!oncall_alerts_cleared(console)) {
        drill_refuse(
            drill,
            DRILL_TR(drill,
                     "An alert is still active. Use `wait` to wait for it to clear, or "
                     "`escalate` to hand the incident over.",
                     "알림이 아직 해제되지 않았습니다. `wait`로 기다리거나 `escalate`로 장애 "
                     "대응을 인계하세요."));
        return;
    }

    const struct incident *incident = console->incident;
    const uint64_t end_ns = console->paged_ns + incident->investigation_ns + incident->length_ns;
    drill_pass_time(drill, DRILL_SLEEPING, AFTER_RESOLVE_NS);
    drill->line.until_ns = max_u64(drill->line.until_ns, end_ns);
    console->ended_ns = drill_now(drill);
    console->stage = ONCALL_RESOLVED;
    transcript_add(console, ONCALL_STATUS,
                   DRILL_TR(drill, "Marked as resolved. You will be paged again if an alert fires.",
                            "해결로 처리했습니다. 문제가 다시 발생하면 온콜 알림을 받습니다."));
}

static void advanced_run_escalate(struct drill *drill, const char *)
{
    transcript_add(drill->console, ONCALL_STATUS,
                   DRILL_TR(drill, "Escalated to the next on-call engineer.",
                            "다음 온콜 담당자에게 에스컬레이션했습니다."));
    drill->console->escalated = true;
    oncall_begin_retro(drill->console);
}

static void advanced_run_page(struct drill *drill, const char *)
{
    char page[8 * DRILL_TEXT_BYTES];
    page_append_text(drill->console, &TEXT_CLEARED(page));
    transcript_add(drill->console, ONCALL_OUTPUT, page);
}

static void advanced_run_help(struct drill *drill, const char *topic)
{
    const struct drill_builtin *row = drill_find_builtin(drill, topic);
    if (row)
        transcript_printf(drill->console, ONCALL_STATUS, "`%s`: %s", topic,
                          row->summary.in[drill->console->options.language]);
    else
        commands_show_help(drill->console, topic);
}

const struct drill_builtin advanced_builtins[] = {
    {{{"page", "호출"}},
     {{"the alerts and the service overview", "알림과 서비스 개요"}},
     .run = advanced_run_page},
    {{{"wait", "기다리기"}},
     {{"fast-forward until something happens", "변화가 생길 때까지 빨리 감기"}},
     advanced_run_wait,
     DRILL_ARGUMENT_OPTIONAL,
     .waits = true,
     .needs_confirmation = true},
    {{{"hint", "힌트"}}, {{"ask a colleague", "동료에게 질문"}}, .run = drill_run_hint},
    {{{"undo", "되돌리기"}},
     {{"take back the last change", "마지막 변경 되돌리기"}},
     drill_run_undo,
     DRILL_ARGUMENT_ALL,
     .needs_confirmation = true},
    {{{"resolve", "해결"}},
     {{"when fixed", "복구 선언"}},
     advanced_run_resolve,
     .needs_confirmation = true},
    {{{"test", "테스트"}},
     {{"the same as resolve", "resolve와 동일"}},
     advanced_run_resolve,
     .needs_confirmation = true},
    {{{"escalate", "에스컬레이션"}},
     {{"to the owner", "에스컬레이션"}},
     advanced_run_escalate,
     .needs_confirmation = true},
    {{{"help", "도움말"}},
     {{"list all commands", "전체 명령 보기"}},
     advanced_run_help,
     .argument = DRILL_ARGUMENT_TOPIC},
    {.run = NULL}};

/* --- Finding and running ---------------------------------------------------------------------- */

static bool drill_builtin_accepts(const struct drill *drill, const struct drill_builtin *row,
                                  const char *argument)
{
    switch (row->argument) {
    case DRILL_ARGUMENT_NONE:
        return !*argument;
    case DRILL_ARGUMENT_ALL:
        return !*argument || strcmp(argument, "all") == 0;
    case DRILL_ARGUMENT_OPTIONAL:
        return !strchr(argument, ' ');
    case DRILL_ARGUMENT_REQUIRED:
        return *argument && !strchr(argument, ' ');
    case DRILL_ARGUMENT_TOPIC:
        return !*argument || !shell_in_redis_cli(drill_shell(drill));
    }
    return false;
}

struct drill_builtin_call {
    const struct drill_builtin *row; /* NULL if the line starts with another command. */
    char argument[LINE_MAX_BYTES];
    const char *rest; /* The later commands of the line, with their operator. */
};

static struct drill_builtin_call drill_parse_builtin(const struct drill *drill, const char *line)
{
    struct drill_builtin_call call = {.rest = line + strcspn(line, ";&|#")};
    if ((*call.rest == '&' || *call.rest == '|') && call.rest[1] != *call.rest)
        return call;

    char first[LINE_MAX_BYTES], name[NAME_BYTES] = "", word[LINE_MAX_BYTES];
    const char *words = first;
    struct text argument = TEXT(call.argument);
    text_add_bytes(&TEXT_CLEARED(first), line, (size_t)(call.rest - line));
    text_list_next(&words, name, sizeof name);
    while (text_list_next(&words, word, sizeof word))
        text_printf(&argument, "%s%s", argument.used ? " " : "", word);

    const struct drill_builtin *row = drill_get_behavior(drill)->builtins;
    while (row->run && !text_same_key(name, row->name.in[LANGUAGE_EN]) &&
           strcmp(name, row->name.in[LANGUAGE_KO]) != 0)
        row++;
    if (row->run && drill_builtin_accepts(drill, row, call.argument))
        call.row = row;
    if (*call.rest == '#')
        call.rest = "";
    return call;
}

const struct drill_builtin *drill_find_builtin(const struct drill *drill, const char *line)
{
    return drill_parse_builtin(drill, line).row;
}

bool drill_run_builtin(struct drill *drill, const char *line)
{
    struct shell *shell = drill_shell(drill);
    const struct drill_builtin_call call = drill_parse_builtin(drill, line);
    if (!call.row)
        return false;

    if (*call.rest && call.row->waits)
        drill_save_checkpoint(drill, shell);
    call.row->run(drill, call.argument);
    if (call.row->waits && !drill->line.is_refused)
        drill->line.resumed = drill->paused;

    if (!shell_is_asking(shell))
        text_add(&TEXT_CLEARED(shell->rest), call.rest);
    drill->line.is_builtin = true;
    shell->failed = drill->line.is_refused;
    return true;
}

void drill_complete(struct drill *drill, const char *line, language_candidate *candidate,
                    void *user)
{
    struct oncall *console = drill->console;
    const struct drill_behavior *behavior = drill_get_behavior(drill);
    const struct language_names names = {.language = console->options.language,
                                         .world = drill_world(drill)};
    if (console->stage != ONCALL_WORKING || console->prompt_state != ONCALL_PROMPT_COMMAND)
        return;

    const bool is_for_shell = shell_complete(drill_shell(drill), &names, line, candidate, user);
    for (const struct drill_builtin *row = behavior->builtins; row->run; row++)
        if (row->summary.in[LANGUAGE_EN] &&
            strncmp(row->name.in[LANGUAGE_EN], line, strlen(line)) == 0)
            candidate(user, row->name.in[LANGUAGE_EN], row->summary.in[names.language]);
    if (behavior->has_pager && !is_for_shell)
        commands_complete(console, line, candidate, user);
}
