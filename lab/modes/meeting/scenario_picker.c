/* Lists the questions of a lesson with their scenarios, so that the host can choose one. */
#include "lab/modes/meeting/agenda.h"

#include "lab/app/input/keys.h"
#include "lab/course/path/lesson_list.h"
#include "lab/course/lesson/recap.h"
#include "lab/modes/meeting/scenarios.h"
#include "lab/modes/meeting/records.h"
#include "lab/tui/ui/controls.h"

#define ACT_INDENT 4

static const struct lesson_text *picker_text(const struct model *model)
{
    return &home_of(model)->lessons[meeting_of(model)->cursor]->text[model->language];
}

static void move_pick(struct model *model, int delta)
{
    meeting_of(model)->picked_act = step_within(meeting_of(model)->picked_act, delta,
                                                picker_text(model)->part_count[STEP_PREDICT] - 1);
}

static void accept_pick(struct model *model)
{
    keys_leave_field(model);
    agenda_plan_selected(model, meeting_of(model)->picked_act);
}

static bool pick_by_digit(struct model *model, const struct key *key)
{
    if (key->letter - '1' < picker_text(model)->part_count[STEP_PREDICT]) {
        meeting_of(model)->picked_act = key->letter - '1';
        accept_pick(model);
    }
    return true;
}

static const struct action picker_keys[] = {
    {"Enter", ON_LINE, {"ask this question", "이 질문으로"}, .call = accept_pick},
    {"Down", IF_ROOM, {"next", "다음"}, .step = move_pick, .by = 1},
    {"Up", IF_ROOM, {"previous", "이전"}, .step = move_pick, .by = -1},
    {"1-6", UNLISTED, {"ask this question", "이 질문으로"}, .act = pick_by_digit},
    {"Esc", ON_LINE, {"cancel", "취소"}, .call = keys_leave_field},
    {0}};

const struct screen act_picker = {.keys = picker_keys,
                                  .stands = FIELD_WITHOUT_TEXT,
                                  .step = move_pick,
                                  .row_clicked = accept_pick};

/* Only the selected act shows its scenario, unless the screen is large. Returns its rows. */
static int draw_act(const struct model *model, struct canvas *canvas, int row, uint32_t act,
                    bool large)
{
    const struct lesson_text *text = picker_text(model);
    uint32_t picked = meeting_of(model)->picked_act;
    char buffer[2 * RECAP_BYTES] = "";
    struct text out = TEXT(buffer);
    struct recap recap;
    for (uint32_t i = 0; i < text->question_count; i++) {
        if (text->questions[i].part == act) {
            text_add(&out, out.used ? "\n\x01" : "\x01");
            question_add_styled(&out, text->questions[i].words);
            text_add_char(&out, '\x02');
        }
    }
    recap_from_lesson(&recap, text, act, NULL, NULL);
    if ((large || act == picked) && recap.parts[RECAP_SCENARIO][0]) {
        text_add_char(&out, '\n');
        question_add_styled(&out, recap.parts[RECAP_SCENARIO]);
    }
    int columns = canvas->columns - ACT_INDENT - 1;
    int rows = ui_paragraph_rows(columns, buffer);
    if (act == picked)
        ui_selection(canvas, (struct rect){row, 0, rows, canvas->columns});
    ui_printf(canvas, row, 2, 0, STYLE_YOU | STYLE_BOLD, "%u", act + 1);
    ui_paragraph(canvas, (struct rect){row, ACT_INDENT, rows, columns}, 0,
                 act == picked ? STYLE_TEXT : STYLE_MUTED, buffer);
    canvas_spot(canvas, row, 0, rows, canvas->columns, spot_row((int)act - (int)picked));
    return rows;
}

void scenario_picker_draw(const struct model *model, struct canvas *canvas)
{
    const struct lesson_text *text = picker_text(model);
    struct rect area = home_body(canvas);
    struct canvas subcanvas;
    char title[300];
    text_printf(&TEXT(title), UI_STRONG("%s") "\n%s", text->title,
                tr(model->language, "Which question should the meeting ask?",
                   "모임에서 어떤 질문을 풀까요?"));
    int heading = 1 + ui_paragraph(canvas, area, 0, STYLE_TEXT, title);
    area.row += heading;
    area.rows -= heading;
    if (!ui_part_begin(&subcanvas, canvas, area))
        return;
    /* The first pass draws below the canvas, only to find out where the selected act is. */
    int total = 0;
    int first = 0;
    for (uint32_t act = 0; act < text->part_count[STEP_PREDICT]; act++) {
        int rows = draw_act(model, &subcanvas, area.rows, act, canvas->large);
        if (act == meeting_of(model)->picked_act)
            first = ui_min(total, ui_max(0, total + rows + 3 - area.rows));
        total += rows + 1;
    }
    first = ui_min(first, ui_max(0, total - 1 - area.rows));
    int row = -first;
    for (uint32_t act = 0; act < text->part_count[STEP_PREDICT]; act++)
        row += 1 + draw_act(model, &subcanvas, row, act, canvas->large);
    ui_part_end(&subcanvas, canvas, area);
    ui_scrollbar(canvas, area.row, area.column + area.columns, area.rows, first, area.rows,
                 total - 1);
}
