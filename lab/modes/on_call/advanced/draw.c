/* Describes an incident for the screen that it shares with the drills (console_page.h). */
#include "lab/modes/on_call/rules/drill/drill.h"
#include "lab/modes/on_call/advanced/draw.h"

#include "lab/modes/on_call/console/incident_picture.h"
#include "lab/modes/on_call/rules/play/program_prompt.h"
#include "lab/modes/on_call/rules/play/service_map.h"
#include "lab/session/shell.h"
#include "lab/tui/ui/chart.h"

enum {
    CALL_MAX_ALERTS = 32,
    CALL_MAX_RULE_COLUMNS = 48,
    CALL_LOW_SCREEN_ROWS = 30,
    CALL_LOW_PICTURE_ROWS = 6,
    CALL_ROLE_COLUMNS = 11
};

/* The texts to which a page points. */
struct call_texts {
    char clock[96], headline[LINE_BYTES], detail[CONSOLE_TEXT_BYTES];
};

/* --- The header and the caption --------------------------------------------------------------- */

static bool call_is_fast_forwarding(const struct on_call *call)
{
    return call->stage != ONCALL_RINGING && call->stage != ONCALL_WORKING;
}

static struct page_header call_make_header(const struct model *model, const struct canvas *canvas,
                                           struct call_texts *texts)
{
    const struct on_call *call = on_call_of(model);
    const enum language language = model->language;
    struct page_header header = {tr(language, "On call", "온콜"),
                                 .note = oncall_incident(call->oncall)->text[language].title};
    if (call->stage == ONCALL_BEFORE_PAGE)
        return header;

    char time[32];
    const char *form = tr(language, "clock stopped at %s", "%s에서 시계 정지");
    if (call_is_fast_forwarding(call))
        form = "▶▶ %s";
    else if (canvas->phone)
        form = "■ %s";
    oncall_relative_time_add(&TEXT(time),
                             (int64_t)(oncall_now(call->oncall) - oncall_paged_ns(call->oncall)));
    text_printf(&TEXT(texts->clock), form, time);
    header.right = texts->clock;
    return header;
}

/* Describes the two common kinds of rule in plain words. Any other rule is shown as PromQL. */
static void call_append_rule(struct text *to, const struct oncall_alert *alert,
                             enum language language)
{
    const struct promql_rule *rule = &alert->rule;
    char limit[32];
    bool in_range = rule->threshold > 0 && rule->threshold < 1e6;
    if (in_range && rule->form == RULE_P99_ABOVE) {
        ui_format_time(limit, sizeof limit, (uint64_t)(rule->threshold * 1e9 + 0.5), language);
        text_printf(to, tr(language, "p99 latency of %s is above %s", "%s p99 지연 시간 %s 초과"),
                    rule->component, limit);
    } else if (in_range && rule->form == RULE_ERROR_RATE_ABOVE) {
        text_add_decimal(&TEXT(limit), (int64_t)(rule->threshold * 1e5 + 0.5), 3);
        text_printf(to, tr(language, "error rate of %s is above %s%%", "%s 에러율 %s%% 초과"),
                    rule->component, limit);
    } else if (ui_width(alert->condition) > CALL_MAX_RULE_COLUMNS) {
        text_add(to, tr(language, "`page` prints its rule", "규칙은 `page` 명령으로 확인하세요"));
    } else {
        text_add(to, alert->condition);
    }
}

/* Describes the first paging alert that fires, or else one that is pending. Returns its state. */
static enum alert_state call_append_alert(struct text *to, struct oncall *oncall,
                                          enum language language)
{
    struct oncall_alert alerts[CALL_MAX_ALERTS];
    const struct oncall_alert *shown = NULL;
    for (uint32_t i = 0, count = oncall_alerts(oncall, alerts, CALL_MAX_ALERTS); i < count; i++) {
        if (!alerts[i].is_paging || alerts[i].state == ALERT_INACTIVE)
            continue;
        if (!shown || (shown->state == ALERT_PENDING && alerts[i].state == ALERT_FIRING))
            shown = &alerts[i];
    }
    if (!shown)
        return ALERT_INACTIVE;

