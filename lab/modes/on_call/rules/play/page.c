/*
 * Acknowledges and formats the page, lists the available commands with their delays, and describes
 * the group roles.
 */
#include "lab/modes/on_call/rules/play/on_call_state.h"

#include <stdio.h>
#include <string.h>

#include "lab/modes/on_call/rules/play/verdict.h"

void page_acknowledge(struct oncall *oncall)
{
    oncall->stage = ONCALL_WORKING;
    if (oncall->acknowledged_ns == TIME_NEVER)
        oncall->acknowledged_ns = oncall_now(oncall);
    transcript_add(oncall, ONCALL_ACKNOWLEDGED,
                   ONCALL_TR(oncall, "Page acknowledged.", "알림을 확인했습니다."));
    if (oncall->options.clock_waits) {
        transcript_add(
            oncall, ONCALL_STATUS,
            ONCALL_TR(oncall, "Log in with `ssh NAME`, and try `top` or `journalctl -n 20`.",
                      "`ssh NAME`으로 접속해 `top`이나 `journalctl -n 20`으로 살펴보세요."));
        return;
    }
    transcript_add(
        oncall, ONCALL_STATUS,
        ONCALL_TR(
            oncall,
            "Start with `show NAME` to see a component's settings and log. Tab completes names.",
            "먼저 `show NAME`으로 구성 요소의 설정과 로그를 확인하세요. 이름은 Tab으로 자동 "
            "완성됩니다."));
}

/* --- Command delays --------------------------------------------------------------------------- */

static const char *const common_commands[] = {"tell",    "start", "stop",    "restart",
                                              "isolate", "add",   "power-on"};
static const char *const database_commands[] = {"promote", "dump", "restore"};

/* Computes the delay of `line`, and adds `label` to the row with that delay or to a new row.
 * Returns the new number of rows. */
static uint32_t add_command_delay(struct oncall *oncall, struct oncall_delay *delays,
                                  uint32_t count, uint32_t max_count, const char *line,
                                  const char *label)
{
    struct command command;
    struct error error;
    uint32_t i = 0;
    if (!language_split(&command, line, 0, &error))
        return count;
    uint64_t time_ns = incident_command_delay(oncall->incident, oncall_world(oncall), &command);
    while (i < count && delays[i].time_ns != time_ns)
        i++;
    if (i == max_count || i == DELAYS_MAX)
        return count;
    if (i == count) {
        oncall->delay_commands[i][0] = 0;
        delays[count++] = (struct oncall_delay){time_ns, oncall->delay_commands[i]};
    }
    size_t used = strlen(oncall->delay_commands[i]);
    snprintf(oncall->delay_commands[i] + used, sizeof oncall->delay_commands[i] - used, "%s%s",
             used ? ", " : "", label);
    return count;
}

static void sort_delays(struct oncall_delay *delays, uint32_t count)
{
    for (uint32_t i = 1; i < count; i++)
        for (uint32_t k = i; k > 0 && delays[k - 1].time_ns > delays[k].time_ns; k--) {
            struct oncall_delay delay = delays[k];
            delays[k] = delays[k - 1];
            delays[k - 1] = delay;
        }
}

/* Adds the delay for resizing a host. It names no host, because the player has to find out which
 * one is undersized. */
static uint32_t add_resize_delay(struct oncall *oncall, struct oncall_delay *delays, uint32_t count,
                                 uint32_t max_count)
{
    const struct world *world = oncall_world(oncall);
    char line[NAME_BYTES + 16];
    uint32_t id = component_next_in(world, 0, ROLE_GROUND);
    while (id && strcmp(component_kind(world, id)->name, "machine") != 0)
        id = component_next_in(world, id, ROLE_GROUND);
    if (!id)
        return count;
    snprintf(line, sizeof line, "set %s ram=", component_at(world, id)->name);
    return add_command_delay(oncall, delays, count, max_count, line,
                             rules_has_database(oncall)
                                 ? ONCALL_TR(oncall, "set HOST (cores/ram/bandwidth/fsync)",
                                             "set HOST (cores/ram/bandwidth/fsync 변경)")
                                 : ONCALL_TR(oncall, "set HOST (cores/ram/bandwidth)",
                                             "set HOST (cores/ram/bandwidth 변경)"));
}

