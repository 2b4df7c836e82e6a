/*
 * Keeps two windows from overwriting each other's work, by optimistic concurrency control: a
 * process may replace only a version that it has read or written. The first writer therefore wins,
 * and the other window warns while its own version is still on the screen.
 *
 * Versions are compared by their texts, because a window that merely opens some work stores it
 * again. For positions and settings, the last writer wins.
 */
#include <string.h>

#include "lab/base/files/grow.h"
#include "lab/progress/rows.h"
#include "sim/engine/hash.h"

/* This many leading columns identify one piece of work. Other records hold no typed work, or are
 * only ever added. */
static const unsigned work_key_counts[RECORD_COUNT] = {[RECORD_ATTEMPT] = 2,  [RECORD_GUESS] = 5,
                                                       [RECORD_SENTENCE] = 4, [RECORD_AGENDA] = 1,
                                                       [RECORD_DESIGN] = 1,   [RECORD_RESULT] = 4};

static const char *const work_topics[] = {"drill-work", "level-design", "meeting-plan",
                                          "meeting-discussion", "meeting-talk"};

enum { DESIGN_PASSED_COLUMN = 2 };

static bool is_work(enum record_id id, const struct column_value *cells)
{
    if (id != RECORD_RESULT)
        return work_key_counts[id] > 0;

    for (size_t i = 0; i < sizeof work_topics / sizeof *work_topics; i++)
        if (strcmp(cells[0].text, work_topics[i]) == 0)
            return true;
    return false;
}

/* Hashes the work's key and its texts. Returns 0 if it has no text that could be lost. */
static uint64_t hash_version(enum record_id id, const struct column_value *cells)
{
    const struct record_kind *kind = &record_kinds[id];
    uint64_t hash = hash_string(kind->name);
    bool has_text = false;
    for (unsigned i = 0; i < kind->count; i++) {
        const bool is_key = i < work_key_counts[id];
        if (kind->columns[i].type == COLUMN_TEXT) {
            hash = hash_add_string(hash, cells[i].text);
            has_text |= !is_key && cells[i].text[0];
        } else if (is_key) {
            hash = hash_add_bytes(hash, &cells[i].number, sizeof cells[i].number);
        }
    }
    return has_text ? hash : 0;
}

static sqlite3_stmt *select_versions(struct progress *progress, enum record_id id,
                                     const struct column_value *keys, unsigned count)
{
    const struct record_kind *kind = &record_kinds[id];
    char statement[512];
    struct text sql = TEXT_CLEARED(statement);
    for (unsigned i = 0; i < kind->count; i++)
        text_printf(&sql, "%s %s", i ? "," : "SELECT", kind->columns[i].name);
    text_printf(&sql, " FROM %s", kind->name);
    for (unsigned i = 0; i < count; i++)
        text_printf(&sql, " %s %s=?", i ? "AND" : "WHERE", kind->columns[i].name);

    sqlite3_stmt *rows = store_prepare(progress, statement);
    for (unsigned i = 0; rows && i < count; i++) {
        if (kind->columns[i].type == COLUMN_TEXT)
            sqlite3_bind_text(rows, (int)i + 1, keys[i].text, -1, SQLITE_STATIC);
        else
            sqlite3_bind_int64(rows, (int)i + 1, keys[i].number);
    }
    return rows;
}

static uint64_t hash_row(enum record_id id, sqlite3_stmt *row)
{
    struct column_value cells[COLUMNS_MAX];
    for (int i = 0; i < COLUMNS_MAX; i++) {
        cells[i] = (struct column_value){.number = sqlite3_column_int64(row, i), .text = ""};
        if (sqlite3_column_type(row, i) == SQLITE_TEXT)
            cells[i].text = (const char *)sqlite3_column_text(row, i);
    }
    return is_work(id, cells) ? hash_version(id, cells) : 0;
}

static bool is_unseen(const struct progress *progress, uint64_t version)
{
    for (uint32_t i = progress->seen_count; version && i-- > 0;)
        if (progress->seen[i] == version)
            return false;
    return version != 0;
}

static int64_t read_data_version(struct progress *progress)
{
    int64_t version = 0;
    for (sqlite3_stmt *rows = store_prepare(progress, "PRAGMA data_version"); rows_next(rows);)
        version = sqlite3_column_int64(rows, 0);
    return version;
}

static bool has_other_writer(struct progress *progress)
{
    return progress_takes(progress) && read_data_version(progress) != progress->opened_version;
}

void conflicts_begin(struct progress *progress)
{
    progress->opened_version = read_data_version(progress);
    for (enum record_id id = 0; progress->writable && id < RECORD_COUNT; id++) {
        if (!work_key_counts[id])
            continue;
        for (sqlite3_stmt *rows = select_versions(progress, id, NULL, 0); rows_next(rows);) {
            const uint64_t version = hash_row(id, rows);
            if (version)
                *ARRAY_PUSH(progress->seen, progress->seen_count) = version;
        }
    }
}

void conflicts_mark_read(struct progress *progress, enum record_id id,
                         const struct column_value *keys, unsigned count)
{
    if (!is_work(id, keys) || !has_other_writer(progress))
        return;

    for (sqlite3_stmt *rows = select_versions(progress, id, keys, count); rows_next(rows);) {
        const uint64_t version = hash_row(id, rows);
        if (is_unseen(progress, version))
            *ARRAY_PUSH(progress->seen, progress->seen_count) = version;
    }
}

bool conflicts_allow_write(struct progress *progress, enum record_id id,
                           const struct column_value *cells)
{
    if (!is_work(id, cells))
        return true;

    /* A pass is always stored, because a design replaces no other record. */
    const bool is_pass = id == RECORD_DESIGN && cells[DESIGN_PASSED_COLUMN].number;
    const uint64_t version = hash_version(id, cells);
    bool has_conflict = false;
    if (!is_pass && has_other_writer(progress)) {
        sqlite3_stmt *rows = select_versions(progress, id, cells, work_key_counts[id]);
        while (rows_next(rows)) {
            const uint64_t stored = hash_row(id, rows);
            has_conflict |= stored != version && is_unseen(progress, stored);
        }
    }

    if (has_conflict) {
        progress_repeat_words(progress);
        store_trouble(progress, TROUBLE_CONFLICT, NULL, NULL);
    } else if (is_unseen(progress, version)) {
        *ARRAY_PUSH(progress->seen, progress->seen_count) = version;
    }
    return !has_conflict;
}
