/*
 * Defines the names and sizes of SQL messages, the exact error texts, and the registry of table
 * names.
 */
#include <string.h>

#include "sim/net/sql.h"
#include "sim/net/tcp/tcp.h"

/* --- Errors ----------------------------------------------------------------------------------- */

struct sql_error_display {
    const char *code, *message; /* {0} is the table, and {1} its unique index. */
};

#define STARTUP_ERROR(words)                                                                       \
    {                                                                                              \
        {                                                                                          \
            "57P03", "FATAL:  the database system is " words                                       \
        }                                                                                          \
    }
#define CLOSED {"08006", "server closed the connection unexpectedly"}

/* A dialect without its own entry uses that of the previous dialect. */
static const struct sql_error_display errors[SQL_ERRORS][SQL_DIALECTS] = {
    [SQL_NO_ERROR] = {{"00000", ""}},
    [SQL_RESERVED_SLOTS] = {{"53300", "FATAL:  remaining connection slots are reserved for "
                                      "non-replication superuser connections"},
                            {"1040", "Too many connections"}},
    [SQL_TOO_MANY_CLIENTS] = {{"53300", "FATAL:  sorry, too many clients already"},
                              {"1040", "Too many connections"}},
    [SQL_STARTING_UP] = STARTUP_ERROR("starting up"),
    [SQL_NOT_YET_ACCEPTING] = STARTUP_ERROR("not yet accepting connections"),
    [SQL_IN_RECOVERY] = STARTUP_ERROR("in recovery mode"),
    [SQL_SHUTTING_DOWN] = STARTUP_ERROR("shutting down"),
    [SQL_TERMINATED] = {{"57P01", "FATAL:  terminating connection due to administrator command"},
                        {"1053", "Server shutdown in progress"}},
    [SQL_IDLE_IN_TRANSACTION] = {{"25P03", "FATAL:  terminating connection due to "
                                           "idle-in-transaction timeout"}},
    [SQL_IDLE_SESSION] = {{"57P05", "FATAL:  terminating connection due to idle-session timeout"}},
    [SQL_STATEMENT_TIMEOUT] = {{"57014", "ERROR:  canceling statement due to statement timeout"}},
    [SQL_CANCELED] = {{"57014", "ERROR:  canceling statement due to user request"},
                      {"1317", "Query execution was interrupted"}},
    [SQL_LOCK_TIMEOUT] = {{"55P03", "ERROR:  canceling statement due to lock timeout"},
                          {"1205", "Lock wait timeout exceeded; try restarting transaction"}},
    [SQL_DEADLOCK] = {{"40P01", "ERROR:  deadlock detected"},
                      {"1213",
                       "Deadlock found when trying to get lock; try restarting transaction"}},
    [SQL_ABORTED] = {{"25P02", "ERROR:  current transaction is aborted, commands ignored until end "
                               "of transaction block"}},
    [SQL_READ_ONLY] = {{"25006", "ERROR:  cannot execute INSERT in a read-only transaction"},
                       {"1290", "The MySQL server is running with the --read-only option so it "
                                "cannot execute this statement"},
                       {"1290", "The MariaDB server is running with the --read-only option so it "
                                "cannot execute this statement"}},
    [SQL_READ_ONLY_UPDATE] = {{"25006",
                               "ERROR:  cannot execute UPDATE in a read-only transaction"}},
    [SQL_NO_TABLE] = {{"42P01", "ERROR:  relation \"{0}\" does not exist"},
                      {"1146", "Table 'app.{0}' doesn't exist"}},
    [SQL_NO_STATEMENT] = {{"26000", "ERROR:  prepared statement \"s1\" does not exist"},
                          {"1243", "Unknown prepared statement handler (s1) given to EXECUTE"}},
    [SQL_DISK_FULL] = {{"53100",
                        "ERROR:  could not extend file \"base/16385/16391\": No space left "
                        "on device"},
                       {"1114", "The table '{0}' is full"}},
    [SQL_DISK_FAILED] = {{"58030", "ERROR:  could not extend file \"base/16385/16391\": "
                                   "Input/output error"},
                         {"1030", "Got error 5 - 'Input/output error' from storage engine"}},
    [SQL_RECOVERY_CONFLICT] = {{"40001",
                                "ERROR:  canceling statement due to conflict with recovery"}},
    [SQL_CONNECTION_LOST] = {CLOSED,
                             {"2013", "Lost connection to MySQL server during query"},
                             {"2013", "Lost connection to server during query"}},
    [SQL_GONE_AWAY] = {CLOSED,
                       {"2013", "Lost connection to MySQL server during query"},
                       {"2006", "MySQL server has gone away"}},
    [SQL_NO_MORE_CLIENTS] = {{"08P01", "FATAL:  no more connections allowed (max_client_conn)"}},
    /* libpq reports both parts, and some drivers pass on only the second. */
    [SQL_QUERY_WAIT_TIMEOUT] = {{"08P01", "FATAL:  query_wait_timeout server closed the connection "
                                          "unexpectedly"}},
    [SQL_LOGIN_FAILING] = {{"08P01", "FATAL:  server login has been failing, try again later "
                                     "(server_login_retry) server closed the connection "
                                     "unexpectedly"}},
    [SQL_STATEMENT_POOLING] = {{"08P01", "FATAL:  transaction blocks not allowed in statement "
                                         "pooling mode"}},
    [SQL_SUPER_READ_ONLY] = {{"1290", "The MySQL server is running with the --super-read-only "
                                      "option so it cannot execute this statement"}},
    [SQL_INACTIVE] = {{"4031", "The client was disconnected by the server because of inactivity. "
                               "See wait_timeout and interactive_timeout for configuring this "
                               "behavior."}},
    [SQL_USER_LOCK_DEADLOCK] =
        {{"3058", "Deadlock found when trying to get user-level lock; try rolling back "
                  "transaction/releasing locks and restarting lock acquisition."}},
    [SQL_DUPLICATE_KEY] = {{"23505", "ERROR:  duplicate key value violates unique constraint "
                                     "\"{0}_{1}\""},
                           {"1062", "Duplicate entry for key '{0}.{1}'"}},
    [SQL_CONCURRENT_UPDATE] = {{"40001",
                                "ERROR:  could not serialize access due to concurrent update"}},
    [SQL_SERIALIZATION_FAILURE] = {{"40001", "ERROR:  could not serialize access due to read/write "
                                             "dependencies among transactions"}},
    [SQL_NO_PARENT_ROW] = {{"23503", "ERROR:  insert or update on table \"{0}\" violates foreign "
                                     "key constraint \"{0}_value_fkey\""},
                           {"1452", "Cannot add or update a child row: a foreign key constraint "
                                    "fails"}},
    [SQL_ROW_IS_REFERENCED] = {{"23503", "ERROR:  update or delete on table \"{0}\" violates "
                                         "foreign key constraint"},
                               {"1451", "Cannot delete or update a parent row: a foreign key "
                                        "constraint fails"}},
};

