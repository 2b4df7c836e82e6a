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
    struct string sort_key; /* The sort key for ALPHA. */
    struct decimal weight;
    bool is_missing; /* The BY pattern names no value for this element. */
};

/* The space per element: its item, a scratch item for the merge sort, and its digits. */
#define BYTES_PER_ELEMENT (2 * sizeof(struct sorted) + MEMBER_DIGITS)

struct sort {
    struct string by_pattern;    /* The BY pattern. */
    struct string destination;   /* The STORE destination. */
    struct string *get_patterns; /* The GET patterns. */
    uint32_t get_count;
    bool has_by_pattern, needs_sorting, descending, alpha, has_store;
    int64_t start, limit_count;
    struct sorted *items;
    uint32_t count;
    char *key_buffer; /* A buffer for the key name that a pattern produces. */
};

/* --- Options ---------------------------------------------------------------------------------- */

static bool has_star(struct string pattern)
{
    return pattern.bytes != 0 && memchr(pattern.at, '*', pattern.bytes) != NULL;
}

/* Parses the option at index `i` if it is BY, GET or STORE. Returns false otherwise. */
static bool parse_sort_key_option(struct query *query, uint32_t i, struct sort *sort)
{
    struct string value = query_arg(query, i + 1);
    if (query_is(query, i, "BY")) {
        sort->by_pattern = value;
        sort->needs_sorting = sort->has_by_pattern = has_star(value);
    } else if (query_is(query, i, "GET")) {
        sort->get_patterns[sort->get_count++] = value;
    } else if (query_is(query, i, "STORE") && (query->command->flags & COMMAND_WRITES) != 0) {
        sort->destination = value;
        sort->has_store = true;
    } else {
        return false;
    }
    return true;
}

static bool parse_sort_options(struct query *query, struct sort *sort)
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
        } else if (remaining >= 1 && parse_sort_key_option(query, i, sort)) {
            i++;
        } else {
            return query_refuse(query, syntax_error);
        }
    }
    return true;
}

/* --- Pattern lookups -------------------------------------------------------------------------- */

static bool find_hash_field(const struct query *query, const struct object *hash,
                            struct string field, struct string *value)
{
    const struct region *region = &query->world->region;
    const struct dict_entry *entry = dict_find(region, &hash->dict, field);
    if (entry != NULL)
        *value = hash_value(region, entry);
    return entry != NULL;
}

/* Resolves a pattern such as "weight_*", or "weight_*->field" for a hash. "#" is the element
 * itself. */
static bool lookup_by_pattern(struct query *query, const struct sort *sort, struct string pattern,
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
    bool has_field = arrow + 2 < end;
    uint32_t prefix_bytes = (uint32_t)(star - pattern.at);
    uint32_t suffix_bytes = (uint32_t)((has_field ? arrow : end) - star - 1);
    memcpy(sort->key_buffer, pattern.at, prefix_bytes);
    memcpy(sort->key_buffer + prefix_bytes, element.at, element.bytes);
    memcpy(sort->key_buffer + prefix_bytes + element.bytes, star + 1, suffix_bytes);
    struct string name = {sort->key_buffer, prefix_bytes + element.bytes + suffix_bytes};
    const struct key_row *entry = query_lookup_key(query, name, NULL);
    enum object_type type = key_type(query->world, query_keys(query), entry);
    if (has_field)
        return type == OBJECT_HASH &&
               find_hash_field(query, key_object(query->world, query_keys(query), entry),
                               (struct string){arrow + 2, (uint32_t)(end - arrow - 2)}, value);
    if (type != OBJECT_STRING)
        return false;
    *value = key_string(query->world, query_keys(query), entry);
    return true;
}

/* --- Sorting ---------------------------------------------------------------------------------- */

/* `digits` has MEMBER_DIGITS bytes per element for a set's integers, which the set does not
 * store as strings. */
static void collect_sort_elements(const struct query *query, const struct object *object,
                                  struct sort *sort, char *digits)
{
    uint32_t step = object->type == OBJECT_ZSET ? 2 : 1;
    struct object_batch piece;
    piece.next = 0;
    while (object_kinds[object->type]->next_batch(&query->world->region, object, &piece))
        for (uint32_t i = step - 1; i < piece.count; i += step) {
            struct string element = piece.args[i];
            if (object->type == OBJECT_SET && element.bytes < MEMBER_DIGITS) {
                element.at = memcpy(digits, element.at, element.bytes);
                digits += MEMBER_DIGITS;
            }
            sort->items[sort->count++].element = element;
        }
}

