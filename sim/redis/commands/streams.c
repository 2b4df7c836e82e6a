/*
 * Implements the stream commands XADD, XTRIM, XDEL, XSETID, XLEN, XRANGE and XREVRANGE (Redis 7.0).
 */
#include "sim/redis/commands/streams.h"

#define TRIM_NODES     100u /* The number of nodes that ~ examines without a LIMIT. */
#define TRIM_LIMIT     10000u
#define TRIM_LIMIT_MAX 1000000u

static const char bad_id[] = "ERR Invalid stream ID specified as stream command argument";

/* --- Parsing and replies ---------------------------------------------------------------------- */

bool query_number_or(struct query *query, uint32_t i, int64_t *number, const char *error)
{
    return string_number(query_word(query, i), number) || query_refuse(query, error);
}

bool query_xid(struct query *query, uint32_t i, struct xid *id)
{
    return xid_read(query_word(query, i), 0, id) || query_refuse(query, bad_id);
}

bool query_xids(struct query *query, uint32_t first)
{
    struct xid id;
    while (first < query->count && query_xid(query, first, &id))
        first++;
    return first == query->count;
}

bool query_xbound(struct query *query, uint32_t i, bool is_end, struct xid *id)
{
    struct string word = query_word(query, i);
    bool is_exclusive = word.bytes > 1 && word.at[0] == '(';
    *id = query_is(query, i, "+") ? XID_LAST : XID_FIRST;
    if (query_is(query, i, "+") || query_is(query, i, "-"))
        return true;
    if (!xid_read((struct string){word.at + is_exclusive, word.bytes - is_exclusive},
                  is_end ? UINT64_MAX : 0, id))
        return query_refuse(query, bad_id);
    if (is_exclusive && xid_equals(*id, is_end ? XID_FIRST : XID_LAST))
        return query_refuse(query, is_end ? "ERR invalid end ID for the interval"
                                          : "ERR invalid start ID for the interval");
    if (is_exclusive)
        *id = is_end ? (struct xid){id->ms - (id->seq == 0), id->seq - 1} : xid_after(*id);
    return true;
}

void reply_xid(struct query *query, struct xid id)
{
    char room[XID_BYTES];
    reply_word(query->reply, xid_word(id, room));
}

void reply_xentry(struct query *query, const struct xentry *entry)
{
    const char *at = arena_at(&query->world->region, entry->words), *end = at + entry->bytes;
    reply_array(query->reply, 2);
    reply_xid(query, entry->id);
    reply_array(query->reply, entry->count);
    for (struct string word; string_next(&at, end, &word);)
        reply_word(query->reply, word);
    query->cost_ns += (1 + (uint64_t)entry->count) * REPLY_ELEMENT_NS;
}

void reply_xrange(struct query *query, const struct object *object, struct xid from, struct xid to,
                  uint64_t max_count, bool backwards)
{
    const struct region *region = &query->world->region;
    uint32_t begun = reply_array_begin(query->reply), count = 0;
    while (max_count == 0 || count < max_count) {
        const struct xentry *entry =
            backwards ? xentry_upto(region, object, to) : xentry_from(region, object, from);
        if (entry == NULL || xid_before(entry->id, from) || xid_before(to, entry->id))
            break;
        reply_xentry(query, entry);
        count++;
        if (backwards)
            to = (struct xid){entry->id.ms - (entry->id.seq == 0), entry->id.seq - 1};
        else if (xid_equals(entry->id, XID_LAST))
            break;
        else
            from = xid_after(entry->id);
    }
    reply_array_end(query->reply, begun, count);
}

/* --- Trimming --------------------------------------------------------------------------------- */

struct trim {
    enum { TRIM_NOT, TRIM_LENGTH, TRIM_ID } by;
    bool nodes_only, limited, no_new_key;
    int64_t length, limit;
    struct xid least;
};

