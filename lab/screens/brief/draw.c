/* A design on the form of the live screen: its parts, below them what is required of it. */
#include <string.h>

#include "lab/app/task.h"
#include "lab/tui/widgets/table.h"
#include "lab/screens/brief/state.h"
#include "lab/app/view/form.h"
#include "lab/app/view/measure.h"
#include "lab/app/view/rows.h"
#include "lab/app/view/sheet.h"

#define WIDE       110 /* columns: a trial's line stays beside its result */
#define TEXT_WIDTH 100

struct seen {
    struct stage *stage;
    struct table_row rows[BRIEF_NEEDS + 1];
    struct meter meters[BRIEF_NEEDS];
    struct phrase titles[BRIEF_NEEDS]; /* of their trials */
    struct table table;
    struct phrase notes[2];
};

uint64_t budget_of(const struct brief *brief)
{
    return strcmp(brief->currency, "USD") == 0 ? 100 * brief->budget : brief->budget;
}

uint64_t amount_in(const char *currency, struct money money)
{
    return strcmp(currency, "USD") == 0 ? money.cents : money.won;
}

void amount_add(struct text *to, const char *currency, uint64_t amount, enum language language)
{
    if (strcmp(currency, "USD") == 0)
        money_add_dollars(to, amount);
    else
        money_add_won(to, amount, language);
}

static const char *amount_words(struct stage *stage, uint64_t amount)
{
    char words[64] = "";
    amount_add(&TEXT(words), design_of(stage->model)->brief->currency, amount,
               stage->model->language);
    return stage_print(stage, "%s", words);
}

const char *design_hint(const struct model *model, uint32_t at)
{
    const struct lesson_text *text = &design_of(model)->brief->text[model->language];
    for (uint32_t i = 0; i < text->block_count[SECTION_HINT]; i++)
        if (text->blocks[SECTION_HINT][i].kind == BLOCK_ITEM && at-- == 0)
            return text->blocks[SECTION_HINT][i].words;
    return NULL;
}

static const char *plain(struct stage *stage, const char *words)
{
    char without[1024] = "";
    lesson_plain(&TEXT(without), words, words + strlen(words));
    return stage_print(stage, "%s", without);
}

/* --- what is required ------------------------------------------------------------------------- */

/* All runs of its trial as one line; it is red from where the need broke. */
static struct meter meter_of(const struct design *design, uint32_t need)
{
    const struct brief_finding *finding = &design->result.needs[need];
    int64_t whole = 0, gone = 0, good = -1;
    for (uint32_t i = 0; i < design->result.run_count; i++) {
        const struct brief_run *run = &design->result.runs[i];
        if (run->trial != design->brief->needs[need].trial)
            continue;
        if (finding->done && !finding->held && finding->run == i)
            good = whole +
                   (int64_t)((finding->since_ns < run->end_ns ? finding->since_ns : 0) / MS_NS);
        whole += (int64_t)(run->end_ns / MS_NS);
        gone += (int64_t)((run->done ? run->end_ns : run->now_ns) / MS_NS);
    }
    return (struct meter){
        .spans = {meter_span(finding->done ? FILL_SAFE : FILL_MOVES, good < 0 ? gone : good),
                  meter_span(FILL_GONE, good < 0 ? 0 : gone - good)},
        .most = whole ? whole : 1};
}

static struct table_row need_row(struct seen *seen, uint32_t at, bool wide)
{
    struct stage *stage = seen->stage;
    const struct design *design = design_of(stage->model);
    const struct brief_need *need = &design->brief->needs[at];
    const struct brief_finding *finding = &design->result.needs[at];
    enum language language = stage->model->language;
    bool done = design->tried && finding->done, broke = done && !finding->held;
    bool first = at == 0 || need[-1].trial != need->trial;
    enum style style = broke ? STYLE_GONE : done ? STYLE_SAFE : STYLE_DIM;
    struct entry line = {0},
                 result = {tr(stage->model->language, "not checked", "검사 전"), .style = style};
    seen->titles[at] =
        (struct phrase){first ? design->brief->trials[need->trial].title[language] : "", STYLE_DIM};
    seen->meters[at] = meter_of(design, at);
    if (design->tried)
        line = (struct entry){.draw = meter_draw, .what = &seen->meters[at]};
    if (done)
        result.words =
            !broke ? tr(stage->model->language, "held", "지킴")
            : finding->known
                ? stage_print(stage, tr(stage->model->language, "BROKE: %s", "실패: %s"),
                              stage_value(stage, finding->found.unit, finding->found.number))
                : tr(stage->model->language, "BROKE", "실패");
    else if (task_is_on(stage->model) && design->tried)
        result =
            wide ? (struct entry){tr(stage->model->language, "counting", "세는 중"), .style = style}
                 : line;
    return (struct table_row){
        .at = {{broke  ? "x"
                : done ? fill_sign(FILL_SAFE)
                       : "-",
                .style = style},
               {.draw = shortened_draw, .what = &seen->titles[at]},
               {need->words[language], .style = broke ? STYLE_GONE : STYLE_PLAIN},
               result,
               wide ? line : (struct entry){0}}};
}

