/*
 * Tracks whether each write is present, lost or unknown on a Redis server, and counts the
 * acknowledged writes after a position.
 *
 * A write's mark is stored at its position, the entry that applied it. A server's marks therefore
 * grow with the writes of that server and of those it replicated, not with all writes in the world.
 */
#include "sim/redis/journal/journal_state.h"

void log_add_writer(struct world *world, struct log *log, uint32_t writer)
{
    if (log_shelf(world, log, writer) != NULL)
        return;
    struct shelf *shelf = vector_push(&world->region, &log->shelves, sizeof *shelf);
    if (shelf != NULL)
        shelf->writer = writer;
}

/* --- Marks ------------------------------------------------------------------------------------ */

/* The location of an entry's mark and bit on a server. */
struct mark_slot {
    struct shelf *shelf; /* NULL if the server has never held an entry of that writer. */
    uint32_t number;
};

HOT struct mark_slot mark_slot_of(const struct world *world, const struct log *log,
                                  uint32_t position)
{
    if (position == 0)
        return (struct mark_slot){0};
    const struct journal_entry *entry = entry_at(world, position);
    return (struct mark_slot){log_shelf(world, log, entry->writer), entry->number};
}

HOT unsigned mark_slot_get(const struct world *world, struct mark_slot mark_slot)
{
    return mark_slot.shelf == NULL || mark_slot.number >= mark_slot.shelf->marks.count
               ? 0
               : ((const uint8_t *)arena_at(&world->region,
                                            mark_slot.shelf->marks.at))[mark_slot.number];
}

HOT void mark_slot_set(struct world *world, struct mark_slot mark_slot, unsigned mark)
{
    if (mark_slot.shelf == NULL)
        return;
    if (!vector_reach(&world->region, &mark_slot.shelf->marks, mark_slot.number, 1))
        return;
    ((uint8_t *)arena_at(&world->region, mark_slot.shelf->marks.at))[mark_slot.number] =
        (uint8_t)mark;
}

static unsigned mark_at(const struct world *world, const struct log *log, uint32_t position)
{
    return mark_slot_get(world, mark_slot_of(world, log, position));
}

static void mark_set(struct world *world, struct log *log, uint32_t position, unsigned mark)
{
    mark_slot_set(world, mark_slot_of(world, log, position), mark);
}

unsigned log_mark(const struct world *world, const struct log *log, uint64_t write)
{
    return mark_at(world, log, log_place(world, log, write));
}

static struct ledger_fate fate_of(unsigned mark)
{
    static const uint8_t states[MARK_STATE + 1] = {
        [MARK_THERE] = WRITE_THERE, [MARK_GONE] = WRITE_GONE};
    return (struct ledger_fate){states[mark & MARK_STATE], (uint8_t)(mark >> MARK_CAUSE_SHIFT)};
}

/* --- Positions, which differ from the ledger's only for writes applied more than once --------- */

