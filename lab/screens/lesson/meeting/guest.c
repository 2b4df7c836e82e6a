/* A guest of a meeting gives a name, guesses, and gets a line.  No question is ever locked here, so
 * no answer is shown. */
#include "lab/screens/lesson/meeting/guest.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/drive.h"
#include "lab/app/for_chat.h"
#include "lab/app/home.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/meeting/meeting.h"
#include "lab/tui/term/host.h"
#include "lab/app/view/draw.h"
#include "lab/app/view/sheet.h"

struct visit {
    uint32_t places[MEETING_LESSONS], count, at; /* count 0: this is no guest's lab */
    char name[LINE_NAME_BYTES];
    uint32_t round;
    char line[LINE_FOR_CHAT_BYTES]; /* "": no guess yet */
};

static struct visit *guest_of(const struct model *model)
{
    return screen_state(model, &guest_screen);
}

static void ask(struct model *model, uint32_t question, uint32_t round)
{
    struct flow *flow = flow_of(model);
    if (round == 1 || flow->question != question)
        guest_of(model)->line[0] = 0;
    guest_of(model)->round = round;
    memset(flow->guesses, 0, sizeof flow->guesses);
    model_show_first(model, PLACE_PREDICT);
    flow_step(model, STEP_PREDICT);
    flow->question = question;
}

static void question_open(struct model *model, uint32_t at)
{
    const struct visit guest = *guest_of(model);
    struct flow *flow = flow_of(model);
    struct lesson *lesson = home_open(model, guest.places[at]);
    if (!lesson ||
        !model_open_script(model, lesson->world_path, lesson->world, strlen(lesson->world)))
        return;
    *guest_of(model) = guest;
    guest_of(model)->at = at;
    memset(flow, 0, sizeof *flow);
    flow->lesson = lesson;
    flow->shown = true;
    flow->people = 1;
    flow->fault_ns = TIME_NEVER;
    flow->act = flow_meeting_act(model);
    model->guide = &lesson_guide;
    flow_hide(model);
    model_look(model);
    ask(model, flow_first_question(model), 1);
}

bool invited_locked(struct model *model)
{
    struct visit *guest = guest_of(model);
    const struct flow *flow = flow_of(model);
    struct link_line line = {.kind = LINE_GUESS, .seed = model->look.seed};
    struct text text = TEXT(guest->line);
    if (!guest->count || !flow->shown)
        return false;
    memcpy(line.name, guest->name, sizeof line.name);
    snprintf(line.subject, sizeof line.subject, "%.47s", flow->lesson->id);
    snprintf(line.cells[0], LINE_CELL_BYTES, "%s", flow_question(model)->name);
    snprintf(line.cells[1], LINE_CELL_BYTES, model->language == LANGUAGE_KO ? "%u차" : "round %u",
             guest->round);
    snprintf(line.cells[2], LINE_CELL_BYTES, "%s", flow->guesses[flow->question][0].field.text);
    text_clear(&text);
    link_line_add(&text, &line, model->language);
    return invited_left(model);
}

bool invited_left(struct model *model)
{
    if (!guest_of(model)->count || !flow_of(model)->shown)
        return false;
    drive_play(model, false);
    model->asking = FIELD_NONE;
    model->scroll = 0;
    model_show_first(model, &guest_screen);
    return true;
}

/* --- keys ------------------------------------------------------------------------------------- */

static bool has_line(const struct model *model)
{
    return guest_of(model)->line[0];
}

static void press_copy(struct model *model)
{
    host_copy(guest_of(model)->line);
    model_tell(model, "%s", for_chat_copied(model));
}

static void press_first(struct model *model)
{
    ask(model, flow_of(model)->question, 1);
}

static void press_second(struct model *model)
{
    ask(model, flow_of(model)->question, 2);
}

static void press_next(struct model *model)
{
    const struct visit *guest = guest_of(model);
    for (uint32_t i = flow_of(model)->question + 1;
         i < flow_text(model)->question_count && i < QUESTIONS_MAX; i++)
        if (flow_asks(model, i)) {
            ask(model, i, 1);
            return;
        }
    if (guest->at + 1 < guest->count)
        question_open(model, guest->at + 1);
    else
        model_tell(model, "%s",
                   tr(model->language, "That was the last question.", "마지막 질문이었습니다."));
}

static void press_previous(struct model *model)
{
    question_open(model, guest_of(model)->at - (guest_of(model)->at > 0));
}

static void press_named(struct model *model)
{
    if (for_chat_name_take(model, guest_of(model)->name))
        question_open(model, 0);
}

