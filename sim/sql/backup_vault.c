/*
 * Stores the log records that backups contain, once for the whole simulation, so a nightly dump
 * costs only the rows of its day. The records form branches. A branch continues from a position of
 * another branch, as a log does after a crash or a promotion.
 */
#include "sim/sql/replica_state.h"

struct line {
    struct tip from;
    struct vector records;
};

static struct line *vault_branch_at(const struct world *world, uint32_t branch)
{
    return vector_at_sized(&world->region, &world->vault, branch - 1, sizeof(struct line));
}

const struct sql_record *vault_record(const struct world *world, struct tip tip, uint32_t position)
{
    const struct line *branch = vault_branch_at(world, tip.branch);
    while (position <= branch->from.count)
        branch = vault_branch_at(world, branch->from.branch);
    return vector_at_sized(&world->region, &branch->records, position - branch->from.count - 1,
                           sizeof(struct sql_record));
}

/* Returns the length of the prefix that `tip` shares with the log of `db`, or with `other` if
 * `db` is NULL. */
static uint32_t common_prefix_length(const struct world *world, struct tip tip, struct tip other,
                                     const struct sql *db)
{
    uint32_t low = 0, high = tip.count < other.count ? tip.count : other.count;
    while (low < high) {
        uint32_t middle = high - (high - low) / 2;
        if (same_commit(vault_record(world, tip, middle), db != NULL
                                                              ? sql_record(world, db, middle)
                                                              : vault_record(world, other, middle)))
            low = middle;
        else
            high = middle - 1;
    }
    return low;
}

uint32_t vault_common_prefix(const struct world *world, struct tip a, struct tip b)
{
    return common_prefix_length(world, a, b, NULL);
}

uint32_t vault_common_with_log(const struct world *world, struct tip tip, uint32_t id)
{
    const struct sql *db = sql_of(world, id);
    return common_prefix_length(world, tip, (struct tip){.count = db->log.records.count}, db);
}

struct tip vault_tip_at_time(const struct world *world, struct tip tip, uint64_t time_ns)
{
    uint32_t low = 0, high = tip.count;
    while (low < high) {
        uint32_t middle = high - (high - low) / 2;
        if (vault_record(world, tip, middle)->time_ns <= time_ns)
            low = middle;
        else
            high = middle - 1;
    }
    return (struct tip){tip.branch, low};
}

/* Returns a branch that ends at the tip, creating one if needed, or 0 if the region is full. */
static uint32_t vault_branch_ending_at(struct world *world, struct tip tip)
{
    const struct line *existing = tip.branch == 0 ? NULL : vault_branch_at(world, tip.branch);
    if (existing != NULL && existing->from.count + existing->records.count == tip.count)
        return tip.branch;
    struct line *branch = vector_push(&world->region, &world->vault, sizeof *branch);
    if (branch == NULL)
        return 0;
    branch->from = tip;
    return world->vault.count;
}

struct tip vault_store(struct world *world, uint32_t id, uint32_t count)
{
    struct tip *stored = &replication_state_of(world, id)->vault_tip;
    stored->count = vault_common_with_log(world, *stored, id);
    if (count <= stored->count)
        return (struct tip){stored->branch, count};
    uint32_t branch = vault_branch_ending_at(world, *stored);
    while (branch != 0 && stored->count < count) {
        struct sql_record *record =
            vector_push(&world->region, &vault_branch_at(world, branch)->records, sizeof *record);
        if (record == NULL)
            break;
        stored->branch = branch;
        *record = *sql_record(world, sql_of(world, id), ++stored->count);
    }
    return *stored;
}
