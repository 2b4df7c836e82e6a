/* Resolves the name in a FROM clause to a system view or a table, and plans the table's scan. */
#include "sim/sql/lock_queue.h"
#include "sim/sql/row_index.h"
#include "sim/sql/console/internal.h"

#define MAX_SCANNED_ROWS 100000u

static uint64_t table_rows(const struct console *console, uint32_t table)
{
    struct table_data empty;
    return sql_table_component(console->world, table) != 0
               ? rows_committed(console->world, console->id, table, &empty).table->rows
               : sql_table_of(console->world, console->id, table).rows;
}

static uint64_t table_next(struct console *console, uint64_t row)
{
    while (++row <= console->world->tables.count + 1u)
        if (sql_table_of(console->world, console->id, (uint32_t)row - 1).dropped == 0 &&
            sql_table_name(console->world, (uint32_t)row - 1)[0] != 0)
            return row;
    return 0;
}

static void table_cell(struct console *console, uint64_t row, unsigned field, struct datum *datum)
{
    if (field == 0)
        datum_set_text(datum, sql_table_name(console->world, (uint32_t)row - 1));
    else
        datum_set(datum, DATUM_NUMBER, table_rows(console, (uint32_t)row - 1));
}

/* An application with a configuration file names its database and its account after itself. */
const char *console_app_name(const struct console *console)
{
    const struct world *world = console->world;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_SERVER)) != 0;)
        if (string_at(world, (ref)parameter_by_name(world, id, "config-file"))[0] != 0)
            return component_at(world, id)->name;
    return "app";
}

static const char *const database_names[] = {NULL, "information_schema", "mysql",
                                             "performance_schema", "sys"};

static uint64_t database_next(struct console *, uint64_t row)
{
    return row < sizeof database_names / sizeof *database_names ? row + 1 : 0;
}

static void database_cell(struct console *console, uint64_t row, unsigned, struct datum *datum)
{
    datum_set_text(datum, row == 1 ? console_app_name(console) : database_names[row - 1]);
}

static const struct view_column database_columns[] = {{"Database", 0, false}, {0}};
static const struct view_column show_tables_columns[] = {{"Tables_in_app", 0, false}, {0}};
static const struct view_column table_name_columns[] = {{"table_name", 0, false}, {0}};
static const struct view_column table_stats_columns[] = {
    {"relname", 0, false}, {"n_live_tup", 1, false}, {0}};
static const struct view table_views[] = {
    {"all databases", ON_INNODB, database_columns, database_next, database_cell},
    {"all tables", ON_INNODB, show_tables_columns, table_next, table_cell},
    {"tables", ON_ALL_DIALECTS, table_name_columns, table_next, table_cell},
    {"pg_stat_user_tables", ON_POSTGRES, table_stats_columns, table_next, table_cell},
    {0}};

const struct view *console_find_view(const struct console *console, const char *name)
{
    static const struct view *const lists[] = {console_session_views, console_setting_views,
                                               console_replication_views, console_lock_wait_views,
                                               table_views};
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++)
        for (const struct view *view = lists[i]; view->name != NULL; view++)
            if (console_has_dialect(console, view->dialects) &&
                str_span_is_nocase(name, strlen(name), view->name))
                return view;
    return NULL;
}

uint16_t console_find_table(struct console *console, const char *name, const char *at)
{
    uint16_t table = name[0] != 0 ? sql_table_find(console->world, name) : SQL_NO_NUMBER;
    if (table != SQL_NO_NUMBER && sql_table_of(console->world, console->id, table).dropped == 0)
        return table;
    if (table == SQL_NO_NUMBER &&
        (console->mysql
             ? console_like(name, "%\\_lock%", true) || console_like(name, "innodb\\_%", true)
             : console_like(name, "pg\\_stat%s", true) || console_like(name, "pg\\_class", true)))
        console_fail_unsupported(console, ERROR_SQL_NOT_SIMULATED, name);
    console_fail(console, at, "relation \"{0}\" does not exist",
                 "1146 (42S02): Table '{1}.{0}' doesn't exist", name, console_app_name(console));
    return SQL_NO_NUMBER;
}

