/*
 * Writes the input of external apps as the lines of a shared run, which external_input_read.c
 * parses. Long requests are split across lines, and characters that could control a terminal are
 * percent-encoded.
 */
#include "lab/session/share/external_input_write.h"

#include <stdlib.h>
#include <string.h>

#include "sim/net/redis_string.h"

#define LINE_BYTES 1000u /* Bytes of words per line, so that lines stay readable. */
#define LINE_WORDS 40u

/* --- The input of each world ------------------------------------------------------------------ */

static void add_world_input(struct speeches *speeches, const struct world *world,
                            const struct history *history, const char *name)
{
    struct speech *speech = &speeches->speech[speeches->count];
    if (!history)
        return;
    speeches->count++;
    speech->name = name;
    speech->world = world;
    speech->reader = input_log_at(history_tape(history, &speech->count), 0);
}

void speeches_open(const struct session *session, struct speeches *speeches)
{
    speeches->count = 0;
    if (session->forked)
        add_world_input(speeches, session->base, session->base_history, "");
    for (uint32_t i = 0; i < session->variant_count; i++)
        add_world_input(speeches, session->variants[i].world, session->variants[i].history,
                        variant_label(session, (int32_t)i));
}

void speeches_count(const struct speeches *speeches, uint64_t *requests, uint64_t *values)
{
    struct input_log_input input;
    *requests = *values = 0;
    for (uint32_t i = 0; i < speeches->count; i++) {
        struct input_log_reader reader = speeches->speech[i].reader;
        while (reader.number < speeches->speech[i].count && input_log_next(&reader, &input)) {
            *requests += input.input.kind == EXTERNAL_APP_SENDS;
            *values += values_count(&input.input);
        }
    }
}

/* --- Writing lines ---------------------------------------------------------------------------- */

static void line_end(struct speeches *speeches, struct command *command)
{
    static char words[COMMAND_BYTES * 2 + COMMAND_WORDS * 4];
    language_join(&TEXT(words), command);
    speeches->line(speeches->user, words);
    command->count = command->used = 0;
}

static void word_begin(struct command *command)
{
    command->words[command->count++] = (struct command_word){.start = command->used};
}

static void word_end(struct command *command)
{
    command->bytes[command->used++] = '\0';
}

static void append_plain_word(struct command *command, const char *word)
{
    size_t bytes = strlen(word);
    word_begin(command);
    memcpy(command->bytes + command->used, word, bytes);
    command->used = (uint16_t)(command->used + bytes);
    word_end(command);
}

static void append_number_word(struct command *command, uint64_t number, enum unit unit)
{
    char words[40];
    value_add_exact(&TEXT(words), number, unit, NULL);
    append_plain_word(command, words);
}

/* Returns true if the character needs no encoding. Control characters, bidi controls and `%`
 * must be encoded. */
static bool is_plain(const char *at, size_t bytes)
{
    unsigned char first = (unsigned char)at[0], second = (unsigned char)(bytes > 1 ? at[1] : 0);
    unsigned char third = (unsigned char)(bytes > 2 ? at[2] : 0);
    if (bytes < 2)
        return bytes == 1 && first >= ' ' && first != 127 && first != '%';
    if (first == 0xC2)
        return second >= 0xA0;
    if (first == 0xE2 && second == 0x80)
        return third < 0x8B || (third > 0x8F && third < 0xA8) || third > 0xAE;
    if (first == 0xE2 && second == 0x81)
        return third < 0xA0 || third > 0xAF;
    return !(first == 0xEF && second == 0xBB && third == 0xBF);
}

/* Appends one character, or one percent-encoded byte, and returns the number of bytes consumed. */
static size_t append_encoded_character(struct command *command, const char *at, size_t remaining)
{
    static const char digits[] = "0123456789ABCDEF";
    size_t bytes = language_character_bytes(at);
    char *to = command->bytes + command->used;
    if (bytes <= remaining && is_plain(at, bytes)) {
        memcpy(to, at, bytes);
        command->used = (uint16_t)(command->used + bytes);
        return bytes;
    }
    to[0] = '%';
    to[1] = digits[(unsigned char)*at >> 4];
    to[2] = digits[(unsigned char)*at & 15];
    command->used += 3;
    return 1;
}

