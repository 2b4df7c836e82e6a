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
    struct writing *writing;
    uint32_t first, last; /* Journal positions. */
};

static struct string name_of(const struct writing *writing, const struct journal_entry *entry,
                             char numbered[KEY_NAME_BYTES])
{
    return key_name(writing->world, entry->key, numbered);
}

static void value_write(struct output *output, struct writing *writing, uint32_t position)
{
    char *room = writing_buffer(writing, journal_entry(writing->world, position)->value_bytes);
    if (room != NULL)
        resp_word(output, entry_string(writing->world, position, room));
}

/* --- Single entries --------------------------------------------------------------------------- */

/* Writes LINSERT key BEFORE|AFTER pivot value. The journal stores an index, the value and the
 * pivot. */
static void insert_write(struct output *output, struct string name, const struct edit *edit)
{
    struct string words[3] = {{"", 0}, {"", 0}, {"", 0}};
    const char *at = edit->words;
    for (unsigned i = 0; i < 3 && string_next(&at, edit->end, &words[i]);)
        i++;
    resp_head(output, 5);
    resp_word(output, string_of("LINSERT"));
    resp_word(output, name);
    resp_word(output, string_of(words[0].at[0] == '-' ? "AFTER" : "BEFORE"));
    resp_word(output, words[2]);
    resp_word(output, words[1]);
}

static void edit_write(struct output *output, const struct writing *writing, uint32_t position,
                       struct string name)
{
    const struct journal_entry *entry = journal_entry(writing->world, position);
    const struct edit edit =
        edit_unpack(journal_text(writing->world, position), entry->value_bytes);
    uint64_t count = 0;
    struct string word;
    if (edit_type(edit.op) == OBJECT_STREAM) {
        resp_stream_edit(output, name, &edit);
        return;
    }
    if (edit.op == EDIT_LINSERT) {
        insert_write(output, name, &edit);
        return;
    }
    for (const char *at = edit.words; string_next(&at, edit.end, &word);)
        count++;
    resp_head(output, 2 + count);
    resp_word(output, string_of(edit_command(edit.op)));
    resp_word(output, name);
    for (const char *at = edit.words; string_next(&at, edit.end, &word);)
        resp_word(output, word);
}

static void set_write(struct output *output, struct writing *writing, uint32_t position,
                      struct string name)
{
    const struct journal_entry *entry = journal_entry(writing->world, position);
    bool keeps = (entry->flags & ENTRY_KEEPTTL) != 0, has_expiry = (entry->flags & ENTRY_PXAT) != 0;
    resp_head(output, 3 + (uint64_t)keeps + 2 * (uint64_t)has_expiry);
    resp_word(output, string_of("SET"));
    resp_word(output, name);
    value_write(output, writing, position);
    if (keeps)
        resp_word(output, string_of("KEEPTTL"));
    if (!has_expiry)
        return;
    resp_word(output, string_of("PXAT"));
    resp_time(output,
              writing->date_ms + entry_expire_ms(journal_entry(writing->world, position + 1)));
}

static void entry_write(struct output *output, struct writing *writing, uint32_t position)
{
    const struct journal_entry *entry = journal_entry(writing->world, position);
    static const char *const names[] = {
        [OP_INCR] = "INCR",   [OP_EXPIRE] = "PEXPIREAT", [OP_PERSIST] = "PERSIST", [OP_DEL] = "DEL",
        [OP_EXPIRED] = "DEL", [OP_EVICT] = "DEL",        [OP_FLUSH] = "FLUSHALL"};
    char numbered[KEY_NAME_BYTES];
    if (entry->op == OP_FLUSH) {
        resp_words(output, names[OP_FLUSH]);
        return;
    }
    struct string name = name_of(writing, entry, numbered);
    if (entry->op == OP_SET) {
        set_write(output, writing, position, name);
    } else if (entry->op == OP_EDIT) {
        edit_write(output, writing, position, name);
    } else {
        resp_head(output, entry->op == OP_EXPIRE ? 3 : 2);
        resp_word(output, string_of(names[entry->op]));
        resp_word(output, name);
        if (entry->op == OP_EXPIRE)
            resp_time(output, writing->date_ms + entry_expire_ms(entry));
    }
}

/* --- Commands --------------------------------------------------------------------------------- */

