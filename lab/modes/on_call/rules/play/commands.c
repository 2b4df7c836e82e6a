/* The lab commands that an advanced incident allows: their help, their completion and their start.
 */
#include "lab/modes/on_call/rules/play/on_call_state.h"

#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/session/language/help.h"
#include "lab/session/language/pasted.h"
#include "lab/session/shell.h"

#define HELP_BYTES 65536

const struct words oncall_purposes[ONCALL_PURPOSES] = {
    {{"As on a real server", "실제 서버와 같은 명령"}},
    {{"Lab commands that inspect", "조회용 자체 명령"}},
    {{"Lab commands that change", "변경용 자체 명령"}},
    {{"Get help or finish", "도움 요청과 종료"}}};

const struct oncall_command oncall_commands[] = {
    {ONCALL_SHELL, "ssh", "NAME [COMMAND]",
     .summary = {{"log in to a component's host", "구성 요소의 호스트에 접속"}}},
    {ONCALL_SHELL, "journalctl", "-n 20",
     .summary = {{"the logs of this host", "이 호스트의 로그"}}},
    {ONCALL_SHELL, "top", "",
     .summary = {{"CPU and memory; also free, df, ss, ps",
                  "CPU와 메모리 (free, df, ss, ps도 가능)"}}},
    {ONCALL_SHELL, "curl", "NAME",
     .summary = {{"an HTTP request; also ping, nc", "HTTP 요청 (ping, nc도 가능)"}}, KIND_SERVER},
    {ONCALL_SHELL, "redis-cli", "-h NAME INFO", .summary = {{"a Redis command", "Redis 명령 실행"}},
     KIND_STORE},
    {ONCALL_SHELL, "psql", "-h NAME -c SQL", .summary = {{"an SQL statement", "SQL 실행"}},
     KIND_POSTGRES},
    {ONCALL_SHELL, "systemctl", "VERB NAME",
     .summary = {{"status, start, stop or restart", "status, start, stop, restart"}}},
    {ONCALL_INSPECT, "show", "NAME", .summary = {{"settings, log", "설정과 로그"}}},
    {ONCALL_INSPECT, "logs", "NAME", .summary = {{"full log", "전체 로그"}}},
    {ONCALL_INSPECT, "print", "NAME[.METRIC]", .summary = {{"metrics", "지표"}}},
    {ONCALL_INSPECT, "tell", "NAME COMMAND", .summary = {{"admin command", "관리 명령 실행"}}},
    {ONCALL_CHANGE, "set", "NAME KEY=VALUE", .summary = {{"parameters", "설정 변경"}}},
    {ONCALL_CHANGE, "restart", "NAME", .summary = {{"a process", "재시작"}}},
    {ONCALL_CHANGE, "stop", "NAME", .summary = {{"a process", "중지"}}},
    {ONCALL_CHANGE, "isolate", "HOST", .summary = {{"a host", "호스트 격리"}}},
    {ONCALL_MANAGE, "hint", "", .summary = {{"ask a colleague", "동료에게 질문"}}},
    {ONCALL_MANAGE, "help", "", .summary = {{"list all commands", "전체 명령 보기"}}},
    {ONCALL_MANAGE, "resolve", "", .summary = {{"when fixed", "복구 선언"}}},
    {ONCALL_MANAGE, "escalate", "", .summary = {{"to the owner", "에스컬레이션"}}},
    {ONCALL_INSPECT, "page", "",
     .summary = {{"the alerts and the service overview", "알림과 서비스 개요"}}},
    {ONCALL_CHANGE, "start", "NAME", .summary = {{"a stopped process", "중지된 프로세스 시작"}}},
    {ONCALL_MANAGE, "wait", "",
     .summary = {{"fast-forward until something happens", "변화가 생길 때까지 빨리 감기"}}},
    {ONCALL_MANAGE, "undo", "", .summary = {{"take back the last change", "마지막 변경 되돌리기"}}},
    {0}};

bool oncall_lists_command(const struct oncall *oncall, const struct oncall_command *command)
{
    return !command->kind || component_next(oncall_world(oncall), 0, command->kind) != 0;
}