/* Looks up each element's weight. Returns false if a weight is not a number. */
static bool compute_sort_weights(struct query *query, const struct sort *sort)
{
    for (uint32_t i = 0; i < sort->count; i++) {
        struct sorted *item = &sort->items[i];
        item->sort_key = item->element;
        item->is_missing =
            sort->has_by_pattern &&
            !lookup_by_pattern(query, sort, sort->by_pattern, item->element, &item->sort_key);
        if (!sort->alpha && !item->is_missing && item->sort_key.bytes != 0 &&
            !decimal_parse(item->sort_key, &item->weight))
            return false;
    }
    return true;
}

static int compare_items(const struct sort *sort, const struct sorted *a, const struct sorted *b)
{
    int comparison;
    if (!sort->alpha)
        comparison = decimal_compare(a->weight, b->weight);
    else if (a->is_missing || b->is_missing)
        comparison = (int)b->is_missing - (int)a->is_missing;
    else
        comparison = string_compare(a->sort_key, b->sort_key);
    if (comparison == 0 && !sort->alpha)
        comparison = string_compare(a->element, b->element);
    return sort->descending ? -comparison : comparison;
}

/* A bottom-up merge sort that alternates between two arrays of items. */
static void merge_sort_items(struct sort *sort, struct sorted *scratch)
{
    struct sorted *from = sort->items, *to = scratch;
    uint64_t count = sort->count;
    for (uint64_t length = 1; length < count; length *= 2) {
        for (uint64_t start = 0; start < count; start += 2 * length) {
            uint64_t middle = start + length < count ? start + length : count;
            uint64_t end = start + 2 * length < count ? start + 2 * length : count;
            uint64_t left = start, right = middle;
            for (uint64_t i = start; i < end; i++) {
                bool take_left =
                    right == end ||
                    (left < middle && compare_items(sort, &from[left], &from[right]) <= 0);
                to[i] = from[take_left ? left++ : right++];
            }
        }
        struct sorted *swapped = from;
        from = to;
        to = swapped;
    }
    sort->items = from;
}

static void reverse_items(struct sort *sort)
{
    for (uint32_t i = 0; i < sort->count / 2; i++) {
        struct sorted item = sort->items[i];
        sort->items[i] = sort->items[sort->count - 1 - i];
        sort->items[sort->count - 1 - i] = item;
    }
}

/* --- Results ---------------------------------------------------------------------------------- */

/* Applies LIMIT, which selects the items from *first to *first + *count - 1. */
static void apply_limit(const struct sort *sort, uint32_t *first, uint32_t *count)
{
    int64_t start = sort->start < 0 ? 0 : sort->start;
    int64_t remaining = start >= sort->count ? 0 : sort->count - start;
    *first = remaining == 0 ? 0 : (uint32_t)start;
    *count = (uint32_t)(sort->limit_count >= 0 && sort->limit_count < remaining ? sort->limit_count
                                                                                : remaining);
}

/* Receives the result values one by one. `value` is NULL for a missing value. */
typedef void value_callback(void *user, const struct string *word);

static void for_each_result(struct query *query, const struct sort *sort, value_callback *callback,
                            void *user)
{
    uint32_t first, count;
    apply_limit(sort, &first, &count);
    for (uint32_t i = first; i < first + count; i++) {
        struct string element = sort->items[i].element, value;
        if (sort->get_count == 0)
            callback(user, &element);
        for (uint32_t g = 0; g < sort->get_count; g++)
            callback(user, lookup_by_pattern(query, sort, sort->get_patterns[g], element, &value)
                               ? &value
                               : NULL);
    }
}

static void reply_sorted_value(void *user, const struct string *value)
{
    if (value == NULL)
        reply_nil(user);
    else
        reply_word(user, *value);
}

/* The STORE destination may be the list that is being sorted, so the results are copied to this
 * buffer first. */
struct result_buffer {
    char *data; /* NULL in the first pass, which only measures the size. */
    uint32_t bytes;
};

static void append_to_result_buffer(void *user, const struct string *value)
{
    struct result_buffer *buffer = user;
    struct string stored = value == NULL ? (struct string){"", 0} : *value;
    if (buffer->data != NULL)
        string_pack(buffer->data + buffer->bytes, stored);
    buffer->bytes += string_packed_bytes(stored.bytes);
}

static void write_result_list(struct query *query, struct string name,
                              const struct result_buffer *buffer)
{
    struct string batch[BATCH_ARGS_MAX], value;
    const char *cursor = buffer->data, *end = cursor + buffer->bytes;
    for (uint32_t count = 0; cursor < end;) {
        string_next(&cursor, end, &value);
        batch[count++] = value;
        if (count < BATCH_ARGS_MAX && cursor < end)
            continue;
        query_edit(query, name, EDIT_RPUSH, batch, count, cursor < end ? ENTRY_MORE : 0);
        count = 0;
    }
}

