/* PgBouncer's admin console (`tell PGBOUNCER`), with output formatted as psql prints it. */
#include <string.h>

#include "sim/net/tcp/tcp.h"
#include "sim/pool/pgbouncer.h"

#define CONSOLE_COLUMNS_MAX 12
#define CELL_BYTES          NAME_BYTES

/* --- Table formatting ------------------------------------------------------------------------- */

struct cells {
    char text[CONSOLE_COLUMNS_MAX][CELL_BYTES];
    bool is_number[CONSOLE_COLUMNS_MAX];
    unsigned count;
};

static struct text start_cell(struct cells *cells, bool is_number)
{
    cells->is_number[cells->count] = is_number;
    struct text text = TEXT_CLEARED(cells->text[cells->count]);
    cells->count++;
    return text;
}

static void append_text_cell(struct cells *cells, const char *value)
{
    struct text text = start_cell(cells, false);
    text_add(&text, value);
}

static void append_number_cell(struct cells *cells, uint64_t number)
{
    struct text text = start_cell(cells, true);
    text_add_u64(&text, number);
}

struct table {
    const char *name, *headers;
    /* Fills in row `i` (from 1), or leaves it empty to skip it. Returns false after the last
     * row. */
    bool (*fill_row)(const struct world *world, uint32_t id, uint32_t i, struct cells *cells);
};

static void repeat(struct text *text, char c, size_t count)
{
    while (count-- > 0)
        text_add_char(text, c);
}

static void append_console_row(struct text *text, const struct cells *cells, const size_t *widths,
                               bool is_header)
{
    for (unsigned i = 0; i < cells->count; i++) {
        size_t padding = widths[i] - strlen(cells->text[i]);
        size_t left_padding = is_header ? padding / 2 : cells->is_number[i] ? padding : 0;
        text_add(text, i == 0 ? " " : " | ");
        repeat(text, ' ', left_padding);
        text_add(text, cells->text[i]);
        repeat(text, ' ', i + 1 < cells->count ? padding - left_padding : 0);
    }
    text_add_char(text, '\n');
}

static void append_console_table(const struct world *world, uint32_t id, const struct table *table,
                                 struct text *text)
{
    struct cells headers = {0}, cells;
    size_t widths[CONSOLE_COLUMNS_MAX] = {0};
    uint32_t rows = 0;
    for (const char *list = table->headers;
         headers.count < CONSOLE_COLUMNS_MAX &&
         text_list_next(&list, headers.text[headers.count], CELL_BYTES);
         headers.count++)
        widths[headers.count] = strlen(headers.text[headers.count]);
    for (uint32_t i = 1; cells.count = 0, table->fill_row(world, id, i, &cells); i++) {
        rows += cells.count != 0;
        for (unsigned k = 0; k < cells.count; k++)
            widths[k] = strlen(cells.text[k]) > widths[k] ? strlen(cells.text[k]) : widths[k];
    }
    append_console_row(text, &headers, widths, true);
    for (unsigned k = 0; k < headers.count; k++) {
        repeat(text, '-', widths[k] + 2);
        text_add_char(text, k + 1 < headers.count ? '+' : '\n');
    }
    for (uint32_t i = 1; cells.count = 0, table->fill_row(world, id, i, &cells); i++)
        if (cells.count != 0)
            append_console_row(text, &cells, widths, false);
    text_printf(text, "(%u%s", rows, rows == 1 ? " row)" : " rows)");
}

/* --- SHOW ------------------------------------------------------------------------------------- */

static void append_setting_cell(const struct world *world, uint32_t id, unsigned index,
                                struct cells *cells)
{
    struct text text = start_cell(cells, false);
    uint64_t value = parameter_get(world, id, index);
    if (pgbouncer_parameters[index].unit == UNIT_SECONDS)
        text_add_decimal(&text, (int64_t)(value / US_NS), 6);
    else if (pgbouncer_parameters[index].unit == UNIT_COUNT)
        text_add_u64(&text, value);
    else
        parameter_add(&text, world, &pgbouncer_parameters[index], value);
}

