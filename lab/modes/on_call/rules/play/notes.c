/* Records the notes of an advanced incident, and asks the three questions of a lone `#`. */
#include "lab/modes/on_call/rules/play/on_call_state.h"

#include <string.h>

static const struct words note_questions[] = {
    [ONCALL_PROMPT_OBSERVATION] = {{"Observation", "관찰한 내용"}},
    [ONCALL_PROMPT_HYPOTHESIS] = {{"Hypothesis", "가설"}},
    [ONCALL_PROMPT_DISPROOF] = {
        {"What would disprove the hypothesis", "가설이 틀렸다면 나타날 현상"}}};

void notes_add(struct oncall *oncall, const char *author, const char *text)
{
    transcript_add(oncall, ONCALL_NOTE, text);
    text_add(&TEXT(oncall->transcript[oncall->transcript_count - 1].author), author);
}

void notes_answer_question(struct oncall *oncall, const char *author, const char *answer)
{
    char note[LINE_MAX_BYTES + 100];
    text_printf(&TEXT(note), "%s: %s", oncall_question(oncall), answer);
    if (*answer)
        notes_add(oncall, author, note);

    if (oncall->prompt_state == ONCALL_PROMPT_DISPROOF)
        oncall->prompt_state = ONCALL_PROMPT_COMMAND;
    else
        oncall->prompt_state++;
}

bool notes_take_line(struct oncall *oncall, const char *line)
{
    if (oncall->prompt_state > ONCALL_PROMPT_PREDICTION) {
        notes_answer_question(oncall, "", line);
        return true;
    }
    if (line[0] != '#' || oncall->prompt_state != ONCALL_PROMPT_COMMAND)
        return false;

    const char *note = line + 1 + strspn(line + 1, " ");
    if (*note)
        notes_add(oncall, "", note);
    else
        oncall->prompt_state = ONCALL_PROMPT_OBSERVATION;
    return true;
}

enum oncall_prompt_state oncall_prompt_state(const struct oncall *oncall)
{
    return oncall->prompt_state;
}

const char *oncall_question(const struct oncall *oncall)
{
    if (oncall->prompt_state > ONCALL_PROMPT_PREDICTION)
        return note_questions[oncall->prompt_state].in[oncall->options.language];
    if (oncall->prompt_state == ONCALL_PROMPT_PREDICTION || oncall->offers_prediction)
        return oncall->question;
    return "";
}
