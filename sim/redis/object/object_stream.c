/* Implements the stream value type: edits, sizes, and the commands that recreate a stream. */
#include "sim/net/resp.h"
#include "sim/redis/key_sizes.h"
#include "sim/redis/object/xstream.h"

#define ROBJ_BYTES   16u
#define STREAM_BYTES 80u
/* Size in a rewritten AOF, excluding the key, IDs and numbers. */
#define SETID_RESP_BYTES 54u
#define EMPTY_RESP_BYTES 56u /* An empty stream is created by adding an entry and trimming it. */
/* Sizes that MEMORY USAGE assumes. */
#define RAX_NODE_USAGE_BYTES 244u
#define GROUP_USAGE_BYTES    40u
#define CONSUMER_USAGE_BYTES 24u
#define PENDING_USAGE_BYTES  24u

/* --- Size accounting: packed_bytes is RDB, heap_bytes is memory, resp_bytes is AOF ------------ */

void xsizes_account(struct object *object, struct xsizes sizes, bool add)
{
    object->heap_bytes += add ? sizes.memory : 0 - sizes.memory;
    object->packed_bytes += add ? sizes.rdb : 0 - sizes.rdb;
    object->resp_bytes += add ? sizes.aof : 0 - sizes.aof;
    object->commands += add ? sizes.commands : 0 - sizes.commands;
}

uint64_t xid_rdb_bytes(struct xid id)
{
    return (id.ms > UINT32_MAX ? 9 : rdb_length_bytes(id.ms)) +
           (id.seq > UINT32_MAX ? 9 : rdb_length_bytes(id.seq));
}

uint64_t xid_resp_bytes(struct xid id)
{
    return resp_bulk_bytes((uint64_t)resp_digits(id.ms) + 1 + resp_digits(id.seq));
}

static void xstream_account_header(const struct region *region, struct object *object, bool add)
{
    const struct xstream *stream = xstream_of(region, object);
    bool empty = object->length == 0;
    const struct xsizes sizes = {
        .memory = ROBJ_BYTES + STREAM_BYTES + XTREE_BYTES +
                  (stream->nodes.branches + 2 * (uint64_t)stream->groups.count) * XBRANCH_BYTES,
        .rdb = rdb_length_bytes(stream->nodes.items.count) + rdb_length_bytes(object->length) +
               xid_rdb_bytes(stream->last_id) + xid_rdb_bytes(xstream_first(region, object)) +
               xid_rdb_bytes(stream->max_deleted_id) +
               xid_rdb_bytes((struct xid){stream->entries_added, stream->groups.count}),
        .aof = SETID_RESP_BYTES + xid_resp_bytes(stream->last_id) +
               resp_bulk_bytes(resp_digits(stream->entries_added)) +
               xid_resp_bytes(stream->max_deleted_id) + (empty ? EMPTY_RESP_BYTES : 0),
        .commands = empty ? 2 : 1};
    xsizes_account(object, sizes, add);
}

static void xstream_sizes(const struct object *object, uint32_t key_bytes,
                          struct object_sizes *sizes)
{
    *sizes =
        (struct object_sizes){object->heap_bytes, object->packed_bytes,
                              object->resp_bytes + object->commands * resp_bulk_bytes(key_bytes)};
}

static uint64_t tree_usage(const struct id_index *index)
{
    return index->items.count * sizeof(struct xid) +
           ((uint64_t)index->branches + 1) * RAX_NODE_USAGE_BYTES;
}