uint32_t oncall_list_delays(struct oncall *oncall, struct oncall_delay *delays, uint32_t max_count)
{
    const struct world *world = oncall_world(oncall);
    const struct incident *incident = oncall->incident;
    uint32_t count = 0;
    for (size_t i = 0; i < sizeof common_commands / sizeof *common_commands; i++)
        count = add_command_delay(oncall, delays, count, max_count, common_commands[i],
                                  common_commands[i]);
    count = add_command_delay(
        oncall, delays, count, max_count, "set",
        ONCALL_TR(oncall, "set (unless listed separately)", "set (따로 표시한 항목 제외)"));
    count = add_command_delay(oncall, delays, count, max_count, "machine",
                              ONCALL_TR(oncall, "machine (new host)", "machine (호스트 추가)"));
    for (size_t i = 0;
         i < sizeof database_commands / sizeof *database_commands && rules_has_database(oncall);
         i++)
        count = add_command_delay(oncall, delays, count, max_count, database_commands[i],
                                  database_commands[i]);
    if (rules_has_routes(oncall))
        count = add_command_delay(oncall, delays, count, max_count, "edit",
                                  ONCALL_TR(oncall, "edit (deploys code)", "edit (코드 배포)"));
    count = add_resize_delay(oncall, delays, count, max_count);
    for (uint32_t id = 0; (id = component_next_in(world, id, ROLE_USER)) != 0;) {
        char line[NAME_BYTES + 8];
        snprintf(line, sizeof line, "set %s", component_at(world, id)->name);
        count = add_command_delay(oncall, delays, count, max_count, line, line);
    }
    for (uint32_t i = 0; i < incident->delay_count; i++) {
        char words[COMMAND_BYTES * 2];
        struct text text = TEXT_CLEARED(words);
        language_join(&text, &incident->delays[i].prefix);
        uint32_t target = rules_find_target(world, &incident->delays[i].prefix);
        bool listed = target && strcmp(command_word(&incident->delays[i].prefix, 0), "set") == 0 &&
                      component_kind(world, target)->role == ROLE_USER;
        if (incident->delays[i].prefix.count > 1 && !listed)
            count = add_command_delay(oncall, delays, count, max_count, words, words);
    }
    sort_delays(delays, count);
    return count;
}

static void append_delay_note(struct oncall *oncall, struct text *to, const char *verb)
{
    struct command command;
    struct error error;
    if (!language_split(&command, verb, 0, &error) || command.count != 1)
        return;
    const struct oncall_delay delay = {
        incident_command_delay(oncall->incident, oncall_world(oncall), &command), verb};
    if (!delay.time_ns)
        return;
    text_add(to, ONCALL_TR(oncall, "On call, this command takes effect after ",
                           "온콜에서 적용까지 걸리는 시간: "));
    oncall_delay_add(oncall, to, &delay);
    text_add_char(to, '\n');
}

void page_show_command_help(struct oncall *oncall, struct text *help, const char *topic)
{
    append_delay_note(oncall, help, topic);
    transcript_add(oncall, ONCALL_OUTPUT, help->at);
}

/* --- Group roles ------------------------------------------------------------------------------ */

struct oncall_group *oncall_group(struct oncall *oncall)
{
    return &oncall->group;
}

uint32_t oncall_chat_queued_count(const struct oncall *oncall)
{
    return oncall->chat_queue_count;
}

void oncall_group_join(struct oncall_group *group, const char *name)
{
    uint32_t index = 0;
    if (!name[0])
        return;
    group->is_active = true;
    while (index < group->count && strcmp(group->names[index], name) != 0)
        index++;
    if (index == group->count && index < ONCALL_GROUP_MAX)
        snprintf(group->names[group->count++], ONCALL_NAME_BYTES, "%s", name);
}

const char *oncall_role_person(const struct oncall *oncall, enum oncall_role role)
{
    const struct oncall_group *group = &oncall->group;
    return group->is_active && group->count > 1
               ? group->names[(role + group->rotations) % group->count]
               : "";
}

const char *oncall_role_name(const struct oncall *oncall, enum oncall_role role)
{
    static const struct words names[ONCALL_ROLES] = {
        {{"Observer", "모니터링"}}, {{"Operator", "조치"}}, {{"Scribe", "기록"}}};
    return names[role].in[oncall->options.language];
}

