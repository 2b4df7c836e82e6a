/* Tracks the state of the alerts during an incident, pages the player, and detects recovery. */
#include "lab/modes/on_call/rules/play/on_call_state.h"

#include <stdio.h>

/* If no alert has paged this long after the script ends, the player is paged anyway. */
#define FALLBACK_PAGE_DELAY_NS (300 * SECOND_NS)

/* --- Listing alerts --------------------------------------------------------------------------- */

static struct oncall_alert make_oncall_alert(struct oncall *oncall, const struct alert_view *view)
{
    struct world *world = oncall_world(oncall);
    int rule = parameter_find(component_kind(world, view->alert), "expr");
    const char *condition = rule < 0 ? "" : parameter_text(world, view->alert, (unsigned)rule);
    return (struct oncall_alert){.name = component_at(world, view->alert)->name,
                                 .condition = condition,
                                 .rule = promql_classify(condition),
                                 .state = view->state,
                                 .since_ns = view->since_ns,
                                 .is_paging = view->is_paging};
}

uint32_t oncall_alerts(struct oncall *oncall, struct oncall_alert *alerts, uint32_t max_count)
{
    struct alert_view views[ALERTS_MAX];
    uint32_t found = monitor_alerts(oncall_world(oncall), views, ALERTS_MAX), count = 0;
    for (int ticket = 0; ticket < 2; ticket++)
        for (uint32_t i = 0; i < found && count < max_count; i++)
            if (views[i].is_paging != ticket)
                alerts[count++] = make_oncall_alert(oncall, &views[i]);
    return count;
}

void oncall_alerts_add(struct oncall *oncall, struct text *to)
{
    struct oncall_alert alerts[ALERTS_MAX];
    uint32_t count = oncall_alerts(oncall, alerts, ALERTS_MAX);
    for (const struct oncall_alert *alert = alerts; alert < alerts + count; alert++)
        if (alert->state != ALERT_INACTIVE)
            text_printf(to, "%s  %s  %s  %s\n", alert->name,
                        alert->state == ALERT_FIRING ? ONCALL_TR(oncall, "firing", "발생 중")
                                                     : ONCALL_TR(oncall, "pending", "대기 중"),
                        alert->condition,
                        alert->is_paging
                            ? ONCALL_TR(oncall, "page", "온콜 알림")
                            : ONCALL_TR(oncall, "ticket, not urgent", "티켓, 급하지 않음"));
}

bool oncall_page(struct oncall *oncall, struct oncall_alert *alert)
{
    struct alert_view views[ALERTS_MAX];
    uint32_t found = monitor_alerts(oncall_world(oncall), views, ALERTS_MAX);
    for (uint32_t i = 0; i < found; i++)
        if (views[i].alert == oncall->paging_alert) {
            *alert = make_oncall_alert(oncall, &views[i]);
            return true;
        }
    return false;
}

bool oncall_alerts_cleared(struct oncall *oncall)
{
    struct alert_view views[ALERTS_MAX];
    uint32_t found = monitor_alerts(oncall_world(oncall), views, ALERTS_MAX);
    for (uint32_t i = 0; i < found; i++)
        if (views[i].is_paging && views[i].state != ALERT_INACTIVE)
            return false;
    return true;
}

/* --- Paging ----------------------------------------------------------------------------------- */

static void send_page(struct oncall *oncall, const char *name)
{
    uint64_t now_ns = oncall_now(oncall);
    bool first = oncall->paged_ns == TIME_NEVER;
    if (first) {
        oncall->paged_ns = oncall->changed_ns = now_ns;
        comparison_start_at_page(oncall);
    }
    if (oncall->stage == ONCALL_BEFORE_PAGE || oncall->stage == ONCALL_RESOLVED)
        oncall->stage = ONCALL_RINGING;
    oncall->last_page_ns = now_ns;
    oncall->recovered_ns = oncall->ended_ns = TIME_NEVER;
    transcript_printf(oncall, ONCALL_PAGED, ONCALL_TR(oncall, "Paged: %s", "온콜 알림: %s"), name);
    oncall->should_end_wait = true;
}

static struct observed_alert *get_observed_alert(struct oncall *oncall, uint32_t alert)
{
    for (uint32_t i = 0; i < oncall->observed_alert_count; i++)
        if (oncall->observed_alerts[i].alert == alert)
            return &oncall->observed_alerts[i];
    if (oncall->observed_alert_count == ALERTS_MAX)
        return NULL;
    struct observed_alert *observed = &oncall->observed_alerts[oncall->observed_alert_count++];
    *observed = (struct observed_alert){.alert = alert};
    return observed;
}

static void check_alert_state(struct oncall *oncall, const struct alert_view *view)
{
    struct observed_alert *observed = get_observed_alert(oncall, view->alert);
    const char *name = component_at(oncall_world(oncall), view->alert)->name;
    if (!observed)
        return;
    struct observed_alert previous = *observed;
    *observed = (struct observed_alert){view->alert, view->state, view->pages};
    if (view->is_paging && view->pages > previous.pages) {
        oncall->paging_alert = view->alert;
        send_page(oncall, name);
        return;
    }
    bool has_changed = (view->state == ALERT_FIRING) != (previous.state == ALERT_FIRING);
    if (!has_changed || oncall->paged_ns == TIME_NEVER)
        return;
    transcript_printf(oncall, ONCALL_ALERT,
                      view->state == ALERT_FIRING
                          ? ONCALL_TR(oncall, "Alert firing: %s", "알림 발생: %s")
                          : ONCALL_TR(oncall, "Alert cleared: %s", "알림 해제: %s"),
                      name);
    oncall->should_end_wait = true;
}

static void detect_script_end(struct oncall *oncall)
{
    if (oncall->script_end_ns == TIME_NEVER && session_state(oncall->session) == SESSION_WAITING)
        oncall->script_end_ns = oncall_now(oncall);
}

/* Returns whether to page without an alert. The script's last `run` ends with the page, which is
 * the only trigger in a world without alerts. */
static bool needs_fallback_page(const struct oncall *oncall, uint32_t alerts)
{
    return oncall->paged_ns == TIME_NEVER && oncall->script_end_ns != TIME_NEVER &&
           (alerts == 0 || oncall_now(oncall) > oncall->script_end_ns + FALLBACK_PAGE_DELAY_NS);
}

void alerts_poll(struct oncall *oncall)
{
    struct alert_view views[ALERTS_MAX];
    uint32_t count = monitor_alerts(oncall_world(oncall), views, ALERTS_MAX);
    detect_script_end(oncall);
    for (uint32_t i = 0; i < count; i++)
        check_alert_state(oncall, &views[i]);
    if (needs_fallback_page(oncall, count))
        send_page(oncall, oncall->incident->text[oncall->options.language].title);
    if (oncall->stage == ONCALL_RINGING &&
        oncall_now(oncall) >= oncall->last_page_ns + PAGE_REPEAT_NS) {
        oncall->last_page_ns = oncall_now(oncall);
        transcript_add(oncall, ONCALL_PAGED,
                       ONCALL_TR(oncall, "The page was not acknowledged, so it was sent again.",
                                 "온콜 알림을 확인하지 않아 다시 발송되었습니다."));
    }
    if (oncall->paged_ns != TIME_NEVER && oncall->recovered_ns == TIME_NEVER && count &&
        oncall_alerts_cleared(oncall))
        oncall->recovered_ns = oncall_now(oncall);
}
