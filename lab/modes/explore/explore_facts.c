/* Writes a race's tables, steps and data as JSON. See explore_facts.h. */
#include "lab/modes/explore/explore_facts.h"

#include <inttypes.h>
#include <string.h>

#include "lab/modes/explore/stepper/listing.h"
#include "sim/engine/minmax.h"
#include "sim/redis/store.h"
#include "sim/route/syntax.h"
#include "sim/sql/table.h"

#define LISTED_ROWS_MAX 100 /* Of a table's initial rows, and again of its inserted ones. */
#define NAMED_ITEMS_MAX (RACE_SIDES * 2 * ROUTE_LINES_MAX)
#define ITEM_NAME_BYTES (2 * NAME_BYTES)

void explore_write_integer(struct json *json, const char *name, int64_t number)
{
    json_value(json, name, &(struct value){.unit = UNIT_COUNT, .number = number});
}

/* Lists each table that the routes name once, and returns their number. */
static int list_named_tables(const struct race_run *run, uint32_t tables[NAMED_ITEMS_MAX])
{
    int count = 0;
    for (int side = 0; side < RACE_SIDES; side++) {
        const struct route_definition *code = listing_get_route_definition(run, side);
        for (unsigned i = 0; i < 2 * code->line_count; i++) {
            const struct route_step *step = definition_step(code, i);
            int at = 0;
            if (!step_is_sql(step))
                continue;
            tables[count] = route_step_target(race_get_world(run), step);
            while (tables[at] != tables[count])
                at++;
            count += at == count && tables[count];
        }
    }
    return count;
}

/* --- The setup -------------------------------------------------------------------------------- */

static void write_table_declaration(struct json *json, const struct world *world, uint32_t table)
{
    static const char *const levels[] = {[ROUTE_READ_COMMITTED] = "read-committed",
                                         [ROUTE_REPEATABLE_READ] = "repeatable-read",
                                         [ROUTE_SERIALIZABLE] = "serializable",
                                         [ROUTE_READ_UNCOMMITTED] = "read-uncommitted"};
    uint32_t database = table_database(world, table);
    json_open(json, component_at(world, table)->name, '{');
    if (database) {
        json_string(json, "database", catalog[component_at(world, database)->kind]->name);
        json_string(json, "isolation",
                    levels[parameter_by_name(world, database, "transaction_isolation")]);
    }
    json_bool(json, "unique", !parameter_is_set_to(world, table, "unique", "no"));
    if (parameter_is_set_to(world, table, "unique", "secondary"))
        json_bool(json, "secondary", true);
    json_bool(json, "index", parameter_is_set_to(world, table, "index", "yes"));
    json_string(json, "references", parameter_text_by_name(world, table, "references"));
    json_close(json, '}');
}

/* A variable is an object, because its name could be a keyword such as `now`. */
static void write_operand_json(struct json *json, const struct world *world,
                               const struct route_definition *code, const struct route_term *term)
{
    if (term->type == TERM_NUMBER) {
        explore_write_integer(json, NULL, term->number);
    } else if (term->type == TERM_VARIABLE) {
        json_open(json, NULL, '{');
        json_string(json, "variable", name_text(world, code->variables[term->number]));
        json_close(json, '}');
    } else {
        json_string(json, NULL, term->type == TERM_RANDOM ? "random" : route_terms[term->type]);
    }
}

static void write_route_expression_json(struct json *json, const char *name,
                                        const struct world *world,
                                        const struct route_definition *code,
                                        const struct route_expression *expression)
{
    if (expression->left.type == TERM_ABSENT)
        return;
    json_open(json, name, '[');
    write_operand_json(json, world, code, &expression->left);
    if (expression->op != OPERATOR_NONE) {
        json_string(json, NULL, route_operators[expression->op]);
        write_operand_json(json, world, code, &expression->right);
    }
    json_close(json, ']');
}

static void write_step_flags(struct json *json, const struct route_step *step)
{
    static const struct {
        enum step_flag flag;
        const char *name;
    } flags[] = {{STEP_REQUIRES_NEW, "requires-new"}, {STEP_READ_ONLY, "read-only"},
                 {STEP_COUNT_ROWS, "count"},          {STEP_FOR_UPDATE, "for-update"},
                 {STEP_FOR_SHARE, "for-share"},       {STEP_NO_KEY, "no-key"},
                 {STEP_SKIP_LOCKED, "skip-locked"},   {STEP_IN_DATABASE, "in-database"},
                 {STEP_REFRESH, "refresh"},           {STEP_NX, "nx"}};
    json_open(json, "flags", '[');
    for (size_t i = 0; i < sizeof flags / sizeof *flags; i++)
        if (step->flags & flags[i].flag)
            json_string(json, NULL, flags[i].name);
    if (step->limit || step->key.is_list)
        json_string(json, NULL, "list");
    json_close(json, ']');
}

