/*
 * Implements COMMAND, which describes the command table to clients (server.c of Redis 7.0).
 *
 * redis-cli builds its hints and help from COMMAND DOCS, and cluster clients use COMMAND to find
 * the key arguments.
 */
#include <string.h>

#include "sim/redis/real_names.h"
#include "sim/redis/commands/query.h"

#define LOWER_BYTES 48u

static void reply_name(struct reply *reply, const struct redis_command *row)
{
    char name[LOWER_BYTES] = "";
    text_add_lower(&TEXT(name), row->name);
    reply_words(reply, name);
}

/* Finds a command by a name such as "get" or "client|kill". */
static const struct redis_command *row_find(struct string name)
{
    const struct redis_command *row = command_find(name);
    for (uint32_t i = 0; row == NULL && command_subcommand_at(i) != NULL; i++)
        if (string_is(name, command_subcommand_at(i)->name))
            row = command_subcommand_at(i);
    return row;
}

static bool is_subcommand_of(const struct redis_command *subcommand,
                             const struct redis_command *row)
{
    size_t bytes = strlen(row->name);
    return strncmp(subcommand->name, row->name, bytes) == 0 && subcommand->name[bytes] == '|';
}

static uint32_t count_subcommands(const struct redis_command *row)
{
    uint32_t count = 0;
    for (uint32_t i = 0; command_subcommand_at(i) != NULL; i++)
        count += is_subcommand_of(command_subcommand_at(i), row);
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

static void reply_flags(struct reply *reply, const struct redis_command *row)
{
    static const struct {
        unsigned flag;
        const char *name;
    } rows[] = {{COMMAND_WRITES, "write"},     {COMMAND_READS, "readonly"},
                {COMMAND_GROWS, "denyoom"},    {COMMAND_PUSHES, "pubsub"},
                {COMMAND_LOADING, "loading"},  {COMMAND_UNSEEN, "admin"},
                {COMMAND_NO_MULTI, "no_multi"}};
    bool movable = command_numkeys(row) != 0 || row->run == redis_xread;
    uint32_t count = movable;
    for (unsigned i = 0; i < sizeof rows / sizeof rows[0]; i++)
        count += (row->flags & rows[i].flag) != 0;
    reply_set(reply, count);
    if (movable)
        reply_status(reply, "movablekeys");
    for (unsigned i = 0; i < sizeof rows / sizeof rows[0]; i++)
        if ((row->flags & rows[i].flag) != 0)
            reply_status(reply, rows[i].name);
}

static void reply_pair(struct reply *reply, const char *name, int64_t number)
{
    reply_words(reply, name);
    reply_integer(reply, number);
}

/* Describes the key arguments by the first index, the last index and a step. */
static void reply_key_specs(struct reply *reply, const struct redis_command *row)
{
    reply_array(reply, row->first_key != 0);
    if (row->first_key == 0)
        return;
    reply_map(reply, 3);
    reply_words(reply, "flags");
    reply_set(reply, 1);
    reply_status(reply, (row->flags & COMMAND_WRITES) != 0 ? "RW" : "RO");
    reply_words(reply, "begin_search");
    reply_map(reply, 2);
    reply_words(reply, "type");
    reply_words(reply, "index");
    reply_words(reply, "spec");
    reply_map(reply, 1);
    reply_pair(reply, "index", row->first_key);
    reply_words(reply, "find_keys");
    reply_map(reply, 2);
    reply_words(reply, "type");
    reply_words(reply, "range");
    reply_words(reply, "spec");
    reply_map(reply, 3);
    reply_pair(reply, "lastkey",
               row->last_key < 0 ? row->last_key : row->last_key - row->first_key);
    reply_pair(reply, "keystep", row->key_step);
    reply_pair(reply, "limit", 0);
}

static void reply_row(struct reply *reply, const struct redis_command *row)
{
    bool writes = (row->flags & COMMAND_WRITES) != 0, reads = (row->flags & COMMAND_READS) != 0;
    reply_array(reply, 10);
    reply_name(reply, row);
    reply_integer(reply, row->arity);
    reply_flags(reply, row);
    reply_integer(reply, row->first_key);
    reply_integer(reply, row->last_key);
    reply_integer(reply, row->key_step);
    reply_set(reply, writes || reads);
    if (writes || reads)
        reply_status(reply, writes ? "@write" : "@read");
    reply_array(reply, 0); /* There are no tips. */
    reply_key_specs(reply, row);
    reply_array(reply, count_subcommands(row));
    for (uint32_t i = 0; command_subcommand_at(i) != NULL; i++)
        if (is_subcommand_of(command_subcommand_at(i), row))
            reply_row(reply, command_subcommand_at(i));
}

void redis_command_all(struct query *query)
{
    reply_array(query->reply, commands_count());
    for (uint32_t i = 0; command_at(i) != NULL; i++)
        reply_row(query->reply, command_at(i));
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
        const struct redis_command *row = row_find(query->words[i]);
        if (row == NULL)
            reply_nil(query->reply);
        else
            reply_row(query->reply, row);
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
    bool filters = query->count == 5 && query_is(query, 2, "FILTERBY");
    bool by_pattern = filters && query_is(query, 3, "PATTERN");
    uint32_t count = 0, begun = reply_array_begin(query->reply);
    if (query->count != 2 && !by_pattern &&
        !(filters && (query_is(query, 3, "MODULE") || query_is(query, 3, "ACLCAT")))) {
        reply_error(query->reply, syntax_error);
        return;
    }
    for (uint32_t i = 0; query->count == 2 || by_pattern; i++) {
        const struct redis_command *row = command_at(i);
        char name[LOWER_BYTES] = "";
        if (row == NULL) /* Continue with the subcommands. */
            row = command_subcommand_at(i - commands_count());
        if (row == NULL)
            break;
        text_add_lower(&TEXT(name), row->name);
        if (by_pattern && !string_matches(query->words[4], string_of(name)))
            continue;
        reply_words(query->reply, name);
        count++;
    }
    reply_array_end(query->reply, begun, count);
}

/* --- GETKEYS -----------------------------------------------------------------------------------
 */

void redis_command_getkeys(struct query *query)
{
    const struct redis_command *row = command_find(query->words[2]);
    const struct redis_command *subcommand =
        row == NULL || query->count < 4 ? NULL : command_find_subcommand(row, query->words[3]);
    const struct string *words = query->words + 2;
    int count = (int)query->count - 2;
    uint32_t keys = 0, index = 0, begun = reply_array_begin(query->reply);
    row = subcommand != NULL ? subcommand : row;
    if (row == NULL) {
        reply_error(query->reply, "ERR Invalid command specified");
    } else if (row->first_key == 0 && command_numkeys(row) == 0 && row->run != redis_xread) {
        reply_error(query->reply, "ERR The command has no key arguments");
    } else if (row->arity < 0 ? count < -row->arity : count != row->arity) {
        reply_error(query->reply, "ERR Invalid number of arguments specified for command");
    } else {
        for (; command_key_next(row, words, (uint32_t)count, &index); keys++)
            reply_word(query->reply, words[index]);
        reply_array_end(query->reply, begun, keys);
    }
}

/* --- DOCS --------------------------------------------------------------------------------------
 */

/* Reads the next argument in the table's notation, which is a word or a group in brackets. */
static bool argument_next(const char **at, struct string *argument)
{
    const char *c = *at;
    int depth = 0;
    while (*c == ' ')
        c++;
    *argument = (struct string){c, 0};
    for (; *c != '\0' && (*c != ' ' || depth > 0); c++)
        depth += *c == '[' ? 1 : *c == ']' ? -1 : 0;
    argument->bytes = (uint32_t)(c - argument->at);
    *at = c;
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
    uint32_t count = 0, begun = reply_array_begin(reply);
    while (argument_next(&notation, &argument)) {
        const char *rest = notation;
        bool repeats = argument_next(&rest, &next) && is_repeated_argument(argument, next);
        if (repeats)
            notation = rest;
        reply_argument(reply, argument, repeats);
        count++;
    }
    reply_array_end(reply, begun, count);
}

/* A subcommand belongs to the group of its command. */
static const char *group_of(const struct redis_command *row)
{
    char name[LOWER_BYTES] = "";
    const char *end = strchr(row->name, '|');
    text_add_bytes(&TEXT(name), row->name,
                   end == NULL ? strlen(row->name) : (size_t)(end - row->name));
    const char *group = redis_group(name);
    return group == NULL ? "generic" : group;
}

/* Both languages are included, because the app user's language is unknown. */
static void summary_add(struct text *text, const struct redis_command *row)
{
    text_printf(text, "%s / %s", row->en, row->ko);
}

static void reply_docs(struct reply *reply, const struct redis_command *row)
{
    char summary[400];
    uint32_t subcommands = count_subcommands(row);
    bool arguments = row->arguments[0] != '\0' && subcommands == 0;
    summary_add(&TEXT(summary), row);
    reply_name(reply, row);
    reply_map(reply, 2u + arguments + (subcommands > 0));
    reply_words(reply, "summary");
    reply_words(reply, summary);
    reply_words(reply, "group");
    reply_words(reply, group_of(row));
    if (arguments) {
        reply_words(reply, "arguments");
        reply_arguments(reply, row->arguments);
    }
    if (subcommands == 0)
        return;
    reply_words(reply, "subcommands");
    reply_map(reply, subcommands);
    for (uint32_t i = 0; command_subcommand_at(i) != NULL; i++)
        if (is_subcommand_of(command_subcommand_at(i), row))
            reply_docs(reply, command_subcommand_at(i));
}

void redis_command_docs(struct query *query)
{
    uint32_t count = 0;
    for (uint32_t i = 2; i < query->count; i++)
        count += row_find(query->words[i]) != NULL;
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
        const struct redis_command *row = row_find(query->words[i]);
        if (row != NULL)
            reply_docs(query->reply, row);
    }
}

/* --- HELP --------------------------------------------------------------------------------------
 */

void reply_parts(struct query *query)
{
    const struct redis_command *row = command_find(query->words[0]);
    reply_array(query->reply, 1 + 2 * count_subcommands(row));
    char line[400];
    struct text text = TEXT(line);
    text_printf(&text, "%s <subcommand> [<arg> [value] [opt] ...]. Subcommands are:", row->name);
    reply_status(query->reply, line);
    for (uint32_t i = 0; command_subcommand_at(i) != NULL; i++) {
        const struct redis_command *subcommand = command_subcommand_at(i);
        if (!is_subcommand_of(subcommand, row))
            continue;
        text_clear(&text);
        text_printf(&text, "%s%s%s", strchr(subcommand->name, '|') + 1,
                    subcommand->arguments[0] != '\0' ? " " : "", subcommand->arguments);
        reply_status(query->reply, line);
        text_clear(&text);
        text_add(&text, "    ");
        summary_add(&text, subcommand);
        reply_status(query->reply, line);
    }
}
