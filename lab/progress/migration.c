/* Rewrites a solo learner's old records. See migration.h. */
#include "lab/progress/migration.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/base/words/words.h"
#include "lab/progress/levels.h"

bool migration_exec(sqlite3 *db, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    char *sql = sqlite3_vmprintf(format, arguments);
    va_end(arguments);

    const bool is_done = sql && sqlite3_exec(db, sql, NULL, NULL, NULL) == SQLITE_OK;
    sqlite3_free(sql);
    return is_done;
}

bool migration_for_each(sqlite3 *db, const char *query, bool (*rewrite)(sqlite3 *, sqlite3_stmt *))
{
    sqlite3_stmt *row;
    int code = sqlite3_prepare_v2(db, query, -1, &row, NULL);
    if (code != SQLITE_OK)
        return false;

    do
        code = sqlite3_step(row);
    while (code == SQLITE_ROW && rewrite(db, row));
    sqlite3_finalize(row);
    return code == SQLITE_DONE;
}

const char *migration_get_text(sqlite3_stmt *row, int column)
{
    const char *text = (const char *)sqlite3_column_text(row, column);
    return text ? text : "";
}

/* --- Fix rows --------------------------------------------------------------------------------- */

/* Up to 0.10.0, an option was stored as a hash of its commands, and these have changed since. */
static bool migration_name_options(sqlite3 *db)
{
    static const struct {
        const char *lesson, *hash, *name;
    } options[] = {
        {"01-plug", "5c55da93", "snapshot"},
        {"04-copy", "d7f21ca9", "restart-aof"},
        {"05-referees", "cb1ccb31", "shorter-timeout"},
        {"08-keep-alive", "f28e21d6", "idle-timeout"},
        {"09-connections", "27caec99", "faster-query"},
        {"09-connections", "f60040ca", "webflux"},
        {"09-connections", "369d6cdf", "webflux-blocking"},
        {"12-spof", "d8f52a14", "change-host"},
        {"12-spof", "b08c71de", "change-host"},
        {"26-consistent-hashing", "cd9eb7e0", "more-virtual-nodes"},
        {"26-consistent-hashing", "319bbd30", "redis-sessions"},
        {"28-missed-messages", "7bf316ca", "id-and-gap-detection"},
    };
    for (size_t i = 0; i < sizeof options / sizeof *options; i++) {
        const char *lesson = options[i].lesson, *hash = options[i].hash, *name = options[i].name;
        if (!migration_exec(db,
                            "UPDATE attempt SET lines=replace(lines, '@%q', '=%q') WHERE lesson=%Q;"
                            "UPDATE result SET words=replace(words, '@%q', '=%q')"
                            " WHERE topic='fix' AND subject=%Q",
                            hash, name, lesson, hash, name, lesson))
            return false;
    }
    return true;
}

/* --- Levels ----------------------------------------------------------------------------------- */

static bool migration_store_level(sqlite3 *db, sqlite3_stmt *design, const char *fact, int level,
                                  const char *changes)
{
    char name[16] = "level";
    if (strcmp(fact, "current") != 0)
        text_add_i64(&TEXT_CLEARED(name), level);
    return migration_exec(db, "INSERT OR IGNORE INTO result VALUES('level-%q',%Q,0,%Q,%d,%Q,%lld)",
                          fact, migration_get_text(design, 0), name, level, changes,
                          sqlite3_column_int64(design, 1));
}

/* Up to 0.14.0, every step stored a design: "level N", and then "N CHANGE,CHANGE" for each level.
 * Only a pass of the last level was marked. Any other pass copied its design to the next level. */
static bool migration_split_design(sqlite3 *db, sqlite3_stmt *design)
{
    char *script = xstrdup(migration_get_text(design, 3)), *rest = script;
    const long current = strtol(strsep(&rest, "\n") + strlen("level "), NULL, 10);
    const char *changes[SAVED_LEVELS_MAX + 2] = {0};
    bool is_done = true;
    for (char *line; is_done && (line = strsep(&rest, "\n"));) {
        const long level = strtol(line, &line, 10);
        if (level < 1 || level > SAVED_LEVELS_MAX)
            continue;
        changes[level] = line + strspn(line, " ");
        is_done = migration_store_level(db, design, "design", (int)level, changes[level]);
    }

    if (is_done && current >= 1 && current <= SAVED_LEVELS_MAX) {
        const char *own = changes[current], *next = changes[current + 1];
        is_done = migration_store_level(db, design, "current", (int)current, "");
        if (is_done && own && (sqlite3_column_int(design, 2) || (next && strcmp(own, next) == 0)))
            is_done = migration_store_level(db, design, "passed", (int)current, own);
    }
    free(script);
    return is_done;
}

/* The newest design comes first, because the first value of each fact is kept. */
static bool migration_split_levels(sqlite3 *db)
{
    return migration_for_each(db,
                              "SELECT brief, kept, passed, script FROM design"
                              " WHERE script GLOB 'level *' ORDER BY kept DESC, passed DESC",
                              migration_split_design) &&
           migration_exec(db, "DELETE FROM design WHERE script GLOB 'level *' AND NOT passed");
}

/* --- Drill journals --------------------------------------------------------------------------- */

/* What the next `exit` of a journal leaves. Up to 0.14.0, it left all logins at once. */
struct migration_shell {
    int old_logins, new_logins;
    bool is_in_client;
};

