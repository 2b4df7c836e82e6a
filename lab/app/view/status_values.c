/* Chooses the style of each status bar value, and formats it in several lengths. */
#include "lab/app/view/status_bar.h"

#include <stdarg.h>
#include <stdio.h>

#include "lab/app/panel/panel.h"
#include "lab/app/view/picture.h"
#include "lab/tui/ui/diagram.h"

#define MAX_FORMS  6
#define FORM_BYTES 160

bool status_bar_counts_updates(const struct status_bar *bar)
{
    return bar->frame && bar->frame->looks[0]->crowd.is_location;
}

static int64_t status_bar_get_value(const struct status_bar *bar,
                                    const struct system_status *status, enum status_field field)
{
    return panel_read_status_value(status, field, bar->frame ? bar->frame->split : NULL);
}

/* --- Styles ----------------------------------------------------------------------------------- */

/* Clients that only keep their connections open send no requests that could succeed. */
static bool has_load(const struct system_status *status)
{
    return status->offered > 0 || status->sent > 0;
}

static enum style status_sample_style(const struct status_bar *bar,
                                      const struct system_status *status,
                                      const struct status_history *history, enum status_field field)
{
    int64_t value = status_bar_get_value(bar, status, field);
    uint64_t goal_ns = bar->latency_goal_ns ? bar->latency_goal_ns : STATUS_DEFAULT_GOAL_NS;
    bool down = status->response > STATUS_RESPONDING;
    if (status->hidden[field])
        return STYLE_STRONG;
    if (down && (field == STATUS_LATENCY || (field == STATUS_THROUGHPUT && has_load(status))))
        return STYLE_BAD;
    if (field == STATUS_LATENCY)
        return (uint64_t)value >= STATUS_SLOW_NS(goal_ns) ? STYLE_WARN : STYLE_STRONG;
    if (field == STATUS_THROUGHPUT)
        return status_is_underserving(status, history) && !status_bar_counts_updates(bar)
                   ? STYLE_WARN
                   : STYLE_STRONG;
    if (field != STATUS_CAPACITY)
        return value > 0 ? STYLE_BAD : STYLE_STRONG;
    enum style style = ui_utilization_style(value, 100);
    return style == STYLE_FLOW ? STYLE_STRONG : style;
}

/* Returns the busiest resource. A paused picture shows one instant, which an average would
 * contradict. The sandbox also lists the averages, so it uses the instantaneous value only if
 * requests are waiting for the resource. */
static struct status_peak peak_of(const struct status_bar *bar, const struct system_status *status)
{
    if (bar->paused && status->instant.component && (bar->one_row || status->instant_has_queue))
        return status->instant;
    return (struct status_peak){status->busiest, status->resource,
                                (uint8_t)status->values[STATUS_CAPACITY], status->owner,
                                status->peer_kind};
}

enum style status_style(const struct status_bar *bar, const struct system_status *status,
                        enum status_field field)
{
    const struct status_history *history = NULL;
    for (unsigned i = 0; i < bar->case_count; i++)
        history = bar->cases[i].status == status ? bar->cases[i].history : history;
    if (field != STATUS_CAPACITY || status->hidden[field])
        return status_sample_style(bar, status, history, field);
    enum style style = ui_utilization_style(peak_of(bar, status).percent, 100);
    return style == STYLE_FLOW ? STYLE_STRONG : style;
}

/* --- Text ------------------------------------------------------------------------------------- */

/* A value formatted in several lengths, the longest first. The text after the number is muted. */
struct value_forms {
    char texts[MAX_FORMS][FORM_BYTES];
    int count;
    int columns; /* The width available for the value. */
    enum style style;
};

__attribute__((format(printf, 2, 3))) static void add_form(struct value_forms *forms,
                                                           const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    if (forms->count < MAX_FORMS)
        vsnprintf(forms->texts[forms->count++], FORM_BYTES, format, arguments);
    va_end(arguments);
}

/* Adds the exact count, followed by abbreviated forms for when it does not fit. */
static void add_count(struct value_forms *forms, int64_t count, const char *unit,
                      enum language language)
{
    static const struct {
        int64_t size[LANGUAGES];
        struct words suffix;
    } steps[] = {{{1000, 10000}, {{"k", "만"}}}, {{1000000, 100000000}, {{"M", "억"}}}};
    add_form(forms, "%s%s", GROUPED((uint64_t)count), unit);
    for (size_t i = 0; i < sizeof steps / sizeof *steps && count >= steps[i].size[language]; i++)
        add_form(forms, "%lld%s%s", (long long)(count / steps[i].size[language]),
                 steps[i].suffix.in[language], unit);
}

