/*
 * Implements COMMAND, which describes the command table to clients (server.c of Redis 7.0).
 *
 * redis-cli builds its hints and help from COMMAND DOCS, and cluster clients use COMMAND to find
 * the key arguments.
 */
#include <string.h>

#include "sim/redis/real_names.h"
#include "sim/redis/commands/query.h"

#define COMMAND_NAME_BYTES 48u

static void reply_name(struct reply *reply, const struct redis_command *command)
{
    char name[COMMAND_NAME_BYTES] = "";
    text_add_lower(&TEXT(name), command->name);
    reply_words(reply, name);
}

/* Finds a command by a name such as "get" or "client|kill". */
static const struct redis_command *find_command_by_full_name(struct string name)
{
    const struct redis_command *command = command_find(name);
    for (uint32_t i = 0; command == NULL && command_subcommand_at(i) != NULL; i++)
        if (string_is(name, command_subcommand_at(i)->name))
            command = command_subcommand_at(i);
    return command;
}

static bool is_subcommand_of(const struct redis_command *subcommand,
                             const struct redis_command *command)
{
    size_t bytes = strlen(command->name);
    return strncmp(subcommand->name, command->name, bytes) == 0 && subcommand->name[bytes] == '|';
}

static uint32_t count_subcommands(const struct redis_command *command)
{
    uint32_t count = 0;
    for (uint32_t i = 0; command_subcommand_at(i) != NULL; i++)
        count += is_subcommand_of(command_subcommand_at(i), command);
    return count;
}

static uint32_t commands_count(void)
{
    uint32_t count = 0;
    while (command_at(count) != NULL)
        count++;
    return count;
}

/* --- INFO --------------------------------------------------------------------------------------
 */

static void reply_flags(struct reply *reply, const struct redis_command *command)
{
    static const struct {
        unsigned flag;
        const char *name;
    } flag_names[] = {{COMMAND_WRITES, "write"},     {COMMAND_READS, "readonly"},
                      {COMMAND_DENY_OOM, "denyoom"}, {COMMAND_MAY_REPLICATE, "pubsub"},
                      {COMMAND_LOADING, "loading"},  {COMMAND_SKIP_MONITOR, "admin"},
                      {COMMAND_NO_MULTI, "no_multi"}};
    bool movable = command_numkeys(command) != 0 || command->run == redis_xread;
    uint32_t count = movable;
    for (unsigned i = 0; i < sizeof flag_names / sizeof flag_names[0]; i++)
        count += (command->flags & flag_names[i].flag) != 0;
    reply_set(reply, count);
    if (movable)
        reply_status(reply, "movablekeys");
    for (unsigned i = 0; i < sizeof flag_names / sizeof flag_names[0]; i++)
        if ((command->flags & flag_names[i].flag) != 0)
            reply_status(reply, flag_names[i].name);
}

static void reply_pair(struct reply *reply, const char *name, int64_t number)
{
    reply_words(reply, name);
    reply_integer(reply, number);
}

/* Describes the key arguments by the first index, the last index and a step. */
static void reply_key_specs(struct reply *reply, const struct redis_command *command)
{
    reply_array(reply, command->first_key != 0);
    if (command->first_key == 0)
        return;
    reply_map(reply, 3);
    reply_words(reply, "flags");
    reply_set(reply, 1);
    reply_status(reply, (command->flags & COMMAND_WRITES) != 0 ? "RW" : "RO");
    reply_words(reply, "begin_search");
    reply_map(reply, 2);
    reply_words(reply, "type");
    reply_words(reply, "index");
    reply_words(reply, "spec");
    reply_map(reply, 1);
    reply_pair(reply, "index", command->first_key);
    reply_words(reply, "find_keys");
    reply_map(reply, 2);
    reply_words(reply, "type");
    reply_words(reply, "range");
    reply_words(reply, "spec");
    reply_map(reply, 3);
    reply_pair(reply, "lastkey",
               command->last_key < 0 ? command->last_key : command->last_key - command->first_key);
    reply_pair(reply, "keystep", command->key_step);
    reply_pair(reply, "limit", 0);
}

static void reply_command_info(struct reply *reply, const struct redis_command *command)
{
    bool writes = (command->flags & COMMAND_WRITES) != 0,
         reads = (command->flags & COMMAND_READS) != 0;
    reply_array(reply, 10);
    reply_name(reply, command);
    reply_integer(reply, command->arity);
    reply_flags(reply, command);
    reply_integer(reply, command->first_key);
    reply_integer(reply, command->last_key);
    reply_integer(reply, command->key_step);
    reply_set(reply, writes || reads);
    if (writes || reads)
        reply_status(reply, writes ? "@write" : "@read");
    reply_array(reply, 0); /* There are no tips. */
    reply_key_specs(reply, command);
    reply_array(reply, count_subcommands(command));
    for (uint32_t i = 0; command_subcommand_at(i) != NULL; i++)
        if (is_subcommand_of(command_subcommand_at(i), command))
            reply_command_info(reply, command_subcommand_at(i));
}

