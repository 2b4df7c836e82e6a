/* Lists the core topics, so that the host can add them to the plan or remove them. */
#include "lab/app/input/keys.h"
#include "lab/modes/meeting/agenda.h"
#include "lab/tui/ui/text.h"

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

static const struct lesson *topic_picker_get_topic(const struct model *model, int index)
{
    const struct lesson *items[MEETING_TOPICS] = {0};
    list_pickable_topics(model, items);
    return items[index];
}

static void topic_picker_describe(const struct model *model, int index, struct choice_row *row)
{
    const struct lesson *topic = topic_picker_get_topic(model, index);
    const struct agenda *plan = &meeting_of(model)->plan;
    text_add(&TEXT(row->label), topic->text[model->language].title);
    text_add(&TEXT(row->note), topic->text[model->language].asks);
    row->is_checked = agenda_position(plan, topic->id) < plan->lesson_count;
}

static void topic_picker_select_row(struct model *model, int index)
{
    meeting_of(model)->picked_topic = (uint32_t)index;
}

static void topic_picker_toggle(struct model *model, int index)
{
    agenda_toggle(model, topic_picker_get_topic(model, index));
}

static bool topic_picker_get_choices(const struct model *model, struct choice_list *list)
{
    const struct lesson *items[MEETING_TOPICS];
    const int count = (int)list_pickable_topics(model, items);
    *list = (struct choice_list){
        .count = count,
        /* The list may have become shorter since the row was selected. */
        .selected = ui_min((int)meeting_of(model)->picked_topic, count - 1),
        .describe = topic_picker_describe,
        .select = topic_picker_select_row,
        .toggle = topic_picker_toggle,
        .confirm = keys_leave_field,
        .heading = tr(model->language, "Which core topics should the meeting run?",
                      "모임에서 어떤 핵심 주제를 실험할까요?"),
        .toggle_label = tr(model->language, "add or remove", "추가하거나 빼기"),
        .confirm_label = tr(model->language, "Done", "완료")};
    return true;
}

const struct screen topic_picker = {
    .keys = picker_keys, .stands = FIELD_WITHOUT_TEXT, .choices = topic_picker_get_choices};