static void commands_show_list(struct oncall *oncall)
{
    char help[4096];
    struct text text = TEXT(help);
    for (unsigned purpose = 0; purpose < ONCALL_PURPOSES; purpose++) {
        text_printf(&text, "%s\n", oncall_purposes[purpose].in[oncall->options.language]);
        for (const struct oncall_command *command = oncall_commands; command->name; command++)
            if (command->purpose == purpose && oncall_lists_command(oncall, command))
                text_printf(&text, "  %-10s %-15s %s\n", command->name, command->arguments,
                            command->summary.in[oncall->options.language]);
    }
    text_add(
        &text,
        ONCALL_TR(oncall,
                  "A line that starts with # is a note. `print` also accepts an alert or a PromQL "
                  "expression.\n",
                  "#으로 시작하는 줄은 메모입니다. `print`에는 알림 이름이나 PromQL 식도 쓸 수 "
                  "있습니다.\n"));
    if (rules_has_routes(oncall))
        text_printf(&text,
                    "%s: show ROUTE, edit ROUTE move LINE before|after LINE, edit ROUTE replace "
                    "LINE \"TEXT\", edit ROUTE remove LINE\n",
                    ONCALL_TR(oncall, "For code", "코드"));
    if (rules_has_database(oncall))
        text_printf(&text,
                    "%s: tell NAME SQL, promote NAME, dump NAME, restore NAME from=dump on=MACHINE",
                    ONCALL_TR(oncall, "For databases", "데이터베이스"));
    transcript_add(oncall, ONCALL_OUTPUT, help);
}

/* Explains a setting for the kinds that this service has. Returns false if none of them has it. */
static bool commands_show_setting_help(struct oncall *oncall, const char *topic)
{
    char help[8192];
    struct text text = TEXT(help);
    for (enum kind_id kind = 1; kind < KIND_COUNT; kind++) {
        int index = parameter_find(catalog[kind], topic);
        if (index < 0 || !component_next(oncall_world(oncall), 0, kind))
            continue;
        const struct parameter *row = &catalog[kind]->parameters[index];
        text_printf(&text, "%s: %s=%s  ", catalog[kind]->name, row->name,
                    row->initial ? row->initial : "");
        help_values_add(&text, row, oncall->options.language);
        text_printf(&text, "\n  %s\n", ONCALL_TR(oncall, row->en, row->ko));
    }
    if (text.used)
        transcript_add(oncall, ONCALL_OUTPUT, help);
    return text.used != 0;
}

/* The full page of a kind has hundreds of lines, which nobody can read during an incident. */
static bool commands_show_kind_help(struct oncall *oncall, const char *topic)
{
    char help[8192];
    struct text text = TEXT(help);
    uint32_t id = component_find(oncall_world(oncall), topic);
    const struct kind *kind = id ? component_kind(oncall_world(oncall), id) : NULL;
    for (unsigned i = 1; !kind && i < KIND_COUNT; i++)
        if (kind_is_called(catalog[i], topic))
            kind = catalog[i];
    if (!kind || verb_find(topic))
        return false;
    /* A word such as `queue` names both a setting and a kind. */
    if (!id && commands_show_setting_help(oncall, topic))
        return true;
    text_printf(&text, "%s: %s\n%s", kind->name, ONCALL_TR(oncall, kind->en, kind->ko),
                ONCALL_TR(oncall,
                          "`help SETTING` explains a setting, `print NAME` lists the metrics, and "
                          "`tell NAME` lists the admin commands.\nSettings:",
                          "설정의 설명은 `help SETTING`, 지표는 `print NAME`, 관리 명령은 `tell "
                          "NAME`으로 확인합니다.\n설정:"));
    for (unsigned i = 0; i < kind->parameter_count; i++)
        text_printf(&text, " %s", kind->parameters[i].name);
    transcript_add(oncall, ONCALL_OUTPUT, help);
    return true;
}

void commands_show_help(struct oncall *oncall, const char *topic)
{
    if (!*topic) {
        commands_show_list(oncall);
        return;
    }
    if (commands_show_kind_help(oncall, topic))
        return;

    struct text text = {xcalloc(HELP_BYTES, 1), HELP_BYTES, 0, false};
    struct error error;
    if (help_add(&text, topic, oncall->options.language, &error))
        page_show_command_help(oncall, &text, topic);
    else
        transcript_add_error(oncall, ONCALL_REJECTED, &error);
    free(text.at);
}

