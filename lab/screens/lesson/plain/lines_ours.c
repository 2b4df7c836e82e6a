/* The learner's own settings in --plain: offered after an explanation, read at any later prompt. */
#include <stdio.h>
#include <string.h>

#include "lab/app/figures.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/steps/ours_run.h"
#include "lab/screens/lesson/plain/lines.h"
#include "lab/screens/lesson/words.h"

void plain_offer_ours(struct model *model)
{
    if (!ours_offered(model).block || !ours_begin(model))
        return;
    printf("\n%s\no %s\n", model_say(model, WORD_OURS_PLAIN), flow_of(model)->ours.line);
}

static void say_one(const struct model *model, const char *name, const struct value *value,
                    const char *with)
{
    char words[120];
    struct text text = TEXT(words);
    text_clear(&text);
    ours_value_add(&text, model, value);
    printf("%s: %s%s%s\n", name, words, *with ? "  " : "", with);
}

static void say_counted(const struct model *model)
{
    const struct ours *ours = &flow_of(model)->ours;
    const struct own own = ours_open(model);
    const struct ours_try *last = &ours->tries[ours->count - 1];
    char name[60], with[LINE_BYTES];
    struct text changed = TEXT(with);
    say_one(model, model_say(model, WORD_LESSON), &ours->value, "");
    uint32_t at = own.question ? (uint32_t)(own.question - flow_text(model)->questions) : 0;
    if (own.question && flow_of(model)->guesses[at][0].locked)
        say_one(model, model_say(model, WORD_PLAIN_GUESS),
                &(struct value){.number = flow_of(model)->guesses[at][0].number}, "");
    text_clear(&changed);
    ours_changed_add(&changed, model, last->line);
    snprintf(name, sizeof name, model_say(model, WORD_OURS_TRY), ours->total);
    say_one(model, name, &last->value, with);
}

bool plain_ours(struct model *model, const char *line)
{
    if (!flow_active(model) || !flow_of(model)->ours.line[0] || line[0] != 'o' ||
        (line[1] && strncmp(line, "o set ", 6) != 0))
        return false;
    if (!line[1])
        printf("o %s\n", flow_of(model)->ours.line);
    else if (ours_count(model, line + 2))
        say_counted(model);
    else
        printf("%s\n", model->message);
    return true;
}
