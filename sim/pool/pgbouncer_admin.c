/* PgBouncer's admin console (`tell PGBOUNCER`), with output formatted as psql prints it. */
#include <string.h>

#include "sim/net/tcp/tcp.h"
#include "sim/pool/pgbouncer.h"

#define COLUMNS_MOST 12
#define CELL_BYTES   NAME_BYTES

/* --- Table formatting ------------------------------------------------------------------------- */

struct cells {
    char at[COLUMNS_MOST][CELL_BYTES];
    bool number[COLUMNS_MOST];
    unsigned count;
};

static struct text cell(struct cells *cells, bool number)
{
    cells->number[cells->count] = number;
    struct text text = TEXT_CLEARED(cells->at[cells->count]);
    cells->count++;
    return text;
}

static void words_put(struct cells *cells, const char *words)
{
    struct text text = cell(cells, false);
    text_add(&text, words);
}

static void number_put(struct cells *cells, uint64_t number)
{
    struct text text = cell(cells, true);
    text_add_u64(&text, number);
}

struct table {
    const char *name, *heads;
    /* Fills in row `i` (from 1), or leaves it empty to skip it. Returns false after the last
     * row. */
    bool (*row)(const struct world *world, uint32_t id, uint32_t i, struct cells *cells);
};

static void repeat(struct text *text, char c, size_t count)
{
    while (count-- > 0)
        text_add_char(text, c);
}

static void line_add(struct text *text, const struct cells *cells, const size_t *widths, bool head)
{
    for (unsigned i = 0; i < cells->count; i++) {
        size_t room = widths[i] - strlen(cells->at[i]);
        size_t before = head ? room / 2 : cells->number[i] ? room : 0;
        text_add(text, i == 0 ? " " : " | ");
        repeat(text, ' ', before);
        text_add(text, cells->at[i]);
        repeat(text, ' ', i + 1 < cells->count ? room - before : 0);
    }
    text_add_char(text, '\n');
}

static void table_add(const struct world *world, uint32_t id, const struct table *table,
                      struct text *text)
{
    struct cells heads = {0}, cells;
    size_t widths[COLUMNS_MOST] = {0};
    uint32_t rows = 0;
    for (const char *list = table->heads;
         heads.count < COLUMNS_MOST && text_list_next(&list, heads.at[heads.count], CELL_BYTES);
         heads.count++)
        widths[heads.count] = strlen(heads.at[heads.count]);
    for (uint32_t i = 1; cells.count = 0, table->row(world, id, i, &cells); i++) {
        rows += cells.count != 0;
        for (unsigned k = 0; k < cells.count; k++)
            widths[k] = strlen(cells.at[k]) > widths[k] ? strlen(cells.at[k]) : widths[k];
    }
    line_add(text, &heads, widths, true);
    for (unsigned k = 0; k < heads.count; k++) {
        repeat(text, '-', widths[k] + 2);
        text_add_char(text, k + 1 < heads.count ? '+' : '\n');
    }
    for (uint32_t i = 1; cells.count = 0, table->row(world, id, i, &cells); i++)
        if (cells.count != 0)
            line_add(text, &cells, widths, false);
    text_printf(text, "(%u%s", rows, rows == 1 ? " row)" : " rows)");
}

/* --- SHOW ------------------------------------------------------------------------------------- */

static void setting_put(const struct world *world, uint32_t id, unsigned place, struct cells *cells)
{
    struct text text = cell(cells, false);
    uint64_t value = parameter_get(world, id, place);
    if (pgbouncer_parameters[place].unit == UNIT_SECONDS)
        text_add_decimal(&text, (int64_t)(value / US_NS), 6);
    else if (pgbouncer_parameters[place].unit == UNIT_COUNT)
        text_add_u64(&text, value);
    else
        parameter_add(&text, world, &pgbouncer_parameters[place], value);
}

static bool pools_row(const struct world *world, uint32_t id, uint32_t i, struct cells *cells)
{
    static const uint8_t states[] = {SERVER_ACTIVE, SERVER_IDLE, SERVER_USED, SERVER_TESTED,
                                     SERVER_LOGIN};
    const struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    words_put(cells, "app");
    words_put(cells, "app");
    number_put(cells, pool->client_count - pool->waiting_count);
    number_put(cells, pool->waiting_count);
    for (size_t k = 0; k < sizeof states; k++)
        number_put(cells, pool->counts[states[k]]);
    number_put(cells, pgbouncer_longest_wait(world, id) / SECOND_NS);
    number_put(cells, pgbouncer_longest_wait(world, id) % SECOND_NS / US_NS);
    setting_put(world, id, PGBOUNCER_POOL_MODE, cells);
    return i == 1;
}

