/* Writes a snapshot as rdbSaveRio of Redis 7.0 does, in RDB version 10 without compression. */
#include "sim/redis/formats/formats.h"

enum rdb_opcode {
    RDB_AUX = 0xfa,
    RDB_SIZES = 0xfb,
    RDB_TIME = 0xfc,
    RDB_SELECT_DB = 0xfe,
    RDB_END = 0xff
};

static void aux(struct output *output, const char *name, struct string value)
{
    output_byte(output, RDB_AUX);
    rdb_raw(output, string_of(name));
    rdb_word(output, value);
}

static void aux_number(struct output *output, const char *name, uint64_t number)
{
    char digits[24];
    struct text text = TEXT(digits);
    text_add_u64(&text, number);
    aux(output, name, (struct string){digits, (uint32_t)text.used});
}

/* Estimates the memory that the process used when it held the snapshot's keys. */
static uint64_t memory_at_snapshot(const struct writing *writing)
{
    const struct keyspace *now = &store_at(writing->world, writing->store)->keys;
    return used_memory(writing->world, writing->store) - now->data_bytes -
           keyspace_table_bytes(now) + writing->keys->data_bytes +
           keyspace_table_bytes(writing->keys);
}

static void head_write(struct output *output, const struct writing *writing)
{
    output_bytes(output, "REDIS0010", 9);
    aux(output, "redis-ver", string_of("7.0.15"));
    aux_number(output, "redis-bits", 64);
    aux_number(output, "ctime", (writing->date_ms + writing->world->now_ns / MS_NS) / 1000);
    aux_number(output, "used-mem", memory_at_snapshot(writing));
    aux_number(output, "aof-base", writing->base);
}

static void key_write(struct output *output, struct writing *writing, const struct key_row *row,
                      uint32_t key)
{
    const struct keyspace *keys = writing->keys;
    const struct object *object = key_object(writing->world, keys, row);
    uint64_t expire_ms = key_expire_ms(writing->world, keys, row);
    char numbered[KEY_NAME_BYTES];
    if (expire_ms != 0) {
        output_byte(output, RDB_TIME);
        output_number(output, writing->date_ms + expire_ms, 8);
    }
    output_byte(output, rdb_type(object));
    rdb_raw(output, key_name(writing->world, key, numbered));
    if (object != NULL) {
        rdb_object(output, &writing->world->region, object);
        return;
    }
    char *room = writing_buffer(writing, key_value_bytes(writing->world, keys, row));
    if (room != NULL)
        rdb_word(output, key_string_at(writing->world, keys, row, room));
}

static void database_write(struct output *output, struct writing *writing, uint32_t database)
{
    struct database_count count = database_count(writing->keys, database);
    const struct key_row *row;
    if (count.keys == 0)
        return;
    output_byte(output, RDB_SELECT_DB);
    rdb_length(output, database);
    output_byte(output, RDB_SIZES);
    rdb_length(output, count.keys);
    rdb_length(output, count.expires);
    for (uint32_t key = UINT32_MAX; (row = key_next(writing->world, writing->keys, &key)) != NULL;)
        if (row->holds != 0 && key_database(writing->world, key) == database)
            key_write(output, writing, row, key);
}

void snapshot_write(struct output *output, void *what)
{
    struct writing *writing = what;
    output_sum_begin(output);
    head_write(output, writing);
    for (uint32_t database = 0; database < DATABASES; database++)
        database_write(output, writing, database);
    output_byte(output, RDB_END);
    bool checks = parameter_get(writing->world, writing->store, STORE_RDBCHECKSUM) != 0;
    output_number(output, checks ? output->sum : 0, 8);
}