/* Parses MAXLEN or MINID at *i, and advances *i to the option's last argument. */
static bool threshold_read(struct query *query, uint32_t *i, struct trim *trim)
{
    if (trim->by != TRIM_NOT)
        return query_refuse(
            query,
            "ERR syntax error, MAXLEN and MINID options at the same time are not compatible");
    trim->by = query_is(query, (*i)++, "MAXLEN") ? TRIM_LENGTH : TRIM_ID;
    if (*i + 1 < query->count && (query_is(query, *i, "~") || query_is(query, *i, "=")))
        trim->nodes_only = query_is(query, (*i)++, "~");
    if (trim->by == TRIM_ID)
        return query_xid(query, *i, &trim->least);
    return query_number(query, *i, &trim->length) &&
           (trim->length >= 0 || query_refuse(query, "ERR The MAXLEN argument must be >= 0."));
}

/* Parses the options, and sets *i to the first argument that is not one. */
static bool trim_read(struct query *query, uint32_t *i, struct trim *trim, bool adds)
{
    for (*i = 2; *i < query->count; ++*i) {
        bool more = *i + 1 < query->count;
        if (more && (query_is(query, *i, "MAXLEN") || query_is(query, *i, "MINID"))) {
            if (!threshold_read(query, i, trim))
                return false;
        } else if (more && query_is(query, *i, "LIMIT")) {
            trim->limited = true;
            if (!query_number(query, ++*i, &trim->limit))
                return false;
            if (trim->limit < 0)
                return query_refuse(query, "ERR The LIMIT argument must be >= 0.");
        } else if (adds && query_is(query, *i, "NOMKSTREAM")) {
            trim->no_new_key = true;
        } else {
            return adds || query_refuse(query, syntax_error);
        }
    }
    return true;
}

static bool trim_check(struct query *query, struct trim *trim, bool adds)
{
    if (trim->by == TRIM_NOT && trim->limit != 0)
        return query_refuse(
            query, "ERR syntax error, LIMIT cannot be used without specifying a trimming strategy");
    if (trim->by == TRIM_NOT && !adds)
        return query_refuse(query,
                            "ERR syntax error, XTRIM must be called with a trimming strategy");
    if (trim->limited && !trim->nodes_only)
        return query_refuse(query,
                            "ERR syntax error, LIMIT cannot be used without the special ~ option");
    if (trim->nodes_only && !trim->limited) {
        uint64_t limit =
            TRIM_NODES * parameter_get(query->world, query->id, STORE_STREAM_NODE_MAX_ENTRIES);
        trim->limit = limit == 0               ? TRIM_LIMIT
                      : limit > TRIM_LIMIT_MAX ? TRIM_LIMIT_MAX
                                               : (int64_t)limit;
    }
    return true;
}

/* The entry that XADD is about to add. */
struct new_entry {
    struct xid id;
    bool joins; /* The entry fits into the last node. */
};

/* Counts a node's live entries before an ID. */
static uint32_t node_older(const struct region *region, const struct xnode *node, struct xid id)
{
    uint32_t older = 0;
    for (uint32_t i = 0; node != NULL && i < node->entries.count; i++) {
        const struct xentry *entry = vector_at(region, &node->entries, i);
        if (!xid_before(entry->id, id))
            break;
        older += entry->deleted == 0;
    }
    return older;
}

/* Returns the number of entries to remove: whole nodes and, without ~, part of the next node.
 * The remaining length is what is propagated, so a replica with different nodes gets the same
 * result. */
