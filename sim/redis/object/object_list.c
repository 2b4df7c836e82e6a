/*
 * Implements Redis lists as a quicklist: a chain of listpacks of at most 8 KB each
 * (list-max-listpack-size -2).
 *
 * Each chunk of the sequence is one listpack, and its weight is the listpack's size in bytes.
 * Memory and file sizes were measured on redis-server 7.0.15 for lists of 1 to 5,000 elements, and
 * match to the byte.
 */
#include "sim/redis/key_sizes.h"
#include "sim/redis/object/elements.h"

/* Maximum size of a listpack, including the overhead of a new element. */
#define LIST_NODE_MAX_BYTES   8192u
#define NODE_MARGIN           8u  /* SIZE_ESTIMATE_OVERHEAD */
#define MERGE_SAVED_BYTES     11u /* Bytes that Redis assumes a merge of two listpacks saves. */
#define QUICKLIST_BYTES       48u
#define NODE_BYTES            48u
#define ROBJ_BYTES            16u
#define QUICKLIST_SIZEOF      40u
#define QUICKLIST_NODE_SIZEOF 40u

/* --- Size accounting -------------------------------------------------------------------------- */

/* Adds a node's sizes to the list's totals, or subtracts them: `heap_bytes` is memory and
 * `packed_bytes` is RDB bytes. A node must be subtracted before it changes. */
static void list_account_node(struct object *list, uint32_t weight, bool add)
{
    uint64_t memory = NODE_BYTES + jemalloc_bytes(weight);
    uint64_t rdb = 1 + rdb_length_bytes(weight) + weight;
    list->heap_bytes += add ? memory : 0 - memory;
    list->packed_bytes += add ? rdb : 0 - rdb;
}

static void list_resize_node(const struct region *region, struct object *list, uint32_t node_index,
                             int64_t delta)
{
    struct sequence_chunk *node = sequence_chunk(region, &list->order, node_index);
    if (node->weight != 0)
        list_account_node(list, node->weight, false);
    node->weight = (uint32_t)((node->weight != 0 ? node->weight : LISTPACK_EMPTY) + delta);
    list_account_node(list, node->weight, true);
}

static bool node_fits(const struct region *region, const struct object *list, uint32_t node_index,
                      uint32_t bytes)
{
    const struct sequence_chunk *node = sequence_chunk(region, &list->order, node_index);
    return node->weight + bytes + NODE_MARGIN <= LIST_NODE_MAX_BYTES;
}

/* --- Inserting and removing elements ---------------------------------------------------------- */

static void store_element(struct region *region, struct object *list, struct element *element,
                          struct string value)
{
    ref copy = arena_take(region, (uint64_t)value.bytes + 1);
    if (copy == 0)
        return;
    if (value.bytes != 0)
        memcpy(arena_at(region, copy), value.at, value.bytes);
    *element = (struct element){copy, value.bytes};
    list->resp_bytes += resp_bulk_bytes(value.bytes);
}

static uint32_t node_weight(const struct region *region, const struct object *list,
                            uint32_t node_index)
{
    return sequence_chunk(region, &list->order, node_index)->weight;
}

/* Moves the elements from `position` onward into a new node. */
static bool list_split_node(struct region *region, struct object *list,
                            struct sequence_position position)
{
    uint32_t weight = 0;
    struct sequence_position cursor = position;
    do
        weight += listpack_bytes(element_at(region, list, cursor));
    while (sequence_next(region, &list->order, &cursor) && cursor.chunk == position.chunk);
    if (!sequence_split_chunk(region, &list->order, position))
        return false;
    list_resize_node(region, list, position.chunk, -(int64_t)weight);
    list_resize_node(region, list, position.chunk + 1, weight);
    return true;
}

/* Merges a node with the next one if the result fits (_quicklistNodeAllowMerge). */
static bool try_merge_nodes(struct region *region, struct object *list, uint32_t node_index)
{
    if (node_index + 1 >= list->order.chunks.count)
        return false;
    uint32_t weight = node_weight(region, list, node_index);
    uint32_t next = node_weight(region, list, node_index + 1);
    if (weight + next - MERGE_SAVED_BYTES > LIST_NODE_MAX_BYTES ||
        !sequence_merge_chunks(region, &list->order, node_index))
        return false;
    list_account_node(list, next, false);
    list_resize_node(region, list, node_index, (int64_t)next - LISTPACK_EMPTY);
    return true;
}

/* Tries merges around a node after a split: the two nodes before it, the two after it, and then
 * the node with its neighbours (_quicklistMergeNodes). */