static bool pools_row(const struct world *world, uint32_t id, uint32_t i, struct cells *cells)
{
    static const uint8_t states[] = {SERVER_ACTIVE, SERVER_IDLE, SERVER_USED, SERVER_TESTED,
                                     SERVER_LOGIN};
    const struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    append_text_cell(cells, "app");
    append_text_cell(cells, "app");
    append_number_cell(cells, pool->client_count - pool->waiting_count);
    append_number_cell(cells, pool->waiting_count);
    for (size_t k = 0; k < sizeof states; k++)
        append_number_cell(cells, pool->counts[states[k]]);
    append_number_cell(cells, pgbouncer_longest_wait(world, id) / SECOND_NS);
    append_number_cell(cells, pgbouncer_longest_wait(world, id) % SECOND_NS / US_NS);
    append_setting_cell(world, id, PGBOUNCER_POOL_MODE, cells);
    return i == 1;
}

static void append_socket_cells(const struct world *world, struct cells *cells, const char *type,
                                const char *state, uint32_t peer)
{
    append_text_cell(cells, type);
    append_text_cell(cells, "app");
    append_text_cell(cells, "app");
    append_text_cell(cells, state);
    struct text address = start_cell(cells, false);
    if (component_is_process(world, peer))
        text_add_ip(&address, tcp_address(world, component_at(world, peer)->machine));
}

static bool clients_row(const struct world *world, uint32_t id, uint32_t i, struct cells *cells)
{
    if (i > pgbouncer_pool(world, id)->clients.used)
        return false;
    const struct pgbouncer_client *client = pgbouncer_client(world, id, i);
    if (client->socket == 0)
        return true;
    uint32_t peer = tcp_peer(world, client->socket, id);
    uint64_t wait_ns = client->is_waiting ? world->now_ns - client->wait_start_ns : 0;
    append_socket_cells(world, cells, "C", client->is_waiting ? "waiting" : "active", peer);
    append_number_cell(cells, tcp_port(world, client->socket, peer));
    append_number_cell(cells, wait_ns / SECOND_NS);
    append_number_cell(cells, wait_ns % SECOND_NS / US_NS);
    return true;
}

static bool servers_row(const struct world *world, uint32_t id, uint32_t i, struct cells *cells)
{
    static const char *const states[SERVER_STATES] = {"new", "active", "idle", "used", "tested"};
    if (i > pgbouncer_pool(world, id)->servers.used)
        return false;
    const struct pgbouncer_server *server = pgbouncer_server(world, id, i);
    if (server->socket == 0)
        return true;
    append_socket_cells(world, cells, "S", states[server->state], server->database);
    append_number_cell(cells, component_port(world, server->database));
    append_number_cell(cells, server->obsolete);
    append_number_cell(cells, server->pid);
    return true;
}

static bool databases_row(const struct world *world, uint32_t id, uint32_t i, struct cells *cells)
{
    const struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    append_text_cell(cells, "app");
    append_text_cell(cells, parameter_text(world, id, PGBOUNCER_TO));
    append_number_cell(cells, catalog[KIND_POSTGRES]->ports[0]);
    append_text_cell(cells, "app");
    append_number_cell(cells, parameter_get(world, id, PGBOUNCER_POOL_SIZE));
    append_number_cell(cells, parameter_get(world, id, PGBOUNCER_MIN_POOL_SIZE));
    append_number_cell(cells, parameter_get(world, id, PGBOUNCER_RESERVE_SIZE));
    append_number_cell(cells, pgbouncer_connected_count(pool) + pool->counts[SERVER_LOGIN]);
    append_number_cell(cells, pool->paused);
    return i == 1;
}

static bool config_row(const struct world *world, uint32_t id, uint32_t i, struct cells *cells)
{
    if (i == PGBOUNCER_PARAMETERS)
        return false;
    /* Index 0 is skipped because `database` is a setting of the database. */
    append_text_cell(cells, pgbouncer_parameters[i].name);
    append_setting_cell(world, id, i, cells);
    append_text_cell(cells, "yes");
    return true;
}

static bool version_row(const struct world *, uint32_t, uint32_t i, struct cells *cells)
{
    append_text_cell(cells, "PgBouncer 1.18.0");
    return i == 1;
}

