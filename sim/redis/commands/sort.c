/*
 * Implements SORT and SORT_RO for lists, sets and sorted sets (sort.c of Redis 7.0).
 *
 * Sort weights and results can come from other keys. A pattern names those keys, with its *
 * replaced by the element.
 */
#include <string.h>

#include "sim/net/payload.h"
#include "sim/redis/object/decimal.h"
#include "sim/redis/object/members.h"
#include "sim/redis/commands/query.h"

#define COMPARE_NS 50u

struct sorted {
    struct string element;
    struct string by; /* The sort key for ALPHA. */
    struct decimal weight;
    bool is_missing; /* The BY pattern names no value for this element. */
};

/* The space per element: its item, a scratch item for the merge sort, and its digits. */
#define ROW_BYTES (2 * sizeof(struct sorted) + MEMBER_DIGITS)

struct sort {
    struct string by;    /* The BY pattern. */
    struct string to;    /* The STORE destination. */
    struct string *gets; /* The GET patterns. */
    uint32_t get_count;
    bool has_by_pattern, sorts, descending, alpha, stores;
    int64_t start, limit_count;
    struct sorted *rows;
    uint32_t count;
    char *name; /* A buffer for the key name that a pattern produces. */
};

/* --- Options ---------------------------------------------------------------------------------- */

static bool has_star(struct string pattern)
{
    return pattern.bytes != 0 && memchr(pattern.at, '*', pattern.bytes) != NULL;
}

/* Parses the option at index `i` if it is BY, GET or STORE. Returns false otherwise. */
static bool option_read(struct query *query, uint32_t i, struct sort *sort)
{
    struct string word = query_word(query, i + 1);
    if (query_is(query, i, "BY")) {
        sort->by = word;
        sort->sorts = sort->has_by_pattern = has_star(word);
    } else if (query_is(query, i, "GET")) {
        sort->gets[sort->get_count++] = word;
    } else if (query_is(query, i, "STORE") && (query->row->flags & COMMAND_WRITES) != 0) {
        sort->to = word;
        sort->stores = true;
    } else {
        return false;
    }
    return true;
}

static bool options_read(struct query *query, struct sort *sort)
{
    for (uint32_t i = 2; i < query->count; i++) {
        uint32_t remaining = query->count - i - 1;
        if (query_is(query, i, "ASC") || query_is(query, i, "DESC")) {
            sort->descending = query_is(query, i, "DESC");
        } else if (query_is(query, i, "ALPHA")) {
            sort->alpha = true;
        } else if (query_is(query, i, "LIMIT") && remaining >= 2) {
            if (!query_number(query, i + 1, &sort->start) ||
                !query_number(query, i + 2, &sort->limit_count))
                return false;
            i += 2;
        } else if (remaining >= 1 && option_read(query, i, sort)) {
            i++;
        } else {
            return query_refuse(query, syntax_error);
        }
    }
    return true;
}

/* --- Pattern lookups -------------------------------------------------------------------------- */

static bool field_find(const struct query *query, const struct object *hash, struct string field,
                       struct string *value)
{
    const struct region *region = &query->world->region;
    const struct dict_row *row = dict_find(region, &hash->dict, field);
    if (row != NULL)
        *value = hash_value(region, row);
    return row != NULL;
}

/* Resolves a pattern such as "weight_*", or "weight_*->field" for a hash. "#" is the element
 * itself. */
static bool value_find(struct query *query, const struct sort *sort, struct string pattern,
                       struct string element, struct string *value)
{
    const char *end = pattern.at + pattern.bytes, *star, *arrow;
    if (pattern.bytes == 1 && pattern.at[0] == '#') {
        *value = element;
        return true;
    }
    if (!has_star(pattern))
        return false;
    star = memchr(pattern.at, '*', pattern.bytes);
    for (arrow = star + 1; arrow + 2 < end && memcmp(arrow, "->", 2) != 0;)
        arrow++;
    bool of_hash = arrow + 2 < end;
    uint32_t before = (uint32_t)(star - pattern.at);
    uint32_t remaining = (uint32_t)((of_hash ? arrow : end) - star - 1);
    memcpy(sort->name, pattern.at, before);
    memcpy(sort->name + before, element.at, element.bytes);
    memcpy(sort->name + before + element.bytes, star + 1, remaining);
    struct string name = {sort->name, before + element.bytes + remaining};
    const struct key_row *row = query_row(query, name, NULL);
    enum object_type type = key_type(query->world, query_keys(query), row);
    if (of_hash)
        return type == OBJECT_HASH &&
               field_find(query, key_object(query->world, query_keys(query), row),
                          (struct string){arrow + 2, (uint32_t)(end - arrow - 2)}, value);
    if (type != OBJECT_STRING)
        return false;
    *value = key_string(query->world, query_keys(query), row);
    return true;
}

/* --- Sorting ---------------------------------------------------------------------------------- */