static void merge_nodes_around(struct region *region, struct object *list, uint32_t node_index)
{
    if (node_index >= 2 && try_merge_nodes(region, list, node_index - 2))
        node_index--;
    try_merge_nodes(region, list, node_index + 1);
    if (node_index >= 1 && try_merge_nodes(region, list, node_index - 1))
        node_index--;
    try_merge_nodes(region, list, node_index);
}

/* Stores an element at `position`. With `in_new_node`, it goes into a new node before that node. */
static void element_put(struct region *region, struct object *list,
                        struct sequence_position position, bool in_new_node, struct string value)
{
    struct element *element = in_new_node
                                  ? sequence_insert_chunk(region, &list->order, position.chunk)
                                  : sequence_insert(region, &list->order, &position, UINT32_MAX);
    if (element == NULL)
        return;
    store_element(region, list, element, value);
    list_resize_node(region, list, position.chunk, listpack_bytes(value));
}

/* Adds an element at the head or the tail. */
static void element_push(struct region *region, struct object *list, bool left, struct string value)
{
    struct sequence *sequence = &list->order;
    sequence->item_bytes = sizeof(struct element);
    uint32_t nodes = sequence->chunks.count, node = left || nodes == 0 ? 0 : nodes - 1;
    struct sequence_position position = {node, 0};
    bool fits = nodes != 0 && node_fits(region, list, node, value.bytes);
    if (fits && !left)
        position.item = sequence_chunk(region, sequence, node)->count;
    else if (!fits && !left)
        position.chunk = nodes;
    element_put(region, list, position, !fits, value);
}

/* Inserts an element next to a pivot (_quicklistInsert). If the pivot's node is full, the
 * element goes into a neighbouring or new node, or the node is split. */
static void element_insert(struct region *region, struct object *list,
                           struct sequence_position pivot, bool after, struct string value)
{
    struct sequence *sequence = &list->order;
    uint32_t node = pivot.chunk, count = sequence_chunk(region, sequence, node)->count;
    struct sequence_position position = {node, pivot.item + after};
    if (node_fits(region, list, node, value.bytes)) {
        element_put(region, list, position, false, value);
    } else if (after && position.item == count) {
        bool fits =
            node + 1 < sequence->chunks.count && node_fits(region, list, node + 1, value.bytes);
        element_put(region, list, (struct sequence_position){node + 1, 0}, !fits, value);
    } else if (!after && position.item == 0) {
        bool fits = node > 0 && node_fits(region, list, node - 1, value.bytes);
        position.chunk -= fits;
        position.item = fits ? sequence_chunk(region, sequence, position.chunk)->count : 0;
        element_put(region, list, position, !fits, value);
    } else if (list_split_node(region, list, position)) {
        /* The element goes into the half that does not contain the pivot. */
        position = after ? (struct sequence_position){node + 1, 0} : position;
        element_put(region, list, position, false, value);
        merge_nodes_around(region, list, after ? node : node + 1);
    }
}

/* Replaces an element. The node is never split, however long the new value is. */
static void element_replace(struct region *region, struct object *list,
                            struct sequence_position position, struct string value)
{
    struct element *element = sequence_item(region, &list->order, position);
    uint32_t old_bytes = listpack_bytes(element_at(region, list, position));
    list->resp_bytes -= resp_bulk_bytes(element->bytes);
    arena_give(region, element->at, (uint64_t)element->bytes + 1);
    store_element(region, list, element, value);
    list_resize_node(region, list, position.chunk, (int64_t)listpack_bytes(value) - old_bytes);
}

static void element_remove(struct region *region, struct object *list,
                           struct sequence_position position)
{
    struct string value = element_at(region, list, position);
    const struct element element = *(struct element *)sequence_item(region, &list->order, position);
    struct sequence_chunk *node = sequence_chunk(region, &list->order, position.chunk);
    if (node->count == 1)
        list_account_node(list, node->weight, false);
    else
        list_resize_node(region, list, position.chunk, -(int64_t)listpack_bytes(value));
    list->resp_bytes -= resp_bulk_bytes(value.bytes);
    arena_give(region, element.at, (uint64_t)element.bytes + 1);
    sequence_remove(region, &list->order, position);
}

/* --- Edits ------------------------------------------------------------------------------------ */

static void list_push_elements(struct region *region, struct object *list, const struct edit *edit)
{
    const char *cursor = edit->words;
    for (struct string value; string_next(&cursor, edit->end, &value);)
        element_push(region, list, edit->op == EDIT_LPUSH, value);
}

static void list_pop_elements(struct region *region, struct object *list, int64_t count, bool left)
{
    for (; count > 0 && list->order.count > 0; count--)
        element_remove(region, list,
                       sequence_find(region, &list->order, left ? 0 : list->order.count - 1));
}

