/* Marks on a lesson's map by name: the page knows only bits, the lesson's world what they mean. */
#include "lab/session/session.h"
#include "lab/course/lesson/run.h"
#include "lab/modes/meeting/summary/retro.h"

#include <string.h>

/* Returns NULL if the world cannot be built.  The names live as long as the session. */
static struct session *open_marks(const struct lesson *lesson, const struct question *question,
                                  const char *names[LESSON_MARKS], unsigned *count)
{
    struct error error = {0};
    struct session_options options = {.file = lesson->world_path};
    struct session *session = session_open(lesson->world, strlen(lesson->world), &options, &error);
    *count = 0;
    if (!session || session_build(session) == SESSION_FAILED) {
        session_close(session);
        return NULL;
    }
    *count = lesson_marks(question, session_variant(session, 0)->world, names);
    return session;
}

void retro_choices_add(struct text *to, const struct lesson *lesson,
                       const struct question *question, const struct wording *wording)
{
    const char *names[LESSON_MARKS];
    unsigned count = 0;
    bool is_map = question && question->form == QUESTION_MAP;
    struct session *session = is_map ? open_marks(lesson, question, names, &count) : NULL;
    for (; !is_map && count < LESSON_CHOICES; count++) {
        names[count] = wording_get_choice(wording, count);
        if (!names[count] && question)
            names[count] = question->choices[count];
        if (!names[count])
            break;
    }
    for (unsigned i = 0; i < count; i++)
        text_printf(to, "%u. %s\n", i + 1, names[i]);
    session_close(session);
}

bool retro_marks_add(const struct lesson *lesson, const struct question *question, int64_t bits,
                     struct text *to)
{
    const char *names[LESSON_MARKS];
    unsigned count;
    struct session *session = open_marks(lesson, question, names, &count);
    bool built = session != NULL;
    text_clear(to);
    lesson_marks_add(to, names, count, bits);
    session_close(session);
    return built;
}
