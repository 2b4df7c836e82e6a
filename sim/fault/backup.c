/* Implements the database commands `promote`, `dump`, `base-backup` and `restore`. */
#include "sim/fault/fault.h"

#include <string.h>

#include "sim/machine/machine.h"
#include "sim/sql/backup.h"
#include "sim/sql/sql.h"

static uint32_t parse_database_argument(struct world *world, const struct command *command,
                                        unsigned max_words, struct error *error)
{
    if (!need_count(command, 2, max_words, fault_usage(command), error))
        return 0;
    uint32_t id = need_component(world, command, 1, error);
    if (id == 0 || sql_is_database(component_at(world, id)->kind))
        return id;
    error_set(error, ERROR_SQL_NO_DATABASE, 1, command_word(command, 1),
              component_kind(world, id)->name);
    return 0;
}

static bool reject_backup_command(const struct command *command, const struct error_code *code,
                                  struct error *error)
{
    return error_set(error, code, 1, command_word(command, 1));
}

static bool reject_extra_argument(const struct command *command, unsigned arg_index,
                                  struct error *error)
{
    return error_set(error, ERROR_EXTRA_WORD, (uint16_t)arg_index, command_word(command, arg_index),
                     fault_usage(command));
}

/* Returns whether the argument starts with `key`. If so, `value` becomes a copy of the command
 * in which that argument is only the text after the key. */
static bool extract_option_value(const struct command *command, unsigned arg_index, const char *key,
                                 struct command *value)
{
    if (strncmp(command_word(command, arg_index), key, strlen(key)) != 0)
        return false;
    *value = *command;
    value->words[arg_index].start = (uint16_t)(value->words[arg_index].start + strlen(key));
    return true;
}

/* An admin tool needs a database that is running and accepts queries. */
static bool need_serving_database(const struct world *world, const struct command *command,
                                  uint32_t id, struct error *error)
{
    if (!component_at(world, id)->up)
        return reject_backup_command(command, ERROR_NOT_UP, error);
    if (component_at(world, id)->paused)
        return reject_backup_command(command, ERROR_IS_PAUSED, error);
    return sql_is_serving(sql_of(world, id)) ||
           reject_backup_command(command, ERROR_COPY_NOT_READY, error);
}

bool fault_promote(struct world *world, const struct command *command, struct text *,
                   struct error *error)
{
    uint32_t id = parse_database_argument(world, command, 2, error);
    if (id == 0 || !need_serving_database(world, command, id, error))
        return false;
    return replication_promote(world, id) ||
           reject_backup_command(command, ERROR_COPY_NO_STANDBY, error);
}

static bool start_backup_command(struct world *world, const struct command *command,
                                 enum backup_kind kind, struct error *error)
{
    struct command value;
    uint32_t id = parse_database_argument(world, command, kind == BACKUP_DUMP ? 4 : 3, error);
    if (id == 0)
        return false;
    if (kind == BACKUP_BASE && sql_dialect_of(world, id) != SQL_POSTGRES)
        return error_set(error, ERROR_COPY_POSTGRES_ONLY, 0, command_word(command, 0),
                         component_kind(world, id)->name, command_word(command, 1));
    uint32_t machine = kind == BACKUP_BASE ? backup_archive_machine(world, id) : 0;
    static const unsigned modes[] = {0, LOCK_READ, LOCK_READ_ONLY};
    const char *lock_choices =
        sql_dialect_of(world, id) == SQL_POSTGRES ? "none|metadata" : "none|metadata|tables";
    uint64_t lock = kind == BACKUP_DUMP;
    for (unsigned arg_index = 2; arg_index < command->count; arg_index++) {
        if (kind == BACKUP_DUMP && extract_option_value(command, arg_index, "lock=", &value)) {
            const bool is_valid = value_parse(command_word(&value, arg_index), UNIT_CHOICE,
                                              lock_choices, &lock, error);
            error->word = (uint16_t)arg_index;
            if (!is_valid)
                return false;
        } else if (!extract_option_value(command, arg_index, "to=", &value)) {
            return reject_extra_argument(command, arg_index, error);
        } else if ((machine = need_machine(world, &value, arg_index, error)) == 0) {
            return false;
        }
    }
    backup_begin(world, id, kind, machine != 0 ? machine : component_at(world, id)->machine,
                 modes[lock]);
    return true;
}

