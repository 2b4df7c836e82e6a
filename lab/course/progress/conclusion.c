/* Stores a topic's conclusion as results. See conclusion.h. */
#include "lab/course/progress/conclusion.h"

#include <string.h>

#include "lab/base/words/words.h"

#define CONCLUSION_MAX_COLUMNS 16

static struct saved_result make_conclusion_key(const struct saved_attempt *attempt,
                                               enum language language, enum conclusion_part part)
{
    static const char *const names[CONCLUSION_PARTS] = {"question", "conditions", "cells",
                                                        "answer"};
    struct saved_result key = {.topic = "meeting-conclusion", .started_ms = attempt->started_ms};
    memcpy(key.subject, attempt->lesson, sizeof key.subject);
    text_printf(&TEXT(key.name), "%s/%s", names[part], tr(language, "en", "ko"));
    return key;
}

bool conclusion_store(struct progress *progress, const struct saved_attempt *attempt,
                      enum language language, const struct conclusion *conclusion, uint64_t now_ms)
{
    for (enum conclusion_part part = 0; part < CONCLUSION_PARTS; part++) {
        struct saved_result key = make_conclusion_key(attempt, language, part);
        key.number = conclusion->column_count;
        if (!progress_result_text(progress, &key, conclusion->parts[part], now_ms))
            return false;
    }
    return true;
}

bool conclusion_load(struct progress *progress, const struct saved_attempt *attempt,
                     enum language language, struct conclusion *conclusion)
{
    for (enum conclusion_part part = 0; part < CONCLUSION_PARTS; part++) {
        struct saved_result key = make_conclusion_key(attempt, language, part);
        if (!progress_result_find(progress, &key, conclusion->parts[part], CONCLUSION_BYTES) ||
            key.number < 1 || key.number > CONCLUSION_MAX_COLUMNS) {
            memset(conclusion, 0, sizeof *conclusion);
            return false;
        }
        conclusion->column_count = (int)key.number;
    }
    return true;
}

struct saved_result conclusion_make_question_key(uint64_t meeting_ms, const char *lesson)
{
    struct saved_result key = {
        .topic = "meeting-asked", .started_ms = meeting_ms, .name = "question"};
    text_add(&TEXT(key.subject), lesson);
    return key;
}

void progress_result_update(struct progress *progress, struct saved_result key, const char *text,
                            uint64_t now_ms)
{
    char stored[ASKED_BYTES] = "";
    progress_result_find(progress, &key, stored, sizeof stored);
    if (strcmp(stored, text) != 0)
        progress_result_text(progress, &key, text, now_ms);
}
