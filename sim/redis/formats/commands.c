/*
 * Writes commands in RESP, and an AOF base file that consists of such commands
 * (rewriteAppendOnlyFileRio of Redis 7.0).
 */
#include "sim/redis/formats/formats.h"

#define AOF_ITEMS_PER_COMMAND 64u /* AOF_REWRITE_ITEMS_PER_CMD */

static void write_resp_length_line(struct output *output, char sign, uint64_t number)
{
    char buffer[32];
    struct text text = TEXT(buffer);
    text_add_char(&text, sign);
    text_add_u64(&text, number);
    text_add(&text, "\r\n");
    output_bytes(output, buffer, text.used);
}

void resp_write_array_header(struct output *output, uint64_t count)
{
    write_resp_length_line(output, '*', count);
}

void resp_write_bulk(struct output *output, struct string value)
{
    write_resp_length_line(output, '$', value.bytes);
    output_string(output, value);
    output_bytes(output, "\r\n", 2);
}

void resp_write_command(struct output *output, const char *command)
{
    char arg[16];
    uint64_t count = 0;
    for (const char *at = command; text_list_next(&at, arg, sizeof arg);)
        count++;
    resp_write_array_header(output, count);
    while (text_list_next(&command, arg, sizeof arg))
        resp_write_bulk(output, string_of(arg));
}

void resp_write_number(struct output *output, uint64_t number)
{
    char digits[24];
    struct text text = TEXT(digits);
    text_add_u64(&text, number);
    resp_write_bulk(output, (struct string){digits, (uint32_t)text.used});
}

void resp_write_select(struct output *output, uint32_t database)
{
    resp_write_array_header(output, 2);
    resp_write_bulk(output, string_of("SELECT"));
    resp_write_number(output, database);
}

/* --- The AOF base file ------------------------------------------------------------------------ */

/* Writes the elements in commands of limited size. A pair of a hash or a sorted set counts as
 * one element. */
static void write_element_commands(struct output *output, struct string name,
                                   const struct object *object, const struct object_batch *piece)
{
    const struct object_kind *kind = object_kinds[object->type];
    bool has_pairs = object->type == OBJECT_HASH || object->type == OBJECT_ZSET;
    uint32_t max_arguments = has_pairs ? 2 * AOF_ITEMS_PER_COMMAND : AOF_ITEMS_PER_COMMAND;
    for (uint32_t i = 0; i < piece->count; i += max_arguments) {
        uint32_t count = piece->count - i < max_arguments ? piece->count - i : max_arguments;
        resp_write_array_header(output, 2 + (uint64_t)count);
        resp_write_bulk(
            output,
            string_of(object->type == OBJECT_HASH ? "HMSET" : edit_command(kind->insert_op)));
        resp_write_bulk(output, name);
        for (uint32_t k = 0; k < count; k++)
            resp_write_bulk(output, piece->args[i + k]);
    }
}

static void write_key_commands(struct output *output, struct export_context *context,
                               const struct key_row *entry, uint32_t key)
{
    const struct keyspace *keys = context->keys;
    const struct object *object = key_object(context->world, keys, entry);
    uint64_t expire_ms = key_expire_ms(context->world, keys, entry);
    char name_buffer[KEY_NAME_BYTES];
    struct string name = key_name(context->world, key, name_buffer);
    if (object != NULL && object->type == OBJECT_STREAM) {
        resp_write_stream(output, &context->world->region, name, object);
    } else if (object != NULL && object->type != OBJECT_STRING) {
        struct object_batch piece;
        piece.next = 0;
        while (object_kinds[object->type]->next_batch(&context->world->region, object, &piece))
            write_element_commands(output, name, object, &piece);
    } else {
        char *buffer = export_buffer(context, key_value_bytes(context->world, keys, entry));
        if (buffer == NULL)
            return;
        resp_write_array_header(output, 3);
        resp_write_bulk(output, string_of("SET"));
        resp_write_bulk(output, name);
        resp_write_bulk(output, key_string_at(context->world, keys, entry, buffer));
    }
    if (expire_ms == 0)
        return;
    resp_write_array_header(output, 3);
    resp_write_bulk(output, string_of("PEXPIREAT"));
    resp_write_bulk(output, name);
    resp_write_number(output, context->date_ms + expire_ms);
}

void aof_write_base(struct output *output, void *user)
{
    struct export_context *context = user;
    const struct key_row *entry;
    for (uint32_t database = 0; database < DATABASES; database++) {
        if (database_count(context->keys, database).keys == 0)
            continue;
        resp_write_select(output, database);
        for (uint32_t key = UINT32_MAX;
             (entry = key_next(context->world, context->keys, &key)) != NULL;)
            if (entry->holds != 0 && key_database(context->world, key) == database)
                write_key_commands(output, context, entry, key);
    }
}
