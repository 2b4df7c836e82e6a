/* Pasted lines wait in a buffer, since one of them may run the clock. */
#include "lab/app/paste.h"

#include <string.h>

#include "lab/app/chat_step.h"
#include "lab/app/prompt.h"
#include "lab/app/task.h"

void paste_begin(struct model *model)
{
    struct paste *paste = &model->paste;
    if (paste->reader)
        paste_drop(model);
    if (paste->used == 0 && chat_step_reader(model) && model->overlay != OVERLAY_HELP) {
        model->overlay = OVERLAY_NONE;
        paste->reader = chat_step_reader(model);
        paste->into = model->asking;
        return;
    }
    if (task_is_on(model))
        return;
    if (paste->used == 0) /* else it goes on where the one before waits */
        paste->into = model->overlay == OVERLAY_NONE ? model->asking : FIELD_NONE;
    if (paste->into == FIELD_NONE && model->session)
        model_tell(model, "%s", model_say(model, WORD_PASTE_WHERE));
}

void paste_drop(struct model *model)
{
    model->paste.used = 0;
    model->paste.into = FIELD_NONE;
    model->paste.reader = NULL;
}

static void leave_out_rest(struct model *model)
{
    if (model->paste.reader)
        model_tell(model,
                   tr(model->language, "That is more than %d KiB. Copy only the last lines.",
                      "%d KiB가 넘습니다. 마지막 몇 줄만 복사하세요."),
                   PASTE_BYTES / 1024);
    else
        model_tell(model, "%s", model_say(model, WORD_PASTE_TOO_LONG));
    paste_drop(model);
}

bool paste_line(struct model *model, const struct key *key)
{
    struct paste *paste = &model->paste;
    const char *text = key->code == KEY_CODE_ENTER  ? "\n"
                       : key->code == KEY_CODE_TAB  ? " "
                       : key->code == KEY_CODE_TEXT ? key->utf8
                                                    : "";
    size_t bytes = strlen(text);
    if (paste->into != FIELD_COMMAND && !paste->reader)
        return false;
    if (paste->used + bytes > sizeof paste->lines) {
        leave_out_rest(model);
        return true;
    }
    memcpy(paste->lines + paste->used, text, bytes);
    paste->used += (uint32_t)bytes;
    paste_go_on(model);
    return true;
}

/* Moves text up to the line's end into the prompt; true when the line is whole. */
static bool take_line(struct model *model)
{
    struct paste *paste = &model->paste;
    char line[FIELD_BYTES];
    uint32_t length = 0;
    while (length < paste->used && paste->lines[length] != '\n')
        length++;
    if (model->field.used + length >= FIELD_BYTES) {
        leave_out_rest(model);
        return false;
    }
    bool whole = length < paste->used;
    memcpy(line, paste->lines, length);
    line[length] = 0;
    paste->used -= length + whole;
    memmove(paste->lines, paste->lines + length + whole, paste->used);
    field_insert(&model->field, line);
    return whole;
}

/* A line that is refused stays in the prompt with its error, and those behind it are left out: they
 * count on it.  So they are when a line asks for a guess. */
void paste_go_on(struct model *model)
{
    while (model->paste.used && !model->paste.reader && !model->drive.rushing &&
           !task_is_on(model)) {
        if (model->asking == FIELD_NONE && model->paste.lines[0] != '\n') {
            model->overlay = OVERLAY_NONE;
            prompt_open(model, "");
        }
        bool whole = take_line(model);
        if (whole && model->field.used && model->asking == FIELD_COMMAND) {
            prompt_commit(model);
            if (model->asking != FIELD_NONE)
                paste_drop(model);
        }
    }
}
