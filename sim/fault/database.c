/*
 * Implements the database faults `long-transaction`, `alter-table`, `lock-table`, `drop-table` and
 * `kill-backend`.
 */
#include "sim/fault/fault.h"

#include "sim/sql/admin_session.h"
#include "sim/sql/sql.h"

#define YEAR_NS (365ull * 86400 * SECOND_NS)

static uint32_t need_database(struct world *world, const struct command *command,
                              struct error *error)
{
    if (!need_count(command, 2, COMMAND_WORDS, fault_usage(command), error))
        return 0;
    uint32_t id = need_process(world, command, 1, error);
    if (id == 0)
        return 0;
    const struct component *component = component_at(world, id);
    if (!sql_is_database(component->kind))
        return error_set(error, ERROR_SQL_NO_DATABASE, 1, component->name,
                         component_kind(world, id)->name);
    return component->paused ? error_set(error, ERROR_IS_PAUSED, 1, component->name) : id;
}

/* Returns the text after `key=`, or NULL if the argument has a different key. */
static const char *value_of(const char *argument, const char *key)
{
    char actual_key[32];
    size_t bytes = strcspn(argument, "=");
    text_add_bytes(&TEXT(actual_key), argument, bytes);
    return argument[bytes] == '=' && text_same_key(actual_key, key) ? argument + bytes + 1 : NULL;
}

/* A number without a unit is read in the unit of the real setting. */
static bool parse_duration(const char *argument, enum unit unit, uint64_t *ns, struct error *error)
{
    uint64_t multiplier = unit == UNIT_MS ? MS_NS : 1;
    if (!value_parse(argument, unit, NULL, ns, error))
        return false;
    if (*ns > YEAR_NS / multiplier)
        return error_set(error, ERROR_OUT_OF_RANGE, 0, argument, "0s", "365d");
    *ns *= multiplier;
    return true;
}

static bool parse_admin_session_option(const struct command *command, unsigned arg_index,
                                       bool is_postgres, struct admin_session_request *options,
                                       struct error *error)
{
    const char *argument = command_word(command, arg_index), *value;
    bool is_row_statement = options->type == SQL_SELECT || options->type == SQL_UPDATE, is_valid;
    uint64_t op = 0;
    if (is_row_statement && (value = value_of(argument, "op")) != NULL) {
        is_valid = value_parse(value, UNIT_CHOICE, "select|update", &op, error);
        options->type = op == 0 ? SQL_SELECT : SQL_UPDATE;
    } else if (is_row_statement && (value = value_of(argument, "key")) != NULL) {
        is_valid = value_parse(value, UNIT_COUNT, NULL, &options->key, error) &&
                   (options->key <= INT64_MAX ||
                    error_set(error, ERROR_OUT_OF_RANGE, 0, value, "0", "9223372036854775807"));
    } else if (options->type == SQL_ALTER && (value = value_of(argument, "takes")) != NULL) {
        is_valid = parse_duration(value, UNIT_DURATION, &options->duration_ns, error);
    } else if (options->type == SQL_ALTER && (value = value_of(argument, "lock")) != NULL) {
        static const uint16_t modes[] = {LOCK_EXCLUSIVE, LOCK_NO_WRITE, LOCK_UPGRADABLE};
        is_valid = value_parse(value, UNIT_CHOICE,
                               is_postgres ? "exclusive" : "exclusive|shared|none", &op, error);
        options->lock = modes[op];
    } else if ((value = value_of(argument, "lock_timeout")) != NULL) {
        is_valid = parse_duration(value, UNIT_MS, &options->lock_timeout_ns, error);
    } else if ((value = value_of(argument, "lock_wait_timeout")) != NULL) {
        is_valid = parse_duration(value, UNIT_SECONDS, &options->lock_timeout_ns, error);
    } else {
        return error_set(error, ERROR_EXTRA_WORD, (uint16_t)arg_index, argument,
                         fault_usage(command));
    }
    error->word = (uint16_t)arg_index;
    error->byte = (uint16_t)(value - argument);
    return is_valid;
}