/* --- Running ---------------------------------------------------------------------------------- */

/* Converts single quotes to double quotes in a `tell` command, because redis-cli accepts both. */
static void convert_single_quotes(char *line)
{
    if (strncmp(line, "tell ", 5) != 0 || strchr(line, '"'))
        return;
    for (char *c = line; (c = strchr(c, '\'')) != NULL;)
        *c = '"';
}

/* Lists the component's admin commands, for `tell NAME` without arguments. */
static void show_admin_commands(struct oncall *oncall, uint32_t id)
{
    char buffer[2048];
    struct text text = TEXT_CLEARED(buffer);
    if (id)
        help_tells_add(&text, component_kind(oncall_world(oncall), id));
    transcript_add(
        oncall, ONCALL_OUTPUT,
        text.used
            ? buffer
            : ONCALL_TR(
                  oncall,
                  "This component has no admin tool. `show NAME` prints its settings and log.",
                  "이 구성 요소에는 관리 도구가 없습니다. 설정과 로그는 `show NAME`으로 "
                  "확인하세요."));
}

static bool has_admin_tool(const struct world *world, uint32_t component)
{
    return component_kind(world, component)->tell || component_kind(world, component)->tells;
}

void commands_run(struct oncall *oncall, const char *line)
{
    struct command command;
    struct error error;
    enum command_kind kind;
    char buffer[COMMAND_BYTES];
    snprintf(buffer, sizeof buffer, "%s", line);
    if (!language_split(&command, buffer, 0, &error) ||
        !rules_is_sql(oncall_world(oncall), &command))
        convert_single_quotes(buffer); /* In SQL, single quotes have their own meaning. */
    if (!language_split(&command, buffer, 0, &error) ||
        !rules_classify(oncall, &command, &kind, &error)) {
        diagnose_paste_error_in_line(&error, &command, buffer, PASTED_WORLD);
        transcript_add_error(oncall, ONCALL_REJECTED, &error);
        return;
    }
    uint32_t component = rules_find_target(oncall_world(oncall), &command);
    if (strcmp(command_word(&command, 0), "tell") == 0 && component &&
        (command.count == 2 || !has_admin_tool(oncall_world(oncall), component)))
        show_admin_commands(oncall, component);
    else if (kind == COMMAND_KIND_UNAVAILABLE)
        transcript_add_not_allowed(oncall, command_word(&command, 0));
    else if (kind == COMMAND_KIND_CHANGE ||
             (kind == COMMAND_KIND_TELL && !session_shell(oncall->session)->saves_output &&
              rules_tell_changes(oncall_world(oncall), &command)))
        change_submit(oncall, &command);
    else
        diagnostic_begin(oncall, &command, kind);
}

/* --- Completion ------------------------------------------------------------------------------- */

static bool is_hidden_metric(void *, const char *metric)
{
    return rules_is_secret_metric(metric);
}

static const char *no_variant(void *, uint32_t, const char **change)
{
    *change = NULL;
    return NULL;
}

static const char *no_mark(void *, uint32_t)
{
    return NULL;
}

/* Filters the completions of a command name to those that are allowed on call. */
struct filter {
    const struct oncall *oncall;
    language_candidate *candidate;
    void *user;
};

static void offer_if_allowed(void *user, const char *word, const char *help)
{
    const struct filter *filter = user;
    struct command command;
    struct error error;
    enum command_kind kind;
    command_of(&command, word, (const char *)NULL);
    if (rules_classify(filter->oncall, &command, &kind, &error) && kind != COMMAND_KIND_UNAVAILABLE)
        filter->candidate(filter->user, word, help);
}

void commands_complete(struct oncall *oncall, const char *line, language_candidate *candidate,
                       void *user)
{
    const struct language_names names = {.language = oncall->options.language,
                                         .world = oncall_world(oncall),
                                         .hidden = is_hidden_metric,
                                         .variant = no_variant,
                                         .mark = no_mark};
    if (strchr(line + strspn(line, " "), ' '))
        language_complete(&names, line, candidate, user);
    else
        language_complete(&names, line, offer_if_allowed,
                          &(struct filter){oncall, candidate, user});
}