static uint64_t trim_count(const struct region *region, const struct object *object,
                           const struct trim *trim, const struct new_entry *new_entry)
{
    const struct by_id *nodes = object == NULL ? NULL : &xstream_of(region, object)->nodes;
    const struct xnode *node = nodes == NULL ? NULL : by_id_from(region, nodes, XID_FIRST), *next;
    uint64_t length = (object == NULL ? 0 : object->length) + (uint64_t)(new_entry != NULL),
             removed = 0;
    uint64_t excess = length > (uint64_t)trim->length ? length - (uint64_t)trim->length : 0;
    if (trim->by == TRIM_NOT || (trim->by == TRIM_LENGTH && !trim->nodes_only))
        return trim->by == TRIM_NOT ? 0 : excess;
    for (; removed < length; node = next) {
        next = node == NULL ? NULL : by_id_after(region, nodes, node->id);
        bool gets_new_entry =
            new_entry != NULL && next == NULL && (node == NULL || new_entry->joins);
        uint64_t live = (node == NULL ? 0 : node->live) + (uint64_t)gets_new_entry;
        struct xid last = gets_new_entry ? new_entry->id : XID_FIRST;
        if (!gets_new_entry && node != NULL)
            last =
                ((struct xentry *)vector_at(region, &node->entries, node->entries.count - 1))->id;
        if (trim->limit != 0 && removed + live > (uint64_t)trim->limit)
            break;
        if (trim->by == TRIM_LENGTH ? removed + live > excess : !xid_before(last, trim->least))
            return removed + (trim->nodes_only ? 0 : node_older(region, node, trim->least));
        removed += live;
    }
    return removed;
}

static void apply_stream_trim(struct query *query, const struct object *object, uint64_t removed)
{
    char room[XID_BYTES];
    const struct string words[] = {string_of("MAXLEN"),
                                   xnumber_word((int64_t)(object->length - removed), room)};
    query_edit(query, query->words[1], EDIT_XTRIM, words, 2, 0);
}

void redis_xtrim(struct query *query)
{
    struct trim trim = {0};
    struct object *object;
    uint32_t i;
    if (!trim_read(query, &i, &trim, false) || !trim_check(query, &trim, false) ||
        !query_object(query, 1, OBJECT_STREAM, &object))
        return;
    uint64_t removed = object == NULL ? 0 : trim_count(&query->world->region, object, &trim, NULL);
    if (removed != 0) {
        apply_stream_trim(query, object, removed);
        query_changed(query, removed);
    }
    reply_integer(query->reply, (int64_t)removed);
}

/* --- XADD ------------------------------------------------------------------------------------- */

enum given { GIVEN_NOTHING, GIVEN_MS, GIVEN_ALL };

static bool given_read(struct query *query, uint32_t i, enum given *given, struct xid *id)
{
    struct string word = query_word(query, i);
    *given = GIVEN_NOTHING;
    if (i >= query->count || query_is(query, i, "*"))
        return true;
    bool open = word.bytes > 2 && memchr(word.at, '-', word.bytes) == word.at + word.bytes - 2 &&
                word.at[word.bytes - 1] == '*';
    *given = open ? GIVEN_MS : GIVEN_ALL;
    word.bytes -= open ? 2 : 0;
    return xid_read(word, 0, id) || query_refuse(query, bad_id);
}

static bool id_choose(struct query *query, enum given given, struct xid last, struct xid *id)
{
    if (xid_equals(last, XID_LAST))
        return query_refuse(
            query, "ERR The stream has exhausted the last possible ID, unable to add more items");
    if (given == GIVEN_NOTHING)
        *id = query_clock_ms(query) > last.ms ? (struct xid){query_clock_ms(query), 0}
                                              : xid_after(last);
    else if (given == GIVEN_MS && id->ms == last.ms)
        id->seq = last.seq + 1;
    return xid_before(last, *id) ||
           query_refuse(query, "ERR The ID specified in XADD is equal or smaller than the target "
                               "stream top item");
}

/* Adds the entry whose ID argument is at index `i`. The ID that was actually chosen is
 * propagated. */
