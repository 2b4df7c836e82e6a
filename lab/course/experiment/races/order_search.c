/* Enumerates the orders of a race breadth first. See order_search.h. */
#include "lab/course/experiment/races/order_search.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/course/experiment/races/coverage.h"
#include "lab/course/experiment/races/stall.h"

#define INITIAL_CAPACITY      64
#define STALL_CHECKPOINTS     16
#define CHECKPOINT_MIN_EVENTS 1000 /* A cheaper move is not worth the memory of a world. */

struct order_search {
    const struct race *race;
    uint32_t limit;
    /* Each prefix ends with a decision that no other order has made there, and so identifies one
     * order. The prefixes before `next` have been played. */
    char (*prefixes)[ORDER_BYTES];
    uint32_t prefix_count, capacity, next;
    uint64_t *signatures; /* An open hash set with twice `capacity` slots, in which 0 is free. */
    bool has_gaps;        /* An order was left out, or was too long. */
    bool has_harmful_deadlock;
    struct order_counts counts;
    struct race_coverage coverage;
    struct race_run run;
    /* Every second of a stall is simulated, and thousands of orders can start with the same stall,
     * so they continue from a copy of the state after it. */
    struct order_checkpoint {
        struct race_run run;
        uint64_t events; /* The cost of its last move, or 0 if the slot is free. */
    } checkpoints[STALL_CHECKPOINTS];
};

/* Returns false if the set has the signature already. */
static bool insert_signature(uint64_t *slots, uint32_t slot_count, uint64_t signature)
{
    uint32_t slot = (uint32_t)(signature >> 32) % slot_count;
    assert(signature != 0);
    while (slots[slot] && slots[slot] != signature)
        slot = (slot + 1) % slot_count;
    bool is_new = !slots[slot];
    slots[slot] = signature;
    return is_new;
}

static void grow_search_capacity(struct order_search *search)
{
    uint32_t capacity = search->capacity ? 2 * search->capacity : INITIAL_CAPACITY;
    uint64_t *slots = xcalloc(2 * (size_t)capacity, sizeof *slots);
    for (uint32_t i = 0; i < 2 * search->capacity; i++)
        if (search->signatures[i])
            insert_signature(slots, 2 * capacity, search->signatures[i]);
    free(search->signatures);
    search->signatures = slots;
    search->prefixes = xrealloc(search->prefixes, capacity * sizeof *search->prefixes);
    search->capacity = capacity;
}

static void enqueue_prefix(struct order_search *search, const char *order, char move)
{
    if (search->prefix_count == search->limit) {
        search->has_gaps = true;
        return;
    }
    if (search->prefix_count == search->capacity)
        grow_search_capacity(search);
    text_printf(&TEXT_CLEARED(search->prefixes[search->prefix_count]), "%s%s", order,
                (const char[]){move, 0});
    search->prefix_count++;
}

struct order_search *order_search_open(const struct race *race, uint32_t limit)
{
    struct order_search *search = xcalloc(1, sizeof *search);
    assert(limit > 0);
    search->race = race;
    search->limit = limit;
    enqueue_prefix(search, "", 0);
    return search;
}

void order_search_close(struct order_search *search)
{
    if (!search)
        return;
    race_run_close(&search->run);
    for (int i = 0; i < STALL_CHECKPOINTS; i++)
        race_run_close(&search->checkpoints[i].run);
    free(search->prefixes);
    free(search->signatures);
    free(search);
}

/* Only a much more expensive move takes another's slot, so that equal stalls do not keep evicting
 * each other. */
static void save_order_checkpoint(struct order_search *search, uint64_t events)
{
    struct order_checkpoint *cheapest = &search->checkpoints[0];
    for (int i = 1; i < STALL_CHECKPOINTS; i++)
        if (search->checkpoints[i].events < cheapest->events)
            cheapest = &search->checkpoints[i];
    if (events <= 2 * cheapest->events)
        return;
    race_run_copy(&cheapest->run, &search->run);
    cheapest->events = events;
}

static void play_search_move(struct order_search *search, char move)
{
    struct race_run *run = &search->run;
    const uint64_t events_before = session_events(run->session);
    race_play_move(run, move);
    const uint64_t events = session_events(run->session) - events_before;
    const struct order_step *step = &run->steps[run->move_count - 1];
    search->counts.events += events;
    /* So many orders follow the expiry of a guard that even a short stall adds up. */
    if (run->outcome == ORDER_UNFINISHED && step->side == RACE_NO_SIDE &&
        (events >= CHECKPOINT_MIN_EVENTS || step->stall.is_guard))
        save_order_checkpoint(search, events);
}

