/* A wall in words: "all 200 threads of chat are busy". */
#include "lab/search/limit/wall_table.h"

#include "sim/walls.h"

#include <string.h>

#define NAMES_SAID 3

/* The first of some parts, and how many they are. */
struct some {
    uint32_t first[NAMES_SAID], count;
};

static void some_add(struct some *some, uint32_t id)
{
    if (some->count < NAMES_SAID)
        some->first[some->count] = id;
    some->count++;
}

static void names_add(struct text *text, const struct world *world, const struct some *some,
                      enum language language)
{
    const bool ko = language == LANGUAGE_KO;
    const uint32_t said = some->count <= NAMES_SAID ? some->count : 1;
    for (uint32_t i = 0; i < said; i++) {
        text_add(text, i == 0 ? "" : ko || i + 1 < said ? ", " : " and ");
        text_add(text, component_at(world, some->first[i])->name);
    }
    if (said == some->count)
        return;
    text_add(text, ko ? " 외 " : " and its ");
    text_add_grouped(text, some->count - said);
    text_add(text, ko ? "개" : " twins");
}

/* As screens show it: 8,192 and 20 ms. */
static void was_add(struct text *text, const struct world *world, uint32_t id, const char *key,
                    const char *was)
{
    const struct kind *kind = component_kind(world, id);
    int row = parameter_find(kind, key);
    struct error error;
    uint64_t number;
    if (row >= 0 && !strchr(was, ',') &&
        (kind->parameters[row].unit == UNIT_COUNT || kind->parameters[row].unit == UNIT_DURATION) &&
        value_parse(was, kind->parameters[row].unit, NULL, &number, &error))
        value_add_screen(
            text, &(struct value){.unit = kind->parameters[row].unit, .number = (int64_t)number});
    else
        text_add(text, was);
}

static const char *template_of(const struct wall_row *row, const char *was, enum language language)
{
    if (row->one[language] && strcmp(was, "1") == 0)
        return row->one[language];
    if (row->two && language == LANGUAGE_EN && strcmp(was, "2") == 0)
        return row->two;
    return row->words[language];
}

/* A clause for which there is no room is left out whole. */
static void clause_add(struct limit_wall *wall, const struct world *world,
                       const struct wall_row *row, const struct some *some, const char *was)
{
    for (enum language language = 0; language < LANGUAGES; language++) {
        char names[NAMES_SAID * (NAME_BYTES + 8)], value[48], *words = wall->words[language];
        struct text of = TEXT(names), shown = TEXT(value);
        const size_t used = strlen(words);
        struct text text = {.at = words, .bytes = sizeof wall->words[0], .used = used};
        const char *template = template_of(row, was, language);
        text_clear(&of);
        text_clear(&shown);
        if (language == LANGUAGE_EN && some->count > 1 &&
            (template[0] == '{' || template == row->one[language]))
            text_add(&of, "each of ");
        names_add(&of, world, some, language);
        was_add(&shown, world, some->first[0], row->key, was);
        text_add(&text, used == 0 ? "" : language == LANGUAGE_KO ? ". 또 " : ", and ");
        text_add_template(&text, template, (const char *const[4]){names, value});
        if (text.cut)
            words[used] = '\0';
    }
}

/* The parts that show a row's sign; of a machine, only those on it (0: any). */
static struct some some_showing(const struct world *world, const struct wall_signs *signs,
                                const struct wall_row *row, uint32_t machine)
{
    struct some some = {0};
    for (const struct wall_sign *sign = signs->list; sign < signs->list + signs->count; sign++)
        if (&wall_rows[sign->row] == row &&
            (machine == 0 || component_at(world, sign->part)->machine == machine))
            some_add(&some, sign->part);
    return some;
}

static void group_say(struct limit_wall *wall, const struct wall_groups *groups,
                      const struct wall_group *group)
{
    struct some some = {0};
    for (uint32_t id = 0; (id = wall_group_next(groups, group, id)) != 0;)
        some_add(&some, id);
    clause_add(wall, groups->world, group->row, &some, group->was);
}

/* A row stays locked during the fsync of its commit: a faster disk helps, but is half the story. */
static void hot_row_say(struct limit_wall *wall, const struct wall_groups *groups,
                        const struct wall_signs *signs, uint32_t machine)
{
    const struct wall_row *row = wall_rows;
    while (strcmp(row->key, WALL_LOCKS) != 0)
        row++;
    struct some some = some_showing(groups->world, signs, row, machine);
    if (some.count != 0)
        clause_add(wall, groups->world, row, &some, "");
}

void wall_words_of_groups(struct limit_wall *wall, const struct wall_groups *groups,
                          const struct wall_signs *signs)
{
    for (const struct wall_group *group = groups->list; group < groups->list + groups->count;
         group++) {
        if (!group->raised)
            continue;
        if (strcmp(group->row->key, "fsync") == 0)
            hot_row_say(wall, groups, signs, group->first);
        group_say(wall, groups, group);
    }
}

/* First what has no setting, then what is surely full.  Threads and pools would have helped. */
bool wall_words_of_signs(struct limit_wall *wall, const struct wall_groups *groups,
                         const struct wall_signs *signs)
{
    const struct wall_group *best = NULL;
    for (const struct wall_row *row = wall_rows; row->key; row++) {
        struct some some = some_showing(groups->world, signs, row, 0);
        if (row->times == 0 && some.count != 0) {
            clause_add(wall, groups->world, row, &some, "");
            return true;
        }
    }
    for (const struct wall_group *group = groups->list; group < groups->list + groups->count;
         group++)
        if (group->row->hint == HINT_HARD && !best && wall_signs_show(signs, groups, group))
            best = group;
    if (best)
        group_say(wall, groups, best);
    return best != NULL;
}
