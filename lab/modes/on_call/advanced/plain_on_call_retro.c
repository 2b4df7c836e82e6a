/* Runs the retrospective of an on-call incident as lines of text. */
#include "lab/modes/on_call/rules/drill/drill.h"
#include "lab/modes/on_call/advanced/plain_on_call.h"

#include <stdio.h>
#include <string.h>

#include "lab/modes/on_call/rules/play/group.h"
#include "lab/modes/on_call/rules/play/hints.h"
#include "lab/modes/on_call/rules/play/verdict.h"

#define LINE_BYTES          1024
#define MAX_RETRO_MOMENTS   256
#define MAX_RETRO_RESPONSES 32

/* Prints the timeline. With `faults_only`, it prints only the faults, which were hidden before
 * the questions. */
static void print_retro_timeline(struct oncall *oncall, enum language language, bool faults_only)
{
    static struct oncall_timeline_entry moments[MAX_RETRO_MOMENTS];
    uint32_t count = oncall_list_timeline(oncall, moments, MAX_RETRO_MOMENTS);
    for (uint32_t i = 0; i < count; i++) {
        char time_text[24];
        if (faults_only && !moments[i].is_fault)
            continue;
        oncall_relative_time_add(&TEXT(time_text), moments[i].from_page_ns);
        printf("%s  %s%s%s\n", time_text,
               moments[i].text[0] ? moments[i].text
                                  : tr(language, "(the fault, revealed after the three questions)",
                                       "(장애 원인: 세 질문에 답하면 공개됩니다)"),
               moments[i].graph_change[0] ? "  " : "", moments[i].graph_change);
    }
}

/* Returns false if the user quit. */
static bool ask_retro_questions(struct oncall *oncall, enum language language)
{
    char line[LINE_BYTES];
    printf("\n%s\n",
           tr(language,
              "Answer three questions before you see the root cause. Enter skips a question.",
              "근본 원인을 보기 전에 세 가지 질문에 답해 보세요. Enter를 누르면 건너뜁니다."));
    while (oncall_retro_current_question(oncall) < ONCALL_QUESTIONS) {
        uint32_t question = oncall_retro_current_question(oncall);
        if (!plain_on_call_read(oncall_retro_question(oncall, question), line, sizeof line))
            return false;
        oncall_retro_write(oncall, line);
    }
    return true;
}

static void print_retro_losses(const char *label, const struct incident_losses *losses,
                               enum language language)
{
    char line[300] = "";
    oncall_losses_add(&TEXT(line), losses, language);
    printf("%s: %s\n", label, line);
}

static void print_response_commands(const struct oncall *oncall,
                                    const struct oncall_response *response)
{
    char commands[4 * LINE_BYTES], *rest;
    oncall_response_commands_add(oncall, &TEXT_CLEARED(commands), response->mitigation);
    for (char *line = strtok_r(commands, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest))
        printf("          %s\n", line);
}

static void print_compared_responses(struct oncall *oncall, enum language language)
{
    struct oncall_response responses[MAX_RETRO_RESPONSES];
    struct oncall_period periods[ONCALL_PERIODS];
    char buffer[LINE_BYTES];
    for (uint32_t i = 0, count = oncall_earlier_periods(oncall, periods); i < count; i++)
        print_retro_losses(periods[i].label, &periods[i].losses, language);
    oncall_compared_period_add(oncall, &TEXT(buffer));
    printf("\n%s\n", buffer);
    for (uint32_t i = 0, count = oncall_list_responses(oncall, responses, MAX_RETRO_RESPONSES);
         i < count; i++) {
        snprintf(buffer, sizeof buffer, "%s%s  %s%s%s%s", responses[i].is_player ? "> " : "- ",
                 responses[i].goals_met ? tr(language, "pass", "통과")
                                        : tr(language, "fail", "실패"),
                 responses[i].description, responses[i].command_failed ? " (" : "",
                 responses[i].command_failed ? tr(language, "some commands failed at that point",
                                                  "그 시점에는 일부 명령이 실패함")
                                             : "",
                 responses[i].command_failed ? ")" : "");
        print_retro_losses(buffer, &responses[i].losses, language);
        oncall_missed_goals_add(oncall, &TEXT_CLEARED(buffer), &responses[i]);
        if (*buffer)
            printf("        %s\n", buffer);
        print_response_commands(oncall, &responses[i]);
    }
    struct oncall_goal goals[ONCALL_GOALS_MAX];
    for (uint32_t i = 0, count = oncall_list_goals(oncall, goals); i < count; i++)
        printf("%s: %s\n", tr(language, "Goal", "목표"), goals[i].text);
}

