/* Describes two variants as lines of text. */
#include "lab/app/compare/variant_text.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/model/variants.h"
#include "lab/app/numbers/figures.h"
#include "lab/app/model/guide.h"
#include "lab/session/snapshot/writes.h"

const struct look *twins_look_of(const struct model *model, unsigned side)
{
    return &model->twins.looks[twins_variant(model, side)];
}

/* The main number of a comparison is either the outcome of the writes or a metric. */
struct twins_number {
    bool writes;
    struct metric_name metric;
};

/* Returns the metric that the open question asks about, or else the first watched metric. */
static const char *named_metric(const struct model *model)
{
    const char *asked = model->guide ? model->guide->metric(model) : NULL;
    return asked ? asked : session_watched_name(model->session, 0);
}

/* Returns true for a Redis metric or a client's write counter, in which case the comparison
 * shows the writes. */
static bool is_write_metric(const struct look *look, const struct metric_name *name)
{
    const struct part *part = look_part_of(look, name->path);
    if (!part || part_keeps(part))
        return true;
    return part_is_user(part) && name->form == METRIC_NOW &&
           word_listed(name->name, "acked acked_lost lost unreachable sent");
}

static struct twins_number twins_number(const struct model *model)
{
    struct twins_number number = {0};
    const char *name = named_metric(model);
    const struct look *look = twins_look_of(model, 0);
    bool store = writes_of_all(look).any;
    metric_name_parse(&number.metric, name ? name : "");
    number.writes = store && (!name || is_write_metric(look, &number.metric));
    const struct part *user = store || name ? NULL : look_user(look);
    if (user) { /* Fall back to the latency that users see. */
        char latency[sizeof number.metric.path];
        snprintf(latency, sizeof latency, "%s.latency_p99", user->name);
        metric_name_parse(&number.metric, latency);
    }
    return number;
}

static enum writes_state twins_state(const struct model *model, unsigned side)
{
    struct writes own = writes_of_all(twins_look_of(model, side));
    struct writes other = writes_of_all(twins_look_of(model, 1 - side));
    bool alone = writes_state(&own) == WRITES_AT_RISK && writes_state(&other) != WRITES_AT_RISK;
    return alone ? WRITES_LOST : writes_state(&own);
}

static bool twins_number_words(const struct model *model, unsigned side, struct text *number,
                               struct text *label)
{
    const struct look *look = twins_look_of(model, side);
    struct twins_number which = twins_number(model);
    text_clear(number);
    text_clear(label);
    if (which.writes) {
        struct writes writes = writes_of_all(look);
        if (writes.hidden)
            return false;
        enum writes_state state = twins_state(model, side);
        figures_add_count(number, writes_number(&writes, state));
        text_add(label, model_say(model, writes_word(&writes, state)));
        return true;
    }
    const struct figure *figure = look_figure(look, which.metric.path);
    if (figure && figure->hidden)
        return false;
    const struct figure *other = look_figure(twins_look_of(model, !side), which.metric.path);
    if (figure && figure->known && other && other->known)
        figures_add_beside(number, model, &figure->value, &other->value);
    else
        figures_add(number, model, figure);
    const char *words = metric_words_in(model, look, which.metric.path);
    text_add_bytes(label, words, (size_t)metric_words_short(words));
    return true;
}

/* --- Differences between the variants --------------------------------------------------------- */

static void twins_change_add(struct text *to, const struct model *model)
{
    const struct twins *twins = &model->twins;
    bool a = twins->changes[0] > 0, b = twins->changes[1] > 0;
    if (!a && !b) {
        text_add(to,
                 tr(model->language, "A and B are still identical. `b: COMMAND` changes only B.",
                    "A와 B는 아직 같습니다. `b: 명령`을 입력하면 B만 바뀝니다."));
        return;
    }
    text_add(to, a ? tr(model->language, "Changes:", "변경 사항:")
                   : tr(model->language, "Changed in B:", "B의 변경 사항:"));
    for (unsigned side = 0; side < 2; side++) {
        if (!twins->changes[side])
            continue;
        text_add(to, !a ? " " : side ? "   B  " : "   A  ");
        text_add(to, twins->change[side]);
    }
}

static void twins_both_add(struct text *to, const struct twins_item *item)
{
    const char *a = item->words[0], *b = item->words[1];
    const char *unit_a = strchr(a, ' '), *unit_b = strchr(b, ' ');
    size_t length = strlen(a);
    if (figures_digits(a) < length && unit_a && unit_b && strcmp(unit_a, unit_b) == 0)
        length = (size_t)(unit_a - a);
    text_add_bytes(to, a, length);
    text_printf(to, " -> %s", b);
    if (item->who[0])
        text_printf(to, " (%s)", item->who);
}

/* If either side has lost writes, the label is "lost". */
static const struct words *count_word(const struct model *model)
{
    enum writes_state a = twins_state(model, 0), b = twins_state(model, 1);
    return writes_word_short(a > b ? a : b);
}

static bool number_item(const struct model *model, struct twins_item *item)
{
    struct twins_number which = twins_number(model);
    char label[160];
    for (unsigned side = 0; side < 2; side++) {
        struct text number = TEXT(item->words[side]), of = TEXT(label);
        if (!twins_number_words(model, side, &number, &of))
            return false;
    }
    snprintf(item->label, sizeof item->label, "%s",
             which.writes ? model_say(model, count_word(model)) : which.metric.path);
    item->apart = strcmp(item->words[0], item->words[1]) == 0 ? APART_SAME : APART_FAR;
    item->who[0] = 0;
    if (which.writes &&
        (twins_state(model, 0) == WRITES_LOST || twins_state(model, 1) == WRITES_LOST))
        twins_who_lost(model, item);
    return true;
}

static unsigned twins_items(const struct model *model, struct twins_item items[TWINS_ITEMS])
{
    unsigned count = number_item(model, &items[0]);
    struct twins_item costs[TWINS_ITEMS];
    const struct twins_number number = twins_number(model);
    bool shows_metric =
        !number.writes && number.metric.scope != OWNER_NONE && number.metric.form == METRIC_NOW;
    for (unsigned i = 0, found = twins_costs(model, costs); i < found; i++)
        if (strcmp(costs[i].metric, "latency_p50") != 0 &&
            !(shows_metric && strcmp(number.metric.name, costs[i].metric) == 0))
            items[count++] = costs[i];
    return count;
}

void twins_add(struct text *to, const struct model *model)
{
    struct twins_item items[TWINS_ITEMS];
    unsigned count = twins_items(model, items);
    for (unsigned side = 0; side < 2; side++) {
        char number[80], label[160];
        struct text words = TEXT(number), of = TEXT(label);
        bool is_shown = twins_number_words(model, side, &words, &of);
        text_printf(to, "%c  %s  %s %s\n", side ? 'B' : 'A',
                    session_variant(model->session, twins_variant(model, side))->name,
                    is_shown ? label
                             : tr(model->language, "shown after your guess", "예측 후 공개"),
                    is_shown ? number : "");
    }
    twins_change_add(to, model);
    text_add_char(to, '\n');
    for (unsigned i = 0; i < count; i++) {
        text_printf(to, "%s%s ", i ? "   " : "", items[i].label);
        twins_both_add(to, &items[i]);
    }
    text_add(to, count ? "\n" : "");
}