static const struct sql_error_display *find_sql_error_text(enum sql_dialect dialect,
                                                           enum sql_error error)
{
    const struct sql_error_display *entry = &errors[error][dialect];
    while (entry->code == NULL)
        entry--;
    return entry;
}

const char *sql_error_code(enum sql_dialect dialect, enum sql_error error)
{
    return find_sql_error_text(dialect, error)->code;
}

void sql_append_error(struct text *text, const struct world *world, enum sql_dialect dialect,
                      enum sql_error error, uint32_t table)
{
    static const char *const indexes[2][2] = {{"PRIMARY", "id"}, {"pkey", "id_key"}};
    const uint32_t declared = error == SQL_DUPLICATE_KEY ? sql_table_component(world, table) : 0;
    const bool is_secondary =
        declared != 0 && parameter_is_set_to(world, declared, "unique", "secondary");
    TEXT_TEMPLATE(text, find_sql_error_text(dialect, error)->message, sql_table_name(world, table),
                  indexes[dialect == SQL_POSTGRES][is_secondary]);
}

/* --- Tables ----------------------------------------------------------------------------------- */

#define TABLE_NAME_BYTES 64u /* NAMEDATALEN */

struct table_name {
    char name[TABLE_NAME_BYTES];
    uint32_t component;
};

