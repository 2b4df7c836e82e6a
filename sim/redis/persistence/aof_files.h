/*
 * The files of the AOF: their names, the manifest, and the range of commands that each file holds.
 */
#ifndef SIM_REDIS_PERSISTENCE_AOF_FILES_H
#define SIM_REDIS_PERSISTENCE_AOF_FILES_H

#include "sim/engine/text.h"
#include "sim/machine/machine.h"

#define AOF_NAME      "appendonly.aof"
#define MANIFEST_NAME "appendonly.aof.manifest"
#define MANIFEST_TEMP "temp-appendonly.aof.manifest"
#define MANIFEST_FSYNC_ERROR                                                                       \
    "Fail to fsync the temp AOF file " MANIFEST_TEMP ": Input/output error."
struct aof_segment {
    uint32_t from, to;
    uint32_t writer; /* The writer whose positions `from` and `to` refer to. */
    uint16_t select; /* Database of the leading SELECT plus 1, or 0 if there is no SELECT. */
    uint16_t joins;  /* Continues the previous segment, with at most a SELECT in between. */
    uint64_t offset;
};
enum manifest_mark { MANIFEST_BASE, MANIFEST_BASE_TYPE, MANIFEST_FIRST, MANIFEST_LAST };
/* BASE_UPGRADED is the single file of Redis 6, which keeps its name when Redis 7 adopts it. */
enum base_type { BASE_NONE, BASE_RDB, BASE_AOF, BASE_UPGRADED };
enum incr_mark { INCR_SEGMENTS, INCR_CURSOR_BYTES, INCR_CURSOR_POSITION };
enum snapshot_mark {
    SNAPSHOT_POSITION,
    SNAPSHOT_KEYS,
    SNAPSHOT_BYTES,
    SNAPSHOT_PICTURE, /* From journal_picture_take: the lineage that the snapshot holds. */
    SNAPSHOT_REPLID,  /* 0 if the snapshot has no replication information. */
    SNAPSHOT_OFFSET
};
#define AOF_BASE_NAME(mark)                                                                        \
    (aof_base_name((mark)[MANIFEST_BASE], (mark)[MANIFEST_BASE_TYPE]).string)
#define AOF_INCR_NAME(sequence) (aof_incr_name(sequence).string)
struct label aof_base_name(uint64_t sequence, uint64_t type);
struct label aof_incr_name(uint64_t sequence);
uint64_t manifest_bytes(const uint64_t mark[4]);
uint32_t manifest_file(const struct world *world, uint32_t id);
/* Writes a new manifest next to the old one. `what` is delivered when it is on disk, and the
 * caller then calls manifest_switch. */
bool manifest_write(struct world *world, uint32_t id, const uint64_t mark[4], uint8_t what);
void manifest_log_error(struct world *world, uint32_t id, enum file_error error);
void manifest_switch(struct world *world, uint32_t id);
const struct aof_segment *aof_segment(const struct world *world, const struct file *file,
                                      uint64_t i);
/* Returns segment *i merged with the segments that continue it, and advances *i past them. */
struct aof_segment aof_run(const struct world *world, const struct file *file, uint64_t *i);
/* Records a run of commands from the AOF buffer that was written at `offset`. */
void aof_segment_write(struct world *world, uint32_t file, struct aof_segment run, uint64_t offset);
/* Records that the file was truncated after this position. */
void aof_segment_cut(struct world *world, uint32_t file, uint64_t position);
/* Returns the last position whose command fits completely in the first `length` bytes.
 * *end_bytes is the offset at which that command ends. */
uint64_t aof_last_complete_position(const struct world *world, uint32_t file, uint64_t length,
                                    uint64_t *end_bytes);

#endif
