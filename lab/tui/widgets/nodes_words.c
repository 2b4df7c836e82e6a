/* Names and words of parts in as many cells as there are. */
#include "lab/tui/widgets/nodes_draw.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define WORDS_BYTES  600
#define LETTERS_LEFT 4 /* of a word that is cut, ... */
#define LETTERS_MOST 8 /* ... as only longer ones are */
#define RUN_LEAST    3 /* names that are counted on: "web-1..4" */

int some_dead(const struct some *some)
{
    int dead = 0;
    for (int i = 0; i < some->count; i++)
        dead += some_at(some, i)->state != NULL;
    return dead;
}

static bool lacks(const struct node *node)
{
    return !node->state && node->says[0].words &&
           (node->says[0].style == STYLE_GONE || node->says[0].style == STYLE_RISK);
}

enum style some_lack_style(const struct some *some)
{
    for (int i = 0; i < some->count; i++)
        if (lacks(some_at(some, i)) && some_at(some, i)->says[0].style == STYLE_GONE)
            return STYLE_GONE;
    return STYLE_RISK;
}

const char *some_lack(const struct some *some)
{
    enum style worst = some_lack_style(some);
    for (int i = 0; i < some->count; i++)
        if (lacks(some_at(some, i)) && some_at(some, i)->says[0].style == worst)
            return some_at(some, i)->says[0].words;
    return NULL;
}

int some_well(const struct some *some)
{
    int well = 0;
    for (int i = 0; i < some->count; i++)
        well += !some_at(some, i)->state && !lacks(some_at(some, i));
    return well;
}

/* --- names ------------------------------------------------------------------------------------ */

/* Where the number at the end of a name begins. */
static size_t stem_of(const char *name)
{
    size_t bytes = strlen(name);
    while (bytes > 0 && name[bytes - 1] >= '0' && name[bytes - 1] <= '9')
        bytes--;
    return bytes;
}

/* web-4 follows web-3. */
static bool follows(const char *name, const char *before)
{
    size_t stem = stem_of(name);
    return name[stem] && before[stem_of(before)] && stem == stem_of(before) &&
           strncmp(name, before, stem) == 0 && atoi(name + stem) == atoi(before + stem) + 1;
}

/* "a, web-1..4, b" */
static void names_add(const struct some *some, bool dead, char *to, size_t bytes)
{
    const char *names[MAP_PARTS];
    int count = 0;
    size_t used = 0;
    to[0] = 0;
    for (int i = 0; i < some->count; i++)
        if (!dead || some_at(some, i)->state)
            names[count++] = some_at(some, i)->name;
    for (int i = 0, last; i < count && used < bytes; i = last + 1) {
        for (last = i; last + 1 < count && follows(names[last + 1], names[last]);)
            last++;
        bool run = last - i + 1 >= RUN_LEAST;
        last = run ? last : i;
        int length = snprintf(to + used, bytes - used, "%s%s%s%s", i ? ", " : "", names[i],
                              run ? ".." : "", run ? names[last] + stem_of(names[last]) : "");
        used += length > 0 ? (size_t)length : 0;
    }
}

bool some_names(const struct some *some, bool dead, int width, char *to, size_t bytes)
{
    names_add(some, dead, to, bytes);
    if (canvas_width(to) <= width)
        return true;
    if (!dead)
        snprintf(to, bytes, "%s +%d", some_at(some, 0)->name, some->count - 1);
    return !dead && canvas_width(to) <= width;
}

bool some_dead_names(const struct some *some, int width, char *to, size_t bytes)
{
    bool named = some_names(some, true, width, to, bytes);
    size_t used = strlen(to);
    for (int i = 0; i < some->count; i++) {
        const char *state = some_at(some, i)->state;
        if (!state || !named || canvas_width(to) + 1 + canvas_width(state) > width)
            continue;
        snprintf(to + used, bytes - used, " %s", state);
        break;
    }
    return named;
}

