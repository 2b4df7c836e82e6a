/*
 * Implements Redis sorted sets. A set of at most 128 members, none longer than 64 bytes, is a
 * listpack. A larger one is a skip list plus a hash table.
 *
 * The simulator keeps the order in a sequence instead of a skip list, but it counts each member as
 * a node of random height, with a 1 in 4 chance of each further level. The height is derived from
 * the member's hash, so a replica and a restart from files get the same size. Memory and file sizes
 * were measured on redis-server 7.0.15 for sorted sets of 1 to 100,000 members.
 */
#include "sim/redis/key_sizes.h"
#include "sim/redis/object/zset.h"

#define ZSET_PIECE_MAX_ITEMS 512u
#define ROBJ_BYTES           16u
#define ZSET_BYTES           16u
#define SKIPLIST_BYTES       32u
#define HEAD_BYTES           640u /* A node with 32 levels. */
#define NODE_BYTES           24u
#define LEVEL_BYTES          16u
#define SKIPLIST_MAX_LEVELS  32u
#define DICT_BYTES           64u /* 56 bytes, rounded up to a jemalloc size class. */
#define DICT_SIZEOF          56u
#define DICT_ENTRY_BYTES     32u /* 24 bytes, rounded up to a jemalloc size class. */
#define DICT_ENTRY_SIZEOF    24u

/* --- Lookup ----------------------------------------------------------------------------------- */

bool member_before(const struct region *region, const struct member *member, const struct cut *cut)
{
    if (cut->by_score && score_rank(member->score) != score_rank(cut->score))
        return score_rank(member->score) < score_rank(cut->score);
    int order = cut->by_word ? string_compare(member_word(region, member), cut->word) : 0;
    return order < 0 || (order == 0 && cut->behind);
}

/* Returns the position after the last member that precedes the bound. It does a binary search
 * over the chunks and then within one chunk. */
static struct sequence_place zset_find_position(const struct region *region,
                                                const struct object *zset, const struct cut *cut)
{
    const struct sequence *order = &zset->order;
    uint32_t low = 0, high = order->pieces.count;
    while (high - low > 1) {
        uint32_t middle = low + (high - low) / 2;
        if (member_before(region, zset_member(region, zset, (struct sequence_place){middle, 0}),
                          cut))
            low = middle;
        else
            high = middle;
    }
    struct sequence_place place = {low, 0};
    uint32_t end = order->pieces.count == 0 ? 0 : sequence_piece(region, order, low)->count;
    while (place.item < end) {
        uint32_t middle = place.item + (end - place.item) / 2;
        if (member_before(region, zset_member(region, zset, (struct sequence_place){low, middle}),
                          cut))
            place.item = middle + 1;
        else
            end = middle;
    }
    return place;
}

uint32_t zset_before(const struct region *region, const struct object *zset, const struct cut *cut)
{
    return sequence_index(region, &zset->order, zset_find_position(region, zset, cut));
}

bool zset_score(const struct region *region, const struct object *zset, struct string word,
                uint64_t *score)
{
    const struct dict_row *row = dict_find(region, &zset->dict, word);
    if (row != NULL)
        *score = row->value;
    return row != NULL;
}

bool zset_step(const struct region *region, const struct object *zset, struct sequence_place *place,
               bool back)
{
    if (!back)
        return sequence_next(region, &zset->order, place);
    if (place->item == 0 && place->piece == 0)
        return false;
    if (place->item == 0)
        place->item = sequence_piece(region, &zset->order, --place->piece)->count;
    place->item--;
    return true;
}

/* --- Size accounting -------------------------------------------------------------------------- */

static uint64_t node_bytes(uint32_t hash)
{
    uint64_t draw = (uint64_t)hash * 0x9e3779b97f4a7c15u;
    uint32_t levels = 1 + (uint32_t)__builtin_ctzll(draw >> 32 | 1ull << 62) / 2;
    return jemalloc_bytes(NODE_BYTES +
                          (uint64_t)LEVEL_BYTES *
                              (levels < SKIPLIST_MAX_LEVELS ? levels : SKIPLIST_MAX_LEVELS));
}