static struct table_name *name_at(const struct world *world, uint32_t table)
{
    return table == 0 || table > world->tables.count
               ? NULL
               : vector_at(&world->region, &world->tables, table - 1);
}

const char *sql_table_name(const struct world *world, uint32_t table)
{
    return name_at(world, table) != NULL ? name_at(world, table)->name : "data";
}

uint32_t sql_table_component(const struct world *world, uint32_t table)
{
    return name_at(world, table) != NULL ? name_at(world, table)->component : 0;
}

/* The search goes backwards because a declared table `data` hides the implicit one. */
uint16_t sql_table_find(const struct world *world, const char *name)
{
    for (uint32_t table = name[0] != 0 ? world->tables.count + 1 : 1; table-- > 0;)
        if (name[0] == 0 || strncmp(name, sql_table_name(world, table), TABLE_NAME_BYTES - 1) == 0)
            return (uint16_t)table;
    return SQL_NO_NUMBER;
}

static uint16_t append_table_name(struct world *world, const char *name)
{
    struct table_name *added = world->tables.count + 1 < SQL_TABLES_MAX
                                   ? vector_push(&world->region, &world->tables, sizeof *added)
                                   : NULL;
    if (added == NULL)
        return SQL_NO_NUMBER;
    text_add(&TEXT(added->name), name);
    return (uint16_t)world->tables.count;
}

uint16_t sql_table(struct world *world, const char *name)
{
    const uint16_t table = sql_table_find(world, name);
    return table != SQL_NO_NUMBER ? table : append_table_name(world, name);
}

uint16_t sql_table_declare(struct world *world, uint32_t component)
{
    const char *name = component_at(world, component)->name;
    uint16_t table = sql_table(world, name);
    table = table != 0 ? table : append_table_name(world, name);
    if (name_at(world, table) != NULL)
        name_at(world, table)->component = component;
    return table;
}

void sql_table_retire(struct world *world, uint32_t table)
{
    if (name_at(world, table) != NULL)
        memset(name_at(world, table), 0, sizeof(struct table_name));
}

/* --- Messages --------------------------------------------------------------------------------- */

#define ROW(type) [(type) & 0xff]

static const uint8_t sizes[SQL_TYPES_END & 0xff] = {
    ROW(SQL_HELLO) = 84,    ROW(SQL_CHALLENGE) = 78, ROW(SQL_AUTH_RESPONSE) = 104,
    ROW(SQL_READY) = 64,    ROW(SQL_BEGIN) = 11,     ROW(SQL_COMMIT) = 12,
    ROW(SQL_ROLLBACK) = 14, ROW(SQL_SELECT) = 48,    ROW(SQL_INSERT) = 44,
    ROW(SQL_UPDATE) = 52,   ROW(SQL_PING) = 6,       ROW(SQL_SET) = 36,
    ROW(SQL_PREPARE) = 60,  ROW(SQL_RESET) = 17,     ROW(SQL_CANCEL) = 16,
    ROW(SQL_QUIT) = 5,      ROW(SQL_ALTER) = 48,     ROW(SQL_LOCK) = 24,
    ROW(SQL_DROP) = 24,     ROW(SQL_OK) = 22,        ROW(SQL_ERROR) = 110,
    ROW(SQL_DELETE) = 44};

struct message sql_message(enum sql_dialect dialect, enum sql_type type)
{
    return (struct message){.bytes = sizes[type & 0xff],
                            .type = (uint16_t)type,
                            .flags = (uint16_t)((unsigned)dialect << SQL_DIALECT_SHIFT)};
}

struct message sql_error_message(enum sql_dialect dialect, enum sql_error error, bool fatal)
{
    struct message message = sql_message(dialect, SQL_ERROR);
    message.sql.error = (uint16_t)error;
    message.flags |= fatal ? SQL_FATAL | SQL_ROLLED_BACK : 0;
    return message;
}

