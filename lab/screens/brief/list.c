/* The list of briefs, with what was passed and at what cost. */
#include <stdio.h>
#include <string.h>

#include "lab/app/keys.h"
#include "lab/tui/widgets/table.h"
#include "lab/app/plain/plain_say.h"
#include "lab/screens/brief/state.h"
#include "lab/app/view/draw.h"
#include "lab/app/view/sheet.h"
#include "lab/app/view/stage.h"

static void listed_add(struct model *model, const char *folder, const struct brief *brief)
{
    struct briefs *briefs = briefs_of(model);
    struct listed_brief *listed = &briefs->at[briefs->count++];
    *listed = (struct listed_brief){.minutes = brief->minutes, .budget = budget_of(brief)};
    text_add(&TEXT(listed->folder), folder);
    memcpy(listed->currency, brief->currency, sizeof listed->currency);
    for (unsigned i = 0; i < LANGUAGES; i++) {
        text_add(&TEXT(listed->title[i]), brief->text[i].title);
        text_add(&TEXT(listed->asks[i]), brief->text[i].asks ? brief->text[i].asks : "");
    }
    kept_look(model, brief, listed);
}

/* One with an error is left out, and `why` says where that is. */
static void briefs_read(struct model *model, struct text *why)
{
    struct briefs *briefs = briefs_of(model);
    uint32_t count = 0;
    struct content *places = places_list(SHELF_BRIEFS, &count);
    places_order(SHELF_BRIEFS, places, count, NULL);
    briefs->count = 0;
    for (uint32_t i = 0; i < count && briefs->count < BRIEFS_LISTED; i++) {
        struct brief *brief = brief_open(places[i].path, model->language, why);
        if (!brief)
            continue;
        listed_add(model, places[i].path, brief);
        brief_close(brief);
    }
    places_free(places, count);
    briefs->cursor = briefs->cursor < briefs->count ? briefs->cursor : 0;
}

/* --- drawing ---------------------------------------------------------------------------------- */

static const char *amount_words(struct stage *stage, const struct listed_brief *listed,
                                uint64_t amount)
{
    char words[64] = "";
    amount_add(&TEXT(words), listed->currency, amount, stage->model->language);
    return stage_print(stage, "%s", words);
}

static struct table_row row_of(struct stage *stage, uint32_t at)
{
    const struct briefs *briefs = briefs_of(stage->model);
    const struct listed_brief *listed = &briefs->at[at];
    bool chosen = at == briefs->cursor;
    const char *state =
        listed->passed  ? stage_print(stage, tr(stage->model->language, "passed, %s", "통과, %s"),
                                      amount_words(stage, listed, listed->best))
        : listed->begun ? tr(stage->model->language, "begun", "하는 중")
                        : "";
    return (struct table_row){
        {{stage_print(stage, "%s%2u", chosen ? ">" : " ", at + 1), .style = STYLE_ACTION},
         {listed->title[stage->model->language], .style = chosen ? STYLE_SELECTED : STYLE_PLAIN},
         {amount_words(stage, listed, listed->budget), .style = STYLE_PLAIN},
         {state, .style = listed->passed ? STYLE_SAFE : STYLE_DIM},
         {listed->asks[stage->model->language], .style = STYLE_DIM}},
        spot_row((int)at - (int)briefs->cursor)};
}

