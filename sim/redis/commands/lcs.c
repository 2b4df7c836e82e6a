/*
 * Implements LCS, which finds the longest common subsequence of two strings (t_string.c of Redis
 * 7.0).
 */
#include "sim/redis/commands/query.h"

#define LCS_REDIS_LIMIT_BYTES (512ull << 20) /* proto-max-bulk-len */
#define LCS_TABLE_MAX_BYTES                                                                        \
    (64ull << 20) /* The maximum that the simulator allocates for the table. */
#define CELL_NS 1u

struct lcs {
    struct string a, b;
    /* Row i, column j has the LCS length of the first i bytes of `a` and the first j bytes of
     * `b`. */
    const uint32_t *lengths;
    int64_t min_match_length; /* MINMATCHLEN. Shorter matches are not reported. */
    bool length_only, with_indexes, with_lengths;
};

static bool parse_lcs_options(struct query *query, struct lcs *lcs)
{
    for (uint32_t i = 3; i < query->count; i++) {
        if (query_is(query, i, "IDX")) {
            lcs->with_indexes = true;
        } else if (query_is(query, i, "LEN")) {
            lcs->length_only = true;
        } else if (query_is(query, i, "WITHMATCHLEN")) {
            lcs->with_lengths = true;
        } else if (query_is(query, i, "MINMATCHLEN") && i + 1 < query->count) {
            if (!query_number(query, ++i, &lcs->min_match_length))
                return false;
        } else {
            return query_refuse(query, syntax_error);
        }
    }
    if (!lcs->length_only || !lcs->with_indexes)
        return true;
    return query_refuse(query, "ERR If you want both the length and indexes, please just use IDX.");
}

static uint32_t length_at(const struct lcs *lcs, uint32_t i, uint32_t j)
{
    return lcs->lengths[(uint64_t)i * (lcs->b.bytes + 1) + j];
}

static void fill_lcs_table(uint32_t *lengths, struct string a, struct string b)
{
    uint64_t row_length = (uint64_t)b.bytes + 1;
    for (uint32_t i = 1; i <= a.bytes; i++)
        for (uint32_t j = 1; j <= b.bytes; j++) {
            uint32_t *cell = lengths + i * row_length + j;
            uint32_t up = *(cell - row_length), left = *(cell - 1);
            *cell = a.at[i - 1] == b.at[j - 1] ? *(cell - row_length - 1) + 1
                    : up > left                ? up
                                               : left;
        }
}

static void reply_match(struct reply *reply, const struct lcs *lcs, uint32_t i, uint32_t j,
                        uint32_t bytes)
{
    reply_array(reply, lcs->with_lengths ? 3 : 2);
    reply_array(reply, 2);
    reply_integer(reply, i);
    reply_integer(reply, (int64_t)i + bytes - 1);
    reply_array(reply, 2);
    reply_integer(reply, j);
    reply_integer(reply, (int64_t)j + bytes - 1);
    if (lcs->with_lengths)
        reply_integer(reply, bytes);
}

/* Walks the table backward and writes the common bytes to `out`. With IDX, also replies with the
 * matches and returns their number. */
static uint32_t backtrack_matches(struct reply *reply, const struct lcs *lcs, char *out)
{
    uint32_t i = lcs->a.bytes, j = lcs->b.bytes, bytes = 0, count = 0;
    uint32_t remaining = length_at(lcs, i, j);
    while (i > 0 && j > 0) {
        bool same = lcs->a.at[i - 1] == lcs->b.at[j - 1];
        uint32_t from_i = i, from_j = j;
        if (same) {
            out[--remaining] = lcs->a.at[i - 1];
            bytes++;
            from_i = --i;
            from_j = --j;
        } else if (length_at(lcs, i - 1, j) > length_at(lcs, i, j - 1)) {
            i--;
        } else {
            j--;
        }
        if (bytes == 0 || (same && i > 0 && j > 0))
            continue;
        if (lcs->with_indexes && bytes >= lcs->min_match_length) {
            reply_match(reply, lcs, from_i, from_j, bytes);
            count++;
        }
        bytes = 0;
    }
    return count;
}

static void reply_lcs_result(struct query *query, const struct lcs *lcs)
{
    struct message scratch = {0};
    uint32_t bytes = length_at(lcs, lcs->a.bytes, lcs->b.bytes);
    char *subsequence = payload_write(query->world, &scratch, bytes + 1);
    if (subsequence == NULL)
        return;
    if (lcs->length_only) {
        reply_integer(query->reply, bytes);
    } else if (!lcs->with_indexes) {
        backtrack_matches(query->reply, lcs, subsequence);
        reply_word(query->reply, (struct string){subsequence, bytes});
    } else {
        reply_map(query->reply, 2);
        reply_words(query->reply, "matches");
        uint32_t reply_start = reply_array_begin(query->reply);
        reply_array_end(query->reply, reply_start,
                        backtrack_matches(query->reply, lcs, subsequence));
        reply_words(query->reply, "len");
        reply_integer(query->reply, bytes);
    }
}

static bool lookup_lcs_operand(struct query *query, uint32_t i, struct string *value)
{
    const struct key_row *entry = query_lookup_key(query, query->words[i], NULL);
    enum object_type type = key_type(query->world, query_keys(query), entry);
    *value = (struct string){"", 0};
    if (type == OBJECT_STRING)
        *value = key_string(query->world, query_keys(query), entry);
    if (type == OBJECT_NONE || type == OBJECT_STRING)
        return true;
    return query_refuse(query, "ERR The specified keys must contain string values");
}

void redis_lcs(struct query *query)
{
    struct region *region = &query->world->region;
    struct lcs lcs = {0};
    if (!lookup_lcs_operand(query, 1, &lcs.a) || !lookup_lcs_operand(query, 2, &lcs.b) ||
        !parse_lcs_options(query, &lcs))
        return;
    uint64_t cells = ((uint64_t)lcs.a.bytes + 1) * ((uint64_t)lcs.b.bytes + 1);
    if (cells > LCS_TABLE_MAX_BYTES / sizeof(uint32_t)) {
        reply_error(query->reply,
                    cells > LCS_REDIS_LIMIT_BYTES / sizeof(uint32_t)
                        ? "ERR Insufficient memory, transient memory for LCS exceeds "
                          "proto-max-bulk-len"
                        : "ERR Insufficient memory, failed allocating transient memory for LCS");
        return;
    }
    ref table = arena_take(region, cells * sizeof(uint32_t));
    if (table == 0)
        return;
    fill_lcs_table(arena_at(region, table), lcs.a, lcs.b);
    lcs.lengths = arena_at(region, table);
    reply_lcs_result(query, &lcs);
    arena_give(region, table, cells * sizeof(uint32_t));
    query->cost_ns += cells * CELL_NS;
}
