/* The situation, one key away from every step: the brief, the question, what is hidden, the goals.
 */
#include <string.h>

#include "lab/tui/widgets/boxes.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/steps/prose.h"
#include "lab/screens/lesson/steps/screen.h"
#include "lab/screens/lesson/words.h"
#include "lab/app/view/draw.h"
#include "lab/app/view/view.h"

/* Without its variant: hidden is it in all of them. */
static const char *metric_of(const char *hidden)
{
    const char *colon = strchr(hidden, ':');
    return colon ? colon + 1 : hidden;
}

/* The first of the hidden metrics of one part, and no earlier one is the same. */
static bool is_first(const char *const *hidden, unsigned at, bool whole)
{
    const char *metric = metric_of(hidden[at]);
    size_t bytes = strcspn(metric, ".") + 1;
    for (unsigned i = 0; i < at; i++) {
        const char *other = metric_of(hidden[i]);
        if (whole ? strcmp(other, metric) == 0 : strncmp(other, metric, bytes) == 0)
            return false;
    }
    return true;
}

/* "cache: at_risk_power, keys; orders: acked_lost" */
static void add_hidden(const char *const *hidden, struct text *to)
{
    for (unsigned i = 0; hidden[i]; i++) {
        if (!is_first(hidden, i, false))
            continue;
        const char *first = metric_of(hidden[i]), *between = ": ";
        size_t owner = strcspn(first, ".");
        text_add(to, i ? "; " : " ");
        text_add_bytes(to, first, owner);
        for (unsigned k = i; hidden[k]; k++) {
            const char *metric = metric_of(hidden[k]);
            if (strncmp(metric, first, owner + 1) != 0 || !is_first(hidden, k, true))
                continue;
            text_add(to, between);
            text_add(to, metric + owner + 1);
            between = ", ";
        }
    }
}

void draw_situation(const struct model *model, struct canvas *canvas)
{
    const struct lesson_text *text = flow_text(model);
    const struct question *question = flow_question(model);
    struct prose prose = {.model = model};
    char hidden[1024];
    struct text list = TEXT(hidden);
    prose_put_step(&prose, STEP_BRIEF);
    if (question)
        prose_put(&prose, (struct paragraph){{model_say(model, WORD_THE_QUESTION), STYLE_STRONG},
                                             .text.words = question->words});
    if (flow_open_question(model) && flow_of(model)->hidden[0]) {
        text_add(&list, model_say(model, WORD_HIDDEN_LIST));
        add_hidden(flow_of(model)->hidden, &list);
        prose_put(&prose, (struct paragraph){.text = {hidden, STYLE_DIM}, .kind = PARAGRAPH_PLAIN});
    }
    for (uint32_t i = 0; flow_of(model)->step >= STEP_VARY && i < text->goal_count; i++)
        prose_put(&prose, (struct paragraph){{i ? "" : model_say(model, WORD_GOALS), STYLE_STRONG},
                                             .text.words = text->goals[i].words,
                                             .close = i > 0});
    enum { ALL, TITLE, MIDDLE, LEFT, BODY, RIGHT, FOOT, BOXES };
    const struct box boxes[BOXES] = {
        [TITLE] = {.rows = {2 + canvas->large, 0, 0}},
        [MIDDLE] = {.across = true, .rows = {1, 0, 1}},
        [LEFT] = {MIDDLE, .columns = {MARGIN, 0, 0}},
        [BODY] = {MIDDLE, .columns = {1, 0, 1}, .draw = prose_draw, .what = &prose},
        [RIGHT] = {MIDDLE, .columns = {MARGIN, 0, 0}},
        [FOOT] = {.rows = {2, 0, 0}},
    };
    boxes_draw(boxes, BOXES, canvas);
    draw_overlay_frame(model, canvas, text->title);
}
