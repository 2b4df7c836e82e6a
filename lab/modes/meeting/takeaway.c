/* Implements Takeaway, the last step of a meeting, in which everyone writes one sentence. */
#include "lab/modes/meeting/chat.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/clock/drive.h"
#include "lab/app/input/keys.h"
#include "lab/app/view/button_row.h"
#include "lab/app/view/text_field.h"
#include "lab/modes/lesson/steps/screen.h"
#include "lab/modes/meeting/records.h"
#include "lab/modes/meeting/storage.h"
#include "lab/tui/ui/short_name.h"

#define TAKEAWAY_COMPACT_ROWS 25 /* Up to this height, the answers need the card's blank rows. */
#define REMINDER_INDENT       3

static const struct screen takeaway_field;

/* Returns the first person from `person` on who has no takeaway, or the number of participants
 * if there is none. */
static uint32_t next_missing(const struct model *model, uint32_t person)
{
    while (person < flow_of(model)->people && meeting_of(model)->takeaways[person][0])
        person++;
    return person;
}

/* Opens the person's field. An index beyond the last person closes the field. */
static void edit(struct model *model, uint32_t person)
{
    model->asking = person < flow_of(model)->people ? &takeaway_field : FIELD_NONE;
    flow_of(model)->person = model->asking ? person : 0;
    field_set(&model->field, meeting_of(model)->takeaways[flow_of(model)->person]);
}

void takeaway_keep_draft(struct model *model)
{
    if (model->asking != &takeaway_field || !meeting_is_on(model))
        return;
    char *takeaway = meeting_of(model)->takeaways[flow_of(model)->person];
    const char *content = model->field.text + strspn(model->field.text, " ");
    if (strcmp(takeaway, content) != 0) {
        snprintf(takeaway, LINE_BYTES, "%s", content);
        meeting_save_takeaway_quietly(model, flow_of(model)->person);
    }
}

static void close_field(struct model *model)
{
    takeaway_keep_draft(model);
    if (model->asking == &takeaway_field && model->field.used)
        meeting_save_takeaway(model, flow_of(model)->person);
    model->asking = FIELD_NONE;
}

static void accept(struct model *model)
{
    close_field(model);
    edit(model, next_missing(model, flow_of(model)->person + 1));
}

static void move(struct model *model, int delta)
{
    uint32_t participant_count = flow_of(model)->people;
    close_field(model);
    edit(model,
         (flow_of(model)->person + (delta < 0 ? participant_count - 1 : 1)) % participant_count);
}

/* A click on the open field must keep what was typed into it. */
static void edit_focused(struct model *model)
{
    close_field(model);
    edit(model, flow_of(model)->person);
}

void takeaways_on_paste(struct model *model)
{
    close_field(model);
    edit(model, next_missing(model, 0));
}

static void open_takeaway(struct model *model, uint64_t)
{
    drive_play(model, false);
    model->screen = &takeaway_screen;
    model->message[0] = 0;
    model->scroll = 0;
    meeting_set_stage(model, MEETING_AT_TAKEAWAYS, 0);
    edit(model, next_missing(model, 0));
}

/* --- Drawing ---------------------------------------------------------------------------------- */

