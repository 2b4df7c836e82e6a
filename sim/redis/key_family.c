/*
 * Finds a key's latest journal entry across a family, that is, the Redis servers that have ever
 * replicated from one another.
 *
 * Data that one server has lost may come back from a replica, and a newer value supersedes it, so a
 * key's entries form a single chain for the whole family. Servers that have never replicated from
 * one another have separate chains.
 */
#include "sim/redis/store_state.h"

static uint32_t last_entry_on_member(const struct world *world, uint32_t member, uint32_t key)
{
    uint32_t id = journal_store(world, member);
    const struct key_row *row = id == 0 ? NULL : key_row(world, &store_at(world, id)->keys, key);
    return row == NULL ? 0 : row->last;
}

static COLD uint32_t family_latest_entry(const struct world *world, uint32_t first, uint32_t key,
                                         uint32_t tip)
{
    for (uint32_t i = ledger_next_kin(world, first); i != first; i = ledger_next_kin(world, i)) {
        uint32_t last = last_entry_on_member(world, i, key);
        tip = last > tip ? last : tip;
    }
    return tip;
}

uint32_t key_tip(const struct world *world, uint32_t store, uint32_t key)
{
    uint32_t first = ledger_member(world, store);
    return family_latest_entry(world, first, key, last_entry_on_member(world, first, key));
}

uint32_t key_row_tip(const struct world *world, const struct keyspace *keys,
                     const struct key_row *row, uint32_t key)
{
    bool has_no_family = ledger_next_kin(world, keys->member) == keys->member;
    return has_no_family ? row->last : family_latest_entry(world, keys->member, key, row->last);
}

void key_families_join(struct world *world, uint32_t store, uint32_t other)
{
    uint32_t first = ledger_member(world, store), member = first;
    if (ledger_are_kin(world, first, ledger_member(world, other)))
        return;
    do {
        uint32_t id = journal_store(world, member);
        struct keyspace *keys = id == 0 ? NULL : &store_at(world, id)->keys;
        for (uint32_t key = UINT32_MAX; keys != NULL && key_next(world, keys, &key) != NULL;)
            journal_merge(world, key_tip(world, store, key), key_tip(world, other, key));
        member = ledger_next_kin(world, member);
    } while (member != first);
}

void key_family_leave(struct world *world, uint32_t store)
{
    uint32_t first = ledger_member(world, store);
    if (first == 0) /* The server's settings were rejected, so it never held a key. */
        return;
    uint32_t successor = ledger_next_kin(world, first);
    while (successor != first && journal_store(world, successor) == 0)
        successor = ledger_next_kin(world, successor);
    if (successor == first)
        return;
    struct keyspace *keys = &store_at(world, store)->keys;
    struct keyspace *successor_keys = &store_at(world, journal_store(world, successor))->keys;
    const struct key_row *row;
    for (uint32_t key = UINT32_MAX; (row = key_next(world, keys, &key)) != NULL;) {
        struct key_row *successor_row =
            row->last == 0 ? NULL : key_need(world, successor_keys, key);
        if (successor_row != NULL && successor_row->last < row->last)
            successor_row->last = row->last;
    }
}
