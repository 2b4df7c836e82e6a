/*
 * Indexes sorted by ID or by name, which stand in for the radix trees of a Redis stream.
 *
 * An item of a `struct id_index` begins with its ID. An item of an index by name is a ref to a
 * struct that begins with a `struct name_key`.
 */
#ifndef SIM_REDIS_OBJECT_SORTED_H
#define SIM_REDIS_OBJECT_SORTED_H

#include "sim/net/redis_string.h"
#include "sim/redis/object/sequence.h"

/* The ID of a stream entry. */
struct xid {
    uint64_t ms, seq;
};
#define XID_FIRST ((struct xid){0, 0})
#define XID_LAST  ((struct xid){UINT64_MAX, UINT64_MAX})

static inline bool xid_before(struct xid a, struct xid b)
{
    return a.ms != b.ms ? a.ms < b.ms : a.seq < b.seq;
}
static inline bool xid_equals(struct xid a, struct xid b)
{
    return a.ms == b.ms && a.seq == b.seq;
}
/* Returns the next ID. XID_LAST wraps around to XID_FIRST. */
static inline struct xid xid_after(struct xid id)
{
    return (struct xid){id.ms + (id.seq == UINT64_MAX), id.seq + 1};
}

struct id_index {
    struct sequence items;
    uint32_t branches; /* Nodes that a radix tree of these IDs would have, excluding the root. */
};

/* These return the first item >= id, the last item <= id, the first item > id and the item with
 * this ID, respectively. They return NULL if there is no such item. */
void *id_index_ceiling(const struct region *region, const struct id_index *index, struct xid id);
void *id_index_floor(const struct region *region, const struct id_index *index, struct xid id);
void *id_index_next(const struct region *region, const struct id_index *index, struct xid id);
void *id_index_find(const struct region *region, const struct id_index *index, struct xid id);
/* Adds an item whose ID is not in the index yet. Other items may move. Returns NULL if the
 * region is full. */
void *id_index_add(struct region *region, struct id_index *index, struct xid id,
                   uint32_t item_bytes);
/* The ID must exist. */
void id_index_remove(struct region *region, struct id_index *index, struct xid id);

struct name_key {
    ref at; /* NUL-terminated. */
    uint32_t bytes;
};
static inline struct string name_key_string(const struct region *region, const struct name_key *key)
{
    return (struct string){arena_at(region, key->at), key->bytes};
}
void *name_index_find(const struct region *region, const struct sequence *index,
                      struct string name);
/* Returns the item after `key`, or the first item if `key` is NULL. Returns NULL at the end. */
void *name_index_next(const struct region *region, const struct sequence *index,
                      const struct name_key *key);
/* Adds a zeroed struct whose name is not in the index yet. The struct never moves. Returns NULL
 * if the region is full. */
void *name_index_add(struct region *region, struct sequence *index, struct string name,
                     uint32_t bytes);
/* The name must be in the index. */
ref name_index_get_ref(const struct region *region, const struct sequence *index,
                       struct string name);
void name_index_remove(struct region *region, struct sequence *index, const struct name_key *key,
                       uint32_t bytes);

#endif
