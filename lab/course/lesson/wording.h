/* A meeting's question as the group saw it. It is stored with the first guess, because a lesson can
 * keep a question's name while its numbers and its text change. */
#ifndef LAB_COURSE_LESSON_WORDING_H
#define LAB_COURSE_LESSON_WORDING_H

#include "lab/course/lesson/recap.h"

/* A part is empty if nothing was stored for it. The lesson's text then applies. */
struct wording {
    char question[RECAP_BYTES];
    char choices[LESSON_CHOICES][SAVED_WORDS_BYTES];
    char scenario[RECAP_BYTES];
    char unit[SAVED_QUESTION_BYTES];
};

/* Stores the lesson's question of this name in both languages. Returns false on a write error. */
bool wording_store(struct progress *progress, const struct saved_attempt *attempt,
                   const struct lesson *lesson, const char *name, uint64_t now_ms);
/* Returns false, with empty parts, if there is no record. */
bool wording_load(struct progress *progress, const struct saved_attempt *attempt, const char *name,
                  enum language language, struct wording *wording);
/* Returns whether the lesson still asks the question of this result, but in other words. `lesson`
 * may be NULL. */
bool wording_has_changed(const struct lesson *lesson, const struct saved_counted *counted);
/* Returns NULL if no choice is stored at this index, which may be any number. */
const char *wording_get_choice(const struct wording *wording, int64_t index);
/* Returns the question's scenario, or else the recap's, and copies it to `previous`. Returns "" if
 * `previous` already has it, because the questions of one act share their scenario. */
const char *wording_next_scenario(const struct wording *wording, const struct recap *recap,
                                  char previous[RECAP_BYTES]);

#endif
