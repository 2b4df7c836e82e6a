/*
 * Writers for RDB snapshots and AOF files in the formats of Redis 7.0 (rdb.c, aof.c, listpack.c).
 */
#ifndef SIM_REDIS_FORMATS_FORMATS_H
#define SIM_REDIS_FORMATS_FORMATS_H

#include "sim/redis/formats/output.h"
#include "sim/redis/store_state.h"

/* The context for exporting one file. */
struct writing {
    struct world *world;
    uint32_t store, file;
    uint64_t date_ms; /* The Unix time of simulated time 0. */
    ref room;         /* A buffer for generating values, or 0 until it is needed. */
    uint32_t room_bytes;
    uint32_t base;               /* 1 if the file is an AOF base. */
    const struct keyspace *keys; /* The keys in the file, for a snapshot or an AOF base. */
};
/* Returns a buffer for `bytes` bytes and a NUL. */
char *writing_buffer(struct writing *writing, uint32_t bytes);

/* --- snapshot.c ------------------------------------------------------------------------------- */
/* A part_writer that writes a whole snapshot. `user` is a struct export_context. */
void snapshot_write(struct output *output, void *what);

/* --- rdb_values.c: RDB encodings of values
 * -------------------------------------------------------- */
void rdb_length(struct output *output, uint64_t length);
void rdb_raw(struct output *output, struct string word);
/* Uses the shorter integer encoding where possible. */
void rdb_word(struct output *output, struct string word);
/* These write a value's type and, after the key's name, the value itself. */
unsigned rdb_type(const struct object *object);
void rdb_object(struct output *output, const struct region *region, const struct object *object);
/* A listpack consists of a header with the total size, the elements, and this end marker. */
#define LISTPACK_END 0xffu
uint32_t element_bytes(struct string word);
void listpack_begin(struct output *output, uint64_t bytes, uint32_t elements);
void element_write(struct output *output, struct string word);

/* --- streams.c -------------------------------------------------------------------------------- */
void rdb_stream(struct output *output, const struct region *region, const struct object *object);
void resp_stream(struct output *output, const struct region *region, struct string name,
                 const struct object *object);
void resp_stream_edit(struct output *output, struct string name, const struct edit *edit);

/* --- commands.c: RESP commands ---------------------------------------------------------------- */
void resp_head(struct output *output, uint64_t words);
void resp_word(struct output *output, struct string word);
/* Writes a whole command from space-separated words. */
void resp_words(struct output *output, const char *words);
void resp_select(struct output *output, uint32_t database);
void resp_time(struct output *output, uint64_t time_ms);
/* A part_writer for an AOF base that consists of commands (aof-use-rdb-preamble no). */
void base_write(struct output *output, void *what);

/* --- aof_file.c: incremental AOF files -------------------------------------------------------- */
void aof_export_incremental(struct output *output, struct writing *writing);

#endif
