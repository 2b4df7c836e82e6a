/* Which acts of a lesson are played: all of them alone, one in a meeting, the others as homework.
 */
#include "lab/screens/lesson/flow/flow.h"

uint32_t flow_acts_guessed(const struct model *model)
{
    const struct lesson_text *text = flow_text(model);
    uint32_t acts = 0;
    for (uint32_t i = 0; i < text->question_count && i < QUESTIONS_MAX; i++)
        for (uint32_t person = 0; person < PEOPLE_MAX; person++)
            if (flow_of(model)->guesses[i][person].locked || flow_of(model)->second[i])
                acts |= 1u << text->questions[i].part;
    return acts;
}

uint32_t flow_act_after(const struct model *model)
{
    for (uint32_t act = flow_of(model)->act + 1; act < flow_acts(model); act++)
        if (!meeting_of(model)->on && !(flow_of(model)->played >> act & 1))
            return act;
    return UINT32_MAX;
}

uint32_t flow_act_before(const struct model *model)
{
    for (uint32_t act = flow_of(model)->act; !meeting_of(model)->on && act-- > 0;)
        if (flow_acts_guessed(model) >> act & 1)
            return act;
    return UINT32_MAX;
}

/* A group that has begun to guess stays with that act. */
uint32_t flow_meeting_act(const struct model *model)
{
    const char *name = flow_text(model)->front[FRONT_MEETING].words;
    for (uint32_t act = flow_acts(model); act-- > 0;)
        if (flow_acts_guessed(model) >> act & 1)
            return act;
    return name ? lesson_part_of(flow_text(model), STEP_PREDICT, name) : 0;
}

/* Brief and Try show the world of the first act, whose question guards its fault there. */
void flow_act_for(struct model *model, enum lesson_step step)
{
    struct flow *flow = flow_of(model);
    uint32_t act = flow->act;
    if (step < STEP_PREDICT)
        act = 0;
    else if (meeting_of(model)->on && flow->step < STEP_PREDICT && !flow->by_hand && !flow->shown)
        act = flow_meeting_act(model);
    if (act == flow->act)
        return;
    flow->act = act;
    flow->question = flow_first_question(model);
    flow_hide(model);
}
