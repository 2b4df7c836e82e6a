/* Implements the rules for sets of changes. See levels.h. */
#include "lab/modes/brief/rules/internal.h"

#include <stdlib.h>

int levels_find_change(const struct brief_levels *levels, const char *name)
{
    for (uint32_t i = 0; i < levels->change_count; i++)
        if (strcmp(levels->changes[i].name, name) == 0)
            return (int)i;
    return -1;
}

uint64_t levels_get_reference(const struct brief *brief, uint32_t level)
{
    if (level == 0)
        return 0;
    return levels_get(brief, level)->designs[0].changes;
}

uint64_t levels_get_available(const struct brief *brief, uint32_t level)
{
    uint64_t available = 0;
    for (uint32_t i = 1; i <= level; i++)
        available |= levels_get(brief, i)->offered;
    return available;
}

uint64_t levels_toggle(const struct brief *brief, uint64_t changes, uint32_t change)
{
    if (changes & levels_bit(change))
        return changes & ~levels_bit(change);
    return (changes & ~brief->levels->changes[change].excluded) | levels_bit(change);
}

bool levels_is_within_limit(const struct brief *brief, uint32_t level, uint64_t changes)
{
    const struct level *definition = levels_get(brief, level);
    return levels_count_changes(changes & definition->offered) <= definition->max_changes;
}

uint64_t levels_compute_cost(const struct brief *brief, uint64_t changes)
{
    char discarded[1];
    const struct message_writer writer = {&TEXT(discarded), LANGUAGE_EN, NULL};
    struct design design;
    uint64_t cost = 0;

    if (design_open_changes(&design, brief, changes, &writer))
        cost = design_sum_prices(brief, design.world);
    design_close(&design);
    return cost;
}

void levels_append_names(struct text *to, const struct brief *brief, uint64_t changes)
{
    const char *separator = "";
    for (uint32_t i = 0; i < brief->levels->change_count; i++) {
        if (!(changes & levels_bit(i)))
            continue;
        text_printf(to, "%s%s", separator, brief->levels->changes[i].name);
        separator = ",";
    }
}

void levels_append_titles(struct text *to, const struct brief *brief, uint64_t changes,
                          enum language language)
{
    const char *separator = "";
    for (uint32_t i = 0; i < brief->levels->change_count; i++) {
        if (!(changes & levels_bit(i)))
            continue;
        text_printf(to, "%s%s", separator, brief->levels->changes[i].title[language]);
        separator = " + ";
    }
}

uint64_t levels_parse_names(const struct brief *brief, uint32_t level, const char *list,
                            char unknown[CHANGE_NAME_BYTES])
{
    const uint64_t available = levels_get_available(brief, level);
    char name[CHANGE_NAME_BYTES];
    uint64_t changes = 0;
    unknown[0] = 0;

    while (text_list_next(&list, name, sizeof name)) {
        const int change = levels_find_change(brief->levels, name);
        if (change < 0 || !(available & levels_bit((uint32_t)change))) {
            if (!unknown[0])
                memcpy(unknown, name, sizeof name);
        } else if (!(changes & levels_bit((uint32_t)change))) {
            changes = levels_toggle(brief, changes, (uint32_t)change);
        }
    }
    return changes;
}

static void levels_free_texts(char *texts[LANGUAGES])
{
    for (unsigned i = 0; i < LANGUAGES; i++)
        free(texts[i]);
}

void levels_free(struct brief_levels *levels)
{
    if (!levels)
        return;

    for (struct level_change *change = levels->changes;
         change < levels->changes + LEVELS_MAX_CHANGES; change++) {
        levels_free_texts(change->title);
        levels_free_texts(change->effect);
        levels_free_texts(change->settings);
        levels_free_texts(change->question);
        levels_free_texts(change->doubt);
    }

    for (struct level *level = levels->levels; level < levels->levels + LEVELS_MAX; level++) {
        levels_free_texts(level->title);
        levels_free_texts(level->teaser);
        levels_free_texts(level->story);
        levels_free_texts(level->goal);
        for (unsigned i = 0; i < LEVEL_MAX_LESSONS; i++) {
            free(level->lessons[i].designs);
            levels_free_texts(level->lessons[i].text);
        }
        for (unsigned i = 0; i < LEVEL_MAX_DESIGNS; i++)
            levels_free_texts(level->designs[i].trade_off);
    }

    for (struct level_cause *cause = levels->causes; cause < levels->causes + LEVELS_MAX_CAUSES;
         cause++) {
        levels_free_texts(cause->sentence);
        levels_free_texts(cause->mark);
        free(cause->blamed);
        free(cause->mark_metrics[0]);
        free(cause->mark_metrics[1]);
        free(cause->metrics);
        free(cause->designs);
        for (unsigned i = 0; i < CAUSE_MAX_CONDITIONS; i++)
            free(cause->conditions[i].comparison);
    }

    levels_free_texts(levels->ending);
    free(levels->template);
    free(levels);
}
