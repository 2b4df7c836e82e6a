/*
 * Implements the stream commands XADD, XTRIM, XDEL, XSETID, XLEN, XRANGE and XREVRANGE (Redis 7.0).
 */
#include "sim/redis/commands/streams.h"

#define TRIM_NODES     100u /* The number of nodes that ~ examines without a LIMIT. */
#define TRIM_LIMIT     10000u
#define TRIM_LIMIT_MAX 1000000u

static const char invalid_id_error[] = "ERR Invalid stream ID specified as stream command argument";

/* --- Parsing and replies ---------------------------------------------------------------------- */

bool query_parse_integer_or_fail(struct query *query, uint32_t i, int64_t *number,
                                 const char *error)
{
    return string_number(query_arg(query, i), number) || query_refuse(query, error);
}

bool query_parse_xid(struct query *query, uint32_t i, struct xid *id)
{
    return xid_parse(query_arg(query, i), 0, id) || query_refuse(query, invalid_id_error);
}

bool query_check_xids(struct query *query, uint32_t first)
{
    struct xid id;
    while (first < query->count && query_parse_xid(query, first, &id))
        first++;
    return first == query->count;
}

bool query_parse_xid_bound(struct query *query, uint32_t i, bool is_end, struct xid *id)
{
    struct string arg = query_arg(query, i);
    bool is_exclusive = arg.bytes > 1 && arg.at[0] == '(';
    *id = query_is(query, i, "+") ? XID_LAST : XID_FIRST;
    if (query_is(query, i, "+") || query_is(query, i, "-"))
        return true;
    if (!xid_parse((struct string){arg.at + is_exclusive, arg.bytes - is_exclusive},
                   is_end ? UINT64_MAX : 0, id))
        return query_refuse(query, invalid_id_error);
    if (is_exclusive && xid_equals(*id, is_end ? XID_FIRST : XID_LAST))
        return query_refuse(query, is_end ? "ERR invalid end ID for the interval"
                                          : "ERR invalid start ID for the interval");
    if (is_exclusive)
        *id = is_end ? (struct xid){id->ms - (id->seq == 0), id->seq - 1} : xid_after(*id);
    return true;
}

void reply_xid(struct query *query, struct xid id)
{
    char buffer[XID_BYTES];
    reply_word(query->reply, xid_to_string(id, buffer));
}

void reply_xentry(struct query *query, const struct xentry *entry)
{
    const char *cursor = arena_at(&query->world->region, entry->packed_fields),
               *end = cursor + entry->bytes;
    reply_array(query->reply, 2);
    reply_xid(query, entry->id);
    reply_array(query->reply, entry->count);
    for (struct string arg; string_next(&cursor, end, &arg);)
        reply_word(query->reply, arg);
    query->cost_ns += (1 + (uint64_t)entry->count) * REPLY_ELEMENT_NS;
}

