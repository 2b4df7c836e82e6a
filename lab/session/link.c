/* Encodes and decodes links, and validates the scripts in them. See link.h. */
#include "lab/session/link.h"

#include <stdlib.h>
#include <string.h>
#define ZLIB_CONST
#include <zlib.h>

#include "lab/base/files/alloc.h"
#include "lab/base/words/base64.h"
#include "lab/session/language/commands.h"
#include "lab/base/paths/address.h"
#include "lab/version.h"

#define CRC_BYTES 4

/* Stores the script's CRC-32. Raw deflate has no checksum, so it would not detect a changed
 * character. */
static void store_script_crc(unsigned char sum[CRC_BYTES], const char *script, size_t bytes)
{
    uLong crc = crc32(0, (const Bytef *)script, (uInt)bytes);
    for (unsigned i = 0; i < CRC_BYTES; i++)
        sum[i] = (unsigned char)(crc >> 8 * i);
}

char *link_pack(const char *script, size_t bytes)
{
    z_stream stream = {.next_in = (const Bytef *)script, .avail_in = (uInt)bytes};
    if (deflateInit2(&stream, Z_BEST_COMPRESSION, Z_DEFLATED, -MAX_WBITS, MAX_MEM_LEVEL,
                     Z_DEFAULT_STRATEGY) != Z_OK)
        abort();
    stream.avail_out = (uInt)deflateBound(&stream, (uLong)bytes);
    unsigned char *packed = stream.next_out = xmalloc((size_t)stream.avail_out + CRC_BYTES);
    if (deflate(&stream, Z_FINISH) != Z_STREAM_END)
        abort();
    store_script_crc(stream.next_out, script, bytes);
    const size_t count = stream.total_out + CRC_BYTES;
    char *encoded = base64_encode(xmalloc(BASE64_ENCODED_BYTES(count)), packed, count, BASE64_URL);
    deflateEnd(&stream);
    free(packed);
    return encoded;
}

/* --- Decoding --------------------------------------------------------------------------------- */

/* A link may be percent-encoded, and punctuation may follow it. */
static size_t base64url_decode(const char *at, const char *end, unsigned char *bytes)
{
    char *letters = (char *)bytes, *letters_end = letters;
    while (at < end)
        *letters_end++ = address_decode_byte(&at, end);
    return base64_decode(bytes, &(const char *){letters}, letters_end, BASE64_URL);
}

/* Decompresses and validates a script. `script` must have room for LINK_RUN_MAX_BYTES + 2 bytes. */
static enum link_verdict inflate_link_script(const unsigned char *packed, size_t count,
                                             char *script)
{
    unsigned char sum[CRC_BYTES];
    z_stream stream = {.next_in = packed,
                       .avail_in = (uInt)count,
                       .next_out = (Bytef *)script,
                       .avail_out = LINK_RUN_MAX_BYTES + 1};
    if (inflateInit2(&stream, -MAX_WBITS) != Z_OK)
        abort();
    int result = inflate(&stream, Z_FINISH);
    size_t bytes = stream.total_out, remaining = stream.avail_in;
    inflateEnd(&stream);
    script[bytes] = 0;
    if (bytes > LINK_RUN_MAX_BYTES)
        return LINK_TOO_LARGE;
    if (result != Z_STREAM_END)
        return result == Z_BUF_ERROR ? LINK_TRUNCATED : LINK_DAMAGED;
    if (remaining < CRC_BYTES)
        return LINK_TRUNCATED;
    store_script_crc(sum, script, bytes);
    if (remaining > CRC_BYTES || memcmp(packed + count - remaining, sum, remaining) != 0 ||
        strlen(script) != bytes)
        return LINK_DAMAGED;
    return link_check(script);
}

