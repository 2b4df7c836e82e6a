/* Builds the command tables, and looks up commands and their key arguments. */
#include <string.h>

#include "sim/redis/commands/query.h"

#define WRITES   COMMAND_WRITES
#define GROWS    COMMAND_DENY_OOM
#define READS    COMMAND_READS
#define LOADING  COMMAND_LOADING
#define DEBUGS   COMMAND_PROTECTED
#define NO_MULTI COMMAND_NO_MULTI
#define AT_ONCE  COMMAND_NOT_QUEUED
#define LISTENER COMMAND_SUBSCRIBER_OK
#define PLAIN    COMMAND_RAW_REPLY
#define SECRET   COMMAND_SECRET
#define UNSEEN   COMMAND_SKIP_MONITOR
#define PUSHES   COMMAND_MAY_REPLICATE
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
    COMMAND_COUNT = sizeof commands / sizeof *commands,
    SUBCOMMAND_COUNT = sizeof subcommands / sizeof *subcommands
};

/* Compares in the table's order, which is that of the uppercase names. */
static int name_compare(struct string candidate, const char *name)
{
    for (uint32_t i = 0; i < candidate.bytes; i++) {
        char c = candidate.at[i];
        c = (char)(c >= 'a' && c <= 'z' ? c - 'a' + 'A' : c);
        if (c != name[i])
            return (unsigned char)c < (unsigned char)name[i] ? -1 : 1;
    }
    return name[candidate.bytes] == '\0' ? 0 : -1;
}

const struct redis_command *command_find(struct string name)
{
    uint32_t low = 0, high = COMMAND_COUNT;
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
    return i < COMMAND_COUNT ? &commands[i] : NULL;
}

/* --- Key arguments ---------------------------------------------------------------------------- */

uint32_t command_numkeys(const struct redis_command *command)
{
    const char *end = strstr(command->arguments, "numkeys");
    uint32_t index = 1;
    for (const char *c = command->arguments; end != NULL && c < end; c++)
        index += *c == ' ';
    return end == NULL ? 0 : index;
}

/* Returns the index of the key after GEORADIUS's last STORE or STOREDIST, or 0. */
static uint32_t georadius_store_index(const struct string *argv, uint32_t argc)
{
    uint32_t index = 0;
    for (uint32_t i = 5; i + 1 < argc; i++)
        if (string_is(argv[i], "STORE") || string_is(argv[i], "STOREDIST"))
            index = ++i;
    return index;
}

/* In XREAD and XREADGROUP, the keys are the first half of the arguments after STREAMS. */
static bool stream_key_next(const struct string *argv, uint32_t argc, uint32_t *index)
{
    uint32_t i = 1;
    while (i < argc && !string_is(argv[i], "STREAMS"))
        i += string_is(argv[i], "GROUP") ? 3 : 1;
    *index = *index == 0 ? i + 1 : *index + 1;
    return i < argc && *index <= i + (argc - i - 1) / 2;
}

bool command_key_next(const struct redis_command *command, const struct string *argv, uint32_t argc,
                      uint32_t *index)
{
    uint32_t numkeys_index = command_numkeys(command), previous = *index,
             step = (uint32_t)command->key_step;
    int last = command->last_key < 0 ? (int)argc + command->last_key : command->last_key;
    int64_t key_count;
    if (previous == 1 && command->run == redis_georadius &&
        (command->flags & COMMAND_WRITES) != 0) {
        *index = georadius_store_index(argv, argc);
        return *index != 0;
    }
    if (command->run == redis_xread)
        return stream_key_next(argv, argc, index);
    if (command->first_key != 0 && (previous == 0 || (int)(previous + step) <= last)) {
        *index = previous == 0 ? (uint32_t)command->first_key : previous + step;
        return *index < argc;
    }
    if (numkeys_index == 0 || numkeys_index >= argc ||
        !string_number(argv[numkeys_index], &key_count))
        return false;
    *index = previous < numkeys_index ? numkeys_index + 1 : previous + 1;
    return *index < argc && *index - numkeys_index <= key_count;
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

const struct redis_command *command_resolve(const struct string *argv, uint32_t argc)
{
    const struct redis_command *command = command_find(argv[0]);
    const struct redis_command *subcommand =
        command == NULL || argc < 2 ? NULL : command_find_subcommand(command, argv[1]);
    return subcommand == NULL ? command : subcommand;
}

uint32_t command_number(const struct redis_command *command)
{
    bool is_subcommand = (uintptr_t)command - (uintptr_t)subcommands < sizeof subcommands;
    return command == NULL ? 0
           : is_subcommand ? (uint32_t)(command - subcommands) + COMMAND_COUNT + 1
                           : (uint32_t)(command - commands) + 1;
}

const struct redis_command *command_by_number(uint32_t number)
{
    return number == 0               ? NULL
           : number <= COMMAND_COUNT ? command_at(number - 1)
                                     : command_subcommand_at(number - COMMAND_COUNT - 1);
}

bool command_tool(uint32_t i, struct tool_command *command)
{
    const struct redis_command *entry = command_at(i);
    if (entry == NULL)
        return false;
    *command = (struct tool_command){
        entry->name, entry->arguments, {[LANGUAGE_EN] = entry->en, [LANGUAGE_KO] = entry->ko}};
    return true;
}
