/* Lists the chapters of the book, so that the host can plan a meeting by choosing one. */
#include "lab/modes/meeting/agenda.h"

#include "lab/app/input/keys.h"
#include "lab/course/path/lesson_list.h"
#include "lab/tui/ui/controls.h"
#include "lab/tui/ui/table.h"

enum { CHAPTER_NAME_COLUMNS = 26 };

static void move_chapter(struct model *model, int delta)
{
    meeting_of(model)->picked_chapter =
        step_within(meeting_of(model)->picked_chapter, delta, home_of(model)->book.count - 1);
}

static void accept_chapter(struct model *model)
{
    uint32_t chapter = meeting_of(model)->picked_chapter;
    if (!home_of(model)->book.chapters[chapter].count) {
        model_tell(model, "%s",
                   tr(model->language, "This chapter has no lesson yet.",
                      "이 장에는 아직 강의가 없습니다."));
        return;
    }
    keys_leave_field(model);
    agenda_plan_chapter(model, chapter);
}

static const struct action chapter_keys[] = {
    {"Down",
     ON_LINE,
     {"select", "선택"},
     .step = move_chapter,
     .by = 1,
     .second = 'j',
     .shown = "↑↓"},
    {"Up", UNLISTED, .step = move_chapter, .by = -1, .second = 'k'},
    {"Home", UNLISTED, .step = move_chapter, .by = -MAX_CHAPTERS},
    {"End", UNLISTED, .step = move_chapter, .by = MAX_CHAPTERS},
    {"Enter", ON_LINE, {"plan this chapter", "이 장으로"}, .call = accept_chapter},
    {"Esc", ON_LINE, {"cancel", "취소"}, .call = keys_leave_field},
    {0}};

const struct screen chapter_picker = {.keys = chapter_keys,
                                      .stands = FIELD_WITHOUT_TEXT,
                                      .step = move_chapter,
                                      .row_clicked = accept_chapter};

/* A large screen names the lessons that the agenda would get, and a small one counts them. */
static void draw_chapter(const struct model *model, struct canvas *canvas, struct rect area,
                         uint32_t index)
{
    const struct home *home = home_of(model);
    const struct chapter *chapter = &home->book.chapters[index];
    enum language language = model->language;
    int distance = (int)index - (int)meeting_of(model)->picked_chapter;
    int end = area.column + area.columns - 1;
    uint32_t lessons[DEFAULT_LESSON_COUNT], count = agenda_proposal(model, chapter, lessons);
    char titles[400] = "";
    struct text text = TEXT(titles);
    for (uint32_t i = 0; i < count; i++)
        text_printf(&text, "%s%s", i ? "  ·  " : "",
                    home->lessons[lessons[i]]->text[language].title);
    if (!count)
        text_add(&text, tr(language, "No lesson yet", "아직 강의 없음"));
    if (!distance)
        ui_selection(canvas, (struct rect){area.row, area.column, 1 + canvas->large, area.columns});
    ui_printf(canvas, area.row, area.column + 2, 0, STYLE_TEXT, "%2u", chapter->number);
    ui_text_ellipsis(canvas, area.row, area.column + 5, area.column + CHAPTER_NAME_COLUMNS,
                     distance ? STYLE_STRONG : STYLE_YOU | STYLE_BOLD, chapter->name[language]);
    if (canvas->large) {
        ui_text_ellipsis(canvas, area.row + 1, area.column + 5, end, STYLE_MUTED, titles);
    } else {
        if (count)
            text_printf(&TEXT(titles),
                        tr(language, count > 1 ? "%u questions" : "%u question", "질문 %u개"),
                        count);
        ui_right(canvas, area.row, end, STYLE_MUTED, titles);
    }
    canvas_spot(canvas, area.row, area.column, area.rows, area.columns, spot_row(distance));
}

void chapter_picker_draw(const struct model *model, struct canvas *canvas)
{
    const struct book *book = &home_of(model)->book;
    struct rect area = home_body(canvas);
    char title[200];
    text_printf(
        &TEXT(title), UI_STRONG("%s") "\n%s", book->title[model->language],
        tr(model->language, "Which chapter is the meeting about?", "모임에서 어느 장을 다룰까요?"));
    int heading = 1 + ui_paragraph(canvas, area, 0, STYLE_TEXT, title);
    int rows = canvas->large ? 3 : 1 + canvas->phone, count = (int)book->count;
    int visible = ui_min(count, (area.rows - heading - 1) / rows);
    int first =
        ui_max(0, ui_min((int)meeting_of(model)->picked_chapter - visible / 2, count - visible));
    area.row += heading;
    area.rows = rows;
    for (int i = first; i < first + visible; i++, area.row += rows)
        draw_chapter(model, canvas, area, (uint32_t)i);
    ui_hidden_rows(canvas, area.row, area.column + 5, first, count - first - visible,
                   model->language);
}