    if (shown->state == ALERT_PENDING)
        text_printf(to, tr(language, "%s is pending: ", "%s 대기 중: "), shown->name);
    else
        text_printf(to, tr(language, "%s is firing: ", "%s 발생 중: "), shown->name);
    call_append_rule(to, shown, language);
    text_add_char(to, '.');
    return shown->state;
}

static struct console_caption call_make_page_caption(const struct model *model,
                                                     struct call_texts *texts)
{
    const struct on_call *call = on_call_of(model);
    const enum language language = model->language;
    if (call->stage == ONCALL_BEFORE_PAGE)
        return (struct console_caption){tr(language, "No alerts yet. Fast-forwarding to the page.",
                                           "아직 알림이 없어 온콜 알림이 올 때까지 빨리 감습니다."),
                                        "", STYLE_STRONG};

    call_append_alert(&TEXT_CLEARED(texts->detail), call->oncall, language);
    return (struct console_caption){tr(language, "You have been paged.", "온콜 알림이 왔습니다."),
                                    texts->detail, STYLE_BAD | STYLE_BOLD};
}

static struct console_caption call_make_caption(const struct model *model, struct call_texts *texts)
{
    const struct on_call *call = on_call_of(model);
    const enum language language = model->language;
    struct console_caption caption = {texts->headline, texts->detail, STYLE_STRONG};
    oncall_append_spent_goals(call->oncall, &TEXT_CLEARED(texts->detail));
    if (call->stage == ONCALL_RESOLVED) {
        caption.headline = tr(language, "Fast-forwarding to see whether the service stays up.",
                              "서비스가 계속 정상인지 확인하려고 빨리 감습니다.");
        return caption;
    }

    const enum alert_state state =
        call_append_alert(&TEXT_CLEARED(texts->headline), call->oncall, language);
    if (state == ALERT_FIRING) {
        caption.style = STYLE_BAD | STYLE_BOLD;
    } else if (state == ALERT_PENDING) {
        caption.style = STYLE_WARN | STYLE_BOLD;
    } else {
        caption.headline =
            tr(language, "The alert has cleared. If the service is healthy, type `resolve`.",
               "알림이 해제됐습니다. 서비스가 정상이면 `resolve`를 입력하세요.");
    }
    return caption;
}

/* --- The picture and the roles ---------------------------------------------------------------- */

static int call_draw_picture(const struct model *model, struct canvas *canvas, struct rect area)
{
    const struct on_call *call = on_call_of(model);
    if (canvas->rows < CALL_LOW_SCREEN_ROWS || canvas->phone)
        area.rows = ui_min(area.rows, CALL_LOW_PICTURE_ROWS + 2 * canvas->phone);
    area.rows = incident_picture_draw(&call->picture, canvas, area);
    if (model->screen == PLACE_CONSOLE)
        links_add(model, canvas, area);
    return area.rows;
}

/* Draws the group's current tasks, or in a low area only its roles. Returns the number of rows. */
static int call_draw_roles(const struct model *model, struct canvas *canvas, struct rect area,
                           bool has_tasks)
{
    const struct oncall *oncall = on_call_of(model)->oncall;
    char line[CONSOLE_TEXT_BYTES];
    struct text text = TEXT_CLEARED(line);
    if (!*oncall_role_person(oncall, ONCALL_OBSERVER) || model->screen != PLACE_CONSOLE)
        return 0;

    for (int role = 0; role < ONCALL_ROLES; role++) {
        const char *name = oncall_role_name(oncall, (enum oncall_role)role);
        if (!has_tasks) {
            text_printf(&text, "%s " UI_YOU("%s") "  ", name,
                        oncall_role_person(oncall, (enum oncall_role)role));
            continue;
        }
        on_call_append_role(&TEXT(line), oncall, role);
        ui_text(canvas, area.row + role, area.column, 0, STYLE_TEXT, name);
        ui_text_ellipsis(canvas, area.row + role, area.column + CALL_ROLE_COLUMNS,
                         area.column + area.columns, STYLE_MUTED, line);
    }
    return has_tasks ? ONCALL_ROLES : ui_paragraph(canvas, area, 0, STYLE_MUTED, line);
}

static int call_draw_picture_and_roles(const struct model *model, struct canvas *canvas,
                                       struct rect area)
{
    const int rows = call_draw_picture(model, canvas, area);
    area.row += rows;
    area.rows = ONCALL_ROLES;
    return rows + call_draw_roles(model, canvas, area,
                                  !canvas->phone && canvas->rows >= CALL_LOW_SCREEN_ROWS);
}

