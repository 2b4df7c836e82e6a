/* Manages the consumer groups of a stream: read positions, consumers and pending entries. */
#include "sim/redis/key_sizes.h"
#include "sim/redis/object/xstream.h"

#define GROUP_BYTES    48u
#define CONSUMER_BYTES 32u
#define PENDING_BYTES  32u
/* Sizes in a rewritten AOF, excluding names and IDs. A claim is assumed to have a 13-digit time
 * and fewer than 10 deliveries, because reading the pending history changes both without an
 * edit. */
#define CREATE_RESP_BYTES   46u
#define CONSUMER_RESP_BYTES 37u
#define CLAIM_RESP_BYTES    101u

struct xgroup *xgroup_find(const struct region *region, const struct object *object,
                           struct string name)
{
    return object == NULL ? NULL
                          : name_index_find(region, &xstream_of(region, object)->groups, name);
}

/* --- Read position and lag -------------------------------------------------------------------- */

static bool has_gap_from(const struct region *region, const struct object *object, struct xid id)
{
    struct xid deleted = xstream_of(region, object)->max_deleted_id;
    return object->length != 0 && !xid_equals(deleted, XID_FIRST) && !xid_before(deleted, id) &&
           !xid_before(deleted, xstream_first(region, object));
}

/* Returns how many entries were ever added up to an ID. This is known only at the two ends of
 * the stream, and is XREAD_UNKNOWN elsewhere. */
static int64_t entries_added_up_to(const struct region *region, const struct object *object,
                                   struct xid id)
{
    const struct xstream *stream = xstream_of(region, object);
    struct xid first = xstream_first(region, object);
    if (stream->entries_added == 0)
        return 0;
    if (xid_before(stream->last_id, id))
        return XREAD_UNKNOWN;
    if (object->length == 0 || xid_equals(id, stream->last_id))
        return (int64_t)stream->entries_added;
    if (!xid_before(stream->max_deleted_id, first) || xid_before(first, id))
        return XREAD_UNKNOWN;
    return (int64_t)(stream->entries_added - object->length + xid_equals(id, first));
}

int64_t xgroup_next_entries_read(const struct region *region, const struct object *object,
                                 int64_t entries_read, struct xid id)
{
    if (entries_read != XREAD_UNKNOWN && !has_gap_from(region, object, id))
        return (int64_t)((uint64_t)entries_read + 1);
    return xstream_of(region, object)->entries_added == 0 ? entries_read
                                                          : entries_added_up_to(region, object, id);
}

bool xgroup_lag(const struct region *region, const struct object *object,
                const struct xgroup *group, int64_t *lag)
{
    uint64_t added = xstream_of(region, object)->entries_added;
    int64_t entries_read = group->entries_read;
    if (added == 0 || entries_read == XREAD_UNKNOWN || has_gap_from(region, object, group->last_id))
        entries_read = entries_added_up_to(region, object, group->last_id);
    *lag = (int64_t)(added - (uint64_t)entries_read);
    return entries_read != XREAD_UNKNOWN;
}

/* --- Size accounting -------------------------------------------------------------------------- */

static void xgroup_account(struct object *object, const struct xgroup *group, bool add)
{
    char buffer[XID_BYTES];
    uint64_t pending = group->pending.items.count, name = group->name.bytes;
    const struct xsizes sizes = {
        .memory = GROUP_BYTES + 2 * XTREE_BYTES + pending * PENDING_BYTES +
                  (group->pending.branches + 2 * (uint64_t)group->consumers.count) * XBRANCH_BYTES,
        .rdb = rdb_length_bytes(name) + name + xid_rdb_bytes(group->last_id) +
               xid_rdb_bytes((struct xid){(uint64_t)group->entries_read, pending}) +
               pending * (sizeof(struct xid) + 8 + 1) + rdb_length_bytes(group->consumers.count),
        .aof = CREATE_RESP_BYTES + resp_bulk_bytes(name) + xid_resp_bytes(group->last_id) +
               resp_bulk_bytes(xnumber_to_string(group->entries_read, buffer).bytes),
        .commands = 1};
    xsizes_account(object, sizes, add);
}

static void xconsumer_account(struct object *object, const struct xgroup *group,
                              const struct xconsumer *consumer, bool add)
{
    uint32_t pending = consumer->pending.items.count, name = consumer->name.bytes;
    uint64_t names = resp_bulk_bytes(group->name.bytes) + resp_bulk_bytes(name);
    const struct xsizes sizes = {.memory = CONSUMER_BYTES + sds_bytes(name) + XTREE_BYTES +
                                           (uint64_t)consumer->pending.branches * XBRANCH_BYTES,
                                 .rdb = rdb_length_bytes(name) + name + 8 +
                                        rdb_length_bytes(pending) + pending * sizeof(struct xid),
                                 .aof = pending == 0 ? CONSUMER_RESP_BYTES + names
                                                     : pending * (CLAIM_RESP_BYTES + names) +
                                                           consumer->id_bytes,
                                 .commands = pending == 0 ? 1 : pending};
    xsizes_account(object, sizes, add);
}

/* --- Modifications, during which the group is subtracted from the totals ---------------------- */

struct change {
    struct region *region;
    struct object *object;
    struct xgroup *group;
};

