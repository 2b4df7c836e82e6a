/* Parses the fault proxy's commands and prints their responses. See commands.h. */
#include "lab/tools/serve/proxy/commands.h"

#include <stdlib.h>
#include <string.h>

#include "lab/tools/serve/proxy/messages.h"

#define BLANKS " \t\r"

struct proxy_command {
    enum line_state state; /* ENDPOINT_STATES means the `status` command. */
    uint32_t first, end;   /* Range of servers that the command applies to. */
    uint64_t delay_ns;     /* 0 leaves the delay unchanged. */
};

void proxy_print_addresses(const struct proxy *proxy, enum language language, FILE *to)
{
    struct endpoint_snapshot snapshot;
    for (uint32_t i = 0; i < fault_proxy_endpoint_count(proxy); i++) {
        fault_proxy_snapshot(proxy, i, &snapshot);
        fprintf(to,
                tr(language, "%s: point your app at 127.0.0.1:%u instead of %s\n",
                   "%s: 앱을 127.0.0.1:%u에 연결하세요 (%s 대신)\n"),
                snapshot.target->name, snapshot.port, snapshot.target->address_text);
    }
}

static void help_print(enum language language, FILE *to)
{
    for (enum line_state state = 0; state < ENDPOINT_STATES; state++)
        fprintf(to, "  %-6s %-15s %s\n", endpoint_state_text(state)->verb,
                state == ENDPOINT_SLOW ? "[NAME] [250ms]" : "[NAME]",
                endpoint_state_text(state)->app_effect[language]);
    fputs(tr(language,
             "  status [NAME]          Lists the connections and their wait times.\n  quit\n"
             "Without NAME, a command applies to all servers.\n",
             "  status [NAME]          커넥션과 대기 시간을 보여 줍니다.\n  quit\n"
             "NAME을 생략하면 모든 서버에 적용합니다.\n"),
          to);
}

static void status_print(const struct endpoint_snapshot *snapshot, enum language language, FILE *to)
{
    static const char *const states[][2] = {[LINK_WAITING] = {"waiting", "대기"},
                                            [LINK_CLOSED] = {"closed by the app", "앱이 닫음"},
                                            [LINK_IDLE] = {"idle", "유휴"}};
    const struct endpoint_counts *counts = &snapshot->counts;
    fprintf(to,
            tr(language,
               "  connections %u, waiting %u, idle %u, longest wait %s, app timeouts %llu, "
               "dropped responses %llu, rejected %llu\n",
               "  커넥션 %u, 대기 %u, 유휴 %u, 최장 대기 %s, 앱 타임아웃 %llu, 응답 손실 %llu, "
               "거절 %llu\n"),
            snapshot->links, snapshot->in_state[LINK_WAITING], snapshot->in_state[LINK_IDLE],
            duration_text(snapshot->longest_ns, language).text,
            (unsigned long long)counts->timeouts, (unsigned long long)counts->lost,
            (unsigned long long)counts->rejected);
    for (const struct link_snapshot *row = snapshot->rows;
         row < snapshot->rows + snapshot->row_count; row++)
        fprintf(to,
                tr(language, "  :%u %s %s, sent %llu B, received %llu B\n",
                   "  :%u %s %s, 송신 %llu B, 수신 %llu B\n"),
                row->source_port, states[row->state][language],
                duration_text(row->duration_ns, language).text, (unsigned long long)row->sent,
                (unsigned long long)row->received);
    if (snapshot->links > snapshot->row_count)
        fprintf(to, tr(language, "  and %u more\n", "  외 %u개\n"),
                snapshot->links - snapshot->row_count);
}

/* Parses a delay. Returns 0 unless it is between 1 ms and FAULT_PROXY_DELAY_MAX. */
static uint64_t delay_read(const char *word)
{
    char *unit;
    if (word[0] < '0' || word[0] > '9')
        return 0;
    double number = strtod(word, &unit);
    double ms = number * (strcmp(unit, "ms") == 0    ? 1
                          : strcmp(unit, "s") == 0   ? 1000
                          : strcmp(unit, "min") == 0 ? 60000
                                                     : 0);
    double ns = ms * (double)FAULT_PROXY_MS;
    return ms >= 1 && ns <= (double)FAULT_PROXY_DELAY_MAX ? (uint64_t)ns : 0;
}

