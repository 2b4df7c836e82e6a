/* What takes everything down: the parts, and a lane for each with what the clients got without it.
 */
#include "lab/app/singles.h"
#include "lab/tui/widgets/lanes.h"
#include "lab/screens/singles/screen.h"
#include "lab/app/view/form.h"

#define WORDS_BYTES 500
#define LANES_MOST  128 /* around the cursor: more than any screen has rows */

struct singles_shown {
    struct piece slices[LANES_MOST][SPOF_SLICES];
    struct lane rows[LANES_MOST];
    struct lanes lanes;
    struct answer answer;
    struct phrase chosen, warning;
};

static const char *share_words(struct stage *stage, uint64_t share)
{
    return share == SPOF_UNKNOWN ? "  -"
                                 : stage_print(stage, "%3u %%", (unsigned)(share / PERCENT_ONE));
}

static const char *why_words(struct stage *stage, const struct spof *spof,
                             const struct spof_part *part)
{
    char words[WORDS_BYTES];
    struct text why = TEXT(words);
    text_clear(&why);
    spof_why(&why, spof, part, stage->model->language);
    return stage_print(stage, "%s", words);
}

static struct lane lane_of(struct stage *stage, const struct spof *spof,
                           const struct spof_part *part, struct piece slices[SPOF_SLICES])
{
    static const enum fill fills[] = {[SLICE_QUIET] = FILL_NOTHING,
                                      [SLICE_WELL] = FILL_SAFE,
                                      [SLICE_SOME] = FILL_WAITS,
                                      [SLICE_NONE] = FILL_GONE};
    enum style style = part->spof ? STYLE_GONE : part->cut_off ? STYLE_RISK : STYLE_PLAIN;
    for (int i = 0; i < SPOF_SLICES; i++)
        slices[i] = (struct piece){1, fills[part->slices[i]], NULL};
    return (struct lane){{part->name, style},
                         {stage_print(stage, "%s%s", share_words(stage, part->availability),
                                      part->spof ? " SPOF" : ""),
                          style},
                         {why_words(stage, spof, part), STYLE_PLAIN},
                         {slices, SPOF_SLICES, SPOF_SLICES, 0}};
}

static void lanes_take(struct stage *stage, const struct singles *singles,
                       struct singles_shown *found)
{
    const struct spof *spof = singles->spof;
    struct window window = window_around((int)spof->count, LANES_MOST, (int)singles->cursor);
    for (int i = 0; i < window.count; i++)
        found->rows[i] = lane_of(stage, spof, &spof->parts[window.first + i], found->slices[i]);
    found->lanes = (struct lanes){
        .rows = found->rows,
        .count = window.count,
        .before = window.first,
        .after = (int)spof->count - window.first - window.count,
        .chosen = 1 + (int)singles->cursor - window.first,
        .heading = stage_print(stage,
                               tr(stage->model->language,
                                  "answers in %d s without it; the share is of the last %d s",
                                  "빠진 %d초 동안의 응답, 비율은 마지막 %d초"),
                               (int)((spof->settle_ns + SPOF_GOES_ON_NS) / SECOND_NS),
                               (int)(SPOF_GOES_ON_NS / SECOND_NS))};
}

/* "without lb: users 0 %, payers 100 %": where there are several clients. */
static const char *clients_words(struct stage *stage, const struct singles *singles)
{
    const struct spof *spof = singles->spof;
    if (spof->client_count < 2 || singles->cursor >= spof->count)
        return NULL;
    const struct spof_part *part = &spof->parts[singles->cursor];
    const char *words =
        stage_print(stage, tr(stage->model->language, "without %s:", "%s 없이:"), part->name);
    for (uint32_t i = 0; i < spof->client_count; i++)
        words = stage_print(stage, "%s  %s %s", words, spof->clients[i],
                            share_words(stage, part->answered[i]));
    return words;
}

static void found_take(struct stage *stage, const struct singles *singles,
                       struct singles_shown *found)
{
    const struct spof *spof = singles->spof;
    char words[WORDS_BYTES];
    struct text text = TEXT(words);
    text_clear(&text);
    spof_sum(&text, spof, stage->model->language);
    found->answer =
        (struct answer){.number = stage_count(stage, spof->spofs),
                        .unit = {stage_print(stage, "%s", words), spof->spofs     ? STYLE_GONE
                                                                  : spof->cut_off ? STYLE_RISK
                                                                                  : STYLE_SAFE}};
    text_clear(&text);
    spof_warning(&text, spof, stage->model->language);
    found->warning = (struct phrase){words[0] ? stage_print(stage, "%s", words) : NULL, STYLE_RISK};
    found->chosen = (struct phrase){clients_words(stage, singles), STYLE_PLAIN};
    lanes_take(stage, singles, found);
}

static int rows_of(const struct phrase *phrase, int columns)
{
    return phrase->words ? canvas_wrap(phrase->words, columns, NULL, NULL) : 0;
}

static void found_draw(struct canvas *canvas, const void *what)
{
    const struct singles_shown *found = what;
    const struct box boxes[] = {
        {.gap = canvas->large},
        {.rows = {canvas_digits_rows(canvas), 0, 0}, .draw = answer_draw, .what = &found->answer},
        {.rows = {rows_of(&found->warning, canvas->columns), 0, 0},
         .draw = text_draw,
         .what = &found->warning},
        {.rows = {3, 0, 1}, .draw = lanes_draw, .what = &found->lanes},
        {.rows = {rows_of(&found->chosen, canvas->columns), 0, 0},
         .draw = text_draw,
         .what = &found->chosen}};
    boxes_draw(boxes, sizeof boxes / sizeof *boxes, canvas);
}

void view_singles(const struct model *model, struct canvas *canvas)
{
    static struct stage stage; /* large, and drawing is one at a time */
    static struct singles_shown found;
    struct form form = {.bare = true};
    stage_take(&stage, model);
    stage.sides = 1;
    stage.looks[0] = &model->look;
    form.question =
        tr(stage.model->language, "Each part was taken away once. Which take everything down?",
           "부품을 하나씩 빼 보았습니다. 무엇이 빠지면 전체가 멈출까요?");
    if (model->singles.spof) {
        found_take(&stage, &model->singles, &found);
        int around = canvas_digits_rows(canvas) + 1 + 2 * canvas->large +
                     rows_of(&found.warning, canvas->columns) +
                     rows_of(&found.chosen, canvas->columns);
        int lanes = found.lanes.count, least = canvas->rows / 4;
        form.answer = (struct form_box){
            found_draw, &found, {around + (lanes < least ? lanes : least), around + lanes, 1}};
    }
    form_draw(&stage, &form, canvas);
}