char *link_unpack(const char *encoded, size_t count, enum link_verdict *state)
{
    *state = LINK_TOO_LARGE;
    if (count > LINK_RUN_MAX_BYTES)
        return NULL;
    unsigned char *packed = xmalloc(count + 1);
    char *script = xmalloc(LINK_RUN_MAX_BYTES + 2);
    *state =
        inflate_link_script(packed, base64url_decode(encoded, encoded + count, packed), script);
    free(packed);
    if (*state == LINK_VALID)
        return script;
    free(script);
    return NULL;
}

/* --- Validation ------------------------------------------------------------------------------- */

/* Returns true if the command writes a file, including a nested one as in `act 1s 5 b: at 2s
 * chart FILE`. `again` counts because it can contain any command. */
static bool command_writes_file(const struct command *command)
{
    for (unsigned at = 0; at < command->count;) {
        const char *word = command_word(command, at);
        const struct lab_command *definition = lab_command_find(word);
        if (word[0] && word[strlen(word) - 1] == ':')
            at++;
        else if (strcmp(word, "act") == 0)
            at += 3;
        else if (definition && ((definition->flags & COMMAND_FILES) || strcmp(word, "again") == 0))
            return true;
        else if (definition && definition->holds)
            at += definition->holds;
        else
            break;
    }
    return false;
}

/* Returns true if the text is valid UTF-8 without control characters that could manipulate a
 * terminal. */
static bool is_terminal_safe_text(const char *at)
{
    for (size_t bytes; *at; at += bytes) {
        unsigned char first = (unsigned char)at[0], second = (unsigned char)at[1];
        bytes = first < 0x80 ? 1 : language_character_bytes(at);
        if (!bytes || (first < ' ' && !strchr("\t\r\n", first)) || first == 0x7f ||
            (first == 0xc2 && second < 0xa0))
            return false;
    }
    return true;
}

enum link_verdict link_check(const char *script)
{
    struct command command;
    struct error error;
    enum link_verdict state = is_terminal_safe_text(script) ? LINK_VALID : LINK_DAMAGED;
    bool has_header = false;
    uint32_t count;
    char *lines = xstrdup(script), *rest = lines;
    for (char *line; state == LINK_VALID && (line = language_next_line(&rest, &count)) != NULL;) {
        if (!*line)
            continue;
        bool split = language_split(&command, line, 0, &error);
        if (split && !command.count)
            continue;
        if (!split || (!has_header && strcmp(command_word(&command, 0), "made-with") != 0))
            state = LINK_DAMAGED;
        else if (!has_header && version_is_older(OUTAGE_VERSION, command_word(&command, 1)))
            state = LINK_NEWER;
        else if (command_writes_file(&command))
            state = LINK_WRITES_FILE;
        has_header = true;
    }
    free(lines);
    return has_header ? state : LINK_DAMAGED;
}

const char *link_error_message(enum link_verdict state, enum language language)
{
    static const char *const messages[][2] = {
        [LINK_VALID] = {"", ""},
        [LINK_TRUNCATED] =
            {"This link is truncated. Copy the whole link, or ask the sender to resend it.",
             "링크가 잘렸습니다. 링크 전체를 복사하거나 보낸 사람에게 다시 요청하세요."},
        [LINK_DAMAGED] = {"This link is corrupt. Copy it again, or ask the sender for a new one.",
                          "링크가 손상되었습니다. 다시 복사하거나 새 링크를 요청하세요."},
        [LINK_NEWER] = {"This link was created by a newer version of outage than " OUTAGE_VERSION
                        ". Upgrade to open it.",
                        "더 최신 버전의 outage에서 만든 링크입니다. 현재 버전은 " OUTAGE_VERSION
                        "입니다. 업데이트한 뒤 열어 주세요."},
        [LINK_TOO_LARGE] = {"This link contains more than 2 MB. Ask the sender for a file instead.",
                            "링크에 담긴 데이터가 2 MB를 넘습니다. 링크 대신 파일을 요청하세요."},
        [LINK_WRITES_FILE] =
            {"This link was not opened because it contains a command that writes a file.",
             "파일을 쓰는 명령이 들어 있어 링크를 열지 않았습니다."},
    };
    return messages[state][language == LANGUAGE_KO];
}