static void format_total(struct value_forms *forms, const struct status_bar *bar,
                         const struct system_status *status, enum status_field field)
{
    static const char *const units[] = {[STATUS_WRITES] = "writes",
                                        [STATUS_MESSAGES] = "messages",
                                        [STATUS_DELIVERIES] = "deliveries"};
    enum language language = bar->language;
    int64_t count = status_bar_get_value(bar, status, field);
    enum status_unit wrong_unit = field == STATUS_LOST ? status_bar_wrong_unit(bar, status) : 0;
    for (int brief = 0; wrong_unit && brief <= 1; brief++)
        add_form(forms, "%s" UI_MUTED("%s"), GROUPED((uint64_t)count),
                 status_wrong_suffix(wrong_unit, count, brief, language));
    const char *unit = field == STATUS_FAILURES ? "requests"
                       : wrong_unit             ? ""
                       : bar->lost_unit         ? bar->lost_unit
                                                : units[status->lost_unit];
    /* The unit is shown only if it fits beside a five-digit count, so that it does not vanish as
     * the count grows. */
    if (!wrong_unit && !bar->one_row &&
        ui_width("00,000 ") + ui_width(tr(language, unit, "건")) <= forms->columns)
        add_form(forms, "%s" UI_MUTED("%s%s"), GROUPED((uint64_t)count), tr(language, " ", ""),
                 tr(language, word_counted(LANGUAGE_EN, unit, count), "건"));
    add_count(forms, count, "", language);
}

static void format_latency(struct value_forms *forms, const struct status_bar *bar,
                           const struct system_status *status)
{
    static const struct words states[] = {[STATUS_IDLE] = {{"no requests", "요청 없음"}},
                                          [STATUS_WAITING] = {{"waiting", "응답 대기"}},
                                          [STATUS_ONLY_ERRORS] = {{"only errors", "모두 에러"}},
                                          [STATUS_NO_RESPONSE] = {{"no response", "응답 없음"}}};
    enum language language = bar->language;
    char time[32];
    if (status->response != STATUS_RESPONDING) {
        add_form(forms, "%s", states[status->response].in[language]);
        forms->style = status->response <= STATUS_WAITING ? STYLE_MUTED : forms->style;
        return;
    }
    status_duration_add(&TEXT(time), status->values[STATUS_LATENCY], language);
    if (status_bar_counts_updates(bar)) {
        add_form(forms, "%s " UI_MUTED("%s"), time, tr(language, "if shown", "(표시된 것만)"));
    } else if (status->failing && !status->hidden[STATUS_FAILURES]) {
        /* While requests are failing, the p99 of the successful ones must not be mistaken for
         * that of all requests. */
        add_form(forms, "%s " UI_MUTED("%s"), time, tr(language, "of successes", "(성공 요청)"));
        add_form(forms, "%s " UI_MUTED("%s"), time, tr(language, "success", "(성공)"));
    }
    add_form(forms, "%s", time);
}

static void format_throughput(struct value_forms *forms, const struct status_bar *bar,
                              const struct system_status *status)
{
    enum language language = bar->language;
    int64_t successful = status->values[STATUS_THROUGHPUT];
    const struct grouped_digits rate = grouped_digits((uint64_t)successful),
                                offered = grouped_digits((uint64_t)status->offered);
    bool is_short = forms->style != STYLE_STRONG && status->offered > successful;
    if (is_short && status->retrying)
        add_form(forms, tr(language, "%s" UI_MUTED(" of %s new/s"), "%s/s" UI_MUTED(" (신규 %s)")),
                 rate.digits, offered.digits);
    if (is_short && language == LANGUAGE_EN) /* The Korean form below already names the load. */
        add_form(forms, "%s/s" UI_MUTED(" (%s %s)"), rate.digits, offered.digits,
                 status->lost_unit == STATUS_DELIVERIES ? "due" : "sent");
    if (is_short)
        add_form(forms, tr(language, "%s" UI_MUTED(" of %s/s"), "%s/s" UI_MUTED(" (유입 %s)")),
                 rate.digits, offered.digits);
    else if (status->retrying && successful > status->offered)
        add_form(forms, "%s/s " UI_MUTED("%s"), rate.digits,
                 UI_FIT(forms->columns - ui_width(rate.digits) - ui_width("/s "),
                        tr(language, "with retries", "(재시도 포함)"),
                        tr(language, "+ retries", "(재시도)")));
    /* Published messages are not necessarily consumed. */
    else if (status->lost_unit == STATUS_MESSAGES)
        add_form(forms, "%s/s " UI_MUTED("%s"), rate.digits, tr(language, "published", "발행"));
    add_count(forms, successful, "/s", language);
}

