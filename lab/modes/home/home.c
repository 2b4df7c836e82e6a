/* Draws home: a card for the selected row above the topics or the chapters. */
#include <string.h>

#include "lab/course/path/home.h"
#include "lab/course/path/path.h"
#include "lab/app/view/console.h"
#include "lab/course/path/lesson_list.h"
#include "lab/app/view/page.h"
#include "lab/course/experiment/tour.h"
#include "lab/course/experiment/tradeoffs.h"
#include "lab/course/lesson/annotations.h"
#include "lab/modes/home/preview.h"
#include "lab/modes/home/screen.h"
#include "lab/modes/home/labels.h"
#include "lab/modes/home/takeaways.h"
#include "lab/modes/home/topics.h"

enum {
    TEASER_COLUMNS = 40,
    NARROW_TEASER_COLUMNS = 29,
    TEASER_BYTES = 1024,
    MAX_TEASER_ROWS = 8,
    SHORT_ROWS = 24, /* Up to this height, no blank row follows the card. */
    TALL_ROWS = 50,
    TALL_PICTURE_ROWS = 10
};

struct card {
    const char *title;
    char tag[96], teaser[TEASER_BYTES];
    struct ui_button buttons[2]; /* The second has no label if there is only one. */
    bool has_picture;
    bool leads_with_picture; /* The text describes the picture, so even a short phone shows it. */
};

/* The last sentence is the question, so it is bold and starts a line. */
static void add_teaser(struct text *to, const char *teaser)
{
    const char *question = teaser;
    for (const char *next = teaser; *next; next += strspn(next, " ")) {
        question = next;
        next += ui_max(1, (int)lesson_sentence_length(next));
    }
    int facts = (int)(question - teaser);
    while (facts && teaser[facts - 1] == ' ')
        facts--;
    text_printf(to, "%.*s%s" UI_STRONG("%s"), facts, teaser, facts ? "\n" : "", question);
    console_style_code(to->at); /* Front matter still has its `code` as Markdown. */
}

/* Names the step as the lesson's header does. */
static void add_step(struct text *to, const struct model *model, uint32_t index)
{
    const unsigned step = home_of(model)->step[index];
    const unsigned first = STEP_PREDICT - lesson_has_experiment(home_of(model)->lessons[index]);
    if (!step)
        text_add(to, tr(model->language, "started", "진행 중"));
    else
        text_printf(to, tr(model->language, "at \"%s\"", "%s 단계"),
                    model_say(model, &WORDS_OF_STEP[first + step - 1]));
}

static bool note_placeholder(void *user, const char *placeholder, struct text *to)
{
    (void)placeholder;
    (void)to;
    *(bool *)user = true;
    return false;
}

/* Home computes no rows, so the text ends before a part that quotes their figures. Returns
 * true if the card replaces the stop, whose text must be complete and which must ask no guess. */
static bool format_first_stop(struct text *to, const struct model *model)
{
    uint32_t cursor = home_of(model)->cursor;
    const struct path_item *item = path_get_item(model, cursor);
    /* The last stop has no button. */
    if (path_get_kind(cursor) != PATH_TOUR || !item->tour || item->tour->stop_count < 2)
        return false;
    const struct experiment_text *text = &item->tour->stops[0].text;
    char headline[TEASER_BYTES] = "", detail[TEASER_BYTES] = "";
    bool quotes_figures = false;
    lesson_prose(&TEXT(headline), text->headline.in[model->language], note_placeholder,
                 &quotes_figures);
    if (!quotes_figures)
        text_printf(to, UI_STRONG("%s"), headline);
    lesson_prose(&TEXT(detail), text->detail.in[model->language], note_placeholder,
                 &quotes_figures);
    if (!quotes_figures)
        text_printf(to, "%s%s", detail[0] ? " " : "", detail);
    return !quotes_figures && tour_find_solo_guess_stop(item->tour) != 0;
}

bool home_shows_tour_stop(const struct model *model)
{
    char teaser[TEASER_BYTES];
    return !home_shows_only_steps(model) && format_first_stop(&TEXT(teaser), model);
}

