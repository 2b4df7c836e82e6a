/* Describes two variants as lines of text. */
#include "lab/app/compare/variant_text.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/model/variants.h"
#include "lab/app/numbers/figures.h"
#include "lab/app/model/guide.h"
#include "lab/session/snapshot/writes.h"

const struct look *comparison_snapshot(const struct model *model, unsigned side)
{
    return &model->twins.looks[twins_variant(model, side)];
}

/* The main number of a comparison is either the outcome of the writes or a metric. */
struct primary_metric {
    bool is_write_outcome;
    struct metric_name metric;
};

/* Returns the metric that the open question asks about, or else the first watched metric. */
static const char *named_metric(const struct model *model)
{
    const char *question_metric = model->guide ? model->guide->metric(model) : NULL;
    return question_metric ? question_metric : session_watched_name(model->session, 0);
}

/* Returns true for a Redis metric or a client's write counter, in which case the comparison
 * shows the writes. */
static bool is_write_metric(const struct look *snapshot, const struct metric_name *name)
{
    const struct part *component = look_part_of(snapshot, name->path);
    if (!component || part_keeps(component))
        return true;
    return part_is_user(component) && name->form == METRIC_NOW &&
           word_listed(name->name, "acked acked_lost lost unreachable sent");
}

static struct primary_metric primary_metric(const struct model *model)
{
    struct primary_metric number = {0};
    const char *name = named_metric(model);
    const struct look *snapshot = comparison_snapshot(model, 0);
    bool has_redis = writes_of_all(snapshot).any;
    metric_name_parse(&number.metric, name ? name : "");
    number.is_write_outcome = has_redis && (!name || is_write_metric(snapshot, &number.metric));
    const struct part *user = has_redis || name ? NULL : look_user(snapshot);
    if (user) { /* Fall back to the latency that users see. */
        char latency[sizeof number.metric.path];
        snprintf(latency, sizeof latency, "%s.latency_p99", user->name);
        metric_name_parse(&number.metric, latency);
    }
    return number;
}

static enum writes_state side_writes_state(const struct model *model, unsigned side)
{
    struct writes own = writes_of_all(comparison_snapshot(model, side));
    struct writes other = writes_of_all(comparison_snapshot(model, 1 - side));
    bool is_only_side_at_risk =
        writes_state(&own) == WRITES_AT_RISK && writes_state(&other) != WRITES_AT_RISK;
    return is_only_side_at_risk ? WRITES_LOST : writes_state(&own);
}

static bool format_primary_metric(const struct model *model, unsigned side, struct text *number,
                                  struct text *label)
{
    const struct look *snapshot = comparison_snapshot(model, side);
    struct primary_metric primary = primary_metric(model);
    text_clear(number);
    text_clear(label);
    if (primary.is_write_outcome) {
        struct writes writes = writes_of_all(snapshot);
        if (writes.hidden)
            return false;
        enum writes_state state = side_writes_state(model, side);
        figures_add_count(number, writes_number(&writes, state));
        text_add(label, model_say(model, writes_word(&writes, state)));
        return true;
    }
    const struct figure *figure = look_figure(snapshot, primary.metric.path);
    if (figure && figure->hidden)
        return false;
    const struct figure *other =
        look_figure(comparison_snapshot(model, !side), primary.metric.path);
    if (figure && figure->known && other && other->known)
        figures_add_beside(number, model, &figure->value, &other->value);
    else
        figures_add(number, model, figure);
    const char *metric_label = metric_words_in(model, snapshot, primary.metric.path);
    text_add_bytes(label, metric_label, (size_t)metric_words_short(metric_label));
    return true;
}

/* --- Differences between the variants --------------------------------------------------------- */

