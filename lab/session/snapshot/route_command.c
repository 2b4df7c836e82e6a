/* Prints a route's steps as the commands that they send. See route_command.h. */
#include "lab/session/snapshot/route_command.h"

#include <string.h>

#include "sim/route/print.h"
#include "sim/route/route.h"
#include "sim/route/syntax.h"
#include "sim/sql/table.h"

#define WATCHDOG_LEASE_NS  (30 * SECOND_NS)
#define COLUMN_PLACEHOLDER "\t"

bool route_command_table_has_one_row(const struct world *world, uint32_t table)
{
    return parameter_by_name(world, table, "rows") == 1;
}

/* In SQL, a request's own terms are named parameters, because `id` is a column there. */
static void append_expression_operand(const struct command_printer *printer,
                                      const struct route_term *term)
{
    if (term->type == TERM_NUMBER)
        text_add_i64(printer->to, term->number);
    else if (term->type == TERM_VARIABLE)
        text_add(printer->to, name_text(printer->world, printer->code->variables[term->number]));
    else if (term->type == TERM_RANDOM)
        text_printf(printer->to, "random(%" PRId64 ")", term->number);
    else if (term->type == TERM_NIL)
        text_add(printer->to, printer->column ? "NULL" : "null");
    else if (term->type == TERM_VALUE && printer->column)
        text_add(printer->to, printer->column);
    else
        text_printf(printer->to, printer->column ? ":%s" : "%s", route_terms[term->type]);
}

static void append_route_expression(const struct command_printer *printer,
                                    const struct route_expression *expression)
{
    bool is_sql_equality = printer->column && expression->op == OPERATOR_EQUAL;
    append_expression_operand(printer, &expression->left);
    if (expression->op == OPERATOR_NONE)
        return;
    text_printf(printer->to, " %s ", is_sql_equality ? "=" : route_operators[expression->op]);
    append_expression_operand(printer, &expression->right);
}

/* --- SQL -------------------------------------------------------------------------------------- */

/* A table's only row needs no key, which keeps the lines of a lesson short. */
static void append_where_clause(const struct command_printer *printer,
                                const struct route_step *step)
{
    bool is_only_row = step->key.type == TERM_NUMBER && step->key.number == 1 &&
                       route_command_table_has_one_row(printer->world, step->target);
    bool has_key = step->key.type != TERM_ABSENT && !is_only_row;
    if (has_key) {
        text_add(printer->to, step->key.is_list ? " WHERE id IN (" : " WHERE id = ");
        append_expression_operand(printer, &step->key);
        text_add(printer->to, step->key.is_list ? ")" : "");
    }
    if (step->where.left.type != TERM_ABSENT) {
        text_add(printer->to, has_key ? " AND " : " WHERE ");
        append_route_expression(printer, &step->where);
    }
}

static void append_select_statement(const struct command_printer *printer,
                                    const struct route_step *step, const char *table)
{
    /* PostgreSQL rejects a locking clause beside an aggregate. */
    const bool needs_subquery =
        (step->flags & STEP_COUNT_ROWS) && (step->flags & (STEP_FOR_UPDATE | STEP_FOR_SHARE)) &&
        component_at(printer->world, table_database(printer->world, step->target))->kind ==
            KIND_POSTGRES;
    text_printf(printer->to,
                needs_subquery ? "SELECT %s FROM (SELECT 1 FROM %s" : "SELECT %s FROM %s",
                step->flags & STEP_COUNT_ROWS ? "COUNT(*)"
                : step->limit                 ? "id"
                                              : printer->column,
                table);
    if (!step->limit)
        append_where_clause(printer, step);
    else
        text_printf(printer->to, " LIMIT %u", step->limit);
    if (step->limit && step->key.type != TERM_ABSENT) {
        text_add(printer->to, " OFFSET ");
        append_expression_operand(printer, &step->key);
    }
    text_add(printer->to, step->flags & STEP_NO_KEY       ? " FOR NO KEY UPDATE"
                          : step->flags & STEP_FOR_UPDATE ? " FOR UPDATE"
                          : step->flags & STEP_FOR_SHARE  ? " FOR SHARE"
                                                          : "");
    text_add(printer->to, step->flags & STEP_SKIP_LOCKED ? " SKIP LOCKED" : "");
    text_add(printer->to, needs_subquery ? ") t" : "");
}

