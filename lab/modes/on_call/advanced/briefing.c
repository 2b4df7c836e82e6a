/* Draws the text that a page shows in place of the console: the users' report, the goals, the
 * service and the roles.
 */
#include "lab/modes/on_call/advanced/draw.h"

#include "lab/modes/on_call/rules/play/service_map.h"

enum { MAX_COMMAND_COSTS = 12 };

void on_call_append_role(struct text *to, const struct oncall *oncall, int role)
{
    const char *person = oncall_role_person(oncall, (enum oncall_role)role);
    text_printf(to, UI_YOU("%s") "%s%s", person, *person ? ": " : "",
                oncall_role_task(oncall, (enum oncall_role)role));
}

static void write_overview(struct document *document)
{
    enum language language = document->model->language;
    struct oncall_delay costs[MAX_COMMAND_COSTS];
    char text[CONSOLE_TEXT_BYTES];
    if (on_call_of(document->model)->stage == ONCALL_RINGING) {
        document_section(document, INCIDENT_PAGE);
        oncall_goals_add(document->oncall, &TEXT(text));
        document_paragraph(document, 0, STYLE_STRONG, text);
    }
    document_heading(document, tr(language, "Your service", "담당 서비스"));
    document_section(document, INCIDENT_SERVICE);
    document_heading(document, tr(language, "How long your console commands will take",
                                  "콘솔 명령이 적용되기까지 걸리는 시간"));
    for (uint32_t i = 0, count = oncall_list_delays(document->oncall, costs, MAX_COMMAND_COSTS);
         i < count; i++) {
        oncall_delay_add(document->oncall, &TEXT(text), &costs[i]);
        ui_text(document->canvas, document_paragraph(document, 11, STYLE_CODE, costs[i].commands),
                document->area.column, 0, STYLE_MUTED, text);
    }
    document_heading(document, tr(language, "Roles for a group", "여러 명이 함께할 때의 역할"));
    for (int role = 0; role < ONCALL_ROLES; role++) {
        on_call_append_role(&TEXT(text), document->oncall, role);
        document_item(document, oncall_role_name(document->oncall, (enum oncall_role)role), 11,
                      text);
    }
    document_paragraph(
        document, 0, STYLE_MUTED,
        tr(language,
           "Write commands, predictions and notes in your group's chat, then paste the chat here.",
           "명령, 예측, 메모를 모임 채팅에 쓴 뒤 그 채팅을 여기에 붙여 넣으세요."));
}

int briefing_draw(const struct model *model, struct canvas *canvas, struct rect area)
{
    document_show(model, canvas, area, write_overview);
    return area.rows;
}
