/* Reads the rules and texts of on-call/shared, which several drills include. */
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/base/files/built_in.h"
#include "lab/base/paths/content_paths.h"
#include "lab/course/lesson/reading.h"
#include "lab/modes/on_call/rules/drill/state.h"

#define SHARED_NAME_LETTERS "abcdefghijklmnopqrstuvwxyz0123456789-"

static const struct error_code drill_shared_unknown = {
    .message = {{"`{0}` names no rules in on-call/shared; write FOLDER/NAME, as in chat/verdict",
                 "`{0}`: on-call/shared에 없는 규칙입니다. chat/verdict처럼 FOLDER/NAME 형식으로 "
                 "쓰세요"}}};
static const struct error_code drill_shared_invalid = {
    .message = {{"the texts in `{0}` are missing or invalid",
                 "`{0}`의 텍스트 파일이 없거나 잘못됐습니다"}}};

/* A drill may come from a stranger, so the name must not lead to any other file. */
static bool drill_shared_is_name(const char *name)
{
    const char *slash = name + strspn(name, SHARED_NAME_LETTERS);
    return *slash == '/' && !slash[1 + strspn(slash + 1, SHARED_NAME_LETTERS)];
}

static void drill_shared_copy_block(struct lesson_text *to, enum drill_section section,
                                    const struct block *block)
{
    const uint32_t count = to->block_count[section]++;
    to->blocks[section] = xrealloc(to->blocks[section], (count + 1) * sizeof *block);
    to->blocks[section][count] = (struct block){
        .kind = block->kind, .line = to->step_line[section], .words = xstrdup(block->words)};
}

static void drill_shared_merge_text(struct lesson_text *to, const struct lesson_text *shared)
{
    for (enum drill_section section = 0; section < DRILL_SECTIONS; section++) {
        const bool is_missing = !to->block_count[section];
        for (uint32_t i = 0; i < shared->block_count[section]; i++) {
            char name[DRILL_TEXT_BYTES];
            const struct block *block = &shared->blocks[section][i];
            text_add_bytes(&TEXT_CLEARED(name), block->words, strcspn(block->words, ":"));
            if (is_missing || (block->kind == BLOCK_ITEM && !drill_find_item(to, section, name)))
                drill_shared_copy_block(to, section, block);
        }
    }
}

static bool drill_shared_add_texts(struct drill *drill, const char *folder)
{
    struct lesson_text *texts = xcalloc(LANGUAGES, sizeof *texts);
    const bool is_valid = drill_read_folder_texts(texts, &(struct drill_listing){0}, folder);
    for (enum language i = 0; i < LANGUAGES; i++) {
        if (is_valid)
            drill_shared_merge_text(&drill->incident->text[i], &texts[i]);
        lesson_text_release(&texts[i]);
    }

    free(texts);
    return is_valid;
}

/* $OUTAGE_DATA need not have any shared rules. */
static char *drill_shared_find(const char *name, struct text *path)
{
    char home[CONTENT_PATH_BYTES];
    const char *const roots[] = {home, BUILT_IN_ROOT "/on-call"};
    if (!drill_shared_is_name(name) || !content_paths_home(SHELF_ON_CALL, home))
        return NULL;

    char *rules = NULL;
    for (size_t i = 0; !rules && i < sizeof roots / sizeof *roots; i++) {
        text_clear(path);
        text_printf(path, "%s/shared/%s.lab", roots[i], name);
        rules = reading_file(path->at, NULL, &(struct error){0});
    }
    return rules;
}

char *drill_shared_read(struct drill *drill, const char *name, struct error *error)
{
    char path[CONTENT_PATH_BYTES];
    char *rules = drill_shared_find(name, &TEXT(path));
    if (!rules) {
        error_set(error, &drill_shared_unknown, 1, name);
        return NULL;
    }

    *strrchr(path, '/') = 0;
    if (drill_shared_add_texts(drill, path))
        return rules;

    free(rules);
    error_set(error, &drill_shared_invalid, 1, path);
    return NULL;
}
