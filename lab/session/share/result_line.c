/* Writes and parses the result lines that users exchange in a chat. See result_line.h. */
#include "lab/session/share/result_line.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <zlib.h>

#include "lab/session/language/language.h"

#define CHECK_DIGITS     4
#define FIXED_CELLS      6 /* kind, name, subject; version, seed, check */
#define RESULT_CELLS_MAX (LINE_CELLS + FIXED_CELLS)

static const char *const marks[2][2] = {[LINE_GUESS] = {"outage guess |", "outage 예측 |"},
                                        [LINE_INCIDENT] = {"outage night |", "outage 온콜 |"}};

/* Returns the length of the whitespace, control character or invalid byte at this position, or
 * 0. Chats copy spaces as U+00A0. */
static size_t blank_bytes(const char *at)
{
    unsigned char first = (unsigned char)at[0];
    if (first <= ' ' || first == 0x7f)
        return first != 0;
    if (first == 0xc2 && (unsigned char)at[1] >= 0x80 && (unsigned char)at[1] <= 0xa0)
        return 2;
    return first >= 0x80 && !language_character_bytes(at);
}

/* Appends as many whole characters as fit, with single spaces between the words. */
static void append_normalized(struct text *to, const char *at, const char *end)
{
    bool gap = false, begun = false;
    while (at < end) {
        size_t blank = *at == '|' ? 1 : blank_bytes(at);
        size_t bytes = blank ? blank : (unsigned char)*at < 0x80 ? 1 : language_character_bytes(at);
        if (!blank && to->used + gap + bytes >= to->bytes)
            return;
        if (!blank) {
            text_add(to, gap ? " " : "");
            text_add_bytes(to, at, bytes);
        }
        begun = begun || !blank;
        gap = blank && begun;
        at += bytes;
    }
}

static void append_line_checksum(struct text *to, const char *at, const char *end)
{
    uLong sum = 0;
    while (at < end) {
        size_t blank = blank_bytes(at);
        if (!blank && !strchr("*_~`\\", *at))
            sum = crc32(sum, (const Bytef *)at, 1);
        if (!blank && (unsigned char)*at >= 0x80) {
            size_t rest = language_character_bytes(at) - 1;
            sum = crc32(sum, (const Bytef *)at + 1, (uInt)rest);
            at += rest;
        }
        at += blank ? blank : 1;
    }
    text_add(to, "check ");
    text_add_hex(to, sum & 0xffff, CHECK_DIGITS);
}

static void cell_add(struct text *to, const char *text)
{
    size_t before = to->used + 1;
    text_add_char(to, ' ');
    append_normalized(to, text, text + strlen(text));
    text_add(to, to->used == before ? "- |" : " |");
}

void result_line_append(struct text *to, const struct result_line *line, enum language language)
{
    size_t from = to->used;
    text_add(to, marks[line->kind][language == LANGUAGE_KO]);
    cell_add(to, line->name);
    cell_add(to, line->subject);
    for (unsigned i = 0; i < LINE_CELLS && line->cells[i][0]; i++)
        cell_add(to, line->cells[i]);
    text_printf(to, " v" OUTAGE_VERSION " | seed %" PRIu64 " | ", line->seed);
    append_line_checksum(to, to->at + from, to->at + to->used);
}

/* --- Parsing ---------------------------------------------------------------------------------- */

static bool is_result_line_prefix(const char *at, enum result_line_kind *kind)
{
    for (unsigned i = 0; *at == 'o' && i < 4; i++)
        if (strncmp(at, marks[i / 2][i % 2], strlen(marks[i / 2][i % 2])) == 0) {
            *kind = (enum result_line_kind)(i / 2);
            return true;
        }
    return false;
}

static void parse_cell(struct text to, const char *const *bars, unsigned cell)
{
    text_clear(&to);
    append_normalized(&to, bars[cell - 1] + 1, bars[cell]);
}

/* Verifies the checksum that follows this `|` and returns the position after it, or NULL if it
 * is missing or does not match. */
static const char *verify_line_checksum(const char *begin, const char *bar)
{
    char sum[16];
    const char *at = bar + 1;
    append_line_checksum(&TEXT(sum), begin, at);
    for (const char *expected = sum; *expected; expected++) {
        while (blank_bytes(at))
            at += blank_bytes(at);
        if (*expected != ' ' && *at++ != *expected)
            return NULL;
    }
    return at;
}

