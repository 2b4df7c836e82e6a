/* Implements redis-check-rdb and redis-check-aof, with the messages of Redis 7.0.15. */
#include "sim/engine/ascii.h"
#include "sim/engine/minmax.h"
#include "sim/redis/persistence/aof_files.h"
#include "sim/redis/replication/repl.h"
#include "sim/shell_tools/file_read.h"

#define RDB_SIGNATURE_BYTES 9u

/* --- Snapshots -------------------------------------------------------------------------------- */

static bool rdb_check_fail(const struct shell_run *run, uint64_t offset, const char *message)
{
    SAY(run->text, "--- RDB ERROR DETECTED ---\n[offset {}] {}\n", N(offset), W(message));
    return false;
}

/* A snapshot does not record its header, so the fields that vary are not printed. */
static bool rdb_check_file(const struct shell_run *run, const struct tree_entry *entry,
                           const char *name)
{
    static const char wrong_signature[] = "Wrong signature trying to load DB from file";
    text_printf(run->text, "[offset 0] Checking RDB file %s\n", name);
    if (file_read_error(run, entry) != NULL)
        return false;
    if (entry->attributes.format != DATA_RDB)
        return rdb_check_fail(run, RDB_SIGNATURE_BYTES, wrong_signature);

    const struct file *file = file_at(run->world, entry->id);
    const uint64_t bytes = file->mark[SNAPSHOT_BYTES];
    uint64_t first_damage = bytes;
    for (uint32_t i = 0; i < file->damage.count; i++) {
        const struct file_damage *damage = vector_at(&run->world->region, &file->damage, i);
        first_damage = min_u64(first_damage, damage->offset);
    }
    if (file->length < bytes || bytes == 0)
        return rdb_check_fail(run, file->length, "Unexpected EOF reading RDB file");
    if (first_damage < RDB_SIGNATURE_BYTES)
        return rdb_check_fail(run, RDB_SIGNATURE_BYTES, wrong_signature);

    text_add(run->text, "[offset 27] AUX FIELD redis-ver = '7.0.15'\n"
                        "[offset 41] AUX FIELD redis-bits = '64'\n");
    if (first_damage < bytes)
        return rdb_check_fail(run, bytes, "RDB CRC error");

    const struct snapshot_counts counts = real_file_count_keys(run->world, entry->id);
    SAY(run->text,
        "[offset {}] Checksum OK\n[offset {}] \\o/ RDB looks OK! \\o/\n"
        "[info] {} keys read\n[info] {} expires\n[info] {} already expired\n",
        N(bytes), N(bytes), N(file->mark[SNAPSHOT_KEYS]), N(counts.expires), N(counts.expired));
    return true;
}

bool shell_check_rdb(const struct shell_run *run)
{
    const char *name = command_word(run->words, 1);
    if (run->words->count != 2 || name[0] == '-')
        return false;

    const struct tree_entry entry = file_read_find(run, name);
    return rdb_check_file(run, &entry, name) || error_exit(run->error, 1);
}

/* --- The AOF ---------------------------------------------------------------------------------- */

/* Reads RESP arrays of bulk strings, one byte at a time. */
struct aof_checker {
    enum { AOF_AT_PREFIX, AOF_AT_NUMBER, AOF_AT_VALUE, AOF_AT_NEWLINE, AOF_AT_ERROR } state;
    char part; /* The current line is a header (* or $), or a value (0). */
    uint64_t number, arguments, bytes, valid_bytes, line;
};

static void aof_checker_end_line(struct aof_checker *checker)
{
    checker->line++;
    checker->state = AOF_AT_PREFIX;
    if (checker->part == '*')
        checker->arguments = checker->number;
    else if (checker->part == '$')
        checker->state = AOF_AT_VALUE;
    else if (--checker->arguments == 0)
        checker->valid_bytes = checker->bytes;
    checker->part = 0;
}

