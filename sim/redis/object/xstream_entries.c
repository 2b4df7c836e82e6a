/* Manages the entries of a stream and the nodes that hold them. See xstream.h. */
#include "sim/net/resp.h"

#include <stdckdint.h>

#include "sim/redis/key_sizes.h"
#include "sim/redis/object/xstream.h"

#define NODE_PREALLOCATED_BYTES 4096u
#define XNODE_MAX_BYTES         (1u << 30)
#define XID_MAX_LENGTH          127u

enum { FLAG_DELETED = 1, FLAG_SAME_FIELDS = 2 };

/* --- IDs -------------------------------------------------------------------------------------- */

struct string xid_to_string(struct xid id, char buffer[XID_BYTES])
{
    struct text text = {.at = buffer, .bytes = XID_BYTES};
    text_clear(&text);
    text_add_u64(&text, id.ms);
    text_add_char(&text, '-');
    text_add_u64(&text, id.seq);
    return (struct string){buffer, (uint32_t)text.used};
}

struct string xnumber_to_string(int64_t number, char buffer[XID_BYTES])
{
    struct text text = {.at = buffer, .bytes = XID_BYTES};
    text_clear(&text);
    text_add_i64(&text, number);
    return (struct string){buffer, (uint32_t)text.used};
}

/* Parses one half of an ID. As with strtoull, whitespace, a plus sign and zeros may come first. */
static bool xid_parse_half(const char *at, const char *end, uint64_t *half)
{
    while (at < end && (*at == ' ' || (*at >= '\t' && *at <= '\r')))
        at++;
    at += at < end && *at == '+';
    *half = 0;
    for (const char *c = at; c < end; c++)
        if (*c < '0' || *c > '9' || ckd_mul(half, *half, 10u) ||
            ckd_add(half, *half, (unsigned)(*c - '0')))
            return false;
    return at < end;
}

bool xid_parse(struct string input, uint64_t seq, struct xid *id)
{
    const char *end = input.at + input.bytes, *dash = memchr(input.at, '-', input.bytes);
    id->seq = seq;
    return input.bytes <= XID_MAX_LENGTH &&
           xid_parse_half(input.at, dash == NULL ? end : dash, &id->ms) &&
           (dash == NULL || xid_parse_half(dash + 1, end, &id->seq));
}

/* --- Lookup ----------------------------------------------------------------------------------- */

static struct xentry *entry_at(const struct region *region, const struct xnode *node, uint32_t i)
{
    return vector_at(region, &node->entries, i);
}

