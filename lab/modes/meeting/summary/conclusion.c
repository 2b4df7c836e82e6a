/* Stores a topic's conclusion as results. See conclusion.h. */
#include "lab/modes/meeting/summary/conclusion.h"

#include <stddef.h>
#include <string.h>

#include "sim/engine/minmax.h"

#define CONCLUSION_MAX_COLUMNS 16
#define DEFINITION_KIND        "definition"

static const char *const conclusion_part_names[CONCLUSION_PARTS] = {"question", "conditions",
                                                                    "cells", "answer"};

/* The texts beside the table, any of which may be missing. */
static const struct conclusion_field {
    const char *name;
    size_t offset, bytes;
} conclusion_fields[] = {
    {"definition", offsetof(struct conclusion, definition), CONCLUSION_LINE_BYTES},
    {"settings", offsetof(struct conclusion, settings), CONCLUSION_SETTINGS_BYTES},
    {"entry", offsetof(struct conclusion, entry_question), CONCLUSION_LINE_BYTES},
    {"steps", offsetof(struct conclusion, steps_address), CONCLUSION_LINE_BYTES},
    {"warning", offsetof(struct conclusion, warning), CONCLUSION_LINE_BYTES},
    {"fix", offsetof(struct conclusion, fix), CONCLUSION_FIX_BYTES},
    {"sentence", offsetof(struct conclusion, sentence), CONCLUSION_LINE_BYTES},
    {0}};

/* The first answer has no suffix. */
static struct saved_result add_answer_suffix(struct saved_result key, uint32_t answer)
{
    struct text name = {key.name, sizeof key.name, strlen(key.name), false};
    if (answer)
        text_printf(&name, "/%u", answer + 1);
    return key;
}

static struct saved_result make_conclusion_key(const struct saved_attempt *attempt, uint32_t answer,
                                               enum language language, const char *part)
{
    struct saved_result key = {.topic = "meeting-conclusion", .started_ms = attempt->started_ms};
    memcpy(key.subject, attempt->lesson, sizeof key.subject);
    text_printf(&TEXT(key.name), "%s/%s", part, tr(language, "en", "ko"));
    return add_answer_suffix(key, answer);
}

bool conclusion_exists(const struct conclusion *conclusion)
{
    return conclusion->column_count || conclusion->sentence[0];
}

bool conclusion_store(struct progress *progress, const struct saved_attempt *attempt,
                      uint32_t answer, enum language language, const struct conclusion *conclusion,
                      uint64_t now_ms)
{
    for (const struct conclusion_field *field = conclusion_fields; field->name; field++) {
        struct saved_result key = make_conclusion_key(attempt, answer, language, field->name);
        if (!progress_result_text(progress, &key, (const char *)conclusion + field->offset, now_ms))
            return false;
    }
    if (!conclusion->column_count)
        return true;

    for (enum conclusion_part part = 0; part < CONCLUSION_PARTS; part++) {
        struct saved_result key =
            make_conclusion_key(attempt, answer, language, conclusion_part_names[part]);
        key.number = conclusion->column_count;
        if (!progress_result_text(progress, &key, conclusion->parts[part], now_ms))
            return false;
    }
    return true;
}

bool conclusion_load(struct progress *progress, const struct saved_attempt *attempt,
                     uint32_t answer, enum language language, struct conclusion *conclusion)
{
    for (enum conclusion_part part = 0; part < CONCLUSION_PARTS; part++) {
        struct saved_result key =
            make_conclusion_key(attempt, answer, language, conclusion_part_names[part]);
        if (!progress_result_find(progress, &key, conclusion->parts[part], CONCLUSION_BYTES) ||
            key.number < 1 || key.number > CONCLUSION_MAX_COLUMNS) {
            memset(conclusion, 0, sizeof *conclusion);
            break;
        }
        conclusion->column_count = (int)key.number;
    }

    for (const struct conclusion_field *field = conclusion_fields; field->name; field++) {
        struct saved_result key = make_conclusion_key(attempt, answer, language, field->name);
        progress_result_find(progress, &key, (char *)conclusion + field->offset, field->bytes);
    }
    if (!conclusion_exists(conclusion))
        memset(conclusion, 0, sizeof *conclusion);
    return conclusion_exists(conclusion);
}

static struct saved_result make_numbers_key(const struct saved_attempt *attempt, uint32_t answer)
{
    struct saved_result key = {
        .topic = "meeting-conclusion", .started_ms = attempt->started_ms, .name = "numbers"};
    memcpy(key.subject, attempt->lesson, sizeof key.subject);
    return add_answer_suffix(key, answer);
}

