/* The lab that is shared shows the meeting's link, and reads its guests' lines. */
#include "lab/screens/lesson/meeting/guest.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/for_chat.h"
#include "lab/base/paste/chat.h"
#include "lab/screens/lesson/flow/flow.h"

/* The questions that are still to come. */
static void press_link(struct model *model)
{
    const struct meeting *meeting = meeting_of(model);
    char address[16 + MEETING_LESSONS * SAVED_LESSON_BYTES];
    struct text text = TEXT(address);
    uint32_t first = meeting->on ? meeting->at : 0;
    uint32_t count = meeting->on ? meeting->lesson_count : meeting->choosing.lesson_count;
    text_clear(&text);
    for (uint32_t i = first; i < count; i++) {
        text_add(&text, i == first ? "meeting=" : ",");
        text_add(&text, meeting->on ? meeting->lessons[i]
                                    : model->home.lessons[meeting->choosing.lessons[i]]->id);
    }
    for_chat_link(model,
                  tr(model->language,
                     "Whoever opens this sees the same questions, guesses, and gets one line "
                     "for the chat. Paste those lines here when the lab asks for guesses.",
                     "이 링크를 열면 같은 질문을 보고 예측한 뒤 채팅창에 보낼 한 줄을 "
                     "받습니다. 예측을 물을 때 그 줄을 여기에 붙여 넣으세요."),
                  address);
}

static bool is_on(const struct model *model)
{
    return meeting_of(model)->on && meeting_of(model)->at < meeting_of(model)->lesson_count;
}

static bool is_chosen(const struct model *model)
{
    return model->screen == PLACE_MEETING && meeting_of(model)->choosing.lesson_count;
}

const struct action meeting_link_keys[] = {
    {"Ctrl-G", IF_ROOM, {"link", "링크"}, .call = press_link, .here = is_on}, {0}};
const struct action meeting_link_offers[] = {
    {"u", IF_ROOM, {"link", "링크"}, .call = press_link, .here = is_chosen},
    {"u", IN_HELP, {"link", "링크"}, .call = press_link, .on = SHOWS_WORK, .here = is_on},
    {0}};

/* A guest may have the other language, and its unit: "4만 건". */
static void guess_take(const struct model *model, const char *words, struct chat_line *line)
{
    const struct flow *flow = flow_of(model);
    const struct lesson_text *other = &flow->lesson->text[model->language == LANGUAGE_EN];
    const char *unit = other->questions[flow->question].unit;
    int64_t number;
    size_t bytes = strlen(words);
    if (!lesson_guess_read(flow_question(model), words, &number) && bytes > strlen(unit) &&
        strcmp(words + bytes - strlen(unit), unit) == 0)
        bytes -= strlen(unit);
    snprintf(line->text, sizeof line->text, "%.*s", (int)bytes, words);
}

bool invited_unwrap(const struct model *model, struct chat_line *line, struct text *why)
{
    const struct flow *flow = flow_of(model);
    const char *at = line->text;
    struct link_line read;
    if (!flow_question(model) || !link_line_next(&at, &read))
        return true;
    if (!link_line_fits(&read, LINE_GUESS, flow->lesson->id, model->look.seed, model->language,
                        why))
        return false;
    bool second = flow->second[flow->question] || model->asking == FIELD_DIFFER;
    const char *wrong = NULL;
    if (strcmp(read.cells[0], flow_question(model)->name) != 0)
        wrong = tr(model->language, "{0}: the line answers the question {1}, not {2}.",
                   "{0}: {2} 질문이 아니라 {1} 질문의 답입니다.");
    else if (!strchr(read.cells[1], second ? '2' : '1'))
        wrong = second ? tr(model->language, "{0}: that is the first guess, not the second.",
                            "{0}: 두 번째가 아니라 첫 번째 예측입니다.")
                       : tr(model->language, "{0}: that is the second guess, not the first.",
                            "{0}: 첫 번째가 아니라 두 번째 예측입니다.");
    if (wrong) {
        text_add_template(
            why, wrong,
            (const char *const[4]){read.name, read.cells[0], flow_question(model)->name});
        return false;
    }
    snprintf(line->name, sizeof line->name, "%s", read.name);
    guess_take(model, read.cells[2], line);
    return true;
}