const char *oncall_role_task(const struct oncall *oncall, enum oncall_role role)
{
    enum { FIRST_MINUTE, WORKING, STUCK, CLOSING, PHASES };
    static const struct words tasks[ONCALL_ROLES][PHASES] = {
        [ONCALL_OBSERVER] =
            {{{"reads the alert aloud and describes each graph",
               "알림을 읽어 주고 각 그래프의 상태를 설명합니다"}},
             {{"calls out changes in the graphs", "그래프의 변화를 수치와 함께 알립니다"}},
             {{"calls out changes in the graphs", "그래프의 변화를 수치와 함께 알립니다"}},
             {{"reports whether the alert has cleared", "알림이 해제됐는지 알립니다"}}},
        [ONCALL_OPERATOR] = {{{"acknowledges the page", "알림을 확인합니다"}},
                             {{"pastes the group chat and runs its commands",
                               "단체 채팅을 붙여 넣고 명령을 실행합니다"}},
                             {{"stops typing so that the group can agree on a plan",
                               "입력을 멈추고 함께 대응 방향을 정합니다"}},
                             {{"resolves or escalates the incident",
                               "장애를 해결 처리하거나 에스컬레이션합니다"}}},
        [ONCALL_SCRIBE] = {
            {{"records what is failing and what still works",
              "실패하는 기능과 정상인 기능을 기록합니다"}},
            {{"records observations and hypotheses", "관찰한 내용과 가설을 기록합니다"}},
            {{"reads the notes and asks what would disprove the hypothesis",
              "메모를 읽고 가설을 반증할 방법을 묻습니다"}},
            {{"adds the remaining chat messages to the notes", "남은 채팅을 메모에 추가합니다"}}}};
    uint64_t minutes = oncall->paged_ns == TIME_NEVER
                           ? 0
                           : (oncall_now(oncall) - oncall->paged_ns) / (60 * SECOND_NS);
    int phase = minutes >= 10                           ? CLOSING
                : minutes >= 4 && !oncall->change_count ? STUCK
                : minutes >= 1                          ? WORKING
                                                        : FIRST_MINUTE;
    if (role == ONCALL_OPERATOR && phase == FIRST_MINUTE && oncall->acknowledged_ns != TIME_NEVER)
        phase = WORKING;
    return tasks[role][phase].in[oncall->options.language];
}

/* --- Formatting ------------------------------------------------------------------------------- */

void oncall_section_add(const struct oncall *oncall, struct text *to, enum incident_section section)
{
    const struct lesson_text *text = &oncall->incident->text[oncall->options.language];
    for (uint32_t i = 0; i < text->block_count[section]; i++) {
        const struct block *block = &text->blocks[section][i];
        text_add(to, block->kind == BLOCK_ITEM ? "- " : "");
        lesson_plain(to, block->words, block->words + strlen(block->words));
        text_add_char(to, '\n');
    }
}

void oncall_delay_add(const struct oncall *oncall, struct text *to,
                      const struct oncall_delay *delay)
{
    const uint64_t minute_ns = 60 * SECOND_NS;
    if (delay->time_ns % minute_ns)
        value_add_exact(to, delay->time_ns, UNIT_DURATION, NULL);
    else if (delay->time_ns)
        text_printf(to, ONCALL_TR(oncall, "%u min", "%u분"),
                    (unsigned)(delay->time_ns / minute_ns));
    else
        text_add(to, ONCALL_TR(oncall, "immediate", "즉시"));
}

void oncall_goals_add(const struct oncall *oncall, struct text *to)
{
    struct oncall_goal goals[ONCALL_GOALS_MAX];
    text_add(to, ONCALL_TR(oncall, "Goals:", "목표:"));
    for (uint32_t i = 0, count = oncall_list_goals(oncall, goals); i < count; i++)
        text_printf(to, " %s.", goals[i].text);
}

void oncall_append_spent_goals(const struct oncall *oncall, struct text *to)
{
    const struct incident *incident = oncall->incident;
    struct incident_losses spent = {0};
    if (oncall->loss_sample_count) {
        spent = oncall->loss_samples[oncall->loss_sample_count - 1].losses;
        incident_losses_subtract(&spent, &oncall->page_losses);
    }

    bool has_condition = false;
    text_add(to, ONCALL_TR(oncall, "Goals:", "목표:"));
    for (uint32_t i = 0; i < incident->goal_count; i++) {
        const struct incident_goal *goal = &incident->goals[i];
        has_condition |= goal->condition != NULL;
        if (goal->condition)
            continue;

        text_add_char(to, ' ');
        incident_goal_add(to, goal, oncall->options.language);
        /* No monitor can count lost writes. A limit that is exceeded never shows as 100%. */
        if (goal->loss != INCIDENT_LOST && goal->max > 0)
            text_printf(
                to, ONCALL_TR(oncall, " (%s%% spent)", " (%s%% 소진)"),
                GROUPED((uint64_t)((spent.totals[goal->loss] * 100 + goal->max - 1) / goal->max)));
        text_add_char(to, '.');
    }
    if (has_condition)
        text_add(to, ONCALL_TR(oncall, " Fix the cause.", " 원인 해결."));
}

void page_append_text(struct oncall *oncall, struct text *text)
{
    struct oncall_delay delays[DELAYS_MAX];
    text_printf(text, "%s\n", oncall->incident->text[oncall->options.language].title);
    oncall_alerts_add(oncall, text);
    oncall_section_add(oncall, text, INCIDENT_PAGE);
    oncall_section_add(oncall, text, INCIDENT_SERVICE);
    oncall_service_map_add(oncall, text);
    oncall_goals_add(oncall, text);
    text_add_char(text, '\n');
    uint32_t count = oncall_list_delays(oncall, delays, DELAYS_MAX);
    for (uint32_t i = 0; i < count; i++) {
        oncall_delay_add(oncall, text, &delays[i]);
        text_printf(text, ": %s\n", delays[i].commands);
    }
}
