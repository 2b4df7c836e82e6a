/* Writes a stream to a snapshot (RDB type 19), and its edits as AOF commands. */
#include "sim/redis/formats/formats.h"
#include "sim/redis/object/xstream.h"

/* --- Snapshots -------------------------------------------------------------------------------- */

static void write_id(struct output *output, struct xid id)
{
    rdb_write_length(output, id.ms);
    rdb_write_length(output, id.seq);
}

/* Writes the ID big-endian, like a radix tree key. */
static void write_raw_id(struct output *output, struct xid id)
{
    output_number(output, __builtin_bswap64(id.ms), 8);
    output_number(output, __builtin_bswap64(id.seq), 8);
}

struct measure {
    uint64_t bytes;
    uint32_t elements;
};

static void measure_element(void *user, struct string element)
{
    struct measure *measure = user;
    measure->bytes += listpack_element_bytes(element);
    measure->elements++;
}

static void write_stream_element(void *user, struct string element)
{
    listpack_write_element(user, element);
}

static void write_node(struct output *output, const struct region *region, const struct xnode *node)
{
    struct measure measure = {0};
    rdb_write_length(output, sizeof node->id);
    write_raw_id(output, node->id);
    xnode_elements(region, node, measure_element, &measure);
    listpack_begin(output, measure.bytes, measure.elements);
    xnode_elements(region, node, write_stream_element, output);
    output_byte(output, LISTPACK_END);
}

static void write_group(struct output *output, const struct region *region,
                        const struct xgroup *group)
{
    rdb_write_string(output, name_key_string(region, &group->name));
    write_id(output, group->last_id);
    rdb_write_length(output, (uint64_t)group->entries_read);
    rdb_write_length(output, group->pending.items.count);
    for (const struct xpending *item = id_index_ceiling(region, &group->pending, XID_FIRST);
         item != NULL; item = id_index_next(region, &group->pending, item->id)) {
        write_raw_id(output, item->id);
        output_number(output, item->time_ms, 8);
        rdb_write_length(output, item->deliveries);
    }
    rdb_write_length(output, group->consumers.count);
    for (const struct xconsumer *one = name_index_next(region, &group->consumers, NULL);
         one != NULL; one = name_index_next(region, &group->consumers, &one->name)) {
        rdb_write_string(output, name_key_string(region, &one->name));
        output_number(output, one->seen_ms, 8);
        rdb_write_length(output, one->pending.items.count);
        for (const struct xid *id = id_index_ceiling(region, &one->pending, XID_FIRST); id != NULL;
             id = id_index_next(region, &one->pending, *id))
            write_raw_id(output, *id);
    }
}

void rdb_write_stream(struct output *output, const struct region *region,
                      const struct object *object)
{
    const struct xstream *stream = xstream_of(region, object);
    rdb_write_length(output, stream->nodes.items.count);
    for (const struct xnode *node = id_index_ceiling(region, &stream->nodes, XID_FIRST);
         node != NULL; node = id_index_next(region, &stream->nodes, node->id))
        write_node(output, region, node);
    rdb_write_length(output, object->length);
    write_id(output, stream->last_id);
    write_id(output, xstream_first(region, object));
    write_id(output, stream->max_deleted_id);
    rdb_write_length(output, stream->entries_added);
    rdb_write_length(output, stream->groups.count);
    for (const struct xgroup *group = name_index_next(region, &stream->groups, NULL); group != NULL;
         group = name_index_next(region, &stream->groups, &group->name))
        write_group(output, region, group);
}

/* --- AOF commands ----------------------------------------------------------------------------- */

/* Writes a command up to its key, and returns how many of the edit's arguments follow. A new
 * consumer's seen time is not an argument of the command. */
static uint64_t write_command_prefix(struct output *output, enum edit_op op, struct string name,
                                     uint64_t count)
{
    const char *subcommand = strchr(edit_command(op), '-');
    count -= op == EDIT_XGROUP_CREATECONSUMER;
    resp_write_array_header(output, count + (subcommand == NULL ? 2 : 3));
    resp_write_bulk(output, string_of(subcommand == NULL ? edit_command(op) : "XGROUP"));
    if (subcommand != NULL)
        resp_write_bulk(output, string_of(subcommand + 1));
    resp_write_bulk(output, name);
    return count;
}

void resp_write_stream_edit(struct output *output, struct string name, const struct edit *edit)
{
    uint64_t count = strings_unpack(edit->words, (uint32_t)(edit->end - edit->words), NULL, 0);
    struct string arg;
    count = write_command_prefix(output, edit->op, name, count);
    for (const char *cursor = edit->words; count > 0 && string_next(&cursor, edit->end, &arg);
         count--)
        resp_write_bulk(output, arg);
}

struct base {
    struct output *output;
    const struct region *region;
    struct string name;
};

static void write_stream_base_command(void *user, const struct xcommand *command)
{
    const struct base *base = user;
    const struct xentry *entry = command->entry;
    uint32_t field_count = entry == NULL ? 0 : entry->count;
    uint64_t count =
        write_command_prefix(base->output, command->op, base->name, command->count + field_count);
    struct string arg;
    for (uint32_t i = 0; i < count - field_count; i++)
        resp_write_bulk(base->output, command->args[i]);
    if (entry == NULL)
        return;
    const char *cursor = arena_at(base->region, entry->packed_fields), *end = cursor + entry->bytes;
    while (string_next(&cursor, end, &arg))
        resp_write_bulk(base->output, arg);
}

void resp_write_stream(struct output *output, const struct region *region, struct string name,
                       const struct object *object)
{
    xstream_commands(region, object, write_stream_base_command,
                     &(struct base){output, region, name});
}