static void append_sql_statement(struct command_printer printer, const struct route_step *step)
{
    const char *table = name_text(printer.world, step->name);
    printer.column = printer.name_column(printer.user, table);
    if (step->type == STEP_SELECT) {
        append_select_statement(&printer, step, table);
    } else if (step->type == STEP_INSERT) {
        text_printf(printer.to, "INSERT INTO %s VALUES (%s", table,
                    step->key.type == TERM_ABSENT ? "DEFAULT" : "");
        if (step->key.type != TERM_ABSENT)
            append_expression_operand(&printer, &step->key);
        if (step->value.left.type != TERM_ABSENT) {
            text_add(printer.to, ", ");
            append_route_expression(&printer, &step->value);
        }
        text_add(printer.to, ")");
    } else if (step->type == STEP_UPDATE) {
        text_printf(printer.to, "UPDATE %s SET %s = ", table, printer.column);
        append_route_expression(&printer, &step->value);
        append_where_clause(&printer, step);
    } else {
        text_printf(printer.to, "DELETE FROM %s", table);
        append_where_clause(&printer, step);
    }
}

static void append_begin_statement(struct text *to, const struct route_step *step)
{
    static const char *const levels[] = {[ROUTE_READ_COMMITTED] = "READ COMMITTED",
                                         [ROUTE_REPEATABLE_READ] = "REPEATABLE READ",
                                         [ROUTE_SERIALIZABLE] = "SERIALIZABLE",
                                         [ROUTE_READ_UNCOMMITTED] = "READ UNCOMMITTED"};
    text_add(to, "BEGIN");
    if (step_has_option(step, OPTION_ISOLATION))
        text_printf(to, " ISOLATION LEVEL %s", levels[step->options[OPTION_ISOLATION]]);
    if (step->flags & STEP_READ_ONLY)
        text_add(to, " READ ONLY");
    text_add(to, step->flags & STEP_REQUIRES_NEW ? " -- REQUIRES_NEW" : "");
}

/* --- Redis, locks and messages ---------------------------------------------------------------- */

static void append_key_name(const struct command_printer *printer, const char *prefix,
                            const struct route_step *step)
{
    text_printf(printer->to, "%s%s", prefix, name_text(printer->world, step->name));
    if (step->key.type == TERM_ABSENT)
        return;
    text_add(printer->to, ":");
    append_expression_operand(printer, &step->key);
}

static void append_expiry_option(struct text *to, uint64_t ttl_ns)
{
    if (ttl_ns && ttl_ns % SECOND_NS == 0)
        text_printf(to, " EX %" PRIu64, (uint64_t)(ttl_ns / SECOND_NS));
    else if (ttl_ns)
        text_printf(to, " PX %" PRIu64, (uint64_t)((ttl_ns + MS_NS - 1) / MS_NS));
}

static void append_redis_command(const struct command_printer *printer,
                                 const struct route_step *step)
{
    bool has_value = step->type == STEP_SET || step_has_option(step, OPTION_BY);
    append_key_name(printer,
                    step->type == STEP_GET   ? "GET "
                    : step->type == STEP_SET ? "SET "
                    : step->type == STEP_DEL ? "DEL "
                    : has_value              ? "INCRBY "
                                             : "INCR ",
                    step);
    if (has_value) {
        text_add(printer->to, " ");
        append_route_expression(printer, &step->value);
    }
    text_add(printer->to, step->flags & STEP_NX ? " NX" : "");
    if (step->type == STEP_SET)
        append_expiry_option(printer->to, step_option(step, OPTION_TTL, 0));
}