static void needs_take(struct seen *seen, const struct cost *cost, bool wide)
{
    struct stage *stage = seen->stage;
    const struct design *design = design_of(stage->model);
    const struct brief *brief = design->brief;
    uint64_t amount = amount_in(brief->currency, cost->month);
    bool over = amount > budget_of(brief) || cost->too_large;
    enum style style = over ? STYLE_GONE : STYLE_SAFE;
    char budget[120] = "";
    seen->table =
        (struct table){.columns = {[1] = {.share = {12, 0, 0}},
                                   [2] = {.share = {44, 0, 0}},
                                   [3] = {.share = {12, 0, 0}},
                                   [4] = {.rank = 1, .share = {wide ? 12 : 0, wide ? 40 : 0, 0}}},
                       .rows = seen->rows,
                       .place = trials_broke(stage->model) ? (int)design->broken : 0,
                       .foot = 1};
    for (uint32_t i = 0; i < brief->need_count; i++)
        seen->rows[seen->table.count++] = need_row(seen, i, wide);
    for (uint32_t i = 0; i < brief->need_count; i++)
        if (canvas_width(seen->titles[i].words) > seen->table.columns[1].share.wish)
            seen->table.columns[1].share.wish = canvas_width(seen->titles[i].words);
    brief_budget_add(&TEXT(budget), brief, stage->model->language);
    seen->rows[seen->table.count++] = (struct table_row){
        .at = {{over ? "x" : fill_sign(FILL_SAFE), .style = style},
               {tr(stage->model->language, "Budget", "예산"), .style = STYLE_DIM},
               {stage_print(stage, "%s", budget), .style = over ? STYLE_GONE : STYLE_PLAIN},
               {cost->too_large ? tr(stage->model->language, "no price", "가격 없음")
                                : amount_words(stage, amount),
                .style = style}}};
}

/* --- what is said below it -------------------------------------------------------------------- */

static void broken_take(struct seen *seen)
{
    struct stage *stage = seen->stage;
    const struct design *design = design_of(stage->model);
    const struct brief_need *need = &design->brief->needs[design->broken];
    enum language language = stage->model->language;
    char found[LINE_BYTES] = "";
    brief_finding_add(&TEXT(found), design->brief, &design->result, design->broken, language);
    seen->notes[0] =
        (struct phrase){stage_print(stage, "%s: %s", need->words[language], found), STYLE_GONE};
    seen->notes[1] = (struct phrase){
        brief_miss(design->brief, &design->result, design->broken, language), STYLE_STRONG};
}

static void notes_take(struct seen *seen)
{
    struct stage *stage = seen->stage;
    const struct model *model = stage->model;
    const struct design *design = design_of(model);
    char sum[LINE_BYTES] = "";
    seen->notes[0] = seen->notes[1] = (struct phrase){0};
    if (design->note == NOTE_HINT) {
        seen->notes[0] = (struct phrase){
            stage_print(stage, tr(stage->model->language, "Hint %u: %s", "힌트 %u: %s"),
                        design->hints, plain(stage, design_hint(model, design->hints - 1))),
            STYLE_STRONG};
    } else if (trials_broke(model)) {
        broken_take(seen);
    } else if (design->tried && design->result.done) {
        bool passed = design->result.passed;
        brief_sum_add(&TEXT(sum), design->brief, &design->result, model->language);
        seen->notes[0] = (struct phrase){
            stage_print(stage, "%s%s",
                        passed ? tr(stage->model->language, "PASSED. ", "통과. ") : "", sum),
            passed ? STYLE_SAFE : STYLE_GONE};
        seen->notes[1] = (struct phrase){
            passed ? tr(stage->model->language, "Enter: could it cost less?",
                        "Enter: 더 싸게 할 수 있을까요?")
                   : tr(stage->model->language,
                        "It costs too much. e makes a machine smaller, or moves a part.",
                        "예산을 넘습니다. e로 머신을 줄이거나 부품을 옮기세요."),
            STYLE_STRONG};
    } else if (!task_is_on(model)) {
        seen->notes[0] =
            (struct phrase){tr(stage->model->language,
                               "Build with a and e; Down chooses a part. y checks the design.",
                               "a와 e로 만들고 Down으로 부품을 고릅니다. y를 누르면 검사합니다."),
                            STYLE_ACTION};
    }
}

static int note_rows(const struct seen *seen, int at, int columns)
{
    return seen->notes[at].words ? canvas_wrap(seen->notes[at].words, columns, NULL, NULL) : 0;
}

/* The brief's text, where all of it has room. */
static void brief_box_draw(struct canvas *canvas, const void *what)
{
    const struct model *model = ((const struct seen *)what)->stage->model;
    const struct lesson_text *text = &design_of(model)->brief->text[model->language];
    struct sheet sheet = {.canvas = canvas,
                          .width = canvas->columns < TEXT_WIDTH ? canvas->columns : TEXT_WIDTH};
    sheet_part(&sheet, text, SECTION_BRIEF); /* nothing is seen: it counts */
    if (sheet.line >= canvas->rows)
        return;
    sheet.top = canvas->rows - sheet.line;
    sheet.end = canvas->rows;
    sheet.line = 0;
    sheet_part(&sheet, text, SECTION_BRIEF);
}

