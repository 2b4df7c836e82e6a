/*
 * Writes commands in RESP, and an AOF base file that consists of such commands
 * (rewriteAppendOnlyFileRio of Redis 7.0).
 */
#include "sim/redis/formats/formats.h"

#define AOF_ITEMS_PER_COMMAND 64u /* AOF_REWRITE_ITEMS_PER_CMD */

static void write_resp_length_line(struct output *output, char sign, uint64_t number)
{
    char letters[32];
    struct text text = TEXT(letters);
    text_add_char(&text, sign);
    text_add_u64(&text, number);
    text_add(&text, "\r\n");
    output_bytes(output, letters, text.used);
}

void resp_head(struct output *output, uint64_t words)
{
    write_resp_length_line(output, '*', words);
}

void resp_word(struct output *output, struct string word)
{
    write_resp_length_line(output, '$', word.bytes);
    output_word(output, word);
    output_bytes(output, "\r\n", 2);
}

void resp_words(struct output *output, const char *words)
{
    char word[16];
    uint64_t count = 0;
    for (const char *at = words; text_list_next(&at, word, sizeof word);)
        count++;
    resp_head(output, count);
    while (text_list_next(&words, word, sizeof word))
        resp_word(output, string_of(word));
}

void resp_time(struct output *output, uint64_t time_ms)
{
    char digits[24];
    struct text text = TEXT(digits);
    text_add_u64(&text, time_ms);
    resp_word(output, (struct string){digits, (uint32_t)text.used});
}

void resp_select(struct output *output, uint32_t database)
{
    resp_head(output, 2);
    resp_word(output, string_of("SELECT"));
    resp_time(output, database);
}

/* --- The AOF base file ------------------------------------------------------------------------ */

/* Writes the elements in commands of limited size. A pair of a hash or a sorted set counts as
 * one element. */
static void elements_write(struct output *output, struct string name, const struct object *object,
                           const struct object_piece *piece)
{
    const struct object_kind *kind = object_kinds[object->type];
    bool pairs = object->type == OBJECT_HASH || object->type == OBJECT_ZSET;
    uint32_t max_arguments = pairs ? 2 * AOF_ITEMS_PER_COMMAND : AOF_ITEMS_PER_COMMAND;
    for (uint32_t i = 0; i < piece->count; i += max_arguments) {
        uint32_t count = piece->count - i < max_arguments ? piece->count - i : max_arguments;
        resp_head(output, 2 + (uint64_t)count);
        resp_word(output,
                  string_of(object->type == OBJECT_HASH ? "HMSET" : edit_command(kind->refill)));
        resp_word(output, name);
        for (uint32_t k = 0; k < count; k++)
            resp_word(output, piece->words[i + k]);
    }
}

static void key_write(struct output *output, struct writing *writing, const struct key_row *row,
                      uint32_t key)
{
    const struct keyspace *keys = writing->keys;
    const struct object *object = key_object(writing->world, keys, row);
    uint64_t expire_ms = key_expire_ms(writing->world, keys, row);
    char numbered[KEY_NAME_BYTES];
    struct string name = key_name(writing->world, key, numbered);
    if (object != NULL && object->type == OBJECT_STREAM) {
        resp_stream(output, &writing->world->region, name, object);
    } else if (object != NULL && object->type != OBJECT_STRING) {
        struct object_piece piece;
        piece.next = 0;
        while (object_kinds[object->type]->piece(&writing->world->region, object, &piece))
            elements_write(output, name, object, &piece);
    } else {
        char *room = writing_buffer(writing, key_value_bytes(writing->world, keys, row));
        if (room == NULL)
            return;
        resp_head(output, 3);
        resp_word(output, string_of("SET"));
        resp_word(output, name);
        resp_word(output, key_string_at(writing->world, keys, row, room));
    }
    if (expire_ms == 0)
        return;
    resp_head(output, 3);
    resp_word(output, string_of("PEXPIREAT"));
    resp_word(output, name);
    resp_time(output, writing->date_ms + expire_ms);
}

void base_write(struct output *output, void *what)
{
    struct writing *writing = what;
    const struct key_row *row;
    for (uint32_t database = 0; database < DATABASES; database++) {
        if (database_count(writing->keys, database).keys == 0)
            continue;
        resp_select(output, database);
        for (uint32_t key = UINT32_MAX;
             (row = key_next(writing->world, writing->keys, &key)) != NULL;)
            if (row->holds != 0 && key_database(writing->world, key) == database)
                key_write(output, writing, row, key);
    }
}