static struct xconsumer *xconsumer_find_or_create(const struct change *change, struct string name)
{
    struct sequence *consumers = &change->group->consumers;
    struct xconsumer *consumer = name_index_find(change->region, consumers, name);
    if (consumer != NULL)
        return consumer;
    consumer = name_index_add(change->region, consumers, name, sizeof *consumer);
    if (consumer == NULL)
        return NULL;
    consumer->self = name_index_get_ref(change->region, consumers, name);
    xconsumer_account(change->object, change->group, consumer, true);
    return consumer;
}

static void xconsumer_set_pending(const struct change *change, struct xconsumer *consumer,
                                  struct xid id, bool is_pending)
{
    xconsumer_account(change->object, change->group, consumer, false);
    if (is_pending)
        id_index_add(change->region, &consumer->pending, id, sizeof id);
    else
        id_index_remove(change->region, &consumer->pending, id);
    consumer->id_bytes += is_pending ? xid_resp_bytes(id) : 0 - xid_resp_bytes(id);
    xconsumer_account(change->object, change->group, consumer, true);
}

static void acknowledge(const struct change *change, struct xid id)
{
    const struct xpending *pending = id_index_find(change->region, &change->group->pending, id);
    if (pending == NULL)
        return;
    xconsumer_set_pending(change, arena_at(change->region, pending->consumer), id, false);
    id_index_remove(change->region, &change->group->pending, id);
}

static void remove_consumer(const struct change *change, struct xconsumer *consumer)
{
    const struct xid *id;
    while ((id = id_index_floor(change->region, &consumer->pending, XID_LAST)) != NULL)
        acknowledge(change, *id);
    xconsumer_account(change->object, change->group, consumer, false);
    sequence_clear(change->region, &consumer->pending.items);
    name_index_remove(change->region, &change->group->consumers, &consumer->name, sizeof *consumer);
}

static int64_t number_of(struct string arg)
{
    int64_t number = 0;
    string_number(arg, &number);
    return number;
}

/* Applies an XCLAIM whose arguments have the layout that xcommand_claim builds. */
static void apply_xclaim(const struct change *change, const struct string *args, uint32_t count)
{
    struct xgroup *group = change->group;
    struct xconsumer *consumer = xconsumer_find_or_create(change, args[1]);
    struct xid id, last;
    if (consumer == NULL || !xid_parse(args[3], 0, &id))
        return;
    acknowledge(change, id);
    struct xpending *pending = id_index_add(change->region, &group->pending, id, sizeof *pending);
    if (pending == NULL)
        return;
    pending->time_ms = (uint64_t)number_of(args[5]);
    pending->deliveries = (uint64_t)number_of(args[7]);
    pending->consumer = consumer->self;
    xconsumer_set_pending(change, consumer, id, true);
    if (pending->time_ms > consumer->seen_ms)
        consumer->seen_ms = pending->time_ms;
    if (count == XCOMMAND_ARGS_MAX && xid_parse(args[11], 0, &last) &&
        xid_before(group->last_id, last)) {
        group->entries_read =
            xgroup_next_entries_read(change->region, change->object, group->entries_read, last);
        group->last_id = last;
    }
}

void xgroup_destroy(struct region *region, struct object *object, struct xgroup *group)
{
    const struct change change = {region, object, group};
    struct xconsumer *consumer;
    xgroup_account(object, group, false);
    while ((consumer = name_index_next(region, &group->consumers, NULL)) != NULL)
        remove_consumer(&change, consumer);
    sequence_clear(region, &group->consumers);
    sequence_clear(region, &group->pending.items);
    name_index_remove(region, &xstream_of(region, object)->groups, &group->name, sizeof *group);
}

static void apply_group_edit(const struct change *change, const struct edit *edit,
                             const struct string *args, uint32_t count)
{
    struct xconsumer *consumer;
    struct string arg;
    struct xid id;
    const char *cursor = edit->words;
    if (edit->op == EDIT_XCLAIM) {
        apply_xclaim(change, args, count);
    } else if (edit->op == EDIT_XACK) {
        for (string_next(&cursor, edit->end, &arg); string_next(&cursor, edit->end, &arg);)
            if (xid_parse(arg, 0, &id))
                acknowledge(change, id);
    } else if (edit->op == EDIT_XGROUP_CREATECONSUMER) {
        consumer = xconsumer_find_or_create(change, args[1]);
        if (consumer != NULL)
            consumer->seen_ms = (uint64_t)number_of(args[2]);
    } else if (edit->op == EDIT_XGROUP_DELCONSUMER) {
        consumer = name_index_find(change->region, &change->group->consumers, args[1]);
        if (consumer != NULL)
            remove_consumer(change, consumer);
    } else {
        xid_parse(args[1], 0, &change->group->last_id);
        change->group->entries_read = number_of(args[3]);
    }
}

void xgroup_edit(struct region *region, struct object *object, const struct edit *edit)
{
    struct string args[XCOMMAND_ARGS_MAX];
    uint32_t count =
        strings_unpack(edit->words, (uint32_t)(edit->end - edit->words), args, XCOMMAND_ARGS_MAX);
    struct xgroup *group = xgroup_find(region, object, args[0]);
    if (group != NULL && edit->op == EDIT_XGROUP_DESTROY) {
        xgroup_destroy(region, object, group);
        return;
    }
    if (group != NULL)
        xgroup_account(object, group, false);
    else if (edit->op == EDIT_XGROUP_CREATE)
        group = name_index_add(region, &xstream_of(region, object)->groups, args[0], sizeof *group);
    if (group == NULL)
        return;
    apply_group_edit(&(struct change){region, object, group}, edit, args, count);
    xgroup_account(object, group, true);
}