static void store_sort_result(struct query *query, const struct sort *sort, uint32_t value_count)
{
    struct message scratch = {0};
    struct result_buffer buffer = {0};
    for_each_result(query, sort, append_to_result_buffer, &buffer);
    buffer.data = payload_write(query->world, &scratch, buffer.bytes + 1);
    buffer.bytes = 0;
    if (buffer.data == NULL)
        return;
    for_each_result(query, sort, append_to_result_buffer, &buffer);
    bool existed = query_lookup_key(query, sort->destination, NULL) != NULL;
    if (existed)
        query_delete(query, sort->destination, value_count == 0 ? 0 : ENTRY_MORE);
    write_result_list(query, sort->destination, &buffer);
    query_set_dirty(query, value_count == 0 ? existed : value_count);
    reply_integer(query->reply, value_count);
}

/* --- The command ------------------------------------------------------------------------------ */

/* An unsorted set is sorted anyway for STORE or in a script, so that the result is the same on
 * every server. */
static void order_elements(struct query *query, struct sort *sort, enum object_type type)
{
    if (!sort->needs_sorting && type == OBJECT_SET && (sort->has_store || query->from_script)) {
        sort->needs_sorting = sort->alpha = true;
        sort->has_by_pattern = false;
    }
    if (!sort->needs_sorting) {
        if (sort->descending && type != OBJECT_SET)
            reverse_items(sort);
        return;
    }
    if (!compute_sort_weights(query, sort)) {
        reply_error(query->reply, "ERR One or more scores can't be converted into double");
        return;
    }
    merge_sort_items(sort, sort->items + sort->count);
    for (uint32_t remaining = sort->count; remaining > 1; remaining /= 2)
        query->cost_ns += (uint64_t)sort->count * COMPARE_NS;
}

static uint32_t pattern_name_capacity(const struct query *query, const struct sort *sort)
{
    uint32_t pattern = 0, element = 0;
    for (uint32_t i = 2; i < query->count; i++)
        pattern = query->words[i].bytes > pattern ? query->words[i].bytes : pattern;
    for (uint32_t i = 0; i < sort->count; i++)
        element = sort->items[i].element.bytes > element ? sort->items[i].element.bytes : element;
    return pattern + element + 1;
}

static void run_sort(struct query *query, struct sort *sort, const struct object *object)
{
    struct message scratch = {0};
    uint32_t first, count, reply_start = query->reply->used;
    if (object != NULL)
        collect_sort_elements(query, object, sort,
                              (char *)(sort->items + 2 * (size_t)object_count(object)));
    sort->key_buffer = payload_write(query->world, &scratch, pattern_name_capacity(query, sort));
    if (sort->key_buffer == NULL)
        return;
    if (object != NULL)
        order_elements(query, sort, object->type);
    if (query->reply->used != reply_start)
        return; /* An error has been sent. */
    apply_limit(sort, &first, &count);
    count *= sort->get_count == 0 ? 1 : sort->get_count;
    query->cost_ns += count * (uint64_t)REPLY_ELEMENT_NS;
    if (sort->has_store) {
        store_sort_result(query, sort, count);
        return;
    }
    reply_array(query->reply, count);
    for_each_result(query, sort, reply_sorted_value, query->reply);
}

void redis_sort(struct query *query)
{
    struct region *region = &query->world->region;
    struct message scratch = {0};
    struct sort sort = {.needs_sorting = true, .limit_count = -1};
    sort.get_patterns =
        payload_write(query->world, &scratch, query->count * (uint32_t)sizeof *sort.get_patterns);
    if (sort.get_patterns == NULL || !parse_sort_options(query, &sort))
        return;
    const struct key_row *entry = query_lookup_key(query, query->words[1], NULL);
    enum object_type type = key_type(query->world, query_keys(query), entry);
    if (type == OBJECT_STRING || type == OBJECT_HASH || type == OBJECT_STREAM) {
        reply_error(query->reply, wrong_type);
        return;
    }
    const struct object *object =
        entry == NULL ? NULL : key_object(query->world, query_keys(query), entry);
    uint64_t bytes = object == NULL ? 0 : object_count(object) * BYTES_PER_ELEMENT;
    ref block = bytes == 0 ? 0 : arena_take(region, bytes);
    if (bytes != 0 && block == 0)
        return;
    sort.items = bytes == 0 ? NULL : arena_at(region, block);
    run_sort(query, &sort, object);
    arena_give(region, block, bytes);
}
