/*
 * Exports an incremental AOF file, with each entry's command at the position that it has in the
 * simulated file.
 *
 * A client's command appears either unchanged or as equivalent commands, because the journal
 * records the effects of commands such as SETNX and RENAME rather than their arguments.
 */
#include "sim/redis/formats/formats.h"
#include "sim/redis/persistence/aof_files.h"

/* An atomic unit, which is a command or a transaction. */
struct atomic_unit {
    struct export_context *context;
    uint32_t first, last; /* Journal positions. */
};

static struct string entry_key_name(const struct export_context *context,
                                    const struct journal_entry *entry,
                                    char name_buffer[KEY_NAME_BYTES])
{
    return key_name(context->world, entry->key, name_buffer);
}

static void write_entry_value(struct output *output, struct export_context *context,
                              uint32_t position)
{
    char *buffer = export_buffer(context, journal_entry(context->world, position)->value_bytes);
    if (buffer != NULL)
        resp_write_bulk(output, entry_string(context->world, position, buffer));
}

/* --- Single entries --------------------------------------------------------------------------- */

/* Writes LINSERT key BEFORE|AFTER pivot value. The journal stores an index, the value and the
 * pivot. */
static void write_linsert(struct output *output, struct string name, const struct edit *edit)
{
    struct string args[3] = {{"", 0}, {"", 0}, {"", 0}};
    const char *cursor = edit->words;
    for (unsigned i = 0; i < 3 && string_next(&cursor, edit->end, &args[i]);)
        i++;
    resp_write_array_header(output, 5);
    resp_write_bulk(output, string_of("LINSERT"));
    resp_write_bulk(output, name);
    resp_write_bulk(output, string_of(args[0].at[0] == '-' ? "AFTER" : "BEFORE"));
    resp_write_bulk(output, args[2]);
    resp_write_bulk(output, args[1]);
}

static void write_edit(struct output *output, const struct export_context *context,
                       uint32_t position, struct string name)
{
    const struct journal_entry *entry = journal_entry(context->world, position);
    const struct edit edit =
        edit_unpack(journal_text(context->world, position), entry->value_bytes);
    uint64_t count = 0;
    struct string arg;
    if (edit_type(edit.op) == OBJECT_STREAM) {
        resp_write_stream_edit(output, name, &edit);
        return;
    }
    if (edit.op == EDIT_LINSERT) {
        write_linsert(output, name, &edit);
        return;
    }
    for (const char *cursor = edit.words; string_next(&cursor, edit.end, &arg);)
        count++;
    resp_write_array_header(output, 2 + count);
    resp_write_bulk(output, string_of(edit_command(edit.op)));
    resp_write_bulk(output, name);
    for (const char *at = edit.words; string_next(&at, edit.end, &arg);)
        resp_write_bulk(output, arg);
}

static void write_set(struct output *output, struct export_context *context, uint32_t position,
                      struct string name)
{
    const struct journal_entry *entry = journal_entry(context->world, position);
    bool keep_ttl = (entry->flags & ENTRY_KEEPTTL) != 0,
         has_expiry = (entry->flags & ENTRY_PXAT) != 0;
    resp_write_array_header(output, 3 + (uint64_t)keep_ttl + 2 * (uint64_t)has_expiry);
    resp_write_bulk(output, string_of("SET"));
    resp_write_bulk(output, name);
    write_entry_value(output, context, position);
    if (keep_ttl)
        resp_write_bulk(output, string_of("KEEPTTL"));
    if (!has_expiry)
        return;
    resp_write_bulk(output, string_of("PXAT"));
    resp_write_number(output, context->date_ms +
                                  entry_expire_ms(journal_entry(context->world, position + 1)));
}

static void entry_write(struct output *output, struct export_context *context, uint32_t position)
{
    const struct journal_entry *entry = journal_entry(context->world, position);
    static const char *const names[] = {
        [OP_INCR] = "INCR",   [OP_EXPIRE] = "PEXPIREAT", [OP_PERSIST] = "PERSIST", [OP_DEL] = "DEL",
        [OP_EXPIRED] = "DEL", [OP_EVICT] = "DEL",        [OP_FLUSH] = "FLUSHALL"};
    char name_buffer[KEY_NAME_BYTES];
    if (entry->op == OP_FLUSH) {
        resp_write_command(output, names[OP_FLUSH]);
        return;
    }
    struct string name = entry_key_name(context, entry, name_buffer);
    if (entry->op == OP_SET) {
        write_set(output, context, position, name);
    } else if (entry->op == OP_EDIT) {
        write_edit(output, context, position, name);
    } else {
        resp_write_array_header(output, entry->op == OP_EXPIRE ? 3 : 2);
        resp_write_bulk(output, string_of(names[entry->op]));
        resp_write_bulk(output, name);
        if (entry->op == OP_EXPIRE)
            resp_write_number(output, context->date_ms + entry_expire_ms(entry));
    }
}