void reply_xrange(struct query *query, const struct object *object, struct xid from, struct xid to,
                  uint64_t max_count, bool backwards)
{
    const struct region *region = &query->world->region;
    uint32_t reply_start = reply_array_begin(query->reply), count = 0;
    while (max_count == 0 || count < max_count) {
        const struct xentry *entry =
            backwards ? xentry_floor(region, object, to) : xentry_ceiling(region, object, from);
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
    reply_array_end(query->reply, reply_start, count);
}

/* --- Trimming --------------------------------------------------------------------------------- */

struct trim {
    enum { TRIM_NONE, TRIM_MAXLEN, TRIM_MINID } strategy;
    bool approximate, has_limit, nomkstream;
    int64_t max_length, limit;
    struct xid min_id;
};

/* Parses MAXLEN or MINID at *i, and advances *i to the option's last argument. */
static bool parse_trim_threshold(struct query *query, uint32_t *i, struct trim *trim)
{
    if (trim->strategy != TRIM_NONE)
        return query_refuse(
            query,
            "ERR syntax error, MAXLEN and MINID options at the same time are not compatible");
    trim->strategy = query_is(query, (*i)++, "MAXLEN") ? TRIM_MAXLEN : TRIM_MINID;
    if (*i + 1 < query->count && (query_is(query, *i, "~") || query_is(query, *i, "=")))
        trim->approximate = query_is(query, (*i)++, "~");
    if (trim->strategy == TRIM_MINID)
        return query_parse_xid(query, *i, &trim->min_id);
    return query_number(query, *i, &trim->max_length) &&
           (trim->max_length >= 0 || query_refuse(query, "ERR The MAXLEN argument must be >= 0."));
}

/* Parses the options, and sets *i to the first argument that is not one. */
static bool parse_trim_options(struct query *query, uint32_t *i, struct trim *trim, bool is_xadd)
{
    for (*i = 2; *i < query->count; ++*i) {
        bool has_value = *i + 1 < query->count;
        if (has_value && (query_is(query, *i, "MAXLEN") || query_is(query, *i, "MINID"))) {
            if (!parse_trim_threshold(query, i, trim))
                return false;
        } else if (has_value && query_is(query, *i, "LIMIT")) {
            trim->has_limit = true;
            if (!query_number(query, ++*i, &trim->limit))
                return false;
            if (trim->limit < 0)
                return query_refuse(query, "ERR The LIMIT argument must be >= 0.");
        } else if (is_xadd && query_is(query, *i, "NOMKSTREAM")) {
            trim->nomkstream = true;
        } else {
            return is_xadd || query_refuse(query, syntax_error);
        }
    }
    return true;
}

static bool check_trim_options(struct query *query, struct trim *trim, bool is_xadd)
{
    if (trim->strategy == TRIM_NONE && trim->limit != 0)
        return query_refuse(
            query, "ERR syntax error, LIMIT cannot be used without specifying a trimming strategy");
    if (trim->strategy == TRIM_NONE && !is_xadd)
        return query_refuse(query,
                            "ERR syntax error, XTRIM must be called with a trimming strategy");
    if (trim->has_limit && !trim->approximate)
        return query_refuse(query,
                            "ERR syntax error, LIMIT cannot be used without the special ~ option");
    if (trim->approximate && !trim->has_limit) {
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
    bool fits_last_node; /* The entry fits into the last node. */
};

/* Counts a node's live entries before an ID. */
static uint32_t count_entries_before(const struct region *region, const struct xnode *node,
                                     struct xid id)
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
static uint64_t count_trimmed_entries(const struct region *region, const struct object *object,
                                      const struct trim *trim, const struct new_entry *new_entry)
{
    const struct id_index *nodes = object == NULL ? NULL : &xstream_of(region, object)->nodes;
    const struct xnode *node = nodes == NULL ? NULL : id_index_ceiling(region, nodes, XID_FIRST),
                       *next;
    uint64_t length = (object == NULL ? 0 : object->length) + (uint64_t)(new_entry != NULL),
             removed = 0;
    uint64_t excess = length > (uint64_t)trim->max_length ? length - (uint64_t)trim->max_length : 0;
    if (trim->strategy == TRIM_NONE || (trim->strategy == TRIM_MAXLEN && !trim->approximate))
        return trim->strategy == TRIM_NONE ? 0 : excess;
    for (; removed < length; node = next) {
        next = node == NULL ? NULL : id_index_next(region, nodes, node->id);
        bool gets_new_entry =
            new_entry != NULL && next == NULL && (node == NULL || new_entry->fits_last_node);
        uint64_t live = (node == NULL ? 0 : node->live_count) + (uint64_t)gets_new_entry;
        struct xid last = gets_new_entry ? new_entry->id : XID_FIRST;
        if (!gets_new_entry && node != NULL)
            last =
                ((struct xentry *)vector_at(region, &node->entries, node->entries.count - 1))->id;
        if (trim->limit != 0 && removed + live > (uint64_t)trim->limit)
            break;
        if (trim->strategy == TRIM_MAXLEN ? removed + live > excess
                                          : !xid_before(last, trim->min_id))
            return removed +
                   (trim->approximate ? 0 : count_entries_before(region, node, trim->min_id));
        removed += live;
    }
    return removed;
}

static void apply_stream_trim(struct query *query, const struct object *object, uint64_t removed)
{
    char buffer[XID_BYTES];
    const struct string argv[] = {string_of("MAXLEN"),
                                  xnumber_to_string((int64_t)(object->length - removed), buffer)};
    query_edit(query, query->words[1], EDIT_XTRIM, argv, 2, 0);
}

void redis_xtrim(struct query *query)
{
    struct trim trim = {0};
    struct object *object;
    uint32_t i;
    if (!parse_trim_options(query, &i, &trim, false) || !check_trim_options(query, &trim, false) ||
        !query_object(query, 1, OBJECT_STREAM, &object))
        return;
    uint64_t removed =
        object == NULL ? 0 : count_trimmed_entries(&query->world->region, object, &trim, NULL);
    if (removed != 0) {
        apply_stream_trim(query, object, removed);
        query_set_dirty(query, removed);
    }
    reply_integer(query->reply, (int64_t)removed);
}

/* --- XADD ------------------------------------------------------------------------------------- */

enum id_form { ID_AUTO, ID_AUTO_SEQUENCE, ID_EXPLICIT };

static bool parse_xadd_id(struct query *query, uint32_t i, enum id_form *form, struct xid *id)
{
    struct string arg = query_arg(query, i);
    *form = ID_AUTO;
    if (i >= query->count || query_is(query, i, "*"))
        return true;
    bool auto_sequence = arg.bytes > 2 &&
                         memchr(arg.at, '-', arg.bytes) == arg.at + arg.bytes - 2 &&
                         arg.at[arg.bytes - 1] == '*';
    *form = auto_sequence ? ID_AUTO_SEQUENCE : ID_EXPLICIT;
    arg.bytes -= auto_sequence ? 2 : 0;
    return xid_parse(arg, 0, id) || query_refuse(query, invalid_id_error);
}

static bool choose_entry_id(struct query *query, enum id_form form, struct xid last, struct xid *id)
{
    if (xid_equals(last, XID_LAST))
        return query_refuse(
            query, "ERR The stream has exhausted the last possible ID, unable to add more items");
    if (form == ID_AUTO)
        *id = query_clock_ms(query) > last.ms ? (struct xid){query_clock_ms(query), 0}
                                              : xid_after(last);
    else if (form == ID_AUTO_SEQUENCE && id->ms == last.ms)
        id->seq = last.seq + 1;
    return xid_before(last, *id) ||
           query_refuse(query, "ERR The ID specified in XADD is equal or smaller than the target "
                               "stream top item");
}

/* Adds the entry whose ID argument is at index `i`. The ID that was actually chosen is
 * propagated. */
static void add_stream_entry(struct query *query, uint32_t i, struct xid id, uint16_t flags)
{
    struct region *region = &query->world->region;
    char buffer[XID_BYTES];
    uint32_t count = query->count - i;
    ref block = arena_take(region, count * sizeof(struct string));
    if (block == 0)
        return;
    struct string *argv = arena_at(region, block);
    memcpy(argv, query->words + i, count * sizeof *argv);
    argv[0] = xid_to_string(id, buffer);
    query->log_bytes = (uint32_t)(arguments_resp_bytes(query->words, query->count) +
                                  xid_resp_bytes(id) - resp_bulk_bytes(query->words[i].bytes));
    query_edit(query, query->words[1], EDIT_XADD, argv, count, flags);
    arena_give(region, block, count * sizeof *argv);
}

void redis_xadd(struct query *query)
{
    const struct region *region = &query->world->region;
    struct trim trim = {0};
    struct new_entry new_entry = {0};
    struct object *object;
    enum id_form form;
    uint32_t i;
    uint64_t bytes = 0;
    if (!parse_trim_options(query, &i, &trim, true) ||
        !parse_xadd_id(query, i, &form, &new_entry.id) || !check_trim_options(query, &trim, true))
        return;
    if (i + 3 > query->count || (query->count - i) % 2 == 0) {
        reply_wrong_arity(query);
        return;
    }
    if (form == ID_EXPLICIT && xid_equals(new_entry.id, XID_FIRST)) {
        reply_error(query->reply, "ERR The ID specified in XADD must be greater than 0-0");
        return;
    }
    if (!query_object(query, 1, OBJECT_STREAM, &object))
        return;
    if (object == NULL && trim.nomkstream) {
        reply_nil(query->reply);
        return;
    }
    if (!choose_entry_id(query, form,
                         object == NULL ? XID_FIRST : xstream_of(region, object)->last_id,
                         &new_entry.id))
        return;
    for (uint32_t k = i + 1; k < query->count; k++)
        bytes += query->words[k].bytes;
    if (object != NULL) {
        object_limit(query->world, query_keys(query), object);
        new_entry.fits_last_node = xentry_fits_last_node(region, object, bytes);
    }
    uint64_t removed = count_trimmed_entries(region, object, &trim, &new_entry);
    add_stream_entry(query, i, new_entry.id, removed != 0 ? ENTRY_MORE : 0);
    if (removed != 0 && (object = query_written_object(query, 1)) != NULL)
        apply_stream_trim(query, object, removed);
    query_set_dirty(query, 1);
    reply_xid(query, new_entry.id);
}

/* --- XDEL and XSETID -------------------------------------------------------------------------- */

void redis_xdel(struct query *query)
{
    struct object *object;
    struct xid id;
    bool any_found = false;
    if (!query_object(query, 1, OBJECT_STREAM, &object) ||
        (object != NULL && !query_check_xids(query, 2)))
        return;
    for (uint32_t i = 2; object != NULL && i < query->count && !any_found; i++)
        any_found = query_parse_xid(query, i, &id) &&
                    xentry_find(&query->world->region, object, id) != NULL;
    uint32_t removed = any_found ? object->length : 0;
    if (any_found) {
        query_edit(query, query->words[1], EDIT_XDEL, query->words + 2, query->count - 2, 0);
        removed -= object->length;
        query_set_dirty(query, removed);
    }
    reply_integer(query->reply, removed);
}

static bool parse_xsetid_arguments(struct query *query, struct xid *last, int64_t *added,
                                   struct xid *deleted)
{
    if (!query_parse_xid(query, 2, last))
        return false;
    for (uint32_t i = 3; i < query->count; i += 2) {
        if (i + 1 < query->count && query_is(query, i, "ENTRIESADDED")) {
            if (!query_number(query, i + 1, added))
                return false;
            if (*added < 0)
                return query_refuse(query, "ERR entries_added must be positive");
        } else if (i + 1 < query->count && query_is(query, i, "MAXDELETEDID")) {
            if (!query_parse_xid(query, i + 1, deleted))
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
    char buffer[3][XID_BYTES];
    if (!parse_xsetid_arguments(query, &last, &added, &deleted) ||
        !query_object(query, 1, OBJECT_STREAM, &object))
        return;
    if (object == NULL) {
        reply_error(query->reply, "ERR no such key");
    } else if (object->length != 0 &&
               xid_before(last, xentry_floor(region, object, XID_LAST)->id)) {
        reply_error(query->reply,
                    "ERR The ID specified in XSETID is smaller than the target stream top item");
    } else if (added >= 0 && added < object->length) {
        reply_error(
            query->reply,
            "ERR The entries_added specified in XSETID is smaller than the target stream length");
    } else {
        const struct xstream *stream = xstream_of(region, object);
        const struct string argv[] = {
            xid_to_string(last, buffer[0]), string_of("ENTRIESADDED"),
            xnumber_to_string(added < 0 ? (int64_t)stream->entries_added : added, buffer[1]),
            string_of("MAXDELETEDID"),
            xid_to_string(xid_equals(deleted, XID_FIRST) ? stream->max_deleted_id : deleted,
                          buffer[2])};
        query_edit(query, query->words[1], EDIT_XSETID, argv, 5, 0);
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
    if (!query_parse_xid_bound(query, backwards ? 3 : 2, false, &from) ||
        !query_parse_xid_bound(query, backwards ? 2 : 3, true, &to))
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
    ref block = arena_take(region, count * sizeof(struct string));
    if (block == 0)
        return;
    struct string *argv = arena_at(region, block);
    memcpy(argv, command->args, command->count * sizeof *argv);
    if (entry != NULL)
        strings_unpack(arena_at(region, entry->packed_fields), entry->bytes, argv + command->count,
                       entry->count);
    query_edit(stream_copy->query, stream_copy->to, command->op, argv, count,
               command->op == EDIT_XSETID ? stream_copy->flags : ENTRY_MORE);
    arena_give(region, block, count * sizeof *argv);
}

void xstream_copy_to_key(struct query *query, const struct object *object, struct string to,
                         uint16_t flags)
{
    xstream_commands(&query->world->region, object, apply_stream_copy_command,
                     &(struct stream_copy){query, to, flags});
}
