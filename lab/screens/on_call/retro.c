/* The retrospective: what happened, three lines of yours, what each way costs, and the cause. */
#include "lab/screens/on_call/on_call.h"

#include <stdio.h>
#include <string.h>

#include "lab/tui/widgets/field.h"
#include "lab/screens/on_call/words.h"
#include "lab/app/view/draw.h"
#include "lab/app/view/inside.h"
#include "lab/app/view/picture.h"
#include "lab/app/view/sheet.h"
#include "lab/screens/on_call/screen.h"
#include "lab/screens/on_call/nights.h"

#define MOMENTS_MOST 256
#define WAYS_MOST    32
#define TWO_COLUMNS  160 /* from here on the ways and the cause stand beside the timeline */
#define TEXTS_LEAST  18  /* rows: the picture takes none of them */
#define WHEN_WIDTH   8
#define LOSS_WIDTH   9

static void write_moments(const struct model *model, struct sheet *sheet)
{
    static struct oncall_moment moments[MOMENTS_MOST];
    uint32_t count = oncall_moments(on_call_of(model)->oncall, moments, MOMENTS_MOST);
    for (uint32_t i = 0; i < count; i++) {
        char when[24], words[600];
        struct text text = TEXT(when);
        text_clear(&text);
        oncall_since_add(&text, moments[i].from_page_ns);
        snprintf(words, sizeof words, "%s%s%s%s%s", moments[i].who, moments[i].who[0] ? ": " : "",
                 moments[i].words[0] ? moments[i].words : model_say(model, WORD_CALL_LATER),
                 moments[i].found[0] ? "   " : "", moments[i].found);
        sheet_pair(sheet, 0, STYLE_ACTION, when, WHEN_WIDTH, words);
    }
}

static const char *named(const char *who, const char *words)
{
    return inside_print("%s%s%s", who, who[0] ? ": " : "", words);
}

/* The three questions, the open one with the field. */
static void write_questions(const struct model *model, struct sheet *sheet)
{
    const struct oncall *oncall = on_call_of(model)->oncall;
    uint32_t asked = oncall_retro_asked(oncall);
    if (asked < ONCALL_QUESTIONS)
        sheet_write(sheet, 0, STYLE_DIM, model_say(model, WORD_CALL_THREE_LINES));
    bool group = oncall_role_person(oncall, ONCALL_HANDS)[0]; /* all write at the same time */
    for (uint32_t i = 0; i < ONCALL_QUESTIONS && (group || i <= asked); i++) {
        const char *who = oncall_retro_writer(oncall, i);
        const char *question = oncall_retro_question(oncall, i);
        const char *answer = oncall_retro_answer(oncall, i);
        if (i < asked && !answer[0] && asked == ONCALL_QUESTIONS)
            continue; /* left out */
        sheet_write(sheet, 0, STYLE_STRONG, answer[0] ? question : named(who, question));
        if (answer[0])
            sheet_write(sheet, 2, STYLE_PLAIN, named(who, answer));
    }
}

/* --- the ways --------------------------------------------------------------------------------- */

/* Each at the right end of its column. */
static const char *columns_of(const char *const words[INCIDENT_LOSSES])
{
    const char *all = "";
    for (int i = 0; i < INCIDENT_LOSSES; i++) {
        int spare = LOSS_WIDTH - 1 + i - canvas_width(words[i]); /* 다운타임 is the widest head */
        all = inside_print("%s%*s%s", all, spare > 1 ? spare : 1, "", words[i]);
    }
    return all;
}

static void write_heading(const struct model *model, struct sheet *sheet)
{
    const char *const names[INCIDENT_LOSSES] = {
        [INCIDENT_LOST] = model_say(model, WORD_CALL_COLUMN_LOST),
        [INCIDENT_FAILED] = model_say(model, WORD_CALL_COLUMN_FAILED),
        [INCIDENT_DARK] = model_say(model, WORD_CALL_COLUMN_DARK)};
    sheet_ended(sheet, (struct phrase){0},
                (struct phrase){model_say(model, WORD_CALL_WAYS), STYLE_STRONG},
                (struct phrase){columns_of(names), STYLE_DIM});
}

static void write_way(const struct model *model, struct sheet *sheet, const struct oncall_way *way)
{
    const char *numbers[INCIDENT_LOSSES];
    for (int i = 0; i < INCIDENT_LOSSES; i++)
        numbers[i] =
            !way->known ? ""
            : i == INCIDENT_DARK
                ? inside_print("%s s", inside_exact((uint64_t)way->losses.of[i] / SECOND_NS))
                : inside_exact((uint64_t)way->losses.of[i]);
    sheet_ended(sheet,
                (struct phrase){inside_print("%s %s ", way->yours ? ">" : " ",
                                             !way->known ? " "
                                             : way->met  ? "+"
                                                         : "x"),
                                way->met ? STYLE_SAFE : STYLE_GONE},
                (struct phrase){way->words[0] ? way->words : model_say(model, WORD_CALL_LATER),
                                way->yours ? STYLE_STRONG : STYLE_PLAIN},
                (struct phrase){columns_of(numbers), STYLE_PLAIN});
}

