/* Records the app's recent commands and replies, and formats them for display. */
#include "sim/client/external_app_state.h"

#include <string.h>

#include "sim/net/redis_string.h"

static struct external_app_note *command_log_entry_at(struct external_app *guest, uint64_t place)
{
    return &guest->said[place % EXTERNAL_APP_LOG_ENTRIES];
}

const char *external_app_program(const struct world *world, uint32_t guest)
{
    return external_app_of(world, guest)->program;
}

/* Appends a string and replaces its control characters with dots. */
static void append_printable(struct text *text, struct string word)
{
    char *to = text->at + text->used;
    size_t room = text->bytes - 1 - text->used, bytes = word.bytes;
    if (text->cut)
        return;
    if (bytes > room) {
        text->cut = true;
        for (bytes = room; bytes > 0 && ((unsigned char)word.at[bytes] & 0xC0) == 0x80;)
            bytes--; /* Do not split a UTF-8 character. */
    }
    for (size_t i = 0; i < bytes; i++) {
        unsigned char c = (unsigned char)word.at[i];
        to[i] = (char)(c < ' ' || c == 127 ? '.' : c);
    }
    to[bytes] = '\0';
    text->used += bytes;
}

bool external_app_logged_command(const struct world *world, uint32_t guest, uint32_t i,
                                 struct external_app_logged_command *said)
{
    struct external_app *state = external_app_of(world, guest);
    if (i >= EXTERNAL_APP_LOG_ENTRIES || i >= state->said_count)
        return false;
    const struct external_app_note *note = command_log_entry_at(state, state->said_count - 1 - i);
    *said = (struct external_app_logged_command){
        .asked_ns = note->asked_ns, .answered_ns = note->answered_ns, .blocks = note->blocks};
    memcpy(said->answer, note->answer, sizeof said->answer);
    struct text text = TEXT(said->words);
    const char *at = note->words, *end = at + note->bytes;
    struct string word; /* The text is full before it reaches the end of a word that was cut. */
    for (uint32_t k = 0;
         k < EXTERNAL_APP_REQUEST_WORDS && !text.cut && string_next(&at, end, &word); k++) {
        if (k > 0 && text.used + 1 < text.bytes)
            said->words[text.used++] = ' ';
        append_printable(&text, word);
    }
    return true;
}

/* Records the program's name from CLIENT SETNAME, or from CLIENT SETINFO LIB-NAME and LIB-VER. */
static void record_program_name(struct external_app *guest, const struct string words[4],
                                uint32_t count)
{
    struct text text = TEXT(guest->program);
    if (count < 3)
        return;
    if (string_is(words[1], "SETNAME") ||
        (count == 4 && string_is(words[1], "SETINFO") && string_is(words[2], "LIB-NAME"))) {
        text_clear(&text);
        append_printable(&text, words[count - 1]);
    } else if (count == 4 && string_is(words[1], "SETINFO") && string_is(words[2], "LIB-VER")) {
        text.used = strlen(guest->program);
        if (text.used == 0 || strchr(guest->program, ' ') != NULL)
            return;
        text_add_char(&text, ' ');
        append_printable(&text, words[3]);
    }
}

void external_app_log_request(struct world *world, uint32_t id, uint32_t number,
                              const struct external_app_request *request)
{
    struct external_app *guest = external_app_of(world, id);
    struct external_app_connection_state *line = external_app_connection_state(world, id, number);
    struct external_app_note *said = command_log_entry_at(guest, guest->said_count++);
    uint32_t bytes = request->verb == VERB_SECRET ? string_packed_bytes(request->words[0].bytes)
                                                  : request->packed.bytes;
    said->asked_ns = world->now_ns;
    said->answered_ns = 0;
    said->place = line->asked;
    said->line = number;
    said->blocks = request->verb == VERB_BLOCKS;
    said->bytes = bytes < EXTERNAL_APP_NOTE_BYTES ? bytes : EXTERNAL_APP_NOTE_BYTES;
    said->answer[0] = '\0';
    memcpy(said->words, request->packed.at, said->bytes);
    line->said_count = (uint32_t)guest->said_count;
    if (request->verb == VERB_CLIENT)
        record_program_name(guest, request->words, request->count);
}

void external_app_log_no_reply(struct world *world, uint32_t id)
{
    struct external_app *guest = external_app_of(world, id);
    command_log_entry_at(guest, guest->said_count - 1)->answered_ns = world->now_ns;
}

/* Finds the connection's oldest unanswered request. The search skips the entries logged after
 * the connection's last request, and one entry for each of its other unanswered requests. */
static struct external_app_note *
find_oldest_unanswered_entry(struct external_app *guest,
                             const struct external_app_connection_state *line, uint32_t number)
{
    uint64_t newer = (uint32_t)((uint32_t)guest->said_count - line->said_count) +
                     (line->asked - line->answered - 1);
    for (; newer < EXTERNAL_APP_LOG_ENTRIES && newer < guest->said_count; newer++) {
        struct external_app_note *said = command_log_entry_at(guest, guest->said_count - 1 - newer);
        if (said->line == number && said->place == line->answered)
            return said;
    }
    return NULL;
}

/* Summarizes a RESP reply as (nil), the contents of a bulk string, [N] for an aggregate, or
 * otherwise its first line. */
static void append_reply_summary(struct text *text, const char *at, uint32_t bytes)
{
    const char *end = at + bytes, *line = at + 1, *c = line;
    while (c < end && *c != '\r')
        c++;
    const struct string first = {line, (uint32_t)(c - line)};
    int64_t number = 0;
    bool is_number = string_number(first, &number);
    if (*at == '_' || (is_number && number < 0 && *at != ':')) {
        text_add(text, "(nil)");
    } else if (*at == '$' && c + 2 + number <= end) {
        append_printable(text, (struct string){c + 2, (uint32_t)number});
    } else if (is_number && *at != ':') {
        text_add_char(text, '[');
        text_add_i64(text, number);
        text_add_char(text, ']');
    } else {
        append_printable(text, first);
    }
}

void external_app_log_reply(struct world *world, uint32_t id, uint32_t number, struct string answer)
{
    struct external_app *guest = external_app_of(world, id);
    struct external_app_note *said = find_oldest_unanswered_entry(
        guest, external_app_connection_state(world, id, number), number);
    if (said == NULL || answer.at == NULL)
        return;
    said->answered_ns = world->now_ns;
    append_reply_summary(&TEXT(said->answer), answer.at, answer.bytes);
}

void external_app_log_renumber(struct world *world, uint32_t id, uint32_t from, uint32_t to)
{
    struct external_app *guest = external_app_of(world, id);
    for (uint32_t i = 0; i < EXTERNAL_APP_LOG_ENTRIES; i++)
        if (guest->said[i].line == from)
            guest->said[i].line = to;
}

void external_app_log_connection_end(struct world *world, uint32_t id, uint32_t number,
                                     const char *words)
{
    struct external_app *guest = external_app_of(world, id);
    for (uint64_t i = guest->said_count; i > 0 && guest->said_count - i < EXTERNAL_APP_LOG_ENTRIES;
         i--) {
        struct external_app_note *said = command_log_entry_at(guest, i - 1);
        if (said->line != number)
            continue;
        said->line = 0; /* Another connection may reuse the number. */
        if (said->answered_ns != 0)
            continue;
        said->answered_ns = world->now_ns;
        text_add(&TEXT(said->answer), words);
    }
}
