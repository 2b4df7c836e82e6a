/* Stores and reads a learner's place in a brief with levels. See levels.h. */
#include "lab/progress/levels.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/progress/rows.h"

/* The name of a result is its level, except that the current level is its number. */
static const char *const level_fact_topics[] = {[LEVEL_CURRENT] = "level-current",
                                                [LEVEL_DESIGN] = "level-design",
                                                [LEVEL_PASSED] = "level-passed",
                                                [LEVEL_HINTED] = "level-hinted"};

bool progress_level_store(struct progress *progress, const char *brief, enum level_fact fact,
                          uint32_t level, const char *changes, uint64_t now_ms)
{
    struct saved_result result = {.number = level};
    text_add(&TEXT(result.topic), level_fact_topics[fact]);
    text_add(&TEXT(result.subject), brief);
    if (fact == LEVEL_CURRENT)
        text_add(&TEXT(result.name), "level");
    else
        text_add_u64(&TEXT(result.name), level);
    return progress_result_text(progress, &result, changes, now_ms);
}

static void saved_levels_apply(struct saved_levels *levels, enum level_fact fact, int64_t level,
                               const char *changes)
{
    if (level < 1 || level > SAVED_LEVELS_MAX)
        return;

    if (fact == LEVEL_CURRENT) {
        levels->current = (uint32_t)level;
    } else if (fact == LEVEL_DESIGN) {
        levels->designed |= 1U << level;
        text_add(&TEXT_CLEARED(levels->designs[level]), changes);
    } else if (fact == LEVEL_PASSED) {
        levels->passed |= 1U << level;
        text_add(&TEXT_CLEARED(levels->passing_designs[level]), changes);
    } else {
        levels->hinted |= 1U << level;
    }
}

/* 0.14.0 stored a design record after every step: "level N", and then "N CHANGE,CHANGE" for each
 * level. It marked only a pass of the last level. Any other pass copied its design to the next
 * level. */
static void saved_levels_apply_design(struct saved_levels *levels, const char *script,
                                      bool is_marked)
{
    char *copy = xstrdup(script), *rest = NULL;
    for (char *line = strtok_r(copy, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest)) {
        char *names;
        if (strncmp(line, "level ", 6) == 0) {
            saved_levels_apply(levels, LEVEL_CURRENT, strtol(line + 6, NULL, 10), "");
            continue;
        }
        const long level = strtol(line, &names, 10);
        saved_levels_apply(levels, LEVEL_DESIGN, level, names + strspn(names, " "));
    }
    free(copy);

    const uint32_t level = levels->current;
    const bool is_copied = (levels->designed >> level & 3) == 3 &&
                           strcmp(levels->designs[level], levels->designs[level + 1]) == 0;
    if (is_marked || is_copied)
        saved_levels_apply(levels, LEVEL_PASSED, level, levels->designs[level]);
}

static const char *saved_levels_get_text(sqlite3_stmt *row, int column)
{
    const char *text = (const char *)sqlite3_column_text(row, column);
    return text ? text : "";
}

struct saved_levels *progress_levels_read(struct progress *progress, const char *brief)
{
    struct saved_levels *levels = xcalloc(1, sizeof *levels);
    sqlite3_stmt *rows = rows_about(
        progress, "SELECT script, passed FROM design WHERE brief=? ORDER BY kept, passed", brief,
        0);
    while (rows_next(rows))
        saved_levels_apply_design(levels, saved_levels_get_text(rows, 0), row_small(rows, 1) != 0);

    rows =
        rows_about(progress, "SELECT topic, number, words FROM result WHERE subject=?", brief, 0);
    while (rows_next(rows))
        for (enum level_fact fact = LEVEL_CURRENT; fact <= LEVEL_HINTED; fact++)
            if (strcmp(saved_levels_get_text(rows, 0), level_fact_topics[fact]) == 0)
                saved_levels_apply(levels, fact, sqlite3_column_int64(rows, 1),
                                   saved_levels_get_text(rows, 2));
    return levels;
}
