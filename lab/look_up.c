/* outage help WORDS, where no page has that name: what the lab finds when one looks it up there. */
#include "lab/lab.h"

#include <stdio.h>
#include <stdlib.h>

#include "lab/screens.h"
#include "lab/screens/found/search.h"
#include "lab/cli/manual.h"

static void row_add(struct text *text, const struct model *model, const struct found_row *row)
{
    char opens[80] = "  ";
    if (row->kind == FOUND_LESSON)
        snprintf(opens, sizeof opens, "  outage %-20s", model->home.lessons[row->lesson]->id);
    text_add(text, opens);
    text_add(text, row->words);
    text_add_char(text, '\n');
}

static bool look_up_in(const char *words, struct text *to, enum language language)
{
    static char lines[FOUND_MAX * (FOUND_BYTES + 80)];
    struct text text = TEXT(lines);
    char said[200];
    struct model *model = calloc(1, sizeof *model);
    if (!model)
        return false;
    model_init(model, screens, language);
    snprintf(model->field.text, sizeof model->field.text, "%s", words);
    search_run(model);
    const struct found *found = found_of(model);
    snprintf(said, sizeof said, model_say(model, WORD_SPOKEN_OF), words);
    text_add(&text, said);
    for (uint32_t i = 0; i < found->count; i++)
        row_add(&text, model, &found->rows[i]);
    if (found->count)
        manual_wrap(to, lines);
    bool any = found->count > 0;
    model_release(model);
    free(model);
    return any;
}

bool look_up(const char *words, struct text *to, enum language language)
{
    return look_up_in(words, to, language) ||
           look_up_in(words, to, language == LANGUAGE_KO ? LANGUAGE_EN : LANGUAGE_KO);
}
