/* The keys and the table of a night that several people play.  See nights.h. */
#include "lab/screens/on_call/nights.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/chat_step.h"
#include "lab/app/for_chat.h"
#include "lab/app/keys.h"
#include "lab/course/incident/play/nights.h"
#include "lab/base/paths/address.h"
#include "lab/screens/on_call/screen.h"
#include "lab/screens/on_call/words.h"
#include "lab/app/view/inside.h"
#include "lab/app/view/sheet.h"

#define LOSS_WIDTH 9

static void press_link(struct model *model)
{
    const struct oncall *oncall = on_call_of(model)->oncall;
    char address[ADDRESS_NAME_BYTES + 40];
    snprintf(address, sizeof address, "%s&seed=%llu", oncall_incident(oncall)->id,
             (unsigned long long)oncall_seed(oncall));
    for_chat_link(model,
                  tr(model->language,
                     "Whoever opens this gets the same night. At its end each presses c and "
                     "sends that line. Paste the lines into the retrospective.",
                     "이 링크를 열면 같은 밤이 시작됩니다. 끝나면 각자 c를 눌러 나온 줄을 "
                     "보냅니다. 그 줄을 회고 화면에 붙여 넣으세요."),
                  address);
}

static bool has_address(const struct model *model)
{
    return on_call_of(model)->oncall && oncall_incident(on_call_of(model)->oncall)->id[0];
}

const struct action night_link_keys[] = {
    {"u", IF_ROOM, {"link", "링크"}, .call = press_link, .here = has_address}, {0}};

static void line_show(struct model *model)
{
    char line[LINE_FOR_CHAT_BYTES];
    struct text text = TEXT(line);
    text_clear(&text);
    night_line_add(on_call_of(model)->oncall, &text);
    for_chat_line(model,
                  tr(model->language,
                     "Send this line. Paste the others' lines into the retrospective to "
                     "compare your nights.",
                     "이 줄을 보내세요. 다른 사람의 줄을 회고 화면에 붙여 넣으면 비교 표가 "
                     "나옵니다."),
                  line);
}

static void press_named(struct model *model)
{
    if (!for_chat_name_take(model, oncall_nights(on_call_of(model)->oncall)->own))
        return;
    model->asking = FIELD_NONE;
    line_show(model);
}

static const struct action naming_keys[] = {
    {"Enter", ON_LINE, {"show my line", "내 줄 보기"}, .call = press_named},
    {"Esc", ON_LINE, {"leave it", "그만두기"}, .call = keys_leave_field},
    {0}};
static const struct screen naming_field = {
    .keys = naming_keys, .stands = FIELD_IN_PROMPT, .label = {"your name", "이름"}};

static void press_line(struct model *model)
{
    if (oncall_nights(on_call_of(model)->oncall)->own[0]) {
        line_show(model);
        return;
    }
    for_chat_name_offer(model);
    model->asking = &naming_field;
}

static bool is_counted(const struct model *model)
{
    return on_call_of(model)->counted;
}

const struct action night_line_keys[] = {
    {"c", IF_ROOM, {"line for the chat", "채팅용 줄"}, .call = press_line, .here = is_counted},
    {.also = night_link_keys, .line = IN_HELP},
    {0}};

/* --- pasted lines ----------------------------------------------------------------------------- */

static bool understands(const struct model *model, struct chat_said *said)
{
    struct night night;
    struct text shown = TEXT(said->shown);
    text_clear(&shown);
    if (!night_read(on_call_of(model)->oncall, said->text, &night, &shown))
        return false;
    text_add_template(&shown, "{0}: {1}", (const char *const[4]){night.name, night.did});
    return true;
}

/* The line has its own name: the chat's is not asked about. */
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
        if (night_read(oncall, said[i].text, &night, &TEXT(why)) && !nights_take(oncall, &night))
            model_tell(model, "%s",
                       tr(model->language, "The table has room for eight other people.",
                          "표에는 다른 사람을 여덟 명까지 넣을 수 있습니다."));
    }
    model->scroll = 0;
}

const struct chat_reader night_reader = {
    .unwrap = unwrap, .understands = understands, .take = take, .every = true, .nameless = true};

/* --- the table -------------------------------------------------------------------------------- */

static struct phrase columns_of(const char *lost, const char *failed, const char *dark,
                                enum style style)
{
    const char *const words[] = {lost, failed, dark}, *all = "";
    for (int i = 0; i < 3; i++) {
        int spare = LOSS_WIDTH - 1 + i - canvas_width(words[i]); /* 다운타임 is the widest head */
        all = inside_print("%s%*s%s", all, spare > 1 ? spare : 1, "", words[i]);
    }
    return (struct phrase){all, style};
}

static const char *number_of(int64_t number)
{
    return number < 0 ? inside_print("-%s", inside_exact((uint64_t)-number))
                      : inside_exact((uint64_t)number);
}

bool nights_write(const struct model *model, struct sheet *sheet)
{
    static struct night rows[NIGHT_ROWS_MOST];
    struct oncall *oncall = on_call_of(model)->oncall;
    uint32_t count = nights_rows(oncall, rows);
    int width = 0;
    if (!count)
        return false;
    for (uint32_t i = 0; i < count; i++)
        width = canvas_width(rows[i].name) > width ? canvas_width(rows[i].name) : width;
    width = width < 16 ? width : 16;
    sheet_ended(sheet, (struct phrase){0}, (struct phrase){nights_heading(oncall), STYLE_STRONG},
                columns_of(model_say(model, WORD_CALL_COLUMN_LOST),
                           model_say(model, WORD_CALL_COLUMN_FAILED),
                           model_say(model, WORD_CALL_COLUMN_DARK), STYLE_DIM));
    for (const struct night *row = rows; row < rows + count; row++) {
        int spare = width - canvas_width(row->name);
        enum style style = row->name[0] ? STYLE_STRONG : STYLE_PLAIN;
        sheet_ended(sheet,
                    (struct phrase){inside_print("%s%*s  ", row->name, spare > 0 ? spare : 0, ""),
                                    STYLE_ACTION},
                    (struct phrase){row->did, style},
                    columns_of(number_of(row->of[INCIDENT_LOST]),
                               number_of(row->of[INCIDENT_FAILED]),
                               inside_print("%s s", number_of(row->of[INCIDENT_DARK])), style));
    }
    sheet_write(sheet, 2, STYLE_DIM, nights_remark(oncall));
    return true;
}
