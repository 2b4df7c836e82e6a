/* Before the fault the run waits for one of the group to call it: another person each question. */
#include "lab/screens/lesson/meeting/meeting.h"

#include "lab/app/drive.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/words.h"

uint64_t meeting_call_ns(const struct model *model)
{
    uint64_t fault_ns = flow_of(model)->script.fault_ns;
    return fault_ns ? fault_ns - 1 : 0;
}

static const char *person_after(const struct model *model, uint32_t places)
{
    return person_name(model, (meeting_of(model)->at + places) % flow_of(model)->people);
}

/* The first person usually shares the screen, so the second begins. */
static void tell_who_calls(struct model *model)
{
    struct text to = TEXT(model->message);
    uint32_t question = flow_first_question(model);
    text_clear(&to);
    if (!flow_of(model)->second[question] && !flow_differ(model, question))
        text_add_template(&to, model_say(model, WORD_OTHER_SIDE),
                          (const char *const[4]){person_after(model, 2)});
    text_add_template(&to, model_say(model, WORD_CALLS_IT),
                      (const char *const[4]){person_after(model, 1)});
    model->redraw = true;
}

bool meeting_call(struct model *model)
{
    if (session_now(model->session) < meeting_call_ns(model))
        return false;
    flow_of(model)->script.call = model->drive.rushing ? CALL_NONE : CALL_ASKED;
    if (model->drive.rushing)
        return true;
    drive_play(model, false);
    tell_who_calls(model);
    return true;
}

bool meeting_waits_for_call(const struct model *model)
{
    return model->screen == PLACE_WATCH && flow_of(model)->script.call == CALL_ASKED &&
           !drive_moving(&model->drive) && model->look.now_ns <= meeting_call_ns(model);
}

void meeting_remind(struct model *model)
{
    if (meeting_waits_for_call(model) && !model->message[0] && model->asking == FIELD_NONE &&
        model->look.now_ns == meeting_call_ns(model))
        tell_who_calls(model);
}

void meeting_called(struct model *model)
{
    flow_of(model)->script.call = CALL_NONE;
    model->message[0] = 0;
    drive_play(model, true);
}
