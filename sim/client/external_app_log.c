/* Records the app's recent commands and replies, and formats them for display. */
#include "sim/client/external_app_state.h"

#include <string.h>

#include "sim/net/redis_string.h"

static struct external_app_note *said_at(struct external_app *guest, uint64_t place)
{
    return &guest->said[place % EXTERNAL_APP_SAID];
}

const char *external_app_program(const struct world *world, uint32_t guest)
{
    return external_app_of(world, guest)->program;
}

/* Appends a string and replaces its control characters with dots. */
static void word_add(struct text *text, struct string word)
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

bool external_app_said(const struct world *world, uint32_t guest, uint32_t i,
                       struct external_app_said *said)
{
    struct external_app *state = external_app_of(world, guest);
    if (i >= EXTERNAL_APP_SAID || i >= state->said_count)
        return false;
    const struct external_app_note *note = said_at(state, state->said_count - 1 - i);
    *said = (struct external_app_said){
        .asked_ns = note->asked_ns, .answered_ns = note->answered_ns, .blocks = note->blocks};
    memcpy(said->answer, note->answer, sizeof said->answer);
    struct text text = TEXT(said->words);
    const char *at = note->words, *end = at + note->bytes;
    struct string word; /* The text is full before it reaches the end of a word that was cut. */
    for (uint32_t k = 0;
         k < EXTERNAL_APP_REQUEST_WORDS && !text.cut && string_next(&at, end, &word); k++) {
        if (k > 0 && text.used + 1 < text.bytes)
            said->words[text.used++] = ' ';
        word_add(&text, word);
    }
    return true;
}

/* Records the program's name from CLIENT SETNAME, or from CLIENT SETINFO LIB-NAME and LIB-VER. */
static void program_note(struct external_app *guest, const struct string words[4], uint32_t count)
{
    struct text text = TEXT(guest->program);
    if (count < 3)
        return;
    if (string_is(words[1], "SETNAME") ||
        (count == 4 && string_is(words[1], "SETINFO") && string_is(words[2], "LIB-NAME"))) {
        text_clear(&text);
        word_add(&text, words[count - 1]);
    } else if (count == 4 && string_is(words[1], "SETINFO") && string_is(words[2], "LIB-VER")) {
        text.used = strlen(guest->program);
        if (text.used == 0 || strchr(guest->program, ' ') != NULL)
            return;
        text_add_char(&text, ' ');
        word_add(&text, words[3]);
    }
}

void external_app_note_said(struct world *world, uint32_t id, uint32_t number,
                            const struct external_app_request *request)
{
    struct external_app *guest = external_app_of(world, id);
    struct external_app_line *line = external_app_line(world, id, number);
    struct external_app_note *said = said_at(guest, guest->said_count++);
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
        program_note(guest, request->words, request->count);
}

void external_app_note_silent(struct world *world, uint32_t id)
{
    struct external_app *guest = external_app_of(world, id);
    said_at(guest, guest->said_count - 1)->answered_ns = world->now_ns;
}

/* Finds the connection's oldest unanswered request. The search skips the entries logged after
 * the connection's last request, and one entry for each of its other unanswered requests. */
static struct external_app_note *said_find(struct external_app *guest,
                                           const struct external_app_line *line, uint32_t number)
{
    uint64_t newer = (uint32_t)((uint32_t)guest->said_count - line->said_count) +
                     (line->asked - line->answered - 1);
    for (; newer < EXTERNAL_APP_SAID && newer < guest->said_count; newer++) {
        struct external_app_note *said = said_at(guest, guest->said_count - 1 - newer);
        if (said->line == number && said->place == line->answered)
            return said;
    }
    return NULL;
}

/* Summarizes a RESP reply as (nil), the contents of a bulk string, [N] for an aggregate, or
 * otherwise its first line. */
static void answer_words(struct text *text, const char *at, uint32_t bytes)
{
    const char *end = at + bytes, *line = at + 1, *c = line;
    while (c < end && *c != '\r')
        c++;
    const struct string first = {line, (uint32_t)(c - line)};
    int64_t number = 0;
    bool counts = string_number(first, &number);
    if (*at == '_' || (counts && number < 0 && *at != ':')) {
        text_add(text, "(nil)");
    } else if (*at == '$' && c + 2 + number <= end) {
        word_add(text, (struct string){c + 2, (uint32_t)number});
    } else if (counts && *at != ':') {
        text_add_char(text, '[');
        text_add_i64(text, number);
        text_add_char(text, ']');
    } else {
        word_add(text, first);
    }
}

void external_app_note_answer(struct world *world, uint32_t id, uint32_t number,
                              struct string answer)
{
    struct external_app *guest = external_app_of(world, id);
    struct external_app_note *said = said_find(guest, external_app_line(world, id, number), number);
    if (said == NULL || answer.at == NULL)
        return;
    said->answered_ns = world->now_ns;
    answer_words(&TEXT(said->answer), answer.at, answer.bytes);
}

void external_app_note_number(struct world *world, uint32_t id, uint32_t from, uint32_t to)
{
    struct external_app *guest = external_app_of(world, id);
    for (uint32_t i = 0; i < EXTERNAL_APP_SAID; i++)
        if (guest->said[i].line == from)
            guest->said[i].line = to;
}

void external_app_note_end(struct world *world, uint32_t id, uint32_t number, const char *words)
{
    struct external_app *guest = external_app_of(world, id);
    for (uint64_t i = guest->said_count; i > 0 && guest->said_count - i < EXTERNAL_APP_SAID; i--) {
        struct external_app_note *said = said_at(guest, i - 1);
        if (said->line != number)
            continue;
        said->line = 0; /* Another connection may reuse the number. */
        if (said->answered_ns != 0)
            continue;
        said->answered_ns = world->now_ns;
        text_add(&TEXT(said->answer), words);
    }
}