static uint64_t xstream_usage(const struct region *region, const struct object *object,
                              uint32_t samples)
{
    const struct xstream *stream = xstream_of(region, object);
    const struct xnode *node = id_index_ceiling(region, &stream->nodes, XID_FIRST);
    uint64_t bytes = 0, sampled = 0;
    for (; node != NULL && (samples == 0 || sampled < samples); sampled++) {
        bytes += xnode_memory(node);
        node = id_index_next(region, &stream->nodes, node->id);
    }
    if (node != NULL && sampled != 0)
        bytes = bytes / sampled * (stream->nodes.items.count - 1) +
                xnode_memory(id_index_floor(region, &stream->nodes, XID_LAST));
    for (const struct xgroup *group = name_index_next(region, &stream->groups, NULL); group != NULL;
         group = name_index_next(region, &stream->groups, &group->name)) {
        bytes += GROUP_USAGE_BYTES + tree_usage(&group->pending) +
                 (uint64_t)group->pending.items.count * PENDING_USAGE_BYTES;
        for (const struct xconsumer *consumer = name_index_next(region, &group->consumers, NULL);
             consumer != NULL;
             consumer = name_index_next(region, &group->consumers, &consumer->name))
            bytes += CONSUMER_USAGE_BYTES + consumer->name.bytes + tree_usage(&consumer->pending);
    }
    return ROBJ_BYTES + STREAM_BYTES + tree_usage(&stream->nodes) + bytes;
}

/* --- Edits ------------------------------------------------------------------------------------ */

static void apply_entry_edit(struct region *region, struct object *object, const struct edit *edit)
{
    struct xstream *stream = xstream_of(region, object);
    struct string args[5], arg;
    struct xid id;
    int64_t number;
    const char *cursor = edit->words;
    if (edit->op == EDIT_XADD || edit->op == EDIT_XDEL) {
        while (string_next(&cursor, edit->end, &arg) && xid_parse(arg, 0, &id)) {
            if (edit->op == EDIT_XADD) {
                xentry_add(region, object, id, cursor, edit->end);
                return;
            }
            xentry_delete(region, object, id);
        }
        return;
    }
    strings_unpack(cursor, (uint32_t)(edit->end - cursor), args, 5);
    if (edit->op == EDIT_XTRIM && string_number(args[1], &number)) {
        xentries_trim(region, object, (uint64_t)number);
    } else if (edit->op == EDIT_XSETID && string_number(args[2], &number)) {
        xid_parse(args[0], 0, &stream->last_id);
        stream->entries_added = (uint64_t)number;
        xid_parse(args[4], 0, &stream->max_deleted_id);
    }
}

static void xstream_edit(struct region *region, struct object *object, const struct edit *edit)
{
    if (object->stream != 0)
        xstream_account_header(region, object, false);
    else
        object->stream = arena_take(region, sizeof(struct xstream));
    if (object->stream == 0)
        return;
    if (edit->op >= EDIT_XADD && edit->op <= EDIT_XSETID)
        apply_entry_edit(region, object, edit);
    else
        xgroup_edit(region, object, edit);
    xstream_account_header(region, object, true);
}

static void xstream_release(struct region *region, struct object *object)
{
    struct xstream *stream = xstream_of(region, object);
    struct xgroup *group;
    if (object->stream == 0)
        return;
    while ((group = name_index_next(region, &stream->groups, NULL)) != NULL)
        xgroup_destroy(region, object, group);
    xentries_trim(region, object, 0);
    sequence_clear(region, &stream->groups);
    sequence_clear(region, &stream->nodes.items);
    arena_give(region, object->stream, sizeof *stream);
}

/* --- Commands --------------------------------------------------------------------------------- */

static void command_set(struct xcommand *command, enum edit_op op, const struct string *args,
                        uint32_t count)
{
    command->op = op;
    command->count = count;
    command->entry = NULL;
    memcpy(command->args, args, count * sizeof *args);
}

void xcommand_claim(struct xcommand *command, struct string group, struct string consumer,
                    const struct xpending *pending, const struct xid *last)
{
    const struct string args[XCOMMAND_ARGS_MAX] = {
        group,
        consumer,
        string_of("0"),
        xid_to_string(pending->id, command->buffers[0]),
        string_of("TIME"),
        xnumber_to_string((int64_t)pending->time_ms, command->buffers[1]),
        string_of("RETRYCOUNT"),
        xnumber_to_string((int64_t)pending->deliveries, command->buffers[2]),
        string_of("FORCE"),
        string_of("JUSTID"),
        string_of("LASTID"),
        xid_to_string(last == NULL ? XID_FIRST : *last, command->buffers[3])};
    command_set(command, EDIT_XCLAIM, args,
                last == NULL ? XCOMMAND_ARGS_MAX - 2 : XCOMMAND_ARGS_MAX);
}