bool fault_dump(struct world *world, const struct command *command, struct text *,
                struct error *error)
{
    return start_backup_command(world, command, BACKUP_DUMP, error);
}

bool fault_base_backup(struct world *world, const struct command *command, struct text *,
                       struct error *error)
{
    return start_backup_command(world, command, BACKUP_BASE, error);
}

enum { FROM_DUMP, FROM_ARCHIVE, FROM_PRIMARY, FROM_UNSPECIFIED };

static bool parse_restore_options(struct world *world, const struct command *command,
                                  uint64_t *from, struct restore_options *options,
                                  struct error *error)
{
    struct command value;
    for (unsigned i = 2; i < command->count; i++) {
        bool is_valid;
        if (extract_option_value(command, i, "from=", &value))
            is_valid = need_value(&value, i, UNIT_CHOICE, "dump|archive|primary", from, error);
        else if (extract_option_value(command, i, "until=", &value))
            is_valid = need_value(&value, i, UNIT_DURATION, NULL, &options->until_ns, error);
        else if (extract_option_value(command, i, "on=", &value))
            is_valid = (options->machine = need_machine(world, &value, i, error)) != 0;
        else
            is_valid = reject_extra_argument(command, i, error);
        if (!is_valid)
            return false;
    }
    options->with_log = *from == FROM_ARCHIVE;
    return *from != FROM_UNSPECIFIED ||
           error_set(error, ERROR_MISSING_WORD, 1, command_word(command, 1), fault_usage(command));
}

static bool rebuild_standby_from_primary(struct world *world, const struct command *command,
                                         uint32_t id, struct error *error)
{
    if (!need_count(command, 3, 3, fault_usage(command), error) ||
        !need_serving_database(world, command, id, error))
        return false;
    if (*sql_text(world, id, SQL_REPLICAOF) == 0)
        return reject_backup_command(command, ERROR_COPY_NO_STANDBY, error);
    backup_reinitialize_standby(world, id);
    return true;
}

bool fault_restore(struct world *world, const struct command *command, struct text *answer,
                   struct error *error)
{
    struct restore_options options = {.until_ns = TIME_NEVER};
    uint64_t from = FROM_UNSPECIFIED;
    uint32_t id = parse_database_argument(world, command, 5, error);
    if (id == 0 || !parse_restore_options(world, command, &from, &options, error))
        return false;
    if (from == FROM_PRIMARY)
        return rebuild_standby_from_primary(world, command, id, error);
    if (!machine_require_up(world, component_at(world, id)->machine, 1, error))
        return false;
    if (component_at(world, id)->paused)
        return reject_backup_command(command, ERROR_IS_PAUSED, error);
    if (*sql_text(world, id, SQL_REPLICAOF) != 0)
        return reject_backup_command(command, ERROR_COPY_IS_STANDBY, error);
    if (backup_is_restoring(world, id))
        return reject_backup_command(command, ERROR_COPY_RESTORES, error);
    if (sql_of(world, id)->replication.standby && sql_is_serving(sql_of(world, id)))
        return reject_backup_command(command, ERROR_COPY_NOT_READY, error);
    bool needs_base_backup = options.with_log && sql_dialect_of(world, id) == SQL_POSTGRES;
    return backup_restore(world, id, &options, answer) ||
           error_set(error, ERROR_COPY_NONE, 1, needs_base_backup ? "base-backup" : "dump",
                     command_word(command, 1));
}
