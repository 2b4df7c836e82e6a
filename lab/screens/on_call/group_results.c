/* Shares and collects the results of people who ran the same incident on their own computers. */
#include "lab/screens/on_call/screen.h"

#include "lab/app/messenger/paste_preview.h"
#include "lab/app/messenger/share_text.h"
#include "lab/app/input/keys.h"
#include "lab/course/incident/play/shared_results.h"

static void show_result_line(struct model *model)
{
    char line[LINE_FOR_CHAT_BYTES];
    struct text text = TEXT_CLEARED(line);
    night_line_add(on_call_of(model)->oncall, &text);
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
    if (!share_text_name_take(model, oncall_nights(on_call_of(model)->oncall)->own))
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
    if (oncall_nights(on_call_of(model)->oncall)->own[0]) {
        show_result_line(model);
        return;
    }
    share_text_name_offer(model);
    model->asking = &naming_field;
}

const struct action night_line_keys[] = {
    {"y", IF_ROOM, {"copy result", "결과 복사"}, .call = share_result_line}, {0}};

/* --- Pasted result lines ---------------------------------------------------------------------- */

static bool understands(const struct model *model, struct chat_said *said)
{
    struct night night;
    struct text shown = TEXT_CLEARED(said->shown);
    if (!night_read(on_call_of(model)->oncall, said->text, &night, &shown))
        return false;
    TEXT_TEMPLATE(&shown, "{0}: {1}", night.name, night.did);
    return true;
}

/* A result line contains its own name, so the name from the chat is ignored. */
static bool unwrap(const struct model *model, struct chat_line *line, struct text *why)
{
    struct night night;
    if (!night_read(on_call_of(model)->oncall, line->text, &night, why))
        return false;
    line->name[0] = 0;
    return true;
}

static void take(struct model *model, const struct chat_said *said, uint32_t count)
{
    struct oncall *oncall = on_call_of(model)->oncall;
    for (uint32_t i = 0; i < count; i++) {
        struct night night;
        char why[LINE_BYTES] = "";
        if (night_read(oncall, said[i].text, &night, &TEXT(why)) && !nights_add(oncall, &night))
            model_tell(model, "%s",
                       tr(model->language,
                          "The table holds the results of at most eight other people.",
                          "다른 사람의 결과는 최대 8명까지 표시됩니다."));
    }
    on_call_of(model)->step = RETRO_RESULT;
    on_call_of(model)->scroll = 0;
}

const struct chat_reader night_reader = {
    .unwrap = unwrap, .understands = understands, .take = take, .every = true, .nameless = true};