static void write_goals(const struct model *model, struct sheet *sheet)
{
    const struct incident *incident = oncall_incident(on_call_of(model)->oncall);
    char words[300];
    struct text text = TEXT(words);
    text_add(&text, model_say(model, WORD_CALL_LEGEND));
    for (uint32_t i = 0; i < incident->goal_count; i++) {
        text_add(&text, i ? ", " : "");
        incident_goal_add(&text, &incident->goals[i], model->language);
    }
    sheet_write(sheet, 2, STYLE_DIM, words);
}

/* Of a second run: the number that was bet on, and what it was. */
static void write_bet(const struct model *model, struct sheet *sheet)
{
    struct oncall *oncall = on_call_of(model)->oncall;
    struct oncall_result result;
    const struct on_call *call = on_call_of(model);
    oncall_result(oncall, &result);
    for (uint32_t i = 0; i < call->guess_count; i++)
        sheet_write(sheet, 0, STYLE_PLAIN,
                    named(call->guesses[i].who,
                          inside_print(model_say(model, WORD_CALL_BET_RESULT),
                                       inside_exact((uint64_t)call->guesses[i].failed),
                                       inside_exact((uint64_t)result.all.of[INCIDENT_FAILED]))));
    if (!oncall_knows(oncall) || oncall_again_bet(oncall) < 0)
        return;
    sheet_write(sheet, 0, STYLE_STRONG,
                inside_print(model_say(model, WORD_CALL_BET_RESULT),
                             inside_exact((uint64_t)oncall_again_bet(oncall)),
                             inside_exact((uint64_t)result.all.of[INCIDENT_FAILED])));
}

/* Each line that `add` gives. */
static void write_lines(const struct model *model, struct sheet *sheet, enum style style,
                        void (*add)(struct oncall *oncall, struct text *to))
{
    char words[4096];
    struct text text = TEXT(words);
    text_clear(&text);
    add(on_call_of(model)->oncall, &text);
    if (text.used && words[text.used - 1] == '\n')
        words[text.used - 1] = 0;
    if (words[0])
        sheet_write(sheet, 0, style, words);
}

/* The ways have their names before they have their numbers: that is the time to guess. */
static void write_meanwhile(const struct model *model, struct sheet *sheet)
{
    const struct incident *incident = oncall_incident(on_call_of(model)->oncall);
    sheet_write(sheet, 0, STYLE_STRONG,
                tr(model->language,
                   "Meanwhile: which of these costs most? Which did you nearly type?",
                   "기다리는 동안: 어느 방법이 가장 손해일까요? 칠 뻔했던 것은 무엇인가요?"));
    for (uint32_t i = 0; i < incident->way_count; i++) {
        const char *words = incident->ways[i].words[model->language];
        sheet_pair(sheet, 2, STYLE_ACTION, inside_print("%u", i + 1), 5,
                   words ? words : incident->ways[i].name);
    }
}

static void write_ways(const struct model *model, struct sheet *sheet)
{
    struct oncall *oncall = on_call_of(model)->oncall;
    struct oncall_way ways[WAYS_MOST];
    if (!on_call_of(model)->counted) {
        char words[200];
        snprintf(words, sizeof words, "%s  %u %%", model_say(model, WORD_CALL_COUNTING),
                 oncall_retro_percent(oncall));
        sheet_write(sheet, 0, STYLE_PLAIN, words);
        sheet_blank(sheet);
        write_meanwhile(model, sheet);
        return;
    }
    uint32_t count = oncall_ways(oncall, ways, WAYS_MOST);
    write_bet(model, sheet);
    if (nights_write(model, sheet))
        sheet_blank(sheet);
    write_heading(model, sheet);
    for (uint32_t i = 0; i < count; i++)
        write_way(model, sheet, &ways[i]);
    write_goals(model, sheet);
    struct oncall_result result;
    char words[300];
    struct text text = TEXT(words);
    oncall_result(oncall, &result);
    text_add(&text, model_say(model, WORD_CALL_LOOKING));
    text_add(&text, ": ");
    oncall_losses_add(&text, &result.looking, model->language);
    sheet_write(sheet, 2, STYLE_DIM, words);
}

static void write_cause(const struct model *model, struct sheet *sheet)
{
    for (size_t i = 0; i < ONCALL_OPENED; i++) {
        sheet_write(sheet, 0, STYLE_STRONG, model_say(model, oncall_opened[i].heading));
        sheet_part(sheet, &oncall_incident(on_call_of(model)->oncall)->text[model->language],
                   oncall_opened[i].part);
        sheet_blank(sheet);
        int line = sheet->line;
        if (i == 0)
            write_lines(model, sheet, STYLE_ACTION, oncall_credits_add);
        if (sheet->line > line)
            sheet_blank(sheet);
    }
}

