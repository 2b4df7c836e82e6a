/* Implements diff, md5sum, sha1sum and sha256sum. */
#include "sim/engine/checksum.h"
#include "sim/engine/minmax.h"
#include "sim/shell_tools/config_files.h"
#include "sim/shell_tools/file_read.h"

#define DIFF_LINES_MAX 512u /* Longer files are only reported as different. */
#define DIFF_CONTEXT   3u

/* --- Checksums -------------------------------------------------------------------------------- */

static bool sum_compute(const struct shell_run *run, const struct tree_entry *entry,
                        enum checksum_algorithm algorithm, char *hex)
{
    struct checksum checksum = checksum_begin(algorithm);
    if (!file_read_bytes(run, entry, checksum_update, &checksum))
        return false;
    checksum_finish(&checksum, hex);
    return true;
}

static bool sum_run(const struct shell_run *run, enum checksum_algorithm algorithm)
{
    struct shell_options options;
    if (!shell_parse_options(run->words, "", "", &options))
        return false;

    for (unsigned i = 0; i < options.operand_count; i++) {
        char hex[CHECKSUM_HEX_BYTES];
        const struct tree_entry entry = file_read_find(run, options.operands[i]);
        if (!file_read_check(run, &entry, options.operands[i]))
            error_exit(run->error, 1);
        else if (sum_compute(run, &entry, algorithm, hex))
            text_printf(run->text, "%s  %s\n", hex, options.operands[i]);
        else
            return false;
    }
    return options.operand_count != 0;
}

bool shell_md5sum(const struct shell_run *run)
{
    return sum_run(run, CHECKSUM_MD5);
}

bool shell_sha1sum(const struct shell_run *run)
{
    return sum_run(run, CHECKSUM_SHA1);
}

bool shell_sha256sum(const struct shell_run *run)
{
    return sum_run(run, CHECKSUM_SHA256);
}

/* --- diff ------------------------------------------------------------------------------------- */

struct diff_file {
    char contents[CONFIG_TEXT_BYTES];
    uint16_t starts[DIFF_LINES_MAX + 1];
    bool is_changed[DIFF_LINES_MAX + 1];
    unsigned count;
};

/* A range of lines in both files, counted from 0 and without its end. */
struct diff_hunk {
    unsigned start[2], end[2];
};

/* Returns false if the file has too many lines. */
static bool diff_split(struct diff_file *file)
{
    const char *at = file->contents;
    while (*at != '\0' && file->count < DIFF_LINES_MAX) {
        at += strcspn(at, "\n");
        at += *at != '\0';
        file->starts[++file->count] = (uint16_t)(at - file->contents);
    }
    return *at == '\0';
}

static bool diff_lines_equal(const struct diff_file files[2], unsigned i, unsigned k)
{
    const int bytes = files[0].starts[i + 1] - files[0].starts[i];
    return bytes == files[1].starts[k + 1] - files[1].starts[k] &&
           memcmp(files[0].contents + files[0].starts[i], files[1].contents + files[1].starts[k],
                  (size_t)bytes) == 0;
}

/* Marks the lines outside a longest common subsequence. The table keeps one bit for each pair of
 * lines, which says whether deleting the old line is the better choice. */
static void diff_mark_changes(struct diff_file files[2])
{
    uint8_t deletes[DIFF_LINES_MAX][DIFF_LINES_MAX / 8] = {{0}};
    unsigned lengths[2][DIFF_LINES_MAX + 1] = {{0}};
    for (unsigned i = files[0].count; i-- > 0;) {
        unsigned *row = lengths[i % 2];
        const unsigned *below = lengths[(i + 1) % 2];
        for (unsigned k = files[1].count; k-- > 0;) {
            if (diff_lines_equal(files, i, k)) {
                row[k] = below[k + 1] + 1;
            } else if (below[k] >= row[k + 1]) {
                row[k] = below[k];
                deletes[i][k / 8] |= (uint8_t)(1u << k % 8);
            } else {
                row[k] = row[k + 1];
            }
        }
    }

    for (unsigned i = 0, k = 0; i < files[0].count || k < files[1].count;) {
        const bool has_both = i < files[0].count && k < files[1].count;
        if (has_both && diff_lines_equal(files, i, k)) {
            i++;
            k++;
        } else if (k == files[1].count || (has_both && (deletes[i][k / 8] >> k % 8 & 1) != 0)) {
            files[0].is_changed[i++] = true;
        } else {
            files[1].is_changed[k++] = true;
        }
    }
}

/* Advances to the next run of changed lines. Returns false at the end of the files. */
static bool diff_next_hunk(const struct diff_file files[2], struct diff_hunk *hunk)
{
    for (; !files[0].is_changed[hunk->end[0]] && !files[1].is_changed[hunk->end[1]]; hunk->end[1]++)
        if (hunk->end[0]++ == files[0].count)
            return false;

    for (unsigned side = 0; side < 2; side++) {
        hunk->start[side] = hunk->end[side];
        while (files[side].is_changed[hunk->end[side]])
            hunk->end[side]++;
    }
    return true;
}

