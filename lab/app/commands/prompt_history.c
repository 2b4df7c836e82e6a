/* Keeps the most recent commands. */
#include "lab/app/commands/prompt_history.h"

#include <stdio.h>
#include <string.h>

struct prompt *prompt_of(const struct model *model)
{
    static const struct state_type type = {sizeof(struct prompt)};
    return model_state(model, &type);
}

void prompt_history_append(struct model *model, const char *line)
{
    struct prompt *prompt = prompt_of(model);
    if (prompt->count && strcmp(prompt->lines[prompt->count - 1], line) == 0) {
        prompt->at = prompt->count;
        return;
    }
    if (prompt->count == HISTORY_LINES) {
        memmove(prompt->lines[0], prompt->lines[1], sizeof prompt->lines - LINE_BYTES);
        prompt->count--;
    }
    snprintf(prompt->lines[prompt->count++], LINE_BYTES, "%s", line);
    prompt->at = prompt->count;
}
