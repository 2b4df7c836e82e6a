/*
 * Stores the steps of a capacity search, both finished and pending, and picks the next one to run.
 */
#include "lab/search/limit/trial_pool.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/files/grow.h"

static bool changes_equal(const struct limit_kept *kept, const struct limit_changes *changes)
{
    if (kept->count != changes->count)
        return false;
    for (uint32_t i = 0; i < kept->count; i++) {
        const struct limit_change *a = &kept->list[i], *b = &changes->list[i];
        if (strcmp(a->part, b->part) != 0 || strcmp(a->key, b->key) != 0 ||
            strcmp(a->value, b->value) != 0)
            return false;
    }
    return true;
}

static const struct limit_kept *intern_changes(struct limit_trial_pool *bench,
                                               const struct limit_changes *changes)
{
    if (!changes || changes->count == 0)
        return NULL;
    for (const struct limit_kept *kept = bench->kept; kept; kept = kept->next)
        if (changes_equal(kept, changes))
            return kept;
    size_t bytes = changes->count * sizeof *changes->list;
    struct limit_kept *kept = malloc(sizeof *kept + bytes);
    if (!kept)
        abort();
    kept->next = bench->kept;
    kept->count = changes->count;
    memcpy(kept->list, changes->list, bytes);
    return bench->kept = kept;
}

static struct limit_entry *find_or_add_step_entry(struct limit_trial_pool *bench,
                                                  const struct limit_step *step)
{
    const struct limit_kept *changes = intern_changes(bench, step->changes);
    for (uint32_t i = 0; i < bench->entry_count; i++) {
        const struct limit_step *old = &bench->entries[i]->step;
        if (old->load == step->load && old->seed == step->seed && old->look == step->look &&
            bench->entries[i]->changes == changes && old->wave.peak == step->wave.peak &&
            old->wave.down == step->wave.down && old->enough_ns == step->enough_ns &&
            old->short_ns == step->short_ns && old->is_soak == step->is_soak)
            return bench->entries[i];
    }
    struct limit_entry *entry = calloc(1, sizeof *entry);
    if (!entry)
        abort();
    entry->step = *step;
    entry->step.changes = NULL;
    entry->changes = changes;
    bench->entries =
        (struct limit_entry **)array_grow((void *)bench->entries, bench->entry_count,
                                          &bench->entry_room, sizeof(struct limit_entry *));
    return bench->entries[bench->entry_count++] = entry;
}

const struct limit_verdict *limit_request_step(struct limit_trial_pool *bench,
                                               const struct limit_step *step)
{
    struct limit_entry *entry = find_or_add_step_entry(bench, step);
    if (entry->asked_in != bench->pass) {
        entry->asked_in = bench->pass;
        entry->place = bench->places++;
        bench->asked += entry->state == STEP_DONE;
    }
    return entry->state == STEP_DONE ? &entry->verdict : NULL;
}

const struct limit_verdict *limit_prefetch_step(struct limit_trial_pool *bench,
                                                const struct limit_step *step)
{
    struct limit_entry *entry = find_or_add_step_entry(bench, step);
    if (!limit_trial_pool_wants(bench, entry)) {
        entry->foreseen_in = bench->pass;
        entry->place = bench->places++;
    }
    return entry->state == STEP_DONE ? &entry->verdict : NULL;
}

void limit_trial_pool_begin_pass(struct limit_trial_pool *bench)
{
    bench->pass++;
    bench->places = bench->asked = 0;
}

bool limit_trial_pool_wants(const struct limit_trial_pool *bench, const struct limit_entry *entry)
{
    return entry->asked_in == bench->pass || entry->foreseen_in == bench->pass;
}

/* The first requested step has priority. The others follow in the order in which they were
 * requested or prefetched, because an earlier prefetch brings the next verdict closer. */
struct limit_entry *limit_trial_pool_take(struct limit_trial_pool *bench)
{
    struct limit_entry *first = NULL, *asked = NULL;
    for (uint32_t i = 0; i < bench->entry_count; i++) {
        struct limit_entry *entry = bench->entries[i];
        if (entry->state == STEP_DONE || !limit_trial_pool_wants(bench, entry))
            continue;
        if (entry->asked_in == bench->pass && (!asked || entry->place < asked->place))
            asked = entry;
        if (entry->state == STEP_WAITS && (!first || entry->place < first->place))
            first = entry;
    }
    if (asked && asked->state == STEP_WAITS)
        first = asked;
    if (first)
        first->state = STEP_RUNS;
    return first;
}

struct world *limit_trial_pool_world(const struct limit_trial_pool *bench)
{
    return session_variant(bench->built, 0)->world;
}

const struct limit_raised *limit_trial_pool_raised(const struct limit_trial_pool *bench)
{
    return &bench->setup.raised;
}

void limit_trial_pool_close(struct limit_trial_pool *bench)
{
    for (uint32_t i = 0; i < bench->entry_count; i++)
        free(bench->entries[i]);
    free((void *)bench->entries);
    while (bench->kept) {
        struct limit_kept *next = bench->kept->next;
        free(bench->kept);
        bench->kept = next;
    }
    limit_setup_close(bench);
}