static int migration_count_operands(char *arguments)
{
    int count = 0;
    for (const char *word; (word = strsep(&arguments, " "));) {
        if (word_listed(word, "-h -p -P -u -a -n -i -l -o"))
            count--; /* The next word is the option's value. */
        else if (word[0] && word[0] != '-')
            count++;
    }
    return count;
}

/* Returns how often the line must run today. A failed `ssh` also counts as a login, which is
 * harmless, because the first host refuses a surplus `exit`. */
static int migration_count_repeats(struct migration_shell *shell, char *line, bool is_old)
{
    line += strspn(line, " ");
    const char *program = strsep(&line, " ");
    if (shell->is_in_client) {
        shell->is_in_client = !text_same_key(program, "exit") && !text_same_key(program, "quit");
    } else if (word_listed(program, "redis-cli mysql")) {
        shell->is_in_client = migration_count_operands(line) == 0;
    } else if (strcmp(program, "ssh") == 0 && migration_count_operands(line) == 1) {
        shell->old_logins += is_old;
        shell->new_logins += !is_old;
    } else if (word_listed(program, "exit logout") && shell->new_logins) {
        shell->new_logins--;
    } else if (word_listed(program, "exit logout") && shell->old_logins) {
        const int count = shell->old_logins;
        shell->old_logins = 0;
        return count;
    }
    return 1;
}

/* A record is "KIND TICK LENGTH\nTEXT\n". The kind of a typed line was `l`, and is now `t`. */
static bool migration_rewrite_journal(sqlite3 *db, sqlite3_stmt *row)
{
    struct migration_shell shell = {0};
    sqlite3_str *journal = sqlite3_str_new(db);
    const char *record = migration_get_text(row, 1);
    while (record[0] && record[1] == ' ') {
        char *end;
        strtoull(record + 1, &end, 10);
        const unsigned long length = strtoul(end, &end, 10);
        if (*end != '\n' || strnlen(end + 1, length) < length || end[1 + length] != '\n')
            break;

        const char *next = end + length + 2;
        const char kind = (char)(record[0] == 'l' ? 't' : record[0]);
        char line[SAVED_WORDS_BYTES] = "";
        text_add_bytes(&TEXT(line), end + 1, length);
        int count = kind == 't' ? migration_count_repeats(&shell, line, record[0] == 'l') : 1;
        for (; count > 0; count--)
            sqlite3_str_appendf(journal, "%c%.*s", kind, (int)(next - record - 1), record + 1);
        record = next;
    }
    sqlite3_str_appendall(journal, record);

    const bool is_done =
        sqlite3_str_errcode(journal) == SQLITE_OK &&
        migration_exec(db, "UPDATE result SET words=%Q WHERE topic='drill-work' AND subject=%Q",
                       sqlite3_str_value(journal), migration_get_text(row, 0));
    sqlite3_free(sqlite3_str_finish(journal));
    return is_done;
}

/* --- Records that older versions did not write ------------------------------------------------ */

/* The latest unfinished work becomes the last step on the path. Home lists neither a meeting's
 * topic, which has a dot in its name, nor the lesson of an unfinished meeting. */
static const char migration_last_step[] =
    "INSERT OR IGNORE INTO result SELECT 'position', 'path', 0, 'last', 0, step, changed FROM ("
    "  SELECT 'lesson ' || lesson AS step, changed FROM attempt AS a"
    "  WHERE (lesson NOT GLOB '*.*' OR lesson GLOB '*@*')"
    "    AND meeting NOT IN (SELECT started FROM meeting WHERE ended=0)"
    "    AND NOT EXISTS (SELECT 1 FROM done AS d"
    "      WHERE d.lesson=a.lesson AND (d.started=a.started OR d.done>a.changed))"
    "  UNION ALL SELECT 'drill ' || subject, changed FROM result"
    "  WHERE topic='drill-work' AND words<>''"
    "    AND subject NOT IN (SELECT subject FROM result WHERE topic='drill')"
    "  UNION ALL SELECT 'brief ' || subject, changed FROM result"
    "  WHERE topic='level-current' AND subject NOT IN (SELECT brief FROM design WHERE passed))"
    " ORDER BY changed DESC, step LIMIT 1";

/* An incident's outcome was stored only as the first sentence of its retrospective. */
static const char migration_outcomes[] =
    "INSERT OR IGNORE INTO result SELECT 'call', incident, started, 'outcome', CASE"
    "  WHEN verdict GLOB 'Resolved within *' THEN substr(verdict, 17) & 32767"
    "  WHEN verdict GLOB '해결 완료, 소요 시간 *' THEN substr(verdict, 14) & 32767"
    "  WHEN verdict GLOB 'Escalated.*' OR verdict GLOB '에스컬레이션했습니다.*' THEN -1"
    "  ELSE 0 END, '', changed"
    " FROM (SELECT *, ltrim(substr(page, instr(page, char(10))), char(10)) AS verdict FROM call)";

bool migration_rewrite_records(sqlite3 *db)
{
    return migration_name_options(db) && migration_split_levels(db) &&
           migration_for_each(db,
                              "SELECT subject, words FROM result"
                              " WHERE topic='drill-work' AND words GLOB '*l [0-9]*'",
                              migration_rewrite_journal) &&
           migration_exec(db, migration_last_step) && migration_exec(db, migration_outcomes) &&
           migration_rewrite_meetings(db);
}