static void play_order_prefix(struct order_search *search, const char *prefix)
{
    struct race_run *run = &search->run;
    const struct race_run *latest = NULL;
    for (int i = 0; i < STALL_CHECKPOINTS; i++) {
        const struct race_run *checkpoint = &search->checkpoints[i].run;
        if (checkpoint->session && (!latest || checkpoint->move_count > latest->move_count) &&
            strncmp(checkpoint->order, prefix, (size_t)checkpoint->move_count) == 0)
            latest = checkpoint;
    }
    if (latest)
        race_run_copy(run, latest);
    else
        race_run_open(run, search->race);
    run->coverage = &search->coverage;
    for (const char *move = prefix + run->move_count; *move && run->outcome == ORDER_UNFINISHED;
         move++)
        play_search_move(search, *move);
}

static void play_default_moves(struct order_search *search)
{
    struct race_run *run = &search->run;
    char letters[RACE_CHOICES + 1];
    for (race_list_moves(run, letters); letters[0]; race_list_moves(run, letters)) {
        char move = letters[0];
        if (run->move_count && run->order[run->move_count - 1] == 'b' && strchr(letters, 'b'))
            move = 'b';
        for (const char *other = letters; *other; other++)
            if (*other != move && !(*other == RACE_STALL && stall_is_redundant(run)))
                enqueue_prefix(search, run->order, *other);
        play_search_move(search, move);
    }
}

static int count_request_switches(const char *order)
{
    int count = 0;
    for (; order[0] && order[1]; order++)
        count += order[0] != order[1];
    return count;
}

static void keep_if_shortest(char shortest[ORDER_BYTES], const char *order)
{
    size_t length = strlen(order), best = strlen(shortest);
    if (!best || length < best ||
        (length == best && count_request_switches(order) < count_request_switches(shortest)))
        memcpy(shortest, order, length + 1);
}

static void count_outcome(struct order_search *search)
{
    const struct race_run *run = &search->run;
    struct order_counts *counts = &search->counts;
    if (run->outcome == ORDER_ERROR)
        counts->error = run->error;
    search->has_gaps |= run->outcome == ORDER_ERROR || run->outcome == ORDER_TOO_LONG;
    if (run->outcome == ORDER_ERROR || run->outcome == ORDER_TOO_LONG)
        return;
    coverage_record_order(&search->coverage, run);
    search->has_harmful_deadlock |=
        run->outcome == ORDER_DEADLOCK && !race_has_harmless_deadlock(run);
    if (run->outcome == ORDER_VIOLATION || run->outcome == ORDER_DEADLOCK)
        keep_if_shortest(run->outcome == ORDER_VIOLATION ? counts->shortest_violation
                                                         : counts->shortest_deadlock,
                         run->order);
    /* Each played order adds at most one signature, so the set always has a free slot. */
    assert(counts->orders < search->capacity);
    if (!insert_signature(search->signatures, 2 * search->capacity, race_hash_order(run) | 1))
        return;
    counts->orders++;
    counts->violations += run->outcome == ORDER_VIOLATION;
    counts->deadlocks += run->outcome == ORDER_DEADLOCK;
}

static void decide_search_verdict(struct order_search *search)
{
    struct order_counts *counts = &search->counts;
    counts->is_complete = !search->has_gaps;
    coverage_finish(&search->coverage, search->race, counts->is_complete);
    counts->scope = search->coverage.scope;
    const bool is_covered = verdict_find_first_gap(&counts->scope) == RACE_GAP_KINDS;
    counts->needs_only_retry =
        counts->deadlocks && !counts->violations && !search->has_harmful_deadlock && is_covered;
    if (counts->violations || counts->deadlocks)
        counts->verdict = RACE_UNSAFE;
    else if (!is_covered)
        counts->verdict = RACE_INCONCLUSIVE;
    else
        counts->verdict = RACE_SAFE;
}

const struct race_run *order_search_play_next(struct order_search *search)
{
    if (search->next == search->prefix_count || search->counts.error.id) {
        decide_search_verdict(search);
        return NULL;
    }
    play_order_prefix(search, search->prefixes[search->next++]);
    play_default_moves(search);
    count_outcome(search);
    return &search->run;
}

const struct order_counts *order_search_get_counts(const struct order_search *search)
{
    return &search->counts;
}
