/* Snapshots and append only files in the formats of Redis 7.0 (rdb.c, aof.c, listpack.c). */
#ifndef SIM_REDIS_FORMATS_FORMATS_H
#define SIM_REDIS_FORMATS_FORMATS_H

#include "sim/redis/formats/output.h"
#include "sim/redis/store_state.h"

/* What it takes to write one file. */
struct writing {
    struct world *world;
    uint32_t store, file;
    uint64_t date_ms; /* since 1970, when the simulated clock stood at 0 */
    ref room;         /* for values that are spelled out; 0 none yet */
    uint32_t room_bytes;
    uint32_t base;               /* 1: it is the base of a log */
    const struct keyspace *keys; /* that the file holds, of a snapshot or a base */
};
/* Room for so many bytes and a NUL. */
char *writing_room(struct writing *writing, uint32_t bytes);

/* --- snapshot.c ------------------------------------------------------------------------------- */
/* part_writers of a struct writing: all that the file has */
void snapshot_write(struct output *output, void *what);

/* --- packed.c: values in one piece, as a snapshot has them ------------------------------------ */
void rdb_length(struct output *output, uint64_t length);
void rdb_raw(struct output *output, struct string word);
void rdb_word(struct output *output, struct string word); /* an integer takes less */
/* The kind of value and, after the key's name, the value. */
unsigned rdb_type(const struct object *object);
void rdb_object(struct output *output, const struct region *region, const struct object *object);
/* A listpack: its head, which says the bytes of all elements, then these, then its end. */
#define LISTPACK_END 0xffu
uint32_t element_bytes(struct string word);
void listpack_begin(struct output *output, uint64_t bytes, uint32_t elements);
void element_write(struct output *output, struct string word);

/* --- streams.c -------------------------------------------------------------------------------- */
void rdb_stream(struct output *output, const struct region *region, const struct object *object);
void resp_stream(struct output *output, const struct region *region, struct string name,
                 const struct object *object);
void resp_stream_edit(struct output *output, struct string name, const struct edit *edit);

/* --- commands.c: as RESP writes them ---------------------------------------------------------- */
void resp_head(struct output *output, uint64_t words);
void resp_word(struct output *output, struct string word);
void resp_words(struct output *output, const char *words); /* a whole command, with blanks */
void resp_select(struct output *output, uint32_t database);
void resp_time(struct output *output, uint64_t time_ms);
/* The keys of a base that is a log itself (aof-use-rdb-preamble no): a part_writer. */
void base_write(struct output *output, void *what);

/* --- aof_file.c: an incremental file
 * --------------------------------------------------------------- */
void log_write_parts(struct output *output, struct writing *writing);

#endif
