/* Shortens a meeting's summary to one chat message: the questions, their conclusions and links. */
#include <assert.h>
#include <string.h>

#include "lab/course/experiment/topic_lesson.h"
#include "lab/modes/meeting/records.h"
#include "lab/modes/meeting/beliefs_item.h"
#include "lab/session/link.h"
#include "lab/tui/canvas/grapheme.h"
#include "lab/tui/term/host.h"
#include "lab/tui/ui/text.h"

#define CHAT_MESSAGE_MAX_CHARS 2000 /* Discord's limit for an account without Nitro. */

/* What a message keeps of each question. */
struct chat_detail {
    size_t max_chars; /* The limit for each question and each conclusion. */
    bool has_fixes, has_links;
};

/* Counts UTF-16 code units, as a browser does, which is never less than the number of characters.
 */
static size_t count_chat_chars(const char *text, const char *end)
{
    size_t count = 0;
    for (; text < end; text++) {
        const unsigned char byte = (unsigned char)*text;
        count += (size_t)((byte & 0xc0) != 0x80) + (byte >= 0xf0);
    }
    return count;
}

static void append_shortened_line(struct text *to, const char *styled, size_t max_chars)
{
    char line[CONCLUSION_BYTES];
    ui_unstyled(line, sizeof line, styled);

    const char *end = line;
    for (size_t count = 0; *end;) {
        struct grapheme grapheme;
        const char *next = grapheme_next(end, &grapheme);
        count += count_chat_chars(end, next);
        if (count > max_chars)
            break;
        end = next;
    }

    /* A part of a number would be read as another number. */
    while (*end && end > line && strchr("0123456789,. ", end[-1]))
        end--;
    text_add_bytes(to, line, (size_t)(end - line));
    text_add(to, *end ? "…\n" : "\n");
}

static void append_chat_question(struct text *to, uint32_t number, const char *question,
                                 const struct chat_detail *detail)
{
    text_printf(to, "%s[%u] ", number > 1 ? "\n" : "", number);
    append_shortened_line(to, question, detail->max_chars);
}

static void append_chat_link(struct text *to, const struct study_question *question)
{
    char link[LINK_MAX_CHARS] = "", address[LINE_BYTES];
    record_append_steps_link(&TEXT(link), question);
    if (!link[0] && question->lesson && !lesson_is_topic(question->lesson)) {
        text_printf(&TEXT_CLEARED(address), "#%s", question->lesson->id);
        retro_append_link(&TEXT(link), host_is_page() ? link_page() : NULL, address);
    }
    if (link[0])
        text_printf(to, "%s\n", link);
}

static void append_chat_answer(struct text *to, const struct model *model, uint32_t position,
                               uint32_t answer, const struct chat_detail *detail)
{
    const struct study_question question = record_get_study_question(model, position, answer);
    struct study_note notes[STUDY_NOTES_MAX];
    int count = study_notes_list(notes, &question);
    if (!count) {
        const struct recap *recap = &meeting_of(model)->records[position].recaps[model->language];
        notes[count++] = (struct study_note){RETRO_ANSWER, recap->parts[RECAP_CAUSE]};
    }

    for (const struct study_note *note = notes; note < notes + count; note++) {
        const bool is_conclusion = note->label == RETRO_ANSWER || note->label == RETRO_OWN_NUMBERS;
        if (!note->text[0] || !(is_conclusion || (note->label == RETRO_FIX && detail->has_fixes)))
            continue;
        if (note->label != RETRO_ANSWER)
            text_printf(to, "%s: ", retro_say(model->language, note->label));
        append_shortened_line(to, note->text, detail->max_chars);
    }

    if (detail->has_links)
        append_chat_link(to, &question);
}

/* A shortened claim could say the opposite, so a short message only links to the beliefs. */
static void append_chat_beliefs(struct text *to, const struct model *model,
                                const struct chat_detail *detail)
{
    if (detail->max_chars == CHAT_MESSAGE_MAX_CHARS)
        beliefs_item_append_verdicts(to, model);
    if (!detail->has_links)
        return;

    char address[LINE_BYTES] = "";
    belief_append_address(&TEXT(address), NULL);
    retro_append_link(to, host_is_page() ? link_page() : NULL, address);
    text_add_char(to, '\n');
}

static void append_chat_message(struct text *to, const struct model *model,
                                const struct chat_detail *detail)
{
    const struct agenda *agenda = &meeting_of(model)->agenda;
    uint32_t number = 0;
    for (uint32_t i = 0; i < agenda->lesson_count; i++)
        for (uint32_t k = 0; k < agenda_count_answers(agenda, i); k++) {
            append_chat_question(to, ++number, record_topic_question(model, i, k), detail);
            append_chat_answer(to, model, i, k, detail);
        }

    for (uint32_t i = 0; i < agenda->discussions.count; i++) {
        const struct discussion *discussion = &agenda->discussions.items[i];
        append_chat_question(to, ++number, discussion->question, detail);
        if (discussion->outcome[0])
            append_shortened_line(to, discussion->outcome, detail->max_chars);
        if (discussion->is_beliefs)
            append_chat_beliefs(to, model, detail);
    }
}

void summary_append_chat_message(struct text *to, const struct model *model)
{
    /* The last row fits the longest agenda, which has 40 questions. */
    static const struct chat_detail details[] = {{CHAT_MESSAGE_MAX_CHARS, true, true},
                                                 {CHAT_MESSAGE_MAX_CHARS, false, true},
                                                 {200, false, true},
                                                 {140, false, true},
                                                 {100, false, true},
                                                 {100, false, false},
                                                 {60, false, false},
                                                 {30, false, false},
                                                 {15, false, false},
                                                 {6, false, false}};
    assert(!to->used);

    for (size_t i = 0; i < sizeof details / sizeof *details; i++) {
        text_clear(to);
        append_chat_message(to, model, &details[i]);
        if (!to->cut && count_chat_chars(to->at, to->at + to->used) <= CHAT_MESSAGE_MAX_CHARS)
            return;
    }
}