/* With MySQL, the server sends the first message. */
void sql_login_begin(struct world *world, uint32_t socket, uint32_t id)
{
    const struct message hello = sql_message(SQL_POSTGRES, SQL_HELLO);
    if (sql_dialect_of(world, tcp_peer(world, socket, id)) == SQL_POSTGRES)
        tcp_send(world, socket, id, &hello);
}

enum sql_login sql_login_step(struct world *world, uint32_t socket, uint32_t id,
                              const struct message *response)
{
    if (response->type != SQL_CHALLENGE)
        return response->type == SQL_READY ? SQL_LOGIN_DONE : SQL_LOGIN_REFUSED;
    const struct message auth_response =
        sql_message(sql_message_dialect(response), SQL_AUTH_RESPONSE);
    tcp_send(world, socket, id, &auth_response);
    return SQL_LOGIN_IN_PROGRESS;
}

static void append_sql_row_key(struct text *text, const struct message *message)
{
    text_printf(text, " id=%" PRIu64, message->sql.key);
}

static void sql_error_display(struct text *text, const struct message *message)
{
    text_add_char(text, ' ');
    text_add(text,
             sql_error_code(sql_message_dialect(message), (enum sql_error)message->sql.error));
}

#define SQL_REQUEST_ROW(name, more)  {name, MESSAGE_IS_REQUEST, more, NULL, NULL}
#define SQL_RESPONSE_ROW(name, more) {name, MESSAGE_IS_RESPONSE, more, NULL, NULL}

static const struct message_row sql_rows[] = {
    ROW(SQL_HELLO) = SQL_REQUEST_ROW("Startup", NULL),
    ROW(SQL_CHALLENGE) = SQL_RESPONSE_ROW("Authentication", NULL),
    ROW(SQL_AUTH_RESPONSE) = SQL_REQUEST_ROW("Password", NULL),
    ROW(SQL_READY) = SQL_RESPONSE_ROW("Ready", NULL),
    ROW(SQL_BEGIN) = SQL_REQUEST_ROW("BEGIN", NULL),
    ROW(SQL_COMMIT) = SQL_REQUEST_ROW("COMMIT", NULL),
    ROW(SQL_ROLLBACK) = SQL_REQUEST_ROW("ROLLBACK", NULL),
    ROW(SQL_SELECT) = SQL_REQUEST_ROW("SELECT", append_sql_row_key),
    ROW(SQL_INSERT) = SQL_REQUEST_ROW("INSERT", NULL),
    ROW(SQL_UPDATE) = SQL_REQUEST_ROW("UPDATE", append_sql_row_key),
    ROW(SQL_PING) = SQL_REQUEST_ROW("Ping", NULL),
    ROW(SQL_SET) = SQL_REQUEST_ROW("SET", NULL),
    ROW(SQL_PREPARE) = SQL_REQUEST_ROW("PREPARE", NULL),
    ROW(SQL_RESET) = SQL_REQUEST_ROW("DISCARD ALL", NULL),
    ROW(SQL_CANCEL) = SQL_REQUEST_ROW("Cancel", NULL),
    ROW(SQL_QUIT) = SQL_REQUEST_ROW("Quit", NULL),
    ROW(SQL_ALTER) = SQL_REQUEST_ROW("ALTER TABLE", NULL),
    ROW(SQL_LOCK) = SQL_REQUEST_ROW("LOCK TABLE", NULL),
    ROW(SQL_DROP) = SQL_REQUEST_ROW("DROP TABLE", NULL),
    ROW(SQL_OK) = SQL_RESPONSE_ROW("OK", NULL),
    ROW(SQL_ERROR) = SQL_RESPONSE_ROW("ERROR", sql_error_display),
    ROW(SQL_DELETE) = SQL_REQUEST_ROW("DELETE", append_sql_row_key),
};

const struct protocol sql_protocol = {PROTOCOL_OF(KIND_POSTGRES), false,
                                      sizeof sql_rows / sizeof sql_rows[0], sql_rows};