static void entry_add(struct query *query, uint32_t i, struct xid id, uint16_t flags)
{
    struct region *region = &query->world->region;
    char room[XID_BYTES];
    uint32_t count = query->count - i;
    ref at = arena_take(region, count * sizeof(struct string));
    if (at == 0)
        return;
    struct string *words = arena_at(region, at);
    memcpy(words, query->words + i, count * sizeof *words);
    words[0] = xid_word(id, room);
    query->log_bytes = (uint32_t)(arguments_resp_bytes(query->words, query->count) +
                                  xid_resp_bytes(id) - resp_bulk_bytes(query->words[i].bytes));
    query_edit(query, query->words[1], EDIT_XADD, words, count, flags);
    arena_give(region, at, count * sizeof *words);
}

void redis_xadd(struct query *query)
{
    const struct region *region = &query->world->region;
    struct trim trim = {0};
    struct new_entry new_entry = {0};
    struct object *object;
    enum given given;
    uint32_t i;
    uint64_t bytes = 0;
    if (!trim_read(query, &i, &trim, true) || !given_read(query, i, &given, &new_entry.id) ||
        !trim_check(query, &trim, true))
        return;
    if (i + 3 > query->count || (query->count - i) % 2 == 0) {
        reply_wrong_arity(query);
        return;
    }
    if (given == GIVEN_ALL && xid_equals(new_entry.id, XID_FIRST)) {
        reply_error(query->reply, "ERR The ID specified in XADD must be greater than 0-0");
        return;
    }
    if (!query_object(query, 1, OBJECT_STREAM, &object))
        return;
    if (object == NULL && trim.no_new_key) {
        reply_nil(query->reply);
        return;
    }
    if (!id_choose(query, given, object == NULL ? XID_FIRST : xstream_of(region, object)->last,
                   &new_entry.id))
        return;
    for (uint32_t k = i + 1; k < query->count; k++)
        bytes += query->words[k].bytes;
    if (object != NULL) {
        object_limit(query->world, query_keys(query), object);
        new_entry.joins = xentry_fits_last_node(region, object, bytes);
    }
    uint64_t removed = trim_count(region, object, &trim, &new_entry);
    entry_add(query, i, new_entry.id, removed != 0 ? ENTRY_MORE : 0);
    if (removed != 0 && query_object(query, 1, OBJECT_STREAM, &object) && object != NULL)
        apply_stream_trim(query, object, removed);
    query_changed(query, 1);
    reply_xid(query, new_entry.id);
}

/* --- XDEL and XSETID -------------------------------------------------------------------------- */

void redis_xdel(struct query *query)
{
    struct object *object;
    struct xid id;
    bool hits = false;
    if (!query_object(query, 1, OBJECT_STREAM, &object) ||
        (object != NULL && !query_xids(query, 2)))
        return;
    for (uint32_t i = 2; object != NULL && i < query->count && !hits; i++)
        hits = query_xid(query, i, &id) && xentry_find(&query->world->region, object, id) != NULL;
    uint32_t removed = hits ? object->length : 0;
    if (hits) {
        query_edit(query, query->words[1], EDIT_XDEL, query->words + 2, query->count - 2, 0);
        removed -= object->length;
        query_changed(query, removed);
    }
    reply_integer(query->reply, removed);
}

static bool setid_read(struct query *query, struct xid *last, int64_t *added, struct xid *deleted)
{
    if (!query_xid(query, 2, last))
        return false;
    for (uint32_t i = 3; i < query->count; i += 2) {
        if (i + 1 < query->count && query_is(query, i, "ENTRIESADDED")) {
            if (!query_number(query, i + 1, added))
                return false;
            if (*added < 0)
                return query_refuse(query, "ERR entries_added must be positive");
        } else if (i + 1 < query->count && query_is(query, i, "MAXDELETEDID")) {
            if (!query_xid(query, i + 1, deleted))
                return false;
            if (xid_before(*last, *deleted))
                return query_refuse(query, "ERR The ID specified in XSETID is smaller than the "
                                           "provided max_deleted_entry_id");
        } else {
            return query_refuse(query, syntax_error);
        }
    }
    return true;
}