static bool schedule_session_commit(struct world *world, const struct command *command,
                                    uint32_t pid, uint64_t duration_ns, struct error *error)
{
    char session[32];
    struct command end;
    text_printf(&TEXT(session), "commit=%u", pid);
    command_of(&end, command_word(command, 0), command_word(command, 1), session, "if-needed",
               (const char *)NULL);
    return fault_end_after(world, duration_ns, &end, error);
}

static bool commit_admin_session(struct world *world, const struct command *command,
                                 struct error *error)
{
    uint32_t id = component_find(world, command_word(command, 1));
    const char *session = value_of(command_word(command, 2), "commit");
    uint64_t pid;
    if (id != 0 && sql_is_database(component_at(world, id)->kind) && session != NULL &&
        value_parse(session, UNIT_COUNT, NULL, &pid, error) && pid != 0)
        admin_session_end(world, id, (uint32_t)pid);
    return true;
}

static bool start_admin_session_command(struct world *world, const struct command *command,
                                        enum sql_type type, struct text *output,
                                        struct error *error)
{
    struct admin_session_request options = {
        .type = (uint16_t)type, .duration_ns = type == SQL_ALTER ? ADMIN_SESSION_ALTER_NS : 0};
    bool stays_open = type == SQL_SELECT || type == SQL_LOCK;
    if (stays_open && fault_if_needed(command))
        return commit_admin_session(world, command, error);
    uint32_t id = need_database(world, command, error);
    const char *table = command_word(command, 2);
    bool has_table_name = table[0] != 0 && strchr(table, '=') == NULL && strcmp(table, "for") != 0;
    unsigned arg_index = has_table_name ? 3 : 2;
    uint64_t duration_ns;
    if (id == 0)
        return false;
    for (; arg_index < command->count &&
           !(stays_open && strcmp(command_word(command, arg_index), "for") == 0);
         arg_index++)
        if (!parse_admin_session_option(command, arg_index,
                                        sql_dialect_of(world, id) == SQL_POSTGRES, &options, error))
            return false;
    if (!fault_duration(command, arg_index, "for", &duration_ns, error))
        return false;
    options.table = sql_table(world, has_table_name ? table : "");
    if (options.table == SQL_NO_NUMBER)
        return error_set(error, ERROR_SQL_TOO_MANY_TABLES, 2, table, "1000");
    uint32_t pid = admin_session_begin(world, id, &options, output);
    return pid == 0 || duration_ns == 0 ||
           schedule_session_commit(world, command, pid, duration_ns, error);
}

bool fault_long_transaction(struct world *world, const struct command *command, struct text *answer,
                            struct error *error)
{
    return start_admin_session_command(world, command, SQL_SELECT, answer, error);
}

bool fault_alter_table(struct world *world, const struct command *command, struct text *answer,
                       struct error *error)
{
    return start_admin_session_command(world, command, SQL_ALTER, answer, error);
}

bool fault_lock_table(struct world *world, const struct command *command, struct text *answer,
                      struct error *error)
{
    return start_admin_session_command(world, command, SQL_LOCK, answer, error);
}

bool fault_drop_table(struct world *world, const struct command *command, struct text *answer,
                      struct error *error)
{
    return start_admin_session_command(world, command, SQL_DROP, answer, error);
}

bool fault_kill_backend(struct world *world, const struct command *command, struct text *,
                        struct error *error)
{
    uint32_t id = need_database(world, command, error);
    if (id == 0 || !need_count(command, 2, 2, fault_usage(command), error))
        return false;
    if (!component_at(world, id)->up)
        return error_set(error, ERROR_NOT_UP, 1, component_at(world, id)->name);
    sql_kill_backend(world, id);
    return true;
}
