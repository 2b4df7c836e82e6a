/* Checks of a lesson's front matter: its id is its folder's, what it needs is there. */
#include "lab/base/errors.h"
#include "lab/course/lesson/check.h"

#include <string.h>

#include "lab/base/paths/content_paths.h"

#define MINUTES_MOST 120

static bool is_called(const char *folder, const char *id)
{
    char own[256] = "";
    struct text word = TEXT(own);
    content_short_name(folder, &word);
    return strcmp(own, id) == 0;
}

/* Another lesson has the id: beside this one, or of those that the lab shows. */
static bool lesson_there(const struct check *check, const char *id)
{
    char path[CONTENT_PATH_BYTES];
    bool there = false;
    text_printf(&TEXT(path), "%s/..", check->folder);
    for (unsigned all = 0; all < 2 && !there; all++) {
        uint32_t count;
        struct content *list = all ? content_paths_list(SHELF_LESSONS, &count)
                                   : content_paths_in(path, SHELF_LESSONS, &count);
        for (uint32_t i = 0; i < count && !there; i++)
            there = is_called(list[i].path, id);
        content_paths_free(list, count);
    }
    return there && !is_called(check->folder, id);
}

static void check_needs(struct check *check, const struct lesson_text *text)
{
    const struct front_line *needs = &text->front[FRONT_NEEDS];
    const char *at = needs->words ? needs->words : "";
    while (*(at += strspn(at, ", []")) != 0) {
        char id[64];
        size_t bytes = strcspn(at, ", []");
        text_add_bytes(&TEXT(id), at, bytes);
        at += bytes;
        if (!lesson_there(check, id))
            check_fail(check, spot_text(text, needs->line, id), ERROR_LESSON_NEEDS, id, NULL, NULL);
    }
}

static void check_minutes(struct check *check, const struct lesson_text *text)
{
    const struct front_line *minutes = &text->front[FRONT_MINUTES];
    uint64_t number;
    struct error error;
    struct spot spot = spot_text(text, minutes->line, minutes->words);
    if (!value_parse(minutes->words, UNIT_COUNT, NULL, &number, &error))
        check_fail(check, spot, ERROR_BAD_VALUE, minutes->words, "minutes", "10");
    else if (number < 1 || number > MINUTES_MOST)
        check_fail(check, spot, ERROR_OUT_OF_RANGE, minutes->words, "1", "120");
}

/* It may be missing: what a screen shows in place of the map. */
static void check_view(struct check *check, const struct lesson_text *text)
{
    const struct front_line *view = &text->front[FRONT_VIEW];
    if (view->words && !lesson_view_known(view->words))
        check_fail(check, spot_text(text, view->line, view->words), ERROR_NOT_A_CHOICE, view->words,
                   "ladder", NULL);
}

static void check_meeting(struct check *check, const struct lesson_text *text)
{
    const struct front_line *act = &text->front[FRONT_MEETING];
    if (!act->words)
        return;
    const char *found =
        text->parts[STEP_PREDICT][lesson_part_of(text, STEP_PREDICT, act->words)].name;
    if (strcmp(found, act->words) != 0)
        check_fail(check, spot_text(text, act->line, act->words), ERROR_NOT_A_CHOICE, act->words,
                   found, NULL);
}

void check_front(struct check *check)
{
    char id[256] = "";
    struct text word = TEXT(id);
    content_short_name(check->folder, &word);
    for (unsigned language = 0; language < 2; language++) {
        const struct lesson_text *text = &check->lesson->text[language];
        for (unsigned key = 0; key < FRONT_VIEW; key++) {
            const struct front_line *line = &text->front[key];
            if (!line->words || (!line->words[0] && key != FRONT_NEEDS))
                check_fail(check, spot_text(text, line->line, NULL), ERROR_LESSON_FRONT,
                           lesson_front_keys[key], NULL, NULL);
        }
        const struct front_line *own = &text->front[FRONT_ID];
        if (own->words && own->words[0] && strcmp(own->words, id) != 0)
            check_fail(check, spot_text(text, own->line, own->words), ERROR_LESSON_ID, own->words,
                       id, NULL);
        if (text->front[FRONT_MINUTES].words && text->front[FRONT_MINUTES].words[0])
            check_minutes(check, text);
        check_needs(check, text);
        check_view(check, text);
        check_meeting(check, text);
    }
}