/* `digits` has MEMBER_DIGITS bytes per element for a set's integers, which the set does not
 * store as strings. */
static void collect_sort_elements(const struct query *query, const struct object *object,
                                  struct sort *sort, char *digits)
{
    uint32_t step = object->type == OBJECT_ZSET ? 2 : 1;
    struct object_piece piece;
    piece.next = 0;
    while (object_kinds[object->type]->piece(&query->world->region, object, &piece))
        for (uint32_t i = step - 1; i < piece.count; i += step) {
            struct string word = piece.words[i];
            if (object->type == OBJECT_SET && word.bytes < MEMBER_DIGITS) {
                word.at = memcpy(digits, word.at, word.bytes);
                digits += MEMBER_DIGITS;
            }
            sort->rows[sort->count++].element = word;
        }
}

/* Looks up each element's weight. Returns false if a weight is not a number. */
static bool compute_sort_weights(struct query *query, const struct sort *sort)
{
    for (uint32_t i = 0; i < sort->count; i++) {
        struct sorted *row = &sort->rows[i];
        row->by = row->element;
        row->is_missing =
            sort->has_by_pattern && !value_find(query, sort, sort->by, row->element, &row->by);
        if (!sort->alpha && !row->is_missing && row->by.bytes != 0 &&
            !decimal_read(row->by, &row->weight))
            return false;
    }
    return true;
}

static int rows_compare(const struct sort *sort, const struct sorted *one,
                        const struct sorted *other)
{
    int order;
    if (!sort->alpha)
        order = decimal_compare(one->weight, other->weight);
    else if (one->is_missing || other->is_missing)
        order = (int)other->is_missing - (int)one->is_missing;
    else
        order = string_compare(one->by, other->by);
    if (order == 0 && !sort->alpha)
        order = string_compare(one->element, other->element);
    return sort->descending ? -order : order;
}

/* A bottom-up merge sort that alternates between two arrays of items. */
static void rows_sort(struct sort *sort, struct sorted *spare)
{
    struct sorted *from = sort->rows, *to = spare;
    uint64_t count = sort->count;
    for (uint64_t length = 1; length < count; length *= 2) {
        for (uint64_t at = 0; at < count; at += 2 * length) {
            uint64_t middle = at + length < count ? at + length : count;
            uint64_t end = at + 2 * length < count ? at + 2 * length : count;
            uint64_t left = at, right = middle;
            for (uint64_t i = at; i < end; i++) {
                bool first = right == end ||
                             (left < middle && rows_compare(sort, &from[left], &from[right]) <= 0);
                to[i] = from[first ? left++ : right++];
            }
        }
        struct sorted *swapped = from;
        from = to;
        to = swapped;
    }
    sort->rows = from;
}

static void reverse_sorted_rows(struct sort *sort)
{
    for (uint32_t i = 0; i < sort->count / 2; i++) {
        struct sorted row = sort->rows[i];
        sort->rows[i] = sort->rows[sort->count - 1 - i];
        sort->rows[sort->count - 1 - i] = row;
    }
}

/* --- Results ---------------------------------------------------------------------------------- */

/* Applies LIMIT, which selects the items from *first to *first + *count - 1. */
static void limit(const struct sort *sort, uint32_t *first, uint32_t *count)
{
    int64_t start = sort->start < 0 ? 0 : sort->start;
    int64_t left = start >= sort->count ? 0 : sort->count - start;
    *first = left == 0 ? 0 : (uint32_t)start;
    *count =
        (uint32_t)(sort->limit_count >= 0 && sort->limit_count < left ? sort->limit_count : left);
}

/* Receives the result values one by one. `value` is NULL for a missing value. */
typedef void each_word(void *user, const struct string *word);

static void words_each(struct query *query, const struct sort *sort, each_word *each, void *user)
{
    uint32_t first, count;
    limit(sort, &first, &count);
    for (uint32_t i = first; i < first + count; i++) {
        struct string element = sort->rows[i].element, value;
        if (sort->get_count == 0)
            each(user, &element);
        for (uint32_t g = 0; g < sort->get_count; g++)
            each(user, value_find(query, sort, sort->gets[g], element, &value) ? &value : NULL);
    }
}

static void reply_sorted_value(void *user, const struct string *word)
{
    if (word == NULL)
        reply_nil(user);
    else
        reply_word(user, *word);
}

/* The STORE destination may be the list that is being sorted, so the results are copied to this
 * buffer first. */
struct result_buffer {
    char *at; /* NULL in the first pass, which only measures the size. */
    uint32_t bytes;
};

static void append_to_result_buffer(void *user, const struct string *word)
{
    struct result_buffer *result_buffer = user;
    struct string kept = word == NULL ? (struct string){"", 0} : *word;
    if (result_buffer->at != NULL)
        string_pack(result_buffer->at + result_buffer->bytes, kept);
    result_buffer->bytes += string_packed_bytes(kept.bytes);
}

