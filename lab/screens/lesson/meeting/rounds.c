/* Two rounds of guesses: all names and values where they differ, and the first round beside the
 * second. */
#include "lab/app/figures.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/steps/guesses.h"
#include "lab/screens/lesson/steps/prose.h"
#include "lab/screens/lesson/words.h"

/* "A  40,000 orders      B  0 orders" */
static const char *values_words(struct stage *stage, const struct guess *guesses, int columns)
{
    const struct model *model = stage->model;
    const char *all = "";
    int used = 0;
    for (uint32_t i = 0; i < flow_of(model)->people; i++) {
        const char *one = stage_print(stage, "%s  %s", person_name(model, i),
                                      guess_said(stage, flow_of(model)->question, &guesses[i]));
        bool fits = used + 6 + canvas_width(one) <= columns;
        all = stage_print(stage, "%s%s%s", all, !i ? "" : fits ? "      " : "\n", one);
        used = (i && fits ? used + 6 : 0) + canvas_width(one);
    }
    return all;
}

static void put_values(struct stage *stage, struct prose *prose, const struct guess *guesses,
                       int columns)
{
    prose_put(prose,
              (struct paragraph){.text = {values_words(stage, guesses, columns), STYLE_GUESS},
                                 .kind = PARAGRAPH_LINES,
                                 .close = true});
}

void rounds_differ_draw(struct stage *stage, struct canvas *canvas)
{
    const struct model *model = stage->model;
    const struct question *question = flow_question(model);
    struct prose prose = {.model = model};
    put_values(stage, &prose, flow_of(model)->guesses[flow_of(model)->question], canvas->columns);
    prose_put(&prose, (struct paragraph){.text = {stage_say(stage, WORD_THEY_DIFFER), STYLE_STRONG},
                                         .close = !canvas->large});
    prose_put_note(&prose, NULL, stage_say(stage, WORD_CONVINCE), STYLE_PLAIN);
    if (question->form == QUESTION_NUMBER && question->within[0])
        prose_put_note(&prose, NULL,
                       stage_print(stage, stage_say(stage, WORD_CLOSER_IS_SAME), question->within),
                       STYLE_DIM);
    prose_draw(canvas, &prose);
}

void rounds_first_draw(struct stage *stage, struct canvas *canvas)
{
    const struct model *model = stage->model;
    struct prose prose = {.model = model};
    prose_put_note(&prose, stage_say(stage, WORD_FIRST_GUESS), stage_say(stage, WORD_KEEP_FIRST),
                   STYLE_DIM);
    put_values(stage, &prose, flow_of(model)->first[flow_of(model)->question], canvas->columns);
    prose_draw(canvas, &prose);
}
