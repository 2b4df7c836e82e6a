/*
 * A loss scan asks a data store which acknowledged writes survived a fault, without waiting for its
 * restart to reveal that.
 *
 * Reading a metric must not change the world, so a scan allocates nothing and caches nothing.
 */
#ifndef SIM_LEDGER_LOSS_SCAN_H
#define SIM_LEDGER_LOSS_SCAN_H

#include "sim/ledger/ledger.h"

static inline bool ledger_cause_is_crash(unsigned cause)
{
    return cause == LOST_DISK || cause == LOST_POWER || cause == LOST_KILL;
}

/* Returns whether the write was acknowledged and is one of those that the scan asks about. */
bool loss_scan_includes_write(struct loss_scan *scan, uint64_t write);
/* Returns how many of these writes the scanned member is recorded as having (fate_is_good). */
uint64_t loss_scan_stored_count(const struct loss_scan *scan);
/* If this is true, each missing write must be added with its own cause, and only if it is covered.
 * Otherwise, causes are ignored. */
bool loss_scan_needs_causes(const struct loss_scan *scan);
/* Such a scan has no stored count. */
bool loss_scan_is_for_one_write(const struct loss_scan *scan);

/* Counts a write that the member is recorded as having as missing, if the scan covers it. Call
 * it once per write. */
void loss_scan_add_missing(struct loss_scan *scan, uint64_t write, enum ledger_cause cause);
/* The same for many writes that the scan is known to cover, at a member that is down. */
void loss_scan_add_missing_count(struct loss_scan *scan, uint64_t count, enum ledger_cause cause);

/* Counts how often each write occurs in a sequence.  The counters cover one range of write numbers
 * at a time, so the caller repeats the sequence while write_counter_next_pass() returns true.
 */
#define WRITE_COUNTER_RANGE 32768u
struct write_counter {
    uint64_t first; /* The range begins here; it is 0 during the first pass, which has no range. */
    uint64_t next;  /* The lowest write seen beyond the range, or UINT64_MAX. */
    uint8_t counts[WRITE_COUNTER_RANGE];
};
void write_counter_init(struct write_counter *counter);
/* Returns how often the write has occurred so far, or 0 if it belongs to another pass.  A write
 * that `is_unique` cannot occur twice, so the first pass takes it without a counter. */
unsigned write_counter_add(struct write_counter *counter, uint64_t write, bool is_unique);
bool write_counter_next_pass(struct write_counter *counter);

#endif