void redis_command_all(struct query *query)
{
    reply_array(query->reply, commands_count());
    for (uint32_t i = 0; command_at(i) != NULL; i++)
        reply_command_info(query->reply, command_at(i));
    query->cost_ns = (uint64_t)commands_count() * 10 * REPLY_ELEMENT_NS;
}

void redis_command_info(struct query *query)
{
    if (query->count == 2) {
        redis_command_all(query);
        return;
    }
    reply_array(query->reply, query->count - 2);
    for (uint32_t i = 2; i < query->count; i++) {
        const struct redis_command *command = find_command_by_full_name(query->words[i]);
        if (command == NULL)
            reply_nil(query->reply);
        else
            reply_command_info(query->reply, command);
    }
}

void redis_command_count(struct query *query)
{
    reply_integer(query->reply, commands_count());
}

/* --- LIST --------------------------------------------------------------------------------------
 */

/* There are no modules and no ACL categories, so those filters match nothing. */
void redis_command_list(struct query *query)
{
    bool has_filter = query->count == 5 && query_is(query, 2, "FILTERBY");
    bool by_pattern = has_filter && query_is(query, 3, "PATTERN");
    uint32_t count = 0, reply_start = reply_array_begin(query->reply);
    if (query->count != 2 && !by_pattern &&
        !(has_filter && (query_is(query, 3, "MODULE") || query_is(query, 3, "ACLCAT")))) {
        reply_error(query->reply, syntax_error);
        return;
    }
    for (uint32_t i = 0; query->count == 2 || by_pattern; i++) {
        const struct redis_command *command = command_at(i);
        char name[COMMAND_NAME_BYTES] = "";
        if (command == NULL) /* Continue with the subcommands. */
            command = command_subcommand_at(i - commands_count());
        if (command == NULL)
            break;
        text_add_lower(&TEXT(name), command->name);
        if (by_pattern && !string_matches(query->words[4], string_of(name)))
            continue;
        reply_words(query->reply, name);
        count++;
    }
    reply_array_end(query->reply, reply_start, count);
}

/* --- GETKEYS -----------------------------------------------------------------------------------
 */

void redis_command_getkeys(struct query *query)
{
    const struct redis_command *command = command_find(query->words[2]);
    const struct redis_command *subcommand =
        command == NULL || query->count < 4 ? NULL
                                            : command_find_subcommand(command, query->words[3]);
    const struct string *argv = query->words + 2;
    int count = (int)query->count - 2;
    uint32_t key_count = 0, index = 0, reply_start = reply_array_begin(query->reply);
    command = subcommand != NULL ? subcommand : command;
    if (command == NULL) {
        reply_error(query->reply, "ERR Invalid command specified");
    } else if (command->first_key == 0 && command_numkeys(command) == 0 &&
               command->run != redis_xread) {
        reply_error(query->reply, "ERR The command has no key arguments");
    } else if (command->arity < 0 ? count < -command->arity : count != command->arity) {
        reply_error(query->reply, "ERR Invalid number of arguments specified for command");
    } else {
        for (; command_key_next(command, argv, (uint32_t)count, &index); key_count++)
            reply_word(query->reply, argv[index]);
        reply_array_end(query->reply, reply_start, key_count);
    }
}

/* --- DOCS --------------------------------------------------------------------------------------
 */

/* Reads the next argument in the table's notation, which is a word or a group in brackets. */
static bool next_argument(const char **cursor, struct string *argument)
{
    const char *c = *cursor;
    int depth = 0;
    while (*c == ' ')
        c++;
    *argument = (struct string){c, 0};
    for (; *c != '\0' && (*c != ' ' || depth > 0); c++)
        depth += *c == '[' ? 1 : *c == ']' ? -1 : 0;
    argument->bytes = (uint32_t)(c - argument->at);
    *cursor = c;
    return argument->bytes > 0;
}

/* Returns true if `next` repeats the argument, as "[key ...]" does after "key". */
static bool is_repeated_argument(struct string argument, struct string next)
{
    return next.bytes == argument.bytes + 6 && next.at[0] == '[' &&
           memcmp(next.at + 1, argument.at, argument.bytes) == 0 &&
           memcmp(next.at + 1 + argument.bytes, " ...]", 5) == 0;
}

