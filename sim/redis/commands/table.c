/* Builds the command tables, and looks up commands and their key arguments. */
#include <string.h>

#include "sim/redis/commands/query.h"

#define WRITES   COMMAND_WRITES
#define GROWS    COMMAND_GROWS
#define READS    COMMAND_READS
#define LOADING  COMMAND_LOADING
#define DEBUGS   COMMAND_DEBUGS
#define NO_MULTI COMMAND_NO_MULTI
#define AT_ONCE  COMMAND_AT_ONCE
#define LISTENER COMMAND_LISTENER
#define PLAIN    COMMAND_PLAIN
#define SECRET   COMMAND_SECRET
#define UNSEEN   COMMAND_UNSEEN
#define PUSHES   COMMAND_PUSHES
#define SCRIPT   COMMAND_SCRIPT
#define PARTS    COMMAND_HAS_SUBCOMMANDS

/* Values for first_key, last_key and key_step. */
#define NONE     0, 0, 0
#define KEY      1, 1, 1
#define SECOND   2, 2, 1
#define TWO      1, 2, 1
#define SECOND   2, 2, 1
#define KEYS     1, -1, 1
#define FROM_2   2, -1, 1
#define PAIRS    1, -1, 2
#define BUT_LAST 1, -2, 1

#define COMMAND(name, arity, flags, keys, function, arguments, en, ko)                             \
    {name, arity, flags, keys, function, arguments, en, ko},
static const struct redis_command commands[] = {
#include "sim/redis/commands/commands.def"
};
static const struct redis_command subcommands[] = {
#include "sim/redis/commands/command_groups.def"
};
#undef COMMAND

enum {
    COMMANDS = sizeof commands / sizeof *commands,
    SUBCOMMAND_COUNT = sizeof subcommands / sizeof *subcommands
};

/* Compares in the table's order, which is that of the uppercase names. */
static int name_compare(struct string word, const char *name)
{
    for (uint32_t i = 0; i < word.bytes; i++) {
        char c = word.at[i];
        c = (char)(c >= 'a' && c <= 'z' ? c - 'a' + 'A' : c);
        if (c != name[i])
            return (unsigned char)c < (unsigned char)name[i] ? -1 : 1;
    }
    return name[word.bytes] == '\0' ? 0 : -1;
}

const struct redis_command *command_find(struct string name)
{
    uint32_t low = 0, high = COMMANDS;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        int order = name_compare(name, commands[middle].name);
        if (order == 0)
            return &commands[middle];
        if (order < 0)
            high = middle;
        else
            low = middle + 1;
    }
    return NULL;
}

const struct redis_command *command_at(uint32_t i)
{
    return i < COMMANDS ? &commands[i] : NULL;
}

/* --- Key arguments ---------------------------------------------------------------------------- */

uint32_t command_numkeys(const struct redis_command *row)
{
    const char *end = strstr(row->arguments, "numkeys");
    uint32_t place = 1;
    for (const char *c = row->arguments; end != NULL && c < end; c++)
        place += *c == ' ';
    return end == NULL ? 0 : place;
}

/* Returns the index of the key after GEORADIUS's last STORE or STOREDIST, or 0. */
static uint32_t georadius_store_index(const struct string *words, uint32_t count)
{
    uint32_t place = 0;
    for (uint32_t i = 5; i + 1 < count; i++)
        if (string_is(words[i], "STORE") || string_is(words[i], "STOREDIST"))
            place = ++i;
    return place;
}

/* In XREAD and XREADGROUP, the keys are the first half of the arguments after STREAMS. */
static bool stream_key_next(const struct string *words, uint32_t count, uint32_t *place)
{
    uint32_t i = 1;
    while (i < count && !string_is(words[i], "STREAMS"))
        i += string_is(words[i], "GROUP") ? 3 : 1;
    *place = *place == 0 ? i + 1 : *place + 1;
    return i < count && *place <= i + (count - i - 1) / 2;
}

bool command_key_next(const struct redis_command *row, const struct string *words, uint32_t count,
                      uint32_t *place)
{
    uint32_t numkeys_index = command_numkeys(row), before = *place, step = (uint32_t)row->key_step;
    int last = row->last_key < 0 ? (int)count + row->last_key : row->last_key;
    int64_t keys;
    if (before == 1 && row->run == redis_georadius && (row->flags & COMMAND_WRITES) != 0) {
        *place = georadius_store_index(words, count);
        return *place != 0;
    }
    if (row->run == redis_xread)
        return stream_key_next(words, count, place);
    if (row->first_key != 0 && (before == 0 || (int)(before + step) <= last)) {
        *place = before == 0 ? (uint32_t)row->first_key : before + step;
        return *place < count;
    }
    if (numkeys_index == 0 || numkeys_index >= count || !string_number(words[numkeys_index], &keys))
        return false;
    *place = before < numkeys_index ? numkeys_index + 1 : before + 1;
    return *place < count && *place - numkeys_index <= keys;
}

/* --- Subcommands ------------------------------------------------------------------------------ */

const struct redis_command *command_subcommand_at(uint32_t i)
{
    return i < SUBCOMMAND_COUNT ? &subcommands[i] : NULL;
}

const struct redis_command *command_find_subcommand(const struct redis_command *command,
                                                    struct string name)
{
    size_t bytes = strlen(command->name);
    for (uint32_t i = 0; i < SUBCOMMAND_COUNT && (command->flags & COMMAND_HAS_SUBCOMMANDS) != 0;
         i++)
        if (strncmp(subcommands[i].name, command->name, bytes) == 0 &&
            subcommands[i].name[bytes] == '|' && string_is(name, subcommands[i].name + bytes + 1))
            return &subcommands[i];
    return NULL;
}

const struct redis_command *command_resolve(const struct string *words, uint32_t count)
{
    const struct redis_command *row = command_find(words[0]);
    const struct redis_command *subcommand =
        row == NULL || count < 2 ? NULL : command_find_subcommand(row, words[1]);
    return subcommand == NULL ? row : subcommand;
}

uint32_t command_number(const struct redis_command *row)
{
    bool is_subcommand = (uintptr_t)row - (uintptr_t)subcommands < sizeof subcommands;
    return row == NULL     ? 0
           : is_subcommand ? (uint32_t)(row - subcommands) + COMMANDS + 1
                           : (uint32_t)(row - commands) + 1;
}

const struct redis_command *command_numbered(uint32_t number)
{
    return number == 0          ? NULL
           : number <= COMMANDS ? command_at(number - 1)
                                : command_subcommand_at(number - COMMANDS - 1);
}

bool command_tool(uint32_t i, struct tool_command *command)
{
    const struct redis_command *row = command_at(i);
    if (row == NULL)
        return false;
    *command = (struct tool_command){
        row->name, row->arguments, {[LANGUAGE_EN] = row->en, [LANGUAGE_KO] = row->ko}};
    return true;
}
