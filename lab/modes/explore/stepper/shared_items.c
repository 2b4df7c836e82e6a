/* Finds the rows, keys and locks that the two routes name, and reads them. See listing.h. */
#include <string.h>

#include "lab/app/numbers/figures.h"
#include "lab/modes/explore/stepper/listing.h"
#include "lab/session/snapshot/route_command.h"
#include "sim/redis/store.h"
#include "sim/sql/table.h"

#define TOKEN_REQUEST_SHIFT 32 /* A Redis lock's token has its request's id in the high bits. */

struct item_list {
    struct shared_item *items;
    int count;
    const struct experiment *experiment;
    const struct race_run *run;
    enum language language;
};

/* Returns the buffer for the item's value. If the item is already listed or the list is full,
 * the buffer discards its input. */
static struct text add_shared_item(struct item_list *list, const char *name)
{
    static char discard[1];
    for (int i = 0; i < list->count; i++)
        if (strcmp(list->items[i].name, name) == 0)
            return TEXT(discard);
    if (list->count == SHARED_ITEMS_MAX)
        return TEXT(discard);
    struct shared_item *item = &list->items[list->count++];
    *item = (struct shared_item){0};
    text_add(&TEXT(item->name), name);
    return TEXT(item->value);
}

/* Most keys are known only once their line has run. Until then they are 1, as `key` is. */
static int64_t find_key_used_by_line(const struct race_run *run, int side, unsigned line)
{
    const struct route_term *term = &listing_get_route_definition(run, side)->lines[line].step.key;
    int64_t key = term->type == TERM_NUMBER ? term->number : 1;
    if (term->type == TERM_USER && race_get_user(run->race, side))
        key = race_get_user(run->race, side);
    for (int i = 0; i < run->move_count; i++)
        if (run->steps[i].side == side && run->steps[i].line == line && run->steps[i].has_key)
            key = run->steps[i].key;
    return key;
}

static bool is_table_updated(const struct race_run *run, uint32_t table)
{
    for (int side = 0; side < RACE_SIDES; side++) {
        const struct route_definition *code = listing_get_route_definition(run, side);
        for (unsigned i = 0; i < code->line_count; i++)
            if (code->lines[i].step.type == STEP_UPDATE && code->lines[i].step.target == table)
                return true;
    }
    return false;
}

static bool uses_redis_keys(const struct race_run *run)
{
    for (int side = 0; side < RACE_SIDES; side++) {
        const struct route_definition *code = listing_get_route_definition(run, side);
        for (unsigned i = 0; i < code->line_count; i++)
            if (step_class_of(code->lines[i].step.type) == STEP_CLASS_REDIS)
                return true;
    }
    return false;
}

/* What matters about a table is a row's value if a request updates it, and else its size. */
static void add_sql_table_item(struct item_list *list, const struct route_step *step, int64_t key)
{
    struct world *world = race_get_world(list->run);
    const char *table = name_text(world, step->name);
    const char *column = listing_get_column_name(list->experiment, table);
    char name[2 * NAME_BYTES] = "";
    struct value rows;
    if (!is_table_updated(list->run, step->target)) {
        struct text value = add_shared_item(list, table);
        text_printf(&TEXT(name), "%s.rows", table);
        if (session_figure(list->run->session, name, &rows))
            text_printf(&value, tr(list->language, rows.number == 1 ? "%s row" : "%s rows", "%s행"),
                        GROUPED((uint64_t)rows.number));
    } else if (step->key.type != TERM_ABSENT && !step->key.is_list && !step->limit) {
        /* Next to a Redis key, a row's name also says that it is stored in the database. */
        const char *prefix = uses_redis_keys(list->run) ? "DB " : "";
        if (route_command_table_has_one_row(world, step->target) && key == 1)
            text_printf(&TEXT(name), "%s%s", prefix, strcmp(column, "value") == 0 ? table : column);
        else
            text_printf(&TEXT(name), "%s%s #%" PRId64, prefix, table, key);
        struct text value = add_shared_item(list, name);
        const struct table_row row = table_row(world, step->target, key);
        if (row.count)
            text_add_i64(&value, row.value);
        else
            text_add(&value, tr(list->language, "no row", "행 없음"));
    }
}

