/*
 * Records a drill's inputs, and replays them to restore unfinished work. The simulation is
 * deterministic, so the inputs and their ticks are enough.
 *
 * A record is "KIND TICK LENGTH\n", followed by LENGTH bytes of text and another newline.
 */
#include <inttypes.h>
#include <stdlib.h>

#include "lab/base/files/alloc.h"
#include "lab/modes/on_call/rules/drill/state.h"

struct drill_input {
    enum drill_input_kind kind;
    uint64_t tick;
    char text[TEXT_FILE_BYTES_MAX + 1];
};

/* --- Recording -------------------------------------------------------------------------------- */

void drill_journal_append(struct drill *drill, enum drill_input_kind kind, const char *text)
{
    struct text *journal = &drill->journal;
    if (!journal->at)
        *journal = (struct text){xcalloc(DRILL_JOURNAL_BYTES, 1), DRILL_JOURNAL_BYTES, 0, false};

    /* Only a refused line can be longer, and its start is refused as well. */
    const size_t length = strnlen(text, TEXT_FILE_BYTES_MAX);
    text_printf(journal, "%c %" PRIu64 " %zu\n", kind, drill->tick_count, length);
    text_add_bytes(journal, text, length);
    text_add(journal, "\n");
}

void drill_journal_append_line(struct drill *drill, const char *line)
{
    /* The editor's commands act on a buffer that was typed outside the console. */
    struct shell *shell = drill_shell(drill);
    if (shell_is_editing(shell) && shell->editor.is_modified)
        drill_journal_append(drill, DRILL_INPUT_MODIFIED_BUFFER, shell->editor.text);
    else if (shell_is_editing(shell))
        drill_journal_append(drill, DRILL_INPUT_BUFFER, shell->editor.text);

    shell->forgets_callers = drill->replays_old_line;
    drill_journal_append(drill, drill->replays_old_line ? DRILL_INPUT_OLD_LINE : DRILL_INPUT_LINE,
                         line);
}

const struct text *drill_journal_get(const struct drill *drill)
{
    return &drill->journal;
}

/* --- Replaying -------------------------------------------------------------------------------- */

/* Returns the next record's start, or NULL at the end or at a damaged record. */
static const char *drill_journal_parse(const char *record, struct drill_input *input)
{
    if (!record[0] || record[1] != ' ')
        return NULL;

    char *end;
    input->kind = (enum drill_input_kind)record[0];
    input->tick = strtoull(record + 1, &end, 10);
    const uint64_t length = strtoull(end, &end, 10);
    if (*end != '\n' || length >= sizeof input->text)
        return NULL;

    const char *text = end + 1;
    if (strnlen(text, (size_t)length) < length || text[length] != '\n')
        return NULL;
    text_add_bytes(&TEXT_CLEARED(input->text), text, (size_t)length);
    return text + length + 1;
}

static void drill_journal_apply(struct drill *drill, const struct drill_input *input)
{
    /* The clock stops by itself, so a damaged tick cannot make this loop endless. */
    while (drill->tick_count < input->tick && drill_is_clock_running(drill))
        drill_tick(drill);

    struct shell_editor *editor = &drill_shell(drill)->editor;
    switch (input->kind) {
    case DRILL_INPUT_LINE:
    case DRILL_INPUT_OLD_LINE:
        /* In another version, the previous command may take longer than it did. */
        drill_advance_until_ready(drill);
        drill->replays_old_line = input->kind == DRILL_INPUT_OLD_LINE;
        drill_submit_line(drill, input->text);
        drill->replays_old_line = false;
        break;
    case DRILL_INPUT_CANCEL:
        drill_cancel(drill);
        break;
    case DRILL_INPUT_DISCARD:
        drill_discard_incomplete(drill);
        break;
    case DRILL_INPUT_HINT:
        drill_request_hint(drill);
        break;
    case DRILL_INPUT_BUFFER:
    case DRILL_INPUT_MODIFIED_BUFFER:
        editor->is_modified = input->kind == DRILL_INPUT_MODIFIED_BUFFER;
        text_add(&TEXT_CLEARED(editor->text), input->text);
        break;
    }
}

void drill_journal_replay(struct drill *drill, const char *journal)
{
    struct drill_input input;
    while ((journal = drill_journal_parse(journal, &input)) != NULL)
        drill_journal_apply(drill, &input);

    if (!drill_is_following(drill))
        drill_advance_until_ready(drill);
}