static void append_expire_command(const struct command_printer *printer,
                                  const struct route_step *step)
{
    const uint64_t ttl_ms = (step->options[OPTION_TTL] + MS_NS - 1) / MS_NS;
    append_key_name(printer, ttl_ms % 1000 == 0 ? "EXPIRE " : "PEXPIRE ", step);
    text_printf(printer->to, " %" PRIu64 "%s", ttl_ms % 1000 == 0 ? ttl_ms / 1000 : ttl_ms,
                step->flags & STEP_NX ? " NX" : "");
}

static void append_named_lock_statement(const struct command_printer *printer,
                                        const struct route_step *step)
{
    const struct world *world = printer->world;
    const uint32_t database = sql_resolve_database(world, route_step_target(world, step));
    char name[3 * NAME_BYTES] = "";
    struct command_printer name_printer = *printer;
    name_printer.to = &TEXT(name);
    append_key_name(&name_printer, "", step);
    named_lock_append_sql(printer->to, database ? sql_dialect_of(world, database) : SQL_MYSQL, name,
                          step->type == STEP_LOCK, step_option(step, OPTION_WAIT, TIME_NEVER));
}

/* Appends the method of java.util.concurrent.locks.Lock that a step on a local lock calls. */
static void append_local_lock_method(struct text *to, const struct route_step *step)
{
    const uint64_t wait_ns = step_option(step, OPTION_WAIT, TIME_NEVER);
    if (step->type != STEP_LOCK)
        text_add(to, ".unlock()");
    else if (wait_ns == TIME_NEVER)
        text_add(to, ".lock()");
    else if (wait_ns == 0)
        text_add(to, ".tryLock()");
    else if (wait_ns % SECOND_NS == 0)
        text_printf(to, ".tryLock(%" PRIu64 ", SECONDS)", (uint64_t)(wait_ns / SECOND_NS));
    else
        text_printf(to, ".tryLock(%" PRIu64 ", MILLISECONDS)",
                    (uint64_t)((wait_ns + MS_NS - 1) / MS_NS));
}

static void append_lock_command(const struct command_printer *printer,
                                const struct route_step *step)
{
    bool is_lock = step->type == STEP_LOCK;
    if (step->targets == NAME_NONE) {
        append_key_name(printer, "", step);
        append_local_lock_method(printer->to, step);
        return;
    }
    append_key_name(printer, is_lock ? "SET " : "DEL ", step);
    text_add(printer->to, is_lock ? " token NX" : " if GET == token");
    if (is_lock)
        append_expiry_option(printer->to, step_option(step, OPTION_LEASE, WATCHDOG_LEASE_NS));
}

void route_command_append_step(const struct command_printer *printer, const struct route_step *step,
                               bool is_rollback)
{
    const enum step_class step_class = step_class_of(step->type);
    if (step->type == STEP_BEGIN) {
        append_begin_statement(printer->to, step);
    } else if (step->type == STEP_COMMIT) {
        text_add(printer->to, is_rollback ? "ROLLBACK" : "COMMIT");
    } else if (step_class == STEP_CLASS_SQL) {
        append_sql_statement(*printer, step);
    } else if (step->type == STEP_EXPIRE) {
        append_expire_command(printer, step);
    } else if (step_class == STEP_CLASS_REDIS) {
        append_redis_command(printer, step);
    } else if (step->flags & STEP_IN_DATABASE) {
        append_named_lock_statement(printer, step);
    } else if (step_class == STEP_CLASS_LOCK) {
        append_lock_command(printer, step);
    } else if (step_class == STEP_CLASS_QUEUE) {
        text_add(printer->to, name_text(printer->world, step->targets));
        append_key_name(printer, ".send(", step);
        text_add(printer->to, step_option(step, OPTION_CONFIRMS, 0) ? ").get()" : ")");
    } else if (step_class == STEP_CLASS_HTTP) {
        text_printf(printer->to, "POST %s/%s", name_text(printer->world, step->targets),
                    step->route ? component_at(printer->world, step->route)->name : "");
    } else if (step->type == STEP_ASSIGN) {
        append_route_expression(printer, &step->value);
    } else {
        route_print_step(printer->to, printer->world, printer->code, step);
    }
}