void redis_xsetid(struct query *query)
{
    const struct region *region = &query->world->region;
    struct xid last, deleted = XID_FIRST;
    struct object *object;
    int64_t added = -1;
    char room[3][XID_BYTES];
    if (!setid_read(query, &last, &added, &deleted) ||
        !query_object(query, 1, OBJECT_STREAM, &object))
        return;
    if (object == NULL) {
        reply_error(query->reply, "ERR no such key");
    } else if (object->length != 0 && xid_before(last, xentry_upto(region, object, XID_LAST)->id)) {
        reply_error(query->reply,
                    "ERR The ID specified in XSETID is smaller than the target stream top item");
    } else if (added >= 0 && added < object->length) {
        reply_error(
            query->reply,
            "ERR The entries_added specified in XSETID is smaller than the target stream length");
    } else {
        const struct xstream *stream = xstream_of(region, object);
        const struct string words[] = {
            xid_word(last, room[0]), string_of("ENTRIESADDED"),
            xnumber_word(added < 0 ? (int64_t)stream->added : added, room[1]),
            string_of("MAXDELETEDID"),
            xid_word(xid_equals(deleted, XID_FIRST) ? stream->most_deleted : deleted, room[2])};
        query_edit(query, query->words[1], EDIT_XSETID, words, 5, 0);
        reply_status(query->reply, "OK");
    }
}

/* --- Reading ---------------------------------------------------------------------------------- */

void redis_xlen(struct query *query)
{
    struct object *object;
    if (query_object(query, 1, OBJECT_STREAM, &object))
        reply_integer(query->reply, object == NULL ? 0 : object->length);
}

/* XRANGE and XREVRANGE. */
void redis_xrange(struct query *query)
{
    bool backwards = query_is(query, 0, "XREVRANGE");
    struct object *object;
    struct xid from, to;
    int64_t max_count = INT64_MAX;
    if (!query_xbound(query, backwards ? 3 : 2, false, &from) ||
        !query_xbound(query, backwards ? 2 : 3, true, &to))
        return;
    for (uint32_t i = 4; i < query->count; i += 2)
        if (!(i + 1 < query->count && query_is(query, i, "COUNT")
                  ? query_number(query, i + 1, &max_count)
                  : query_refuse(query, syntax_error)))
            return;
    if (!query_object(query, 1, OBJECT_STREAM, &object))
        return;
    if (object == NULL)
        reply_array(query->reply, 0);
    else if (max_count <= 0)
        reply_nil_array(query->reply);
    else
        reply_xrange(query, object, from, to, (uint64_t)max_count, backwards);
}

/* --- RENAME and COPY -------------------------------------------------------------------------- */

struct stream_copy {
    struct query *query;
    struct string to;
    uint16_t flags;
};

static void apply_stream_copy_command(void *user, const struct xcommand *command)
{
    const struct stream_copy *stream_copy = user;
    const struct xentry *entry = command->entry;
    struct region *region = &stream_copy->query->world->region;
    uint32_t count = command->count + (entry == NULL ? 0 : entry->count);
    ref at = arena_take(region, count * sizeof(struct string));
    if (at == 0)
        return;
    struct string *words = arena_at(region, at);
    memcpy(words, command->words, command->count * sizeof *words);
    if (entry != NULL)
        strings_unpack(arena_at(region, entry->words), entry->bytes, words + command->count,
                       entry->count);
    query_edit(stream_copy->query, stream_copy->to, command->op, words, count,
               command->op == EDIT_XSETID ? stream_copy->flags : ENTRY_MORE);
    arena_give(region, at, count * sizeof *words);
}

void xstream_copy_to_key(struct query *query, const struct object *object, struct string to,
                         uint16_t flags)
{
    xstream_commands(&query->world->region, object, apply_stream_copy_command,
                     &(struct stream_copy){query, to, flags});
}
