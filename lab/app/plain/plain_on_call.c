/* Plays an on-call incident as lines of text: the page, the prompt, and the incident's messages. */
#include "lab/course/incident/play/group.h"
#include "lab/app/plain/plain_on_call.h"

#include <stdio.h>
#include <string.h>

#include "lab/session/language/commands.h"
#include "lab/tui/term/stdin_reader.h"

#define LINE_BYTES  1024
#define PRICES_MOST 12
#define PART_BYTES  16384

struct telling {
    struct oncall *oncall;
    enum language language;
    uint32_t said;     /* The number of the incident's messages that have been printed. */
    char figures[400]; /* The graphs' values as they were last printed. */
};

bool plain_on_call_read(const char *prompt, char *line, size_t bytes)
{
    return stdin_prompt(prompt, line, bytes) && !lab_word_leaves(line);
}

void plain_on_call_part(const struct oncall *oncall, enum incident_part part)
{
    char words[PART_BYTES];
    oncall_part_add(oncall, &TEXT_CLEARED(words), part);
    printf("%s", words);
}

/* --- Graphs and alerts ------------------------------------------------------------------------ */

static void clock_say(uint64_t time_ns)
{
    char when[32];
    clock_add(&TEXT(when), time_ns, 0);
    printf("%s  ", when);
}

static void figures_add(struct telling *telling, struct text *to)
{
    struct oncall_graph graphs[ONCALL_GRAPHS];
    uint32_t count = oncall_graphs(telling->oncall, graphs);
    for (uint32_t i = 0; i < count; i++) {
        text_printf(to, "%s%u %s ", i ? ", " : "", i + 1, graphs[i].words);
        if (graphs[i].known)
            oncall_figure_add(to, &graphs[i], graphs[i].number);
        else
            text_add(to, tr(telling->language, "no data", "데이터 없음"));
    }
}

/* Prints the graphs' values if `always` is set or a scrape has changed them. */
static void figures_say(struct telling *telling, bool always)
{
    char figures[sizeof telling->figures];
    struct text text = TEXT_CLEARED(figures);
    figures_add(telling, &text);
    if (!text.used || (!always && strcmp(figures, telling->figures) == 0))
        return;
    strcpy(telling->figures, figures);
    clock_say(oncall_now(telling->oncall));
    printf("%s\n", figures);
}

static void alerts_say(const struct telling *telling)
{
    char words[PART_BYTES] = "";
    oncall_alerts_add(telling->oncall, &TEXT(words));
    printf("%s", words);
}

/* --- The page --------------------------------------------------------------------------------- */

static void prices_say(const struct telling *telling)
{
    struct oncall_price prices[PRICES_MOST];
    uint32_t count = oncall_prices(telling->oncall, prices, PRICES_MOST);
    printf("%s\n", tr(telling->language, "How long changes take", "변경에 걸리는 시간"));
    for (uint32_t i = 0; i < count; i++) {
        char time[40] = "";
        struct text text = TEXT(time);
        oncall_price_add(telling->oncall, &text, &prices[i]);
        printf("  %s: %s\n", time, prices[i].commands);
    }
}

static void page_say(const struct telling *telling)
{
    struct oncall_alert alert;
    clock_say(oncall_now(telling->oncall));
    printf("%s\n", tr(telling->language, "You have been paged.", "온콜 호출입니다."));
    printf("%s\n", oncall_incident(telling->oncall)->text[telling->language].title);
    if (oncall_page(telling->oncall, &alert))
        printf("%s  %s\n", alert.name, alert.condition);
    plain_on_call_part(telling->oncall, INCIDENT_PAGE);
    printf("\n%s\n", tr(telling->language, "Your service", "담당 서비스"));
    plain_on_call_part(telling->oncall, INCIDENT_SERVICE);
    prices_say(telling);
}

static void roles_say(const struct telling *telling)
{
    printf("%s\n", tr(telling->language, "Roles for a group", "그룹 실습 역할 분담"));
    for (int role = 0; role < ONCALL_PEOPLE; role++)
        printf("  %s: %s\n", oncall_role_name(telling->oncall, (enum oncall_role)role),
               oncall_role_words(telling->oncall, (enum oncall_role)role));
}