static void socket_put(const struct world *world, struct cells *cells, const char *type,
                       const char *state, uint32_t peer)
{
    words_put(cells, type);
    words_put(cells, "app");
    words_put(cells, "app");
    words_put(cells, state);
    struct text address = cell(cells, false);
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
    uint64_t wait_ns = client->waits ? world->now_ns - client->waits_ns : 0;
    socket_put(world, cells, "C", client->waits ? "waiting" : "active", peer);
    number_put(cells, tcp_port(world, client->socket, peer));
    number_put(cells, wait_ns / SECOND_NS);
    number_put(cells, wait_ns % SECOND_NS / US_NS);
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
    socket_put(world, cells, "S", states[server->state], server->to);
    number_put(cells, component_port(world, server->to));
    number_put(cells, server->obsolete);
    number_put(cells, server->pid);
    return true;
}

static bool databases_row(const struct world *world, uint32_t id, uint32_t i, struct cells *cells)
{
    const struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    words_put(cells, "app");
    words_put(cells, parameter_text(world, id, PGBOUNCER_TO));
    number_put(cells, catalog[KIND_POSTGRES]->ports[0]);
    words_put(cells, "app");
    number_put(cells, parameter_get(world, id, PGBOUNCER_POOL_SIZE));
    number_put(cells, parameter_get(world, id, PGBOUNCER_MIN_POOL_SIZE));
    number_put(cells, parameter_get(world, id, PGBOUNCER_RESERVE_SIZE));
    number_put(cells, pgbouncer_connected(pool) + pool->counts[SERVER_LOGIN]);
    number_put(cells, pool->paused);
    return i == 1;
}

static bool config_row(const struct world *world, uint32_t id, uint32_t i, struct cells *cells)
{
    if (i == PGBOUNCER_PARAMETERS)
        return false;
    /* Index 0 is skipped because `to` is a setting of the database. */
    words_put(cells, pgbouncer_parameters[i].name);
    setting_put(world, id, i, cells);
    words_put(cells, "yes");
    return true;
}

static bool version_row(const struct world *world, uint32_t id, uint32_t i, struct cells *cells)
{
    (void)world;
    (void)id;
    words_put(cells, "PgBouncer 1.18.0");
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
static void set(struct world *world, uint32_t id, const char *key, const char *words,
                struct text *answer)
{
    int place = parameter_find(component_kind(world, id), key);
    struct error error;
    uint64_t value;
    bool works = place > PGBOUNCER_TO &&
                 parameter_parse(world, &pgbouncer_parameters[place], words, &value, &error);
    if (works)
        parameter_put(world, id, (unsigned)place, value);
    text_add(answer, works ? "SET" : "ERROR:  SET failed");
}

static void pause_set(struct world *world, uint32_t id, bool pause, struct text *answer)
{
    struct pgbouncer_pool *pool = pgbouncer_pool(world, id);
    if (pool->paused == pause) {
        text_add(answer, pause ? "ERROR:  already suspended/paused"
                               : "ERROR:  pooler is not paused/suspended");
        return;
    }
    pool->paused = pause;
    component_log(world, id, pause ? "LOG PAUSE command issued" : "LOG RESUME command issued");
    text_add(answer, pause ? "PAUSE" : "RESUME");
    pgbouncer_servers_tend(world, id);
}

/* The tokens of a command. Equals signs, semicolons and quotes only act as separators. */
struct statement {
    char words[4][CELL_BYTES];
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
           text_list_next(&rest, statement->words[statement->count], CELL_BYTES))
        statement->count++;
}

bool pgbouncer_tell(struct world *world, uint32_t id, const struct command *words,
                    struct text *answer, struct error *error)
{
    struct statement said = {0};
    statement_read(&said, words);
    const char *verb = said.words[0];
    bool alone = said.count == 1 || (said.count == 2 && strcmp(said.words[1], "app") == 0);
    for (size_t i = 0; i < sizeof tables / sizeof *tables; i++)
        if (said.count == 2 && text_same_key(verb, "SHOW") &&
            text_same_key(said.words[1], tables[i].name)) {
            table_add(world, id, &tables[i], answer);
            return true;
        }
    if (said.count == 3 && text_same_key(verb, "SET")) {
        set(world, id, said.words[1], said.words[2], answer);
    } else if (alone && (text_same_key(verb, "PAUSE") || text_same_key(verb, "RESUME"))) {
        pause_set(world, id, text_same_key(verb, "PAUSE"), answer);
    } else if (alone && text_same_key(verb, "RECONNECT")) {
        component_log(world, id, "LOG RECONNECT command issued");
        pgbouncer_servers_retire(world, id);
        text_add(answer, "RECONNECT");
    } else {
        return error_set(error, ERROR_BOUNCER_TELL, 0, NULL);
    }
    pgbouncer_settle(world, id);
    return true;
}