static void list_write(struct query *query, struct string name,
                       const struct result_buffer *result_buffer)
{
    struct string words[PIECE_WORDS], word;
    const char *at = result_buffer->at, *end = at + result_buffer->bytes;
    for (uint32_t count = 0; at < end;) {
        string_next(&at, end, &word);
        words[count++] = word;
        if (count < PIECE_WORDS && at < end)
            continue;
        query_edit(query, name, EDIT_RPUSH, words, count, at < end ? ENTRY_MORE : 0);
        count = 0;
    }
}

static void store(struct query *query, const struct sort *sort, uint32_t words)
{
    struct message scratch = {0};
    struct result_buffer result_buffer = {0};
    words_each(query, sort, append_to_result_buffer, &result_buffer);
    result_buffer.at = payload_write(query->world, &scratch, result_buffer.bytes + 1);
    result_buffer.bytes = 0;
    if (result_buffer.at == NULL)
        return;
    words_each(query, sort, append_to_result_buffer, &result_buffer);
    bool existed = query_row(query, sort->to, NULL) != NULL;
    if (existed)
        query_delete(query, sort->to, words == 0 ? 0 : ENTRY_MORE);
    list_write(query, sort->to, &result_buffer);
    query_changed(query, words == 0 ? existed : words);
    reply_integer(query->reply, words);
}

/* --- The command ------------------------------------------------------------------------------ */

/* An unsorted set is sorted anyway for STORE or in a script, so that the result is the same on
 * every server. */
static void order(struct query *query, struct sort *sort, enum object_type type)
{
    if (!sort->sorts && type == OBJECT_SET && (sort->stores || query->scripted)) {
        sort->sorts = sort->alpha = true;
        sort->has_by_pattern = false;
    }
    if (!sort->sorts) {
        if (sort->descending && type != OBJECT_SET)
            reverse_sorted_rows(sort);
        return;
    }
    if (!compute_sort_weights(query, sort)) {
        reply_error(query->reply, "ERR One or more scores can't be converted into double");
        return;
    }
    rows_sort(sort, sort->rows + sort->count);
    for (uint32_t left = sort->count; left > 1; left /= 2)
        query->cost_ns += (uint64_t)sort->count * COMPARE_NS;
}

static uint32_t pattern_name_capacity(const struct query *query, const struct sort *sort)
{
    uint32_t pattern = 0, element = 0;
    for (uint32_t i = 2; i < query->count; i++)
        pattern = query->words[i].bytes > pattern ? query->words[i].bytes : pattern;
    for (uint32_t i = 0; i < sort->count; i++)
        element = sort->rows[i].element.bytes > element ? sort->rows[i].element.bytes : element;
    return pattern + element + 1;
}

static void sort_run(struct query *query, struct sort *sort, const struct object *object)
{
    struct message scratch = {0};
    uint32_t first, count, before = query->reply->used;
    if (object != NULL)
        collect_sort_elements(query, object, sort,
                              (char *)(sort->rows + 2 * (size_t)object_count(object)));
    sort->name = payload_write(query->world, &scratch, pattern_name_capacity(query, sort));
    if (sort->name == NULL)
        return;
    if (object != NULL)
        order(query, sort, (enum object_type)object->type);
    if (query->reply->used != before)
        return; /* An error has been sent. */
    limit(sort, &first, &count);
    count *= sort->get_count == 0 ? 1 : sort->get_count;
    query->cost_ns += count * (uint64_t)REPLY_ELEMENT_NS;
    if (sort->stores) {
        store(query, sort, count);
        return;
    }
    reply_array(query->reply, count);
    words_each(query, sort, reply_sorted_value, query->reply);
}

void redis_sort(struct query *query)
{
    struct region *region = &query->world->region;
    struct message scratch = {0};
    struct sort sort = {.sorts = true, .limit_count = -1};
    sort.gets = payload_write(query->world, &scratch, query->count * (uint32_t)sizeof *sort.gets);
    if (sort.gets == NULL || !options_read(query, &sort))
        return;
    const struct key_row *row = query_row(query, query->words[1], NULL);
    enum object_type type = key_type(query->world, query_keys(query), row);
    if (type == OBJECT_STRING || type == OBJECT_HASH || type == OBJECT_STREAM) {
        reply_error(query->reply, wrong_type);
        return;
    }
    const struct object *object =
        row == NULL ? NULL : key_object(query->world, query_keys(query), row);
    uint64_t bytes = object == NULL ? 0 : object_count(object) * ROW_BYTES;
    ref at = bytes == 0 ? 0 : arena_take(region, bytes);
    if (bytes != 0 && at == 0)
        return;
    sort.rows = bytes == 0 ? NULL : arena_at(region, at);
    sort_run(query, &sort, object);
    arena_give(region, at, bytes);
}