static void append_changes(struct text *to, const struct model *model)
{
    const struct twins *comparison = &model->twins;
    bool a_changed = comparison->changes[0] > 0, b_changed = comparison->changes[1] > 0;
    if (!a_changed && !b_changed) {
        text_add(to,
                 tr(model->language, "A and B are still identical. `b: COMMAND` changes only B.",
                    "A와 B는 아직 같습니다. `b: 명령`을 입력하면 B만 바뀝니다."));
        return;
    }
    text_add(to, a_changed ? tr(model->language, "Changes:", "변경 사항:")
                           : tr(model->language, "Changed in B:", "B의 변경 사항:"));
    for (unsigned side = 0; side < 2; side++) {
        if (!comparison->changes[side])
            continue;
        text_add(to, !a_changed ? " " : side ? "   B  " : "   A  ");
        text_add(to, comparison->change[side]);
    }
}

static void append_value_pair(struct text *to, const struct comparison_item *item)
{
    const char *a = item->values[0], *b = item->values[1];
    const char *unit_a = strchr(a, ' '), *unit_b = strchr(b, ' ');
    size_t length = strlen(a);
    if (figures_digits(a) < length && unit_a && unit_b && strcmp(unit_a, unit_b) == 0)
        length = (size_t)(unit_a - a);
    text_add_bytes(to, a, length);
    text_printf(to, " -> %s", b);
    if (item->clients[0])
        text_printf(to, " (%s)", item->clients);
}

/* If either side has lost writes, the label is "lost". */
static const struct words *write_count_label(const struct model *model)
{
    enum writes_state a = side_writes_state(model, 0), b = side_writes_state(model, 1);
    return writes_word_short(a > b ? a : b);
}

static bool make_primary_item(const struct model *model, struct comparison_item *item)
{
    struct primary_metric primary = primary_metric(model);
    char label[160];
    for (unsigned side = 0; side < 2; side++) {
        struct text number = TEXT(item->values[side]), label_text = TEXT(label);
        if (!format_primary_metric(model, side, &number, &label_text))
            return false;
    }
    snprintf(item->label, sizeof item->label, "%s",
             primary.is_write_outcome ? model_say(model, write_count_label(model))
                                      : primary.metric.path);
    item->difference =
        strcmp(item->values[0], item->values[1]) == 0 ? DIFFERENCE_NONE : DIFFERENCE_LARGE;
    item->clients[0] = 0;
    if (primary.is_write_outcome &&
        (side_writes_state(model, 0) == WRITES_LOST || side_writes_state(model, 1) == WRITES_LOST))
        comparison_set_loss_clients(model, item);
    return true;
}

static unsigned list_comparison_items(const struct model *model,
                                      struct comparison_item items[COMPARISON_ITEMS_MAX])
{
    unsigned count = make_primary_item(model, &items[0]);
    struct comparison_item costs[COMPARISON_ITEMS_MAX];
    const struct primary_metric number = primary_metric(model);
    bool shows_metric = !number.is_write_outcome && number.metric.scope != OWNER_NONE &&
                        number.metric.form == METRIC_NOW;
    for (unsigned i = 0, found = comparison_list_costs(model, costs); i < found; i++)
        if (strcmp(costs[i].metric, "latency_p50") != 0 &&
            !(shows_metric && strcmp(number.metric.name, costs[i].metric) == 0))
            items[count++] = costs[i];
    return count;
}

void twins_add(struct text *to, const struct model *model)
{
    struct comparison_item items[COMPARISON_ITEMS_MAX];
    unsigned count = list_comparison_items(model, items);
    for (unsigned side = 0; side < 2; side++) {
        char number[80], label[160];
        struct text number_text = TEXT(number), label_text = TEXT(label);
        bool is_shown = format_primary_metric(model, side, &number_text, &label_text);
        text_printf(to, "%c  %s  %s %s\n", side ? 'B' : 'A',
                    session_variant(model->session, twins_variant(model, side))->name,
                    is_shown ? label
                             : tr(model->language, "shown after your guess", "예측 후 공개"),
                    is_shown ? number : "");
    }
    append_changes(to, model);
    text_add_char(to, '\n');
    for (unsigned i = 0; i < count; i++) {
        text_printf(to, "%s%s ", i ? "   " : "", items[i].label);
        append_value_pair(to, &items[i]);
    }
    text_add(to, count ? "\n" : "");
}
