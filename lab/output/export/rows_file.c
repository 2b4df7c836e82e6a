/* The rows of --csv as they come. */
#include "lab/output/export/rows_file.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "lab/output/export/document.h"
#include "lab/output/export/key_metrics.h"
#include "lab/base/files/grow.h"

void rows_file_open(struct rows_file *rows, FILE *to, const char *script, bool goes_back)
{
    *rows = (struct rows_file){
        .to = to, .held = goes_back ? tmpfile() : NULL, .watches = strstr(script, "watch") != NULL};
    rows->failed = goes_back && !rows->held;
    document_csv_head(to);
}

static void place_note(struct rows_file *rows, uint64_t time_ns)
{
    rows->places = array_grow(rows->places, rows->count, &rows->limit, sizeof *rows->places);
    rows->places[rows->count++] = (struct rows_place){time_ns, ftell(rows->held)};
}

static void told_add(void *user, const char *name)
{
    struct rows_file *rows = user;
    for (uint32_t i = 0; i < rows->told_count; i++)
        if (strcmp(rows->told[i], name) == 0)
            return;
    rows->told = array_grow(rows->told, rows->told_count, &rows->told_limit, sizeof *rows->told);
    struct text text = TEXT(rows->told[rows->told_count]);
    text_add(&text, name);
    rows->told_count += !text.cut;
}

void rows_file_sample(struct rows_file *rows, struct session *session)
{
    if (rows->held)
        place_note(rows, session_now(session));
    if (!rows->watches && !rows->told_count)
        key_metrics_offer(session, told_add, rows);
    FILE *to = rows->held ? rows->held : rows->to;
    for (uint32_t i = 0; i < rows->told_count; i++)
        document_csv_rows(to, session, rows->told[i]);
    for (uint32_t i = 0; i < session_watched(session); i++)
        document_csv_rows(to, session, session_watched_name(session, i));
}

void rows_file_rewound(struct rows_file *rows, uint64_t time_ns)
{
    uint32_t kept = rows->count;
    while (kept > 0 && rows->places[kept - 1].time_ns > time_ns)
        kept--;
    if (kept == rows->count)
        return;
    fseek(rows->held, rows->places[kept].at, SEEK_SET);
    rows->count = kept;
}

bool rows_file_close(struct rows_file *rows)
{
    bool good = !rows->failed;
    int c;
    if (rows->held) {
        long end = ftell(rows->held);
        rewind(rows->held);
        for (long at = 0; at < end && (c = getc(rows->held)) != EOF; at++)
            putc(c, rows->to);
        fclose(rows->held);
    }
    free(rows->places);
    free(rows->told);
    *rows = (struct rows_file){0};
    errno = good ? 0 : EIO;
    return good;
}
