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
#define MERGE_SAVES           11u /* Bytes that Redis assumes a merge of two listpacks saves. */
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
    list->loose += add ? memory : 0 - memory;
    list->packed += add ? rdb : 0 - rdb;
}

static void list_resize_node(const struct region *region, struct object *list, uint32_t piece,
                             int64_t delta)
{
    struct sequence_piece *node = sequence_piece(region, &list->order, piece);
    if (node->weight != 0)
        list_account_node(list, node->weight, false);
    node->weight = (uint32_t)((node->weight != 0 ? node->weight : LISTPACK_EMPTY) + delta);
    list_account_node(list, node->weight, true);
}

static bool node_fits(const struct region *region, const struct object *list, uint32_t piece,
                      uint32_t bytes)
{
    const struct sequence_piece *node = sequence_piece(region, &list->order, piece);
    return node->weight + bytes + NODE_MARGIN <= LIST_NODE_MAX_BYTES;
}

/* --- Inserting and removing elements ---------------------------------------------------------- */

static void element_write(struct region *region, struct object *list, struct element *element,
                          struct string word)
{
    ref at = arena_take(region, (uint64_t)word.bytes + 1);
    if (at == 0)
        return;
    if (word.bytes != 0)
        memcpy(arena_at(region, at), word.at, word.bytes);
    *element = (struct element){at, word.bytes};
    list->bulks += resp_bulk_bytes(word.bytes);
}

static uint32_t node_weight(const struct region *region, const struct object *list, uint32_t piece)
{
    return sequence_piece(region, &list->order, piece)->weight;
}

/* Moves the elements from `position` onward into a new node. */
static bool list_split_node(struct region *region, struct object *list, struct sequence_place place)
{
    uint32_t weight = 0;
    struct sequence_place at = place;
    do
        weight += listpack_bytes(element_at(region, list, at));
    while (sequence_next(region, &list->order, &at) && at.piece == place.piece);
    if (!sequence_cut(region, &list->order, place))
        return false;
    list_resize_node(region, list, place.piece, -(int64_t)weight);
    list_resize_node(region, list, place.piece + 1, weight);
    return true;
}

/* Merges a node with the next one if the result fits (_quicklistNodeAllowMerge). */
static bool nodes_merge(struct region *region, struct object *list, uint32_t piece)
{
    if (piece + 1 >= list->order.pieces.count)
        return false;
    uint32_t weight = node_weight(region, list, piece);
    uint32_t next = node_weight(region, list, piece + 1);
    if (weight + next - MERGE_SAVES > LIST_NODE_MAX_BYTES ||
        !sequence_join(region, &list->order, piece))
        return false;
    list_account_node(list, next, false);
    list_resize_node(region, list, piece, (int64_t)next - LISTPACK_EMPTY);
    return true;
}

/* Tries merges around a node after a split: the two nodes before it, the two after it, and then
 * the node with its neighbours (_quicklistMergeNodes). */
static void nodes_merge_around(struct region *region, struct object *list, uint32_t piece)
{
    if (piece >= 2 && nodes_merge(region, list, piece - 2))
        piece--;
    nodes_merge(region, list, piece + 1);
    if (piece >= 1 && nodes_merge(region, list, piece - 1))
        piece--;
    nodes_merge(region, list, piece);
}

/* Stores an element at `position`. With `in_new_node`, it goes into a new node before that node. */
static void element_put(struct region *region, struct object *list, struct sequence_place place,
                        bool in_new, struct string word)
{
    struct element *element = in_new ? sequence_insert_piece(region, &list->order, place.piece)
                                     : sequence_insert(region, &list->order, &place, UINT32_MAX);
    if (element == NULL)
        return;
    element_write(region, list, element, word);
    list_resize_node(region, list, place.piece, listpack_bytes(word));
}