static void take_lesson_card(struct card *card, const struct model *model, uint32_t index)
{
    const struct home *home = home_of(model);
    const struct lesson *lesson = home->lessons[index];
    enum language language = model->language;
    const char *label = lesson_has_experiment(lesson)
                            ? tr(language, "Start the lesson", "강의 시작")
                            : tr(language, "Make your guess", "예측하기");
    card->title = lesson->text[language].title;
    add_teaser(&TEXT(card->teaser), lesson_teaser(&lesson->text[language]));
    text_printf(&TEXT(card->tag), tr(language, "%u min", "%u분"), lesson->minutes);
    if (home->due[index]) {
        label = tr(language, "Review", "복습하기");
        text_printf(&TEXT(card->tag), UI_WARN("%s"),
                    tr(language, "review due: one question", "복습할 차례: 한 문제"));
        card->buttons[1] =
            (struct ui_button){.key = "R", .label = tr(language, "Whole lesson", "강의 전체")};
    } else if (home->begun[index]) {
        label = tr(language, "Continue", "이어서 하기");
        add_step(&TEXT(card->tag), model, index);
    } else if (home->done[index]) {
        label = tr(language, "Play it again", "다시 하기");
        text_printf(&TEXT(card->tag), UI_GOOD("✓") " %s", tr(language, "done", "완료"));
    }
    card->buttons[0] = (struct ui_button){"Enter", label, .primary = true};
}

static void take_experiment_card(struct card *card, const struct model *model,
                                 const struct canvas *canvas)
{
    uint32_t cursor = home_of(model)->cursor;
    const struct path_item *item = path_get_item(model, cursor);
    const struct path_topic *topic = path_find_topic(model, cursor, NULL);
    enum language language = model->language;
    const char *label = tr(language, "Try it", "실험 시작");
    struct text teaser = TEXT(card->teaser);
    card->title = topic->name.in[language];
    card->leads_with_picture = preview_shows_experiment(model);
    if (path_get_kind(cursor) != PATH_TOUR) {
        text_printf(&teaser, UI_STRONG("%s") "\n",
                    questions_get_table(item->experiment, item->question)->question.in[language]);
        if (path_get_kind(cursor) == PATH_QUESTION && item->tour) {
            text_add(&teaser, tr(language, "A short tour leads to the answer.",
                                 "짧은 실험을 거쳐 답변을 확인합니다."));
        } else {
            text_add(&teaser, tr(language, "The answer says what to do, and compares the options.",
                                 "답변은 무엇을 하면 되는지 알려 주고 선택지를 비교합니다."));
            label = tr(language, "See the answer", "답변 보기");
        }
    } else if (format_first_stop(&teaser, model)) {
        label = item->tour->stops[0].button.in[language];
    } else if (!teaser.used) {
        text_add(&teaser,
                 tr(language, "Change a setting or cause a fault, and compare the results.",
                    "설정을 바꾸거나 장애를 일으키고, 결과를 비교해 보세요."));
    }
    /* At this size, the list has no room for the questions. */
    const char *question = topic->question.in[language];
    if (question && !canvas->large && !canvas->phone && path_get_kind(cursor) == PATH_TOUR)
        card->title = UI_FIT(canvas->columns - 8, question, card->title);
    card->buttons[0] = (struct ui_button){"Enter", label, .primary = true};
}

static void take_drill_card(struct card *card, const struct model *model,
                            const struct drill_listing *drill)
{
    enum language language = model->language;
    card->title = drill->title[language];
    home_append_drill_teaser(&TEXT(card->teaser), drill, language);
    text_printf(&TEXT(card->tag), tr(language, "%u min", "%u분"), drill->minutes);
    if (home_has_passed_drill(model, drill))
        text_printf(&TEXT(card->tag), UI_GOOD("✓") " %s", tr(language, "passed", "통과"));
    card->buttons[0] =
        (struct ui_button){"Enter", tr(language, "Start the drill", "실습 시작"), .primary = true};
}

static void take_on_call_card(struct card *card, enum language language)
{
    card->title = tr(language, "On call", "온콜");
    text_add(&TEXT(card->teaser),
             tr(language,
                "An alert pages you. Find the cause with real commands, and restore the service.",
                "알림으로 호출을 받습니다. 실제 명령으로 원인을 찾고 서비스를 복구해 보세요."));
    card->buttons[0] = (struct ui_button){
        "Enter", tr(language, "List the incidents", "장애 목록 보기"), .primary = true};
}