static const char *owner_name(const struct status_bar *bar, const struct system_status *status,
                              const struct status_peak *peak)
{
    const char *name = peak->owner.in[bar->language];
    for (unsigned i = 0; bar->shows_component_names && i < bar->frame->sides; i++)
        if (status == &bar->frame->looks[i]->status)
            return status_component_name(bar->frame->looks[i], peak->component);
    return bar->frame ? frame_context_display_name(bar->frame, name) : name;
}

/* Korean puts the name before the amount. `owner` may be empty. */
static void add_utilization(struct value_forms *forms, enum language language, const char *percent,
                            const char *owner, const char *resource)
{
    const char *gap = owner[0] ? " " : "";
    if (language == LANGUAGE_KO)
        add_form(forms, UI_MUTED("%s%s%s ") "%s", owner, gap, resource, percent);
    else
        add_form(forms, "%s" UI_MUTED(" %s%s%s"), percent, owner, gap, resource);
}

static void format_capacity(struct value_forms *forms, const struct status_bar *bar,
                            const struct system_status *status)
{
    const struct status_peak peak = peak_of(bar, status);
    char percent[16];
    if (peak.component == 0) {
        add_form(forms, "-");
        forms->style = STYLE_MUTED;
        return;
    }
    bool is_tiny = peak.percent == 0 && status->values[STATUS_THROUGHPUT] > 0;
    text_printf(&TEXT(percent), "%s%d%%", is_tiny ? "<" : "", is_tiny ? 1 : peak.percent);
    const char *owner = owner_name(bar, status, &peak);
    const char *brief = resource_abbreviation(peak.type, bar->language);
    if (peak.percent > 0) { /* When everything is idle, no component is the busiest. */
        add_utilization(forms, bar->language, percent, owner,
                        resource_label(peak.type, peak.peer_kind, bar->language));
        /* "connections" is clearer than its abbreviation, so the owner is dropped first. */
        if (peak.type == RESOURCE_CONNECTIONS && !bar->shows_component_names)
            add_utilization(forms, bar->language, percent, "",
                            resource_name(peak.type, bar->language));
        else
            add_utilization(forms, bar->language, percent, owner, brief);
    }
    /* Without its owner, the resource would seem to belong to the selected component. A lesson
     * has no selection, so it keeps the resource instead. */
    add_utilization(forms, bar->language, percent, "",
                    bar->shows_component_names && peak.percent > 0 ? owner : brief);
    add_form(forms, "%s", percent);
}

static void format_hidden(struct value_forms *forms, const struct status_bar *bar)
{
    bool asked_later = bar->frame && !bar->frame->unanswered;
    if (!bar->one_row)
        add_form(forms, UI_HIDDEN " " UI_MUTED("%s"),
                 asked_later ? tr(bar->language, "asked later", "이후 질문")
                             : tr(bar->language, "shown later", "나중에 공개"));
    add_form(forms, UI_HIDDEN);
}

static void format_status_value(struct value_forms *forms, const struct status_bar *bar,
                                const struct system_status *status, enum status_field field)
{
    bool is_rate = field == STATUS_THROUGHPUT ||
                   (field == STATUS_LATENCY && status->response == STATUS_RESPONDING);
    forms->style = status_style(bar, status, field);
    if (status->hidden[field]) {
        format_hidden(forms, bar);
    } else if (bar->measuring && is_rate) {
        add_form(forms, "%s", tr(bar->language, "measuring", "측정 중"));
        add_form(forms, "-");
        forms->style = STYLE_MUTED;
    } else if (field == STATUS_LATENCY) {
        format_latency(forms, bar, status);
    } else if (field == STATUS_THROUGHPUT) {
        format_throughput(forms, bar, status);
    } else if (field == STATUS_CAPACITY) {
        format_capacity(forms, bar, status);
    } else {
        format_total(forms, bar, status, field);
    }
}

int status_value_draw(struct canvas *canvas, int row, int column, int columns,
                      const struct status_bar *bar, const struct system_status *status,
                      enum status_field field)
{
    struct value_forms forms = {.columns = columns};
    int form = 0;
    format_status_value(&forms, bar, status, field);
    while (form + 1 < forms.count && ui_width(forms.texts[form]) > columns)
        form++;
    enum style style = forms.style == STYLE_STRONG  ? STYLE_TEXT
                       : forms.style == STYLE_MUTED ? STYLE_MUTED
                                                    : forms.style | STYLE_BOLD;
    return ui_text(canvas, row, column, column + columns, style, forms.texts[form]);
}
