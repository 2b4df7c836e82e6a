/* Lists the core topics, so that the host can add them to the plan or remove them. */
#include "lab/app/input/keys.h"
#include "lab/app/view/lesson_list.h"
#include "lab/app/view/page.h"
#include "lab/screens/lesson/meeting/agenda.h"
#include "lab/tui/ui/controls.h"

#define TOPIC_INDENT 6

static void move_topic_pick(struct model *model, int delta)
{
    meeting_of(model)->picked_topic =
        step_within(meeting_of(model)->picked_topic, delta, meeting_list_topics(model)->count - 1);
}

static void toggle_picked_topic(struct model *model)
{
    agenda_toggle(model, meeting_list_topics(model)->items[meeting_of(model)->picked_topic]);
}

static const struct action topic_picker_keys[] = {
    {"Down", ON_LINE, {"select", "선택"}, .step = move_topic_pick, .by = 1, .shown = "↑↓"},
    {"Up", UNLISTED, .step = move_topic_pick, .by = -1},
    {"Space", ON_LINE, {"add or remove", "추가하거나 빼기"}, .call = toggle_picked_topic},
    {"Enter", ON_LINE, {"done", "완료"}, .call = keys_leave_field},
    {"Esc", UNLISTED, .call = keys_leave_field},
    {0}};

const struct screen topic_picker = {.keys = topic_picker_keys,
                                    .stands = FIELD_WITHOUT_TEXT,
                                    .step = move_topic_pick,
                                    .row_clicked = toggle_picked_topic};

void topic_picker_draw(const struct model *model, struct canvas *canvas)
{
    const struct meeting_topics *topics = meeting_list_topics(model);
    const struct agenda *plan = &meeting_of(model)->plan;
    struct rect area = home_body(canvas);
    const int end = area.column + area.columns - 1;
    const bool is_padded = canvas->large || canvas->phone;
    const int bottom = area.row + area.rows - 1 - 2 * is_padded;
    area.row += 1 + ui_paragraph(canvas, area, 0, STYLE_STRONG,
                                 tr(model->language, "Which core topics should the meeting run?",
                                    "모임에서 어떤 핵심 주제를 실험할까요?"));
    area.rows = 2;

    /* A list that scrolls keeps the selection in its middle, so that a tap can reach each row. */
    const int count = (int)topics->count;
    const int pitch = TAP_ROWS - (!canvas->phone && count * TAP_ROWS > bottom - area.row);
    const int visible = ui_min(count, ui_max(1, (bottom - area.row) / pitch));
    const int first =
        ui_max(0, ui_min((int)meeting_of(model)->picked_topic - visible / 2, count - visible));
    ui_scrollbar(canvas, area.row, end + 1, visible * pitch, first, visible, count);
    for (int i = first; i < first + visible; i++, area.row += pitch) {
        const struct lesson_text *text = &topics->items[i]->text[model->language];
        const int distance = i - (int)meeting_of(model)->picked_topic;
        const bool is_planned = agenda_position(plan, topics->items[i]->id) < plan->lesson_count;
        if (!distance)
            ui_selection(canvas, area);
        ui_text(canvas, area.row, area.column + 2, 0, STYLE_MUTED,
                is_planned ? UI_YOU("[x]") : "[ ]");
        ui_text_ellipsis(canvas, area.row, area.column + TOPIC_INDENT, end, STYLE_STRONG,
                         text->title);
        ui_text_ellipsis(canvas, area.row + 1, area.column + TOPIC_INDENT, end, STYLE_MUTED,
                         text->asks);
        canvas_spot(canvas, area.row, area.column, pitch, area.columns, spot_row(distance));
    }

    area.row += pitch < TAP_ROWS && area.row < bottom;
    ui_button(canvas, area.row + is_padded, area.column,
              &(struct ui_button){"Enter", tr(model->language, "Done", "완료"), .primary = true,
                                  .padded = is_padded});
}