static void take_questions_card(struct card *card, const struct model *model)
{
    const struct home_experiments *experiments = home_get_experiments(model);
    int count = 0;
    for (uint32_t i = 0; i < experiments->searchable_count; i++)
        for (int k = 0; k < questions_count(experiments->items[i]); k++)
            count += !home_is_question_copy(model, i, k);
    card->title = tr(model->language, "All questions", "모든 질문");
    struct text teaser = TEXT(card->teaser);
    if (path_find_next(model, PATH_END) == PATH_END)
        text_printf(
            &teaser, UI_GOOD_BOLD("✓ %s") "\n",
            tr(model->language, "You have finished every topic.", "모든 주제를 마쳤습니다."));
    text_printf(
        &teaser,
        tr(model->language,
           "%d questions from work. Each answer says what to do, and compares the options.",
           "실무 질문 %d개입니다. 답변마다 무엇을 하면 되는지 알려 주고 선택지를 비교합니다."),
        count);
    card->buttons[0] = (struct ui_button){
        "Enter", tr(model->language, "List the questions", "질문 목록 보기"), .primary = true};
}

static void add_meeting_progress(struct text *to, const struct model *model)
{
    text_printf(to,
                tr(model->language, "You stopped at question %u of %u.",
                   "%u번째 질문에서 멈췄습니다 (전체 %u개)."),
                home_of(model)->meeting_at, home_of(model)->meeting_questions);
}

static void take_meeting_card(struct card *card, const struct model *model)
{
    struct text teaser = TEXT(card->teaser);
    card->title = tr(model->language, "Unfinished meeting", "끝나지 않은 모임");
    add_meeting_progress(&teaser, model);
    text_add(&teaser, tr(model->language, "\nYour guesses have been saved.",
                         "\n지금까지의 예측은 저장되어 있습니다."));
    card->buttons[0] = (struct ui_button){
        "Enter", tr(model->language, "Open the meeting", "모임 열기"), .primary = true};
}

static void draw_picture(const struct model *model, struct canvas *canvas, struct rect area)
{
    struct canvas part;
    if (!ui_part_begin(&part, canvas, area))
        return;
    preview_draw(model, &part);
    ui_part_end(&part, canvas, area);
}

/* On a phone the buttons share the row's width. */
static void draw_buttons(struct canvas *canvas, struct card *card, int row, struct rect inside)
{
    int count = card->buttons[1].label ? 2 : 1, column = inside.column;
    for (int i = 0; i < count; i++) {
        card->buttons[i].padded = canvas->large || canvas->phone;
        card->buttons[i].columns = canvas->phone ? (inside.columns + 1) / count - 1 : 0;
        column = ui_button(canvas, row, column, &card->buttons[i]) + 1;
    }
}

/* The teaser and the buttons are left of the picture. Returns the row after the card. */
static int draw_wide_card(const struct model *model, struct canvas *canvas, struct card *card,
                          struct rect area)
{
    int large = canvas->large, columns = large ? TEASER_COLUMNS : area.columns / 2;
    /* Most teasers fit this height, so the topics stay in place while the selection moves. */
    int min_rows = home_of(model)->by_chapter ? 5 : 6 + (canvas->rows >= SHORT_ROWS);
    if (!large && card->leads_with_picture &&
        ui_button_width(canvas, card->buttons) <= NARROW_TEASER_COLUMNS &&
        ui_paragraph_rows(NARROW_TEASER_COLUMNS, card->teaser) < min_rows)
        columns = NARROW_TEASER_COLUMNS;
    int teaser_rows = ui_min(ui_paragraph_rows(columns - large, card->teaser), MAX_TEASER_ROWS);
    int rows = large ? ui_max(teaser_rows + 4, 10) : ui_max(teaser_rows + 1, min_rows);
    area.rows = rows + 2;
    struct rect inside = ui_frame(canvas, area, 2 + large,
                                  &(struct ui_frame){card->title, card->tag, .border = STYLE_YOU});
    ui_paragraph(canvas,
                 (struct rect){inside.row + large, inside.column, teaser_rows, columns - large}, 0,
                 STYLE_TEXT, card->teaser);
    draw_buttons(canvas, card, inside.row + rows - 1 - large, inside);
    int width = inside.columns - columns - 1;
    draw_picture(model, canvas,
                 (struct rect){inside.row + large, inside.column + inside.columns - width,
                               rows - 2 * large, width});
    return area.row + area.rows;
}

