/* Compares two variants on measurements that are aggregated over all clients and hosts. */
#include "lab/app/compare/variant_text.h"

#include <stdio.h>

#include "lab/app/numbers/figures.h"

#define TENTH (PERCENT_ONE / 10)

enum how { SUM_OF_USERS, GREATEST_OF_USERS, SHARE_OF_USERS, SUM_OF_MACHINES, COUNT_OF_MACHINES };

/* The measurements in display order, except that larger differences are listed first. */
static const struct price {
    enum how how;
    const char *metric;
    const char *label[LANGUAGES];
} prices[] = {{SUM_OF_USERS, "refused", {"refused", "거절"}},
              {SHARE_OF_USERS, "acked", {"success rate", "성공률"}},
              {SUM_OF_USERS, "timed_out", {"timed out", "타임아웃"}},
              {GREATEST_OF_USERS, "latency_p99", {"overall p99", "전체 p99"}},
              {GREATEST_OF_USERS, "latency_p50", {"overall p50", "전체 p50"}},
              {SUM_OF_MACHINES, "disk_written", {"disk writes", "디스크 쓰기"}},
              {SUM_OF_USERS, "bytes", {"network traffic", "네트워크 전송량"}},
              {COUNT_OF_MACHINES, "", {"hosts", "호스트"}}};

_Static_assert(sizeof prices / sizeof *prices + 1 == TWINS_ITEMS, "the number comes before them");

static bool counts(const struct part *part, enum how how)
{
    return how < SUM_OF_MACHINES ? part_is_user(part) : part->kind == KIND_MACHINE;
}

/* Reads one component's metric. Returns false if it is unknown or hidden. */
static bool of_part(const struct look *look, const struct part *part, const char *metric,
                    struct value *value)
{
    const struct figure *figure = look_figure_of(look, part, metric);
    bool known = figure && figure->known && !figure->hidden;
    *value = known ? figure->value : (struct value){0};
    return known;
}

/* Computes the success rate of all finished requests and messages. It is rounded down to 0.1%,
 * so 100% means that none failed. */
static bool share_answered(const struct look *look, struct value *value)
{
    static const char *const ends[] = {"acked", "deliveries", "refused", "timed_out", "missed"};
    int64_t well = 0, all = 0;
    for (uint32_t i = 0; i < look->part_count; i++)
        for (size_t k = 0; part_is_user(&look->parts[i]) && k < sizeof ends / sizeof *ends; k++) {
            int64_t number = look_number(look, &look->parts[i], ends[k]);
            if (metric_is_hidden(look, &look->parts[i], ends[k]))
                return false;
            well += k < 2 ? number : 0;
            all += number;
        }
    *value = (struct value){.unit = UNIT_PERCENT};
    if (all > 0)
        value->number = well * (int64_t)(100 * PERCENT_ONE / TENTH) / all * (int64_t)TENTH;
    return all > 0;
}

static bool of_side(const struct look *look, const struct price *price, struct value *value)
{
    bool known = false;
    *value = (struct value){.unit = UNIT_COUNT};
    if (price->how == SHARE_OF_USERS)
        return share_answered(look, value);
    for (uint32_t i = 0; i < look->part_count; i++) {
        const struct part *part = &look->parts[i];
        struct value own;
        if (!counts(part, price->how))
            continue;
        if (metric_is_hidden(look, part, price->metric))
            return false;
        if (price->how == COUNT_OF_MACHINES)
            own = (struct value){.unit = UNIT_COUNT, .number = 1};
        else if (!of_part(look, part, price->metric, &own))
            continue;
        known = true;
        value->unit = own.unit;
        if (price->how != GREATEST_OF_USERS)
            value->number += own.number;
        else if (own.number > value->number)
            value->number = own.number;
    }
    return known;
}

static int64_t apart(const struct model *model, const struct part *part, const char *metric)
{
    const struct look *other = twins_look_of(model, 1);
    int64_t a = look_number(twins_look_of(model, 0), part, metric);
    int64_t b = look_number(other, look_part(other, part->name), metric);
    return a < b ? b - a : a - b;
}

/* Lists the clients that account for the difference, such as "batch". The list is left empty if
 * all of them do. */
static void who_add(const struct model *model, const char *metric, struct text *to)
{
    const struct look *look = twins_look_of(model, 0);
    uint32_t differ = 0, users = 0;
    int64_t all = 0;
    for (uint32_t i = 0; i < look->part_count; i++)
        if (part_is_user(&look->parts[i]))
            all += apart(model, &look->parts[i], metric);
    for (uint32_t i = 0; i < look->part_count && all; i++) {
        const struct part *part = &look->parts[i];
        if (!part_is_user(part))
            continue;
        users++;
        if (apart(model, part, metric) < all / 10 + 1)
            continue;
        text_add(to, differ++ ? ", " : "");
        text_add(to, part->name);
    }
    if (differ == users)
        text_clear(to);
}

/* A difference of more than 25%, or from zero, is large. For the success rate, the failure rates
 * are compared. */
static enum twins_apart how_apart(const struct price *price, const struct value values[2])
{
    int64_t all = price->how == SHARE_OF_USERS ? (int64_t)(100 * PERCENT_ONE) : 0;
    int64_t a = all ? all - values[0].number : values[0].number;
    int64_t b = all ? all - values[1].number : values[1].number;
    int64_t least = a < b ? a : b, most = a < b ? b : a;
    return least == most ? APART_SAME : most > least + least / 4 ? APART_FAR : APART_NEAR;
}

static bool price_item(const struct model *model, const struct price *price,
                       struct twins_item *item)
{
    struct value values[2];
    struct text who = TEXT(item->who);
    for (unsigned side = 0; side < 2; side++)
        if (!of_side(twins_look_of(model, side), price, &values[side]))
            return false;
    /* Omit a measurement that is 0 in both variants. */
    if (values[0].number == 0 && values[1].number == 0)
        return false;
    for (unsigned side = 0; side < 2; side++) {
        struct text words = TEXT_CLEARED(item->words[side]);
        figures_add_beside(&words, model, &values[side], &values[!side]);
    }
    text_clear(&who);
    if (price->how == SUM_OF_USERS || price->how == GREATEST_OF_USERS)
        who_add(model, price->metric, &who);
    snprintf(item->label, sizeof item->label, "%s", price->label[model->language]);
    item->apart = how_apart(price, values);
    item->metric = price->metric;
    return true;
}

/* Disk writes are omitted while any component hides its metrics, because a disk with no writes
 * would reveal the answer about what is persisted. */
static bool is_left_out(const struct model *model, const struct price *price)
{
    const struct look *look = twins_look_of(model, 0);
    for (uint32_t i = 0; i < look->part_count && price->how == SUM_OF_MACHINES; i++)
        if (look->parts[i].hides)
            return true;
    return false;
}

unsigned twins_costs(const struct model *model, struct twins_item *items)
{
    static const enum twins_apart order[] = {APART_FAR, APART_NEAR, APART_SAME};
    struct twins_item all[TWINS_ITEMS];
    unsigned found = 0, count = 0;
    for (size_t i = 0; i < sizeof prices / sizeof *prices; i++)
        found += !is_left_out(model, &prices[i]) && price_item(model, &prices[i], &all[found]);
    for (size_t i = 0; i < sizeof order / sizeof *order; i++)
        for (unsigned k = 0; k < found; k++)
            if (all[k].apart == order[i])
                items[count++] = all[k];
    return count;
}

void twins_who_lost(const struct model *model, struct twins_item *item)
{
    struct text who = TEXT_CLEARED(item->who);
    who_add(model, "lost", &who);
}
