/* Executes a parsed SELECT: filters, groups and sorts the rows of its view. */
#include "sim/sql/console/internal.h"

static struct group *group_at(const struct query *query, const struct vector *groups, uint32_t i)
{
    return vector_at_sized(&query->console->world->region, groups, i, sizeof(struct group));
}

static bool is_aggregate(const struct node *node)
{
    return node->type >= NODE_COUNT && node->type <= NODE_SUM;
}

static bool expressions_equal(const struct query *query, uint8_t a, uint8_t b)
{
    const struct node *x = &query->nodes[a], *y = &query->nodes[b];
    if (a == 0 || b == 0 || a == b)
        return a == b;
    return x->type == y->type && x->number == y->number && x->function == y->function &&
           expressions_equal(query, x->left, y->left) &&
           expressions_equal(query, x->right, y->right);
}

static bool resolve_column(struct query *query, struct node *node)
{
    /* The real views have these columns, so they are reported as not simulated instead of as
     * unknown. */
    static const char unsupported_columns[] =
        "pid usename client_port backend_start backend_xid backend_xmin query_id write_lag "
        "flush_lag "
        "active_pid safe_wal_size confirmed_flush_lsn transactionid virtualxid unit n_dead_tup "
        "table_schema trx_id trx_weight trx_isolation_level";
    char name[CONSOLE_NAME_BYTES];
    token_text(&node->token, name, sizeof name);
    const struct view_column *column = query->view != NULL ? query->view->columns : NULL;
    for (; column != NULL && column->name != NULL; column++)
        if (str_span_is_nocase(name, strlen(name), column->name)) {
            node->number = column->field;
            return true;
        }
    if (query->view != NULL && key_listed(name, unsupported_columns))
        return console_fail_unsupported(query->console, ERROR_SQL_NOT_SIMULATED, name);
    return console_fail(query->console, node->token.at, "column \"{0}\" does not exist",
                        "1054 (42S22): Unknown column '{0}' in 'field list'", name, NULL);
}

/* Checks the use of aggregates and ungrouped columns in an expression. `per_group` is true if
 * the expression is evaluated for a group, and false if for a single row. */
static bool check_grouping(struct query *query, uint8_t index, bool per_group)
{
    const struct node *node = &query->nodes[index];
    char name[CONSOLE_NAME_BYTES];
    if (index == 0)
        return true;
    for (unsigned i = 0; per_group && i < query->groups.count; i++)
        if (expressions_equal(query, index, query->groups.items[i].node))
            return true;
    if (is_aggregate(node) && !per_group)
        return console_fail(query->console, node->token.at,
                            "aggregate functions are not allowed here",
                            "1111 (HY000): Invalid use of group function", NULL, NULL);
    if (node->type == NODE_COLUMN && per_group && !query->console->mariadb) {
        token_text(&node->token, name, sizeof name);
        return console_fail(
            query->console, NULL,
            "column \"{1}.{0}\" must appear in the GROUP BY clause or be used in an "
            "aggregate function",
            "1055 (42000): Expression of SELECT list is not in GROUP BY clause and "
            "contains nonaggregated column '{1}.{0}'; this is incompatible with "
            "sql_mode=only_full_group_by",
            name, query->view->name);
    }
    per_group = per_group && !is_aggregate(node);
    return check_grouping(query, node->left, per_group) &&
           check_grouping(query, node->right, per_group);
}

static bool check_outputs_grouping(struct query *query, const struct outputs *outputs,
                                   bool per_group)
{
    for (unsigned i = 0; i < outputs->count; i++)
        if (!check_grouping(query, outputs->items[i].node, per_group))
            return false;
    return true;
}

static bool query_check(struct query *query)
{
    for (unsigned i = 1; i <= query->node_count; i++) {
        struct node *node = &query->nodes[i];
        /* When rows are only counted, count(*) is the only query that can be answered. */
        if (query->count_only && (node->left != 0 || node->type == NODE_COLUMN ||
                                  query->where != 0 || !query->has_aggregates))
            return console_fail_unsupported(query->console, ERROR_SQL_ONLY_COUNT, NULL);
        if (node->type == NODE_COLUMN && !resolve_column(query, node))
            return false;
    }
    query->has_aggregates = query->has_aggregates || query->groups.count != 0;
    return check_grouping(query, query->where, false) &&
           check_outputs_grouping(query, &query->groups, false) &&
           check_outputs_grouping(query, &query->columns, query->has_aggregates) &&
           check_outputs_grouping(query, &query->order, query->has_aggregates);
}