static void answer_box_draw(struct canvas *canvas, const void *what)
{
    const struct seen *seen = what;
    enum { ALL, NEEDS, APART, FIRST, SECOND, BRIEF, BOXES };
    const struct box boxes[BOXES] = {
        [BRIEF] = {.rows = {0, 0, 1}, .draw = brief_box_draw, .what = seen},
        [NEEDS] = {.rows = {3, seen->table.count, 0}, .draw = table_draw, .what = &seen->table},
        [APART] = {.rows = {0, canvas->large, 0}},
        [FIRST] = {.rows = {note_rows(seen, 0, canvas->columns), 0, 0},
                   .draw = text_draw,
                   .what = &seen->notes[0]},
        [SECOND] = {.rows = {note_rows(seen, 1, canvas->columns), 0, 0},
                    .draw = text_draw,
                    .what = &seen->notes[1]},
    };
    boxes_draw(boxes, BOXES, canvas);
}

static void parts_box_draw(struct canvas *canvas, const void *what)
{
    parts_draw(((const struct seen *)what)->stage, 0, canvas, true);
}

static const char *question_of(struct stage *stage)
{
    const struct design *design = design_of(stage->model);
    enum language language = stage->model->language;
    if (!design->replays)
        return design->brief->text[language].asks;
    const struct brief_run *run = &design->result.runs[design->result.needs[design->broken].run];
    return stage_print(
        stage, tr(stage->model->language, "The trial again. %s%s%s", "시험 다시 보기. %s%s%s"),
        design->brief->trials[run->trial].title[language], *run->part ? ": " : "", run->part);
}

void view_design(const struct model *model, struct canvas *canvas)
{
    static struct stage stage; /* large, and drawing is one at a time */
    static struct seen seen;
    const struct cost cost = cost_of_look(prices_used(), &model->look);
    stage_take(&stage, model);
    measure_choose(&stage);
    seen.stage = &stage;
    needs_take(&seen, &cost, canvas->columns >= WIDE);
    notes_take(&seen);
    int notes = note_rows(&seen, 0, canvas->columns - 2) + note_rows(&seen, 1, canvas->columns - 2);
    int rows = seen.table.count + (notes > 2 ? notes : 2) + canvas->large;
    form_draw(&stage,
              &(struct form){.title = design_of(model)->brief->text[model->language].title,
                             .step = tr(stage.model->language, "design", "설계"),
                             .question = question_of(&stage),
                             .picture = {parts_box_draw, &seen, {5, parts_rows(&stage), 0}},
                             .answer = {answer_box_draw, &seen, {rows, 0, 1}},
                             .bare = !canvas->large},
              canvas);
}

/* --- the text --------------------------------------------------------------------------------- */

static void trials_write(struct sheet *sheet, const struct model *model)
{
    const struct brief *brief = design_of(model)->brief;
    for (uint32_t i = 0; i < brief->need_count; i++) {
        const struct brief_need *need = &brief->needs[i];
        if (i == 0 || need[-1].trial != need->trial)
            sheet_write(sheet, 0, STYLE_STRONG, brief->trials[need->trial].title[model->language]);
        sheet_pair(sheet, 1, STYLE_PLAIN, "-", 3, need->words[model->language]);
    }
}

static void reading_write(struct sheet *sheet, const struct model *model)
{
    const struct design *design = design_of(model);
    char sum[LINE_BYTES] = "";
    if (design->section == SECTION_PASSED) {
        brief_sum_add(&TEXT(sum), design->brief, &design->result, model->language);
        sheet_write(sheet, 0, STYLE_SAFE, sum);
        sheet_blank(sheet);
    }
    sheet_part(sheet, &design->brief->text[model->language], design->section);
    if (design->section != SECTION_BRIEF)
        return;
    sheet_blank(sheet);
    trials_write(sheet, model);
}

void view_reading(const struct model *model, struct canvas *canvas)
{
    static struct stage stage;
    static struct seen seen;
    const struct design *design = design_of(model);
    const struct lesson_text *text = &design->brief->text[model->language];
    const struct scrolled page = {
        .write = reading_write, .model = model, .scroll = (int)model->scroll, .width = TEXT_WIDTH};
    stage_take(&stage, model);
    measure_choose(&stage);
    seen.stage = &stage;
    const char *step =
        design->section == SECTION_BRIEF    ? tr(stage.model->language, "the brief", "과제")
        : design->section == SECTION_PASSED ? tr(stage.model->language, "passed", "통과")
                                            : tr(stage.model->language, "talk", "이야기 나누기");
    form_draw(
        &stage,
        &(struct form){
            .title = text->title,
            .step = step,
            .question = design->section == SECTION_BRIEF ? text->asks : NULL,
            .picture = {parts_box_draw, &seen, {5, canvas->large ? parts_rows(&stage) : 5, 0}},
            .answer = {scrolled_draw, &page, {9, 0, 1}},
            .bare = true,
            .leads = true},
        canvas);
}
