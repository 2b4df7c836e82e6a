/* Lists the core topics, so that the host can add them to the plan or remove them. */
#include "lab/app/input/keys.h"
#include "lab/app/view/page.h"
#include "lab/course/path/lesson_list.h"
#include "lab/modes/meeting/agenda.h"
#include "lab/tui/ui/controls.h"

#define TOPIC_INDENT 6

/* The plan's other tours follow the core topics, so that they can be removed too. */
static uint32_t list_pickable_topics(const struct model *model,
                                     const struct lesson *items[MEETING_TOPICS])
{
    const struct meeting_topics *topics = meeting_list_topics(model);
    const struct agenda *plan = &meeting_of(model)->plan;
    uint32_t count = 0;
    for (uint32_t i = 0; i < topics->total_count; i++)
        if (i < topics->count || agenda_position(plan, topics->items[i]->id) < plan->lesson_count)
            items[count++] = topics->items[i];
    return count;
}

void topic_picker_select(struct model *model, const struct lesson *topic)
{
    const struct lesson *items[MEETING_TOPICS];
    for (uint32_t i = list_pickable_topics(model, items); i-- > 0;)
        if (items[i] == topic)
            meeting_of(model)->picked_topic = i;
}

/* The list may have become shorter since the row was selected. */
static int get_picked_topic_row(const struct model *model, uint32_t count)
{
    return ui_max(0, ui_min((int)meeting_of(model)->picked_topic, (int)count - 1));
}

static void move_topic_pick(struct model *model, int delta)
{
    const struct lesson *items[MEETING_TOPICS];
    const uint32_t count = list_pickable_topics(model, items);
    meeting_of(model)->picked_topic =
        step_within((uint32_t)get_picked_topic_row(model, count), delta, count - 1);
}

static void toggle_picked_topic(struct model *model)
{
    const struct lesson *items[MEETING_TOPICS] = {0};
    const uint32_t count = list_pickable_topics(model, items);
    if (count)
        agenda_toggle(model, items[get_picked_topic_row(model, count)]);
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
    const struct lesson *items[MEETING_TOPICS];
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
    const int count = (int)list_pickable_topics(model, items);
    const int picked = get_picked_topic_row(model, (uint32_t)count);
    const int pitch = TAP_ROWS - (!canvas->phone && count * TAP_ROWS > bottom - area.row);
    const int visible = ui_min(count, ui_max(1, (bottom - area.row) / pitch));
    const int first = ui_max(0, ui_min(picked - visible / 2, count - visible));
    ui_scrollbar(canvas, area.row, end + 1, visible * pitch, first, visible, count);
    for (int i = first; i < first + visible; i++, area.row += pitch) {
        const struct lesson_text *text = &items[i]->text[model->language];
        const int distance = i - picked;
        const bool is_planned = agenda_position(plan, items[i]->id) < plan->lesson_count;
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
