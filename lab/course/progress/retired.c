/*
 * Looks up the text of retired questions. A record stores neither the choices nor, unless it has a
 * result, the wording.
 */
#include "lab/course/progress/retired.h"

#include <string.h>

static const struct retired_question questions[] = {
#include "lab/course/progress/retired.def"
};

const struct retired_question *retired_find(const char *lesson, const char *name)
{
    for (size_t i = 0; i < sizeof questions / sizeof *questions; i++)
        if (strcmp(questions[i].lesson, lesson) == 0 && strcmp(questions[i].name, name) == 0)
            return &questions[i];
    return NULL;
}