/* Counts the node's entries that precede an ID. With `inclusive`, an equal ID counts too. */
static uint32_t entries_before(const struct region *region, const struct xnode *node, struct xid id,
                               bool inclusive)
{
    uint32_t low = 0, high = node->entries.count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        struct xid entry_id = entry_at(region, node, middle)->id;
        if (inclusive ? !xid_before(id, entry_id) : xid_before(entry_id, id))
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

struct xentry *xentry_ceiling(const struct region *region, const struct object *object,
                              struct xid id)
{
    const struct id_index *nodes = &xstream_of(region, object)->nodes;
    const struct xnode *node = id_index_floor(region, nodes, id);
    node = node != NULL ? node : id_index_ceiling(region, nodes, id);
    for (; node != NULL; node = id_index_next(region, nodes, node->id))
        for (uint32_t i = entries_before(region, node, id, false); i < node->entries.count; i++)
            if (entry_at(region, node, i)->deleted == 0)
                return entry_at(region, node, i);
    return NULL;
}

struct xentry *xentry_floor(const struct region *region, const struct object *object, struct xid id)
{
    const struct id_index *nodes = &xstream_of(region, object)->nodes;
    for (const struct xnode *node; (node = id_index_floor(region, nodes, id)) != NULL;) {
        for (uint32_t i = entries_before(region, node, id, true); i-- > 0;)
            if (entry_at(region, node, i)->deleted == 0)
                return entry_at(region, node, i);
        id = (struct xid){node->id.ms - (node->id.seq == 0), node->id.seq - 1};
    }
    return NULL;
}

struct xentry *xentry_find(const struct region *region, const struct object *object, struct xid id)
{
    struct xentry *entry = xentry_ceiling(region, object, id);
    return entry != NULL && xid_equals(entry->id, id) ? entry : NULL;
}

struct xid xstream_first(const struct region *region, const struct object *object)
{
    const struct xentry *entry = xentry_ceiling(region, object, XID_FIRST);
    return entry == NULL ? XID_FIRST : entry->id;
}

/* --- The listpack layout of a node ------------------------------------------------------------ */

static bool next_field_pair(const struct region *region, const struct xentry *entry,
                            const char **cursor, struct string pair[2])
{
    const char *packed = arena_at(region, entry->packed_fields), *end = packed + entry->bytes;
    *cursor = *cursor == NULL ? packed : *cursor;
    return string_next(cursor, end, &pair[0]) && string_next(cursor, end, &pair[1]);
}

static bool fields_are_same(const struct region *region, const struct xentry *a,
                            const struct xentry *b)
{
    const char *cursor_a = NULL, *cursor_b = NULL;
    struct string pair_a[2], pair_b[2];
    while (next_field_pair(region, a, &cursor_a, pair_a) &&
           next_field_pair(region, b, &cursor_b, pair_b))
        if (!string_equals(pair_a[0], pair_b[0]))
            return false;
    return a->count == b->count;
}

static void xnode_emit_number(uint64_t number, xelement_callback *emit, void *user)
{
    char buffer[XID_BYTES];
    emit(user, xnumber_to_string((int64_t)number, buffer));
}

/* Emits the field names of a node's first entry. Entries with the same fields omit them. */
static void xnode_emit_fields(const struct region *region, const struct xentry *first,
                              xelement_callback *emit, void *user)
{
    struct string pair[2];
    xnode_emit_number(first->count / 2, emit, user);
    for (const char *at = NULL; next_field_pair(region, first, &at, pair);)
        emit(user, pair[0]);
    xnode_emit_number(0, emit, user);
}

static void xnode_emit_entry(const struct region *region, const struct xnode *node,
                             const struct xentry *entry, xelement_callback *emit, void *user)
{
    struct string pair[2];
    bool same = fields_are_same(region, entry_at(region, node, 0), entry);
    xnode_emit_number((entry->deleted != 0 ? FLAG_DELETED : 0u) | (same ? FLAG_SAME_FIELDS : 0u),
                      emit, user);
    xnode_emit_number(entry->id.ms - node->id.ms, emit, user);
    xnode_emit_number(entry->id.seq - node->id.seq, emit, user);
    if (!same)
        xnode_emit_number(entry->count / 2, emit, user);
    for (const char *at = NULL; next_field_pair(region, entry, &at, pair);) {
        if (!same)
            emit(user, pair[0]);
        emit(user, pair[1]);
    }
    xnode_emit_number(same ? 3 + entry->count / 2 : 4 + entry->count, emit, user);
}

void xnode_elements(const struct region *region, const struct xnode *node, xelement_callback *emit,
                    void *user)
{
    xnode_emit_number(node->live_count, emit, user);
    xnode_emit_number(node->entries.count - node->live_count, emit, user);
    xnode_emit_fields(region, entry_at(region, node, 0), emit, user);
    for (uint32_t i = 0; i < node->entries.count; i++)
        xnode_emit_entry(region, node, entry_at(region, node, i), emit, user);
}

static void add_element_bytes(void *user, struct string element)
{
    *(uint64_t *)user += listpack_bytes(element);
}

static uint64_t xnode_bytes(const struct xnode *node)
{
    uint64_t bytes = node->bytes;
    xnode_emit_number(node->live_count, add_element_bytes, &bytes);
    xnode_emit_number(node->entries.count - node->live_count, add_element_bytes, &bytes);
    return bytes;
}

uint64_t xnode_memory(const struct xnode *node)
{
    uint64_t bytes = xnode_bytes(node);
    return jemalloc_bytes(bytes > node->preallocated_bytes ? bytes : node->preallocated_bytes);
}

/* --- Modifications ---------------------------------------------------------------------------- */

static void xnode_account(struct object *object, const struct xnode *node, bool add)
{
    uint64_t bytes = xnode_bytes(node);
    const struct xsizes sizes = {.memory = xnode_memory(node),
                                 .rdb = 1 + sizeof node->id + rdb_length_bytes(bytes) + bytes};
    xsizes_account(object, sizes, add);
}

static void xentry_account(const struct region *region, struct object *object,
                           const struct xentry *entry, bool add)
{
    struct string pair[2];
    struct xsizes sizes = {.aof = 3 + resp_digits(3 + (uint64_t)entry->count) + resp_bulk_bytes(4) +
                                  xid_resp_bytes(entry->id),
                           .commands = 1};
    for (const char *at = NULL; next_field_pair(region, entry, &at, pair);)
        sizes.aof += resp_bulk_bytes(pair[0].bytes) + resp_bulk_bytes(pair[1].bytes);
    xsizes_account(object, sizes, add);
    object->length += add ? 1 : UINT32_MAX;
}

bool xentry_fits_last_node(const struct region *region, const struct object *object, uint64_t bytes)
{
    const struct xnode *node = id_index_floor(region, &xstream_of(region, object)->nodes, XID_LAST);
    uint32_t max_bytes = object->value_most;
    max_bytes = max_bytes == 0 || max_bytes > XNODE_MAX_BYTES ? XNODE_MAX_BYTES : max_bytes;
    return node != NULL && xnode_bytes(node) + bytes < max_bytes &&
           (object->entries_most == 0 || node->entries.count < object->entries_most);
}

/* Returns the node for a new entry, with its sizes subtracted from the totals, or NULL if the
 * region is full. */
static struct xnode *node_for_new_entry(struct region *region, struct object *object,
                                        const struct xentry *entry, uint64_t bytes)
{
    struct id_index *nodes = &xstream_of(region, object)->nodes;
    struct xnode *node = id_index_floor(region, nodes, XID_LAST);
    if (node != NULL) {
        xnode_account(object, node, false);
        if (xentry_fits_last_node(region, object, bytes))
            return node;
        node->preallocated_bytes = 0;
        xnode_account(object, node, true);
    }
    node = id_index_add(region, nodes, entry->id, sizeof *node);
    if (node == NULL)
        return NULL;
    uint32_t max_bytes = object->value_most;
    node->preallocated_bytes =
        max_bytes != 0 && max_bytes < NODE_PREALLOCATED_BYTES ? max_bytes : NODE_PREALLOCATED_BYTES;
    node->bytes = LISTPACK_EMPTY;
    xnode_emit_fields(region, entry, add_element_bytes, &node->bytes);
    return node;
}

void xentry_add(struct region *region, struct object *object, struct xid id,
                const char *packed_fields, const char *end)
{
    struct xstream *stream = xstream_of(region, object);
    struct xentry entry = {.id = id, .bytes = (uint32_t)(end - packed_fields)};
    struct string value;
    uint64_t bytes = 0;
    for (const char *at = packed_fields; string_next(&at, end, &value); entry.count++)
        bytes += value.bytes;
    entry.packed_fields = xid_before(stream->last_id, id) ? arena_take(region, entry.bytes) : 0;
    if (entry.packed_fields == 0)
        return;
    memcpy(arena_at(region, entry.packed_fields), packed_fields, entry.bytes);
    struct xnode *node = node_for_new_entry(region, object, &entry, bytes);
    struct xentry *slot = node == NULL ? NULL : vector_push(region, &node->entries, sizeof entry);
    if (slot == NULL)
        return;
    *slot = entry;
    node->live_count++;
    xnode_emit_entry(region, node, slot, add_element_bytes, &node->bytes);
    xnode_account(object, node, true);
    xentry_account(region, object, slot, true);
    stream->last_id = id;
    stream->entries_added++;
}

/* Deletes `count` live entries of a node, starting at index `i`. */
static void delete_entries(struct region *region, struct object *object, struct xnode *node,
                           uint32_t i, uint64_t count)
{
    xnode_account(object, node, false);
    for (; count > 0 && i < node->entries.count; i++) {
        struct xentry *entry = entry_at(region, node, i);
        if (entry->deleted != 0)
            continue;
        entry->deleted = 1;
        xentry_account(region, object, entry, false);
        node->live_count--;
        count--;
    }
    if (node->live_count != 0) {
        xnode_account(object, node, true);
        return;
    }
    for (i = 0; i < node->entries.count; i++)
        arena_give(region, entry_at(region, node, i)->packed_fields,
                   entry_at(region, node, i)->bytes);
    vector_clear(region, &node->entries);
    id_index_remove(region, &xstream_of(region, object)->nodes, node->id);
}

void xentry_delete(struct region *region, struct object *object, struct xid id)
{
    struct xstream *stream = xstream_of(region, object);
    struct xnode *node = id_index_floor(region, &stream->nodes, id);
    if (xentry_find(region, object, id) == NULL)
        return;
    delete_entries(region, object, node, entries_before(region, node, id, false), 1);
    if (xid_before(stream->max_deleted_id, id))
        stream->max_deleted_id = id;
}

void xentries_trim(struct region *region, struct object *object, uint64_t length)
{
    const struct id_index *nodes = &xstream_of(region, object)->nodes;
    while (object->length > length)
        delete_entries(region, object, id_index_ceiling(region, nodes, XID_FIRST), 0,
                       object->length - length);
}