/* Removes up to `max_count` elements equal to `value`, starting at the head. */
static void remove_from_left(struct region *region, struct object *list, uint32_t max_count,
                             struct string value)
{
    struct sequence_position position = {0};
    while (max_count > 0 && position.chunk < list->order.chunks.count) {
        if (position.item == sequence_chunk(region, &list->order, position.chunk)->count) {
            position = (struct sequence_position){position.chunk + 1, 0};
            continue;
        }
        if (!string_equals(element_at(region, list, position), value)) {
            position.item++;
            continue;
        }
        element_remove(region, list, position); /* `position` now refers to the next element. */
        max_count--;
    }
}

static void remove_from_right(struct region *region, struct object *list, uint32_t max_count,
                              struct string value)
{
    struct sequence_position position = sequence_find(region, &list->order, list->order.count);
    while (max_count > 0) {
        if (position.item == 0) {
            if (position.chunk-- == 0)
                return;
            position.item = sequence_chunk(region, &list->order, position.chunk)->count;
        }
        position.item--;
        if (!string_equals(element_at(region, list, position), value))
            continue;
        element_remove(region, list, position);
        max_count--;
    }
}

static void remove_equal(struct region *region, struct object *list, int64_t count,
                         struct string value)
{
    if (count < 0)
        remove_from_right(region, list, (uint32_t)-count, value);
    else
        remove_from_left(region, list, count == 0 ? UINT32_MAX : (uint32_t)count, value);
}

static void list_edit(struct region *region, struct object *list, const struct edit *edit)
{
    const char *cursor = edit->words;
    struct string first = {0}, second = {0};
    int64_t number = 0;
    uint32_t index;
    if (edit->op == EDIT_LPUSH || edit->op == EDIT_RPUSH) {
        list_push_elements(region, list, edit);
        return;
    }
    string_next(&cursor, edit->end, &first);
    string_next(&cursor, edit->end, &second);
    string_number(first, &number);
    switch (edit->op) {
    case EDIT_LPOP:
    case EDIT_RPOP:
        list_pop_elements(region, list, number, edit->op == EDIT_LPOP);
        break;
    case EDIT_LSET:
        element_replace(region, list, sequence_find(region, &list->order, (uint32_t)number),
                        second);
        break;
    case EDIT_LINSERT:
        index = (uint32_t)(number < 0 ? -1 - number : number);
        element_insert(region, list, sequence_find(region, &list->order, index), number < 0,
                       second);
        break;
    default:
        remove_equal(region, list, number, second);
        break;
    }
}

/* --- Sizes ------------------------------------------------------------------------------------ */

static void list_sizes(const struct object *list, uint32_t key_bytes, struct object_sizes *sizes)
{
    sizes->memory = ROBJ_BYTES + QUICKLIST_BYTES + list->heap_bytes;
    sizes->rdb = rdb_length_bytes(list->order.chunks.count) + list->packed_bytes;
    sizes->aof = rewrite_headers_bytes(5, key_bytes, list->order.count, 1) + list->resp_bytes;
}

static uint64_t list_usage(const struct region *region, const struct object *list, uint32_t samples)
{
    uint32_t nodes = list->order.chunks.count;
    uint32_t sampled = samples == 0 || samples > nodes ? nodes : samples;
    uint64_t sampled_bytes = 0;
    for (uint32_t i = 0; i < sampled; i++)
        sampled_bytes +=
            QUICKLIST_NODE_SIZEOF + jemalloc_bytes(sequence_chunk(region, &list->order, i)->weight);
    return ROBJ_BYTES + QUICKLIST_SIZEOF + (sampled == 0 ? 0 : sampled_bytes * nodes / sampled);
}

static const char *list_encoding(const struct object *)
{
    return "quicklist";
}

static void list_release(struct region *region, struct object *list)
{
    struct sequence_position position = {0};
    if (list->order.count == 0)
        return;
    do {
        const struct element *element = sequence_item(region, &list->order, position);
        arena_give(region, element->at, (uint64_t)element->bytes + 1);
    } while (sequence_next(region, &list->order, &position));
}

static bool list_next_batch(const struct region *region, const struct object *list,
                            struct object_batch *batch)
{
    struct sequence_position position = sequence_find(region, &list->order, batch->next);
    for (batch->count = 0; batch->count < BATCH_ARGS_MAX && batch->next < list->order.count;
         batch->next++) {
        batch->args[batch->count++] = element_at(region, list, position);
        sequence_next(region, &list->order, &position);
    }
    return batch->count > 0;
}

const struct object_kind list_kind = {.name = "list",
                                      .edit = list_edit,
                                      .sizes = list_sizes,
                                      .usage = list_usage,
                                      .encoding = list_encoding,
                                      .release = list_release,
                                      .next_batch = list_next_batch,
                                      .insert_op = EDIT_RPUSH};