/* Adds a member's sizes to the totals, or subtracts them. `packed_bytes` is the size of the
 * listpack's elements, or RDB bytes for a skip list. `heap_bytes` is memory. */
static void zset_account_member(const struct region *region, struct object *zset,
                                const struct dict_row *row, bool add)
{
    char score_text[SCORE_BYTES];
    struct string score = {score_text, score_write(score_text, row->value)};
    struct string word = dict_word(region, row);
    uint64_t bulks = resp_bulk_bytes(word.bytes) + resp_bulk_bytes(score.bytes), packed, loose = 0;
    if (zset->large != 0) {
        packed = rdb_word_bytes(word) + sizeof row->value;
        loose = DICT_ENTRY_BYTES + sds_bytes(word.bytes) + node_bytes(row->hash);
    } else {
        score.bytes = score_write_packed(score_text, row->value);
        packed = listpack_bytes(word) + listpack_bytes(score);
    }
    zset->packed += add ? packed : 0 - packed;
    zset->loose += add ? loose : 0 - loose;
    zset->bulks += add ? bulks : 0 - bulks;
}

/* --- Inserting and removing members ----------------------------------------------------------- */

static struct cut cut_at(const struct region *region, const struct dict_row *row)
{
    return (struct cut){
        .by_score = true, .by_word = true, .score = row->value, .word = dict_word(region, row)};
}

static void order_add(struct region *region, struct object *zset, const struct dict_row *row)
{
    struct cut cut = cut_at(region, row);
    struct sequence_place place = zset_find_position(region, zset, &cut);
    zset->order.item_bytes = sizeof(struct member);
    struct member *member = sequence_insert(region, &zset->order, &place, ZSET_PIECE_MAX_ITEMS);
    if (member != NULL)
        *member = (struct member){row->value, row->at, row->bytes};
}

static void order_remove(struct region *region, struct object *zset, const struct dict_row *row)
{
    struct cut cut = cut_at(region, row);
    struct sequence_place place = zset_find_position(region, zset, &cut);
    if (place.item == sequence_piece(region, &zset->order, place.piece)->count)
        place = (struct sequence_place){place.piece + 1, 0};
    sequence_remove(region, &zset->order, place);
}

static void member_add(struct region *region, struct object *zset, uint64_t score,
                       struct string word)
{
    bool created;
    dict_step(region, &zset->dict); /* Redis looks the member up before it inserts it. */
    struct dict_row *row = dict_put(region, &zset->dict, word, &created);
    if (row == NULL || (!created && score_rank(row->value) == score_rank(score)))
        return;
    if (!created) {
        zset_account_member(region, zset, row, false);
        order_remove(region, zset, row);
    }
    row->value = score;
    zset_account_member(region, zset, row, true);
    order_add(region, zset, row);
}

/* Converts a listpack to a skip list (zsetConvert). It is never converted back. */
static void zset_convert_to_skiplist(struct region *region, struct object *zset)
{
    struct object small = *zset;
    struct sequence_place place = {0};
    *zset = (struct object){.type = OBJECT_ZSET, .large = 1};
    if (small.order.count != 0)
        do {
            const struct member *member = zset_member(region, &small, place);
            member_add(region, zset, member->score, member_word(region, member));
        } while (sequence_next(region, &small.order, &place));
    zset_clear(region, &small);
}

void zset_put(struct region *region, struct object *zset, uint64_t score, struct string word)
{
    bool fits = word.bytes <= zset->value_most && (zset->order.count < zset->entries_most ||
                                                   dict_find(region, &zset->dict, word) != NULL);
    if (zset->large == 0 && !fits)
        zset_convert_to_skiplist(region, zset);
    if (zset->large == 0 && score == SCORE_MINUS_0)
        score = 0; /* A listpack stores -0 as the integer 0. */
    member_add(region, zset, score, word);
}

