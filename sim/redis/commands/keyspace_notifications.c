/*
 * Keyspace notifications, which publish changes to keys as Pub/Sub messages (notify.c of Redis
 * 7.0). notify-keyspace-events selects which are sent.
 */
#include <string.h>

#include "sim/redis/commands/query.h"

/* The letters of notify-keyspace-events. `A` includes all event classes except `n` and `m`. */
#define CLASSES         "g$lshzxetdn"
#define NON_CLASS_FLAGS "KEm"
#define CLASSES_IN_ALL  10u

const char *events_read(const char *words, char flags[EVENT_FLAGS_BYTES])
{
    struct text text = {.at = flags, .bytes = EVENT_FLAGS_BYTES};
    uint32_t class_count = 0;
    text_clear(&text);
    for (const char *c = words; *c != '\0'; c++)
        if (strchr("A" CLASSES NON_CLASS_FLAGS, *c) == NULL)
            return "Invalid event class character. Use 'Ag$lshzxeKEtmdn'.";
    for (uint32_t i = 0; i < CLASSES_IN_ALL; i++)
        class_count += strchr(words, CLASSES[i]) != NULL;
    bool has_all_classes = class_count == CLASSES_IN_ALL || strchr(words, 'A') != NULL;
    if (has_all_classes)
        text_add_char(&text, 'A');
    for (const char *c = CLASSES NON_CLASS_FLAGS; *c != '\0'; c++)
        if (strchr(words, *c) != NULL && (!has_all_classes || strchr(NON_CLASS_FLAGS, *c) != NULL))
            text_add_char(&text, *c);
    return NULL;
}

/* --- Publishing ------------------------------------------------------------------------------- */

static void publish_keyspace_event(struct world *world, uint32_t id, char class, const char *event,
                                   uint32_t key)
{
    const char *flags = parameter_text(world, id, STORE_NOTIFY);
    char name_buffer[KEY_NAME_BYTES];
    struct message scratch = {0};
    struct string name = key_name(world, key, name_buffer);
    bool in_all = class != 'n' && strchr(flags, 'A') != NULL;
    char *channel = payload_write(world, &scratch, name.bytes + 40);
    if (channel == NULL || (!in_all && strchr(flags, class) == NULL))
        return;
    struct text text = {.at = channel, .bytes = 40};
    if (strchr(flags, 'K') != NULL) {
        text_add(&text, "__keyspace@");
        text_add_u64(&text, key_database(world, key));
        text_add(&text, "__:");
        memcpy(channel + text.used, name.at, name.bytes); /* A key name may contain any bytes. */
        pubsub_deliver_to_apps(world, id,
                               (struct string){channel, (uint32_t)text.used + name.bytes},
                               string_of(event));
    }
    if (strchr(flags, 'E') != NULL) {
        text_clear(&text);
        text_add(&text, "__keyevent@");
        text_add_u64(&text, key_database(world, key));
        text_add(&text, "__:");
        text_add(&text, event);
        pubsub_deliver_to_apps(world, id, (struct string){channel, (uint32_t)text.used}, name);
    }
}

/* --- Event names ------------------------------------------------------------------------------ */

/* Most events are named after their command. These are the exceptions. */
static const struct {
    const char *command, *event;
} event_name_overrides[] = {
    {"BLMOVE", "lpop"}, {"BLMPOP", "lpop"},    {"BRPOPLPUSH", "rpop"},  {"LMOVE", "lpop"},
    {"LMPOP", "lpop"},  {"RPOPLPUSH", "rpop"}, {"SMOVE", "srem"},       {"BLPOP", "lpop"},
    {"BRPOP", "rpop"},  {"BZMPOP", "zpopmin"}, {"BZPOPMAX", "zpopmax"}, {"BZPOPMIN", "zpopmin"},
    {"DECR", "incrby"}, {"DECRBY", "incrby"},  {"GETSET", "set"},       {"HMSET", "hset"},
    {"HSETNX", "hset"}, {"INCR", "incrby"},    {"LPUSHX", "lpush"},     {"MSET", "set"},
    {"MSETNX", "set"},  {"PSETEX", "set"},     {"RPUSHX", "rpush"},     {"SETEX", "set"},
    {"SETNX", "set"},   {"ZINCRBY", "zincr"},  {"ZMPOP", "zpopmin"},    {"BITFIELD", "setbit"},
    {"BITOP", "set"},   {"GEOADD", "zadd"},    {"PFMERGE", "pfadd"}};

