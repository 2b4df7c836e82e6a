/* The incidents by what their pages say, and the phone that rings. */
#include "lab/screens/on_call/on_call.h"

#include <string.h>

#include "lab/screens/on_call/seen.h"
#include "lab/screens/on_call/words.h"
#include "lab/app/view/draw.h"
#include "lab/app/view/sheet.h"
#include "lab/screens/on_call/screen.h"

#define PRICES_MOST 12
#define NAME_AT     12 /* what belongs to a price or a role */

static void offers_draw(struct canvas *canvas, const void *what)
{
    const struct model *model = what;
    const struct on_call *call = on_call_of(model);
    const struct phrase about = {
        model_say(model, call->offer_count ? WORD_CALL_ABOUT : WORD_CALL_NONE), STYLE_PLAIN};
    struct table offers = {.columns = {[1].right = true, [2].share.least = 40},
                           .place = (int)call->cursor};
    inside_take(model);
    for (uint32_t i = 0; i < call->offer_count; i++) {
        struct entry *row = inside_choice(&offers);
        row[1] = inside_words(STYLE_ACTION, inside_print("%u", i + 1));
        row[2] = inside_words(i == call->cursor ? STYLE_SELECTED : STYLE_PLAIN,
                              call->offers[i].sentence[model->language]);
        row[3] =
            inside_words(STYLE_STRONG, call->offers[i].own ? model_say(model, WORD_OWN) : NULL);
        row[4] =
            inside_words(STYLE_DIM, call->played[i] ? model_say(model, WORD_CALL_PLAYED) : NULL);
    }
    const struct box boxes[] = {
        {.gap = 1},
        {.rows = {canvas_wrap(about.words, canvas->columns, NULL, NULL), 0, 0},
         .draw = text_draw,
         .what = &about},
        {.rows = {1, 0, 1}, .draw = table_draw, .what = &offers}};
    boxes_draw(boxes, 3, canvas);
}

void view_calls(const struct model *model, struct canvas *canvas)
{
    draw_frame(model, canvas, model_say(model, WORD_ON_CALL), model_say(model, WORD_LANGUAGE_NOW));
    sheet_body(canvas, false, offers_draw, model);
}

/* --- the phone -------------------------------------------------------------------------------- */

/* "On call   page +1:05" and the clock. */
void draw_call_frame(const struct model *model, struct canvas *canvas)
{
    const struct oncall *oncall = on_call_of(model)->oncall;
    enum oncall_stage stage = on_call_of(model)->stage;
    char left[120], right[80];
    struct text title = TEXT(left), clock = TEXT(right);
    uint64_t paged_ns = oncall_paged(oncall), now_ns = oncall_now(oncall);
    text_clear(&title);
    text_clear(&clock);
    text_add(&title, model_say(model, stage == ONCALL_OVER ? WORD_CALL_RETRO : WORD_ON_CALL));
    if (stage == ONCALL_OVER) {
        text_add(&title, "   ");
        text_add(&title, oncall_incident(oncall)->text[model->language].title);
    } else if (paged_ns != TIME_NEVER) {
        text_add(&title, "   ");
        text_add(&title, model_say(model, WORD_CALL_PAGES));
        text_add_char(&title, ' ');
        oncall_since_add(&title, (int64_t)(now_ns - paged_ns));
    }
    bool fast = stage == ONCALL_QUIET || stage == ONCALL_WAITING || stage == ONCALL_ASLEEP;
    text_add(&clock, model_say(model, stage == ONCALL_OVER     ? WORD_CALL_ENDED
                                      : stage == ONCALL_PAUSED ? WORD_PAUSED
                                                               : WORD_RUNNING));
    text_add(&clock, "  ");
    clock_add(&clock, now_ns, 0);
    text_add(&clock, fast ? "  >>" : stage < ONCALL_PAUSED ? "  x1" : "");
    draw_frame(model, canvas, left, right);
}

/* The number of the first graph, large, and beside it the page and its rule. */
static struct answer page_of(const struct model *model, const struct call_seen *seen)
{
    struct oncall *oncall = on_call_of(model)->oncall;
    struct answer page = {
        .who = {oncall_incident(oncall)->text[model->language].title, STYLE_STRONG}};
    struct oncall_graph graphs[ONCALL_GRAPHS];
    char words[60] = "";
    struct text text = TEXT(words);
    if (!seen->graph_count || !oncall_graphs(oncall, graphs) || !graphs[0].known)
        return page;
    oncall_figure_add(&text, &graphs[0], graphs[0].number);
    int digits = (int)strspn(words, "0123456789.,");
    page.number = inside_print("%.*s", digits, words);
    page.unit = (struct phrase){
        inside_print("%s  %s", words + digits + strspn(words + digits, " "), graphs[0].words),
        STYLE_GONE};
    return page;
}

