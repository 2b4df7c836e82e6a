/* Chooses what a meeting's summary says about a question, so that the screen, the copy for the chat
 * and the Markdown file agree. */
#ifndef LAB_MODES_MEETING_SUMMARY_STUDY_NOTES_H
#define LAB_MODES_MEETING_SUMMARY_STUDY_NOTES_H

#include "lab/modes/meeting/summary/conclusion.h"
#include "lab/modes/meeting/summary/retro.h"

#define STUDY_NOTES_MAX 4

struct study_question {
    const struct planned_answer *asked;
    const struct conclusion *conclusion;
    const struct conclusion_numbers *numbers;
    const struct lesson *lesson; /* NULL if it no longer exists. */
};

struct study_note {
    enum retro_word label;
    const char *text; /* It points into the conclusion, and has `code` in backticks. */
};

/* Returns the number of notes, none of which is empty. */
int study_notes_list(struct study_note notes[STUDY_NOTES_MAX],
                     const struct study_question *question);
/* Returns the question that the lab answered, which may be narrower than the group's, or "". */
const char *study_notes_get_lab_question(const struct conclusion *conclusion);
/* Returns the same, or "" if the heading already shows it. */
const char *study_notes_get_reworded_question(const struct study_question *question);
/* Appends the address that opens the steps of the fix. Returns false if there is none. */
bool study_notes_append_steps_address(struct text *to, const struct study_question *question);
/* Returns whether the summary must contain the steps, because no link opens them, as with
 * users' own experiments. */
bool study_notes_include_steps(const struct conclusion *conclusion);
/* Returns false for a story that has reached its conclusion, which makes the scenario redundant. */
bool study_notes_include_scenario(const struct lesson *lesson, const struct conclusion *conclusion);
/* Appends the fixes that the group ran. */
void study_notes_append_choices(struct text *to, const struct recap *recap, const char *separator);

#endif