/* Commands that change two keys or either end of a list, so the edit determines the event name. */
static const char edit_named_commands[] = " BLMOVE BLMPOP BRPOPLPUSH LMOVE LMPOP RPOPLPUSH SMOVE ";
/* Commands that emit only `del` when they delete a key, whatever its type. */
static const char del_only_commands[] =
    " BITOP GEORADIUS GEORADIUSBYMEMBER GEOSEARCHSTORE"
    " DEL EXPIRE EXPIREAT GETDEL GETEX PEXPIRE PEXPIREAT SDIFFSTORE SET SINTERSTORE "
    "SUNIONSTORE UNLINK ZDIFFSTORE ZINTERSTORE ZRANGESTORE ZUNIONSTORE ";

/* Commands that replace the key's value or do not report individual keys, so the deletion is not
 * an event. */
static const char replacing_commands[] =
    " GEORADIUS GEORADIUSBYMEMBER GEOSEARCHSTORE"
    " FLUSHALL FLUSHDB SDIFFSTORE SINTERSTORE SORT SUNIONSTORE ZDIFFSTORE "
    "ZINTERSTORE ZRANGESTORE ZUNIONSTORE ";

static bool list_contains(const char *list, const char *name)
{
    char needle[40];
    struct text text = TEXT(needle);
    text_add_char(&text, ' ');
    text_add(&text, name);
    text_add_char(&text, ' ');
    return strstr(list, needle) != NULL;
}

/* Builds the event name for a change to a value. `command` is NULL if a simulated client or the
 * master made the change. */
static void format_value_event_name(struct text *text, const struct world *world,
                                    const struct redis_command *command,
                                    const struct journal_entry *entry, uint32_t position)
{
    bool is_edit = entry->op == OP_EDIT;
    const char *name = entry->op == OP_INCR ? "incrby" : "set";
    if (is_edit)
        name = edit_command(edit_unpack(journal_text(world, position), entry->value_bytes).op);
    if (command != NULL && !(is_edit && list_contains(edit_named_commands, command->name)))
        name = command->name;
    for (unsigned i = 0; i < sizeof event_name_overrides / sizeof *event_name_overrides; i++)
        if (strcmp(event_name_overrides[i].command, name) == 0)
            name = event_name_overrides[i].event;
    text_clear(text);
    text_add_lower(text, strncmp(name, "GEORADIUS", 9) == 0 ? "georadiusstore" : name);
}

static const char classes[] = {[OBJECT_STRING] = '$', [OBJECT_LIST] = 'l', [OBJECT_SET] = 's',
                               [OBJECT_ZSET] = 'z',   [OBJECT_HASH] = 'h', [OBJECT_STREAM] = 't'};

/* --- Events for journal entries --------------------------------------------------------------- */

enum object_type events_before(struct world *world, uint32_t id, const struct journal_entry *entry)
{
    const struct store *redis = store_at(world, id);
    bool is_enabled = redis->visitors.listeners != 0 && entry->op != OP_FLUSH &&
                      entry->op != OP_EXEC && parameter_text(world, id, STORE_NOTIFY)[0] != '\0';
    return is_enabled ? key_type(world, &redis->keys, key_row(world, &redis->keys, entry->key))
                      : OBJECT_TYPES;
}

/* Builds the event name for a stream edit. Returns false for delivery bookkeeping, which has no
 * event. */
static bool format_stream_event_name(struct text *event, const struct redis_command *command,
                                     enum edit_op op)
{
    text_clear(event);
    text_add_lower(event, edit_command(op));
    return op != EDIT_XCLAIM && op != EDIT_XACK &&
           (op != EDIT_XGROUP_SETID || command == NULL || command->run == redis_xgroup_set);
}