/* Adds an element at the head or the tail. */
static void element_push(struct region *region, struct object *list, bool left, struct string word)
{
    struct sequence *order = &list->order;
    order->item_bytes = sizeof(struct element);
    uint32_t nodes = order->pieces.count, node = left || nodes == 0 ? 0 : nodes - 1;
    struct sequence_place place = {node, 0};
    bool fits = nodes != 0 && node_fits(region, list, node, word.bytes);
    if (fits && !left)
        place.item = sequence_piece(region, order, node)->count;
    else if (!fits && !left)
        place.piece = nodes;
    element_put(region, list, place, !fits, word);
}

/* Inserts an element next to a pivot (_quicklistInsert). If the pivot's node is full, the
 * element goes into a neighbouring or new node, or the node is split. */
static void element_insert(struct region *region, struct object *list, struct sequence_place pivot,
                           bool after, struct string word)
{
    struct sequence *order = &list->order;
    uint32_t node = pivot.piece, count = sequence_piece(region, order, node)->count;
    struct sequence_place place = {node, pivot.item + after};
    if (node_fits(region, list, node, word.bytes)) {
        element_put(region, list, place, false, word);
    } else if (after && place.item == count) {
        bool fits = node + 1 < order->pieces.count && node_fits(region, list, node + 1, word.bytes);
        element_put(region, list, (struct sequence_place){node + 1, 0}, !fits, word);
    } else if (!after && place.item == 0) {
        bool fits = node > 0 && node_fits(region, list, node - 1, word.bytes);
        place.piece -= fits;
        place.item = fits ? sequence_piece(region, order, place.piece)->count : 0;
        element_put(region, list, place, !fits, word);
    } else if (list_split_node(region, list, place)) {
        /* The element goes into the half that does not contain the pivot. */
        place = after ? (struct sequence_place){node + 1, 0} : place;
        element_put(region, list, place, false, word);
        nodes_merge_around(region, list, after ? node : node + 1);
    }
}

/* Replaces an element. The node is never split, however long the new value is. */
static void element_replace(struct region *region, struct object *list, struct sequence_place place,
                            struct string word)
{
    struct element *element = sequence_item(region, &list->order, place);
    uint32_t old = listpack_bytes(element_at(region, list, place));
    list->bulks -= resp_bulk_bytes(element->bytes);
    arena_give(region, element->at, (uint64_t)element->bytes + 1);
    element_write(region, list, element, word);
    list_resize_node(region, list, place.piece, (int64_t)listpack_bytes(word) - old);
}

static void element_remove(struct region *region, struct object *list, struct sequence_place place)
{
    struct string word = element_at(region, list, place);
    const struct element element = *(struct element *)sequence_item(region, &list->order, place);
    struct sequence_piece *node = sequence_piece(region, &list->order, place.piece);
    if (node->count == 1)
        list_account_node(list, node->weight, false);
    else
        list_resize_node(region, list, place.piece, -(int64_t)listpack_bytes(word));
    list->bulks -= resp_bulk_bytes(word.bytes);
    arena_give(region, element.at, (uint64_t)element.bytes + 1);
    sequence_remove(region, &list->order, place);
}

/* --- Edits ------------------------------------------------------------------------------------ */

static void list_push_elements(struct region *region, struct object *list, const struct edit *edit)
{
    const char *at = edit->words;
    for (struct string word; string_next(&at, edit->end, &word);)
        element_push(region, list, edit->op == EDIT_LPUSH, word);
}

static void list_pop_elements(struct region *region, struct object *list, int64_t count, bool left)
{
    for (; count > 0 && list->order.count > 0; count--)
        element_remove(region, list,
                       sequence_find(region, &list->order, left ? 0 : list->order.count - 1));
}

