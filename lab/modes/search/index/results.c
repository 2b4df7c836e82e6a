/* Keeps the results of a search in their order. See results.h. */
#include "lab/modes/search/index/results.h"

#include <string.h>

const struct words found_tags[] = {[FOUND_LESSON] = {{"lesson", "강의"}},
                                   [FOUND_ANSWER] = {{"answer", "답변"}},
                                   [FOUND_EXPERIMENT] = {{"simulation", "시뮬레이션"}},
                                   [FOUND_BELIEF] = {{"belief", "통념"}},
                                   [FOUND_DRILL] = {{"drill", "실습"}}};
static const struct words found_related_tag = {{"related", "관련"}};

struct found *found_of(const struct model *model)
{
    static const struct state_type type = {sizeof(struct found)};
    return model_state(model, &type);
}

/* A belief always has its own tag, because its claim would otherwise read as a fact. */
const struct words *found_get_tag(const struct found_row *row)
{
    if (row->is_related && row->kind != FOUND_BELIEF)
        return &found_related_tag;
    return &found_tags[row->kind];
}

static enum found_kind get_sort_group(const struct found_row *row)
{
    if (row->kind <= FOUND_DRILL || row->is_subject)
        return FOUND_LESSON;
    return row->kind;
}

void found_add_row(struct found *found, struct found_row row, const char *name, const char *words)
{
    uint32_t at = 0;
    text_add(&TEXT(row.name), name);
    if (words)
        text_add(&TEXT(row.words), words);
    /* A setting that several kinds share is listed once, because its page covers them all. */
    for (uint32_t i = 0; i < found->count && row.kind == FOUND_HELP; i++)
        if (found->rows[i].tag == row.tag && strcmp(found->rows[i].name, name) == 0)
            return;
    while (at < found->count && (get_sort_group(&found->rows[at]) == get_sort_group(&row)
                                     ? found->rows[at].score >= row.score
                                     : get_sort_group(&found->rows[at]) < get_sort_group(&row)))
        at++;
    found->more |= found->count == FOUND_MAX;
    if (at == FOUND_MAX)
        return;
    found->count += found->count < FOUND_MAX;
    memmove(&found->rows[at + 1], &found->rows[at], (found->count - 1 - at) * sizeof row);
    found->rows[at] = row;
}

struct found_row *found_find_row(struct found *found, const struct found_row *row)
{
    for (struct found_row *other = found->rows; other < found->rows + found->count; other++)
        if (other->kind == row->kind && other->drill == row->drill &&
            other->lesson == row->lesson && other->experiment == row->experiment &&
            other->question == row->question && other->belief == row->belief)
            return other;
    return NULL;
}

void found_remove_row(struct found *found, struct found_row *row)
{
    if (!row)
        return;
    found->count--;
    memmove(row, row + 1, (size_t)(found->rows + found->count - row) * sizeof *row);
}

void found_mark_rows_related(struct found *found)
{
    for (uint32_t i = 0; i < found->count; i++) {
        struct found_row *row = &found->rows[i];
        if (row->kind > FOUND_BELIEF || row->is_related)
            continue;
        row->is_related = true;
        row->tag = found_get_tag(row);
    }
}