static bool parse_cells(const char *const *bars, unsigned count, struct result_line *line)
{
    char seed[32], version[sizeof line->version + 1], *end;
    parse_cell(TEXT(line->subject), bars, 2);
    for (unsigned i = 3; i + 2 < count; i++)
        parse_cell(TEXT(line->cells[i - 3]), bars, i);
    parse_cell(TEXT(version), bars, count - 2);
    parse_cell(TEXT(seed), bars, count - 1);
    if (version[0] != 'v' || strncmp(seed, "seed ", 5) != 0)
        return false;
    memcpy(line->version, version + 1, strlen(version));
    line->seed = strtoull(seed + 5, &end, 10);
    return !*end;
}

const char *result_line_next(const char **at, struct result_line *line)
{
    const char *begin = *at, *bars[RESULT_CELLS_MAX - 1], *end = NULL;
    enum result_line_kind next;
    unsigned count = 0;
    memset(line, 0, sizeof *line);
    while (*begin && !is_result_line_prefix(begin, &line->kind))
        begin++;
    if (!*begin)
        return NULL;
    const char *c = begin + 1;
    for (; *c && !end && count < RESULT_CELLS_MAX - 1 && c < begin + 2 * RESULT_LINE_BYTES; c++) {
        if (is_result_line_prefix(c, &next))
            break;
        if (*c != '|')
            continue;
        bars[count++] = c;
        end = count >= FIXED_CELLS - 1 ? verify_line_checksum(begin, c) : NULL;
    }
    size_t line_bytes = strcspn(begin, "\r\n");
    if (count > 1 && (end || bars[1] < begin + line_bytes))
        parse_cell(TEXT(line->name), bars, 1);
    line->is_intact = end && parse_cells(bars, count, line);
    *at = end ? end : begin + line_bytes < c ? begin + line_bytes : c;
    return begin;
}

char *result_lines_unwrap(const char *bytes, size_t count)
{
    struct result_line line;
    char *copy = calloc(count + 1, 1);
    const char *at = copy;
    if (!copy)
        return NULL;
    memcpy(copy, bytes, count);
    for (const char *begin; (begin = result_line_next(&at, &line)) != NULL;)
        for (char *c = copy + (begin - copy); line.is_intact && c < at; c++)
            if (*c == '\r' || *c == '\n')
                *c = ' ';
    if (at != copy)
        return copy;
    free(copy);
    return NULL;
}

bool result_line_matches(const struct result_line *line, enum result_line_kind kind,
                         const char *subject, uint64_t seed, enum language language,
                         struct text *why)
{
    enum { BROKEN, VERSION, SUBJECT, SEED, FITS };
    static const char *const messages[FITS][2] = {
        [BROKEN] = {"{0}: the line is truncated or was edited. Copy the whole line again.",
                    "{0}: 줄이 잘렸거나 수정되었습니다. 줄 전체를 다시 복사하세요."},
        [VERSION] =
            {"{0}: the line is from version {1}, but you are running {2}. Results may differ.",
             "{0}: 버전 {1}에서 만든 줄입니다. 현재 버전({2})에서는 결과가 다를 수 있습니다."},
        [SUBJECT] = {"{0}: the line is for {1}, not for {2}.",
                     "{0}: {2}에 대한 줄이 아니라 {1}에 대한 줄입니다."},
        [SEED] = {"{0}: the line is from a different run (seed {1} instead of {2}).",
                  "{0}: 다른 실행에서 만든 줄입니다(seed {1}, 현재 seed {2})."}};
    char seeds[2][24];
    int mismatch = !line->is_intact                                            ? BROKEN
                   : strcmp(line->version, OUTAGE_VERSION) != 0                ? VERSION
                   : line->kind != kind || strcmp(line->subject, subject) != 0 ? SUBJECT
                   : line->seed != seed                                        ? SEED
                                                                               : FITS;
    if (mismatch == FITS)
        return true;
    snprintf(seeds[0], sizeof seeds[0], "%llu", (unsigned long long)line->seed);
    snprintf(seeds[1], sizeof seeds[1], "%llu", (unsigned long long)seed);
    const char *const arguments[4] = {line->name[0] ? line->name : "?",
                                      mismatch == SEED      ? seeds[0]
                                      : mismatch == VERSION ? line->version
                                                            : line->subject,
                                      mismatch == SEED      ? seeds[1]
                                      : mismatch == VERSION ? OUTAGE_VERSION
                                                            : subject};
    text_add(why, why->used ? " " : "");
    text_add_template(why, messages[mismatch][language == LANGUAGE_KO], arguments);
    return false;
}
