/* Counts safe, at-risk and lost writes, one authoritative store at a time. See write_totals.h. */
#include "sim/ledger/write_totals.h"

#include "sim/engine/minmax.h"
#include "sim/ledger/ledger_state.h"

/* The writes of which one member is the authority. */
struct authority_writes {
    uint64_t acked;
    uint64_t causes[LOST_CAUSES];
    uint32_t discarded_by[LOST_CAUSES]; /* A member, or 0 for the authority itself. */
};

/* --- Peers ------------------------------------------------------------------------------------ */

/* Returns 0 if the member's store was removed. */
static uint32_t find_member_store(const struct world *world, uint32_t member)
{
    const uint32_t id = member_at(world, member)->component;
    if (component_at(world, id)->kind != member_at(world, member)->kind ||
        ledger_member(world, id) != member)
        return 0;
    return id;
}

static uint64_t count_unshared_writes(const struct world *world, uint32_t member, uint32_t peer)
{
    const struct ledger_keeper *keeper = member_keeper(world, member);
    const uint32_t id = find_member_store(world, member), other = find_member_store(world, peer);
    if (keeper->count_unshared == NULL || id == 0 || other == 0)
        return 0;
    return keeper->count_unshared(world, id, other);
}

static uint32_t find_rival_master(const struct world *world, uint32_t member)
{
    if (member_keeper(world, member)->count_unshared == NULL ||
        !ledger_member_is_master(world, member))
        return 0;

    for (uint32_t peer = member; (peer = ledger_next_kin(world, peer)) != member;)
        if (member_at(world, peer)->group == member_at(world, member)->group &&
            ledger_member_is_master(world, peer))
            return peer;
    return 0;
}

static bool is_account_of_authority(const struct world *world, const struct ledger_account *account,
                                    uint32_t member)
{
    return account->acked != 0 && account->member != 0 &&
           ledger_are_kin(world, account->member, member) && account_is_own(world, account) &&
           ledger_authority(world, account) == member;
}

/* --- Lost writes ------------------------------------------------------------------------------ */

/* The authority never received these writes, so the store that accepted them knows the cause. */
static void add_unreplicated_causes(const struct world *world, const struct ledger_account *account,
                                    const struct ledger_sums *at_authority, uint64_t count,
                                    struct authority_writes *writes)
{
    const struct ledger_sums at_origin = account_sums(world, account, account->member);
    const uint64_t demoted =
        min_u64(count, at_origin.lost[LOST_DEMOTED] -
                           min_u64(at_origin.lost[LOST_DEMOTED], at_authority->lost[LOST_DEMOTED]));
    if (demoted != 0)
        writes->discarded_by[LOST_DEMOTED] = account->member;
    writes->causes[LOST_DEMOTED] += demoted;
    count -= demoted;

    /* Until the client has moved to a promoted replica, the cause is the crash itself. */
    const bool has_moved = ledger_member_reached(world, account) != account->member;
    for (unsigned cause = 0; !has_moved && cause < LOST_CAUSES; cause++) {
        const uint64_t discarded = min_u64(count, at_origin.lost[cause]);
        if (cause == LOST_DEMOTED || discarded == 0)
            continue;
        writes->causes[cause] += discarded;
        writes->discarded_by[cause] = account->member;
        count -= discarded;
    }
    writes->causes[LOST_BEHIND] += count;
}

static struct authority_writes sum_authority_writes(const struct world *world, uint32_t member)
{
    struct authority_writes writes = {0};
    for (uint32_t i = 1; i <= root_of(world)->accounts.count; i++) {
        const struct ledger_account *account = account_at(world, i);
        if (!is_account_of_authority(world, account, member))
            continue;

        const struct ledger_sums sums = account_sums(world, account, member);
        uint64_t unreplicated = account->placed - sums.there;
        for (unsigned cause = 0; cause < LOST_CAUSES; cause++) {
            writes.causes[cause] += sums.lost[cause];
            unreplicated -= sums.lost[cause];
        }
        if (unreplicated != 0)
            add_unreplicated_causes(world, account, &sums, unreplicated, &writes);
        writes.acked += account->acked;
    }
    return writes;
}

static void add_loss_causes(const struct world *world, uint32_t member,
                            const struct authority_writes *writes, uint64_t lost,
                            struct write_totals *totals)
{
    for (unsigned cause = 0; cause < LOST_CAUSES; cause++) {
        struct write_loss *loss = &totals->losses[cause];
        const uint32_t count = (uint32_t)min_u64(lost, writes->causes[cause]);
        const uint32_t origin = writes->discarded_by[cause];
        if (count > loss->count)
            loss->component = find_member_store(world, origin != 0 ? origin : member);
        loss->count += count;
        lost -= count;
    }
}

