/* `outage check`: on the smallest screen no text of the lesson is cut. */
#include "lab/base/errors.h"
#include "lab/course/lesson/check.h"
#include "lab/course/lesson/pages.h"

static void report_cut(void *user, enum language language, uint32_t line, const char *words)
{
    struct check *check = user;
    check_fail(check, spot_text(&check->lesson->text[language], line, NULL), ERROR_LESSON_CUT,
               words, NULL, NULL);
}

void check_pages(struct check *check, struct lesson *lesson)
{
    if (check->failed) /* what cannot be run cannot be walked through */
        return;
    lesson_pages(lesson, report_cut, check);
}