static void body_draw(struct canvas *canvas, const void *what)
{
    static struct stage stage; /* only for its words; large, and drawing is one at a time */
    static struct table_row rows[BRIEFS_LISTED];
    const struct briefs *briefs = briefs_of(what);
    stage.model = what;
    stage.used = 0;
    const struct phrase about = {tr(stage.model->language,
                                    "Build a system that meets the requirements within a "
                                    "budget. Any design that holds passes.",
                                    "예산 안에서 요구 사항을 지키는 시스템을 만드세요. "
                                    "지키기만 하면 어떤 설계든 통과합니다."),
                                 STYLE_STRONG};
    const struct phrase asks = {
        briefs->count
            ? briefs->at[briefs->cursor].asks[stage.model->language]
            : tr(stage.model->language, "No brief was found here.", "설계 과제를 찾지 못했습니다."),
        STYLE_PLAIN};
    const struct table table = {
        .columns = {[1] = {.share = {24, 0, 0}},
                    [2] = {tr(stage.model->language, "a month", "월 예산"), .right = true},
                    [4] = {.rank = 1}},
        .rows = rows,
        .count = (int)briefs->count,
        .place = (int)briefs->cursor};
    for (uint32_t i = 0; i < briefs->count; i++)
        rows[i] = row_of(&stage, i);
    enum { ALL, ABOUT, LIST, ASKS, BOXES };
    const struct box boxes[BOXES] = {
        [ALL] = {.gap = 1},
        [ABOUT] = {.rows = {2, 0, 0}, .draw = text_draw, .what = &about},
        [LIST] = {.rows = {2, table_rows(&table), 0}, .draw = table_draw, .what = &table},
        [ASKS] = {.rows = {2, 0, 0}, .draw = text_draw, .what = &asks},
    };
    boxes_draw(boxes, BOXES, canvas);
}

static void draw(const struct model *model, struct canvas *canvas)
{
    sheet_body(canvas, false, body_draw, model);
    draw_frame(model, canvas, tr(model->language, "design briefs", "설계 과제"),
               model_say(model, WORD_LANGUAGE_NOW));
}

/* --- keys ------------------------------------------------------------------------------------- */

static void show(struct model *model)
{
    struct text why = TEXT(model->message);
    text_clear(&why);
    briefs_read(model, &why);
    model_show(model, PLACE_BRIEFS);
}

static void open_list(struct model *model, uint64_t which)
{
    (void)which;
    show(model);
}

static void open_chosen(struct model *model)
{
    const struct briefs *briefs = briefs_of(model);
    if (briefs->count)
        designing_open(model, briefs->at[briefs->cursor].folder);
}

static bool open_number(struct model *model, const struct key *key)
{
    if (key->letter - '1' >= briefs_of(model)->count)
        return false;
    briefs_of(model)->cursor = key->letter - '1';
    open_chosen(model);
    return true;
}

static void step(struct model *model, int by)
{
    struct briefs *briefs = briefs_of(model);
    briefs->cursor = step_within(briefs->cursor, by, briefs->count ? briefs->count - 1 : 0);
}

static uint64_t cursor(const struct model *model)
{
    return briefs_of(model)->cursor;
}

static enum plain_way lines(struct model *model)
{
    const struct briefs *briefs = briefs_of(model);
    char line[LINE_BYTES];
    int64_t number = 0;
    for (uint32_t i = 0; i < briefs->count; i++)
        printf("%u  %s\n", i + 1, briefs->at[i].title[model->language]);
    enum plain_way way = plain_read(model, line, sizeof line, PLAIN_AT_HOME);
    if (way != PLAIN_LINE || !line[0])
        return way == PLAIN_OVER ? way : PLAIN_HOME;
    if (lesson_guess_number(line, &number) && number > 0 && number <= briefs->count &&
        !designing_open(model, briefs->at[number - 1].folder))
        printf("%s\n", model->message);
    return PLAIN_LINE;
}

static const struct action keys[] = {
    {"Enter", ON_LINE, {"open", "열기"}, .call = open_chosen},
    {"1-9", ON_LINE, {"open it", "번호로 열기"}, .act = open_number},
    {.also = escape_keys},
    {.also = list_keys},
    {.also = page_keys},
    {0}};
static const struct action offers[] = {
    {"d", IN_HELP, {"system design", "시스템 설계"}, .call = show, .on = SHOWS_LESSONS}, {0}};

const struct screen briefs_screen = {
    .name = "briefs",
    .bytes = sizeof(struct briefs),
    .help = {"Systems to design, each with requirements and a budget",
             "요구 사항과 예산이 있는 설계 과제"},
    .shows = SHOWS_WORK,
    .back = TO_HOME,
    .draw = draw,
    .keys = keys,
    .offers = offers,
    .step = step,
    .cursor = cursor,
    .open = open_list,
    .lines = lines};