/* --- Commands --------------------------------------------------------------------------------- */

/* Writes an MSET, or a DEL of several keys. */
static void write_multi_key_command(struct output *output, struct export_context *context,
                                    uint32_t first, uint32_t last)
{
    bool is_mset = journal_entry(context->world, first)->op == OP_SET;
    uint64_t keys = last - first + 1;
    char name_buffer[KEY_NAME_BYTES];
    resp_write_array_header(output, 1 + (is_mset ? 2 * keys : keys));
    resp_write_bulk(output, string_of(is_mset ? "MSET" : "DEL"));
    for (uint32_t p = first; p <= last; p++) {
        resp_write_bulk(output,
                        entry_key_name(context, journal_entry(context->world, p), name_buffer));
        if (is_mset)
            write_entry_value(output, context, p);
    }
}

static void write_select_if_changed(struct output *output, const struct export_context *context,
                                    uint32_t position, uint32_t *selected)
{
    uint32_t database = entry_database(context->world, journal_entry(context->world, position));
    if (database != *selected)
        resp_write_select(output, database);
    *selected = database;
}

/* `in_transaction` is true if the command is already inside a transaction. */
static void write_command(struct output *output, struct export_context *context, uint32_t first,
                          uint32_t last, bool in_transaction, uint32_t *selected)
{
    bool has_expiry = (journal_entry(context->world, first)->flags & ENTRY_PXAT) != 0;
    bool is_verbatim = (journal_entry(context->world, last)->flags & ENTRY_SAID) != 0;
    if (journal_entry(context->world, last)->op == OP_FLUSH)
        first = last; /* The earlier entries only delete the individual keys. */
    if (first < last && !is_verbatim && !has_expiry) {
        write_select_if_changed(output, context, last, selected);
        write_multi_key_command(output, context, first, last);
        return;
    }
    bool needs_multi = !in_transaction && last - first > (has_expiry ? 1u : 0u);
    if (needs_multi)
        resp_write_command(output, "MULTI");
    for (uint32_t p = first; p <= last; p++) {
        write_select_if_changed(output, context, p, selected);
        entry_write(output, context, p);
        if ((journal_entry(context->world, p)->flags & ENTRY_PXAT) != 0)
            p++; /* Skip the entry with its expiry time. */
    }
    if (needs_multi)
        resp_write_command(output, "EXEC");
}

static void write_atomic_unit(struct output *output, void *user)
{
    const struct atomic_unit *unit = user;
    const struct world *world = unit->context->world;
    bool in_transaction = journal_entry(world, unit->last)->op == OP_EXEC;
    uint32_t last = in_transaction ? unit->last - 1 : unit->last;
    uint32_t selected = command_database(world, unit->first);
    if (in_transaction)
        resp_write_command(output, "MULTI");
    for (uint32_t p = unit->first, first = p; p <= last; p++) {
        if ((journal_entry(world, p)->flags & ENTRY_MORE) != 0)
            continue;
        write_command(output, unit->context, first, p, in_transaction, &selected);
        first = p + 1;
    }
    if (in_transaction)
        resp_write_command(output, "EXEC");
}

/* --- The file --------------------------------------------------------------------------------- */

static void write_select(struct output *output, void *user)
{
    resp_write_select(output, *(const uint32_t *)user);
}

/* Writes a segment's commands, followed by the remains of an incomplete command that a failed
 * start has cut from the segment. Returns the offset where they end. */
static uint64_t write_segment(struct output *output, struct export_context *context,
                              const struct aof_segment *segment, bool is_last)
{
    const struct world *world = context->world;
    uint64_t offset = segment->offset, length = output->file->length;
    if (segment->select != 0) {
        uint32_t database = segment->select - 1u;
        output_part(output, offset, select_bytes(database), write_select, &database);
        offset += select_bytes(database);
    }
    for (uint32_t p = journal_next(world, segment->writer, segment->from);
         offset < length && p != UINT32_MAX && (p <= segment->to || is_last);
         p = journal_next(world, segment->writer, (uint64_t)p + 1)) {
        struct atomic_unit unit = {.context = context, .last = p};
        uint64_t bytes;
        if ((journal_entry(world, p)->flags & (ENTRY_MORE | ENTRY_OPEN)) != 0)
            continue;
        unit.first = entry_whole_first(world, p, &bytes);
        if (bytes == 0)
            continue;
        if (p > segment->to && offset + bytes <= length)
            break; /* The rest of the file is zeros. */
        output_part(output, offset, bytes, write_atomic_unit, &unit);
        offset += bytes;
    }
    return offset;
}

void aof_export_incremental(struct output *output, struct export_context *context)
{
    const struct file *file = output->file;
    uint64_t end = 0, count = file->mark[INCR_SEGMENTS];
    for (uint64_t i = 0; i < count; i++)
        end = write_segment(output, context, aof_segment(context->world, file, i), i + 1 == count);
    output_close(output, end);
}