/* Writes an MSET, or a DEL of several keys. */
static void write_multi_key_command(struct output *output, struct writing *writing, uint32_t first,
                                    uint32_t last)
{
    bool sets = journal_entry(writing->world, first)->op == OP_SET;
    uint64_t keys = last - first + 1;
    char numbered[KEY_NAME_BYTES];
    resp_head(output, 1 + (sets ? 2 * keys : keys));
    resp_word(output, string_of(sets ? "MSET" : "DEL"));
    for (uint32_t p = first; p <= last; p++) {
        resp_word(output, name_of(writing, journal_entry(writing->world, p), numbered));
        if (sets)
            value_write(output, writing, p);
    }
}

static void write_select_if_changed(struct output *output, const struct writing *writing,
                                    uint32_t position, uint32_t *selected)
{
    uint32_t database = entry_database(writing->world, journal_entry(writing->world, position));
    if (database != *selected)
        resp_select(output, database);
    *selected = database;
}

/* `in_transaction` is true if the command is already inside a transaction. */
static void command_write(struct output *output, struct writing *writing, uint32_t first,
                          uint32_t last, bool open, uint32_t *selected)
{
    bool has_expiry = (journal_entry(writing->world, first)->flags & ENTRY_PXAT) != 0;
    bool is_verbatim = (journal_entry(writing->world, last)->flags & ENTRY_SAID) != 0;
    if (journal_entry(writing->world, last)->op == OP_FLUSH)
        first = last; /* The earlier entries only delete the individual keys. */
    if (first < last && !is_verbatim && !has_expiry) {
        write_select_if_changed(output, writing, last, selected);
        write_multi_key_command(output, writing, first, last);
        return;
    }
    bool needs_multi = !open && last - first > (has_expiry ? 1u : 0u);
    if (needs_multi)
        resp_words(output, "MULTI");
    for (uint32_t p = first; p <= last; p++) {
        write_select_if_changed(output, writing, p, selected);
        entry_write(output, writing, p);
        if ((journal_entry(writing->world, p)->flags & ENTRY_PXAT) != 0)
            p++; /* Skip the entry with its expiry time. */
    }
    if (needs_multi)
        resp_words(output, "EXEC");
}

static void unit_write(struct output *output, void *what)
{
    const struct atomic_unit *unit = what;
    const struct world *world = unit->writing->world;
    bool open = journal_entry(world, unit->last)->op == OP_EXEC;
    uint32_t last = open ? unit->last - 1 : unit->last;
    uint32_t selected = command_database(world, unit->first);
    if (open)
        resp_words(output, "MULTI");
    for (uint32_t p = unit->first, first = p; p <= last; p++) {
        if ((journal_entry(world, p)->flags & ENTRY_MORE) != 0)
            continue;
        command_write(output, unit->writing, first, p, open, &selected);
        first = p + 1;
    }
    if (open)
        resp_words(output, "EXEC");
}

/* --- The file --------------------------------------------------------------------------------- */

static void select_write(struct output *output, void *what)
{
    resp_select(output, *(const uint32_t *)what);
}

/* Writes a segment's commands, followed by the remains of an incomplete command that a failed
 * start has cut from the segment. Returns the offset where they end. */
static uint64_t segment_write(struct output *output, struct writing *writing,
                              const struct aof_segment *segment, bool last)
{
    const struct world *world = writing->world;
    uint64_t at = segment->offset, length = output->file->length;
    if (segment->select != 0) {
        uint32_t database = segment->select - 1u;
        output_part(output, at, select_bytes(database), select_write, &database);
        at += select_bytes(database);
    }
    for (uint32_t p = journal_next(world, segment->writer, segment->from);
         at < length && p != UINT32_MAX && (p <= segment->to || last);
         p = journal_next(world, segment->writer, (uint64_t)p + 1)) {
        struct atomic_unit unit = {.writing = writing, .last = p};
        uint64_t bytes;
        if ((journal_entry(world, p)->flags & (ENTRY_MORE | ENTRY_OPEN)) != 0)
            continue;
        unit.first = entry_whole_first(world, p, &bytes);
        if (bytes == 0)
            continue;
        if (p > segment->to && at + bytes <= length)
            break; /* The rest of the file is zeros. */
        output_part(output, at, bytes, unit_write, &unit);
        at += bytes;
    }
    return at;
}

void aof_export_incremental(struct output *output, struct writing *writing)
{
    const struct file *file = output->file;
    uint64_t end = 0, count = file->mark[INCR_SEGMENTS];
    for (uint64_t i = 0; i < count; i++)
        end = segment_write(output, writing, aof_segment(writing->world, file, i), i + 1 == count);
    output_close(output, end);
}
