/* The embedded picture: title and clock, the picture, the vitals. */
#include <string.h>

#include "lab/app/drive.h"
#include "lab/app/guide.h"
#include "lab/app/update.h"
#include "lab/screens/embed/screen.h"
#include "lab/app/view/draw.h"
#include "lab/app/view/title.h"
#include "lab/app/view/vitals.h"

static void picture_draw(struct canvas *canvas, const void *what)
{
    struct stage *stage = *(struct stage *const *)what;
    if (stage->picture->whole)
        stage->picture->draw(stage, 0, canvas);
    else
        form_halves(stage, canvas, true, stage->picture->draw);
}

/* In a narrow frame the title needs the room of the last fault. */
static const char *short_clock(struct stage *stage)
{
    const struct model *model = stage->model;
    char words[64];
    struct text text = TEXT(words);
    text_clear(&text);
    clock_add(&text, model->look.now_ns, drive_speed(&model->drive) < 200 ? 3 : 1);
    if (!model->drive.playing)
        return stage_print(stage, "%s  %s", stage_say(stage, WORD_PAUSED), words);
    text_add(&text, "   ");
    draw_speed_add(&text, drive_speed(&model->drive));
    return stage_print(stage, "%s", words);
}

static void head_draw(struct canvas *canvas, const void *what)
{
    struct stage *stage = *(struct stage *const *)what;
    const struct model *model = stage->model;
    const struct embed *embed = embed_of(model);
    const struct form form = {
        .title = embed->lesson ? model->home.lessons[embed->lesson - 1]->text[model->language].title
                               : model->look.title,
        .clock = canvas->columns < COLUMNS_NEEDED ? short_clock(stage) : NULL,
        .step = "",
        .leads = true};
    title_draw(stage, &form, canvas);
}

/* Each is whole, or left out: the last ones first. */
static void vitals_draw(struct canvas *canvas, const void *what)
{
    struct fact facts[FACTS_MOST];
    int width = -2;
    memcpy(facts, what, sizeof facts);
    for (int i = 0; i < FACTS_MOST; i++) {
        width += canvas_width(facts[i].label) + canvas_width(facts[i].value.words) + 4;
        if (i && width > canvas->columns)
            facts[i] = (struct fact){.label = "", .value = {"", STYLE_PLAIN}};
    }
    facts_draw(canvas, facts);
}

void view_embed(const struct model *model, struct canvas *canvas)
{
    static struct stage stage; /* large, and drawing is one at a time */
    struct stage *const drawn = &stage;
    struct fact facts[FACTS_MOST];
    if (!model->session || session_state(model->session) == SESSION_FAILED) {
        text_draw(canvas, &(struct phrase){model->message, STYLE_RISK});
        return;
    }
    if (model->guide) {
        model->guide->take_stage(&stage, model);
    } else {
        stage_take(&stage, model);
        stage_take_twins(&stage);
    }
    vitals_take(&stage, facts);
    enum { ALL, HEAD, BODY, LEFT, INSIDE, PICTURE, VITALS, RIGHT, BOXES };
    const struct box boxes[BOXES] = {
        [HEAD] = {ALL, .rows = {1 + (canvas->rows > 14), 0, 0}, .draw = head_draw, .what = &drawn},
        [BODY] = {ALL, .across = true, .rows = {2, 0, 1}},
        [LEFT] = {BODY, .columns = {MARGIN, 0, 0}},
        [INSIDE] = {BODY, .columns = {1, 0, 1}},
        [PICTURE] = {INSIDE, .rows = {1, 0, 1}, .draw = picture_draw, .what = &drawn},
        [VITALS] = {INSIDE, .rows = {1, 0, 0}, .draw = vitals_draw, .what = facts},
        [RIGHT] = {BODY, .columns = {MARGIN, 0, 0}},
    };
    boxes_draw(boxes, BOXES, canvas);
}