static uint64_t row_next(struct console *console, uint64_t row)
{
    row = row != 0 ? row + 1 : console->first_row;
    return row <= console->last_row ? row : 0;
}

static void row_cell(struct console *console, uint64_t row, unsigned field, struct datum *datum)
{
    struct table_data empty;
    const struct row_view view =
        rows_committed(console->world, console->id, console->table, &empty);
    struct row_id id = {.key = INT64_MIN};
    const bool found = rows_find(&view, &id, INT64_MAX, row - 1);
    datum_set(datum, found ? DATUM_NUMBER : DATUM_NULL,
              (uint64_t)(field == 0 ? id.key : row_read(&view, id).number));
}

/* Recognizes WHERE id = NUMBER. */
static bool match_key_lookup(struct query *query, int64_t *key)
{
    const struct node *where = &query->nodes[query->where];
    const struct node *column = &query->nodes[where->left], *value = &query->nodes[where->right];
    struct datum datum;
    if (query->where == 0 || where->type != NODE_COMPARE || where->number != EQUAL ||
        column->type != NODE_COLUMN || column->number != 0 || value->type != NODE_VALUE ||
        value->number != DATUM_NUMBER)
        return false;
    query_evaluate(query, where->right, &datum);
    *key = datum.number;
    return true;
}

bool query_plan(struct query *query)
{
    static const struct error_code too_many_rows = {
        .message = {
            {"this query would read more than 100,000 rows; use LIMIT, WHERE id = N or count(*)",
             "이 쿼리가 읽는 행이 100,000개를 넘습니다. LIMIT, WHERE id = N, count(*)를 "
             "사용하세요"}}};
    struct console *console = query->console;
    struct table_data empty;
    int64_t key;
    if (query->view != &query->table_view)
        return true;
    const struct row_view view =
        rows_committed(console->world, console->id, console->table, &empty);
    const bool unfiltered = query->where == 0 && query->groups.count == 0;
    console->first_row = 1;
    console->last_row = query->count = view.table->rows;
    query->count_only = unfiltered && query->has_aggregates;
    for (unsigned i = 1; i <= query->node_count; i++)
        query->count_only &= query->nodes[i].left == 0;
    if (query->count_only) {
        console->last_row = 0;
    } else if (match_key_lookup(query, &key)) {
        console->last_row = rows_count(&view, INT64_MIN, key);
        console->first_row = console->last_row + 1 - rows_count(&view, key, key);
    } else if (unfiltered && !query->has_aggregates && query->order.count == 0 &&
               query->limit < console->last_row) {
        console->last_row = query->limit;
    }
    return console->last_row + 1 - console->first_row <= MAX_SCANNED_ROWS ||
           console_fail_unsupported(console, &too_many_rows, NULL);
}

bool query_from_table(struct query *query, const char *name, const char *at)
{
    struct console *console = query->console;
    uint16_t table = console_find_table(console, name, at);
    if (table == SQL_NO_NUMBER)
        return false;
    const struct lock_set set = lock_set_of(console->world, console->id);
    uint32_t table_lock = lock_object_find(&set, table, WHOLE_TABLE, 0);
    if (table_lock != 0 && ((lock_object_at(&set, table_lock)->waiters.modes |
                             lock_object_at(&set, table_lock)->holders.modes) &
                            lock_conflicts[LOCK_READ]) != 0)
        return console_fail_unsupported(console, ERROR_SQL_WOULD_WAIT, name);
    static const struct view_column columns[] = {{"id", 0, false}, {"value", 1, false}, {0}};
    query->table_view = (struct view){sql_table_name(console->world, table), ON_ALL_DIALECTS,
                                      columns, row_next, row_cell};
    query->count_only = sql_table_component(console->world, table) == 0;
    query->view = query->count_only ? NULL : &query->table_view;
    query->count = table_rows(console, table);
    console->table = table;
    return true;
}