/* --- The screen ------------------------------------------------------------------------------- */

static void call_list_completions(const struct model *model, const char *line,
                                  language_candidate *candidate, void *user)
{
    drill_complete(drill_of(on_call_of(model)->oncall), line, candidate, user);
}

static const char *call_get_enter_label(const struct model *model)
{
    const struct oncall *oncall = on_call_of(model)->oncall;
    if (oncall_prompt_state(oncall) > ONCALL_PROMPT_PREDICTION)
        return tr(model->language, "Next", "다음");
    if (console_has_selected_prediction(model))
        return tr(model->language, "Submit my guess", "예측 제출");
    if (model->field.used || oncall_prompt_state(oncall) == ONCALL_PROMPT_PREDICTION)
        return tr(model->language, "Run the command", "명령 실행");
    if (oncall_is_command_incomplete(oncall))
        return tr(model->language, "Add an empty line", "빈 줄 입력");
    return tr(model->language, "Show a hint", "힌트 보기");
}

/* Alerts and remarks may follow the output, but a hint needs the end of the transcript. */
static bool call_is_reading(const struct oncall *oncall)
{
    for (uint32_t i = oncall_entry_count(oncall); i-- > 0;) {
        const enum oncall_kind kind = oncall_entry(oncall, i).kind;
        if (kind == ONCALL_OUTPUT)
            return !oncall_is_command_incomplete(oncall) &&
                   !shell_is_asking(session_shell(oncall_shell_session(oncall)));
        if (kind != ONCALL_ALERT && kind != ONCALL_STATUS && kind != ONCALL_PAGED)
            break;
    }
    return false;
}

static struct console_page call_make_page(const struct model *model, const struct canvas *canvas,
                                          struct call_texts *texts)
{
    return (struct console_page){.header = call_make_header(model, canvas, texts),
                                 .draw_picture = call_draw_picture_and_roles,
                                 .draw_column = graph_cards_draw_column,
                                 .draw_summary = graph_cards_draw_summary,
                                 .console = on_call_of(model)->oncall};
}

void view_pager(const struct model *model, struct canvas *canvas)
{
    struct call_texts texts;
    struct console_page page = call_make_page(model, canvas, &texts);
    page.caption = call_make_page_caption(model, &texts);
    page.draw_briefing = briefing_draw;
    page.enter_label = tr(model->language, "Acknowledge", "알림 확인");
    if (oncall_incident(page.console)->id[0])
        page.buttons[0] = (struct console_button){
            "y", tr(model->language, "Copy a link for the group", "모임에 보낼 링크 복사"),
            tr(model->language, "Link", "링크"), .item = CALL_ITEM_LINK};
    console_page_draw(&page, model, canvas);
}

void view_console(const struct model *model, struct canvas *canvas)
{
    struct on_call *call = on_call_of(model);
    const enum language language = model->language;
    const bool is_ready = call->stage == ONCALL_WORKING &&
                          oncall_prompt_state(call->oncall) == ONCALL_PROMPT_COMMAND &&
                          !oncall_is_command_incomplete(call->oncall);
    struct call_texts texts;
    struct console_page page = call_make_page(model, canvas, &texts);
    page.caption = call_make_caption(model, &texts);

    page.scroll = &call->scroll;
    page.complete = call_list_completions;
    page.is_busy = drill_busy(drill_of(call->oncall)) || call_is_fast_forwarding(call);
    page.shows_incomplete_command = true;
    page.is_reading = call_is_reading(call->oncall);
    page.add_links = links_add;
    page.draw_footer = footer_draw;
    page.count_footer_rows = footer_count_rows;

    page.enter_label = call_get_enter_label(model);
    page.buttons[0] =
        (struct console_button){"wait", tr(language, "Wait 30 s", "30초 기다리기"),
                                tr(language, "Wait", "기다리기"), CALL_ITEM_WAIT, !is_ready};
    page.buttons[1] = (struct console_button){
        "resolve", tr(language, "Resolve", "복구 선언"), tr(language, "Resolve", "복구 선언"),
        CALL_ITEM_RESOLVE, !is_ready || !oncall_alerts_cleared(call->oncall)};
    console_page_draw(&page, model, canvas);
}
