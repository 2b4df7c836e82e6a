/* Lays out the design screen and the overlay that shows the brief's text. */
#include <string.h>

#include "lab/app/view/live_panel.h"
#include "lab/app/pictures/map.h"
#include "lab/app/view/caption.h"
#include "lab/screens/brief/state.h"
#include "lab/session/language/script.h"

#define SETTLED_NS (3 * SECOND_NS)

enum { MIN_MAP_ROWS = 5, LOW_MAP_ROWS = 7, ROOMY_MAP_ROWS = 9, TEXT_COLUMNS = 92 };

const char *design_amount(struct frame_context *frame, uint64_t amount)
{
    char text[64] = "";
    money_add_amount(&TEXT(text), amount, brief_is_in_won(design_of(frame->model)->brief),
                     frame->model->language);
    return frame_context_print(frame, "%s", text);
}

/* The trials measure after warm-up, so the numbers from a slow start would seem to contradict a
 * pass. */
static bool is_warming_up(const struct model *model)
{
    return !design_of(model)->is_replaying && model->look.now_ns < SETTLED_NS;
}

/* Returns true if a replay has just ended its fault. Each component's rate then covers a
 * different mix of the outage and the recovery, so the rates would contradict each other. */
static bool is_recovering(const struct model *model, struct trial_event *event)
{
    const struct design *design = design_of(model);
    const char *lines =
        design->is_replaying
            ? design->brief->trials[design->result.runs[design->replayed_run].trial].commands
            : "";
    while (trials_next_event(&lines, event))
        if (event->is_recovery && model->look.now_ns - (uint64_t)event->at_ns < SETTLED_NS)
            return true;
    return false;
}

/* The first component on each paid host shows the host's price, in the currency of the budget. */
static void add_price(struct frame_context *frame, const struct part *component, struct ui_box *box)
{
    const struct look *snapshot = &frame->model->look;
    const struct brief *brief = design_of(frame->model)->brief;
    const struct part *host = NULL;
    for (const struct part *other = snapshot->parts; other < snapshot->parts + snapshot->part_count;
         other++)
        if (other->id == component->machine)
            host = other;
        else if (other->machine == component->machine && other < component)
            return;
    const struct price *price = host && !brief_provides(brief, host->name)
                                    ? cost_of_snapshot_machine(prices_get(), snapshot, host).price
                                    : NULL;
    if (price)
        box->legend = design_amount(frame, brief_is_in_won(brief) ? price->monthly.won
                                                                  : price->monthly.cents);
}

static bool is_named_by_card(const struct model *model, const struct part *host)
{
    const struct design *design = design_of(model);
    if (!design->cursor || trials_are_running(model) ||
        trials_verdict(model, design->cursor) != FAILS)
        return false;
    const struct brief_finding *finding = &design->result.requirements[design->cursor - 1];
    return finding->since_ns != TIME_NEVER &&
           strcmp(host->name, design->result.runs[finding->run].component) == 0;
}

/* Moves the host from the third line of a Redis box to the second, because the card names the
 * host and a short box has only two lines. */
static bool raise_host_line(const struct part *component, struct ui_box *box)
{
    if (component->kind != KIND_STORE || box->meter.total || box->state || !box->lines[2])
        return false;
    const char *line = box->lines[1], *short_line = box->short_lines[1];
    enum ui_topic topic = box->topics[1];
    box->topics[1] = box->topics[2];
    box->topics[2] = topic;
    box->lines[1] = box->lines[2];
    box->short_lines[1] = box->short_lines[2];
    box->lines[2] = line;
    box->short_lines[2] = short_line;
    return true;
}

static void edit_box(void *user, struct frame_context *frame, const struct part *component,
                     struct ui_box *box)
{
    const struct model *model = frame->model;
    const struct design *design = design_of(model);
    const struct part *host = NULL;
    struct trial_event event;
    bool recovering = is_recovering(model, &event);
    const char *label = trials_are_running(model) ? tr(model->language, "paused", "일시 정지")
                        : recovering              ? tr(model->language, "measuring", "집계 중")
                                     : tr(model->language, "warming up", "워밍업 중");
    (void)user;
    for (uint32_t i = 0; i < model->look.part_count; i++)
        host = model->look.parts[i].id == component->machine ? &model->look.parts[i] : host;
    if (!design->is_replaying) {
        add_price(frame, component, box);
        if (host && is_named_by_card(model, host) && !raise_host_line(component, box))
            box->tag = host->name;
    } else if (host &&
               strcmp(host->name, design->result.runs[design->replayed_run].component) == 0) {
        if (!raise_host_line(component, box))
            box->legend = host->name;
    }
    /* The value is not stable yet. */
    if ((recovering || is_warming_up(model)) && box->meter.total) {
        box->meter.used = 0;
        box->meter.value = "-";
    }
    for (int i = 0; i < UI_BOX_LINES; i++) {
        enum ui_topic topic = box->topics[i];
        if (component->kind == KIND_CLIENT && topic == UI_TOPIC_HOST) {
            /* The clients' host is not part of the design. */
            box->lines[i] = box->short_lines[i] = NULL;
        } else if ((recovering || is_warming_up(model)) &&
                   (topic == UI_TOPIC_RATE || topic == UI_TOPIC_LATENCY)) {
            box->lines[i] = box->short_lines[i] = label;
            label = " ";
        }
    }
}

