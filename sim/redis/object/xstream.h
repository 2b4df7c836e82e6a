/*
 * Redis streams (t_stream.c of Redis 7.0). The prefix x, taken from their commands, distinguishes
 * them from random number streams.
 *
 * Entries are stored in nodes, each of which is a listpack in Redis. A deleted entry keeps its slot
 * and its bytes until all entries of its node are deleted.
 */
#ifndef SIM_REDIS_OBJECT_XSTREAM_H
#define SIM_REDIS_OBJECT_XSTREAM_H

#include "sim/redis/object/object.h"
#include "sim/redis/object/sorted.h"

#define XID_BYTES     44u  /* Buffer size for an ID as text. */
#define XREAD_UNKNOWN (-1) /* The number of entries that a group has read is unknown. */

struct xentry {
    struct xid id;
    ref packed_fields; /* Packed strings: field, value, ... */
    uint32_t bytes, count;
    uint32_t deleted;
};

struct xnode {
    struct xid id;         /* ID of the first entry. */
    struct vector entries; /* struct xentry */
    uint32_t live_count;
    uint32_t preallocated_bytes; /* Bytes that Redis preallocates for a node, until the next node
                                    starts. */
    uint64_t bytes;              /* Size of the listpack, excluding the two entry counts. */
};

struct xpending {
    struct xid id;
    uint64_t time_ms, deliveries;
    ref consumer;
};

struct xconsumer {
    struct name_key name;
    struct id_index pending; /* struct xid */
    ref self;
    uint64_t seen_ms;
    uint64_t id_bytes; /* Size of the pending IDs in RESP. */
};

struct xgroup {
    struct name_key name;
    struct xid last_id; /* Last delivered ID. */
    int64_t entries_read;
    struct id_index pending;   /* struct xpending */
    struct sequence consumers; /* Sorted by name. */
};

struct xstream {
    struct xid last_id, max_deleted_id;
    uint64_t entries_added;
    struct id_index nodes;  /* struct xnode */
    struct sequence groups; /* Sorted by name. */
};

static inline struct xstream *xstream_of(const struct region *region, const struct object *object)
{
    return arena_at(region, object->stream);
}

/* --- xstream_entries.c ------------------------------------------------------------------------ */

struct string xid_to_string(struct xid id, char buffer[XID_BYTES]);
struct string xnumber_to_string(int64_t number, char buffer[XID_BYTES]);
/* Parses an ID such as "5-1". If it has no sequence number, as in "5", `seq` is used. */
bool xid_parse(struct string input, uint64_t seq, struct xid *id);

/* These return the first entry >= id, the last entry <= id and the entry with this ID,
 * respectively. They return NULL if there is no such entry. */
struct xentry *xentry_ceiling(const struct region *region, const struct object *object,
                              struct xid id);
struct xentry *xentry_floor(const struct region *region, const struct object *object,
                            struct xid id);
struct xentry *xentry_find(const struct region *region, const struct object *object, struct xid id);
/* Returns the ID of the first entry, or 0-0 if the stream is empty. */
struct xid xstream_first(const struct region *region, const struct object *object);

/* Returns whether an entry whose fields and values total `bytes` fits into the last node. */
bool xentry_fits_last_node(const struct region *region, const struct object *object,
                           uint64_t bytes);
void xentry_add(struct region *region, struct object *object, struct xid id,
                const char *packed_fields, const char *end);
void xentry_delete(struct region *region, struct object *object, struct xid id);
void xentries_trim(struct region *region, struct object *object, uint64_t length);

/* xnode_memory returns the memory of a node's listpack, and xnode_elements passes each of its
 * elements to a callback. */
typedef void xelement_callback(void *user, struct string element);
uint64_t xnode_memory(const struct xnode *node);
void xnode_elements(const struct region *region, const struct xnode *node, xelement_callback *emit,
                    void *user);

/* --- xstream_groups.c ------------------------------------------------------------------------- */

/* `object` may be NULL. */
struct xgroup *xgroup_find(const struct region *region, const struct object *object,
                           struct string name);
/* Returns a group's entries-read counter after it receives entry `id`, given the previous value. */
int64_t xgroup_next_entries_read(const struct region *region, const struct object *object,
                                 int64_t entries_read, struct xid id);
/* Gets the number of entries that the group has not read. Returns false if deletions make the
 * number unknown. */
bool xgroup_lag(const struct region *region, const struct object *object,
                const struct xgroup *group, int64_t *lag);
void xgroup_edit(struct region *region, struct object *object, const struct edit *edit);
void xgroup_destroy(struct region *region, struct object *object, struct xgroup *group);

/* --- object_stream.c -------------------------------------------------------------------------- */

/* The contribution of one part of a stream to the stream's sizes. */
struct xsizes {
    uint64_t memory, rdb;
    uint64_t aof; /* Excludes the key, which each command repeats. */
    uint32_t commands;
};
#define XBRANCH_BYTES 24u /* Average size of a radix tree node. */
#define XTREE_BYTES   48u /* Size of an empty radix tree. */
void xsizes_account(struct object *object, struct xsizes sizes, bool add);
uint64_t xid_rdb_bytes(struct xid id);
uint64_t xid_resp_bytes(struct xid id);

/* An xcommand is one edit: its arguments, followed by the fields and values of an entry. */
#define XCOMMAND_ARGS_MAX 12u
struct xcommand {
    enum edit_op op;
    uint32_t count;
    struct string args[XCOMMAND_ARGS_MAX];
    char buffers[4][XID_BYTES];
    const struct xentry *entry; /* May be NULL. */
};
/* Builds the XCLAIM that recreates this pending entry. With `last`, it also advances the group. */
void xcommand_claim(struct xcommand *command, struct string group, struct string consumer,
                    const struct xpending *pending, const struct xid *last);
/* Builds XGROUP CREATE or XGROUP SETID. */
void xcommand_group(struct xcommand *command, enum edit_op op, struct string group, struct xid last,
                    int64_t entries_read);
/* xstream_commands passes the edits that recreate a stream to this callback. XSETID comes last. */
typedef void xcommand_callback(void *user, const struct xcommand *command);
void xstream_commands(const struct region *region, const struct object *object,
                      xcommand_callback *emit, void *user);

#endif