static void write_prices(const struct model *model, struct sheet *sheet)
{
    struct oncall_price prices[PRICES_MOST];
    uint32_t count = oncall_prices(on_call_of(model)->oncall, prices, PRICES_MOST);
    sheet_write(sheet, 0, STYLE_STRONG, model_say(model, WORD_CALL_FROM_HERE));
    for (uint32_t i = 0; i < count; i++) {
        char time[40];
        struct text text = TEXT(time);
        text_clear(&text);
        oncall_price_add(on_call_of(model)->oncall, &text, &prices[i]);
        sheet_pair(sheet, 2, STYLE_ACTION, time, NAME_AT, prices[i].commands);
    }
}

static void write_roles(const struct model *model, struct sheet *sheet)
{
    const struct on_call *call = on_call_of(model);
    sheet_write(sheet, 0, STYLE_STRONG, model_say(model, WORD_CALL_THREE));
    for (int role = 0; role < ONCALL_PEOPLE; role++) {
        const char *who = oncall_role_person(call->oncall, (enum oncall_role)role);
        sheet_pair(sheet, 2, role == (int)call->role && !*who ? STYLE_SELECTED : STYLE_ACTION,
                   oncall_role_name(call->oncall, (enum oncall_role)role), NAME_AT,
                   inside_print("%s%s%s", who, *who ? ": " : "",
                                oncall_role_words(call->oncall, (enum oncall_role)role)));
    }
    sheet_write(sheet, 2, STYLE_DIM,
                tr(model->language,
                   "Write commands, bets and notes into the call's chat, and paste it here.",
                   "명령과 예측, 메모를 통화의 채팅에 쓰고 여기에 붙여 넣으세요."));
}

static void write_about(struct sheet *sheet, const struct model *model)
{
    sheet_write(sheet, 0, STYLE_STRONG, model_say(model, WORD_CALL_SERVICE));
    sheet_part(sheet, &oncall_incident(on_call_of(model)->oncall)->text[model->language],
               INCIDENT_SERVICE);
    sheet_blank(sheet);
    write_prices(model, sheet);
    sheet_blank(sheet);
    write_roles(model, sheet);
}

static void phone_draw(struct canvas *canvas, const void *what)
{
    const struct call_seen *seen = what;
    const struct model *model = seen->stage->model;
    const struct scrolled about = {write_about, model, (int)model->scroll,
                                   .width = draw_width(canvas) + 2 * MARGIN};
    const struct answer page = page_of(model, seen);
    struct oncall_alert alert;
    struct strip head = {0}, rule = {0};
    bool rings = on_call_of(model)->stage == ONCALL_RINGING;
    inside_add(&head, STYLE_STRONG,
               model_say(model, rings ? WORD_CALL_PHONE : WORD_CALL_QUIET_SO_FAR));
    if (rings && oncall_page(on_call_of(model)->oncall, &alert)) {
        inside_add(&rule, STYLE_GONE, inside_print("%s   ", alert.name));
        inside_add(&rule, STYLE_PLAIN, alert.condition);
    }
    const struct section sections[] = {
        {&head, answer_draw, &page, .rows = {rings ? canvas_digits_rows(canvas) : 0, 0, 0}},
        section_of_strip(&rule, 0),
        {.draw = facts_draw, .what = seen->vitals, .rows = {1, 0, 0}},
        {.draw = scrolled_draw, .what = &about, .rows = {4, 0, 1}},
    };
    sections_draw(sections, sizeof sections / sizeof *sections, canvas);
}

void view_phone(const struct model *model, struct canvas *canvas)
{
    static struct call_seen seen;
    call_look(model, &seen);
    draw_call_frame(model, canvas);
    sheet_body(canvas, false, phone_draw, &seen);
    if (on_call_of(model)->stage == ONCALL_RINGING)
        draw_status(model, canvas, STYLE_DIM, model_say(model, WORD_CALL_TIME_GOES));
}