static bool run_side_effect_calls(struct query *query)
{
    for (unsigned i = 1; i <= query->node_count && !query->console->failed; i++) {
        const struct node *node = &query->nodes[i];
        struct datum arguments[2];
        if (node->side_effect == 0)
            continue;
        query_evaluate(query, node->left, &arguments[0]);
        query_evaluate(query, node->right, &arguments[1]);
        node->function->call(query, arguments, &query->side_effect_results[node->side_effect - 1]);
    }
    return !query->console->failed;
}

static int compare_keys(struct query *query, const struct outputs *keys, const struct group *a,
                        const struct group *b)
{
    struct datum x, y;
    for (unsigned i = 0; i < keys->count; i++) {
        query->group = *a;
        query_evaluate(query, keys->items[i].node, &x);
        query->group = *b;
        query_evaluate(query, keys->items[i].node, &y);
        int order = datum_compare(query->console, &x, &y);
        if (order != 0)
            return keys->items[i].descending ? -order : order;
    }
    return 0;
}

/* A merge sort, because it is stable and evaluates a large group only a few times. */
static void sort_groups(struct query *query, const struct outputs *keys, struct vector *groups)
{
    struct region *region = &query->console->world->region;
    uint32_t count = groups->count;
    uint64_t bytes = (uint64_t)count * sizeof(struct group);
    ref scratch = keys->count != 0 && count > 1 ? arena_take(region, bytes) : 0;
    if (scratch == 0)
        return;
    struct group *from = group_at(query, groups, 0), *to = arena_at(region, scratch);
    for (uint32_t run = 1; run < count; run *= 2) {
        for (uint32_t i = 0, a = 0, b = 0, middle = 0, end = 0; i < count; i++) {
            if (i == end) {
                a = i;
                b = middle = i + run < count ? i + run : count;
                end = middle + run < count ? middle + run : count;
            }
            bool take_left =
                b == end || (a < middle && compare_keys(query, keys, &from[a], &from[b]) <= 0);
            to[i] = from[take_left ? a++ : b++];
        }
        memcpy(from, to, bytes);
    }
    arena_give(region, scratch, bytes);
}

static void group_add(struct query *query, struct vector *groups, struct group group)
{
    struct group *added = vector_push(&query->console->world->region, groups, sizeof group);
    if (added != NULL)
        *added = group;
}

static void collect_rows(struct query *query)
{
    const struct view *view = query->view;
    struct datum matches;
    query->sends_signals = true;
    for (uint64_t row = view != NULL ? view->next(query->console, 0) : 1; row != 0;
         row = view != NULL ? view->next(query->console, row) : 0) {
        query->group = (struct group){row, 0, 1};
        query_evaluate(query, query->where, &matches);
        if (query->where == 0 || matches.number != 0)
            group_add(query, &query->rows, query->group);
    }
    query->sends_signals = false;
}

static void collect_groups(struct query *query, struct vector *groups)
{
    sort_groups(query, &query->groups, &query->rows);
    for (uint32_t i = 0; i < query->rows.count; i++) {
        const struct group *row = group_at(query, &query->rows, i);
        if (groups->count != 0 && query->has_aggregates &&
            compare_keys(query, &query->groups, row - 1, row) == 0)
            group_at(query, groups, groups->count - 1)->count++;
        else
            group_add(query, groups, (struct group){row->row, i, 1});
    }
    if (query->rows.count == 0 && query->has_aggregates && query->groups.count == 0)
        group_add(query, groups, (struct group){0, 0, 0});
}

bool console_execute_select(struct query *query)
{
    struct region *region = &query->console->world->region;
    struct vector groups = {0};
    if (query->console->failed || !query_check(query) || !query_plan(query) ||
        !run_side_effect_calls(query))
        return false;
    collect_rows(query);
    collect_groups(query, &groups);
    sort_groups(query, &query->order, &groups);
    uint32_t count = groups.count < query->limit ? groups.count : (uint32_t)query->limit;
    query_print(query, count != 0 ? group_at(query, &groups, 0) : NULL, count);
    vector_clear(region, &groups);
    vector_clear(region, &query->rows);
    return !query->console->failed;
}