void xcommand_group(struct xcommand *command, enum edit_op op, struct string group, struct xid last,
                    int64_t entries_read)
{
    const struct string args[] = {group, xid_to_string(last, command->buffers[0]),
                                  string_of("ENTRIESREAD"),
                                  xnumber_to_string(entries_read, command->buffers[1])};
    command_set(command, op, args, 4);
}

static void emit_group_commands(const struct region *region, const struct xgroup *group,
                                xcommand_callback *emit, void *user)
{
    struct xcommand command;
    struct string name = name_key_string(region, &group->name);
    xcommand_group(&command, EDIT_XGROUP_CREATE, name, group->last_id, group->entries_read);
    emit(user, &command);
    for (const struct xconsumer *consumer = name_index_next(region, &group->consumers, NULL);
         consumer != NULL; consumer = name_index_next(region, &group->consumers, &consumer->name)) {
        const struct string args[] = {
            name, name_key_string(region, &consumer->name),
            xnumber_to_string((int64_t)consumer->seen_ms, command.buffers[0])};
        const struct xid *id = id_index_ceiling(region, &consumer->pending, XID_FIRST);
        command_set(&command, EDIT_XGROUP_CREATECONSUMER, args, 3);
        emit(user, &command);
        for (; id != NULL; id = id_index_next(region, &consumer->pending, *id)) {
            xcommand_claim(&command, name, args[1], id_index_find(region, &group->pending, *id),
                           NULL);
            emit(user, &command);
        }
    }
}

void xstream_commands(const struct region *region, const struct object *object,
                      xcommand_callback *emit, void *user)
{
    const struct xstream *stream = xstream_of(region, object);
    struct xcommand command = {.op = EDIT_XADD, .count = 1};
    for (command.entry = xentry_ceiling(region, object, XID_FIRST); command.entry != NULL;) {
        struct xid id = command.entry->id;
        command.args[0] = xid_to_string(id, command.buffers[0]);
        emit(user, &command);
        command.entry =
            xid_equals(id, XID_LAST) ? NULL : xentry_ceiling(region, object, xid_after(id));
    }
    if (object->length == 0) {
        const struct string entry[] = {string_of("0-1"), string_of("x"), string_of("y")};
        const struct string trim[] = {string_of("MAXLEN"), string_of("0")};
        command_set(&command, EDIT_XADD, entry, 3);
        emit(user, &command);
        command_set(&command, EDIT_XTRIM, trim, 2);
        emit(user, &command);
    }
    for (const struct xgroup *group = name_index_next(region, &stream->groups, NULL); group != NULL;
         group = name_index_next(region, &stream->groups, &group->name))
        emit_group_commands(region, group, emit, user);
    const struct string args[] = {
        xid_to_string(stream->last_id, command.buffers[0]), string_of("ENTRIESADDED"),
        xnumber_to_string((int64_t)stream->entries_added, command.buffers[1]),
        string_of("MAXDELETEDID"), xid_to_string(stream->max_deleted_id, command.buffers[2])};
    command_set(&command, EDIT_XSETID, args, 5);
    emit(user, &command);
}

static const char *xstream_encoding(const struct object *)
{
    return "stream";
}

/* Streams have no `next_batch` function, because xstream_commands produces their contents. */
const struct object_kind xstream_kind = {.name = "stream",
                                         .edit = xstream_edit,
                                         .sizes = xstream_sizes,
                                         .usage = xstream_usage,
                                         .encoding = xstream_encoding,
                                         .release = xstream_release};
