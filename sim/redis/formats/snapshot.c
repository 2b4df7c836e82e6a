/* Writes a snapshot as rdbSaveRio of Redis 7.0 does, in RDB version 10 without compression. */
#include "sim/redis/formats/formats.h"

enum rdb_opcode {
    RDB_AUX = 0xfa,
    RDB_RESIZE_DB = 0xfb,
    RDB_EXPIRE_TIME_MS = 0xfc,
    RDB_SELECT_DB = 0xfe,
    RDB_END = 0xff
};

static void write_aux_field(struct output *output, const char *name, struct string value)
{
    output_byte(output, RDB_AUX);
    rdb_write_raw_string(output, string_of(name));
    rdb_write_string(output, value);
}

static void write_aux_number(struct output *output, const char *name, uint64_t number)
{
    char digits[24];
    struct text text = TEXT(digits);
    text_add_u64(&text, number);
    write_aux_field(output, name, (struct string){digits, (uint32_t)text.used});
}

/* Estimates the memory that the process used when it held the snapshot's keys. */
static uint64_t memory_at_snapshot(const struct export_context *context)
{
    const struct keyspace *current = &store_at(context->world, context->redis_id)->keys;
    return used_memory(context->world, context->redis_id) - current->data_bytes -
           keyspace_table_bytes(current) + context->keys->data_bytes +
           keyspace_table_bytes(context->keys);
}

static void write_header(struct output *output, const struct export_context *context)
{
    output_bytes(output, "REDIS0010", 9);
    write_aux_field(output, "redis-ver", string_of("7.0.15"));
    write_aux_number(output, "redis-bits", 64);
    if (context->is_stable)
        return;
    write_aux_number(output, "ctime", (context->date_ms + context->world->now_ns / MS_NS) / 1000);
    write_aux_number(output, "used-mem", memory_at_snapshot(context));
    write_aux_number(output, "aof-base", context->is_aof_base);
}

static void write_key(struct output *output, struct export_context *context,
                      const struct key_row *entry, uint32_t key)
{
    const struct keyspace *keys = context->keys;
    const struct object *object = key_object(context->world, keys, entry);
    uint64_t expire_ms = key_expire_ms(context->world, keys, entry);
    char name_buffer[KEY_NAME_BYTES];
    if (expire_ms != 0) {
        output_byte(output, RDB_EXPIRE_TIME_MS);
        output_number(output, context->date_ms + expire_ms, 8);
    }
    output_byte(output, rdb_type(object));
    rdb_write_raw_string(output, key_name(context->world, key, name_buffer));
    if (object != NULL) {
        rdb_write_object(output, &context->world->region, object);
        return;
    }
    char *buffer = export_buffer(context, key_value_bytes(context->world, keys, entry));
    if (buffer != NULL)
        rdb_write_string(output, key_string_at(context->world, keys, entry, buffer));
}

static void write_database(struct output *output, struct export_context *context, uint32_t database)
{
    struct database_count count = database_count(context->keys, database);
    const struct key_row *entry;
    if (count.keys == 0)
        return;
    output_byte(output, RDB_SELECT_DB);
    rdb_write_length(output, database);
    output_byte(output, RDB_RESIZE_DB);
    rdb_write_length(output, count.keys);
    rdb_write_length(output, count.expires);
    for (uint32_t key = UINT32_MAX;
         (entry = key_next(context->world, context->keys, &key)) != NULL;)
        if (entry->holds != 0 && key_database(context->world, key) == database)
            write_key(output, context, entry, key);
}

void rdb_write_snapshot(struct output *output, void *user)
{
    struct export_context *context = user;
    output_checksum_begin(output);
    write_header(output, context);
    for (uint32_t database = 0; database < DATABASES; database++)
        write_database(output, context, database);
    output_byte(output, RDB_END);
    bool has_checksum = context->is_stable ||
                        parameter_get(context->world, context->redis_id, STORE_RDBCHECKSUM) != 0;
    output_number(output, has_checksum ? output->checksum : 0, 8);
}