/* --- the whole -------------------------------------------------------------------------------- */

static bool is_through(const struct model *model)
{
    return oncall_retro_asked(on_call_of(model)->oncall) == ONCALL_QUESTIONS;
}

static void write_told(struct sheet *sheet, const struct model *model)
{
    write_moments(model, sheet);
    sheet_blank(sheet);
    write_questions(model, sheet);
}

/* The first page: one sentence and one table. */
static void write_first(struct sheet *sheet, const struct model *model)
{
    if (on_call_of(model)->counted) {
        write_lines(model, sheet, STYLE_STRONG, oncall_verdict_add);
        sheet_blank(sheet);
    }
    write_ways(model, sheet);
}

static void write_opened(struct sheet *sheet, const struct model *model)
{
    write_cause(model, sheet);
    write_ways(model, sheet);
    write_lines(model, sheet, STYLE_DIM, oncall_remarks_add);
}

/* What was just read stands behind what is new. */
static void write_all(struct sheet *sheet, const struct model *model)
{
    write_opened(sheet, model);
    sheet_blank(sheet);
    write_told(sheet, model);
}

/* People write about the end of the timeline: until they are through, that is seen. */
static void texts_draw(struct canvas *canvas, const void *what)
{
    const struct model *model = what;
    bool opened = on_call_of(model)->opened;
    bool wide = opened && canvas->columns + 2 * MARGIN >= TWO_COLUMNS;
    const struct scrolled left = {wide || !is_through(model) ? write_told
                                  : opened                   ? write_all
                                                             : write_first,
                                  model, (int)model->scroll, !is_through(model),
                                  .width = draw_width(canvas) + 2 * MARGIN};
    const struct scrolled right = {write_opened, model, .scroll = (int)model->scroll};
    const struct box boxes[] = {{.across = true, .gap = 3},
                                {.columns = {1, 0, 1}, .draw = scrolled_draw, .what = &left},
                                {.columns = {1, 0, 1}, .draw = scrolled_draw, .what = &right}};
    boxes_draw(boxes, 2 + wide, canvas);
}

/* What is typed stands below its question. */
static void asking_draw(struct canvas *canvas, const void *what)
{
    const struct model *model = what;
    const struct oncall *oncall = on_call_of(model)->oncall;
    const struct phrase question = {
        on_call_of(model)->betting
            ? model_say(model, WORD_CALL_HOW_MANY)
            : named(oncall_retro_writer(oncall, oncall_retro_asked(oncall)),
                    oncall_retro_question(oncall, oncall_retro_asked(oncall))),
        STYLE_RISK};
    const struct typed typed = {">", model->field.text, model->field.cursor};
    const struct box boxes[] = {{0},
                                {.rows = {1, 0, 1}, .draw = texts_draw, .what = model},
                                {.rows = {1, 0, 0}, .draw = text_draw, .what = &question},
                                {.rows = {1, 0, 0}, .draw = typed_draw, .what = &typed}};
    boxes_draw(boxes, 4, canvas);
}

static void parts_box_draw(struct canvas *canvas, const void *what)
{
    parts_draw(*(struct stage *const *)what, 0, canvas, true);
}

/* Above the texts, where there is room: the whole system, also what nobody had looked at. */
static void opened_draw(struct canvas *canvas, const void *what)
{
    static struct stage taken; /* large, and drawing is one at a time */
    const struct model *model = what;
    struct stage *stage = &taken;
    stage_take(stage, model);
    stage->looks[0] = on_call_of(model)->truth;
    stage->before[0] = NULL;
    const struct phrase heading = {
        tr(stage->model->language, "How it really was, before any repair", "고치기 전의 실제 모습"),
        STYLE_STRONG};
    int rows = parts_rows(stage) < canvas->rows / 3 ? parts_rows(stage) : canvas->rows / 3;
    enum { ALL, TRUTH, HEADING, PARTS, TEXTS, BOXES };
    const struct box boxes[BOXES] = {
        [ALL] = {.gap = 1},
        [TRUTH] = {.rank = 1, .rows = {1 + rows, 0, 0}},
        [HEADING] = {TRUTH, .rows = {1, 0, 0}, .draw = heading_draw, .what = &heading},
        [PARTS] = {TRUTH, .rows = {rows, 0, 0}, .draw = parts_box_draw, .what = &stage},
        [TEXTS] = {.rows = {TEXTS_LEAST, 0, 1}, .draw = texts_draw, .what = model}};
    boxes_draw(boxes, BOXES, canvas);
}

void view_retro(const struct model *model, struct canvas *canvas)
{
    bool asking = model->asking == FIELD_RETRO;
    inside_take(model);
    draw_call_frame(model, canvas);
    bool shown = on_call_of(model)->opened && on_call_of(model)->truth;
    sheet_body(canvas, asking, asking ? asking_draw : shown ? opened_draw : texts_draw, model);
}
