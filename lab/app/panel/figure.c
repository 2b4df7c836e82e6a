/* Formats the figure of a chart, for its card and for plain output. */
#include "lab/app/numbers/figures.h"
#include "lab/app/panel/series.h"

void panel_append_amount(struct text *to, const struct panel_chart *chart, int64_t number,
                         enum language language)
{
    struct value value = {.unit = chart->unit, .number = number};
    if (chart->unit == UNIT_PER_SECOND)
        value.unit = UNIT_COUNT;
    figures_add_metric(to, chart->metric_flags, value, language);
}

/* Returns NULL if the sample has a value. */
static const char *describe_absent_value(const struct panel_sample *sample, int64_t value,
                                         enum language language)
{
    if (sample->is_hidden)
        return UI_HIDDEN;
    if (value == UI_NO_VALUE)
        return UI_MUTED("-");
    if (value != UI_NO_RESPONSE)
        return NULL;
    if (sample->response == STATUS_ONLY_ERRORS)
        return tr(language, UI_BAD_BOLD("only errors"), UI_BAD_BOLD("모두 에러"));
    return tr(language, UI_BAD_BOLD("no response"), UI_BAD_BOLD("응답 없음"));
}

static void append_styled_amount(struct text *to, const struct panel_chart *chart,
                                 struct panel_point point, const char *suffix,
                                 enum language language)
{
    char amount[64] = "";
    unsigned style = point.style | STYLE_BOLD;
    if (point.style == STYLE_FLOW)
        style = STYLE_STRONG;

    panel_append_amount(&TEXT(amount), chart, point.value, language);
    text_printf(to, UI_STYLED("%s%s"), UI_LETTER(style), amount, suffix);
}

void panel_append_figure(struct text *to, const struct panel_chart *chart,
                         const struct panel_run *run, int columns, enum language language)
{
    const struct panel_sample present = run->read(run, chart, run->count - 1);
    const struct panel_point point =
        panel_make_point(chart, &present, panel_find_baseline(chart, run));
    const char *absent = describe_absent_value(&present, point.value, language);
    if (point.value == UI_NO_RESPONSE && ui_width(absent) > columns)
        absent = tr(language, UI_BAD_BOLD("down"), UI_BAD_BOLD("중단"));
    if (chart->shape == PANEL_SPIKES && point.value == 0)
        absent = tr(language, UI_STRONG("none"), UI_STRONG("없음"));
    if (absent) {
        text_add(to, absent);
        return;
    }

    const char *form = tr(language, "{0} now", "현재 {0}"), *suffix = "", *noun = "in total";
    if (chart->shape == PANEL_SPIKES) {
        form = tr(language, "{0} {1}", "누적 {0}");
        suffix = tr(language, "", "건");
    } else if (chart->unit == UNIT_PER_SECOND) {
        suffix = "/s";
    }
    if (chart->noun && point.value != 1)
        noun = chart->noun;

    char amount[80] = "", phrase[PANEL_LABEL_BYTES] = "";
    append_styled_amount(&TEXT(amount), chart, point, suffix, language);
    TEXT_TEMPLATE(&TEXT(phrase), form, amount, noun);
    if (ui_width(phrase) <= columns)
        text_add(to, phrase);
    else
        text_add(to, amount);
}

void panel_append_worst_value(struct text *to, const struct panel *panel,
                              const struct panel_chart *chart)
{
    const bool is_lowest = chart->sense == SENSE_BENEFIT;
    const struct panel_point *worst = NULL;
    struct panel_series series;

    /* The bars of a total are its increases, whose peak would be read as the total. */
    if (chart->shape == PANEL_SPIKES) {
        panel_append_figure(to, chart, panel->runs, 0, panel->language);
        return;
    }

    panel_build_series(&series, panel, chart, panel->runs, PANEL_MAX_COLUMNS);
    for (const struct panel_point *point = series.points; point < series.points + series.count;
         point++)
        if (point->value != UI_NO_VALUE && point->value != UI_NO_RESPONSE &&
            (!worst || (point->value < worst->value) == is_lowest))
            worst = point;
    if (!worst)
        return;

    static const struct words prefixes[] = {{{"peak ", "최대 "}}, {{"low ", "최저 "}}};
    const bool is_rate = chart->unit == UNIT_PER_SECOND;
    text_add(to, prefixes[is_lowest].in[panel->language]);
    append_styled_amount(to, chart, *worst, is_rate ? "/s" : "", panel->language);
}

void panel_describe_chart(struct text *to, const struct panel_chart *chart,
                          const struct panel_run *run, enum language language)
{
    const struct panel_sample present = run->read(run, chart, run->count - 1);
    const int64_t baseline = panel_find_baseline(chart, run);
    const struct panel_point point = panel_make_point(chart, &present, baseline);
    const char *absent = describe_absent_value(&present, point.value, language);
    if (absent) {
        text_add(to, absent);
        return;
    }

    const char *form = "{0}";
    int64_t reference = point.limit;
    if (chart->shape == PANEL_SPIKES) {
        form = tr(language, "{0} in total", "누적 {0}건");
    } else if (chart->shape == PANEL_LATENCY) {
        form = tr(language, "{0} now", "현재 {0}");
        reference = baseline;
        if (baseline && point.value / PANEL_SLOW_FACTOR > baseline)
            form = tr(language, "{0}, was {1}", "{0} (이전 {1})");
    } else if (chart->has_threshold) {
        form = tr(language, "{0}, threshold {1}", "{0} (임계치 {1})");
    } else if (chart->unit == UNIT_PER_SECOND) {
        form = tr(language, "{0} a second", "초당 {0}건");
        if (point.limit && point.value <= point.limit) /* A draining backlog exceeds the load. */
            form = tr(language, "{0} of {1} a second", "초당 {1}건 중 {0}건");
    } else if (point.limit && chart->unit != UNIT_PERCENT) {
        form = tr(language, "{0} of {1}", "{0} / {1}");
    }

    char amount[80] = "", other[64] = "";
    append_styled_amount(&TEXT(amount), chart, point, "", language);
    panel_append_amount(&TEXT(other), chart, reference, language);
    TEXT_TEMPLATE(to, form, amount, other);
}