static void reply_argument(struct reply *reply, struct string argument, bool repeats)
{
    bool optional = argument.at[0] == '[' && argument.at[argument.bytes - 1] == ']';
    if (optional)
        argument = (struct string){argument.at + 1, argument.bytes - 2};
    reply_map(reply, 2u + (repeats || optional));
    reply_words(reply, "name");
    reply_word(reply, argument);
    reply_words(reply, "type");
    reply_words(reply, string_is(argument, "key") ? "key" : "string");
    if (!repeats && !optional)
        return;
    reply_words(reply, "flags");
    reply_set(reply, 1);
    reply_status(reply, repeats ? "multiple" : "optional");
}

static void reply_arguments(struct reply *reply, const char *notation)
{
    struct string argument, next;
    uint32_t count = 0, reply_start = reply_array_begin(reply);
    while (next_argument(&notation, &argument)) {
        const char *rest = notation;
        bool repeats = next_argument(&rest, &next) && is_repeated_argument(argument, next);
        if (repeats)
            notation = rest;
        reply_argument(reply, argument, repeats);
        count++;
    }
    reply_array_end(reply, reply_start, count);
}

/* A subcommand belongs to the group of its command. */
static const char *command_group(const struct redis_command *command)
{
    char name[COMMAND_NAME_BYTES] = "";
    const char *end = strchr(command->name, '|');
    text_add_bytes(&TEXT(name), command->name,
                   end == NULL ? strlen(command->name) : (size_t)(end - command->name));
    const char *group = redis_command_group(name);
    return group == NULL ? "generic" : group;
}

/* Both languages are included, because the app user's language is unknown. */
static void append_summary(struct text *text, const struct redis_command *command)
{
    text_printf(text, "%s / %s", command->en, command->ko);
}

static void reply_docs(struct reply *reply, const struct redis_command *command)
{
    char summary[400];
    uint32_t subcommands = count_subcommands(command);
    bool has_arguments = command->arguments[0] != '\0' && subcommands == 0;
    append_summary(&TEXT(summary), command);
    reply_name(reply, command);
    reply_map(reply, 2u + has_arguments + (subcommands > 0));
    reply_words(reply, "summary");
    reply_words(reply, summary);
    reply_words(reply, "group");
    reply_words(reply, command_group(command));
    if (has_arguments) {
        reply_words(reply, "arguments");
        reply_arguments(reply, command->arguments);
    }
    if (subcommands == 0)
        return;
    reply_words(reply, "subcommands");
    reply_map(reply, subcommands);
    for (uint32_t i = 0; command_subcommand_at(i) != NULL; i++)
        if (is_subcommand_of(command_subcommand_at(i), command))
            reply_docs(reply, command_subcommand_at(i));
}

void redis_command_docs(struct query *query)
{
    uint32_t count = 0;
    for (uint32_t i = 2; i < query->count; i++)
        count += find_command_by_full_name(query->words[i]) != NULL;
    query->cost_ns =
        (uint64_t)(query->count == 2 ? commands_count() : count) * 20 * REPLY_ELEMENT_NS;
    if (query->count == 2) {
        reply_map(query->reply, commands_count());
        for (uint32_t i = 0; command_at(i) != NULL; i++)
            reply_docs(query->reply, command_at(i));
        return;
    }
    reply_map(query->reply, count);
    for (uint32_t i = 2; i < query->count; i++) {
        const struct redis_command *command = find_command_by_full_name(query->words[i]);
        if (command != NULL)
            reply_docs(query->reply, command);
    }
}

/* --- HELP --------------------------------------------------------------------------------------
 */

void reply_subcommand_help(struct query *query)
{
    const struct redis_command *command = command_find(query->words[0]);
    reply_array(query->reply, 1 + 2 * count_subcommands(command));
    char line[400];
    struct text text = TEXT(line);
    text_printf(&text,
                "%s <subcommand> [<arg> [value] [opt] ...]. Subcommands are:", command->name);
    reply_status(query->reply, line);
    for (uint32_t i = 0; command_subcommand_at(i) != NULL; i++) {
        const struct redis_command *subcommand = command_subcommand_at(i);
        if (!is_subcommand_of(subcommand, command))
            continue;
        text_clear(&text);
        text_printf(&text, "%s%s%s", strchr(subcommand->name, '|') + 1,
                    subcommand->arguments[0] != '\0' ? " " : "", subcommand->arguments);
        reply_status(query->reply, line);
        text_clear(&text);
        text_add(&text, "    ");
        append_summary(&text, subcommand);
        reply_status(query->reply, line);
    }
}