/* Returns the index of the first record for `write` or a later write. */
static uint32_t place_row(const struct world *world, const struct log *log, uint64_t write)
{
    uint32_t low = 0, high = log->places.count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        const struct log_place *row = vector_at(&world->region, &log->places, middle);
        if (row->write < write)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

uint32_t log_place(const struct world *world, const struct log *log, uint64_t write)
{
    uint32_t at = place_row(world, log, write);
    const struct log_place *row =
        at < log->places.count ? vector_at(&world->region, &log->places, at) : NULL;
    return row != NULL && row->write == write ? row->position : ledger_place(world, write);
}

HOT uint32_t place_of(const struct world *world, const struct log *log, uint64_t write)
{
    return log->places.count == 0 ? ledger_place(world, write) : log_place(world, log, write);
}

/* The write's mark moves to the new position. */
void log_put_place(struct world *world, struct log *log, uint32_t write, uint32_t position)
{
    uint32_t before = place_of(world, log, write);
    if (before == position)
        return;
    unsigned mark = mark_at(world, log, before);
    uint32_t at = place_row(world, log, write);
    struct log_place *row =
        at < log->places.count ? vector_at(&world->region, &log->places, at) : NULL;
    if (row == NULL || row->write != write) {
        if (vector_push(&world->region, &log->places, sizeof *row) == NULL)
            return;
        for (uint32_t i = log->places.count - 1; i > at; i--)
            *(struct log_place *)vector_at(&world->region, &log->places, i) =
                *(struct log_place *)vector_at(&world->region, &log->places, i - 1);
        row = vector_at(&world->region, &log->places, at);
    }
    *row = (struct log_place){write, position};
    if (mark != 0)
        mark_set(world, log, before, 0);
    mark_set(world, log, position, mark);
}

/* --- Counters --------------------------------------------------------------------------------- */

static COLD bool grow_shelf_bits(struct world *world, struct shelf *shelf, uint32_t number)
{
    if (!vector_reach(&world->region, &shelf->blocks, number >> LOG_BLOCK_SHIFT, sizeof(uint32_t)))
        return false;
    if (!vector_reach(&world->region, &shelf->bits, number >> 6, sizeof(uint64_t)))
        return false;
    return true;
}

HOT void set_bit(struct world *world, struct mark_slot mark_slot, bool set)
{
    struct shelf *shelf = mark_slot.shelf;
    uint32_t number = mark_slot.number;
    if (shelf == NULL ||
        (number >> 6 >= shelf->bits.count && !grow_shelf_bits(world, shelf, number)))
        return;
    uint64_t *word = (uint64_t *)arena_at(&world->region, shelf->bits.at) + (number >> 6);
    uint32_t *blocks = arena_at(&world->region, shelf->blocks.at);
    uint64_t bit = (uint64_t)1 << (number & 63);
    if (((*word & bit) != 0) == set)
        return;
    *word ^= bit;
    blocks[number >> LOG_BLOCK_SHIFT] += set ? 1u : UINT32_MAX;
}

/* Counts a writer's set bits from this entry number onward. */
static uint64_t count_shelf_bits_from(const struct world *world, const struct shelf *shelf,
                                      uint32_t number)
{
    uint64_t sum = 0;
    uint32_t block = (number >> LOG_BLOCK_SHIFT) + 1;
    uint32_t stop = block << (LOG_BLOCK_SHIFT - 6);
    if (stop > shelf->bits.count)
        stop = shelf->bits.count;
    for (uint32_t word = number >> 6; word < stop; word++) {
        uint64_t bits = *(uint64_t *)vector_at(&world->region, &shelf->bits, word);
        if (word == number >> 6)
            bits &= ~(uint64_t)0 << (number & 63);
        sum += (uint64_t)__builtin_popcountll(bits);
    }
    for (; block < shelf->blocks.count; block++)
        sum += *(uint32_t *)vector_at(&world->region, &shelf->blocks, block);
    return sum;
}

uint64_t journal_above(const struct world *world, uint32_t store, uint64_t position)
{
    const struct log *log = log_of(world, store);
    if (log == NULL || position >= log->end)
        return 0;
    if (position == 0)
        return log->there;
    uint64_t sum = 0;
    for (uint32_t i = 0; i < log->shelves.count; i++) {
        const struct shelf *shelf = vector_at(&world->region, &log->shelves, i);
        const struct log *writer = log_of_writer(world, shelf->writer);
        sum += count_shelf_bits_from(world, shelf, log_own_before(world, writer, position + 1));
    }
    for (uint32_t i = 0; position < log->max_holder && i < log->revived.count; i++) {
        const struct log_revived *row = vector_at(&world->region, &log->revived, i);
        sum += row->holder > position;
    }
    return sum;
}

COLD void journal_visit_above(const struct world *world, uint32_t member, uint64_t position,
                              const struct journal_visitor *visitor)
{
    const struct log *log = log_of_writer(world, member);
    for (uint32_t i = 0; i < log->shelves.count; i++) {
        const struct shelf *shelf = vector_at(&world->region, &log->shelves, i);
        const struct log *writer = log_of_writer(world, shelf->writer);
        const uint64_t *bits = arena_at(&world->region, shelf->bits.at);
        const uint32_t *own = arena_at(&world->region, writer->own.at);
        for (uint32_t n = log_own_before(world, writer, position + 1); n >> 6 < shelf->bits.count;
             n++)
            if ((bits[n >> 6] >> (n & 63) & 1) != 0)
                visitor->visit(visitor->user, entry_at(world, own[n])->write, own[n]);
    }
    if (position != 0 && position >= log->max_holder)
        return;
    for (uint32_t i = 0; i < log->revived.count; i++) {
        const struct log_revived *row = vector_at(&world->region, &log->revived, i);
        if (position == 0 || row->holder > position)
            visitor->visit(visitor->user, row->write, log_place(world, log, row->write));
    }
}

/* Returns the index in `superseded` of the write at this position, or UINT32_MAX. */
static uint32_t revived_find(const struct world *world, const struct log *log, uint32_t place)
{
    const struct mark_slot mark_slot = mark_slot_of(world, log, place);
    if (mark_slot.shelf == NULL || mark_slot.number >= mark_slot.shelf->revived_rows.count)
        return UINT32_MAX;
    return *(uint32_t *)vector_at(&world->region, &mark_slot.shelf->revived_rows, mark_slot.number);
}

void log_set_revived(struct world *world, struct log *log, uint32_t index, struct log_revived row)
{
    const struct mark_slot mark_slot = mark_slot_of(world, log, place_of(world, log, row.write));
    *(struct log_revived *)vector_at(&world->region, &log->revived, index) = row;
    if (row.holder > log->max_holder)
        log->max_holder = row.holder;
    if (mark_slot.shelf != NULL && vector_reach(&world->region, &mark_slot.shelf->revived_rows,
                                                mark_slot.number, sizeof index))
        *(uint32_t *)vector_at(&world->region, &mark_slot.shelf->revived_rows, mark_slot.number) =
            index;
}

static void revived_remove(struct world *world, struct log *log, uint32_t place)
{
    uint32_t index = revived_find(world, log, place);
    assert(index < log->revived.count || world->region.full);
    if (index >= log->revived.count)
        return;
    const struct log_revived *last =
        vector_at(&world->region, &log->revived, log->revived.count - 1);
    log_set_revived(world, log, index, *last);
    log->revived.count--;
}

/* Adds an acknowledged write at `position` to the log's counters, or removes it from them. */
static COLD void count_acked_write(struct world *world, struct log *log, uint32_t write,
                                   uint32_t place, uint32_t holder, bool there)
{
    log->there += there ? 1u : UINT64_MAX;
    unsigned mark = there ? 0 : mark_at(world, log, place);
    if ((mark & MARK_REVIVED) != 0) {
        mark_set(world, log, place, mark & ~MARK_REVIVED);
        revived_remove(world, log, place);
        return;
    }
    if (!there || log_in_lineage(world, log, place)) {
        set_bit(world, mark_slot_of(world, log, place), there);
        return;
    }
    if (vector_push(&world->region, &log->revived, sizeof(struct log_revived)) != NULL)
        log_set_revived(world, log, log->revived.count - 1, (struct log_revived){holder, write});
    mark_set(world, log, place, mark_at(world, log, place) | MARK_REVIVED);
}

void log_unrevive(struct world *world, struct log *log, uint32_t write)
{
    uint32_t place = place_of(world, log, write);
    mark_set(world, log, place, mark_at(world, log, place) & ~MARK_REVIVED);
    set_bit(world, mark_slot_of(world, log, place), true);
}

/* --- State changes ---------------------------------------------------------------------------- */

void log_keep(struct world *world, struct log *log, uint32_t write, uint32_t holder)
{
    uint32_t place = place_of(world, log, write);
    unsigned mark = mark_at(world, log, place), now = MARK_THERE | (mark & MARK_TWICE);
    if (log_mark_is(mark, MARK_THERE))
        return;
    mark_set(world, log, place, now);
    ledger_changed(world, log->writer, write, fate_of(mark), fate_of(now));
    if (ledger_is_acked(world, write))
        count_acked_write(world, log, write, place, holder, true);
}

void log_lose(struct world *world, struct log *log, uint32_t write, enum ledger_cause cause)
{
    uint32_t place = place_of(world, log, write);
    unsigned mark = mark_at(world, log, place);
    if (!log_mark_is(mark, MARK_THERE))
        return;
    if (ledger_is_acked(world, write))
        count_acked_write(world, log, write, place, 0, false);
    unsigned now = MARK_GONE | (mark & MARK_TWICE) | (unsigned)cause << MARK_CAUSE_SHIFT;
    mark_set(world, log, place, now);
    ledger_changed(world, log->writer, write, fate_of(mark), fate_of(now));
}

/* Handles a write that came from a master, was repeated, or arrived after its client had given
 * up. */
static COLD void applied_known(struct world *world, struct log *log, uint32_t write,
                               uint32_t position)
{
    uint32_t place = place_of(world, log, write);
    unsigned mark = mark_at(world, log, place);
    if (!log_mark_is(mark, MARK_THERE)) {
        if (place != position)
            log_put_place(world, log, write, position);
        log_keep(world, log, write, position);
        return;
    }
    /* The write keeps its first position, because restoring that entry restores the write. */
    if ((mark & MARK_TWICE) != 0 || !log_in_lineage(world, log, place))
        return;
    ledger_twice(world, log->writer, write);
    mark_set(world, log, place, mark | MARK_TWICE);
}

void journal_applied(struct world *world, uint32_t member, const struct journal_entry *entry,
                     uint32_t position)
{
    struct log *log = log_at(world, member);
    if (entry->writer == member && ledger_taken(world, member, entry->write, position))
        mark_slot_set(world, (struct mark_slot){log_shelf(world, log, member), entry->number},
                      MARK_THERE);
    else
        applied_known(world, log, entry->write, position);
}

/* --- Ledger queries --------------------------------------------------------------------------- */

struct ledger_fate journal_fate(const struct world *world, uint32_t member, uint64_t write)
{
    const struct log *log = log_at(world, member);
    return fate_of(mark_slot_get(world, mark_slot_of(world, log, place_of(world, log, write))));
}

struct ledger_fate journal_acked(struct world *world, uint32_t member, uint64_t write)
{
    struct log *log = log_at(world, member);
    uint32_t place = place_of(world, log, write);
    struct mark_slot mark_slot = mark_slot_of(world, log, place);
    unsigned mark = mark_slot_get(world, mark_slot);
    if (!log_mark_is(mark, MARK_THERE))
        return fate_of(mark);
    if (log_holds(world, log, place, mark_slot.shelf->writer)) {
        log->there++;
        set_bit(world, mark_slot, true);
    } else {
        count_acked_write(world, log, (uint32_t)write, place, place, true);
    }
    return fate_of(MARK_THERE);
}

uint32_t journal_place(const struct world *world, uint32_t member, uint64_t write)
{
    const struct log *log = log_of_writer(world, member);
    return log_mark(world, log, write) == 0 ? 0 : log_place(world, log, write);
}

uint32_t journal_taker(const struct world *world, uint64_t position)
{
    const struct journal_entry *entry = journal_entry(world, position);
    return entry == NULL ? 0 : entry->writer;
}

bool journal_check(const struct world *world, uint32_t member, struct text *why)
{
    const struct log *log = log_of_writer(world, member);
    uint64_t bits = 0, blocks = 0, there = 0;
    for (uint32_t i = 0; i < log->shelves.count; i++) {
        const struct shelf *shelf = vector_at(&world->region, &log->shelves, i);
        const struct log *writer = log_of_writer(world, shelf->writer);
        for (uint32_t word = 0; word < shelf->bits.count; word++)
            bits += (uint64_t)__builtin_popcountll(
                *(uint64_t *)vector_at(&world->region, &shelf->bits, word));
        for (uint32_t block = 0; block < shelf->blocks.count; block++)
            blocks += *(uint32_t *)vector_at(&world->region, &shelf->blocks, block);
        const uint8_t *marks = arena_at(&world->region, shelf->marks.at);
        const uint32_t *own = arena_at(&world->region, writer->own.at);
        for (uint32_t n = 0; n < shelf->marks.count; n++)
            there += log_mark_is(marks[n], MARK_THERE) &&
                     ledger_is_acked(world, entry_at(world, own[n])->write);
    }
    for (uint32_t i = 0; i < log->revived.count; i++) {
        const struct log_revived *row = vector_at(&world->region, &log->revived, i);
        if (ledger_differs(why, "journal: revived row", i,
                           revived_find(world, log, log_place(world, log, row->write))))
            return false;
    }
    return !ledger_differs(why, "journal: blocks", blocks, bits) &&
           !ledger_differs(why, "journal: there", there, log->there) &&
           !ledger_differs(why, "journal: places", bits + log->revived.count, log->there);
}