static bool has_sessions(const char *design)
{
    struct script_line line;
    for (struct script_cursor cursor = {.rest = design}; script_next(&cursor, &line);)
        if (command_value_of(&line.command, "sessions"))
            return true;
    return false;
}

/* Returns a note about which run the live numbers belong to, or NULL if that is obvious. */
static const char *status_note(const struct model *model)
{
    const struct design *design = design_of(model);
    if (design->is_replaying && has_sessions(design->text))
        return tr(model->language,
                  "This is a replay of the trial. LOST counts writes, not sessions.",
                  "테스트 재생입니다. 아래 유실 건수는 쓰기만 집계하며 세션은 제외합니다.");
    if (design->is_replaying || !design->is_verified)
        return NULL;
    return tr(model->language,
              "The diagram and these numbers show a live run, not the verification.",
              "구성도와 아래 수치는 검증이 아닌 현재 실행 기준입니다.");
}

static const char *recovery_text(struct frame_context *frame, const struct trial_event *event)
{
    const struct design *design = design_of(frame->model);
    enum language language = frame->model->language;
    return frame_context_print(
        frame,
        event->verb->target == ACTS_ON_HOST && (event->verb->flags & VERB_STARTS)
            ? tr(language, "Power returned to %s at %u s.", "%s 전원이 %u초에 복구됐습니다.")
            : tr(language, "The fault on %s ended at %u s.", "%s 장애가 %u초에 끝났습니다."),
        design->result.runs[design->replayed_run].fault_target,
        (unsigned)((uint64_t)event->at_ns / SECOND_NS));
}

static void draw_status(struct frame_context *frame, struct canvas *canvas, struct rect *body)
{
    const struct model *model = frame->model;
    struct rect area = live_take_last_rows(body, live_summary_rows(canvas));
    const char *note = status_note(model);
    struct trial_event event;
    if (trials_are_running(model))
        return;
    if (is_recovering(model, &event) || is_warming_up(model)) {
        ui_paragraph(
            canvas, (struct rect){area.row + (area.rows - 1) / 2, area.column, 2, area.columns}, 0,
            STYLE_MUTED,
            is_warming_up(model) && design_of(model)->is_verified &&
                    (!canvas->large || !design_of(model)->brief->text[model->language].asks)
                ? tr(model->language,
                     "The diagram shows a new run, not the verification. Rates appear after 3 s.",
                     "구성도는 검증과 별개인 새 실행을 보여 줍니다. 처리량은 3초부터 표시합니다.")
            : is_warming_up(model)
                ? tr(model->language,
                     "Warming up. Rates, latency and CPU appear after 3 s of simulated time.",
                     "워밍업 중입니다. 처리량, 응답 시간, CPU는 시뮬레이션 3초부터 표시합니다.")
                : frame_context_print(frame,
                                      tr(model->language, "%s Rates appear 3 s later.",
                                         "%s 처리량은 그 3초 뒤부터 표시합니다."),
                                      recovery_text(frame, &event)));
        return;
    }
    if (note)
        ui_text(canvas, live_take_last_rows(body, 1).row, area.column, 0, STYLE_MUTED, note);
    live_summary_draw(frame, canvas, area);
}

static void draw_caption(struct frame_context *frame, struct canvas *canvas, struct rect *body)
{
    struct system_caption caption = caption_of_system(frame, 0, body->columns, true);
    const char *question = design_of(frame->model)->brief->text[frame->model->language].asks;
    struct trial_event event;
    if (is_recovering(frame->model, &event))
        live_caption(canvas, body, recovery_text(frame, &event), "");
    else if (design_of(frame->model)->is_replaying || !question)
        live_caption(canvas, body, caption.headline, caption.detail);
    else if (trials_are_running(frame->model))
        live_caption(canvas, body, question, "");
    else if (design_of(frame->model)->is_verified && is_warming_up(frame->model))
        live_caption(canvas, body, question,
                     tr(frame->model->language,
                        "The diagram and the clock show a new run, not the verification.",
                        "구성도는 검증 결과가 아니라 새로 시작한 시뮬레이션을 보여 줍니다."));
    else
        live_caption(canvas, body, question,
                     is_warming_up(frame->model)
                         ? tr(frame->model->language, "The system has just started.",
                              "시스템이 방금 시작되었습니다.")
                         : caption.headline);
}

