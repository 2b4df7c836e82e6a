/* Writes a stream to a snapshot (RDB type 19), and its edits as AOF commands. */
#include "sim/redis/formats/formats.h"
#include "sim/redis/object/xstream.h"

/* --- Snapshots -------------------------------------------------------------------------------- */

static void id_write(struct output *output, struct xid id)
{
    rdb_length(output, id.ms);
    rdb_length(output, id.seq);
}

/* Writes the ID big-endian, like a radix tree key. */
static void id_bytes_write(struct output *output, struct xid id)
{
    output_number(output, __builtin_bswap64(id.ms), 8);
    output_number(output, __builtin_bswap64(id.seq), 8);
}

struct measure {
    uint64_t bytes;
    uint32_t elements;
};

static void element_measure(void *user, struct string element)
{
    struct measure *measure = user;
    measure->bytes += element_bytes(element);
    measure->elements++;
}

static void write_stream_element(void *user, struct string element)
{
    element_write(user, element);
}

static void node_write(struct output *output, const struct region *region, const struct xnode *node)
{
    struct measure measure = {0};
    rdb_length(output, sizeof node->id);
    id_bytes_write(output, node->id);
    xnode_elements(region, node, element_measure, &measure);
    listpack_begin(output, measure.bytes, measure.elements);
    xnode_elements(region, node, write_stream_element, output);
    output_byte(output, LISTPACK_END);
}

static void group_write(struct output *output, const struct region *region,
                        const struct xgroup *group)
{
    rdb_word(output, named_word(region, &group->name));
    id_write(output, group->last);
    rdb_length(output, (uint64_t)group->read);
    rdb_length(output, group->pending.items.count);
    for (const struct xpending *one = by_id_from(region, &group->pending, XID_FIRST); one != NULL;
         one = by_id_after(region, &group->pending, one->id)) {
        id_bytes_write(output, one->id);
        output_number(output, one->time_ms, 8);
        rdb_length(output, one->deliveries);
    }
    rdb_length(output, group->consumers.count);
    for (const struct xconsumer *one = by_name_next(region, &group->consumers, NULL); one != NULL;
         one = by_name_next(region, &group->consumers, &one->name)) {
        rdb_word(output, named_word(region, &one->name));
        output_number(output, one->seen_ms, 8);
        rdb_length(output, one->pending.items.count);
        for (const struct xid *id = by_id_from(region, &one->pending, XID_FIRST); id != NULL;
             id = by_id_after(region, &one->pending, *id))
            id_bytes_write(output, *id);
    }
}

void rdb_stream(struct output *output, const struct region *region, const struct object *object)
{
    const struct xstream *stream = xstream_of(region, object);
    rdb_length(output, stream->nodes.items.count);
    for (const struct xnode *node = by_id_from(region, &stream->nodes, XID_FIRST); node != NULL;
         node = by_id_after(region, &stream->nodes, node->id))
        node_write(output, region, node);
    rdb_length(output, object->length);
    id_write(output, stream->last);
    id_write(output, xstream_first(region, object));
    id_write(output, stream->most_deleted);
    rdb_length(output, stream->added);
    rdb_length(output, stream->groups.count);
    for (const struct xgroup *group = by_name_next(region, &stream->groups, NULL); group != NULL;
         group = by_name_next(region, &stream->groups, &group->name))
        group_write(output, region, group);
}

/* --- AOF commands ----------------------------------------------------------------------------- */

/* Writes a command up to its key, and returns how many of the edit's arguments follow. A new
 * consumer's seen time is not an argument of the command. */
static uint64_t head_write(struct output *output, enum edit_op op, struct string name,
                           uint64_t count)
{
    const char *subcommand = strchr(edit_command(op), '-');
    count -= op == EDIT_XGROUP_CREATECONSUMER;
    resp_head(output, count + (subcommand == NULL ? 2 : 3));
    resp_word(output, string_of(subcommand == NULL ? edit_command(op) : "XGROUP"));
    if (subcommand != NULL)
        resp_word(output, string_of(subcommand + 1));
    resp_word(output, name);
    return count;
}

void resp_stream_edit(struct output *output, struct string name, const struct edit *edit)
{
    uint64_t count = strings_unpack(edit->words, (uint32_t)(edit->end - edit->words), NULL, 0);
    struct string word;
    count = head_write(output, edit->op, name, count);
    for (const char *at = edit->words; count > 0 && string_next(&at, edit->end, &word); count--)
        resp_word(output, word);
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
    uint32_t more = entry == NULL ? 0 : entry->count;
    uint64_t count = head_write(base->output, command->op, base->name, command->count + more);
    struct string word;
    for (uint32_t i = 0; i < count - more; i++)
        resp_word(base->output, command->words[i]);
    if (entry == NULL)
        return;
    const char *at = arena_at(base->region, entry->words), *end = at + entry->bytes;
    while (string_next(&at, end, &word))
        resp_word(base->output, word);
}

void resp_stream(struct output *output, const struct region *region, struct string name,
                 const struct object *object)
{
    xstream_commands(region, object, write_stream_base_command,
                     &(struct base){output, region, name});
}