static const struct action naming_keys[] = {
    {"Enter", ON_LINE, {"to the question", "질문으로"}, .call = press_named},
    {"Esc", ON_LINE, {"leave it", "그만두기"}, .call = model_home},
    {0}};
static const struct screen naming_field = {
    .keys = naming_keys, .stands = FIELD_IN_PROMPT, .label = {"your name", "이름"}};

static const struct action line_keys[] = {
    {"c", ON_LINE, {"copy", "복사"}, .call = press_copy, .here = has_line},
    {"2", ON_LINE, {"second guess", "두 번째 예측"}, .call = press_second, .here = flow_active},
    {"Enter", ON_LINE, {"next question", "다음 질문"}, .call = press_next, .here = flow_active},
    {"1", IF_ROOM, {"first guess", "첫 번째 예측"}, .call = press_first, .here = flow_active},
    {"<-", IF_ROOM, {"question before", "이전 질문"}, .call = press_previous, .here = flow_active},
    {0}};

bool invited_open(struct model *model, const char *lessons)
{
    struct visit guest = {0};
    char id[SAVED_LESSON_BYTES];
    while (guest.count < MEETING_LESSONS && text_list_next(&lessons, id, sizeof id)) {
        uint32_t place = 0;
        while (place < model->home.lesson_count &&
               !text_same_key(model->home.lessons[place]->id, id))
            place++;
        if (place == model->home.lesson_count) {
            struct text why = TEXT(model->message);
            text_clear(&why);
            text_add_template(&why,
                              tr(model->language,
                                 "This lab has no lesson {0}. Is the link cut off?",
                                 "여기에는 {0} 강의가 없습니다. 링크가 잘렸나요?"),
                              (const char *const[4]){id});
            language_clean(&why, 0);
            return false;
        }
        guest.places[guest.count++] = place;
    }
    if (!guest.count || !model->slices) {
        model_tell(model, "%s",
                   guest.count ? tr(model->language,
                                    "A meeting's link needs the screen. Type your "
                                    "guess into the chat instead.",
                                    "모임 링크는 화면에서만 열립니다. 예측을 채팅창에 직접 "
                                    "쓰세요.")
                               : tr(model->language, "This link names no lesson.",
                                    "링크에 강의가 없습니다."));
        return false;
    }
    *guest_of(model) = guest;
    model_show_first(model, &guest_screen);
    for_chat_name_offer(model);
    model->asking = &naming_field;
    return true;
}

/* --- the screen ------------------------------------------------------------------------------- */

static void words_write(struct sheet *sheet, const struct model *model)
{
    const struct visit *guest = guest_of(model);
    for (uint32_t i = 0; i < guest->count; i++)
        sheet_pair(sheet, 0, STYLE_ACTION, guest->name[0] && i == guest->at ? ">" : "", 2,
                   model->home.lessons[guest->places[i]]->text[model->language].title);
    sheet_blank(sheet);
    sheet_write(
        sheet, 0, STYLE_STRONG,
        !guest->name[0]  ? tr(model->language,
                              "You guess here, and send one line to the chat. What is your name?",
                              "여기서 예측하고 채팅창에 한 줄을 보냅니다. 이름이 무엇인가요?")
        : guest->line[0] ? tr(model->language,
                              "Copy this line with c. Count to three, and all send it together.",
                              "c를 눌러 이 줄을 복사하세요. 셋을 세고 채팅창에 함께 보냅니다.")
                         : tr(model->language, "No guess yet. Press 1 to guess.",
                              "아직 예측하지 않았습니다. 1을 누르면 예측합니다."));
    if (!guest->line[0])
        return;
    sheet_blank(sheet);
    sheet_write(sheet, 0, STYLE_ACTION, guest->line);
    sheet_blank(sheet);
    sheet_write(sheet, 0, STYLE_PLAIN,
                tr(model->language, "You see the answer on the shared screen.",
                   "답은 공유 화면에서 함께 봅니다."));
}

static void draw(const struct model *model, struct canvas *canvas)
{
    const struct scrolled words = {.write = words_write, .model = model};
    draw_frame(model, canvas, tr(model->language, "Meeting", "모임"), guest_of(model)->name);
    sheet_body(canvas, false, scrolled_draw, &words);
}

static void forget(struct model *model)
{
    guest_of(model)->count = 0;
}

static const struct listener listener = {.left = forget};

const struct screen guest_screen = {
    .name = FOR_CHAT_SCREEN,
    .help = {"Your guess as a line for the chat", "채팅창에 보낼 예측 한 줄"},
    .bytes = sizeof(struct visit),
    .back = TO_HOME,
    .draw = draw,
    .keys = line_keys,
    .offers = meeting_link_offers,
    .step = scroll_step,
    .listener = &listener};