/* Prints the page and waits for its acknowledgment. Returns false if the user quit. */
static bool phone(struct telling *telling)
{
    char line[LINE_BYTES];
    page_say(telling);
    roles_say(telling);
    if (!plain_on_call_read(
            tr(telling->language, "Enter acknowledges the page", "Enter로 알림 확인"), line,
            sizeof line))
        return false;
    oncall_answer(telling->oncall);
    if (line[0] && oncall_line_is(telling->oncall, "you", line) == ONCALL_LINE_COMMAND) {
        oncall_type(telling->oncall, line); /* The user typed a command instead of just Enter. */
        oncall_settle(telling->oncall);
    }
    return true;
}

/* --- the prompt ------------------------------------------------------------------------------- */

static void said_say(struct telling *telling)
{
    for (; telling->said < oncall_said_count(telling->oncall); telling->said++) {
        const struct oncall_said said = oncall_said(telling->oncall, telling->said);
        if (said.kind == ONCALL_TYPED || said.kind == ONCALL_NOTE || said.kind == ONCALL_PAGED)
            continue; /* These are already on the screen, or are printed with the page. */
        if (said.kind == ONCALL_ANSWER || said.kind == ONCALL_REFUSED) {
            printf("%s\n", said.words);
            continue;
        }
        clock_say(said.at_ns);
        printf("%s\n", said.words);
    }
}

static bool is(const char *line, const char *en, const char *ko)
{
    return strcmp(line, en) == 0 || strcmp(line, ko) == 0;
}

static bool prompt(struct telling *telling)
{
    char line[LINE_BYTES];
    struct oncall *oncall = telling->oncall;
    if (oncall_asks(oncall) == ONCALL_ASKS_BET)
        figures_say(telling, true); /* The user answers with a graph's number. */
    bool command = oncall_asks(oncall) == ONCALL_ASKS_COMMAND;
    line[0] = 0;
    if (!plain_on_call_read(command ? oncall_host(oncall) : oncall_question(oncall), line,
                            sizeof line) &&
        /* On a remote host, `exit` only logs out. */
        !(oncall_host(oncall)[0] && strcmp(line, "exit") == 0))
        return false;
    if (command && is(line, "page", "호출")) {
        page_say(telling);
    } else if (command && !line[0]) {
        alerts_say(telling);
        figures_say(telling, true);
    } else {
        if (command && strcmp(line, "?") == 0)
            printf("%s\n",
                   tr(telling->language, "Enter prints the alerts and graphs, and `quit` exits.",
                      "Enter를 누르면 알림과 그래프를 출력하고, `quit`을 입력하면 종료합니다."));
        oncall_type(oncall, command && strcmp(line, "?") == 0 ? "help" : line);
        oncall_settle(oncall);
        said_say(telling);
        if (oncall_stage(oncall) == ONCALL_WORKING && oncall_asks(oncall) == ONCALL_ASKS_COMMAND)
            figures_say(telling, false);
    }
    return true;
}

/* --- The main loop ---------------------------------------------------------------------------- */

static int trouble(const struct telling *telling)
{
    char words[1024];
    error_add(&TEXT_CLEARED(words), oncall_trouble(telling->oncall), telling->language);
    printf("%s\n", words);
    return 2;
}

int plain_call(struct oncall *oncall, const struct plain_player *player)
{
    const struct telling first = {.oncall = oncall, .language = player->language};
    struct telling telling = first;
    uint64_t started_ms = player->wall_ms();
    for (;;) {
        oncall_settle(oncall);
        said_say(&telling);
        enum oncall_stage stage = oncall_stage(oncall);
        if (stage == ONCALL_BROKEN)
            return trouble(&telling);
        if (stage == ONCALL_OVER) {
            if (!plain_on_call_retro(oncall, player, started_ms))
                return 0;
            telling = first;
            started_ms = player->wall_ms();
        } else if (stage == ONCALL_RINGING) {
            if (!phone(&telling))
                return 0;
            said_say(&telling);
            alerts_say(&telling);
            figures_say(&telling, true);
        } else if (!prompt(&telling)) {
            return 0;
        }
    }
}
