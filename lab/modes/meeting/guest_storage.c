/* Stores a guest's answers as results, because a guest has no attempt. See guest_storage.h. */
#include "lab/modes/meeting/guest_storage.h"

#include "lab/modes/meeting/meeting.h"

#define ANSWER_LIFETIME_MS (MINUTE_MS * 60 * 12)

static struct saved_result answer_key(const struct model *model, enum guest_answer kind,
                                      uint32_t round)
{
    struct saved_result key = {.topic = "guest-answer"};
    text_add(&TEXT(key.subject), flow_of(model)->lesson->id);
    text_printf(&TEXT(key.name), "%s/%u/%s", flow_question(model)->name, round,
                kind == ANSWER_TYPED ? "typed" : "submitted");
    return key;
}

void guest_answer_store(struct model *model, enum guest_answer kind, uint32_t round,
                        const char *text)
{
    struct saved_result key = answer_key(model, kind, round);
    if (!model->wall_ms)
        return;
    key.number = (int64_t)model->wall_ms();
    progress_result_text(model->progress, &key, text, model->wall_ms());
}

bool guest_answer_load(const struct model *model, enum guest_answer kind, uint32_t round,
                       struct field *out)
{
    struct saved_result key = answer_key(model, kind, round);
    char text[FIELD_BYTES];
    if (!model->wall_ms || !progress_result_find(model->progress, &key, text, sizeof text) ||
        !text[0] || model->wall_ms() > (uint64_t)key.number + ANSWER_LIFETIME_MS)
        return false;
    field_set(out, text);
    return true;
}