static void notify_value_changed(struct world *world, uint32_t id, enum object_type old_type,
                                 const struct journal_entry *entry, uint32_t position)
{
    const struct redis_command *command = command_by_number(store_at(world, id)->asked.command);
    const struct keyspace *keys = &store_at(world, id)->keys;
    char event_name[32];
    struct text event = TEXT(event_name);
    format_value_event_name(&event, world, command, entry, position);
    char class = classes[key_type(world, keys, key_row(world, keys, entry->key))];
    if (strcmp(event_name, "pfcount") == 0) /* PFCOUNT only cached its count. */
        return;
    if (old_type == OBJECT_NONE)
        publish_keyspace_event(world, id, 'n', "new", entry->key);
    if (key_type(world, keys, key_row(world, keys, entry->key)) != OBJECT_STREAM ||
        format_stream_event_name(&event, command,
                                 edit_unpack(journal_text(world, position), entry->value_bytes).op))
        publish_keyspace_event(world, id, class, event_name, entry->key);
}

/* A command that removes the last element emits its own event before `del`. */
static void notify_key_deleted(struct world *world, uint32_t id, enum object_type old_type,
                               const struct journal_entry *entry)
{
    const struct redis_command *command = command_by_number(store_at(world, id)->asked.command);
    char event_name[32];
    struct text event = TEXT(event_name);
    if (command != NULL && (entry->flags & ENTRY_MORE) != 0 &&
        list_contains(replacing_commands, command->name))
        return;
    if (command != NULL && command->run == redis_flushall)
        return;
    if (command != NULL && !list_contains(del_only_commands, command->name)) {
        format_value_event_name(&event, world, command, &(struct journal_entry){.op = OP_DEL}, 0);
        publish_keyspace_event(world, id, classes[old_type], event_name, entry->key);
    }
    publish_keyspace_event(world, id, 'g', "del", entry->key);
}

/* RENAME, MOVE and COPY build the new key from several entries, and emit their events at the
 * last one. For RENAME and MOVE, that entry deletes the old key. Returns false if the entry
 * belongs to another command. */
static bool notify_key_copied(struct world *world, uint32_t id, enum object_type old_type,
                              const struct journal_entry *entry, uint32_t position)
{
    const struct redis_command *command = command_by_number(store_at(world, id)->asked.command);
    if (command == NULL || entry->op == OP_EXPIRED || entry->op == OP_EVICT ||
        (command->run != redis_rename && command->run != redis_move && command->run != redis_copy))
        return false;
    if (old_type == OBJECT_NONE)
        publish_keyspace_event(world, id, 'n', "new", entry->key);
    if ((entry->flags & ENTRY_MORE) != 0)
        return true;
    if (command->run == redis_copy) {
        publish_keyspace_event(world, id, 'g', "copy_to", entry->key);
        return true;
    }
    bool is_move = command->run == redis_move;
    publish_keyspace_event(world, id, 'g', is_move ? "move_from" : "rename_from", entry->key);
    publish_keyspace_event(world, id, 'g', is_move ? "move_to" : "rename_to",
                           journal_entry(world, position - 1)->key);
    return true;
}

void events_after(struct world *world, uint32_t id, enum object_type old_type,
                  const struct journal_entry *entry, uint32_t position)
{
    if (old_type == OBJECT_TYPES || notify_key_copied(world, id, old_type, entry, position))
        return;
    switch ((enum journal_op)entry->op) {
    case OP_SET:
    case OP_INCR:
    case OP_EDIT:
        notify_value_changed(world, id, old_type, entry, position);
        break;
    case OP_DEL:
        notify_key_deleted(world, id, old_type, entry);
        break;
    case OP_EXPIRED:
        publish_keyspace_event(world, id, 'x', "expired", entry->key);
        break;
    case OP_EVICT:
        publish_keyspace_event(world, id, 'e', "evicted", entry->key);
        break;
    case OP_EXPIRE:
        publish_keyspace_event(world, id, 'g', "expire", entry->key);
        break;
    case OP_PERSIST:
        publish_keyspace_event(world, id, 'g', "persist", entry->key);
        break;
    case OP_FLUSH:
    case OP_EXEC:
    case OP_NONE:
    case OP_RANGE:
    case OP_OVERWRITES:
        break;
    }
}