static void append_request_words(struct speeches *speeches, struct command *command,
                                 const struct external_app_input *input)
{
    const char *at = input->words, *end = at + input->bytes;
    struct string word;
    while (string_next(&at, end, &word)) {
        if (command->count >= LINE_WORDS || command->used >= LINE_BYTES) {
            line_end(speeches, command);
            append_plain_word(command, "heard");
            append_plain_word(command, "more");
        }
        word_begin(command);
        for (size_t i = 0; i < word.bytes;) {
            if (command->used >= LINE_BYTES) {
                word_end(command);
                line_end(speeches, command);
                append_plain_word(command, "heard");
                append_plain_word(command, "rest");
                word_begin(command);
            }
            i += append_encoded_character(command, word.at + i, word.bytes - i);
        }
        word_end(command);
    }
}

static void request_write(struct speeches *speeches, struct command *command,
                          const struct external_app_input *input)
{
    struct external_app_input shown = *input;
    char *hidden = speeches->hide ? values_hide(speeches->hide, &shown) : NULL;
    bool typed = heard_wire_bytes(input->words, input->bytes) != input->wire_bytes;
    append_plain_word(command, typed ? "inline" : "says");
    if (typed)
        append_number_word(command, input->wire_bytes, UNIT_COUNT);
    append_request_words(speeches, command, &shown);
    free(hidden);
}

static void input_write(struct speeches *speeches, const struct speech *speech,
                        const struct input_log_input *heard)
{
    static const char *const kinds[] = {
        [EXTERNAL_APP_SERVES] = "serves", [EXTERNAL_APP_DATE] = "date",
        [EXTERNAL_APP_OPENS] = "opens",   [EXTERNAL_APP_READS] = "reads",
        [EXTERNAL_APP_WRITES] = "writes", [EXTERNAL_APP_STOPS_READING] = "rests",
        [EXTERNAL_APP_CLOSES] = "closes", [EXTERNAL_APP_LEAVES] = "leaves",
        [EXTERNAL_APP_PROBES] = "probes", [EXTERNAL_APP_PIPES] = "pipes"};
    const struct external_app_input *input = &heard->input;
    struct command command = {.count = 0};
    append_plain_word(&command, "heard");
    append_number_word(&command, heard->time_ns, UNIT_DURATION);
    append_number_word(&command, heard->events, UNIT_COUNT);
    if (speech->name[0]) {
        append_plain_word(&command, speech->name);
        command.bytes[command.used - 1] = ':';
        word_end(&command);
    }
    if (input->kind != EXTERNAL_APP_SERVES && input->kind != EXTERNAL_APP_DATE)
        append_number_word(&command, input->number, UNIT_COUNT);
    if (input->kind == EXTERNAL_APP_SENDS)
        request_write(speeches, &command, input);
    else
        append_plain_word(&command, kinds[input->kind]);
    if (input->kind == EXTERNAL_APP_DATE)
        append_number_word(&command, input->date_ms, UNIT_COUNT);
    if (input->kind == EXTERNAL_APP_SERVES || input->kind == EXTERNAL_APP_OPENS)
        append_plain_word(&command, component_at(speech->world, input->to)->name);
    if (input->kind == EXTERNAL_APP_SERVES)
        append_number_word(&command, input->port, UNIT_COUNT);
    line_end(speeches, &command);
}

void speeches_write(struct speeches *speeches, const char *name, uint64_t until)
{
    for (uint32_t i = 0; i < speeches->count; i++) {
        struct speech *speech = &speeches->speech[i];
        struct input_log_input heard;
        if (name && strcmp(speech->name, name) != 0)
            continue;
        while (speech->reader.number < until && speech->reader.number < speech->count &&
               input_log_next(&speech->reader, &heard))
            input_write(speeches, speech, &heard);
    }
}