static void diff_append_line(struct text *text, const char *prefix, const struct diff_file *file,
                             unsigned index)
{
    text_printf(text, "%s%.*s", prefix, file->starts[index + 1] - file->starts[index],
                file->contents + file->starts[index]);
    if (file->contents[file->starts[index + 1] - 1] != '\n')
        text_add(text, "\n\\ No newline at end of file\n");
}

static void diff_append_range(struct text *text, const struct diff_hunk *hunk, unsigned side,
                              bool is_unified)
{
    const unsigned count = hunk->end[side] - hunk->start[side];
    text_add_u64(text, hunk->start[side] + (count != 0));
    if (is_unified && count != 1)
        text_printf(text, ",%u", count);
    else if (count > 1)
        text_printf(text, ",%u", hunk->end[side]);
}

static void diff_append_normal(struct text *text, const struct diff_file files[2])
{
    for (struct diff_hunk hunk = {0}; diff_next_hunk(files, &hunk);) {
        const bool deletes = hunk.end[0] > hunk.start[0], adds = hunk.end[1] > hunk.start[1];
        diff_append_range(text, &hunk, 0, false);
        text_add_char(text, " adc"[2 * deletes + adds]);
        diff_append_range(text, &hunk, 1, false);
        text_add_char(text, '\n');

        for (unsigned i = hunk.start[0]; i < hunk.end[0]; i++)
            diff_append_line(text, "< ", &files[0], i);
        if (deletes && adds)
            text_add(text, "---\n");
        for (unsigned i = hunk.start[1]; i < hunk.end[1]; i++)
            diff_append_line(text, "> ", &files[1], i);
    }
}

static void diff_append_unified(struct text *text, const struct diff_file files[2])
{
    for (struct diff_hunk hunk = {0}; diff_next_hunk(files, &hunk);) {
        for (struct diff_hunk next = hunk;
             diff_next_hunk(files, &next) && next.start[0] - hunk.end[0] <= 2 * DIFF_CONTEXT;)
            memcpy(hunk.end, next.end, sizeof hunk.end);
        for (unsigned side = 0; side < 2; side++) {
            hunk.start[side] -= (unsigned)min_u64(hunk.start[side], DIFF_CONTEXT);
            hunk.end[side] = (unsigned)min_u64(hunk.end[side] + DIFF_CONTEXT, files[side].count);
            text_add(text, side == 0 ? "@@ -" : " +");
            diff_append_range(text, &hunk, side, true);
        }
        text_add(text, " @@\n");

        for (unsigned i = hunk.start[0], k = hunk.start[1]; i < hunk.end[0] || k < hunk.end[1];) {
            if (files[0].is_changed[i]) {
                diff_append_line(text, "-", &files[0], i++);
            } else if (files[1].is_changed[k]) {
                diff_append_line(text, "+", &files[1], k++);
            } else {
                diff_append_line(text, " ", &files[0], i++);
                k++;
            }
        }
    }
}

bool shell_diff(const struct shell_run *run)
{
    struct shell_options options;
    if (!shell_parse_options(run->words, "uqs", "unified=u brief=q", &options) ||
        options.operand_count != 2)
        return false;

    const char *const *names = options.operands;
    struct diff_file files[2] = {0};
    char sums[2][CHECKSUM_HEX_BYTES];
    bool is_too_long = false;
    bool is_text = true;
    for (unsigned side = 0; side < 2; side++) {
        const struct tree_entry entry = file_read_find(run, names[side]);
        if (!file_read_check(run, &entry, names[side]))
            return error_exit(run->error, 2);
        if (!sum_compute(run, &entry, CHECKSUM_SHA1, sums[side]))
            return false;
        is_text = is_text && entry.attributes.format == DATA_TEXT;
        struct text contents = TEXT(files[side].contents);
        config_files_open(run->world, run->machine, entry.path, &contents);
        is_too_long = is_too_long || contents.cut;
    }

    if (str_equals(sums[0], sums[1])) {
        if (options.values['s'])
            text_printf(run->text, "Files %s and %s are identical\n", names[0], names[1]);
        return true;
    }
    if (options.values['q'] || is_too_long || !diff_split(&files[0]) || !diff_split(&files[1])) {
        text_printf(run->text, "Files %s and %s differ\n", names[0], names[1]);
    } else if (!is_text) {
        text_printf(run->text, "Binary files %s and %s differ\n", names[0], names[1]);
    } else if (options.values['u']) {
        diff_mark_changes(files);
        text_printf(run->text, "--- %s\n+++ %s\n", names[0], names[1]);
        diff_append_unified(run->text, files);
    } else {
        diff_mark_changes(files);
        diff_append_normal(run->text, files);
    }
    return error_exit(run->error, 1);
}