/* An in-process lock has no readable state, so its holders are derived from the finished steps. */
static void append_local_lock_holders(struct text *to, const struct race_run *run, name_id lock)
{
    for (int side = 0; side < RACE_SIDES; side++) {
        bool holds = false;
        for (int i = 0; run->sides[side].state != SIDE_ENDED && i < run->move_count; i++) {
            const struct order_step *step = &run->steps[i];
            const struct route_step *source =
                &listing_get_route_definition(run, side)->lines[step->line].step;
            if (step->side == side && step->status == ORDER_STEP_DONE && source->name == lock &&
                step_class_of(source->type) == STEP_CLASS_LOCK)
                holds = source->type == STEP_LOCK;
        }
        if (holds)
            text_printf(to, "%s%c", to->used ? ", " : "", 'A' + side);
    }
}

static void add_key_or_lock_item(struct item_list *list, const struct route_step *step, int64_t key)
{
    struct world *world = race_get_world(list->run);
    bool is_lock = step->type == STEP_LOCK;
    char item[2 * NAME_BYTES] = "", name[2 * NAME_BYTES] = "";
    int64_t number = 0;
    text_printf(&TEXT(item), step->key.type == TERM_ABSENT ? "%s" : "%s:%" PRId64,
                name_text(world, step->name), key);
    text_printf(&TEXT(name), is_lock ? tr(list->language, "%s lock", "%s 락") : "Redis %s", item);
    struct text value = add_shared_item(list, name);
    bool is_in_redis = step->targets != NAME_NONE && !(step->flags & STEP_IN_DATABASE);
    bool exists = is_in_redis && store_peek_number(world, step->target, item, &number);
    if (!is_in_redis)
        append_local_lock_holders(&value, list->run, step->name);
    else if (exists && !is_lock)
        text_add_i64(&value, number);
    for (int side = 0; exists && is_lock && !value.used && side < RACE_SIDES; side++)
        if ((uint64_t)number >> TOKEN_REQUEST_SHIFT == list->run->sides[side].run.origin.request)
            text_add_char(&value, (char)('A' + side));
    if (!value.used)
        text_add(&value, is_lock ? tr(list->language, "free", "없음") : "null");
}

static void add_metric_value_items(struct item_list *list, const struct experiment_plan *plan)
{
    const struct experiment *experiment = list->experiment;
    for (int i = 0; i < experiment->measure_count; i++) {
        const struct experiment_measure *measure = &experiment->measures[i];
        struct value figure;
        if (!plan_meets_filter(experiment, plan, EXPERIMENT_NONE, &measure->when))
            continue;
        struct text value = add_shared_item(list, measure->label.in[list->language]);
        if (session_figure(list->run->session, experiment->probes[measure->probe].metric, &figure))
            figures_add_result(&value, &figure, list->language);
    }
}

int listing_collect_shared_items(struct shared_item items[SHARED_ITEMS_MAX],
                                 const struct experiment *experiment,
                                 const struct experiment_plan *plan, const struct race_run *run,
                                 enum language language)
{
    struct item_list list = {items, 0, experiment, run, language};
    add_metric_value_items(&list, plan);
    for (int side = 0; side < RACE_SIDES; side++) {
        const struct route_definition *code = listing_get_route_definition(run, side);
        for (unsigned i = 0; i < code->line_count; i++) {
            const struct route_step *step = &code->lines[i].step;
            if (step_is_sql(step))
                add_sql_table_item(&list, step, find_key_used_by_line(run, side, i));
            else if (step->type == STEP_LOCK || step_class_of(step->type) == STEP_CLASS_REDIS)
                add_key_or_lock_item(&list, step, find_key_used_by_line(run, side, i));
        }
    }
    return list.count;
}
