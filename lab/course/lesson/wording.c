/* Stores and loads the text of a meeting's question. See wording.h.
 * A record has one line for the question and one for each possible choice. The rest is the
 * scenario. */
#include "lab/course/lesson/wording.h"

#include <string.h>

#include "lab/session/language/language.h"

#define WORDING_TOPIC        "meeting-wording"
#define WORDING_RECORD_BYTES sizeof(struct wording)
#define WORDING_ASKED_BYTES  500 /* A result keeps only this much of its question. */

static struct saved_result wording_make_key(const struct saved_attempt *attempt, const char *name,
                                            const char *part)
{
    struct saved_result key = {.topic = WORDING_TOPIC, .started_ms = attempt->started_ms};
    memcpy(key.subject, attempt->lesson, sizeof key.subject);
    text_printf(&TEXT(key.name), "%s/%s", name, part);
    return key;
}

static const struct question *wording_find_question(const struct lesson *lesson, const char *name,
                                                    enum language language)
{
    for (uint32_t i = 0; lesson && i < lesson->text[language].question_count; i++)
        if (strcmp(lesson->text[language].questions[i].name, name) == 0)
            return &lesson->text[language].questions[i];
    return NULL;
}

/* A text that could not be read back whole is left out, so that the lesson supplies it. */
static void wording_append_line(struct text *record, const char *line, size_t max_bytes)
{
    if (line && strlen(line) < max_bytes && !strchr(line, '\n'))
        text_add(record, line);
    text_add_char(record, '\n');
}

static void wording_append_record(struct text *record, const struct lesson_text *text,
                                  const struct question *question)
{
    struct recap recap;
    recap_from_lesson(&recap, text, question->part, NULL, NULL);

    wording_append_line(record, question->words, RECAP_BYTES);
    for (int i = 0; i < LESSON_CHOICES; i++)
        wording_append_line(record, question->choices[i], SAVED_WORDS_BYTES);
    text_add(record, recap.parts[RECAP_SCENARIO]);
}

/* Every guess comes here, but only the first needs to wait for the disk. */
static bool wording_update(struct progress *progress, struct saved_result key, const char *text,
                           uint64_t now_ms)
{
    char stored[WORDING_RECORD_BYTES];
    progress_result_find(progress, &key, stored, sizeof stored);
    return strcmp(text, stored) == 0 || progress_result_text(progress, &key, text, now_ms);
}

bool wording_store(struct progress *progress, const struct saved_attempt *attempt,
                   const struct lesson *lesson, const char *name, uint64_t now_ms)
{
    for (enum language language = 0; language < LANGUAGES; language++) {
        const struct question *question = wording_find_question(lesson, name, language);
        if (!question)
            continue;

        char record[WORDING_RECORD_BYTES] = "";
        wording_append_record(&TEXT(record), &lesson->text[language], question);
        if (!wording_update(progress, wording_make_key(attempt, name, tr(language, "en", "ko")),
                            record, now_ms))
            return false;
        if (language == LANGUAGE_EN &&
            !wording_update(progress, wording_make_key(attempt, name, "unit"), question->unit,
                            now_ms))
            return false;
    }
    return true;
}

/* An imported record can have too few lines, or lines that are too long. */
static void wording_set_part(struct text *part, const char *line)
{
    if (line)
        text_add(part, line);
    language_clean(part, 0);
}

bool wording_load(struct progress *progress, const struct saved_attempt *attempt, const char *name,
                  enum language language, struct wording *wording)
{
    char record[WORDING_RECORD_BYTES];
    struct saved_result key = wording_make_key(attempt, name, tr(language, "en", "ko"));
    memset(wording, 0, sizeof *wording);
    if (!progress_result_find(progress, &key, record, sizeof record))
        return false;

    char *rest = record;
    wording_set_part(&TEXT(wording->question), strsep(&rest, "\n"));
    for (int i = 0; i < LESSON_CHOICES; i++)
        wording_set_part(&TEXT(wording->choices[i]), strsep(&rest, "\n"));
    wording_set_part(&TEXT(wording->scenario), rest);

    key = wording_make_key(attempt, name, "unit");
    progress_result_find(progress, &key, record, sizeof record);
    wording_set_part(&TEXT(wording->unit), record);
    return true;
}

bool wording_has_changed(const struct lesson *lesson, const struct saved_counted *counted)
{
    for (enum language language = 0; language < LANGUAGES; language++) {
        const struct question *question =
            wording_find_question(lesson, counted->question, language);
        if (!question || strncmp(question->words, counted->asked, WORDING_ASKED_BYTES) == 0)
            return false;
    }
    return counted->asked[0] != 0;
}

const char *wording_get_choice(const struct wording *wording, int64_t index)
{
    if (index < 0 || index >= LESSON_CHOICES || !wording->choices[index][0])
        return NULL;
    return wording->choices[index];
}

const char *wording_next_scenario(const struct wording *wording, const struct recap *recap,
                                  char previous[RECAP_BYTES])
{
    const char *scenario = wording->scenario;
    if (!scenario[0])
        scenario = recap->parts[RECAP_SCENARIO];
    if (strcmp(scenario, previous) == 0)
        return "";

    memcpy(previous, scenario, strlen(scenario) + 1);
    return scenario;
}
