/* What the map says of a part: the templates of struct map_rows, filled from its figures. */
#include "lab/app/view/draw.h"

#include <string.h>

#define PLACE_BYTES 160

/* Where the words go, and whose figures fill them. */
struct filling {
    struct text *to;
    const struct model *model;
    const struct look *look;
    const struct part *part;
};

/* "1,000/s", "200"; words such as max stay words. */
static void parameter_draw(const struct filling *filling, const char *name)
{
    const struct kind *kind = catalog[filling->part->kind];
    int row = parameter_find(kind, name);
    char words[PLACE_BYTES];
    struct text exact = TEXT(words);
    if (row < 0)
        return;
    const struct parameter *parameter = &kind->parameters[row];
    uint64_t number = look_setting(filling->look, filling->part, name);
    text_clear(&exact);
    value_add_exact(&exact, number, parameter->unit, parameter->named);
    bool rate = parameter->unit == UNIT_RATE && number % RATE_ONE == 0;
    if (words[0] < '0' || words[0] > '9' || (!rate && parameter->unit != UNIT_COUNT)) {
        text_add(filling->to, words);
        return;
    }
    text_add_grouped(filling->to, rate ? number / RATE_ONE : number);
    text_add(filling->to, rate ? "/s" : "");
}

static void figure_draw(const struct filling *filling, const char *name)
{
    const struct figure *figure = look_figure_of(filling->look, filling->part, name);
    if (figure)
        figures_add(filling->to, filling->model, figure);
    else
        parameter_draw(filling, name);
}

/* Cuts the words at the first of these signs; what stands behind it, NULL: there is none. */
static char *cut_at(char *words, char sign)
{
    char *at = strchr(words, sign);
    if (at)
        *at++ = 0;
    return at;
}

/* a+b */
static void sum_draw(const struct filling *filling, char *name)
{
    int64_t sum = 0;
    for (char *next; name; name = next) {
        next = cut_at(name, '+');
        sum += look_number(filling->look, filling->part, name);
    }
    figures_add_count(filling->to, filling->model, sum);
}

/* n one|many */
static void counted_draw(const struct filling *filling, const char *name, char *one)
{
    char *many = cut_at(one, '|');
    size_t before = filling->to->used;
    figure_draw(filling, name);
    bool is_one = strcmp(filling->to->at + before, "1") == 0;
    text_add_char(filling->to, ' ');
    text_add(filling->to, is_one || !many ? one : many);
}

/* a?word|b?word|word */
static void choice_draw(const struct filling *filling, char *name)
{
    for (char *next; name; name = next) {
        next = cut_at(name, '|');
        char *word = cut_at(name, '?');
        const struct figure *figure =
            word ? look_figure_of(filling->look, filling->part, name) : NULL;
        if (figure && figure->hidden)
            figures_add(filling->to, filling->model, figure);
        else if (!word || look_number(filling->look, filling->part, name))
            text_add(filling->to, word ? word : name);
        else
            continue;
        return;
    }
}

static void place_draw(const struct filling *filling, char *place)
{
    if (strchr(place, '?')) {
        choice_draw(filling, place);
        return;
    }
    char *words = cut_at(place, ' ');
    if (words)
        counted_draw(filling, place, words);
    else if (strchr(place, '+'))
        sum_draw(filling, place);
    else
        figure_draw(filling, place);
}

/* The figure that the words are about has no number to show: it stands there alone. */
static const struct figure *without_number(const struct look *look, const struct part *part,
                                           const char *words)
{
    const char *place = strchr(words, '{');
    char name[PLACE_BYTES];
    struct text text = TEXT(name);
    text_clear(&text);
    if (!place)
        return NULL;
    text_add_bytes(&text, place + 1, strcspn(place + 1, "} "));
    const struct figure *figure = look_figure_of(look, part, name);
    return figure && (figure->hidden || !figure->known) ? figure : NULL;
}

void draw_map_words(struct text *to, const struct model *model, const struct look *look,
                    const struct part *part, const char *words, bool first)
{
    const struct filling filling = {to, model, look, part};
    const struct figure *alone = first ? without_number(look, part, words) : NULL;
    if (alone) {
        figures_add(to, model, alone);
        return;
    }
    while (*words) {
        size_t plain = strcspn(words, "{");
        text_add_bytes(to, words, plain);
        words += plain;
        if (!*words)
            return;
        char place[PLACE_BYTES];
        struct text text = TEXT(place);
        size_t bytes = strcspn(words, "}");
        text_add_bytes(&text, words + 1, bytes - 1);
        place_draw(&filling, place);
        words += bytes + (words[bytes] == '}');
    }
}