void conclusion_store_numbers(struct progress *progress, const struct saved_attempt *attempt,
                              uint32_t answer, const struct conclusion_numbers *numbers,
                              uint64_t now_ms)
{
    struct saved_result key = make_numbers_key(attempt, answer);
    key.number = numbers->is_pending;
    progress_result_text(progress, &key, numbers->changes, now_ms);
}

void conclusion_load_numbers(struct progress *progress, const struct saved_attempt *attempt,
                             uint32_t answer, struct conclusion_numbers *numbers)
{
    struct saved_result key = make_numbers_key(attempt, answer);
    progress_result_find(progress, &key, numbers->changes, sizeof numbers->changes);
    numbers->is_pending = key.number != 0;
}

static struct saved_result make_due_count_key(const struct saved_attempt *attempt)
{
    struct saved_result key = {
        .topic = "meeting-conclusion", .started_ms = attempt->started_ms, .name = "due"};
    memcpy(key.subject, attempt->lesson, sizeof key.subject);
    return key;
}

void conclusion_store_due_count(struct progress *progress, const struct saved_attempt *attempt,
                                uint32_t count, uint64_t now_ms)
{
    struct saved_result key = make_due_count_key(attempt);
    key.number = count;
    progress_result(progress, &key, now_ms);
}

uint32_t conclusion_load_due_count(struct progress *progress, const struct saved_attempt *attempt)
{
    struct saved_result key = make_due_count_key(attempt);
    char unused[1];
    progress_result_find(progress, &key, unused, sizeof unused);
    return min_u32((uint32_t)key.number, TOPIC_ANSWERS_MAX);
}

enum planned_key {
    PLANNED_QUESTION,
    PLANNED_NAME,
    PLANNED_ASKERS,
    PLANNED_KIND,
    PLANNED_ENTRY,
    PLANNED_KEYS
};

static void make_planned_keys(struct saved_result keys[PLANNED_KEYS], uint64_t meeting_ms,
                              const char *lesson, uint32_t answer)
{
    static const char *const names[PLANNED_KEYS] = {"question", "name", "askers", "kind", "entry"};
    for (int i = 0; i < PLANNED_KEYS; i++) {
        struct saved_result key = {.started_ms = meeting_ms};
        text_add(&TEXT(key.topic), i == PLANNED_NAME ? "meeting-answer" : "meeting-asked");
        text_add(&TEXT(key.subject), lesson);
        text_add(&TEXT(key.name), names[i]);
        keys[i] = add_answer_suffix(key, answer);
    }
}

void planned_answer_store(struct progress *progress, uint64_t meeting_ms, const char *lesson,
                          uint32_t answer, const struct planned_answer *planned, uint64_t now_ms)
{
    const char *const texts[PLANNED_KEYS] = {planned->question, planned->name, planned->askers,
                                             planned->asks_definition ? DEFINITION_KIND : "",
                                             planned->entry};
    struct saved_result keys[PLANNED_KEYS];
    make_planned_keys(keys, meeting_ms, lesson, answer);
    for (int i = 0; i < PLANNED_KEYS; i++)
        progress_result_update(progress, keys[i], texts[i], now_ms);
}

void planned_answer_load(struct progress *progress, uint64_t meeting_ms, const char *lesson,
                         uint32_t answer, struct planned_answer *planned)
{
    struct saved_result keys[PLANNED_KEYS];
    char kind[SAVED_NAME_BYTES] = "";
    make_planned_keys(keys, meeting_ms, lesson, answer);
    progress_result_find(progress, &keys[PLANNED_QUESTION], planned->question,
                         sizeof planned->question);
    progress_result_find(progress, &keys[PLANNED_NAME], planned->name, sizeof planned->name);
    progress_result_find(progress, &keys[PLANNED_ASKERS], planned->askers, sizeof planned->askers);
    progress_result_find(progress, &keys[PLANNED_KIND], kind, sizeof kind);
    progress_result_find(progress, &keys[PLANNED_ENTRY], planned->entry, sizeof planned->entry);
    planned->asks_definition = strcmp(kind, DEFINITION_KIND) == 0;
}

bool planned_answer_has_table(const struct planned_answer *planned)
{
    return strcmp(planned->name, NO_TABLE_NAME) != 0;
}

void progress_result_update(struct progress *progress, struct saved_result key, const char *text,
                            uint64_t now_ms)
{
    char stored[ASKED_BYTES] = "";
    progress_result_find(progress, &key, stored, sizeof stored);
    if (strcmp(stored, text) != 0)
        progress_result_text(progress, &key, text, now_ms);
}