static void draw_person(const struct model *model, struct canvas *canvas, struct rect area,
                        uint32_t person)
{
    const struct flow *flow = flow_of(model);
    const char *content = meeting_of(model)->takeaways[person];
    bool focused = model->asking == &takeaway_field && flow->person == person;
    const int max_columns = ui_max(SHORT_NAME_COLUMNS, area.columns / 5);
    const char *name = UI_SHORT_NAME(flow->names, flow->people, person, max_columns);
    int name_columns = 3;
    for (uint32_t i = 0; i < flow->people; i++)
        name_columns = ui_max(
            name_columns, ui_width(UI_SHORT_NAME(flow->names, flow->people, i, max_columns)) + 2);
    struct rect field_area = {area.row, area.column + name_columns, area.rows,
                              area.columns - name_columns};
    ui_text(canvas, area.row, area.column, 0, focused ? STYLE_YOU | STYLE_BOLD : STYLE_STRONG,
            name[0] ? name : chat_default_name(person));
    ui_fill_panel(canvas, field_area, STYLE_SURFACE, canvas->large);
    if (focused)
        text_field_draw(canvas,
                        (struct rect){field_area.row, field_area.column, 1, field_area.columns},
                        &model->field);
    else if (ui_paragraph_rows(field_area.columns - 2, content) <= field_area.rows)
        ui_paragraph(canvas,
                     (struct rect){field_area.row, field_area.column + 1, field_area.rows,
                                   field_area.columns - 2},
                     0, STYLE_TEXT, content);
    else
        ui_text_ellipsis(canvas, field_area.row, field_area.column + 1,
                         field_area.column + field_area.columns - 1, STYLE_TEXT, content);
    canvas_spot(canvas, area.row, area.column, area.rows, area.columns,
                spot_row((int)person - (int)flow->person));
}

static void draw_takeaway_buttons(const struct model *model, struct canvas *canvas)
{
    struct ui_button button = {.key = "Enter", .primary = true};
    if (model->asking == &takeaway_field)
        button.label = next_missing(model, flow_of(model)->person + 1) < flow_of(model)->people
                           ? tr(model->language, "Next person", "다음 사람")
                           : tr(model->language, "Done", "입력 완료");
    else
        button.label = tr(model->language, "See the summary", "요약 보기");

    const struct ui_button buttons[] = {button, chat_make_paste_button(model, canvas)};
    button_row_draw(canvas, buttons, 1 + (model->asking == &takeaway_field));
}

/* The card is directly above the buttons. Returns its first row. */
static int draw_card(const struct model *model, struct canvas *canvas, struct rect area)
{
    int participant_count = (int)flow_of(model)->people, large = canvas->large;
    const int gap = area.rows > TAKEAWAY_COMPACT_ROWS;
    int rows = canvas->phone ? 2 : 1, pitch = large ? 3 : rows + gap;
    char prompt[RECAP_BYTES] = "";
    struct text text = TEXT(prompt);
    text_add_char(&text, '\x01');
    text_add(&text, recap_closing_prompt(model->language));
    text_add(&text, "\x02\n");
    text_add(&text, tr(model->language, "Send one sentence each to the chat, then paste them here.",
                       "한 문장씩 채팅창에 보낸 뒤 여기에 붙여 넣으세요."));
    int prompt_rows = ui_paragraph_rows(area.columns - (large ? 8 : 4), prompt);
    int height = 2 + prompt_rows + gap + participant_count * pitch;
    button_row_reserve(canvas, &area);
    struct rect inner = ui_frame(
        canvas, (struct rect){area.row + area.rows - height, area.column, height, area.columns},
        large ? 3 : 1,
        &(struct ui_frame){.title = tr(model->language, "Your takeaways", "한 줄 정리"),
                           .border = STYLE_YOU});
    int row = inner.row + large;
    ui_paragraph(canvas, (struct rect){row, inner.column, prompt_rows, inner.columns}, 0,
                 STYLE_TEXT, prompt);
    row += prompt_rows + gap;
    for (int i = 0; i < participant_count; i++, row += pitch)
        draw_person(model, canvas, (struct rect){row, inner.column, rows, inner.columns},
                    (uint32_t)i);
    draw_takeaway_buttons(model, canvas);
    return inner.row - 1;
}

struct reminder_layout {
    bool has_question, has_sentence;
    int gap;
};

static void append_reminder(struct text *out, const struct model *model, uint32_t position,
                            uint32_t answer, const struct reminder_layout *layout)
{
    char sentence[CONCLUSION_LINE_BYTES] = "";
    if (layout->has_sentence)
        record_append_sentence(&TEXT(sentence), model, position, answer);

    if (layout->has_question || !sentence[0]) {
        text_add_char(out, '\x01');
        question_add_styled(out, record_topic_question(model, position, answer));
        text_add_char(out, '\x02');
        if (sentence[0])
            text_add_char(out, '\n');
    }
    question_add_styled(out, sentence);
}