/* Parses the arguments after the verb. Returns false if one is neither a server nor a delay. */
static bool parse_proxy_arguments(const struct proxy *proxy, char **rest,
                                  struct proxy_command *proxy_command)
{
    bool has_name = false;
    for (const char *word; (word = strtok_r(NULL, BLANKS, rest)) != NULL;) {
        uint32_t i = 0, endpoints = fault_proxy_endpoint_count(proxy);
        while (i < endpoints && strcmp(fault_proxy_target(proxy, i)->name, word) != 0)
            i++;
        if (i < endpoints && !has_name) {
            has_name = true;
            proxy_command->first = i;
            proxy_command->end = i + 1;
        } else if (proxy_command->state == ENDPOINT_SLOW && !proxy_command->delay_ns &&
                   delay_read(word)) {
            proxy_command->delay_ns = delay_read(word);
        } else {
            return false;
        }
    }
    return true;
}

static void execute_proxy_command(struct proxy *proxy, const struct proxy_command *proxy_command,
                                  enum language language, FILE *to)
{
    struct endpoint_snapshot snapshot;
    for (uint32_t i = proxy_command->first; i < proxy_command->end; i++) {
        if (proxy_command->delay_ns)
            fault_proxy_set_delay(proxy, i, proxy_command->delay_ns);
        if (proxy_command->state != ENDPOINT_STATES &&
            !fault_proxy_set(proxy, i, proxy_command->state))
            fprintf(to, "%s\n", proxy_port_taken_message(language));
        fault_proxy_snapshot(proxy, i, &snapshot);
        fprintf(to, "%s: %s", snapshot.target->name,
                endpoint_state_text(snapshot.state)->label[language]);
        if (snapshot.state == ENDPOINT_SLOW)
            fprintf(to, " +%s", duration_text(snapshot.delay_ns, language).text);
        fprintf(to, ". %s\n", endpoint_describe_effect(&snapshot, language));
        if (proxy_command->state == ENDPOINT_STATES)
            status_print(&snapshot, language, to);
    }
}

static void print_usage_error(const struct proxy *proxy, enum line_state state,
                              enum language language, FILE *to)
{
    fputs(tr(language, "Invalid argument. Omit the server name, or use one of:",
             "인자가 올바르지 않습니다. 서버 이름은 생략하거나 다음 중 하나를 지정하세요:"),
          to);
    for (uint32_t i = 0; i < fault_proxy_endpoint_count(proxy); i++)
        fprintf(to, " %s", fault_proxy_target(proxy, i)->name);
    if (state == ENDPOINT_SLOW)
        fputs(tr(language, ". The delay must be between 1ms and 10min.",
                 ". 지연 시간은 1ms~10min 범위여야 합니다."),
              to);
    fputc('\n', to);
}

bool proxy_run_command(struct proxy *proxy, char *line, enum language language, FILE *to)
{
    char *rest;
    const char *verb = strtok_r(line, BLANKS, &rest);
    struct proxy_command proxy_command = {.end = fault_proxy_endpoint_count(proxy)};
    if (!verb || verb[0] == '#')
        return true;
    if (strcmp(verb, "quit") == 0 || strcmp(verb, "q") == 0 || strcmp(verb, "exit") == 0)
        return false;
    while (proxy_command.state < ENDPOINT_STATES &&
           strcmp(endpoint_state_text(proxy_command.state)->verb, verb) != 0)
        proxy_command.state++;
    if (proxy_command.state == ENDPOINT_STATES && strcmp(verb, "status") != 0) {
        if (strcmp(verb, "help") != 0 && strcmp(verb, "?") != 0)
            fputs(tr(language, "Unknown command. Available commands:\n",
                     "알 수 없는 명령입니다. 사용할 수 있는 명령:\n"),
                  to);
        help_print(language, to);
    } else if (parse_proxy_arguments(proxy, &rest, &proxy_command)) {
        execute_proxy_command(proxy, &proxy_command, language, to);
    } else {
        print_usage_error(proxy, proxy_command.state, language, to);
    }
    return true;
}
