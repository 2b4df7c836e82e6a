/* Classifies the keys whose writes were acknowledged to the app as safe, at risk or lost. */
#include "sim/client/external_app_state.h"

#include <string.h>

#include "sim/ledger/ledger.h"
#include "sim/redis/lost_writes.h"
#include "sim/redis/store.h"

#define SCANNED_WRITES_MAX 20000u /* Only this many of the newest writes are scanned. */

/* --- Writes, run-length encoded so that a pipeline takes one row ------------------------------ */

static struct external_app_run *run_at(const struct world *world, const struct external_app *guest,
                                       uint32_t i)
{
    return vector_at_sized(&world->region, &guest->writes, i, sizeof(struct external_app_run));
}

static struct external_app_write write_in(const struct external_app_run *run, uint32_t place)
{
    return (struct external_app_write){run->first.write + (place - run->place),
                                       run->first.acked_ms};
}

void external_app_write_add(struct world *world, struct external_app *guest, uint32_t write)
{
    uint32_t now_ms = (uint32_t)(world->now_ns / MS_NS), runs = guest->writes.count;
    struct external_app_run *run = runs == 0 ? NULL : run_at(world, guest, runs - 1);
    if (run == NULL || run->first.acked_ms != now_ms ||
        write_in(run, guest->write_count).write != write) {
        run = vector_push(&world->region, &guest->writes, sizeof *run);
        if (run == NULL)
            return;
        *run = (struct external_app_run){{write, now_ms}, guest->write_count};
    }
    guest->write_count++;
}

/* Returns the write at an index, where the oldest has index 0. */
static struct external_app_write
app_write_by_index(const struct world *world, const struct external_app *guest, uint32_t place)
{
    /* Each run has at least one write, which bounds how many runs can follow this write. */
    uint32_t high = guest->writes.count, writes_after = guest->write_count - place;
    uint32_t low = high > writes_after ? high - writes_after : 0;
    while (high - low > 1) {
        uint32_t middle = low + (high - low) / 2;
        if (run_at(world, guest, middle)->place <= place)
            low = middle;
        else
            high = middle;
    }
    return write_in(run_at(world, guest, low), place);
}

/* Returns how many writes were acknowledged before this millisecond. */
static uint32_t writes_before(const struct world *world, const struct external_app *guest,
                              uint64_t ms)
{
    uint32_t low = 0, high = guest->writes.count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (run_at(world, guest, middle)->first.acked_ms < ms)
            low = middle + 1;
        else
            high = middle;
    }
    return low == guest->writes.count ? guest->write_count : run_at(world, guest, low)->place;
}

/* --- Key states ------------------------------------------------------------------------------- */

static bool key_of_write(const struct world *world, const struct external_app_write *row,
                         struct store_kept *kept, struct external_app_key *key)
{
    struct store_key there;
    if (!store_key_of(world, row->write, kept, &there))
        return false;
    *key = (struct external_app_key){.store = there.store,
                                     .key = there.key,
                                     .write = row->write,
                                     .acked_ns = row->acked_ms * MS_NS};
    if (there.deleted)
        key->state = there.lost ? EXTERNAL_APP_KEY_RESURRECTED : EXTERNAL_APP_KEY_UNDELETE;
    else if (there.lost)
        key->state = there.there ? EXTERNAL_APP_KEY_REVERTED : EXTERNAL_APP_KEY_LOST;
    else if (there.on_disk)
        key->state = EXTERNAL_APP_KEY_SAFE;
    else
        key->state = there.older_on_disk ? EXTERNAL_APP_KEY_OLD : EXTERNAL_APP_KEY_AT_RISK;
    return true;
}

/* The groups in reporting order. NO_KEY means that the key has a newer write, or none at all. */
enum group { LOST, BACK, AT_RISK, SAFE, UNDELETE, NO_KEY };

static uint8_t group_of(const struct external_app_key *key)
{
    static const uint8_t groups[] = {
        [EXTERNAL_APP_KEY_SAFE] = SAFE,        [EXTERNAL_APP_KEY_AT_RISK] = AT_RISK,
        [EXTERNAL_APP_KEY_OLD] = AT_RISK,      [EXTERNAL_APP_KEY_LOST] = LOST,
        [EXTERNAL_APP_KEY_REVERTED] = LOST,    [EXTERNAL_APP_KEY_RESURRECTED] = BACK,
        [EXTERNAL_APP_KEY_UNDELETE] = UNDELETE};
    return groups[key->state];
}

/* --- Lost writes that the app has since overwritten ------------------------------------------- */

#define SEEN_SLOTS 65536u /* must exceed the number of writes scanned */

/* The state of one scan over the writes, newest first. */
struct scan {
    const struct world *world;
    const struct external_app *guest;
    uint64_t since_ns;
    uint32_t newest, count; /* writes to scan: those after the last fault, and the total */
    uint32_t skipped; /* writes omitted between the newest ones and those before the last fault */
    struct store_kept kept;
    uint32_t writes_lost;
    bool seen_ready;
    /* Hash set keyed by key and fault. Each entry is the index of the newest lost write plus 1. */
    uint16_t seen[SEEN_SLOTS];
};

static struct external_app_write write_at(const struct scan *scan, uint32_t place)
{
    uint32_t back = place < scan->newest ? place : place + scan->skipped;
    return app_write_by_index(scan->world, scan->guest, scan->guest->write_count - 1 - back);
}