/* Appends the options that belong to the client, such as its timeout, and returns their number. */
static uint8_t append_other_options(struct text *to, const struct route_step *step)
{
    uint8_t count = 0;
    for (unsigned i = 0; i < STEP_OPTIONS && step_class_of(step->type) != STEP_CLASS_LOCAL; i++) {
        bool is_in_command = i == OPTION_ISOLATION || i == OPTION_BY || i == OPTION_LEASE ||
                             i == OPTION_CONFIRMS || (i == OPTION_TTL && step->type != STEP_INCR);
        if (!step_has_option(step, i) || is_in_command)
            continue;
        text_printf(to, " %s=", step_options[i].name);
        value_add_exact(to, step->options[i], step_options[i].unit, step_options[i].named);
        count++;
    }
    return count;
}

void route_command_append_line(const struct command_printer *printer, unsigned index,
                               bool is_rollback)
{
    struct text *to = printer->to;
    const struct route_line *line = &printer->code->lines[index];
    text_add(to,
             printer->prints_options && line->listener == LISTENER_WRITTEN ? "after-commit " : "");
    if (line->condition.left.type != TERM_ABSENT) {
        text_add(to, "if (");
        append_route_expression(printer, &line->condition);
        text_add(to, ") ");
    } else if (line->iterator) {
        text_printf(to, "for (%s : ",
                    name_text(printer->world, printer->code->variables[line->iterator - 1]));
        append_expression_operand(printer, &line->list);
        text_add(to, ") ");
    }
    if (line->variable)
        text_printf(
            to, "%s = ", name_text(printer->world, printer->code->variables[line->variable - 1]));
    route_command_append_step(printer, &line->step, is_rollback);
    if (printer->prints_options)
        append_other_options(to, &line->step);
    if (line->caught_error != NAME_NONE)
        text_printf(to, " catch (%s)", name_text(printer->world, line->caught_error));
    if (line->handler.type != STEP_ABSENT) {
        text_add(to, " ");
        route_command_append_step(printer, &line->handler, false);
    }
}

/* --- Snapshots -------------------------------------------------------------------------------- */

/* A `catch` may use a second table, whose column keeps the default name. */
static const char *get_column_placeholder(const void *own_table, const char *table)
{
    return strcmp(own_table, table) == 0 ? COLUMN_PLACEHOLDER : "value";
}

static struct command_printer start_command(struct route_command *command,
                                            const struct world *world,
                                            const struct route_definition *code,
                                            const struct route_step *step)
{
    *command = (struct route_command){0};
    if (step_is_sql(step))
        text_add(&TEXT(command->table), name_text(world, step->name));
    return (struct command_printer){.world = world,
                                    .code = code,
                                    .name_column = get_column_placeholder,
                                    .user = command->table,
                                    .prints_options = true};
}

void route_command_take_step(struct route_command *command, const struct world *world,
                             const struct route_definition *code, const struct route_step *step)
{
    struct command_printer printer = start_command(command, world, code, step);
    printer.to = &TEXT(command->format);
    route_command_append_step(&printer, step, false);
    command->option_count = append_other_options(printer.to, step);
}

void route_command_take_line(struct route_command *command, const struct world *world,
                             const struct route_definition *code, unsigned index)
{
    struct command_printer printer = start_command(command, world, code, &code->lines[index].step);
    printer.to = &TEXT(command->format);
    route_command_append_line(&printer, index, false);
}

void route_command_append(struct text *to, const struct route_command *command, const char *column)
{
    for (const char *at = command->format; *at; at++)
        if (*at == COLUMN_PLACEHOLDER[0])
            text_add(to, column ? column : "value");
        else
            text_add_char(to, *at);
}
