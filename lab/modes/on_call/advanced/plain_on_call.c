/* Plays an on-call incident as lines of text: the page, the prompt, and the incident's messages. */
#include "lab/modes/on_call/rules/drill/drill.h"
#include "lab/modes/on_call/rules/play/program_prompt.h"
#include "lab/modes/on_call/rules/play/group.h"
#include "lab/modes/on_call/advanced/plain_on_call.h"

#include <stdio.h>
#include <string.h>

#include "lab/modes/on_call/rules/play/service_map.h"
#include "lab/session/console.h"
#include "lab/session/language/commands.h"
#include "lab/session/shell.h"
#include "lab/tui/term/stdin_reader.h"

#define LINE_BYTES            1024
#define MAX_COMMAND_DURATIONS 12
#define PART_BYTES            16384

struct printer {
    struct oncall *oncall;
    enum language language;
    uint32_t printed_count; /* The number of the incident's messages that have been printed. */
    char figures[400];      /* The graphs' values as they were last printed. */
};

bool plain_on_call_read(const char *prompt, char *line, size_t bytes)
{
    return stdin_prompt(prompt, line, bytes) && !lab_is_quit_command(line);
}

void plain_on_call_print_section(const struct oncall *oncall, enum incident_section section)
{
    char buffer[PART_BYTES];
    oncall_section_add(oncall, &TEXT_CLEARED(buffer), section);
    printf("%s", buffer);
}

/* --- Graphs and alerts ------------------------------------------------------------------------ */

static void print_incident_clock(uint64_t time_ns)
{
    char time_text[32];
    clock_add(&TEXT(time_text), time_ns, 0);
    printf("%s  ", time_text);
}

static void append_graph_values(struct printer *printer, struct text *to)
{
    struct oncall_graph graphs[ONCALL_GRAPHS];
    uint32_t count = oncall_graphs(printer->oncall, graphs);
    for (uint32_t i = 0; i < count; i++) {
        text_printf(to, "%s%u %s ", i ? ", " : "", i + 1, graphs[i].title);
        if (graphs[i].known)
            oncall_graph_value_add(to, &graphs[i], graphs[i].number);
        else
            text_add(to, tr(printer->language, "no data", "데이터 없음"));
    }
}

/* Prints the graphs' values if `always` is set or a scrape has changed them. */
static void print_graph_values(struct printer *printer, bool always)
{
    char figures[sizeof printer->figures];
    struct text text = TEXT_CLEARED(figures);
    append_graph_values(printer, &text);
    if (!text.used || (!always && strcmp(figures, printer->figures) == 0))
        return;
    strcpy(printer->figures, figures);
    print_incident_clock(oncall_now(printer->oncall));
    printf("%s\n", figures);
}

static void print_incident_alerts(const struct printer *printer)
{
    char buffer[PART_BYTES] = "";
    oncall_alerts_add(printer->oncall, &TEXT(buffer));
    printf("%s", buffer);
}

/* --- The page --------------------------------------------------------------------------------- */

static void print_command_durations(const struct printer *printer)
{
    struct oncall_delay durations[MAX_COMMAND_DURATIONS];
    uint32_t count = oncall_list_delays(printer->oncall, durations, MAX_COMMAND_DURATIONS);
    printf("%s\n", tr(printer->language, "How long changes take", "변경에 걸리는 시간"));
    for (uint32_t i = 0; i < count; i++) {
        char time[40] = "";
        struct text text = TEXT(time);
        oncall_delay_add(printer->oncall, &text, &durations[i]);
        printf("  %s: %s\n", time, durations[i].commands);
    }
}

static void print_incident_page(const struct printer *printer)
{
    struct oncall_alert alert;
    print_incident_clock(oncall_now(printer->oncall));
    printf("%s\n", tr(printer->language, "You have been paged.", "온콜 알림이 왔습니다."));
    printf("%s\n", oncall_incident(printer->oncall)->text[printer->language].title);
    if (oncall_page(printer->oncall, &alert))
        printf("%s  %s\n", alert.name, alert.condition);
    plain_on_call_print_section(printer->oncall, INCIDENT_PAGE);
    printf("\n%s\n", tr(printer->language, "Your service", "담당 서비스"));
    plain_on_call_print_section(printer->oncall, INCIDENT_SERVICE);
    char overview[PART_BYTES];
    struct text text = TEXT_CLEARED(overview);
    oncall_service_map_add(printer->oncall, &text);
    oncall_goals_add(printer->oncall, &text);
    printf("%s\n", overview);
    print_command_durations(printer);
}

static void print_group_roles(const struct printer *printer)
{
    printf("%s\n", tr(printer->language, "Roles for a group", "그룹 실습 역할 분담"));
    for (int role = 0; role < ONCALL_ROLES; role++)
        printf("  %s: %s\n", oncall_role_name(printer->oncall, (enum oncall_role)role),
               oncall_role_task(printer->oncall, (enum oncall_role)role));
}