/* Returns the number of rows. It only measures if `canvas` is NULL. */
static int lay_out_reminders(const struct model *model, struct canvas *canvas, struct rect area,
                             const struct reminder_layout *layout)
{
    const struct meeting *meeting = meeting_of(model);
    struct rect item = {area.row, area.column + REMINDER_INDENT, 0, area.columns - REMINDER_INDENT};
    for (uint32_t i = 0, number = 0; i <= meeting->at; i++) {
        for (uint32_t k = 0; k < agenda_count_answers(&meeting->agenda, i); k++) {
            char reminder[CONCLUSION_BYTES];
            append_reminder(&TEXT_CLEARED(reminder), model, i, k, layout);
            item.rows = ui_paragraph_rows(item.columns, reminder);
            number++;
            if (canvas) {
                ui_text(canvas, item.row, area.column, 0, STYLE_YOU, GROUPED(number));
                ui_paragraph(canvas, item, 0, STYLE_TEXT, reminder);
            }
            item.row += item.rows + layout->gap;
        }
    }
    return item.row - layout->gap - area.row;
}

/* Each answer's sentence is complete without its question, so the questions are dropped first. */
static void draw_reminders(const struct model *model, struct canvas *canvas, struct rect area)
{
    static const struct reminder_layout layouts[] = {
        {.has_question = true, .has_sentence = true, .gap = 1},
        {.has_sentence = true, .gap = 1},
        {.has_sentence = true},
        {.has_question = true}};
    for (size_t i = 0; i < sizeof layouts / sizeof *layouts; i++) {
        if (lay_out_reminders(model, NULL, area, &layouts[i]) <= area.rows) {
            lay_out_reminders(model, canvas, area, &layouts[i]);
            return;
        }
    }
}

static void draw(const struct model *model, struct canvas *canvas)
{
    struct rect body = lesson_header(model, canvas);
    body.rows = ui_min(body.rows, 36) - canvas->large;
    body.rows = draw_card(model, canvas, body) - body.row;
    draw_reminders(model, canvas, body);
}

/* --- Keys ------------------------------------------------------------------------------------- */

static const struct action field_keys[] = {
    {"Enter", IN_HELP, {"next person", "다음 사람"}, .call = accept},
    {.also = paste_keys, .line = IN_HELP},
    {"Tab", ON_LINE, {"next person", "다음 사람"}, .step = move, .by = 1},
    {"Shift Tab", IN_HELP, {"previous person", "이전 사람"}, .step = move, .by = -1},
    {"Down", UNLISTED, {"next person", "다음 사람"}, .step = move, .by = 1},
    {"Up", UNLISTED, {"previous person", "이전 사람"}, .step = move, .by = -1},
    {"Esc", ON_LINE, {"stop writing", "입력 마치기"}, .call = close_field},
    {0}};
static const struct screen takeaway_field = {.keys = field_keys, .chat = &takeaways_reader};

static const struct action keys[] = {
    {"Enter", IN_HELP, {"go on", "계속"}, .call = meeting_finish, .second = ']'},
    {"e", ON_LINE, {"edit the takeaways", "한 줄 정리 고치기"}, .call = edit_focused},
    {"Tab", UNLISTED, {"edit the takeaways", "한 줄 정리 고치기"}, .call = edit_focused},
    {"[", ON_LINE, {"previous step", "이전 단계"}, .call = meeting_return_to_why},
    {"Esc", ON_LINE, {"leave", "나가기"}, .call = keys_home},
    {0}};

const struct screen takeaway_screen = {.name = "takeaway",
                                       .shows = SHOWS_WORK | SHOWS_PHONE,
                                       .back = TO_HOME,
                                       .draw = draw,
                                       .keys = keys,
                                       .chat = &takeaways_reader,
                                       .step = move,
                                       .row_clicked = edit_focused,
                                       .open = open_takeaway,
                                       .records = lesson_records};