void view_design(const struct model *model, struct canvas *canvas)
{
    /* This is static because it is large, and only one screen is drawn at a time. */
    static struct frame_context frame;
    const struct design *design = design_of(model);
    const struct map_options map = {.selected = model->selected, .hosts = true, .edit = edit_box};
    frame_context_init(&frame, model);
    struct rect body = live_header(
        &frame, canvas,
        &(struct live_header){
            .title = design->brief->text[model->language].title,
            .note = design->is_replaying ? tr(model->language, "replay of a trial", "테스트 재생")
                    : canvas->large      ? tr(model->language, "system design", "시스템 설계")
                                         : requirements_score(&frame)});
    draw_status(&frame, canvas, &body);
    design_card_draw(&frame, canvas, &body);
    if (canvas->large) {
        draw_caption(&frame, canvas, &body);
        live_take_last_rows(&body, 1);
        live_fault_bar(&frame, canvas, live_take_last_rows(&body, live_fault_bar_rows(canvas)),
                       false);
        int columns = ui_min(requirements_columns(model), body.columns / 2);
        body.columns -= columns + 1;
        requirements_draw(
            &frame, canvas,
            (struct rect){body.row, body.column + body.columns + 1, body.rows, columns}, true);
    } else {
        int rows = ui_min((int)design->brief->requirement_count + 1, body.rows - MIN_MAP_ROWS);
        /* A heading separates the list from the diagram if there is a row to spare. */
        rows += body.rows - rows >
                ui_min(LOW_MAP_ROWS, map_height(&frame, body.columns, body.rows - rows, &map));
        requirements_draw(&frame, canvas, live_take_last_rows(&body, rows), false);
        if (body.rows >= ROOMY_MAP_ROWS + 4)
            draw_caption(&frame, canvas, &body);
        if (body.rows > ui_min(ROOMY_MAP_ROWS, map_height(&frame, body.columns, body.rows, &map)))
            live_fault_bar(&frame, canvas, live_take_last_rows(&body, 1), false);
    }
    map_show(&frame, canvas, body, &map);
}

/* --- the brief's text ------------------------------------------------------------------------- */

static void section_add(struct text *out, const struct lesson_text *text,
                        enum brief_section section)
{
    for (uint32_t i = 0; i < text->block_count[section]; i++) {
        const struct block *block = &text->blocks[section][i];
        bool is_item = block->kind == BLOCK_ITEM;
        text_printf(out, "%s%s%s",
                    !out->used ? ""
                    : is_item  ? "\n"
                               : "\n\n",
                    is_item ? "· " : "", block->words);
    }
}

static void reading_add(struct text *out, const struct design *design, enum language language)
{
    const struct lesson_text *text = &design->brief->text[language];
    if (!design->shows_review) {
        section_add(out, text, SECTION_BRIEF);
        return;
    }
    text_add(out, "\x01");
    brief_summary_add(out, design->brief, &design->result, language);
    text_add(out, "\x02");
    section_add(out, text, SECTION_PASSED);
    if (text->block_count[SECTION_TALK])
        text_printf(out, "\n\n" UI_STRONG("%s"),
                    tr(language, "Questions to discuss", "토론할 질문"));
    section_add(out, text, SECTION_TALK);
}

void view_reading(const struct model *model, struct canvas *canvas)
{
    static char content[ANSWER_BYTES];
    const struct design *design = design_of(model);
    enum language language = model->language;
    content[0] = 0;
    reading_add(&TEXT(content), design, language);
    view_design(model, canvas);
    int columns = ui_min(TEXT_COLUMNS, canvas->columns - 2);
    int total = ui_paragraph_rows(columns - (canvas->large ? 8 : 4), content);
    int rows = ui_min(total, canvas->rows - 10);
    struct rect area =
        ui_overlay(canvas,
                   (struct rect){(canvas->rows - rows - 8) / 2, (canvas->columns - columns) / 2,
                                 rows + 7, columns},
                   &(struct ui_frame){.title = design->brief->text[language].title,
                                      .tag = design->shows_review ? tr(language, "passed", "통과")
                                                                  : tr(language, "brief", "과제")});
    area = (struct rect){area.row + 1, area.column, rows, area.columns};
    canvas_scrolls(canvas, total, rows);
    int first = ui_min((int)model->scroll, total - rows);
    ui_paragraph(canvas, area, first, STYLE_TEXT, content);
    ui_scrollbar(canvas, area.row, area.column + area.columns, rows, first, rows, total);
    int column =
        ui_button(canvas, area.row + rows + 2, area.column,
                  &(struct ui_button){"Enter",
                                      design->shows_review
                                          ? tr(language, "Back to the design", "설계로 돌아가기")
                                          : tr(language, "Start designing", "설계 시작"),
                                      .primary = true, .padded = true});
    if (design->shows_review && design->brief->cheaper_design && !design_is_reference(design))
        ui_button(canvas, area.row + rows + 2, column + 2,
                  &(struct ui_button){"o",
                                      tr(language, "Open the reference design", "참고 설계 열기"),
                                      .padded = true});
}