static void member_remove(struct region *region, struct object *zset, struct string word)
{
    const struct dict_row *row = dict_find(region, &zset->dict, word);
    if (row == NULL)
        return;
    zset_account_member(region, zset, row, false);
    order_remove(region, zset, row);
    dict_remove(region, &zset->dict, row);
}

void zset_clear(struct region *region, struct object *zset)
{
    dict_clear(region, &zset->dict);
    sequence_clear(region, &zset->order);
}

static void zset_edit(struct region *region, struct object *zset, const struct edit *edit)
{
    const char *at = edit->words;
    uint64_t score = 0;
    for (struct string word; string_next(&at, edit->end, &word);)
        if (edit->op == EDIT_ZREM)
            member_remove(region, zset, word);
        else if (score_read(word, &score) && string_next(&at, edit->end, &word))
            zset_put(region, zset, score, word);
}

/* --- Sizes ------------------------------------------------------------------------------------ */

static uint64_t table_bytes(const struct object *zset)
{
    return 8 * dict_slots(&zset->dict);
}

static void zset_sizes(const struct object *zset, uint32_t key_bytes, struct object_sizes *sizes)
{
    uint32_t members = zset->order.count;
    uint64_t listpack = LISTPACK_EMPTY + zset->packed;
    sizes->aof = rewrite_heads_bytes(4, key_bytes, members, 2) + zset->bulks;
    if (zset->large != 0) {
        sizes->memory = ROBJ_BYTES + ZSET_BYTES + DICT_BYTES + table_bytes(zset) + SKIPLIST_BYTES +
                        HEAD_BYTES + zset->loose;
        sizes->rdb = rdb_length_bytes(members) + zset->packed;
    } else {
        sizes->memory = ROBJ_BYTES + jemalloc_bytes(listpack);
        sizes->rdb = rdb_length_bytes(listpack) + listpack;
    }
}

static uint64_t zset_usage(const struct region *region, const struct object *zset, uint32_t samples)
{
    uint32_t members = zset->order.count;
    uint32_t seen = samples == 0 || samples > members ? members : samples;
    uint64_t sampled_bytes = 0;
    struct sequence_place place = {0};
    if (zset->large == 0)
        return ROBJ_BYTES + jemalloc_bytes(LISTPACK_EMPTY + zset->packed);
    for (uint32_t i = 0; i < seen; i++, sequence_next(region, &zset->order, &place)) {
        struct string word = member_word(region, zset_member(region, zset, place));
        sampled_bytes += sds_bytes(word.bytes) + DICT_ENTRY_SIZEOF +
                         node_bytes(dict_find(region, &zset->dict, word)->hash);
    }
    return ROBJ_BYTES + ZSET_BYTES + SKIPLIST_BYTES + DICT_SIZEOF + table_bytes(zset) + HEAD_BYTES +
           (seen == 0 ? 0 : sampled_bytes / seen * members);
}

static const char *zset_encoding(const struct object *zset)
{
    return zset->large != 0 ? "skiplist" : "listpack";
}

static bool zset_piece(const struct region *region, const struct object *zset,
                       struct object_piece *piece)
{
    struct sequence_place place = sequence_find(region, &zset->order, piece->next);
    for (piece->count = 0; piece->count < PIECE_WORDS && piece->next < zset->order.count;
         piece->next++) {
        const struct member *member = zset_member(region, zset, place);
        char *score_text = piece->digits[piece->count / 2];
        piece->words[piece->count++] =
            (struct string){score_text, score_write(score_text, member->score)};
        piece->words[piece->count++] = member_word(region, member);
        sequence_next(region, &zset->order, &place);
    }
    return piece->count > 0;
}

const struct object_kind zset_kind = {.name = "zset",
                                      .edit = zset_edit,
                                      .sizes = zset_sizes,
                                      .usage = zset_usage,
                                      .encoding = zset_encoding,
                                      .release = zset_clear,
                                      .piece = zset_piece,
                                      .refill = EDIT_ZADD};
