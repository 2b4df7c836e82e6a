/* What an app said and heard lately, as people read it. */
#include "sim/traffic/guest_state.h"

#include "sim/net/payload.h"
#include "sim/net/redis_string.h"

static struct guest_said *said_at(struct guest *guest, uint64_t place)
{
    return &guest->said[place % GUEST_SAID];
}

const struct guest_said *guest_said(const struct world *world, uint32_t guest, uint32_t i)
{
    struct guest *state = guest_of(world, guest);
    return i >= GUEST_SAID || i >= state->said_count ? NULL
                                                     : said_at(state, state->said_count - 1 - i);
}

const char *guest_program(const struct world *world, uint32_t guest)
{
    return guest_of(world, guest)->program;
}

/* Letters that a terminal shows; others are a dot.  No text here is longer than `shown`. */
static void word_add(struct text *text, struct string word)
{
    char shown[GUEST_SAID_BYTES];
    uint32_t bytes = word.bytes < sizeof shown ? word.bytes : (uint32_t)sizeof shown;
    for (uint32_t i = 0; i < bytes; i++) {
        unsigned char c = (unsigned char)word.at[i];
        shown[i] = (char)(c < ' ' || c == 127 ? '.' : c);
    }
    if (!text->cut)
        text_add_bytes(text, shown, bytes);
}

/* CLIENT SETNAME shop; CLIENT SETINFO LIB-NAME ioredis, LIB-VER 5.6.1 */
static void program_note(struct guest *guest, const struct string words[4], uint32_t count)
{
    struct text text = TEXT(guest->program);
    if (count < 3 || !string_is(words[0], "CLIENT"))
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

void guest_note_said(struct world *world, uint32_t id, uint32_t number,
                     const struct guest_input *input, bool blocks)
{
    struct guest *guest = guest_of(world, id);
    struct guest_said *said = said_at(guest, guest->said_count++);
    struct string words[4];
    uint32_t count = strings_unpack(input->words, input->bytes, words, 4);
    *said = (struct guest_said){.asked_ns = world->now_ns,
                                .line = number,
                                .blocks = blocks,
                                .place = guest_line(world, id, number)->asked};
    struct text text = TEXT(said->words);
    for (uint32_t i = 0; i < count && i < 4; i++) {
        text_add(&text, i > 0 ? " " : "");
        word_add(&text, words[i]);
        if (i == 0 && (string_is(words[0], "AUTH") || string_is(words[0], "HELLO")))
            break;
    }
    if (count > 1 && string_is(words[0], "CLIENT"))
        program_note(guest, words, count);
}

void guest_note_silent(struct world *world, uint32_t id)
{
    struct guest *guest = guest_of(world, id);
    said_at(guest, guest->said_count - 1)->answered_ns = world->now_ns;
}

static struct guest_said *said_find(struct guest *guest, uint32_t number, uint64_t place)
{
    for (uint64_t i = guest->said_count; i > 0 && guest->said_count - i < GUEST_SAID; i--) {
        struct guest_said *said = said_at(guest, i - 1);
        if (said->line == number && said->place == place)
            return said;
    }
    return NULL;
}

/* "+OK", ":3", "$-1", "*4": its first line, or the words of a string. */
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

void guest_note_answer(struct world *world, uint32_t id, uint32_t number,
                       const struct message *answer)
{
    struct guest *guest = guest_of(world, id);
    struct guest_said *said = said_find(guest, number, guest_line(world, id, number)->answered);
    const char *bytes = payload_of(world, answer);
    if (said == NULL || bytes == NULL)
        return;
    struct text text = TEXT(said->answer);
    said->answered_ns = world->now_ns;
    answer_words(&text, bytes, answer->payload_bytes);
}

void guest_note_number(struct world *world, uint32_t id, uint32_t from, uint32_t to)
{
    struct guest *guest = guest_of(world, id);
    for (uint32_t i = 0; i < GUEST_SAID; i++)
        if (guest->said[i].line == from)
            guest->said[i].line = to;
}

void guest_note_end(struct world *world, uint32_t id, uint32_t number, const char *words)
{
    struct guest *guest = guest_of(world, id);
    for (uint64_t i = guest->said_count; i > 0 && guest->said_count - i < GUEST_SAID; i--) {
        struct guest_said *said = said_at(guest, i - 1);
        if (said->line != number)
            continue;
        said->line = 0; /* another connection may get the number */
        if (said->answered_ns != 0)
            continue;
        struct text text = TEXT(said->answer);
        said->answered_ns = world->now_ns;
        text_add(&text, words);
    }
}