/* If one fault lost several writes to the same key, only the newest counts. */
static bool is_newest_lost(struct scan *scan, uint32_t place, const struct ledger_life *life)
{
    const struct world *world = scan->world;
    uint32_t key = journal_entry(world, life->position)->key;
    uint32_t slot = (uint32_t)(((key ^ life->lost_at_ns) * 0x9e3779b97f4a7c15u) >> 48);
    if (!scan->seen_ready)
        memset(scan->seen, 0, sizeof scan->seen);
    scan->seen_ready = true;
    for (; scan->seen[slot] != 0; slot = (slot + 1) % SEEN_SLOTS) {
        struct ledger_life other;
        uint32_t newest = scan->seen[slot] - 1u;
        if (ledger_of(world, write_at(scan, newest).write, &other) &&
            store_write_was_lost(world, &other) && other.lost_at_ns == life->lost_at_ns &&
            other.service == life->service && journal_entry(world, other.position)->key == key)
            return newest == place;
    }
    scan->seen[slot] = (uint16_t)(place + 1);
    return true;
}

/* Describes the key as the app found it after the fault that lost this write. */
static bool key_as_found(const struct world *world, const struct external_app_write *row,
                         uint64_t fault_ns, struct external_app_key *key)
{
    struct store_key found;
    if (!store_key_found(world, row->write, fault_ns, &found) || !found.lost)
        return false;
    *key = (struct external_app_key){.store = found.store,
                                     .key = found.key,
                                     .write = row->write,
                                     .acked_ns = row->acked_ms * MS_NS,
                                     .state = found.deleted ? EXTERNAL_APP_KEY_RESURRECTED
                                              : found.there ? EXTERNAL_APP_KEY_REVERTED
                                                            : EXTERNAL_APP_KEY_LOST,
                                     .rewritten = 1};
    return true;
}

static uint8_t group_at(struct scan *scan, uint32_t place, struct external_app_key *key)
{
    const struct world *world = scan->world;
    const struct external_app_write row = write_at(scan, place);
    struct ledger_life life;
    if (!ledger_of(world, row.write, &life) || life.position == 0)
        return NO_KEY;
    bool was_lost = store_write_was_lost(world, &life);
    scan->writes_lost += was_lost;
    if (was_lost && (life.lost_at_ns < scan->since_ns || !is_newest_lost(scan, place, &life)))
        return NO_KEY;
    if (!key_of_write(world, &row, &scan->kept, key) &&
        !(was_lost && key_as_found(world, &row, life.lost_at_ns, key)))
        return NO_KEY;
    return group_of(key);
}

/* Scans both the newest writes and those just before the last fault, however much the app has
 * written since. */
static void begin_write_scan(struct scan *scan, const struct world *world, uint32_t guest)
{
    const struct external_app *state = external_app_of(world, guest);
    uint64_t fault_ms = ledger_fault_ns(world, guest) / MS_NS;
    uint32_t before = fault_ms == 0 ? 0 : writes_before(world, state, fault_ms + 1);
    uint32_t after = state->write_count - before;
    scan->world = world;
    scan->guest = state;
    scan->newest = after < SCANNED_WRITES_MAX ? after : SCANNED_WRITES_MAX;
    scan->skipped = after - scan->newest;
    scan->count = scan->newest + (before < SCANNED_WRITES_MAX ? before : SCANNED_WRITES_MAX);
    scan->kept = (struct store_kept){0};
    scan->writes_lost = 0;
    scan->seen_ready = false;
}

struct external_app_key_counts external_app_keys_since(const struct world *world, uint32_t guest,
                                                       uint64_t since_ns,
                                                       struct external_app_key *keys,
                                                       uint32_t max_keys)
{
    uint32_t counts[NO_KEY + 1] = {0}, count = 0, rewritten = 0;
    uint8_t groups[2 * SCANNED_WRITES_MAX];
    struct scan scan;
    struct external_app_key key;
    begin_write_scan(&scan, world, guest);
    scan.since_ns = since_ns;
    for (uint32_t i = 0; i < scan.count; i++) {
        groups[i] = group_at(&scan, i, &key);
        counts[groups[i]]++;
        rewritten += groups[i] != NO_KEY && key.rewritten;
    }
    uint32_t writes_lost = scan.writes_lost;
    for (uint32_t group = LOST; group < NO_KEY; group++)
        for (uint32_t i = 0; i < scan.count && count < max_keys; i++)
            if (groups[i] == group)
                group_at(&scan, i, &keys[count++]);
    return (struct external_app_key_counts){.all = counts[LOST] + counts[AT_RISK] + counts[SAFE],
                                            .at_risk = counts[AT_RISK],
                                            .lost = counts[LOST],
                                            .back = counts[BACK],
                                            .rewritten = rewritten,
                                            .writes_lost = writes_lost,
                                            .undelete = counts[UNDELETE]};
}

struct external_app_key_counts external_app_keys(const struct world *world, uint32_t guest,
                                                 struct external_app_key *keys, uint32_t max_keys)
{
    return external_app_keys_since(world, guest, 0, keys, max_keys);
}

uint32_t external_app_writes(const struct world *world, uint32_t guest, uint64_t before_ns,
                             struct external_app_key *keys, uint32_t max_keys)
{
    const struct external_app *state = external_app_of(world, guest);
    uint64_t before_ms = before_ns / MS_NS + (before_ns % MS_NS != 0);
    uint32_t count = 0;
    for (uint32_t i = writes_before(world, state, before_ms); i > 0 && count < max_keys; i--) {
        const struct external_app_write row = app_write_by_index(world, state, i - 1);
        struct ledger_life life;
        if (!ledger_of(world, row.write, &life) || life.position == 0)
            continue;
        keys[count++] = (struct external_app_key){.store = life.service,
                                                  .key = journal_entry(world, life.position)->key,
                                                  .write = row.write,
                                                  .acked_ns = row.acked_ms * MS_NS};
    }
    return count;
}