static void aof_checker_read(void *user, const char *bytes, size_t count)
{
    struct aof_checker *checker = user;
    for (size_t i = 0; i < count; i++) {
        const char byte = bytes[i];
        checker->bytes++;
        if (checker->state == AOF_AT_PREFIX && byte == "*$"[checker->arguments != 0]) {
            checker->state = AOF_AT_NUMBER;
            checker->part = byte;
            checker->number = 0;
        } else if (checker->state == AOF_AT_NUMBER && ascii_is_digit(byte)) {
            checker->number = checker->number * 10 + (uint64_t)(byte - '0');
        } else if (checker->state == AOF_AT_VALUE && checker->number != 0) {
            checker->number--;
        } else if ((checker->state == AOF_AT_NUMBER || checker->state == AOF_AT_VALUE) &&
                   byte == '\r') {
            checker->state = AOF_AT_NEWLINE;
        } else if (checker->state == AOF_AT_NEWLINE && byte == '\n') {
            aof_checker_end_line(checker);
        } else {
            checker->state = AOF_AT_ERROR;
        }
    }
}

static bool aof_check_open(const struct shell_run *run, const struct tree_entry *entry,
                           const char *name)
{
    const char *error = file_read_error(run, entry);
    if (error != NULL)
        text_printf(run->text, "Cannot open file %s: %s\n", name, error);
    return error == NULL;
}

/* `role` is "BASE ", "INCR " or "". */
static bool aof_check_file(const struct shell_run *run, const char *name, const char *role)
{
    const struct tree_entry entry = file_read_find(run, name);
    struct aof_checker checker = {.line = 1};
    if (!aof_check_open(run, &entry, name))
        return false;

    if (entry.attributes.format != DATA_RDB) {
        if (!file_read_bytes(run, &entry, aof_checker_read, &checker))
            return false;
    } else if (rdb_check_file(run, &entry, name)) {
        text_add(run->text, "RDB preamble is OK, proceeding with AOF tail...\n");
        checker.bytes = checker.valid_bytes = file_at(run->world, entry.id)->length;
    } else {
        text_add(run->text, "RDB preamble of AOF file is not sane, aborting.\n");
        return false;
    }

    if (checker.bytes == 0) {
        text_printf(run->text, "%sAOF %s is empty\n", role, name);
        return true;
    }
    SAY(run->text, "AOF analyzed: filename={}, size={}, ok_up_to={}, ok_up_to_line={}, diff={}\n",
        W(name), N(checker.bytes), N(checker.valid_bytes), N(checker.line),
        N(checker.bytes - checker.valid_bytes));
    if (checker.valid_bytes != checker.bytes) {
        text_printf(run->text, "AOF %s is not valid. Use the --fix option to try fixing it.\n",
                    name);
        return false;
    }
    text_printf(run->text, "%sAOF %s is valid\n", role, name);
    return true;
}

static bool aof_check_manifest(const struct shell_run *run, const struct tree_entry *entry)
{
    const struct file *manifest = file_at(run->world, entry->id);
    const uint64_t *mark = manifest->mark;
    char directory[FILE_PATH_BYTES];
    struct shell_run inside = *run;
    file_tree_resolve(&TEXT(directory), entry->path, "..");
    inside.directory = directory;

    text_add(run->text, "Start checking Multi Part AOF\n");
    if (manifest->length < manifest_bytes(mark) || manifest->damage.count != 0) {
        text_add(run->text, "Invalid AOF manifest file format\n");
        return false;
    }
    if (mark[MANIFEST_BASE] != 0) {
        text_printf(run->text, "Start to check BASE AOF (%s format).\n",
                    mark[MANIFEST_BASE_TYPE] == BASE_AOF ? "RESP" : "RDB");
        if (!aof_check_file(&inside, AOF_BASE_NAME(mark), "BASE "))
            return false;
    }

    text_add(run->text, "Start to check INCR files.\n");
    for (uint64_t i = mark[MANIFEST_FIRST]; i != 0 && i <= mark[MANIFEST_LAST]; i++)
        if (!aof_check_file(&inside, AOF_INCR_NAME(i), "INCR "))
            return false;
    text_add(run->text, "All AOF files and manifest are valid\n");
    return true;
}

bool shell_check_aof(const struct shell_run *run)
{
    const char *name = command_word(run->words, 1);
    if (run->words->count != 2 || name[0] == '-')
        return false;

    const struct tree_entry entry = file_read_find(run, name);
    bool is_valid = aof_check_open(run, &entry, name);
    if (is_valid && entry.attributes.format == DATA_MANIFEST) {
        is_valid = aof_check_manifest(run, &entry);
    } else if (is_valid) {
        text_add(run->text, "Start checking Old-Style AOF\n");
        is_valid = aof_check_file(run, name, "");
    }
    return run->error->id == ERROR_NONE && (is_valid || error_exit(run->error, 1));
}