/* Removes up to `max_count` elements equal to `value`, starting at the head. */
static void remove_from_left(struct region *region, struct object *list, uint32_t max_count,
                             struct string word)
{
    struct sequence_place place = {0};
    while (max_count > 0 && place.piece < list->order.pieces.count) {
        if (place.item == sequence_piece(region, &list->order, place.piece)->count) {
            place = (struct sequence_place){place.piece + 1, 0};
            continue;
        }
        if (!string_equals(element_at(region, list, place), word)) {
            place.item++;
            continue;
        }
        element_remove(region, list, place); /* `position` now refers to the next element. */
        max_count--;
    }
}

static void remove_from_right(struct region *region, struct object *list, uint32_t max_count,
                              struct string word)
{
    struct sequence_place place = sequence_find(region, &list->order, list->order.count);
    while (max_count > 0) {
        if (place.item == 0) {
            if (place.piece-- == 0)
                return;
            place.item = sequence_piece(region, &list->order, place.piece)->count;
        }
        place.item--;
        if (!string_equals(element_at(region, list, place), word))
            continue;
        element_remove(region, list, place);
        max_count--;
    }
}

static void remove_equal(struct region *region, struct object *list, int64_t count,
                         struct string word)
{
    if (count < 0)
        remove_from_right(region, list, (uint32_t)-count, word);
    else
        remove_from_left(region, list, count == 0 ? UINT32_MAX : (uint32_t)count, word);
}

static void list_edit(struct region *region, struct object *list, const struct edit *edit)
{
    const char *at = edit->words;
    struct string first = {0}, second = {0};
    int64_t number = 0;
    uint32_t place;
    if (edit->op == EDIT_LPUSH || edit->op == EDIT_RPUSH) {
        list_push_elements(region, list, edit);
        return;
    }
    string_next(&at, edit->end, &first);
    string_next(&at, edit->end, &second);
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
        place = (uint32_t)(number < 0 ? -1 - number : number);
        element_insert(region, list, sequence_find(region, &list->order, place), number < 0,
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
    sizes->memory = ROBJ_BYTES + QUICKLIST_BYTES + list->loose;
    sizes->rdb = rdb_length_bytes(list->order.pieces.count) + list->packed;
    sizes->aof = rewrite_heads_bytes(5, key_bytes, list->order.count, 1) + list->bulks;
}

static uint64_t list_usage(const struct region *region, const struct object *list, uint32_t samples)
{
    uint32_t nodes = list->order.pieces.count;
    uint32_t seen = samples == 0 || samples > nodes ? nodes : samples;
    uint64_t sampled_bytes = 0;
    for (uint32_t i = 0; i < seen; i++)
        sampled_bytes +=
            QUICKLIST_NODE_SIZEOF + jemalloc_bytes(sequence_piece(region, &list->order, i)->weight);
    return ROBJ_BYTES + QUICKLIST_SIZEOF + (seen == 0 ? 0 : sampled_bytes * nodes / seen);
}

static const char *list_encoding(const struct object *list)
{
    (void)list;
    return "quicklist";
}

static void list_release(struct region *region, struct object *list)
{
    struct sequence_place place = {0};
    if (list->order.count == 0)
        return;
    do {
        const struct element *element = sequence_item(region, &list->order, place);
        arena_give(region, element->at, (uint64_t)element->bytes + 1);
    } while (sequence_next(region, &list->order, &place));
}

static bool list_piece(const struct region *region, const struct object *list,
                       struct object_piece *piece)
{
    struct sequence_place place = sequence_find(region, &list->order, piece->next);
    for (piece->count = 0; piece->count < PIECE_WORDS && piece->next < list->order.count;
         piece->next++) {
        piece->words[piece->count++] = element_at(region, list, place);
        sequence_next(region, &list->order, &place);
    }
    return piece->count > 0;
}

const struct object_kind list_kind = {.name = "list",
                                      .edit = list_edit,
                                      .sizes = list_sizes,
                                      .usage = list_usage,
                                      .encoding = list_encoding,
                                      .release = list_release,
                                      .piece = list_piece,
                                      .refill = EDIT_RPUSH};
