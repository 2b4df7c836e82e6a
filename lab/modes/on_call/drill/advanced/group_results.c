/* Shares and collects the results of people who ran the same incident on their own computers. */
#include "lab/modes/on_call/drill/advanced/advanced.h"

#include "lab/app/messenger/paste_preview.h"
#include "lab/app/messenger/share_text.h"
#include "lab/app/input/keys.h"
#include "lab/modes/on_call/rules/play/shared_results.h"

static void show_result_line(struct model *model)
{
    char line[RESULT_LINE_BYTES];
    struct text text = TEXT_CLEARED(line);
    shared_result_line_add(advanced_get_console(model), &text);
    share_text_line(
        model,
        tr(model->language,
           "Send this result to your group. To compare, paste everyone else's results into the "
           "retrospective.",
           "이 결과를 모임에 보내세요. 다른 사람의 결과는 회고 화면에 붙여 넣어 비교하세요."),
        line);
}

static void submit_result_name(struct model *model)
{
    if (!share_text_read_name(model,
                              oncall_shared_results(advanced_get_console(model))->player_name))
        return;
    model->asking = FIELD_NONE;
    show_result_line(model);
}

static const struct action naming_keys[] = {
    {"Enter", ON_LINE, {"copy my result", "내 결과 복사"}, .call = submit_result_name},
    {"Esc", ON_LINE, {"cancel", "취소"}, .call = keys_leave_field},
    {0}};
static const struct screen naming_field = {
    .keys = naming_keys, .stands = FIELD_IN_PROMPT, .label = {"your name", "이름"}};

static void share_result_line(struct model *model)
{
    if (oncall_shared_results(advanced_get_console(model))->player_name[0]) {
        show_result_line(model);
        return;
    }
    share_text_prefill_name(model);
    model->asking = &naming_field;
}

const struct action result_line_keys[] = {
    {"y", IF_ROOM, {"copy result", "결과 복사"}, .call = share_result_line}, {0}};

/* --- Pasted result lines ---------------------------------------------------------------------- */

static bool preview_result_line(const struct model *model, struct chat_entry *message)
{
    struct shared_result result;
    struct text preview = TEXT_CLEARED(message->summary);
    if (!shared_result_parse(advanced_get_console(model), message->text, &result, &preview))
        return false;
    TEXT_TEMPLATE(&preview, "{0}: {1}", result.name, result.changes);
    return true;
}

/* A result line contains its own name, so the name from the chat is ignored. */
static bool accept_result_line(const struct model *model, struct chat_line *line,
                               struct text *reason)
{
    struct shared_result result;
    if (!shared_result_parse(advanced_get_console(model), line->text, &result, reason))
        return false;
    line->name[0] = 0;
    return true;
}

static void add_result_lines(struct model *model, const struct chat_entry *messages, uint32_t count)
{
    struct oncall *oncall = advanced_get_console(model);
    for (uint32_t i = 0; i < count; i++) {
        struct shared_result result;
        char reason[LINE_BYTES] = "";
        if (shared_result_parse(oncall, messages[i].text, &result, &TEXT(reason)) &&
            !shared_results_add(oncall, &result))
            model_tell(model, "%s",
                       tr(model->language,
                          "The table holds the results of at most eight other people.",
                          "다른 사람의 결과는 최대 8명까지 표시됩니다."));
    }
    drill_view_of(model)->retro.step = RETRO_RESULT;
    drill_view_of(model)->scroll = 0;
}

const struct chat_reader result_line_reader = {.unwrap = accept_result_line,
                                               .parse = preview_result_line,
                                               .accept = add_result_lines,
                                               .uses_every_line = true,
                                               .keeps_unassigned = true};