/* "web-1: no cache" of the first ones that suffer, as far as they have room; the column after. */
static int lacking_draw(struct canvas *canvas, int row, int column, const struct some *some)
{
    const char *before = "";
    for (int i = 0; i < some->count; i++) {
        const struct node *node = some_at(some, i);
        if (!lacks(node) || strcmp(node->says[0].words, before) == 0 ||
            column + canvas_width(node->name) + 2 + canvas_width(node->says[0].words) >
                canvas->columns)
            continue;
        before = node->says[0].words;
        column = canvas_print(canvas, row, column, 0, node->says[0].style, "%s: %s", node->name,
                              before) +
                 2;
    }
    return column;
}

/* The names of the dead, with their state where it has room, else what is lacking, else who they
 * are; then how many are well. */
bool some_draw(struct canvas *canvas, int row, const struct some *some)
{
    char names[WORDS_BYTES], words[WORDS_BYTES] = "";
    int column = 0, dead = some_dead(some), well = some_well(some);
    const char *lack = some_lack(some);
    bool named = true;
    if (well)
        snprintf(words, sizeof words, some->nodes->well, (unsigned)well);
    if (dead) {
        column = canvas_write(canvas, row, column, 0, STYLE_GONE, "x ");
        named = some_dead_names(some, canvas->columns - column, names, sizeof names);
        column = canvas_write(canvas, row, column, 0, STYLE_GONE, names) + 2;
        column = lacking_draw(canvas, row, column, some);
    } else {
        column = 1;
        int room = canvas->columns - column - 2 - canvas_width(lack ? lack : words);
        if (some_names(some, false, room, names, sizeof names))
            column = canvas_write(canvas, row, column, 0, STYLE_STRONG, names) + 2;
        if (lack && column + canvas_width(lack) <= canvas->columns)
            column = canvas_write(canvas, row, column, 0, some_lack_style(some), lack) + 2;
    }
    if (column + canvas_width(words) <= canvas->columns)
        canvas_write(canvas, row, column, 0, STYLE_DIM, words);
    return named;
}

/* --- words ------------------------------------------------------------------------------------ */

static bool has_digit(const char *words)
{
    return strpbrk(words, "0123456789") != NULL;
}

/* "1,000 connections" becomes "1,000 conn." */
static bool last_word_cut(char *words, int width)
{
    char *last = strrchr(words, ' ');
    if (!last || strlen(last) <= LETTERS_MOST || last[1] < 'a' || last[1] > 'z')
        return false;
    char kept[2] = {last[1 + LETTERS_LEFT], last[2 + LETTERS_LEFT]};
    memcpy(last + 1 + LETTERS_LEFT, ".", 2);
    if (canvas_width(words) <= width)
        return true;
    memcpy(last + 1 + LETTERS_LEFT, kept, 2);
    return false;
}

/* Its first word or its last one goes: of words with a number the one without it, else the first,
 * as of "gets no OK".  NULL: there is one word, or the rest would say the opposite. */
static char *word_drop(char *words)
{
    char *last = strrchr(words, ' '), *first = strchr(words, ' ');
    if (!last || strncasecmp(words, "no ", 3) == 0 || strncasecmp(words, "not ", 4) == 0)
        return NULL;
    bool number = has_digit(words);
    *last = 0;
    if (number && has_digit(words))
        return words;
    *last = ' ';
    return first + 1;
}

const char *words_fit(const char *words, int width, char *to, size_t bytes)
{
    static const char *const ends[] = {"  ", ", "}; /* what stands behind them says less */
    snprintf(to, bytes, "%s", words);
    for (size_t i = 0; i < sizeof ends / sizeof *ends; i++) {
        char *more = strstr(to, ends[i]);
        if (more && canvas_width(to) > width)
            *more = 0;
    }
    while (to && canvas_width(to) > width && !last_word_cut(to, width))
        to = word_drop(to);
    return to ? to : "";
}
