/*
 * Writers for RDB snapshots and AOF files in the formats of Redis 7.0 (rdb.c, aof.c, listpack.c).
 */
#ifndef SIM_REDIS_FORMATS_FORMATS_H
#define SIM_REDIS_FORMATS_FORMATS_H

#include "sim/redis/formats/output.h"
#include "sim/redis/store_state.h"

/* The context for exporting one file. */
struct export_context {
    struct world *world;
    uint32_t redis_id, file;
    uint64_t date_ms; /* The Unix time of simulated time 0. */
    ref buffer;       /* A buffer for generating values, or 0 until it is needed. */
    uint32_t buffer_bytes;
    uint32_t is_aof_base; /* 1 if the file is an AOF base. */
    bool is_stable;       /* The header must not depend on the time, the server or the name. */
    const struct keyspace *keys; /* The keys in the file, for a snapshot or an AOF base. */
};
/* Returns a buffer for `bytes` bytes and a NUL. */
char *export_buffer(struct export_context *context, uint32_t bytes);

/* --- snapshot.c ------------------------------------------------------------------------------- */
/* A part_writer that writes a whole snapshot. `user` is a struct export_context. */
void rdb_write_snapshot(struct output *output, void *user);

/* --- rdb_values.c: RDB encodings of values
 * -------------------------------------------------------- */
void rdb_write_length(struct output *output, uint64_t length);
void rdb_write_raw_string(struct output *output, struct string value);
/* Uses the shorter integer encoding where possible. */
void rdb_write_string(struct output *output, struct string value);
/* These write a value's type and, after the key's name, the value itself. */
unsigned rdb_type(const struct object *object);
void rdb_write_object(struct output *output, const struct region *region,
                      const struct object *object);
/* A listpack consists of a header with the total size, the elements, and this end marker. */
#define LISTPACK_END 0xffu
uint32_t listpack_element_bytes(struct string value);
void listpack_begin(struct output *output, uint64_t bytes, uint32_t elements);
void listpack_write_element(struct output *output, struct string value);

/* --- streams.c -------------------------------------------------------------------------------- */
void rdb_write_stream(struct output *output, const struct region *region,
                      const struct object *object);
void resp_write_stream(struct output *output, const struct region *region, struct string name,
                       const struct object *object);
void resp_write_stream_edit(struct output *output, struct string name, const struct edit *edit);

/* --- commands.c: RESP commands ---------------------------------------------------------------- */
void resp_write_array_header(struct output *output, uint64_t count);
void resp_write_bulk(struct output *output, struct string value);
/* Writes a whole command from space-separated words. */
void resp_write_command(struct output *output, const char *command);
void resp_write_select(struct output *output, uint32_t database);
void resp_write_number(struct output *output, uint64_t number);
/* A part_writer for an AOF base that consists of commands (aof-use-rdb-preamble no). */
void aof_write_base(struct output *output, void *user);

/* --- aof_file.c: incremental AOF files -------------------------------------------------------- */
void aof_export_incremental(struct output *output, struct export_context *context);

#endif