/* Columns that are always 0 in the simulation or that show the time of day are omitted. */
static const struct table tables[] = {
    {"POOLS",
     "database user cl_active cl_waiting sv_active sv_idle sv_used sv_tested sv_login maxwait "
     "maxwait_us pool_mode",
     pools_row},
    {"CLIENTS", "type user database state addr port wait wait_us", clients_row},
    {"SERVERS", "type user database state addr port close_needed remote_pid", servers_row},
    {"DATABASES",
     "name host port database pool_size min_pool_size reserve_pool current_connections paused",
     databases_row},
    {"CONFIG", "key value changeable", config_row},
    {"VERSION", "version", version_row}};

/* --- Commands that change state --------------------------------------------------------------- */

/* As in the real PgBouncer, the change lasts until the next start. */
static void run_console_set(struct world *world, uint32_t id, const char *key,
                            const char *value_text, struct text *output)
{
    int index = parameter_find(component_kind(world, id), key);
    struct error error;
    uint64_t value;
    bool is_valid = index > PGBOUNCER_TO && parameter_parse(world, &pgbouncer_parameters[index],
                                                            value_text, &value, &error);
    if (is_valid)
        parameter_put(world, id, (unsigned)index, value);
    text_add(output, is_valid ? "SET" : "ERROR:  SET failed");
}

static void pause_set(struct world *world, uint32_t id, bool pause, struct text *output)
{
    struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    if (pool->paused == pause) {
        text_add(output, pause ? "ERROR:  already suspended/paused"
                               : "ERROR:  pooler is not paused/suspended");
        return;
    }
    pool->paused = pause;
    component_log(world, id, pause ? "LOG PAUSE command issued" : "LOG RESUME command issued");
    text_add(output, pause ? "PAUSE" : "RESUME");
    pgbouncer_servers_maintain(world, id);
}

/* The tokens of a command. Equals signs, semicolons and quotes only act as separators. */
struct statement {
    char tokens[4][CELL_BYTES];
    unsigned count;
};

static void statement_read(struct statement *statement, const struct command *command)
{
    char line[COMMAND_BYTES];
    struct text text = TEXT(line);
    const char *rest = line;
    for (unsigned i = 0; i < command->count; i++) {
        for (const char *at = command_word(command, i); *at != 0; at++)
            text_add_bytes(&text, strchr("=;'", *at) != NULL ? " " : at, 1);
        text_add_char(&text, ' ');
    }
    while (statement->count < 4 &&
           text_list_next(&rest, statement->tokens[statement->count], CELL_BYTES))
        statement->count++;
}

bool pgbouncer_admin_command(struct world *world, uint32_t id, const struct command *command,
                             struct text *output, struct error *error)
{
    struct statement parsed = {0};
    statement_read(&parsed, command);
    const char *verb = parsed.tokens[0];
    bool has_valid_arguments =
        parsed.count == 1 || (parsed.count == 2 && strcmp(parsed.tokens[1], "app") == 0);
    for (size_t i = 0; i < sizeof tables / sizeof *tables; i++)
        if (parsed.count == 2 && text_same_key(verb, "SHOW") &&
            text_same_key(parsed.tokens[1], tables[i].name)) {
            append_console_table(world, id, &tables[i], output);
            return true;
        }
    if (parsed.count == 3 && text_same_key(verb, "SET")) {
        run_console_set(world, id, parsed.tokens[1], parsed.tokens[2], output);
    } else if (has_valid_arguments &&
               (text_same_key(verb, "PAUSE") || text_same_key(verb, "RESUME"))) {
        pause_set(world, id, text_same_key(verb, "PAUSE"), output);
    } else if (has_valid_arguments && text_same_key(verb, "RECONNECT")) {
        component_log(world, id, "LOG RECONNECT command issued");
        pgbouncer_servers_retire(world, id);
        text_add(output, "RECONNECT");
    } else {
        return error_set(error, ERROR_BOUNCER_TELL, 0, NULL);
    }
    pgbouncer_serve_waiting(world, id);
    return true;
}