/* Prints the page and waits for its acknowledgment. Returns false if the user quit. */
static bool wait_for_page_ack(struct printer *printer)
{
    char line[LINE_BYTES];
    print_incident_page(printer);
    print_group_roles(printer);
    if (!plain_on_call_read(
            tr(printer->language, "Enter acknowledges the page", "Enter로 알림 확인"), line,
            sizeof line))
        return false;
    drill_acknowledge(drill_of(printer->oncall));
    if (line[0] &&
        drill_chat_classify(drill_of(printer->oncall), "you", line) == ONCALL_LINE_COMMAND) {
        drill_submit_line(drill_of(printer->oncall),
                          line); /* The user typed a command instead of just Enter. */
        drill_advance_until_ready(drill_of(printer->oncall));
    }
    return true;
}

/* --- The prompt ------------------------------------------------------------------------------- */

static void print_new_incident_messages(struct printer *printer)
{
    for (; printer->printed_count < oncall_entry_count(printer->oncall); printer->printed_count++) {
        const struct oncall_entry message = oncall_entry(printer->oncall, printer->printed_count);
        if (message.kind == ONCALL_TYPED || message.kind == ONCALL_NOTE ||
            message.kind == ONCALL_PAGED)
            continue; /* These are already on the screen, or are printed with the page. */
        if (message.kind == ONCALL_OUTPUT || message.kind == ONCALL_REJECTED) {
            printf("%s\n", message.text);
            continue;
        }
        print_incident_clock(message.at_ns);
        printf("%s\n", message.text);
    }
}

static bool equals_in_either_language(const char *line, const char *en, const char *ko)
{
    return strcmp(line, en) == 0 || strcmp(line, ko) == 0;
}

static bool prompt(struct printer *printer)
{
    char line[LINE_BYTES];
    struct oncall *oncall = printer->oncall;
    if (oncall_prompt_state(oncall) == ONCALL_PROMPT_PREDICTION)
        print_graph_values(printer, true); /* The user answers with a graph's number. */
    bool command = oncall_prompt_state(oncall) == ONCALL_PROMPT_COMMAND;
    line[0] = 0;
    const char *program = oncall_program_prompt(oncall);
    const char *label = *program ? program : oncall_host(oncall);
    if (oncall_is_command_incomplete(oncall)) {
        command = false;
        if (!stdin_prompt_untrimmed(program, line, sizeof line)) {
            puts(console_describe_incomplete(oncall_shell_session(oncall), printer->language));
            return false;
        }
    } else if (!plain_on_call_read(command ? label : oncall_question(oncall), line, sizeof line) &&
               /* These words only leave the remote host or the program. */
               !(*label && strcmp(line, "exit") == 0) && !(*program && strcmp(line, "quit") == 0) &&
               !(shell_is_editing(session_shell(oncall_shell_session(oncall))) &&
                 strcmp(line, "q") == 0))
        return false;
    if (command && equals_in_either_language(line, "page", "호출")) {
        print_incident_page(printer);
    } else if (command && !line[0]) {
        print_incident_alerts(printer);
        print_graph_values(printer, true);
    } else {
        if (command && strcmp(line, "?") == 0)
            printf("%s\n",
                   tr(printer->language, "Enter prints the alerts and graphs, and `quit` exits.",
                      "Enter를 누르면 알림과 그래프를 출력하고, `quit`을 입력하면 종료합니다."));
        drill_submit_line(drill_of(oncall), command && strcmp(line, "?") == 0 ? "help" : line);
        drill_advance_until_ready(drill_of(oncall));
        print_new_incident_messages(printer);
        if (oncall_stage(oncall) == ONCALL_WORKING && !oncall_is_command_incomplete(oncall) &&
            oncall_prompt_state(oncall) == ONCALL_PROMPT_COMMAND)
            print_graph_values(printer, false);
    }
    return true;
}

/* --- The main loop ---------------------------------------------------------------------------- */

static int print_plain_incident_error(const struct printer *printer)
{
    char buffer[1024];
    error_add(&TEXT_CLEARED(buffer), oncall_script_error(printer->oncall), printer->language);
    printf("%s\n", buffer);
    return 2;
}

int plain_on_call_run(struct oncall *oncall, const struct plain_player *player)
{
    const struct printer initial = {.oncall = oncall, .language = player->language};
    struct printer printer = initial;
    uint64_t started_ms = player->wall_ms();
    for (;;) {
        drill_advance_until_ready(drill_of(oncall));
        print_new_incident_messages(&printer);
        enum oncall_stage stage = oncall_stage(oncall);
        if (stage == ONCALL_SCRIPT_FAILED)
            return print_plain_incident_error(&printer);
        if (stage == ONCALL_RETROSPECTIVE) {
            if (!plain_on_call_retro(oncall, player, started_ms))
                return 0;
            printer = initial;
            started_ms = player->wall_ms();
        } else if (stage == ONCALL_RINGING) {
            if (!wait_for_page_ack(&printer))
                return 0;
            print_new_incident_messages(&printer);
            print_incident_alerts(&printer);
            print_graph_values(&printer, true);
        } else if (!prompt(&printer)) {
            return 0;
        }
    }
}