static void print_retro_remarks(struct oncall *oncall)
{
    char buffer[4096];
    struct text text = TEXT_CLEARED(buffer);
    oncall_verdict_add(oncall, &text);
    text_add_char(&text, '\n');
    oncall_remarks_add(oncall, &text);
    oncall_credits_add(oncall, &text);
    printf("%s", buffer);
}

static void print_root_cause(const struct oncall *oncall, enum language language)
{
    for (size_t i = 0; i < ONCALL_REVEALED_SECTIONS; i++) {
        printf("\n%s\n", oncall_revealed_section[i].heading.in[language]);
        plain_on_call_print_section(oncall, oncall_revealed_section[i].section);
    }
}

static void save_retrospective(struct oncall *oncall, bool replay)
{
    char message[LINE_BYTES];
    oncall_save(oncall, replay, &TEXT(message));
    printf("%s\n", message);
}

static bool retry_incident(struct oncall *oncall, enum language language)
{
    char line[LINE_BYTES];
    struct error error;
    int64_t failed = -1;
    if (!plain_on_call_read(tr(language, "How many requests will fail this time?",
                               "이번에는 요청이 몇 건 실패할까요?"),
                            line, sizeof line))
        return false;
    if (!lesson_guess_number(line, &failed))
        failed = -1;
    return drill_retry(drill_of(oncall), failed, &error);
}

bool plain_on_call_retro(struct oncall *oncall, const struct plain_player *player,
                         uint64_t started_ms)
{
    const enum language language = player->language;
    char line[LINE_BYTES];
    printf("\n%s\n\n", tr(language, "Retrospective", "회고"));
    print_retro_timeline(oncall, language, false);
    if (!ask_retro_questions(oncall, language))
        return false;
    printf("\n%s\n", tr(language, "Simulating other responses. This can take a minute.",
                        "다른 대응 방법을 시뮬레이션합니다. 최대 1분 정도 걸립니다."));
    fflush(stdout);
    while (oncall_retro_step(oncall, 0))
        ;
    oncall_store_progress(oncall, player->progress, started_ms, player->wall_ms());
    printf("\n%s\n", tr(language, "The fault", "발생한 장애"));
    print_retro_timeline(oncall, language, true);
    printf("\n");
    print_compared_responses(oncall, language);
    print_retro_remarks(oncall);
    print_root_cause(oncall, language);
    progress_print_words(player->progress, language);
    for (;;) {
        printf("\n%s\n%s\n",
               tr(language,
                  "Type 1 to retry or 3 to save this retrospective as Markdown. Enter exits.",
                  "재도전은 1, 회고 저장(Markdown)은 3, 종료는 Enter를 누르세요."),
               tr(language, "share saves a world file that replays this run.",
                  "share를 입력하면 이번 실행을 재현하는 시나리오 파일을 저장합니다."));
        if (!plain_on_call_read("", line, sizeof line) || !line[0])
            return false;
        if (strcmp(line, "1") == 0)
            return retry_incident(oncall, language);
        if (strcmp(line, "3") == 0)
            save_retrospective(oncall, false);
        if (strcmp(line, "share") == 0 || strcmp(line, "s") == 0)
            save_retrospective(oncall, true);
    }
}
