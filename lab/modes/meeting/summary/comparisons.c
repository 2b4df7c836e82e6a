/* Stores a meeting's comparisons as results. See comparisons.h. */
#include "lab/modes/meeting/summary/comparisons.h"

#include <string.h>

#define COMPARISON_TOPIC "meeting-comparison"

static struct saved_result make_result_key(const struct saved_attempt *attempt, uint32_t index,
                                           const char *part, enum language language)
{
    struct saved_result key = {.topic = COMPARISON_TOPIC, .started_ms = attempt->started_ms};
    memcpy(key.subject, attempt->lesson, sizeof key.subject);
    text_printf(&TEXT(key.name), "%u/%s/%s", index + 1, part, tr(language, "en", "ko"));
    return key;
}

/* The link comes last, so that a comparison that was only partly stored is never loaded. */
bool comparison_store(struct progress *progress, const struct saved_attempt *attempt,
                      uint32_t index, const struct comparison *comparison, uint64_t now_ms)
{
    for (enum language language = 0; language < LANGUAGES; language++) {
        struct saved_result heading = make_result_key(attempt, index, "heading", language);
        struct saved_result table = make_result_key(attempt, index, "table", language);
        table.number = comparison->row_count;
        if (!progress_result_text(progress, &heading, comparison->heading[language], now_ms) ||
            !progress_result_text(progress, &table, comparison->table[language], now_ms))
            return false;
    }
    struct saved_result link = make_result_key(attempt, index, "link", LANGUAGE_EN);
    link.number = comparison->is_url;
    return progress_result_text(progress, &link, comparison->link, now_ms);
}

bool comparison_load(struct progress *progress, const struct saved_attempt *attempt, uint32_t index,
                     struct comparison *comparison)
{
    struct saved_result link = make_result_key(attempt, index, "link", LANGUAGE_EN);
    if (!progress_result_find(progress, &link, comparison->link, sizeof comparison->link))
        return false;
    comparison->is_url = link.number != 0;
    for (enum language language = 0; language < LANGUAGES; language++) {
        struct saved_result heading = make_result_key(attempt, index, "heading", language);
        struct saved_result table = make_result_key(attempt, index, "table", language);
        progress_result_find(progress, &heading, comparison->heading[language],
                             sizeof comparison->heading[language]);
        progress_result_find(progress, &table, comparison->table[language],
                             sizeof comparison->table[language]);
        comparison->row_count = (int)table.number;
    }
    return true;
}
