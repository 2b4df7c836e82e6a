/*
 * Redis values that are modified incrementally: lists, sets, sorted sets, hashes, streams, and
 * strings that grow.
 *
 * A value that was set in one piece is stored in the journal and needs no object. An object lives
 * entirely in the arena, so it is copied with the world. Every change arrives as an edit, which is
 * an AOF command, so a live server, a replica and a server that loads its files all behave the
 * same.
 */
#ifndef SIM_REDIS_OBJECT_OBJECT_H
#define SIM_REDIS_OBJECT_OBJECT_H

#include "sim/engine/text.h"
#include "sim/redis/object/dict.h"
#include "sim/redis/object/sequence.h"

enum object_type : uint32_t {
    OBJECT_NONE,
    OBJECT_STRING,
    OBJECT_LIST,
    OBJECT_SET,
    OBJECT_ZSET,
    OBJECT_HASH,
    OBJECT_STREAM,
    OBJECT_TYPES
};

struct object {
    enum object_type type;
    /* The object has switched permanently to the encoding for many or long elements. */
    uint32_t large;
    struct dict dict;
    struct sequence order;
    union {
        struct {
            ref text; /* A string's bytes, followed by a NUL. */
            uint32_t text_bytes, text_capacity;
        };
        struct {
            ref stream; /* A stream's struct xstream. */
            /* The stream's entries, and its commands in a rewritten AOF. */
            uint32_t length, commands;
        };
    };
    uint32_t longest; /* The longest element that the object has ever had. */
    /* The object becomes large beyond these limits, which are copied from the server's settings
     * at each edit. */
    uint32_t entries_most, value_most;
    /* Running totals, so that computing a size needs no scan. Their exact meaning depends on the
     * type. */
    uint64_t packed_bytes; /* The bytes in a contiguous encoding, such as a listpack. */
    uint64_t heap_bytes;   /* The bytes when the elements are allocated individually. */
    uint64_t resp_bytes;   /* The bytes as RESP bulk strings. */
};

static inline uint32_t object_count(const struct object *object)
{
    if (object->type == OBJECT_STREAM)
        return object->length;
    return object->order.count != 0 ? object->order.count : object->dict.rows.count;
}

enum edit_op {
#define EDIT(id, command, type) EDIT_##id,
#include "sim/redis/object/edits.def"
#undef EDIT
    EDIT_COUNT
};

/* An edit as the journal stores it. */
struct edit {
    enum edit_op op;
    const char *words; /* The packed arguments (sim/net/redis_string.h). */
    const char *end;
};
uint32_t edit_packed_bytes(const struct string *argv, uint32_t argc);
void edit_pack(char *out, enum edit_op op, const struct string *argv, uint32_t argc);
struct edit edit_unpack(const char *packed, uint32_t bytes);
const char *edit_command(enum edit_op op); /* For example, "HSET". */
enum object_type edit_type(enum edit_op op);

/* The size of a value without its key: in memory (including the object header), in a snapshot,
 * and as commands in a rewritten AOF (which do include the key). */
struct object_sizes {
    uint64_t memory, rdb, aof;
};

/* A batch of a value's elements, as the arguments of an edit that copies them to another key
 * (RENAME, COPY). */
#define BATCH_ARGS_MAX 128u
struct object_batch {
    uint32_t next;                       /* The number of elements already returned, initially 0. */
    uint32_t count;                      /* The number of arguments. */
    struct string args[BATCH_ARGS_MAX];  /* These point into the object or into `digits`. */
    char digits[BATCH_ARGS_MAX / 2][32]; /* Buffers for scores, which are not stored as strings. */
};

struct object_kind {
    const char *name; /* The name that TYPE returns. */
    void (*edit)(struct region *region, struct object *object, const struct edit *edit);
    void (*sizes)(const struct object *object, uint32_t key_bytes, struct object_sizes *sizes);
    /* Computes MEMORY USAGE without the key, from the sizes that Redis requests from its
     * allocator. It samples `samples` elements. */
    uint64_t (*usage)(const struct region *region, const struct object *object, uint32_t samples);
    const char *(*encoding)(const struct object *object);
    void (*release)(struct region *region, struct object *object); /* Frees the elements. */
    /* Fills `batch` with as many arguments for the `insert_op` edit as fit, starting at element
     * `next`, and advances `next`. Returns false if there are no more elements. */
    bool (*next_batch)(const struct region *region, const struct object *object,
                       struct object_batch *batch);
    enum edit_op insert_op; /* The edit that inserts a batch, such as EDIT_HSET for pairs. */
};
void object_set_text(struct region *region, struct object *string, struct string text);
extern const struct object_kind *const object_kinds[OBJECT_TYPES];
extern const struct object_kind string_kind, list_kind, set_kind, zset_kind, hash_kind,
    xstream_kind;

/* --- listpack.c: encoded sizes (listpack.c of Redis 7.0) -------------------------------------- */

#define LISTPACK_EMPTY 7u /* The header and the end marker. */
uint32_t listpack_bytes(struct string element);
/* Returns the size of the command headers for `count` elements in a rewritten AOF, which has
 * AOF_REWRITE_ITEMS_PER_CMD elements per command. */
uint64_t rewrite_headers_bytes(uint32_t name_bytes, uint32_t key_bytes, uint32_t count,
                               uint32_t args_per_element);
uint64_t rdb_string_bytes(struct string value); /* The size of a standalone string in a snapshot. */

#endif