/* Of the writes that only `peer` holds, those are not lost whose clients still use `peer`. */
static uint64_t count_stranded_writes(const struct world *world, uint32_t member, uint32_t peer)
{
    uint64_t stranded = count_unshared_writes(world, peer, member);
    for (uint32_t i = 1; stranded != 0 && i <= root_of(world)->accounts.count; i++) {
        const struct ledger_account *account = account_at(world, i);
        if (!is_account_of_authority(world, account, peer))
            continue;

        const uint64_t held = account_sums(world, account, peer).there;
        const uint64_t shared = min_u64(held, account_sums(world, account, member).there);
        stranded -= min_u64(stranded, held - shared);
    }
    return stranded;
}

static void add_stranded_writes(const struct world *world, uint32_t member, uint64_t lost,
                                struct write_totals *totals)
{
    uint64_t max = 0;
    for (uint32_t peer = member; (peer = ledger_next_kin(world, peer)) != member;) {
        const uint64_t stranded = min_u64(lost, count_stranded_writes(world, member, peer));
        if (stranded > max_u64(max, totals->stranded))
            totals->stranded_on = find_member_store(world, peer);
        max = max_u64(max, stranded);
    }
    totals->stranded += max;
}

/* The authority records only why it lost these writes itself, such as in a power cut. */
static void add_resynced_writes(const struct world *world, uint32_t member, uint64_t lost,
                                struct write_totals *totals)
{
    uint64_t max = 0;
    for (uint32_t peer = member; (peer = ledger_next_kin(world, peer)) != member;) {
        uint64_t discarded = 0;
        for (uint32_t i = 1; i <= root_of(world)->accounts.count; i++)
            if (is_account_of_authority(world, account_at(world, i), member))
                discarded += account_sums(world, account_at(world, i), peer).lost[LOST_RESYNC];

        discarded = min_u64(lost, discarded);
        if (discarded > max_u64(max, totals->resynced))
            totals->resynced_on = find_member_store(world, peer);
        max = max_u64(max, discarded);
    }
    totals->resynced += max;
}

/* --- Totals ----------------------------------------------------------------------------------- */

static uint64_t count_writes_at_risk(struct world *world, uint32_t member)
{
    const uint32_t id = find_member_store(world, member);
    if (id == 0)
        return 0;
    if (member_at(world, member)->answers == 0)
        return (uint64_t)metric_by_name(world, id, "only_copied");

    /* What Redis has sent to a replica may still be in its own socket buffer. */
    struct value unsynced = {0};
    if (!metric_read_by_name(world, id, "at_risk_cut", &unsynced))
        unsynced.number = metric_by_name(world, id, "at_risk_power");

    /* One of two masters will be demoted, and then its disk does not protect its writes. */
    const uint32_t rival = find_rival_master(world, member);
    if (rival == 0)
        return (uint64_t)unsynced.number;
    return max_u64((uint64_t)unsynced.number, count_unshared_writes(world, member, rival));
}

struct write_totals write_totals_compute(struct world *world)
{
    struct write_totals totals = {0};
    for (uint32_t member = 1; member <= ledger_members(world); member++) {
        struct authority_writes writes = sum_authority_writes(world, member);
        if (writes.acked == 0)
            continue;

        const uint64_t lost = ledger_compute_member_loss(world, member, writes.causes).lost;
        totals.acked += writes.acked;
        totals.lost += lost;
        totals.at_risk += min_u64(writes.acked - lost, count_writes_at_risk(world, member));
        if (lost == 0)
            continue;

        add_loss_causes(world, member, &writes, lost, &totals);
        add_stranded_writes(world, member, lost, &totals);
        add_resynced_writes(world, member, lost, &totals);
    }
    totals.safe = totals.acked - totals.lost - totals.at_risk;
    return totals;
}

enum ledger_cause write_totals_find_cause(const struct write_totals *totals,
                                          const struct write_totals *earlier)
{
    static const struct write_totals start;
    if (earlier == NULL)
        earlier = &start;

    enum ledger_cause largest = LOST_CAUSES;
    int64_t max_growth = 0;
    for (unsigned cause = 0; totals->lost > earlier->lost && cause < LOST_CAUSES; cause++) {
        const int64_t growth = (int64_t)totals->losses[cause].count - earlier->losses[cause].count;
        if (growth > max_growth) {
            max_growth = growth;
            largest = (enum ledger_cause)cause;
        }
    }
    return largest;
}

struct store_writes write_totals_of_store(const struct world *world, uint32_t id)
{
    struct store_writes writes = {0};
    const uint32_t member = ledger_member(world, id);
    if (member == 0)
        return writes;

    for (uint32_t i = 1; i <= root_of(world)->accounts.count; i++) {
        const struct ledger_account *account = account_at(world, i);
        if (!account_is_own(world, account))
            continue;
        if (account->member == member)
            writes.accepted += account->acked;
        if (member_at(world, member)->answers != 0)
            writes.exclusive += account_sums(world, account, member).there;
    }

    for (uint32_t peer = member; (peer = ledger_next_kin(world, peer)) != member;)
        if (member_at(world, peer)->answers != 0)
            writes.exclusive =
                min_u64(writes.exclusive, count_unshared_writes(world, member, peer));

    const uint32_t rival = find_rival_master(world, member);
    if (rival != 0)
        writes.rival = find_member_store(world, rival);
    return writes;
}
