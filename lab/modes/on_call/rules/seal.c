/* Encodes an incident's three files as a sealed file, and decodes them. */
#include "lab/modes/on_call/rules/seal.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/base/words/base64.h"
#include "lab/cli/batch.h"
#include "sim/engine/hash.h"

#define COLUMNS           76
#define SEAL_HEADER_LINES 5
/* A typical world and its texts have a few tens of thousands of bytes. */
#define MAX_SEAL_BYTES (4u << 20)

static const char magic[] = SEALED;

/* --- Sealing ---------------------------------------------------------------------------------- */

static void seal_write_base64(FILE *file, const char *at, size_t bytes)
{
    char *encoded = base64_encode(xmalloc(BASE64_ENCODED_BYTES(bytes)), at, bytes, BASE64_STANDARD);
    for (size_t i = 0, length = strlen(encoded); i < length; i += COLUMNS)
        fprintf(file, "%.*s\n", COLUMNS, encoded + i);
    free(encoded);
}

void seal_write(FILE *file, const struct incident *incident, const struct incident_files *files)
{
    const uint64_t minute_ns = 60 * SECOND_NS;
    uint64_t minutes =
        (incident->investigation_ns + incident->length_ns + minute_ns - 1) / minute_ns;
    char *packed = NULL;
    size_t bytes = 0;
    FILE *memory = or_abort(open_memstream(&packed, &bytes));
    for (unsigned i = 0; i < INCIDENT_FILES; i++) {
        const char *contents = *incident_file_at((struct incident_files *)files, i);
        fprintf(memory, "%s %zu\n%s", incident_file_names[i], strlen(contents), contents);
    }
    if (fclose(memory) != 0)
        abort();
    fprintf(
        file, "%s1\n%s / %s\n%u min\nseed %llu\n%s / %s\n\n", magic,
        incident->text[LANGUAGE_EN].title, incident->text[LANGUAGE_KO].title, (unsigned)minutes,
        (unsigned long long)incident->seed,
        "This file is encoded to prevent spoilers, not encrypted. To extract it: outage open FILE",
        "스포일러 방지용 인코딩이며 암호화가 아닙니다. outage open FILE로 풀 수 있습니다.");
    seal_write_base64(file, packed, bytes);
    fprintf(file, "end %016llx\n", (unsigned long long)hash_add_bytes(HASH_START, packed, bytes));
    free(packed);
}

/* --- Opening ---------------------------------------------------------------------------------- */

/* Unpacks three files, each as "NAME BYTES" on a line followed by that many bytes. No data may
 * follow them. */
static bool unpack_sealed_files(const char *packed, size_t bytes, struct incident_files *files)
{
    size_t at = 0;
    for (unsigned i = 0; i < INCIDENT_FILES; i++) {
        size_t name_length = strlen(incident_file_names[i]);
        const char *end = memchr(packed + at, '\n', bytes - at);
        if (!end || (size_t)(end - packed) < at + name_length + 2 ||
            memcmp(packed + at, incident_file_names[i], name_length) != 0)
            return false;
        size_t length = strtoull(packed + at + name_length, NULL, 10);
        at = (size_t)(end - packed) + 1;
        if (length > bytes - at || memchr(packed + at, 0, length))
            return false;
        *incident_file_at(files, i) = strndup(packed + at, length);
        at += length;
    }
    return at == bytes;
}

/* Returns the position after the human-readable header lines, or NULL if they are truncated. */
static const char *skip_seal_header(const char *at, const char *end)
{
    for (unsigned line = 0; at && line < SEAL_HEADER_LINES; line++) {
        at = memchr(at, '\n', (size_t)(end - at));
        if (at)
            at++;
    }
    return at;
}

const struct error_code *seal_read(const char *text, size_t bytes, struct incident_files *files)
{
    const char *end = text + bytes, *trailer = NULL;
    memset(files, 0, sizeof *files);
    if (bytes < strlen(magic) || memcmp(text, magic, strlen(magic)) != 0)
        return ERROR_SEAL_NONE;
    if (bytes > MAX_SEAL_BYTES)
        return ERROR_SEAL_HUGE;
    const char *at = skip_seal_header(text, end);
    if (!at)
        return ERROR_SEAL_DAMAGED;
    if (strtoul(text + strlen(magic), NULL, 10) != 1)
        return ERROR_SEAL_NEWER;
    trailer = memmem(at, (size_t)(end - at), "\nend ", 5);
    if (!trailer || end - trailer < 5 + 16)
        return ERROR_SEAL_DAMAGED;
    char *packed = xmalloc((size_t)(trailer - at) + 1);
    size_t packed_bytes = base64_decode(packed, &at, trailer, BASE64_STANDARD);
    while (at < trailer && *at && strchr("= \r\n", *at))
        at++;
    char digest[17] = "";
    memcpy(digest, trailer + 5, 16);
    bool is_valid =
        at == trailer &&
        hash_add_bytes(HASH_START, packed, packed_bytes) == strtoull(digest, NULL, 16) &&
        unpack_sealed_files(packed, packed_bytes, files);
    free(packed);
    if (!is_valid)
        incident_files_release(files);
    return is_valid ? ERROR_NONE : ERROR_SEAL_DAMAGED;
}