/* A tall screen has room for the picture at its size in the lesson, below the teaser. */
static int draw_tall_card(const struct model *model, struct canvas *canvas, struct card *card,
                          struct rect area)
{
    int teaser_rows =
        ui_max(2, ui_min(ui_paragraph_rows(area.columns - 8, card->teaser), MAX_TEASER_ROWS));
    area.rows = teaser_rows + TALL_PICTURE_ROWS + 7;
    struct rect inside =
        ui_frame(canvas, area, 3, &(struct ui_frame){card->title, card->tag, .border = STYLE_YOU});
    int row = inside.row + 1;
    ui_paragraph(canvas, (struct rect){row, inside.column, teaser_rows, inside.columns}, 0,
                 STYLE_TEXT, card->teaser);
    draw_buttons(canvas, card, row + teaser_rows + 1, inside);
    draw_picture(
        model, canvas,
        (struct rect){row + teaser_rows + 4, inside.column, TALL_PICTURE_ROWS, inside.columns});
    return area.row + area.rows;
}

static int draw_phone_card(const struct model *model, struct canvas *canvas, struct card *card,
                           struct rect area)
{
    bool has_room = card->has_picture && canvas->rows >= SHORT_PHONE_ROWS;
    int picture_rows = card->leads_with_picture ? (has_room ? 6 : 4) : has_room ? 4 : 0;
    int teaser_rows = ui_min(ui_paragraph_rows(area.columns - 4, card->teaser), MAX_TEASER_ROWS);
    area.rows = picture_rows + teaser_rows + 5;
    struct rect inside =
        ui_frame(canvas, area, 1, &(struct ui_frame){card->title, card->tag, .border = STYLE_YOU});
    draw_picture(model, canvas,
                 (struct rect){inside.row, inside.column, picture_rows, inside.columns});
    ui_paragraph(
        canvas,
        (struct rect){inside.row + picture_rows, inside.column, teaser_rows, inside.columns}, 0,
        STYLE_TEXT, card->teaser);
    draw_buttons(canvas, card, inside.row + inside.rows - 2, inside);
    return area.row + area.rows;
}

static void add_count(struct text *to, const char *mark, const char *format, unsigned count)
{
    if (!count)
        return;
    text_printf(to, "%s%s ", to->used ? "   " : "", mark);
    text_printf(to, format, count);
}

static void draw_list(const struct model *model, struct canvas *canvas, int top, int end)
{
    const struct home *home = home_of(model);
    enum language language = model->language;
    char steps[HOME_LESSONS][40], legend[160] = "", meeting[120];
    unsigned done = 0, started = 0, due = 0;
    struct lesson_list list = {.selected = home->cursor, .legend = legend};
    for (uint32_t i = 0; i < home->lesson_count; i++) {
        if (home->due[i]) {
            list.marks[i] = UI_WARN_BOLD("!");
            list.notes[i] = tr(language, UI_WARN("review due"), UI_WARN("복습할 차례"));
            due++;
        } else if (home->begun[i]) {
            add_step(&TEXT(steps[i]), model, i);
            list.marks[i] = UI_SPAN("D", "●");
            list.notes[i] = steps[i];
            started++;
        } else if (home->done[i]) {
            list.marks[i] = UI_GOOD("✓");
            list.notes[i] = tr(language, "done", "완료");
            done++;
        }
    }
    struct text counts = TEXT(legend);
    add_count(&counts, UI_GOOD("✓"), tr(language, "%u done", "완료 %u개"), done);
    add_count(&counts, UI_SPAN("D", "●"), tr(language, "%u started", "진행 중 %u개"), started);
    add_count(&counts, UI_WARN_BOLD("!"),
              tr(language, due > 1 ? "%u reviews due" : "%u review due", "복습할 차례 %u개"), due);
    add_meeting_progress(&TEXT(meeting), model);
    list.meeting = home->half_done ? meeting : NULL;
    lesson_list_draw(model, canvas, top, end, &list);
}