static void write_route_step(struct json *json, const char *name, const struct world *world,
                             const struct route_definition *code, const struct route_step *step)
{
    static const char *const classes[] = {[STEP_CLASS_LOCAL] = "local", [STEP_CLASS_SQL] = "sql",
                                          [STEP_CLASS_REDIS] = "redis", [STEP_CLASS_LOCK] = "lock",
                                          [STEP_CLASS_QUEUE] = "queue", [STEP_CLASS_HTTP] = "http"};
    json_open(json, name, '{');
    json_string(json, "class", classes[step_class_of(step->type)]);
    json_string(json, "verb",
                step->type == STEP_ASSIGN ? "assign" : step_syntax[step->type].keyword);
    if (step->name != NAME_NONE)
        json_string(json, "name", name_text(world, step->name));
    if (step->targets != NAME_NONE)
        json_string(json, "target", name_text(world, step->targets));
    write_route_expression_json(json, "value", world, code, &step->value);
    write_route_expression_json(json, "where", world, code, &step->where);
    write_step_flags(json, step);
    json_open(json, "options", '{');
    for (int i = 0; i < STEP_OPTIONS; i++)
        if (step_has_option(step, (enum step_option)i))
            json_u64(json, step_options[i].name, step->options[i]);
    json_close(json, '}');
    json_close(json, '}');
}

void explore_write_tables_and_code(struct json *json, const struct race_run *run)
{
    const struct world *world = race_get_world(run);
    uint32_t tables[NAMED_ITEMS_MAX];
    json_open(json, "tables", '{');
    for (int i = 0, count = list_named_tables(run, tables); i < count; i++)
        write_table_declaration(json, world, tables[i]);
    json_close(json, '}');
    json_open(json, "code", '{');
    for (int side = 0; side < RACE_SIDES; side++) {
        const struct route_definition *code = listing_get_route_definition(run, side);
        json_open(json, side ? "B" : "A", '[');
        for (const struct route_line *line = code->lines; line < code->lines + code->line_count;
             line++) {
            json_open(json, NULL, '{');
            if (line->variable)
                json_string(json, "variable",
                            name_text(world, code->variables[line->variable - 1]));
            write_route_step(json, "step", world, code, &line->step);
            if (line->handler.type != STEP_ABSENT)
                write_route_step(json, "handler", world, code, &line->handler);
            json_close(json, '}');
        }
        json_close(json, ']');
    }
    json_close(json, '}');
}

/* --- The data --------------------------------------------------------------------------------- */

static void write_table_rows(struct json *json, const struct world *world, uint32_t table)
{
    int64_t keys[2 * LISTED_ROWS_MAX];
    int count = (int)min_u64(parameter_by_name(world, table, "rows"), LISTED_ROWS_MAX);
    for (int i = 0; i < count; i++)
        keys[i] = i + 1;
    for (struct table_insert insert = table_recent_inserts(world, table, LISTED_ROWS_MAX);
         count < 2 * LISTED_ROWS_MAX && table_next_insert(world, table, &insert);) {
        int at = 0;
        keys[count] = insert.key;
        while (keys[at] != insert.key)
            at++;
        count += at == count;
    }
    json_open(json, component_at(world, table)->name, '[');
    for (int i = 0; i < count; i++) {
        const uint32_t rows = table_row(world, table, keys[i]).count;
        for (uint32_t index = 0; index < rows && index < LISTED_ROWS_MAX; index++) {
            json_open(json, NULL, '[');
            explore_write_integer(json, NULL, keys[i]);
            explore_write_integer(json, NULL, table_row_value(world, table, keys[i], index));
            json_close(json, ']');
        }
    }
    json_close(json, ']');
}

/* A key that is not a constant gets the value that its line used last, or else 1, as `key` does. */
static void write_redis_keys(struct json *json, const struct race_run *run)
{
    struct world *world = race_get_world(run);
    char names[NAMED_ITEMS_MAX][ITEM_NAME_BYTES];
    int count = 0;
    for (int side = 0; side < RACE_SIDES; side++) {
        const struct route_definition *code = listing_get_route_definition(run, side);
        for (unsigned i = 0; i < code->line_count; i++) {
            const struct route_step *step = &code->lines[i].step;
            int64_t number, key = step->key.type == TERM_NUMBER ? step->key.number : 1;
            int at = 0;
            if (step_class_of(step->type) != STEP_CLASS_REDIS &&
                (step->type != STEP_LOCK || step->targets == NAME_NONE ||
                 (step->flags & STEP_IN_DATABASE)))
                continue;
            for (const struct order_step *move = run->steps; move < run->steps + run->move_count;
                 move++)
                key = move->side == side && move->line == i && move->has_key ? move->key : key;
            text_printf(&TEXT_CLEARED(names[count]),
                        step->key.type == TERM_ABSENT ? "%s" : "%s:%" PRId64,
                        name_text(world, step->name), key);
            while (strcmp(names[at], names[count]) != 0)
                at++;
            if (at == count && store_peek_number(world, step->target, names[count++], &number))
                explore_write_integer(json, names[at], number);
        }
    }
}

void explore_write_data(struct json *json, const char *name, const struct race_run *run)
{
    uint32_t tables[NAMED_ITEMS_MAX];
    json_open(json, name, '{');
    json_open(json, "rows", '{');
    for (int i = 0, count = list_named_tables(run, tables); i < count; i++)
        write_table_rows(json, race_get_world(run), tables[i]);
    json_close(json, '}');
    json_open(json, "keys", '{');
    write_redis_keys(json, run);
    json_close(json, '}');
    json_close(json, '}');
}
