/* Rewrites the records of old meetings. See migration.h. */
#include <string.h>

#include "lab/progress/migration.h"
#include "sim/engine/language.h"

#define RETIRED_CHOICES 6 /* A stored wording has a line for each. */

static const struct retired_question {
    const char *lesson, *name, *unit;
    const char *text[LANGUAGES][1 + RETIRED_CHOICES]; /* The question, and then its choices. */
} retired_questions[] = {
#include "lab/progress/retired.def"
};

/* The question "handshakes" makes no sense without its scenario. */
static const char *const retired_handshakes_scenario[LANGUAGES] = {
    "A pooled client sends nginx four HTTP/1.1 requests, each right after the previous response. "
    "It sends no `Connection` header, not even `keep-alive`.",
    "커넥션 풀을 쓰는 클라이언트가 nginx에 HTTP/1.1 요청 4건을 보냅니다. 응답을 받으면 곧바로 "
    "다음 요청을 보냅니다. 요청에는 `Connection: keep-alive`를 비롯해 어떤 `Connection` 헤더도 "
    "없습니다."};

/* Up to 0.12.0, a meeting stored no choices, and a question's text only with its result. It stored
 * a scenario only in the recap, which the next result of the same attempt overwrote. */
static const char migration_unworded_questions[] =
    "SELECT lesson, started, question, min(q.changed), max(asked),"
    "  max(asked)<>'' AND (SELECT count(*) FROM counted AS c"
    "    WHERE c.lesson=q.lesson AND c.started=q.started)=1"
    "  AND EXISTS (SELECT 1 FROM result AS r"
    "    WHERE topic='meeting-recap' AND subject=q.lesson AND r.started=q.started)"
    " FROM (SELECT lesson, started, question, changed, '' AS asked FROM guess"
    "  UNION ALL SELECT lesson, started, question, changed, asked FROM counted) AS q"
    " JOIN attempt USING (lesson, started) WHERE meeting GROUP BY lesson, started, question";

enum { ROW_LESSON, ROW_STARTED, ROW_QUESTION, ROW_CHANGED, ROW_ASKED, ROW_HAS_OWN_RECAP };

static bool migration_store_wording(sqlite3 *db, sqlite3_stmt *row, const char *part,
                                    const char *text)
{
    return migration_exec(
        db, "INSERT OR IGNORE INTO result VALUES('meeting-wording',%Q,%lld,'%q/%q',0,%Q,%lld)",
        migration_get_text(row, ROW_LESSON), sqlite3_column_int64(row, ROW_STARTED),
        migration_get_text(row, ROW_QUESTION), part, text, sqlite3_column_int64(row, ROW_CHANGED));
}

static bool migration_store_translation(sqlite3 *db, sqlite3_stmt *row,
                                        const struct retired_question *retired,
                                        enum language language)
{
    /* An earlier wording may have had other numbers, so it is never translated. */
    const char *question = migration_get_text(row, ROW_ASKED);
    if (!question[0] || strchr(question, '\n') ||
        strcmp(question, retired->text[LANGUAGE_EN][0]) == 0 ||
        strcmp(question, retired->text[LANGUAGE_KO][0]) == 0)
        question = retired->text[language][0];

    sqlite3_str *wording = sqlite3_str_new(db);
    sqlite3_str_appendf(wording, "%s\n", question);
    for (int i = 1; i <= RETIRED_CHOICES; i++)
        sqlite3_str_appendf(wording, "%s\n", retired->text[language][i]); /* NULL prints as "". */
    if (strcmp(retired->name, "handshakes") == 0 && !sqlite3_column_int(row, ROW_HAS_OWN_RECAP))
        sqlite3_str_appendall(wording, retired_handshakes_scenario[language]);

    const bool is_done =
        sqlite3_str_errcode(wording) == SQLITE_OK &&
        migration_store_wording(db, row, tr(language, "en", "ko"), sqlite3_str_value(wording));
    sqlite3_free(sqlite3_str_finish(wording));
    return is_done;
}

static bool migration_word_question(sqlite3 *db, sqlite3_stmt *row)
{
    for (size_t i = 0; i < sizeof retired_questions / sizeof *retired_questions; i++) {
        const struct retired_question *retired = &retired_questions[i];
        if (strcmp(retired->lesson, migration_get_text(row, ROW_LESSON)) == 0 &&
            strcmp(retired->name, migration_get_text(row, ROW_QUESTION)) == 0)
            return migration_store_translation(db, row, retired, LANGUAGE_EN) &&
                   migration_store_translation(db, row, retired, LANGUAGE_KO) &&
                   (!retired->unit[0] || migration_store_wording(db, row, "unit", retired->unit));
    }
    return true;
}

static const char migration_meeting_records[] =
    /* Up to 0.7.0, a meeting named no act. Of the acts that it played, only these still exist
     * without being their lesson's default. */
    "INSERT OR IGNORE INTO result SELECT 'meeting-act', column1, meeting, 'act', 0, column2, "
    "changed"
    " FROM agenda, (VALUES ('01-plug', 'plug'), ('08-keep-alive', 'race'),"
    "  ('24-n-plus-one', 'lazy'))"
    " WHERE instr(char(10) || lessons, char(10) || column1 || char(10));"

    /* Takeaways for each lesson become notes, after a note with the question that they answer. */
    "INSERT OR IGNORE INTO note SELECT meeting, lesson, 0, r.words, a.started, r.changed"
    " FROM attempt AS a JOIN agenda USING (meeting) JOIN sentence AS s USING (lesson, started)"
    " JOIN result AS r ON topic='meeting-recap' AND subject=lesson AND r.started=a.started"
    " WHERE r.name='prompt/' || language AND r.words<>'' AND s.words<>''"
    "  AND question<>'whole-meeting';"
    "INSERT OR IGNORE INTO note SELECT meeting, lesson, 0,"
    "  coalesce(nullif(name, ''), char(65 + person)) || ': ' || words,"
    "  started + 1 + (person & 255), s.changed"
    " FROM attempt JOIN sentence AS s USING (lesson, started)"
    " WHERE meeting AND words<>'' AND question<>'whole-meeting';"
    "DELETE FROM sentence WHERE question<>'whole-meeting'"
    " AND (lesson, started) IN (SELECT lesson, started FROM attempt WHERE meeting);"

    /* Up to 0.13.0, a discussion named a related question, and a conclusion had a runner-up. */
    "INSERT OR IGNORE INTO note SELECT meeting, '', 0,"
    "  iif(language='ko', '관련 질문: ', 'Related question: ') || words, r.changed, r.changed"
    " FROM agenda JOIN result AS r ON topic='meeting-discussion' AND started=meeting"
    " WHERE name='related/' || language AND words<>'';"
    "INSERT INTO result SELECT topic, subject, started, 'fix' || substr(name, 10), 0,"
    "  iif(name GLOB '*/ko*', '보충: ', 'Also: ') || words, changed"
    " FROM result WHERE topic='meeting-conclusion' AND name GLOB 'runner-up/*' AND words<>''"
    " ON CONFLICT (topic, subject, started, name)"
    " DO UPDATE SET words=ltrim(words || ' ' || excluded.words);"

    "DELETE FROM result WHERE (topic='meeting-recap' AND name GLOB 'prompt/*')"
    " OR (topic='meeting-discussion' AND name GLOB 'related/*')"
    " OR (topic='meeting-conclusion' AND name GLOB 'runner-up/*')";

bool migration_rewrite_meetings(sqlite3 *db)
{
    return migration_for_each(db, migration_unworded_questions, migration_word_question) &&
           migration_exec(db, migration_meeting_records);
}