/* Returns the row after the card. */
static int draw_selected_card(const struct model *model, struct canvas *canvas, struct rect area)
{
    const uint32_t cursor = home_of(model)->cursor;
    const struct drill_listing *drill = path_get_drill(model, cursor);
    const bool is_lesson = cursor < home_of(model)->lesson_count;
    if (takeaways_are_selected(model))
        return takeaways_draw_card(model, canvas, area);

    struct card card = {.has_picture = drill || is_lesson || preview_shows_experiment(model)};
    if (drill)
        take_drill_card(&card, model, drill);
    else if (path_get_item(model, cursor))
        take_experiment_card(&card, model, canvas);
    else if (is_lesson)
        take_lesson_card(&card, model, cursor);
    else if (path_get_kind(cursor) == PATH_ON_CALL)
        take_on_call_card(&card, model->language);
    else if (cursor == HOME_ALL_QUESTIONS)
        take_questions_card(&card, model);
    else
        take_meeting_card(&card, model);

    if (canvas->phone)
        return draw_phone_card(model, canvas, &card, area);
    if (canvas->large && canvas->rows >= TALL_ROWS && card.has_picture)
        return draw_tall_card(model, canvas, &card, area);
    return draw_wide_card(model, canvas, &card, area);
}

void view_home(const struct model *model, struct canvas *canvas)
{
    const struct home *home = home_of(model);
    struct rect body = home_body(canvas), area = body;
    if (canvas->phone && home_is_in_topic(model)) {
        topics_draw_phone_steps(model, canvas);
        return;
    }
    home_header(model, canvas, TAB_LESSONS);
    if (!home->lesson_count) {
        ui_paragraph(canvas, body, 0, STYLE_WARN,
                     home->trouble[0] ? home->trouble : model_say(model, WORD_NO_LESSONS));
        return;
    }
    if (canvas->phone && canvas->rows >= SHORT_PHONE_ROWS && !takeaways_are_selected(model))
        area.row += ui_paragraph(canvas, body, 0, STYLE_MUTED,
                                 tr(model->language, "Practice failures in a simulation.",
                                    "장애를 시뮬레이션으로 겪어 보세요."));
    int top = draw_selected_card(model, canvas, area);
    int end = body.row + body.rows;
    top += !canvas->phone && canvas->rows > SHORT_ROWS;
    if (home->by_chapter)
        draw_list(model, canvas, top, end - !canvas->phone);
    else
        topics_draw(model, canvas,
                    (struct rect){top, body.column, end - top - !canvas->phone, body.columns});
}

void view_language(const struct model *model, struct canvas *canvas)
{
    static const char *const names[] = {"한국어", "English"};
    struct rect body = page_header(canvas, &(struct page_header){0});
    int columns = ui_min(body.columns, 44), selected = model->language != LANGUAGE_KO;
    struct rect area = {body.row + body.rows / 4, (canvas->columns - columns) / 2,
                        9 + 2 * canvas->phone, columns};
    struct rect inside = ui_frame(canvas, area, 2, &(struct ui_frame){.border = STYLE_YOU});
    for (int i = 0; i < 2; i++) {
        struct rect row = {inside.row + 3 + canvas->phone + (2 + canvas->phone) * i, inside.column,
                           1, inside.columns};
        ui_text(canvas, inside.row + i, inside.column, 0, STYLE_STRONG,
                word_in(i ? LANGUAGE_EN : LANGUAGE_KO, WORD_CHOOSE_LANGUAGE));
        if (i == selected)
            ui_selection(canvas, row);
        ui_text(canvas, row.row, row.column + 2, 0,
                i == selected ? STYLE_YOU | STYLE_BOLD : STYLE_TEXT, names[i]);
        canvas_spot(canvas, row.row - canvas->phone, row.column, 2 + canvas->phone, row.columns,
                    spot_row(i - selected));
    }
}
