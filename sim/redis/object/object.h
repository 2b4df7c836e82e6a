/*
 * Values that are changed piece by piece: lists, sets, sorted sets, hashes, and strings that grow.
 *
 * A value that was set at once stands in the journal, and needs none of this.  All of an object is
 * in the arena: it is copied with the world.  Each change comes as an edit, a command of the log,
 * so a live store, a replica and a start from files do the same.
 */
#ifndef SIM_REDIS_OBJECT_OBJECT_H
#define SIM_REDIS_OBJECT_OBJECT_H

#include "sim/engine/text.h"
#include "sim/redis/object/dict.h"
#include "sim/redis/object/sequence.h"

enum object_type {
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
    uint32_t type;  /* enum object_type */
    uint32_t large; /* it has the encoding for many or long elements, and keeps it */
    struct dict dict;
    struct sequence order;
    union {
        struct {
            ref text; /* of a string: so many bytes, closed by a NUL */
            uint32_t text_bytes, text_limit;
        };
        struct {
            ref head;                  /* of a stream: struct xstream */
            uint32_t length, commands; /* its entries, and its commands in a rewritten log */
        };
    };
    uint32_t longest; /* element that it ever had */
    /* With more elements, or longer ones, it becomes large: the store's settings, at each edit. */
    uint32_t entries_most, value_most;
    /* Running sums, so that no size needs a walk over all elements.  What they count is the kind's:
     */
    uint64_t packed; /* in one piece of memory, as a listpack */
    uint64_t loose;  /* one by one */
    uint64_t bulks;  /* as RESP writes them */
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
    EDITS
};

/* An edit as the journal keeps it. */
struct edit {
    enum edit_op op;
    const char *words; /* packed (sim/net/redis_string.h) */
    const char *end;
};
uint32_t edit_packed_bytes(const struct string *words, uint32_t count);
void edit_pack(char *to, enum edit_op op, const struct string *words, uint32_t count);
struct edit edit_unpack(const char *at, uint32_t bytes);
const char *edit_command(enum edit_op op); /* "HSET" */
enum object_type edit_type(enum edit_op op);

/* Bytes of a value without its key: in memory with the object's head, in a snapshot, and as the
 * commands of a rewritten log, which name the key. */
struct object_sizes {
    uint64_t memory, rdb, aof;
};

/* Elements of a value as the words of one edit, by which another key gets the same (RENAME, COPY).
 */
#define PIECE_WORDS 128u
struct object_piece {
    uint32_t next;                    /* how many elements came before: 0 at first */
    uint32_t count;                   /* of words */
    struct string words[PIECE_WORDS]; /* of the object itself, or in `digits` */
    char digits[PIECE_WORDS / 2][32]; /* room for scores, which are no words */
};

struct object_kind {
    const char *name; /* TYPE says it */
    void (*edit)(struct region *region, struct object *object, const struct edit *edit);
    void (*sizes)(const struct object *object, uint32_t key_bytes, struct object_sizes *sizes);
    /* MEMORY USAGE, without the key: what Redis asks for, and it looks at `samples` elements. */
    uint64_t (*usage)(const struct region *region, const struct object *object, uint32_t samples);
    const char *(*encoding)(const struct object *object);
    void (*release)(struct region *region, struct object *object); /* what its elements take */
    /* The words of the edit `refill` from the element `next` on, which goes behind them; as many as
     * there is room for.  False: there are no more elements. */
    bool (*piece)(const struct region *region, const struct object *object,
                  struct object_piece *piece);
    enum edit_op refill; /* EDIT_HSET: pairs of words */
};
void object_set_text(struct region *region, struct object *string, struct string text);
extern const struct object_kind *const object_kinds[OBJECT_TYPES];
extern const struct object_kind string_kind, list_kind, set_kind, zset_kind, hash_kind,
    xstream_kind;

/* --- listpack.c: elements in one piece of memory (listpack.c of Redis 7.0) ---------------------
 */

#define LISTPACK_EMPTY 7u /* its head and its end */
uint32_t listpack_bytes(struct string element);
/* Commands of so many elements each in a rewritten log (AOF_REWRITE_ITEMS_PER_CMD): their heads.
 * `words`: for each element. */
uint64_t rewrite_heads_bytes(uint32_t name_bytes, uint32_t key_bytes, uint32_t count,
                             uint32_t words);
uint64_t rdb_word_bytes(struct string word); /* in a snapshot, by itself */

#endif
